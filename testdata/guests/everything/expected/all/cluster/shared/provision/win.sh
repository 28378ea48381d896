#!/bin/sh
# Installs the guest win.
# Run it on n1, its preferred node, if possible. Its volumes must be active.
# Destroys: all data on /dev/g1/w1 /dev/g1/w2. It refuses volumes that are not blank.
# Runs on: n1, n2, as root.
…
! virsh dominfo win >/dev/null 2>&1 || die "the guest is already defined here; nothing was changed. After a failed installation: virsh destroy win; virsh undefine win"
[ -b /dev/g1/w1 ] || die "/dev/g1/w1 is not active here; nothing was changed"
must_be_blank /dev/g1/w1
[ -b /dev/g1/w2 ] || die "/dev/g1/w2 is not active here; nothing was changed"
must_be_blank /dev/g1/w2
[ -e /cluster/shared/files/win2k8.iso ] || die "the installation source does not exist; nothing was changed"
confirm 'This installs win; any data on its volumes will be lost.'
virt-install --connect qemu:///system --hvm --accelerate --noautoconsole --wait -1 \
	--name win \
	--uuid 12345678-9abc-def0-1234-56789abcdef0 \
	--ram 4096 \
	--vcpus 4,sockets=1,cores=2,threads=2 \
	--cpu Nehalem \
	--description 'Tom & Jerry'\''s <box> "$(id)"' \
	--os-variant win2k8 \
	--disk path=/dev/g1/w1,bus=ide,cache=none \
	--disk path=/dev/g1/w2,bus=ide,cache=none \
	--network bridge=br0,model=e1000,mac=52:54:00:07:1e:68 \
	--network bridge=br1,model=e1000,mac=52:54:00:aa:bb:cc \
	--graphics vnc,listen=0.0.0.0,port=5901,keymap=de \
	--noapic \
	--cdrom /cluster/shared/files/win2k8.iso

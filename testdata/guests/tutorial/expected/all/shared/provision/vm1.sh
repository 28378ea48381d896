#!/bin/sh
# Installs the guest vm1, and hands it over to rgmanager.
# Run it on an-node01.alteeve.com, its preferred node, if possible. Its volumes must be active.
# Destroys: all data on /dev/an1-vg0/vm0001_1. It refuses volumes that are not blank.
# Runs on: an-node01.alteeve.com, an-node02.alteeve.com, as root.
…
services=$(clustat -x) || die "clustat does not say whether the guest runs on another node; nothing was changed"
case $(say "$services" | grep 'name="vm:vm1"' || true) in
'' | *'state_str="disabled"'* | *'state_str="stopped"'* | *'state_str="failed"'*) ;;
*) die "rgmanager is running the guest; nothing was changed. To reinstall it, first run: clusvcadm -d vm:vm1" ;;
esac
! virsh dominfo vm1 >/dev/null 2>&1 || die "the guest is already defined here; nothing was changed. After a failed installation: virsh destroy vm1; virsh undefine vm1"
[ -b /dev/an1-vg0/vm0001_1 ] || die "/dev/an1-vg0/vm0001_1 is not active here; nothing was changed"
must_be_blank /dev/an1-vg0/vm0001_1
[ -e /shared/files/el6.iso ] || die "the installation source does not exist; nothing was changed"
confirm 'This installs vm1; any data on its volumes will be lost.'
virt-install --connect qemu:///system --hvm --accelerate --noautoconsole --wait -1 \
	--name vm1 \
	--uuid a7e1e841-75e3-3ae8-85fd-da7976bf4589 \
	--ram 2048 \
	--vcpus 2 \
	--os-variant rhel6 \
	--disk path=/dev/an1-vg0/vm0001_1,bus=virtio,cache=none \
	--network bridge=vbr2,model=virtio,mac=52:54:00:00:00:01 \
	--graphics vnc,listen=127.0.0.1,keymap=en-us \
	--cdrom /shared/files/el6.iso
# rgmanager defines the guest from its file each time it starts it: libvirt must not keep a definition of its own.
tries=60
while [ "$(virsh domstate vm1)" != "shut off" ]; do
	[ "$tries" -gt 0 ] || die "shut the guest down, then: virsh undefine vm1"
	virsh shutdown vm1 >/dev/null 2>&1 || true
	sleep 5
	tries=$((tries - 1))
done
virsh undefine vm1
say 'The cluster can run it now; its definition is /shared/definitions/vm1.xml'

#!/bin/sh
# Makes the hosts look like Pacemaker nodes with the files in ./root. Its real tools work on a CIB in a file.
set -eu
PATH=$PATH:/usr/sbin
sed 's/<cib /&have-quorum="1" dc-uuid="1" /' root/one/etc/pacemaker/cib.xml > hosts/first.xml
CIB_shadow_dir=$PWD/hosts crm_simulate --xml-file hosts/first.xml --node-up one.example.com --node-up two.example.com \
  --simulate --save-output hosts/cib.xml
for node in one two; do
  ssh -F hosts/config $node sh -es "$PWD" $node << 'END'
cd /usr/local/bin
rm -r cman_tool clustat fence_tool /etc/redhat-release /etc/cluster/cman_tool-*
printf 'ID=debian\nVERSION_ID="12"\n' > /etc/os-release
cp -r "$1/root/$2/etc/corosync" /etc
for tool in cibadmin crm_mon; do
  printf '#!/bin/sh\nCIB_file=${CIB_file:-%s} exec /usr/sbin/%s "$@"\n' "$1/hosts/cib.xml" $tool > $tool
  chmod +x $tool
done
END
done

#!/bin/sh
# Makes a signed repository of nearly empty packages in ./mirror, and its file for --sources in ./sources.
# corosync needs libknet, which needs libdeep. memcached needs libevent, and has the unit cache.service.
# byhand needs libevent too, and is left outside.
#   mirror.sh deb|rpm NAME...
set -eu
format=$1
shift
set -- "$@" libknet libdeep memcached libevent unwanted byhand gpg gpg-agent gnupg2
export HOME="$PWD" GNUPGHOME="$PWD/g"
umask 022
mkdir -m 700 g
mkdir mirror
trap 'gpgconf --kill all' EXIT
for owner in vendor stranger; do
  gpg -q --batch --passphrase '' --quick-generate-key $owner rsa2048 sign never
  gpg --armor --export $owner > $owner.asc
done
needs() { case $1 in corosync) echo libknet ;; libknet) echo libdeep ;; memcached | byhand) echo libevent ;; esac; }
unit=/etc/systemd/system/cache.service

if [ "$format" = deb ]; then
  for name; do
    mkdir -p "trees/$name/DEBIAN"
    printf 'Package: %s\nVersion: 1:1\nArchitecture: all\nMaintainer: x\nDepends: %s\nDescription: x\n' "$name" \
      "$(needs "$name")" > "trees/$name/DEBIAN/control"
    [ "$name" != memcached ] || install -D /dev/null "trees/$name$unit"
    dpkg-deb -Zgzip --root-owner-group --build "trees/$name" mirror > /dev/null
  done
  mv mirror/byhand* .
  (cd mirror && apt-ftparchive packages . > Packages && apt-ftparchive release . > ../Release)
  gpg -u vendor --clearsign < Release > mirror/InRelease
  echo "deb [signed-by=$PWD/vendor.asc] file:$PWD/mirror ./" > sources
else
  printf '%s\n' 'Name: all' 'Version: 1' 'Release: 1' 'Summary: x' 'License: x' 'BuildArch: noarch' %description \
    %install "install -D /dev/null %{buildroot}$unit" > all.spec
  for name; do
    printf '%s\n' "%package -n $name" 'Summary: x' "$(needs "$name" | sed 's/^/Requires: /')" "%description -n $name" \
      "%files -n $name"
    [ "$name" != memcached ] || echo $unit
  done >> all.spec
  rpmbuild --quiet -bb all.spec
  mv rpmbuild/RPMS/noarch/* mirror
  mv mirror/byhand* .
  rpmsign --define '_gpg_name vendor' --define "__gpg $(command -v gpg)" --addsign mirror/*.rpm < /dev/null > /dev/null
  createrepo_c -q --no-database mirror
  # The collector must turn on both.
  printf '[highavailability]\nname=x\nbaseurl=file://%s\ngpgkey=file://%s\nenabled=0\ngpgcheck=0\n' "$PWD/mirror" \
    "$PWD/vendor.asc" > sources
fi

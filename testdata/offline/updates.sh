#!/bin/sh
# Adds updates to the ./mirror of mirror.sh, under a new key. libknet 2 needs libdeep 2 and the new libextra.
# rsync and memcached get a version 2 too. With rpm, successor replaces former.
#   updates.sh deb|rpm
set -eu
export HOME="$PWD" GNUPGHOME="$PWD/g2"
umask 022
mkdir -m 700 g2
trap 'gpgconf --kill all' EXIT
gpg -q --batch --passphrase '' --quick-generate-key updates rsa2048 sign never
gpg --armor --export updates >> vendor.asc
names='libknet libdeep libextra rsync memcached'

if [ "$1" = deb ]; then
  for name in $names; do
    needs=
    [ "$name" != libknet ] || needs='libdeep (= 1:2), libextra'
    mkdir -p "trees2/$name/DEBIAN"
    printf 'Package: %s\nVersion: 1:2\nArchitecture: all\nMaintainer: x\nDepends: %s\nDescription: x\n' "$name" \
      "$needs" > "trees2/$name/DEBIAN/control"
    dpkg-deb -Zgzip --root-owner-group --build "trees2/$name" mirror > /dev/null
  done
  rm mirror/InRelease
  (cd mirror && apt-ftparchive packages . > Packages && apt-ftparchive release . > ../Release)
  gpg --clearsign < Release > mirror/InRelease
else
  printf '%s\n' 'Name: all' 'Version: 2' 'Release: 1' 'Summary: x' 'License: x' 'BuildArch: noarch' %description \
    > new.spec
  for name in $names successor; do
    needs=
    [ "$name" != libknet ] || needs='Requires: libdeep = 2-1, libextra'
    [ "$name" != successor ] || needs='Obsoletes: former < 2'
    printf '%s\n' "%package -n $name" 'Summary: x' "$needs" "%description -n $name" "%files -n $name"
  done >> new.spec
  rpmbuild --quiet -bb new.spec
  rpmsign --define '_gpg_name updates' --define "__gpg $(command -v gpg)" --addsign rpmbuild/RPMS/noarch/* \
    < /dev/null > /dev/null
  mv rpmbuild/RPMS/noarch/* mirror
  createrepo_c -q --no-database mirror
fi

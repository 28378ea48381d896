#!/bin/sh
# Starts Clusterwright from its own folder:  clusterwright.sh [FILE.cluster...] [-data WORKSPACE]
# Java 25 or newer is taken from CLUSTERWRIGHT_JAVA, JAVA_HOME, the path or /usr/lib/jvm, whichever fits first. CLUSTERWRIGHT_VMARGS has more flags for it.
set -eu
home=$(dirname "$(readlink -f "$0")")
. "$home/desktop.sh"

# A JDK says in a file what it is; asking its java takes longer.
release_of() { cat "$(dirname "$(readlink -f "$1")")/../release" 2>/dev/null || "$1" -version 2>&1 | sed 's/.*version "/JAVA_VERSION="/'; }
java=
for candidate in "${CLUSTERWRIGHT_JAVA:-}" "${JAVA_HOME:+$JAVA_HOME/bin/java}" "$(command -v java || true)" $(ls -d /usr/lib/jvm/*/bin/java 2>/dev/null | sort -r); do
  [ -x "$candidate" ] || continue
  release=$(release_of "$candidate"); version=$(printf '%s\n' "$release" | sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' | head -n 1)
  if [ "${version:-0}" -ge 25 ]; then java=$candidate; break; fi
done
[ -n "$java" ] || { echo "Clusterwright needs Java 25 or newer. Install it, or set CLUSTERWRIGHT_JAVA to its java." >&2; exit 1; }
launcher=$(ls "$home"/plugins/org.eclipse.equinox.launcher_*.jar | tail -n 1)

# A start takes half the time when the JVM has an AOT cache of one like it. Each user has one, named after all that it was made for, so one that no longer fits is
# not found. It is made while the desktop is first used, at the lowest priority, by a start that nobody sees, and kept when another start went well with it.
# CLUSTERWRIGHT_ARCHIVE=now only makes it, =off goes without.
cache=
if [ "${CLUSTERWRIGHT_ARCHIVE-}" != off ] && [ -n "${XDG_CACHE_HOME-}${HOME-}" ]; then
  caches=${XDG_CACHE_HOME:-$HOME/.cache}/clusterwright/desktop
  cache=$caches/$({ printf '%s\n' "$java" "$release" "$launcher" "${CLUSTERWRIGHT_VMARGS-}"; date -r "$launcher"; cat "$home"/configuration/*/bundles.info; } | cksum | tr ' ' -).aot
fi
make_cache() {
  [ -n "$cache" ] && mkdir -p "$caches" && cd "$caches" && exec 9> lock && flock 9 || return 0
  # Another start may have made it by now. What could not be made is tried again after a day.
  [ ! -s "$cache" ] && [ -z "$(find . -name failed -mmin -1440)" ] || return 0
  rm -rf work; mkdir work
  if rehearse -XX:AOTCacheOutput=work/aot && rehearse "-XX:AOTCache=work/aot -XX:AOTMode=on"; then rm -f ./*.aot failed; mv work/aot "$cache"; else : > failed; fi
  rm -rf work
}
rehearse() {
  CLUSTERWRIGHT_ARCHIVE=off CLUSTERWRIGHT_VMARGS="${CLUSTERWRIGHT_VMARGS-} -XX:-CreateCoredumpOnCrash -XX:ErrorFile=work/error.log $1" CLUSTERWRIGHT_JAVA=$java \
    nice -n 19 timeout 600 "$home/clusterwright.sh" -nosplash -application org.clusterwright.rcp.rehearsal -data "$caches/work/data"
}

# Java takes the home from the account, so it is told HOME, unless root has another user's under sudo. What an earlier release left in the account's home
# is used while HOME has none of its own.
user_home=; workspace=
account=$(getent passwd "$(id -u)" | cut -d: -f6)
case ${HOME-} in
  "$account") ;;
  /*) if mkdir -p "$HOME" 2>/dev/null && [ -w "$HOME" ] && { [ -O "$HOME" ] || [ "$(id -u)" != 0 ]; }; then user_home=$HOME; fi ;;
esac
only_in_account() { [ -n "$user_home" ] && [ -n "$account" ] && [ ! -e "$user_home/$1" ] && [ -w "$account/$1" ]; }
if only_in_account clusterwright-workspace/.metadata; then workspace=$account/clusterwright-workspace; fi
passwords=.eclipse/org.eclipse.equinox.security/secure_storage
if only_in_account $passwords; then export ECLIPSE_KEYRING="${ECLIPSE_KEYRING:-$account/$passwords}"; fi

desktop() {
  option=; if [ -s "$cache" ]; then option=-XX:AOTCache=$cache; fi
  library=$(ls "$home"/plugins/org.eclipse.equinox.launcher.*/eclipse_*.so 2>/dev/null | tail -n 1 || true)
  # Guice still asks for what newer Javas warn of. $CLUSTERWRIGHT_VMARGS is split into words on purpose.
  exec "$java" $desktop_flags --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ${option:+-Xlog:disable "$option"} \
    ${user_home:+"-Duser.home=$user_home" ${account:+"-Dclusterwright.account.home=$account"}} ${workspace:+"-Dosgi.instance.area.default=$workspace"} ${CLUSTERWRIGHT_VMARGS:-} \
    -jar "$launcher" -name Clusterwright -startup "$launcher" ${library:+--launcher.library "$library" -showsplash "$home/splash.png"} "$@"
}
if [ "${CLUSTERWRIGHT_ARCHIVE-}" = now ]; then make_cache; exit; fi
if [ -n "$cache" ] && [ ! -s "$cache" ]; then { sleep 20; ! kill -0 $$ || make_cache; } < /dev/null > /dev/null 2>&1 & fi
run_desktop desktop "$@"

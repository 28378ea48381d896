# Sourced: sets JAVA_HOME to a JDK of 25 or newer, the one named by JAVA_HOME if it fits, else the newest under /usr/lib/jvm; returns 1 where there is none.
# jdk_read HOME   sets jdk_found to its feature version, or 0. Built-ins only: this runs before every verb.
jdk_read() {
  jdk_found=0
  [ ! -r "$1/release" ] || while read -r jdk_line; do
    case $jdk_line in JAVA_VERSION=\"[0-9]*) jdk_found=${jdk_line#*\"}; jdk_found=${jdk_found%%[!0-9]*}; break ;; esac
  done < "$1/release"
}
jdk_feature() { jdk_read "$1"; echo "$jdk_found"; }
jdk_best=; jdk_best_feature=24
jdk_read "${JAVA_HOME:-/none}"
if [ "${jdk_found:-0}" -gt 24 ] && [ -x "$JAVA_HOME/bin/javac" ]; then
  jdk_best=$JAVA_HOME; jdk_best_feature=$jdk_found
else
  for jdk in /usr/lib/jvm/*; do
    [ -x "$jdk/bin/javac" ] || continue
    jdk_read "$jdk"
    if [ "${jdk_found:-0}" -gt "$jdk_best_feature" ]; then jdk_best=$jdk; jdk_best_feature=$jdk_found; fi
  done
fi
if [ -n "$jdk_best" ]; then
  JAVA_HOME=$jdk_best; export JAVA_HOME
else
  echo "Clusterwright needs JDK 25 or newer, and found none under /usr/lib/jvm. Install one, such as Temurin, or set JAVA_HOME." >&2
  return 1
fi

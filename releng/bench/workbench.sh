# Sourced by benchmarks that run in the workbench, with $work set to a scratch directory.
# in_workbench FLAGS CLASS...   runs these classes with the product's JVM settings and prints their figures
in_workbench() {
  flags=$1; shift
  . features/org.clusterwright.feature/rootfiles/desktop.sh
  JAVA_FLAGS="$desktop_flags ${JAVA_FLAGS-} $flags" releng/ui-loop "$@" > "$work/log" 2>&1 || { cat "$work/log" >&2; exit 1; }
  sed -n '/longest stall was in/d; s/^latency: //p' "$work/log"
}

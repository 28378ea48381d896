# Sourced by the product and the benchmarks.

# A small young generation keeps collection pauses short while terminals flood. The heap and the class space start large enough to avoid full collections.
# The serial collector starts fastest and has no threads that wake an idle desktop.
desktop_flags="-XX:+UseSerialGC -Xms512m -Xmx1g -Xmn32m -XX:MetaspaceSize=256m -XX:MaxTenuringThreshold=1 -XX:-UsePerfData"
# The optimizing compiler takes over a third of a start's processor time unless it is kept to code that stays hot.
desktop_flags="$desktop_flags -XX:Tier4InvocationThreshold=60000 -XX:Tier4CompileThreshold=120000 -XX:Tier4BackEdgeThreshold=200000"
desktop_flags="$desktop_flags -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining"
# Huge pages save a tenth of a start. Mapping the cache in place and reflecting without generated code save a little more.
desktop_flags="$desktop_flags -XX:+UseTransparentHugePages -Xlog:pagesize=off -XX:ArchiveRelocationMode=0 -Djdk.reflect.useNativeAccessorOnly=true"

# run_desktop COMMAND... runs the desktop, and again whenever it ends with 23, which is how it asks to be restarted. Signals reach it.
run_desktop() {
  while :; do
    "$@" & desktop=$!
    trap 'kill "$desktop" 2>/dev/null || :' HUP INT TERM
    desktop_status=0; wait "$desktop" || desktop_status=$?
    # A signal ends the waiting before it ends the program.
    while kill -0 "$desktop" 2>/dev/null; do desktop_status=0; wait "$desktop" || desktop_status=$?; done
    trap - HUP INT TERM
    [ "$desktop_status" -eq 23 ] || return "$desktop_status"
  done
}

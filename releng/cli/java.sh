# Sourced with $root and JAVA_HOME set: cli_java runs a main class of the flat class path with the flags that start it fastest.
# An archive of loaded classes is made for the JVM found and again when that JVM or the jars change; where that does not work it goes without.
# An installed release sets cli_lib (the jars), cli_dir (the archives) and cli_build (which tells one set of jars from the next).
cli_path=${cli_lib:=$root/.build/cli/lib}/clusterwright.jar:$cli_lib/openpgp.jar
: "${cli_dir:=$root/.build/cli}"
# One short run: the quick compiler alone, the simplest collector, the archive mapped without relocation, no byte code generated for reflection. -Xlog:disable: an archive that does not
# fit is no news.
cli_flags="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xlog:disable -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -Djdk.reflect.useNativeAccessorOnly=true --enable-native-access=ALL-UNNAMED"
# Guice's generated code makes newer JVMs print a warning, and its stack traces only serve to explain wrong bindings.
cli_flags="$cli_flags -Dguice_bytecode_gen_option=DISABLED -Dguice_include_stack_traces=OFF"

cli_java() { LC_ALL=C.UTF-8 ${cli_nice-} "$JAVA_HOME/bin/java" $cli_flags ${cli_archive:+"$cli_archive"} -cp "$cli_path" "$@"; }

# cli_tune VERB   adds the flags of that verb. releng/package/portable lists the verbs that have some.
cli_tune() {
  # The language server runs for hours: the optimizing compiler pays for the code that stays hot, and the heap must not grow with the machine.
  [ "$1" != lsp ] || cli_flags="$cli_flags -XX:TieredStopAtLevel=4 -XX:Tier4InvocationThreshold=60000 -XX:Tier4CompileThreshold=120000 -XX:Tier4BackEdgeThreshold=200000 -Xms128m -Xmn64m -Xmx1g"
  # Reading logs keeps little, but would fill any heap that it is given with what it has dropped.
  [ "$1" != logs ] || cli_flags="$cli_flags -Xms96m -Xmn20m -XX:SurvivorRatio=3 -XX:MinHeapFreeRatio=15 -XX:MarkSweepDeadRatio=0"
  # The young generation would grow with the machine's memory, and a large design fills it with what is dropped at once.
  [ "$1" != generate ] || cli_flags="$cli_flags -Xmn64m"
  # These drop one predicted state, draft or document after another.
  case $1 in plan|apply|rollback|restore|runbook|export|import) cli_flags="$cli_flags -Xmn40m -XX:MarkSweepDeadRatio=0 -Dclusterwright.smallHeap=true" ;; esac
}

# cli_run VERB ARG...   replaces the shell with the command line.
cli_run() {
  cli_use_archive "$1"
  cli_record=
  [ "$1" != status ] || [ -z "$cli_archive" ] || cli_use_status_archive
  cli_tune "$1"
  # Only the optimizing compiler computes SHA-256 with the processor's own instructions.
  case " $* " in *' --packages '* | *' --packages='*) cli_flags="$cli_flags -XX:TieredStopAtLevel=4 -Xmn32m" ;; esac
  cli_progress=false; if [ -t 2 ]; then cli_progress=true; fi
  if [ -t 1 ]; then cli_flags="$cli_flags -Dclusterwright.screen=true"; fi
  export LC_ALL=C.UTF-8
  exec "$JAVA_HOME/bin/java" $cli_flags ${cli_archive:+"$cli_archive"} ${cli_record:+"$cli_record"} -Dclusterwright.progress=$cli_progress -cp "$cli_path" org.clusterwright.cli.Main "$@"
}

# cli_use_archive VERB   sets cli_archive to the option that names the archive. The JVM loads all of an archive at start, so the everyday verbs have smaller ones.
cli_archive=
cli_use_archive() {
  [ "${CLUSTERWRIGHT_ARCHIVE-}" != off ] || return 0
  case ${1-} in export|runbook) cli_kind=documents ;; import|migrate|new|format|status|why) cli_kind=full ;; *) cli_kind=small ;; esac
  cli_file=$cli_dir/archive-$cli_kind-$(echo "$JAVA_HOME${cli_build-}" | cat - "$JAVA_HOME/release" | cksum | tr ' ' -).jsa
  # What could not be made is tried again after a day.
  [ -s "$cli_file" ] || [ ! -w "$cli_dir" ] || [ -n "$(find "$cli_dir" -name failed -mmin -1440)" ] || cli_start_archive "${1-}"
  [ ! -s "$cli_file" ] || cli_archive="-XX:SharedArchiveFile=$cli_file"
}

# No training can log in to a cluster. So status lists the classes of a real run, and the next run has them archived.
cli_use_status_archive() {
  cli_kind=status
  cli_file=$cli_dir/archive-status-${cli_file##*/archive-full-}
  if [ -s "$cli_file" ]; then
    cli_archive="-XX:SharedArchiveFile=$cli_file"
  elif [ -w "$cli_dir" ] && [ -z "$(find "$cli_dir" -name failed -mmin -1440)" ]; then
    # Only a run that has reached Pacemaker loads this class.
    if grep -qs status/readers/CrmMonReader "$cli_file.classes"; then
      cli_start_archive status
    else
      cli_record="-XX:DumpLoadedClassList=$cli_file.classes"
    fi
  fi
}

cli_list_classes() { # file
  if [ $cli_kind = status ]; then mv "$cli_file.classes" "$1"; else cli_main_job "-XX:DumpLoadedClassList=$1"; fi
}

# cli_start_archive VERB   Making an archive takes far longer than a run without one. So an installed release and the language server do not wait for it, unless
# CLUSTERWRIGHT_ARCHIVE=now says so. A checkout has just been built, and waits. The job has none of the caller's streams, or a pipe would stay open until it ends.
cli_start_archive() {
  if [ "${CLUSTERWRIGHT_ARCHIVE-}" != now ] && { [ -n "${cli_build-}" ] || [ "$1" = lsp ] || [ $cli_kind = status ]; }; then
    ( (cli_nice="nice -n 19"; cli_make_archive -n) < /dev/null > /dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- & )
  else
    [ ! -t 2 ] || echo "clusterwright: building the start-up cache (once)" >&2
    (cli_make_archive) || :
  fi
}

# The classes of the main jobs, linked. An AOT cache would have profiles too, which the quick compiler has no use for. The archive is
# kept when a run with it does what it should; a JVM that dies of it does so in the work folder.
# It needs a subshell, for the lock and the traps. Its arguments are those of flock.
cli_make_archive() {
  find "$cli_dir" -name 'work.*' -prune -mmin +60 -exec rm -rf {} +
  cli_lock "$@" && [ ! -s "$cli_file" ] || return 0
  # Under the lock, these can only be left over from a run that was killed.
  rm -rf "$cli_dir/work.$cli_kind".*
  cli_work=$(mktemp -d "$cli_dir/work.$cli_kind.XXXXXX") || return 0
  trap 'rm -rf "$cli_work"; exit 1' HUP INT TERM
  if cli_list_classes "$cli_work/classes" \
    && cli_java -Xshare:dump -XX:+AOTClassLinking "-XX:SharedClassListFile=$cli_work/classes" "-XX:SharedArchiveFile=$cli_work/archive" > /dev/null 2>&1 < /dev/null \
    && cli_main_job -Xshare:on "-XX:SharedArchiveFile=$cli_work/archive"; then
    rm -f "$cli_dir/archive-$cli_kind"-* "$cli_dir/failed"; mv "$cli_work/archive" "$cli_file"
  else
    touch "$cli_dir/failed"
  fi || :
  rm -rf "$cli_work"
}

# Without flock, a directory is the lock: nobody waits for it, and that of a killed run expires like a work folder.
cli_lock() {
  if command -v flock > /dev/null; then
    exec 9> "$cli_dir/lock-$cli_kind"
    flock "$@" 9
  else
    mkdir "$cli_dir/work.lock-$cli_kind" 2> /dev/null && trap 'rmdir "$cli_dir/work.lock-$cli_kind"' EXIT
  fi
}

# cli_main_job FLAG...   The second generate finds the files of the first, as most do.
cli_main_job() {
  cli_example=$root/examples/an-clusterA.cluster
  set -- "$@" org.clusterwright.cli.StartupTraining generate "$cli_example" -o "$cli_work/out" then generate "$cli_example" --stack el9 -o "$cli_work/el9"
  set -- "$@" then validate "$cli_example"
  [ $cli_kind = small ] || set -- "$@" then export "$cli_example" -o "$cli_work/bundles"
  [ $cli_kind != full ] || set -- "$@" then import "$cli_work/out" then import "$cli_work/el9"
  cli_java -XX:-CreateCoredumpOnCrash "-XX:ErrorFile=$cli_work/error.log" "$@" then generate "$cli_example" -o "$cli_work/out" >/dev/null 2>&1 </dev/null
}

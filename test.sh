#!/usr/bin/env bash
# Builds and tests, and prints "N passed, N failed[, N skipped]" as its last line.
#   ./test.sh                      the quick run of the toolkit: needs only the .NET SDK, and says what it left out
#   ./test.sh --all                everything, with linters; installs the browsers, servers and tools that are missing
#   ./test.sh Runtime Crdt         all tests of the projects whose names contain one of the words; installs only with --all
#   ./test.sh --quick Runtime      only their quick tests, without linters
set -euo pipefail
cd "$(dirname "$0")"

configuration="${CONFIGURATION:-Release}"
framework="$(sed -n 's|.*<TargetFramework>\(.*\)</TargetFramework>.*|\1|p' Directory.Build.props)"
results="artifacts/test-results"

installs=0 quick=$(($# == 0)) words=""
for argument in "$@"; do
  case "$argument" in
    --all) installs=1 ;;
    --quick) quick=1 ;;
    -*) echo "Usage: ./test.sh [--all | --quick] [words from the names of test projects]" >&2; exit 2 ;;
    *) words+=" $argument" ;;
  esac
done
if [ "$installs" -eq 1 ] && [ "$quick" -eq 1 ]; then echo "Choose either --all or --quick." >&2; exit 2; fi
export SCUTTLEGEN_QUICK=$quick

command -v dotnet >/dev/null || { echo "The .NET 11 SDK is missing: see https://dotnet.microsoft.com/download." >&2; exit 1; }

# All test projects, in the order of eng/test-projects.txt.
all_projects() {
  local project line
  for project in tests/*/*.csproj samples/*/*.Tests/*.csproj; do
    line="$(awk -v name="$(basename "$project" .csproj)" '$1 == name { print NR }' eng/test-projects.txt)"
    echo "${line:-999} $project"
  done | sort -n | cut -d ' ' -f 2
}

is_wanted() {
  local word
  if [ "$quick" -eq 1 ] && [ -z "$words" ]; then grep -qF "\\$1.csproj" tests/Quick.slnf; return; fi
  for word in $words; do case "$1" in *"$word"*) return 0 ;; esac; done
  [ -z "$words" ]
}

projects=() kinds=() tools="" other_projects=""
for project in $(all_projects); do
  name="$(basename "$project" .csproj)"
  if ! is_wanted "$name"; then
    other_projects+=" $name"
    continue
  fi
  projects+=("$project")
  read -r _ kind needs <<<"$(awk -v name="$name" '$1 == name' eng/test-projects.txt)"
  kinds+=("${kind:-waits}")
  tools+=" $needs "
done
if [ "${#projects[@]}" -eq 0 ]; then
  echo "No test project has one of these words in its name:$words" >&2
  exit 2
fi

# CI turns the linters on.
if [ "$quick" -eq 0 ]; then export CI="${CI:-true}"; fi

# Compilers and tests run for minutes at most. Profiling their code for a better compilation costs more than it saves.
export DOTNET_TieredPGO=0
# Optimising a method costs as much as thousands of slow calls save. Count calls from the start: else the runtime waits for a pause in
# loading new code, which a compiler hardly makes.
export DOTNET_TC_CallCountThreshold=0x2000 DOTNET_TC_CallCountingDelayMs=0
# The suite compiles very many methods. Mapping their memory twice, to write and to run it, costs system calls for each.
export DOTNET_EnableWriteXorExecute=0
# The processes share the cores, so threads that collect garbage in the background or spin only take time from others.
export DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0
# Most objects of a compilation or a test are dead before 256 MiB are allocated, and then cost the collector nothing.
export DOTNET_GCgen0size=0x10000000

# Commands in the background ignore Ctrl+C.
trap 'trap "" TERM; kill -TERM 0; exit 130' INT

# Names each project when it is built.
build() {
  local line
  dotnet build "$@" --configuration "$configuration" --nologo --verbosity minimal --tl:off | while IFS= read -r line; do
    case "$line" in
      "  Restored "*) ;;
      "  "*" -> "*) echo "${line%% -> *}" ;;
      *) echo "$line" ;;
    esac
  done
}

# The build needs only npm. The other tools are installed meanwhile, and a failed build does not leave that running.
if [ "$installs" -eq 1 ]; then
  if [[ "$tools" == *" npm "* ]]; then eng/install-tools.sh npm; fi
  # shellcheck disable=SC2086
  eng/install-tools.sh $tools &
  installer=$!
  trap wait EXIT
fi

rm -rf "$results"
echo "Building"
if [ "$quick" -eq 1 ] && [ -z "$words" ]; then
  build tests/Quick.slnf
elif [ -z "$words" ]; then
  eng/mutants.sh --check
  build Scuttlegen.sln
else
  # Analysing the merges of the CRDTs is one of their tests. Projects that only use CRDTs do not wait for it.
  case "${projects[*]}" in *Crdt*) ;; *) export AnalyzeMerges=false ;; esac
  case "${projects[*]}" in *Simulation*) eng/mutants.sh --check ;; esac
  for project in "${projects[@]}"; do build "$project"; done
fi
echo "Built in $SECONDS s"
if [ "$installs" -eq 1 ]; then wait "$installer"; fi

newest_nats="$PWD/artifacts/newest-nats/usr/sbin/nats-server"
if [ ! -x "$newest_nats" ]; then newest_nats=""; fi
newest_nats="${NATS_SERVER:-$newest_nats}"

passed=0 failed=0 skipped=0 broken=0 reported=0

# The end of the output repeats each failure, because a long run's earlier output is often cut off.
failures="$results/failures.txt"

# Prints the reason for each test in these logs that QuickRun has left out.
left_out() { sed -n 's/^ *The quick run leaves out \(tests that .*\)\..*/\1/p' "$@"; }

# Prints a log without the tests that passed or that QuickRun has left out.
problems() {
  awk '/^[^[:space:]]/ { has_passed = /^passed / } !has_passed' "$1" |
    sed -e '/^skipped /N' -e '/The quick run leaves out/d' -e '/^[[:space:]]*$/d'
}

# Prints the name and the first three lines of each failed or skipped test.
first_lines() { awk '/^[^[:space:]]/ { left = /^(failed|skipped) / ? 4 : 0 } left-- > 0 { print "  " substr($0, 1, 300) }'; }

# The runner aborts at its time limit, and gives no result for the tests that were running.
aborted() {
  echo "  It was aborted after $2 s. The end of its log:"
  grep -v '^[[:space:]]' "$1" | tail -n 6 | cut -c 1-300 | sed 's/^/    /'
}

# Linux shares the cores equally among sessions, if "autogroup" is on. Within one session, a project with many busy threads would starve
# the others. Signals to this script do not reach another session, so they are passed on.
start_runner() (
  cd "$1" || exit
  runner=(dotnet "bin/$configuration/$framework/$2.dll" --no-progress --no-ansi --output Detailed --timeout 60m
    --long-running 300 --xunit-diagnostics on --filter-not-trait Run=ByHand)
  if [ "${SCUTTLEGEN_LONG:-}" != 1 ]; then runner+=(Run=Long); fi
  if ! command -v setsid >/dev/null; then exec "${runner[@]}"; fi
  setsid "${runner[@]}" &
  trap 'kill -TERM -- "-$!"' INT TERM HUP
  wait "$!"
)

# Runs a test project, and notes its exit code and times beside its log. The log names each test that runs for five minutes.
# The processor time includes child processes, except those that detach themselves, such as PostgreSQL and the compiler server.
run_tests() {
  local name status=0 TIMEFORMAT='%0R %0U %0S'
  name="$(basename "$1" .csproj)"
  if grep -q "^$name .* newest-nats" eng/test-projects.txt; then export NATS_SERVER="$newest_nats"; fi
  { time start_runner "$(dirname "$1")" "$name" >"$results/$name.log" 2>&1 || status=$?; } 2>"$results/$name.time"
  echo "$status $(tail -n 1 "$results/$name.time")" >"$results/$name.ending"
  mv "$results/$name.ending" "$results/$name.end"
}

# Prints how a test project ended, and adds its tests to the sums.
report() {
  local name="$1" log="$results/$1.log" status seconds user system p f s
  read -r status seconds user system <"$results/$name.end"
  rm "$results/$name.end"
  reported=$((reported + 1))
  echo "== $name ($reported of ${#projects[@]})"
  count() { { grep -E "^  $1: [0-9]+" "$log" || true; } | tail -n 1 | sed -E 's/.*: ([0-9]+).*/\1/'; }
  p="$(count succeeded)" f="$(count failed)" s="$(count skipped)"
  if [ -z "$p" ] || [ -z "$f" ] || [ -z "$s" ]; then
    echo "$name did not finish (exit code $status):" >&2
    problems "$log" | tail -n 40 >&2
    echo "$name did not finish (exit code $status)." >>"$failures"
    broken=$((broken + 1))
    return
  fi
  s=$((s - $(left_out "$log" | wc -l)))
  if [ "$status" -ne 0 ] || [ "$s" -ne 0 ]; then
    problems "$log" | tail -n 200
    echo "In $name (exit code $status):" >>"$failures"
    problems "$log" | first_lines >>"$failures"
    if [ "$status" -eq 3 ]; then aborted "$log" "$seconds" >>"$failures"; fi
  fi
  # A runner that fails without a failed test (a crash after the last one, say) has failed all the same.
  if [ "$status" -ne 0 ] && [ "$f" -eq 0 ]; then broken=$((broken + 1)); fi
  echo "   $p passed, $f failed, $s skipped, in $seconds s, with $((user + system)) s of processor time"
  if [ "$quick" -eq 0 ]; then awk -f eng/slowest-tests.awk "$log"; fi
  passed=$((passed + p)) failed=$((failed + f)) skipped=$((skipped + s))
}

report_ended() {
  local ended
  for ended in "$results"/*.end; do
    if [ -e "$ended" ]; then report "$(basename "$ended" .end)"; fi
  done
}

# The process of each project that has started, by its index in "projects".
processes=()

# Prints the kind of each project whose process is among the lines of $1.
kinds_of() {
  local index alive=" ${1//$'\n'/ } "
  for index in "${!projects[@]}"; do
    if [[ "$alive" == *" ${processes[index]:-none} "* ]]; then echo "${kinds[index]}"; fi
  done
}

# Whether a project of the kind $1 must wait for the running kinds $2: no build runs beside a browser.
must_wait() {
  if [[ "$1" == *builds* && "$2" == *browses* ]]; then return; fi
  [[ "$1" == *browses* && "$2" == *builds* ]]
}

# Prints the index of the project to start beside the running kinds $1, if one may start. It prefers a kind that is not running,
# so that a project that computes takes the time in which the others wait.
next_project() {
  local index second_choice=""
  for index in "${!projects[@]}"; do
    if [ -n "${processes[index]:-}" ] || must_wait "${kinds[index]}" "$1"; then continue; fi
    if [[ "$1" != *"${kinds[index]}"* ]]; then
      echo "$index"
      return
    fi
    second_choice="${second_choice:-$index}"
  done
  echo "$second_choice"
}

# Three projects at a time. The bash of macOS has no "wait -n".
mkdir -p "$results"
while true; do
  running_jobs="$(jobs -rp)"
  running="$(kinds_of "$running_jobs")"
  report_ended
  next=""
  if [ "$(wc -w <<<"$running")" -lt 3 ]; then next="$(next_project "$running")"; fi
  if [ -n "$next" ]; then
    run_tests "${projects[next]}" &
    processes[next]=$!
  elif [ -n "$running" ]; then
    sleep 1
  else
    break
  fi
done
if [ "$reported" -ne "${#projects[@]}" ]; then
  echo "Only $reported of ${#projects[@]} test projects have a result." >&2
  broken=$((broken + 1))
fi

name_nats_server() {
  local installed
  if [ -n "$newest_nats" ]; then
    echo "The NATS tests used $("$newest_nats" --version)."
  elif installed="$(PATH="$PATH:/usr/sbin:/usr/local/sbin:/usr/local/bin" command -v nats-server)"; then
    echo "The newest NATS server is missing, so its tests fell back to the installed $("$installed" --version)."
  fi
}

if [[ "$tools" == *" newest-nats "* ]]; then name_nats_server; fi
if [ "$quick" -eq 1 ]; then
  echo "This quick run took $SECONDS s. It left out the following, which ./test.sh --all runs:"
  left_out "$results"/*.log | sort | uniq -c | sed -E 's/^ *([0-9]+) (.*)/  - \2: \1/'
  echo "  - most of the seeds and random inputs of the long tests"
  if [ "${CI:-}" != true ]; then echo "  - linters, and the checks of the public API and of the library's own merges"; fi
  echo "  - the server, the browser, the samples and the rest:$other_projects" | fold -s -w 100 | sed '2,$s/^/    /'
else
  if [ "${SCUTTLEGEN_LONG:-}" != 1 ]; then echo "SCUTTLEGEN_LONG=1 adds further seeds, and the tests with the trait Run=Long."; fi
  echo "This run took $SECONDS s. The logs in $results have the time of each test."
fi

if [ -s "$failures" ]; then head -n 60 "$failures"; fi
failed=$((failed + broken))
if [ "$skipped" -gt 0 ]; then echo "$passed passed, $failed failed, $skipped skipped"; else echo "$passed passed, $failed failed"; fi
[ "$failed" -eq 0 ]

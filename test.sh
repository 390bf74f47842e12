#!/usr/bin/env bash
# Runs the whole suite: installs what the tests need where it can, builds, tests, and prints "N passed, N failed[, N skipped]" as its last line.
#   ./test.sh                      everything
#   ./test.sh Runtime Crdt         only the test projects whose names contain one of the words, and only what they need
set -euo pipefail
cd "$(dirname "$0")"

configuration="${CONFIGURATION:-Release}"
framework="$(sed -n 's|.*<TargetFramework>\(.*\)</TargetFramework>.*|\1|p' Directory.Build.props)"
results="artifacts/test-results"

command -v dotnet >/dev/null || { echo "The .NET 10 SDK is missing: see https://dotnet.microsoft.com/download." >&2; exit 1; }

# All test projects, in the order of eng/test-projects.txt.
all_projects() {
  local project line
  for project in tests/*/*.csproj samples/*/*.Tests/*.csproj; do
    line="$(awk -v name="$(basename "$project" .csproj)" '$1 == name { print NR }' eng/test-projects.txt)"
    echo "${line:-999} $project"
  done | sort -n | cut -d ' ' -f 2
}

projects=() computing=() waiting=() tools=""
for project in $(all_projects); do
  name="$(basename "$project" .csproj)"
  wanted=$(($# == 0))
  for word in "$@"; do case "$name" in *"$word"*) wanted=1 ;; esac; done
  if [ "$wanted" -eq 0 ]; then continue; fi
  projects+=("$project")
  read -r _ kind needs <<<"$(awk -v name="$name" '$1 == name' eng/test-projects.txt)"
  if [ "$kind" = computes ]; then computing+=("$project"); else waiting+=("$project"); fi
  tools+=" $needs "
done
if [ "${#projects[@]}" -eq 0 ]; then
  echo "No test project has one of these words in its name: $*" >&2
  exit 2
fi

export CI="${CI:-true}"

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

build() { dotnet build "$@" --configuration "$configuration" --nologo --verbosity quiet; }

# The build needs npm. The other tools are installed meanwhile.
case "$tools" in *" npm "*) eng/install-tools.sh npm ;; esac
# shellcheck disable=SC2086
eng/install-tools.sh $tools &
installing=$!
# A build that fails must not leave apt half done.
trap wait EXIT

rm -rf "$results"
if [ $# -eq 0 ]; then
  eng/mutants.sh --check
  build Scuttlegen.sln
else
  # Analysing the merges of the CRDTs is one of their tests. Projects that only use CRDTs do not wait for it.
  case "${projects[*]}" in *Crdt*) ;; *) export AnalyzeMerges=false ;; esac
  case "${projects[*]}" in *Simulation*) eng/mutants.sh --check ;; esac
  for project in "${projects[@]}"; do build "$project"; done
fi
wait "$installing"
echo "Built in $SECONDS s"

passed=0 failed=0 skipped=0 broken=0

# Runs a test project, and notes its exit code and seconds beside its log. The log names each test that runs for five minutes.
run_tests() {
  local name status=0 started=$SECONDS
  name="$(basename "$1" .csproj)"
  (cd "$(dirname "$1")" && dotnet "bin/$configuration/$framework/$name.dll" --no-progress --no-ansi --timeout 30m \
    --long-running 300 --xunit-diagnostics on --filter-not-trait Run=ByHand) >"$results/$name.log" 2>&1 || status=$?
  echo "$status $((SECONDS - started))" >"$results/$name.ending"
  mv "$results/$name.ending" "$results/$name.end"
}

# Prints how a test project ended, and adds its tests to the sums.
report() {
  local name="$1" log="$results/$1.log" status seconds p f s
  read -r status seconds <"$results/$name.end"
  rm "$results/$name.end"
  echo "== $name"
  count() { { grep -E "^  $1: [0-9]+" "$log" || true; } | tail -n 1 | sed -E 's/.*: ([0-9]+).*/\1/'; }
  p="$(count succeeded)" f="$(count failed)" s="$(count skipped)"
  if [ -z "$p" ] || [ -z "$f" ] || [ -z "$s" ]; then
    echo "$name did not finish (exit code $status):" >&2
    tail -n 40 "$log" >&2
    broken=$((broken + 1))
    return
  fi
  if [ "$status" -ne 0 ] || [ "$s" -ne 0 ]; then grep -vE '^\s*$' "$log" | tail -n 200; fi
  # A runner that fails without a failed test (a crash after the last one, say) has failed all the same.
  if [ "$status" -ne 0 ] && [ "$f" -eq 0 ]; then broken=$((broken + 1)); fi
  echo "   $p passed, $f failed, $s skipped, in $seconds s"
  passed=$((passed + p)) failed=$((failed + f)) skipped=$((skipped + s))
}

report_ended() {
  local ended
  for ended in "$results"/*.end; do
    if [ -e "$ended" ]; then report "$(basename "$ended" .end)"; fi
  done
}

# Three projects at a time. One of them computes, and so takes the time in which the others wait.
mkdir -p "$results"
computer=none
for _ in "${projects[@]}"; do
  if [ "$(jobs -rp | wc -l)" -ge 3 ]; then
    wait -n
    report_ended
  fi
  if [ "${#computing[@]}" -gt 0 ] && { [ "${#waiting[@]}" -eq 0 ] || ! grep -qx "$computer" <<<"$(jobs -rp)"; }; then
    run_tests "${computing[0]}" &
    computer=$! computing=("${computing[@]:1}")
  else
    run_tests "${waiting[0]}" &
    waiting=("${waiting[@]:1}")
  fi
done
wait
report_ended

failed=$((failed + broken))
if [ "$skipped" -gt 0 ]; then echo "$passed passed, $failed failed, $skipped skipped"; else echo "$passed passed, $failed failed"; fi
[ "$failed" -eq 0 ]

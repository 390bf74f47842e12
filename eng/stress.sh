#!/usr/bin/env bash
# Repeats tests with random pauses, to find races. Goes on after a failure, and prints "N runs, N passed, N failed" as its last line.
# This script stops and continues the whole test process. ThreadPauses in the test helpers pauses single threads.
#   eng/stress.sh 300 Scuttlegen.Tables.Tests                                 a project, for 300 seconds
#   eng/stress.sh 60 Scuttlegen.Authority.Tests:ClockTests Board.Tests        a class and a project, in turns
#   eng/stress.sh 60 Scuttlegen.Streams.Tests:TopologyTests.Losses            the tests whose names begin like that
#   BUILD=false eng/stress.sh …                                               uses the last build
# Each argument runs at least once, and a run that has begun is finished. The logs of failed runs stay in artifacts/stress.
set -euo pipefail
cd "$(dirname "$0")/.."

if [ "$#" -lt 2 ] || ! [[ "$1" =~ ^[0-9]+$ ]]; then
  echo "Usage: eng/stress.sh SECONDS PROJECT[:CLASS[.TEST]]..." >&2
  exit 2
fi
duration="$1"
shift

configuration="${CONFIGURATION:-Release}"
framework="$(sed -n 's|.*<TargetFramework>\(.*\)</TargetFramework>.*|\1|p' Directory.Build.props)"
results="$PWD/artifacts/stress/$(date +%Y%m%d-%H%M%S)-$$"

folder_of() {
  local folder
  for folder in "tests/$1" samples/*/"$1"; do
    if [ -e "$folder/$1.csproj" ]; then echo "$folder"; return; fi
  done
  echo "There is no test project $1." >&2
  return 2
}

for target in "$@"; do
  folder="$(folder_of "${target%%:*}")"
  if [ "${BUILD:-true}" = true ]; then dotnet build "$folder" -c "$configuration" -p:AnalyzeMerges=false --nologo --verbosity quiet; fi
done
mkdir -p "$results"

# The id of the running test process. A stopped process has to continue before it can end.
process=""
trap 'if [ -n "$process" ]; then kill -CONT "$process"; kill -TERM "$process"; fi' EXIT
trap 'exit 130' INT TERM

sleep_up_to() { sleep "$(printf '0.%03d' $((RANDOM % $1)))"; }

# Returns when the process has ended. Most stops take less than 100 ms, and one in ten up to a second.
stop_at_random() {
  while sleep_up_to 500 && kill -STOP "$process" 2>/dev/null; do
    sleep_up_to $((RANDOM % 10 == 0 ? 1000 : 100))
    kill -CONT "$process" 2>/dev/null || break
  done
}

count() { sed -n "s/^  $1: \([0-9]*\).*/\1/p" "$log" | tail -n 1; }

runs=0 passed=0 failed=0 skipped=0

run() {
  local name="${1%%:*}" filter=() status=0 started=$SECONDS p f s
  if [ "$name" != "$1" ]; then filter=(--filter-method "*.${1#*:}*"); fi
  runs=$((runs + 1))
  log="$results/$runs-$name.log"
  (cd "$(folder_of "$name")" && DOTNET_STARTUP_HOOKS=Scuttlegen.TestHelpers exec dotnet "bin/$configuration/$framework/$name.dll" \
    --no-progress --no-ansi --timeout 30m --filter-not-trait Run=ByHand ${filter[@]+"${filter[@]}"}) >"$log" 2>&1 &
  process=$!
  stop_at_random
  wait "$process" || status=$?
  process=""

  p="$(count succeeded)" f="$(count failed)" s="$(count skipped)"
  passed=$((passed + ${p:-0})) skipped=$((skipped + ${s:-0}))
  echo "Run $runs, $1: ${p:-0} passed in $((SECONDS - started)) s"
  if [ "$status" -eq 0 ]; then rm "$log"; return; fi

  # A crash counts as one failure, and so does a filter that matches no test.
  failed=$((failed + (${f:-0} > 0 ? f : 1)))
  echo "== It failed with code $status: $log"
  grep -A 4 '^failed ' "$log" || tail -n 20 "$log"
}

end=$((SECONDS + duration))
while [ "$runs" -eq 0 ] || [ "$SECONDS" -lt "$end" ]; do
  for target in "$@"; do run "$target"; done
done

if [ "$failed" -eq 0 ]; then rmdir "$results"; fi
if [ "$skipped" -gt 0 ]; then echo "$skipped tests were skipped."; fi
echo "$runs runs, $passed passed, $failed failed"
[ "$failed" -eq 0 ]

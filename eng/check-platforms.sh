#!/usr/bin/env bash
# eng/check-platforms.sh [--no-build] [PART...] checks that peers agree on the runtimes of eng/run-on.sh. Without a part, it runs all:
#   library   the differential test of the base library
#   room      one room with a peer on each runtime
#   promises  the files of all releases, codecs, draws, CRDTs and state hashes, under Wine and under QEMU
#   files     the quick tests of SQLite, keys and the tool, under Wine
#   ef11      the host with EF Core 11
set -euo pipefail
cd "$(dirname "$0")/.."
builds=1 failed=0 logs="$PWD/artifacts/platforms"
if [ "${1:-}" = --no-build ]; then builds=0; shift; fi
[ $# -gt 0 ] || set -- library room promises files ef11
mkdir -p "$logs"

# build FOLDER: builds the project, and sets $program to its assembly.
build() {
  [ "$builds" -eq 0 ] || dotnet build "$1" --configuration Release --verbosity quiet --nologo
  program="$PWD/$1/bin/Release/net11.0/$(basename "$1").dll"
}

# check NAME COMMAND...: the output goes to a file, because Wine's services keep a pipe open.
check() {
  local name="$1" log="$logs/$1.log"
  shift
  if "$@" </dev/null >"$log" 2>&1; then echo "passed: $name"; else echo "FAILED: $name; see $log"; failed=$((failed + 1)); fi
}

# run_tests "PLATFORM..." [FILTER...]: runs the quick tests of $program.
run_tests() {
  local platform settings="${program%.dll}.runtimeconfig.dev.json"
  # Under Wine 8, tests overflow the stack without this switch.
  echo '{"runtimeOptions":{"configProperties":{"Switch.System.Reflection.ForceEmitInvoke":true}}}' >"$settings"
  for platform in $1; do
    SCUTTLEGEN_QUICK=1 check "$(basename "$program" .dll).$platform" \
      eng/run-on.sh "$platform" "$program" --no-ansi --no-progress --filter-not-trait Run=ByHand "${@:2}"
  done
  rm "$settings"
}

for part in "$@"; do
  case "$part" in
    library)
      build tests/Shared/RuntimeComparison
      check library dotnet "$program" net11 optimized windows arm64 wasm
      tail -n 40 "$logs/library.log"
      ;;
    room)
      build tests/Shared/PlatformPeer
      check room dotnet "$program" windows arm64
      ;;
    promises)
      others="windows arm64"
      build tests/Scuttlegen.Releases.Tests
      run_tests "$others" --filter-class '*.'{Sample,Frame,Log,ConfirmedBytes,ReleasedValue,ReleasedCrdt,ReleasedText}Tests
      build tests/Scuttlegen.Runtime.Tests
      run_tests "$others" --filter-class '*.'{Cbor,Batch,Snapshot,DrawStream,StableMath,Divergence}Tests
      build tests/Scuttlegen.Crdt.Tests
      run_tests "$others" --filter-class '*.ValueCodecTests' '*.Anomalies.*' '*CounterTests' '*RegisterTests'
      ;;
    files)
      for name in Sqlite Ed25519 Tool; do
        build "tests/Scuttlegen.$name.Tests"
        run_tests windows
      done
      ;;
    ef11)
      build tests/Scuttlegen.Rooms.Tests
      rm -rf "$logs/ef11"
      cp -a "$(dirname "$program")" "$logs/ef11"
      dotnet msbuild eng/EfCore11/EfCore11.proj -restore -t:Replace -p:Folder="$logs/ef11" -verbosity:quiet
      program="$logs/ef11/$(basename "$program")"
      SCUTTLEGEN_EF_CORE=11 run_tests net11 --filter-namespace '*.Tables' '*.Databases' '*.Mirrors'
      ;;
    *) echo "There is no part '$part'. The top of $0 lists them." >&2; exit 2 ;;
  esac
done
[ "$failed" -eq 0 ]

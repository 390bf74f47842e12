#!/usr/bin/env bash
# Measures the first part of docs/reference/benchmarks.md: Scuttlegen and each rival, one right after the other.
#   benchmarks/run.sh                        builds, then measures
#   WORK=FOLDER benchmarks/run.sh build      only builds; FOLDER must lie outside of the repository
#   WORK=FOLDER benchmarks/run.sh measure    only measures, which needs an idle machine
# Needs Linux, node, npm and chromium.
set -euo pipefail
cd "$(dirname "$0")/.."
rooms=(0 50000)
failed=0

build() {
  dotnet build benchmarks/Scuttlegen.Benchmarks -c Release -v q
  for rival in ancestor hocuspocus loro tanstack; do (cd "benchmarks/$rival" && npm install --no-audit --no-fund --no-save); done
  benchmarks/browser/run.sh --fill "${rooms[@]}"
}

bench() { dotnet benchmarks/Scuttlegen.Benchmarks/bin/Release/net11.0/Scuttlegen.Benchmarks.dll "$@"; }
rival() { NODE_ENV=production node --expose-gc "benchmarks/$1"; }
replay() { bench --filter '*ReplayBenchmarks*' --join --artifacts "$WORK/replay" | grep '^|'; }
browser() { (cd "$WORK" && node measure.mjs "${rooms[@]}"); }

# If one program fails, the others still run.
step() {
  printf '\n## %s (at %d s, load %s)\n\n' "$*" "$SECONDS" "$(cut -d ' ' -f 1 /proc/loadavg)"
  "$@" || { echo "FAILED: $*"; failed=1; }
}

measure() {
  echo "$(date -u +%F),$(grep -m 1 'model name' /proc/cpuinfo | cut -d : -f 2), $(nproc) cores"
  echo ".NET SDK $(dotnet --version), node $(node --version), $(chromium --version)"
  step replay
  step bench log
  step rival ancestor/measure.mjs
  step bench signing
  step bench encryption
  step bench codec
  step bench tables
  step rival tanstack/view.mjs
  step bench throughput history counter
  step rival loro/measure.mjs
  step bench fanout 30 500x2 hocuspocus relay sqlite checkpoints
  step browser
  step bench crdt speed
  printf '\nDone after %d s.\n' "$SECONDS"
  return "$failed"
}

case "${1:-}" in
  build | measure)
    : "${WORK:?must name the folder that both steps share}"
    "$1"
    ;;
  "")
    if [ -z "${WORK:-}" ]; then WORK="$(mktemp -d)" && trap 'rm -rf "$WORK"' EXIT; fi
    export WORK
    build >&2
    measure
    ;;
  *)
    echo "Usage: benchmarks/run.sh [build | measure]" >&2
    exit 2
    ;;
esac

#!/usr/bin/env bash
# Breaks a copy of the runtime or the host in one way after the other (tests/Scuttlegen.Simulation/mutants.txt) and runs the simulation on each.
# Succeeds if every one is caught.
#   eng/mutants.sh                       all
#   SEEDS=1000 eng/mutants.sh a b        those, for so many seeds
#   eng/mutants.sh --check               only checks that each variant still fits the code; test.sh does that
set -euo pipefail
cd "$(dirname "$0")/.."
seeds="${SEEDS:-500}"

# Calls a function with the heading, the file and the sed script of each variant.
each_variant() {
  local heading file script
  while read -r heading; do
    case "$heading" in '' | '#'*) continue ;; esac
    read -r file
    read -r script
    "$1" "$heading" "$file" "$script"
  done <tests/Scuttlegen.Simulation/mutants.txt
}

outdated=0
check() {
  local file="src/Scuttlegen.Runtime/$2"
  if [ -e "$file" ] && [ "$(sed "$3" "$file")" != "$(cat "$file")" ]; then return; fi
  echo "The variant ${1%%:*} changes nothing in $file. Adapt it in tests/Scuttlegen.Simulation/mutants.txt." >&2
  outdated=$((outdated + 1))
}

each_variant check
if [ "$outdated" -gt 0 ]; then exit 2; fi
if [ "${1:-}" = --check ]; then exit 0; fi

copy="$(mktemp -d)"
trap 'rm -rf "$copy"' EXIT
git ls-files -z --cached --others --exclude-standard -- ':(top,glob)*' tests/Directory.Build.props tests/Shared tests/Scuttlegen.Simulation \
    tests/Scuttlegen.Releases.Tests/Released/0.1.0/peer src |
  xargs -0 cp --parents -t "$copy"
runtime="$copy/src/Scuttlegen.Runtime"
simulation="$copy/tests/Scuttlegen.Simulation"
log="$copy/log"

build() {
  dotnet build "$@" -c Release --nologo -v q -p:TreatWarningsAsErrors=false -p:RunAnalyzers=false -p:NuGetAudit=false >"$log" 2>&1 </dev/null || { cat "$log"; exit 2; }
}

# A variant that runs for ever is caught too. The limit is in seconds of processor time, so a busy machine does not matter.
simulate() (
  ulimit -St 600
  exec dotnet "$simulation/bin/Release/net10.0/Scuttlegen.Simulation.dll" --seeds "$seeds" "$@" >"$log" 2>&1 </dev/null
)

build "$simulation"
{ simulate && simulate --host && simulate --decisions; } || { cat "$log"; echo "The simulation fails without being broken." >&2; exit 2; }

wanted="$*"
survived=0
try() {
  local heading="$1" file="$runtime/$2" name options status=0
  read -r name options <<<"${heading%%:*}"
  if [ -n "$wanted" ] && [[ " $wanted " != *" $name "* ]]; then return; fi

  cp "$file" "$copy/original"
  sed -i "$3" "$file"
  build "$simulation" --no-restore
  # shellcheck disable=SC2086
  simulate $options || status=$?
  if [ "$status" -eq 0 ]; then
    echo "SURVIVED $heading"
    survived=$((survived + 1))
  elif [ "$status" -eq 152 ]; then # SIGXCPU
    echo "caught   $name, which runs for ever"
  else
    echo "caught   $name at $(grep -m 1 -oE '^Seed [0-9]+ failed: [^ ]+ .{0,120}' "$log" || tail -n 1 "$log")"
  fi

  cp "$copy/original" "$file"
}

each_variant try
[ "$survived" -eq 0 ]

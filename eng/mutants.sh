#!/usr/bin/env bash
# Breaks a copy of the runtime or the host in one way after the other (tests/Scuttlegen.Simulation/mutants.txt).
# Runs the simulation on each variant, or the test that the variant names. Succeeds if every one is caught.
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

for name in "$@"; do
  grep -q "^$name[ :]" tests/Scuttlegen.Simulation/mutants.txt || { echo "There is no variant $name." >&2; exit 2; }
done

wanted="$*"
copy="$(mktemp -d)"
trap 'rm -rf "$copy"' EXIT
mkdir "$copy/intact" "$copy/broken" "$copy/compiled"
tar -c --exclude=bin --exclude=obj src | tar -x -C "$copy"
log="$copy/log"
compiler="$(dotnet msbuild src/Scuttlegen.Runtime -getProperty:RoslynTargetsPath)/bincore/csc.dll"

fail() {
  cat "$log"
  echo "$1" >&2
  exit 2
}

# Sets name, project and options from a heading. Fails if the variant is not wanted.
choose() {
  read -r name options <<<"${1%%:*}"
  project=Scuttlegen.Simulation
  if [[ "$options" == Scuttlegen.* ]]; then
    read -r project options <<<"$options"
    options="--filter-method *.$options"
  else
    options="$options --seeds $seeds"
  fi

  [ -z "$wanted" ] || [[ " $wanted " == *" $name "* ]]
}

library_of() {
  case "$1" in
    ../*) cut -d / -f 2 <<<"$1" ;;
    *) echo Scuttlegen.Runtime ;;
  esac
}

# Calls the compiler directly, which is several times as fast as a build.
compile() (
  cd "$copy/src/$1"
  dotnet "$compiler" -nologo -shared -noconfig @arguments "-out:$copy/compiled/$1.dll" "${@:2}" >"$log" 2>&1 </dev/null
)

copy_project() {
  dotnet build "tests/$project" -c Release --nologo -v q >"$log" 2>&1 </dev/null || fail "$project does not build."
  cp -R "tests/$project/bin/Release/net11.0" "$copy/intact/$project"
  cp -R "$copy/intact/$project" "$copy/broken/$project"
}

# Writes the compiler's arguments for a library. The generators run only here, and variants reuse their output.
write_arguments() {
  local sources="$copy/src/$1"
  cp -R "src/$1/obj" "$sources"

  # NonExistentFile makes MSBuild list the arguments even if the library is up to date.
  dotnet msbuild "src/$1" -t:Compile -p:Configuration=Release -p:Lint=false -p:BuildProjectReferences=false -p:NonExistentFile=none \
    -p:SkipCompilerExecution=true -p:ProvideCommandLineArgs=true -getItem:CscCommandLineArgs </dev/null |
    sed -n 's/\\u0022/"/g;s/\\u002B/+/g;s/^ *"Identity": "\(.*\)",$/\1/p' |
    grep -vE '^/(noconfig|out|refout|doc|debug|embed|sourcelink|warnaserror)' |
    sed -E "s|^/reference:.*/(Scuttlegen[^/]*\.dll)\"?$|/reference:\"$copy/intact/$project/\1\"|" >"$sources/arguments"
  mkdir "$sources/from-generators"
  compile "$1" -generatedfilesout:from-generators || fail "$1 does not compile."
  sed -i '/^\/analyzer/d' "$sources/arguments"
  find "$sources/from-generators" -name '*.cs' >>"$sources/arguments"
}

prepare() {
  choose "$1" || return 0
  [ -d "$copy/intact/$project" ] || copy_project
  [ -e "$copy/src/$(library_of "$2")/arguments" ] || write_arguments "$(library_of "$2")"
}

# Runs the intact or the broken project. The limit is in seconds of processor time, so a busy machine does not matter.
run() (
  ulimit -St 600
  set -f
  # shellcheck disable=SC2086
  exec dotnet "$copy/$1/$project/$project.dll" $2 >"$log" 2>&1 </dev/null
)

# A failure proves nothing unless the intact code passes the same seed or test. Of two values for an option, the first one is used.
check_intact() {
  local seed control="$options"
  seed="$(sed -nE '/^Seed [0-9]+ failed/{s/^Seed ([0-9]+).*/\1/p;q}' "$log")"
  if [ -n "$seed" ]; then control="--first $seed --seeds 1 $options"; fi
  if grep -qsxF "$project $control" "$copy/passed"; then return; fi

  run intact "$control" || fail "$project $control fails without being broken."
  echo "$project $control" >>"$copy/passed"
}

survived=0
try() {
  choose "$1" || return 0
  local file="$copy/src/Scuttlegen.Runtime/$2" library failure status=0
  library="$(library_of "$2")"

  cp "$file" "$copy/original"
  sed -i "$3" "$file"
  compile "$library" || fail "The variant $name does not compile."
  cp "$copy/original" "$file"

  cp "$copy/compiled/$library.dll" "$copy/broken/$project"
  run broken "$options" || status=$?
  cp "$copy/intact/$project/$library.dll" "$copy/broken/$project"
  if [ "$status" -eq 0 ]; then
    echo "SURVIVED $1"
    survived=$((survived + 1))
    return
  fi

  failure="$(grep -m 1 -oE '^(Seed [0-9]+ failed: [^ ]+|failed) .{0,160}' "$log" || tail -n 1 "$log")"
  if [ "$status" -eq 152 ]; then failure="it runs for ever"; fi # SIGXCPU
  check_intact
  echo "caught   $name: $failure"
}

each_variant prepare
each_variant try
[ "$survived" -eq 0 ]

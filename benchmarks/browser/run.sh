#!/usr/bin/env bash
# Measures the opening of rooms in Chromium: the template "offline", beside Yjs with y-indexeddb and Hocuspocus.
#   benchmarks/browser/run.sh 0 50000 5000x10      an empty room, 50,000 records, and 5,000 records that were each written ten times
#   benchmarks/browser/run.sh 50000:table          the records in a table with one index, not in a dictionary
#   benchmarks/browser/run.sh --fill 50000         builds, and fills the room, but measures nothing
# Needs node, npm and chromium. WORK names a folder that keeps the filled rooms between runs.
set -euo pipefail
here="$(cd "$(dirname "$0")" && pwd)"
[ $# -gt 0 ] || set -- 0 50000 50000:table
if [ -z "${WORK:-}" ]; then WORK="$(mktemp -d)" && trap 'rm -rf "$WORK"' EXIT; fi
mkdir -p "$WORK" && cd "$WORK"

quietly() { "$@" >step.log 2>&1 || { cat step.log >&2; exit 1; }; }

# Replaces the first occurrence of a text in a file of the template.
replace() {
  local text
  text="$(cat "Shop/$1")"
  [[ "$text" == *"$2"* ]] || { echo "The template has changed: $1 lacks '$2'." >&2; exit 1; }
  echo "${text/"$2"/"$3"}" >"Shop/$1"
}

publish() {
  quietly dotnet publish Shop/Shop -c Release -o "$1" -p:RestoreAdditionalProjectSources="$PWD/packages" \
    -p:RestorePackagesPath="$PWD/cache" -p:NuGetAudit=false -p:RunAnalyzers=false -p:CompressionEnabled=false
}

cp -r "$here"/*.mjs "$here/package.json" "$here/yjs" .
[ -d node_modules ] || quietly npm install --no-audit --no-fund
quietly node_modules/.bin/esbuild yjs/page.mjs --bundle --minify --format=esm --outfile=yjs/bundle.js

rm -rf Shop hive packages site1 site2 cache/scuttlegen*
quietly dotnet pack "$here/../../src/Packages.slnf" -c Release -p:PackageOutputPath="$PWD/packages"
quietly dotnet new install packages/Scuttlegen.Templates.*.nupkg --debug:custom-hive "$PWD/hive"
quietly dotnet new scuttlegen --kind offline -o Shop --debug:custom-hive "$PWD/hive"
cp "$here/app/Issues.cs" Shop/Shop.Shared/
cp "$here/app/Rows.razor" Shop/Shop.Client/
cp "$here/app/Writers.cs" Shop/Shop/
replace Shop.Shared/ShoppingList.cs 'Item> Items)' 'Item> Items, Issues Issues)'
replace Shop.Client/App.razor '<ListView ' '<Rows '
replace Shop/Program.cs 'var builder = ' 'if (await Writers.TryRunAsync(args)) return; var builder = '
replace Shop/Program.cs 'await app.RunAsync' 'app.MapBench(); await app.RunAsync'
publish site1

# The next build has one more action and reducer.
cp "$here/app/NextRelease.cs" Shop/Shop.Shared/
publish site2

node measure.mjs "$@"

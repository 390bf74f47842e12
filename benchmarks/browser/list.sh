#!/usr/bin/env bash
# Prints the download size of the template "offline". Then measures a searchable list in Chromium, with ICU and in German.
# Needs node, npm and chromium. WORK names a folder that keeps the builds; run "node list.mjs" there to measure again.
set -euo pipefail
here="$(cd "$(dirname "$0")" && pwd)"
if [ -z "${WORK:-}" ]; then WORK="$(mktemp -d)" && trap 'rm -rf "$WORK"' EXIT; fi
mkdir -p "$WORK" && cd "$WORK"

quietly() { "$@" >step.log 2>&1 || { cat step.log >&2; exit 1; }; }

publish() {
  quietly dotnet publish Shop/Shop -c Release -o "$1" -p:RestoreAdditionalProjectSources="$PWD/packages" \
    -p:RestorePackagesPath="$PWD/cache" -p:NuGetAudit=false -p:RunAnalyzers=false -p:CompressionEnabled="$2"
}

cp "$here/tools.mjs" "$here/list/list.mjs" "$here/package.json" .
[ -d node_modules ] || quietly npm install --no-audit --no-fund

rm -rf Shop hive packages template list cache/scuttlegen*
quietly dotnet pack "$here/../../src/Packages.slnf" -c Release -p:PackageOutputPath="$PWD/packages"
quietly dotnet new install packages/Scuttlegen.Templates.*.nupkg --debug:custom-hive "$PWD/hive"
quietly dotnet new scuttlegen --kind offline -o Shop --debug:custom-hive "$PWD/hive"
publish template true
find template/wwwroot -name '*.br' -printf '%s\n' | awk '{ sum += $1 } END { printf "The template has %.2f MB with Brotli.\n", sum / 1e6 }'

cp "$here/list/Catalogue.cs" Shop/Shop.Shared/
cp "$here/list/App.razor" Shop/Shop.Client/
sed -i '/<InvariantGlobalization>/d' Shop/Shop.Client/Shop.Client.csproj
rm -rf Shop/*/bin Shop/*/obj
publish list false
node list.mjs

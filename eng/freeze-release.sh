#!/usr/bin/env bash
# Freezes a release: everything that later versions must read, and its public API.
#   eng/freeze-release.sh [--renew PATTERN]... 0.6.0 [PACKAGES]
# Packs this checkout under that version. PACKAGES is a folder with packages that were already made of this commit: they are not packed again.
# With these packages the program in tests/Scuttlegen.Releases.Tests writes the files in Released/0.6.0, and pages fill IndexedDB.
# Only new files are kept. Recordings differ in each run, so --renew must name those whose format has changed, as in --renew 'depots-*'.
# Then the public API, the analyzers' rules and the program's wire contract move from "unshipped" to "shipped".
# Needs nats-server, Chromium, zip, and PostgreSQL with Debian's pg_virtualenv.
set -euo pipefail
renewed=()
while [[ "${1:-}" == --renew && $# -gt 1 ]]; do
  renewed+=("$2")
  shift 2
done
packages="${2:+$(cd "$2" && pwd)}"
cd "$(dirname "$0")/.."

version="${1:-}"
if [[ $# -gt 2 || ! "$version" =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]]; then
  echo "Usage: eng/freeze-release.sh [--renew PATTERN]... VERSION [PACKAGES], for example 0.6.0." >&2
  exit 2
fi

tests="$PWD/tests/Scuttlegen.Releases.Tests"
released="$tests/Released/$version"
if [ -e "$released" ]; then
  echo "$released exists: $version is released already, and a release is never written again." >&2
  exit 1
fi

PATH="$PATH:/usr/sbin"
for program in nats-server pg_virtualenv zip; do
  if ! command -v "$program" >/dev/null; then
    echo "$program is not installed. On Debian, eng/install-tools.sh nats-server postgresql chromium zip installs what this needs." >&2
    exit 1
  fi
done

temporary="$(mktemp -d)"
nats=
trap '[ -z "$nats" ] || { kill "$nats" && wait "$nats"; } || true; rm -rf "$temporary"' EXIT
export MSBUILDDISABLENODEREUSE=1

# The suite has proved the merges of the CRDTs; that takes minutes, and changes no package.
export AnalyzeMerges=false

echo "Packing $version"
mkdir "$temporary/feed"
for project in $(grep -l '<IsPackable>true' src/*/*.csproj); do
  package="$(basename "$project" .csproj).$version.nupkg"
  if [[ -n "$packages" && -e "$packages/$package" ]]; then
    cp "$packages/$package" "$temporary/feed"
    continue
  fi
  CI=true dotnet pack "$project" --configuration Release -p:Version="$version" --nologo --verbosity quiet \
    --output "$temporary/feed" --artifacts-path "$temporary/artifacts"
done

echo "Shipping the program's wire contract"
dotnet build "$tests/Program/ReleaseProgram.csproj" -t:ShipWireContract --configuration Release --nologo --verbosity quiet

# Away from the repository, as an application is: with these packages, from a cache that has seen no others.
echo "Writing $released"
mkdir -p "$temporary/program/Older" "$temporary/files" "$temporary/nats"
cp "$tests"/Program/*.* "$temporary/program"
cp "$tests"/Program/Older/*.* "$temporary/program/Older"
cat >"$temporary/program/nuget.config" <<CONFIG
<configuration>
  <packageSources>
    <add key="release" value="$temporary/feed" />
  </packageSources>
</configuration>
CONFIG
(
  cd "$temporary/program"
  export NUGET_PACKAGES="$temporary/packages" ScuttlegenVersion="$version"
  dotnet build ReleaseProgram.csproj --configuration Release --output "$temporary/bin" --nologo --verbosity quiet
  dotnet tool install Scuttlegen.Tool --version "$version" --source "$temporary/feed" --tool-path "$temporary/tool" >/dev/null
)

# The server chooses a free port, and writes it into a file.
nats-server --addr 127.0.0.1 --port -1 --jetstream --store_dir "$temporary/nats" --ports_file_dir "$temporary/nats" --log "$temporary/nats/log" &
nats=$!
until address="$(grep -oh 'nats://[0-9.:]*' "$temporary"/nats/*.ports 2>/dev/null)"; do
  kill -0 "$nats" 2>/dev/null || { cat "$temporary/nats/log" >&2; exit 1; }
  sleep 0.1
done
cp "$tests/Program/WireContract.Shipped.txt" "$temporary/files"

# pg_virtualenv runs the program beside a temporary PostgreSQL server. In CI, a replay test would record nothing.
CI=false SCUTTLEGEN_TOOL="$temporary/tool/scuttlegen" SCUTTLEGEN_NATS="$address" \
  pg_virtualenv -t -o listen_addresses=localhost dotnet "$temporary/bin/ReleaseProgram.dll" "$temporary/files"

echo "Filling IndexedDB in Chromium"
SCUTTLEGEN_RELEASE_FOLDER="$temporary/files" dotnet run --project tests/Scuttlegen.Browser.Tests --configuration Release -- \
  --filter-class '*ReleasedDatabaseTests' '*ReleasedRoomsTests' '*ReleasedDepotTests' --filter-method '*_put_back' --fail-skips on

# Tests take a file that a release lacks from the last release that has it.
is_new() {
  local earlier pattern
  earlier="$(find "$tests/Released" -maxdepth 2 -name "$1" | sort -V | tail -n 1)"
  if [ -z "$earlier" ]; then return 0; fi
  for pattern in "${renewed[@]}"; do
    # shellcheck disable=SC2053
    if [[ "$1" == $pattern ]]; then return 0; fi
  done
  case "$1" in
    *.sqlite* | *.log.txt | *.frames.txt | *.jetstream.txt | rooms-* | depots-* | *.zip | tcp.txt | indexeddb.json | export.jsonl) return 1 ;;
    *) ! cmp -s "$earlier" "$temporary/files/$1" ;;
  esac
}

for file in "$temporary"/files/*; do is_new "$(basename "$file")" || rm "$file"; done

# The next version runs this release's own peer, host and device beside its own.
zip -q -9 --junk-paths "$temporary/files/peer.zip" "$temporary"/bin/{ReleaseProgram,OlderApplication}.dll \
  "$temporary"/bin/Scuttlegen.{Runtime,Crdt,Ed25519,Encryption,Nats,Sqlite,Streams,AspNetCore,EntityFrameworkCore,Postgres,Rooms}.dll

mv "$temporary/files" "$released"

(cd "$tests" && find "Released/$version" -type f | LC_ALL=C sort | xargs sha256sum >"$temporary/frozen")
mv "$temporary/frozen" "$released/frozen.sha256"

echo "Shipping the public API and the analyzers' rules"
for unshipped in src/*/PublicAPI.Unshipped.txt; do
  shipped="${unshipped/Unshipped/Shipped}"
  LC_ALL=C sort -u -o "$shipped" "$shipped" "$unshipped"
  echo '#nullable enable' >"$unshipped"
done
for unshipped in src/*/AnalyzerReleases.Unshipped.md; do
  if grep -q '^### ' "$unshipped"; then
    { printf '\n## Release %s\n\n' "$version"; sed -n '/^### /,$p' "$unshipped"; } >>"${unshipped/Unshipped/Shipped}"
    sed -i '/^### /,$d; /^$/d' "$unshipped"
  fi
done

echo "$version is frozen. Review the changes, and go on as $tests/README.md says."

#!/usr/bin/env bash
# Builds the templates and samples of the last release against the packages of this checkout, after the changelog's steps.
# Runs their tests that need no browser.
#   eng/check-releases.sh                        the last release in eng/releases.txt
#   eng/check-releases.sh --templates            without the samples
#   eng/check-releases.sh --packages FOLDER      with packages that were already made of this checkout
#   eng/check-releases.sh --cache FOLDER         with a NuGet cache that holds no other packages of this version
# Needs npm and the history of the repository. Tests that need nats-server or PostgreSQL are skipped if that is not installed.
set -euo pipefail
root="$(cd "$(dirname "$0")/.." && pwd)"

read -r release commit < <(tail -n 1 "$root/eng/releases.txt")

with_samples=1 feed="" cache=""
while [ $# -gt 0 ]; do
  if [ "$1" = --templates ]; then
    with_samples=0
  elif [[ "$1" == --packages && -d "${2:-}" ]]; then
    feed="$(cd "$2" && pwd)"
    shift
  elif [[ "$1" == --cache && -n "${2:-}" ]]; then
    cache="$(mkdir -p "$2" && cd "$2" && pwd)"
    shift
  else
    echo "Usage: eng/check-releases.sh [--templates] [--packages FOLDER] [--cache FOLDER]" >&2
    exit 2
  fi
  shift
done

# A shallow clone lacks the released commit.
if ! git -C "$root" cat-file -e "$commit" 2>/dev/null && ! git -C "$root" fetch --quiet --depth 1 origin "$commit"; then
  echo "The commit of $release is missing, and cannot be fetched. Run this in a clone of the repository with its whole history." >&2
  exit 1
fi

work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
export MSBUILDDISABLENODEREUSE=1

if [ -z "$feed" ]; then
  echo "Packing"
  feed="$work/feed"
  dotnet pack "$root/src/Packages.slnf" --configuration Release -p:AnalyzeMerges=false --output "$feed" --nologo --verbosity quiet
fi
version="$(find "$feed" -name 'Scuttlegen.Runtime.*.nupkg' | sed -E 's/.*Scuttlegen\.Runtime\.(.*)\.nupkg/\1/')"
if [ "$(wc -w <<<"$version")" -ne 1 ]; then
  echo "$feed must hold exactly one version of Scuttlegen.Runtime." >&2
  exit 1
fi

# The machine's cache may hold other packages with this version.
export NUGET_PACKAGES="${cache:-$work/packages}" ScuttlegenVersion="$version"
echo "<configuration><packageSources><add key=\"checkout\" value=\"$feed\" /></packageSources></configuration>" >"$work/nuget.config"

# The SDK's linters and compression take time, and say nothing about these packages.
export EnableNETAnalyzers=false DisableBuildCompression=true

# Tests skip themselves if they find no browser. So each folder of the PATH that has one is replaced by links to its other programs.
IFS=: read -ra folders <<<"$PATH"
path=""
for folder in "${folders[@]}"; do
  if compgen -G "$folder/*chrom*" >/dev/null; then
    links="$(mktemp -d "$work/bin.XXXXXX")"
    ln -s "$folder"/* "$links"
    rm "$links"/*chrom*
    folder="$links"
  fi
  path+="$folder:"
done
PATH="${path%:}"

working=0 broken=()

# Builds the solution in a folder, and runs its tests. The exit code 8 says that all tests of a project were skipped.
check() {
  local name="$1" folder="$2" log="$work/log" started=$SECONDS
  # shellcheck disable=SC2094
  if (
    cd "$folder"
    dotnet build --configuration Release --nologo --verbosity quiet --tl:off || exit
    if [ -z "$(find . -name '*.Tests.csproj')" ]; then exit; fi
    dotnet test --configuration Release --no-build --no-progress --no-ansi --timeout 30m --filter-not-trait Run=ByHand --ignore-exit-code 8 ||
      exit
    # The runner also ends with 0 if it was stopped.
    grep -q '^  failed: 0' "$log"
  ) >"$log" 2>&1; then
    working=$((working + 1))
    echo "$name works:$(sed -nE 's/^  (succeeded|skipped): ([0-9]+)/ \2 \1,/p' "$log" | tr -d '\n') $((SECONDS - started)) s"
    { grep ': warning ' "$log" || true; } | sort -u
  else
    broken+=("$name")
    echo "$name is broken:"
    { grep -v '^skipped \|is not installed\|^ *from /\|^ *$' "$log" || true; } | tail -n 60
  fi
}

# Copies files of the release into a new folder.
extract() {
  local folder="$1"
  shift
  mkdir "$folder"
  git -C "$root" archive "$commit" LICENSE "$@" | tar -x -C "$folder"
  # The steps of the changelog that they need: delete the argument GenericDispatch, and write out the preset.
  find "$folder" -name '*.cs' -exec perl -pi -e \
    's#UsePreset05\(\)#Configure(o => o with { Checkpoints = true, KeepHistory = TimeSpan.FromDays(90), MaxStateBytes = 16 << 20 })#' {} +
  find "$folder" -name '*.cs' -exec perl -0pi -e 's#,((?: *//.*)?\s*)GenericDispatch = true#$1#g' {} +
}

# Lists the projects of a folder that match these tests of "find". A project outside of the solution would be built in Debug.
write_solution() (
  cd "$1"
  shift
  echo "<Solution>$(find . -name '*.csproj' \( "$@" \) -exec printf '<Project Path="%s" />' {} +)</Solution>" >All.slnx
)

# Creates an application of each kind, as a user of that release did. Only the version of its packages and that step differ.
check_templates() {
  local source="$work/templates" folder="$work/$release" definition kind kinds
  extract "$source" src/Scuttlegen.Templates
  definition="$source/src/Scuttlegen.Templates/templates/application/.template.config/template.json"
  sed -i.released "s/PACKAGE_VERSION/$version/" "$definition"
  kinds="$(grep -o '"choice": *"[^"]*"' "$definition" | cut -d '"' -f 4)"
  dotnet new install "$source/src/Scuttlegen.Templates/templates" --debug:custom-hive "$source/hive" >/dev/null
  for kind in $kinds; do
    dotnet new scuttlegen --kind "$kind" --output "$folder/my-$kind" --debug:custom-hive "$source/hive" >/dev/null
  done
  cp "$folder/my-$kind/global.json" "$folder"
  write_solution "$folder" -path './my-*'
  check "The solution of the templates ${kinds//$'\n'/, } of $release" "$folder"
}

check_samples() {
  local folder="$work/samples"
  extract "$folder" samples tests/Shared {,tests/}Directory.Build.props Directory.Packages.props
  # The release's own file asks for the SDK of its time.
  cp "$root/global.json" "$folder"
  cp "$root/eng/ReleasedSamples.targets" "$folder/Directory.Build.targets"
  write_solution "$folder" -path './samples/*' -o -name '*.TestHelpers.csproj'
  check "The sample solution of $release" "$folder"
}

check_templates
if [ "$with_samples" -eq 1 ]; then check_samples; fi

echo "$working work, ${#broken[@]} are broken"
[ "${#broken[@]}" -eq 0 ]

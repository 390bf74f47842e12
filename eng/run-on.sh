#!/usr/bin/env bash
# eng/run-on.sh PLATFORM PROGRAM.dll [ARGUMENT...] runs a built program on another runtime. It needs Linux on x64.
#   net11      the installed runtime
#   optimized  the same, with all code optimized at once, and without AVX2
#   windows    .NET for Windows, under Wine
#   arm64      .NET for Linux on Arm, under QEMU
#   wasm       .NET for browsers, under Node.js; the program cannot use files or sockets
#   net10      .NET 10, on which stored logs were written; only the probes of the base library run there
# The first use of a platform restores its runtime into artifacts/runtimes, or into $SCUTTLEGEN_RUNTIMES.
set -euo pipefail
fail() { echo "$1" >&2; exit 2; }
need() { command -v "$1" >/dev/null || fail "$platform needs $1. On Debian, install: $2"; }

[ $# -ge 2 ] || fail "Usage: eng/run-on.sh net10|optimized|net11|windows|arm64|wasm PROGRAM.dll [ARGUMENT...]"
[ -f "$2" ] || fail "$2 does not exist. Build it first."
eng="$(dirname "$(realpath "$0")")" platform="$1" program="$(realpath "$2")" version=11.0.0
shift 2

case "$platform" in
  net10) rid=linux-x64 version=10.0.12 ;;
  optimized) DOTNET_TieredCompilation=0 DOTNET_EnableAVX2=0 exec "$eng/run-on.sh" net11 "$program" "$@" ;;
  net11) exec dotnet exec --roll-forward LatestMajor "$program" "$@" ;;
  windows) rid=win-x64; need wine "wine wine64"; need micromamba "micromamba, from conda-forge" ;;
  arm64) rid=linux-arm64; need qemu-aarch64 "qemu-user libssl3:arm64 libicu72:arm64 libstdc++6:arm64" ;;
  wasm) rid=browser-wasm; need node nodejs ;;
  *) fail "There is no platform '$platform'." ;;
esac
home="${SCUTTLEGEN_RUNTIMES:-$(dirname "$eng")/artifacts/runtimes}/$platform-$version"

# unpack PACKAGE FOLDER: puts the package's files for this platform into a folder of the runtime.
unpack() {
  local work
  work="$(mktemp -d)"
  cat >"$work/download.csproj" <<END
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
  <ItemGroup><PackageDownload Include="$1.$rid" Version="[$version]" /></ItemGroup>
</Project>
END
  dotnet restore "$work" --packages "$work/packages" --verbosity quiet --disable-build-servers >&2
  mkdir -p "$home/$2"
  find "$work"/packages/*/*/runtimes -type f -exec cp --target-directory "$home/$2" {} \;
  rm -r "$work"
}

export WINEPREFIX="$home/wine" WINEDEBUG=-all WINEDLLOVERRIDES="mscoree=b;mshtml="
mkdir -p "$home"
(
  flock 9
  [ ! -e "$home/complete" ] || exit 0
  if [ "$platform" = wasm ]; then
    unpack Microsoft.NETCore.App.Runtime.Mono .
  else
    unpack Microsoft.NETCore.App.Runtime "shared/Microsoft.NETCore.App/$version"
    unpack Microsoft.AspNetCore.App.Runtime "shared/Microsoft.AspNetCore.App/$version"
    unpack Microsoft.NETCore.App.Host apphost
    install -D --target-directory "$home/host/fxr/$version" "$home/shared/Microsoft.NETCore.App/$version/"*hostfxr.*
  fi
  if [ "$platform" = windows ]; then
    # Some tests start dotnet.exe, which no NuGet package has.
    micromamba create --yes --quiet --prefix "$home/conda" --platform win-64 --no-deps --channel conda-forge dotnet-runtime=11 >&2
    mv "$home/conda/dotnet/dotnet.exe" "$home"
    rm -r "$home/conda"
    wine winecfg -v win10 >"$home/winecfg.log" 2>&1 9>&-
  fi
  touch "$home/complete"
) 9>"$home/lock"

# The SDK sets this for its children, and it would take precedence over DOTNET_ROOT.
unset DOTNET_ROOT_X64
export DOTNET_ROOT="$home" DOTNET_EnableWriteXorExecute=0
case "$platform" in
  wasm) exec node "$eng/run-on-wasm.mjs" "$home" "$program" "$@" ;;
  windows) LC_ALL=C.UTF-8 DOTNET_ROOT="Z:$home" exec wine "$home/dotnet.exe" "Z:$program" "$@" ;;
esac

# The template of an executable has a placeholder for the name of its program: the SHA-256 of "foobar".
executable="${program%.dll}.$platform.exe"
install "$home"/apphost/apphost* "$executable.$$"
offset="$(grep --text --byte-offset --only-matching "$(printf foobar | sha256sum | cut -c-64)" "$executable.$$" | cut -d: -f1)"
printf '%s\0' "$(basename "$program")" | dd of="$executable.$$" bs=1 seek="$offset" conv=notrunc status=none
mv "$executable.$$" "$executable"

case "$platform" in
  net10) exec "$executable" "$@" ;;
  arm64) exec qemu-aarch64 "$executable" "$@" ;;
esac

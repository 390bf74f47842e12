#!/usr/bin/env bash
# Installs programs that tests need besides the SDK, if they are missing and the distribution has apt. SeaweedFS needs micromamba.
# It names them first. It starts no service and leaves none enabled: the tests run servers of their own.
#   eng/install-tools.sh nats-server chromium
set -euo pipefail
cd "$(dirname "$0")/.."

has() { PATH="$PATH:/usr/sbin" command -v "$1" >/dev/null; }

# Prints the packages of a tool, if it is missing.
missing_packages() {
  case "$1" in
    nats-server) has nats-server || echo nats-server ;;
    pgbouncer) has pgbouncer || echo pgbouncer ;;
    # Only the programs: the package mariadb-server would add a service.
    mariadb) has mariadbd || echo mariadb-server-core ;;
    nginx) has nginx || echo nginx ;;
    zip) has zip && has unzip || echo zip unzip ;;
    postgresql) compgen -G "/usr/lib/postgresql/*/bin/postgres" >/dev/null || has postgres || echo postgresql ;;
    chromium)
      if has chromium || has google-chrome; then return; fi
      echo chromium
      # Optional: it makes the tests of pages faster. Other distributions may lack it.
      if grep -qsx ID=debian /etc/os-release; then echo chromium-headless-shell; fi
      ;;
    firefox) has firefox-esr || has firefox || echo firefox-esr ;;
    # It has no headless mode, and so needs an X server.
    webkit)
      has WebKitWebDriver || echo webkit2gtk-driver
      has Xvfb || echo xvfb
      ;;
    # The build of Scuttlegen.Browser fetches libsodium with it.
    npm) has npm || echo npm ;;
    newest-nats) ;; # See unpack_newest_nats.
    seaweedfs) ;; # Debian lacks it: see install_seaweedfs.
    # For native programs.
    linker)
      has clang || has gcc || echo gcc libc6-dev
      [ -e /usr/include/zlib.h ] || echo zlib1g-dev
      ;;
    *)
      echo "The tool '$1' is unknown. Correct eng/test-projects.txt, or add the tool to eng/install-tools.sh." >&2
      exit 2
      ;;
  esac
}

# The tests of S3 look for it in this folder, and then on the PATH. Its options change between versions.
install_seaweedfs() {
  if [ -x artifacts/seaweedfs/bin/weed ] || has weed; then return; fi
  if ! has micromamba; then
    echo "Missing: seaweedfs; install micromamba, or put weed on the PATH. Tests that need it are skipped." >&2
    return
  fi
  echo "Installing from conda-forge into artifacts/seaweedfs: seaweedfs"
  micromamba create --yes --quiet --prefix "$PWD/artifacts/seaweedfs" --override-channels --channel conda-forge seaweedfs=4.18 >/dev/null
}

# Unpacks the nats-server of Debian's unstable suite, without changing the system's sources or packages. test.sh looks for it there.
unpack_newest_nats() {
  local root="$PWD/artifacts/newest-nats" keys=/usr/share/keyrings/debian-archive-keyring.gpg mirror
  local lacking="Missing: the newest nats-server; name it in NATS_SERVER. Otherwise all tests use the installed one."
  if [ -x "$root/usr/sbin/nats-server" ] || [ -n "${NATS_SERVER:-}" ]; then return; fi
  if ! grep -qsx ID=debian /etc/os-release; then
    echo "$lacking" >&2
    return
  fi
  echo "Unpacking from Debian's unstable suite into artifacts/newest-nats: nats-server"
  # shellcheck disable=SC2016
  mirror="$(apt-get indextargets --no-release-info --format '$(REPO_URI)' | sed '/security/d' | sed -n 1p)"
  mkdir -p "$root/apt/lists/partial" "$root/apt/archives/partial"
  echo "deb [signed-by=$keys arch=$(dpkg --print-architecture)] $mirror sid main" >"$root/apt/sources"
  local apt=(apt-get -qq -o "Dir::Etc::sourcelist=$root/apt/sources" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$root/apt/lists"
    -o "Dir::Cache=$root/apt" -o Acquire::Retries=3 -o Acquire::Languages=none)
  (cd "$root/apt" && "${apt[@]}" update && "${apt[@]}" download nats-server && dpkg-deb --extract nats-server_*.deb "$root") &&
    "$root/usr/sbin/nats-server" --version && rm -r "$root/apt" && return
  # That suite changes daily, and its programs may need a newer system.
  rm -r "$root"
  echo "$lacking" >&2
}

case " $* " in *" newest-nats "*) unpack_newest_nats ;; esac
case " $* " in *" seaweedfs "*) install_seaweedfs ;; esac

missing="$(for tool in "$@"; do missing_packages "$tool"; done | sort -u | tr '\n' ' ')"
if [ -z "$missing" ]; then exit 0; fi
if ! has apt-get; then
  echo "Missing: $missing; install them with your package manager. Tests that need them are skipped or fail." >&2
  exit 0
fi

sudo=""
if [ "$(id -u)" -ne 0 ]; then
  if ! sudo -n true 2>/dev/null; then
    echo "Missing: $missing; neither root nor sudo is there to install them. Tests that need them are skipped or fail." >&2
    exit 0
  fi
  sudo="sudo"
fi

# Debian enables the service of a server that it installs. This undoes that for new services, also where systemd does not run.
disable_new_services() {
  local service
  for service in $new_services; do
    $sudo rm -f "/etc/systemd/system/multi-user.target.wants/$service.service"
    if [ -e "/etc/init.d/$service" ]; then $sudo update-rc.d "$service" disable; fi
  done
}

new_services=""
for service in nats-server postgresql pgbouncer nginx; do
  if [[ " $missing" == *" $service "* ]] && [ ! -e "/lib/systemd/system/$service.service" ]; then new_services+=" $service"; fi
done

# Packages start their services with these two programs. During this installation, they find ones that do nothing.
mkdir -p artifacts
no_start="$(mktemp -d "$PWD/artifacts/no-start.XXXXXX")"
trap 'rm -r "$no_start"; disable_new_services' EXIT
for program in invoke-rc.d deb-systemd-invoke; do
  echo '#!/bin/sh' >"$no_start/$program"
  chmod +x "$no_start/$program"
done

echo "Installing with apt, with what they depend on: $missing"
$sudo apt-get update -qq >/dev/null
# shellcheck disable=SC2086
$sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
  -o "DPkg::Path=$no_start:/usr/sbin:/usr/bin:/sbin:/bin" $missing >/dev/null

# shellcheck shell=bash
# What the scripts share: where the project is, its packages, configure and build. Sourced, never run.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

say() { printf '%s\n' "$*" >&2; }

# die STATUS MESSAGE...
die() {
  local status=$1
  shift
  say "$@"
  exit "$status"
}

# The packages of the named group and of those above it in packages.txt, one a line.
packages_of() {
  local wanted=$1 group package _ seen=
  while read -r group package _; do
    case $group in
      '' | '#'*) continue ;;
    esac
    # The browser edition needs what the desktop's does, and no tests.
    if [[ $group == web || $wanted == web ]]; then
      if [[ $wanted == web && ($group == run || $group == web) ]]; then printf '%s\n' "$package"; fi
      continue
    fi
    # Groups stand in the file in the order in which they need each other.
    if [[ $seen == "$wanted" && $group != "$wanted" ]]; then break; fi
    seen=$group
    printf '%s\n' "$package"
  done <"$root/scripts/packages.txt"
}

# Those of the group that are not installed, one a line. A tenth of a second when nothing is missing.
missing_packages() {
  local -a wanted
  mapfile -t wanted < <(packages_of "$1")
  # dpkg-query fails when it does not know a package; its list is still complete for the others.
  # shellcheck disable=SC2016  # the format is dpkg-query's, not the shell's
  comm -13 \
    <(dpkg-query -W -f='${db:Status-Status} ${Package}\n' "${wanted[@]}" 2>/dev/null |
      sed -n 's/^installed //p' | sort -u) \
    <(printf '%s\n' "${wanted[@]}" | sort -u)
}

# Installs what the group lacks. Ends with 2 where it may not.
ensure_packages() {
  local group=$1
  [[ ${RAFTARIUM_SKIP_SETUP:-} ]] && return 0
  if ! command -v dpkg-query >/dev/null; then
    say "This is not Debian: please see to the packages of scripts/packages.txt yourself."
    return 0
  fi
  local -a missing
  mapfile -t missing < <(missing_packages "$group")
  ((${#missing[@]} == 0)) && return 0

  local -a as_root=()
  if [[ $EUID != 0 ]]; then
    # Ask for a password only where somebody can type one.
    if command -v sudo >/dev/null && { sudo -n true 2>/dev/null || [[ -t 0 ]]; }; then
      as_root=(sudo)
    else
      say "These packages are missing, and only root may install them:"
      say "  apt-get install --no-install-recommends ${missing[*]}"
      die 2 "Then start this again."
    fi
  fi
  say "Installing ${#missing[@]} packages: ${missing[*]}"
  say "If another program holds apt's lock, this waits for it."
  local -a install=(install -y --no-install-recommends "${missing[@]}")
  # With package lists that are older than the mirror the first try fails; the second has fresh ones.
  if ! compgen -G '/var/lib/apt/lists/*_Packages*' >/dev/null || ! apt_get "${install[@]}"; then
    apt_get update || die 2 "apt-get update failed; is there a network?"
    apt_get "${install[@]}" || die 2 "apt-get could not install: ${missing[*]} (Debian 12 has them all)"
  fi
}

# apt-get, but it waits while another program holds one of apt's locks, as a fresh Debian's own updates do in its
# first minutes. Ends with 2 if that takes too long. Uses as_root of ensure_packages.
apt_get() {
  local patience=${RAFTARIUM_APT_WAIT:-900} began=$SECONDS log status
  local left=$patience
  log=$(mktemp)
  while true; do
    status=0
    "${as_root[@]}" env LC_ALL=C DEBIAN_FRONTEND=noninteractive \
      apt-get -q -o "DPkg::Lock::Timeout=$left" "$@" 2>&1 | tee "$log" >&2 || status=$?
    if ((status == 0)) || ! grep -qE '^E: (Could not get lock|.*is another process using it)' "$log"; then break; fi
    left=$((patience - (SECONDS - began)))
    if ((left <= 0)); then
      rm -f "$log"
      die 2 "Another program still holds apt's lock after $patience seconds. Start this again when it has finished."
    fi
    # The option waits for dpkg's lock, but not for those of the package lists and of the downloads.
    say "Another program holds apt's lock. Waiting for it, at most $left seconds more; Ctrl+C cancels."
    sleep 5
  done
  rm -f "$log"
  return "$status"
}

# The sources of the libraries that a browser does not have, from Debian's source packages, in
# build/web/sources. Ends with 2 where they cannot be had.
ensure_sources() {
  local sources=$root/build/web/sources
  local libraries="imgui md4c protobuf re2 sqlite3 zlib"
  [[ -f $sources/whole && $(<"$sources/whole") == "$libraries" ]] && return 0
  say "Fetching the sources of these libraries: $libraries"
  rm -rf "$sources"
  mkdir -p "$sources/apt/lists/partial" "$sources/apt/cache/archives/partial" "$sources/headers"
  # An apt of its own, so that the machine's lists need no line for sources; with its mirror.
  local mirror
  # shellcheck disable=SC2016  # the format is apt's, not the shell's
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Codename: bookworm' 'Component: main' |
    head -1)
  printf 'deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s bookworm main\n' \
    "${mirror:-http://deb.debian.org/debian}" >"$sources/apt/sources.list"
  cat >"$sources/apt/apt.conf" <<EOF
Dir::Etc::sourcelist "$sources/apt/sources.list";
Dir::Etc::sourceparts "-";
Dir::State::lists "$sources/apt/lists";
Dir::Cache "$sources/apt/cache";
APT::Sandbox::User "$(id -un)";
EOF
  (
    cd "$sources"
    export APT_CONFIG=$sources/apt/apt.conf
    apt-get update -q && for package in $libraries; do
      # Of some packages the mirrors have the original alone: it does.
      apt-get source -q --download-only "$package" || ls "$package"_*.orig.tar.* >/dev/null || exit
      mkdir "$package"
      original=("$package"_*.orig.tar.[bgx]z*)
      tar -xf "${original[0]}" -C "$package" --strip-components 1 || exit
    done
    # Debian leaves out the tables that RE2 generates, and makes them from its own copy of Unicode's data.
    (
      cd re2/re2 && sed -i 's|^_UNICODE_DIR = .*|_UNICODE_DIR = "/usr/share/unicode"|' unicode.py &&
        perl make_perl_groups.pl >perl_groups.cc && python3 -B make_unicode_casefold.py >unicode_casefold.cc &&
        python3 -B make_unicode_groups.py >unicode_groups.cc
    ) || exit
    # One file of its own making is what everybody compiles of SQLite.
    cd sqlite3 && ./configure --disable-tcl --disable-shared && make sqlite3.c
  ) >&2 || die 2 "The sources of the libraries could not be had; is there a network?"
  ln -s /usr/include/{xxhash.h,nlohmann,stb} "$sources/headers/"
  rm -rf "$sources"/apt "$sources"/*.tar.* "$sources"/*.dsc
  printf '%s\n' "$libraries" >"$sources/whole"
}

# How many compilers at once: one a core, and about 1 GB of memory each.
job_count() {
  local cores memory_gb
  cores=$(nproc)
  memory_gb=$(awk '/^MemAvailable/ {print int($2 / 1000000)}' /proc/meminfo 2>/dev/null || echo 4)
  ((memory_gb < 1)) && memory_gb=1
  echo $((cores < memory_gb ? cores : memory_gb))
}

# configure PRESET: only where it is due; ninja itself notices changed CMakeLists.txt.
configure() {
  local preset=$1 dir=$root/build/$1
  if [[ -f $dir/CMakeCache.txt ]] &&
    ! grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$root" "$dir/CMakeCache.txt"; then
    # The folder was moved or copied; CMake would refuse.
    rm -rf "$dir/CMakeCache.txt" "$dir/CMakeFiles"
  fi
  if [[ ! -f $dir/build.ninja || $root/CMakePresets.json -nt $dir/build.ninja ]]; then
    (cd "$root" && cmake --preset "$preset") >&2
  fi
}

# build PRESET [TARGET...]
build() {
  local preset=$1
  shift
  configure "$preset"
  ninja -C "$root/build/$preset" -j "$(job_count)" "$@" >&2
}

# generate_headers PRESET: those that protoc and glad make, for tools that read sources without building.
generate_headers() {
  local preset=$1
  configure "$preset"
  local -a headers
  mapfile -t headers < <(ninja -C "$root/build/$preset" -t targets all |
    sed -nE 's/^([^ :]*(\.pb|glad\/gl)\.h): .*/\1/p')
  ((${#headers[@]} == 0)) || ninja -C "$root/build/$preset" "${headers[@]}" >&2
}

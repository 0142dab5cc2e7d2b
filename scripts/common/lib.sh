# shellcheck shell=bash
# What the scripts share: where the project is, its packages, configure and build. Sourced, never run.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

say() { printf '%s\n' "$*" >&2; }

# die STATUS MESSAGE...
die() {
  local status=$1
  shift
  say "$@"
  exit "$status"
}

# skip MESSAGE...: ends a check that this machine cannot run. parts.py decides whether that is a failure.
skip() { die 77 "$@"; }

# shellcheck source=packages.sh
source "$root/scripts/common/packages.sh"
# shellcheck source=sources.sh
source "$root/scripts/common/sources.sh"
# shellcheck source=toolchain.sh
source "$root/scripts/common/toolchain.sh"

# with_display COMMAND...: without -noreset, Xvfb restarts when one browser leaves, and may refuse the next.
with_display() { xvfb-run --auto-servernum --server-args='-screen 0 1280x1024x24 -noreset' "$@"; }

# The tests start Python thousands of times, as the nodes' cores. Behind a version manager such as pyenv, a start takes
# almost three times as long. So on Linux they use the Python that set-up has installed.
use_system_python() {
  [[ $OSTYPE == linux* && -x /usr/bin/python3 ]] || return 0
  mkdir -p "$root/build/python"
  ln -sf /usr/bin/python3 "$root/build/python/python3"
  export PATH=$root/build/python:$PATH
}

core_count() { nproc 2>/dev/null || getconf _NPROCESSORS_ONLN; }

# How many compilers at once: one a core, and up to 2 GB of memory each.
job_count() {
  local cores fit
  cores=$(core_count)
  if [[ -r /proc/meminfo ]]; then
    fit=$(awk '/^MemAvailable/ {print int($2 / 2000000)}' /proc/meminfo)
  else
    fit=$(($(sysctl -n hw.memsize) / 2500000000))
  fi
  ((fit < 1)) && fit=1
  echo $((cores < fit ? cores : fit))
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
    refuse_old_cmake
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

# run_quick_tests PRESET: builds and runs them, and ends the script with their result.
run_quick_tests() {
  local targets
  ensure_packages quick
  use_system_python
  build "$1" build.ninja
  targets=$(python3 -B "$root/scripts/ci/quick_tests.py" "$root/build/$1" --targets)
  # shellcheck disable=SC2086  # one word for each target
  build "$1" $targets
  exec python3 -B "$root/scripts/ci/quick_tests.py" "$root/build/$1" "$(core_count)"
}

# generate_headers PRESET: those that protoc and glad make, for tools that read sources without building.
generate_headers() {
  local preset=$1
  build "$preset" build.ninja # the headers may have moved
  local headers
  headers=$(ninja -C "$root/build/$preset" -t targets all | sed -nE 's/^([^ :]*(\.pb|glad\/gl)\.h): .*/\1/p' | grep -v '^/')
  # shellcheck disable=SC2086  # one word for each header
  ninja -C "$root/build/$preset" $headers >&2
}

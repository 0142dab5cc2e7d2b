# shellcheck shell=bash
# Raftarium needs newer programs than Debian has: g++ 16, CMake 4.4 and, for the browser, Node.js 26. Where the system's are older,
# set-up takes them from conda-forge, and puts them first on the PATH of our scripts. Sourced by lib.sh.

first_on_path=${root:?}/build/tools/first
[[ ! -d $first_on_path ]] || export PATH=$first_on_path:$PATH

# is_at_least NEEDED FOUND
is_at_least() { [[ $2 && $(printf '%s\n' "$1" "$2" | sort -t. -k1,1n -k2,2n | sed -n 1p) == "$1" ]]; }

needed_cmake() { sed -n 's/^cmake_minimum_required(VERSION \(.*\))/\1/p' "$root/CMakeLists.txt"; }
found_cmake() { { cmake --version 2>/dev/null || true; } | sed -n 's/^cmake[0-9]* version //p'; }

can_fetch_tools() { [[ ! ${RAFTARIUM_SKIP_SETUP:-} && $(uname -sm) == 'Linux x86_64' ]] && command -v micromamba >/dev/null; }

# put_first NAME COMMAND...: from now on, our scripts start this command for that name.
put_first() {
  mkdir -p "$first_on_path"
  printf '#!/bin/sh\nexec %s"$@"\n' "$(printf "'%s' " "${@:2}")" >"$first_on_path/$1"
  chmod +x "$first_on_path/$1"
  [[ $PATH == "$first_on_path":* ]] || export PATH=$first_on_path:$PATH
  hash -r
}

# Without micromamba it does nothing, and the build names what is too old.
ensure_toolchain() {
  local name needed=16 tools=$root/build/tools
  can_fetch_tools || return 0
  if ! is_at_least "$(needed_cmake)" "$(found_cmake)"; then
    ensure_conda cmake "cmake=$(needed_cmake)"
    for name in cmake ctest cpack; do put_first "$name" "$tools/cmake/bin/$name"; done
  fi
  if c++ --version 2>/dev/null | grep -q clang; then needed=20; fi
  if [[ ! ${CXX:-} ]] && ! is_at_least $needed "$(c++ -dumpversion 2>/dev/null || true)"; then
    ensure_conda gcc gxx_impl_linux-64=16
    # It takes the system's libraries, and brings only its own standard library.
    for name in c++ g++; do put_first "$name" "$tools/gcc/bin/x86_64-conda-linux-gnu-g++" --sysroot=/ -static-libstdc++ -static-libgcc; done
    for name in cc gcc; do put_first "$name" "$tools/gcc/bin/x86_64-conda-linux-gnu-gcc" --sysroot=/; done
  fi
}

ensure_node() {
  local name folder=$root/build/tools/nodejs
  is_at_least 26 "$({ node --version 2>/dev/null || true; } | tr -d v)" && return 0
  can_fetch_tools || die 2 "This needs Node.js 26 or later; see nodejs.org. With micromamba on the PATH, set-up fetches it."
  ensure_conda nodejs nodejs=26
  for name in node npm npx; do put_first "$name" "$folder/bin/$name"; done
}

# An old CMake cannot read our presets, so it would stop before the build's own checks. A missing one is left to set-up.
refuse_old_cmake() {
  command -v cmake >/dev/null || return 0
  is_at_least "$(needed_cmake)" "$(found_cmake)" ||
    die 2 "Raftarium needs CMake $(needed_cmake) or later, but $(command -v cmake) is $(found_cmake). Put a newer one from cmake.org/download on the PATH," \
      "or install micromamba, with which set-up fetches one. Or use Raftarium's download, which needs no build: see docs/downloads.md."
}

# Call before apt installs anything. Without micromamba, the CMake that apt would bring must be new enough.
refuse_cmake_of_apt() {
  local offered
  if command -v cmake >/dev/null || can_fetch_tools; then return 0; fi
  offered=$(LC_ALL=C apt-cache policy cmake 2>/dev/null | sed -n 's/^ *Candidate: \([0-9][0-9.]*\).*/\1/p' || true)
  [[ ! $offered ]] || is_at_least "$(needed_cmake)" "$offered" ||
    die 2 "Raftarium needs CMake $(needed_cmake) or later, but apt has only $offered. Put a newer one from cmake.org/download on the PATH," \
      "or install micromamba, with which set-up fetches one. Or use Raftarium's download, which needs no build: see docs/downloads.md."
}

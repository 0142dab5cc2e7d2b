#!/usr/bin/env bash
# Runs the example cores under Python 3.9, the python3 of macOS: tests/addons/own_raft/cores/oldest_python.sh PROGRAM.
# If python3.9 is not installed, micromamba fetches it from conda-forge once. Exits with 77, skipped, if that is not possible.
set -euo pipefail
# shellcheck source=../../../../scripts/common/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../../../../scripts/common/lib.sh"
[[ $# == 1 && -x $1 ]] || die 1 "usage: tests/addons/own_raft/cores/oldest_python.sh PROGRAM"
program=$(realpath "$1")
cd "$root"

prefix=$root/build/python-3.9
# A version manager may put a python3.9 into the path that does not start.
python=$(PATH=$prefix/bin:$PATH python3.9 -c 'import sys; print(sys.executable)' 2>/dev/null) || {
  command -v micromamba >/dev/null || die 77 "This test needs python3.9, or micromamba to install it from conda-forge."
  micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge python=3.9 >&2 ||
    die 77 "Python 3.9 could not be installed; is there a network?"
  python=$prefix/bin/python3.9
}

"$program" core check "'$python' -S assets/cores/raft.py" || die 1 "raft.py fails under Python 3.9."
# The skeleton fails the check with 4. A program that cannot start gives 2.
output=$("$program" core check "'$python' -S assets/cores/skeleton.py" --part 2AA) && code=0 || code=$?
[[ $code == 4 && $output == *"campaign() is still to be written"* ]] || die 1 "skeleton.py fails under Python 3.9: $output"
say "The example cores run under $("$python" --version)."

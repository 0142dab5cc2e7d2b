#!/usr/bin/env bash
# Gradescope runs this once, as root, when it builds the autograder. Put these at the top of your zip file:
#   setup.sh, run_autograder, lab.go
#   course/      the labs as you hand them out; their tests replace those of each hand-in
#   raftarium    optional: the program for Linux, which adds `core check` and the campaign
set -euo pipefail
umask 022
top=${AUTOGRADER:-/autograder}
tools=$top/lab
student=61234 # a user without an account; run_autograder has the same number
export DEBIAN_FRONTEND=noninteractive GOTOOLCHAIN=local CGO_ENABLED=0

has_new_go() { [[ $(go version 2>/dev/null) =~ go1\.([0-9]+) ]] && ((BASH_REMATCH[1] >= 22)); }

# The package golang-go of Ubuntu 22.04 is Go 1.18. Newer ones have their version in their name.
if ! has_new_go; then
  apt-get update
  for version in 1.26 1.25 1.24 1.23 1.22; do
    if apt-get install --yes --no-install-recommends ca-certificates "golang-$version-go"; then
      PATH=$(dirname "$(dpkg --listfiles "golang-$version-go" | grep '/bin/go$')"):$PATH
      break
    fi
  done
fi
if ! has_new_go; then
  echo "setup.sh: this system has no package of Go 1.22 or later; choose Ubuntu 22.04 or later as the base image" >&2
  exit 1
fi

mkdir -p "$tools/bin" "$tools/home"
chmod 755 "$top"
chmod 700 "$top/source" # it may hold your solution
ln -sf "$(go env GOROOT)/bin/go" "$tools/bin/go"
(cd "$top/source" && HOME=${HOME:-/root} go build -o "$tools/bin/lab" lab.go)
chown "$student:$student" "$tools/home"

as_student() {
  setpriv --reuid=$student --regid=$student --clear-groups --no-new-privs \
    env -i HOME="$tools/home" PATH="$tools/bin:/usr/bin:/bin" GOTOOLCHAIN=local GOPROXY="${GOPROXY:-}" "$@"
}

if [[ -f $top/source/raftarium ]]; then
  install -m 755 "$top/source/raftarium" "$tools/bin"
  if ! as_student raftarium --version; then
    apt-get update
    apt-get install --yes --no-install-recommends libx11-6
    as_student raftarium --version
  fi
fi

# Students' code can read what this leaves in Go's cache, so course/ must not hold a solution.
if [[ -d $top/source/course ]]; then
  cp -R "$top/source/course" "$tools"
  chmod -R a+rX "$tools/course"
  cd "$tools/course"
  # The exit code 1 means that tests fail, as they do without a solution.
  as_student lab test -seeds 1 -tests-only -limit 1s -trace "$tools/home/course.jsonl" >/dev/null || (($? == 1))
  if [[ -x $tools/bin/raftarium && ! -d kv/raftstore ]]; then as_student lab core -o "$tools/home/course-core" >/dev/null; fi
fi
echo "setup.sh: ready, with $(as_student go version)"

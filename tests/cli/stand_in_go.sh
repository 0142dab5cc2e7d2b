#!/bin/sh
# Stands in for go in the tests of `raftarium lab`. The program that it builds prints its words, and exits with 5.
[ "$1" = build ] || exit 0
[ -z "$GO_FAILS" ] || exit 1
echo "built $5"
# shellcheck disable=SC2016  # the program expands these
printf '#!/bin/sh\necho "$RAFTARIUM_COMMAND:" "$@"\nexit 5\n' >"$4"
command -p chmod +x "$4"

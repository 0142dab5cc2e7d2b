#!/usr/bin/env python3
"""Compares the default `core check` of raft.py: core_check.py OLD_PROGRAM NEW_PROGRAM

The programs check one part at a time, in turns, so that a busy machine slows both alike. The CPU time includes that of the cores.
It fails if the new program takes more than twice as long.
"""

import os
import resource
import shlex
import subprocess
import sys
from pathlib import Path

CORE = shlex.join([os.path.realpath(sys.executable), str(Path(__file__).resolve().parents[2] / "assets" / "cores" / "raft.py")])
PARTS = ("2AA", "2AB", "2AC", "2C", "3A")
LIMIT = 2


def cpu_seconds(program: str, part: str) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([program, "core", "check", CORE, "--part", part], check=True, capture_output=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main(programs: list[str]) -> None:
    if len(programs) != 2:
        sys.exit(__doc__)
    took = [0.0, 0.0]
    for turn, part in enumerate(PARTS):
        for which in (turn % 2, 1 - turn % 2):
            took[which] += cpu_seconds(programs[which], part)
    old, new = took
    print(f"{old:.1f} s and {new:.1f} s of CPU time: {programs[1]} takes {new / old:.2f} times as long")
    if new > LIMIT * old:
        sys.exit(f"The limit is {LIMIT} times.")


if __name__ == "__main__":
    main(sys.argv[1:])

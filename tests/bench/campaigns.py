#!/usr/bin/env python3
"""Compares the speed of campaigns: campaigns.py OLD_PROGRAM NEW_PROGRAM...

The programs play seeds 1 to 60 in turns of two seeds, so that a busy machine slows all alike.
"""

import resource
import subprocess
import sys

SEEDS = 60


def cpu_seconds(program: str, first: int) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([program, "fuzz", "--seeds", f"{first}..{first + 1}", "--jobs", "1"], check=True, capture_output=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main(programs: list[str]) -> None:
    if len(programs) < 2:
        sys.exit(__doc__)
    took = dict.fromkeys(programs, 0.0)
    for first in range(1, SEEDS, 2):
        for program in programs if first % 4 == 1 else reversed(programs):
            took[program] += cpu_seconds(program, first)
    for program, seconds in took.items():
        print(f"{program}: {seconds:.1f} s of CPU time, {took[programs[0]] / seconds:.2f} times the seeds a second")


if __name__ == "__main__":
    main(sys.argv[1:])

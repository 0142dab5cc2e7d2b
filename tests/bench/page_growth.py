#!/usr/bin/env python3
"""Measures how the CPU time of `export --html` grows with the run: page_growth.py PROGRAM

Each run is exported as it is, and as its drafted story. The long run repeats the short one's commands ten times.
"""

import pathlib
import re
import resource
import subprocess
import sys
import tempfile

FAULTS = "put x {0}\ntick 32\ncrash leader\ntick 64\nget x\ntick 55\nrestart all\ntick 40\npartition {{n4 n5}}\nput y {0}\ntick 50\nheal\ntick 60\n"
# Each has its commands, and how often the short run repeats them.
RUNS = {"faults": (FAULTS, 1), "writes": ("put k{0} {0}\ntick 10\n", 30)}


def seconds_of(*command: object) -> float:
    """Returns the least CPU time of three tries."""
    times = []
    for _ in range(3):
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        subprocess.run([str(word) for word in command], check=True, capture_output=True)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        times.append(after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime)
    return min(times)


def measure(program: str, commands: str, rounds: int, folder: pathlib.Path) -> tuple[int, float, float]:
    """Returns the events, and the seconds for the pages of the run and of its story."""
    scenario, recording, lesson, page = (folder / f"{rounds}.{ending}" for ending in ("scenario", "raftrec", "md", "html"))
    scenario.write_text("seed 611\nuntil leader any\n" + "".join(commands.format(i) for i in range(rounds)), encoding="utf-8")
    printed = subprocess.check_output([program, "run", scenario, "--record", recording], text=True)
    subprocess.run([program, "replay", recording, "--scenario", lesson], check=True, capture_output=True)
    run, story = (seconds_of(program, "export", source, "--html", page) for source in (recording, lesson))
    return int(re.findall(r"event (\d+)", printed)[-1]), run, story


def main(arguments: list[str]) -> None:
    if len(arguments) != 1:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as folder:
        for name, (commands, rounds) in RUNS.items():
            short, long = (measure(arguments[0], commands, rounds * times, pathlib.Path(folder)) for times in (1, 10))
            for i, what in ((1, "run"), (2, "story")):
                print(f"{name}, {what}: {long[0] / short[0]:.1f} times the events ({long[0]}) cost "
                      f"{long[i] / short[i]:.1f} times the CPU ({long[i]:.2f} s)")


if __name__ == "__main__":
    main(sys.argv[1:])

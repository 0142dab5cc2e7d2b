#!/usr/bin/env python3
"""Compares the CPU time of a second of a lesson's film, with ffmpeg's: films.py OLD_PROGRAM NEW_PROGRAM [LESSON...]

The programs film the same files in turns, so that a busy machine slows both alike. Without a lesson, they film the draft of a lost write.
"""

import pathlib
import resource
import subprocess
import sys
import tempfile

RUN = "campaign n1\ntick 8\npartition {n1 n2} {n3 n4 n5}\ntick 3\nput x 2 via n1\ntick 4\ncampaign n3\ntick 9\nheal\ntick 6\n"


def draft(program: str, folder: pathlib.Path) -> str:
    scenario, recording, lesson = folder / "run.scenario", folder / "run.raftrec", folder / "lost-write.md"
    scenario.write_text(RUN, encoding="utf-8")
    subprocess.run([program, "run", scenario, "--record", recording], check=True, capture_output=True)
    subprocess.run([program, "replay", recording, "--scenario", lesson], check=True, capture_output=True)
    return str(lesson)


def measure(program: str, lesson: str, film: pathlib.Path) -> tuple[float, float]:
    """Returns the CPU seconds, and the film's length."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([program, "export", lesson, "--mp4", film], check=True, capture_output=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    length = subprocess.check_output(["ffprobe", "-v", "error", "-show_entries", "format=duration", "-of", "csv=p=0", film])
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, float(length)


def main(arguments: list[str]) -> None:
    if len(arguments) < 2:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for lesson in arguments[2:] or [draft(arguments[0], folder)]:
            costs = []
            for program in arguments[:2]:
                seconds, length = measure(program, lesson, folder / "film.mp4")
                costs.append(seconds / length)
                print(f"{program}: {seconds:.1f} s of CPU time for {length:.1f} s of film")
            print(f"{pathlib.Path(lesson).name}: a second of film takes {costs[1] / costs[0]:.2f} times the CPU time")


if __name__ == "__main__":
    main(sys.argv[1:])

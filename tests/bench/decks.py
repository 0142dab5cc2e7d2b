#!/usr/bin/env python3
"""Compares the CPU time of a PowerPoint deck with that of its PDF: decks.py PROGRAM [LESSON...]

Both are written in turns, and the best of three counts. Without a lesson, it takes the shipped playlists. The aim is at most twice the time.
"""

import pathlib
import resource
import subprocess
import sys
import tempfile

LESSONS = pathlib.Path(__file__).resolve().parents[2] / "lessons"


def measure(program: str, lesson: pathlib.Path, slides: pathlib.Path) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([program, "export", lesson, "--slides", slides], check=True, capture_output=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main(arguments: list[str]) -> None:
    if not arguments:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as folder:
        files = [pathlib.Path(folder, name) for name in ("slides.pdf", "slides.pptx")]
        for lesson in [pathlib.Path(name) for name in arguments[1:]] or sorted(LESSONS.glob("*.playlist")):
            rounds = [[measure(arguments[0], lesson, file) for file in files] for _ in range(3)]
            pdf, deck = (min(times) for times in zip(*rounds))
            print(f"{lesson.name}: the PDF takes {pdf:.2f} s of CPU time, and the deck {deck / pdf:.2f} times that")


if __name__ == "__main__":
    main(sys.argv[1:])

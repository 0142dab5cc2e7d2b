#!/usr/bin/env python3
"""Measures how much of a lesson's film stands still: film_motion.py PROGRAM LESSON...

It films at 320x180 and five frames a second. A frame stands still if fewer than three of its pixels clearly differ from the frame before.
"""

import pathlib
import subprocess
import sys
import tempfile

WIDTH, HEIGHT, FPS = 320, 180, 5


def still_frames(program: str, lesson: str) -> list[bool]:
    with tempfile.TemporaryDirectory() as folder:
        film = pathlib.Path(folder) / "film.mp4"
        subprocess.run([program, "export", lesson, "--mp4", film, "--size", f"{WIDTH}x{HEIGHT}", "--fps", str(FPS)], check=True)
        changes = f"fps={FPS},format=gray,tblend=all_mode=difference,lut=c0='gt(val,16)'"
        pixels = subprocess.check_output(["ffmpeg", "-v", "error", "-i", film, "-vf", changes, "-f", "rawvideo", "-"])
    return [pixels.count(1, at, at + WIDTH * HEIGHT) < 3 for at in range(0, len(pixels), WIDTH * HEIGHT)]


def report(name: str, frames: list[bool]) -> None:
    print(f"{name}: {sum(frames) / len(frames):.0%} of {len(frames) / FPS:.0f} s stand still")


def main(arguments: list[str]) -> None:
    if len(arguments) < 2:
        sys.exit(__doc__)
    everything = []
    for lesson in arguments[1:]:
        frames = still_frames(arguments[0], lesson)
        report(pathlib.Path(lesson).name, frames)
        everything += frames
    report("all", everything)


if __name__ == "__main__":
    main(sys.argv[1:])

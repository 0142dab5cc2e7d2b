"""What the tests of PowerPoint decks share. scripts/checks/decks starts them with the program's path."""
import subprocess
import sys
from pathlib import Path

from pptx.shapes.group import GroupShape

PROGRAM = Path(sys.argv[1]).resolve()
HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
POINT = 12700  # EMU


def run(*command):
    done = subprocess.run(command, capture_output=True, timeout=600)
    assert done.returncode == 0, f"{command}: exit {done.returncode}\n{done.stderr.decode(errors='replace')}"
    return done.stdout.decode(errors="replace")


def export(source, path, *options):
    run(PROGRAM, "export", source, "--slides", path, *options)
    return path


def leaves(shapes):
    for shape in shapes:
        yield from leaves(shape.shapes) if isinstance(shape, GroupShape) else [shape]


def text_of(shape):
    return "".join(shape.element.xpath(".//a:t/text()"))

"""A reader can paste the manual's command lines into a shell.

A block of them is marked `sh`, and an explanation in it is a comment. A block that also shows output is marked `console`.
"""

import re
import subprocess
from pathlib import Path

from sources import Problem, files, read

BLOCK = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.S | re.M)
COMMAND = re.compile(r"^ *(\$ )?(raftarium|scripts/\S+|python3|npx|npm|cmake|go|sudo|git)( |$)", re.M)
QUOTED = re.compile(r"""'[^']*'|"[^"]*\"""")
GAP = re.compile(r"\S  +[^\s#]")


def block_problems(language: str, block: str) -> list[tuple[int, str]]:
    """Each with its line in the block. The opening fence is line 0."""
    if language == "" and COMMAND.search(block):
        return [(0, "mark this block as sh, or as console if it shows output")]
    if language != "sh":
        return []
    found = [(number, "begin the explanation with #") for number, line in enumerate(block.splitlines(), 1)
             if GAP.search(QUOTED.sub("x", line).split(" #")[0])]
    syntax = subprocess.run(["bash", "-n"], input=block, capture_output=True, text=True, check=False)
    return found + ([(0, f"bash cannot read this block: {syntax.stderr.splitlines()[0]}")] if syntax.returncode else [])


def check(root: Path) -> list[Problem]:
    problems = []
    for path in files(root, ".md"):
        if path.startswith("docs/") or "/" not in path or path.endswith("README.md"):
            text = read(root, path)
            for block in BLOCK.finditer(text):
                first = text.count("\n", 0, block.start()) + 1
                problems += [Problem(path, first + line, what) for line, what in block_problems(block[1], block[2])]
    return problems

"""Which lines are new since the commit that the linters begin at. Moved lines are not.

Added lines that stand one below the other count as moved when each of them is somewhere in that commit,
whatever its indentation, and when together they have enough letters not to be there by chance. `git diff
--color-moved` asks the same of a block, but there a copy is new.
"""

import re
import subprocess
from itertools import groupby
from pathlib import Path
from typing import Iterator

# A commit of main that the linters have passed, so its lines need no second look. Move it forward when linting gets slow.
BASE = "5edd93c5222de9c8b2fec82b0f3330b4241102e5"
CODE = ("*.cc", "*.h", "*.py", "*.js", "scripts/*")
LETTERS_OF_A_MOVE = 20

_HUNK = re.compile(r"^@@ -\S+ \+(\d+)")


class NoBase(Exception):
    """That commit cannot be read, as in a clone without the whole history."""


def _git(root: Path, *arguments: str) -> str:
    done = subprocess.run(["git", "-C", str(root), *arguments], capture_output=True, check=False)
    if done.returncode != 0:
        raise NoBase(f"git {arguments[0]}: {done.stderr.decode(errors='replace').strip()}")
    return done.stdout.decode(errors="replace")


def _added_runs(diff: str) -> Iterator[tuple[str, int, list[str]]]:
    """(path, number of the first line, lines) of every run of added lines in a diff without context."""
    path, first, run = "", 0, list[str]()
    for line in diff.split("\n"):
        if first and line.startswith("+"):
            run.append(line[1:])
            continue
        if run:
            yield path, first, run
            run = []
        hunk = _HUNK.match(line)
        if hunk:
            first = int(hunk[1])
        elif line.startswith("diff --git "):
            first = 0  # What begins with + from here to the next hunk is the file's name.
        elif line.startswith("+++ b/"):
            path = line.removeprefix("+++ b/").rstrip("\t")


def _without_moved(first: int, run: list[str], old: set[str]) -> Iterator[int]:
    for is_old, block in groupby(enumerate(run, first), lambda numbered: numbered[1].strip() in old):
        lines = list(block)
        letters = sum(character.isalnum() for _, line in lines for character in line)
        if not is_old or letters < LETTERS_OF_A_MOVE:
            yield from (number for number, _ in lines)


def new_lines(root: Path, base: str = BASE) -> dict[str, set[int]]:
    """The numbers of the new lines of each file that has some; those not committed count, too."""
    old = {line.strip() for line in _git(root, "grep", "-hI", "-e", "", base, "--", *CODE).split("\n")}
    # An #include that follows its header to another folder is not new.
    moved = _git(root, "diff", "--find-renames", "--name-only", "--diff-filter=R", base, "--", "*.h")
    old |= {f'#include "{header}"' for header in moved.splitlines()}
    found: dict[str, set[int]] = {}
    diff = _git(root, "-c", "core.quotePath=false", "diff", "--unified=0", "--find-renames", "--no-color",
                "--no-ext-diff", "--src-prefix=a/", "--dst-prefix=b/", base, "--", *CODE)
    for path, first, run in _added_runs(diff):
        numbers = set(_without_moved(first, run, old))
        if numbers:
            found.setdefault(path, set()).update(numbers)
    for path in _git(root, "ls-files", "-z", "--others", "--exclude-standard", "--", *CODE).split("\0"):
        if path:
            text = (root / path).read_text(encoding="utf-8", errors="replace")
            found[path] = set(range(1, text.count("\n") + 2))
    return found


if __name__ == "__main__":
    print(BASE)

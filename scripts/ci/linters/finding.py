"""What a linter says about a line, and how one is run. They print `path:line:column: message`, or tsc's
`path(line,column): message`."""

import re
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Sequence

_LINE = re.compile(r"^(?P<path>[^:\s][^:(]*)[:(](?P<line>\d+)(?:[:,]\d+)?\)?: (?P<message>.*)$")


class CannotLint(Exception):
    """A linter did not do its work, so that its silence means nothing."""


@dataclass(frozen=True, order=True)
class Finding:
    path: str  # relative to the root
    line: int
    message: str

    def __str__(self) -> str:
        return f"{self.path}:{self.line}: {self.message}"


def findings_in(output: str, root: Path) -> list[Finding]:
    """Those about files below `root`. Lines of another form explain the one above them."""
    found, top = [], root.resolve()
    for match in filter(None, map(_LINE.match, output.splitlines())):
        path = (top / match["path"]).resolve()
        if path.is_relative_to(top) and not match["message"].startswith("note: "):
            found.append(Finding(path.relative_to(top).as_posix(), int(match["line"]), match["message"]))
    return found


def run_linter(command: Sequence[str], root: Path) -> list[Finding]:
    """A failure without a word about a file is the linter's own."""
    try:
        done = subprocess.run(command, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              check=False)
    except FileNotFoundError as error:
        raise CannotLint(f"{command[0]} is not installed; scripts/setup ci installs it") from error
    found = findings_in(done.stdout, root)
    if done.returncode != 0 and not found:
        raise CannotLint(f"{command[0]} failed with exit status {done.returncode}:\n{done.stdout}")
    return found

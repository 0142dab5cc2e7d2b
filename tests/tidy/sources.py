"""The project's files, and their text without what a compiler ignores. Shared by the checks."""

import os
import re
from dataclasses import dataclass
from pathlib import Path

# Not ours, or made by tools. Build folders may have any name that begins so.
SKIPPED_FOLDERS = re.compile(r"^(\.git|\.cache|__pycache__|build.*)$")


@dataclass(frozen=True)
class Problem:
    path: str
    line: int
    message: str

    def __str__(self):
        return f"{self.path}:{self.line}: {self.message}"


def files(root, *suffixes, below=("",)):
    """Paths relative to `root`, sorted, of all files with one of the suffixes below the given folders."""
    found = set()
    for folder in below:
        for place, folders, names in os.walk(Path(root) / folder):
            folders[:] = [name for name in folders if not SKIPPED_FOLDERS.match(name)]
            # In a worktree, .git is a file that says where the repository lies on this machine.
            for path in (Path(place, name) for name in names if name != ".git"):
                if (not suffixes or path.suffix in suffixes) and path.is_file() and not path.is_symlink():
                    found.add(path.relative_to(root).as_posix())
    return sorted(found)


def read(root, path):
    return (Path(root) / path).read_text(encoding="utf-8", errors="replace")


_TOKENS = re.compile(
    r"""//[^\n]*
      | /\*.*?\*/
      | R"(?P<mark>[^()\s\\]{0,16})\(.*?\)(?P=mark)"
      | "(?:\\.|[^"\\\n])*"
      | '(?:\\.|[^'\\\n])'
      """,
    re.VERBOSE | re.DOTALL,
)


def code_only(text):
    """C++ with comments and literals blanked out; every line keeps its number.

    An #include keeps its file name, which looks like a string."""
    def blank(match):
        return re.sub(r"[^\n]", " ", match.group())

    lines = text.split("\n")
    includes = {i: line for i, line in enumerate(lines) if re.match(r"\s*#\s*include\b", line)}
    blanked = _TOKENS.sub(blank, "\n".join("" if i in includes else line for i, line in enumerate(lines)))
    result = blanked.split("\n")
    for i, line in includes.items():
        result[i] = line.split("//")[0]
    return "\n".join(result)

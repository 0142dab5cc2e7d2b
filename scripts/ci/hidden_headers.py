"""Finds the files that would hide a standard header on a disk that ignores case, as VERSION hides <version>."""

import re
import shlex
from pathlib import Path
from typing import Iterable


def include_folders(commands: Iterable[dict[str, str]]) -> set[Path]:
    """`commands` are the entries of a compile_commands.json."""
    return {Path(entry["directory"], folder) for entry in commands
            for folder in re.findall(r"\n(?:-I|-isystem)\n?(.+)", "\n".join(shlex.split(entry["command"])))}


def hidden_headers(folders: Iterable[Path], standard_folders: Iterable[Path]) -> list[Path]:
    standard = {file.name.lower(): file.name for folder in standard_folders for file in folder.iterdir() if file.is_file()}
    return sorted(file for folder in folders for file in folder.glob("*")
                  if file.is_file() and standard.get(file.name.lower(), file.name) != file.name)

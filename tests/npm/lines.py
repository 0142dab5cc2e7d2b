"""Plays the command lines of lines.txt, so that two editions of the program can be compared."""

import contextlib
import hashlib
import re
import shutil
import sqlite3
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
LINES = [line for line in Path(__file__).with_name("lines.txt").read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
# How long something took, and where the program's own files are.
MAY_DIFFER = re.compile(r'\b\d+(\.\d+)? s\b|"seconds":[\d.]+|(C:)?/[^\n"]*(?=/(lessons|puzzles)/)')


def content_of_database(data):
    """The editions have different versions of SQLite. Each writes its number at byte 96, and leaves other bytes in a page's unused gaps."""
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        database.deserialize(data)
        return repr((len(data), data[:96], database.execute("PRAGMA integrity_check").fetchall(), list(database.iterdump()))).encode()


def digest_of(path):
    # Pages hold measures of text, which depend on the library that reads the fonts.
    if path.name.startswith("unlike-"):
        return ""
    data = path.read_bytes()
    return hashlib.sha256(content_of_database(data) if path.suffix == ".sqlite" else data).hexdigest()


def play(program, folder, patience, lines=LINES):
    """Returns for each line its exit code, its output and the files that it has changed."""
    for name in ("assets", "lessons", "tests/stored", "tests/interact"):
        shutil.copytree(ROOT / name, folder / Path(name).name)
    results, before = [], {}
    for line in ["--version", *lines]:
        done = subprocess.run(["bash", "-c", '"$0" ' + line, program], cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=patience, check=False)
        now = {str(path.relative_to(folder)): digest_of(path) for path in folder.rglob("*") if path.is_file()}
        results.append((done.returncode, MAY_DIFFER.sub("…", done.stdout), MAY_DIFFER.sub("…", done.stderr),
                        {name: digest for name, digest in now.items() if before.get(name) != digest}))
        before = now
    return results[1:]

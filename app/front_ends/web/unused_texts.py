"""Takes the Chinese texts that a program cannot ask for out of its table.

The lessons' program needs only a third of them, and none on an English page.
"""

import re
import sys
from pathlib import Path

APP = Path(__file__).resolve().parents[2]
TABLE = APP / "support/words/zh.txt"
NOT_LINKED = [APP / "classroom", APP / "front_ends/cli", APP / "front_ends/window"]
# The compiler may turn a shorter text into numbers, and then no search in the program finds it.
SHORTEST = 17
# The program has the English of this section of the table, but never translates it. An empty line ends a section.
ERRORS = re.compile(rb"^# Errors of the parser and of commands\n(?:.+\n)*", re.M)


def unlinked_texts() -> set[bytes]:
    """Returns the strings that only such sources have as the lessons' program does not link."""
    unlinked: set[bytes] = set()
    linked: set[bytes] = set()
    for folder in (APP, APP.parent / "raft", APP.parent / "kv", APP.parent / "storage"):
        for source in folder.rglob("*"):
            if source.suffix in (".cc", ".h", ".js"):
                (unlinked if any(map(source.is_relative_to, NOT_LINKED)) else linked).update(source.read_bytes().split(b'"'))
    return unlinked - linked


def without_unused_texts(wasm: bytes, language: str) -> bytes:
    """Fills the table up with empty lines, so nothing else in the program moves. They compress to almost nothing."""
    table = TABLE.read_bytes()
    before, found, after = wasm.partition(table)
    if not found:
        sys.exit(f"The program does not hold {TABLE.name} as it is now. Run scripts/web again.")
    if language != "zh":
        return before + b"\n" * len(table) + after
    rest = before + after
    lines = [line for line in ERRORS.sub(b"", table).splitlines(keepends=True) if line.strip() and not line.startswith(b"#")]
    unused = unlinked_texts()

    def is_used(english: bytes) -> bool:
        return (len(english) < SHORTEST and english not in unused) or english in rest

    kept = b"".join(english + chinese for english, chinese in zip(lines[::2], lines[1::2]) if is_used(english.rstrip(b"\n")))
    return before + kept.ljust(len(table), b"\n") + after

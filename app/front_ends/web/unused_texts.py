"""Takes the Chinese texts that a program cannot ask for out of its table.

The lessons' program needs only a third of them, and none on an English page.
"""

import sys
from pathlib import Path

APP = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(APP / "support/words"))

from catalogs import catalogs, entries_in  # noqa: E402

NOT_LINKED = [APP / "addons/room", APP / "addons/own_raft/cli", APP / "addons/own_raft/window", APP / "front_ends/cli",
              APP / "front_ends/window"]
# The compiler may turn a shorter text into numbers, and then no search in the program finds it.
SHORTEST = 17
# The program has the English of an entry with this comment, but never translates it.
NEVER_TRANSLATED = "The lessons' pages show this in English."
ENTRIES = [entry for path in catalogs(APP.parent) for entry in entries_in((APP.parent / path).read_text(encoding="utf-8"))]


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
    """Fills the table up with zero bytes, so nothing else in the program moves. They compress to almost nothing."""
    # The table in the program has zero bytes at its two ends, too, but the linker may have left those out.
    table = "".join(f"{entry.english}\0{entry.chinese}\0" for entry in ENTRIES).encode()[1:-1]
    before, found, after = wasm.partition(table)
    if not found:
        sys.exit("The program does not hold the files zh.po as they are now. Run scripts/web again.")
    rest = before + after
    unused = unlinked_texts() if language == "zh" else set()

    def is_used(english: bytes) -> bool:
        return (len(english) < SHORTEST and english not in unused) or english in rest

    # The first header has no English, so what is kept begins after an empty text.
    kept = "\0" + "".join(f"{entry.english}\0{entry.chinese}\0" for entry in ENTRIES
                          if language == "zh" and entry.english and NEVER_TRANSLATED not in entry.comments and is_used(entry.english.encode()))
    return before + kept.encode().ljust(len(table), b"\0") + after

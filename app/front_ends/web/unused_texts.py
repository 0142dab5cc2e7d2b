"""Takes the Chinese texts that a program cannot ask for out of its table. The lessons' program needs only a third of them."""

import sys
from pathlib import Path

APP = Path(__file__).resolve().parents[2]
TABLE = APP / "support/words/zh.txt"
WINDOW = APP / "front_ends/window"
# The compiler may turn a shorter text into numbers, and then no search in the program finds it.
SHORTEST = 17


def texts_of_the_window_alone() -> set[bytes]:
    """Returns the strings that only the window's sources have. The lessons' program does not link those sources."""
    of_window: set[bytes] = set()
    of_others: set[bytes] = set()
    for folder in (APP, APP.parent / "raft", APP.parent / "kv", APP.parent / "storage"):
        for source in folder.rglob("*"):
            if source.suffix in (".cc", ".h", ".js"):
                (of_window if source.is_relative_to(WINDOW) else of_others).update(source.read_bytes().split(b'"'))
    return of_window - of_others


def without_unused_texts(wasm: bytes) -> bytes:
    """Fills the table up with empty lines, so nothing else in the program moves. They compress to almost nothing."""
    table = TABLE.read_bytes()
    before, found, after = wasm.partition(table)
    if not found:
        sys.exit(f"The program does not hold {TABLE.name} as it is now. Run scripts/web again.")
    rest = before + after
    lines = [line for line in table.splitlines(keepends=True) if line.strip() and not line.startswith(b"#")]
    unused = texts_of_the_window_alone()

    def is_used(english: bytes) -> bool:
        return (len(english) < SHORTEST and english not in unused) or english in rest

    kept = b"".join(english + chinese for english, chinese in zip(lines[::2], lines[1::2]) if is_used(english.rstrip(b"\n")))
    return before + kept.ljust(len(table), b"\n") + after

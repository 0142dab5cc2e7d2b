"""Writes in a real window that keeps a folder, kills it, opens the folder and reads the value. SQLite shows the same row.

usage: folder_test.py PROGRAM [FOLDER_FOR_FAILURES]
"""

import contextlib
import sqlite3
import sys
from pathlib import Path

from window import Display, Failure, Window, scratch, take_steps


def connect(window, number):
    return contextlib.closing(sqlite3.connect(f"file:{window.folder}/my-cluster/n{number}.sqlite?mode=rw", uri=True, timeout=30))


def all_files_have(window, value):
    for number in range(1, 6):
        if not (window.folder / f"my-cluster/n{number}.sqlite").exists():
            return False
        with connect(window, number) as database:
            if database.execute("SELECT key, value FROM kv").fetchall() != [(b"x", value.encode())]:
                return False
    return True


def files_in(window):
    return {path.name: (path.read_bytes(), path.stat().st_mtime_ns) for path in (window.folder / "my-cluster").iterdir()}


def enter(window, text):
    window.xdotool("type", "--delay", 0, text)
    window.xdotool("key", "Return")


def ask(window, line):
    """Returns the answered request."""
    before = len(window.wait_for("the window", bool)["state"]["requests"])
    window.tap("slash")
    enter(window, line)
    enter(window, "tick 60")
    dump = window.wait_for(line, lambda dump: [one["result"] for one in dump["state"]["requests"][before:]] == ["ok"])
    window.tap("Escape")
    return dump["state"]["requests"][-1]


def keep_and_write(window):
    window.wait_for("the window", bool)
    window.tap("ctrl+p")
    enter(window, "sqlite")
    window.wait_for("the dialog", lambda dump: "keep.folder" in dump["widgets"])
    window.click("dialog.yes")
    window.wait_for("the kept folder", lambda dump: "are kept in" in dump["notice"])
    ask(window, "put x 41")
    window.wait_for("the row in all files", lambda _: all_files_have(window, "41"))


def a_locked_file_is_named_and_the_run_goes_on(window):
    with connect(window, 3) as database:
        database.execute("BEGIN EXCLUSIVE")
        ask(window, "put x 42")
        window.wait_for("the message", lambda dump: "has locked n3.sqlite" in dump["notice"])
    window.wait_for("the row in all files", lambda _: all_files_have(window, "42"))


def read_after_the_kill(window, left):
    answer = ask(window, "get x")
    if answer["output"] != "42" or not all_files_have(window, "42"):
        raise Failure(f"the cluster and SQLite should both have 42: {answer}")
    if files_in(window) != left:
        raise Failure("opening the folder has changed it")


def go_on_and_quit(window):
    window.wait_for("the offer to recover the killed runs", lambda dump: "dialog.no" in dump["widgets"])
    window.tap("Escape")
    ask(window, "append x 3")
    window.tap("ctrl+q")
    window.move_to("dialog.discard")
    window.xdotool("click", 1)
    if window.wait_for_end() != 0 or not all_files_have(window, "423"):
        raise Failure("the folder should have 423 after the end")


def main(program, failures):
    with Display(1000, 700) as display, scratch() as folder:
        settings = Path(folder) / "raftarium" / "settings.ini"
        settings.parent.mkdir()
        settings.write_text("[window]\nwelcomed = on\n", encoding="utf-8")

        def start(*arguments):
            (Path(folder) / "dump.json").unlink(missing_ok=True)
            return Window(program, arguments, display, folder)

        # take_steps() ends with SIGKILL.
        first = start()
        if take_steps(first, {"keep and write": keep_and_write, "locked": a_locked_file_is_named_and_the_run_goes_on}, failures):
            return 1
        left = files_in(first)
        return (take_steps(start("my-cluster"), {"read after the kill": lambda one: read_after_the_kill(one, left)}, failures)
                or take_steps(start(), {"the next start": go_on_and_quit}, failures))


if __name__ == "__main__":
    sys.exit(main(str(Path(sys.argv[1]).resolve()), sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

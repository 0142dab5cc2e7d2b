#!/usr/bin/env python3
"""Chinese through a real input method, ibus with pinyin: input_method_test.py PROGRAM [FOLDER_FOR_FAILURES].

What somebody composes with does not reach the window, and what is composed does. Ends with 77 where ibus is not installed.
"""

import shutil
import subprocess
import sys
import time
from functools import partial
from pathlib import Path
from typing import Any

from window import SECONDS, Display, Failure, Window, environment_in, glfw_is_3_3, scratch, take_steps

SKIPPED = 77
PINYIN, FOR_X = Path("/usr/libexec/ibus-engine-libpinyin"), Path("/usr/libexec/ibus-x11")


class InputMethod:
    """ibus with a bus of its own."""

    def __init__(self, display: Display, folder: str) -> None:
        self.bus = subprocess.Popen(["dbus-daemon", "--session", "--nofork", "--print-address"], text=True,
                                    stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        assert self.bus.stdout is not None
        self.environment = {"DBUS_SESSION_BUS_ADDRESS": self.bus.stdout.readline().strip(), "GSETTINGS_BACKEND": "memory",
                            "NO_AT_BRIDGE": "1", "LC_ALL": "C.UTF-8", "XMODIFIERS": "@im=ibus"}
        self.all = {**environment_in(display, folder), **self.environment}
        self.running = [self.bus]

    def begin(self) -> None:
        """Returns when programs that start find it."""
        self.running.append(self.start("ibus-daemon", "--panel", "disable"))
        self.choose("xkb:us::eng")
        # The daemon would start it, too, but not wait until it can be talked to.
        self.running.append(self.start(str(FOR_X)))
        end = time.monotonic() + SECONDS
        while "ibus" not in subprocess.run(["xprop", "-root", "XIM_SERVERS"], env=self.all, capture_output=True, text=True,
                                           check=False).stdout:
            if time.monotonic() > end:
                raise Failure("ibus does not start")
            time.sleep(0.1)

    def start(self, *command: str) -> "subprocess.Popen[Any]":
        return subprocess.Popen(command, env=self.all, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                                stderr=subprocess.DEVNULL)

    def choose(self, engine: str) -> None:
        """Waits until it is in force: an engine starts when it is first asked for."""
        end = time.monotonic() + SECONDS
        while self.ibus("engine", engine) != "" or self.ibus("engine") != engine:
            if time.monotonic() > end:
                raise Failure(f"ibus has no engine {engine}")
            time.sleep(0.1)

    def ibus(self, *words: str) -> str:
        done = subprocess.run(["ibus", *words], env=self.all, capture_output=True, text=True, check=False)
        return (done.stdout + done.stderr).strip()

    def end(self) -> None:
        for process in reversed(self.running):
            process.terminate()
            process.wait()


def compose(window: Window, text: str, *keys: str) -> None:
    """Presses keys, and waits until the console has the text."""
    for key in keys:
        # No frame need answer what the input method takes.
        window.xdotool("key", key)
    window.wait_for(f"the console to have '{text}'", lambda dump: dump["typed"] == text)


def has(window: Window, key: str, value: str) -> None:
    def holds(dump: Any) -> bool:
        return all(n["kv"].get(key) == value for n in dump["state"]["nodes"])
    window.wait_for(f"{key} to be {value} on every node", holds)


def first_start(window: Window) -> None:
    window.wait_for("a leader", lambda dump: any(n["role"] == "leader" for n in dump["state"]["nodes"]))
    # As a window manager does: an input method serves the window that has the keyboard.
    window.xdotool("search", "--name", "Raftarium$", "windowfocus", "--sync")
    window.key("Escape")


def write_chinese(window: Window, method: InputMethod) -> None:
    # With the method on, a key is a shortcut as long as nobody types: this one begins no word.
    method.choose("libpinyin")
    window.tap("slash")
    # Enter takes the letters as they are. It is the console's only when there is nothing to take.
    compose(window, "put", *"put", "Return")
    compose(window, "put ", "space")
    # Backspace takes the x back, and not the blank of the console.
    compose(window, "put 你好", *"nihaox", "BackSpace", "space")
    compose(window, "put 你好 ", "space")
    compose(window, "put 你好 世界", *"shijie", "space")
    compose(window, "", "Return")
    has(window, "你好", "世界")
    if window.dump()["boxes"] != 0:
        raise Failure("what was composed was first shown as boxes")
    # Escape passes through ibus, which may be slow. The empty console shows that it has arrived.
    compose(window, "x", "x", "Return")
    compose(window, "", "Escape")
    # Letters that come before the frame in which the slash opens the console.
    window.xdotool("key", "slash", *"nihao")
    compose(window, "你好", "space")
    # Ctrl+A that is up again before ibus has given it back.
    compose(window, "x", "x", "Return", "ctrl+a", "y", "Return", "ctrl+a", "x", "Return")
    window.key("Escape")


def write_chinese_unheard(window: Window, method: InputMethod) -> None:
    """With a later GLFW the window cannot tell which keys the method takes. What is composed arrives all the same."""
    window.click("console")
    method.choose("libpinyin")
    compose(window, "你好", *"nihao", "space")
    compose(window, "你好世界", *"shijie", "space")


def main(program: str, failures: str) -> int:
    if not PINYIN.exists() or shutil.which("ibus-daemon") is None or shutil.which("xprop") is None:
        print("skipped: needs the packages ibus, ibus-libpinyin and x11-utils")
        return SKIPPED
    with Display() as display, scratch() as folder:
        method = InputMethod(display, folder)
        try:
            method.begin()
            window = Window(str(Path(program).resolve()), [], display, folder, method.environment)
            write = write_chinese if glfw_is_3_3() else write_chinese_unheard
            return take_steps(window, {"first start": first_start, "pinyin": partial(write, method=method)}, failures)
        finally:
            method.end()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

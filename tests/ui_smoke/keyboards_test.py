#!/usr/bin/env python3
"""Drives the window with the keyboards that people have: keyboards_test.py PROGRAM [FOLDER_FOR_FAILURES].

Each key is the one that prints the sign, as somebody would look for it: xdotool finds it on the layout, and holds Shift
where the layout wants it.
"""

import os
import sys
from functools import partial
from pathlib import Path

from window import Display, Window, glfw_is_3_3, node, scratch, take_steps

# How the list of keys and the menus have the slash.
LAYOUTS = {"de": "Shift+7", "fr": "Shift+:"}
# All other tests have the US layout, and the others here are close to one of the three.
if "RAFTARIUM_THOROUGH" in os.environ:
    LAYOUTS |= {"us": "/", "es": "Shift+7", "cn": "/", "ch": "Shift+7"}


def with_control(window: Window, name: str) -> None:
    # At once: a key that stays down while a loaded machine draws is pressed again and again.
    window.act("key", f"ctrl+{name}")


def value(window: Window, key: str, wanted: str) -> None:
    window.wait_for(f"{key} to be {wanted} on every node",
                    lambda dump: all(n["kv"].get(key) == wanted for n in dump["state"]["nodes"]))


def try_layout(window: Window, layout: str, slash: str) -> None:
    window.call("setxkbmap", layout)
    # The console, and what a text field knows itself: all, cut, paste, undo, redo.
    window.tap("slash")
    window.type("put")
    with_control(window, "a")
    with_control(window, "x")
    window.type(f"put {layout}1 ")
    with_control(window, "v")
    window.type("x")
    with_control(window, "z")
    with_control(window, "y")
    window.key("Return")
    window.type("tick 100")  # undoing stops time
    window.key("Return")
    window.key("Escape")
    value(window, f"{layout}1", "putx")
    # In the window the same keys undo and redo commands.
    window.key("2")
    window.key("c")
    window.wait_for("n2 to crash", lambda dump: node(dump, 2)["status"] == "down")
    with_control(window, "z")
    window.wait_for("the crash to be undone", lambda dump: node(dump, 2)["status"] == "up")
    with_control(window, "y")
    window.wait_for("the crash to be there again", lambda dump: node(dump, 2)["status"] == "down")
    window.key("c")
    window.wait_for("n2 to be started", lambda dump: node(dump, 2)["status"] == "up")
    shown = slash if glfw_is_3_3() else "/"  # only X tells which keys give it
    window.wait_for(f"the slash as {shown}", lambda dump: dump["keys"]["session.propose"] == shown)


def try_two_layouts(window: Window) -> None:
    """A Russian layout is on, with a German one beside it: the keys have German letters, too."""
    window.call("setxkbmap", "ru,de")
    y, z, c, seven = "52", "29", "54", "16"  # X's numbers of the keys that print them
    window.key("2")
    window.key(c)
    window.wait_for("n2 to crash", lambda dump: node(dump, 2)["status"] == "down")
    with_control(window, z)
    window.wait_for("the crash to be undone", lambda dump: node(dump, 2)["status"] == "up")
    with_control(window, y)
    window.wait_for("the crash to be there again", lambda dump: node(dump, 2)["status"] == "down")
    window.key(c)
    window.key(y)
    window.wait_for("the history", lambda dump: "history" in dump["widgets"])
    window.wait_for("the slash as Shift+7", lambda dump: dump["keys"]["session.propose"] == "Shift+7")
    window.act("key", f"shift+{seven}")
    window.type("ы")
    window.wait_for("the console to have a letter", lambda dump: dump["typed"] == "ы")


def try_russian(window: Window) -> None:
    """Where no key has Latin letters, shortcuts stand where a US keyboard has them."""
    window.call("setxkbmap", "ru")
    z, c, slash = "52", "54", "61"
    window.key("3")
    window.key(c)
    window.wait_for("n3 to crash", lambda dump: node(dump, 3)["status"] == "down")
    with_control(window, z)
    window.wait_for("the crash to be undone", lambda dump: node(dump, 3)["status"] == "up")
    window.tap(slash)
    window.type("ы")
    window.wait_for("the console to have a letter", lambda dump: dump["typed"] == "ы")
    window.key("Escape")


def first_start(window: Window) -> None:
    window.wait_for("a leader", lambda dump: any(n["role"] == "leader" for n in dump["state"]["nodes"]))
    window.key("Escape")


def main(program: str, failures: str) -> int:
    with Display() as display, scratch() as folder:
        window = Window(str(Path(program).resolve()), [], display, folder)
        steps = {f"keyboard {layout}": partial(try_layout, layout=layout, slash=slash) for layout, slash in LAYOUTS.items()}
        second = {"two layouts": try_two_layouts} if glfw_is_3_3() else {}  # only X tells of the second one
        return take_steps(window, {"first start": first_start, **steps, "russian": try_russian, **second}, failures)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

#!/usr/bin/env python3
"""Drives the real window as a person does: smoke_test.py PROGRAM [FOLDER_FOR_FAILURES].

Time runs and somebody is elected; play and pause; a write through the console, one more on a French keyboard;
the leader crashes and another one leads; the window asks whether to save, and closes. Each step waits for the state that it must lead to.
"""

import sys
from pathlib import Path

from window import Display, Failure, Window, node, scratch, take_steps


def leaders(dump):
    """Ids of the nodes that are up and lead, those of the highest term."""
    up = [node for node in dump["state"]["nodes"] if node["status"] == "up" and node["role"] == "leader"]
    term = max((node["term"] for node in up), default=0)
    return [node["id"] for node in up if node["term"] == term]


def expect(what, holds):
    if not holds:
        raise Failure(what)


def first_start(window):
    """With no arguments: five nodes, time running, no empty window."""
    dump = window.wait_for("five nodes and running time",
                           lambda dump: len(dump["state"]["nodes"]) == 5 and dump["playing"])
    tick = dump["state"]["tick"]
    window.wait_for("time to pass", lambda dump: dump["state"]["tick"] > tick)
    expect("the welcome screen has the leader", "welcome.leader" in dump["widgets"])


def save_slides(window):
    for widget in ("welcome.teach", "welcome.lecture:lab:slides", "dialog.yes"):
        window.click(widget)
    window.wait_for("the slides", lambda dump: dump["notice"].startswith("exported to"))
    expect("the slides are a PDF", (window.folder / "lab.pdf").read_bytes().startswith(b"%PDF"))
    window.key("Escape")
    window.key("Escape")


def choose_play(window):
    window.click("welcome.play")
    window.wait_for("every node on the stage", lambda dump: all(f"node:n{i}" in dump["widgets"] for i in range(1, 6)))
    settings = window.folder / "raftarium" / "settings.ini"
    window.wait_for("the choice to be kept", lambda _: settings.exists() and "welcomed = on" in settings.read_text(encoding="utf-8"))


def play_and_pause(window):
    window.click("play")
    tick = window.wait_for("the button to stop time", lambda dump: not dump["playing"])["state"]["tick"]
    window.act("mousemove", 700, 300)
    expect("while time stands the tick does not change", window.dump()["state"]["tick"] == tick)

    window.wait_for_rest()

    event = window.dump()["state"]["event"]
    window.key("Right")
    window.wait_for("one event by the arrow key", lambda dump: dump["state"]["event"] == event + 1)
    window.click("tick")
    window.wait_for("one tick by its button", lambda dump: dump["state"]["tick"] >= tick + 1 and not dump["playing"])

    for _ in range(6):
        window.key("equal")  # faster, so that the test need not wait for real elections
    window.key("space")
    window.wait_for("the space bar to start time", lambda dump: dump["playing"])


def propose(window):
    """A write through the console, opened with its key."""
    window.wait_for("a leader", leaders)
    window.tap("slash")
    window.type("put colour blue")
    window.key("Return")
    window.wait_for("the write on every node",
                    lambda dump: all(n["kv"].get("colour") == "blue" for n in dump["state"]["nodes"]))
    window.key("Escape")  # leaves the console: letters are commands again


def french_keyboard(window):
    """Ctrl+A is the key that prints `a`. On a US keyboard `q` stands in its place, and Ctrl+Q would quit."""
    window.call("setxkbmap", "fr")
    window.tap("slash")  # with Shift there
    window.type("nonsense")
    window.act("keydown", "ctrl")
    window.key("a")
    window.act("keyup", "ctrl")
    window.type("put colour green")  # over all that was there
    window.key("Return")
    window.wait_for("the write on every node",
                    lambda dump: all(n["kv"].get("colour") == "green" for n in dump["state"]["nodes"]))
    window.key("Escape")
    window.call("setxkbmap", "us")


def crash_the_leader(window):
    leader = leaders(window.wait_for("a leader", leaders))[0]
    window.click(f"node:n{leader}")
    window.key("c")
    dump = window.wait_for(f"n{leader} to be down", lambda dump: node(dump, leader)["status"] == "down")
    expect("its disk still has the write", node(dump, leader)["kv"].get("colour") == "green")
    after = window.wait_for("another leader", lambda dump: leaders(dump) and leaders(dump) != [leader])
    expect("another node leads, in a higher term",
           node(after, leaders(after)[0])["term"] > node(dump, leader)["term"])

    # It comes back the other way: right click, menu.
    window.click(f"node:n{leader}", button=3)
    window.click("node.crash")
    window.wait_for(f"n{leader} to follow", lambda dump: node(dump, leader)["role"] == "follower"
                    and node(dump, leader)["commit"] == node(dump, leaders(dump)[0] if leaders(dump) else leader)["commit"])
    expect("no property was violated", window.state()["violations"] == [])


def close_the_window(window):
    """What was done is in no file: quitting asks."""
    window.act("keydown", "ctrl")
    window.key("q")
    window.act("keyup", "ctrl")
    window.wait_for("a question", lambda dump: "dialog.discard" in dump["widgets"])
    window.key("Escape")
    window.wait_for("the window to stay", lambda dump: "dialog.discard" not in dump["widgets"])
    window.act("keydown", "ctrl")
    window.key("q")
    window.act("keyup", "ctrl")
    window.move_to("dialog.discard")
    window.act("mousedown", 1)
    window.xdotool("mouseup", 1)  # no frame answers this one
    status = window.wait_for_end()
    expect(f"the program ends with 0, not {status}", status == 0)


STEPS = [first_start, save_slides, choose_play, play_and_pause, propose, french_keyboard, crash_the_leader, close_the_window]


def main(program, failures):
    with Display() as display, scratch() as folder:
        window = Window(str(Path(program).resolve()), [], display, folder)
        return take_steps(window, {step.__name__.replace("_", " "): step for step in STEPS}, failures)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

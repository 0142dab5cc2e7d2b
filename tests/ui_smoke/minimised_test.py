#!/usr/bin/env python3
"""A minimised window keeps its room and its wall going: minimised_test.py PROGRAM [FOLDER_FOR_FAILURES]. Ends with 77 without Openbox."""

import contextlib
import shutil
import subprocess
import sys
from pathlib import Path

from window import Display, Window, environment_in, scratch, take_steps

sys.path.append(str(Path(__file__).resolve().parents[1] / "addons/room"))
from rooms import ROOT, Phone, Room, until  # noqa: E402

SKIPPED = 77


def output(environment, *command):
    return subprocess.run(command, env=environment, check=False, capture_output=True).stdout


def windows(window):
    return output(window.environment, "xdotool", "search", "--onlyvisible", "--name", "Raftarium$").decode().split()


def the_room_and_the_wall_go_on(window, room):
    window.wait_for("the room", lambda dump: "The room is open" in dump["notice"])
    [own] = until(lambda: windows(window))
    window.xdotool("windowactivate", "--sync", own)
    window.act("key", "ctrl+p")
    window.type("Window for the cl")
    window.act("key", "Return")
    [wall] = until(lambda: set(windows(window)) - {own})
    window.xdotool("windowactivate", "--sync", own)
    window.act("key", "z")
    window.xdotool("windowminimize", "--sync", own)
    until(lambda: b"Iconic" in output(window.environment, "xprop", "-id", own, "WM_STATE"))
    phone = Phone(room)
    phone.wait(lambda _: phone.offers())
    assert phone.act("crash n2") == 200
    phone.wait(lambda state: state["slide"]["acts_done"] == 1)
    pictures = set()
    until(lambda: pictures.add(output(window.environment, "import", "-window", wall, "rgb:-")) or len(pictures) > 3)


def main(program, failures):
    if not all(shutil.which(name) for name in ("openbox", "xprop", "import")):
        print("skipped: it needs Openbox, xprop and ImageMagick")
        return SKIPPED
    with Display(1000, 700) as display, scratch() as folder, contextlib.closing(Room(program)) as room:
        environment = environment_in(display, folder)
        with subprocess.Popen(["openbox"], env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as manager:
            try:
                until(lambda: b"window id" in output(environment, "xprop", "-root", "_NET_SUPPORTING_WM_CHECK"))
                window = Window(program, [ROOT / "lessons/01-first-election.md", "--room", f"{room.address}desk#{room.key}"], display, folder)
                return take_steps(window, {"minimised": lambda one: the_room_and_the_wall_go_on(one, room)}, failures)
            finally:
                manager.terminate()


if __name__ == "__main__":
    sys.exit(main(str(Path(sys.argv[1]).resolve()), sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

#!/usr/bin/env python3
"""Under Wayland, a covered window keeps its room going: covered_test.py PROGRAM [FOLDER_FOR_FAILURES].

A compositor may give a covered window no frames, but Weston 10 still does. So the test also checks that the window asks for none.
Ends with 77 without Weston, or where GLFW has no Wayland.
"""

import contextlib
import re
import shutil
import subprocess
import sys
from pathlib import Path

from wayland_test import SEAT, SKIPPED
from window import Display, Failure, Window, environment_in, glfw_is_3_3, scratch, take_steps

sys.path.append(str(Path(__file__).resolve().parents[1] / "addons/room"))
from rooms import Phone, Room, until  # noqa: E402

LESSON = "---\ntitle: {}\ngoal: G\nminutes: 1\n---\n## One\n\nText.\n\n```raft\nnodes 3\ntick 1\n```\n"


def the_room_goes_on(window, room, lesson, open_cover):
    window.wait_for("the room", lambda dump: "The room is open" in dump["notice"] or dump["frame"] > 10)
    with contextlib.closing(open_cover()) as cover:
        cover.wait_for("the cover to be shown", lambda dump: dump["frame"] > 10)
        first = window.dump()["frame"]
        window.wait_for("frames under the cover", lambda dump: dump["frame"] > first + 20)
        phone = Phone(room)
        phone.wait(lambda state: state["slide"]["title"] == "Before")
        # This Weston has no keyboard, but the window reads its lesson again when the file changes.
        lesson.write_text(LESSON.format("Under the cover"), encoding="utf-8")
        phone.wait(lambda state: state["slide"]["title"] == "Under the cover")
    said = (window.folder / "messages.txt").read_text(encoding="utf-8")
    shown, asked = (len(re.findall(rf"wl_surface[@#]\d+\.{request}\(", said)) for request in ("commit", "frame"))
    if shown < 20 or asked > shown / 10:
        raise Failure(f"the window waited for the compositor in {asked} of {shown} frames")


def main(program, failures):
    if glfw_is_3_3() or not shutil.which("weston"):
        print("skipped: it needs Weston, and GLFW 3.4 or later")
        return SKIPPED
    with Display() as display, scratch() as folder, scratch() as other, contextlib.closing(Room(program)) as room:
        more = {"XDG_RUNTIME_DIR": folder, "WAYLAND_DISPLAY": "wayland-test", "XDG_SESSION_TYPE": "wayland", "WAYLAND_DEBUG": "client"}
        subprocess.run(["cc", "-shared", "-fPIC", "-x", "c", "-", "-o", f"{folder}/seat.so"], input=SEAT, text=True, check=True)
        command = ["weston", "--backend=headless-backend.so", "--shell=kiosk-shell.so", "--socket=wayland-test", f"--modules={folder}/seat.so"]
        with subprocess.Popen(command, env={**environment_in(display, folder), "XDG_RUNTIME_DIR": folder},
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as weston:
            try:
                until((Path(folder) / "wayland-test").exists)
                lesson = Path(folder) / "lesson.md"
                lesson.write_text(LESSON.format("Before"), encoding="utf-8")
                window = Window("env", ["-u", "DISPLAY", program, lesson, "--room", f"{room.address}desk#{room.key}"], display, folder, more)

                def open_cover():
                    return Window("env", ["-u", "DISPLAY", program], display, other, more)
                return take_steps(window, {"covered": lambda one: the_room_goes_on(one, room, lesson, open_cover)}, failures)
            finally:
                weston.terminate()


if __name__ == "__main__":
    sys.exit(main(str(Path(sys.argv[1]).resolve()), sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

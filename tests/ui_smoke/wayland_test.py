#!/usr/bin/env python3
"""The window under Wayland, with no way to X: wayland_test.py PROGRAM [FOLDER_FOR_FAILURES].

Headless Weston has no keyboard and no mouse, so there the window only runs. It is used in a Weston that shows its screen in
Xvfb: with a German keyboard, at the scales 1 and 2. Ends with 77 without Weston, or where GLFW has no Wayland.
"""

import contextlib
import shutil
import subprocess
import sys
import time
from pathlib import Path

from clicks_test import leader, press
from window import HEIGHT, SECONDS, WIDTH, Display, Failure, Window, environment_in, glfw_is_3_3, node, scratch, take_steps

SKIPPED = 77
# A module that gives headless Weston a seat with no devices in it. GLFW 3.4 cannot start without one.
SEAT = """
void weston_seat_init(void* seat, void* compositor, const char* name);
int wet_module_init(void* compositor, int* count, char** words) {
  static _Alignas(16) char seat[65536];
  weston_seat_init(seat, compositor, "test");
  return 0;
}"""


@contextlib.contextmanager
def window_in_weston(program, backend, scale, seat=False):
    with Display() as display, scratch() as folder:
        environment = {**environment_in(display, folder), "XDG_RUNTIME_DIR": folder}
        subprocess.run(["setxkbmap", "de"], env=environment, check=True)
        (Path(folder) / "weston.ini").write_text("[keyboard]\nkeymap_layout=de\n", encoding="utf-8")
        (Path(folder) / "raftarium").mkdir()
        (Path(folder) / "raftarium" / "settings.ini").write_text("[window]\nwelcomed = on\n", encoding="utf-8")
        command = ["weston", f"--backend={backend}", "--renderer=pixman", "--shell=kiosk", "--socket=wayland-test",
                   f"--width={WIDTH // scale}", f"--height={HEIGHT // scale}", f"--scale={scale}"]
        if seat:
            subprocess.run(["cc", "-shared", "-fPIC", "-x", "c", "-", "-o", f"{folder}/seat.so"], input=SEAT, text=True, check=True)
            command.append(f"--modules={folder}/seat.so")
        with subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as weston:
            try:
                end = time.monotonic() + SECONDS
                while not (Path(folder) / "wayland-test").exists():
                    if weston.poll() is not None or time.monotonic() > end:
                        raise Failure("Weston does not start")
                    time.sleep(0.05)
                more = {"XDG_RUNTIME_DIR": folder, "WAYLAND_DISPLAY": "wayland-test", "XDG_SESSION_TYPE": "wayland"}
                if backend == "x11":
                    more["LIBDECOR_PLUGIN_DIR"] = folder  # no frame: the window's corner must be the screen's
                yield Window("env", ["-u", "DISPLAY", program], display, folder, more)
            finally:
                weston.terminate()


def elects(window):
    window.wait_for("a leader", leader)


def runs_or_says_why(window):
    try:
        elects(window)
    except Failure:
        if window.process.poll() != 2 or "keyboard" not in (window.folder / "messages.txt").read_text(encoding="utf-8"):
            raise


def has_its_scale(window, scale):
    """The button for play is 30 units high."""
    window.wait_for(f"the scale {scale}", lambda dump: abs(dump["widgets"]["play"][3] - 30 * scale) <= 5)


def use(window):
    # The first frame has a leader already, but Weston passes on the pointer only once it shows the window.
    first = window.state()["tick"]
    window.wait_for("two ticks to pass", lambda dump: dump["state"]["tick"] > first + 2)
    press(window, "write", "put x 1")
    window.key("2")
    window.key("c")
    window.wait_for("n2 to crash", lambda dump: node(dump, 2)["status"] == "down")
    window.act("key", "ctrl+z")
    window.wait_for("the crash to be undone", lambda dump: node(dump, 2)["status"] == "up")
    window.act("key", "slash")  # Shift+7
    for character in "put zy ß":
        window.act("type", character)
    window.act("key", "Return")
    window.wait_for("the line to be run", lambda dump: dump["line"] == "put zy ß")


def main(program, failures):
    if glfw_is_3_3() or not shutil.which("weston"):
        print("skipped: it needs Weston, and GLFW 3.4 or later")
        return SKIPPED
    for backend, scale in (("headless", 1), ("x11", 1), ("x11", 2)):
        steps = {"elects": elects, "has its scale": lambda window, wanted=scale: has_its_scale(window, wanted)}
        if backend == "x11":
            steps["is used"] = use
        with window_in_weston(str(Path(program).resolve()), backend, scale, seat=backend == "headless") as window:
            if take_steps(window, {f"{backend}, scale {scale}: {name}": step for name, step in steps.items()}, failures):
                return 1
    with window_in_weston(str(Path(program).resolve()), "headless", 1) as window:
        return take_steps(window, {"without a seat": runs_or_says_why}, failures)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

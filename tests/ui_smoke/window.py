"""The real program in a display in memory, its mouse and its keyboard."""

import ctypes
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

WIDTH, HEIGHT = 1600, 1000
SECONDS = 60  # to wait for a state: generous, since a loaded machine draws slowly
MOST_FRAMES_AFTER_INPUT = 20


class Failure(Exception):
    """What was expected and did not come."""


class Display:
    """An X server of our own, on a number that it chooses."""

    def __init__(self, width=WIDTH, height=HEIGHT):
        self.size = f"{width}x{height}"

    def command(self):
        return ["Xvfb", "-screen", "0", f"{self.size}x24"]

    def __enter__(self):
        read, write = os.pipe()
        self.process = subprocess.Popen(
            [*self.command(), "-displayfd", str(write), "-nolisten", "tcp", "-noreset"],
            pass_fds=[write], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        os.close(write)
        with os.fdopen(read) as pipe:
            number = pipe.readline().strip()
        if not number:
            self.process.wait()
            raise Failure(f"{self.command()[0]} did not start")
        self.name = f":{number}"
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait()


def glfw_is_3_3():
    """That one lets the window listen to X itself. Later ones can do Wayland instead."""
    major, minor = ctypes.c_int(), ctypes.c_int()
    ctypes.CDLL("libglfw.so.3").glfwGetVersion(ctypes.byref(major), ctypes.byref(minor), None)
    return (major.value, minor.value) == (3, 3)


def environment_in(display, folder):
    """For programs on that display. Nothing of the user's: settings and journals go to the test's folder."""
    others = {name: value for name, value in os.environ.items() if name not in ("WAYLAND_DISPLAY", "XDG_SESSION_TYPE")}
    return {**others, "RAFTARIUM_CHOOSER": "none", "DISPLAY": display.name, "LIBGL_ALWAYS_SOFTWARE": "1", "HOME": str(folder),
            **{f"XDG_{kind}_HOME": str(folder) for kind in ("CONFIG", "STATE", "DATA", "CACHE")}}


class Window:
    """The program. What it says about itself it writes to a file after each frame."""

    def __init__(self, program, arguments, display, folder, more=None):
        self.folder = Path(folder)
        self.found = None
        self.dump_file = self.folder / "dump.json"
        self.environment = {
            **environment_in(display, folder), "RAFTARIUM_UI_DUMP": str(self.dump_file), **(more or {})}
        self.messages = open(self.folder / "messages.txt", "w", encoding="utf-8")
        self.process = subprocess.Popen([program, *arguments], env=self.environment, cwd=self.folder,
                                        stdin=subprocess.DEVNULL, stdout=self.messages, stderr=self.messages)

    def dump(self):
        """What the last frame said, or None before the first."""
        try:
            return json.loads(self.dump_file.read_text(encoding="utf-8"))
        except FileNotFoundError:
            return None

    def state(self):
        return self.dump()["state"]

    def wait_for(self, what, holds, seconds=SECONDS):
        """Waits until `holds(dump)`, and returns the dump."""
        end = time.monotonic() + seconds
        while True:
            dump = self.dump()
            if dump and holds(dump):
                return dump
            if self.process.poll() is not None:
                raise Failure(f"the program ended with {self.process.returncode} while waiting for: {what}")
            if time.monotonic() > end:
                raise Failure(f"not within {seconds} s: {what}")
            time.sleep(0.05)

    def wait_for_rest(self):
        """Waits for two seconds without a frame. Input is followed by a few frames, which take long on a loaded machine."""
        first, last = self.dump()["frame"], None
        while (frame := self.dump()["frame"]) != last:
            if frame > first + MOST_FRAMES_AFTER_INPUT:
                raise Failure(f"the window should stand still, but has drawn {frame - first} frames")
            last = frame
            time.sleep(2)

    def call(self, *command):
        """A program of the display's."""
        subprocess.run([*map(str, command)], env=self.environment, check=True, stdout=subprocess.DEVNULL)

    def xdotool(self, *arguments):
        self.corner()
        self.call("xdotool", *arguments)

    def act(self, *arguments):
        """One action of mouse or keyboard, and the frames that answer it."""
        frame = self.dump()["frame"]
        self.xdotool(*arguments)
        # A frame that was under way may not have seen it, the one behind that has. A window that draws only
        # what changes may draw a single one; then a while without any must do.
        self.wait_for("a frame after " + " ".join(map(str, arguments)), lambda dump: dump["frame"] > frame)
        end = time.monotonic() + 0.4
        while self.dump()["frame"] < frame + 2 and time.monotonic() < end:
            time.sleep(0.02)

    def corner(self):
        """Without a window manager, a window is in the screen's corner and has the keys. Under Wine it needs help with both."""
        if not self.environment.get("RAFTARIUM_FINDS_WINDOW"):
            return 0, 0
        if self.found is None:
            self.wait_for("the first frame", bool)
            lines = subprocess.run(["xdotool", "search", "--sync", "--onlyvisible", "--name", "Raftarium", "windowfocus", "--sync",
                                    "getwindowgeometry", "--shell"], env=self.environment, check=True, capture_output=True, text=True).stdout
            place = dict(line.split("=") for line in lines.split())
            self.found = int(place["X"]), int(place["Y"])
        return self.found

    def move_to(self, name):
        x, y, width, height, enabled = self.wait_for(
            f"a widget {name}", lambda dump: name in dump["widgets"])["widgets"][name]
        if not enabled:
            raise Failure(f"the widget {name} is disabled")
        left, top = self.corner()
        x, y = left + x + width // 2, top + y + height // 2
        # Two moves: the second makes sure that there is a motion even where the pointer was.
        self.xdotool("mousemove", x + 1, y + 1)
        self.act("mousemove", x, y)

    def click(self, name, button=1):
        self.move_to(name)
        self.act("mousedown", button)
        self.act("mouseup", button)

    def key(self, name):
        self.act("keydown", name)
        self.act("keyup", name)

    def tap(self, name):
        """For a key that opens a text field. key() holds it during a frame, so after a slow one it repeats there."""
        self.act("key", name)

    def type(self, text):
        for character in text:
            self.act("type", "--delay", 0, character)

    def picture(self, path):
        """Where ImageMagick is there."""
        if shutil.which("import"):
            subprocess.run(["import", "-window", "root", str(path)], env=self.environment, check=False,
                           timeout=60, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def wait_for_end(self, seconds=SECONDS):
        try:
            return self.process.wait(seconds)
        except subprocess.TimeoutExpired as error:
            raise Failure(f"the program did not end within {seconds} s") from error

    def close(self):
        if self.process.poll() is None:
            self.process.kill()
            self.process.wait()
        self.messages.close()


def node(dump, number):
    return next(n for n in dump["state"]["nodes"] if n["id"] == number)


def keep(window, folder):
    """Leaves what helps to understand a failure in `folder`."""
    folder = Path(folder)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    window.picture(folder / "window.png")
    for name in ("dump.json", "messages.txt"):
        if (window.folder / name).exists():
            shutil.copy(window.folder / name, folder / name)
    return folder


def take_steps(window, steps, failures):
    """Calls each of `steps`, a function of the window by its name, until one fails. Returns the test's exit code."""
    name = ""
    try:
        for name, step in steps.items():
            step(window)
            print(f"ok  {name}", flush=True)
        return 0
    except Failure as failure:
        print(f"{name}: {failure}", file=sys.stderr)
        print(f"what was to be seen: {keep(window, failures)}", file=sys.stderr)
        return 1
    finally:
        window.close()


def scratch():
    # Programs of the display, such as engines of ibus, may still write their files.
    return tempfile.TemporaryDirectory(prefix="raftarium-smoke-", ignore_cleanup_errors=True)

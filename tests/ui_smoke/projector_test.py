#!/usr/bin/env python3
"""A lecture with a projector that comes and goes: projector_test.py PROGRAM [FOLDER_FOR_FAILURES].

It runs under Openbox on an X server with two outputs, and looks at their pixels. Ends with 77 where that server is missing.
"""

import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

from minimised_test import SKIPPED, output, until, windows
from window import Display, Window, environment_in, scratch, take_steps

LAPTOP, PROJECTOR = "DUMMY0", "DUMMY1"
# /usr/bin/Xorg may be a wrapper that serves only users at the console.
SERVER = shutil.which("Xorg", path="/usr/lib/xorg:/usr/libexec:/usr/lib")
POINTER = bytes((255, 0, 144))


class TwoOutputs(Display):
    def __init__(self, folder):
        super().__init__()
        self.folder = folder

    def command(self):
        return [SERVER, "-config", str(Path(__file__).resolve().with_name("two_outputs.conf")), "-configdir", self.folder,
                "-logfile", f"{self.folder}/xorg.log", "-novtswitch", "-sharevts"]


class Hall(Window):
    def area(self, screen):
        """Width, height, x and y."""
        listed = output(self.environment, "xrandr", "--current").decode()
        return [int(number) for number in re.search(rf"^{screen} .*?(\d+)x(\d+)\+(\d+)\+(\d+)", listed, re.M).groups()]

    def pixels(self, screen):
        time.sleep(0.2)  # leaves the processor to the program between two looks
        area = "{}x{}+{}+{}".format(*self.area(screen))
        return output(self.environment, "import", "-silent", "-window", "root", "-crop", area, "-depth", "8", "rgb:-")

    def plug(self, *place):
        self.call("xrandr", "--output", PROJECTOR, "--mode", "800x600", *place)
        self.call("xrandr")  # the driver calls an output connected only after such a probe

    def shows(self, screen, what, holds):
        self.wait_for(f"{screen} shows {what}", lambda _: holds(self.pixels(screen)))

    def main_area(self):
        said = output(self.environment, "xwininfo", "-id", self.main).decode()
        return [int(re.search(rf"{name}: +(-?\d+)", said)[1]) for name in ("Width", "Height", "Absolute upper-left X", "Absolute upper-left Y")]

    def corner(self):
        return self.main_area()[2:]

    def settle(self):
        """Waits for frames that have the windows' present sizes."""
        frame = self.dump()["frame"]
        self.wait_for("further frames", lambda dump: dump["frame"] > frame + 2)

    def click(self, name, button=1):
        self.settle()
        super().click(name, button)

    def has(self, widget):
        self.wait_for(f"the widget {widget}", lambda dump: widget in dump["widgets"])

    def shows_the_slide(self):
        self.shows(PROJECTOR, "the same slide as before", lambda pixels: look_alike(pixels, self.slide))

    def point_at(self, screen, x, y):
        width, height, left, top = self.area(screen)
        self.xdotool("mousemove", left + round(x * width), top + round(y * height))


def share(pixels, low, high):
    greens = pixels[1::3]
    return 1 - len(greens.translate(None, bytes(range(low, high)))) / len(greens)


def look_alike(one, other):
    """The edges of shapes are rounded differently when the main window has another width."""
    return one == other or sum(abs(a - b) > 64 for a, b in zip(one[1::3], other[1::3], strict=True)) < 100


def is_slide(pixels):
    """The class's picture is light from its corner on, has some ink, and hides the black desktop."""
    return share(pixels, 200, 256) > 0.75 and share(pixels, 0, 100) > 0.002 and min(pixels[:3]) > 200 and share(pixels, 0, 1) < 0.005


def is_notes(pixels):
    """The lecturer's screen is dark grey, around light pictures. An empty screen is black."""
    return share(pixels, 5, 70) > 0.25 and share(pixels, 200, 256) > 0.05


def pointer_in(pixels, width, height):
    places = [found.start() // 3 for found in re.finditer(re.escape(POINTER), pixels) if found.start() % 3 == 0]
    return places and (sum(place % width for place in places) / len(places) / width, sum(places) / len(places) / width / height)


def one_screen(hall):
    hall.has("notes.open_wall")
    [hall.main] = until(lambda: windows(hall))
    hall.xdotool("windowactivate", "--sync", hall.main)
    hall.xdotool("mousemove", 0, 0)
    before = hall.main_area()
    hall.tap("F11")
    hall.wait_for("full screen", lambda _: hall.main_area() == hall.area(LAPTOP))
    hall.shows(LAPTOP, "the slide", is_slide)
    hall.xdotool("key", "Escape", "period")
    hall.shows(LAPTOP, "black", lambda pixels: not any(pixels))
    hall.tap("F11")
    hall.wait_for("the window's old place", lambda _: hall.main_area() == before)
    hall.shows(LAPTOP, "the notes", is_notes)
    hall.tap("F11")
    hall.wait_for("full screen", lambda _: hall.main_area() == hall.area(LAPTOP))
    hall.point_at(LAPTOP, 0.5, 0)
    hall.click("demo.end")
    hall.wait_for("the window's old place after a click", lambda _: hall.main_area() == before)
    hall.click("notes.open_wall")
    until(lambda: len(windows(hall)) == 2)
    hall.shows(LAPTOP, "the notes", is_notes)


def plugged_in_late(hall):
    hall.plug("--right-of", LAPTOP)
    hall.has("notes.swap")
    hall.shows(PROJECTOR, "a slide", is_slide)
    hall.settle()
    hall.slide = hall.pixels(PROJECTOR)
    hall.shows(LAPTOP, "the notes", is_notes)


def a_remote_in_the_window_of_the_class(hall):
    [wall] = set(windows(hall)) - {hall.main}
    hall.xdotool("windowactivate", "--sync", wall)
    hall.tap("Right")
    hall.shows(PROJECTOR, "the next slide", lambda pixels: is_slide(pixels) and not look_alike(pixels, hall.slide))
    hall.xdotool("key", "F5", "Escape", "Left", "b")
    hall.shows(PROJECTOR, "black", lambda pixels: not any(pixels))
    hall.tap("period")
    hall.shows_the_slide()


def pulled(hall):
    hall.call("xrandr", "--output", PROJECTOR, "--off")
    hall.has("notes.show_here")
    until(lambda: windows(hall) == [hall.main])
    hall.shows(LAPTOP, "the notes", is_notes)


def plugged_in_again_on_the_other_side(hall):
    hall.plug("--left-of", LAPTOP, "--primary")
    hall.xdotool("mousemove", 800, 767)
    hall.shows_the_slide()
    hall.shows(LAPTOP, "the notes", is_notes)


def the_class_sees_the_pointer(hall):
    def ring_at(x, y, move):
        def holds(_):
            move()  # again and again, because the ring hides when the mouse rests
            hall.act("mousemove_relative", 1, 0)
            found = pointer_in(hall.pixels(PROJECTOR), 800, 600)
            return found and abs(found[0] - x) < 0.02 and abs(found[1] - y) < 0.02
        hall.wait_for(f"a ring at {x}, {y} of the projector", holds)
    ring_at(0.25, 0.3, lambda: hall.point_at(PROJECTOR, 0.25, 0.3))
    ring_at(0.5, 0.5, lambda: hall.move_to("stage"))


def acting_in_the_window_of_the_class(hall):
    def move_to(name):
        hall.has("wall." + name)
        hall.settle()
        x, y, width, height, _ = hall.dump()["widgets"]["wall." + name]
        # In the dump, the class's window stands to the right of the main one.
        hall.point_at(PROJECTOR, (x + width / 2 - hall.main_area()[0]) / 800, (y + height / 2) / 600)

    move_to("node:n2")
    hall.xdotool("mousedown", 1)
    move_to("node:n3")
    hall.xdotool("mouseup", 1)
    hall.wait_for("the cut", lambda dump: dump["line"] == "cut n2->n3")
    hall.point_at(PROJECTOR, 0.5, 0.995)
    move_to("bar.script")
    hall.xdotool("click", 1)
    hall.xdotool("mousemove", 800, 767)
    hall.shows_the_slide()


def swapped_and_back(hall):
    for lecturer, wall in ((PROJECTOR, LAPTOP), (LAPTOP, PROJECTOR)):
        hall.click("notes.swap")
        hall.shows(wall, "a slide", is_slide)
        hall.shows(lecturer, "the notes", is_notes)


def covered_while_frozen(hall):
    """X11 forgets the pixels of a covered window, so the program must draw the frozen picture again."""
    hall.click("notes.freeze")
    hall.settle()
    hall.settle()  # the release of the button waits for some frames
    hall.tap("Right")
    [wall] = set(windows(hall)) - {hall.main}
    for command in ("windowminimize", "windowactivate"):
        hall.xdotool(command, "--sync", wall)
    hall.shows_the_slide()
    hall.tap("Left")
    hall.xdotool("windowactivate", "--sync", hall.main)
    hall.click("notes.freeze")
    hall.settle()


def pulled_while_frozen(hall):
    hall.click("notes.freeze")
    hall.settle()
    hall.settle()  # the release of the button waits for some frames
    pulled(hall)
    hall.plug("--right-of", LAPTOP)
    hall.has("notes.swap")
    hall.settle()
    hall.shows(PROJECTOR, "black", lambda pixels: not any(pixels))
    hall.tap("b")
    hall.shows_the_slide()


def mirrored_and_back(hall):
    hall.plug("--same-as", LAPTOP)
    hall.wait_for("demo mode", lambda dump: "notes.end" not in dump["widgets"])
    hall.shows(PROJECTOR, "a slide", is_slide)
    hall.xdotool("mousemove", 0, 767)
    hall.plug("--right-of", LAPTOP)
    hall.shows_the_slide()
    hall.shows(LAPTOP, "the notes", is_notes)


STEPS = (one_screen, plugged_in_late, a_remote_in_the_window_of_the_class, pulled, plugged_in_again_on_the_other_side,
         the_class_sees_the_pointer, acting_in_the_window_of_the_class, swapped_and_back, mirrored_and_back, covered_while_frozen,
         pulled_while_frozen)


def main(program, failures):
    has_driver = any(Path("/usr").glob("lib*/xorg/modules/drivers/dummy_drv.so"))
    if not (SERVER and has_driver and all(shutil.which(name) for name in ("openbox", "xrandr", "xprop", "xwininfo", "import"))):
        print("not checked: it needs Xorg with the dummy driver, xrandr, xprop, xwininfo, Openbox and ImageMagick")
        return SKIPPED
    with scratch() as folder, TwoOutputs(folder) as display:
        environment = environment_in(display, folder)
        if PROJECTOR.encode() not in output(environment, "xrandr"):
            print("not checked: this dummy driver has only one output; version 0.4 has more")
            return SKIPPED
        subprocess.run(["xrandr", "--addmode", PROJECTOR, "800x600"], env=environment, check=True)
        subprocess.run(["xrandr", "--output", LAPTOP, "--mode", "1024x768"], env=environment, check=True)
        playlist = Path(folder) / "two.playlist"
        playlist.write_text("5 What may a server lose when it burns?\n5 Any two majorities share a node\n", encoding="utf-8")
        with subprocess.Popen(["openbox"], env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as manager:
            try:
                until(lambda: b"window id" in output(environment, "xprop", "-root", "_NET_SUPPORTING_WM_CHECK"))
                return take_steps(Hall(program, [playlist], display, folder), {step.__name__: step for step in STEPS}, failures)
            finally:
                manager.terminate()


if __name__ == "__main__":
    sys.exit(main(str(Path(sys.argv[1]).resolve()), sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

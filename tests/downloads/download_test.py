"""A download against the program of this tree: download_test.py PROGRAM ARCHIVE [BARE_SYSTEM] [-k TEST].

The pictures of the window stay in build/dist/pictures.
"""

import json
import os
import pty
import re
import select
import signal
import subprocess
import sys
import tempfile
import unittest
import urllib.request
from pathlib import Path

from unpacked import ROOT, Linux, Windows

sys.path[1:1] = [str(ROOT / "tests/npm"), str(ROOT / "tests/ui_smoke")]
import clicks_test  # noqa: E402
import kill_test  # noqa: E402
import lines  # noqa: E402
from window import Display, Window, take_steps  # noqa: E402

NATIVE, ARCHIVE = Path(sys.argv.pop(1)).resolve(), Path(sys.argv.pop(1))
SYSTEM = Path(sys.argv.pop(1)) if sys.argv[1:] and not sys.argv[1].startswith("-") else None
ON_WINDOWS = ARCHIVE.suffix == ".zip"
PATIENCE = 600
# Windows has no sh and no sleep, and a pipe has no name that a shell of Linux could give.
ONLY_POSIX = re.compile(r"core check \"(sh|sleep) |run <\(|core check \./assets")


def new_folder():
    return Path(tempfile.mkdtemp(dir=SCRATCH))


def setUpModule():
    global SCRATCH, DOWNLOAD, DISPLAY
    SCRATCH = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="raftarium-download-", ignore_cleanup_errors=True)))
    # Wine stays with the display on which it has started.
    DISPLAY = unittest.enterModuleContext(Display(1440, 900))
    os.environ |= {"DISPLAY": DISPLAY.name, "LIBGL_ALWAYS_SOFTWARE": "1", "RAFTARIUM_FINDS_WINDOW": "1" if ON_WINDOWS else "",
                   **{f"XDG_{kind}_HOME": str(SCRATCH / "home") for kind in ("CONFIG", "STATE", "DATA", "CACHE")}}
    DOWNLOAD = Windows(ARCHIVE, SCRATCH) if ON_WINDOWS else Linux(ARCHIVE, SCRATCH, SYSTEM)
    unittest.addModuleCleanup(DOWNLOAD.close)


def run(*words, program=None, **options):
    done = subprocess.run([program or DOWNLOAD.command, *words], stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          timeout=PATIENCE, check=False, **{"cwd": SCRATCH, **options})
    return done.returncode, done.stdout + done.stderr


def quoted_for_this_system(result):
    """A printed command has the quotes of the system's shell, and cmd.exe knows only double quotes."""
    code, output, errors, files = result
    return code, output, re.sub(r"--core '([^']*)'", r'--core "\1"', errors) if ON_WINDOWS else errors, files


class InTerminal:
    """A command in a terminal of its own."""

    def __init__(self, *words):
        self.text, self.status = "", None
        self.number, self.terminal = pty.fork()
        if self.number == 0:
            os.chdir(SCRATCH)
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            os.execvp("sh", ["sh", "-c", 'stty cols 400 rows 50; exec "$@"', "-", *words])

    def wait_for(self, pattern):
        while not (match := re.search(pattern, re.sub(r"\x1b\[[?\d;]*[a-zA-Z]", lambda code: " " * code[0].endswith("C"), self.text))):
            assert select.select([self.terminal], [], [], 120)[0], f"no {pattern} in {self.text!r}"
            self.text += os.read(self.terminal, 65536).decode(errors="replace")
        return match

    def press_ctrl_c(self):
        os.write(self.terminal, b"\x03")

    def exit_code(self):
        if self.status is None:
            self.status = os.waitpid(self.number, 0)[1]
            os.close(self.terminal)
        return os.waitstatus_to_exitcode(self.status)


class CommandLine(unittest.TestCase):
    maxDiff = 3000

    def test_the_golden_digests_and_the_rest_of_the_first_look(self):
        code, output = run(ROOT / "tests/downloads/first_look.py", DOWNLOAD.command, DOWNLOAD.window, program=sys.executable)
        self.assertEqual(code, 0, output)

    def test_each_line_gives_the_same_exit_code_output_and_files(self):
        chosen = [line for line in lines.LINES if not (ON_WINDOWS and ONLY_POSIX.search(line))]
        self.assertGreaterEqual(len(chosen), 55)
        ours, theirs = (lines.play(program, new_folder(), PATIENCE, chosen) for program in (NATIVE, DOWNLOAD.command))
        for line, expected, found in zip(chosen, ours, theirs, strict=True):
            with self.subTest(line):
                self.assertEqual(quoted_for_this_system(expected), found)

    def test_every_export_works_without_a_file_beside_the_program(self):
        folder = new_folder()
        for option, name, start in (("--png", "图.png", b"\x89PNG"), ("--slides", "a talk.pdf", b"%PDF"), ("--svg", "a.svg", b"<"),
                                    ("--app", "app.html", b"<!")):
            self.assertEqual(run("export", "7", option, name, cwd=folder), (0, ""))
            self.assertTrue((folder / name).read_bytes().startswith(start), name)
        self.assertIn("leader", run(folder / "a talk.pdf", "-", program="pdftotext")[1])
        run("export", "7", "--png", "ours.png", program=NATIVE, cwd=folder)
        self.assertLess(float(run("-metric", "MAE", "ours.png", "图.png", "null:", program="compare", cwd=folder)[1].split("(")[1][:-1]), 0.001)

    def test_it_enters_the_menu_only_when_told_and_leaves_it_again(self):
        home = new_folder()
        environment = {**os.environ, "XDG_DATA_HOME": str(home), "XDG_STATE_HOME": str(home)}

        def entries():
            return [path for path in home.rglob("*") if path.parent.name in ("Programs", "applications") and path.stem.lower() == "raftarium"]

        def opens_recordings():
            if ON_WINDOWS:
                return DOWNLOAD.wine("reg", "query", r"HKCU\Software\Classes\Raftarium.Run\shell\open\command") == 0
            return any(f'Exec="{DOWNLOAD.program}" %f' in entry.read_text(encoding="utf-8") for entry in entries())

        for words, wanted in ((["lesson", "list"], False), (["menu", "add"], True), (["menu", "remove"], False)):
            self.assertEqual(run(*words, env=environment)[0], 0)
            self.assertEqual((len(entries()), opens_recordings()), (int(wanted), wanted), words)

    def test_ctrl_c_ends_a_campaign_with_its_result(self):
        fuzz = InTerminal(DOWNLOAD.command, "fuzz", "--seeds", "1..100000", "--ticks", "300", "--mistake", "vote-twice", "--keep-going")
        fuzz.wait_for("once more")
        fuzz.press_ctrl_c()
        fuzz.wait_for(r"stopped after [1-9]\d* of 100000 seeds")
        self.assertEqual(fuzz.exit_code(), 4)


@unittest.skipUnless(ON_WINDOWS, "only Windows lets a program hold a file")
class HeldFile(unittest.TestCase):
    def test_saving_over_it_says_so_and_changes_nothing(self):
        folder = new_folder()
        (folder / "held.raftrec").write_text("old")
        hold = "import subprocess, sys; held = open('held.raftrec'); sys.exit(subprocess.call(sys.argv[1:], stderr=open('said.txt', 'w')))"
        python = ["wine", ROOT / "build/tools/python-windows/python.exe", "-c", hold]
        done = subprocess.run([*python, DOWNLOAD.folder / "raftarium.com", "run", ROOT / "assets/demo.scenario", "--record", "held.raftrec"],
                              cwd=folder, env={**os.environ, **DOWNLOAD.environment}, input="", capture_output=True, text=True, check=False)
        self.assertIn("another program has it open", (folder / "said.txt").read_text())
        self.assertEqual((done.returncode, [path.read_text() for path in folder.glob("held*")]), (2, ["old"]))


@unittest.skipIf(ON_WINDOWS, "it has no glibc")
class Libraries(unittest.TestCase):
    def test_it_needs_only_an_old_glibc_and_xlib(self):
        dynamic = run("--dynamic", "--version-info", "--wide", DOWNLOAD.program, program="readelf")[1]
        self.assertLessEqual(max(int(minor) for minor in re.findall(r"GLIBC_2\.(\d+)", dynamic)), 28)
        self.assertLessEqual(set(re.findall(r"\[(\w+)[\w.-]*\.so", dynamic)), {"libc", "libm", "libdl", "librt", "libpthread", "libX11", "ld"})
        self.assertNotRegex(dynamic, "RPATH|RUNPATH")


class Room(unittest.TestCase):
    def open(self, program, *words):
        """Returns the room's address, its code and its lecturer's address."""
        room = InTerminal(program, "room", *words, "--listen", "127.0.0.1:0")
        self.addCleanup(lambda: (room.press_ctrl_c(), self.assertEqual(room.exit_code(), 0)))
        return room.wait_for(r"(?s)at (\S+) with the code (\w+).*alone: (\S+)\s").groups()

    def ask(self, address, body=None, token=""):
        request = urllib.request.Request(address, body and json.dumps(body).encode(), {"Authorization": f"Bearer {token}"})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as answer:
            return answer.read()

    def test_a_phone_joins_a_lecture_and_gets_the_whole_program(self):
        address, code, _ = self.open(DOWNLOAD.command, "lecture")
        token = json.loads(self.ask(address + "join", {"code": code}))["token"]
        self.assertIn("slide", json.loads(self.ask(address + "state", token=token)))
        self.assertGreater(len(self.ask(address + "program")), 1_000_000)

    @unittest.skipIf(SYSTEM, "a bare system has no libcurl")
    def test_the_window_shows_its_lesson_in_a_room_elsewhere(self):
        address, code, lecturer = self.open(NATIVE)
        window = Window(DOWNLOAD.window, [str(ROOT / "lessons/07-heal.md"), "--room", lecturer], DISPLAY, new_folder())
        self.addCleanup(window.close)
        title = re.search(r"^title: \"?([^\"\n]*)", (ROOT / "lessons/07-heal.md").read_text(encoding="utf-8"), re.M)[1]
        token = json.loads(self.ask(address + "join", {"code": code}))["token"]
        window.wait_for("the lesson on the phone", lambda _: title.encode() in self.ask(address + "state", token=token))


def step_through_an_event(window):
    event = window.state()["event"]
    window.click("mode:Step")
    window.key("Left")
    window.wait_for("an earlier event", lambda dump: dump["state"]["event"] < event)


def set_up_logs(window):
    window.click("mode:Draw logs")
    window.click("drawn.add:n1")
    window.wait_for("a proof", lambda dump: any(name.startswith("proof:") for name in dump["widgets"]))


def tell_a_story(window):
    window.click("mode:Story")
    window.key("Return")  # it drafts the chosen point, if the run has any
    window.wait_for("the draft", lambda dump: "story.step:2" in dump["widgets"])
    window.click("story.step:2")


def share_slides(window):
    for widget in ("button.file.export", "share:Slides", "dialog.yes"):
        window.click(widget)
    window.wait_for("the slides", lambda dump: "export.more" in dump["widgets"] and list(window.folder.rglob("*.pdf")))


def go_back_to_the_end(window):
    window.key("Escape")
    window.click("mode:Watch")
    window.key("End")


def put_off_the_unsaved_drawing(window):
    window.wait_for("one offer", lambda dump: sum(name.startswith("recover.open:") for name in dump["widgets"]) == 1)
    window.click("dialog.no")


class Clicks(unittest.TestCase):
    def click_through(self, name, more):
        pictures = ROOT / "build/dist/pictures" / f"{SYSTEM.name if SYSTEM else ARCHIVE.name.split('-')[2]}-{name}"
        pictures.mkdir(parents=True, exist_ok=True)
        modes = (step_through_an_event, set_up_logs, tell_a_story, share_slides, go_back_to_the_end)
        self.assertEqual(clicks_test.click_through(DOWNLOAD.window, DISPLAY, pictures / "failure", pictures, modes, more,
                                                   after_the_kill=[put_off_the_unsaved_drawing]), 0)

    @unittest.skipIf(SYSTEM, "a bare system has no OpenGL")
    def test_with_opengl(self):
        self.click_through("opengl", {})

    def test_without_opengl(self):
        self.click_through("software", {} if SYSTEM else {"RAFTARIUM_NO_OPENGL": "1"})

    def test_a_paused_window_draws_nothing(self):
        def rest(window):
            window.key("Escape")
            window.click("play")
            window.act("mousemove", 20, 400)
            window.wait_for_rest()

        window = Window(DOWNLOAD.window, [], DISPLAY, new_folder(), {"RAFTARIUM_NO_OPENGL": "1"})
        window.wait_for("the window", bool)
        self.assertEqual(take_steps(window, {"rest": rest}, ROOT / "build/dist/pictures/failure"), 0)


class Kills(unittest.TestCase):
    def test_nothing_is_lost(self):
        os.environ["RAFTARIUM_NO_OPENGL"] = "1"
        self.addCleanup(os.environ.pop, "RAFTARIUM_NO_OPENGL")
        self.assertEqual(kill_test.kill_often(str(DOWNLOAD.window), DISPLAY, int(os.environ.get("RAFTARIUM_KILLS", "3")), 1), 0)


if __name__ == "__main__":
    unittest.main()

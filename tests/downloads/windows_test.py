"""What only Windows has, under Wine: windows_test.py ARCHIVE [-k TEST]. A folder stands in for the network share.

The pictures of the window stay in build/dist/pictures.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from unpacked import ROOT, Windows, write_script

sys.path.insert(1, str(ROOT / "tests/ui_smoke"))
from window import Display, Window, take_steps  # noqa: E402

ARCHIVE = Path(sys.argv.pop(1))
PICTURES = ROOT / "build/dist/pictures"
SHARE = "\\\\server\\share\\"
COURSE = SHARE + "My 课\\"
GONE = "the network share cannot be reached"
LESSON = "---\ntitle: Pictures\ngoal: G\nminutes: 1\n---\n## One\n\n![a colour](more/pink.png)\n\n```raft\nnodes 3\ntick 1\n```\n"


def setUpModule():
    global SCRATCH, DOWNLOAD, DISPLAY
    SCRATCH = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="raftarium-windows-", ignore_cleanup_errors=True)))
    DISPLAY = unittest.enterModuleContext(Display(1440, 900))
    os.environ |= {"DISPLAY": DISPLAY.name, "RAFTARIUM_FINDS_WINDOW": "1", "RAFTARIUM_NO_OPENGL": "1"}
    DOWNLOAD = Windows(ARCHIVE, SCRATCH)
    unittest.addModuleCleanup(DOWNLOAD.close)
    PICTURES.mkdir(parents=True, exist_ok=True)


def start(*words):
    return subprocess.Popen([DOWNLOAD.command, *words], cwd=SCRATCH, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                            stderr=subprocess.STDOUT, text=True)


def type_path(window, path):
    window.tap("ctrl+a")
    window.type(path)
    window.tap("Return")


class WineCase(unittest.TestCase):
    def run_program(self, *words, code=0):
        with start(*words) as program:
            output = program.communicate(timeout=600)[0]
        self.assertEqual(program.returncode, code, output)
        return output

    def in_window(self, arguments, *steps, program=None):
        window = Window(program or DOWNLOAD.window, arguments, DISPLAY, tempfile.mkdtemp(dir=SCRATCH))
        steps = {"start": lambda window: window.wait_for("the window", bool), **{step.__name__: step for step in steps}}
        self.assertEqual(take_steps(window, steps, PICTURES / f"failure-{self._testMethodName}"), 0)


class NetworkShare(WineCase):
    def setUp(self):
        self.share = Path(tempfile.mkdtemp(dir=SCRATCH))
        self.link = self.connect("server/share")
        self.course = self.share / "My 课"
        (self.course / "more").mkdir(parents=True)
        (self.course / "a.scenario").write_text("seed 77\nuntil leader any\nput x 1\ntick 5\n")
        (self.course / "01-pictures.md").write_text(LESSON)
        subprocess.run(["convert", "-size", "200x200", "xc:#ff00fe", f"png24:{self.course}/more/pink.png"], check=True)
        # As a university does it.
        self.assertEqual(DOWNLOAD.wine("reg", "add", r"HKCU\Volatile Environment", "/f", "/v", "APPDATA", "/d", SHARE + r"home\Roaming"), 0)

    def tearDown(self):
        self.assertFalse(Path("/server").exists(), "a corrupted path has made a folder on the current drive")

    def connect(self, name):
        link = SCRATCH / "wine/dosdevices/unc" / name
        link.parent.mkdir(parents=True, exist_ok=True)
        link.unlink(missing_ok=True)
        link.symlink_to(self.share)
        return link

    def test_commands_read_and_write_there_and_in_wsl(self):
        self.connect("wsl.localhost/Debian")
        (self.course / "talk.playlist").write_text("1 01-pictures.md\n1 more/../a.scenario\n")
        (self.course / "again.scenario").write_text("disk-images new/disks\nuntil leader any\nexpect value n1 x = 1\n")
        for course in (COURSE, COURSE.replace("\\", "/"), "\\\\wsl.localhost\\Debian\\My 课\\"):
            self.run_program("run", course + "a.scenario", "--disk", "files", course + "new\\disks")
            self.run_program("run", course + "again.scenario", "--record", course + "new\\a.raftrec")
            self.run_program("replay", course + "new\\a.raftrec", "--scenario", course + "new\\b.scenario")
            self.run_program("lesson", "check", course)
            self.run_program("export", course + "talk.playlist", "--slides", course + "new\\talk.pdf")
            (self.course / "new/ada.json").write_text('{"raftarium":"answers","version":1,"name":"Ada","copy":"1","lessons":[]}')
            self.assertIn("Ada", self.run_program("lesson", "report", course + "new", "--csv"))
            self.run_program("fuzz", "--seeds", "1..20", "--mistake", "ack-before-sync", "--out", course + "new\\found", code=4)
            for name in ("b-disks/n5.sqlite", "talk.pdf", "found/*.raftrec"):
                self.assertTrue(list((self.course / "new").glob(name)), name)
            shutil.rmtree(self.course / "new")

    def test_a_path_of_more_than_260_characters(self):
        (self.share / ("a" * 150)).mkdir()
        path = f"{SHARE}{'a' * 150}\\{'b' * 150}.raftrec"
        self.run_program("run", COURSE + "a.scenario", "--record", path)
        self.run_program("replay", path, "--verify")

    def test_a_file_names_its_own_share_but_no_other(self):
        self.connect("other/share")
        shutil.copy(self.course / "a.scenario", self.share)
        for server, code in (("SERVER", 0), ("other", 1)):
            (self.course / "talk.playlist").write_text(f"1 //{server}/share/a.scenario\n")
            said = self.run_program("export", COURSE + "talk.playlist", "--slides", "talk.pdf", code=code)
            self.assertEqual("is on another network share" in said, code == 1)

    def test_the_window_opens_saves_shares_takes_a_drop_and_keeps_its_settings(self):
        digest = json.loads(self.run_program("run", COURSE + "a.scenario", "--json"))["digest"]
        settings = self.share / "home/Roaming/raftarium/settings.ini"

        def save_on_the_share(window):
            window.wait_for("the scenario's run", lambda dump: dump["state"]["digest"] == digest)
            window.click("menu:File")
            window.click("file.save_as")
            window.click("dialog.other_form")
            window.move_to("dialog.yes")
            type_path(window, SHARE + "saved")
            window.wait_for("the file", lambda dump: dump["notice"] == "saved saved.raftrec in //server/share/")
            window.wait_for("the settings", lambda _: settings.exists() and "//server/share" in settings.read_text(encoding="utf-8"))

        def share_slides(window):
            for widget in ("menu:File", "file.export", "share:Slides", "dialog.yes"):
                window.click(widget)
            window.wait_for("the slides", lambda dump: "export.more" in dump["widgets"] and (self.share / "saved.pdf").exists())
            window.key("Escape")

        def see_the_lesson(window):
            def shows_pink(_):
                window.picture(PICTURES / "share-lesson.png")
                return subprocess.check_output(["convert", PICTURES / "share-lesson.png", "-depth", "8", "rgb:-"]).count(b"\xff\x00\xfe") > 5000

            window.wait_for("the lesson's picture", shows_pink)

        def drop_a_lesson_with_a_picture(window):
            self.assertEqual(DOWNLOAD.wine("python.exe", ROOT / "tests/downloads/drop.py", COURSE + "01-pictures.md"), 0)
            see_the_lesson(window)

        def open_from_the_remembered_folder(window):
            window.key("F1")
            # The share's top has no "..", but two folders. Go into the first, and up again.
            for widget in ("welcome.play", "menu:File", "file.open", "dialog.file:0", "dialog.file:0"):
                window.click(widget)
            window.move_to("dialog.file:2")
            window.picture(PICTURES / "share-open.png")
            window.click("dialog.file:2")
            window.wait_for("the saved run", lambda dump: dump["state"]["digest"] == digest)

        self.in_window([COURSE + "a.scenario"], save_on_the_share, share_slides, drop_a_lesson_with_a_picture)
        self.in_window([], see_the_lesson, open_from_the_remembered_folder)

    def test_the_window_says_that_the_share_is_gone_and_saves_when_it_is_back(self):
        self.run_program("run", COURSE + "a.scenario", "--record", SHARE + "a.raftrec")
        old = (self.share / "a.raftrec").read_bytes()

        def save_twice(window):
            window.click("quick.write")
            self.link.unlink()
            window.tap("ctrl+s")
            window.wait_for("the message", lambda dump: "a.raftrec" in dump["notice"] and GONE in dump["notice"])
            window.move_to("dialog.yes")
            window.picture(PICTURES / "share-gone.png")
            self.assertEqual((self.share / "a.raftrec").read_bytes(), old)
            self.connect("server/share")
            window.click("dialog.no")
            window.tap("ctrl+s")
            window.wait_for("the new file", lambda _: (self.share / "a.raftrec").read_bytes() != old)

        self.in_window([SHARE + "a.raftrec"], save_twice)

    def test_a_share_that_goes_away_halfway_leaves_the_old_file_whole(self):
        (self.course / "long.scenario").write_text("clients 3\ntick 3000\n")
        (self.share / "old.jsonl").write_text("old")
        with start("run", COURSE + "long.scenario", "--json", "--trace", SHARE + "old.jsonl") as program:
            while program.poll() is None and not subprocess.getoutput(f"find {self.share} -name 'old.*.tmp*' -size +0 2>&-"):
                time.sleep(0.01)
            self.link.unlink()
            said = program.communicate(timeout=600)[0]
        self.assertIn("nothing was changed: " + GONE, said)
        self.assertEqual((program.returncode, (self.share / "old.jsonl").read_text()), (2, "old"))


class InputMethod(WineCase):
    def test_it_is_on_only_in_a_text_field(self):
        """Wine has no Pinyin, so this reads in Wine's log what the window asks for."""
        def switch(window):
            def calls():
                return re.findall(r"ImmAssociateContextEx .*?0x(\w+)\)", (window.folder / "messages.txt").read_text())

            window.wait_for("it to be off", lambda _: calls() == ["0"])
            window.tap("slash")
            window.type("x")
            window.wait_for("it to be on", lambda _: calls() == ["0", "10"])
            window.key("Escape")
            window.wait_for("it to be off again", lambda _: calls() == ["0", "10", "0"])

        logging = write_script(SCRATCH / "logging", DOWNLOAD.window.read_text(encoding="utf-8").replace("=-all", "=-all,trace+imm"))
        self.in_window([str(ROOT / "assets/demo.scenario")], switch, program=logging)


class Output(unittest.TestCase):
    def outcome(self, output, *words):
        done = subprocess.run([DOWNLOAD.command, *words], stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.PIPE, text=True,
                              cwd=SCRATCH, timeout=600, check=False)
        return done.returncode, done.stderr

    def test_a_closed_pipe_ends_the_program_in_silence(self):
        reader, writer = os.pipe()
        os.close(reader)
        with open(writer, "wb") as pipe:
            for words in (["--version"], ["run", ROOT / "assets/demo.scenario", "--json"]):
                self.assertEqual(self.outcome(pipe, *words), (141, ""), words)

    def test_a_full_disk_is_an_error(self):
        with open("/dev/full", "wb") as full:
            self.assertEqual(self.outcome(full, "--version"), (2, "raftarium: standard output cannot be written\n"))


class Addresses(unittest.TestCase):
    # A network of its own, which needs a Wine of its own. $1 is the gateway.
    NETWORK = """ip link set lo up && ip link add eth1 type veth peer name eth2 && ip link set eth1 up && ip link set eth2 up &&
        ip address add 192.0.2.5/25 dev eth1 && ip address add 192.0.2.205/25 dev eth2 && ip route add default via "$1" &&
        mount -t sysfs sysfs /sys && exec wine "$2" room --listen 0.0.0.0:0"""

    def test_a_room_offers_the_one_with_a_gateway_first(self):
        environment = {**os.environ, **DOWNLOAD.environment, "WINEPREFIX": str(SCRATCH / "second-wine"), "DISPLAY": ""}
        for gateway, ours in (("192.0.2.1", "192.0.2.5"), ("192.0.2.201", "192.0.2.205")):
            with subprocess.Popen(["unshare", "--net", "--mount", "sh", "-c", self.NETWORK, "-", gateway, DOWNLOAD.folder / "raftarium.com"],
                                  env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as room:
                first = next((line for line in room.stdout if "http://" in line), "")
                subprocess.run("wineserver -k; wineserver -w", shell=True, env=environment, check=False)
            self.assertEqual(re.findall(r"http://([\d.]+)", first)[:1], [ours])


if __name__ == "__main__":
    unittest.main()

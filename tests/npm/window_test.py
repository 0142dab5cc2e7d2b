"""The window of the npm package, and each way into its server: window_test.py PROGRAM TARBALL."""

import http.client
import json
import os
import pty
import re
import signal
import subprocess
import sys
import unittest

from installed import COMMAND, NATIVE, PATIENCE, ROOT, SCRATCH, new_folder, processes_with, until

sys.path.insert(0, str(ROOT / "tests/web"))
from browsers import Chromium, Firefox, User  # noqa: E402

PICTURES = ROOT / "build/web/pictures/npm"
UPGRADE = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "a" * 22 + "=="}
# While the program is suspended, the page refuses questions.
STATE = "(() => { try { return raftarium.state(); } catch { return null; } })()"
# raft.py, but it stands still while the file "think" exists.
SLOW_CORE = """import os, runpy, sys, time
class Slow:
    def readline(self):
        line = sys.__stdin__.readline()
        while os.path.exists("think"):
            open("thinks", "w").close()
            time.sleep(0.02)
        return line
sys.stdin = Slow()
runpy.run_path(%r, run_name="__main__")
""" % str(ROOT / "assets/cores/raft.py")


class Terminal:
    """raftarium, while it serves its page."""

    def __init__(self, *words, before=(), stdin=subprocess.DEVNULL, folder=None, **variables):
        self.folder = folder or new_folder()
        (self.folder / "core.py").write_text(SLOW_CORE)
        self.core = f"python3 {self.folder}/core.py"
        self.process = subprocess.Popen([*before, COMMAND, *(self.core if word == "CORE" else word for word in words)], cwd=self.folder,
                                        stdin=stdin, stdout=subprocess.PIPE, text=True, env={**os.environ, **variables})
        found = re.fullmatch(r"Raftarium is open at (http://(127.0.0.1:\d+)(/\w{48}/))\n", self.process.stdout.readline())
        self.address, self.host, self.secret = found.groups()
        self.process.stdout.readline()
        self.sockets = []

    def close(self):
        for connection in self.sockets:
            connection.close()
        self.process.terminate()
        self.process.communicate(timeout=PATIENCE)

    def ask(self, path, body=None, method=None, **headers):
        """A header that is None is left out."""
        connection = http.client.HTTPConnection(self.host, timeout=PATIENCE)
        self.sockets.append(connection)
        named = {"Origin": "http://" + self.host, **headers}
        sent = {name: text for name, text in named.items() if text is not None}
        connection.request(method or ("GET" if body is None else "POST"), path, body, sent)
        response = connection.getresponse()
        return response.status, b"" if response.status == 101 else response.read()

    def open_page(self, name="a"):
        assert self.ask(f"{self.secret}socket?page={name}", **UPGRADE)[0] == 101

    def start(self, command, page="a", **headers):
        return self.ask(f"{self.secret}programs?page={page}", "start\n" + command.replace(" ", "\0"), **headers)

    def cores(self):
        return processes_with(f"\0{self.folder}/core.py")


class Case(unittest.TestCase):
    def terminal(self, *words, **options):
        terminal = Terminal(*words, **options)
        self.addCleanup(terminal.close)
        return terminal


class WaysIn(Case):
    def test_each_that_is_not_allowed_gives_403_and_starts_nothing(self):
        t = self.terminal("--core", "CORE")
        t.open_page()
        wrong, start = "/" + "0" * 48 + "/", "start\n" + t.core.replace(" ", "\0")
        programs, socket = t.secret + "programs?page=a", t.secret + "socket?page=b"
        ways = {
            "no secret": t.ask("/"), "a wrong secret": t.ask(wrong), "a part of the secret": t.ask(t.secret[:-2] + "/"),
            "a wrong secret for programs": t.ask(wrong + "programs?page=a", start),
            "another host": t.ask(t.secret, Host="example.org"), "another name of this computer": t.ask(t.secret, Host="localhost", Origin=None),
            "another host for programs": t.ask(programs, start, Host="example.org"),
            "another origin": t.ask(programs, start, Origin="http://example.org"),
            "another port": t.ask(programs, start, Origin="http://127.0.0.1:1"),
            "no origin": t.ask(programs, start, Origin=None), "a page from a disk": t.ask(programs, start, Origin="null"),
            "the page for another origin": t.ask(t.secret, Origin="http://example.org"),
            "a preflight": t.ask(programs, method="OPTIONS"), "programs by GET": t.ask(programs),
            "a page that is not open": t.start(t.core, page="b"),
            "a file above": t.ask(t.secret + "../package.json"), "a file that was not named": t.ask(t.secret + "file/0"),
            "a file by its path": t.ask(t.secret + "file/../../etc/hostname"),
            "another store": t.ask(t.secret + "keep?page=a", '{"key": "../x", "text": "a"}'),
            "another command": t.start(f"touch {t.folder}/started"), "one more word": t.start(t.core + " -x"),
            "a socket with a wrong secret": t.ask(wrong + "socket?page=b", **UPGRADE),
            "a socket of another origin": t.ask(socket, Origin="http://example.org", **UPGRADE),
            "a socket without origin": t.ask(socket, Origin=None, **UPGRADE),
            "a socket for another host": t.ask(socket, Host="example.org", **UPGRADE),
            "the socket of another page": t.ask(t.secret + "socket?page=a", **UPGRADE),
        }
        self.assertEqual({name: status for name, (status, _) in ways.items()}, dict.fromkeys(ways, 403))
        self.assertEqual(t.ask(programs, b"", **{"Content-Length": str(65 << 20)})[0], 413)
        until(lambda: not t.cores())
        self.assertFalse((t.folder / "started").exists())
        self.assertEqual((t.ask(t.secret, Origin=None)[0], t.start(t.core)), (200, (200, b"+1\n")))

    def test_a_trace_from_a_pipe_reaches_the_page(self):
        t = self.terminal("view", "/dev/stdin", before=("sh", "-c", f'cat {ROOT}/assets/own-raft.jsonl | "$@"', "sh"))
        status, text = t.ask(t.secret + "file/0")
        self.assertEqual(status, 200)
        self.assertIn(b'"leader"', text)

    def test_it_listens_on_loopback_alone(self):
        t = self.terminal()
        with open("/proc/net/tcp", encoding="ascii") as sockets:
            self.assertEqual(re.findall(rf"(\w+):{int(t.host.split(':')[1]):04X} 0+:0000 0A", sockets.read()), ["0100007F"])

    def test_the_terminal_is_asked_before_another_command_starts(self):
        keys, stdin = pty.openpty()
        self.addCleanup(os.close, keys)
        self.addCleanup(os.close, stdin)
        t = self.terminal(stdin=stdin)
        t.open_page()
        for command, shown, answer, status in (("cat \x1b[2K\u202e", r'cat "\u001b[2K\u{202e}"', b"\n", 403), ("cat", "cat", b"y\n", 200)):
            self.assertEqual(t.start(command.encode().decode("latin-1"))[0], 403)
            self.assertEqual(t.process.stdout.readline(), f"The page wants to start: {shown}\n")
            os.write(keys, answer)
            self.assertIn("Allowed." if status == 200 else "Not allowed.", t.process.stdout.readline())
        self.assertEqual((t.start("cat")[0], t.start("cat -u")[0]), (200, 403))

    def test_it_ends_with_its_cores_at_ctrl_c_and_when_its_parent_dies(self):
        for before, ending in (((), signal.SIGINT), (("sh", "-c", '"$@"; true', "sh"), signal.SIGKILL)):
            t = self.terminal("--core", "CORE", before=before)
            (t.folder / "think").touch()
            t.open_page()
            t.start(t.core)
            t.ask(t.secret + "programs?page=a", "ask 1\n{}")
            until((t.folder / "thinks").exists)
            t.process.send_signal(ending)
            until(lambda: not processes_with(t.folder))

    def test_it_opens_the_browser_and_refuses_what_the_page_could_not_open(self):
        folder = new_folder()
        (folder / "browser").write_text('#!/bin/sh\necho "$1" >opened.new; mv opened.new opened\n')
        (folder / "browser").chmod(0o755)
        t = self.terminal(folder=folder, BROWSER=str(folder / "browser"), HOME=str(folder))
        until((folder / "opened").exists)
        # Other users can see the arguments of the browser.
        self.assertNotIn(t.secret, (folder / "opened").read_text())
        page, = folder.glob("raftarium-open-*/open.html")
        self.assertEqual(((folder / "opened").read_text(), page.stat().st_mode & 0o77), (page.as_uri() + "\n", 0))
        self.assertIn(f'url={t.address}"', page.read_text())
        for words, text in ((["missing.raftrec"], "no such file"), (["--core", "missing"], "cannot be started")):
            done = subprocess.run([COMMAND, *words], capture_output=True, text=True, timeout=PATIENCE, check=False)
            self.assertEqual((done.returncode, done.stdout), (2, ""))
            self.assertIn(text, done.stderr)


class InChromium(Case):
    BROWSER = Chromium

    @classmethod
    def setUpClass(cls):
        cls.user = User(cls.BROWSER(str(new_folder())))
        cls.addClassCleanup(cls.user.browser.quit)

    def state_when(self, holds):
        return until(lambda: (state := self.user.get(STATE)) and holds(state) and state)

    def picture(self, name):
        self.user.picture(PICTURES / f"{name}-{self.user.browser.name}.png")

    def test_own_cores_elect_a_leader_and_esc_gives_up_on_one_that_thinks(self):
        t = self.terminal("--core", "CORE")
        self.user.open(t.address)
        for _ in range(4):
            self.user.press("+")
        self.state_when(lambda state: any(node.get("role") == "leader" for node in state["nodes"]))
        self.assertEqual(len(t.cores()), 5)
        self.picture("leader")
        (t.folder / "think").touch()
        until((t.folder / "thinks").exists)
        # The page still runs its timers.
        self.user.run("setTimeout(done, 1200)")
        self.assertIsNone(self.user.get(STATE))
        self.picture("waiting")
        # The other cores think next. On a busy machine, the waiting screen can then hold up the browser's frames.
        self.user.press("Escape", until_drawn=False)
        until(lambda: len(t.cores()) < 5)
        (t.folder / "think").unlink()
        self.assertIn("nobody waited any longer", json.dumps(self.state_when(lambda state: "halted" in json.dumps(state))))
        # Building it again replaces the run in the middle of a suspended frame.
        self.user.press("Enter")
        self.state_when(lambda state: "halted" not in json.dumps(state))
        self.user.browser.call("navigate", {"url": "about:blank"})
        until(lambda: not t.cores())

    def test_a_file_with_own_cores_ends_as_on_the_desktop(self):
        folder = new_folder()
        (folder / "a run.scenario").write_text("campaign n2\ntick 5\nput x 1\ntick 3\n")
        t = self.terminal("a run.scenario", "--core", "CORE", folder=folder)
        self.user.open(t.address)
        done = subprocess.run([NATIVE, "run", "a run.scenario", "--core", t.core, "--state"], cwd=folder, capture_output=True, check=True)
        self.assertEqual(self.state_when(bool), json.loads(done.stdout))
        # Outside a frame, requests block.
        self.user.get("raftarium.execute('tick 2')")
        self.assertEqual({node["status"] for node in self.state_when(lambda state: state["tick"] == 10)["nodes"]}, {"up"})


class OnlyInChromium(Case):
    BROWSER = Chromium
    setUpClass = InChromium.__dict__["setUpClass"]

    def test_progress_and_settings_outlive_the_port(self):
        t = self.terminal("lesson", "play", "11", XDG_STATE_HOME=str(SCRATCH / "ana"))
        self.user.open(t.address)
        self.user.click("lesson.next")
        self.user.click("lesson.choice:2")
        self.user.press("a")
        until((SCRATCH / "ana/raftarium/page-settings.txt").exists)
        until(lambda: "11-what-the-disk-keeps" in (SCRATCH / "ana/raftarium/learning.jsonl").read_text())
        subprocess.run([COMMAND, "lesson", "hand-in", "--name", "Ana", "ana.json"], cwd=t.folder, check=True, capture_output=True,
                       env={**os.environ, "XDG_STATE_HOME": str(SCRATCH / "ana")})
        self.assertIn("11-what-the-disk-keeps", (t.folder / "ana.json").read_text())
        self.user.open(self.terminal(XDG_STATE_HOME=str(SCRATCH / "ana")).address)
        self.assertIn("11-what-the-disk-keeps", self.user.get("page.kept('learning')"))
        # What is handed on must not hold the secret or the progress.
        self.assertEqual(self.user.get("[page.sharedAddress(), came.includes('id=\"terminal\">{'), came.includes(location.pathname)]"),
                         ["", False, False])

    def test_a_core_that_fails_is_not_replaced_by_the_built_in_one(self):
        self.user.browser.call("navigate", {"url": self.terminal("--core", "sh -c 'read call; echo no luck >&2'").address})
        self.assertIn("no luck", self.user.wait("document.getElementById('word').textContent"))
        self.assertFalse(self.user.get("inWindow()"))
        self.user.picture(PICTURES / "failed.png")

    def test_a_reload_reads_an_own_lesson_again(self):
        folder = new_folder()
        text = (ROOT / "lessons/01-first-election.md").read_text(encoding="utf-8")
        (folder / "mine.md").write_text(text, encoding="utf-8")
        self.user.open(self.terminal("mine.md", folder=folder).address)
        self.assertEqual(self.user.state()["seed"], 29)
        (folder / "mine.md").write_text(text.replace("seed 29", "seed 4711"), encoding="utf-8")
        self.user.browser.call("refresh", {})
        self.user.ready()
        self.assertEqual(self.user.state()["seed"], 4711)


class InFirefox(InChromium):
    BROWSER = Firefox


class WithoutItsPage(unittest.TestCase):
    """This waits for a minute, so the module starts it before all other tests."""

    terminal = None

    def test_the_server_ends(self):
        self.assertIn("its page is closed", self.terminal.process.communicate(timeout=PATIENCE)[0])
        self.assertEqual((self.terminal.process.returncode, self.terminal.cores()), (0, []))


def setUpModule():
    WithoutItsPage.terminal = terminal = Terminal("--core", "CORE")
    unittest.addModuleCleanup(terminal.process.kill)
    terminal.open_page()
    assert terminal.start(terminal.core)[0] == 200
    terminal.sockets[0].close()


if __name__ == "__main__":
    unittest.main()

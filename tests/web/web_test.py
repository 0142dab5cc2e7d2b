#!/usr/bin/env python3
"""The browser edition as people use it: web_test.py PROGRAM PAGES PICTURES [TEST…].

PAGES is the folder with raftarium.html and site/. Real clicks and keys go to the page, from a disk and from a server; what
it shows is left in PICTURES. The desktop program makes links that the page opens, and opens those of the page.
"""

import base64
import functools
import gzip
import http.server
import json
import os
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from pathlib import Path
from typing import Any, ClassVar

from browsers import Browser, Chromium, Firefox, User

PROGRAM, PAGES, PICTURES = Path(sys.argv[1]), Path(sys.argv[2]), Path(sys.argv[3])
del sys.argv[1:4]


def run_program(*words: str) -> str:
    return subprocess.run([PROGRAM, *words], check=True, capture_output=True, text=True).stdout


class Quiet(http.server.SimpleHTTPRequestHandler):
    """Serves the folder, and remembers what was asked for."""

    asked: ClassVar[list[str]] = []

    def log_message(self, *_: Any) -> None:
        Quiet.asked.append(self.path)


class Cases:
    """What each browser does with the page from each place."""

    browser: Browser
    user: User
    address: str
    place: str
    folder: Path
    make: Any

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = Path(tempfile.mkdtemp())
        cls.browser = cls.make(str(cls.folder))
        cls.user = User(cls.browser)

    @classmethod
    def tearDownClass(cls) -> None:
        cls.browser.quit()
        shutil.rmtree(cls.folder, ignore_errors=True)

    def start(self, behind: str = "") -> None:
        self.user.get("(sessionStorage.clear(), true)") if self.user.get("location.protocol") != "about:" else None
        self.user.open(self.address + behind)

    def show(self, name: str) -> None:
        self.user.picture(PICTURES / f"{name}-{self.browser.name}-{self.place}.png")

    def leaders(self) -> list[int]:
        nodes = self.user.state()["nodes"]
        return [node["id"] for node in nodes if node["status"] == "up" and node["role"] == "leader"]

    def line(self, text: str) -> None:
        """Typed into the console."""
        self.user.press("/")
        self.user.type(text)
        self.user.press("Enter")
        self.user.press("Escape")

    def test_first_five_minutes(self) -> None:
        user = self.user
        self.start()
        self.show("start")
        user.press("Escape")
        for _ in range(5):
            user.press("+")
        user.wait("raftarium.state().nodes.some((node) => node.role === 'leader')")
        user.press(" ")
        tick = user.state()["tick"]
        event = user.state()["event"]
        user.press("ArrowRight")
        assert user.state()["event"] == event + 1, "one event"
        user.press("ArrowLeft")
        assert user.state()["event"] == event, "and back"
        user.press(" ")
        self.line("put x 1")
        user.wait("raftarium.state().nodes.every((node) => node.kv.x === '1')")
        leader = self.leaders()[-1]
        user.click(f"node:n{leader}")
        user.press("c")
        user.wait("raftarium.state().nodes.some((node) => node.status === 'down')")
        user.wait("raftarium.state().nodes.some((node) => node.status === 'up' && node.role === 'leader')")
        user.press("c")
        user.wait("raftarium.state().nodes.every((node) => node.status === 'up')")
        self.line("partition {n1 n2} {n3 n4 n5}")
        self.line("put x 2 via n1")
        self.show("partition")
        self.line("heal")
        assert user.state()["tick"] > tick
        user.press("F2")
        user.wait("Object.keys(raftarium.places()).some((name) => name.startsWith('lesson'))")

    def choose(self, answer: int) -> None:
        """Scrolls down to it, where the pane is too low for the question."""
        name = f"lesson.choice:{answer}"
        for _ in range(20):
            if name in self.user.get("raftarium.places()"):
                return self.user.click(name)
            self.user.scroll("lesson.next", above=200, by=300)
        raise AssertionError(f"there is no {name}")

    def test_first_lesson(self) -> None:
        user = self.user
        self.start("?lesson=1")
        user.click("lesson.next")
        self.choose(2)
        user.click("lesson.next")
        user.click("lesson.next")
        self.choose(2)
        # The learner is the network: a right click on a message would do, too.
        self.line("deliver vote-reply n2->n3")
        self.line("deliver vote-reply n5->n3")
        user.wait("raftarium.state().nodes[2].role === 'leader'")
        self.show("lesson")
        user.click("lesson.next")
        user.click("lesson.next")
        self.choose(3)
        user.wait("raftarium.state().nodes[0].term === 2")
        user.click("lesson.next")
        self.show("lesson-end")

    def test_save_reload_and_open(self) -> None:
        user = self.user
        self.start()
        user.press("Escape")
        user.press(" ")
        self.line("campaign n2")
        self.line("tick 5")
        before = user.state()
        user.press("Control+s")
        user.press("Enter")
        saved = self.wait_for_file("run.raftrec")
        state = json.loads(run_program("replay", str(saved), "--state"))
        assert state["digest"] == before["digest"], "the desktop program plays what was saved to the same state"
        user.browser.call("refresh", {})
        user.ready()
        assert user.state()["digest"] == before["digest"], "the run is there after a reload"
        self.line("tick 5")
        assert user.state()["digest"] != before["digest"]
        user.choose_file(str(saved))
        if "dialog.discard" in user.get("raftarium.places()"):
            user.click("dialog.discard")
        user.wait("raftarium.state().digest === arguments[0]", before["digest"])
        user.browser.call("back", {})
        user.wait("raftarium.state().digest !== arguments[0]", before["digest"])
        user.browser.call("forward", {})
        user.wait("raftarium.state().digest === arguments[0]", before["digest"])

    def wait_for_file(self, name: str) -> Path:
        for _ in range(300):
            found = [path for path in self.folder.glob(name) if path.stat().st_size > 0]
            if found:
                return found[0]
            time.sleep(0.1)
        raise AssertionError(f"{name} was never downloaded")

    def test_two_tabs(self) -> None:
        user = self.user
        self.start()
        user.press("Escape")
        user.press(" ")
        self.line("campaign n1")
        self.line("tick 3")
        first = user.state()["digest"]
        here = user.get("window.name = 'first'") and user.browser.call("handle", {})
        other = user.browser.call("new", {"type": "tab"})["handle"]
        user.browser.call("switch", {"handle": other})
        user.open(self.address)
        user.press("Escape")
        user.press(" ")
        self.line("campaign n4")
        self.line("tick 9")
        second = user.state()["digest"]
        user.browser.call("refresh", {})
        user.ready()
        assert user.state()["digest"] == second
        user.browser.call("close", {})
        user.browser.call("switch", {"handle": here})
        user.browser.call("refresh", {})
        user.ready()
        assert user.state()["digest"] == first, "the other tab has changed nothing here"

    def test_links(self) -> None:
        user = self.user
        recording = self.folder / "demo.raftrec"
        run_program("run", "assets/demo.scenario", "--record", str(recording))
        link = run_program("link", str(recording), "--at", "tick:30").strip()
        self.start("#" + link.split("#")[-1])
        there = json.loads(run_program("replay", str(recording), "--at", "tick:30", "--state"))
        assert user.state()["digest"] == there["digest"], "the page stands at the moment of the link"
        self.show("link")
        self.line("crash n1")
        self.line("tick 3")
        back = user.get("raftarium.link()")
        state = json.loads(run_program("replay", back, "--state"))
        assert state["digest"] == user.state()["digest"], "the desktop program opens the link of the page"

    def test_program_with_a_run_inside(self) -> None:
        recording, page = self.folder / "inside.raftrec", self.folder / "inside.html"
        run_program("run", "assets/demo.scenario", "--record", str(recording))
        run_program("export", str(recording), "--app", str(page), "--at", "bookmark:first write")
        there = json.loads(run_program("replay", str(recording), "--at", "bookmark:first write", "--state"))
        self.start()
        self.user.open(page.as_uri())
        assert self.user.state()["digest"] == there["digest"]

    def test_export_in_the_window(self) -> None:
        user = self.user
        self.start("?lang=en")
        user.press("Escape")
        user.press(" ")
        self.line("campaign n1")
        self.line("tick 5")
        before = user.state()["digest"]
        for form, ending in (("JSON", "json"), ("Program", "html")):
            with self.subTest(form):
                user.press("Control+e")
                user.click(f"export.format:{form}")
                user.click("dialog.yes")
                user.wait("'export.open' in raftarium.places()")
                written = self.wait_for_file(f"*.{ending}")
                if form == "Program":
                    user.open(written.as_uri())
                    assert user.state()["digest"] == before, "the page has the run inside"
                else:
                    user.press("Escape")
                    written.unlink()

    def test_program_with_a_trace_inside(self) -> None:
        """The page as `lab.go test -page` writes it."""
        trace = (b'{"tick":0,"node":0,"kind":"start","term":0,"first_server":0}\n'
                 b'{"tick":1,"node":0,"kind":"role","term":7,"role":"leader"}\n')
        tag = 'id="trace" data-name="TestX-1">' + base64.b64encode(gzip.compress(trace)).decode()
        page = self.folder / "trace.html"
        page.write_text((PAGES / "raftarium.html").read_text(encoding="utf-8").replace('id="trace">', tag, 1), encoding="utf-8")
        self.start()
        self.user.open(page.as_uri())
        shown = "document.getElementById('nodes').textContent.includes('S0: leader, term 7')"
        self.user.wait(shown)
        self.user.browser.call("refresh", {})
        self.user.ready()
        self.user.wait(shown)

    def test_bad_links(self) -> None:
        user = self.user
        recording = self.folder / "cut.raftrec"
        run_program("run", "assets/demo.scenario", "--record", str(recording))
        good = run_program("link", str(recording)).strip().split("#")[-1]
        for link in ("r=", "r=AAAA", "r=%%%&at=event:1", "r=" + "A" * 900_000, good[:500], good.replace("r=e", "r=f")):
            with self.subTest(link[:20]):
                self.start("#" + link)
                assert len(user.state()["nodes"]) == 5, "the program starts all the same"
                user.wait("document.getElementById('now').textContent.includes('link')")

    def test_clipboard_and_input_method(self) -> None:
        user = self.user
        self.start("?lang=en")
        user.press("Escape")
        user.press(" ")
        self.line("campaign n1")
        self.line("tick 5")
        user.press("/")
        user.type("put copied 1")
        user.press("Control+a")
        user.press("Control+c")
        user.press("Control+x")
        user.press("Control+v")
        user.press("Enter")
        wanted = {"copied": "1"}
        if self.browser.name == "chromium":  # Firefox offers no such thing to tests
            user.type("put x ")
            self.browser.call("cdp", {"cmd": "Input.imeSetComposition",
                                      "params": {"text": "ni", "selectionStart": 2, "selectionEnd": 2}})
            user.press("Enter")  # the method's, not the console's
            self.browser.call("cdp", {"cmd": "Input.insertText", "params": {"text": "你好🎉"}})
            user.rest()
            user.press("Enter")
            wanted["x"] = "你好🎉"  # beyond the sixteen bits that ImGui has for a character
        user.press("Escape")
        self.line("tick 3")
        assert user.state()["nodes"][0]["kv"] == wanted, user.state()["nodes"][0]["kv"]

    def test_a_phone_held_upright(self) -> None:
        user = self.user
        user.resize(500, 900)
        try:
            self.start()
            user.press("Escape")
            user.touch("play")
            tick = user.state()["tick"]
            user.rest()
            assert user.state()["tick"] == tick, "the finger has stopped time"
            user.touch("tick")
            assert user.state()["tick"] > tick
            user.touch("node:n2")
            self.show("phone")
        finally:
            user.resize(1440, 844)

    def test_embedding(self) -> None:
        user = self.user
        self.start("?panels=ring,logs&theme=dark&lang=zh")
        self.show("embedded")
        assert "inspector" not in " ".join(user.get("raftarium.places()"))
        user.get("(raftarium.execute('campaign n2'), raftarium.execute('tick 5'), 1)")
        assert user.state()["nodes"][0]["leader"] == 2
        problem = user.get("(() => { try { raftarium.execute('rum 5'); } catch (error) { return error.message; } })()")
        assert "rum" in problem, problem
        user.get("(raftarium.seek('tick:1'), 1)")
        assert user.state()["tick"] == 1

    def test_nothing_leaves_the_page(self) -> None:
        self.start()
        self.line("put x 1")
        names = self.user.get("performance.getEntriesByType('resource').map((entry) => new URL(entry.name).pathname)")
        assert all(name.endswith(("raftarium.wasm", "files.bin")) for name in names), names


class PoorBrowsers(unittest.TestCase):
    """What a page may have to do without."""

    def open_with(self, **settings: Any) -> User:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        browser = Firefox(folder.name, {name.replace("_", "."): value for name, value in settings.items()})
        self.addCleanup(browser.quit)
        browser.call("navigate", {"url": (PAGES / "raftarium.html").resolve().as_uri()})
        return User(browser)

    def test_without_webgl_it_says_so(self) -> None:
        user = self.open_with(webgl_disabled=True)
        said = user.run("raftarium.ready.catch((problem) => done(problem.message))")
        assert "WebGL 2" in said and "desktop program" in said, said
        assert user.get("document.getElementById('word').textContent") == said

    def test_without_storage_it_works_and_warns(self) -> None:
        user = self.open_with(dom_storage_enabled=False)
        user.ready()
        user.press("Escape")
        user.press(" ")
        user.press("ArrowRight")
        user.wait("document.getElementById('now').textContent.includes('save it as a file')")
        assert len(user.state()["nodes"]) == 5


def both(browser: str, make: Any) -> dict[str, type]:
    made: dict[str, type] = {}
    for place, address in (("disk", (PAGES / "raftarium.html").resolve().as_uri()), ("server", SERVER + "/index.html")):
        name = f"{browser.capitalize()}From{place.capitalize()}"
        made[name] = type(name, (Cases, unittest.TestCase),
                          {"make": staticmethod(make), "address": address, "place": place})
    return made


handler = functools.partial(Quiet, directory=str(PAGES / "site"))
server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
SERVER = f"http://127.0.0.1:{server.server_port}"
os.chdir(Path(__file__).resolve().parents[2])
globals().update(both("chromium", Chromium))
globals().update(both("firefox", Firefox))

if __name__ == "__main__":
    unittest.main(verbosity=2)

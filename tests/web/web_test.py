#!/usr/bin/env python3
"""The browser edition as people use it: web_test.py PROGRAM PAGES PICTURES [TEST…].

PAGES is the folder with raftarium.html and site/. Real clicks and keys go to the page, from a disk and from a server; what
it shows is left in PICTURES. The desktop program makes links that the page opens, and opens those of the page.
"""

import base64
import gzip
import json
import os
import shutil
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any

from browsers import Browser, Chromium, Firefox, User
from hosting import ONE_FILE, PAGES, PICTURES, RELEASED, SERVER, run_program
from slide_cases import SlideCases


class Cases(SlideCases):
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
        self.user.open(self.address.removesuffix("?play") + behind if behind else self.address)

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

    def pause(self) -> None:
        """Whether time runs at the start depends on the wish for reduced motion."""
        self.user.press("Escape")
        self.user.get("(raftarium.seek('end'), true)")
        self.user.rest()

    def test_first_five_minutes(self) -> None:
        user = self.user
        self.start()
        self.show("start")
        self.pause()
        user.press(" ")
        for _ in range(5):
            user.press("+")
        user.wait("raftarium.state().nodes.some((node) => node.role === 'leader')")
        user.press(" ")
        tick = user.state()["tick"]
        event = user.state()["event"]
        user.press("ArrowRight")
        assert user.state()["event"] == event + 1, "one event"
        user.press("ArrowLeft")
        user.wait("raftarium.state().event === arguments[0]", event)  # a step back may take many frames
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
        user.wait("Object.keys(raftarium.places()).some((name) => name.startsWith('course.lesson:'))")

    def click_through_lesson_until(self, holds: str) -> None:
        """A wrong answer gets another try, and Next first ends a movement."""
        for _ in range(60):
            for name in ("choice:2", "choice:3", "move:1", "move:2", "next"):
                if self.user.get(holds):
                    return
                if "lesson." + name in self.user.get("raftarium.places()"):
                    self.user.click("lesson." + name)
                    self.user.rest(20)  # an earlier click would count as a double click
        raise AssertionError(f"never: {holds}")

    def test_first_lesson(self) -> None:
        self.start("?lesson=1")
        self.click_through_lesson_until("raftarium.state().nodes[2].role === 'leader'")
        self.show("lesson")
        self.click_through_lesson_until("'lesson.inside' in raftarium.places()")
        assert self.user.state()["nodes"][0]["term"] == 2
        self.show("lesson-end")

    def test_save_reload_and_open(self) -> None:
        user = self.user
        self.start()
        self.pause()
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
        # Nobody is asked to save the run that is left, because Back restores it.
        user.wait("raftarium.state().digest === arguments[0]", before["digest"])
        user.browser.call("back", {})
        user.wait("raftarium.state().digest !== arguments[0]", before["digest"])
        user.browser.call("forward", {})
        user.wait("raftarium.state().digest === arguments[0]", before["digest"])

    def test_a_typed_scenario_runs_survives_a_reload_and_is_downloaded(self) -> None:
        user = self.user
        self.start("?play&lang=en")
        self.pause()
        self.addCleanup(user.get, "(localStorage.removeItem('raftarium.scenario'), true)")  # type: ignore[attr-defined]
        user.click("menu:File")
        user.click("file.new_scenario")
        user.click("script.text")
        user.type("tick 5")
        for keys in ("Control+a", "Control+x"):
            user.press(keys)
        user.type("campaign n2 # mine")
        text = "campaign n2 # mine"
        if self.browser.name == "chromium":  # Firefox offers no input method to tests
            self.browser.call("cdp", {"cmd": "Input.imeSetComposition", "params": {"text": "ni", "selectionStart": 2, "selectionEnd": 2}})
            self.browser.call("cdp", {"cmd": "Input.insertText", "params": {"text": "你好"}})
            user.rest()
            text += "你好"
        for keys in ("Enter", "Control+v", "Enter"):
            user.press(keys)
        text += "\ntick 5\n"
        kept = "localStorage.getItem('raftarium.scenario') === arguments[0]"
        user.wait(kept, text)
        user.press("Control+Enter")
        user.wait("(raftarium.seek('end'), raftarium.state().nodes[1].role === 'leader')")
        digest = user.state()["digest"]
        self.show("scenario")
        user.browser.call("refresh", {})
        user.ready()
        user.wait("'script.text' in raftarium.places() && raftarium.state().digest === arguments[0]", digest)
        user.press("Control+s")
        user.press("Enter")
        saved = self.wait_for_file("new.scenario")
        assert saved.read_text(encoding="utf-8") == text
        assert json.loads(run_program("run", str(saved), "--state"))["digest"] == digest
        user.wait(kept, "")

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
        self.pause()
        self.line("campaign n1")
        self.line("tick 3")
        first = user.state()["digest"]
        here = user.get("window.name = 'first'") and user.browser.call("handle", {})
        other = user.browser.call("new", {"type": "tab"})["handle"]
        user.browser.call("switch", {"handle": other})
        user.open(self.address)
        self.pause()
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
        self.pause()
        self.line("campaign n1")
        self.line("tick 5")
        before = user.state()["digest"]
        for family, form, ending in (("The run as data", "JSON", "json"), ("Web page", "Whole program", "html")):
            with self.subTest(form):
                user.press("Control+e")
                user.click(f"share:{family}")
                user.click(f"export.format:{form}")
                user.click("dialog.yes")
                user.wait("'export.open' in raftarium.places()")
                written = self.wait_for_file(f"*.{ending}")
                if form == "Whole program":
                    user.open(written.as_uri())
                    assert user.state()["digest"] == before, "the page has the run inside"
                else:
                    user.press("Escape")
                    written.unlink()

    def test_share_links_the_download_and_exercises_are_written(self) -> None:
        user = self.user
        self.start("?play&lang=en")
        self.pause()
        self.line("campaign n1")
        self.line("tick 5")
        user.get("(window.open = (link) => { window.opened = link; return null; }, true)")
        user.press("Control+e")
        for family in ("Picture", "Film"):
            user.click(f"share:{family}")
            user.wait("!('dialog.yes' in raftarium.places())")
        self.show("share-film")  # the buttons below the preview have arrows, and no empty boxes
        if self.place == "server":
            user.click("dialog.download")
            assert user.wait("window.opened") == SERVER + "/downloads/index.html"
        user.click("share:Lesson")
        user.click("dialog.yes")
        user.wait("'export.more' in raftarium.places()")
        self.show("share-downloaded")
        self.wait_for_file("run.md").unlink()
        user.press("Escape")

        user.click("mode:Draw logs")
        for name in ("drawn.add:n1", "drawn.add:n2", "drawn.add:n3"):
            user.click(name)
        for form, ending, part in (("HTML", "html", b"<svg"), ("Moodle XML", "xml", b"&lt;table"), ("QTI", "zip", b"imsmanifest.xml")):
            user.click("button.set_up.sheet")
            user.click("exercises.format:PDF")
            user.wait("!('dialog.yes' in raftarium.places())")
            user.click(f"exercises.format:{form}")
            user.click("dialog.yes")
            user.wait("'dialog.path' in raftarium.places()")
            user.click("dialog.yes")
            written = self.wait_for_file(f"exercises.{ending}")
            assert part in written.read_bytes() and b"of term 1 at index 1" in written.read_bytes(), form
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
        self.pause()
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
            assert user.get("getComputedStyle(document.getElementById('typed')).opacity") == "1", "what is composed is shown"
            user.press("Enter")  # the method's, not the console's
            self.browser.call("cdp", {"cmd": "Input.insertText", "params": {"text": "你好🎉"}})
            user.rest()
            assert user.get("getComputedStyle(document.getElementById('typed')).opacity") == "0"
            user.press("Enter")
            wanted["x"] = "你好🎉"  # beyond the sixteen bits that ImGui has for a character
        user.press("Escape")
        self.line("tick 3")
        assert user.state()["nodes"][0]["kv"] == wanted, user.state()["nodes"][0]["kv"]

    def test_the_window_on_a_narrow_screen(self) -> None:
        user = self.user
        user.resize(500, 900)
        try:
            self.start("?window")
            self.pause()
            user.press(" ")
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
        assert "tab:Node" not in " ".join(user.get("raftarium.places()"))
        user.get("(raftarium.execute('campaign n2'), raftarium.execute('tick 5'), 1)")
        assert user.state()["nodes"][0]["leader"] == 2
        problem = user.get("(() => { try { raftarium.execute('rum 5'); } catch (error) { return error.message; } })()")
        assert "rum" in problem, problem
        user.get("(raftarium.seek('tick:1'), 1)")
        assert user.state()["tick"] == 1

    def test_nothing_leaves_the_page(self) -> None:
        self.start()
        self.user.press("Escape")
        self.line("put x 1")
        names = self.user.get("performance.getEntriesByType('resource').map((entry) => new URL(entry.name).pathname)")
        assert all(name.endswith(("program.js", "raftarium.wasm", "files.bin", "fonts.bin", "licences.txt")) for name in names), names


class PoorBrowsers(unittest.TestCase):
    """What a page may have to do without."""

    def open_with(self, **settings: Any) -> User:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        browser = Firefox(folder.name, {name.replace("_", "."): value for name, value in settings.items()})
        self.addCleanup(browser.quit)
        browser.call("navigate", {"url": ONE_FILE})
        return User(browser)

    def test_without_webgl_it_says_so(self) -> None:
        user = self.open_with(webgl_disabled=True)
        said = user.run("raftarium.ready.catch((problem) => done(problem.message))")
        assert "WebGL 2" in said and "desktop program" in said, said
        assert user.get("document.getElementById('word').textContent") == said

    def test_without_storage_it_works_and_warns(self) -> None:
        user = self.open_with(dom_storage_enabled=False)
        user.ready()
        # The warning comes once, by a timer, and a later key would clear it.
        user.wait("document.getElementById('now').textContent.includes('save it as a file')")
        user.press("Escape")
        user.press(" ")
        user.press("ArrowRight")
        assert len(user.state()["nodes"]) == 5

    def test_without_storage_a_lesson_says_that_progress_is_lost(self) -> None:
        user = self.open_with(dom_storage_enabled=False)
        user.open(ONE_FILE + "?page=lessons/1")
        user.get("(location.hash = '#step-2', true)")
        user.wait("document.getElementById('word').textContent.includes('cannot store your progress')", seconds=20)


class Manners(unittest.TestCase):
    """What browsers and hosts do to a page. Events that only macOS or a window manager causes are made by script."""

    user: User

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        cls.addClassCleanup(folder.cleanup)
        cls.user = User(Chromium(folder.name))
        cls.addClassCleanup(cls.user.browser.quit)

    def paused(self) -> User:
        self.user.open(SERVER + "/index.html?play")
        self.user.press("Escape")
        self.user.get("(raftarium.execute('tick 40'), raftarium.seek('end'), true)")
        return self.user

    def key_down(self, **fields: Any) -> None:
        self.user.get("document.dispatchEvent(new KeyboardEvent('keydown', arguments[0]))", fields)
        self.user.rest()

    def open_link_to(self, scenario: str) -> User:
        with tempfile.TemporaryDirectory() as folder:
            run_program("run", scenario, "--record", f"{folder}/run.raftrec")
            link = run_program("link", f"{folder}/run.raftrec").strip()
        self.user.open(SERVER + "/index.html#" + link.split("#")[-1])
        return self.user

    def test_step_finds_a_stop_and_shows_its_rule_and_sql(self) -> None:
        user = self.open_link_to("assets/examples/old-leader.scenario")
        user.click("mode:Step")
        user.click("step.tab:Decision")
        for event in (558, 513):
            user.click("quick.session.previous_stop")
            user.wait("raftarium.state().event === arguments[0]", event)
        # In a lower window, the tab Decision scrolls before the SQL.
        user.resize(1440, 1100)
        try:
            user.wait("['step.rule:decides', 'step.sql:0'].every((name) => name in raftarium.places())")
            user.picture(PICTURES / "step.png")
        finally:
            user.resize(1440, 844)

    def test_a_question_is_answered_in_a_run_from_drawn_logs(self) -> None:
        user = self.open_link_to("tests/scenarios/commands/boot.scenario")
        user.get("(raftarium.execute('crash n1'), true)")
        user.click("ask:no leader")
        user.picture(PICTURES / "why.png")
        user.click("answer.show")
        user.wait("raftarium.state().nodes.some((node) => node.status === 'up' && node.role === 'leader' && node.kv.k3 === 't3')")

    def test_the_commands_that_a_violation_needs_are_found_beside_the_frames(self) -> None:
        user = self.open_link_to("tests/scenarios/first_election.scenario")
        for line in ("partition {n3}", "put z 1", "tick 90", "get z via n3 read=local", "tick 2", "why violated"):
            user.get(f"(raftarium.execute('{line}'), true)")
        user.wait("'needs.command:2' in raftarium.places() && !('needs.cancel' in raftarium.places())")
        user.picture(PICTURES / "needs.png")

    def test_set_up_loses_an_entry_of_figure_8_and_keeps_the_run(self) -> None:
        user = self.open_link_to("assets/examples/old-leader.scenario")
        digest = user.state()["digest"]
        for name in ("mode:Draw logs", "drawn.add:n1", "drawn.add:n1", "drawn.choice:2", "drawn.add:n2", "drawn.add:n2", "drawn.add:n3",
                     "drawn.add:n3", "drawn.add:n4", "drawn.add:n5", "drawn.add:n5", "drawn.choice:3", "drawn.add:n1", "drawn.choice:4"):
            user.click(name)
        user.picture(PICTURES / "set-up.png")
        user.click("proof:lose:2:2")
        user.wait("raftarium.state().nodes.every((node) => node.kv.k2 === 't3')", seconds=90)
        user.click("button.proof.back")
        user.wait("raftarium.state().digest === arguments[0]", digest)

    def test_a_remote_neither_reloads_a_lecture_nor_shows_its_notes(self) -> None:
        user = self.user

        def is_taken(key: str) -> bool:
            left = user.get(f"['keydown', 'keyup'].map((type) => document.dispatchEvent(new KeyboardEvent(type, "
                            f"{{key: '{key}', code: '{key}', cancelable: true}})))[0]")
            user.rest()
            return not left
        user.open(SERVER + "/index.html?lesson=1")
        assert not is_taken("F5")
        assert is_taken("F9")
        user.wait("'notes.end' in raftarium.places()")
        assert is_taken("F5")
        user.press("ArrowRight")
        user.wait("document.fullscreenElement !== null")
        user.get("(document.exitFullscreen(), true)")  # as Esc does
        user.wait("document.fullscreenElement === null")
        user.press("ArrowRight")
        user.wait("document.fullscreenElement !== null")
        assert user.get("!('notes.end' in raftarium.places())")
        assert is_taken("F11")
        user.wait("'notes.end' in raftarium.places() && document.fullscreenElement === null")

    def test_story_adds_a_question_and_plays_as_a_lesson(self) -> None:
        user = self.open_link_to("assets/demo.scenario")
        user.click("mode:Story")
        user.wait("'points.card:1' in raftarium.places() && !('points.cancel' in raftarium.places())")
        user.wait("document.getElementById('now').textContent.includes('What do you want to show?')")
        user.picture(PICTURES / "story-points.png")
        user.click("points.everything")
        user.click("points.draft")
        # Only a step before a turn of the run offers a question.
        for step in range(2, 7):
            user.click(f"story.step:{step}")
            if user.get("'story.add_question' in raftarium.places()"):
                break
        user.click("story.add_question")
        user.wait("'story.remove_question:1' in raftarium.places()")
        user.click("story.try")
        user.wait("'button.view.story' in raftarium.places()")
        user.picture(PICTURES / "story-tried.png")
        user.click("button.view.story")
        user.wait("'story.remove_question:1' in raftarium.places()")

    def test_a_lecture_keeps_its_own_files_through_reloads(self) -> None:
        user = self.open_link_to("assets/examples/old-leader.scenario")
        self.addCleanup(user.get, "(localStorage.clear(), true)")
        for widget in ("menu:Help", "help.welcome", "welcome.teach", "welcome.new_lecture", "editor.lesson:01-first-election"):
            user.click(widget)
        user.choose_file(str(Path("assets/demo.scenario").resolve()))
        user.click("editor.scene:2")
        user.click("editor.add_current")
        # Teach refuses a lecture that misses a file.
        for widgets in (("editor.save", "dialog.yes"), ("editor.teach", "notes.end")):
            user.browser.call("refresh", {})
            user.ready()
            for widget in ("editor.scene:3", *widgets, "editor.scene:2"):
                user.click(widget)
        user.picture(PICTURES / "lecture-editor.png")

    def test_a_reload_keeps_the_mode_the_drawing_and_typed_words(self) -> None:
        user = self.open_link_to("assets/examples/old-leader.scenario")
        self.addCleanup(user.get, "(['story', 'drawing'].forEach((name) => localStorage.removeItem('raftarium.' + name)), true)")
        digest = user.state()["digest"]

        def reload_and_find(widget: str) -> None:
            user.browser.call("refresh", {})
            user.ready()
            user.wait("arguments[0] in raftarium.places()", widget)
            assert user.state()["digest"] == digest

        user.click("mode:Step")
        reload_and_find("quick.session.next_stop")
        user.click("mode:Draw logs")
        user.type("112")
        drawn = "(document.getElementById('nodes').textContent)"
        user.wait("localStorage.getItem('raftarium.drawing')?.includes('log=1,1,2')")
        user.wait(drawn + ".includes('n1 has 1, 1, 2')")
        logs = user.get(drawn)
        # Only the tab can bring the drawing back now.
        user.get("(localStorage.removeItem('raftarium.drawing'), true)")
        reload_and_find("button.set_up.play")
        user.wait(drawn + " === arguments[0]", logs)
        user.click("mode:Story")
        reload_and_find("points.card:1")
        user.click("points.draft")
        user.click("story.step_title")
        user.press("Control+a")
        user.type("zebra")
        reload_and_find("story.try")
        user.wait("document.getElementById('now').textContent.includes('zebra')")
        user.click("mode:Watch")
        reload_and_find("console")

    def test_a_key_with_cmd_works_each_time(self) -> None:
        user = self.paused()
        for node in ("n1", "n2"):
            user.get("(raftarium.execute(arguments[0]), true)", "crash " + node)
        for still_down in (1, 0):
            self.key_down(key="z", code="KeyZ", metaKey=True)
            user.wait("raftarium.state().nodes.filter((node) => node.status === 'down').length === arguments[0]", still_down, seconds=10)

    def test_keys_are_released_when_the_page_loses_the_focus(self) -> None:
        user = self.paused()
        self.key_down(key="ArrowRight", code="ArrowRight")
        user.get("dispatchEvent(new Event('blur'))")
        user.rest()
        event = user.state()["event"]
        for _ in range(12):
            user.get("(document.dispatchEvent(new Event('visibilitychange')), true)")
            user.rest()
        assert user.state()["event"] == event

    def test_any_file_can_be_chosen_and_is_checked(self) -> None:
        user = self.paused()
        assert user.get("document.getElementById('file').accept") == "", "iOS greys out endings that it does not know"
        user.choose_file(str(Path("LICENSE").resolve()))
        user.wait("document.getElementById('now').textContent.includes('LICENSE')", seconds=10)
        assert len(user.state()["nodes"]) == 5

    def test_a_host_may_not_know_the_type_of_the_program(self) -> None:
        self.user.browser.call("navigate", {"url": SERVER + "/old/index.html?play"})
        assert self.user.run("raftarium.ready.then(() => done('runs'), (problem) => done(problem.message))") == "runs"

    def test_a_missing_part_is_named(self) -> None:
        self.user.browser.call("navigate", {"url": SERVER + "/half/index.html?play"})
        said = self.user.run("raftarium.ready.then(() => done('runs'), (problem) => done(problem.message))")
        assert "raftarium.wasm cannot be loaded (HTTP 404)" in said, said

    def cdp(self, command: str, **parameters: Any) -> Any:
        return self.user.browser.call("cdp", {"cmd": command, "params": parameters})

    def on_each_page(self, source: str) -> None:
        added = self.cdp("Page.addScriptToEvaluateOnNewDocument", source=source)
        self.addCleanup(self.cdp, "Page.removeScriptToEvaluateOnNewDocument", **added)

    def says(self, text: str) -> None:
        self.user.wait("document.getElementById('now').textContent.includes(arguments[0])", text, seconds=20)

    def copy_link(self) -> None:
        self.user.click("menu:File")
        self.user.click("file.copy_link")

    def test_keys_have_their_names_on_a_mac(self) -> None:
        def keys_in_the_menu() -> str:
            self.paused().click("menu:File")
            x, y, width, height = self.user.wait("raftarium.places()['file.open']")
            return str(self.cdp("Page.captureScreenshot", clip={"x": x, "y": y, "width": width, "height": height, "scale": 1}))
        others = keys_in_the_menu()
        assert keys_in_the_menu() == others
        self.on_each_page("Object.defineProperty(navigator, 'platform', {value: 'MacIntel'})")
        assert keys_in_the_menu() != others
        self.user.picture(PICTURES / "keys-on-a-mac.png")

    def test_the_picture_comes_back_after_a_lost_context(self) -> None:
        user = self.paused()
        user.rest()
        before = user.browser.call("picture", {})
        user.run("""const canvas = document.getElementById('window'), losing = canvas.getContext('webgl2').getExtension('WEBGL_lose_context');
            canvas.addEventListener('webglcontextlost', () => setTimeout(() => losing.restoreContext(), 100));
            canvas.addEventListener('webglcontextrestored', () => done(true));
            losing.loseContext();""")
        user.rest()
        assert user.browser.call("picture", {}) == before

    def test_a_page_on_a_disk_makes_links_only_for_a_host(self) -> None:
        self.on_each_page("navigator.clipboard.writeText = async (text) => { window.copied = text; }")
        self.user.open(ONE_FILE)
        self.user.press("Escape")
        self.copy_link()
        self.says("This page is on your disk")
        assert self.user.get("window.copied") is None and "dialog.path" in self.user.get("raftarium.places()")
        self.user.press("Escape")
        self.user.get("document.documentElement.dataset.host = 'https://example.org/raft/'")
        self.copy_link()
        assert self.user.wait("window.copied").startswith("https://example.org/raft/#r=")

    def test_the_clipboard_is_written_within_the_event_and_the_message_follows_the_result(self) -> None:
        self.on_each_page("""document.execCommand = () => false;
            navigator.clipboard.writeText = () => new Promise((resolve, reject) => {
              window.writing = { during: window.event?.type, resolve, reject };
            })""")
        self.user.open(SERVER + "/index.html?play")
        self.user.press("Escape")
        for end, said in (("reject", "did not allow copying"), ("resolve", "is copied")):
            self.copy_link()
            assert self.user.get("writing.during") == "pointerup"
            assert "is copied" not in self.user.get("ask('description')")
            self.user.get(f"(writing.{end}(), true)")
            self.says(said)

    def test_an_old_browser_is_told_what_it_takes(self) -> None:
        self.on_each_page("delete Array.prototype.findLast")
        self.user.browser.call("navigate", {"url": SERVER + "/index.html?play"})
        self.user.wait("document.getElementById('word').textContent.includes('Chrome 97, Firefox 113 or Safari 16.4')")

    def test_a_puzzle_comes_back_with_its_moves(self) -> None:
        user = self.user
        user.open(SERVER + "/index.html?lesson=/usr/share/raftarium/puzzles/01-polite-voter.md")
        user.click("puzzle.move:1")
        digest = user.state()["digest"]
        user.browser.call("refresh", {})
        user.ready()
        assert user.state()["digest"] == digest
        user.wait("'puzzle.back' in raftarium.places()")
        user.press("F8")
        user.press("Enter")
        user.wait("!('puzzle.back' in raftarium.places())")
        user.browser.call("back", {})
        user.wait("'puzzle.back' in raftarium.places()")
        assert user.state()["digest"] == digest

    def test_a_slow_host_shows_a_picture_and_text_and_then_progress(self) -> None:
        self.addCleanup(RELEASED.set)
        self.user.browser.call("navigate", {"url": SERVER + "/slow/index.html?play"})
        self.user.wait("document.getElementById('loading').value > 0")
        assert 0 < self.user.get("document.getElementById('loading').position") < 0.5
        assert "leads. Switch it off." in self.user.get("document.body.innerText")
        assert self.user.get("[...document.querySelectorAll('#picture circle')].some((one) => one.getClientRects().length > 0)")
        self.user.picture(PICTURES / "slow-host.png")
        RELEASED.set()
        self.user.ready()

    def test_a_finger_scrolls_a_lesson_without_answering_and_a_long_press_opens_a_menu(self) -> None:
        user = self.user
        user.resize(1024, 420)
        self.addCleanup(user.resize, 1440, 844)
        user.open(SERVER + "/index.html?lesson=11")
        user.click("lesson.next")
        x, y, _, _ = user.get("raftarium.places()['lesson.next']")
        for _ in range(20):
            if "lesson.choice:1" not in user.get("raftarium.places()"):
                user.swipe((x, y - 80), (x, y - 180))
        x, y, _, high = user.wait("raftarium.places()['lesson.choice:1']", seconds=5)
        event = user.state()["event"]
        user.swipe((x + 60, y + high // 2), (x + 60, y + high // 2 - 60))
        assert user.get("raftarium.places()['lesson.choice:1'][1]") < y - 20
        assert user.state()["event"] == event
        user.touch("node:n1", milliseconds=900)
        user.wait("'node.crash' in raftarium.places()", seconds=10)

    def test_runs_from_before_a_reload_make_room(self) -> None:
        user = self.paused()
        user.get("(sessionStorage.clear(), true)")
        user.browser.call("refresh", {})
        user.ready()
        old = "raftarium.run." + user.get("history.state.place")
        user.open(SERVER + "/index.html?play")
        assert user.get("sessionStorage.getItem(arguments[0]) !== null", old)
        # The old run grows until the storage is full.
        user.run("""const [name] = arguments;
            sessionStorage.removeItem('raftarium.run.' + history.state.place);
            for (let more = 1 << 22; more > 0; more >>= 1) {
              try { sessionStorage.setItem(name, sessionStorage.getItem(name) + 'x'.repeat(more)); more <<= 1; } catch { /* full */ }
            }
            for (let i = 0; i < 20; ++i) raftarium.execute(`put k${i} ${Math.random()}`);
            done(true);""", old)
        user.wait("sessionStorage.getItem(arguments[0]) === null", old, seconds=20)


def cases(make: Any, place: str) -> dict[str, type]:
    name = f"{make.name.capitalize()}From{place.capitalize()}"
    address = ONE_FILE if place == "disk" else SERVER + "/index.html?play"
    return {name: type(name, (Cases, unittest.TestCase), {"make": staticmethod(make), "address": address, "place": place})}


globals().update({**cases(Chromium, "server"), **cases(Firefox, "disk")})
if os.environ.get("WEB_TEST_NIGHT"):
    globals().update({**cases(Chromium, "disk"), **cases(Firefox, "server")})

if __name__ == "__main__":
    unittest.main(verbosity=2)

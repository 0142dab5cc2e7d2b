#!/usr/bin/env python3
"""The pages of lessons and puzzles, and the program on a phone: pages_test.py PROGRAM PAGES PICTURES [TEST…].

Fingers, mouse and keys send real events. What the pages show is left in PICTURES.
"""

import gzip
import json
import os
import re
import tempfile
import unittest
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from browsers import Chromium, Firefox, User
from hosting import ONE_FILE, PAGES, PICTURES, SERVER, run_program

LESSON, PUZZLE = SERVER + "/lessons/01-first-election.html", SERVER + "/puzzles/01-polite-voter.html"
FIND = """const find = (text) => [...document.querySelectorAll('#page :is(button, a, label, summary)')].find((one) =>
    (one.getAttribute('aria-label') ?? one.textContent).includes(text) && one.getClientRects().length > 0);"""
# Where the element is, whether a press in its middle would reach it, and between which heights a finger scrolls it.
PLACE = FIND + """const one = find(arguments[0]), box = one?.getBoundingClientRect();
    if (!one) return done(null);
    const x = box.x + box.width / 2, y = box.y + box.height / 2;
    const list = one.closest('.scrolls')?.getBoundingClientRect();
    done({ x, y, least: Math.min(box.width, box.height), free: one.contains(document.elementFromPoint(x, y)),
      scrolls: list?.height ? [list.top + 4, list.bottom - 4] : [0.46 * innerHeight, 0.88 * innerHeight] });"""


class Visit(unittest.TestCase):
    """One browser, and a visitor who uses a finger, the mouse, or keys."""

    make: Any = Chromium
    user: User
    folder: Path
    way = "mouse"

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        cls.user = User(cls.make(folder.name))
        cls.addClassCleanup(cls.user.browser.quit)

    def cdp(self, command: str, **parameters: Any) -> Any:
        return self.user.browser.call("cdp", {"cmd": command, "params": parameters})

    def visit(self, address: str, way: str = "mouse", size: tuple[int, int] = (1440, 900)) -> None:
        """As somebody who has never been here."""
        self.way = way
        self.user.browser.call("navigate", {"url": SERVER + "/previews/start.png"})
        self.user.get("(sessionStorage.clear(), localStorage.clear(), true)")
        if self.make is Chromium:
            self.cdp("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1], deviceScaleFactor=1, mobile=way == "touch")
            self.cdp("Emulation.setTouchEmulationEnabled", enabled=way == "touch")
        else:
            self.user.resize(*size)
        self.user.open(address)
        self.assertEqual(self.user.get("[innerWidth, innerHeight]"), list(size))

    def show(self, name: str) -> None:
        width, height = self.user.get("[innerWidth, innerHeight]")
        self.assertLessEqual(self.user.get("document.documentElement.scrollWidth"), width)
        self.user.picture(PICTURES / f"{name}-{self.make.name}-{self.way}-{width}x{height}.png")

    def sees(self, selector: str, text: str) -> None:
        self.user.wait("document.querySelector(arguments[0])?.innerText.includes(arguments[1])", selector, text, seconds=20)

    def scroll(self, by: float, top: float, bottom: float) -> None:
        width = self.user.get("innerWidth")
        # Firefox sends a driver's finger to the page, but does not scroll for it.
        if self.way == "touch" and self.make is Chromium:
            by = max(top - bottom, min(by, bottom - top))
            begin = bottom if by > 0 else top
            self.user.swipe((width / 2, begin), (width / 2, begin - by))
        else:
            self.user.act({"type": "wheel", "id": "wheel", "actions": [
                {"type": "scroll", "x": width // 4, "y": round((top + bottom) / 2), "deltaX": 0, "deltaY": round(by), "duration": 0}]})
            self.user.rest()

    def use(self, text: str) -> None:
        """Reaches the button, link or option with this text, and presses it."""
        if self.way == "keys":
            return self.use_by_keys(text)
        for _ in range(40):
            place = self.user.run(PLACE, text)
            self.assertIsNotNone(place, text)
            if place["free"]:
                self.assertGreaterEqual(place["least"], 44 if self.way == "touch" else 24, text)
                return self.user.press_at((place["x"], place["y"]), self.way)
            self.scroll(place["y"] - sum(place["scrolls"]) / 2, *place["scrolls"])
        self.fail(f"{text} cannot be reached")

    def use_by_keys(self, text: str) -> None:
        focus = FIND + """const one = find(arguments[0]), now = document.activeElement;
            done(one.contains(now) ? now.type ?? 'link' : now.type === 'radio' && one.parentElement.contains(now) ? 'group'
              : now.compareDocumentPosition(one) & Node.DOCUMENT_POSITION_FOLLOWING ? 'later' : 'earlier');"""
        for _ in range(40):
            found = self.user.run(focus, text)
            self.user.press({"later": "Tab", "earlier": "Shift+Tab", "group": "ArrowDown", "radio": " "}.get(found, "Enter"))
            if found not in ("later", "earlier", "group"):
                return
        self.fail(f"{text} cannot be reached by keys")


class InChromium(Visit):
    def play_lesson(self, *how: Any) -> None:
        self.visit(LESSON, *how)
        self.sees("#sentence", "n2 leads term 1.")
        self.show("lesson-opening")
        self.use("Crash n2")
        self.sees("#sentence", "leads term 2. n2 is down.")
        self.use("All five time out")
        self.sees("#why-0", "Each has drawn")
        self.sees("#why-0", "The right answer: Only n3 times out")
        self.sees(".mistaken", "All five")
        self.show("lesson-wrong")
        self.use("Only n3 times out")
        self.sees("#why-0", "Right.")
        self.use("BTwo")
        self.use("Deliver n2's message to n3")
        self.sees("#why-1", "with the button below")
        self.show("lesson-task")
        self.use("Deliver n5's message to n3")
        self.sees("#why-1", "Right.")
        self.assertEqual(self.user.state()["nodes"][2]["role"], "leader")
        self.use("n1 wins term 2")
        self.sees("#why-2", "Right.")
        self.show("lesson-answered")
        self.assertEqual(self.user.get("document.querySelectorAll(':checked').length"), 3)
        self.use("Next lesson")
        self.sees("h1", "Two at once")
        self.user.open(SERVER + "/lessons/index.html")
        self.assertEqual(self.user.get("[...document.querySelectorAll('.finished')].map((card) => card.dataset.name)"), ["01-first-election"])

    def play_puzzle(self, *how: Any) -> None:
        self.visit(PUZZLE, *how)
        self.show("puzzle")
        self.use("n2 starts an election")
        self.sees("#news", "can no longer be reached")
        self.use("Undo")
        self.use("Hint")
        self.sees("#news", "votes")
        for made, move in enumerate(("n3 starts an election", "n3 to n2: asks for a vote", "n2 to n3: granted"), 1):
            self.use(move)
            self.sees("#score", f"{made} move")
        self.sees("#result", "Done")
        self.show("puzzle-solved")
        self.use("Next puzzle")
        self.sees("h1", "A brand-new machine")

    def test_lesson_and_puzzle_are_played_to_their_ends(self) -> None:
        for how in (("touch", (390, 664)), ("touch", (390, 844)), ("touch", (820, 1180)), ("mouse", (1440, 900)), ("keys", (1440, 900))):
            with self.subTest(how):
                self.play_lesson(*how)
                self.play_puzzle(*how)

    def test_practice_judges_plays_and_remembers(self) -> None:
        for how in (("touch", (390, 664)), ("keys", (1440, 900))):
            with self.subTest(how):
                self.visit(SERVER + "/puzzles/index.html", *how)
                self.show("puzzles")
                self.use("Practice")
                self.sees("#task", "Choose a level")
                self.use("Up to five nodes")
                self.sees("#task", "Which nodes can win")
                self.show("practice")
                self.use("Bn")
                self.sees("#score", "of 1 right")
                self.show("practice-answered")
                self.use("Show the run")
                self.sees("#caption", "votes")
                self.show("practice-run")
                self.use("Next problem")
                self.sees("#task", "What becomes of the entry")
                self.user.browser.call("refresh", {})
                self.sees("#score", "of 1 right")

    def test_the_first_minute_on_a_phone(self) -> None:
        self.visit(SERVER + "/index.html?play", "touch", (390, 664))
        self.show("start")
        # The first sentence goes away by itself, and a busy machine may look too late.
        self.user.get("""(window.shown = [], new MutationObserver(() => shown.push(document.getElementById('words').innerText))
            .observe(document.getElementById('words'), {subtree: true, childList: true, characterData: true}), true)""")
        self.use("Crash n2")
        self.user.wait("shown.some((text) => text.includes('n2 is down. Nobody leads.'))", seconds=20)
        # Time runs before the tap, and its moment decides who wins.
        leader = self.user.wait("raftarium.state().nodes.find((node) => node.role === 'leader' && node.id !== 2)")
        self.sees("#words", f"n2 fell silent, and a majority elected n{leader['id']}.")
        self.show("start-next-leader")
        self.use(f"n{leader['id']}, leads, term {leader['term']}")
        self.assertEqual(self.user.get("document.activeElement.id"), "sheet-name")
        self.show("start-sheet")
        self.use("Write a value here")
        self.use("Logs")
        self.sees("#words", "x=1 is committed.")
        self.show("start-logs")
        self.use("Cluster")
        self.user.swipe((10, 250), (380, 250))
        self.sees("#words", "Restore all links")
        self.use("Pause")
        self.show("start-cut")
        digest = self.user.state()["digest"]
        self.assertEqual(json.loads(run_program("replay", self.user.get("raftarium.link()"), "--state"))["digest"], digest)
        self.user.browser.call("refresh", {})
        self.user.ready()
        self.assertEqual(self.user.state()["digest"], digest)


class InFirefox(InChromium):
    make = Firefox


class Pages(Visit):
    def test_scrolling_over_options_answers_nothing_and_a_reload_keeps_answers(self) -> None:
        self.visit(LESSON, "touch", (390, 664))
        self.user.get("(document.querySelector('[name=q0]').scrollIntoView({block: 'end'}), true)")
        place, before = self.user.run(PLACE, "All five time"), self.user.get("scrollY")
        self.user.swipe((place["x"], place["y"]), (place["x"], place["y"] - 150))
        self.assertGreater(self.user.get("scrollY"), before)
        self.assertEqual(self.user.get("document.querySelectorAll(':checked').length"), 0)
        self.use("Only n3 times out")
        self.sees("#why-0", "Right.")
        self.user.browser.call("refresh", {})
        self.sees("#why-0", "Right.")
        self.user.open(SERVER + "/index.html?play")
        self.use("Go on with lesson 1, step")
        self.user.wait("location.pathname.includes('first-election') && scrollY > 500")

    def test_a_newcomer_breaks_each_stage_and_finds_the_ways_on(self) -> None:
        for how in (("touch", (390, 664)), ("mouse", (1440, 900))):
            self.visit(PUZZLE, *how)
            self.user.browser.call("navigate", {"url": SERVER + "/"})
            self.user.wait("location.pathname.includes('what-raft-is-for') && document.querySelector('.live') !== null")
            for stage, (button, effect) in enumerate((("Write x=1", "hears “done”"), ("Crash n1", ""), ("Read x", "client waits"),
                                                      ("Cut the network", "No majority"),
                                                      ("Restore all links", ""), ("Crash n2", ""), ("Write x=4", "hears “done”"))):
                self.use(button)
                self.user.wait("document.getElementById('share').value === '1000'")
                self.user.wait("document.getElementById('picture').textContent.includes(arguments[0])", effect, seconds=20)
                self.show(f"front-door-{stage}")
            self.assertEqual([node["kv"] for node in self.user.state()["nodes"] if node["status"] == "up"], [{"x": "4"}] * 2)
            for way in ("Next lesson: First election", "Puzzles", "Download the program"):
                self.sees("footer", way)
            self.use("Play freely")
            self.user.wait("location.pathname === '/index.html'")
            self.user.open(SERVER + "/index.html")
            self.assertEqual(self.user.get("location.pathname"), "/index.html")

    def test_nothing_after_an_open_question_can_be_read_unless_it_is_skipped(self) -> None:
        self.visit(LESSON)
        self.sees("article", "Skip the question")
        for later in ("How many are enough?", "Next lesson"):
            self.assertNotIn(later, self.user.get("document.body.innerText"))
        self.use("Skip the question")
        self.sees("article", "How many are enough?")
        self.visit(LESSON + "#step-5")
        self.sees("article", "How many are enough?")

    def test_on_a_phone_nothing_overlaps_leaves_the_screen_or_is_out_of_reach(self) -> None:
        self.cdp("Emulation.setEmulatedMedia", features=[{"name": "prefers-reduced-motion", "value": "reduce"}])
        self.addCleanup(self.cdp, "Emulation.setEmulatedMedia", features=[])
        patterns = ["lessons/0[06]*.html", "lessons/1[06]*.html", "puzzles/01*.html"]
        if os.environ.get("WEB_TEST_NIGHT"):
            patterns = ["**/lessons/[0-9]*.html", "**/puzzles/[0-9]*.html"]
        pages = sorted(page.relative_to(PAGES / "site").as_posix() for pattern in patterns for page in (PAGES / "site").glob(pattern))
        self.assertGreaterEqual(len(pages), 5)
        script = Path(__file__).with_name("layout.js").read_text(encoding="utf-8")
        for page in [*pages, "index.html?play"]:
            with self.subTest(page):
                self.visit(f"{SERVER}/{page}", "touch", (390, 664))
                self.assertEqual(self.user.run(script), [])

    def test_a_screen_reader_gets_the_lesson(self) -> None:
        self.visit(LESSON + "#step-4")
        self.user.get("(scrollTo(0, 0), true)")
        self.sees("#sentence", "n2 leads term 1.")
        tree = [(node["role"]["value"], node["name"]["value"]) for node in self.cdp("Accessibility.getFullAXTree")["nodes"] if not node["ignored"]]
        for node in (("heading", "How many are enough?"), ("group", "How many answers must arrive before n3 leads?"),
                     ("radio", "Two"), ("button", "Crash n2"), ("button", "Play this part again"), ("slider", "Time"),
                     ("StaticText", "n2 leads term 1."), ("StaticText", "election timeout")):
            self.assertIn(node, tree)
        self.assertEqual(self.user.get("document.getElementById('said').textContent"), "")
        self.use("Crash n2")
        self.user.wait("document.querySelector('#said[role=status]').textContent.includes('leads term 2')")

    def test_axe_finds_no_serious_fault(self) -> None:
        axe = PAGES / "axe/package/axe.min.js"
        for scheme, way, size in (("light", "mouse", (1440, 900)), ("dark", "touch", (390, 664))):
            self.cdp("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
            self.addCleanup(self.cdp, "Emulation.setEmulatedMedia", features=[])
            for page in (LESSON, PUZZLE, SERVER + "/zh/lessons/13-stale-read.html", SERVER + "/lessons/index.html", SERVER + "/index.html?play"):
                self.visit(page, way, size)
                self.cdp("Runtime.evaluate", expression=axe.read_text(encoding="utf-8"))
                found = self.user.run("""axe.run().then((result) => done(result.violations.filter((one) => /serious|critical/.test(one.impact))
                    .map((one) => [one.id, one.nodes[0].html.slice(0, 200)])))""")
                self.assertEqual(found, [], f"{page} {scheme}")

    def test_without_scripts_text_and_still_pictures_remain(self) -> None:
        self.visit(LESSON, "touch", (390, 664))
        self.cdp("Emulation.setScriptExecutionDisabled", value=True)
        self.addCleanup(self.cdp, "Emulation.setScriptExecutionDisabled", value=False)
        self.user.browser.call("navigate", {"url": SERVER + "/lessons/07-heal.html"})
        self.show("lesson-without-scripts")
        self.assertTrue(self.user.get("typeof raftarium === 'undefined'"))
        heights = self.user.get("[...document.querySelectorAll('article > section')].map((one) => one.querySelector('figure').offsetHeight)")
        self.assertGreater(min(heights), 100)
        self.assertIn("The answer", self.user.get("document.body.innerText"))

    def test_a_moment_opens_in_the_program(self) -> None:
        self.visit(LESSON)
        self.use("Crash n2")
        self.sees("#sentence", "leads term 2")
        digest = self.user.state()["digest"]
        self.use("Open this moment")
        self.user.wait("document.documentElement.classList.contains('window')")
        self.user.ready()
        self.assertEqual(self.user.state()["digest"], digest)

    def test_a_lessons_end_opens_step_at_its_event(self) -> None:
        self.visit(f"{SERVER}/lessons/34-lab-messages-to-oneself.html")
        while self.user.get("document.querySelector('.veiled') !== null"):
            self.use("Skip")
        self.use("Look inside")
        self.user.wait("document.documentElement.classList.contains('window')")
        self.user.ready()
        self.user.wait("'stops.more' in raftarium.places()")
        self.show("inside")
        event = json.loads(run_program("explain", "lessons/34-lab-messages-to-oneself.md", "--json"))["event"]
        self.assertEqual(self.user.state()["event"], event)

    def test_a_phone_shows_the_sentence_of_a_link(self) -> None:
        recording = str(self.folder / "demo.raftrec")
        run_program("run", "assets/demo.scenario", "--record", recording)
        link = run_program("link", recording, "--at", "tick:30", "--page", SERVER + "/", "--say", "Look at <b>n3</b>").strip()
        self.visit(link, "touch", (390, 664))
        self.sees("#note", "Look at <b>n3</b>")
        self.assertEqual(self.user.state()["tick"], 30)

    def test_an_authors_lesson_is_one_file(self) -> None:
        source, page = self.folder / "mine.md", self.folder / "mine.html"
        source.write_text(Path("lessons/02-split-vote.md").read_text(encoding="utf-8").replace("title: ", "title: <My> "), encoding="utf-8")
        run_program("export", str(source), "--article", str(page))
        self.visit(page.as_uri())
        self.assertEqual(self.user.get("document.title"), "<My> Two at once")
        while not self.user.get("document.querySelector('.slider').offsetHeight"):
            self.use("Skip the question")
        chosen = "document.querySelector('.slider p.chosen').innerText"
        before = self.user.get(chosen)
        self.user.get("(document.querySelector('.slider input').focus(), true)")
        self.user.press("Home")
        self.assertNotEqual(self.user.get(chosen), before)
        self.assertEqual(self.user.get("performance.getEntriesByType('resource').length"), 0)
        self.use("Open this moment")
        self.user.wait("document.documentElement.classList.contains('window')")

    def test_the_single_file_has_all_pages(self) -> None:
        self.visit(ONE_FILE + "?lesson=1", "touch", (390, 664))
        self.sees("h1", "First election")
        self.use("中文")
        self.sees("h1", "第一次选举")
        self.use("谜题")
        self.user.wait("document.querySelectorAll('.card').length > 30")

    def test_the_list_searches_and_keeps_progress_in_a_file(self) -> None:
        self.visit(SERVER + "/lessons/03-one-write.html#step-3")
        self.user.wait("localStorage.getItem('raftarium.learning')")
        self.user.open(SERVER + "/lessons/index.html")
        self.sees("#go-on", "Go on with lesson 3")
        self.show("list")
        self.sees(".keeping", "Safari deletes it after seven days")
        self.use("Save it as a file")
        saved = self.folder / "raftarium-progress.jsonl"
        for _ in range(200):
            if not saved.exists():
                self.user.rest()
        self.visit(SERVER + "/lessons/index.html")
        self.sees("#go-on", "Begin with lesson 0")
        self.user.choose_file(str(Path("LICENSE").resolve()))
        self.sees("#kept", "not a file with progress")
        self.user.choose_file(str(saved))
        self.sees("#go-on", "Go on with lesson 3")
        self.user.get("(document.getElementById('search').focus(), true)")
        self.user.type("loses patience")
        found = self.user.get("[...document.querySelectorAll('.card:not([hidden])')].map((card) => card.dataset.name)")
        self.assertTrue("01-first-election" in found and len(found) < 20, found)
        self.user.press("Escape")
        self.assertEqual(self.user.get("document.querySelectorAll('.card[hidden]').length"), 0)

    def test_a_lesson_does_not_load_the_window(self) -> None:
        self.visit(LESSON)
        paths = self.user.get("[location.pathname, ...performance.getEntriesByType('resource').map((entry) => new URL(entry.name).pathname)]")
        self.assertLessEqual(sum(len(gzip.compress((PAGES / "site" / path[1:]).read_bytes(), 6)) for path in paths), 1_400_000, paths)

    def test_the_lessons_program_keeps_its_chinese(self) -> None:
        self.visit(SERVER + "/zh/lessons/01-first-election.html")
        names = [node["name"]["value"] for node in self.cdp("Accessibility.getFullAXTree")["nodes"] if not node["ignored"]]
        self.assertIn("重播这一段", names)
        self.assertNotIn("Play this part again", names)

    def test_a_lessons_address_still_leads_to_any_other_page(self) -> None:
        self.visit(LESSON)
        self.user.browser.call("navigate", {"url": LESSON + "?page=puzzles/1"})
        self.user.wait("location.pathname === '/index.html' && document.querySelector('.live #page.puzzle') !== null")

    def test_each_lesson_and_puzzle_has_its_pages_and_no_link_is_dead(self) -> None:
        site = PAGES / "site"
        sources = [path for folder in ("lessons", "puzzles") for path in Path(folder).glob("[0-9]*.md")]
        self.assertGreater(len(sources), 70)
        for page in [site / language / source.with_suffix(".html") for source in sources for language in ("", "zh")] + list(site.rglob("index.html")):
            html = page.read_text(encoding="utf-8")
            links = re.findall(r'<a href="([^"]+)"', html) + re.findall(r'"og:image" content="([^"]+)"', html)
            self.assertRegex(html, "<title>.+</title>")
            for link in map(urlsplit, links):
                self.assertTrue(link.scheme or not link.path or (page.parent / link.path).is_file(), f"{page}: {link.path}")


if __name__ == "__main__":
    unittest.main(verbosity=2)

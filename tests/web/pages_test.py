#!/usr/bin/env python3
"""The pages of lessons and puzzles, and the program on a phone: pages_test.py PROGRAM PAGES PICTURES [TEST…].

Fingers, mouse and keys send real events. What the pages show is left in PICTURES.
"""

import gzip
import json
import os
import re
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from browsers import Chromium, Firefox, User
from hosting import ASKED, ONE_FILE, PAGES, PICTURES, SERVER, run_program
from listener import Listener

LESSON, PUZZLE = SERVER + "/lessons/01-first-election.html", SERVER + "/puzzles/01-polite-voter.html"
# It has no beats, so its page scrolls. Its second and fifth step have questions.
SCROLLING = "11-what-the-disk-keeps"
SCROLLING_LESSON = f"{SERVER}/lessons/{SCROLLING}.html"
# Goes through the beats until the expression is true. It skips each question, and does each task.
TURN = """const ways = ['#turn .primary', '.playing .skip button', '.playing [data-act^="do "]'].map((one) => one + ':not([aria-disabled])');
    const turn = () => {
      if (%s) return done(true);
      const way = ways.map((one) => document.querySelector(one)).find(Boolean);
      way?.click();
      way ? requestAnimationFrame(() => requestAnimationFrame(turn)) : done(false);
    };
    turn();"""
FIND = """const find = (text) => [...document.querySelectorAll('#page :is(button, a, summary)')].find((one) =>
    (one.getAttribute('aria-label') ?? one.textContent).includes(text) && one.getClientRects().length > 0);"""
# Where the element is, whether a press in its middle would reach it, and between which heights a finger scrolls it.
PLACE = FIND + """const one = find(arguments[0]), box = one?.getBoundingClientRect();
    if (!one) return done(null);
    const x = box.x + box.width / 2, y = box.y + box.height / 2;
    const list = one.closest('.scrolls')?.getBoundingClientRect();
    done({ x, y, least: Math.min(box.width, box.height), free: one.contains(document.elementFromPoint(x, y)),
      scrolls: list?.height ? [list.top + 4, list.bottom - 4] : [0.46 * innerHeight, 0.88 * innerHeight] });"""

# The leader of lesson 1's opening.
FIRST = re.findall(r"^crash (n\d)", Path("lessons/01-first-election.md").read_text(encoding="utf-8"), re.MULTILINE)[0]
CHOSEN = "document.querySelectorAll('[aria-pressed=true]').length"


def right_options(lesson: str) -> list[int]:
    """The place of the right option in each question of the lesson's file."""
    blocks = re.findall(r"```predict\n(.*?)```", Path(f"lessons/{lesson}.md").read_text(encoding="utf-8"), re.DOTALL)
    return [re.findall(r"^- \[(.)\]", block, re.MULTILINE).index("x") for block in blocks]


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
            if (one.contains(now)) return done('Enter');
            done(now.compareDocumentPosition(one) & Node.DOCUMENT_POSITION_FOLLOWING ? 'Tab' : 'Shift+Tab');"""
        for _ in range(40):
            key = self.user.run(focus, text)
            self.user.press(key)
            if key == "Enter":
                return
        self.fail(f"{text} cannot be reached by keys")

    def option(self, question: int, right: bool = True, lesson: str = "01-first-election") -> str:
        """The letter and the words of the right option, or of a wrong one."""
        place = right_options(lesson)[question]
        act = f"answer {question} {place if right else int(place == 0)}"
        return str(self.user.get("document.querySelector(`[data-act='${arguments[0]}']`).textContent", act))

    def is_in_sight(self, selector: str) -> bool:
        """Whether all of it is on the screen, with nothing in front."""
        return bool(self.user.run("""const one = document.querySelector(arguments[0]), box = one.getBoundingClientRect();
            done([box.top + 3, box.bottom - 3].every((y) => one.contains(document.elementFromPoint(box.left + box.width / 2, y))));""", selector))

    def reduce_motion(self) -> None:
        self.cdp("Emulation.setEmulatedMedia", features=[{"name": "prefers-reduced-motion", "value": "reduce"}])
        self.addCleanup(self.cdp, "Emulation.setEmulatedMedia", features=[])

    def read_on_to(self, text: str) -> None:
        """Turns the beats until a button or a link with this text is there."""
        self.assertTrue(self.user.run(FIND + TURN % "find(arguments[0])", text), text)
        # An earlier press on the same place would be a double tap.
        time.sleep(0.3)

    def skip_questions(self) -> None:
        if self.user.get("document.querySelector('.turns') !== null"):
            self.read_on_to("Next lesson")
        while self.user.get("document.querySelector('.veiled') !== null"):
            self.use("Skip")

    def loaded_bytes(self) -> int:
        paths = self.user.get("[location.pathname, ...performance.getEntriesByType('resource').map((entry) => new URL(entry.name).pathname)]")
        return sum(len(gzip.compress((PAGES / "site" / path[1:]).read_bytes(), 6)) for path in paths)


class InChromium(Visit):
    def play_lesson(self, *how: Any) -> None:
        self.visit(LESSON, *how)
        self.sees("#sentence", f"{FIRST} leads term 1.")
        self.show("lesson-opening")
        self.use(f"Crash {FIRST}")
        self.sees("#sentence", f"leads term 2. {FIRST} is down.")
        self.use("Next")
        self.read_on_to(self.option(0))
        self.use(self.option(0, right=False))
        self.sees("#why-0", "Not quite. Try again.")
        self.show("lesson-wrong")
        self.use(self.option(0))
        self.sees("#why-0", "Right.")
        self.read_on_to(self.option(1))
        self.use(self.option(1))
        self.read_on_to("Deliver the answer of n2 to n3")
        self.use("Deliver the answer of n2 to n3")
        self.show("lesson-task")
        self.use("Deliver the answer of n5 to n3")
        self.user.wait("raftarium.state().nodes[2].role === 'leader'")
        self.read_on_to(self.option(2))
        self.use(self.option(2))
        self.sees("#why-2", "Right.")
        self.show("lesson-answered")
        self.assertEqual(self.user.get(CHOSEN), 3)
        self.read_on_to("Next lesson")
        self.use("Next lesson")
        self.sees("h1", "Two at once")
        self.user.open(SERVER + "/lessons/index.html")
        self.assertEqual(self.user.get("[...document.querySelectorAll('.finished')].map((card) => card.dataset.name)"), ["01-first-election"])

    def play_puzzle(self, *how: Any) -> None:
        self.visit(PUZZLE, *how)
        self.show("puzzle")
        self.use("Tell n2 to start an election")
        self.sees("#news", "can no longer be reached")
        self.use("Undo")
        self.use("Hint")
        self.sees("#news", "votes")
        for made, move in enumerate(("Tell n3 to start an election", "n3 to n2: asks for a vote", "n2 to n3: granted"), 1):
            # The next move may stand where the last one stood. Without time to read it, the two presses are a double click.
            time.sleep(0.3)
            self.use(move)
            self.sees("#score", f"{made} move")
        self.sees("#result", "Done")
        self.assertTrue(self.is_in_sight(".foot .next"))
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
                self.assertTrue(self.is_in_sight(".bar a[data-page='lessons/index']"))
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
        self.user.wait("shown.some((text) => text.includes('Nobody leads'))", seconds=20)
        # Time runs before the tap, and its moment decides who wins.
        leader = self.user.wait("raftarium.state().nodes.find((node) => node.role === 'leader' && node.id !== 2)")
        self.sees("#words", f"n{leader['id']} leads, and n2 is down")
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
        self.visit(SCROLLING_LESSON, "touch", (390, 664))
        self.user.get("(document.querySelector('.answer').scrollIntoView({block: 'end'}), true)")
        place, before = self.user.run(PLACE, "A" + self.user.get("document.querySelector('.answer span').textContent")), self.user.get("scrollY")
        self.user.swipe((place["x"], place["y"]), (place["x"], place["y"] - 150))
        self.assertGreater(self.user.get("scrollY"), before)
        self.assertEqual(self.user.get(CHOSEN), 0)
        self.use(self.option(0, lesson=SCROLLING))
        self.sees("#why-0", "Right.")
        self.user.browser.call("refresh", {})
        self.sees("#why-0", "Right.")
        # Another tab has only the stored progress.
        self.user.browser.call("navigate", {"url": SERVER + "/previews/start.png"})
        self.user.get("(sessionStorage.clear(), true)")
        self.user.open(SCROLLING_LESSON)
        self.sees("#why-0", "Right.")
        self.user.open(SERVER + "/index.html?play")
        self.use("Go on with lesson 11, step")
        self.user.wait("location.pathname.includes('what-the-disk-keeps') && scrollY > 500")

    def test_a_phone_turns_the_beats_and_comes_back_to_one(self) -> None:
        self.reduce_motion()
        self.visit(SERVER + "/lessons/00-what-raft-is-for.html", "touch", (390, 664))
        self.assertTrue(self.is_in_sight("#turn .primary"))
        self.show("beat")
        place, now = self.user.run(PLACE, "Next"), time.time()
        for count, stamp in ((1, now), (2, now + 0.1)):
            for kind in ("mousePressed", "mouseReleased"):
                self.cdp("Input.dispatchMouseEvent", type=kind, x=place["x"], y=place["y"], button="left", clickCount=count, timestamp=stamp)
            self.user.rest()
        self.sees("article", "look only at n1")
        self.assertNotIn("Each circle", self.user.get("document.body.innerText"))
        self.user.browser.call("refresh", {})
        self.sees("article", "look only at n1")

    def test_a_small_phone_and_one_on_its_side_cover_no_button_of_a_beat(self) -> None:
        covered = """[...document.querySelectorAll('#turn button, #time button')].filter((one) => {
            const box = one.getBoundingClientRect();
            return [box.left + 3, box.right - 3].some((x) => !one.contains(document.elementFromPoint(x, box.top + box.height / 2)));
          }).map((one) => one.textContent)"""
        for size in ((740, 360), (320, 568)):
            self.visit(SERVER + "/lessons/03-one-write.html#step-5", "touch", size)
            self.sees(".playing", "lastApplied")
            self.assertEqual(self.user.get(covered), [], size)

    def test_a_phone_shows_the_reply_to_a_wrong_answer_and_the_way_on(self) -> None:
        self.reduce_motion()
        self.visit(SERVER + "/lessons/08-walking-back.html", "touch", (390, 664))
        self.assertTrue(self.user.run(TURN % "document.querySelector('.playing .values')"))
        self.assertRegex(self.user.get("document.querySelector('.playing .values').innerText"), r"next\s+7\s+7\s+6\s+6\s+match\s+6\s+6\s+0\s+0")
        wrong = self.option(0, False, "08-walking-back")
        self.read_on_to(wrong)
        self.use(wrong)
        self.sees(".playing .why", "Not quite")
        self.assertTrue(self.is_in_sight(".playing .why"))
        self.assertEqual(self.user.get("document.querySelector('.mistaken').textContent"), wrong)
        self.read_on_to("Next lesson")
        self.assertTrue(self.is_in_sight("footer .next"))
        self.visit(SERVER + "/lessons/03-one-write.html#step-5", "touch", (390, 664))
        self.sees(".playing .values", "applied")

    def open_without_its_program(self, address: str) -> None:
        self.visit(SERVER + "/lessons/index.html")
        self.cdp("Network.enable")
        self.cdp("Network.setBlockedURLs", urls=["*.wasm"])
        self.addCleanup(self.cdp, "Network.setBlockedURLs", urls=[])
        self.user.browser.call("navigate", {"url": address})

    def test_a_cut_network_says_what_to_do(self) -> None:
        self.open_without_its_program(LESSON)
        self.sees("body", "Check your network, then reload this page.")

    def test_scrolling_to_the_end_before_the_program_has_come_finishes_nothing(self) -> None:
        self.visit(SERVER + "/lessons/index.html")
        # The program arrives only when the test lets it.
        held = self.cdp("Page.addScriptToEvaluateOnNewDocument", source="""
            const real = fetch, gate = new Promise((open) => { window.letProgramCome = open; });
            window.fetch = async (...all) => { if (String(all[0]).endsWith('.wasm')) await gate; return real(...all); };""")
        self.addCleanup(self.cdp, "Page.removeScriptToEvaluateOnNewDocument", identifier=held["identifier"])
        self.user.browser.call("navigate", {"url": SCROLLING_LESSON})
        self.user.run("scrollTo(0, document.body.scrollHeight); requestAnimationFrame(() => requestAnimationFrame(() => done(true)));")
        self.user.get("(letProgramCome(), true)")
        self.user.wait("document.querySelector('.live') !== null", seconds=20)
        self.user.rest()
        self.user.browser.call("navigate", {"url": SERVER + "/lessons/index.html"})
        self.user.wait("!document.getElementById('go-on').hidden")
        self.assertEqual(self.user.get("document.querySelectorAll('.card.finished').length"), 0)

    def test_the_site_remembers_chinese(self) -> None:
        self.visit(LESSON)
        self.use("中文")
        self.sees("h1", "第一次选举")
        self.user.browser.call("navigate", {"url": SERVER + "/"})
        self.user.wait("document.querySelector('.live') !== null && document.documentElement.lang.startsWith('zh')", seconds=20)

    def test_a_double_click_makes_one_move(self) -> None:
        for seconds_between, score in ((0.1, "2 moves"), (0.4, "3 moves")):
            self.visit(PUZZLE, "mouse", (390, 844))
            self.use("Tell n3 to start an election")
            place, now = self.user.run(PLACE, "n3 to n2: asks for a vote"), time.time()
            for count, stamp in ((1, now), (2, now + seconds_between)):
                for kind in ("mousePressed", "mouseReleased"):
                    self.cdp("Input.dispatchMouseEvent", type=kind, x=place["x"], y=place["y"], button="left", clickCount=count, timestamp=stamp)
                self.user.rest()
            self.sees("#score", score)

    def test_a_newcomer_breaks_each_stage_and_finds_the_ways_on(self) -> None:
        for how in (("touch", (390, 664)), ("mouse", (1440, 900))):
            self.visit(PUZZLE, *how)
            self.user.browser.call("navigate", {"url": SERVER + "/"})
            self.user.wait("location.pathname.includes('what-raft-is-for') && document.querySelector('.live') !== null")
            for stage, (button, effect) in enumerate((("Write x=1", "done"), ("Crash n1", "client waits"),
                                                      ("Cut off n1", "n3"), ("Restore all links", "x=3"), ("Crash n2", ""),
                                                      ("Write x=4", "done"))):
                self.read_on_to(button)
                self.use(button)
                self.user.wait("document.getElementById('share').value === '1000'")
                self.user.wait("document.getElementById('picture').textContent.includes(arguments[0])", effect, seconds=20)
                self.show(f"front-door-{stage}")
            self.assertEqual([node["kv"] for node in self.user.state()["nodes"] if node["status"] == "up"], [{"x": "4"}] * 2)
            self.read_on_to("Next lesson")
            for way in ("Next lesson: First election", "Puzzles", "Download the program"):
                self.sees("footer", way)
            self.use("Try it")
            self.user.wait("location.pathname === '/index.html'")
            self.user.open(SERVER + "/index.html")
            self.assertEqual(self.user.get("location.pathname"), "/index.html")

    def test_nothing_after_an_open_question_can_be_read_unless_it_is_skipped(self) -> None:
        self.visit(SCROLLING_LESSON)
        self.sees("article", "Skip the question")
        heading = self.user.get("document.querySelector('#step-4 h2').textContent")
        for later in (heading, "Next lesson"):
            self.assertNotIn(later, self.user.get("document.body.innerText"))
        self.use("Skip the question")
        self.sees("article", heading)
        self.assertEqual(self.user.get("document.activeElement.id"), "step-3", "a screen reader goes on there")
        self.visit(SCROLLING_LESSON + "#step-5")
        self.sees("article", heading)

    def test_on_a_phone_nothing_overlaps_leaves_the_screen_or_is_out_of_reach(self) -> None:
        self.reduce_motion()
        patterns = ["lessons/0[016]*.html", "lessons/1[06]*.html", "puzzles/01*.html"]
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
        def expect_in_tree(*nodes: tuple[str, str]) -> None:
            tree = [(node["role"]["value"], node["name"]["value"]) for node in self.cdp("Accessibility.getFullAXTree")["nodes"] if not node["ignored"]]
            for node in nodes:
                self.assertIn(node, tree)

        self.visit(LESSON + "#step-4")
        self.sees("article", "We hold the four answers")
        expect_in_tree(("heading", self.user.get("document.querySelector('#step-4 h2').textContent")), ("button", self.option(1)[1:]),
                       ("group", self.user.get("document.querySelector('#step-4 legend').textContent")), ("list", "What the picture shows"))
        self.visit(LESSON)
        self.sees("#sentence", f"{FIRST} leads term 1.")
        expect_in_tree(("button", f"Crash {FIRST}"), ("button", "Play this part again"), ("slider", "Time"), ("StaticText", f"{FIRST} leads term 1."))
        self.assertEqual(self.user.get("document.getElementById('said').textContent"), "")
        self.use(f"Crash {FIRST}")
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
        self.use(f"Crash {FIRST}")
        self.sees("#sentence", "leads term 2")
        digest = self.user.state()["digest"]
        self.use("Open this moment")
        self.user.wait("document.documentElement.classList.contains('window')")
        self.user.ready()
        self.assertEqual(self.user.state()["digest"], digest)

    def test_a_lessons_end_opens_step_at_its_event(self) -> None:
        self.visit(f"{SERVER}/lessons/34-lab-messages-to-oneself.html")
        self.skip_questions()
        self.use("Look inside")
        self.use("Open this event in Step")
        self.user.wait("document.documentElement.classList.contains('window')")
        self.user.ready()
        self.user.wait("'step.tab:Decision' in raftarium.places()")
        self.show("inside")
        account = json.loads(run_program("explain", "lessons/34-lab-messages-to-oneself.md", "--json"))
        self.assertEqual(self.user.state()["event"], account["event"])
        task = Path("lessons/34-lab-messages-to-oneself.md").read_text(encoding="utf-8").split("```raft step")[1].split("\n```")[0].splitlines()[-1]
        for words in (re.sub("[`*]", "", task), "Entry 1 of term 1", *(rule["text"] for rule in account["rules"])):
            Listener(self.user).waits_for(words)

    def test_on_a_phone_look_inside_is_a_part_of_the_page(self) -> None:
        self.visit(f"{SERVER}/lessons/10-figure-8.html", "touch", (390, 664))
        self.skip_questions()
        self.use("Look inside")
        account = json.loads(run_program("explain", "lessons/10-figure-8.md", "--json"))
        self.user.wait("raftarium.state().event === arguments[0]", account["event"], seconds=20)
        self.show("inside")
        self.sees(".decides", next(rule["text"] for rule in account["rules"] if rule["decides"]))
        self.assertTrue(self.is_in_sight(".decides"))
        self.use("Next lesson")
        self.user.wait("location.pathname.includes('/48-')")

    def test_the_logo_leads_to_the_next_lesson(self) -> None:
        self.visit(SERVER + "/lessons/00-what-raft-is-for.html")
        for lesson in ("01-first-election", "02-split-vote"):
            self.skip_questions()
            self.user.get("(scrollTo(0, document.body.scrollHeight), true)")
            self.user.rest()
            self.use("Raftarium")
            self.user.wait("location.pathname.includes(arguments[0]) && document.querySelector('.live .lesson') !== null", lesson, seconds=20)

    def test_the_front_door_is_small(self) -> None:
        self.visit(PUZZLE)
        self.cdp("Network.clearBrowserCache")
        ASKED.clear()
        self.user.browser.call("navigate", {"url": SERVER + "/index.html"})
        self.user.wait("location.pathname.includes('what-raft-is-for') && document.querySelector('.live') !== null")
        self.assertEqual(ASKED[:2], ["/index.html", "/lessons/00-what-raft-is-for.html"])
        self.assertLess(len(gzip.compress((PAGES / "site/index.html").read_bytes(), 6)), 20_000)

    def test_with_reduced_motion_a_new_cluster_waits(self) -> None:
        self.reduce_motion()
        for how in (("touch", (390, 664)), ("mouse", (1366, 680))):
            self.visit(SERVER + "/index.html?play", *how)
            tick = self.user.state()["tick"]
            self.user.rest(30)
            self.assertEqual(self.user.state()["tick"], tick, how)

    def test_a_site_without_downloads_offers_the_program_as_one_file(self) -> None:
        self.user.browser.call("navigate", {"url": SERVER + "/downloads/index.html"})
        link = self.user.get("document.querySelector('a[download]').pathname")
        self.assertEqual((PAGES / "site" / link[1:]).read_bytes(), (PAGES / "raftarium.html").read_bytes())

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
        self.assertTrue(self.user.run(TURN % "document.querySelector('.slider').offsetHeight"))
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
        self.visit(SERVER + "/lessons/index.html", "mouse", (1366, 680))
        self.sees("#go-on", "Begin with lesson 0")
        self.assertTrue(self.is_in_sight("#go-on b"))
        self.assertEqual(*self.user.get("['scrollHeight', 'clientHeight'].map((name) => document.getElementById('go-on')[name])"))
        self.user.choose_file(str(Path("LICENSE").resolve()))
        self.sees("#kept", "This file has no progress, or")
        (self.folder / "cut.jsonl").write_bytes(saved.read_bytes()[:-9])
        self.user.get("(document.getElementById('kept').textContent = '', true)")
        self.user.choose_file(str(self.folder / "cut.jsonl"))
        self.sees("#kept", "This file has no progress, or")
        self.user.choose_file(str(saved))
        self.sees("#go-on", "Go on with lesson 3")
        self.user.get("(document.getElementById('search').focus(), true)")
        for question, first in (("may a node vote twice?", ["01-first-election.html#step-3"]), ("byzantine", ["00-what-raft-is-for.html#step-6"]),
                                ("lost patience", ["01-first-election.html"]), ("bake bread", [])):
            self.user.type(question)
            found = self.user.get("[...document.querySelectorAll('.card:not([hidden])')].map((card) => card.href.split('/').pop())")
            self.assertEqual(found[:1], first)
            self.user.press("Escape")
        self.assertEqual(self.user.get("document.querySelectorAll('.card[hidden]').length"), 0)

    def test_a_lesson_does_not_load_the_window(self) -> None:
        self.visit(LESSON)
        self.assertLessEqual(self.loaded_bytes(), 1_600_000)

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
        sources = [path.relative_to(folder.parent) for folder in (Path("lessons"), Path("assets/puzzles")) for path in folder.glob("[0-9]*.md")]
        self.assertGreater(len(sources), 70)
        for page in [site / language / source.with_suffix(".html") for source in sources for language in ("", "zh")] + list(site.rglob("index.html")):
            html = page.read_text(encoding="utf-8")
            links = re.findall(r'<a href="([^"]+)"', html) + re.findall(r'"og:image" content="([^"]+)"', html)
            self.assertRegex(html, "<title>.+</title>")
            for link in map(urlsplit, links):
                self.assertTrue(link.scheme or not link.path or (page.parent / link.path).is_file(), f"{page}: {link.path}")


class WithoutSight(Visit):
    """After opening a page, these use nothing but keys and the accessibility tree."""

    def listen(self, page: str) -> Listener:
        self.reduce_motion()
        self.visit(f"{SERVER}/{page}.html", "keys", (1366, 680))
        return Listener(self.user)

    def do_lesson(self, lesson: str) -> tuple[str, list[str]]:
        """Answers each question and does each task. Returns all that was said, and what the picture was said to show before each."""
        student, rights, pictures = self.listen("lessons/" + lesson), right_options(lesson), []
        asked: list[str] = []
        said = statuses = ""
        while not (focus := student.tab_to(lambda one: one.is_in("article"))).name.startswith("Next lesson"):
            question = next((name for role, name in focus.within if role == "group"), "")
            if "pressed" in focus.states and question not in asked:
                pictures.append(student.picture_before_focus())
                for _ in range(rights[len(asked)]):
                    student.press("ArrowDown")
                self.assertEqual(student.press("Enter").states["pressed"], "true")
                asked.append(question)
            elif focus.name == "Next":
                said, statuses = said + student.text(), statuses + student.text("status")
                student.press("Enter")
            elif focus.role == "button" and "pressed" not in focus.states and focus.name != "Back":
                self.assertNotIn("Skip", focus.name)
                pictures.append(student.picture_before_focus())
                self.assertTrue(any(student.press("Enter").name in ("Start again", "Next") for _ in range(8)), focus.name)
                if student.focus().name == "Next":
                    student.press("Shift+Tab")
            elif focus.name.startswith("Look inside"):
                student.press("Enter")
        self.assertEqual(len(asked), len(rights))
        self.assertGreaterEqual(statuses.count("Right."), len(rights))
        return said + student.text(), pictures

    def test_lesson_0(self) -> None:
        said, pictures = self.do_lesson("00-what-raft-is-for")
        for words in ("n1 wears a crown. Its store: x=1.", "n3 is running. Its store: x=3.", "x=2: client waits."):
            self.assertIn(words, pictures[3])
        self.assertIn("get x: client waits.", said)
        self.assertIn("x=4: done.", said)

    def test_lesson_1(self) -> None:
        _, pictures = self.do_lesson("01-first-election")
        self.assertIn(f"{FIRST} leads term 1.", pictures[0])
        self.assertEqual(pictures[1].count("Its timer is at"), 5)
        self.assertIn("On its way from n2 to n3: “yes”.", pictures[2])

    def test_lesson_10(self) -> None:
        said, pictures = self.do_lesson("10-figure-8")
        self.assertIn("n5 is down. Entry 1 of term 1, a=1: stored. Entry 2 of term 3, w=1: stored.", pictures[0])
        self.assertEqual(pictures[0].count("Entry 2 of term 2, x=1: stored."), 3)
        self.assertIn("Is the majority's last entry of this term? Then commit it.", said)

    def test_arrows_only_move_and_space_answers(self) -> None:
        student = self.listen("lessons/" + SCROLLING)
        first = student.tab_to(lambda one: "pressed" in one.states)
        names = [first.name, student.press("ArrowDown").name, student.press("ArrowDown").name]
        self.assertEqual((len(set(names)), student.press("ArrowUp").name), (3, names[1]))
        self.assertEqual({one.states["pressed"] for one in student.tree() if "pressed" in one.states}, {"false"})
        self.assertIn("Choose one.", student.text("status"))
        student.press(" ")
        student.waits_for("Right." if right_options(SCROLLING)[0] == 1 else "Not quite.", "status")

    def test_practice(self) -> None:
        student = self.listen("practice")
        student.tab_to(lambda one: "Up to five nodes" in one.name)
        student.press("Enter")
        for words in ("Which nodes can win", "n1 has"):
            self.assertIn(words, student.text())
        self.assertEqual(student.press("Tab").name[0], "A")
        verdict = student.press("Enter")
        self.assertEqual(verdict.role, "heading")
        self.assertRegex(verdict.name, r"^(Right|Wrong)\.")
        student.tab_to(lambda one: one.name == "Next problem")
        student.press("Enter")
        self.assertEqual(student.press("Tab").name[0], "A")


if __name__ == "__main__":
    unittest.main(verbosity=2)

#!/usr/bin/env python3
"""The page in a real browser: it plays, scrubs, obeys the keyboard and its address, shows what --state says, and lets
no text of a stranger do anything. Ends with 77, skipped, where there is no Chromium or no selenium."""
import http.server
import json
import os
import shutil
import sys
import tempfile
import threading
import unittest

import export_case as case

try:
    from selenium import webdriver
    from selenium.webdriver.common.action_chains import ActionChains
    from selenium.webdriver.common.by import By
    from selenium.webdriver.common.keys import Keys
    from selenium.webdriver.chrome.service import Service
    from selenium.webdriver.support.ui import WebDriverWait
except ImportError:
    print("skipped: the package python3-selenium is not installed")
    sys.exit(77)
CHROMIUM, DRIVER = shutil.which("chromium"), shutil.which("chromedriver")
if not CHROMIUM or not DRIVER:
    print("skipped: the packages chromium and chromium-driver are not installed")
    sys.exit(77)


class Trap(http.server.BaseHTTPRequestHandler):
    """Whatever asks it was let out by a hostile text."""
    asked = []

    def do_GET(self):
        Trap.asked.append(self.path)
        self.send_response(204)
        self.end_headers()

    do_POST = do_GET

    def log_message(self, *arguments):
        pass


class PageTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.folder.cleanup)
        cls.trap = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Trap)
        threading.Thread(target=cls.trap.serve_forever, daemon=True).start()
        cls.addClassCleanup(cls.trap.shutdown)
        cls.recording = case.record(cls.folder.name)
        cls.page = cls.export(cls.recording, "tour.html")
        options = webdriver.ChromeOptions()
        options.binary_location = CHROMIUM
        for word in ("--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
                     "--disable-background-networking", "--disable-sync", "--no-first-run",
                     "--window-size=1400,1000", "--force-prefers-color-scheme=dark",
                     "--user-data-dir=" + os.path.join(cls.folder.name, "browser")):
            options.add_argument(word)
        options.set_capability("goog:loggingPrefs", {"performance": "ALL", "browser": "ALL"})
        cls.browser = webdriver.Chrome(service=Service(DRIVER), options=options)
        cls.addClassCleanup(cls.browser.quit)

    @classmethod
    def export(cls, recording, name, *options):
        path = os.path.join(cls.folder.name, name)
        case.call("export", recording, "--html", path, *options)
        return "file://" + path

    def open(self, page, address=""):
        self.browser.get("about:blank")
        self.browser.get(page + address)
        self.wait("return document.body.dataset.ready === 'true'")

    def run_script(self, script, *arguments):
        return self.browser.execute_script(script, *arguments)

    def wait(self, script):
        WebDriverWait(self.browser, 60, 0.05).until(lambda _: self.run_script(script))

    def clock(self):
        """(tick, event) as the page shows them."""
        words = self.run_script("return document.getElementById('clock').textContent")
        _, tick, _, _, event = words.split(" ")
        return float(tick), int(event.replace("\u202f", ""))

    def rows(self):
        return self.run_script(
            "return [...document.querySelectorAll('#state tbody tr')].map(row => "
            "Object.fromEntries([...row.cells].map(cell => [cell.dataset.column, cell.textContent])))")

    def press(self, *keys):
        actions = ActionChains(self.browser)
        for key in keys:
            actions.send_keys(key)
        actions.perform()

    def pixels(self, name):
        return self.run_script(f"return document.getElementById('{name}').toDataURL()")

    def requests(self):
        """Every address that the browser was sent to since the last call."""
        out = []
        for entry in self.browser.get_log("performance"):
            message = json.loads(entry["message"])["message"]
            if message["method"] == "Network.requestWillBeSent":
                out.append(message["params"]["request"]["url"])
        return out

    def test_shows_what_the_state_is_at_ten_moments(self):
        end = case.state(self.recording, "end")
        moments = [f"tick:{end['tick'] * i / 8:.3f}" for i in range(1, 8)]
        moments += ["event:1", f"event:{end['event'] // 2}", f"event:{end['event']}"]
        self.open(self.page)
        for moment in moments:
            kind, _, value = moment.partition(":")
            self.run_script(f"location.hash = '{'t' if kind == 'tick' else 'e'}={value}'")
            wanted = case.state(self.recording, moment)
            self.wait(f"return document.getElementById('clock').textContent.startsWith('tick {wanted['tick']:.3f}')")
            self.assertEqual(self.clock(), (wanted["tick"], wanted["event"]), moment)
            rows = self.rows()
            self.assertEqual(len(rows), len(wanted["nodes"]))
            for row, node in zip(rows, wanted["nodes"]):
                log = " ".join(f"{e['index']}:{e['term']}" for e in node["log"])
                if node["snapshot"]["index"]:
                    log = f"compacted {node['snapshot']['index']}:{node['snapshot']['term']} | {log}".strip()
                name = lambda n: f"n{n}" if n else "none"
                self.assertEqual(
                    row,
                    {"Node": f"n{node['id']}", "Status": node["status"], "Role": node["role"],
                     "Term": str(node["term"]), "Vote": name(node["vote"]), "Leader": name(node["leader"]),
                     "Commit": str(node["commit"]), "Applied": str(node["applied"]),
                     "Stabled": str(node["durable"]), "First": str(node["first"]), "Last": str(node["last"]),
                     "Log": log or "empty",
                     "Store": "  ".join(f"{k}={v if len(v) <= 32 else v[:32] + '…'}"
                                        for k, v in node["kv"].items()) or "empty"},
                    (moment, node["id"]))

    def scene(self):
        self.wait("return document.body.dataset.playing === 'false'")
        return self.browser.find_element("id", "scene").text.split("\n")

    def test_a_lesson_has_steps_and_questions(self):
        for options, canvas in (((), "picture"), (("--view", "ring-and-logs"), "ring")):
            self.open(self.export(case.lesson(self.folder.name), "story.html", *options))
            assert self.browser.title == "A story"
            assert self.scene() == ["One = 1; two", case.NASTY]
            self.browser.find_element("id", "scene-next").click()
            assert self.scene() == ["Is n2 up?", "Yes", "No"]
            before = self.pixels(canvas)
            self.browser.find_element("css selector", "#scene button").click()
            assert self.scene()[-2:] == ["Not quite. It crashes.", "Its power fails."]
            assert self.pixels(canvas) != before
            self.browser.find_element("id", "scene-next").click()
            assert self.scene() == ["Two", "The end."]

    def test_arrows_hand_in_no_answer_and_the_picture_is_told_in_words(self):
        def told():
            nodes = self.browser.execute_cdp_cmd("Accessibility.getFullAXTree", {})["nodes"]
            return " ".join(node.get("name", {}).get("value", "") for node in nodes if not node["ignored"])

        self.open(self.export(case.logs_lesson(self.folder.name), "logs.html"))
        self.press(Keys.ARROW_RIGHT)
        question = self.scene()
        assert question[0] == "Does Ada still lead after Bob has crashed?"
        assert "Ada leads term 1. Entry 1 of term 1: committed. Entry 2 of term 1, x=1: committed." in told()
        self.press(Keys.ARROW_RIGHT, Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ARROW_LEFT, Keys.ARROW_UP)
        assert self.scene() == question
        assert "Bob is down." not in told()
        self.press(Keys.ENTER)
        assert self.scene()[-1] == "Right. Four are a majority."
        assert self.browser.switch_to.active_element.text == "Right. Four are a majority."
        assert "Bob is down." in told()
        shown = self.pixels("picture")
        self.browser.find_element("id", "theme").click()
        assert self.pixels("picture") != shown

    def use_phone(self):
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": 390, "height": 664, "deviceScaleFactor": 1, "mobile": True})
        self.addCleanup(self.browser.execute_cdp_cmd, "Emulation.clearDeviceMetricsOverride", {})

    def texts(self, selector):
        return self.run_script("return [...document.querySelectorAll(arguments[0])].map(one => one.textContent)", selector)

    def test_a_lesson_keeps_its_styles_and_tables(self):
        self.use_phone()
        self.open(self.export(case.STYLES, "styles.html"))
        self.assertEqual(self.texts("#title, #scene :is(em, code, a strong)"), ['The "split" vote', "votedFor", "means", "once", "votedFor", "Raft"])
        self.assertIn("in data\\raft.", self.texts("#scene p")[0])
        self.assertEqual(set(self.run_script("return [...document.links].map(one => one.href)")), {case.PAPER})
        self.press(Keys.PAGE_DOWN)
        self.assertEqual(self.texts("#scene th"), ["node", "term", "remark"])
        self.assertEqual(self.texts("#scene td"), ["n1", "1", "leads, see a|b", "n2", "100", ""])
        self.assertEqual(self.run_script("return document.documentElement.scrollWidth"), 390)

    def test_exercises_and_their_key_fit_a_phone(self):
        self.use_phone()
        sheets, key, data = (os.path.join(self.folder.name, name) for name in ("sheets.html", "key.html", "problems.json"))
        case.call("exercises", "--html", sheets, "--key", key, "--json", data)
        with open(data, encoding="utf-8") as file:
            problem = json.load(file)[0]
        for path, shown, hidden in ((sheets, "question", "why"), (key, "why", "question")):
            self.browser.get("file://" + path)
            self.assertEqual(self.run_script("return document.documentElement.scrollWidth"), 390)
            seen = self.run_script("return document.body.innerText")
            self.assertIn(problem[shown], seen)
            self.assertNotIn(problem[hidden], seen)

    def test_a_phone_has_the_question_its_logs_and_its_options_in_sight(self):
        self.use_phone()
        self.open(self.export(case.logs_lesson(self.folder.name), "logs.html"))
        self.press(Keys.PAGE_DOWN)
        assert len(self.scene()) == 5
        boxes = self.run_script("return [...document.querySelectorAll('#picture, #scene > *, .controls')].map(one => one.getBoundingClientRect())")
        for above, below in zip(boxes, boxes[1:]):
            self.assertLessEqual(above["bottom"], below["top"])
        assert all(box["top"] >= 0 and box["bottom"] <= 664 and box["left"] >= 0 and box["right"] <= 390 for box in boxes), boxes
        self.assertGreater(boxes[0]["height"], 250)

    def test_a_phone_draws_the_messages_on_their_way(self):
        self.use_phone()
        lesson = os.path.join(self.folder.name, "held.md")
        with open(lesson, "w", encoding="utf-8") as file:
            file.write("---\ntitle: T\ngoal: G\nminutes: 1\n---\n## A write\n```raft\nnodes 3\ncampaign n1\ntick 5\nhold *->n1\n"
                       "put x 1 via n1\ntick 3\n```\nBoth answer.\n")
        self.open(self.export(lesson, "held.html"))
        drawn = self.run_script("""const drawn = [], pen = CanvasRenderingContext2D.prototype, usual = pen.fillText;
            pen.fillText = function (text, ...rest) { drawn.push(text); usual.call(this, text, ...rest); };
            document.getElementById('theme').click();
            return drawn""")
        self.assertGreaterEqual(drawn.count("has 2"), 2, drawn)

    def test_a_lesson_shows_the_picture_of_its_wall(self):
        self.open(self.export(case.picture_lesson(self.folder.name), "picture.html"))
        colours = self.run_script("""const canvas = document.getElementById('picture');
            return [0.4, 0.6].map((x) => [...canvas.getContext('2d').getImageData(x * canvas.width, canvas.height / 2, 1, 1).data]);""")
        self.assertEqual(colours, [[255, 0, 0, 255], [255, 255, 255, 255]])

    def test_plays_and_pauses(self):
        self.open(self.page, "#t=1")
        before = self.pixels("ring")
        self.run_script("document.getElementById('play').click()")
        self.wait("return parseFloat(document.getElementById('clock').textContent.slice(5)) > 1.5")
        self.run_script("document.getElementById('play').click()")
        stands = self.clock()
        self.assertEqual(self.run_script("return document.body.dataset.playing"), "false")
        self.assertNotEqual(self.pixels("ring"), before)
        self.run_script("return new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")
        self.assertEqual(self.clock(), stands)
        # The clock rounds to hundredths of a tick, the address to thousandths.
        link = self.run_script("return location.hash")
        if link != f"#e={stands[1]}":  # it has stopped exactly at an event
            self.assertTrue(link.startswith("#t="), link)
            self.assertAlmostEqual(float(link[3:]), stands[0], delta=0.0051)
        # At the end it stops by itself, behind the last event.
        end = case.state(self.recording, "end")
        self.run_script(f"location.hash = 't={end['tick'] - 0.3:.3f}'")
        self.wait(f"return document.getElementById('clock').textContent.startsWith('tick {end['tick'] - 0.3:.3f}')")
        self.press(" ")
        self.wait("return document.body.dataset.playing === 'false'")
        self.assertEqual(self.clock(), (end["tick"], end["event"]))

    def test_the_link_and_a_reload_keep_the_event(self):
        self.open(self.page, "#t=0")
        for act in ("[...document.querySelectorAll('#events button')].find(b => b.textContent.includes('n1 leads')).click()",
                    *(f"document.getElementById('{button}').click()" for button in ("step", "step", "back", "next", "last", "first"))):
            self.run_script(act)
            stands = self.clock()
            self.browser.refresh()
            self.wait("return document.body.dataset.ready === 'true'")
            self.assertEqual(self.clock(), stands, act)
            self.open(self.run_script("return document.getElementById('link').href"))
            self.assertEqual(self.clock(), stands, act)

    def test_a_reload_keeps_the_slide_of_a_lesson(self):
        self.open(self.export(case.lesson(self.folder.name), "story.html"))
        self.browser.find_element("id", "scene-next").click()
        self.browser.refresh()
        self.wait("return document.body.dataset.ready === 'true'")
        assert self.scene() == ["Is n2 up?", "Yes", "No"]
        assert self.browser.current_url.endswith("#slide=3")
        self.run_script("location.hash = '#slide=99'")
        self.wait("return document.querySelector('#scene h2').textContent === 'Two'")

    def test_a_low_window_has_play_and_the_tape_in_sight(self):
        metrics = {"width": 1366, "height": 650, "deviceScaleFactor": 1, "mobile": False}
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", metrics)
        self.addCleanup(self.browser.execute_cdp_cmd, "Emulation.clearDeviceMetricsOverride", {})
        self.open(self.page)
        boxes = self.run_script("return ['ring', 'play', 'tape'].map(id => document.getElementById(id).getBoundingClientRect())")
        for above, below in zip(boxes, boxes[1:]):
            self.assertLessEqual(above["bottom"], below["top"])
        assert boxes[0]["top"] >= 0 and boxes[-1]["bottom"] <= 650, boxes

    def test_obeys_the_keyboard(self):
        end = case.state(self.recording, "end")
        self.open(self.page)
        self.press(Keys.HOME)
        self.assertEqual(self.clock(), (0, 0))
        self.press(Keys.ARROW_RIGHT, Keys.ARROW_RIGHT, Keys.ARROW_RIGHT)
        self.assertEqual(self.clock()[1], 3)
        self.press(Keys.ARROW_LEFT)
        self.assertEqual(self.clock()[1], 2)
        ActionChains(self.browser).key_down(Keys.SHIFT).send_keys(Keys.ARROW_RIGHT).key_up(Keys.SHIFT).perform()
        tick, event = self.clock()
        wanted = case.state(self.recording, f"tick:{tick:g}")
        self.assertEqual((tick % 1, event), (0, wanted["event"]))
        self.press(Keys.END)
        self.assertEqual(self.clock(), (end["tick"], end["event"]))
        self.press(Keys.HOME, Keys.PAGE_DOWN)
        self.assertEqual(self.clock()[1], case.state(self.recording, "bookmark:n1 leads")["event"])

    def test_scrubs_and_steps(self):
        self.open(self.page)
        self.run_script("const s = document.getElementById('scrub'); s.value = '12000';"
                        "s.dispatchEvent(new Event('input', {bubbles: true}))")
        wanted = case.state(self.recording, "tick:12")
        self.assertEqual(self.clock(), (12, wanted["event"]))
        self.browser.find_element(By.ID, "step").click()
        self.assertEqual(self.clock()[1], wanted["event"] + 1)
        # The tape, by mouse: half way along it is half way in time.
        tape = self.browser.find_element(By.ID, "tape")
        ActionChains(self.browser).move_to_element(tape).click().perform()
        self.assertNotEqual(self.clock()[1], wanted["event"] + 1)
        # A line of the list leads to its event.
        line = self.run_script("const b = document.querySelector('#events button:not(.later)'); b.click();"
                               "return b.querySelector('time').textContent")
        self.assertEqual(f"{self.clock()[0]:.3f}", line)

    def test_can_be_read_without_eyes(self):
        self.open(self.page, "#t=12")
        self.assertEqual(self.run_script("return document.getElementById('told').getAttribute('aria-live')"), "polite")
        self.assertGreater(len(self.run_script("return document.getElementById('told').textContent")), 10)
        unnamed = self.run_script(
            "return [...document.querySelectorAll('button, input, select, canvas, section')].filter(e => "
            "!e.hidden && e.getAttribute('aria-hidden') !== 'true' && !e.getAttribute('aria-label') && "
            "!e.textContent.trim() && !e.closest('label')).map(e => e.id || e.outerHTML)")
        self.assertEqual(unnamed, [])
        self.assertIn("term", self.run_script("return document.getElementById('ring').getAttribute('aria-label')"))

    def test_stands_in_a_frame_and_where_it_was_told(self):
        page = self.export(self.recording, "part.html", "--from", "tick:5", "--to", "tick:20", "--at", "bookmark:partition",
                           "--theme", "light")
        frame = os.path.join(self.folder.name, "frame.html")
        with open(frame, "w", encoding="utf-8") as file:
            file.write(f'<iframe id="f" sandbox="allow-scripts" src="{page}" width="900" height="900"></iframe>')
        self.browser.get("file://" + frame)
        self.browser.switch_to.frame(self.browser.find_element(By.ID, "f"))
        self.addCleanup(self.browser.switch_to.default_content)
        self.wait("return document.body.dataset.ready === 'true'")
        wanted = case.state(self.recording, "bookmark:partition")
        self.assertEqual(self.clock(), (wanted["tick"], wanted["event"]))
        self.browser.find_element(By.ID, "first").click()
        self.assertEqual(self.clock(), (5, case.state(self.recording, "tick:5")["event"]))
        self.assertEqual(self.run_script("return getComputedStyle(document.documentElement).colorScheme"), "light")

    def test_no_text_does_anything(self):
        address = f"http://127.0.0.1:{self.trap.server_address[1]}"
        recording = case.hostile_recording(self.folder.name, address)
        page = self.export(recording, "hostile.html")
        self.requests()
        self.browser.get_log("browser")
        self.open(page)
        count = "return document.querySelectorAll('*').length"
        end = case.state(recording, "end")
        names = set()
        for i in range(0, 21):
            self.run_script(f"location.hash = 't={end['tick'] * i / 20:.3f}'")
            self.wait(f"return document.getElementById('clock').textContent.startsWith('tick {end['tick'] * i / 20:.3f}')")
            names |= set(self.run_script("return [...document.querySelectorAll('*')].map(e => e.localName)"))
            handlers = self.run_script("return [...document.querySelectorAll('*')].flatMap(e => [...e.attributes])"
                                       ".filter(a => /^on/i.test(a.name) || /^\\s*javascript:/i.test(a.value)).length")
            self.assertEqual(handlers, 0)
        self.assertEqual(names - {"html", "head", "meta", "title", "style", "b", "body", "header", "div", "h1", "p",
                                  "button", "main", "section", "canvas", "svg", "path", "span", "label", "select",
                                  "option", "a", "input", "h2", "ol", "li", "time", "table", "thead", "tbody", "tr",
                                  "th", "td", "footer", "script"}, set())
        self.assertEqual(self.run_script("return document.scripts.length"), 2)
        self.assertFalse(self.run_script("return 'hit' in window"))
        self.assertEqual(Trap.asked, [])
        self.assertEqual([url for url in self.requests() if url not in (page, "about:blank")
                          and not url.startswith(page + "#")], [])
        # They are there all the same, as text.
        self.assertIn("<script>", self.run_script("return document.getElementById('title').textContent"))
        self.assertIn("</script><script>", self.run_script("return document.getElementById('about').textContent"))
        self.assertEqual([entry for entry in self.browser.get_log("browser") if entry["level"] == "SEVERE"], [])
        self.assertGreater(self.run_script(count), 100)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

#!/usr/bin/env python3
"""The files that export writes, read by other programs: pictures, data, films; and what it says when it cannot."""
import base64
import html
import json
import os
import re
import shutil
import signal
import statistics
import struct
import subprocess
import sys
import tempfile
import time
import unittest
import xml.etree.ElementTree
import zlib

import export_case as case

ADDRESS = "http://localhost:1"


def with_objects_unpacked(pdf):
    """From version 1.18 on Cairo compresses the objects of a PDF."""
    packed = re.finditer(rb"/Type /ObjStm.*?stream\r?\n", pdf, re.DOTALL)
    return pdf + b"".join(zlib.decompressobj().decompress(pdf[one.end():]) for one in packed)


class FilesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.folder.cleanup)
        cls.recording = case.record(cls.folder.name)
        cls.hostile = case.hostile_recording(cls.folder.name, ADDRESS)

    def path(self, name):
        return os.path.join(self.folder.name, name)

    def export(self, name, *options, recording=None):
        ending = name.rsplit(".", 1)[1]
        path = self.path(name)
        case.call("export", recording or self.recording, "--" + ("trace" if ending == "jsonl" else ending), path, *options)
        with open(path, "rb") as file:
            return file.read()

    def refused(self, code, message, *options):
        before = sorted(os.listdir(self.folder.name))
        done = case.call("export", self.recording, *options, expect=code)
        self.assertIn(message, done.stderr.decode())
        self.assertEqual(done.stderr.count(b"\n"), 1, done.stderr)
        self.assertEqual(sorted(os.listdir(self.folder.name)), before)

    def test_a_slide_has_live_links(self):
        case.call("export", case.STYLES, "--slides", self.path("styles.pdf"))
        with open(self.path("styles.pdf"), "rb") as file:
            self.assertEqual(set(re.findall(rb"/URI \((.*?)\)", with_objects_unpacked(file.read()))), {case.PAPER.encode()})
        svg = xml.etree.ElementTree.fromstring(self.export("styles.svg", "--at", "step:1", recording=case.STYLES))
        self.assertEqual({link.get("href") for link in svg.iter("{http://www.w3.org/2000/svg}a")}, {case.PAPER})

    def written(self, name, text):
        with open(self.path(name), "w", encoding="utf-8") as file:
            file.write(text)
        return self.path(name)

    def test_each_sign_has_a_picture_of_its_own(self):
        pictures = {self.export("sign.png", "--at", "slide:1", recording=self.written("sign.playlist", f"title: T\n1 Done {sign}\n"))
                    for sign in ("□", "✅", "❌", "🎉", "👍", "⚠", "⚠\ufe0f", "∀")}
        self.assertEqual(len(pictures), 7)  # the variation selector is invisible

    def test_a_script_that_cannot_be_set_stops_each_export_that_draws_it(self):
        playlist = self.written("hebrew.playlist", "title: T\n1 Done ✅\n1 Peace\n   text: Hebrew שלום\n")
        lesson = self.written("thai.md", "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\nThai สวัสดี\n")
        run = self.written("hindi.scenario", 'say "नमस्ते"\ntick 1\n')
        cases = [(playlist, "--slides", "old.pdf", [], "page 2: cannot draw U+05E9 'ש' in the text 'Hebrew שלום'"),
                 (lesson, "--svg", "old.svg", ["--at", "step:1"], "slide 2: cannot draw U+0E2A"),
                 *((run, "--" + kind, "old." + kind, [], "tick 1, event 5: cannot draw U+0928") for kind in ("png", "pdf"))]
        if shutil.which("ffmpeg"):
            cases += [(lesson, "--mp4", "old.mp4", [], "slide 2: cannot draw U+0E2A"), (run, "--gif", "old.gif", [], "cannot draw U+0928")]
        for source, option, name, more, message in cases:
            with self.subTest(name):
                out = self.written(name, "")
                before = sorted(os.listdir(self.folder.name))
                self.assertIn(message, case.call("export", source, option, out, *more, expect=2).stderr.decode())
                self.assertEqual((os.path.getsize(out), sorted(os.listdir(self.folder.name))), (0, before))
        case.call("export", playlist, "--slides", self.path("hebrew.pptx"))

    def test_a_scenario_gives_what_its_recording_gives(self):
        self.assertEqual(self.export("played.json", recording=case.TOUR), self.export("recorded.json"))
        self.assertEqual(self.export("played.png", "--at", "9", recording=case.TOUR), self.export("recorded.png", "--at", "9"))

    def slides_of(self, source, name):
        case.call("export", source, "--slides", self.path(name))
        with open(self.path(name), "rb") as file:
            return file.read()

    def test_the_name_decides_between_powerpoint_and_pdf(self):
        for name, start in (("a.pptx", b"PK"), ("b.PpTx", b"PK"), ("c.ppt", b"%PDF"), ("d.pptx.pdf", b"%PDF"), ("pptx", b"%PDF")):
            self.assertTrue(self.slides_of(case.lesson(self.folder.name), name).startswith(start), name)

    def two_scenes(self):
        with open(self.path("two.playlist"), "w", encoding="utf-8") as file:
            file.write(f"title: Monday\n3  Welcome\n5  {os.path.basename(case.lesson(self.folder.name))}\n")
        return file.name

    @unittest.skipUnless(shutil.which("pdftohtml"), "no poppler")
    def test_the_outline_of_slides_leads_to_scenes_and_headlines(self):
        self.slides_of(self.two_scenes(), "outline.pdf")
        tree = xml.etree.ElementTree.fromstring(subprocess.check_output(["pdftohtml", "-xml", "-stdout", "-i", self.path("outline.pdf")]))
        for path, wanted in (("outline/item", [("Welcome", "1"), ("A story", "2")]),
                             ("outline/outline/item", [("One = 1; two", "3"), ("Is n2 up?", "4"), ("Two", "6")])):
            self.assertEqual([(item.text, item.get("page")) for item in tree.findall(path)], wanted)

    @unittest.skipUnless(shutil.which("pdftoppm"), "no poppler")
    def test_the_picture_of_a_step_is_its_page_of_the_slides(self):
        def page(name, number):
            # The right edge is left out, because only a deck numbers its pages there.
            return subprocess.check_output(["pdftoppm", "-scale-to", "500", "-W", "485", "-f", str(number), "-l", str(number), self.path(name)])
        for source, places in ((case.lesson(self.folder.name), {"slide:1": 1, "step:1": 2, "step:1.2": 3, "step:1.3": 4, "step:2": 5}),
                               (self.two_scenes(), {"slide:4": 4}),
                               (os.path.join(os.path.dirname(case.TOUR), "figures.md"), {"step:1": 2})):
            self.slides_of(source, "all.pdf")
            for place, number in places.items():
                self.export("one.pdf", "--at", place, recording=source)
                self.assertTrue(page("one.pdf", 1) == page("all.pdf", number) != page("all.pdf", number % 2 + 1), (source, place))

    def test_a_slide_is_also_a_png_or_an_svg(self):
        lesson = case.lesson(self.folder.name)
        self.assertIn(b"<title>Is n2 up?</title>", self.export("step.svg", "--at", "step:1.2", recording=lesson))
        usual = self.export("step.png", "--at", "step:2", recording=lesson)
        self.assertEqual(struct.unpack(">II", usual[16:24]), (1280, 720))
        for theme, is_usual in (("light", True), ("dark", False)):
            self.assertEqual(self.export("step.png", "--at", "slide:5", "--theme", theme, recording=lesson) == usual, is_usual)

    def test_a_slide_that_is_not_there_is_refused_with_those_that_are(self):
        lesson, out = case.lesson(self.folder.name), self.path("missing.png")
        for source, place, hint in ((lesson, "step:3", b"step:1 to step:2"), (lesson, "step:1.4", b"step:1.1 to step:1.3"),
                                    (lesson, "slide:6", b"slide:1 to slide:5"), (self.two_scenes(), "step:1", b"slide:1 to slide:6")):
            self.assertIn(hint, case.call("export", source, "--png", out, "--at", place, expect=1).stderr)
        self.assertFalse(os.path.exists(out))
        for place in ("step:", "step:0", "step:-1", "step:1.", "step:.1", "step:1.0", "step:1x", "slide:0", "slide:1.1", "step:" + "9" * 30):
            self.refused(1, "numbers from 1", "--png", out, "--at", place)
        self.refused(1, "use --png, --svg or --pdf", "--html", out, "--at", "step:1")
        self.refused(1, "--close-up", "--png", out, "--at", "step:1", "--close-up", "n1")

    def test_a_playlist_becomes_slides_even_if_its_scenario_stops_early(self):
        for name, text in (("scene.scenario", "expect leader any\n"), ("scenes.playlist", "1 scene.scenario\n")):
            with open(self.path(name), "w", encoding="utf-8") as file:
                file.write(text)
        case.call("export", file.name, "--slides", self.path("scenes.pdf"))
        self.assertTrue(os.path.getsize(self.path("scenes.pdf")))

    def test_a_scenario_is_exported_with_a_violation_but_not_if_it_stops_early(self):
        for name, text, code in (("violates", "mistake ack-before-sync on\nuntil leader any\nput x 1\ntick 9\n", 0),
                                 ("stops", "expect leader any\n", 7), ("wrong", "tock\n", 1)):
            with open(self.path(name + ".scenario"), "w", encoding="utf-8") as file:
                file.write(text)
            self.assertTrue(case.call("export", file.name, "--svg", self.path(name + ".svg"), expect=code).stderr, name)
            self.assertEqual(os.path.exists(self.path(name + ".svg")), code == 0)

    def test_png(self):
        for view in ("ring", "sequence", "logs"):
            data = self.export(f"{view}.png", "--view", view, "--at", "tick:20", "--size", "801x601")
            self.assertEqual(data[:8], b"\x89PNG\r\n\x1a\n")
            self.assertEqual(struct.unpack(">II", data[16:24]), (801, 601))
            again = self.export(f"{view}2.png", "--view", view, "--at", "tick:20", "--size", "801x601")
            self.assertEqual(data, again)
            later = self.export(f"{view}3.png", "--view", view, "--at", "bookmark:n5 comes back", "--size", "801x601")
            self.assertNotEqual(data, later)
        sequence = ("--view", "sequence", "--at", "tick:20")
        self.assertNotEqual(self.export("important.png", *sequence), self.export("all.png", *sequence, "--all-messages"))
        self.assertIn(b"lastApplied", self.export("inside.svg", "--close-up", "n1"))
        dark = self.export("dark.png", "--at", "tick:20")
        self.assertNotEqual(dark, self.export("light.png", "--at", "tick:20", "--theme", "light"))

    def test_svg_is_xml_that_only_draws(self):
        for recording in (self.recording, self.hostile):
            for view in ("ring", "sequence", "logs"):
                data = self.export("a.svg", "--view", view, recording=recording)
                root = xml.etree.ElementTree.fromstring(data)
                self.assertEqual(root.get("viewBox"), "0 0 1600 1000")
                for node in root.iter():
                    name = node.tag.rsplit("}", 1)[1]
                    self.assertIn(name, {"svg", "title", "desc", "defs", "g", "symbol", "use", "path", "rect", "circle",
                                         "clipPath", "image", "mask", "filter", "feColorMatrix", "line", "polyline"})
                    for key, value in node.attrib.items():
                        self.assertFalse(key.lower().startswith("on"), key)
                        if key.endswith("href"):
                            self.assertTrue(value.startswith("#"), value)
        self.assertIn("<script>", root.find("{http://www.w3.org/2000/svg}title").text)

    def test_the_class_picture_is_described_in_words(self):
        options = ("--view", "class", "--at", "bookmark:partition")
        words = xml.etree.ElementTree.fromstring(self.export("class.svg", *options)).find("{http://www.w3.org/2000/svg}desc").text
        self.assertIn("The network is cut into 2 parts.", words)
        for node in case.state(self.recording, "bookmark:partition")["nodes"]:
            self.assertEqual(f"n{node['id']} leads term {node['term']}." in words, node["role"] == "leader", words)
        self.assertIn(b"The network is cut into 2 parts.", with_objects_unpacked(self.export("class.pdf", *options)))

    def test_the_badges_of_what_if_stay(self):
        with open(self.path("changed.scenario"), "w", encoding="utf-8") as file:
            file.write("campaign n1\ntick 3\nmistake vote-without-log-check on\nset pre-vote on\ntick 1\n")
        changed = case.record(self.folder.name, self.path("changed.scenario"), "changed.raftrec")
        for name, options in (("badges.svg", ("--view", "class")), ("badges.html", ())):
            data = self.export(name, *options, recording=changed)
            if name.endswith(".html"):
                data = zlib.decompress(base64.b64decode(re.search(rb"[A-Za-z0-9+/=]{2000,}", data)[0]), 47)
            self.assertTrue(b"Rule off: the log check" in data and b"Changed: with pre-vote" in data, name)

    def test_pdf(self):
        data = self.export("a.pdf", "--at", "bookmark:partition")
        self.assertEqual(data[:5], b"%PDF-")
        self.assertIn(b"/MediaBox [ 0 0 842.25 595.5 ]", with_objects_unpacked(data))
        self.assertNotIn(b"/JavaScript", with_objects_unpacked(self.export("b.pdf", recording=self.hostile)))
        if shutil.which("pdftotext"):
            words = subprocess.run(["pdftotext", self.path("a.pdf"), "-"], capture_output=True, check=True).stdout.decode()
            self.assertIn("majority, 3 of 5", words)
            self.assertIn("no majority, 2 of 5", words)

    def test_json(self):
        run = json.loads(self.export("a.json"))
        self.assertEqual((run["raftarium"], run["version"], run["seed"], run["nodes"]), ("run", 1, 9, 5))
        self.assertEqual(run["state"], case.state(self.recording, "end"))
        ids = [fact["id"] for fact in run["facts"]]
        self.assertEqual(ids, list(range(ids[0], ids[0] + len(ids))))
        self.assertEqual([c["command"] for c in run["commands"]][:1], ["campaign n1"])
        self.assertIn("partition", [m["text"] for m in run["marks"] if m["kind"] == "bookmark"])
        kinds = {milestone["kind"] for milestone in run["milestones"]}
        self.assertIn("leader", kinds)
        self.assertNotIn("", kinds)
        part = json.loads(self.export("b.json", "--from", "tick:5", "--to", "bookmark:partition"))
        self.assertEqual(part["state"], case.state(self.recording, "bookmark:partition"))
        self.assertGreater(part["facts"][0]["tick"], 4.9)
        self.assertEqual((part["from"]["tick"], part["to"]["event"]), (5, part["state"]["event"]))
        hostile = json.loads(self.export("c.json", recording=self.hostile))
        self.assertEqual(hostile["author"], case.hostile_texts(ADDRESS)[1])

    def test_what_nobody_sees_is_escaped(self) -> None:
        unseen = [chr(code) for code in (*range(0x7F, 0xA0), *range(0x2028, 0x202F), *range(0x2066, 0x206A), 0xFEFF)]
        scenario = self.path("unseen.scenario")
        with open(scenario, "w", encoding="utf-8") as file:
            for mark in unseen:
                text = case.quoted("a" + mark)
                file.write(f"put {text} {text}\nsay {text}\nbookmark {text}\ntick 1\n")
        recording = case.record(self.folder.name, scenario, "unseen.raftrec")
        case.with_title(recording, "".join(unseen), "".join(unseen))
        for name in ("unseen.json", "unseen.jsonl"):
            text = self.export(name, recording=recording).decode()
            self.assertEqual([hex(ord(mark)) for mark in unseen if mark in text], [], name)
        self.assertEqual(json.loads(self.export("unseen.json", recording=recording))["title"], "".join(unseen))

    def test_numbers_that_a_double_rounds_stand_again_as_text(self) -> None:
        """A program as core, whose terms begin above 2^53."""
        term, seed = 2**53 + 1, 2**64 - 1
        core = self.path("core.py")
        with open(core, "w", encoding="utf-8") as file:
            file.write(f"""import json, sys
state = {{"term": {term}, "vote": 0, "commit": 0}}
for line in sys.stdin:
    call = json.loads(line)["call"]
    answer = {{"status": {{**state, "leader": 0, "role": 0}}}}
    if call == "tick":
        answer["ready"] = {{"hard_state": state}}
    print(json.dumps(answer), flush=True)
""")
        scenario, recording = self.path("large.scenario"), self.path("large.raftrec")
        with open(scenario, "w", encoding="utf-8") as file:
            file.write("nodes 1\ntick 3\n")
        case.call("run", scenario, "--seed", str(seed), "--core", f"{sys.executable} {core}", "--record", recording, "--json")
        run = json.loads(self.export("large.json", recording=recording))
        node = run["state"]["nodes"][0]
        for found in (run, run["state"]):
            self.assertEqual((found["seed"], found["seed_text"]), (seed, str(seed)))
        self.assertEqual((node["term"], node["term_text"]), (term, str(term)))
        self.assertNotIn("commit_text", node)

    def test_trace_has_vector_clocks_that_shiviz_takes(self):
        text = self.export("a.jsonl").decode()
        # The expression of docs/formats.md, in Python's spelling.
        with open(os.path.join(os.path.dirname(__file__), "../../docs/formats.md"), encoding="utf-8") as file:
            expression = re.search(r"^    (\^.*\(\?<host>.*)$", file.read(), re.M).group(1)
        expression = re.compile(expression.replace("(?<", "(?P<"), re.M)
        clocks, found = {}, 0
        lines = text.splitlines()
        records = [json.loads(line) for line in lines]
        for line, record in zip(lines, records):
            match = expression.search(line)
            self.assertEqual(bool(match), "clock" in record, line)
            if not match:
                continue
            found += 1
            host, clock = match["host"], json.loads(match["clock"])
            self.assertEqual((host, clock), (record["host"], record["clock"]))
            # ShiViz wants each host to count by one.
            self.assertEqual(clock[host], clocks.get(host, {}).get(host, 0) + 1)
            for other, count in clock.items():
                self.assertGreaterEqual(count, clocks.get(host, {}).get(other, 0))
            clocks[host] = clock
        self.assertGreater(found, 100)
        sends = {r["message"]: r for r in records if r["kind"] == "send"}
        for record in records:
            if record["kind"] == "receive" and record["message"] in sends:
                sent = sends[record["message"]]
                self.assertGreaterEqual(record["clock"][sent["host"]], sent["clock"][sent["host"]])
        # It is a trace like any other: the checks say the same of it.
        plain = self.path("plain.jsonl")
        case.call("run", case.TOUR, "--trace", plain, "--json")
        reports = [subprocess.run([case.PROGRAM, "view", "--check", path], capture_output=True, check=False).stdout
                   for path in (plain, self.path("a.jsonl"))]
        self.assertIn(b"checked: election-safety", reports[0])
        self.assertNotIn(b"violated", reports[0])
        self.assertEqual(*reports)

    def test_says_what_is_wrong_and_writes_nothing(self):
        out = self.path("new.png")
        self.refused(1, "give one of --html", "--view", "ring")
        self.refused(1, "one file at a time", "--png", out, "--svg", self.path("new.svg"))
        self.refused(1, "--all-messages is for a picture or a film with --view sequence", "--png", out, "--all-messages")
        self.refused(1, "--close-up is for --png, --svg or --pdf", "--png", out, "--close-up", "n1", "--view", "ring")
        self.refused(1, "no node or message 'n12'", "--png", out, "--close-up", "n12")
        self.refused(1, "--view expects class, ring, sequence, logs or ring-and-logs, found 'both'", "--png", out, "--view", "both")
        self.refused(1, "--theme expects", "--png", out, "--theme", "blue")
        self.refused(1, "--size expects WxH", "--png", out, "--size", "10")
        self.refused(1, "64 to 16384", "--png", out, "--size", "10x10")
        self.refused(1, "--at: 'soon' is not a position", "--png", out, "--at", "soon")
        self.refused(1, "", "--png", out, "--at", "tick:100000")
        self.refused(1, "", "--png", out, "--at", "bookmark:nowhere")
        self.refused(1, "is after --to", "--json", out, "--from", "tick:9", "--to", "tick:8")
        self.refused(1, "does not lie between", "--html", out, "--from", "tick:9", "--at", "tick:8")
        self.refused(1, "--png shows one moment", "--png", out, "--from", "tick:3")
        self.refused(1, "class picture only for a whole lesson", "--html", out, "--view", "class")
        self.refused(1, "--fps expects", "--mp4", out, "--fps", "0")
        self.refused(1, "would overwrite", "--png", self.recording)
        self.refused(2, "", "--png", self.path("no/such/folder.png"))
        self.refused(2, "is not a regular file", "--png", self.folder.name)
        self.refused(2, "is not a regular file", "--gif", self.folder.name)
        done = case.call("export", __file__, "--png", out, expect=2)
        self.assertFalse(os.path.exists(out))
        self.assertIn("files_test.py", done.stderr.decode())

    def test_what_is_there_stays_if_it_fails(self):
        out = self.path("kept.json")
        with open(out, "w", encoding="utf-8") as file:
            file.write("mine")
        case.call("export", self.recording, "--json", out, "--at", "tick:100000", expect=1)
        with open(out, encoding="utf-8") as file:
            self.assertEqual(file.read(), "mine")

    def test_the_speed_of_a_lessons_page_is_ticks_per_second(self):
        lesson = self.path("even.md")
        with open(lesson, "w", encoding="utf-8") as file:
            file.write("---\ntitle: T\ngoal: G\nminutes: 1\n---\n## Busy\n```raft\nnodes 3\ncampaign n1\ntick 4\n"
                       "# trim\ntick 300\n# end of trim\ntick 2\n```\nOne.\n"
                       "## Still\n```raft\ncrash n1\ncrash n2\ncrash n3\ntick 40\n```\nTwo.\n")

        def seconds(*options):
            packed = re.search(rb'<script id="data"[^>]*>([^<]*)', self.export("even.html", *options, recording=lesson))[1]
            data = json.loads(zlib.decompress(base64.b64decode(packed)))
            return [wide[-1][0] / data["speed"] for wide, _ in data["reels"]]

        for speed in (0.25, 1, 4):
            for found, ticks in zip(seconds("--speed", str(speed)), (6, 40), strict=True):
                self.assertAlmostEqual(found, ticks / speed, delta=0.5, msg=speed)
        self.assertEqual(seconds("--pace", "2"), [usual / 2 for usual in seconds()])

    def test_a_film_without_ffmpeg_names_the_package(self):
        done = case.call("export", self.recording, "--mp4", self.path("no.mp4"), "--to", "tick:1", expect=2,
                         environment={"PATH": "/nonexistent", "HOME": self.folder.name})
        self.assertIn("install the package ffmpeg", done.stderr.decode())
        self.assertEqual([name for name in os.listdir(self.folder.name) if "no.mp4" in name], [])


@unittest.skipUnless(shutil.which("ffmpeg"), "the package ffmpeg is not installed")
class FilmTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.folder.cleanup)
        # Without notes: in a film all pictures have the room of its longest note, a picture that of its own.
        bare = os.path.join(cls.folder.name, "bare.scenario")
        with open(case.TOUR, encoding="utf-8") as tour, open(bare, "w", encoding="utf-8") as file:
            file.writelines(line for line in tour if not line.startswith("say "))
        cls.recording = case.record(cls.folder.name, bare)

    def path(self, name):
        return os.path.join(self.folder.name, name)

    def pixels(self, path, *select, filters="null"):
        """The picture's rows of red, green and blue."""
        return subprocess.run(["ffmpeg", "-v", "error", *select, "-i", path, "-vf", filters, "-frames:v", "1", "-f", "rawvideo",
                               "-pix_fmt", "rgb24", "pipe:1"], capture_output=True, check=True).stdout

    def test_frames_duration_first_and_last(self):
        span = ("--from", "tick:8", "--to", "tick:10")
        for ending in ("mp4", "gif"):
            film = self.path("a." + ending)
            case.call("export", self.recording, "--" + ending, film, *span, "--size", "640x360", "--fps", "10",
                      "--speed", "2")
            probe = subprocess.run(["ffprobe", "-v", "error", "-count_frames", "-select_streams", "v", "-show_entries",
                                    "stream=nb_read_frames,width,height:format=duration", "-of", "json", film],
                                   capture_output=True, check=True)
            found = json.loads(probe.stdout)
            stream = found["streams"][0]
            # 2 ticks at 2 a second are 10 steps, and the last picture stands for a second.
            self.assertEqual((int(stream["nb_read_frames"]), stream["width"], stream["height"]), (21, 640, 360), ending)
            self.assertAlmostEqual(float(found["format"]["duration"]), 2.1, delta=0.11)
            for position, select in (("tick:8", ()), ("tick:10", ("-ss", "1.9"))):
                still = self.path("still.png")
                case.call("export", self.recording, "--png", still, "--at", position, "--size", "640x360")
                frame, wanted = self.pixels(film, *select), self.pixels(still)
                self.assertEqual(len(frame), len(wanted))
                # The coding loses a little; timers run evenly in films alone; the caption keeps its height.
                different = sum(abs(a - b) > 60 for a, b in zip(frame, wanted)) / len(wanted)
                self.assertLess(different, 0.02, (ending, position))
            other = self.path("other.png")
            case.call("export", self.recording, "--png", other, "--at", "end", "--size", "640x360")
            wrong = sum(abs(a - b) > 60 for a, b in zip(self.pixels(film), self.pixels(other))) / len(wanted)
            self.assertGreater(wrong, 0.02)
        self.assertEqual([name for name in os.listdir(self.folder.name) if ".tmp" in name], [])

    def test_the_gif_of_a_lesson_has_less_than_800_kb_a_step(self):
        film = self.path("steps.gif")
        case.call("export", case.logs_lesson(self.folder.name), "--gif", film)
        self.assertLess(os.path.getsize(film), 800_000)

    def test_a_short_film_of_a_busy_cluster_is_below_3_mb(self):
        busy = self.path("busy.scenario")
        with open(busy, "w", encoding="utf-8") as file:
            file.write("clients 4\ntick 50\ncrash n1\ntick 25\npartition {n1 n2} {n3 n4 n5}\ntick 15\nheal\nrestart n1\ntick 15\n")
        recording, film = self.path("busy.raftrec"), self.path("short.gif")
        case.call("run", busy, "--record", recording)
        case.call("export", recording, "--gif", film, "--short")
        probe = subprocess.run(["ffprobe", "-v", "error", "-show_entries", "format=duration", "-of", "json", film], capture_output=True, check=True)
        self.assertTrue(9 < float(json.loads(probe.stdout)["format"]["duration"]) < 10.1, probe.stdout)
        self.assertLess(os.path.getsize(film), 3_000_000)
        case.call("export", recording, "--png", self.path("short.png"), "--short", expect=1)

    def test_colours_are_those_that_were_drawn(self) -> None:
        film, still = self.path("colours.mp4"), self.path("colours.png")
        width, height = 1280, 720
        size = f"{width}x{height}"
        case.call("export", self.recording, "--mp4", film, "--from", "tick:8", "--to", "tick:9", "--size", size)
        case.call("export", self.recording, "--png", still, "--at", "tick:8", "--size", size)
        tags = "color_range", "color_space", "color_transfer", "color_primaries"
        probe = subprocess.run(["ffprobe", "-v", "error", "-select_streams", "v", "-show_entries",
                                "stream=" + ",".join(tags), "-of", "json", film], capture_output=True, check=True)
        found = json.loads(probe.stdout)["streams"][0]
        self.assertEqual([found.get(tag) for tag in tags], ["tv", "bt709", "bt709", "bt709"])
        # As players do it that go by the tags.
        frame = self.pixels(film, filters="scale=in_color_matrix=bt709:in_range=tv:flags=accurate_rnd+full_chroma_int")
        drawn = self.pixels(still)

        def colour(pixels: bytes, x: int, y: int) -> bytes:
            start = 3 * (y * width + x)
            return pixels[start:start + 3]

        # Where nothing else is near, since a film keeps edges of colours at half the size. What the coding loses
        # there goes both ways.
        pairs: dict[bytes, list[bytes]] = {}
        for y in range(8, height - 8, 8):
            for x in range(8, width - 8, 8):
                around = {colour(drawn, x + dx, y + dy) for dx in range(-6, 7, 3) for dy in range(-6, 7, 3)}
                if len(around) == 1:
                    pairs.setdefault(colour(drawn, x, y), []).append(colour(frame, x, y))
        large = {wanted: found for wanted, found in pairs.items() if len(found) >= 20}
        # The matrices differ most where a colour is far from grey.
        self.assertTrue(any(max(wanted) - min(wanted) > 100 for wanted in large), list(large))
        for wanted, found in large.items():
            middle = [statistics.median(colour_[i] for colour_ in found) for i in range(3)]
            self.assertLessEqual(max(abs(a - b) for a, b in zip(wanted, middle)), 2, (list(wanted), middle))

    def test_ctrl_c_leaves_no_file(self):
        folder = self.path("cancel")
        os.mkdir(folder)
        film = subprocess.Popen([case.PROGRAM, "export", self.recording, "--mp4", os.path.join(folder, "a.mp4"),
                                 "--speed", "0.01", "--fps", "60"], stderr=subprocess.PIPE)
        # It has begun once its unfinished file is there.
        while not os.listdir(folder) and film.poll() is None:
            time.sleep(0.01)
        film.send_signal(signal.SIGINT)
        film.wait(timeout=60)
        film.stderr.close()
        self.assertEqual(film.returncode, -signal.SIGINT)
        self.assertEqual(os.listdir(folder), [])

    def with_other_ffmpeg(self, unknown_option, encoders):
        """Returns an environment whose ffmpeg lacks the option and has only these encoders. Its films hold its arguments."""
        folder = tempfile.mkdtemp(dir=self.folder.name)
        with open(os.path.join(folder, "ffmpeg"), "w", encoding="utf-8") as file:
            file.write(f"""#!/bin/sh
for word; do [ "$word" != {unknown_option} ] || {{ echo "Unrecognized option" >&2; exit 8; }}; done
[ "$word" != -encoders ] || exec printf ' V....D %-20s like libx264 H.264\\n' gif {encoders}
cat >/dev/null; echo "$@" >"${{word#file:}}"
""")
        os.chmod(os.path.join(folder, "ffmpeg"), 0o755)
        return dict(os.environ, PATH=folder + os.pathsep + os.environ["PATH"])

    def test_each_ffmpeg_gets_the_options_and_the_encoder_that_it_has(self):
        small = ("--to", "tick:1", "--size", "320x180", "--fps", "2")
        for unknown, known in (("-vsync", "-fps_mode"), ("-fps_mode", "-vsync")):
            for ending, encoders, wanted in (("mp4", "libopenh264 libx264", "-c:v libx264"), ("mp4", "libopenh264", "-c:v libopenh264"),
                                             ("gif", "", "-f gif")):
                film = self.path("other." + ending)
                case.call("export", self.recording, "--" + ending, film, *small, environment=self.with_other_ffmpeg(unknown, encoders))
                with open(film, encoding="utf-8") as file:
                    self.assertRegex(file.read(), f"{known} passthrough .* {wanted} ")
        done = case.call("export", self.recording, "--mp4", self.path("none.mp4"), *small, expect=2,
                         environment=self.with_other_ffmpeg("-vsync", "mpeg4"))
        self.assertIn(b"or export a GIF", done.stderr)
        self.assertFalse(any("none.mp4" in name for name in os.listdir(self.folder.name)))

    def test_an_encoder_that_fails_leaves_no_file(self):
        folder = self.path("bin")
        os.mkdir(folder)
        with open(os.path.join(folder, "ffmpeg"), "w", encoding="utf-8") as file:
            file.write("#!/bin/sh\necho it cannot >&2\nexit 3\n")
        os.chmod(os.path.join(folder, "ffmpeg"), 0o755)
        environment = dict(os.environ, PATH=folder)
        done = case.call("export", self.recording, "--gif", self.path("b.gif"), "--to", "tick:1", expect=2,
                         environment=environment)
        self.assertIn("ffmpeg failed: it cannot", done.stderr.decode())
        self.assertFalse(any("b.gif" in name for name in os.listdir(self.folder.name)))

    def test_slides_have_a_page_for_each_step_and_two_for_each_question(self):
        case.call("export", case.lesson(self.folder.name), "--slides", self.path("slides.pdf"))
        with open(self.path("slides.pdf"), "rb") as file:
            pdf = with_objects_unpacked(file.read())
        assert re.findall(rb"/MediaBox \[ 0 0 (\d+) (\d+) \]", pdf) == [(b"768", b"432")] * 5
        assert b"/Subtype /Image" not in pdf

    def test_the_slides_of_a_playlist_have_each_scene(self):
        lesson = os.path.basename(case.lesson(self.folder.name))
        with open(self.path("monday.playlist"), "w", encoding="utf-8") as file:
            file.write(f"title: Monday\n3  What may be lost?\n5  {lesson}\n5  {lesson}\n")
        case.call("export", self.path("monday.playlist"), "--slides", self.path("monday.pdf"))
        with open(self.path("monday.pdf"), "rb") as file:
            assert len(re.findall(rb"/MediaBox", with_objects_unpacked(file.read()))) == 1 + 5 + 5
        assert b"only become slides" in case.call("export", self.path("monday.playlist"), "--png", self.path("no.png"), expect=1).stderr

    def test_slides_show_the_pictures_of_a_playlist_and_of_a_wall(self):
        case.picture_lesson(self.folder.name)
        with open(self.path("pictures.playlist"), "w", encoding="utf-8") as file:
            file.write("1 sites.png\n1 picture.md\n")
        case.call("export", file.name, "--slides", self.path("pictures.pdf"))
        with open(self.path("pictures.pdf"), "rb") as file:
            pdf = with_objects_unpacked(file.read())
        assert len(re.findall(rb"/MediaBox", pdf)) == 1 + 2
        images = re.finditer(rb"/Subtype /Image.*?stream\r?\n", pdf, re.DOTALL)
        red_and_white = (b"\xff\0\0" * 16 + b"\xff" * 48) * 16
        assert [zlib.decompressobj().decompress(pdf[one.end():]) for one in images] == [red_and_white] * 2

    def test_a_built_in_playlist_is_found_by_its_name(self):
        assert b"only become slides" in case.call("export", "zh/lecture", "--png", self.path("no.png"), expect=1).stderr
        assert b"cannot be opened" in case.call("export", "lectures", "--png", self.path("no.png"), expect=2).stderr

    def test_a_lesson_with_a_wrong_answer_is_refused(self):
        path = case.lesson(self.folder.name)
        with open(path, encoding="utf-8") as file:
            text = file.read()
        with open(path, "w", encoding="utf-8") as file:
            file.write(text.replace("crash n2", "crash n3"))
        assert b"is marked" in case.call("export", path, "--slides", self.path("no.pdf"), expect=7).stderr
        assert not os.path.exists(self.path("no.pdf"))

    @unittest.skipUnless(shutil.which("ffprobe"), "no ffmpeg")
    def test_the_film_of_a_lesson_has_chapters_and_captions_and_skips_trims(self):
        film = self.path("story.mp4")
        case.call("export", case.lesson(self.folder.name), "--mp4", film, "--size", "320x180", "--fps", "5")
        probed = json.loads(subprocess.check_output(
            ["ffprobe", "-v", "error", "-of", "json", "-show_chapters", "-show_format", film]))
        assert [one["tags"]["title"] for one in probed["chapters"]] == ["A story", "One = 1; two", "Two"]
        assert 12 < float(probed["format"]["duration"]) < 30
        with open(self.path("story.vtt"), encoding="utf-8") as file:
            captions = file.read()
        assert captions.count("-->") == 5
        assert html.escape(case.NASTY, quote=False) in captions
        assert not any("chapters" in name for name in os.listdir(self.folder.name))

    def test_a_still_picture_is_not_repeated_and_the_film_keeps_its_length(self):
        for fps in (2, 25):
            lengths = {}
            for ending in ("mp4", "gif"):
                film = self.path("uneven." + ending)
                case.call("export", case.lesson(self.folder.name), "--" + ending, film, "--size", "160x90", "--fps", str(fps))
                probed = json.loads(subprocess.check_output(
                    ["ffprobe", "-v", "error", "-of", "json", "-select_streams", "v", "-show_entries", "packet=pts_time,duration_time", film]))
                last = probed["packets"][-1]
                lengths[ending] = float(last["pts_time"]) + float(last["duration_time"])
                self.assertLess(len(probed["packets"]), 0.8 * lengths[ending] * fps, (ending, fps))
            with open(self.path("uneven.vtt"), encoding="utf-8") as file:
                minutes, seconds = re.findall(r"--> 00:(\d+):([\d.]+)", file.read())[-1]
            for ending, length in lengths.items():
                self.assertAlmostEqual(length, 60 * int(minutes) + float(seconds), delta=0.005, msg=(ending, fps))


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])

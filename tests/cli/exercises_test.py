"""`raftarium exercises`. Python's own readers open the files, and figure 2 is written out here once more to check the core's answers."""
import base64
import json
import re
import shutil
import subprocess
import sys
import unittest
import zipfile
from html.parser import HTMLParser
from urllib.parse import unquote
from xml.etree import ElementTree

from cli_case import CliCase

FIGURE_8 = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\n"
PNG = b"\x89PNG\r\n\x1a\n"


class Html(HTMLParser):
    def __init__(self, html):
        super().__init__()
        self.texts, self.image = [], None
        self.feed(html)

    def handle_data(self, data):
        self.texts.append(data)

    def handle_starttag(self, tag, attrs):
        if tag == "img":
            self.image = dict(attrs)


def figure_2(problem):
    log, text = problem["logs"][0], problem["question"]
    field = {name: int(value) for name, value in re.findall(r"(\w+)=(\d+)", text)}
    if "RequestVote" in text:
        taken = f"in term {field['term']}, and have voted" in text
        return {"accepts": not taken and (field["lastLogTerm"], field["lastLogIndex"]) >= (log[-1], len(log)), "log": log}
    previous = field["prevLogIndex"]
    if previous > len(log) or log[previous - 1] != field["prevLogTerm"]:
        return {"accepts": False, "log": log}
    for place, term in enumerate(map(int, re.search(r"\[(.*)\]", text)[1].split()), previous):
        if place >= len(log) or log[place] != term:
            log = [*log[:place], term]
    return {"accepts": True, "log": log}


class Exercises(CliCase):
    def problems(self, *options):
        result = self.run_cli("exercises", "--json", self.path("p.json"), *options)
        self.assertEqual(result.exit, 0, result.err)
        with open(self.path("p.json"), encoding="utf-8") as file:
            return json.load(file)

    def same_question(self, problem, html, options):
        """`options` are (HTML, is right, HTML of the feedback)."""
        self.assertEqual(Html(html).texts[0], problem["question"])
        self.assertIn(", ".join(map(str, problem["logs"][0])), Html(html).image["alt"])
        self.assertEqual([{"text": Html(text).texts[0], "right": right, "feedback": Html(feedback).texts[0]}
                          for text, right, feedback in options], problem["options"])

    def test_the_seed_decides(self):
        first = self.problems("--seed", "7")
        self.assertEqual(len(first), 40)
        self.assertEqual(self.problems("--seed", "7", "--count", "8"), first[:8])
        self.assertNotEqual(self.problems("--seed", "8"), first)

    def test_answers_are_those_of_logs_and_of_figure_2(self):
        for problem in self.problems("--count", "12", "--kind", "occur,elect,entry", "--level", "3"):
            text = "".join(f"n{number}: {log}\n" for number, log in enumerate(problem["logs"], 1))
            said = json.loads(self.run_cli("logs", self.write("l.txt", text), "--json").out)
            field = {"occur": "can_occur", "elect": "can_be_elected", "entry": "entries"}[problem["kind"]]
            self.assertEqual(problem["answer"], said[field][problem["entry"]] if problem["entry"] else said[field])
        for problem in self.problems("--count", "280", "--kind", "node"):
            self.assertEqual(problem["answer"], figure_2(problem), problem["question"])
            right = next(option["text"] for option in problem["options"] if option["right"])
            self.assertEqual(right.startswith(("success", "I grant")), problem["answer"]["accepts"])

    def test_moodle(self):
        problems = {f"{one['kind']} {one['number']}": one for one in self.problems("--count", "8", "--moodle", self.path("m.xml"))}
        questions = ElementTree.parse(self.path("m.xml")).findall("question[@type='multichoice']")
        self.assertEqual(len(questions), 8)
        self.assertEqual({one.text for one in ElementTree.parse(self.path("m.xml")).findall("question/category/text")},
                         {f"top/Raft/{one['kind']}" for one in problems.values()})
        for question in questions:
            self.same_question(problems[question.findtext("name/text")], question.findtext("questiontext/text"),
                               [(one.findtext("text"), one.get("fraction") == "100", one.findtext("feedback/text"))
                                for one in question.findall("answer")])
            self.assertTrue(base64.b64decode(question.findtext("questiontext/file"), validate=True).startswith(PNG))

    def test_qti(self):
        problems = self.problems("--count", "8", "--qti", self.path("q.zip"))
        with zipfile.ZipFile(self.path("q.zip")) as package:
            self.assertIsNone(package.testzip())
            manifest = ElementTree.fromstring(package.read("imsmanifest.xml"))
            self.assertEqual({one.get("href") for one in manifest.findall(".//{*}file")} | {"imsmanifest.xml"}, set(package.namelist()))
            quiz = ElementTree.fromstring(package.read(manifest.find(".//{*}resource[@type='imsqti_xmlv1p2']").get("href")))
            for problem, item in zip(problems, quiz.findall(".//{*}item"), strict=True):
                html = item.findtext("{*}presentation/{*}material/{*}mattext")
                right = item.findtext(".//{*}respcondition[@continue='No']//{*}varequal")
                notes = {one.findtext(".//{*}varequal"): one.find("{*}displayfeedback").get("linkrefid")
                         for one in item.findall(".//{*}respcondition[@continue='Yes']")}
                feedback = {one.get("ident"): one.findtext(".//{*}mattext") for one in item.findall("{*}itemfeedback")}
                self.same_question(problem, html, [(one.findtext(".//{*}mattext"), one.get("ident") == right, feedback[notes[one.get("ident")]])
                                                   for one in item.findall(".//{*}response_label")])
                self.assertTrue(package.read(unquote(Html(html).image["src"]).removeprefix("$IMS-CC-FILEBASE$/")).startswith(PNG))

    @unittest.skipUnless(shutil.which("pdftotext"), "pdftotext is missing")
    def test_the_key_has_pages_of_its_own(self):
        problems = self.problems("--count", "6", "--seed", "4711", "--pdf", self.path("p.pdf"))
        text = subprocess.run(["pdftotext", "-layout", self.path("p.pdf"), "-"], capture_output=True, text=True, check=True).stdout
        first, second, key = (" ".join(page.split()) for page in text.split("\f")[:-1])
        self.assertTrue(first.startswith("Raft: exercises, page 1") and second.startswith("Raft: exercises, page 2"))
        self.assertNotIn("4711", first + second)
        for problem in problems:
            letter = "ABCD"[[option["right"] for option in problem["options"]].index(True)]
            self.assertIn(f"{problem['number']} {letter} {problem['why']}", key)
            self.assertNotIn(problem["why"], first + second)

    @unittest.skipUnless(shutil.which("pdftotext"), "pdftotext is missing")
    def test_own_logs_and_a_key_in_its_own_file(self):
        logs = self.write("figure-8.txt", FIGURE_8)
        problems = self.problems(logs, "--pdf", self.path("p.pdf"), "--html", self.path("p.html"), "--key", self.path("k.pdf"))
        self.assertEqual([(one["kind"], one["answer"]) for one in problems],
                         [("occur", True), ("elect", [1, 2, 3, 5]), ("entry", "possible"), ("entry", "safe")])
        sheet, key = (" ".join(subprocess.run(["pdftotext", "-layout", self.path(name), "-"], capture_output=True, text=True,
                                              check=True).stdout.split()) for name in ("p.pdf", "k.pdf"))
        with open(self.path("p.html"), encoding="utf-8") as file:
            page = " ".join(Html(file.read()).texts)
        for problem in problems:
            self.assertEqual(problem["logs"], [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]])
            for text in (sheet, page):
                self.assertIn(problem["question"], text)
                self.assertNotIn(problem["why"], text)
            self.assertIn(problem["why"], key)
        self.assertNotIn("Name:", key)

    def test_refusals_with_own_logs(self):
        logs, out = self.write("figure-8.txt", FIGURE_8), self.path("p.json")
        self.check(1, "give --count 6 or less", "exercises", logs, "--count", "7", "--json", out)
        self.assertEqual(len(self.problems(logs, "--count", "6")), 6)
        self.check(1, "--level", "exercises", logs, "--level", "2", "--json", out)
        self.check(1, "--kind node", "exercises", logs, "--kind", "node", "--json", out)
        self.check(1, "would overwrite", "exercises", logs, "--json", logs)

    def test_the_advice_for_too_many_problems_works(self):
        refused = self.run_cli("exercises", "--level", "1", "--kind", "entry", "--count", "2000", "--json", self.path("p.json"))
        self.assertEqual(refused.exit, 1)
        count = re.search(r"--count (\d+) or less", refused.err)[1]
        self.assertEqual(len(self.problems("--level", "1", "--kind", "entry", "--count", count)), int(count))

    def test_a_proof_becomes_a_lesson(self):
        lesson = self.path("proof.md")
        self.assertEqual(self.run_cli("logs", self.write("l.txt", FIGURE_8), "--witness", lesson, "--of", "lose 2:2").exit, 0)
        self.assertEqual(self.run_cli("lesson", "check", lesson).exit, 0)
        with open(lesson, encoding="utf-8") as file:
            self.assertIn("Entry 2:2 is gone from all logs.", file.read())

    def test_chinese(self):
        self.assertIn("任期", self.problems("--count", "1", "--lang", "zh")[0]["question"])

    def test_refusals(self):
        self.check(1, "say where to write them", "exercises")
        self.check(1, "--kind", "exercises", "--kind", "occur,", "--json", self.path("p"))
        self.check(1, "--count", "exercises", "--count", "2001", "--json", self.path("p"))
        self.check(1, "name one file", "exercises", "--pdf", self.path("p"), "--json", self.path("p"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

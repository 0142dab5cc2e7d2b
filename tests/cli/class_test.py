#!/usr/bin/env python3
"""raftarium lesson hand-in and report: from what one learner has answered to what a class has."""
import csv
import io
import json
import os
import sys
import unittest
from typing import Any

from cli_case import CliCase

LESSON = """---
title: Who leads
goal: G
minutes: 1
---
## One

```predict
Q: Who leads?
- [x] One | a
- [ ] Two | b
- [ ] Nobody | c
```

## Two

```predict
Q: And {}?
- [ ] One | a
- [x] Two | b
```
"""

# What its two questions are known by (app/teaching/progress/question.h).
MARKS = ["12d77c0e30692b3a", "0e795b1e5d176754"]


class Class(CliCase):
    def setUp(self) -> None:
        super().setUp()
        os.environ["XDG_STATE_HOME"] = self.path("state")
        self.addCleanup(os.environ.pop, "XDG_STATE_HOME")

    def learn(self, *lines: dict[str, Any]) -> None:
        os.makedirs(self.path("state/raftarium"), exist_ok=True)
        head = {"raftarium": "learning", "version": 1}
        self.write("state/raftarium/learning.jsonl", "".join(json.dumps(line) + "\n" for line in (head, *lines)))

    def learner(self, name: str, answers: dict[str, list[int]], **options: Any) -> str:
        """A file that somebody hands in; the first option of `a` is right."""
        questions = [{"question": key, "step": 1, "number": 1,
                      "answers": [{"choice": choice, "right": choice == 1} for choice in choices]}
                     for key, choices in answers.items()]
        lesson = {"lesson": "50-who", "step": 2, "steps": 2, "finished": True, "questions": questions, **options}
        return self.write(name + ".json", json.dumps({"raftarium": "answers", "version": 1, "name": name, "copy": name,
                                                      "lessons": [lesson]}))

    def test_hand_in(self) -> None:
        out = self.path("ana.json")
        self.check(7, "no lesson has been started", "lesson", "hand-in", out)
        self.learn({"lesson": "01-first-election", "step": 3, "steps": 7, "finished": False, "at": 1700000000},
                   {"lesson": "01-first-election", "question": "ab", "step": 2, "number": 1, "choice": 3, "right": False,
                    "at": 1700000000})
        self.assertEqual(self.run_cli("lesson", "hand-in", out).exit, 0)
        with open(out, encoding="utf-8") as file:
            text = file.read()
        self.assertNotIn("1700000000", text)
        self.assertNotIn("name", text)
        self.assertEqual(json.loads(text)["lessons"], [
            {"lesson": "01-first-election", "step": 3, "steps": 7, "finished": False, "questions": [
                {"question": "ab", "step": 2, "number": 1, "answers": [{"choice": 3, "right": False}]}]}])
        self.assertEqual(self.run_cli("lesson", "hand-in", "--name", "Ana", out).exit, 0)
        with open(out, encoding="utf-8") as file:
            self.assertEqual(json.load(file)["name"], "Ana")
        self.check(1, "a name has at most", "lesson", "hand-in", "--name", "x" * 300, out)
        self.check(2, self.path("no"), "lesson", "hand-in", self.path("no/folder.json"))
        self.learn({"raftarium": "learning", "version": 9})
        self.check(2, "newer version", "lesson", "hand-in", out)

    def test_report(self) -> None:
        lesson = self.write("50-who.md", LESSON.format("then"))
        files = [self.learner("ana", {"x": [3, 1]}), self.learner("bo", {"x": [2]}), self.learner("li", {"x": [3]}),
                 self.learner("mo", {"x": [1, 2]})]
        result = self.run_cli("lesson", "report", *files, "--json")
        self.assertEqual(result.exit, 0, result.err)
        self.assertIn("50-who: its text is not here", result.err)
        self.assertEqual(json.loads(result.out), {
            "lesson": "50-who", "step": 1, "number": 1, "question": "x", "text": None, "answered": 4, "right": 1,
            "wrong": [{"choice": 3, "text": None, "learners": 2}, {"choice": 2, "text": None, "learners": 1}]})
        known = MARKS
        files = [self.learner("ana", {known[0]: [3, 1]}), self.learner("bo", {known[0]: [2], known[1]: [1]}),
                 self.learner("li", {known[0]: [3], "gone": [2]})]
        result = self.run_cli("lesson", "report", lesson, *files)
        self.assertEqual((result.exit, result.err), (0, ""))
        self.assertEqual(result.out.splitlines(), [
            "3 learners: ana, bo, li", "",
            "50-who: Who leads (begun by 3, finished by 3)",
            "  step 1, question 1: Who leads?", "    3 answered, 0 right", "    2 wrong: Nobody", "    1 wrong: Two",
            "  step 1, question 1: is not in the lesson as it is here", "    1 answered, 0 right", "    1 wrong: answer 2",
            "  step 2, question 1: And then?", "    1 answered, 1 right"])

    def test_csv_has_puzzles_and_practice(self) -> None:
        self.learn({"raftarium": "learning", "version": 2}, {"puzzle": "01-polite-voter", "moves": 4, "at": 1},
                   {"practice": "elect", "level": 1, "sitting": "a", "answered": 5, "right": 3},
                   {"practice": "elect", "level": 1, "sitting": "b", "answered": 2, "right": 2})
        name = '=李, "L"\nII'
        result = self.run_cli("lesson", "hand-in", self.path("new.json"), "--name", name)
        self.assertIn("1 puzzle, 7 problems", result.out)
        result = self.run_cli("lesson", "report", self.path("new.json"), self.learner("ana", {"x": [3, 1]}), "--csv")
        self.assertEqual((result.exit, result.err), (0, ""))
        columns = ("name", "questions_answered", "puzzles_solved", "puzzle_01-polite-voter_moves", "practice_answered", "practice_elect_right")
        rows = csv.DictReader(io.StringIO(result.out.removeprefix("\ufeff")))
        self.assertEqual([[row[column] for column in columns] for row in rows],
                         [["'" + name, "0", "1", "4", "7", "5"], ["ana", "1", "", "", "", ""]])
        self.check(1, "choose --csv or --json", "lesson", "report", self.path("new.json"), "--csv", "--json")

    def test_files_that_are_none(self) -> None:
        whole = self.learner("ana", {"x": [3]})
        more = self.write("later.json", self.text(self.learner("b", {"x": [3, 1], "y": [1]})).replace('"name": "b"', '"name": "ana"'))
        os.remove(self.path("b.json"))
        copy = self.write("copy.json", self.text(whole))
        cut = self.write("cut.json", self.text(whole)[:100])
        foreign = self.write("foreign.json", '{"raftarium":"run","version":1}')
        newer = self.write("newer.json", self.text(whole).replace('"version": 1', '"version": 2'))
        bad = self.write("zz.json", self.text(whole).replace('"choice": 3', '"choice": -3'))
        result = self.run_cli("lesson", "report", self.folder.name, self.path("none.json"), "--json")
        self.assertEqual(result.exit, 2)
        self.assertEqual(json.loads(result.out.splitlines()[0])["answered"], 1)
        for path, why in ((cut, "not valid JSON"), (foreign, "`lesson hand-in` did not write it"), (newer, "newer version"),
                          (bad, "'choice'"), (self.path("none.json"), "no such file"), (copy, "is left out")):
            with self.subTest(path):
                self.assertTrue(any(path in line and why.lower() in line.lower() for line in result.err.splitlines()), result.err)
        self.assertIn(more, result.err)
        self.check(2, "nothing to report on", "lesson", "report", self.write("50-x.md", LESSON.format("x")))

    def text(self, path: str) -> str:
        with open(path, encoding="utf-8") as file:
            return file.read()

    def test_texts_of_others_reach_no_terminal(self) -> None:
        evil = "\x1b]0;x\x07\n\u202e"
        path = self.learner("a", {evil: [2]}, lesson="01" + evil)
        named = self.write("b.json", self.text(path).replace('"name": "a"', '"name": ' + json.dumps(evil)))
        for options in ([], ["--json"]):
            result = self.run_cli("lesson", "report", named, *options)
            self.assertEqual(result.exit, 0)
            for sign in "\x1b\x07\u202e":
                self.assertNotIn(sign, result.out + result.err)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

"""What the program prints and writes of texts and numbers that somebody else chose: no character that a terminal
obeys or that nobody sees stands there as it is, and beside a number beyond 2^53 stands its text.

    printed_test.py PROGRAM SCENARIOS HOSTILE
"""
import json
import struct
import sys
import unittest
from typing import Any, Iterator

from cli_case import CliCase
from hostile_test import message, number, position, record

# Escape sequences, controls of ASCII and beyond, marks of direction, separators of lines, and markup.
SEEN = "<script>alert(1)</script>&amp;\"'`]]>--><img src=x>"
OBEYED = "\x1b[31m\x1b]0;t\x07\x08\r\x7f\x85\x9b31m\u061c\u200e\u202eabc\u2066\u2028\u2029\ufeff"
TEXT = OBEYED + SEEN
LARGE = 2 ** 53 + 1


def unseen(text: str) -> "list[str]":
    return sorted({f"U+{ord(c):04X}" for c in text if c not in "\n\t" and (
        ord(c) < 0x20 or 0x7F <= ord(c) <= 0x9F or ord(c) in (0x61C, 0x200E, 0x200F, 0xFEFF)
        or 0x2028 <= ord(c) <= 0x202E or 0x2066 <= ord(c) <= 0x206F)})


def quoted(text: str) -> str:
    """As a scenario has it: what is ASCII escaped, the rest as it is."""
    return '"' + "".join(f"\\x{ord(c):02x}" if c in '"\\' or ord(c) < 0x20 or c == "\x7f" else c for c in text) + '"'


def without_text(value: Any) -> Iterator[str]:
    """The names of numbers that JavaScript rounds, and that nobody says otherwise."""
    if isinstance(value, list):
        for item in value:
            yield from without_text(item)
    if isinstance(value, dict):
        for name, item in value.items():
            if isinstance(item, int) and item > 2 ** 53 and value.get(name + "_text") != str(item):
                yield name
            yield from without_text(item)


def recording(*records: bytes, title: str = "") -> bytes:
    about = record(8, message(1, title)) if title else b""
    header = record(1, number(1, 6) + number(2, 2 ** 64 - 1) + number(3, 3))
    return b"\x89RAFTREC" + struct.pack("<I", 2) + header + about + record(2, message(1, "main")) + b"".join(records)


class PrintedTest(CliCase):
    def look(self, *arguments: str, exits: "tuple[int, ...]" = (0,)) -> str:
        result = self.run_cli(*arguments)
        self.assertIn(result.exit, exits, (arguments, result.err))
        self.assertEqual(unseen(result.out), [], arguments)
        self.assertEqual(unseen(result.err), [], arguments)
        return result.out + result.err

    def look_into(self, name: str) -> str:
        with open(self.path(name), encoding="utf-8", newline="") as file:
            text = file.read()
        self.assertEqual(unseen(text), [], name)
        return text

    # --- characters

    def test_texts_of_a_run(self) -> None:
        key, value = quoted("k" + TEXT), quoted("v" + TEXT)
        scenario = self.write("a.scenario", (
            f"until leader any within 60\nput {key} {value}\nsay {quoted(TEXT)}\nbookmark {quoted(TEXT)}\ntick 20\n"
            f"get {key}\ntick 20\nexpect value n1 {key} = {value}\n"))
        run = self.path("a.raftrec")
        outputs = ("--record", run, "--history", self.path("h.jsonl"), "--trace", self.path("t.jsonl"))
        self.assertIn(SEEN.split('"', maxsplit=1)[0], self.look("run", scenario, *outputs))
        self.look("run", scenario, "--state")
        failing = self.write("b.scenario", f"until value n1 {key} = {value} within 2\n")
        self.look("run", failing, "--json", exits=(7,))
        self.look("replay", run, "--state")
        self.look("replay", run, "--at", "bookmark:" + OBEYED, exits=(1,))
        self.look("check", self.path("h.jsonl"))
        self.look("view", "--check", self.path("t.jsonl"))
        for form in ("html", "svg", "json", "trace"):
            self.look("export", run, "--" + form, self.path("out." + form))
            text = self.look_into("out." + form)
            self.assertNotIn("<script>alert", text if form in ("html", "svg") else "")
        self.look("replay", run, "--scenario", self.path("again.scenario"))
        self.look_into("again.scenario")
        self.look("run", self.path("again.scenario"))

    def test_texts_of_a_strange_recording(self) -> None:
        branch = record(2, message(1, "b\x9b\u202e<b>") + message(2, "main") + message(3, number(1, 0)))
        command = record(3, position(0, 0) + message(2, "crash n1 # \x1b\x9b\u202e"))
        path = self.write("a.raftrec", recording(command, branch, title="T\ncrash n2\n" + TEXT))
        self.look("branches", path)
        self.look("branches", path, "--json")
        self.look("diff", path, "main", "no\x1b\x9b", exits=(1,))
        self.look("replay", path, "--branch", "main", "--scenario", self.path("a.scenario"))
        lines = self.look_into("a.scenario").split("\n")
        self.assertTrue(lines[0].startswith("# T\\x0acrash n2\\x0a"), lines[0])
        self.assertEqual([line for line in lines if line.startswith("crash")], ["crash n1"])

    def test_texts_of_traces_and_histories(self) -> None:
        line = json.dumps({"tick": 1, "node": 1, "kind": "k" + TEXT, "term": 1, "reason": TEXT}, ensure_ascii=False)
        trace = self.write("t.jsonl", line + "\n" + line + "\n")
        self.look("view", "--check", trace, exits=(2,))  # no line has a known kind
        self.look("view", trace, "--out", self.path("out.jsonl"))
        self.look_into("out.jsonl")
        self.look("view", "--check", self.write("bad.jsonl", '{"tick":\x9b\u202e}'), exits=(2,))
        events = [{"client": 1, "op": "put", "key": TEXT, "value": TEXT, "call": 1, "return": 2, "ok": True},
                  {"client": 1, "op": "get", "key": TEXT, "output": OBEYED, "call": 3, "return": 4, "ok": True}]
        history = self.write("h.jsonl", "\n".join(json.dumps(event, ensure_ascii=False) for event in events))
        self.look("check", history, exits=(5,))
        self.look("check", history, "--json", exits=(5,))
        self.look("check", self.write("h.edn", "{:process 0 :type :invoke :f :w\x1b\x9b\u202e :value 3}"), exits=(2,))

    def test_names_of_files(self) -> None:
        name = "n\x1b[31m\x9b\u202e\u2028\r\x08"
        for command in (("run",), ("replay",), ("check",), ("view", "--check"), ("interact",), ("lesson", "check"),
                        ("lesson", "check", "--json"), ("lesson", "report"), ("disk", "check"), ("disk", "boot"),
                        ("branches",), ("link",)):
            with self.subTest(command):
                self.assertIn("n\\x1b[31m\\u009b\\u202e", self.look(*command, self.path(name), exits=(1, 2)))

    # --- numbers

    def numbers(self, text: str) -> None:
        """Of an object or a list, or of a line each."""
        for value in [json.loads(text)] if "\n{" not in text else map(json.loads, text.strip().split("\n")):
            self.assertEqual(list(without_text(value)), [], text[:300])

    def test_numbers_of_a_run(self) -> None:
        scenario = self.write("a.scenario", f"seed {2 ** 64 - 1}\nuntil leader any\nput x 1 as c{LARGE}\ntick 20\n")
        run = self.path("a.raftrec")
        state = self.look("run", scenario, "--state", "--record", run, "--history", self.path("h.jsonl"))
        self.assertIn(f'"client_text":"{LARGE}"', state)
        self.numbers(state)
        self.numbers(self.look_into("h.jsonl"))
        self.look("check", self.path("h.jsonl"))
        self.look("export", run, "--json", self.path("run.json"))
        self.numbers(self.look_into("run.json").replace("\n", ""))

    def test_numbers_of_somebody_else(self) -> None:
        path = self.write("a.raftrec", recording(record(9, position(10, LARGE))))
        branches = self.run_cli("branches", path, "--json").out
        self.assertIn(f'"end_event_text":"{LARGE}"', branches)
        self.numbers(branches)
        trace = self.write("t.jsonl", json.dumps({"tick": 1, "node": 1, "kind": "commit", "term": LARGE,
                                                  "commit": LARGE, "id": LARGE}))
        self.look("view", trace, "--out", self.path("out.jsonl"))
        self.numbers(self.look_into("out.jsonl"))
        question = {"question": "q", "step": LARGE, "number": LARGE, "answers": [{"choice": LARGE, "right": False}]}
        lesson = {"lesson": "l", "step": 1, "steps": 1, "finished": False, "questions": [question]}
        handed_in = {"raftarium": "answers", "version": 1, "copy": "1234567890abcdef", "lessons": [lesson]}
        report = self.run_cli("lesson", "report", "--json", self.write("a.json", json.dumps(handed_in)))
        self.assertIn(f'"choice_text":"{LARGE}"', report.out)
        self.numbers(report.out)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

"""Every text format as people save and type it: the same result as the clean file, or the cause."""
import os
import re
import shutil
import subprocess
import unittest
from pathlib import Path

from cli_case import LEADER_CRASH, PROGRAM, CliCase

ROOT = Path(__file__).resolve().parents[2]
TRACES = os.path.join(os.path.dirname(os.path.abspath(__file__)), os.pardir, "addons", "own_raft", "readers", "traces")

SCENARIO = 'seed 7\nnodes 3\nuntil leader any\nput x "é 语 😀"\n\n# done\ntick 30\n'
CORES = "".join(line + "\n----\n\n" for line in (
    "log-level none", "add-nodes 1 voters=(1) index=3", "campaign 1", "stabilize", "log-level info", "raft-state"))
LESSON = """---
title: A first lesson
goal: "Know it"
minutes: 5
needs: []
---

## Look – a leader

Text “as it is”.

- one

```raft
seed 7
until leader any
```

```predict
Q: Who leads?
- [x] One | yes
- [ ] Two | no
```

## Next

More.
"""
PUZZLE = """---
title: "Two crowns"
goal: No two
minutes: 2
---

Three nodes.

```task
Make two nodes lead the same term.
```

```puzzle
nodes 3
elections 2
mistake vote-twice
goal violation election-safety
fewest 6
```

```solution
campaign n1
campaign n2
deliver vote n1->n2
deliver vote n2->n1
deliver vote-reply n2->n1
deliver vote-reply n1->n2
```
"""
HANDED_IN = """{"raftarium":"answers","version":1,"name":"É","copy":"a","lessons":[
{"lesson":"31-lab-term-zero","step":2,"steps":4,"finished":false,"questions":[]}]}
"""
LEARNT = """{"raftarium":"learning","version":1}
{"lesson":"31-lab-term-zero","step":2,"steps":4,"finished":false,"at":1700000000}
"""
PLAYLIST = "title: A lecture\n\n3  What may be lost?\n8? 01-lesson.md  The first\n"
TRACE = """{"tick":0,"node":1,"kind":"start","term":0}
{"tick":0,"node":2,"kind":"start","term":0}
{"tick":9,"node":1,"kind":"role","term":2,"role":"leader"}
{"tick":9.5,"node":2,"kind":"role","term":2,"role":"leader"}
"""
HISTORY = """{"client":1,"op":"put","key":"é","value":"1","call":1,"return":3,"ok":true}
{"client":2,"op":"get","key":"é","call":4,"return":5,"ok":true,"output":null}
"""
EDN = """{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 2}
"""
RULES = "# mine\nline unit=ms : ^(?<tick>\\d+) S(?<node>\\d+)\nrole role=leader : becomes leader in (?<term>\\d+)\n"
PRINTED = "10 S1 becomes leader in 2\n20 S2 becomes leader in 2\n30 S2 says é\n"


def mixed(text):
    lines = text.split("\n")
    return "".join(line + ("\r\n" if i % 2 else "\n") for i, line in enumerate(lines[:-1]))


# As editors, Windows, old Macs and PowerShell save a text.
SAVED = {
    "a byte order mark": lambda text: b"\xef\xbb\xbf" + text.encode(),
    "UTF-16 with its mark": lambda text: text.encode("utf-16"),
    "UTF-16 the other way round": lambda text: b"\xfe\xff" + text.encode("utf-16-be"),
    "line ends of Windows": lambda text: text.replace("\n", "\r\n").encode(),
    "Notepad's Unicode": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
    "line ends of old Macs": lambda text: text.replace("\n", "\r").encode(),
    "mixed line ends": lambda text: mixed(text).encode(),
    "no end behind the last line": lambda text: text.rstrip("\n").encode(),
    "blanks at the ends": lambda text: text.replace("\n", " \t\n").encode(),
}


class Texts(CliCase):
    def results(self, command, name, text, capital):
        """Of the clean file, of each way to save it, of a pipe, and of a name in capitals."""
        self.write("01-lesson.md", LESSON)

        def result(data, file=name):
            path = self.write(file, data)
            done = self.run_cli(*[path if word == "{}" else word for word in command])
            out = re.sub(r"[ \t]+\n", "\n", done.out)  # `interact` gives out what it has read
            return done.exit, out.replace(path, "FILE"), done.err.replace(path, "FILE")
        clean = result(text)
        self.assertNotIn(clean[0], (1, 2), clean)
        for how, save in SAVED.items():
            with self.subTest(how):
                self.assertEqual(result(save(text)), clean)
        with self.subTest("capitals"):
            self.assertEqual(result(text, capital), clean)
        with self.subTest("a pipe"):
            words = ["/dev/stdin" if word == "{}" else word for word in command]
            done = subprocess.run([PROGRAM, *words], input=SAVED["Notepad's Unicode"](text), capture_output=True,
                                  timeout=60, check=False)
            if not name.endswith(".playlist"):  # it lies beside its lessons
                self.assertEqual((done.returncode, done.stdout.decode().replace("/dev/stdin", "FILE")), clean[:2])
        return clean

    def test_scenarios(self):
        clean = self.results(["run", "{}"], "a.scenario", SCENARIO, "A.SCENARIO")
        self.assertIn("é 语 😀", clean[1])

    def test_interaction_files(self):
        clean = self.results(["interact", "{}"], "a.txt", CORES, "A.TXT")
        self.assertIn("1: StateLeader (Voter)", clean[1])

    def test_lessons(self):
        self.results(["lesson", "play", "--text", "{}"], "02-a.md", LESSON, "02-A.MD")
        self.results(["lesson", "check", "{}"], "02-a.md", LESSON, "02-A.MD")

    def test_puzzles(self):
        self.assertEqual(self.results(["lesson", "check", "{}"], "02-p.md", PUZZLE, "02-P.MD")[0], 0)
        for other in (PUZZLE.replace("```puzzle", "  ```Puzzle"), PUZZLE.replace("vote-twice", "Vote-Twice"),
                      "\n".join("\u200b" + line for line in PUZZLE.split("\n"))):
            with self.subTest(other):
                self.assertEqual(self.run_cli("lesson", "check", self.write("02-p.md", other)).exit, 0)

    def test_what_a_class_hands_in(self):
        self.assertEqual(self.results(["lesson", "report", "{}"], "a.json", HANDED_IN, "A.JSON")[0], 0)

    def test_what_was_learnt(self):
        os.environ["XDG_STATE_HOME"] = self.path("state")
        self.addCleanup(os.environ.pop, "XDG_STATE_HOME")
        os.makedirs(self.path("state/raftarium"))
        out = self.path("a.json")
        for how, save in SAVED.items():
            with self.subTest(how):
                self.write("state/raftarium/learning.jsonl", save(LEARNT))
                result = self.run_cli("lesson", "hand-in", out)
                self.assertEqual((result.exit, result.out, result.err), (0, out + ": 1 lesson\n", ""))
        self.write("state/raftarium/learning.jsonl", LEARNT + LEARNT.replace('"', "“"))
        self.assertIn("2 lines are damaged", self.run_cli("lesson", "hand-in", out).err)

    def test_playlists(self):
        self.assertEqual(self.results(["lesson", "check", "{}"], "a.playlist", PLAYLIST, "A.PLAYLIST")[0], 0)

    def test_traces(self):
        self.assertEqual(self.results(["view", "--check", "{}"], "a.jsonl", TRACE, "A.JSONL")[0], 4)

    def test_histories(self):
        self.assertEqual(self.results(["check", "{}"], "a.jsonl", HISTORY, "A.JSONL")[0], 5)
        self.assertEqual(self.results(["check", "{}"], "a.edn", EDN, "A.EDN")[0], 5)

    def test_printed_logs_and_their_rules(self):
        rules, printed = self.write("r.rules", RULES), self.write("p.log", PRINTED)
        self.assertEqual(self.results(["view", "--check", "--rules", rules, "{}"], "a.log", PRINTED, "A.LOG")[0], 4)
        self.assertEqual(self.results(["view", "--check", "--rules", "{}", printed], "a.rules", RULES, "A.RULES")[0], 4)

    def test_recordings_in_capitals(self):
        path, _ = self.record()
        os.rename(path, self.path("A.RAFTREC"))
        self.assertEqual(self.run_cli("replay", self.path("A.RAFTREC"), "--verify").exit, 0)

    def test_the_sentence_of_a_link_has_a_limit(self):
        path, _ = self.record()
        self.assertIn("&say=", self.run_cli("link", path, "--say", "Look at n3").out)
        self.check(1, "--say: the sentence has 5000 bytes", "link", path, "--say", "x" * 5000)

    def test_an_article_is_refused_before_anything_is_written(self):
        lesson, out = self.write("mine.md", "---\ntitle: Mine\n"), self.path("mine.html")
        self.check(1, "export to one file at a time", "export", lesson, "--article", out, "--png", self.path("mine.png"))
        self.check(1, "--theme does not apply to --article", "export", lesson, "--article", out, "--theme", "dark")
        self.check(1, "would overwrite a file that it is made from", "export", lesson, "--article", lesson)
        self.check(2, "nothing.md", "export", self.path("nothing.md"), "--article", out)
        self.assertFalse(os.path.exists(out))

    @unittest.skipIf(os.path.exists(os.environ.get("INSTALLED_PAGE", "")), "every copy of the program finds the installed page")
    def test_a_program_without_the_browser_edition_says_how_to_get_it(self):
        os.mkdir(self.path("bin"))
        alone = shutil.copy(PROGRAM, self.path("bin"))
        for source, option in ((LEADER_CRASH, "--app"), (ROOT / "lessons/01-first-election.md", "--article")):
            done = subprocess.run([alone, "export", source, option, self.path("out.html")], capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 2, done.stderr)
            self.assertRegex(done.stderr, r"\A.*run scripts/web .* or use a download.*--html works without it\n\Z")
            self.assertFalse(os.path.exists(self.path("out.html")))

    def test_each_example_of_the_window_is_listed_and_copied(self):
        listed = [line.split()[0] for line in self.run_cli("example").out.splitlines()]
        self.assertIn("old-leader.scenario", listed)
        for file in (ROOT / "assets/examples").iterdir():
            self.assertIn(file.name, listed)
            self.assertEqual(self.run_cli("example", file.name, cwd=self.folder.name).exit, 0)
            self.assertEqual(Path(self.path(file.name)).read_bytes(), file.read_bytes())

    def test_a_link_in_a_file(self):
        """As a mail program, a shortcut of Windows and a redirected shell have it."""
        path, state = self.record()
        link = self.run_cli("link", path, "--page", "https://example.org/raft/").out.strip()
        cut = "\n".join(link[i:i + 76] for i in range(0, len(link), 76))
        for name, data in {"a.txt": link + "\n", "b.txt": "<" + cut.replace("\n", "\r\n") + ">", "c.txt": link.encode("utf-16"),
                           "d.url": f"[InternetShortcut]\r\nURL={link}\r\nIconIndex=0\r\n"}.items():
            with self.subTest(name):
                shown = self.run_cli("replay", self.write(name, data), "--state")
                self.assertEqual(shown.exit, 0, shown.err)
                self.assertIn(state["digest"], shown.out)
        drawn = self.run_cli("shot", self.path("a.txt"), self.path("a.png"), "--size", "1024x768")
        self.assertEqual(drawn.exit, 0, drawn.err)
        self.check(2, "the link is cut or damaged", "replay", self.write("a.txt", link[:len(link) // 2]))
        self.check(2, "holds a link among other words", "replay", self.write("a.txt", f"Look:\n\n<{link}>\n\nBye"))
        for enclosed in ("<" + link + ">", link + "."):
            self.assertIn(state["digest"], self.run_cli("replay", enclosed, "--state").out)

    def test_numbers_as_other_programs_print_them(self):
        history = HISTORY.replace('"call":1,', '"call":1.0,').replace('"return":5', '"return":5e0')
        self.assertEqual(self.run_cli("check", self.write("a.jsonl", history)).exit, 5)
        trace = TRACE.replace('"tick":9,', '"tick":9e+00,').replace('"term":2', '"term":2.0')
        self.assertEqual(self.run_cli("view", "--check", self.write("a.jsonl", trace)).exit, 4)
        self.check(2, "'call' must be a whole number", "check", self.write("b.jsonl", HISTORY.replace('"call":1,', '"call":1.5,')))

    def test_names_in_other_letters(self):
        """Go prints the fields of a struct as "Term" and "EntryTerm"."""
        for other in (TRACE.replace('"role":', '"Role":'), TRACE.upper().replace("TRUE", "true"),
                      re.sub(r'"(tick|node|kind|term|role)":', lambda name: name[0].title(), TRACE)):
            with self.subTest(other):
                path = self.write("a.jsonl", other)
                self.assertEqual(self.run_cli("view", "--check", path).exit, 4)
                one = self.path("one.jsonl")
                self.assertEqual(self.run_cli("view", "--out", one, path).exit, 0)
                self.assertEqual(self.run_cli("view", "--check", one).exit, 4)
        own = TRACE.replace('"kind":"start"', '"kind":"start","Last":"my own"')
        self.assertEqual(self.run_cli("view", "--check", self.write("a.jsonl", own)).exit, 4)
        wrong = HISTORY.replace("null", '"2"')
        for other in (wrong.replace('"output"', '"Output"'), wrong.replace('"key"', '"KEY"')):
            with self.subTest(other):
                self.check(5, "no order of the operations", "check", self.write("a.jsonl", other))
        for other in (EDN.replace(":value", ":Value"), EDN.replace(":ok", ":OK"), EDN.replace(":read", ":READ")):
            with self.subTest(other):
                self.check(5, "no order of the operations", "check", self.write("a.edn", other))

    def test_lines_as_a_spreadsheet_saves_them(self):
        quoted = "".join('"' + line.replace('"', '""') + '"\n' for line in TRACE.splitlines())
        self.assertEqual(self.run_cli("view", "--check", self.write("a.jsonl", quoted)).exit, 4)

    def test_only_a_last_line_that_was_cut_off_is_left_out(self):
        cut = self.run_cli("view", "--check", self.write("a.jsonl", TRACE[:-9]))
        self.assertEqual((cut.exit, "line 4: the file ends within it" in cut.out), (0, True))
        self.check(2, "line 4: is not valid JSON near byte 61, at ';'", "view", "--check",
                   self.write("a.jsonl", TRACE.rstrip("\n") + ";"))

    def test_no_command_is_passed_over_behind_a_line_that_looks_empty(self):
        clean = self.run_cli("interact", self.write("a.txt", CORES)).out
        for empty in ("\u00a0", "\u200b", "\u2028", "\v", "\f", "\u3000 "):
            with self.subTest(empty):
                path = self.write("a.txt", CORES.replace("\n\n", "\n" + empty + "\n").replace("----", "----" + empty))
                shown = self.run_cli("interact", path)
                self.assertEqual((shown.exit, shown.out.count("\nok\n")), (0, clean.count("\nok\n")), shown.err)
                self.assertIn("1: StateLeader (Voter)", shown.out)
        self.assertIn("1: StateLeader (Voter)", self.run_cli("interact", self.write("a.txt", CORES.upper())).out)
        self.check(1, "line 4: '----' stands within the output", "interact",
                   self.write("a.txt", CORES.replace("\n\n", "\n")))

    def test_curly_quotes_and_dashes_in_a_shell(self):
        history = self.write("a.jsonl", HISTORY)
        for words, message in (((history, "--absent", "‘’"), "--absent begins with a curly quote ‘ (U+2018)"),
                               ((history, "—json"), "'—json' begins with a dash — (U+2014); write --json"),
                               ((history, "–-absent=x"), "write --absent"),
                               ((history, "–", "b"), "found 3 arguments")):
            with self.subTest(words):
                self.check(1, message, "check", *words)
        # What somebody has named so is found by its name.
        run = self.path("“a”.raftrec")
        self.assertEqual(self.run_cli("run", self.write("a.scenario", SCENARIO), "--record", run).exit, 0)
        self.assertEqual(self.run_cli("replay", run, "--branch", "“b”").err.count("begins with"), 0)
        data = self.run_cli("interact", self.write("a.txt", CORES.replace("campaign 1", "propose 1 “a b”")))
        self.assertIn("line 7: “a b”: curly quotes are part of the data", data.err)

    def test_a_lesson_from_other_keyboards_and_pages(self):
        clean = self.run_cli("lesson", "play", "--text", self.write("a.md", LESSON))
        for other in ("\n".join("\u200e" + line for line in LESSON.split("\n")), LESSON.replace("\n\n", "\u2028\n"),
                      LESSON.replace("title:", "title：").replace("Q:", "Q："), LESSON.replace("- [", "-\t[")):
            with self.subTest(other):
                played = self.run_cli("lesson", "play", "--text", self.write("a.md", other))
                self.assertEqual((played.exit, played.out), (clean.exit, clean.out), played.err)
        # A condition in other letters is one, and no comment.
        for label in ("holds:", "Holds:", "holds："):
            path = self.write("a.md", LESSON.replace("| yes", f"| {label} no leader").replace("\n## Next", "\n```raft\n"
                                                     "tick 1\n```\n\n## Next"))
            self.assertIn("is marked right, but", self.run_cli("lesson", "check", path).err)

    def test_a_rule_that_finds_nothing_since_it_looks_like_another(self):
        printed = self.write("p.log", PRINTED)
        shown = self.run_cli("view", "--check", "--rules", self.write("r", RULES.replace(" : ", "\t:\t")), printed)
        self.assertEqual(shown.exit, 4, shown.err)
        shown = self.run_cli("view", "--check", "--rules", self.write("r", RULES.replace("becomes leader", "“leader”")), printed)
        self.assertIn("the rule in line 3 finds nothing, and its column 20 has a curly quote “ (U+201C)", shown.out)

    def test_every_kind_of_text_gets_one_message_for_another_encoding(self):
        self.write("01-lesson.md", LESSON)
        printed = self.write("p.log", PRINTED)
        for name, text, *command in (
                ("a.scenario", "tick\n", "run"), ("a.md", LESSON, "lesson", "check"), ("a.md", PUZZLE, "lesson", "check"),
                ("a.playlist", PLAYLIST, "lesson", "check"), ("a.playlist", PLAYLIST, "export", "--slides", self.path("a.pptx")),
                ("a.jsonl", '{"key":"x"}\n', "check"), ("a.jsonl", "# long\n" * 50_000, "view", "--check"),
                ("a.txt", "add-nodes 1\n----\n", "interact"), ("a.raftlogs", "n1: 1 1\n", "logs"),
                ("a.rules", RULES, "view", "--check", printed, "--rules")):
            last = text.count("\n") + 1
            for data, line, column in ((text.encode() + "# Größe\n".encode("cp1252"), last, 5),
                                       (text.encode() + "# é".encode() + "选举\n".encode("gbk")[2:], last, 4),
                                       (text.encode("utf-16-le"), 1, 2), (text.encode("utf-16-be"), 1, 1),
                                       (text.encode("utf-16") + b"\x3d\xd8x\0", last, 1)):
                with self.subTest(command=command, end=data[-8:]):
                    result = self.run_cli(*command, self.write(name, data))
                    self.assertIn(result.exit, (1, 2))
                    self.assertIn(f"{name}: is not UTF-8 in line {line}, column {column}; save it as UTF-8", result.out + result.err)

    def test_a_printed_log_may_hold_any_bytes(self):
        printed = self.write("p.log", PRINTED.encode("cp1252") + b"\0\xff\n")
        self.assertEqual(self.run_cli("view", "--check", "--rules", self.write("r", RULES), printed).exit, 4)

    def test_characters_that_were_meant_otherwise_are_named(self):
        for command, name, text, exit_code, words in (
                (["run"], "a.scenario", "put x “a”\n", 1, ":1:7: a curly quote “ (U+201C)"),
                (["run"], "a.scenario", "cut n1–>n2\n", 1, ":1:7: a dash – (U+2013)"),
                (["run"], "a.scenario", "CRSH N1\n", 1, "try: crash n1"),
                (["run"], "a.scenario", "My first try\n", 1, ":1:1: expected a command"),
                (["interact"], "a.txt", "add-nodes\u00a01\n----\n", 1, "line 1: column 10 has a no-break space (U+00A0)"),
                (["check"], "a.jsonl", "{“client”:1}\n", 2, "column 2 has a curly quote “ (U+201C), JSON has \""),
                (["check"], "a.jsonl", "{'client':1}\n", 2, "column 2 has a ', JSON has \""),
                (["check"], "a.edn", "{:process 0, :type :invoke, :f :write, :value “a”}", 2, "a curly quote “ (U+201C)"),
                (["view", "--rules", "{}"], "a.rules", "role role=“x” : a\n", 2, "line 1: column 11 has a curly quote"),
                (["run"], "a.scenario", "put x a b'\n", 1, "put a text between two \""),
                (["run"], "a.scenario", "set N2 sync-latncy 1\n", 1, ":1:1: there is no option 'sync-latncy'"),
                (["run"], "a.scenario", "\u200etick\n", 1, ":1:1: a mark of direction (U+200E)"),
                (["run"], "a.scenario", "say \"a\"\v\n", 1, ":1:8: a control character"),
                (["check"], "a.jsonl", '{"ok":True}\n', 2, "column 7 has the word True, JSON has true"),
                (["check"], "a.jsonl", '{"client":"1"}\n', 2, "leave out the quotes around 1"),
                (["check"], "a.edn", '{:process 0, :type :invoke, :f :write, :value "a”}', 2, "line 1 has a curly quote ”"),
                (["lesson", "check"], "a.md", PUZZLE.replace("vote-twice", "vote–twice"), 1, "it has a dash – (U+2013)"),
                (["lesson", "check"], "a.playlist", "３ a.md\n", 1, "it has a full-width character ３ (U+FF13)"),
                (["run"], "a.scenario", b"PK\x03\x04", 1, "is a document of an office program"),
                (["check"], "a.jsonl", "<!DOCTYPE html>", 2, "is a web page"),
        ):
            with self.subTest(text):
                path = self.write(name, text)
                if "{}" in command:
                    self.check(exit_code, words, "view", "--rules", path, self.write("p", PRINTED))
                else:
                    self.check(exit_code, words, *command, path)

    def test_nothing_unseen_reaches_a_terminal(self):
        """Whatever a command says of a file."""
        unseen = "\x1b[31m\u009b31m\u0085\u202e\u2066\u2028\ufeff"
        json = unseen.replace("\x1b", "\\u001b")
        trace = self.write("a.jsonl", TRACE.replace("leader", "red" + json).replace("role", "x" + json))
        escaped = unseen.replace("\x1b", "\\x1b")
        scenario = self.write("a.scenario", f'seed 7\nuntil leader any\nsay "{escaped}"\nbookmark "{escaped}"\n'
                              f'put "k{escaped}" "{escaped}"\ntick 30\nexpect value n1 "k{escaped}" = 1\n')
        lesson = self.write("02-a.md", LESSON.replace("as it is", unseen[4:]))
        cores = self.write("a.txt", f"# {unseen}\nlog-level info\n----\n\npropose 7 {unseen}\n----\n")
        history = self.write("b.jsonl", HISTORY.replace("é", json))
        recording = self.path("a.raftrec")
        for command in (["run", scenario, "--record", recording], ["run", scenario, "--json"], ["run", scenario, "--state"],
                        ["replay", recording], ["replay", recording, "--scenario"], ["branches", recording],
                        ["replay", recording, "--state"],
                        ["view", "--check", trace], ["interact", cores], ["check", history], ["check", "--json", history],
                        ["lesson", "play", "--text", lesson], ["lesson", "check", lesson], ["run", self.path(unseen)],
                        ["disk", "check", scenario]):
            with self.subTest(command):
                result = self.run_cli(*command)
                self.assertNotEqual(result.out + result.err, "")
                for character in unseen.replace("[31m", "").replace("31m", ""):
                    self.assertNotIn(character, result.out + result.err)

    def test_a_blank_that_is_none_is_seen_where_values_differ(self):
        run = self.run_cli("run", self.write("a.scenario", 'seed 7\nuntil leader any\nput x "a\u00a0b"\ntick 30\n'
                                             'expect value n1 x = "a b"\n'))
        self.assertEqual(run.exit, 7)
        self.assertIn('"a\\xc2\\xa0b"', run.err)
        self.check(5, 'get of "a\\u00a0b"', "check", self.write("a.jsonl", HISTORY.replace(
            '"get","key":"é"', '"get","key":"a\u00a0b"').replace("null", '"1"')))

    def test_an_empty_file_says_so(self):
        for text in ("", "\n\n", "# nothing\nseed 7\n"):
            done = self.run_cli("run", self.write("a.scenario", text))
            self.assertEqual(done.exit, 0)
            self.assertIn("there is no command in it", done.err)
        self.check(2, "nothing was checked", "check", self.write("a.jsonl", ""))
        self.check(2, "nothing was checked", "view", "--check", self.write("a.jsonl", ""))

    def test_standard_input_is_read_once(self):
        done = subprocess.run([PROGRAM, "run", LEADER_CRASH, "--state"], capture_output=True, check=False)
        with open(LEADER_CRASH, "rb") as file:
            piped = subprocess.run([PROGRAM, "run", "/dev/stdin", "--state"], stdin=file, capture_output=True, check=False)
        self.assertEqual((piped.returncode, piped.stdout), (0, done.stdout))


if __name__ == "__main__":
    unittest.main(argv=["texts_test"])

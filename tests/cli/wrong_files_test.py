"""Every command gets every kind of file that it does not take, and says what it got and what it takes."""
import os
import re
import shutil
import subprocess
import sys
import unittest

from cli_case import PROGRAM, SCENARIOS, CliCase

ROOT = os.path.abspath(os.path.join(SCENARIOS, "..", ".."))
KINDS = {
    "r.raftrec": "a recording", "link.url": "a link to a run", "s.scenario": "a scenario", "t.jsonl": "a trace", "l.md": "a lesson",
    "z.md": "a puzzle", "y.playlist": "a lecture", "i.txt": "an interaction test of etcd", "o.log": "a printed log",
    "my.rules": "a file of rules for printed logs", "h.jsonl": "a history of requests", "d.txt": "a drawing of logs", "n.sqlite": "a database",
    "a.json": "a file of handed-in answers", "e.json": "a run that was exported as data", "p.png": "a picture", "folder": "a folder",
    "f.pdf": "a PDF document", "w.html": "a web page"}
RECORDING, RUN = "r.raftrec link.url", "r.raftrec link.url s.scenario"
NO_TEXT = "r.raftrec n.sqlite p.png f.pdf w.html folder"
# The command with @ for the file, the files that it takes, and those others for which it exits with 2 and not with 1. None: all.
COMMANDS = [
    ("@", RUN + " t.jsonl l.md z.md y.playlist i.txt d.txt folder", None),
    ("run @", "s.scenario", "folder"),
    ("run more.scenario --onto @", RECORDING, None),
    ("replay @", RECORDING, None),
    ("explain @", RUN + " t.jsonl l.md", "folder h.jsonl"),
    ("why @ no leader", RUN + " t.jsonl", "folder h.jsonl"),
    ("story @", RUN, "folder"),
    ("logs @", "d.txt", NO_TEXT),
    ("exercises @ --json out.json", "d.txt", NO_TEXT),
    ("branches @", RECORDING, None),
    ("diff @ r.raftrec", RECORDING, None),
    ("diff r.raftrec @", RECORDING, None),
    ("link @", RUN, "folder"),
    ("core calls @", RUN, "folder"),
    ("shot @ out.png", RUN + " t.jsonl l.md z.md i.txt folder", "h.jsonl"),
    ("export @ --json out.json", RUN + " l.md y.playlist", " ".join(set(KINDS) - {"z.md"})),
    ("export @ --article out.html", "l.md z.md", "folder"),
    ("lesson play @ --text", "l.md z.md", NO_TEXT),
    ("lesson check @", "l.md z.md y.playlist folder", NO_TEXT),
    ("lesson report @", "a.json l.md z.md folder", None),
    ("room @ --listen 127.0.0.1:0", "y.playlist", "folder"),
    ("view --check @", "t.jsonl", None),
    ("view --check t.jsonl @", "t.jsonl link.url", None),  # a further file may have only comments
    ("view --check --rules etcd @", "o.log i.txt", None),
    ("view --check --rules @ o.log", "my.rules", None),
    ("check @", "h.jsonl", None),
    ("shrink @", RECORDING, None),
    ("explore --from @", RUN, "folder"),
    ("disk extract @ --node n1 out.sqlite", RECORDING, None),
    ("disk show @ --node n1", RUN, "folder"),
    ("disk check @", "n.sqlite", None),
    ("disk boot @", "folder", None),
    ("interact @", "i.txt", NO_TEXT),
]


class WrongFiles(CliCase):
    def cli(self, line):
        return self.run_cli(*line.split(), cwd=self.folder.name)

    def setUp(self):
        super().setUp()
        self.write("s.scenario", "nodes 3\ntick 30\nput x 1\ntick 10\n")
        for line in ("run s.scenario --record r.raftrec --trace t.jsonl --history h.jsonl", "disk extract r.raftrec --node n1 n.sqlite",
                     "export r.raftrec --json e.json"):
            self.assertEqual(self.cli(line).exit, 0, line)
        self.write("link.url", self.cli("link r.raftrec").out)
        self.write("my.rules", self.cli("view --rules etcd").out)
        shutil.copy(os.path.join(ROOT, "lessons", "01-first-election.md"), self.path("l.md"))
        puzzles = os.path.join(ROOT, "assets", "puzzles")
        shutil.copy(os.path.join(puzzles, min(name for name in os.listdir(puzzles) if name.endswith(".md"))), self.path("z.md"))
        self.write("more.scenario", "tick 1\n")
        self.write("y.playlist", "title: Monday\n5 l.md\n3 Questions\n")
        self.write("i.txt", "add-nodes 1 voters=(1) index=2\n----\nINFO 1 became follower at term 0\n")
        self.write("o.log", "Mar 04 10:20:05 host etcd[700]: a1b2c3d4e5f60718 became leader at term 7\n")
        self.write("d.txt", "n1: 1 1 2\nn2: 1 1\nn3: 1\n")
        self.write("a.json", '{"raftarium":"answers","version":1,"name":"Ana","lessons":[]}\n')
        self.write("p.png", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR")
        self.write("f.pdf", "%PDF-1.7\n")
        self.write("w.html", "<!DOCTYPE html>\n<p>Hello</p>\n")
        os.mkdir(self.path("folder"))

    def test_each_command_with_each_kind(self):
        for command, taken, unreadable in COMMANDS:
            for name in sorted(set(KINDS) - set(taken.split())):
                with self.subTest(command=command, file=name):
                    result = self.cli(command.replace("@", "./" + name))
                    if "this build" in result.err:
                        continue
                    self.assertRegex(result.err.split("\n")[0], f"{name}: is {KINDS[name]}\\b.* takes an? ")
                    self.assertEqual(result.err.count(name + ":"), 1, result.err)
                    expected = 2 if unreadable is None or name in unreadable.split() else 1
                    self.assertEqual(result.exit, 3 if "--onto" in command and name != "folder" else expected)

    def test_no_command_that_reads_a_file_is_missing_here(self):
        for name in re.findall(r"^  ([a-z]+(?: [a-z-]+)?) +[a-z]", self.cli("--help").out.split("\noptions")[0], re.MULTILINE):
            usage = next((line for line in self.cli(name + " --help").out.splitlines() if line.startswith("usage")), "")
            if re.search("FILE|DIR|TRACE|LECTURE", usage):
                words = usage.split()[2:4]
                command = " ".join(words if words[1].isalpha() and words[1].islower() else words[:1])
                self.assertTrue(any(line.startswith(command + " ") for line, _, _ in COMMANDS), command)

    def test_the_window_says_how_to_name_a_drawing(self):
        error = self.cli("./d.txt").err
        self.assertTrue("this build" in error or "d.txt: is a drawing of logs; give it a name that ends in .raftlogs" in error, error)

    def test_the_whole_sentences(self):
        for line, error in (
                ("link t.jsonl", "t.jsonl: is a trace, but raftarium link takes a recording or a scenario; raftarium view reads it"),
                ("replay s.scenario", "s.scenario: is a scenario, but raftarium replay takes a recording; "
                 "raftarium run --record OUT.raftrec makes a recording of it"),
                ("view --check r.raftrec", "r.raftrec: is a recording, but raftarium view takes a trace; raftarium export --trace OUT.jsonl makes a "
                 "trace of it"),
                ("run more.scenario --onto t.jsonl", "t.jsonl: is a trace, but the option --onto takes a recording; raftarium view reads it"),
                ("replay f.pdf", "f.pdf: is a PDF document; raftarium replay takes a recording")):
            self.assertEqual(self.cli(line).err, f"raftarium: {error}\n")

    def test_the_content_counts_and_not_the_name(self):
        shutil.copy(self.path("t.jsonl"), self.path("t.raftrec"))
        self.assertIn("t.raftrec: is a trace, but", self.cli("replay t.raftrec").err)
        with open(self.path("t.jsonl"), encoding="utf-8") as file:
            self.write("trace.log", file.read().encode("utf-16"))
        self.assertIn("trace.log: is a trace; give it a name that ends in .jsonl", self.cli("explain trace.log").err)

    def test_a_mistake_in_the_right_kind_keeps_its_error(self):
        for name, text, line in (("b.scenario", "nodes 3\ncrsh n1\n", "why @ no leader"), ("b.txt", "nodes 3\ntick 1\ncrsh n1\n", "run @"),
                                 ("c.scenario", "n1: 1 2\nn2: 1\n", "run @"), ("b.txt", "boot n1 log=1\nboot n2 log=x\n", "logs @")):
            self.write(name, text)
            error = self.cli(line.replace("@", name)).err
            self.assertRegex(error, name + r":\d+:\d+: ")
            self.assertNotIn("takes a", error)
        with open(self.path("r.raftrec"), "rb") as file:
            self.write("cut.raftrec", file.read()[:10])
        self.assertIn("use an undamaged copy", self.cli("replay cut.raftrec").err)

    def test_a_pipe(self):
        self.write("long.log", "Mar 04 10:20:05 host etcd[700]: a1b2c3d4e5f60718 became leader at term 7\n" * 20000)
        self.write("b.scenario", "nodes 3\ncrsh n1\n")
        for line, name, exit_code, error in (
                ("link @", "t.jsonl", 1, "is a trace, but raftarium link takes a recording or a scenario"),
                ("view --check @", "s.scenario", 2, "is a scenario, but raftarium view takes a trace"),
                ("view --check @", "long.log", 2, "is a printed log, but raftarium view takes a trace"),
                ("check @", "d.txt", 2, "is a drawing of logs, but raftarium check takes a history"),
                ("logs @", "r.raftrec", 2, "is a recording, but raftarium logs takes a drawing of logs"),
                ("why @ no leader", "r.raftrec", 1, "is a recording; save it in a file whose name ends in .raftrec"),
                ("replay @", "r.raftrec", 2, "is not a regular file; raftarium replay takes a recording"),
                ("why @ no leader", "link.url", 1, "is a link to a run; save it in a file"),
                ("run @", "link.url", 1, "is a link to a run, but raftarium run takes a scenario"),
                ("interact @", "link.url", 1, "is a link to a run, but raftarium interact takes"),
                ("run @", "b.scenario", 1, "2:1: ")):
            with self.subTest(line=line, file=name), open(self.path(name), "rb") as file:
                done = subprocess.run([PROGRAM, *line.replace("@", "/dev/stdin").split()], input=file.read(), capture_output=True, timeout=60,
                                      check=False)
                self.assertRegex(done.stderr.decode(), "^raftarium: /dev/stdin: ?" + error)
                self.assertEqual(done.returncode, exit_code)

    def test_a_text_of_no_kind(self):
        self.write("mail.txt", "Dear all, the exam is on Monday.\n")
        self.assertRegex(self.cli("why mail.txt no leader").err, "mail.txt:1:1: .*; raftarium why takes a recording, a scenario or a trace")
        self.assertNotIn("undamaged", self.cli("replay mail.txt").err)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

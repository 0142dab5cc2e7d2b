"""No output destroys a user's work."""
import os
import shutil
import sqlite3
import sys
import unittest
from pathlib import Path

from cli_case import CliCase

RUN = "seed 4\nnodes 3\ncampaign n1\ntick 3\nput x 1\ntick 3\n"
LESSON = "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n```raft\nnodes 3\ntick 1\n```\nMy words.\n"
SMALL = "--to tick:1 --size 320x180 --fps 2"
# Each writer, with the usual ending of its output.
WRITERS = {
    "run a.scenario --record @": ".raftrec", "run a.scenario --history @": ".jsonl", "run a.scenario --trace @": ".jsonl",
    "replay a.raftrec --scenario @": ".scenario", "why down.scenario no leader --out @": ".scenario",
    "logs a.raftlogs --witness @": ".scenario", "explore --until leader_n1 --out @": ".scenario",
    "shot a.raftrec --size 640x480 @": ".png", "disk extract a.raftrec --node n1 @": ".sqlite", "view trace.jsonl --out @": ".jsonl",
    "export a.raftrec --html @": ".html", "export a.raftrec --svg @": ".svg", "export a.raftrec --png @ --size 320x180": ".png",
    "export a.raftrec --pdf @": ".pdf", "export a.raftrec --json @": ".json", "export a.raftrec --trace @": ".jsonl",
    "export a.playlist --slides @": ".pdf", "exercises --count 1 --html @": ".html", "exercises --count 1 --pdf @": ".pdf",
}
if shutil.which("ffmpeg"):
    WRITERS |= {f"export a.raftrec --gif @ {SMALL}": ".gif", f"export a.raftrec --mp4 @ {SMALL}": ".mp4"}
# These are only tried where they are refused, or with their usual ending.
BY_NAME = {"exercises --count 1 --json @": ".json", "exercises --count 1 --moodle @": ".xml", "exercises --count 1 --qti @": ".zip"}
ONLY_REFUSED = {"story a.raftrec --everything --out @": ".md", "lesson hand-in @": ".json", "shrink a.raftrec --out @": ".raftrec",
                "core calls a.raftrec --out @": ".calls", "export my.md --article @": ".html", "export a.raftrec --app @": ".html",
                "disk boot db --record @": ".raftrec", "exercises --count 1 --pdf new.pdf --key @": ".pdf"}


class Outputs(CliCase):
    def setUp(self):
        super().setUp()
        self.here = Path(self.folder.name)
        for name, text in {"a.scenario": RUN, "down.scenario": "seed 4\nnodes 3\ncrash n1\ncrash n3\ntick 40\n", "my.md": LESSON,
                           "a.playlist": "1 my.md\n", "a.raftlogs": "n1: 1 1\nn2: 1\nn3: 1\n"}.items():
            self.write(name, text)
        self.ok("run a.scenario --record a.raftrec --trace trace.jsonl --history history.jsonl")

    def call(self, line, output=""):
        return self.run_cli(*(word.replace("@", output).replace("_n1", " n1") for word in line.split()), cwd=self.folder.name)

    def ok(self, line, output=""):
        result = self.call(line, output)
        if "this build" in result.err:
            self.skipTest(result.err)
        self.assertEqual(result.exit, 0, (line, result.err))
        return result

    def files(self):
        return {path: path.read_bytes() for path in self.here.rglob("*") if path.is_file()}

    def refused(self, words, line, output=""):
        before = self.files()
        result = self.call(line, output)
        self.assertIn(result.exit, (1, 2), (line, output))
        self.assertIn(words, result.err, line)
        self.assertEqual(self.files(), before, line)

    def test_no_writer_replaces_work_of_another_kind(self):
        self.ok("disk extract a.raftrec --node n1 b.sqlite")
        for name in ("a.raftrec", "a.scenario", "my.md", "a.playlist", "a.raftlogs"):
            shutil.copy(self.here / name, self.here / ("b" + Path(name).suffix))
        for name, data in {"b.py": "print(1)\n", "b.docx": "PK\x03\x04", "notes": "my notes\n"}.items():
            self.write(name, data)
        for line, ending in (WRITERS | BY_NAME | ONLY_REFUSED).items():
            for name in ("b.raftrec", "b.scenario", "b.md", "b.playlist", "b.raftlogs", "b.sqlite", "b.py", "b.docx", "notes"):
                drafts = name == "b.md" and ("--scenario" in line or "--witness" in line)
                if not name.endswith(ending) and not drafts:
                    self.refused(f"{name}: ", line, name)

    def test_the_content_counts_for_more_than_the_name(self):
        shutil.copy(self.here / "a.raftrec", self.here / "run.html")
        self.refused("run.html: the output would overwrite a recording; choose a new name that ends in .html", "export my.md --html run.html")
        self.refused("would overwrite a trace", "run a.scenario --history trace.jsonl")
        self.refused("would overwrite a history", "run a.scenario --trace history.jsonl")
        os.symlink(self.write("mine.py", "print(1)\n"), self.here / "link.html")
        self.refused("link.html: the output would overwrite a file of another kind", "export my.md --html link.html")
        self.refused("cannot have a scenario's name", "run a.scenario --record new.scenario")
        (self.here / "picture.scenario").write_bytes(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR")
        self.refused("picture.scenario: the output would overwrite", "replay a.raftrec --scenario picture.scenario")

    def test_a_campaign_keeps_other_work_in_its_folder(self):
        (self.here / "found").mkdir()
        self.write("found/seed-44.raftrec", RUN)
        self.refused("seed-44.raftrec: the output would overwrite a scenario",
                     "fuzz --profile network --mistake vote-twice --seeds 44..44 --ticks 300 --out found")

    def test_each_writer_replaces_its_own_output(self):
        for number, (line, ending) in enumerate((WRITERS | BY_NAME).items()):
            for name in [f"{number}{ending}"] + [f"{number}.out"] * (line in WRITERS):
                self.ok(line, name)
                self.ok(line, name)
        self.assertEqual(list(self.here.glob("*.before*")), [])

    def test_the_database_of_another_program_stays(self):
        grades = sqlite3.connect(self.here / "grades.sqlite")
        grades.execute("CREATE TABLE grades(name)")
        grades.close()
        before = (self.here / "grades.sqlite").read_bytes()
        self.assertEqual(self.call("disk extract a.raftrec --node n1 grades.sqlite").exit, 2)
        self.assertEqual((self.here / "grades.sqlite").read_bytes(), before)

    def test_a_schedule_replaces_its_own_interaction_file(self):
        for _ in range(2):
            result = self.call("explore --mistake stable-without-term --campaigns 2 --entries 1 --reads 1 --out early.txt")
            self.assertEqual((result.exit, result.out.splitlines()[:1]), (4, ["interaction file: early.txt"]), result.err)

    def test_no_writer_replaces_what_its_job_reads(self):
        self.ok("export a.raftrec --png wall.png --size 320x180")
        shutil.copy(self.here / "wall.png", self.here / "slide.png")
        self.write("wall.md", LESSON + "```raft wall\n![A wall](wall.png)\n```\n")
        self.write("talk.playlist", "1 slide.png\n1 wall.md\n")
        os.symlink("wall.png", self.here / "soft.png")
        os.link(self.here / "wall.png", self.here / "hard.png")
        for name in ("slide.png", "wall.png", "soft.png", "hard.png"):
            self.refused(f"{name}: the output would overwrite a file that it is made from", "export talk.playlist --at slide:1 --png @", name)
        self.write("more.scenario", "tick 1\n")
        for line in ("shot wall.md wall.png", "export talk.playlist --slides wall.md", "run more.scenario --onto a.raftrec --record a.raftrec",
                     "explore --from a.scenario --out a.scenario", "view trace.jsonl --out ./trace.jsonl"):
            self.refused("a file that it is made from", line)
        self.refused("two outputs name one file", "run a.scenario --trace new.jsonl --history ./new.jsonl")

    def test_an_edited_text_is_kept_beside_the_new_one(self):
        writers = [(line, ending) for line, ending in WRITERS.items() if ending == ".scenario"]
        writers += [(line, ".md") for line in ("story a.raftrec --everything --out @", "replay a.raftrec --scenario @",
                                               "logs a.raftlogs --witness @")]
        for number, (line, ending) in enumerate(writers):
            text = self.here / f"{number}{ending}"
            self.ok(line, text.name)
            fresh = text.read_bytes()
            for mark in ("before", "before2"):
                text.write_bytes(fresh + f"# mine, {mark}\n".encode())
                self.assertIn(f"is kept as {number}.{mark}{ending}", self.ok(line, text.name).err)
                self.assertEqual(text.read_bytes(), fresh)
            for mark in ("before", "before2"):
                self.assertEqual((self.here / f"{number}.{mark}{ending}").read_bytes(), fresh + f"# mine, {mark}\n".encode())

    def test_the_older_lesson_keeps_its_databases(self):
        for value in ("1", "2"):
            self.write("write.scenario", RUN.replace("x 1", "x " + value) + "tick 9\n")
            self.ok(f"run write.scenario --disk files db{value}")
            self.ok(f"disk boot db{value} --record booted.raftrec")
            before = {path: data for path, data in self.files().items() if "-disks" in str(path)}
            self.ok("replay booted.raftrec --scenario told.md")
        self.assertEqual((len(before), before.items() <= self.files().items()), (3, True))
        self.assertIn("disk-images told-disks-2", (self.here / "told.md").read_text())
        self.ok("lesson check told.md told.before.md")

    def test_a_run_on_files_refuses_a_missing_voter_before_any_write(self):
        self.write("first.scenario", "nodes 3\ncampaign n1\nuntil converged\ncut n1 n3\nput x 1 via n1\nuntil result r1 = ok\n")
        self.write("second.scenario", "campaign n3\nget x\nuntil result r1 = ok\ntick 10\nexpect result r1 = ok 1\n")
        self.ok("run first.scenario --disk files db")
        for lose in (lambda path: path.write_bytes(b""), Path.unlink):
            lose(self.here / "db/n1.sqlite")
            self.refused("Missing or damaged: n1.sqlite. To start those nodes, put a copy of n2.sqlite", "run second.scenario --disk files db")
        shutil.copy(self.here / "db/n2.sqlite", self.here / "db/n1.sqlite")
        self.write("third.scenario", "campaign n2\nuntil converged\nget x\nuntil result r1 = ok 1\n")
        self.ok("run third.scenario --disk files db")

    def test_a_run_that_was_killed_while_it_created_its_files_can_go_on(self):
        self.write("start.scenario", "nodes 3\n")
        self.ok("run start.scenario --disk files db")
        (self.here / "db/n3.sqlite").unlink()
        self.ok("run a.scenario --disk files db")

    def test_the_way_on_is_written_once_and_plays(self):
        for fault, cure in (("crash", "restart"), ("pause", "resume")):
            self.write("two.scenario", f"seed 4\nnodes 3\n{fault} n1\n{fault} n3\ntick 40\n")
            self.ok("why two.scenario no leader --out @", f"{cure}.scenario")
            text = (self.here / f"{cure}.scenario").read_text()
            self.assertEqual((text.count(cure), text.count("bookmark"), text.splitlines()[-1]), (1, 1, "expect leader any"))
            self.ok(f"run {cure}.scenario")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

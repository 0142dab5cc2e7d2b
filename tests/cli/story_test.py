"""`raftarium story`. What it calls enough is replayed here with `raftarium run`."""
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
import unittest
import zipfile
from pathlib import Path

from cli_case import PROGRAM, SCENARIOS, CliCase

ROOT = Path(SCENARIOS).parent.parent
MESSY = str(ROOT / "tests/choosing/messy.scenario")
STALE_READ = ["put x 1 via n1", "partition {n1 n2} {n3 n4 n5}", "put x 3 via n4", "get x read=local via n1"]
CRASH = "seed 14\nnodes 3\ncampaign n1\ntick 5\nget y\ntick 5\ncrash n1\ntick 30\n"


class StoryTest(CliCase):
    def ok(self, *arguments):
        result = self.run_cli(*arguments, cwd=self.folder.name)
        self.assertEqual(result.exit, 0, (arguments, result.err))
        return result.out

    def offer(self, *arguments):
        return json.loads(self.ok("story", "--json", *arguments))

    def test_the_listed_commands_are_enough(self):
        offer = self.offer(MESSY)
        self.assertEqual([point["kind"] for point in offer["points"]], ["two-leaders", "lost-write", "stale-read"])
        stale = offer["points"][offer["preselected"] - 1]
        self.assertEqual((stale["title"], stale["commands"]), ("A read returns a stale value", STALE_READ))
        self.assertEqual(len(offer["everything"]["commands"]), 12)
        messy = Path(MESSY).read_text().replace("via n1 read=local", "read=local via n1")
        lines = [line for line in messy.splitlines() if line.startswith(("seed", "tick")) or line in stale["commands"]]
        self.assertEqual(self.run_cli("run", self.write("short.scenario", "\n".join(lines) + "\n")).exit, 5)

    def test_each_kind_of_draft_is_a_lesson_and_the_example_of_the_help_works(self):
        self.run_cli("run", MESSY, "--record", self.path("run.raftrec"))
        before = Path(self.path("run.raftrec")).read_bytes()
        shutil.copy(self.record()[0], self.path("crash.raftrec"))
        commands = ["story run.raftrec", "story run.raftrec --point 3 --out stale.md", "story run.raftrec --point 3 --put-back 4 --out longer.md",
                    "story run.raftrec --everything --lang zh --out all.md",
                    *re.findall(r"raftarium (story \w+\.raftrec.*)", self.ok("story", "--help"))]
        self.assertEqual(len(commands), 5)
        printed = [self.ok(*shlex.split(command, comments=True)) for command in commands]
        self.assertIn("".join(f"     {line}\n" for line in STALE_READ), printed[0])
        self.assertNotIn("pause n2", Path(self.path("stale.md")).read_text())
        self.assertIn("resume n2", Path(self.path("longer.md")).read_text())
        self.ok("lesson", "check", "stale.md", "longer.md", "all.md", "crash.md")
        self.assertEqual(Path(self.path("run.raftrec")).read_bytes(), before)

    def test_two_points_make_one_lesson(self):
        offer = self.offer(MESSY, "--point", "3,2", "--put-back", "4", "--out", "two.md")
        [card] = offer["points"]
        self.assertEqual((card["number"], card["added"]), (3, [2]))
        self.assertLessEqual({*STALE_READ, "put x 2 via n1", "pause n2"}, set(card["commands"]))
        self.assertNotIn(2, [point["number"] for point in offer["other_points"]])
        self.assertEqual(Path(self.path("two.md")).read_text().count("```predict"), 2)
        self.ok("lesson", "check", "two.md")

    def test_a_problem_stays_before_its_cure(self):
        self.offer(str(ROOT / "tests/faults/story/problem-then-cure.scenario"), "--point", "1,2", "--out", "two.md")
        text = Path(self.path("two.md")).read_text()
        self.assertLess(text.index("steps down"), text.index("set pre-vote on"))

    def test_writes_that_change_only_a_detail_can_be_put_back(self):
        run = str(ROOT / "tests/faults/story/backtracking.scenario")
        [number] = [card["number"] for card in self.offer(run, "--all")["points"] if card["title"] == "An uncommitted entry is replaced"]
        [card] = self.offer(run, "--point", str(number), "--put-back", "6,7")["points"]
        self.assertLessEqual({"put c 1 via n1", "put d 1 via n1"}, set(card["commands"]))

    def test_everything_leaves_out_a_slip_with_its_repair(self):
        offer = self.offer(MESSY, "--everything", "--leave-out", "2,4", "--out", "all.md")
        self.assertRegex(offer["change"], "^Without partition .*, resume n2, the run changes")
        card = offer["everything"]
        left_out = [one["command"] for one in card["all_commands"] if one["use"] == "left-out"]
        self.assertEqual(left_out, ["partition {n5}", "heal", "pause n2", "resume n2"])
        self.assertEqual(card["sentence"], "Your run without the commands that you have left out.")
        text = Path(self.path("all.md")).read_text()
        later = self.write("c.scenario", "campaign n1\ntick 5\ncrash n2\ntick 2\nput x 1\ntick 5\nrestart n2\ntick 5\n")
        self.assertEqual(self.offer(later, "--everything", "--leave-out", "2")["everything"]["commands"], ["campaign n1", "put x 1"])
        self.assertTrue("pause n2" not in text and "put x 2 via n1" in text and "\nheal\n" in text, text)
        self.ok("lesson", "check", "all.md")

    def test_a_later_caption_stays_with_a_warning(self):
        run = self.write("c.scenario", 'campaign n1\ntick 5\nput x 1\ntick 40\nsay "n1 still leads"\ntick 2\n')
        card = self.offer(run, "--everything", "--leave-out", "2", "--out", "c.md")["everything"]
        self.assertEqual(card["notes"], ["Check your captions and bookmarks from tick 5 on: they may no longer fit."])
        self.assertIn("n1 still leads", Path(self.path("c.md")).read_text(encoding="utf-8"))

    def test_a_long_run_counts_the_shown_commands_of_its_replay(self):
        run = self.write("long.scenario", "campaign n1\ntick 5\n" + "crash n2\ntick 12\nrestart n2\ntick 12\n" * 40)
        card = self.offer(run, "--everything", "--leave-out", "1", "--out", "l.md")["everything"]
        shown = int(re.search(r"show (\d+) of your 81", card["sentence"])[1])
        self.assertLessEqual(shown, 40)

    def test_a_command_that_the_point_needs_stays(self):
        out = self.path("out.md")
        self.check(7, "the point disappears", "story", self.write("c.scenario", CRASH), "--point", "1", "--leave-out", "3", "--out", out)
        self.assertFalse(os.path.exists(out))

    def test_a_read_that_is_put_back_returns(self):
        self.ok("story", str(ROOT / "tests/faults/story/stale-candidate.scenario"), "--point", "1", "--put-back", "14", "--out", "r.md")
        self.assertIn("## A client hears that x is 2", Path(self.path("r.md")).read_text(encoding="utf-8"))

    def test_a_question_makes_the_teachers_own_point(self):
        slow = str(ROOT / "tests/faults/story/slow-links.scenario")
        card = self.offer(slow, "--why", "commit n1")["points"][0]
        self.assertEqual(card["kind"], "own")
        self.assertIn("link n1->n3 delay=6", card["commands"])
        self.check(1, "No decision of this run explains that", "story", slow, "--why", "commit n1", "--at", "event:1")

    def test_a_film_has_a_range_of_steps_and_an_estimate(self):
        self.ok("story", self.write("c.scenario", CRASH), "--everything", "--out", "all.md")
        seconds = [int(self.ok("export", "all.md", "--gif", "a.gif", "--estimate", *steps).split()[3]) for steps in ([], ["--steps", "2"])]
        self.assertGreater(seconds[0], seconds[1])
        self.assertFalse(os.path.exists(self.path("a.gif")))
        self.check(1, "No slide is in these steps", "export", self.path("all.md"), "--html", self.path("a.html"), "--steps", "90-99")

    def test_a_leader_that_crashes_twice_has_a_successor(self):
        cards = self.offer(str(ROOT / "tests/faults/story/crashed-twice.scenario"), "--all")["points"]
        commands = {card["title"]: card["commands"] for card in cards}
        self.assertEqual(commands["A new leader keeps a write"].count("crash n2"), 1)
        self.assertIn("A new leader takes over", commands)

    def test_a_later_pause_is_not_blamed_for_a_crash(self):
        run = self.write("p.scenario", "campaign n1\ntick 5\nput x 1\ntick 5\ncrash n1\ntick 2\nrestart n1\ntick 3\npause n1\ntick 40\n")
        sentences = [card["sentence"] for card in self.offer(run, "--all")["points"]]
        self.assertTrue(sentences and not any("n1 is paused, and" in one for one in sentences), sentences)

    def test_an_answer_names_no_term_that_its_picture_has_left(self):
        self.ok("story", str(ROOT / "tests/faults/story/pre-vote.scenario"), "--point", "1,3", "--out", "p.md")
        self.assertIn("| n5 had a higher term than n1.", Path(self.path("p.md")).read_text(encoding="utf-8"))

    def test_each_card_has_as_many_slides_as_its_export(self):
        run = self.write("c.scenario", CRASH)
        first, whole = self.offer(run), self.offer(run, "--all")
        self.assertEqual([point["title"] for point in first["points"] + first["other_points"]], [point["title"] for point in whole["points"]])
        for card, *choice in ((first["points"][0], "--point", "1"), (first["everything"], "--everything")):
            self.ok("story", run, "--out", "c.md", *choice)
            self.ok("export", "c.md", "--slides", "c.pptx")
            with zipfile.ZipFile(self.path("c.pptx")) as deck:
                self.assertEqual(sum(name.startswith("ppt/slides/slide") for name in deck.namelist()), card["slides"])

    def test_recordings_of_older_versions(self):
        for name in ("format-1", "mistakes-own-vote-not-durable"):
            self.ok("story", str(ROOT / f"tests/golden/model-5/{name}.raftrec"), "--out", "old.md")
            self.ok("lesson", "check", "old.md")

    def test_a_failing_scenario_in_chinese(self):
        run = self.write("f.scenario", CRASH + "expect leader n1\n")
        point = self.offer(run, "--lang", "zh", "--out", "f.md")["points"][0]
        self.assertIn("crash n1", point["commands"])
        self.assertNotRegex(point["title"], "[a-z]{3}")
        self.assertRegex(Path(self.path("f.md")).read_text(encoding="utf-8"), "title: .*[\u4e00-\u9fff]")

    def test_a_run_that_boots_from_databases(self):
        self.ok("run", self.write("a.scenario", "nodes 3\ntick 25\nput x 1\ntick 8\n"), "--disk=files", self.path("disks"))
        self.ok("story", self.write("b.scenario", CRASH.replace("campaign", "disk-images disks\ncampaign")), "--out", "b.md")
        shutil.rmtree(self.path("disks"))
        self.ok("lesson", "check", "b.md")

    def test_a_run_without_a_point_has_its_name(self):
        run = self.write("Monday.scenario", "seed 14\ntick 20\n")
        self.assertEqual(self.offer(run, "--out", "m.md")["points"], [])
        self.assertIn('title: "Monday"', Path(self.path("m.md")).read_text())
        self.check(1, "--everything", "story", run, "--point", "1")

    def test_bad_input_writes_nothing(self):
        run, out = self.write("run.md", CRASH), self.path("out.md")
        self.check(1, "would overwrite", "story", run, "--out", os.path.join(self.folder.name, ".", "run.md"))
        self.assertEqual(Path(run).read_text(), CRASH)
        for text, *options in (("there is no point 99", "--point", "99"), ("--point", "--point", "0"), ("no point 98", "--point", "1,98"),
                               ("such as", "--point", "1,"), ("--lang", "--lang", "fr"),
                               ("either", "--point", "1", "--everything"), ("needs a point", "--put-back", "1"),
                               ("such as", "--point", "1", "--put-back", "1,"), ("no command 4", "--point", "1", "--put-back", "4"),
                               ("needs a draft", "--leave-out", "1"), ("no command 4", "--everything", "--leave-out", "4"),
                               ("no branch", "--branch", "other")):
            self.check(1, text, "story", self.write("c.scenario", CRASH), "--out", out, *options)
        self.check(1, ".md", "story", MESSY, "--out", self.path("out.pdf"))
        self.check(2, "none.raftrec", "story", self.path("none.raftrec"), "--out", out)
        self.assertFalse(os.path.exists(out))

    @unittest.skipUnless(sys.platform == "linux", "it asks /proc when the search has begun")
    def test_ctrl_c_keeps_the_result_so_far(self):
        run = self.write("long.scenario", CRASH.replace("get y\n", "get y\ntick 8\n" * 14))
        with subprocess.Popen([PROGRAM, "story", run, "--out", self.path("s.md")], stdout=subprocess.PIPE, text=True) as child:
            status = Path(f"/proc/{child.pid}/status")
            # The search holds back SIGINT (2) alone. The check of the output also holds back SIGHUP (1).
            while child.poll() is None and int(re.search(r"SigBlk:\s*(\w+)", status.read_text())[1], 16) & 3 != 2:
                time.sleep(0.001)
            child.send_signal(signal.SIGINT)
            self.assertIn("stopped early", child.communicate()[0])
        self.assertEqual(child.returncode, 8)
        self.ok("lesson", "check", "s.md")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

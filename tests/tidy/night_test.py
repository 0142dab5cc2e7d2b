#!/usr/bin/env python3
"""The night keeps its results, also when it is killed. Its campaign accepts only the two known causes, and only a few of them."""

import os
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

# A night of small parts. Each appends its name to the file `ran`. The files `hangs` and `broken` steer two of them.
SMALL_NIGHT = """
import sys
from pathlib import Path
sys.path.insert(0, sys.argv[1])
import night
from parts import Excuse, Part
root = Path(sys.argv[2])
def part(name, line="true", **more):
    return Part(name, 9, ["sh", "-c", f"cd '{root}/build'; echo {name} >>ran; {line}"], **more)
sys.exit(night.main([part("good"), part("lab", "exit 77", excuses=[Excuse("", "no Go")]), part("bad", "! test -e broken"),
                     part("after", needs=["bad"]), part("slow", "while test -e hangs; do sleep 0.05; done"), part("last")],
                    sys.argv[3:], night.Results(root)))
"""


class Night(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        self.build = self.root / "build"
        self.build.mkdir()
        (self.root / ".gitignore").write_text("/build/\n")
        self.git("init")
        self.git("add", ".")
        self.commit()

    def git(self, *arguments):
        return subprocess.run(["git", "-c", "user.name=T", "-c", "user.email=t@example.org", *arguments], cwd=self.root,
                              capture_output=True, text=True, check=True).stdout

    def commit(self, name="a.cc"):
        (self.root / name).parent.mkdir(exist_ok=True)
        with (self.root / name).open("a") as file:
            file.write("more")
        self.git("add", ".")
        self.git("commit", "-m", "a commit")
        self.head = self.git("rev-parse", "HEAD")[:8]

    def command(self, *arguments):
        return [sys.executable, "-B", "-c", SMALL_NIGHT, str(ROOT / "scripts/ci"), str(self.root), *arguments]

    def ran(self):
        file = self.build / "ran"
        return file.read_text().split() if file.exists() else []

    def night(self, *arguments):
        """(exit status, the parts that ran, what was printed)"""
        (self.build / "ran").unlink(missing_ok=True)
        done = subprocess.run(self.command(*arguments), capture_output=True, text=True)
        return done.returncode, self.ran(), done.stdout.splitlines()

    def status(self):
        status, ran, lines = self.night("--status")
        self.assertEqual((status, ran), (0, []))
        return [" ".join(line.split()) for line in lines[1:]]

    def test_a_killed_night_goes_on_where_it_stopped(self):
        (self.build / "broken").touch()
        (self.build / "hangs").touch()
        with subprocess.Popen(self.command(), stdout=subprocess.DEVNULL, start_new_session=True) as night:
            deadline = time.monotonic() + 120
            while "slow" not in self.ran() and night.poll() is None and time.monotonic() < deadline:
                time.sleep(0.05)
            os.killpg(night.pid, signal.SIGKILL)
        self.assertEqual(self.status(), [
            f"good passed {self.head}", f"lab skipped {self.head} no Go", f"bad failed {self.head}",
            f"after not run {self.head} it needs bad, which failed",
            f"slow not run {self.head} it has begun, and was stopped or still runs", "last not run"])
        (self.build / "hangs").unlink()
        status, ran, lines = self.night()
        self.assertEqual((status, ran, lines[-1]), (1, ["slow", "last"], "3 passed, 2 failed"))
        (self.build / "broken").unlink()
        self.assertEqual(self.night()[:2], (0, ["lab", "bad", "after"]))

    def test_results_count_only_for_their_version(self):
        everything = (0, ["good", "lab", "bad", "after", "slow", "last"])
        self.assertEqual(self.night()[:2], everything)
        self.assertEqual(self.night("after")[:2], (0, ["bad", "after"]))
        first = self.head
        self.commit()
        self.assertEqual(self.status()[0], f"good passed {first} not this version")
        self.assertEqual(self.night()[:2], everything)
        for text in ("one", "two"):
            (self.root / "new.cc").write_text(text)
            self.assertEqual(self.night()[:2], everything)
        self.assertEqual(self.status()[0], f"good passed {self.head}+changes")

    def test_a_change_of_documents_keeps_the_results_and_one_of_a_lesson_does_not(self):
        self.night()
        first = self.head
        for name in ("docs/guide.md", "README.md", "tests/README.md"):
            self.commit(name)
        self.assertEqual(self.status()[0], f"good passed {first} only documents differ")
        self.assertEqual(self.night()[:2], (0, ["lab"]))
        self.commit("lessons/01-first.md")
        self.assertEqual(self.status()[0], f"good passed {first} not this version")

    def test_after_a_fix_only_passed_parts_can_be_kept_and_the_status_says_why(self):
        (self.build / "broken").touch()
        self.night()
        first = self.head
        (self.build / "broken").unlink()
        self.commit()
        for wrong in ([], [" "], ["good"], ["a reason", "goods"]):
            self.assertEqual(self.night("--keep", *wrong)[:2], (1, []))
        self.assertEqual(self.night("--keep", "the fix is in bad", "good", "bad", "slow")[:2], (0, []))
        self.assertEqual(self.night()[:2], (0, ["lab", "bad", "after", "last"]))
        self.assertEqual(self.status()[0], f"good passed {first} kept at {self.head}: the fix is in bad")
        self.commit()
        self.assertEqual(self.status()[0], f"good passed {first} not this version")

    def test_a_second_checkout_adds_to_the_results_of_the_first(self):
        self.night("good")
        second = self.build / "second"
        self.git("worktree", "add", "--detach", str(second))
        (second / "build").mkdir()
        subprocess.run([*self.command()[:-1], second, "last"], capture_output=True, check=True)
        self.assertEqual(self.status()[::5], [f"good passed {self.head}", f"last passed {self.head}"])

    def test_saved_results_go_to_another_clone_and_count_only_for_their_code(self):
        self.commit("tests/a.cc")
        first = self.head
        (self.build / "broken").touch()
        self.night("good", "bad")
        self.assertEqual(self.night("--save")[:2], (0, []))
        self.assertEqual(self.git("status", "--porcelain"), "")
        saved = self.build / "night.json"
        self.commit("README.md")
        self.git("clone", ".", "build/other")
        self.root = self.build / "other"
        self.build = self.root / "build"
        self.build.mkdir()
        self.assertEqual(self.status()[0], "good not run")
        saved.rename(self.build / "night.json")
        self.assertEqual(self.status()[:3],
                         [f"good passed {first} only documents differ", "lab not run", f"bad failed {first} only documents differ"])
        self.assertNotIn("good", self.night()[1])
        self.commit()
        self.assertEqual(self.status()[0], f"good passed {first} not this version")

    def test_a_saved_pass_replaces_an_older_result_but_hides_no_failure_of_this_code(self):
        own = self.build / "night/results.json"
        self.night("bad")
        older = own.read_text()
        self.commit("tests/a.cc")
        self.night("bad")
        self.night("--save")
        own.write_text(older)
        self.assertEqual(self.status()[2], f"bad passed {self.head}")
        (self.build / "broken").touch()
        self.night("bad")
        self.assertEqual(self.status()[2], f"bad failed {self.head}")

    def test_a_damaged_file_counts_as_nothing(self):
        (self.build / "night").mkdir()
        for text in ('{"good": {"ver', "[1]", '{"good": 1}'):
            (self.build / "night/results.json").write_text(text)
            self.assertEqual(self.status()[0], "good not run")

    def test_the_real_script_prints_every_part(self):
        done = subprocess.run([ROOT / "scripts/night", "--status"], capture_output=True, text=True, check=True)
        self.assertRegex(done.stdout, r"\ncampaign +(passed|failed|skipped|not run)")


class Campaign(unittest.TestCase):
    LATE = "seed 7: liveness at tick 812.5, event 9: for 100 ticks n1, n2 and n4, a majority, heard each other, and none of them led"
    SPLIT = LATE + "; the votes split in 6 terms, which is rare if timeouts are random"
    MEMBERS = LATE + "; n2 has their newest log, but has not applied the last change of members"

    def status(self, count, failures, played=None, status=6):
        text = "\n".join([*failures, f"{played or count} seeds, {len(failures)} failures"])
        with tempfile.TemporaryDirectory() as folder:
            program = Path(folder) / "raftarium"
            program.write_text(f"#!/bin/sh\necho '{text}'\nexit {status}\n")
            program.chmod(0o755)
            return subprocess.run([ROOT / "scripts/checks/campaign", "--binary", program, str(count)], capture_output=True).returncode

    def test_the_known_causes_pass_up_to_their_rate(self):
        self.assertEqual(self.status(20000, [], status=0), 0)
        self.assertEqual(self.status(20000, [self.SPLIT] * 3 + [self.MEMBERS] * 2), 0)
        self.assertEqual(self.status(20000, [self.SPLIT] * 3 + [self.MEMBERS] * 3), 6)
        self.assertEqual(self.status(300, [self.SPLIT]), 6)

    def test_any_other_failure_fails(self):
        for other in (self.LATE, self.SPLIT + "; it also violates linearizability", "seed 8: the program died of signal 11"):
            self.assertEqual(self.status(20000, [self.SPLIT, other]), 6, other)
        self.assertEqual(self.status(20000, [self.SPLIT], played=9000), 6)
        self.assertEqual(self.status(20000, [self.SPLIT], status=2), 2)

    def test_the_check_still_has_these_words(self):
        source = (ROOT / "app/simulation/checks/liveness.cc").read_text()
        for words in ("for {1} ticks {2}, a majority, heard each other, and none of them led",
                      "{1}; the votes split in {2} terms, which is rare if timeouts are random",
                      "{1}; {2} has their newest log, but has not applied the last change of members"):
            self.assertIn(words, source)


if __name__ == "__main__":
    unittest.main()

"""`raftarium logs`, and runs that start from `boot` lines."""
import json
import os
import random
import shlex
import sys
import unittest

from cli_case import SCENARIOS, CliCase

ROOT = os.path.abspath(os.path.join(SCENARIOS, "..", ".."))
FIGURE_8 = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\n"
BOOTS = "boot n1 log=1,3\nboot n2 log=1\nboot n3 log=2\n"


class Logs(CliCase):
    def answers(self, data, *options):
        result = self.run_cli("logs", self.write("logs.txt", data), "--json", *options)
        self.assertEqual(result.exit, 0, result.err)
        return json.loads(result.out)

    def test_json(self):
        answers = self.answers(FIGURE_8)
        self.assertEqual([answers["can_occur"], answers["can_be_elected"], answers["assumes"]], [True, [1, 2, 3, 5], None])
        self.assertEqual(answers["entries"], {"1:1": "safe", "2:2": "possible", "2:3": "possible", "3:4": "possible"})
        self.assertEqual(answers["elections"][3], {"node": 4, "wins": False, "voters": [4], "refusers": [1, 2, 3, 5]})

    def test_a_no_and_a_not_known_exit_with_0_and_write_no_witness(self):
        for text, verdict in (("1\n2\n3\n", False), ("term 6\n1\n1\n2\n4\n4 4\n4 6\n", None)):
            answers = self.answers(text, "--witness", self.path("w.scenario"))
            self.assertIs(answers["can_occur"], verdict)
            self.assertEqual(answers["entries"] is None, verdict is False)
            self.assertFalse(os.path.exists(self.path("w.scenario")))

    def test_witnesses_run_and_end_with_their_claim(self):
        for options, last in (((), "expect log n5 = 1:1 2:3"), (("--of", "lose 2:2"), "expect disks 2:2 = 0"),
                              (("--of", "commit 2:2"), "expect committed 2:2"), (("--of", "elect n4"), "expect not leader n4")):
            self.answers(FIGURE_8, "--witness", self.path("w.scenario"), *options)
            with open(self.path("w.scenario"), encoding="utf-8") as file:
                self.assertEqual(file.read().splitlines()[-1], last)
            result = self.run_cli("run", self.path("w.scenario"))
            self.assertEqual((result.exit, result.err), (0, ""))

    def test_files_as_spreadsheets_save_them(self):
        table = "Index;1;2;3\r\nS1;1;2;4\r\nS2;1;2;\r\nS3;1;2;\r\nS4;1;;\r\nS5;1;3;\r\n"
        for data in (table.encode("utf-8-sig"), table.replace(";", "\t").encode("utf-16"), table.replace(";", ",").encode()):
            self.assertEqual(self.answers(data), self.answers(FIGURE_8))

    def test_open_terms_further_nodes_and_remarks(self):
        answers = self.answers("Figure 8\n" + FIGURE_8.replace("1 2 4", "1 2"))
        self.assertEqual([answers["can_occur"], answers["terms"], answers["terms_open"]], [True, [4] * 5, [True] * 5])
        self.assertEqual(answers["remarks"], ['Line 1 is no log, and is skipped: "Figure 8".'])
        self.assertIn("logs.txt: " + answers["remarks"][0], self.run_cli("logs", self.path("logs.txt")).err)
        answers = self.answers("S1: 2 3 3\nS2: 2 5 5 5\n")
        self.assertEqual([answers["can_occur"], answers["larger_cluster"]], [False, 3])

    def test_it_reads_back_all_that_it_prints(self):
        chance = random.Random(64)
        for _ in range(20):
            nodes, text = chance.randint(1, 6), ""
            for node in range(1, nodes + 1):
                log = sorted(chance.randint(1, 3) for _ in range(chance.randint(0, 3)))
                fields = [f"term {chance.randint(2, 5)}", f"vote n{chance.randint(1, nodes)}", f"commit {len(log)}", "down"]
                text += f"S{node} {' '.join(field for field in fields if chance.random() < 0.2)}: {log}\n"
            first = self.answers(text)
            self.assertEqual(self.answers(json.dumps(first)), first, text)
            again = self.answers(self.run_cli("logs", self.write("first.txt", text)).out)
            for field in ("logs", "terms", "votes", "commits", "down", "can_occur", "entries", "remarks"):
                self.assertEqual(again[field], first[field], text)

    def test_refusals(self):
        file = self.write("logs.txt", FIGURE_8)
        self.check(1, "bad.txt:2:5: expected a term", "logs", self.write("bad.txt", "1 1\n1 1 x\n"))
        self.check(1, "no run can lose 1:1, because that entry is safe", "logs", file, "--witness", self.path("w"), "--of", "lose 1:1")
        self.check(1, "--of", "logs", file, "--witness", self.path("w"), "--of", "elect n6")
        self.check(1, "would overwrite", "logs", file, "--witness", file)
        self.check(2, "missing.txt", "logs", self.path("missing.txt"))


class Boot(CliCase):
    def test_a_start_that_cannot_occur_is_named_first(self):
        result = self.run_cli("run", self.write("s.scenario", "nodes 3\nboot n1 log=1 commit=1\ncampaign n2\ntick 20\n"))
        self.assertEqual(result.exit, 4)
        self.assertIn("This start cannot occur in Raft. n1 has committed entry 1:1", result.err.splitlines()[0])

    def test_own_core_search_and_lesson_take_the_start(self):
        scenario = self.write("s.scenario", BOOTS + "expect log n1 = 1:1 2:3\nuntil leader any and converged\n")
        core = shlex.join([sys.executable, os.path.join(ROOT, "assets", "cores", "raft.py")])
        self.assertEqual(self.run_cli("run", scenario, "--core", core).exit, 0)
        found = self.run_cli("explore", "--from", self.write("b.scenario", BOOTS), "--terms", "1", "--entries", "1", "--crashes", "0",
                             "--until", "log n1 = 1:2 2:4")
        self.assertEqual(found.exit, 0, found.out + found.err)
        lesson = ("---\ntitle: Drawn\ngoal: To start from logs\nminutes: 1\nneeds: []\n---\n\n# Drawn\n\n## The logs\n\nLook.\n\n"
                  f"```raft\n{BOOTS}expect log n3 = 1:2\n```\n")
        checked = self.run_cli("lesson", "check", self.write("l.md", lesson))
        self.assertEqual(checked.exit, 0, checked.out + checked.err)

    def test_plain_files_are_refused(self):
        scenario = self.write("s.scenario", BOOTS + "tick\n")
        self.check(2, "boot lines draw new databases", "run", scenario, "--disk", "files", self.path("d"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

"""A scenario that fails: `why FILE failed`, `run --seeds`, and what `run` adds."""
import json
import os
import shlex
import subprocess
import sys
import unittest

from cli_case import PROGRAM, SCENARIOS, CliCase

ROOT = os.path.abspath(os.path.join(SCENARIOS, "..", ".."))
WRONG, STUCK = (os.path.join(ROOT, "tests", "faults", "script", name + ".scenario") for name in ("wrong", "stuck"))
BELIEFS = os.path.join(ROOT, "tests", "script", "beliefs")
LUCKY = "until leader any\nexpect leader n2\n"
CORE = os.path.join(ROOT, "assets", "cores", "raft.py")


class Failed(CliCase):
    def json_of(self, *words):
        return json.loads(self.run_cli(*words, "--json").out)

    def test_a_lost_write_is_followed(self):
        result = self.run_cli("why", WRONG, "failed")
        self.assertEqual(result.exit, 0)
        for words in ("x on n3 is 1, but line 12 expects 2.\n", "Entry 3:1 is not committed",
                      "[line 7: partition {n1 n2} {n3 n4 n5}]", "(x on n3 is absent)", "without line 2, 4, 6, 8 or 11",
                      "All 20 fail at line 12, too."):
            self.assertIn(words, result.out)
        for answer in (self.json_of("why", WRONG, "failed"), self.json_of("run", WRONG)):
            self.assertEqual((answer["line"], answer["passes_without"]), (12, [7, 9]))

    def test_an_option_that_cures_it_is_named_and_written(self):
        out = self.path("cured.scenario")
        result = self.run_cli("why", os.path.join(BELIEFS, "rejoining-node.scenario"), "failed", "--out", out)
        self.assertIn("The scenario passes with pre-vote switched on.", result.out)
        self.assertEqual(self.run_cli("run", out).exit, 0)
        result = self.run_cli("why", WRONG, "failed", "--out", self.path("none.scenario"))
        self.assertIn("was not written", result.err)
        self.assertFalse(os.path.exists(self.path("none.scenario")))

    def test_a_fault_goes_with_its_repair_but_json_lists_single_lines(self):
        file = os.path.join(BELIEFS, "restarted-leader.scenario")
        self.assertIn("line 7  crash n1  (together with line 8)", self.run_cli("why", file, "failed").out)
        self.assertEqual(self.json_of("why", file, "failed")["passes_without"], [])

    def test_a_question_may_be_typed_as_in_the_console(self):
        for typed, usual in (("no leader?", "no leader"), ("Why is n3 behind?", "behind n3"), ("failed?", "failed")):
            result = self.run_cli("why", STUCK, typed)
            self.assertEqual((result.exit, result.out), (0, self.run_cli("why", STUCK, usual).out))

    def test_an_own_core_gets_events_but_no_rule(self):
        out = self.run_cli("why", os.path.join(BELIEFS, "restarted-leader.scenario"), "failed", "--core", shlex.join([sys.executable, CORE])).out
        self.assertIn("[line 7: crash n1]", out)
        self.assertNotIn("Remember", out)

    def test_a_wait_that_runs_out_names_what_is_in_the_way(self):
        self.assertIn("3 of 5 nodes are down", self.run_cli("run", STUCK).err.splitlines()[0])
        for lines, words in (("crash n1 n2 n3\nuntil leader any", "only 2 of the 5 voters can vote"),
                             ("pause n2\nput x 1\nuntil converged", "n2 is paused"),
                             ("cut n1 n2\nput x 1\nuntil value n2 x = 1", "from n1 to n2 is cut")):
            self.write("a.scenario", f"campaign n1\nuntil converged\n{lines} within 8\n")
            self.assertIn(words, self.run_cli("run", self.path("a.scenario")).out.splitlines()[-3])

    def test_each_seed_has_the_verdict_of_its_own_run_and_the_hint_works(self):
        self.write("it's lucky.scenario", LUCKY)
        file = self.path("it's lucky.scenario")
        result = self.run_cli("run", file, "--seeds", "1..4", "--json")
        rows = [json.loads(line) for line in result.out.splitlines()]
        self.assertEqual((result.exit, [row["seed"] for row in rows], rows[0]["exit"]), (7, [1, 2, 3, 4], 0))
        for row in rows:
            alone = self.json_of("run", file, "--seed", str(row["seed"]))
            self.assertEqual(*([one.get(key) for key in ("exit", "line", "digest")] for one in (row, alone)))
        hint = result.err.splitlines()[-1].split("run: ")[1]
        path = os.path.dirname(PROGRAM) + os.pathsep + os.environ["PATH"]
        asked = subprocess.run(hint, shell=True, env={**os.environ, "PATH": path}, capture_output=True, text=True, check=True)
        self.assertIn("but line 2 expects n2", asked.stdout)
        self.assertFalse(self.json_of("why", file, "failed")["holds"])

    def test_lines_that_were_not_tried_are_no_empty_list(self):
        for text, lines in (("tick 1\nexpect up n9\n", []), ("crash n1\nexpect up n1\ntick 999999999\n", None)):
            self.write("a.scenario", text)
            self.assertEqual(self.json_of("run", self.path("a.scenario"))["passes_without"], lines)

    def test_an_own_core_gets_causes_only_if_it_repeats_itself(self):
        self.write("a.scenario", "nodes 1\ncrash n1\nexpect up n1\n")
        file, core = self.path("a.scenario"), shlex.join([sys.executable, CORE])
        self.assertIsNone(self.json_of("run", file, "--core", core)["passes_without"])
        self.assertEqual(self.json_of("why", file, "failed", "--core", core)["passes_without"], [2])
        self.write("once.py", f"import os, runpy\nos.mkdir(__file__ + '.ran')\nrunpy.run_path({CORE!r}, run_name='__main__')\n")
        result = self.run_cli("why", file, "failed", "--core", shlex.join([sys.executable, self.path("once.py")]))
        self.assertIn("did not repeat its answers", result.out)
        self.assertNotIn("It passes", result.out)

    def test_a_core_that_ends_shows_what_it_printed(self):
        self.write("a.scenario", "nodes 1\ntick 2\n")
        self.write("short.sh", f"head -n 1 | {shlex.join([sys.executable, CORE])}\nread call\necho broken >&2\n")
        out = self.run_cli("why", self.path("a.scenario"), "failed", "--core", "sh " + self.path("short.sh")).out
        self.assertTrue(out.startswith("Your core failed on n1.\n"), out)
        self.assertIn("\n  broken\n", out)
        self.assertNotIn("still in force", out)

    def test_wrong_usage(self):
        for words in (("run", WRONG, "--seeds", "3..1"), ("run", WRONG, "--seeds", "1..2", "--seed", "1"), ("why", WRONG, "failed", "--at", "3"),
                      ("why", WRONG, "no leader", "--seed", "1"), ("why", "a.raftrec", "failed")):
            self.assertEqual(self.run_cli(*words).exit, 1, words)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

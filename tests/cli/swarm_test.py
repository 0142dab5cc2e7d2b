"""The swarm reaches all that it can, and finds the faults of models 7 and 8."""
import json
import sys
import unittest

from cli_case import CliCase


class SwarmTest(CliCase):
    def swarm(self, seeds, *options):
        result = self.run_cli("fuzz", "--profile", "swarm", "--seeds", seeds, "--json", *options)
        return result.exit, [json.loads(line) for line in result.out.splitlines()]

    def test_what_is_never_reached_has_a_reason(self):
        exit_code, (summary,) = self.swarm("1..1000", "--reached")
        self.assertEqual((exit_code, summary["failures"]), (0, 0))
        reached = summary["reached"]
        self.assertEqual({one["kind"] for one in reached}, {"option", "command", "rule"})
        self.assertEqual([one["name"] for one in reached if one["count"] == 0 and not one["reason"]], [])

    def test_a_few_seeds_leave_much_unreached(self):
        _, (summary,) = self.swarm("1..2", "--reached")
        self.assertTrue(any(one["count"] == 0 and not one["reason"] for one in summary["reached"]))

    def test_faults_of_model_8_are_found(self):
        _, (*found, _) = self.swarm("1..300", "--rules", "8", "--keep-going")
        self.assertEqual({one["property"] for one in found}, {"linearizability", "liveness"})

    def test_a_fault_of_model_7_is_found_replayed_and_shrunk(self):
        exit_code, (found, _) = self.swarm("1..1000", "--rules", "7", "--out", self.path("found"))
        self.assertNotEqual(exit_code, 0)
        for again in (self.run_cli(*found["command"].split()[1:]), self.run_cli("replay", found["file"], "--verify")):
            self.assertEqual(again.exit, exit_code)
            self.assertIn("known faults", again.err)
        short, scenario = self.path("short.raftrec"), self.path("short.scenario")
        self.assertEqual(self.run_cli("shrink", found["file"], "--out", short).exit, 0)
        self.assertEqual(self.run_cli("replay", short, "--scenario", scenario).exit, exit_code)
        with open(scenario, encoding="utf-8") as file:
            self.assertIn("rules 7\n", file.read())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

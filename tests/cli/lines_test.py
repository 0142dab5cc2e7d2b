"""A scenario line by line: `run --lines`, and `replay --scenario` for an own core."""
import os
import sys
import unittest

from cli_case import SCENARIOS, CliCase

TEXT = "# a comment\r\nnodes 3\r\nnetwork perfect\r\nput x 1\r\ntick 50\r\nexpect value n2 x = 2\r\nheal\r\n"


class Lines(CliCase):
    def test_each_line_has_its_result(self):
        file = self.write("a.scenario", TEXT)
        for options in ([], ["--record", self.path("a.raftrec")], ["--disk", "files", self.path("disks")]):
            result = self.run_cli("run", file, "--lines", *options)
            self.assertEqual(result.exit, 7, result.err)
            rows = [" ".join(row.split()) for row in result.out.splitlines()]
            self.assertEqual(rows[1:3], ["3 0.000 network perfect", "4 0.000 put x 1 r1 ok"])
            self.assertEqual(rows[4:6], ["6 50.000 expect value n2 x = 2 FAILED: x on n2 is 1", "7 heal not reached"])
        self.assertEqual(self.run_cli("replay", self.path("a.raftrec"), "--verify").exit, 0)
        self.check(1, "--lines does not go with --json", "run", file, "--lines", "--json")
        self.assertEqual(self.check(1, "b.scenario:1:1", "run", self.write("b.scenario", "heel"), "--lines").out, "")

    def test_the_recording_of_an_own_core_becomes_a_scenario(self):
        core = f"'{sys.executable}' '{os.path.join(SCENARIOS, '..', '..', 'assets', 'cores', 'raft.py')}'"
        file = self.write("a.scenario", "nodes 3\nnetwork perfect\nuntil leader any\nput x 1\ntick 3\n")
        first = self.run_cli("run", file, "--core", core, "--json", "--record", self.path("a.raftrec"))
        written = self.run_cli("replay", self.path("a.raftrec"), "--scenario", self.path("b.scenario"))
        self.assertEqual((first.exit, written.exit), (0, 0), first.err + written.err)
        self.assertEqual(self.run_cli("run", self.path("b.scenario"), "--core", core, "--json").out, first.out)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

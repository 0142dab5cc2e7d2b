"""Drafts and answers about the small runs of tests/analysis/runs, in which the obvious sentence is false."""
import os
import sys
import unittest

from cli_case import SCENARIOS, CliCase

RUNS = os.path.abspath(os.path.join(SCENARIOS, "..", "analysis", "runs"))


def scenario(name):
    return os.path.join(RUNS, name + ".scenario")


class Analysis(CliCase):
    def printed(self, *arguments):
        result = self.run_cli(*arguments)
        self.assertEqual(result.exit, 0, result.err)
        return result.out

    def draft(self, file):
        name = self.path(os.path.basename(file))
        self.printed("run", file, "--record", name + ".raftrec")
        self.printed("replay", name + ".raftrec", "--scenario", name + ".md", "--questions", "3")
        with open(name + ".md", encoding="utf-8") as text:
            return text.read()

    def test_drafts(self):
        for name, true, false in [
                ("held", "the link from n1 to n2 is held", "can still commit"),
                ("slow-disk", "n2's disk is slow", "can still commit"),
                ("chain", "no node reaches a majority", "split"),
                ("deaf", "A node that hears no leader raises its term", "reaches only 1"),
                ("paused", "n2 leads, and n1 is paused", "acts as leader"),
                ("cas", "A new leader has every committed write", "A leader needs the votes"),
                ("value", "log replication", "local read")]:
            with self.subTest(name):
                text = self.draft(scenario(name))
                self.assertIn(true, text)
                self.assertNotIn(false, text)

    def test_a_write_after_disk_images_has_its_own_entry(self):
        start = "campaign n1\nuntil leader n1 and converged\n"
        self.printed("run", self.write("a.scenario", start + "put x 1\ntick 8\n"), "--disk", "files", self.path("disks"))
        text = self.draft(self.write("b.scenario", "disk-images disks\n" + start + "put y 2\ntick 8\nexpect last n1 = 4\n"))
        self.assertIn("n1 appends entry 4 (y=2)", text)

    def test_disks_counts_a_snapshot_that_a_node_has_booted_from(self):
        first = "nodes 3\ncampaign n1\nuntil leader n1 and converged\nput x 1\ntick 3\nput y 1\ntick 3\ncompact\ntick 4\n"
        self.printed("run", self.write("a.scenario", first), "--disk", "files", self.path("disks"))
        self.printed("run", self.write("b.scenario", "disk-images disks\nexpect disks 2:1 = 3\n"))

    def test_an_early_acknowledgement_needs_its_write(self):
        run = self.write("a.scenario", "tick 753\npartition {n1 n2} {n3 n4 n5}\ncampaign n3\ntick 18\ndisk n4 lie\nput z 1 via n3\ntick 4\n")
        self.assertIn("put z 1 via n3", self.printed("why", run, "violated", "--out", self.path("short.scenario")))
        self.printed("run", self.path("short.scenario"))
        with open(self.path("short.scenario"), encoding="utf-8") as short:
            self.assertIn("expect violation durable-before-ack", short.read())

    def test_a_hopeless_candidate_gets_its_reason(self):
        self.assertIn("n3 could not win now, because its log is older", self.printed("why", scenario("only_the_laggard_campaigns"), "no leader"))

    def test_a_server_that_prints_nothing_is_not_known_to_run(self):
        for name, silent, false in [("killed_leader_of_three", ["n1"], "n2 leads, and n1 is paused"),
                                    ("two_of_three_killed", ["n2", "n3"], "majority of the voters runs")]:
            trace = self.path(name + ".jsonl")
            self.printed("view", "--check", "--rules", "etcd", os.path.join(RUNS, name + ".log"), "--out", trace)
            answer = self.printed("why", trace, "no leader")
            self.assertEqual([node for node in ("n1", "n2", "n3") if node + " is not known to run" in answer], silent)
            self.assertNotIn(false, answer)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

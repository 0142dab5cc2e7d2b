"""What `run`, `explain` and a draft say about events whose reason is easily told wrongly."""
import os
import sys
import unittest

from cli_case import SCENARIOS, CliCase

TESTS = os.path.abspath(os.path.join(SCENARIOS, ".."))


def story(name):
    return os.path.join(TESTS, "story", "scenarios", name + ".scenario")


def fault(name):
    return os.path.join(TESTS, "faults", "says", name + ".scenario")


class Says(CliCase):
    def draft(self, file, *choice):
        out = self.path(os.path.basename(file) + ".md")
        self.run_cli("story", file, *(choice or ["--everything"]), "--out", out)
        with open(out, encoding="utf-8") as text:
            return text.read()

    def scenario(self, text):
        path = self.path("own.scenario")
        with open(path, "w", encoding="utf-8") as file:
            file.write("nodes 3\ncampaign n1\nuntil converged\n" + text)
        return path

    def test_drafts_give_the_reason_with_the_numbers_of_its_moment(self):
        for name, true, false in [
                ("write-commits-before-demotion", "n1 needs only a majority, and knows of the copies on n1 n2.", "a majority, 2 of 2"),
                ("lone-node-writes", "It is the only voter.", "followers"),
                ("leader-applies-late", "n1 has not applied entry 2", "still waiting"),
                ("write-during-a-handover", "The node it reached does not take it into its log.", "has no effect"),
                ("backtracking", "n2 goes back to entry 3 for n1", "still waiting"),
                ("lease-read", "n1 trusts its lease instead of asking a majority", "n1 answers it."),
                ("lease-read", "The lease of n1 has ended", "still waiting"),
                ("figure-8", "n5 goes back to entry 2 for n2", "because its log ends")]:
            with self.subTest(name):
                text = self.draft(story(name))
                self.assertIn(true, text)
                self.assertNotIn(false, text)

    def test_a_draft_names_the_cause_of_a_stale_read(self):
        for name, true, false in [
                ("late_copy_after_session_is_dropped", "only while it remembers the client's session", "skipped the repeat"),
                ("lease_of_a_frozen_leader", "only if that clock keeps running", "slow clock"),
                ("lease_with_a_slow_clock", "only if that clock keeps running", "pause")]:
            with self.subTest(name):
                text = self.draft(fault(name))
                self.assertIn(true, text)
                self.assertNotIn(false, text)

    def test_the_replays_of_a_long_scenario_say_what_they_left_out(self):
        writes = "".join(f"put k {number}\ntick 25\n" for number in range(200))
        out = self.run_cli("why", self.scenario(writes + "expect value n1 k = 0\n"), "failed").out
        self.assertRegex(out, r"too long to try all \d+ lines.*and \d+ earlier ones were not")
        self.assertIn("put k 199", out)

    def test_a_draft_tells_the_try_that_has_waited_at_a_paused_leader(self):
        text = self.draft(os.path.join(TESTS, "faults", "story", "sleeping-leader.scenario"), "--point", "2")
        self.assertIn("The write door=shut waits: c1 asked n4, which is paused", text)

    def test_run_names_both_majorities(self):
        self.assertIn("n2 leads term 2: it has the votes of both majorities, 3 of 5 old voters and 2 of 3 new ones",
                      self.run_cli("run", story("election-in-a-joint-phase")).out)

    def test_run_says_why_a_transfer_is_given_up(self):
        out = self.run_cli("run", fault("handover_to_a_dead_node")).out
        self.assertIn("n1 gives up the transfer: n2 did not take over", out)
        self.assertNotIn("no leader was heard", out)

    def test_run_says_why_a_change_does_nothing(self):
        self.assertRegex(self.run_cli("run", fault("last_voter_removes_itself")).out, "n1 keeps its members.*entry 2 would remove the last voter")

    def test_run_prints_the_refused_votes_of_each_election_in_one_line(self):
        out = self.run_cli("run", fault("refused-candidate")).out
        lines = [line for line in out.splitlines() if "n5 asks for votes" in line or "its vote" in line]
        self.assertEqual(len(lines), 4, lines)
        for asked, refused in zip(lines[::2], lines[1::2]):
            self.assertIn("n5 asks for votes", asked)
            self.assertRegex(refused, "n1 refuses n5 its vote.*log is older.*n2, n3, n4")

    def test_run_prints_what_a_request_has_returned(self):
        lines = ["put city Lisbon", "get city", "cas city Porto Faro", "put a 1 via n2", ""]
        out = self.run_cli("run", self.scenario("\ntick 5\n".join(lines))).out
        self.assertIn("c1: r1 ok\n", out)
        self.assertIn("c1: r2 ok: city is Lisbon\n", out)
        self.assertIn("c1: r3 ok: city did not match, and was left as it was\n", out)
        self.assertIn("c1: r4 refused not-leader: the node it reached does not lead\n", out)

    def test_run_prints_a_long_value(self):
        out = self.run_cli("run", self.scenario("put city Ouagadougou-Centre\ntick 5\nget city\ntick 5\n")).out
        self.assertIn("c1: r2 ok: city is Ouagadougou-Centre\n", out)

    def test_result_gives_the_reason_and_no_false_one(self):
        for lines, true, false in [
                ("cut n1 n3\npause n3\nput x 1\ntick 5\nexpect value n3 x = 1", "lines 4, 5 stand in for each other", "is not the cause"),
                ("cut n1 n2\ncut n1 n3\ncrash n2\ncrash n3\nput x 1\ntick 5\nexpect result r1 = ok",
                 "lines 4, 5, 6, 7 stand in", "is not the cause"),
                ("clock n1 1/30\ntick 70\nexpect term n3 = 1", "[line 4: clock n1 1/30]", "is not the cause"),
                ("set pre-vote on\ncut n1->n3\ntick 60\nexpect not leader n3", "passes with check-quorum switched on", "is not the cause"),
                ("add learner n4\ntick 9\ncrash n4\ncrash n2\nput k 2\ntick 9\nexpect result r1 = pending",
                 "a learner gets the log", "is not the cause"),
                ("append c a\ntick 5\nappend c a\ntick 5\nexpect value n1 c = a", "request r1  [line 4: append c a]", "skipped it"),
                ("put x 1\ntick 5\npause n1\ncampaign n2\ntick 5\nput x 2 via n2\ntick 9\ncut n1 *\nresume n1\nget x via n1 read=local\ntick 6",
                 "[line 6: pause n1]", "is not the cause"),
                ("mistake expired-session-is-new on\nset session-limit 1\nlink n1->c1 loss=1/1\nappend s a as c1\ntick 5\nput y 7 as c2\ntick 5\n"
                 "link n1->c1 loss=0/1\ntick 70", "c1's session may have expired", "skipped it"),
                ("pause n2\nresume n2\ntick 2\nexpect halted n2", "n2 resumes", ", n2 is paused."),
                ("set step-down-on-removal off\nchange -n1\ntick 40\nexpect no leader",
                 "step-down-on-removal is off", "majority of the votes is enough")]:
            with self.subTest(lines):
                out = self.run_cli("why", self.scenario(lines + "\n"), "failed").out
                self.assertIn(true, out)
                self.assertNotIn(false, out)

    def test_a_tick_that_only_sends_a_snapshot_says_so(self):
        file = os.path.join(TESTS, "script", "beliefs", "snapshot-not-entries.scenario")
        self.assertIn("tick 14.000 to 15.000: n1 sends n3 a snapshot", self.run_cli("explain", file, "--tick", "--at", "15").out)

    def test_a_lying_disk_has_only_said_so(self):
        file = self.scenario("disk n2 lie\ncampaign n3\ntick 3\ncrash n2\nrestart n2\n")
        out = self.run_cli("run", file).out
        self.assertIn("before it is on its disk: the disk has only said so", out)
        self.assertIn("over a restart: its disk had only said that it was stored", out)
        steps = "".join(self.run_cli("explain", file, "--at", f"event:{event}").out for event in range(40, 110))
        self.assertIn("n2's disk says that it holds", steps)
        self.assertNotIn("is on disk", steps)
        self.assertNotIn("The log is on the disk", steps)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

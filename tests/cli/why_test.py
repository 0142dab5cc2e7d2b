"""`raftarium why` with scenarios, recordings, old models, databases and the user's own core."""
import json
import os
import re
import shlex
import signal
import subprocess
import sys
import time
import unittest

from cli_case import PROGRAM, SCENARIOS, CliCase, with_own_raft

ROOT = os.path.abspath(os.path.join(SCENARIOS, "..", ".."))
with open(os.path.join(ROOT, "docs", "why.md"), encoding="utf-8") as page:
    CUT, BROKEN = re.findall(r"```scenario\n(.*?)```", page.read(), re.DOTALL)
BLAME, STALE, IDLE_MISTAKE = (os.path.join(ROOT, "tests", "why", "runs", name + ".scenario") for name in ("blame", "stale", "wrong-title"))
STALE_NEEDS = ["campaign n1", "put x 1", "partition {n3}", "put x 2", "get x read=local via n3"]


class Why(CliCase):
    def ask(self, file, question, *options):
        result = self.run_cli("why", file, question, "--json", *options)
        self.assertEqual(result.exit, 0, result.err)
        return json.loads(result.out)

    def passes(self, name, last_line):
        self.assertEqual(self.run_cli("run", self.path(name)).exit, 0)
        with open(self.path(name), encoding="utf-8") as file:
            self.assertEqual(file.read().splitlines()[-1], last_line)

    def test_a_lost_append_is_named_while_its_repeat_travels(self):
        example = os.path.join(ROOT, "assets", "examples", "lost-append.scenario")
        self.assertRegex(self.run_cli("why", example, "not committed 4").out, r"because you dropped it, and now n5's append m\d+ is on its way")

    def test_the_written_run_ends_with_the_missing_commit(self):
        self.ask(self.write("cut.scenario", CUT), "not committed 2", "--out", self.path("healed.scenario"))
        self.passes("healed.scenario", "expect committed 2:1")

    def test_json(self):
        answer = self.ask(self.write("cut.scenario", CUT), "not committed 2")
        self.assertEqual((answer["question"], answer["holds"], answer["can_happen"]), ("not committed 2:1", True, True))
        self.assertEqual([node["state"] for node in answer["nodes"]], ["has-it", "has-it", "lost", "lost", "lost"])
        self.assertIn(answer["nodes"][1]["event"], [event["event"] for event in answer["events"]])

    def test_a_recording_in_its_past(self):
        recording = self.path("a.raftrec")
        self.run_cli("run", self.write("a.scenario", CUT + "campaign n3\ntick 10\n"), "--record", recording)
        self.assertIs(self.ask(recording, "not committed 2:1", "--out", self.path("never.scenario"))["can_happen"], False)
        self.assertFalse(os.path.exists(self.path("never.scenario")))
        self.assertTrue(self.ask(recording, "not committed 2:1", "--at", "6", "--out", self.path("way.scenario"))["can_happen"])
        self.passes("way.scenario", "expect committed 2:1")

    def test_a_recording_of_model_5(self):
        recording = os.path.join(ROOT, "tests", "stored", "model-5", "session.raftrec")
        self.assertTrue(self.ask(recording, "no leader", "--at", "1", "--out", self.path("way.scenario"))["holds"])
        self.passes("way.scenario", "expect leader any")

    def test_a_scenario_that_fails_is_asked_where_it_stopped(self):
        answer = self.ask(self.write("a.scenario", CUT + "until committed 2 within 5\n"), "not answered r1")
        self.assertIn("n1 knows of 2 copies and needs 3.", answer["answer"])

    def test_a_run_that_booted_from_databases(self):
        recording = self.path("a.raftrec")
        self.run_cli("run", self.write("a.scenario", "nodes 1\nput x 1\nput y 2\ntick 50\ncompact\ntick 5\n"), "--record", recording)
        os.mkdir(self.path("disks"))
        self.run_cli("disk", "extract", recording, "--node", "n1", self.path("disks/n1.sqlite"))
        booted = self.write("b.scenario", "disk-images disks\ntick 1\n")
        self.assertEqual([(link["rule"], link["node"]) for link in self.ask(booted, "value n1 x")["chain"]], [("boots", 1)])
        self.assertFalse(self.ask(booted, "not committed 1")["holds"])
        self.assertFalse(self.ask(booted, "not applied n1 1")["holds"])
        self.ask(booted, "no leader", "--out", self.path("way.scenario"))
        self.passes("way.scenario", "expect leader any")

    @with_own_raft
    def test_an_own_core_is_searched_only_with_its_command(self):
        core = shlex.join([os.path.realpath(sys.executable), "-S", os.path.join(ROOT, "assets", "cores", "raft.py")])
        recording = self.path("own.raftrec")
        self.assertEqual(self.run_cli("run", self.write("cut.scenario", CUT), "--core", core, "--record", recording).exit, 0)
        answer = self.ask(recording, "not committed 2")
        self.assertEqual((answer["holds"], answer["can_happen"], answer["difference"]), (True, None, None))
        self.assertIn("A recording starts no program", answer["how"])
        self.assertEqual([node["state"] for node in answer["nodes"][:2]], ["has-it", "has-it"])
        answer = self.ask(recording, "not committed 2", "--core", core, "--out", self.path("way.scenario"))
        self.assertIs(answer["can_happen"], True)
        self.assertEqual(self.run_cli("run", self.path("way.scenario"), "--core", core).exit, 0)

    @with_own_raft
    def test_a_second_vote_is_named_once(self):
        self.assertEqual(self.run_cli("example", "own-raft.jsonl", self.path("own-raft.jsonl")).exit, 0)
        found = self.ask(self.path("own-raft.jsonl"), "vote n3")
        self.assertEqual(found["answer"].count("n3 gave its vote in term 2 to n2 and to n1"), 1)
        self.assertIn("violated vote-once", found["answer"])
        self.assertEqual(found["difference"]["name"], "second-vote")

    @with_own_raft
    def test_a_trace_keeps_its_names_and_says_what_it_lacks(self):
        trace = self.write("lab.jsonl", '{"tick":0,"node":0,"kind":"start","term":0,"role":"follower","first_server":0}\n'
                           '{"tick":0,"node":1,"kind":"start","term":0,"role":"follower"}\n'
                           '{"tick":5,"node":1,"kind":"role","term":1,"role":"candidate"}\n')
        for name in ("S1", "server 1", "n2"):
            answer = self.ask(trace, "term " + name)
            self.assertRegex(answer["answer"], r"^Server 1 has last reported term 1\. .*(S1|[Ss]erver 1) ")
            self.assertEqual([(link["event"], link["rule"]) for link in answer["chain"]], [(3, "not-reported")])
            self.assertEqual([event["event"] for event in answer["events"]], [3])
        self.assertIn("last reported term 0", self.ask(trace, "term S1", "--at", "event:2")["answer"])
        answer = self.ask(trace, "commit S0")
        self.assertEqual((answer["answer"], answer["reported"]), ("The trace does not report server 0's commit index.", False))
        self.check(1, "the nodes are S0 S1", "why", trace, "behind S2")
        self.check(1, "--core needs a recording or a scenario", "why", trace, "no leader", "--core", "x")

    def test_a_value_stays_text(self):
        scenario = self.write("a.scenario", 'put "a b" "\\x1b[2J{1}"\nuntil converged\n')
        self.assertIn('n1 has "a b" = "\\x1b[2J{1}"', self.run_cli("why", scenario, 'value n1 "a b"').out.replace("\\x1B", "\\x1b"))

    def test_the_written_run_ends_with_the_violation(self):
        self.ask(self.write("broken.scenario", BROKEN), "violated", "--out", self.path("short.scenario"))
        self.passes("short.scenario", "expect violation leader-completeness")

    def test_only_an_experiment_names_a_cause(self):
        self.assertNotIn("cause", self.run_cli("run", BLAME).err.replace(BLAME, ""))
        answer = self.ask(BLAME, "violated")
        self.assertIn("mistake vote-without-log-check on", answer["needs"])
        self.assertNotIn("disk", json.dumps(answer))
        self.assertNotIn("mistake", self.ask(IDLE_MISTAKE, "term n2")["answer"])
        self.assertIn("mistake", self.ask(BLAME, "term n2")["answer"])

    def test_a_stale_read_is_named_in_a_recording_and_at_a_position(self):
        recording = self.path("a.raftrec")
        self.run_cli("run", STALE, "--record", recording)
        for file, *at in ((STALE,), (recording,), (STALE, "--at", "event:205"), (recording, "--at", "event:205")):
            self.assertIn("This run violated linearizability", self.ask(file, "value n3 x", *at)["answer"])
            self.assertEqual(self.ask(file, "violated", *at)["needs"], STALE_NEEDS)
        early = self.ask(recording, "violated", "--at", "tick:9", "--out", self.path("none.scenario"))
        self.assertEqual((early["holds"], early["needs"]), (False, []))
        self.assertFalse(os.path.exists(self.path("none.scenario")))

    def test_a_violation_on_a_branch_and_after_a_boot_from_databases(self):
        recording, forked = self.path("a.raftrec"), self.path("b.raftrec")
        self.run_cli("run", self.write("a.scenario", "nodes 3\ncampaign n1\ntick 5\nput x 1\ntick 9\nput y 1\ntick 5\n"), "--record", recording)
        rest = "partition {n3}\nput x 2\ntick 4\nget x via n3 read=local\ntick 2\n"
        self.run_cli("run", self.write("b.scenario", rest), "--onto", recording, "--at", "tick:9", "--record", forked)
        self.assertEqual(self.ask(forked, "violated")["needs"], STALE_NEEDS)
        os.mkdir(self.path("disks"))
        for node in ("n1", "n2", "n3"):
            self.run_cli("disk", "extract", recording, "--node", node, self.path(f"disks/{node}.sqlite"))
        booted = self.write("c.scenario", "disk-images disks\ncampaign n1\ntick 3\nput z 1\ntick 2\n" + rest)
        self.assertEqual(self.ask(booted, "violated", "--out", self.path("short.scenario"))["needs"], ["campaign n1", *STALE_NEEDS[2:]])
        self.passes("short.scenario", "expect violation linearizability")

    @with_own_raft
    def test_the_search_runs_an_own_core_only_if_it_is_given(self):
        core = shlex.join([os.path.realpath(sys.executable), "-S", os.path.join(ROOT, "assets", "cores", "raft.py")])
        recording, short = self.path("a.raftrec"), self.path("short.scenario")
        self.run_cli("run", STALE, "--core", core, "--record", recording)
        self.assertIsNone(self.ask(recording, "violated")["needs"])
        self.assertEqual(self.ask(recording, "violated", "--core", core, "--out", short)["needs"], STALE_NEEDS)
        self.assertEqual(self.run_cli("run", short, "--core", core).exit, 0)
        changed = shlex.join([sys.executable, "-S", os.path.join(ROOT, "tests", "addons", "own_raft", "cores", "planted.py"), "quiet"])
        for other, words in ((self.path("missing"), "stopped early, because your core failed"), (changed, "no longer gives the answers"),
                             (shlex.join([sys.executable, "-c", "pass"]), "and now it ended")):
            self.assertIn(words, self.ask(recording, "violated", "--core", other)["answer"])

        # This core never answers, so the search is still running when Ctrl+C comes.
        silent = shlex.join([sys.executable, "-c", "import sys; open(sys.argv[1], 'w'); sys.stdin.read()", self.path("started")])
        os.remove(short)
        with subprocess.Popen([PROGRAM, "why", recording, "violated", "--json", "--core", silent, "--out", short], stdout=subprocess.PIPE) as process:
            while not os.path.exists(self.path("started")) and process.poll() is None:
                time.sleep(0.01)
            process.send_signal(signal.SIGINT)
            answer = json.loads(process.communicate(timeout=60)[0])
        self.assertEqual((process.returncode, answer["search"]["complete"], answer["needs"]), (0, False, STALE_NEEDS))
        self.assertIn("stopped early, so fewer commands may be enough", answer["answer"])
        self.assertEqual(self.run_cli("run", short, "--core", core).exit, 0)

    @with_own_raft
    def test_a_trace_names_its_violation_and_no_cause(self):
        trace = self.write("two.jsonl", "".join(f'{{"tick":{n},"node":{n},"kind":"role","term":1,"role":"leader"}}\n' for n in (1, 2)))
        answer = self.ask(trace, "violated")
        self.assertRegex(answer["answer"], "violated election-safety .* no experiment can find the cause")
        self.assertIsNone(answer["needs"])
        self.assertIn("Not all checks could be made", self.ask(trace, "violated", "--at", "event:1")["answer"])

    def test_bad_input(self):
        scenario = self.write("cut.scenario", CUT)
        self.check(1, "the nodes are n1 n2 n3 n4 n5", "why", scenario, "behind", "n7")
        self.check(1, "expected committed, applied, leader or answered", "why", scenario, "not there")
        self.check(1, "would overwrite a file that it is made from", "why", scenario, "no leader", "--out", scenario)
        self.check(2, "missing.scenario", "why", self.path("missing.scenario"), "no leader")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

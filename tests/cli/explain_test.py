"""`raftarium explain` with scenarios, recordings, traces and the user's own core."""
import json
import os
import re
import shlex
import sqlite3
import sys
import unittest
from contextlib import closing

from cli_case import SCENARIOS, CliCase, with_own_raft

ROOT = os.path.abspath(os.path.join(SCENARIOS, "..", ".."))
OLD_LEADER = os.path.join(ROOT, "assets", "examples", "old-leader.scenario")


class Explain(CliCase):
    def account(self, file, *options):
        result = self.run_cli("explain", file, "--json", *options)
        self.assertEqual(result.exit, 0, result.err)
        return json.loads(result.out)

    def test_programs_get_entries_in_the_released_form(self):
        self.assertEqual(self.account(OLD_LEADER, "--at", "event:513")["input"]["fields"]["entries"], "6·3")
        self.assertIn("6:3", self.run_cli("explain", OLD_LEADER, "--at", "event:513").out)

    def test_a_tick_lists_what_differs_between_two_states(self):
        self.assertEqual(self.run_cli("run", OLD_LEADER, "--record", self.path("r.raftrec")).exit, 0)
        removal = self.account(OLD_LEADER, "--at", "event:558")["tick"]
        start, end = (f"{removal + offset:.3f}" for offset in (-0.8, 0.2))
        tick = self.account(OLD_LEADER, "--tick", "--at", end)
        self.assertEqual(tick, self.account(self.path("r.raftrec"), "--tick", "--at", "tick:" + end))
        before, after = (json.loads(self.run_cli("replay", self.path("r.raftrec"), "--state", "--at", at).out)["nodes"] for at in (start, end))
        names = ("role", "term", "commit", "applied")
        for was, now, node in zip(before, after, tick["nodes"]):
            self.assertEqual([change for change in node["changes"] if change["name"] in names],
                             [{"name": name, "before": was[name], "after": now[name]} for name in names if was[name] != now[name]])
        self.assertIn("n1 removes", tick["text"])
        self.assertIn("entries-removed", next(event for event in tick["events"] if event["event"] == 558)["stops"])
        self.assertEqual(len(tick["events"] + tick["other_events"]), tick["to"]["event"] - tick["from"]["event"])

    def test_a_tick_as_text_and_its_wrong_uses(self):
        result = self.run_cli("explain", OLD_LEADER, "--tick", "--at", "4")
        self.assertRegex(result.out, r"^tick 3.000 to 4.000: (.|\n)*what changed on n")
        for wrong in (["--at", "0"], ["--at", "9999"], ["--hits", "leader"], ["--source", "."]):
            self.assertEqual(self.run_cli("explain", OLD_LEADER, "--tick", *wrong).exit, 1, wrong)

    def test_what_a_lying_disk_confirms_is_not_called_stored(self):
        scenario = self.write("lie.scenario", "nodes 1\ncampaign n1\ntick 2\ndisk n1 lie\nnetwork perfect\nput x 1 via n1\ntick 1\n")
        appends, confirms = self.account(scenario, "--tick")["events"][:2]
        self.assertIn("has entry 2 confirmed by a disk that lies", confirms["text"])
        text = self.run_cli("explain", scenario, "--at", f"event:{appends['event']}").out
        self.assertIn("confirmed by a disk that lies at tick", text)
        self.assertNotIn("stored at", text)

    @with_own_raft
    def test_a_finished_write_is_named_by_what_it_stored(self):
        scenario = self.write("vote.scenario", "set election-tick 100\nboot n1 log=1,2 term=3\nboot n2 log=1,2 term=3\nboot n3 log=1 term=3\n"
                              "network perfect\ncampaign n1\ntick 3\n")
        self.assertEqual(self.run_cli("run", scenario, "--trace", self.path("t.jsonl")).exit, 0)
        with open(self.path("t.jsonl"), encoding="utf-8") as file:
            writes = [line for line in map(json.loads, file) if line["kind"] == "durable"]

        def told(node):
            accounts = [self.account(scenario, "--at", f"event:{write['event']}") for write in writes if write["node"] == node]
            return [(account["text"], account["reason"]) for account in accounts]

        self.assertEqual(told(1)[0][0], "n1's disk holds term 4 and its vote for itself")
        vote, entry = told(2)[:2]
        self.assertEqual(vote[0], "n2's disk holds term 4 and its vote for n1")
        self.assertRegex(vote[1], r"^Now n2 sends .*vote.* to n1")
        self.assertEqual(entry[0], "n2's disk holds its log up to 3")
        # In a trace, an event is a line.
        in_trace = [self.account(self.path("t.jsonl"), "--at", f"event:{write['id']}")["text"] for write in writes if write["node"] == 2]
        self.assertEqual(in_trace[:2], [vote[0], entry[0]])

    def test_json(self):
        account = self.account(OLD_LEADER, "--at", "event:513")
        self.assertEqual((account["event"], account["node"], account["input"]["fields"]["prevLogTerm"]), (513, 1, 2))
        [deciding] = [rule for rule in account["rules"] if rule["decides"]]
        file, line = deciding["source"].split(":")
        with open(os.path.join(ROOT, file), encoding="utf-8") as source:
            self.assertIn("refuse_append", source.read().splitlines()[int(line) - 1])
        self.assertIn({"name": "term", "before": 1, "after": 3}, account["changes"])
        self.assertEqual(account["ready"][0]["hard_state"], {"term": 3, "vote": None, "commit": 3})
        self.assertEqual([account["log"][name] for name in ("snapshot", "applied", "committed", "stabled", "last")], [2, 3, 3, 5, 5])

    def test_its_sql_turns_the_database_before_into_the_database_after(self):
        recording = self.path("run.raftrec")
        self.assertEqual(self.run_cli("run", OLD_LEADER, "--record", recording).exit, 0)
        [hit] = self.account(recording, "--hits", "entries-removed")["hits"]
        for name, event in (("before", hit["event"] - 1), ("after", hit["event"])):
            done = self.run_cli("disk", "extract", recording, self.path(name), "--node", "n1", "--at", f"event:{event}")
            self.assertEqual(done.exit, 0, done.err)
        with closing(sqlite3.connect(self.path("before"), isolation_level=None)) as before, closing(sqlite3.connect(self.path("after"))) as after:
            self.assertNotEqual(list(before.iterdump()), list(after.iterdump()))
            for statement in self.account(recording, "--at", f"event:{hit['event']}")["sql"]:
                before.execute(statement)
            self.assertEqual(list(before.iterdump()), list(after.iterdump()))

    @with_own_raft
    def test_an_own_core_stands_beside_the_reference(self):
        core = shlex.join([sys.executable, os.path.join(ROOT, "assets", "cores", "raft.py")])
        scenario = self.write("own.scenario",
                              "nodes 3\nuntil leader any\nuntil converged\nput x 1\nuntil last n1 = 2 and last n2 = 2 and last n3 = 2\n")
        account = self.account(scenario, "--core", core)
        self.assertEqual(account["input"]["type"], "append")
        self.assertTrue(account["reported"])
        self.assertFalse([rule for rule in account["rules"] if rule["source"].startswith("raft/")])
        self.assertEqual([rule["text"] for rule in account["reference"] if rule["decides"]], ["Are entries new? Then add them."])

    @with_own_raft
    def test_a_trace_stands_beside_the_reference(self):
        trace = self.path("run.jsonl")
        self.assertEqual(self.run_cli("run", OLD_LEADER, "--trace", trace).exit, 0)
        with open(trace, encoding="utf-8") as file:
            line = next(number for number, text in enumerate(file, 1) if '"event":513,' in text)
        account = self.account(trace, "--at", f"event:{line}")
        self.assertEqual((account["rules"], account["sql"], account["log"]["snapshot"]), ([], [], None))
        self.assertEqual([rule["outcome"] for rule in account["reference"] if rule["decides"]], ["refuses"])

    def changed_core_run(self, scenario, old, new):
        """Returns the recording and the trace of a run with a changed raft.py."""
        with open(os.path.join(ROOT, "assets", "cores", "raft.py"), encoding="utf-8") as file:
            code = file.read()
        self.assertIn(old, code)
        core = shlex.join([sys.executable, self.write("core.py", code.replace(old, new))])
        self.run_cli("run", self.write("own.scenario", scenario), "--core", core, "--record", self.path("x.raftrec"), "--trace", self.path("x.jsonl"))
        return self.path("x.raftrec"), self.path("x.jsonl")

    @with_own_raft
    def test_a_refusal_has_the_cores_own_fields_and_leads_to_its_append(self):
        scenario = "nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1 and converged\ncut n1 n3\nput x 1\ntick 3\nheal\ntick 30\n"
        for file in self.changed_core_run(scenario, 'progress.next = max(progress.match, m["index"]) + 1', "return"):
            hits = self.account(file, "--hits", "append-refused")["hits"]
            self.assertEqual(len(hits), 28)
            [refusal] = self.account(file, "--at", f"event:{hits[0]['event']}")["outgoing"]
            at = ("--at", f"event:{refusal['end']['event']}")
            account = self.account(file, *at)
            self.assertEqual(account["input"]["written"], {"msg_type": 4, "from": 3, "to": 1, "term": 1, "reject": True, "index": 1})
            self.assertEqual(account["state"], {"role": "leader", "term": 1, "vote": 1, "commit": 2})
            text = self.run_cli("explain", file, *at).out
            self.assertRegex(text, r"n1 receives a refusal from n3\n(.*\n)+  msg_type 4  from 3  to 1  term 1  reject true  index 1\n"
                                   r"  sent by n3 in event \d+\n  answers m\d+, the append after entry 2")
            self.assertNotRegex(text, "Not known|conflictIndex|prevLogIndex")

    @with_own_raft
    def test_view_and_explain_give_a_violation_the_same_number(self):
        scenario = ("boot n1 log=1,1,1 term=2\nboot n2 log=1,2 term=2 commit=2\nboot n3 log=1,2 term=2 commit=2\n"
                    "network perfect\ncampaign n1\ntick 5\n")
        recording, trace = self.changed_core_run(scenario, '(m["log_term"], m["index"]) >= (self.term_at(self.last), self.last)',
                                                 'm["index"] >= self.last')
        for stop in ("violation", "difference"):
            hit = self.account(recording, "--hits", stop)["hits"][0]
            self.assertTrue(self.account(recording, "--at", f"event:{hit['event']}")[stop + "s"])
            self.assertRegex(self.run_cli("explain", recording, "--at", f"event:{hit['event']}").out, "\n(violated|difference): ")
        found = re.search(r'violated: (\S+) at tick \S+ event (\d+): .* \(line (\d+), where "event" is (\d+)\)',
                          self.run_cli("view", "--check", trace).out)
        account = self.account(trace, "--at", f"event:{found[2]}")
        self.assertEqual((account["violations"][0]["property"], account["line"], account["line_event"]), (found[1], int(found[3]), int(found[4])))
        self.assertEqual(self.account(trace, "--hits", "violation")["hits"][0]["event"], int(found[2]))

    @with_own_raft
    def test_a_stop_that_a_trace_cannot_show_is_not_reported(self):
        trace = os.path.join(ROOT, "assets", "own-raft.jsonl")
        result = self.run_cli("explain", trace, "--hits", "snapshot")
        self.assertEqual((result.exit, result.out), (0, ""))
        self.assertIn("not reported", result.err)
        self.assertEqual(self.account(trace, "--hits", "snapshot"), {"hits": [], "reported": False})
        self.assertIn("never hit", self.run_cli("explain", trace, "--hits", "append-refused").err)
        self.assertIn("a predicate needs a recording", self.run_cli("explain", trace, "--hits", "no leader").err)

    def lesson_with(self, lines):
        with open(os.path.join(ROOT, "tests", "lesson", "lessons", "01-tiny.md"), "rb") as tiny:
            self.write("01-inside.md", tiny.read() + f"\n```raft step\n{lines}\nLook.\n```\n".encode())
        return self.path("01-inside.md")

    def test_a_lesson_opens_at_the_hit_that_it_names(self):
        lesson = self.lesson_with("stop: commit")
        hits = [hit["event"] for hit in self.account(lesson, "--hits", "commit")["hits"]]
        self.assertGreater(len(hits), 1)
        self.assertEqual(self.account(lesson)["event"], hits[-1])
        self.assertEqual(self.account(lesson, "--at", "event:3")["event"], 3)
        self.assertEqual(self.account(self.lesson_with("stop: commit\nhit: 1"))["event"], hits[0])

    def test_a_built_in_lesson_ends_with_a_command_that_names_it_as_the_user_did(self):
        account = self.account(os.path.join(ROOT, "lessons", "01-first-election.md"))
        for name in ("1", "01-first-election"):
            self.assertIn(f"\n    raftarium explain {name}\n", self.run_cli("lesson", "play", name, "--text").out)
            self.assertEqual(self.account(name), account)

    def test_a_file_that_is_called_like_a_lesson_is_that_file(self):
        self.write("1", "nodes 3\nstep 2\n")
        self.assertEqual(json.loads(self.run_cli("explain", "1", "--json", cwd=self.folder.name).out)["event"], 2)

    def test_the_check_of_a_lesson_finds_a_hit_that_its_run_lacks(self):
        for lines, words in (("stop: snapshot", "never hits the stop snapshot"), ("stop: leader\nhit: 2", "there is no hit 2"),
                             ("stop: refusals", "explain --help")):
            result = self.run_cli("lesson", "check", self.lesson_with(lines))
            self.assertEqual(result.exit, 7, lines)
            self.assertRegex(result.out + result.err, r"01-inside.md:\d+: .*" + words)

    def test_a_snapshot_is_not_stabled_before_it_is_saved(self):
        lesson = os.path.join(ROOT, "lessons", "15-compaction-and-catch-up.md")
        event = self.account(lesson, "--hits", "snapshot")["hits"][-1]["event"]
        log = self.account(lesson, "--at", f"event:{event}")["log"]
        self.assertGreater(log["snapshot"], 0)
        self.assertLess(log["stabled"], log["snapshot"])

    def test_bad_input_says_what_to_do(self):
        for options, words in ((("--at", "event:0"), "nothing has happened yet"), (("--at", "event:9999"), "past the end"),
                               (("--hits", "refusals"), "explain --help")):
            result = self.run_cli("explain", OLD_LEADER, *options)
            self.assertEqual(result.exit, 1, options)
            self.assertIn(words, result.err)

    def test_the_help_names_stops_that_exist(self):
        listed = self.run_cli("explain", "--help").out.split("\nstops\n")[1].split(",\n  or a predicate")[0].split()
        self.assertEqual(len(listed), 17)
        for name in listed:
            self.assertIn("hits", self.account(OLD_LEADER, "--hits", name))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

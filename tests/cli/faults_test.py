"""Small inputs with their right verdicts: those of tests/faults, and their relatives.

The scenarios of this kind are in tests/scenarios, where each is a test.
"""
import json
import os
import pty
import re
import subprocess
import sys
import unittest
import zipfile
from pathlib import Path

from cli_case import PROGRAM, SCENARIOS, CliCase

FAULTS = Path(__file__).resolve().parent.parent / "faults"
SKELETON = FAULTS.parent.parent / "assets" / "cores" / "skeleton.py"
CLOCK_RULES = FAULTS / "logs" / "clock.rules"


def python(script):
    return f"'{os.path.realpath(sys.executable)}' '{script}'"


class Case(CliCase):
    def ends(self, exit_code, *arguments):
        result = self.run_cli(*map(str, arguments))
        self.assertEqual(result.exit, exit_code, (arguments, result.out, result.err))
        return result.out + result.err

    def printed(self, exit_code, rules, **logs):
        files = [self.write(f"{name}.log", text) for name, text in logs.items()]
        return self.ends(exit_code, "view", "--check", "--rules", self.write("my.rules", rules), *files)


class CellsOfSlides(Case):
    def slides(self, name):
        """The texts of each slide of the scenario's draft."""
        self.ends(0, "export", FAULTS / "story" / f"{name}.scenario", "--slides", self.path("a.pptx"))
        with zipfile.ZipFile(self.path("a.pptx")) as deck:
            return [re.findall(r"<a:t>([^<]*)", deck.read(part).decode())
                    for part in deck.namelist() if part.startswith("ppt/slides/slide")]

    def test_writes_in_the_background_name_their_keys(self):
        texts = [text for slide in self.slides("snapshot-under-load") for text in slide]
        self.assertEqual([text for text in texts if re.search(r"→1\d\d|\+=", text)], [])
        for cell in ("swap k1", "add to k2", "3 entries"):
            self.assertIn(cell, texts)

    def test_a_cas_shows_its_value_and_whether_it_matched(self):
        slides = self.slides("two-clients-race")
        (won,) = [slide for slide in slides if "A client hears that lock was set to bob" in slide]
        (lost,) = [slide for slide in slides if "A client hears that lock did not match, and was left as it was" in slide]
        self.assertLessEqual({"lock=bob?", "done"}, set(won))
        self.assertLessEqual({"lock=alice?", "no match"}, set(lost))
        self.assertNotIn("still has lock:–→alice", str(slides))

    def test_a_write_that_waits_for_two_slow_disks_has_a_slide(self):
        self.assertIn("disk is slow", str(self.slides("two-slow-disks")))

    def test_the_entry_of_a_stale_value_keeps_its_command(self):
        stale = [slide for slide in self.slides("sleeping-leader") if "which is out of date" in "".join(slide)]
        self.assertEqual(len(stale), 1)
        for cell in ("door=open", "door=shut"):
            self.assertGreaterEqual(stale[0].count(cell), 4, stale[0])


class Traces(Case):
    def test_each_has_its_violation(self):
        for name, words in (
                ("removal-is-the-last-line", "leader-completeness at tick 3, event 3: n1 removes entry 1 (term 1), which is committed"),
                ("removal-then-crash", "leader-completeness at tick 3, event 3: n1 removes entry 1 (term 1), which is committed"),
                ("candidate-voted-for-itself", "vote-once at tick 32, event 5: n1 gave its vote in term 1 to n1 and to n3"),
                ("first-entry-has-index-0", "violated: state-machine-safety")):
            with self.subTest(name):
                self.assertIn(words, self.ends(4, "view", "--check", FAULTS / "traces" / f"{name}.jsonl"))

    def test_nothing_to_check_is_no_verdict(self):
        for text in ("", "# a comment\n", '{"tick":1,"node":1,"kind":"mine","term":1}\n',
                     '{"tick":0,"node":0,"kind":"run","term":0,"reason":"TestOne"}\n'):
            with self.subTest(text):
                self.check(2, "nothing was checked", "view", "--check", self.write("a.jsonl", text))

    def test_a_value_that_cannot_be_read_is_named(self):
        trace = self.write("a.jsonl", '{"tick":1,"node":1,"kind":"commit","term":1,"commit":"many"}\n')
        self.check(2, 'a.jsonl: line 1: \'commit\' must be a whole number of 0 or more, found "many"', "view", "--check", trace)

    def test_a_role_that_is_none_is_no_verdict(self):
        leads = '{"tick":1,"node":1,"kind":"role","term":1,"role":"leader"}\n'
        trace = self.write("a.jsonl", leads + leads.replace('"node":1', '"node":2').replace("leader", "leadr"))
        self.check(2, "a.jsonl line 2: 'leadr' is no role", "view", "--check", trace)

    def test_a_terminal_gets_the_verdict_last(self):
        trace = FAULTS / "traces" / "candidate-voted-for-itself.jsonl"
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        done = subprocess.run([PROGRAM, "view", "--check", trace], stdout=theirs, timeout=60, check=False)
        os.close(theirs)
        text = ""
        while "verdict" not in text or not text.endswith("\n"):
            text += os.read(ours, 4096).decode()
        self.assertEqual((done.returncode, text.splitlines()[-1]), (4, "verdict: vote-once is violated"))
        self.assertEqual(text.count("not checked"), 1)
        self.assertEqual(self.ends(4, "view", "--check", trace).count("not checked"), 11)


class Histories(Case):
    def test_a_process_keeps_its_number(self):
        self.assertIn("by process 9 ", self.ends(5, "check", FAULTS / "traces" / "independent.edn"))

    def test_history_txt(self):
        lines = [":nemesis\t:info\t:start\t{\"n1\" #{\"n2\"}}", "7\t:invoke\t:write\t3", "7\t:ok\t:write\t3",
                 "2\t:invoke\t:cas\t[3 4]", "2\t:fail\t:cas\t[3 4]\t:connection refused", "12\t:invoke\t:read\tnil"]
        good = self.write("history.txt", "\n".join(lines + ["12\t:ok\t:read\t3"]))
        self.assertIn("3 operations are linearizable", self.ends(0, "check", good))
        stale = self.write("history.txt", "\n".join(lines + ["12\t:ok\t:read\t4"]))
        self.assertIn("by process 12 ", self.ends(5, "check", stale))
        self.check(2, "line 7: expected process, type, function and value, found '12", "check",
                   self.write("history.txt", "\n".join(lines + ["12\t:ok"])))
        self.check(2, "line 1: a process must be a whole number of 0 or more, found x7", "check",
                   self.write("history.txt", "x7\t:invoke\t:read\tnil\n"))

    def test_no_operation_is_no_verdict(self):
        for text in ("", "{:process :nemesis, :type :info, :f :start}\n", "INFO jepsen.util - starting\n"):
            with self.subTest(text):
                self.check(2, "nothing was checked", "check", self.write("a.edn", text))

    def test_a_history_in_which_nothing_succeeded_gets_a_warning(self):
        none = FAULTS / "traces" / "no_leader_ever.edn"
        for options in ([], ["--json"], ["--strict"]):
            self.assertIn("no operation succeeded", self.ends(0, "check", none, *options))
        unanswered = self.write("a.jsonl", '{"client":4,"op":"put","key":"x","value":"9","call":30,"ok":"unknown"}\n')
        self.assertIn("no operation succeeded", self.ends(0, "check", unanswered))
        read = "{:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :ok, :f :read, :value 1}\n"
        self.assertEqual(self.ends(0, "check", self.write("a.edn", none.read_text() + read)), "4 operations are linearizable\n")


class RecordingNames(Case):
    def test_a_recording_never_replaces_a_text(self):
        scenario, failed = Path(SCENARIOS) / "mistakes" / "sync-error-ignored.scenario", self.path("failed.raftrec")
        self.ends(0, "run", scenario, "--record", failed)
        for name in ("x.scenario", "Y.SCENARIO", "x.scenario.txt", "x.md", "x.playlist", "x.raftlogs"):
            mine = self.write(name, "# mine\n")
            for command in (["run", scenario, "--record"], ["shrink", failed, "--out"]):
                self.assertIn("ends in .raftrec", self.ends(2, *command, mine))
                self.assertEqual(Path(mine).read_text(), "# mine\n")
        self.ends(2, "run", scenario, "--record", self.path("new.scenario"))
        self.assertFalse(os.path.exists(self.path("new.scenario")))

    def test_other_names_still_get_a_recording(self):
        for name in 2 * ("plain", "a.rec", "a.md", "a.scenario.raftrec"):
            self.ends(0, "run", self.write("a.scenario", "tick 1\n"), "--record", self.path(name))
            self.ends(0, "replay", self.path(name))


class LongTexts(Case):
    def test_they_are_cut_between_characters(self):
        for start in ("", "1", "12"):
            long = start + "号" * 40
            run = self.write("a.scenario", f"nodes 3\ncampaign n1\nuntil converged\nput x {long}\ntick 8\n")
            lesson = self.write("a.md", f"---\ntitle: T\ngoal: G\nminutes: 1\n{long}: 1\n---\n## One\nText.\n")
            for command in (["why", run, "value n1 x"], ["run", self.write("b.scenario", long)],
                            ["run", self.write("c.scenario", "crash " + long)], ["lesson", "check", lesson]):
                result = self.run_cli(*command)
                self.assertIn("号…", result.out + result.err, command)
                self.assertNotRegex(result.out + result.err, r"\\x|\ufffd", command)


class Logs(Case):
    def test_files_are_put_in_the_order_of_their_clocks(self):
        logs = [FAULTS / "logs" / "clock-2.log", FAULTS / "logs" / "clock-1.log"]
        self.assertIn("6 of 6 printed lines are events", self.ends(0, "view", "--check", "--rules", CLOCK_RULES, *logs))
        self.ends(0, "view", "--rules", CLOCK_RULES, "--out", self.path("one.jsonl"), *logs)
        ticks = [line.split(",")[0] for line in Path(self.path("one.jsonl")).read_text().splitlines() if line[0] == "{"]
        self.assertEqual(ticks, [f'{{"tick":{tick}' for tick in (0, 50, 60, 100, 300, 400)])

    def test_gos_own_prefix(self):
        log = FAULTS / "logs" / "lab-default-logger.log"
        self.assertIn("term 3 has two leaders", self.ends(4, "view", "--check", "--rules", "dslogs", log))
        for prefix in ("17:53:51.000123 ", "2026/02/11 17:53:51 raft.go:77: ", "2026/02/11 17:53:51 004711 LEAD "):
            with self.subTest(prefix):
                other = self.write("a.log", log.read_text().replace("2026/02/11 17:53:51 ", prefix))
                self.assertIn("term 3 has two leaders", self.ends(4, "view", "--check", "--rules", "dslogs", other))

    def test_a_title_alone_is_no_verdict(self):
        log = self.write("a.log", "=== RUN   TestOne\n[server 1] becomes leader in term 3\n")
        self.check(2, "nothing was checked", "view", "--check", "--rules", "dslogs", log)
        self.check(2, "nothing was checked", "view", "--out", self.path("a.jsonl"), "--rules", "dslogs", log)

    def test_servers_with_names(self):
        rules = "role role=leader : (?<node>\\S+) became leader at term (?<term>\\d+)\n" \
                "vote granted=true : (?<node>\\S+) cast MsgVote for (?<candidate>\\S+) at term (?<term>\\d+)\n"
        said = self.printed(4, rules, a="91bc3c398fb3c146 became leader at term 2\n",
                            b="5cda505f2ab9e012 cast MsgVote for 91bc3c398fb3c146 at term 2\n"
                              "5cda505f2ab9e012 became leader at term 2\n")
        self.assertIn("server 5cda505f2ab9e012 is shown as n1, 91bc3c398fb3c146 as n2", said)
        self.assertIn("n1 gave its vote in term 2 to n2 and to n1", said)

    def test_a_rule_names_the_server_of_a_file(self):
        leads = "role role=leader : leads (?<term>\\d+)\n"
        said = self.printed(4, "file : ^node(?<node>\\d)\\.log$\n" + leads, node3="leads 1\n", node5="leads 1\n")
        self.assertIn("two leaders: n3 and n5", said)
        said = self.printed(4, "file : my id is (?<node>\\w+)\n" + leads, a="leads 1\nmy id is s4\n", b="my id is s2\nleads 1\n")
        self.assertIn("two leaders: n4 and n2", said)
        self.assertIn("no `line` or `file` rule finds their 'node'", self.printed(2, leads, a="leads 1\n"))

    def test_a_value_that_cannot_be_read_is_no_verdict(self):
        rules = "line : ^(?<tick>\\S+) s(?<node>\\d)\nrole role=leader : leads (?<term>\\S+)\n"
        said = self.printed(2, rules, a="1 s1 leads 1\n2 s2 leads one\n")
        self.assertIn("a.log line 2: the rule in line 2 of ", said)
        self.assertIn("its 'term' is \"one\", and must be a whole number", said)
        self.assertIn("its 'tick' is \"noon\"", self.printed(2, rules, a="noon s1 leads 1\n"))
        # A violation is one all the same, and a later rule may take the line.
        self.assertIn('is "one"', self.printed(4, rules, a="1 s1 leads 1\n2 s2 leads one\n3 s3 leads 1\n"))
        self.printed(0, rules + "skip : leads nothing\n", a="1 s1 leads 1\n2 s2 leads nothing\n")

    def test_negative_numbers_and_chinese(self):
        rules = "line : ^节点.(?<node>\\d)\n" \
                "start : (?i)START last[:：](?<last>-?[[:digit:]]+) vote[:：](?<vote>-?\\d+) term[:：](?<term>-?\\d+)\n"
        self.assertIn("1 of 1 printed lines are events", self.printed(0, rules, a="节点＃1 start last：-1 vote：-1 term：-1\n"))


def line(node, term, kind, **fields):
    return {"node": node, "term": term, "kind": kind, **fields}


def role(node, term, word):
    return line(node, term, "role", role=word)


def vote(node, term, candidate):
    return line(node, term, "vote", candidate=candidate, granted=True)


def starts(*nodes, term=5):
    return [line(node, term, "start", last=term) for node in nodes]


class TraceCase(Case):
    def traced(self, exit_code, *lines):
        """Checks the trace, and the same after --out has written it again."""
        text = "".join(json.dumps({"tick": 10 * i, **one}) + "\n" for i, one in enumerate(lines))
        said = self.ends(exit_code, "view", "--check", self.write("a.jsonl", text), "--out", self.path("b.jsonl"))
        if "run 2 of" not in said:
            self.ends(exit_code, "view", "--check", self.path("b.jsonl"))
        return said


class UnknownValues(TraceCase):
    BROKER = FAULTS / "logs" / "broker.log"
    START = FAULTS / "logs" / "broker-start.rules"
    RULES = "line : ^s(?<node>\\d)\nstart : starts\nterm : enters (?<term>\\d+)\n" \
            "role : is (?<role>\\w+)(?: in (?<term>\\d+))?\n" \
            "send type=vote : asks s(?<to>\\d) in (?<message_term>\\d+)\n" \
            "receive type=vote : hears s(?<from>\\d) in (?<term>\\d+)\n" \
            "vote granted=true : votes s(?<candidate>\\d)(?: in (?<term>\\d+))?\n" \
            "apply : applies (?<entry>\\d+) (?<content>\\w+)\n"

    def log(self, exit_code, lines):
        return self.printed(exit_code, self.RULES, a=lines.replace("; ", "\n") + "\n")

    def test_a_start_without_a_term_is_no_fall(self):
        self.assertIn("\nchecked: election-safety", self.ends(0, "view", "--check", "--rules", self.START, self.BROKER))
        self.assertIn("fell from 3 to 1", self.log(4, "s1 is leader in 3; s1 starts; s1 is follower in 1"))

    def test_no_rule_gives_a_term(self):
        said = self.ends(2, "view", "--check", "--rules", FAULTS / "logs" / "broker-roles.rules", self.BROKER)
        self.assertIn("nothing was checked: no rule gives a term: add (?<term>", said)
        self.assertNotIn("violated", said)
        self.assertNotIn("\nchecked", said)

    def test_a_leader_has_the_term_of_its_candidacy(self):
        twice = self.write("a.log", self.BROKER.read_text().replace("term:2", "term:1"))
        self.assertIn("term 1 has two leaders", self.ends(4, "view", "--check", "--rules", self.START, twice))
        for won in ("is candidate; s2 asks s3 in 1", "enters 1; s2 is candidate"):
            with self.subTest(won):
                self.assertIn("term 1 has two leaders", self.log(4, f"s1 is leader in 1; s2 {won}; s2 is leader"))

    def test_an_old_term_is_not_that_of_a_new_election(self):
        said = self.log(0, "s1 is leader in 1; s2 is follower in 1; s2 is candidate; s2 is leader")
        self.assertIn("not checked: election-safety: line 4 gives no term", said)
        self.assertIn("not checked: vote-once: line 2 gives no term", self.log(0, "s1 votes s2 in 1; s1 votes s3"))
        self.log(4, "s1 votes s2 in 1; s1 hears s3 in 1; s1 votes s3")

    def test_an_entry_has_not_the_term_of_its_node(self):
        first = "s1 is leader in 1; s1 applies 1 a; s2 is follower in 2; "
        self.log(0, first + "s2 applies 1 a")
        self.assertIn("violated: state-machine-safety", self.log(4, first + "s2 applies 1 b"))

    def test_content_that_is_left_out(self):
        for kind in ("append", "apply"):
            with self.subTest(kind):
                some = [line(1, 1, kind, entries=[[1, 1]]), line(2, 1, kind, entries=[[1, 1, "a"]])]
                self.traced(0, *some)
                self.traced(4, *some, line(3, 1, kind, entries=[[1, 1, "b"]]))

    def test_a_log_that_is_not_listed(self):
        commits = [role(1, 4, "leader"), line(1, 4, "append", entries=[[7, 4, "a"]]), line(1, 4, "commit", commit=7)]
        self.traced(0, *commits, line(2, 4, "restart", last=7), role(2, 5, "leader"))
        self.traced(0, *commits, line(2, 4, "append", last=7), role(2, 5, "leader"))
        self.assertIn("lacks entry 7", self.traced(4, *commits, line(2, 4, "restart", last=6), role(2, 5, "leader")))

    def test_a_disk_that_is_not_shown(self):
        def acknowledges(index):
            return line(2, 5, "send", type="append-reply", to=1, index=index)
        other = line(1, 5, "durable", last=5)
        self.traced(0, other, *starts(2), acknowledges(5))
        self.traced(0, other, acknowledges(5))
        appends = line(2, 5, "append", entries=[[6, 5, "a"]])
        self.traced(0, *starts(2), appends, line(2, 5, "durable"), acknowledges(6))
        self.traced(4, other, *starts(2), appends, acknowledges(6))
        self.traced(4, other, appends, acknowledges(6))

    def test_a_correct_run_may_be_cut_anywhere(self):
        self.ends(0, "run", FAULTS.parent.parent / "assets" / "demo.scenario", "--trace", self.path("all.jsonl"))
        lines = Path(self.path("all.jsonl")).read_text().splitlines(keepends=True)
        for first in range(4, len(lines) - 20, 27):
            with self.subTest(first):
                self.ends(0, "view", "--check", self.write("a.jsonl", "".join(lines[first:])))

    def test_an_applied_index_that_a_restart_leaves_out(self):
        first = [line(1, 2, "restart", applied=5), line(1, 2, "crash")]
        self.traced(0, *first, line(1, 2, "restart"))
        self.traced(4, *first, line(1, 2, "restart", applied=4))

    def test_null_is_an_unknown_term(self):
        self.assertIn("no line gives a term", self.traced(2, role(1, None, "leader"), role(2, None, "leader")))
        self.assertIn("write null if it is unknown", self.ends(
            2, "view", "--check", self.write("a.jsonl", '{"tick":1,"node":1,"kind":"crash"}\n')))


class EarlyCandidates(TraceCase):
    EARLY = [vote(2, 1, 1), role(2, 1, "candidate")]

    def test_the_next_line_raises_the_term(self):
        self.ends(0, "view", "--check", FAULTS / "traces" / "candidate_before_term.jsonl")
        for then in ([line(2, 2, "term")], [role(3, 1, "follower"), line(2, 1, "note"), role(2, 2, "leader")],
                     [line(2, 1, "send", type="vote", to=3, message_term=2)], [role(2, 2, "candidate")],
                     [line(2, 2, "term"), vote(3, 2, 2), role(3, 2, "candidate")]):
            with self.subTest(then):
                self.traced(0, *self.EARLY, *then)

    def test_a_candidate_that_acts_in_the_old_term(self):
        for act in (vote(2, 1, 2), role(2, 1, "leader"), line(2, 1, "send", type="vote", to=3)):
            with self.subTest(act):
                self.assertIn("violated: vote-once", self.traced(4, *self.EARLY, act, line(2, 2, "term")))
        self.printed(4, UnknownValues.RULES, a="s2 votes s1 in 1\ns2 is candidate in 1\ns2 asks s3 in 1\n")


class SeveralRuns(TraceCase):
    FIRST = [*starts(1, 2, 3), role(1, 6, "leader"), role(2, 6, "follower"), role(3, 6, "follower")]

    def test_nodes_start_again_as_they_first_did(self):
        self.assertIn("run 2 of 2", self.ends(0, "view", "--check", FAULTS / "traces" / "two_tests_from_term_5.jsonl"))
        self.assertIn("run 3 of 3", self.traced(0, *self.FIRST * 3))
        self.assertIn("run 2 of 2", self.traced(0, *self.FIRST[3:], *starts(3, 1, 2), role(2, 6, "leader")))
        self.assertIn("run 2 of 2", self.traced(0, *self.FIRST[3:], *starts(1, 2, 3, term=0), role(2, 6, "leader")))
        self.assertIn("term 6 has two leaders", self.traced(4, *self.FIRST * 2, role(2, 6, "leader")))

    def test_a_rolling_restart_without_terms_is_one_run(self):
        def restarts(*nodes):
            return [one for node in nodes for one in (line(node, None, "start"), line(3, None, "note"))]
        first = [*restarts(1, 2, 3), role(1, 1, "leader")]
        self.assertNotIn("run 2", self.traced(0, *first, *restarts(1, 2, 3), role(2, 2, "leader")))
        self.assertIn("run 2 of 2", self.traced(0, *first, *restarts(1, 2, 3), role(2, 1, "leader")))

    def test_a_lost_state_is_no_new_run(self):
        for then in (starts(2),
                     [*starts(2), role(2, 6, "follower"), *starts(3)],
                     [*starts(2, 3), role(2, 7, "follower"), role(1, 7, "leader")],
                     [line(node, 5, "restart", last=5) for node in (1, 2, 3)],
                     starts(1, 2, 3, term=4)):
            with self.subTest(then):
                self.assertIn("the term of n2 fell from 6", self.traced(4, *self.FIRST, *then))


class EtcdLogs(Case):
    LOGS = [FAULTS / "logs" / "etcd-json-1.log", FAULTS / "logs" / "etcd-json-2.log"]
    FORMATS = ('{{"level":"info","ts":"2026-03-02T09:00:{:02}.100+0800","logger":"raft","msg":"{}"}}',
               '{{"level":"info","ts":17724420{:02}.25,"msg":"{}"}}',
               "2026-03-02T09:00:{:02}.100Z\tinfo\traft\tv3/raft.go:77\t{}",
               "raft2026/03/02 09:00:{:02} INFO: {}",
               "2026-03-02 09:00:{:02}.000100 I | raft: {}",
               "Mar 02 09:00:{:02} host etcd[71]: {}")
    A, B, C = "1a2b3c4d5e6f7081", "9f8e7d6c5b4a3921", "1234567890123456"
    NEW = "newRaft {} [peers: [], term: {}, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"
    CAST = "{} [logterm: 1, index: 3, vote: 0] cast {} for {} [logterm: 1, index: 3] at term 2"

    def etcd(self, exit_code, form, *messages):
        text = "".join(form.format(i, message) + "\n" for i, message in enumerate(messages))
        return self.ends(exit_code, "view", "--check", "--rules", "etcd", self.write("a.log", text))

    def test_json(self):
        self.assertIn("term 3 has two leaders", self.ends(4, "view", "--check", "--rules", "etcd", *self.LOGS))

    def test_each_format(self):
        a, b, c = self.A, self.B, self.C
        run = ["starting the server", f"{b} became follower at term 0", self.NEW.format(b, 0),
               f"{a} became candidate at term 2", f"{b} became follower at term 2", self.CAST.format(b, "MsgVote", a),
               f"{a} became leader at term 2", f"raft.node: {c} elected leader {a} at term 2",
               self.CAST.format(b, "MsgPreVote", c), f"{b} became follower at term 2", self.NEW.format(b, 2)]
        for form in self.FORMATS:
            with self.subTest(form):
                said = self.etcd(0, form, *run)
                self.assertIn("10 of 11 printed lines are events", said)
                self.assertIn("shown are those since the first line", said)
                self.assertIn("violated: vote-once", self.etcd(4, form, *run, self.CAST.format(b, "MsgVote", c)))
                self.assertIn("fell from 2 to 0", self.etcd(4, form, *run, *run[1:3]))

    def test_an_id_in_decimal_is_the_same_server(self):
        traced = f'"name":"BecomeLeader","nid":"{int(self.A, 16)}","state":{{"term":2,"vote":"0","commit":0}},' \
                 '"role":"StateLeader","log":3'
        self.assertIn("2 of 2 printed", self.etcd(0, self.FORMATS[1], f"{self.A} became leader at term 2", traced))

    def test_a_log_without_rules_gets_a_hint(self):
        lab = FAULTS / "logs" / "lab-default-logger.log"
        self.assertIn("view --rules etcd", self.ends(2, "view", "--check", *self.LOGS))
        self.assertIn("view --rules etcd", self.ends(2, "view", "--check", "--rules", "dslogs", *self.LOGS))
        self.assertIn("view --rules etcd", self.ends(2, "check", self.LOGS[0]))
        self.assertIn("view --rules dslogs", self.ends(2, "view", "--check", lab))
        self.assertIn("needs --rules FILE", self.ends(2, "view", "--check", FAULTS / "logs" / "broker.log"))

    def test_rules_that_find_no_event_are_not_recommended(self):
        for rules in ((), ("--rules", "dslogs")):
            self.assertNotIn("view --rules etcd", self.ends(2, "view", "--check", *rules, FAULTS / "logs" / "servers-without-s.log"))


class Runs(Case):
    def test_the_old_rules_starve_the_clients_and_liveness_says_so(self):
        stalled = "rules 6\nnodes 3\nset client-timeout {}\ntimer n1 1\nuntil leader n1 and converged within 40\n" \
                  "set n1 sync-latency 100000\nclients 2 reads=0/1\ntick 400\n"
        # With the short timeout each client gives up before a request is overdue.
        for timeout in (20, 3):
            with self.subTest(timeout):
                said = self.ends(6, "run", self.write("a.scenario", stalled.format(timeout)))
                self.assertIn("n1 led and heard a majority", said)
                self.ends(0, "run", self.write("a.scenario", stalled.format(timeout).replace("rules 6", "")))

    def test_old_rules_stay(self):
        for name in ("leader_with_a_stalled_disk", "compaction_comes_to_rest", "compaction_by_bytes_comes_to_rest",
                     "slow_voter_waits_for_its_candidate", "slow_candidate_waits_for_its_votes"):
            with self.subTest(name):
                old = self.write("a.scenario", "rules 6\n" + Path(SCENARIOS, f"{name}.scenario").read_text())
                self.assertIn(self.run_cli("run", old).exit, (6, 7))

    def test_a_core_that_starts_as_candidate(self):
        folder = FAULTS / "own-core"
        said = self.ends(0, "run", folder / "two-restarts.scenario", "--core", python(folder / "starts_as_candidate.py"))
        self.assertIn("your n3 starts as candidate; the reference core starts as follower", said)
        self.assertNotIn("fell", said)

    def test_a_core_that_does_so_at_its_very_first_start(self):
        source = (FAULTS / "own-core" / "starts_as_candidate.py").read_text()
        core = self.write("core.py", source.replace("> 0", ">= 0").replace("__file__", repr(str(FAULTS / "own-core" / "a.py"))))
        said = self.ends(0, "run", self.write("a.scenario", "nodes 1\ntick 3\n"), "--core", python(core))
        self.assertEqual(said.count("your n1 starts as candidate"), 1)

    def test_a_refusal_is_printed_once(self):
        scenario = self.write("a.scenario", "nodes 3\n" + "campaign n1\ntick 5\n" * 3)
        self.assertEqual(self.ends(0, "run", scenario, "--core", python(SKELETON)).count("refuses"), 1)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

"""Small inputs with their right verdicts: those of tests/faults, and their relatives.

The scenarios of this kind are in tests/scenarios, where each is a test.
"""
import os
import pty
import subprocess
import sys
import unittest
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
        self.check(2, 'a.jsonl: line 1: \'commit\' must be a whole number from 0 on, found "many"', "view", "--check", trace)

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
        self.check(2, "line 1: a process must be a whole number from 0 on, found x7", "check",
                   self.write("history.txt", "x7\t:invoke\t:read\tnil\n"))

    def test_no_operation_is_no_verdict(self):
        for text in ("", "{:process :nemesis, :type :info, :f :start}\n", "INFO jepsen.util - starting\n"):
            with self.subTest(text):
                self.check(2, "nothing was checked", "check", self.write("a.edn", text))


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

"""A node that halts without an injected fault fails the run, and the report says where its program broke."""
import json
import os
import shlex
import shutil
import subprocess
import sys
import unittest

from cli_case import SCENARIOS, CliCase

CORES = os.path.abspath(os.path.join(SCENARIOS, "..", "..", "assets", "cores"))
PYTHON = shlex.quote(os.path.realpath(sys.executable))
ELECTION = "nodes 3\ncampaign n1\ntick 3\n"
UNEXPLAINED = "halted, and no injected fault explains it"
DIES = """
    def become_leader(self):
        if self.term <= 2:
            raise IndexError("list index out of range")
        super().become_leader()
"""
SNAPSHOT = "timer n1 1\nuntil converged\ncrash n3\nput x 1\nput x 2\nuntil applied n1 >= 3\ncompact n1\nuntil first n1 > 1\nrestart n3\n"


class HaltCase(CliCase):
    def core(self, methods):
        """Returns the command of raft.py with these methods replaced. The methods begin in line 5."""
        shutil.copy(os.path.join(CORES, "raft.py"), self.folder.name)
        text = f"import json, os\nimport raft\n\nclass Changed(raft.Raft):{methods}\nraft.Raft = Changed\nraft.main()\n"
        return f"{PYTHON} -S {shlex.quote(self.write('core.py', text))}"

    def play(self, scenario, core, *options):
        return self.run_cli("run", self.write("a.scenario", scenario), *(["--core", core] if core else []), *options)


class Verdicts(HaltCase):
    def test_a_core_that_dies_fails_the_run_and_its_replay(self):
        recording = self.path("a.raftrec")
        result = self.play(ELECTION + "restart n1\ntick 3\nexpect not halted n1\n", self.core(DIES), "--record", recording, "--json")
        for done in (result, self.run_cli("replay", recording, "--verify", "--json")):
            self.assertEqual((done.exit, json.loads(done.out)["exit"]), (6, 6), done.err)
            self.assertIn("n1 " + UNEXPLAINED, json.loads(done.out)["message"])
        self.assertEqual(self.run_cli("replay", recording, "--at", "event:1").exit, 0)

    def test_it_fails_the_seed(self):
        words = ("fuzz", "--seeds", "1..1", "--ticks", "150", "--core", self.core(DIES))
        result = self.run_cli(*words)
        self.assertEqual((result.exit, result.out.splitlines()[-1]), (6, "1 seed, 1 failure"))
        self.assertIn("IndexError", result.out)
        found = json.loads(self.run_cli(*words, "--json", "--out", self.path("found")).out.splitlines()[0])
        self.assertEqual((found["exit"], found["property"]), (6, "liveness"))
        self.assertEqual(self.run_cli("replay", found["file"]).exit, 6)

    def test_every_way_to_halt_fails(self):
        marker = self.path("started")
        for name, methods in {
            "only its first start": f"\n    if not os.path.exists({marker!r}):\n        open({marker!r}, 'w').close()\n        os._exit(3)",
            "a bad answer": "\n    def become_leader(self):\n        os.write(1, b'what?\\n')\n        input()",
            "a signal": "\n    def become_leader(self):\n        os.kill(os.getpid(), 9)",
            "a hang": "\n    def become_leader(self):\n        input()",
        }.items():
            with self.subTest(name):
                result = self.play("nodes 1\ncrash n1\nrestart n1\ncampaign n1\ntick 3\n", self.core(methods))
                self.assertEqual(result.exit, 6, result.err)
                self.assertIn(UNEXPLAINED, result.err)
        self.assertEqual(self.play("nodes 1\n", "no-such-program").exit, 6)

    def test_a_fault_explains_only_what_it_can_cause(self):
        for fault in ("disk n1 write-error after=99", "disk n1 lie", "disk n2 write-error", "crash n3 lose=disk"):
            with self.subTest(fault):
                result = self.play(f"nodes 5\n{fault}\ncampaign n1\ntick 3\n", self.core(DIES))
                self.assertEqual(result.exit, 6, result.err)
                self.assertIn("n1 " + UNEXPLAINED, result.err)

    def test_injected_and_expected_halts_pass(self):
        for core in (None, self.core("\n    pass")):
            for fault in ("write-error", "sync-error always"):
                result = self.play(ELECTION + f"disk n2 {fault}\nput x 1\nuntil halted n2\nexpect no violations\n", core)
                self.assertEqual(result.exit, 0, result.err)
        replaced_trap = "crash n2 at=io:1\ncrash n2 at=snapshot-chunk:1\nput x 1\nuntil halted n2 within 20\n"
        self.assertEqual(self.play(ELECTION + replaced_trap, None).exit, 0)
        self.assertEqual(self.play(ELECTION + "expect violation liveness\n", self.core(DIES)).exit, 0)

    def test_the_replay_of_a_failed_healing_fails(self):
        # Its followers never learn what is committed, which breaks no property.
        core = self.core("\n    def __setattr__(self, name, value):\n"
                         "        if name != 'commit' or not hasattr(self, name) or self.id != 2:\n            super().__setattr__(name, value)")
        result = self.run_cli("fuzz", "--seeds", "1", "--ticks", "1", "--profile", "calm", "--core", core, "--out", self.path("found"))
        self.assertIn("after all was mended", result.out)
        self.check(6, "the healing failed: not converged", "replay", self.path("found/seed-1.raftrec"))

    def test_a_stop_for_a_snapshot_fires(self):
        result = self.play(SNAPSHOT + "until in-flight snapshot n1->n3 = 1 within 60\ndeliver snapshot n1->n3\nuntil applied n3 >= 3\n", None)
        self.assertEqual(result.exit, 0, result.err)

    def test_searches_refuse_what_they_cannot_find(self):
        self.check(1, "this can never be true", "replay", self.record()[0], "--find", "in-flight vote n1->n1 > 0")
        self.check(1, "a search cannot test", "explore", "--terms", "1", "--until", "in-flight request c1->n1 > 0")
        self.assertEqual(self.run_cli("explore", "--terms", "1", "--changes", "1", "--crashes", "0", "--until", "role n3 = none").exit, 0)


GO_MAIN = """package main

import (
    "bufio"
    "fmt"
    "os"

    "example.org/course/raft"
)

func main() {
    calls := bufio.NewScanner(os.Stdin)
    calls.Scan()
    fmt.Println("{}")
    calls.Scan()
    raft.Step(os.Args[1])
}
"""
GO_LOG = """package log

import "log"

func Fatalf(text string) { log.Panicf("%s", text) }
"""
GO_RAFT = """package raft

import (
    "log"
    "runtime/debug"; "sort"
    "sync"

    logger "example.org/course/log"
)

type Log struct{ entries []int }

func (l *Log) Last() int { return l.entries[len(l.entries)-1] }

func deep(n int) int { return deep(n+1) + 1 }

func Step(how string) {
    var missing *Log
    var lock sync.Mutex
    switch how {
    case "index":
        (&Log{}).Last()
    case "nil":
        missing.Last()
    case "Panicf":
        log.Panicf("term\\t%d", 3)
    case "logger":
        logger.Fatalf("no leader")
    case "goroutine":
        go func() { missing.entries = nil }()
        select {}
    case "unlock":
        lock.Unlock()
    case "deadlock":
        lock.Lock(); lock.Lock()
    case "library":
        sort.Slice(3, nil)
    case "overflow":
        deep(0)
    }
}

func init() { debug.SetMaxStack(1 << 20) }
"""


class Reports(HaltCase):
    def halt_line(self, core):
        result = self.play(ELECTION, core)
        self.assertNotIn("\\x09", result.out + result.err)
        return next(line for line in result.out.splitlines() if "n1 halts" in line)

    @unittest.skipUnless(shutil.which("go"), "needs Go")
    def test_a_go_panic_names_the_students_line(self):
        sources = {"go.mod": "module example.org/course\n\ngo 1.19\n", "main.go": GO_MAIN, "log/log.go": GO_LOG, "raft/raft.go": GO_RAFT}
        for name, text in sources.items():
            os.makedirs(os.path.dirname(self.path(name)), exist_ok=True)
            self.write(name, text)
        subprocess.run(["go", "build", "-buildvcs=false", "-o", "core", "."], cwd=self.folder.name, check=True)
        for how, error, place in (
            ("index", "panic: runtime error: index out of range", "13 in (*Log).Last, called from raft/raft.go:22"),
            ("nil", "nil pointer dereference", "13 in (*Log).Last, called from raft/raft.go:24"),
            ("Panicf", "panic: term 3", "26 in Step"),
            ("logger", "panic: no leader", "28 in Step"),
            ("goroutine", "nil pointer dereference", "30 in Step.func1"),
            ("unlock", "fatal error: sync: unlock of unlocked mutex", "33 in Step"),
            ("deadlock", "fatal error: all goroutines are asleep", "35 in Step"),
            ("library", "panic: reflect", "37 in Step"),
            ("overflow", "fatal error: stack overflow", "15 in deep"),
        ):
            with self.subTest(how):
                line = self.halt_line(f"{shlex.quote(self.path('core'))} {how}")
                self.assertIn(error, line)
                self.assertIn(", at raft/raft.go:" + place, line)
                self.assertNotIn("main.go", line)

    def test_a_python_traceback_names_the_students_line(self):
        for methods, says in (
            (DIES, "IndexError: list index out of range, at core.py:7 in become_leader, called from raft.py:"),
            ("\n    def become_leader(self):\n        json.loads('')", "(char 0), at core.py:6 in become_leader"),
            ("\n    def become_leader(self):\n        try:\n            {}[1]\n        except KeyError:\n            assert False, 'a\\nb'",
             "AssertionError: a, at core.py:9 in become_leader"),
        ):
            with self.subTest(says):
                self.assertIn(says, self.halt_line(self.core(methods)))
        self.assertRegex(self.halt_line(self.core("\n    def broken(:")), "SyntaxError: .*, at core.py:5$")

    def test_a_vote_that_was_not_stored_is_named(self):
        core = self.core("\n    def count_vote(self, voter, granted):\n        if voter == self.id:\n            self.vote = 0\n"
                         "        super().count_vote(voter, granted)")
        result = self.play(ELECTION, core)
        self.assertIn("your n1 leads term 1, but did not store its own vote", result.out)
        self.assertNotIn("waits for a majority", result.out)


class ServerUnderAnOwnCore(HaltCase):
    """The server must neither crash nor get stuck, whatever the program does."""
    BEHIND = ("nodes 3\nnetwork perfect\ncampaign n1\nuntil converged\ncrash n3\nput a 1\nput b 1\nuntil applied n1 = 3\n"
              "compact n1 to 2\nuntil first n1 = 3\n")

    def passes(self, scenario, methods=" pass"):
        result = self.play(scenario, self.core(methods))
        self.assertEqual(result.exit, 0, result.out[-500:] + result.err)

    def test_a_client_ignores_a_leader_that_does_not_exist(self):
        self.passes("nodes 3\ncampaign n2\nuntil leader n2\ntick 3\nput x 1\nuntil result r1 = ok within 100\n", """
    def status(self):
        return {**super().status(), "leader": 7 if self.role == "follower" and self.leader else self.leader}""")

    def test_a_snapshot_for_a_node_that_does_not_exist_halts_its_sender(self):
        self.passes(self.BEHIND + "restart n3\nuntil halted n1 within 100\nexpect violation liveness\n", """
    def send(self, to, msg_type, **fields):
        super().send(7 if "snapshot" in fields else to, msg_type, **fields)""")

    def test_a_snapshot_that_is_returned_too_late_halts_its_receiver(self):
        self.passes(self.BEHIND + "restart n3\nuntil halted n3 within 100\nexpect violation liveness\n", """
    delayed = False
    def ready(self):
        self.delayed = self.installed and not self.delayed
        return {"disk": "eA=="} if self.delayed else super().ready()
    def status(self):
        return {**super().status(), "commit": self.saved["commit"]}""")

    def test_a_member_that_is_removed_during_its_transfer_gets_a_snapshot_later(self):
        self.passes(self.BEHIND + "restart n3\nlink n3->n1 delay=0.5\nuntil in-flight snapshot n1->n3 = 1\ncrash n3\nchange -n3\ntick 10\n"
                    "restart n3\nchange +n3\nuntil value n3 a = 1 within 300\n")

    def test_the_named_snapshot_is_sent_after_a_crash_during_a_compaction(self):
        self.passes(self.BEHIND + "tick 3\nput c 1\nuntil applied n1 = 5\ntick 3\nset n1 sync-latency 1\ncompact n1 to 4\nuntil first n1 = 5\n"
                    "crash n1\nset n1 sync-latency 0.1\nrestart n1\ncampaign n1\nuntil leader n1\ntick 10\nrestart n3\n"
                    "until value n3 c = 1 within 100\n", """
    def send(self, to, msg_type, **fields):
        super().send(to, msg_type, **fields, **({"named": self.snapshot["metadata"]} if "snapshot" in fields else {}))
    def handle_snapshot(self, m):
        m["snapshot"]["metadata"].update(m["named"])
        super().handle_snapshot(m)""")

    def test_a_compaction_that_the_program_drops_is_proposed_again(self):
        writes = "".join(f"put {key} {'1' * 40}\n" for key in "abc")
        self.passes(f"nodes 3\nnetwork perfect\ncampaign n1\nuntil converged\n{writes}until converged\ncrash n3\ntransfer n3\n"
                    "set log-gc-bytes 100\ntick 15\nclients 2 think=1..2\nuntil first n1 > 1 within 300\n")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

"""raftarium view and check, on what people bring: traces, printed lines, histories."""
import os
import unittest

from cli_case import CliCase

TOLD = os.path.join(os.path.dirname(os.path.abspath(__file__)), os.pardir, "readers", "traces")


def told(name):
    return os.path.join(TOLD, name)


def line(tick, node, kind, term, more=""):
    return f'{{"tick":{tick},"node":{node},"kind":"{kind}","term":{term}{more}}}\n'


def leads(tick, node, term):
    return line(tick, node, "role", term, ',"role":"leader"')


class View(CliCase):
    def report(self, exit_code, *arguments):
        result = self.run_cli("view", "--check", *arguments)
        self.assertEqual(result.exit, exit_code, (result.out, result.err))
        return result.out

    def test_inputs_of_others(self):
        """Each was once refused, or passed, or was told the wrong reason."""
        for name, exit_code, words in (
                ("node0.jsonl", 4, "violated: election-safety"),
                ("no-durable-lines.jsonl", 0, "not checked: durable-before-ack"),
                ("vote-lost-at-restart.jsonl", 4, "the vote of n1 for n2 in term 1 is gone"),
                ("wall-clock.jsonl", 0, "milliseconds since 1970"),
                ("dummy-entry-0.jsonl", 4, "violated: log-matching"),
                ("acts-while-down.jsonl", 0, "n1 goes on although it crashed in line 2"),
                ("cut-last-line.jsonl", 4, "line 7: the file ends within it")):
            with self.subTest(name):
                self.assertIn(words, self.report(exit_code, told(name)))

    def test_several_files_and_runs(self):
        one = self.write("n1.jsonl", line(0, 1, "start", 0) + leads(30, 1, 2))
        two = self.write("n2.jsonl", line(0, 2, "start", 0) + leads(20, 2, 2))
        said = self.report(4, one, two)
        self.assertIn("term 2 has two leaders: n2 and n1 (" + one + " line 2)", said)
        self.assertNotIn("run 1", said)

        cluster = line(0, 1, "start", 0) + line(0, 2, "start", 0)
        runs = self.write("runs.jsonl", cluster + leads(9, 1, 1) + leads(9.5, 2, 1) + cluster + leads(9, 2, 1))
        said = self.report(4, runs)
        self.assertIn("run 1 of 2, from line 1\n4 lines\n", said)
        self.assertIn("run 2 of 2, from line 5\n3 lines\n", said)
        self.assertNotIn("violated", self.report(0, "--run", "2", runs))
        self.check(1, "--run 3: there are 2 runs", "view", "--check", "--run", "3", runs)
        self.check(1, "--run expects a number", "view", "--run", "x", runs)

    def test_a_run_as_one_file(self):
        """What was put together is a trace like any other: with a picture."""
        out = self.path("one.jsonl")
        printed = told("printed-columns.txt")
        result = self.run_cli("view", "--rules", "dslogs", "--out", out, printed)
        self.assertEqual((result.exit, result.out, result.err), (0, "", ""))
        self.assertIn("checked: election-safety", self.report(0, out))
        self.assertEqual(self.run_cli("shot", out, self.path("one.png")).exit, 0)
        self.check(1, "would overwrite a file that it is made from", "view", "--out", out, out)

    def test_printed_lines(self):
        printed = told("printed-columns.txt")
        self.assertIn("24 of 27 printed lines are events", self.report(0, "--rules", "dslogs", printed))
        ready = self.run_cli("view", "--rules", "dslogs")
        self.assertEqual(ready.exit, 0)
        mine = self.write("mine.rules", ready.out)
        self.assertIn("24 of 27", self.report(0, "--rules", mine, printed))
        bad = self.write("bad.rules", "# mine\nrole : (x\n")
        self.check(2, bad + ": line 2: in the pattern: expected ')'", "view", "--rules", bad, printed)
        self.check(2, "there are ready rules: dslogs, etcd", "view", "--rules", self.path("no"), printed)
        other = self.write("other.log", "one\ntwo\n")
        self.check(2, "none of 2 printed lines tells anything", "view", "--check", "--rules", "dslogs", other)
        self.check(1, "expected TRACE.jsonl..., found 0 arguments", "view")

    def test_histories(self):
        absent = told("empty-is-absent.jsonl")
        self.check(5, "add --absent ''", "check", absent)
        self.assertEqual(self.run_cli("check", "--absent", "", absent).exit, 0)
        call = "{:process 0, :type :invoke, :f :read, :value nil}\n"
        edn = self.write("history.edn", call + "{:process 0, :type :ok, :f :read, :value 3}\n")
        self.check(5, 'gave "3"', "check", edn)
        self.check(2, "line 2: ':f :txn' is not one of", "check",
                   self.write("txn.edn", call + "{:process 1, :type :invoke, :f :txn, :value []}\n"))


if __name__ == "__main__":
    unittest.main(argv=["view_test"])

"""raftarium core check: a program of one's own, asked for what every core must do."""
import json
import os
import shlex
import signal
import subprocess
import sys
import time
import unittest

from cli_case import PROGRAM, CliCase

CORES = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..", "..", "assets", "cores")


def command(core):
    # Not what `python3` is on the path: a wrapper there may take longer than the whole check.
    return f"'{os.path.realpath(sys.executable)}' -S '{os.path.abspath(os.path.join(CORES, core))}'"


def planted(name):
    return f"{command('../../tests/addons/own_raft/cores/planted.py')} {name}"


def printed_command(output, label):
    program, *arguments = shlex.split(output.partition(label + ": ")[2].splitlines()[0])
    assert program == "raftarium", output
    return arguments


class CoreTest(CliCase):
    def test_story_needs_no_search_for_a_recording_of_an_own_core(self):
        run, scenario = self.path("own.raftrec"), self.write("own.scenario", "nodes 3\ncampaign n1\ntick 5\ncrash n1\ntick 30\n")
        self.assertEqual(self.run_cli("run", scenario, "--core", command("raft.py"), "--record", run).exit, 0)
        for choice in ([], ["--point", "1", "--out", self.path("own.md")]):
            self.assertEqual(self.run_cli("story", run, *choice).exit, 0, choice)

    def test_a_failed_small_case_leads_to_its_line_and_can_be_checked_again(self):
        with open(os.path.join(CORES, "raft.py"), encoding="utf-8") as file:
            right = file.read()
        wrong = 'm["index"] >= self.last'
        source = self.write("my raft.py", right.replace('(m["log_term"], m["index"]) >= (self.term_at(self.last), self.last)', wrong))
        result = self.run_cli("core", "check", command(source), "--only", "small-vote-logs", "--out", self.path("it's out"))
        self.assertEqual(result.exit, 4, result.out + result.err)
        for words in ("(§5.4.1)", "before: log [", "the sender: log [", "a vote request of term", "tried: 0 of 1 groups hold"):
            self.assertIn(words, result.out)
        opening = printed_command(result.out, "see it")
        # The window opens its file before it looks for a display.
        self.check(2, "display", *opening)
        self.assertIn(wrong, self.run_cli("explain", *opening, "--source", self.folder.name).out)
        self.assertEqual(self.run_cli("core", "calls", *opening, "--out", self.path("n.calls")).exit, 0)
        with open(self.path("n.calls"), encoding="utf-8") as file:
            self.assertEqual(json.loads(file.readlines()[-1])["message"]["msg_type"], 5)
        os.remove(source)
        self.assertEqual(self.run_cli("replay", opening[0], "--verify").exit, 0)
        self.write("my raft.py", right)
        self.assertEqual(self.run_cli(*printed_command(result.out, "check it again")).exit, 0)

    def test_a_campaign_prints_and_saves_its_first_difference(self):
        campaign = ("fuzz", "--seeds", "1..2", "--ticks", "40", "--profile", "calm", "--core", planted("match-without-acknowledgement"),
                    "--out", self.path("my out"))
        result = self.run_cli(*campaign, "--jobs", "2", "--json")
        summary = json.loads(result.out)
        first = summary["difference"]
        self.assertEqual((result.exit, summary["failures"], first["name"]), (0, 0, "match-unacknowledged"))
        result = self.run_cli(*campaign, "--jobs", "1")
        self.assertEqual((result.exit, result.out.count("first difference")), (0, 1))
        self.assertIn(f"event {first['event']}: {first['text']}", result.out)
        opening = printed_command(result.out, "see it")
        self.assertEqual(opening[0], first["file"])
        self.assertIn(first["name"], self.run_cli("explain", *opening, "--json").out)

    def test_a_whole_core_has_all_behaviours(self):
        result = self.run_cli("core", "check", command("raft.py"), "--json", "--out", self.path("out"))
        lines = [json.loads(line) for line in result.out.splitlines()]
        self.assertEqual(result.exit, 0, result.out)
        self.assertGreaterEqual(len(lines), 20)
        for line in lines:
            self.assertEqual(list(line), ["name", "part", "holds", "text", "why", "event", "recording"]
                             + (["cases", "not_checked"] if line["name"].startswith("small-") else []))
            self.assertEqual([line["holds"], line["why"], line["event"], line["recording"]], [True, None, None, None])
        parts = [line["part"] for line in lines]
        self.assertEqual(parts, sorted(parts))
        self.assertEqual(os.listdir(self.path("out")), [])

    def test_the_skeleton_learns_where_to_begin(self):
        folder = self.path("out")
        result = self.run_cli("core", "check", command("skeleton.py"), "--part", "2AA", "--out", folder)
        self.assertEqual(result.exit, 4, result.err)
        first, *_, last = result.out.splitlines()
        self.assertIn("FAILS  2AA  a node that is alone elects itself: n1 refuses: campaign() is still to be written", first)
        self.assertIn("begin with the first that fails", last)
        recording = os.path.join(folder, "alone.raftrec")
        self.assertIn(f"see it: raftarium {recording} --at event:", first)
        # It opens where neither the program nor its language is.
        state = self.run_cli("replay", recording, "--verify", "--json")
        self.assertEqual(state.exit, 0, state.err)

    def test_a_failed_behaviour_says_how_to_save_it(self):
        result = self.run_cli("core", "check", command("skeleton.py"), "--only", "alone")
        self.assertEqual(self.run_cli(*printed_command(result.out, "save it"), cwd=self.folder.name).exit, 4)
        self.assertEqual(os.listdir(self.path("failures")), ["alone.raftrec"])

    def test_what_is_no_core_gets_one_sentence(self):
        self.check(2, "'no-such-program' cannot be started", "core", "check", "no-such-program")
        self.check(2, "it ended with exit status 0 at call 1 (start)", "core", "check", "true")
        nonsense = self.write("nonsense.py", "input()\nprint('hello', flush=True)\ninput()\n")
        self.check(2, "is no JSON object: hello", "core", "check", f"'{sys.executable}' '{nonsense}'")
        self.check(1, "put quotes around a command of several words: \"python3 my_raft.py\"", "core", "check", "python3", "my_raft.py")

    @staticmethod
    def number_in(path):
        """0 while it is not there."""
        try:
            with open(path, encoding="utf-8") as file:
                return int(file.read() or 0)
        except FileNotFoundError:
            return 0

    def test_ctrl_c_ends_the_program_too(self):
        told = self.path("process")
        # It never answers, and does not notice that nobody is there any more.
        core = self.write("busy.py", f"import os, time\nopen({told!r}, 'w').write(str(os.getpid()))\ntime.sleep(60)\n")
        check = subprocess.Popen([PROGRAM, "core", "check", f"'{os.path.realpath(sys.executable)}' '{core}'"],
                                 stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        until = time.monotonic() + 30
        while self.number_in(told) == 0 and time.monotonic() < until:
            time.sleep(0.02)
        check.send_signal(signal.SIGINT)
        self.assertEqual(check.wait(timeout=30), -signal.SIGINT)
        with self.assertRaises(ProcessLookupError):
            os.kill(self.number_in(told), 0)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

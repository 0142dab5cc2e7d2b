"""raftarium core check: a program of one's own, asked for what every core must do."""
import json
import os
import signal
import subprocess
import sys
import time
import unittest

from cli_case import PROGRAM, CliCase

CORES = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "assets", "cores")


def command(core):
    # Not what `python3` is on the path: a wrapper there may take longer than the whole check.
    return f"'{os.path.realpath(sys.executable)}' -S '{os.path.abspath(os.path.join(CORES, core))}'"


class CoreTest(CliCase):
    def test_a_whole_core_has_all_behaviours(self):
        result = self.run_cli("core", "check", command("raft.py"), "--json", "--out", self.path("out"))
        lines = [json.loads(line) for line in result.out.splitlines()]
        self.assertEqual(result.exit, 0, result.out)
        self.assertGreaterEqual(len(lines), 20)
        for line in lines:
            self.assertEqual(list(line), ["name", "part", "holds", "text", "why", "event", "recording"])
            self.assertEqual([line["holds"], line["why"], line["event"], line["recording"]], [True, None, None, None])
        parts = [line["part"] for line in lines]
        self.assertEqual(parts, sorted(parts))
        self.assertEqual(os.listdir(self.path("out")), [])

    def test_the_skeleton_learns_where_to_begin(self):
        folder = self.path("out")
        result = self.run_cli("core", "check", command("skeleton.py"), "--out", folder)
        self.assertEqual(result.exit, 4, result.err)
        first, *_, last = result.out.splitlines()
        self.assertIn("FAILS  2AA  a node that is alone elects itself: n1 refuses: campaign() is still to be written", first)
        self.assertIn("begin with the first that fails", last)
        recording = os.path.join(folder, "alone.raftrec")
        self.assertIn(f"see it: raftarium {recording} --at event:", first)
        # It opens where neither the program nor its language is.
        state = self.run_cli("replay", recording, "--verify", "--json")
        self.assertEqual(state.exit, 0, state.err)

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

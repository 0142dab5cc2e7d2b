"""A program without an add-on says so when it meets that add-on's command or file."""
import sys
import unittest
from pathlib import Path

from cli_case import LEADER_CRASH, CliCase, has_addon

ROOT = Path(__file__).resolve().parents[2]
TRACE = str(ROOT / "assets/own-raft.jsonl")


class SaysSo(CliCase):
    if not has_addon("room"):
        def test_without_room(self):
            self.check(1, "needs the add-on room", "room", "--listen", "127.0.0.1:0")
            self.check(2, "needs the add-on room", "--room", "127.0.0.1:0")

    if not has_addon("own_raft"):
        def test_without_own_raft(self):
            for words in (["core", "check", "my-raft"], ["lab", "test"], ["view", "--check", TRACE], ["check", TRACE],
                          ["run", LEADER_CRASH, "--core", "my-raft"], ["fuzz", "--seeds", "1..1", "--core", "my-raft"]):
                self.check(1, "needs the add-on own_raft", *words)
            for words in ([TRACE], ["explain", TRACE], ["why", TRACE, "no leader"], ["shot", TRACE, self.path("a.png")], ["--core", "my-raft"]):
                self.check(2, "needs the add-on own_raft", *words)

        def test_the_recording_of_an_own_core_is_still_replayed_and_shown(self):
            recordings = [path for path in sorted((ROOT / "tests/golden").rglob("*.raftrec")) if b"raft.py" in path.read_bytes()]
            self.assertTrue(recordings)
            for path in recordings:
                self.assertEqual(self.run_cli("replay", "--verify", path).exit, 0, path)
            for view in ("ring", "step"):
                self.assertEqual(self.run_cli("shot", recordings[-1], self.path(view + ".png"), "--view", view).exit, 0)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

#!/usr/bin/env python3
"""The first stop lights the function that has a planted mistake: first_stop_test.py PROGRAM."""

import json
import os
import shlex
import subprocess
import sys
import unittest

from core_case import CORES, Changed
from host import Json

RAFTARIUM = os.path.abspath(sys.argv.pop(1))
PLANTED = CORES.parents[1] / "tests/addons/own_raft/differences/planted.json"


def lit_at_first_stop(mistake: Json) -> list[str]:
    """Returns the functions with lit lines, in the first event that one of Step's usual stops hits."""
    core = Changed(CORES / "raft.py", mistake["right"], mistake["wrong"])
    with core.folder as folder:
        def raftarium(*words: str) -> str:
            return subprocess.run([RAFTARIUM, *words], cwd=folder, capture_output=True, text=True, timeout=120).stdout

        command = shlex.join(["python3", "-S", str(core.path)])
        core.path.with_name("a.scenario").write_text("\n".join(mistake["scenario"]) + "\n")
        raftarium("run", "a.scenario", "--core", command, "--record", "a.raftrec")
        first = min(hit["event"] for stop in ("difference", "violation")
                    for hit in json.loads(raftarium("explain", "a.raftrec", "--hits", stop, "--json"))["hits"])
        step = json.loads(raftarium("explain", "a.raftrec", "--at", f"event:{first}", "--core", command, "--source", folder, "--json"))
    return [function["name"].split(".")[-1] for function in step["source"]["functions"] if function["ran"]]


class FirstStop(unittest.TestCase):
    def test_each_planted_mistake_is_lit(self) -> None:
        mistakes = json.loads(PLANTED.read_text())
        self.assertGreaterEqual(len(mistakes), 12)
        self.assertGreaterEqual(sum(mistake["side"] == "leader" for mistake in mistakes), 6)
        for mistake in mistakes:
            with self.subTest(mistake["name"]):
                self.assertIn(mistake["function"], lit_at_first_stop(mistake))


if __name__ == "__main__":
    unittest.main()

"""What holds for every core that the project brings along."""

import json
import os
import tempfile
import unittest
from pathlib import Path
from typing import Any

from host import Json, Process, Violation, play

CORES = Path(__file__).resolve().parents[4] / "assets" / "cores"


def at_night(test: Any) -> Any:
    """Makes a slow case a test only with RAFTARIUM_THOROUGH, which scripts/night sets."""
    return test if "RAFTARIUM_THOROUGH" in os.environ else None


def start(**more: object) -> Json:
    return {"call": "start", "protocol": 1, "id": 1, "voters": [1, 2, 3], "election_tick": 10, "heartbeat_tick": 1, "seed": 7,
            "hard_state": {}, "applied": 0, "entries": [], **more}


def carried_out(process: Process, request: Json) -> list[Json]:
    """The answer, and those to `advance` until nothing is left to do."""
    answers = [process.call(json.dumps(request))]
    while "ready" in answers[-1]:
        answers.append(process.call('{"call": "advance"}'))
    return answers


class CoreCase(unittest.TestCase):
    """A class below this one has the `command`."""

    command: list[str]
    seeds = range(1, 3)

    def process(self) -> Process:
        process = Process(self.command)
        self.addCleanup(process.end)
        return process

    def check_runs(self) -> None:
        """With three nodes, and with five of which two are no members at first."""
        runs = [play(self.command, seed, nodes, members=3, ticks=250) for seed in self.seeds for nodes in (3, 5)]
        # Runs in which nothing happens would prove nothing.
        self.assertGreater(sum(len(run.leaders) for run in runs), 2 * len(runs))
        self.assertGreater(sum(run.installed for run in runs), 0)
        self.assertGreater(len({frozenset(members) for run in runs for members in run.members.values()}), 2)

    def check_earlier_terms(self) -> None:
        """An entry of an earlier term is not committed by counting (§5.4.2, figure 8)."""
        process = self.process()
        entries = [{"index": 1, "term": 1, "data": "eA=="}, {"index": 2, "term": 2, "data": "eQ=="}]
        carried_out(process, start(hard_state={"term": 3, "commit": 1}, applied=1, entries=entries))
        carried_out(process, {"call": "campaign"})
        leads = carried_out(process, {"call": "step", "message": {"msg_type": 6, "from": 2, "to": 1, "term": 4}})
        self.assertIn(leads[-1]["status"]["role"], (2, "leader"))
        for match, commit in ((2, 1), (3, 3)):
            answers = carried_out(process, {"call": "step", "message": {"msg_type": 4, "from": 2, "to": 1, "term": 4, "index": match}})
            self.assertEqual(answers[-1]["status"]["commit"], commit)

    def check_refusals(self) -> None:
        """What cannot be done is an error, and the process goes on."""
        process = self.process()
        carried_out(process, start())
        for request in ({"call": "propose", "data": "eA=="}, {"call": "dance"}):
            answer = process.call(json.dumps(request))
            self.assertTrue(answer["error"])
            self.assertNotIn("ready", answer)


class Changed:
    """A copy of a core with a few changes: each right text is followed by its wrong one."""

    def __init__(self, core: Path, *changes: str) -> None:
        text = core.read_text()
        for right, wrong in zip(changes[::2], changes[1::2]):
            assert text.count(right) == 1, right
            text = text.replace(right, wrong)
        self.folder = tempfile.TemporaryDirectory()
        self.path = Path(self.folder.name) / core.name
        self.path.write_text(text)


__all__ = ["CORES", "Changed", "CoreCase", "Violation", "carried_out", "start"]

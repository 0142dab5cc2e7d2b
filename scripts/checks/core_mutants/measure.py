#!/usr/bin/env python3
"""Measures `core check` with mistakes that nobody chose. It changes each rule of three correct cores, and sees which mutants pass.

Each mutant that passes needs a reason in tests/addons/own_raft/cores/survivors. The exit code is 1 if one has none, or if a correct one fails."""

import argparse
import gc
import random
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import NamedTuple

from forked import ForkServer
from mutations import Mutant, mutants
from trial import Trial

ROOT = Path(__file__).resolve().parents[3]
# There is no kind for a mutant that can break a safety property. That one needs a new check.
KINDS = ("same", "allowed", "liveness")
IF_CAUGHT = {"same": "ACCUSED", "allowed": "ACCUSED", "liveness": "now caught"}


class Core(NamedTuple):
    path: Path
    class_name: str
    options: list[str]
    edits: tuple[tuple[str, str], ...] = ()  # they make another correct core of the file
    functions: tuple[str, ...] = ()  # if there are any, only these are mutated

    def source(self) -> str:
        text = self.path.read_text(encoding="utf-8")
        for old, new in self.edits:
            if text.count(old) != 1:
                sys.exit(f"{self.path} no longer has this text exactly once, so update CORES in {__file__}: {old}")
            text = text.replace(old, new)
        return text


BATCHES_OF_EIGHT = (("entries=self.log[progress.next - self.first:]", "entries=self.log[progress.next - self.first:][:8]"),
                    ("progress.next = self.last + 1", "progress.next = min(previous + 8, self.last) + 1"))
REPLICATION = ("become_leader", "send_append", "handle_append", "handle_append_response", "advance_commit")
CORES = {"raft": Core(ROOT / "assets/cores/raft.py", "Raft", []),
         "batches": Core(ROOT / "assets/cores/raft.py", "Raft", [], BATCHES_OF_EIGHT, REPLICATION),
         "second": Core(ROOT / "tests/addons/own_raft/cores/second_core.py", "Server", ["--lab"])}


def read_survivors(path: Path, every: list[Mutant]) -> dict[str, str]:
    """Returns the kind of each name. A line "== KIND: REASON" comes before the names that it explains."""
    names = {mutant.name for mutant in every}
    kinds = {}
    kind = reason = ""
    for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
        if line.startswith("== "):
            kind, _, reason = line[3:].partition(": ")
        elif line and not line.startswith("#"):
            if kind not in KINDS or not reason:
                sys.exit(f"{path}:{number}: put \"== KIND: REASON\" before this mutant. The kinds are {', '.join(KINDS)}.")
            if line not in names:
                sys.exit(f"{path}:{number}: the core no longer has this mutant. Remove the line.")
            kinds[line] = kind
    return kinds


def measure(server: ForkServer, name: str, options: argparse.Namespace) -> Counter[str]:
    core = CORES[name]
    source = core.source()
    every = [mutant for mutant in mutants(source, core.class_name) if not core.functions or mutant.function in core.functions]
    survivors = read_survivors(options.survivors / f"{name}.txt", every)
    chosen = [mutant for mutant in every if options.matching in mutant.name]
    if options.sample:
        chosen = random.Random(options.seed).sample(chosen, min(options.sample, len(chosen)))
    trial = Trial(server, source, core.options)
    rows = [trial.record(row) for row in options.row or trial.row_names()] if chosen else []
    gc.freeze()
    counts: Counter[str] = Counter()
    title = f"{core.path.name} with {name}" if core.edits else core.path.name
    for mutant in chosen:
        row = trial.first_failure(mutant, rows)
        if row:
            verdict = IF_CAUGHT[survivors[mutant.name]] if mutant.name in survivors else "caught"
        else:
            verdict = survivors.get(mutant.name, "UNEXPLAINED")
        counts[verdict] += 1
        print(f"{verdict:<11} {core.path.name}:{mutant.lines[0]} {mutant.name}{f'  ({row})' if row else ''}", flush=True)
    print(", ".join([f"{title}: {len(chosen)} of {len(every)} mutants tried", *(f"{n} {what}" for what, n in counts.most_common())]))
    return counts


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the path of raftarium")
    parser.add_argument("--core", choices=list(CORES), help="mutate only this core")
    parser.add_argument("--matching", default="", metavar="TEXT", help="try only the mutants with this text in their names")
    parser.add_argument("--sample", type=int, metavar="N", help="try only N mutants of each core, which --seed chooses")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--row", action="append", metavar="NAME", help="use only this row of core check; you may repeat it")
    parser.add_argument("--survivors", type=Path, default=ROOT / "tests/addons/own_raft/cores/survivors", metavar="FOLDER")
    options = parser.parse_args()
    if not options.program.is_file():
        parser.error(f"{options.program} does not exist; scripts/build makes build/release/raftarium")
    counts: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as folder:
        server = ForkServer(options.program.resolve(), Path(folder))
        for name in [options.core] if options.core else CORES:
            counts += measure(server, name, options)
    if counts["UNEXPLAINED"]:
        print(f"Read each unexplained mutant. Add a check if it can break a safety property, or else a reason in {options.survivors}.")
    if counts["ACCUSED"]:
        print("A mutant that is listed as correct fails. Mend the check that accuses it, or remove it from the list if it is wrong.")
    if counts["now caught"]:
        print("Remove the mutants that are now caught from the list.")
    return 0 if counts and set(counts) <= {"caught", "now caught", *KINDS} else 1


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/env python3
"""Measures the CPU time of each command and each mode, at a usual size and at ten times that: every_use.py PROGRAM [SEED [WORD]]

The usual run has 300 ticks, two busy clients, a crash and a partition. The seed chooses the run and its faults. With WORD, only the uses
that contain it are measured. The lab, `core check`, the room and whole films have their own benchmarks.
"""

import os
import random
import shlex
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MOST_SECONDS = 60
VIEWS = ("ring", "sequence", "both", "history", "step", "tick", "set-up", "points", "story", "demo", "notes")
QUESTIONS = ("no leader", "commit n1", "behind n3", "not answered r3")
# The first uses write the files that the later ones read. {n} is 1 or 10.
USES = [
    "run run.scenario --record run.raftrec --history history.jsonl --trace trace.jsonl",
    "run other.scenario --record other.raftrec",
    "run broken.scenario --record broken.raftrec",
    "replay run.raftrec --scenario draft.md",
    "disk extract run.raftrec --node n2 n2.sqlite",
    "run run.scenario --disk files kept",
    "run run.scenario --core {core}",
    "replay run.raftrec --verify",
    "explain run.raftrec",
    "explain run.raftrec --tick",
    "explain run.raftrec --decisions",
    "explain run.raftrec --hits commit",
    *(f"why run.raftrec '{question}'" for question in QUESTIONS),
    "why broken.raftrec violated",
    "shrink broken.raftrec",
    "story run.raftrec",
    "story run.raftrec --everything --out everything.md",
    "story run.raftrec --why 'term n1' --out point.md",
    "lesson check draft.md",
    "lesson list --search 'vote twice'",
    "logs logs.txt",
    "exercises --count {n}0 --pdf exercises.pdf",
    "branches run.raftrec",
    "diff run.raftrec other.raftrec",
    "link run.raftrec --page https://example.org/",
    *(f"export run.raftrec --{kind} out.{kind}" for kind in ("html", "svg", "png", "pdf", "json")),
    "export run.raftrec --view sequence --pdf out.pdf",
    "export run.raftrec --short --mp4 out.mp4",
    *(f"export draft.md --slides out.{kind}" for kind in ("pdf", "pptx")),
    "export draft.md --html out.html",
    "view --check trace.jsonl",
    "why trace.jsonl 'term n1'",
    "check history.jsonl",
    "fuzz --seeds 1..{n} --jobs 1",
    "disk show run.raftrec --node n2",
    "disk check n2.sqlite",
    "disk boot kept",
    *(f"shot run.raftrec out.png --view {view}" for view in VIEWS),
    "shot draft.md out.png",
    "shot trace.jsonl out.png",
]


def faults(dice):
    down, cut = dice.sample(range(1, 6), 2)
    commands = ("crash leader", "restart all", f"partition {{n{down} n{cut}}}", "heal")
    return "".join(f"tick {dice.randint(45, 75)}\n{command}\n" for command in commands) + "until leader any within 200\ntick 50\n"


def write_inputs(folder, seed, times):
    dice = random.Random(seed)
    run = f"seed {seed}\nuntil leader any\nclients 2\n" + "".join(faults(dice) for _ in range(times))
    lost_write = "clients 0\ntick 60\ncrash n1\nput x 1\ntick 80\nmistake vote-without-log-check on\nrestart n1\ncampaign n1\ncampaign n1\ntick 9\n"
    logs = "".join(f"n{node}: {' '.join(['1'] * (3 * times) + [str(term)] * (node * times // 2))}\n" for node, term in enumerate((2, 2, 3, 3, 3), 1))
    for name, text in (("run.scenario", run), ("other.scenario", run + "crash n1\n"), ("broken.scenario", run + lost_write), ("logs.txt", logs)):
        (folder / name).write_text(text, encoding="utf-8")


def measure(program, use, folder, times):
    """Returns the CPU seconds and the exit code. A use that takes too long is ended."""
    core = shlex.quote(f"python3 {ROOT}/assets/cores/raft.py")
    environment = {**os.environ, "XDG_CONFIG_HOME": str(folder), "XDG_STATE_HOME": str(folder), "XDG_DATA_HOME": str(folder)}
    with subprocess.Popen([program, *shlex.split(use.format(n=times, core=core))], cwd=folder, env=environment,
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as child:
        watch = threading.Timer(MOST_SECONDS, child.kill)
        watch.start()
        _, status, used = os.wait4(child.pid, 0)
        watch.cancel()
        child.returncode = os.waitstatus_to_exitcode(status)
    return used.ru_utime + used.ru_stime, child.returncode


def main(program, seed="1", word=""):
    with tempfile.TemporaryDirectory() as work:
        folders = {times: Path(work, str(times)) for times in (1, 10)}
        for times, folder in folders.items():
            folder.mkdir()
            write_inputs(folder, int(seed), times)
        print("  usual  ten times  growth  exits  use")
        for use in (use for place, use in enumerate(USES) if place < 5 or word in use):
            (usual, first), (large, second) = (measure(Path(program).resolve(), use, folder, times) for times, folder in folders.items())
            print(f"{usual:7.2f} {large:10.2f} {large / usual:7.1f} {first:3} {second:2}  {use}", flush=True)


if __name__ == "__main__":
    if not 2 <= len(sys.argv) <= 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])

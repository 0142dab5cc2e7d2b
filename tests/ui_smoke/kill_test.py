"""Types commands into the window, kills it (SIGKILL) at random moments, and looks in the session that is left
behind for all that the window had shown.

usage: kill_test.py PROGRAM KILLS [SEED]
"""

import json
import os
import random
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

from window import Display, Failure, Window, scratch

# Random commands seldom begin one, so every second run starts with these.
BEGIN_A_BRANCH = ["tick 7.5", "put old 1", "back 3", "put new 1"]


def next_line(rng: random.Random, number: int) -> str:
    node = rng.randint(1, 5)
    usual = [f"put k{number} v{number}"] * 6 + [f"get k{number}"]
    return rng.choice([*usual, f"crash n{node}", f"restart n{node}", f"pause n{node}", f'bookmark "b{number}"', "tick 7.5",
                       "cut n1->n2", "undo", "back 3"])


def enter(window: Window, line: str) -> None:
    window.xdotool("type", "--delay", 0, line)
    window.xdotool("key", "Return")


def use(window: Window, rng: random.Random, first: list[str]) -> None:
    """The `first` commands and then random ones, each once the window has answered the one before, until a random moment."""
    window.wait_for("the window", lambda dump: len(dump["state"]["nodes"]) == 5)
    window.key("Escape")  # the welcome screen
    for _ in range(rng.randint(0, 6)):
        window.key("equal")  # faster
    window.tap("slash")
    for line in first + [next_line(rng, number) for number in range(1, rng.randint(1, 6))]:
        frame = window.dump()["frame"]
        enter(window, line)
        # It takes one key a frame.
        window.wait_for(line, lambda dump, last=frame + len(line) + 2: dump["frame"] >= last)
    enter(window, next_line(rng, 99))
    time.sleep(rng.uniform(0, 0.5))


def missing_in(binary: str, recording: str, shown: dict[str, Any], environment: dict[str, str]) -> list[str]:
    """What of the state that was shown the recording does not have at that moment."""
    missing: list[str] = []
    # Behind an event, or some time later; a tick stands before what was commanded at it.
    # The last command may have begun a new branch, which is saved before the window shows it.
    for at in (f"event:{shown['event']}", f"tick:{shown['tick']}"):
        back = subprocess.run([binary, "replay", recording, "--branch", shown["branch"], "--at", at, "--state", "--log-tail", "20"],
                              env=environment, capture_output=True, text=True, check=False)
        kept = json.loads(back.stdout) if back.stdout else {"event": back.stderr.strip()}
        missing = [name for name, value in shown.items() if kept.get(name) != value]
        if not missing:
            break
    return missing


def opens_on_its_branch(binary: str, recording: str, shown: str, environment: dict[str, str]) -> bool:
    """The active branch is the one that was shown, or the newest, which the last command may have begun."""
    listed = subprocess.run([binary, "branches", recording], env=environment, capture_output=True, text=True, check=True)
    lines = listed.stdout.splitlines()
    return lines[-1].startswith("* ") or any(line.startswith(f"* {shown},") for line in lines)


def die_once(binary: str, display: Display, rng: random.Random, number: int) -> tuple[int, bool]:
    """(events shown, whether anything is lost)"""
    with scratch() as folder:
        # A small window is drawn faster, so that more happens in it.
        settings = Path(folder) / "raftarium" / "settings.ini"
        settings.parent.mkdir()
        settings.write_text("[window]\nwidth = 800\nheight = 600\n", encoding="utf-8")
        window = Window(binary, [], display, folder)
        try:
            use(window, rng, BEGIN_A_BRANCH if number % 2 == 0 else [])
        finally:
            window.close()
        shown = window.dump()["state"]
        environment = {**os.environ, "XDG_STATE_HOME": str(folder)}
        listed = subprocess.run([binary, "recover", "--json"], env=environment, capture_output=True, text=True,
                                check=True)
        found = json.loads(listed.stdout)
        if len(found) != 1 or found[0]["problem"]:
            print(f"death {number}: {len(found)} sessions left behind: {listed.stdout.strip()}", flush=True)
            return shown["event"], True
        lost = missing_in(binary, found[0]["file"], shown, environment)
        if not opens_on_its_branch(binary, found[0]["file"], shown["branch"], environment):
            lost.append("the active branch")
        print(f"death {number}: {shown['event']} events and {found[0]['commands']} commands shown, "
              f"lost: {', '.join(lost) or 'nothing'}", flush=True)
        return shown["event"], bool(lost)


def kill_often(program: str, display: Display, kills: int, seed: int) -> int:
    rng = random.Random(seed)
    events = lost = 0
    try:
        for number in range(1, kills + 1):
            shown, missing = die_once(program, display, rng, number)
            events += shown
            lost += missing
    except Failure as failure:
        print(f"seed {seed}: {failure}", file=sys.stderr)
        return 1
    print(f"{kills} deaths with seed {seed}, {events} events shown, {lost} times something was lost")
    return 1 if lost or events == 0 else 0


if __name__ == "__main__":
    with Display() as own_display:
        sys.exit(kill_often(str(Path(sys.argv[1]).resolve()), own_display, int(sys.argv[2]), int(sys.argv[3]) if len(sys.argv) > 3 else 1))

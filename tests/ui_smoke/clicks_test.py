#!/usr/bin/env python3
"""The main job with left clicks alone, at 1440x900: clicks_test.py PROGRAM [FOLDER_FOR_FAILURES [FOLDER_FOR_PICTURES]].

Tick, write, partition, crash and compact; then save into a folder, and open the file again after a new start.
"""

import sys
from pathlib import Path

from window import Display, Failure, Window, node, scratch, take_steps


def leader(dump):
    up = [one for one in dump["state"]["nodes"] if one["status"] == "up" and one["role"] == "leader"]
    return max(up, key=lambda one: one["term"])["id"] if up else None


def choose_play(window):
    window.click("welcome.play")


def tick_until(window, what, holds):
    for _ in range(80):
        if holds(window.dump()):
            return
        tick = window.state()["tick"]
        window.click("tick")
        window.wait_for("a tick", lambda dump, before=tick: dump["state"]["tick"] > before and not dump["playing"])
    raise Failure(f"not within 80 ticks: {what}")


def press(window, button, line, row=None):
    window.click(f"quick.{button}")
    if row:
        window.click(row)
    window.wait_for(f"the console to show '{line}'", lambda dump: dump["line"] == line)


def tick(window):
    window.wait_for("running time", lambda dump: dump["playing"])
    window.click("play")
    window.wait_for("time to stand", lambda dump: not dump["playing"])
    tick_until(window, "a leader", leader)


def write(window):
    for value in "12":
        press(window, "write", f"put x {value}")
        tick_until(window, f"x = {value} on every node",
                   lambda dump, wanted=value: all(one["kv"].get("x") == wanted for one in dump["state"]["nodes"]))


def partition(window):
    old = leader(window.dump())
    press(window, "partition", f"partition {{n{old}}}", "cut.leader")
    tick_until(window, "another leader", lambda dump: leader(dump) not in (None, old))


def heal(window):
    press(window, "heal", "heal")
    tick_until(window, "one leader", lambda dump: [one["role"] for one in dump["state"]["nodes"]].count("leader") == 1)


def crash(window):
    old = leader(window.dump())
    press(window, "crash", f"crash n{old}")
    window.wait_for(f"n{old} to be down", lambda dump: node(dump, old)["status"] == "down")
    tick_until(window, "another leader", leader)


def restart(window):
    down = next(one["id"] for one in window.state()["nodes"] if one["status"] == "down")
    press(window, "restart", f"restart n{down}")
    tick_until(window, "all to have applied all",
               lambda dump: all(one["applied"] == node(dump, leader(dump))["last"] for one in dump["state"]["nodes"]))


def compact(window):
    press(window, "compact", f"compact n{leader(window.dump())}")
    tick_until(window, "every log to be shorter", lambda dump: all(one["first"] > 1 for one in dump["state"]["nodes"]))


def ask_where_to_save(window):
    (window.folder / "A lecture").mkdir()
    window.click("menu:File")
    window.click("file.save")
    window.click("dialog.file:1")  # after ".."


def save(window):
    window.click("dialog.yes")
    folder = window.folder / "A lecture"
    window.wait_for("the place of the file", lambda dump: dump["notice"].replace("Z:", "") == f"saved run.raftrec in {folder}/")
    settings = window.folder / "raftarium" / "settings.ini"
    window.wait_for("the folder to be kept", lambda _: settings.exists() and str(folder) in settings.read_text(encoding="utf-8"))


def ask_what_to_open(window):
    window.click("menu:File")
    window.click("file.open")
    window.move_to("dialog.file:1")


def open_it(window, digest):
    window.click("dialog.file:1")
    window.wait_for("the run that was saved", lambda dump: dump["state"]["digest"] == digest)


def click_through(program, display, failures, pictures=None, before_saving=(), variables=None, after_the_kill=()):
    def named(*steps):
        def with_picture(step):
            def take(window):
                step(window)
                if pictures:
                    window.act("mousemove", 20, 400)  # no tip, and the last frame is on the screen
                    window.picture(Path(pictures) / f"{step.__name__}.png")
            return take
        return {step.__name__.replace("_", " "): with_picture(step) for step in steps}

    def open_again(window):
        open_it(window, digest)

    with scratch() as folder:
        first = Window(program, [], display, folder, variables)
        steps = named(choose_play, tick, write, partition, heal, crash, restart, compact, *before_saving, ask_where_to_save, save)
        if take_steps(first, steps, failures):
            return 1
        digest = first.state()["digest"]
        first.dump_file.unlink()
        # The first one was killed, but its run is saved, so the next start does not offer that.
        return take_steps(Window(program, [], display, folder, variables), named(*after_the_kill, ask_what_to_open, open_again), failures)


def main(program, failures, pictures=None):
    with Display(1440, 900) as display:
        return click_through(str(Path(program).resolve()), display, failures, pictures)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], *(sys.argv[2:] or ["smoke-failure"])))

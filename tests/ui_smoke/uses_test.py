#!/usr/bin/env python3
"""A lecturer, a student and a teacher each do their main job in the real window: uses_test.py PROGRAM [FOLDER_FOR_FAILURES]."""

import subprocess
import sys
import time
from pathlib import Path

from window import Display, Failure, Window, node, scratch, take_steps

LOST_WRITE = """campaign n1
until leader n1
put x 1
until converged
partition {n1 n2} {n3 n4 n5}
put x 2 via n1
tick 30
heal
until converged
expect value n3 x = 2
"""


def turn_the_slides(window):
    window.click("welcome.teach")
    window.click("welcome.lecture:lecture")
    window.click("notes.scene:9")
    window.move_to("notes.end")
    for _ in range(12):  # a press ends a movement, or shows the next beat
        if "question.answer:1" not in window.dump()["widgets"]:
            window.tap("Next")
            time.sleep(1)
    window.wait_for("a question for the class", lambda dump: "question.answer:1" in dump["widgets"])


def answer_by_trying(window):
    event = window.state()["event"]
    window.click("bar.write")
    window.wait_for("the write", lambda dump: dump["line"].startswith("put "))
    window.click("bar.next")
    window.wait_for("the cluster to go on", lambda dump: dump["state"]["event"] > event + 1)
    window.click("bar.script")
    window.wait_for("the prepared slide", lambda dump: dump["state"]["event"] == event)


def step_to_the_lost_write(window):
    window.move_to("failure")
    end = window.state()["event"]
    window.tap("Home")
    window.wait_for("the start of the run", lambda dump: dump["state"]["event"] == 0)
    window.click("step.tab:Decision")
    window.click("quick.session.next_stop")
    dump = window.wait_for("the rule that decides", lambda dump: "step.rule:decides" in dump["widgets"])
    if not 0 < dump["state"]["event"] < end:
        raise Failure("the stop is not inside the run")
    window.click("event_back")
    window.wait_for("an earlier event", lambda earlier: earlier["state"]["event"] < dump["state"]["event"])


def watch_it_end(window):
    window.click("mode:Watch")
    window.tap("End")
    window.wait_for("the old value in every store", lambda dump: all(node(dump, number)["kv"] == {"x": "1"} for number in range(1, 6)))


def make_a_lesson(window):
    window.click("mode:Story")
    window.click("points.draft")
    window.move_to("story.step:3")
    window.click("story.save")
    window.click("dialog.yes")
    window.wait_for("the lesson's file", lambda _: list(window.folder.glob("*.md")))
    checked = subprocess.run([window.process.args[0], "lesson", "check", *window.folder.glob("*.md")], capture_output=True, text=True, check=False)
    if checked.returncode != 0:
        raise Failure(f"the lesson does not hold: {checked.stdout}{checked.stderr}")


def go_to_a_beat(window):
    window.click("welcome.learn")
    for _ in range(2):  # the third beat is a task, where Next is disabled
        window.click("lesson.next")
        time.sleep(2)
    window.wait_for("the task", lambda dump: not dump["widgets"]["lesson.next"][4])
    window.wait_for_rest()
    window.beat = window.dump()
    window.process.terminate()
    window.wait_for_end()


def find_the_beat(window, before):
    dump = window.wait_for("the lesson", lambda dump: "lesson.next" in dump["widgets"])
    window.wait_for("the same beat", lambda dump: dump["widgets"].get("lesson.next") == before["widgets"]["lesson.next"])
    if "dialog.yes" in dump["widgets"]:
        raise Failure("it asks about recovery")


def main(program, failures):
    with Display(1280, 800) as display:
        with scratch() as folder:
            lecturer = {"the lecturer turns the slides": turn_the_slides, "and tries an answer": answer_by_trying}
            if take_steps(Window(program, [], display, folder), lecturer, failures):
                return 1
        with scratch() as folder:
            first = Window(program, [], display, folder)
            if take_steps(first, {"the system ends a beginner's lesson": go_to_a_beat}, failures):
                return 1
            first.dump_file.unlink()
            again = {"the next start comes back to it": lambda window: find_the_beat(window, first.beat)}
            if take_steps(Window(program, [], display, folder), again, failures):
                return 1
        with scratch() as folder:
            (Path(folder) / "lost.scenario").write_text(LOST_WRITE, encoding="utf-8")
            steps = {"the student steps to the lost write": step_to_the_lost_write, "and watches the end": watch_it_end,
                     "the teacher makes a lesson of it": make_a_lesson}
            return take_steps(Window(program, ["lost.scenario"], display, folder), steps, failures)


if __name__ == "__main__":
    sys.exit(main(str(Path(sys.argv[1]).resolve()), sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

"""An idle window notices that another program has saved the scenario or the source of the own core. Typed text survives SIGKILL.

usage: scenario_test.py PROGRAM [FOLDER FOR WHAT A FAILURE LEAVES]
"""

import sys
from pathlib import Path

from window import Display, Window, node, scratch, take_steps

RIGHT = (Path(__file__).resolve().parents[2] / "assets/cores/raft.py").read_text(encoding="utf-8")
WRONG = RIGHT.replace("self.term_at(index) == self.term:", "False:")
TEXT = b"nodes 3\r\ncampaign n1\r\ntick 4\r\nput x 1\r\ntick 4\r\nexpect value n1 x = 1\r\n"
CHANGED = TEXT.replace(b" 1\r", b" 2\r")


def stop_the_checks(window):
    """The window checks each version of the core by itself, and draws the progress. It is not idle before the checks end."""
    if "checks.stop" in window.dump()["widgets"]:
        window.click("checks.stop")
    window.wait_for("the end of the core's checks", lambda dump: "checks.stop" not in dump["widgets"])


def mend_the_core(window):
    window.wait_for("the failed run", lambda dump: dump["state"]["tick"] == 8 and not node(dump, 1)["kv"])
    stop_the_checks(window)
    window.wait_for_rest()
    (window.folder / "raft.py").write_text(RIGHT, encoding="utf-8")
    window.wait_for("the new verdict", lambda dump: dump["notice"] == "The scenario holds now")


def save_by_renaming(window):
    stop_the_checks(window)
    window.wait_for_rest()
    (window.folder / "next").write_bytes(CHANGED)
    (window.folder / "next").replace(window.folder / "a.scenario")
    window.wait_for("the new text's run", lambda dump: node(dump, 1)["kv"] == {"x": "2"})


def type_a_comment(window):
    window.click("script.text")
    window.tap("ctrl+End")
    window.type("# ok")
    spares = window.folder / "raftarium/scenarios"
    window.wait_for("the spare copy", lambda _: any(b"# ok" in spare.read_bytes() for spare in spares.glob("*.scenario")))


def recover_and_save(window):
    window.wait_for("one offer", lambda dump: "recover.open:1" in dump["widgets"] and "recover.open:2" not in dump["widgets"])
    window.click("recover.open:1")
    window.tap("ctrl+s")
    window.wait_for("the file", lambda _: (window.folder / "a.scenario").read_bytes() == CHANGED + b"# ok")


def main(program, failures):
    with Display(1440, 900) as display, scratch() as name:
        folder = Path(name)
        (folder / "raft.py").write_text(WRONG, encoding="utf-8")
        (folder / "a.scenario").write_bytes(TEXT)
        first = Window(program, ["a.scenario", "--core", "python3 raft.py"], display, folder)
        # take_steps() ends with SIGKILL.
        if take_steps(first, {"the core": mend_the_core, "the file": save_by_renaming, "typing": type_a_comment}, failures):
            return 1
        (folder / "dump.json").unlink()
        return take_steps(Window(program, [], display, folder), {"after the kill": recover_and_save}, failures)


if __name__ == "__main__":
    sys.exit(main(str(Path(sys.argv[1]).resolve()), sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

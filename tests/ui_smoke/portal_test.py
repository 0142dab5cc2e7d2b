#!/usr/bin/env python3
"""Save and Open through the XDG portal, which portal.py plays on a bus of its own: portal_test.py PROGRAM [FOLDER_FOR_FAILURES]."""

import json
import subprocess
import sys
from functools import partial
from pathlib import Path

from window import Display, Failure, Window, node, scratch, take_steps

# With no services that it would start: a real portal of this machine must not answer.
BUS = """<busconfig><type>session</type><listen>unix:dir={}</listen>
<policy context="default"><allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/></policy></busconfig>"""
NAME = "第 1 run 100%.raftrec"


def asked(window, keys):
    """Presses the keys, and returns the call that the portal gets."""
    call = window.folder / "asked.json"
    call.unlink(missing_ok=True)
    window.act("key", keys)
    window.wait_for("the portal to be asked", lambda _: call.exists())
    return json.loads(call.read_text(encoding="utf-8"))


def answer(window, response, uri=None):
    (window.folder / "answer.next").write_text(json.dumps([response, uri]), encoding="utf-8")
    (window.folder / "answer.next").rename(window.folder / "answer.json")


def wait_for_no_dialog(window):
    window.wait_for("the dialog to close", lambda dump: "dialog.no" not in dump["widgets"])


def cancel(window):
    window.wait_for("running time", lambda dump: dump["playing"])
    window.key("Escape")
    window.key("2")
    window.key("c")
    method, parent, title, options = asked(window, "ctrl+s")
    seen = (method, parent[:4], title, options["current_name"], bytes(options["current_folder"]), options["filters"][0][1])
    if seen != ("SaveFile", "x11:", "Save recording", "run.raftrec", bytes(window.folder) + b"/\0", [[0, "*.raftrec"]]):
        raise Failure(f"the portal was asked {seen}")
    tick = window.state()["tick"]
    window.wait_for("time to pass meanwhile", lambda dump: dump["state"]["tick"] > tick and "dialog.here" in dump["widgets"])
    answer(window, 1)
    wait_for_no_dialog(window)


def give_up_in_the_window(window):
    asked(window, "ctrl+s")
    window.click("dialog.no")
    window.wait_for("the portal's dialog to be closed", lambda _: (window.folder / "closed").exists())


def save(window):
    window.key("space")  # time stands, and the window must hear the answer all the same
    asked(window, "ctrl+s")
    answer(window, 0, (window.folder / NAME).as_uri())
    window.wait_for("the file", lambda dump: dump["notice"].startswith(f"saved {NAME}") and (window.folder / NAME).exists())


def open_again(window):
    window.key("c")
    window.wait_for("n2 to run", lambda dump: node(dump, 2)["status"] == "up")
    if asked(window, "ctrl+o")[0] != "OpenFile":
        raise Failure("the portal was not asked to open")
    answer(window, 0, (window.folder / NAME).as_uri())
    window.click("dialog.discard")
    window.wait_for("the saved run", lambda dump: node(dump, 2)["status"] == "down")


def not_a_local_file(window):
    asked(window, "ctrl+o")
    answer(window, 0, "file:///a%2")
    window.wait_for("the window's own list", lambda dump: "dialog.path" in dump["widgets"])
    window.click("dialog.no")
    wait_for_no_dialog(window)


def portal_cannot_show_it(window):
    answer(window, 2)  # it comes at once
    asked(window, "ctrl+o")
    window.wait_for("the window's own list", lambda dump: "dialog.path" in dump["widgets"])
    window.click("dialog.no")
    wait_for_no_dialog(window)


def portal_ends(window, portal):
    asked(window, "ctrl+o")
    portal.kill()
    for _ in ("while it is asked", "before it is asked"):
        window.wait_for("the window's own list", lambda dump: "dialog.path" in dump["widgets"])
        window.click("dialog.no")
        wait_for_no_dialog(window)
        window.act("key", "ctrl+o")


def main(program, failures):
    with Display() as display, scratch() as folder:
        config = Path(folder) / "bus.conf"
        config.write_text(BUS.format(folder), encoding="utf-8")
        with subprocess.Popen(["dbus-daemon", f"--config-file={config}", "--nofork", "--print-address"], text=True,
                              stdout=subprocess.PIPE) as bus:
            more = {"DBUS_SESSION_BUS_ADDRESS": bus.stdout.readline().strip(), "RAFTARIUM_CHOOSER": "portal"}
            portal = subprocess.Popen([sys.executable, Path(__file__).with_name("portal.py"), folder], env=more,
                                      stdout=subprocess.PIPE)
            try:
                if not portal.stdout.readline():
                    raise Failure("the portal of the test does not start")
                steps = {step.__name__.replace("_", " "): step
                         for step in (cancel, give_up_in_the_window, save, open_again, not_a_local_file, portal_cannot_show_it)}
                steps["portal ends"] = partial(portal_ends, portal=portal)
                return take_steps(Window(str(Path(program).resolve()), [], display, folder, more), steps, failures)
            finally:
                portal.kill()
                portal.wait()
                bus.terminate()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2] if len(sys.argv) > 2 else "smoke-failure"))

#!/usr/bin/env python3
"""Every scenario and golden recording ends in the browser as on the desktop, field by field: digests_test.py PROGRAM PAGES."""

import base64
import concurrent.futures
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from browsers import Chromium, User

ROOT = Path(__file__).resolve().parents[2]
PLAY = """
const bytes = Uint8Array.from(atob(arguments[0]), (character) => character.charCodeAt(0));
try {
  raftarium.open(bytes);
  done({state: raftarium.state()});
} catch (error) {
  done({refused: error.message});
}
"""


def on_desktop(program: Path, file: Path) -> dict[str, Any]:
    command = "replay" if file.suffix == ".raftrec" else "run"
    done = subprocess.run([program, command, file, "--state"], capture_output=True, text=True, check=False)
    return {"state": json.loads(done.stdout)} if done.stdout else {"refused": done.stderr}


def difference(file: Path, here: dict[str, Any], there: dict[str, Any]) -> str:
    """Empty: they are the same."""
    if "state" in here and "state" in there:
        fields = [name for name in here["state"] if here["state"][name] != there["state"].get(name)]
        return f"differs in {', '.join(fields)}" if fields else ""
    if "refused" in here and "refused" in there:
        # The page knows a recording by its first byte, whatever the file is called.
        if file.read_bytes()[:1] == b"\x89":
            return ""
        wrong = there["refused"].strip().removeprefix("raftarium: ")
        wrong = wrong.replace(str(file), "/files/run.scenario").replace(str(file.parent), "/files")
        return "" if wrong == here["refused"] else f"{here['refused']} against {wrong}"
    return f"{str(here)[:300]} against {str(there)[:300]}"


def files_to_play(program: Path, folder: Path) -> list[Path]:
    """All scenarios, the kept recordings, and the golden runs of the oldest model, which are recorded into `folder`."""
    subprocess.run([sys.executable, ROOT / "scripts" / "checks/golden", "--binary", program, "--record", folder], check=True)
    # The page gets one file, so it lacks the folder of a `disk-images` line.
    with_folder = {file for file in ROOT.glob("tests/scenarios/mended/*.scenario") if b"\ndisk-images " in file.read_bytes()}
    return [*sorted(set(ROOT.glob("tests/**/*.scenario")) - with_folder), *sorted(ROOT.glob("assets/**/*.scenario")),
            *sorted(ROOT.glob("tests/golden/*/*.raftrec")), *sorted(folder.glob("model-5/*/*.raftrec"))]


def main() -> int:
    program, pages = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()
    failed = 0
    with tempfile.TemporaryDirectory() as runs, tempfile.TemporaryDirectory() as folder:
        files = files_to_play(program, Path(runs))
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            desktop = list(pool.map(lambda file: on_desktop(program, file), files))
        browser = Chromium(folder)
        user = User(browser)
        user.open((pages / "raftarium.html").as_uri())
        for file, there in zip(files, desktop):
            here = user.run(PLAY, base64.b64encode(file.read_bytes()).decode())
            if wrong := difference(file, here, there):
                failed += 1
                print(f"{file}: {wrong}")
        browser.quit()
    print(f"{len(files) - failed} of {len(files)} runs end alike")
    return 1 if failed or len(files) < 200 else 0


if __name__ == "__main__":
    sys.exit(main())

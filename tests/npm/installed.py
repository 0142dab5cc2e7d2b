"""What the tests of the npm package share: their arguments PROGRAM TARBALL, and the package, installed as a user would do it.

They use the node and npm that come first on the PATH.
"""

import atexit
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
NATIVE, TARBALL = (Path(sys.argv.pop(1)).resolve() for _ in range(2))
PATIENCE = 600  # seconds until a hang is reported: `core check` took over two minutes on a loaded machine

_scratch = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
atexit.register(_scratch.cleanup)
SCRATCH = Path(_scratch.name)
FOLDER = SCRATCH / "my course 课"
PACKAGE = FOLDER / "node_modules/raftarium"
COMMAND = FOLDER / "node_modules/.bin/raftarium"
os.environ |= {"XDG_STATE_HOME": str(SCRATCH / "state"), "XDG_CONFIG_HOME": str(SCRATCH / "config"), "BROWSER": "none",
               "npm_config_cache": str(SCRATCH / "cache"), "npm_config_offline": "true", "npm_config_update_notifier": "false",
               "npm_config_audit": "false"}
FOLDER.mkdir()
subprocess.run(["npm", "install", "--silent", "--prefix", FOLDER, TARBALL], check=True)


def new_folder():
    return Path(tempfile.mkdtemp(dir=SCRATCH))


def until(holds, seconds=PATIENCE):
    end = time.monotonic() + seconds
    while not (found := holds()):
        if time.monotonic() > end:
            raise AssertionError("it never came true")
        time.sleep(0.05)
    return found


def processes_with(mark):
    """The numbers of the living processes that have this text in their command line."""
    found = []
    for path in Path("/proc").glob("[0-9]*/cmdline"):
        try:
            if str(mark).encode() in path.read_bytes():
                found.append(int(path.parent.name))
        except OSError:
            pass  # it has ended meanwhile
    return found

"""A new user's terminal: an empty folder, an empty home, and the installed program on the PATH."""

import contextlib
import functools
import os
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

HUNG_SECONDS = 800  # less than ctest allows, so that the command is named
# A network that has only its own loopback. No command reaches another host, and no port is taken.
OWN_NETWORK = ["unshare", "--map-root-user", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
# Each command gets a new shell, which takes over the folder and the exported variables of the last one.
SHELL = '''source "$0"; trap '{ export -p; printf "cd %q\\n" "$PWD"; } > "$0"' EXIT; trap : INT; set -eo pipefail; eval "$1"'''
ROOM_IS_OPEN = "Ctrl+C closes it."


@functools.cache
def has_own_network() -> bool:
    return subprocess.run(["env", *OWN_NETWORK, "true"], capture_output=True, check=False).returncode == 0


@dataclass
class Outcome:
    exit: int
    printed: str
    opened: str = ""  # "window" or "room"


class Terminal:
    def __init__(self, scratch: Path, prefix: Path, more: dict[str, str]) -> None:
        self.folder, self.state, self.log, self.dump = (scratch / name for name in ("folder", "shell", "printed", "window.json"))
        for name in ("folder", "home", "tmp"):
            (scratch / name).mkdir()
        self.state.touch()
        self.environment = {
            "PATH": f"{prefix / 'bin'}:{os.environ['PATH']}", "HOME": str(scratch / "home"), "TMPDIR": str(scratch / "tmp"), "LANG": "C.UTF-8",
            # In an empty home, Mesa would compile its shaders for each page again.
            "RAFTARIUM_DRAWING": "software", "RAFTARIUM_CHOOSER": "none", "RAFTARIUM_UI_DUMP": str(self.dump),
            "GOPROXY": "off", "GOTOOLCHAIN": "local", **more}

    def current_folder(self) -> Path:
        return Path(self.run("pwd").printed.rstrip("\n"))

    def printed(self) -> str:
        return self.log.read_text(encoding="utf-8", errors="replace")

    def run(self, command: str) -> Outcome:
        self.dump.unlink(missing_ok=True)
        words = [*(OWN_NETWORK if has_own_network() else []), "bash", "-c", SHELL, str(self.state), command]
        with self.log.open("wb") as log, subprocess.Popen(words, cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL,
                                                          stdout=log, stderr=log, start_new_session=True) as process:
            try:
                return self.watch(process)
            finally:
                with contextlib.suppress(ProcessLookupError, PermissionError):
                    os.killpg(process.pid, signal.SIGKILL)

    def watch(self, process: subprocess.Popen[bytes]) -> Outcome:
        """Waits until the command ends, a window has drawn a frame, or a room is open. Then it presses Ctrl+C."""
        end = time.monotonic() + HUNG_SECONDS
        while time.monotonic() < end:
            with contextlib.suppress(subprocess.TimeoutExpired):
                return Outcome(process.wait(0.05), self.printed())
            if self.dump.exists():
                os.killpg(process.pid, signal.SIGINT)
                code = process.wait(HUNG_SECONDS)
                return Outcome(0 if code == 128 + signal.SIGINT else code, self.printed(), "window")
            if ROOM_IS_OPEN in self.printed():
                os.killpg(process.pid, signal.SIGINT)
                return Outcome(process.wait(HUNG_SECONDS), self.printed(), "room")
        return Outcome(-1, f"{self.printed()}\nIt did not end within {HUNG_SECONDS} s.")

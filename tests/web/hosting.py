"""What the tests of the browser edition share: their arguments PROGRAM PAGES PICTURES, and a host for the site."""

import functools
import http.server
import os
import subprocess
import sys
import threading
from pathlib import Path
from typing import Any

PROGRAM, PAGES, PICTURES = (Path(word).resolve() for word in sys.argv[1:4])
del sys.argv[1:4]
os.chdir(Path(__file__).resolve().parents[2])
ONE_FILE = (PAGES / "raftarium.html").as_uri()
# The host /slow/ holds the program back until this is set.
RELEASED = threading.Event()
# The paths that browsers have asked for.
ASKED: list[str] = []


def run_program(*words: str) -> str:
    return subprocess.run([PROGRAM, *words], check=True, capture_output=True, text=True).stdout


class Quiet(http.server.SimpleHTTPRequestHandler):
    """/old/ is a host that does not know the type of WebAssembly, and /half/ one that lacks the program."""

    def log_message(self, *_: Any) -> None:
        pass

    def guess_type(self, path: Any) -> str:
        return "application/octet-stream" if self.path.startswith("/old/") and self.path.endswith(".wasm") else super().guess_type(path)

    def translate_path(self, path: str) -> str:
        ASKED.append(path)
        lacking = path == "/half/raftarium.wasm"
        return super().translate_path(path if lacking else path.removeprefix("/old").removeprefix("/half").removeprefix("/slow"))

    def copyfile(self, source: Any, outputfile: Any) -> None:
        if self.path == "/slow/raftarium.wasm":
            outputfile.write(source.read(1 << 20))
            RELEASED.wait(120)
        super().copyfile(source, outputfile)


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Quiet, directory=str(PAGES / "site")))
threading.Thread(target=server.serve_forever, daemon=True).start()
SERVER = f"http://127.0.0.1:{server.server_port}"

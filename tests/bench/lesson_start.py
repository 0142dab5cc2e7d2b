#!/usr/bin/env python3
"""How soon a lesson's page shows its text and its live cluster, and what it loads: lesson_start.py [ROUNDS].

Each round starts a Chromium, lets it settle, and opens a page of one word and then lesson 1 from a server on this machine. The cache
is empty. It measures twice, since an emulated graphics card must first compile its shaders.
Build the site with `scripts/web`.
"""

import functools
import gzip
import http.server
import statistics
import sys
import tempfile
import threading
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/web"))
from browsers import Chromium, User  # noqa: E402  (the folder is known only now)

SITE = ROOT / "build/web/site"
PAGE = "/lessons/01-first-election.html"


class Host(http.server.SimpleHTTPRequestHandler):
    def do_GET(self) -> None:
        if self.path != "/word":
            return super().do_GET()
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(b"<!doctype html><p>Raft")

    def log_message(self, *_: object) -> None:
        pass


def moments(user: User, address: str, *names: str) -> list[float]:
    """Opens the page, and returns when it reached each of these marks."""
    time.sleep(2)
    user.browser.call("navigate", {"url": address})
    time.sleep(2)  # asking the page would slow it down
    return [user.wait("performance.getEntriesByName(arguments[0])[0]?.startTime", name) for name in names]


def measure(host: str, options: tuple[str, ...]) -> str:
    rounds, text = [], "first-contentful-paint"
    for _ in range(int(sys.argv[1]) if len(sys.argv) > 1 else 5):
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
            user = User(Chromium(folder, options))
            try:
                moments(user, host + "/word", text)
                rounds.append(moments(user, host + "/word", text) + moments(user, host + PAGE, text, "picture"))
                paths = [PAGE, *user.get("performance.getEntriesByType('resource').map((entry) => new URL(entry.name).pathname)")]
            finally:
                user.browser.quit()
    word, first, live = (statistics.median(found) for found in zip(*rounds))
    sent = sum(len(gzip.compress((SITE / path[1:]).read_bytes(), 6)) for path in paths)
    return f"one word {word:.0f} ms; lesson: first text {first:.0f} ms, live cluster {live:.0f} ms, {sent:,} bytes as gzip"


def main() -> None:
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Host, directory=str(SITE)))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    for name, options in (("no graphics card", ("--disable-gpu",)), ("an emulated one", ())):
        print(f"{name}: {measure(f'http://127.0.0.1:{server.server_port}', options)}", flush=True)


if __name__ == "__main__":
    main()

"""The manual's lines and the program's hint must install a package from an address: address_test.py [FOLDER...].

Each folder holds the programs npm and npx of one version; the default is the one on the PATH. The package only prints the hint.
"""

import functools
import http.server
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tarfile
import tempfile
import threading
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
NPMS = [Path(word).resolve() for word in sys.argv[1:]] or [Path(shutil.which("npm")).parent]
EXAMPLE = "https://example.org/raft/raftarium.tgz"


class Quiet(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class FromAnAddress(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        package = self.folder / "package"
        (package / "lib").mkdir(parents=True)
        shutil.copy(ROOT / "app/front_ends/node/lib/own_command.js", package / "lib")
        (package / "lib/main.js").write_text("#!/usr/bin/env node\nconsole.log(require('./own_command.js').ownCommand());\n")
        (package / "package.json").write_text(json.dumps({"name": "raftarium", "version": "1.0.0", "bin": {"raftarium": "lib/main.js"}}))
        with tarfile.open(self.folder / "raftarium.tgz", "w:gz") as archive:
            archive.add(package, "package")
        host = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Quiet, directory=self.folder)))
        threading.Thread(target=host.serve_forever, daemon=True).start()
        self.addCleanup(host.shutdown)
        self.address = f"http://127.0.0.1:{host.server_port}/raftarium.tgz"

    def manual_line(self, program):
        manual = (ROOT / "docs/downloads.md").read_text(encoding="utf-8")
        (line,) = re.findall(f"^{program} .*{re.escape(EXAMPLE)}", manual, re.MULTILINE)
        return line.replace(EXAMPLE, self.address)

    def output_of(self, npm, *lines):
        """Runs the lines for a user who has installed nothing yet, and returns what the last one prints."""
        home = Path(tempfile.mkdtemp(dir=self.folder))
        settings = {"cache": home / "cache", "prefix": home, "yes": "true", "audit": "false", "update_notifier": "false", "noproxy": "127.0.0.1"}
        environment = {**os.environ, **{f"npm_config_{name}": str(value) for name, value in settings.items()},
                       "PATH": f"{home / 'bin'}:{npm}:{os.environ['PATH']}"}
        environment.pop("npm_command", None)
        for line in lines:
            done = subprocess.run(shlex.split(line), cwd=home, env=environment, capture_output=True, text=True, timeout=120, check=False)
            self.assertEqual(done.returncode, 0, f"{line}\n{done.stderr}")
        return done.stdout.strip()

    def test_the_manual_installs_it(self):
        for npm in NPMS:
            with self.subTest(npm):
                self.assertEqual(self.output_of(npm, self.manual_line("npm"), "raftarium"), "raftarium")

    def test_the_manual_starts_it_and_the_hint_repeats_that_line(self):
        line = self.manual_line("npx")
        for npm in NPMS:
            with self.subTest(npm):
                self.assertEqual(self.output_of(npm, line), line)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

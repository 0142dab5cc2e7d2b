"""The npm package's locks on folders, with Node.js alone. Ends with 77 without it."""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

LIB = Path(__file__).resolve().parents[2] / "app/front_ends/node/lib"
# Opens and locks a folder as the program does, and closes it at the first line of its input.
LOCKER = """
const [lib, folder, use] = process.argv.slice(1);
const { files } = require(lib + '/files.js');
const file = files.openSync(folder, 'r');
console.log(require(lib + '/folder_locks.js').lock(file, use === 'writes'));
process.stdin.on('data', () => { files.closeSync(file); console.log('closed'); });
"""


class Locks(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.scratch = Path(scratch.name)
        for name in ("tmp", "db", "other"):
            (self.scratch / name).mkdir()
        (self.scratch / "link").symlink_to("db")

    def locker(self, use, succeeds, folder="db"):
        process = subprocess.Popen(["node", "-e", LOCKER, LIB, self.scratch / folder, use], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                   text=True, env=os.environ | {"TMPDIR": str(self.scratch / "tmp")})
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        self.assertEqual(process.stdout.readline(), "true\n" if succeeds else "false\n")
        return process

    def test_a_writer_keeps_all_others_out_until_it_closes_the_folder(self):
        first = self.locker("writes", True)
        self.locker("writes", False, "link")
        self.locker("reads", False)
        self.locker("writes", True, "other")
        print(file=first.stdin, flush=True)
        self.assertEqual(first.stdout.readline(), "closed\n")
        self.locker("writes", True)

    def test_readers_share_it(self):
        self.locker("reads", True)
        self.locker("reads", True)
        self.locker("writes", False)

    def test_a_stopped_run_keeps_its_lock_and_a_killed_one_loses_it(self):
        first = self.locker("writes", True)
        first.send_signal(signal.SIGSTOP)
        self.locker("writes", False)
        first.kill()
        first.wait()
        self.locker("writes", True)
        self.assertEqual((len(os.listdir(self.scratch / "tmp")), os.listdir(self.scratch / "db")), (1, []))

    def test_a_lock_from_before_a_restart_of_the_computer_does_not_count(self):
        self.locker("writes", True)
        os.utime(next((self.scratch / "tmp").iterdir()), (1, 1))
        self.locker("writes", True)


if __name__ == "__main__":
    if shutil.which("node") is None:
        print("skipped: it needs Node.js")
        sys.exit(77)
    unittest.main()

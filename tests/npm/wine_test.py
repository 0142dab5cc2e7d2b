"""The npm package with Node.js and Python for Windows, under Wine: wine_test.py PROGRAM TARBALL WINDOWS, the folder of node.exe."""

import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from installed import NATIVE, PACKAGE, ROOT, SCRATCH

WINDOWS = Path(sys.argv.pop(1)).resolve()
DRIVE = SCRATCH / "wine/drive_c"
HERE = DRIVE / "My Raft"
os.environ |= {"WINEPREFIX": str(DRIVE.parent), "WINEDEBUG": "-all", "WINEDLLOVERRIDES": "mscoree,mshtml=", "LANG": "C.UTF-8",
               "WINEPATH": "Z:" + str(WINDOWS).replace("/", "\\")}
del os.environ["XDG_STATE_HOME"]


def setUpModule():
    subprocess.run(["wine", "winecfg", "-v", "win10"], check=True, capture_output=True)
    unittest.addModuleCleanup(subprocess.run, ["wineserver", "-k"], check=False)
    shutil.copytree(PACKAGE, DRIVE / "Program Files/raftarium")
    shutil.copytree(ROOT / "assets", HERE / "assets")
    shutil.copytree(ROOT / "lessons", HERE / "lessons")


def windows(*words):
    """Node.js under Wine can use files as its streams, but no pipes of Linux."""
    with open(SCRATCH / "output", "w+", encoding="utf-8") as output, open(ROOT / "LICENSE", encoding="utf-8") as unused:
        done = subprocess.run(["wine", WINDOWS / "node.exe", r"C:\Program Files\raftarium\lib\raftarium.js", *words], cwd=HERE, stdin=unused,
                              stdout=output, stderr=output, timeout=900, check=False)
        output.seek(0)
        return done.returncode, output.read()


def native(*words):
    done = subprocess.run([NATIVE, *words], cwd=HERE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return done.returncode, done.stdout


class UnderWine(unittest.TestCase):
    def test_paths_with_drives_backslashes_and_blanks(self):
        expected = native("run", "assets/demo.scenario", "--state")
        for path in (r".\assets\demo.scenario", r"C:\My Raft\assets\demo.scenario", r"..\My Raft\assets/demo.scenario"):
            self.assertEqual(windows("run", path, "--state", r"--record=C:\My Raft\a run.raftrec"), expected)
        self.assertEqual(native("replay", "a run.raftrec", "--verify"), windows("replay", "a run.raftrec", "--verify"))
        self.assertEqual(windows("run", r"assets\demo.scenario", "--disk=files", r"C:\My Raft\disks")[0], 0)
        self.assertEqual(native("disk", "check", "disks/n1.sqlite")[0], 0)

    def test_paths_on_a_network_share(self):
        (DRIVE.parent / "dosdevices/unc/server").mkdir(parents=True)
        (DRIVE.parent / "dosdevices/unc/server/share").symlink_to(HERE)
        self.assertEqual(windows("run", r"\\server\share\assets\demo.scenario", "--disk=files", r"\\server\share\new\disks")[0], 0)
        self.assertEqual(native("disk", "check", "new/disks/n1.sqlite")[0], 0)
        self.assertEqual(windows("lesson", "check", "//server/share/lessons/lecture.playlist")[0], 0)

    def test_lessons_and_the_files_that_they_name(self):
        self.assertEqual(windows("lesson", "list"), native("lesson", "list"))
        self.assertEqual(windows("lesson", "check", r".\lessons\lecture.playlist")[0], 0)
        self.assertEqual(windows("example", "skeleton.py"), (0, "wrote skeleton.py\n"))

    def test_python3_is_found_as_python_and_gives_the_same_digests(self):
        self.assertFalse((WINDOWS / "python3.exe").exists())
        code, digests = native("run", "assets/demo.scenario", "--json", "--core", "python3 assets/cores/raft.py")
        for core in (r'python3 "C:\My Raft\assets\cores\raft.py"', r"python C:\My Raft\assets\cores\raft.py"):
            # The advice repeats the core's command, in the quotes of cmd.exe.
            expected = digests.replace("'python3 assets/cores/raft.py'", '"' + core.replace('"', '""') + '"')
            self.assertEqual(windows("run", r"assets\demo.scenario", "--json", "--core", core), (code, expected))
        code, output = windows("core", "check", r"python3 .\assets\cores\raft.py")
        self.assertEqual((code, output.splitlines()[-1]), (0, "40 of 40 behaviours hold"))


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""scripts/test reuses what scripts/run has compiled, and a warning is still an error there."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


class SharedObjects(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def commands(self, preset):
        built = self.folder / preset
        subprocess.run(["cmake", "-S", ROOT, "--preset", preset, "-B", built], capture_output=True, check=True)
        entries = json.loads((built / "compile_commands.json").read_text())
        return {entry["command"].replace(str(built), "BUILD").replace(" -Werror", "") for entry in entries}

    def test_both_presets_compile_the_program_alike(self):
        release = self.commands("release")
        self.assertTrue(any("window_features_watch" in command for command in release))
        self.assertEqual(release - self.commands("dev"), set())

    def compile(self, *options):
        return subprocess.run([ROOT / "cmake/compile", "c++", "-Wall", *options, "-o", "a.o", "-c", "a.cc"], cwd=self.folder,
                              env={**os.environ, "CCACHE_DIR": str(self.folder / "cache")}, capture_output=True, text=True)

    def test_a_cached_warning_is_an_error(self):
        (self.folder / "a.cc").write_text("void f() { int unused; }\n")
        self.assertEqual(self.compile().returncode, 0)
        strict = self.compile("-Werror")
        self.assertNotEqual(strict.returncode, 0)
        self.assertIn("unused", strict.stderr)
        (self.folder / "a.cc").write_text("void f() {}\n")
        self.assertEqual(self.compile("-Werror").returncode, 0)


if __name__ == "__main__":
    if not shutil.which("ccache"):
        print("This needs ccache.")
        sys.exit(77)
    unittest.main()

"""Builds assets/library outside the checkout, in both ways of docs/library.md: outside_test.py BUILD_FOLDER."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILT = Path(sys.argv.pop(1)).resolve()
# The libraries must do without these, although this machine has them.
WITHOUT = [f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON" for name in ("PkgConfig", "Protobuf", "glfw3", "Python3", "nlohmann_json", "GTest")]


class Outside(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.example = shutil.copytree(ROOT / "assets/library", self.folder / "example")

    def run_it(self, *words):
        # With paths that count from this folder, ccache finds what the last run of this test compiled.
        cached = {"CMAKE_CXX_COMPILER_LAUNCHER": "ccache", "CCACHE_BASEDIR": str(self.folder)} if shutil.which("ccache") else {}
        done = subprocess.run(words, cwd=self.folder, env={**os.environ, **cached}, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout[-3000:] + done.stderr[-3000:])
        return done.stdout

    def configure(self, source, built, *options):
        self.run_it("cmake", "-G", "Ninja", "-S", source, "-B", built, "-DCMAKE_UNITY_BUILD=ON", *WITHOUT, *options)

    def check_example(self, *options):
        self.configure(self.example, "built", *options)
        self.run_it("cmake", "--build", "built")
        (self.folder / "nodes").mkdir()
        for runs in ("I", "II"):
            self.assertEqual(self.run_it("built/three_nodes", "nodes"), "".join(f"n{n}: runs = {runs}\n" for n in (1, 2, 3)))
        link = self.run_it("ninja", "-C", "built", "-t", "commands", "three_nodes").splitlines()[-1]
        self.assertEqual(set(re.findall(r"(?:\blib| -l)(\w+)(?:\.a|\.so|\.dylib|\.tbd| )", link)),
                         {"raftarium_raft", "raftarium_kv", "raftarium_storage", "sqlite3", "z"})

    def test_find_package(self):
        self.run_it("cmake", "--install", BUILT, "--component", "library", "--prefix", "first")
        prefix = (self.folder / "first").rename(self.folder / "moved")
        headers = sorted(path.relative_to(prefix / "include/raftarium") for path in prefix.rglob("*.h"))
        with (self.example / "three_nodes.cc").open("a") as source:
            source.writelines(f'#include "{header}"\n' for header in headers)
        self.check_example(f"-DCMAKE_PREFIX_PATH={prefix}")

    def test_fetch_content(self):
        """The repository gets the files of the working tree, and none of the program."""
        repository = self.folder / "repository"
        for name in ("cmake", "raft", "kv", "storage"):
            shutil.copytree(ROOT / name, repository / name)
        shutil.copy(ROOT / "CMakeLists.txt", repository)
        for command in (["init", "--initial-branch=main"], ["add", "."], ["commit", "--no-gpg-sign", "--message=all"]):
            self.run_it("git", "-C", repository, "-c", "user.name=Test", "-c", "user.email=test@example.org", *command)
        with (self.example / "CMakeLists.txt").open("a") as project:
            project.write("add_library(raft INTERFACE)\n")  # a name that a user may well have
        self.check_example(f"-DRAFTARIUM_GIT={repository.as_uri()}")
        self.configure(repository, "alone", "-DRAFTARIUM_APP=OFF")
        self.assertIn("RaftariumTargets.cmake", (self.folder / "alone/cmake_install.cmake").read_text())


if __name__ == "__main__":
    unittest.main()

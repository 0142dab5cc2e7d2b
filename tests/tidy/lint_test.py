#!/usr/bin/env python3
"""scripts/lint finds a mistake in a new line, leaves old and moved ones alone, and is never silent for want of work."""

import contextlib
import io
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

PROJECT = Path(__file__).resolve().parent.parent.parent
sys.path.insert(0, str(PROJECT / "scripts" / "ci/linters"))

import cxx  # noqa: E402
import lint  # noqa: E402
import scripts  # noqa: E402
from finding import CannotLint  # noqa: E402
from new_lines import NoBase, new_lines  # noqa: E402


class Tree(unittest.TestCase):
    """A project of its own, with a release and what came after."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name).resolve()
        self.git("init", "--quiet")

    def git(self, *arguments):
        identity = ["-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgSign=false"]
        return subprocess.run(["git", "-C", str(self.root), *identity, *arguments], check=True, capture_output=True,
                              text=True).stdout.strip()

    def write(self, files):
        for path, text in files.items():
            (self.root / path).parent.mkdir(parents=True, exist_ok=True)
            (self.root / path).write_text(text, encoding="utf-8")

    def commit(self, files):
        self.write(files)
        self.git("add", ".")
        self.git("commit", "--quiet", "--message", "A step")
        return self.git("rev-parse", "HEAD")


class NewLines(Tree):
    def test_only_what_was_added(self):
        base = self.commit({"raft/a.cc": "first line of the file\nsecond line of the file\n"})
        self.commit({"raft/a.cc": "first line of the file\na line between\nsecond line of the file\n"})
        self.assertEqual(new_lines(self.root, base), {"raft/a.cc": {2}})
        self.write({"raft/a.cc": "first line of the file\n++ another one\nsecond line of the file\n", "raft/b.cc": "one\n"})
        self.assertEqual(new_lines(self.root, base)["raft/a.cc"], {2})
        self.assertIn(1, new_lines(self.root, base)["raft/b.cc"])

    def test_moved_lines_are_old_and_short_ones_by_chance_are_new(self):
        base = self.commit({"raft/a.cc": "int some_function(int argument) {\n  return argument;\n}\n"})
        self.git("rm", "--quiet", "raft/a.cc")
        self.commit({"kv/b.cc": "a line of its own\n\n  int some_function(int argument) {\n    return argument;\n  }\n",
                     "kv/c.cc": "another line of its own\n  return argument;\n"})
        self.assertEqual(new_lines(self.root, base), {"kv/b.cc": {1}, "kv/c.cc": {1, 2}})

    def test_without_the_release(self):
        self.commit({"raft/a.cc": "one\n"})
        with self.assertRaises(NoBase):
            new_lines(self.root, "35ada65f8b07787222335cf99fe5d0f275aec064")


class Linters(Tree):
    def lint(self, base):
        """The places of what is found since `base`."""
        return self.lint_lines(new_lines(self.root, base))

    def lint_lines(self, lines):
        compile_commands = self.root / "compile_commands.json"
        compile_commands.write_text(json.dumps([{"command": f"clang++ -I{self.root}"}]), encoding="utf-8")
        shutil.copy(PROJECT / ".clang-tidy", self.root)
        linters = {"C++": lambda root, files: cxx.lint(root, files, compile_commands),
                   "Python": scripts.lint_python, "JavaScript": scripts.lint_javascript}
        with contextlib.redirect_stderr(io.StringIO()):
            found = lint.lint(self.root, linters, lines)
        return {(finding.path, finding.line) for finding in found}

    def check(self, tool, suffix, function):
        """A mistake in line 2 of `function(name)` is found where it is new, and nowhere else."""
        if not shutil.which(tool):
            self.skipTest(f"{tool} is not installed")
        base = self.commit({f"app/old{suffix}": function("old"), f"app/from{suffix}": function("moved")})
        self.assertEqual(self.lint(base), set())
        self.git("mv", f"app/from{suffix}", f"app/to{suffix}")
        # Both call something by the same name, which must hide neither of them.
        self.commit({f"app/new{suffix}": function("added"), f"app/other{suffix}": function("added"),
                     f"app/old{suffix}": function("old") + "\n\n" + function("behind_it")})
        length = function("old").count("\n")
        self.assertEqual(self.lint(base),
                         {(f"app/new{suffix}", 2), (f"app/other{suffix}", 2), (f"app/old{suffix}", length + 4)})

    def test_cxx(self):
        # The semicolon ends the condition, so that the block always runs.
        self.check("clang-tidy-22", ".cc", lambda name: f"int {name}(int number_of_nodes) {{\n"
                                                     f"  if (number_of_nodes == sizeof(\"{name}\"));\n"
                                                     "  {\n    return 2;\n  }\n}\n")

    def test_python(self):
        self.check("flake8", ".py", lambda name: f"def {name}(number: int) -> str:\n"
                                                 f"    return f\"{name}\" if number is 1000 else \"\"\n")

    def test_types(self):
        self.check("mypy", ".py", lambda name: f"def {name}(number: int) -> str:\n    return number + len(\"{name}\")\n")

    def test_javascript(self):
        self.check("eslint", ".js", lambda name: f"document.{name} = (number) => {{\n"
                                                 f"  return number === '{name}' || nowhere_defined;\n}};\n")

    def test_a_file_that_cannot_be_read_is_no_success(self):
        for tool, path, text in (("clang-tidy-22", "a.cc", "int a = ;\n"), ("flake8", "a.py", "a = \n"), ("eslint", "a.js", "a = ;\n")):
            with self.subTest(tool):
                if not shutil.which(tool):
                    self.skipTest(f"{tool} is not installed")
                base = self.commit({"old.cc": "int old;\n"})
                self.commit({path: text})
                with self.assertRaises(CannotLint):
                    self.lint(base)
                self.git("rm", "--quiet", path)

    def test_a_missing_linter_is_no_success(self):
        base = self.commit({"old.cc": "int old;\n"})
        lines = {**new_lines(self.root, base), "old.cc": {1}}
        with mock.patch.dict(os.environ, {"PATH": "/nowhere"}), self.assertRaises(CannotLint):
            self.lint_lines(lines)


if __name__ == "__main__":
    unittest.main()

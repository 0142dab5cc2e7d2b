"""A wrong page fails: reader_test.py BUILD_FOLDER, or the folder in which the program is installed."""

import re
import sys
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from unittest import mock

from page import ROOT, Command, pages_for_users
from reader import FAILED, FORM, NIGHT, NOT_RUN, PASSED, SKIPPED, new_reader

FOLDER = Path(sys.argv.pop(1))


def block(text, *marks, language="sh"):
    return "".join(f"<!-- test: {mark} -->\n" for mark in marks) + f"\n```{language}\n{text}\n```\n\n"


class ReaderTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.reader = cls.enterClassContext(new_reader(FOLDER, FOLDER if (FOLDER / "share/raftarium").exists() else None))

    def check(self, page, *verdicts, night=False):
        results = list(replace(self.reader, night=night).follow("a.md", page))
        self.assertEqual([verdict for verdict, _ in results], list(verdicts), results)
        return results[-1][1]

    def test_the_guide_fails_if_diff_gets_the_recording_without_the_branch(self):
        guide = (ROOT / "docs/guide.md").read_text(encoding="utf-8")
        wrong = f"raftarium diff {re.search(r'--onto ([^ ]+)', guide)[1]} main branch-1"
        page, count = re.subn(r"raftarium diff \S+ main branch-1", wrong, guide)
        self.assertEqual(count, 1)
        report = next(report for verdict, report in self.reader.follow("guide.md", page) if verdict == FAILED)
        self.assertRegex(report, re.escape(wrong) + r".*exits with.*\n.*branch-1")

    def test_a_page_starts_with_nothing_and_runs_in_order(self):
        copy, run = "Type `raftarium example\ndemo.scenario`.\n\n", block("raftarium run demo.scenario --json")
        self.check(copy + run + block("touch ~/left"), PASSED, PASSED, PASSED)
        self.check(block('test -z "$(ls -A ~)$(ls -A)"') + run + copy, PASSED, FAILED, PASSED)

    def test_it_is_one_shell(self):
        self.check(block("mkdir a && cd a\nexport X=1\ncat > b <<END\n$X\nEND\ncat ../a/b |\n grep \\\n 1"), *[PASSED] * 4)
        self.check(block("false | cat\nfor x in false true; do $x; done"), FAILED, FAILED)
        self.check("1. Type:\n   ```sh\n   false\n   ```\n2. Type `echo 1`.\n", FAILED, PASSED)

    def test_the_exit_code_is_exact(self):
        self.check(block("exit 4\nexit 5\nexit 0\ntrue", "`exit` exits with 4"), PASSED, FAILED, FAILED, PASSED)

    def test_the_output_is_compared(self):
        for shown, verdict in (("10\n11", PASSED), ("10\n…\n13", PASSED), ("10\n12", FAILED), ("13\n…\n10", FAILED), ("1", FAILED)):
            self.check(block("$ seq 10 13\n" + shown, language="console"), verdict)
            self.check(block("seq 10 13") + block(shown, "output", language="text"), verdict)

    def test_a_file_is_saved_only_if_the_reader_is_told(self):
        page = block("tick 1", "save as a.scenario", language="scenario") + block("raftarium run a.scenario")
        self.check("Save this as `a.scenario`:\n\n" + page, PASSED)
        self.assertIn("tell the reader", self.check(page, FAILED))

    def test_windows_and_rooms_start(self):
        self.assertIn("window]", self.check(block("raftarium"), PASSED))
        self.assertIn("room]", self.check(block("raftarium room --listen 127.0.0.1:0"), PASSED))
        self.check(block("raftarium missing.raftrec\nraftarium room missing --listen 127.0.0.1:0"), FAILED, FAILED)

    def test_what_does_not_run_is_counted_and_its_options_are_checked(self):
        commands = "raftarium fuzz --seeds 1..2\nraftarium fuzz --at 1\nraftarium fizz\nraftarium lab test -seeds 1\n~/lab test -sedes 1"
        for mark, verdict in (("not run: a reason", NOT_RUN), ("slow", NIGHT), ("needs go", NIGHT)):
            self.check(block(commands, mark), verdict, FAILED, FAILED, verdict, FAILED)
        self.check("`raftarium view --check`, `raftarium run FILE --lines`, `raftarium run FILE --line`\n", FORM, FORM, FAILED)
        self.check("<!-- test: run -->\n\n`raftarium recover`\n", PASSED)

    def test_the_night_runs_the_rest_and_fails_if_it_lacks_something(self):
        self.check(block("false", "slow") + block("true", "needs no-such-program") + block("ls raft1", "needs lab"),
                   FAILED, FAILED, PASSED, night=True)

    def test_other_hosts_and_the_system_need_a_mark(self):
        for text in ("sudo true", "true && rsync a b", "scripts/run", "raftarium --room 'https://example.org/desk'"):
            self.assertEqual(self.reader.without_running(Command(1, text))[0], FAILED)

    def test_a_room_on_all_addresses_is_skipped_without_a_network_of_its_own(self):
        with mock.patch("reader.has_own_network", return_value=False):
            self.assertEqual(self.reader.without_running(Command(1, "raftarium room --listen 0.0.0.0:8080"))[0], SKIPPED)
            self.assertIsNone(self.reader.without_running(Command(1, "raftarium room --listen 127.0.0.1:0")))

    def test_wrong_marks_and_hidden_commands_fail(self):
        for page in (block("true", "not run"), block("true", "`gone` slow"), block("1", "output", language="text"), "<!-- test: slow -->\n",
                     "Text <!-- test: slow -->\n", block("raftarium --help", language="bash"), block("echo 'open"),
                     "<!-- test: slow -->\n`echo 1`\n"):
            self.check(page, FAILED)

    def test_a_new_page_joins(self):
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "docs").mkdir()
        (root / "docs/README.md").write_text("## Start\n[A](a.md)\n## Internals\n[B](b.md)\n## New\n[C](new/c.md#d)\n")
        self.assertEqual([page.removeprefix("docs/") for page in pages_for_users(root)[2:]], ["a.md", "new/c.md"])


if __name__ == "__main__":
    unittest.main()

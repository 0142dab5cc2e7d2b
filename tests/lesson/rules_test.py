#!/usr/bin/env python3
"""What a program can check of the rules that the built-in lessons state. Arguments: the program, and the root of the source tree."""
import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM, ROOT = sys.argv[1], Path(sys.argv[2])
LANGUAGES = ("", "zh")

# Every front end puts "Right." or "Not quite." before a comment. These openings repeat or contradict that.
VERDICT = re.compile(r"(?:Yes|No|No need|Not yet|Not quite|Right|True|Almost|Close)[,.:!]"
                     r"|(?:It|They|n\d) (?:is|are|do|does|did|can|could|would)[,.]"
                     r"|(?:对|不对|是|是的|不|不会|不用|不必|可以|也可以|差一点)[，。：]")


def file_of(folder, number, language):
    (path,) = (ROOT / folder / language).glob(f"{number:02}-*.md")
    return path


def text_of(folder, number, language):
    return file_of(folder, number, language).read_text(encoding="utf-8")


def steps(text):
    return re.split(r"(?m)^## ", text)


def run(*arguments):
    return subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, encoding="utf-8", timeout=120, check=False)


def check_changed(number, line, before):
    """Checks the English lesson with one more line of commands, which comes before the command `before`."""
    text = text_of("lessons", number, "")
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "changed.md"
        path.write_text(text.replace(f"\n{before}\n", f"\n{line}\n{before}\n", 1), encoding="utf-8")
        return run("lesson", "check", path)


class Rules(unittest.TestCase):
    def test_no_comment_starts_with_a_verdict(self):
        comments = [(path.relative_to(ROOT).as_posix(), comment) for path in ROOT.glob("lessons/**/[0-9]*.md")
                    for comment in re.findall(r"(?m)^- \[[ x]\] .*? \| (.*)$", path.read_text(encoding="utf-8"))]
        self.assertGreater(len(comments), 500)
        self.assertEqual([each for each in comments if VERDICT.match(each[1])], [])

    def test_the_lessons_name_each_rule_that_the_manual_lists_as_etcds(self):
        page = (ROOT / "docs/raft.md").read_text(encoding="utf-8")
        rows = [row.split("|") for row in page.split("## Where we differ from the paper")[1].split("\n## ")[0].splitlines()]
        places = [(folder, int(number)) for row in rows if len(row) == 6 and "etcd" in row[2]
                  for folder, cell in (("lessons", row[3]), ("assets/puzzles", row[4])) for number in re.findall(r"\d+", cell)]
        self.assertGreater(len(places), 15)
        for folder, number in places:
            for language in LANGUAGES:
                with self.subTest(folder=folder, number=number, language=language):
                    self.assertTrue("etcd" in text_of(folder, number, language))

    def test_both_languages_name_the_same_sources_in_each_step(self):
        def sources(text):
            return [set(re.findall(r"etcd|§\d+(?:\.\d+)*|\b2015\b|Test\w+\d[A-C]+", step)) for step in steps(text)]

        for english in [*ROOT.glob("lessons/[0-9]*.md"), *ROOT.glob("assets/puzzles/[0-9]*.md")]:
            with self.subTest(english.name):
                chinese = english.parent / "zh" / english.name
                self.assertEqual(sources(english.read_text(encoding="utf-8")), sources(chinese.read_text(encoding="utf-8")))

    def test_the_rule_for_an_arriving_snapshot_has_three_cases_in_order(self):
        # tests/scenarios/snapshot_cases.scenario plays them.
        cases = (r"commit|提交索引", r"last entry|最后一个条目", r"Otherwise|其余")
        for number in (16, 41):
            for language in LANGUAGES:
                with self.subTest(number=number, language=language):
                    items = re.findall(r"(?m)^\d\. \*\*(.*?)\*\*", text_of("lessons", number, language))
                    self.assertEqual(len(items), len(cases))
                    for item, case in zip(items, cases):
                        self.assertRegex(item, case)

    def test_the_trap_of_lesson_25_is_asked_about_as_etcds(self):
        for language in LANGUAGES:
            (step,) = [step for step in steps(text_of("lessons", 25, language)) if "| holds: leader n3\n" in step]
            prose, question = step.split("```predict")
            self.assertIn("etcd", prose)
            self.assertRegex(question, r"Q: .*etcd")
            self.assertRegex(question, r"(paper|论文).* \| holds: leader n3\n")

    def test_lessons_43_and_46_explain_an_answer_only_after_its_question(self):
        cases = ((43, "holds: in-flight timeout-now", r"[Nn]ot ready|missing|vote|catch up|准备好|缺|投|选票|追上"),
                 (46, "holds: value n3 x = aa", r"RaftApplyState|data is on disk|the data\b|数据都在磁盘|数据和"))
        for number, option, answer in cases:
            for language in LANGUAGES:
                with self.subTest(number=number, language=language):
                    text = text_of("lessons", number, language)
                    asked = text.rindex("```predict", 0, text.index(option))
                    self.assertNotRegex(text[:asked], answer)
                    self.assertRegex(text[asked:], answer)

    def test_lesson_0_needs_the_voting_rule_for_a_new_leaders_writes(self):
        for language, claim in zip(LANGUAGES, (r"No node votes for one that is behind it, so no .done. write is lost", r"不会投票给比自己落后.*所以.已完成.的写入不会丢")):
            self.assertRegex(text_of("lessons", 0, language), claim)

    def test_no_slide_concludes_from_a_majority_alone_that_an_entry_survives(self):
        # In figure 8, a majority has x, and a candidate without x wins.
        claims = [line for path in ROOT.glob("lessons/[0-9]*.md")
                  for _, wall in re.findall(r"(?ms)^(`{3,4})raft wall\n(.*?)^\1$", path.read_text(encoding="utf-8"))
                  for line in wall.splitlines() if "majorit" in line and re.search(r"(candidate|log) without|has survived", line)]
        self.assertGreater(len(claims), 1)
        self.assertEqual([line for line in claims if "in its own term" not in line], [])

    def test_the_slides_of_lesson_30_quote_what_the_program_prints(self):
        printed = run("view", "--check", ROOT / "assets/own-raft.jsonl").stdout.splitlines()
        for language in LANGUAGES:
            quotes = re.findall(r"(?ms)^\$ raftarium view --check own-raft.jsonl\n(.*?)^```", text_of("lessons", 30, language))
            self.assertEqual(len(quotes), 2)
            for line in "".join(quotes).replace("\n  ", " ").splitlines():
                self.assertIn(line, [*printed, "..."])

    def test_the_trace_on_the_slides_of_lesson_30_is_clean_until_n2_votes_twice(self):
        first, _, last = re.findall(r"(?ms)^```json[^\n]*\n(.*?)^```", text_of("lessons", 30, ""))
        lines = [json.loads(line) for line in re.findall(r"(?s)\{.*?\}", first + last)]
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "slides.jsonl"
            for change, exit_code in (({}, 0), ({"granted": True}, 4)):
                lines[-1].update(change)
                path.write_text("".join(json.dumps(line) + "\n" for line in lines), encoding="utf-8")
                done = run("view", "--check", path)
                self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)

    def test_oversized_code_on_a_slide_is_only_a_note(self):
        done = check_changed(12, "x" * 61, before="func accept(m AppendEntries) {")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("61 characters wide", done.stdout + done.stderr)

    def test_by_figure_2_the_leader_of_lesson_17_steps_down_at_the_first_reply(self):
        lines = "set answer-old-terms {}\nheal\nuntil role n1 = follower and term n1 = 5 within 3"
        commands = "\n".join(re.findall(r"(?ms)^```raft(?: do)?\n(.*?)^```", text_of("lessons", 17, ""))).split("\nheal\n")[0]
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "rejoin.scenario"
            for switch, exit_code in (("on", 0), ("off", 7)):
                path.write_text(f"{commands}\n{lines.format(switch)}\n", encoding="utf-8")
                self.assertEqual(run("run", path).returncode, exit_code, switch)

    def test_the_first_answer_of_lesson_32_depends_on_the_rule_of_figure_8(self):
        right_option = text_of("lessons", 32, "").split("\n- [x]")[0].count("\n") + 3  # its line, after the added one
        done = check_changed(32, "mistake commit-old-term-by-count on", before="crash n1")
        self.assertEqual(done.returncode, 7, done.stdout)
        self.assertRegex(done.stdout + done.stderr, rf"changed\.md:{right_option}\b")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

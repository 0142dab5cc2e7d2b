#!/usr/bin/env python3
"""Files that were written for model 7, and runs that meet its known faults."""
import os
import sys
import unittest
import zipfile

from cli_case import SCENARIOS, CliCase

# Under model 7, the followers keep their long timeout, so nobody leads at the end. Under model 8, one does.
SHORTER_TIMEOUT = """nodes 3
set election-tick 200
network perfect
campaign n1
until converged
set election-tick 10
tick 50
crash n1
tick 100
"""
OLD_SCENARIO = SHORTER_TIMEOUT + "expect no leader\n"

# Under model 7, a restarted single voter reads before it has committed an entry of its term.
STALE_READ = """nodes 1
set sync-latency 3
put x 1
until result r1 = ok
crash n1
restart n1
until leader n1
get x via n1
until not result r2 = pending
"""

HEAD = "---\ntitle: T\ngoal: G\nminutes: 1\n---\n"
QUESTION = """```predict
Q: Who leads at the end?
- [x] Nobody | They wait. | holds: no leader
- [ ] A follower | They wait. | holds: leader any
```
"""
# n1 has committed a change, and n2 does not know that. Under model 8, n1's vote request brings the news.
PUZZLE = HEAD + """```task
Do it.
```
```puzzle
{rules}nodes 3
elections 1
goal term n2 = 2 and commit n2 = {commit}
fewest {fewest}
```
```before
campaign n1
deliver vote n1->n2
deliver vote-reply n2->n1
deliver append n1->n2
deliver append-reply n2->n1
deliver append n1->n2
deliver append-reply n2->n1
change -n3
deliver append n1->n2
deliver append-reply n2->n1
put x 1 via n1
crash n1
campaign n1
```
```solution
{solution}
```
"""
NO_LEADER = "```raft\ntick 99\nexpect no leader\n```\n"
STALE_LESSON = os.path.join(os.path.dirname(SCENARIOS), "lesson", "stale-read-as-right.md")
KNOWN_FAULTS = "have known faults"


def lesson(claims, header=""):
    return f"{HEAD}## One\n```raft\n{header}{SHORTER_TIMEOUT.replace('tick 100', 'tick 1')}```\n## Two\n{claims}"


def puzzle(rules="", commit=1, solution="deliver vote n1->n2"):
    return PUZZLE.format(rules=rules, commit=commit, solution=solution, fewest=solution.count("\n") + 1)


class KnownFaults(CliCase):
    def test_each_report_says_how_to_play_the_new_rules(self):
        for model in (5, 6, 7):
            with self.subTest(model):
                file, recording = self.write("a.scenario", f"rules {model}\n{STALE_READ}"), self.path("a.raftrec")
                remark = f"The rules of model {model} {KNOWN_FAULTS}"
                for arguments in (["run", file, "--record", recording], ["run", file, "--seeds", "1..2"], ["why", file, "failed"]):
                    err = self.run_cli(*arguments).err
                    self.assertEqual(err.count(remark), 1, err)
                    self.assertIn("To play the new rules, change the line “rules” to “rules 9”.", err)
                replayed = self.run_cli("replay", recording, "--scenario", self.path("b.scenario"))
                self.assertEqual(replayed.exit, 5)
                self.assertIn(remark, replayed.err)
                self.assertIn("replay FILE --scenario OUT", replayed.err)
                with open(self.path("b.scenario"), encoding="utf-8") as written:
                    renewed = written.read().replace(f"rules {model}", "rules 9")
                self.assertEqual(self.run_cli("run", self.write("c.scenario", renewed)).exit, 0)

    def test_no_remark_if_something_else_explains_the_violation(self):
        local_read = ("nodes 3\ncampaign n1\nuntil converged\npartition {n3}\nput x 1 via n1\nuntil result r1 = ok\n"
                      "get x via n3 read=local\ntick 5\n")
        for name, text in {"a mistake": "rules 7\n" + STALE_READ.replace("put x", "mistake vote-twice on\nput x"),
                           "a lost disk": "rules 7\n" + STALE_READ.replace("crash n1", "crash n1 lose=disk"),
                           "a local read": "rules 7\n" + local_read,
                           "the newest model": "set conf-change-validation off\nnodes 3\ncampaign n1\nuntil converged\n"
                                               "change -n2\nchange -n3\ntick 5\n"}.items():
            with self.subTest(name):
                result = self.run_cli("run", self.write("a.scenario", text))
                self.assertIn(result.exit, (4, 5), result.err)
                self.assertNotIn(KNOWN_FAULTS, result.err)

    def test_why_has_the_remark_too(self):
        self.assertIn(KNOWN_FAULTS, self.run_cli("why", self.write("a.scenario", "rules 7\n" + STALE_READ), "violated").err)

    def test_a_later_mistake_explains_nothing(self):
        result = self.run_cli("run", self.write("a.scenario", f"rules 7\n{STALE_READ}mistake vote-twice on\n"))
        self.assertIn(KNOWN_FAULTS, result.err)

    def test_a_failed_expectation_is_no_violation(self):
        result = self.run_cli("run", self.write("a.scenario", "rules 7\nexpect leader any\n"))
        self.assertEqual(result.exit, 7)
        self.assertNotIn(KNOWN_FAULTS, result.err)


class Scenarios(CliCase):
    def test_it_is_played_only_under_the_rules_that_it_names(self):
        result = self.run_cli("run", self.write("a.scenario", OLD_SCENARIO))
        self.assertEqual(result.exit, 7)
        self.assertNotIn("rules 7", result.err)
        self.assertEqual(self.run_cli("run", self.write("b.scenario", "rules 7\n" + OLD_SCENARIO)).exit, 0)


class Lessons(CliCase):
    def checked(self, text, name="a.md"):
        return self.run_cli("lesson", "check", self.write(name, text))

    def assert_needs_rules_7(self, text, what):
        result = self.checked(text)
        self.assertEqual(result.exit, 7, result.err)
        self.assertIn(f"{what} for an earlier version needs the line `rules N`. This one is true with `rules 7`", result.err)
        return result

    def test_a_stale_read_is_no_right_answer(self):
        with open(STALE_LESSON, encoding="utf-8") as file:
            result = self.assert_needs_rules_7(file.read(), "a lesson")
        self.assertIn("FALSE", result.out)
        self.assertIn("the option 'Nothing' is marked right", result.err)
        exported = self.run_cli("export", self.path("a.md"), "--html", self.path("a.html"))
        self.assertEqual(exported.exit, 7)
        self.assertIn("`rules N`", exported.err)

    def test_a_lesson_for_older_rules_fails_until_it_names_them(self):
        for claims in (NO_LEADER, QUESTION + "```raft\ntick 99\n```\n",
                       "```raft do\ntick 99\n```\n```goal\nup n2 and term n2 = 1 and term n3 = 1 and no leader\n```\n"):
            with self.subTest(claims):
                self.assertIn("a.md:7: a lesson for", self.assert_needs_rules_7(lesson(claims), "a lesson").err)
                named = self.checked(lesson(claims, "rules 7\n"))
                self.assertEqual(named.exit, 0)
                self.assertNotIn("`rules N`", named.err)

    def test_a_lesson_that_no_rules_make_true_gets_no_note(self):
        false = self.checked(lesson("```raft\ntick 99\nexpect no leader\nexpect up n1\n```\n"))
        self.assertEqual(false.exit, 7)
        self.assertNotIn("`rules N`", false.err)

    def test_a_slider_and_an_opening_have_their_own_rules(self):
        slider = ("```slider\nAfter {wait} ticks, {none} runs have no leader.\n\nvalue wait 90 100\nruns 2\ncount none no leader\n"
                  "expect none at 100 = 2\n" + SHORTER_TIMEOUT.replace("tick 100", "tick {wait}") + "```\n")
        for block, what in ((slider, "a lesson"), (f"```raft opening\nTry it.\n\n{OLD_SCENARIO}```\n", "an opening")):
            self.assert_needs_rules_7(lesson(block), what)
            self.assertEqual(self.checked(lesson(block.replace("nodes 3", "rules 7\nnodes 3"))).exit, 0)

    def test_a_student_is_told_of_old_rules(self):
        for text, is_old in ((lesson(NO_LEADER, "rules 7\n"), True), (puzzle("rules 7\n"), True), (lesson(""), False), (puzzle(commit=2), False)):
            file = self.write("a.md", text)
            if "```puzzle" not in text:
                self.assertEqual(self.run_cli("export", file, "--slides", self.path("a.pptx")).exit, 0)
                with zipfile.ZipFile(self.path("a.pptx")) as deck:
                    self.assertEqual(b"old rules of model 7" in deck.read("ppt/slides/slide1.xml"), is_old)
            self.assertEqual("old rules of model 7" in self.run_cli("lesson", "play", file, "--text").out, is_old)

    def test_the_check_of_a_lecture_notes_a_scenario_that_stops_early(self):
        for header in ("", "rules 7\n"):
            self.write("b.scenario", header + OLD_SCENARIO)
            result = self.checked("title: T\n1 b.scenario\n", "c.playlist")
            self.assertEqual((result.exit, "needs the line `rules N`" in result.err), (0, not header), result.err)

    def test_a_puzzle_for_older_rules_fails_until_it_names_them(self):
        self.assertIn("the solution does not reach the goal", self.assert_needs_rules_7(puzzle(), "a puzzle").err)
        named = self.checked(puzzle("rules 7\n"))
        self.assertEqual((named.exit, named.err), (0, ""))
        wrong = self.checked(puzzle("rules 4\n"))
        self.assertEqual(wrong.exit, 1)
        self.assertRegex(wrong.err, r"rules expects a number from 5 to \d+, found '4'")

    def test_a_puzzle_that_has_got_a_shorter_solution_says_what_to_add(self):
        longer = "deliver append n1->n2\ndeliver vote n1->n2"
        self.assertIn("a shortest way has 1 move", self.assert_needs_rules_7(puzzle(commit=2, solution=longer), "a puzzle").err)
        self.assertEqual(self.checked(puzzle("rules 7\n", 2, longer)).exit, 0)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

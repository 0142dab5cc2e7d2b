#!/usr/bin/env python3
"""Files that were written for model 7, and runs that meet its known faults."""
import sys
import unittest

from cli_case import CliCase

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
KNOWN_FAULTS = "have known faults"
PASSES = "passes with the line “rules 7”"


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
                    self.assertIn("To play the new rules, change the line “rules” to “rules 8”.", err)
                replayed = self.run_cli("replay", recording, "--scenario", self.path("b.scenario"))
                self.assertEqual(replayed.exit, 5)
                self.assertIn(remark, replayed.err)
                self.assertIn("replay FILE --scenario OUT", replayed.err)
                with open(self.path("b.scenario"), encoding="utf-8") as written:
                    renewed = written.read().replace(f"rules {model}", "rules 8")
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
    def test_it_fails_and_says_that_it_passes_with_rules_7(self):
        for text in (OLD_SCENARIO, "\ufeff" + OLD_SCENARIO.replace("\n", "\r\n"), "# rules 5\n" + OLD_SCENARIO):
            file = self.write("a.scenario", text)
            for options in ([], ["--json"], ["--lines"], ["--seeds", "1..3"]):
                result = self.run_cli("run", file, *options)
                self.assertEqual((result.exit, result.err.count(PASSES)), (7, 1), (options, result.err))
        self.assertIn(PASSES, self.run_cli("why", file, "failed").err)
        self.assertEqual(self.run_cli("run", self.write("b.scenario", "rules 7\n" + OLD_SCENARIO)).exit, 0)

    def test_it_says_nothing_if_the_model_is_named_or_not_the_cause(self):
        for text in ("seed 1\nrules 8\n" + OLD_SCENARIO, OLD_SCENARIO + "expect up n1\n"):
            result = self.run_cli("run", self.write("a.scenario", text))
            self.assertEqual(result.exit, 7)
            self.assertNotIn(PASSES, result.err)


class Lessons(CliCase):
    def checked(self, text, name="a.md"):
        return self.run_cli("lesson", "check", self.write(name, text))

    def test_a_lesson_plays_under_the_rules_for_which_it_is_true(self):
        for claims in ("```raft\ntick 99\nexpect no leader\n```\n", QUESTION + "```raft\ntick 99\n```\n",
                       "```raft do\ntick 99\n```\n```goal\nup n2 and term n2 = 1 and term n3 = 1 and no leader\n```\n"):
            with self.subTest(claims):
                result = self.checked(lesson(claims))
                self.assertEqual(result.exit, 0, result.err)
                self.assertIn("a.md:7: this lesson fails under the rules of model 8, so it plays under those of model 7", result.err)
                played = self.run_cli("lesson", "play", self.path("a.md"), "--text")
                self.assertEqual(played.exit, 0, played.err)
                self.assertEqual(self.checked(lesson(claims, "rules 8\n")).exit, 7)
                named = self.checked(lesson(claims, "rules 7\n"))
                self.assertEqual(named.exit, 0)
                self.assertNotIn("model 7", named.err)

    def test_other_lessons_keep_the_newest_rules(self):
        true = self.checked(lesson("```raft\ntick 99\nexpect leader any\n```\n"))
        self.assertEqual((true.exit, true.err), (0, ""))
        false = self.checked(lesson("```raft\ntick 99\nexpect no leader\nexpect up n1\n```\n"))
        self.assertEqual(false.exit, 7)
        self.assertIn("no leader; but n3 leads", false.err)
        self.assertNotIn("model 7", false.err)

    def test_a_slider_and_an_opening_have_their_own_rules(self):
        slider = ("```slider\nAfter {wait} ticks, {none} runs have no leader.\n\nvalue wait 90 100\nruns 2\ncount none no leader\n"
                  "expect none at 100 = 2\n" + SHORTER_TIMEOUT.replace("tick 100", "tick {wait}") + "```\n")
        result = self.checked(lesson(f"{slider}```raft opening\nTry it.\n\n{OLD_SCENARIO}```\n"))
        self.assertEqual(result.exit, 0, result.err)
        self.assertIn("this slider fails under", result.err)
        self.assertIn("this opening fails under", result.err)
        self.assertNotIn("this lesson", result.err)

    def test_a_lecture_plays_old_lessons_and_scenarios(self):
        self.write("a.md", lesson("```raft\ntick 99\nexpect no leader\n```\n"))
        self.write("b.scenario", OLD_SCENARIO)
        result = self.checked("title: T\n1 a.md\n1 b.scenario\n", "c.playlist")
        self.assertEqual(result.exit, 0, result.err)
        self.assertIn("b.scenario: this scene fails under", result.err)
        exported = self.run_cli("export", self.path("c.playlist"), "--slides", self.path("c.pdf"))
        self.assertEqual(exported.exit, 0, exported.err)
        self.assertNotIn("expect failed", exported.err)

    def test_a_scene_that_ends_in_a_violation_falls_back_too(self):
        self.write("b.scenario", OLD_SCENARIO + "restart n1\n")
        self.assertIn("b.scenario: this scene fails under", self.checked("title: T\n1 b.scenario\n", "c.playlist").err)

    def test_a_puzzle_plays_under_the_rules_for_which_its_solution_works(self):
        result = self.checked(puzzle())
        self.assertEqual(result.exit, 0, result.err)
        self.assertIn("this puzzle fails under the rules of model 8", result.err)
        named = self.checked(puzzle("rules 7\n"))
        self.assertEqual((named.exit, named.err), (0, ""))
        newest = self.checked(puzzle("rules 8\n"))
        self.assertEqual(newest.exit, 7)
        self.assertIn("the solution does not reach the goal", newest.err)
        wrong = self.checked(puzzle("rules 4\n"))
        self.assertEqual(wrong.exit, 1)
        self.assertIn("rules expects a number from 5 to 8, found '4'", wrong.err)

    def test_a_puzzle_that_has_got_a_shorter_solution_says_what_to_add(self):
        longer = "deliver append n1->n2\ndeliver vote n1->n2"
        result = self.checked(puzzle(commit=2, solution=longer))
        self.assertEqual(result.exit, 7)
        self.assertIn("a shortest way has 1 move", result.err)
        self.assertIn("this puzzle is true with the line `rules 7`", result.err)
        self.assertEqual(self.checked(puzzle("rules 7\n", 2, longer)).exit, 0)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

"""Each question about a run has one answer, in app/simulation/analysis. This finds the usual signs of a second one; layers.py calls it."""

import re

from sources import Problem, code_only

ANALYSIS = "app/simulation/analysis/"
# These make the run, judge it on their own, or read other people's text.
APART = ("app/simulation/cluster/", "app/simulation/checks/", "app/simulation/own_core/", "app/simulation/scenario/", "app/support/",
         "app/checking/readers/", "app/checking/interact/", "app/checking/explore/", "app/checking/drawn/")

PRINTED = (r"(\b(fact|milestone|moment|violation)(\.|->)text|\b(command|recorded|one)(\.|->)line|\b(node|request)(\.|->)reason"
           r"|\.english\(\)|\bprint\([^()]*\))")
SEARCH = r"\.(starts_with|ends_with|find|rfind|compare)\("
COMMANDS = "put|cas|crash|restart|mistake|disk|partition|heal|mend|campaign|transfer|compact|deliver|network"
BY_TEXT = re.compile(rf'{PRINTED}({SEARCH}| [=!]= ")|{SEARCH}"({COMMANDS}) ?"')

SECOND_ANSWERS = [
    (re.compile(r"(size\(\)|\b(voters|nodes|of)) / 2 \+ 1|[<>]=? [\w.>-]*\b(voters|nodes|of)(\.size\(\))? / 2\b"
                r"|\braft::(vote_result|majority_vote)\("), "majority.h says what a majority is"),
    (re.compile(r"(\.|->)hears\b(?!\()|(\.|->)cut && !\w+(\.|->)held\b|(\.|->)cut && std::minmax"), "reach.h says who reaches whom"),
    (re.compile(r"\bcommitted->at\("), "entries.h says which entry is committed"),
    (re.compile(r"\bconfig\.client_timeout\b"), "clients.h says how long a client waits"),
]


def problems_in(path: str, text: str) -> list[Problem]:
    if path.startswith("tests/claims/"):
        return [Problem(path, number, "a claim must not use the analysis: try it on a copy of the run")
                for number, code in enumerate(code_only(text).split("\n"), 1) if "analysis::" in code or ANALYSIS in code]
    if not path.startswith("app/") or path.startswith(APART):
        return []
    problems = []
    for number, (line, code) in enumerate(zip(text.split("\n"), code_only(text).split("\n")), 1):
        match = BY_TEXT.search(line)
        if match and code[match.start():match.end()].strip():
            problems.append(Problem(path, number, "decide by the typed command or fact, not by its text"))
        if not path.startswith(ANALYSIS):
            problems += [Problem(path, number, ANALYSIS + advice) for pattern, advice in SECOND_ANSWERS if pattern.search(code)]
    return problems

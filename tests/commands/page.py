"""Reads a page of the manual: its commands, the files that it says to save, and its marks (README.md)."""

import re
import subprocess
import textwrap
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PIECE = re.compile(r"^(?P<mark><!-- test: [^\n]*)"
                   r"|^ *(?P<fence>`{3,})(?P<language>\w*)[^`\n]*\n(?P<block>.*?)^ *(?P=fence)$"
                   r"|(?P<prose>(?:^(?! *```[^`\n]*$|<!-- test: )[^\n]+\n?)+)", re.M | re.S)
MARK = re.compile(r"<!-- test: (?:`([^`]+)` )?(?:(output|slow|run)|(save as|exits with|needs|not run:) (\S.*)) -->")
CODE = re.compile(r"(?<!`)(`+)(?!`)(.+?)(?<!`)\1(?!`)", re.S)
# Code in a sentence is a command if it begins with one of these programs.
PROGRAM = re.compile(r"(?:[A-Z_]+=\S* )*(?:raftarium|go|python3?|npm|npx|cmake|make|git|sudo|ssh|curl|chmod|xattr|brew|winget|ffmpeg|sqlite3|"
                     r"dlv|gdb|parallel|sbatch|mkdir|cd|cp|echo|scripts/\S+|[.~]/\S+)(?= |$)")
PLACEHOLDER = re.compile(r"(?<![\w$-])[A-Z]+(?![\w=])|…")


class WrongPage(Exception):
    """The message begins with the number of the line."""


@dataclass
class File:
    name: str
    text: str


@dataclass
class Command:
    line: int
    text: str
    whole: bool = True  # otherwise the sentence only names a command, or shows its form
    exit: int = 0
    outputs: list[str] = field(default_factory=list)
    slow: bool = False
    needs: list[str] = field(default_factory=list)
    why_not_run: str = ""


def pages_for_users(root: Path = ROOT) -> list[str]:
    contents = re.sub(r"^## Internals\n.*?(?=^## |\Z)", "", (root / "docs/README.md").read_text(encoding="utf-8"), flags=re.M | re.S)
    return ["README.md", "docs/README.md", *dict.fromkeys("docs/" + name for name in re.findall(r"\]\(([\w./-]+\.md)[#)]", contents))]


def is_complete(text: str) -> bool:
    if text.endswith("\\"):
        return False
    return not subprocess.run(["bash", "-n"], input=text.encode(), capture_output=True, check=False).stderr


def commands_of_block(first: int, block: str, prompt: str) -> list[Command]:
    """With a prompt, the other lines are the output of the command before them."""
    commands: list[Command] = []
    continues = False
    for number, line in enumerate(block.splitlines(), first):
        if continues:
            commands[-1].text += "\n" + line
        elif not line.startswith(prompt):
            if not commands:
                raise WrongPage(f"{number}: a console block begins with '$ ' and a command")
            commands[-1].outputs = ["\n".join([*commands[-1].outputs, line])]
            continue
        elif not line.strip() or line.startswith("#"):
            continue
        else:
            commands.append(Command(number, line.removeprefix(prompt)))
        continues = not is_complete(commands[-1].text)
    if continues:
        raise WrongPage(f"{commands[-1].line}: bash cannot read this command")
    return commands


def is_whole(code: str, names: set[str]) -> bool:
    """`raftarium view --check` and `go test` are names, and `raftarium run FILE` is a form."""
    if PLACEHOLDER.search(code):
        return False
    name = re.sub(r" -(?!-help|-version)\S+", "", code)
    return " " in name and name not in names and not re.fullmatch(r"(go|npx|npm|git|raftarium lab) [a-z]+", name)


def commands_of_prose(first: int, prose: str, names: set[str]) -> list[Command]:
    commands = []
    for found in CODE.finditer(prose):
        code = re.sub(r"\n *", " ", found[2]).strip()
        if prose.startswith("|"):
            code = code.replace(r"\|", "|")
        if " " in code and PROGRAM.match(code):
            commands.append(Command(first + prose.count("\n", 0, found.start()), code, is_whole(code, names)))
    return commands


def mark_commands(line: int, words: str, kind: str, value: str, commands: list[Command]) -> None:
    chosen = [command for command in commands if words in command.text and (command.whole or kind == "run")]
    if not chosen:
        raise WrongPage(f"{line}: this mark fits no whole command in what follows it")
    for command in chosen:
        if kind == "run":
            command.whole = True
        elif kind == "slow":
            command.slow = True
        elif kind == "exits with":
            command.exit = int(value)
        elif kind == "needs":
            command.needs += value.split(", ")
        else:
            command.why_not_run = value


def steps_of(text: str, names: set[str]) -> list[Command | File]:
    """What a reader does, in order. `names` has the program's commands, such as `raftarium lesson check`."""
    steps: list[Command | File] = []
    marks: list[tuple[int, str, str, str]] = []
    all_prose = "".join(piece["prose"] or "" for piece in PIECE.finditer(text))
    for piece in PIECE.finditer(text):
        line = text.count("\n", 0, piece.start()) + 1
        if piece["mark"]:
            if not (mark := MARK.fullmatch(piece["mark"])):
                raise WrongPage(f"{line}: this is none of the marks in tests/commands/README.md")
            if not re.match(r"\n(\n|<!-- test: |$)", text[piece.end():]):
                raise WrongPage(f"{line}: leave an empty line after this mark, so that no renderer joins it with the text")
            marks.append((line, mark[1] or "", mark[2] or mark[3], mark[4]))
            continue
        block = textwrap.dedent(piece["block"] or "")
        commands = []
        if piece["prose"]:
            if "<!-- test" in piece["prose"]:
                raise WrongPage(f"{line}: a mark needs a line of its own, and begins at the left margin")
            commands = commands_of_prose(line, piece["prose"], names)
        elif piece["language"] in ("sh", "console"):
            commands = commands_of_block(line + 1, block, "$ " if piece["language"] == "console" else "")
        elif not marks and PROGRAM.match(block.removeprefix("$ ")):
            raise WrongPage(f"{line}: mark this block as sh or console, so that it runs")
        for at, words, kind, value in marks:
            if kind == "save as":
                if not block or value not in all_prose:
                    raise WrongPage(f"{at}: a block must follow, and a sentence must tell the reader to save it as {value}")
                steps.append(File(value, block))
            elif kind == "output":
                earlier = [step for step in steps if isinstance(step, Command) and step.whole and words in step.text]
                if not block or not earlier:
                    raise WrongPage(f"{at}: an output is a block that comes after its command")
                earlier[-1].outputs.append(block)
            else:
                mark_commands(at, words, kind, value, commands)
        steps += commands
        marks = []
    if marks:
        raise WrongPage(f"{marks[0][0]}: nothing follows this mark")
    return steps


def is_printed(shown: str, printed: str) -> bool:
    """The page shows whole lines that follow each other. `…` stands for anything, and long lines may be wrapped."""
    parts = [r"\s+".join(map(re.escape, part.split())) for part in shown.split("…")]
    return bool(re.search("^ *" + ".*?".join(parts) + " *$", printed, re.M | re.S))

"""What the manual tells people to type, press or choose exists.

Commands and their options stand in the command line's table, scripts in scripts/, keys and menu entries in the window's
table of actions, its other texts in the table of translations. In the manual bold is a key or a text of the window; a
bold text that ends with a period or a colon is the head of its paragraph.
"""

import re
from dataclasses import dataclass, field
from pathlib import Path

import words
from sources import Problem, files, read

WINDOW = "app/front_ends/window"
COMMANDS = "app/front_ends/cli/options.cc"
GENERATED = "docs/reference.md"  # the program writes it, and tests/cli/package_test.py compares it
OPTION_LIST = re.compile(r"std::array (k\w+) = \{(.*?)\n\};", re.S)
OPTION = re.compile(r'OptionSpec\{\s*"(--[\w-]+)"')
COMMAND = re.compile(r'CommandSpec\{\s*"([a-z -]*)",(.*?)(?=CommandSpec\{|\n\};)', re.S)
ANYWHERE = {"--help", "--version", "--generate"}

FLAG = re.compile(r"(?<![\w-])--[a-z][\w-]*")
SCRIPT = re.compile(r"(?<![\w/])scripts/([\w./-]*\w)([^`]*)")
CALL = re.compile(r"(?:^|[\s/`])raftarium(?= |$)(.*)")
CODE = re.compile(r"`([^`]+)`")
BOLD = re.compile(r"\*\*([^*]+)\*\*")
# Blocks in these languages are no command lines.
OTHER_LANGUAGES = ("scenario", "raft", "go", "cpp", "html", "sql", "goal", "predict", "hint", "focus", "json")

# What the menu of a node calls an action: "Crash it", and "Restart it" where it takes that back.
ON_NODE = re.compile(r'\.(?:words|back) = \{tr_later\("([^"]+)"\)')
# Menus whose title is not their name in the table of actions.
MENU_TITLES = {"Session": "Run"}
# Keys that are no action of the table: Tab goes from button to button, a figure chooses a node.
# F8 begins a new run in a browser. Alt+Up and Alt+Down move a scene in the lecture editor.
MORE_KEYS = {"⌘J", "Tab", "F8", "Alt+Up", "Alt+Down", *"123456789"}


@dataclass
class CommandLine:
    """The options of each command, where the window's own have the name '', and those that any script takes."""

    options: dict[str, set[str]] = field(default_factory=dict)
    of_scripts: set[str] = field(default_factory=set)

    def wrong(self, arguments: str) -> str | None:
        """What is wrong with the words behind `raftarium`, or None."""
        told = arguments.strip().split("  ")[0]
        typed = told.split(" ")
        name = next((name for name in (" ".join(typed[:2]), typed[0]) if name in self.options), None)
        if name is None:
            if re.fullmatch(r"[a-z-]+", typed[0]) and not typed[0].startswith("-"):
                return f"there is no command {typed[0]}"
            name = ""
        missing = set(FLAG.findall(told)) - self.options[name] - ANYWHERE
        return f"raftarium {name} has no option {min(missing)}" if missing else None

    def passed_on(self, option: str) -> bool:
        """Whether a script may hand it to the program."""
        return any(option in options for options in self.options.values())

    def knows(self, option: str) -> bool:
        return option in ANYWHERE | self.of_scripts or self.passed_on(option)


@dataclass
class Window:
    """Texts of the window in all languages; `keys` has those of the actions, by menu entry and by label."""

    texts: set[str] = field(default_factory=set)
    patterns: list[re.Pattern[str]] = field(default_factory=list)
    keys: dict[str, str] = field(default_factory=dict)

    def shows(self, text: str) -> bool:
        return (text in self.keys or text in self.keys.values() or text in MORE_KEYS or text in self.texts
                or any(pattern.fullmatch(text) for pattern in self.patterns))


def command_line(root: Path) -> CommandLine:
    of_addons = [path for path in files(root, ".cc", below=("app/addons",)) if path.endswith("/cli/commands.cc")]
    text = "".join(read(root, path) for path in (COMMANDS, *of_addons))
    lists = {name: set(OPTION.findall(body)) for name, body in OPTION_LIST.findall(text)}
    return CommandLine({name: set().union(*(lists.get(word, set()) for word in re.findall(r"\bk\w+", rest)))
                        for name, rest in COMMAND.findall(text)},
                       {flag for path in files(root, below=("scripts",)) for flag in FLAG.findall(read(root, path))})


def tables_of_actions(root: Path) -> list[str]:
    return [path for path in files(root, ".cc", below=(WINDOW, "app/addons")) if words.ACTIONS.fullmatch(path)]


def window(root: Path) -> Window:
    entries = words.table(root)
    chinese = {english: text for english, (_, text) in entries.items()}
    found = Window(texts={*chinese, *chinese.values()})
    for english in chinese:
        # Texts with places for figures and names, but for those that are hardly more than that.
        if words.PLACE.search(english) and len(words.PLACE.sub("", english)) > 9:
            found.patterns.append(re.compile(re.sub(r"\\\{\d\\\}", ".+", re.escape(english))))
    for menu, told, does in words.ACTION_ROW.findall("".join(read(root, path) for path in tables_of_actions(root))):
        label, key, *_ = [words.unescaped(word) for word in words.LITERAL.findall(told)]
        for text in (label, *ON_NODE.findall(does)):
            found.keys.setdefault(text, key)
        menu = MENU_TITLES.get(menu, menu)
        if menu != "None":
            found.keys[f"{menu} > {label}"] = key
            found.keys[f"{chinese.get(menu)} > {chinese.get(label)}"] = key
    return found


def commands_in(text: str) -> list[tuple[int, str]]:
    """Numbered pieces of a page that may be command lines: code in a line, and the lines of blocks."""
    found, language = [], None
    for number, line in enumerate(text.splitlines(), 1):
        if line.lstrip().startswith("```"):
            language = None if language is not None else line.strip().strip("`").split(" ")[0]
        elif language is None:
            found += [(number, code) for code in CODE.findall(line)]
        elif language not in OTHER_LANGUAGES:
            found.append((number, line))
    return found


def check_commands(root: Path, path: str, commands: CommandLine) -> list[Problem]:
    problems = []
    for number, code in commands_in(read(root, path)):
        wrong = None
        if call := CALL.search(code):
            wrong = commands.wrong(call[1])
        elif script := SCRIPT.search(code):
            file = root / "scripts" / script[1]
            text = file.read_text(encoding="utf-8") if file.is_file() else ""
            missing = [flag for flag in FLAG.findall(script[2].split("  ")[0])
                       if flag not in FLAG.findall(text) and not commands.passed_on(flag)]
            if not text:
                wrong = f"there is no scripts/{script[1]}"
            elif missing:
                wrong = f"scripts/{script[1]} has no option {missing[0]}"
        elif code.startswith("--"):
            wrong = next((f"nothing has the option {flag}" for flag in FLAG.findall(code) if not commands.knows(flag)), None)
        elif code.split(" --")[0] in commands.options or code.split(" ")[0] in commands.options and " --" in code:
            wrong = commands.wrong(code)
        if wrong:
            problems.append(Problem(path, number, wrong))
    return problems


def check_window(root: Path, path: str, shown: Window) -> list[Problem]:
    problems = []
    for number, line in enumerate(read(root, path).splitlines(), 1):
        if path == "CHANGELOG.md" and re.match(r"## \d", line):
            break  # a released version keeps the names that it had
        line = CODE.sub(lambda code: " " * len(code[0]), line)
        for bold in BOLD.finditer(line):
            text = bold[1]
            if text[-1] in ".:。：?？":
                continue
            if not shown.shows(text):
                problems.append(Problem(path, number, f"neither a key nor a text of the window: {text}"))
            # `**Run > Stop when…** (**U**)`, or the two in neighbouring cells of a table.
            key = re.match(r"(?: \(| \| )\*\*([^*]+)\*\*", line[bold.end():])
            if key and text in shown.keys and key[1] != shown.keys[text]:
                problems.append(Problem(path, number, f"the key of {text} is {shown.keys[text] or 'none'}, not {key[1]}"))
    return problems


def unread_rows(root: Path, path: str) -> list[Problem]:
    """Rows of the table of actions that have another shape than words.ACTION_ROW."""
    text = read(root, path)
    read_ones = {match.start() for match in words.ACTION_ROW.finditer(text)}
    return [Problem(path, text.count("\n", 0, match.start()) + 1, "tests/tidy/words.py cannot read this action")
            for match in re.finditer(r"^ *\{action::", text, re.M) if match.start() not in read_ones]


def check(root: Path) -> list[Problem]:
    commands, shown = command_line(root), window(root)
    if unread := [problem for path in tables_of_actions(root) for problem in unread_rows(root, path)]:
        return unread
    if not commands.options or not shown.keys:
        return [Problem(COMMANDS if shown.keys else WINDOW + "/shell/actions.cc", 1, "tests/tidy/manual.py finds no table here")]
    pages = [path for path in files(root, ".md") if not path.startswith(("tests/fuzzers/", "tests/lesson/", GENERATED))]
    problems = [problem for path in pages for problem in check_commands(root, path, commands)]
    for path in pages:
        if path.startswith("docs/") or "/" not in path:
            problems += check_window(root, path, shown)
    return problems

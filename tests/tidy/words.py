"""The texts of the window: each has its Chinese, with the same places for figures, and none stands outside tr()
or phrase().

app/support/words/zh.txt has two lines an entry: English at the margin, Chinese behind a tab.
"""

import re

from sources import Problem, code_only, files, read

TABLE = "app/support/words/zh.txt"
FOLDERS = ("app/explaining/explain", "app/addons/own_raft/trace_run", "app/explaining/node_page",
           "app/simulation/teller/labels.cc", "app/pictures", "app/presenting/for_class", "app/presenting/for_student",
           "app/explaining/step", "app/front_ends/window",
           "app/front_ends/web", "app/front_ends/pages",
           "app/teaching/puzzle", "app/teaching/exercises", "app/export/exercise_files.cc", "app/teaching/lesson",
           "app/classroom", "app/addons/room/desk", "app/simulation/cluster", "app/simulation/scenario",
           "app/simulation/decisions")
CALL = re.compile(r"\b(?:tr|tr_later|phrase)\(")
# Sentences are made wherever somebody knows what to say. Why a node halts is kept as it is, and is a key.
SENTENCES = re.compile(r"\bphrase\(")
HALTS = re.compile(r"\bhalt\(")
LITERAL = re.compile(r'"((?:\\.|[^"\\\n])*)"')
PLACE = re.compile(r"{([1-9])}")

# Texts of a table that is handed to tr() row by row. The first line of an action has its label, its keys,
# and the two texts of its tooltip; the second what it does, where tr_later() marks what is to be translated.
ACTIONS = re.compile(r"app/front_ends/window/(features/\w+|shell)/actions\.cc")
ACTION_ROW = re.compile(r"^ *\{action::k\w+, Menu::k(\w+), \d+, (.*),\n(.*\}),$", re.M)

# The rules of a table that a panel hands to tr().
MISTAKES = "raft/mistakes.cc"
MISTAKE_ROW = re.compile(r'^ *\{"[a-z-]+",\s*"((?:\\.|[^"\\\n])*)"\}', re.M)

# The names of look-alike characters, which the lexer's errors quote.
LOOK_ALIKES = "app/support/characters/meant.cc"
LOOK_ALIKE_NAME = re.compile(r'\{(?:0x\w+|code), "([^"]+)"')

# The title and the comments of each behaviour of `core check`, which Step shows.
BEHAVIOURS = "app/addons/own_raft/core_check/scenarios"
BEHAVIOUR_COMMENT = re.compile(r"# (?!Builds on: )(?:\d[A-Z]+: |not checked: )?(.*)")


def unescaped(literal):
    return literal.replace('\\"', '"').replace("\\\\", "\\")


def first_argument(text, start):
    """From behind the opening parenthesis up to the comma or parenthesis that ends the first argument."""
    depth, i = 0, start
    while i < len(text):
        character = text[i]
        if character == '"':
            literal = LITERAL.match(text, i)
            i = literal.end() if literal else i + 1
            continue
        if character in "([{":
            depth += 1
        elif character in ")]}":
            if depth == 0:
                return text[start:i]
            depth -= 1
        elif character == "," and depth == 0:
            return text[start:i]
        i += 1
    return text[start:]


def literals(argument):
    """The texts in an argument; those that stand side by side are one."""
    found, end = [], None
    for match in LITERAL.finditer(argument):
        if end is not None and argument[end:match.start()].strip() == "":
            found[-1] += unescaped(match.group(1))
        else:
            found.append(unescaped(match.group(1)))
        end = match.end()
    return found


def without_comments(text):
    return re.sub(r"^\s*//[^\n]*", "", text, flags=re.M)


def calls(path):
    """What hands a text to the table, in this file."""
    if path.startswith(FOLDERS):
        return CALL
    return SENTENCES if path.startswith("app/") else HALTS


def used(root):
    """(path, line, text) of every text that is handed to tr() or phrase(), and of every reason to halt."""
    for path in files(root, ".scenario", below=(BEHAVIOURS,)):
        for line, text in enumerate(read(root, path).split("\n"), 1):
            if comment := BEHAVIOUR_COMMENT.search(text):
                yield path, line, comment.group(1)
                # After a suspicion, the message of a wait comes without its advice.
                if text.startswith(("until ", "never ")) and "# not checked: " not in text:
                    yield path, line, re.split(r"[;:]| \(", comment.group(1))[0]
    for path in files(root, ".cc", ".h", below=("app", "kv", "raft")):
        text = without_comments(read(root, path))
        for match in calls(path).finditer(text):
            line = text.count("\n", 0, match.start()) + 1
            for literal in literals(first_argument(text, match.end())):
                if not literal.endswith(": "):  # what a disk says follows, and is quoted
                    yield path, line, literal
        if ACTIONS.fullmatch(path):
            for match in ACTION_ROW.finditer(text):
                line = text.count("\n", 0, match.start(1)) + 1
                row = [unescaped(word) for word in LITERAL.findall(match.group(2))]
                for literal in row[:1] + row[2:]:
                    if literal:
                        yield path, line, literal
        if rows := {MISTAKES: MISTAKE_ROW, LOOK_ALIKES: LOOK_ALIKE_NAME}.get(path):
            for match in rows.finditer(text):
                yield path, text.count("\n", 0, match.start()) + 1, unescaped(match.group(1))


# What pictures and panels write past tr(): keys, the program's name, commands.
BARE = {"Tab", "Enter", "Esc", "Ctrl+O", "Ctrl+Home", "Ctrl+", "Shift+", "Alt+Up", "Alt+Down",
        "Raftarium", "TinyKV", "Ready", "links only",
        "until leader", "until converged", "expect value n1 x = 1",
        "leader any    applied n3 >= 5    halted n2"}
BARE_FOLDERS = ("app/pictures/scene/", "app/front_ends/window/")
DRAWS = re.compile(r"\b(PanelContext|Surface|Column|Pen)&")
SENTENCE = re.compile(r"^[A-Z][a-z]+|[a-z]{2,} [a-z]{2,}")


def bare(root):
    """Texts that look like words for people, and that no tr() surrounds."""
    for path in files(root, ".cc", below=FOLDERS):
        text = without_comments(read(root, path))
        if not path.startswith(BARE_FOLDERS) or "/widgets/" in path or ("/window/" in path and not DRAWS.search(text)):
            continue
        wrapped = [(match.end(), match.end() + len(first_argument(text, match.end())))
                   for match in CALL.finditer(text)]
        for match in LITERAL.finditer(text):
            line = text[text.rfind("\n", 0, match.start()) + 1:match.start()]
            literal = match.group(1)
            if line.lstrip().startswith("#") or literal in BARE or not SENTENCE.search(literal):
                continue
            if not line.endswith("shortcut_name(") and not any(start <= match.start() < end for start, end in wrapped):
                yield path, text.count("\n", 0, match.start()) + 1, literal


# Who has to decide asks what a fact says in types; its sentence is for people.
LOOKS_INTO = re.compile(r"\b(?:what|did|reason|why|text)\.(?:english|text)\(\)\s*"
                        r"(?:[!=]=|\.(?:find|rfind|starts_with|ends_with|compare)\b)")


def sentences_read(root):
    for path in files(root, ".cc", ".h", below=("app",)):
        text = without_comments(read(root, path))
        for match in LOOKS_INTO.finditer(text):
            yield Problem(path, text.count("\n", 0, match.start()) + 1, f"decides by a sentence: {match.group(0)}")


def table(root):
    """English to (line, Chinese), and what is wrong with the file itself."""
    entries, problems, english = {}, [], None
    for number, line in enumerate(read(root, TABLE).split("\n"), 1):
        if not line.strip() or line.startswith("#"):
            continue
        if not line.startswith("\t"):
            if english is not None:
                problems.append(Problem(TABLE, number - 1, f"no Chinese for: {english}"))
            english = line
        elif english is None:
            problems.append(Problem(TABLE, number, "Chinese without English before it"))
        else:
            if english in entries:
                problems.append(Problem(TABLE, number, f"a second time: {english}"))
            entries[english] = (number, line[1:])
            english = None
    if english is not None:
        problems.append(Problem(TABLE, number, f"no Chinese for: {english}"))
    return entries, problems


def check_places(entries):
    for english, (line, chinese) in entries.items():
        wanted = sorted(set(PLACE.findall(english)))
        got = sorted(set(PLACE.findall(chinese)))
        if wanted != got:
            yield Problem(TABLE, line, f"other places than in: {english}")
        if wanted != [str(i + 1) for i in range(len(wanted))]:
            yield Problem(TABLE, line, f"places are numbered from 1 on: {english}")


# What users read has one name for each thing. "durable lines" are a kind of line in a trace.
SECOND_NAMES = {r"(?<![-\w])[Dd]urable(?![-\w]| lines)": "stored", r"\bnoop\b|\bempty entry": "no-op", r"[\d}]·[\d{]": "4:2",
                r"(property|promise|}) is broken": "violated"}


def second_names(entries):
    for english, (line, _) in entries.items():
        for pattern, name in SECOND_NAMES.items():
            if re.search(pattern, english):
                yield Problem(TABLE, line, f'write "{name}", as everywhere else: {english}')


def check(root):
    if not files(root, below=("app/support/words",)):
        return []
    entries, problems = table(root)
    problems += check_places(entries)
    problems += second_names(entries)
    problems += [Problem(path, line, f"drawn past tr() and phrase(): {text}") for path, line, text in bare(root)]
    problems += sentences_read(root)
    missing = set()
    for path, line, text in used(root):
        if text and re.search(r"[A-Za-z]", PLACE.sub("", text)) and text not in entries and text not in missing:
            missing.add(text)
            problems.append(Problem(path, line, f"no Chinese in {TABLE} for: {text}"))
    return problems

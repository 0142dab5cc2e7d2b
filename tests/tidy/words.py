"""The texts of the window: each has its Chinese, with the same places for figures, and none stands outside tr()
or phrase(). gettext's tools find the texts, and check the files zh.po."""

import re
import subprocess
import sys
import tempfile
from pathlib import Path

from sources import Problem, files, read

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "app/support/words"))

import catalogs  # noqa: E402

CALL = re.compile(r"\b(?:tr|tr_later|phrase)\(")
LITERAL = re.compile(r'"((?:\\.|[^"\\\n])*)"')
ALTERNATIVE = re.compile(r'[?:]\s*((?:"(?:\\.|[^"\\])*"\s*)+)|"(?:\\.|[^"\\])*"')
PLACE = re.compile(r"{([1-9])}")

# The first line of an action has its label, its keys, and the two texts of its tooltip. The second says what it does.
ACTIONS = re.compile(r"app/(front_ends/window/(features/\w+|shell)|addons/\w+/window)/actions\.cc")
ACTION_ROW = re.compile(r"^ *\{action::k\w+, Menu::k(\w+), \d+, (.*),\n(.*\}),$", re.M)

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


def without_comments(text):
    return re.sub(r"^\s*//[^\n]*", "", text, flags=re.M)


def behaviour_texts(root):
    """(path, line, text) of the titles and messages in the scenarios of `core check`, which are no C++."""
    for path in files(root, ".scenario", below=(BEHAVIOURS,)):
        for line, text in enumerate(read(root, path).split("\n"), 1):
            if comment := BEHAVIOUR_COMMENT.search(text):
                yield path, line, comment.group(1)
                # After a suspicion, the message of a wait comes without its advice.
                if text.startswith(("until ", "never ")) and "# not checked: " not in text:
                    yield path, line, re.split(r"[;:]| \(", comment.group(1))[0]


def alternatives(root):
    """(path, line, text) of the texts in calls such as tr(one ? "key" : "keys"), where xgettext sees only one of them."""
    for path in files(root, ".cc", ".h", below=("app",)):
        text = without_comments(read(root, path))
        for match in CALL.finditer(text):
            for found in ALTERNATIVE.findall(first_argument(text, match.end()).replace("\n", " ")):
                yield path, text.count("\n", 0, match.start()) + 1, "".join(map(unescaped, LITERAL.findall(found)))


def untranslated(root, catalog):
    """(path, line, text) of each text that xgettext finds, and that the catalog lacks or has only as a guess."""
    with tempfile.TemporaryDirectory() as work:
        merged = catalogs.run(root, ["msgmerge", "--quiet", "--no-fuzzy-matching", catalog, str(catalogs.template_of(root, catalog, Path(work)))])
    for entry in catalogs.entries_in(merged):
        if entry.english and (not entry.chinese or "#, fuzzy" in entry.comments):
            path, line = re.findall(r"#: (\S+):(\d+)", entry.comments + f"#: {catalog}:1")[0]
            yield path, int(line), entry.english


# What pictures and panels write past tr(): keys, the program's name, commands.
BARE = {"Tab", "Enter", "Esc", "Ctrl+O", "Ctrl+Home", "Ctrl+", "Shift+", "Alt+Up", "Alt+Down",
        "Raftarium", "TinyKV", "Ready", "links only",
        "until leader", "until converged", "expect value n1 x = 1",
        "leader any    applied n3 >= 5    halted n2"}
BARE_FOLDERS = ("app/pictures/scene/", "app/front_ends/window/", "app/addons/own_raft/window/", "app/addons/room/window/")
DRAWS = re.compile(r"\b(PanelContext|Surface|Column|Pen)&")
SENTENCE = re.compile(r"^[A-Z][a-z]+|[a-z]{2,} [a-z]{2,}")


def bare(root):
    """Texts that look like words for people, and that no tr() surrounds."""
    for path in files(root, ".cc", below=tuple(folder.rstrip("/") for folder in BARE_FOLDERS)):
        text = without_comments(read(root, path))
        if "/widgets/" in path or ("/window/" in path and not DRAWS.search(text)):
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
    """English to (place, Chinese). The place is a path and a line."""
    return {entry.english: ((path, entry.line), entry.chinese) for path in catalogs.catalogs(root)
            for entry in catalogs.entries_in(read(root, path)) if entry.english}


def malformed(root):
    for path in catalogs.catalogs(root):
        checked = subprocess.run(["msgfmt", "--check-domain", "--output-file=-", path], cwd=root, capture_output=True, check=False)
        if checked.returncode != 0:
            yield Problem(path, 1, checked.stderr.decode().strip())


def check_places(entries):
    for english, (place, chinese) in entries.items():
        wanted = sorted(set(PLACE.findall(english)))
        got = sorted(set(PLACE.findall(chinese)))
        if chinese and wanted != got:
            yield Problem(*place, f"other places than in: {english}")
        if wanted != [str(i + 1) for i in range(len(wanted))]:
            yield Problem(*place, f"places are numbered from 1 on: {english}")


# What users read has one name for each thing. "durable lines" are a kind of line in a trace.
SECOND_NAMES = {r"(?<![-\w])[Dd]urable(?![-\w]| lines)": "stored", r"\bnoop\b|\bempty entry": "no-op", r"[\d}]·[\d{]": "4:2",
                r"(property|promise|}) is broken": "violated"}


def second_names(entries):
    for english, (place, _) in entries.items():
        for pattern, name in SECOND_NAMES.items():
            if re.search(pattern, english):
                yield Problem(*place, f'write "{name}", as everywhere else: {english}')


def check(root):
    if not files(root, below=("app/support/words",)):
        return []
    if problems := list(malformed(root)):
        return problems
    entries = table(root)
    problems += check_places(entries)
    problems += second_names(entries)
    problems += [Problem(path, line, f"drawn past tr() and phrase(): {text}") for path, line, text in bare(root)]
    problems += sentences_read(root)
    missing = [found for catalog in catalogs.catalogs(root) for found in untranslated(root, catalog)]
    problems += [Problem(path, line, f"no Chinese (see scripts/tools/translations) for: {text}") for path, line, text in missing]
    known = {"", *entries, *(text for _, _, text in missing)}
    return problems + [Problem(path, line, f"add this to zh.po, below the line '#. {catalogs.UNMARKED}': {text}")
                       for path, line, text in (*alternatives(root), *behaviour_texts(root)) if text not in known]

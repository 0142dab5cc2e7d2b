"""Checks a command that is not run against the commands and options of the installed program."""

import re
import subprocess
from pathlib import Path

CALL = re.compile(r"(?<![\w.-])(raftarium|go run lab\.go|[.~]/lab) ([^|;&#]*)")
OPTION = re.compile(r"(?<!\S)--?[a-z][\w-]*")


class Options:
    def __init__(self, prefix: Path) -> None:
        manual = subprocess.run([prefix / "bin/raftarium", "--generate", "man"], capture_output=True, encoding="utf-8", check=True).stdout
        sections = re.findall(r'^\.SS "([^"]+)"(.*?)(?=^\.S[SH])', manual.replace(r"\-", "-"), re.M | re.S)
        self.of = {name: {"--help", *re.findall(r"^\.TP\n.*?(--[\w-]+)", text, re.M)} for name, text in sections}
        self.of["raftarium"].add("--version")
        # Asking lab.go itself would need Go.
        lab = (prefix / "share/raftarium/examples/lab/lab.go").read_text(encoding="utf-8")
        self.of["raftarium lab"] |= {dashes + name for name in re.findall(r'flags\.\w+\((?:&\S+ )?"([\w-]+)",', lab) for dashes in ("-", "--")}
        self.of["raftarium lab"].add("-h")  # Go's flag package gives it to every command
        self.names = {*self.of, *(" ".join(name.split()[:2]) for name in self.of)}

    def problem_of(self, command: str) -> str:
        for program, arguments in CALL.findall(re.sub(r'"[^"]*"', "TEXT", command)):
            words = [*(["raftarium"] if program == "raftarium" else ["raftarium", "lab"]), *arguments.split()]
            name = next(name for count in (3, 2, 1) if (name := " ".join(words[:count])) in self.of)
            if name == "raftarium" and " ".join(words) not in self.names and re.fullmatch(r"[a-z]+", words[1]):
                return f"there is no command {' '.join(words[:3])}"
            if unknown := set(OPTION.findall(arguments)) - self.of[name]:
                return f"{name} has no option {min(unknown)}"
        return ""

#!/usr/bin/env python3
"""Runs raft.py with one change, as a core: planted.py NAME. Most changes are mistakes; those named quiet only report less."""

import sys
from pathlib import Path

RAFT = Path(__file__).resolve().parents[4] / "assets" / "cores" / "raft.py"
CHANGES = {
    "none": ("import json", "import json"),
    "quiet-leader": ('status["progress"] = {node: {"match": p.match, "next": p.next} for node, p in self.progress.items()}', "pass"),
    "quiet": ("        return status\n", "        return {}\n"),
    "keeps-next": ('progress.next = max(progress.match, m["index"]) + 1\n            self.send_append(m["from"])', "pass"),
    "never-commits": ("        self.advance_commit()\n        if progress.next", "        if progress.next"),
    "compares-length": ('(m["log_term"], m["index"]) >= (self.term_at(self.last), self.last)', 'm["index"] >= self.last'),
    "keeps-timer": ("# a candidate has lost\n            self.elapsed = 0", ""),
    "never-resends": ('if self.progress[m["from"]].match < self.last:', "if False:"),
    "ignores-acknowledgements": ('progress.match = max(progress.match, m["index"])', "pass"),
    "ignores-commit": ('self.commit = max(self.commit, min(m["commit"], match))', "pass",
                       'self.commit = max(self.commit, m["commit"])', "pass"),
    "never-leads": ("            self.become_leader()", "            pass"),
    "votes-twice": ('free = self.vote in (0, m["from"])', "free = True"),
    "refuses-appends": ('previous > self.commit and self.term_at(previous) != m["log_term"]', "previous > 0"),
    "commits-alone": ("[len(self.voters) // 2]", "[0]"),
    "forgets-itself": ("| {self.id: self.last}", "| {self.id: 0 if self.progress else self.last}"),
    "heartbeat-commits-too-much": ("commit=min(self.commit, progress.match)", "commit=self.commit"),
    "match-without-acknowledgement": ('progress.match = max(progress.match, m["index"])',
                                      'progress.match = max(progress.match, m["index"], progress.next - 1)'),
}


def main(name: str) -> None:
    source = RAFT.read_text(encoding="utf-8")
    change = CHANGES[name]
    for right, wrong in zip(change[::2], change[1::2]):
        if right not in source:
            sys.exit(f"raft.py no longer has the line that {name} changes: {right}")
        source = source.replace(right, wrong, 1)
    sys.argv = [str(RAFT)]
    exec(compile(source, str(RAFT), "exec"), {"__name__": "__main__", "__file__": str(RAFT)})


if __name__ == "__main__":
    main(sys.argv[1])

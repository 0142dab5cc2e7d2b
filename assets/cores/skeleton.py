#!/usr/bin/env python3
"""A Raft core without Raft's rules. Copy it, write them, and run it (Python 3.9 or later):

    raftarium --core "python3 skeleton.py"

Each place that says "Yours" wants a rule. It runs as it is, and elects nobody. Begin with terms, in step()
and become_follower(); then come elections, from tick() to become_leader(). raft.py has all of it.

Raftarium starts this program once for each node that is up. It is the clock, the network, the disk and
the clients: it writes one call a line to standard input, and reads one answer a line from standard output.
So nothing can be printed there. print() writes to standard error here, and Raftarium shows such a line at
the event during which it came.

After each call, ready() says what is to be written, sent and applied. Until all of that is done, nothing
is called but apply_change(). So no message leaves before what it says is on the disk, and a crash needs no
code: the next process starts from what was written.

The same calls must have the same answers each time. So time is what tick() counts, and chance is self.random.

"§5.2" is a section of the paper "In Search of an Understandable Consensus Algorithm (Extended Version)",
"thesis" is Diego Ongaro's "Consensus: Bridging Theory and Practice".
"""

import base64
import json
import os
import sys
from dataclasses import dataclass
from enum import IntEnum
from random import Random
from typing import Any, Literal

Json = dict[str, Any]


class Msg(IntEnum):
    """The numbers that Raftarium knows messages by."""

    APPEND = 3
    APPEND_RESPONSE = 4
    REQUEST_VOTE = 5
    REQUEST_VOTE_RESPONSE = 6
    SNAPSHOT = 7
    HEARTBEAT = 8
    HEARTBEAT_RESPONSE = 9
    TIMEOUT_NOW = 12


RESPONSE = {
    Msg.APPEND: Msg.APPEND_RESPONSE,
    Msg.REQUEST_VOTE: Msg.REQUEST_VOTE_RESPONSE,
    Msg.SNAPSHOT: Msg.APPEND_RESPONSE,
    Msg.HEARTBEAT: Msg.HEARTBEAT_RESPONSE,
}


class Refused(Exception):
    """What was asked for cannot be done now. Raftarium shows why, and goes on."""


@dataclass
class Progress:
    """What a leader knows of another member's log."""

    next: int  # the entry to send next
    match: int = 0  # the last entry that is known to be there
    snapshot_due: int = 0  # until this tick a snapshot may still be on its way


class Raft:
    def __init__(self, start: Json) -> None:
        self.id: int = start["id"]
        self.voters: set[int] = set(start["voters"])
        self.election_tick: int = start["election_tick"]
        self.heartbeat_tick: int = start["heartbeat_tick"]
        self.random = Random(f"{start['seed']} {self.id}")

        # What the disk holds. A snapshot stands for the entries up to its index.
        self.saved: Json = {"term": 0, "vote": 0, "commit": 0, **(start.get("hard_state") or {})}
        self.term: int = self.saved["term"]
        self.vote: int = self.saved["vote"]  # 0: nobody
        self.snapshot: Json = start.get("snapshot") or {"metadata": {"index": 0, "term": 0}}
        self.log: list[Json] = start.get("entries") or []
        self.applied: int = start.get("applied", 0)
        self.commit: int = max(self.saved["commit"], self.applied)

        self.role: Literal["follower", "candidate", "leader"] = "follower"
        self.leader = 0  # 0: unknown
        self.clock = 0
        self.elapsed = 0  # ticks since a leader was heard or a vote was given
        self.limit = self.election_timeout()
        self.votes: dict[int, bool] = {}  # a candidate's
        self.progress: dict[int, Progress] = {}  # a leader's, as is what follows
        self.last_change = 0  # no change of members is behind this index
        self.transferee = 0
        self.transfer_end = 0

        # What the next Ready holds, beside what has changed.
        self.written = self.last  # entries behind it are to be written
        self.installed = False  # a snapshot has come from the leader
        self.messages: list[Json] = []

    # The log

    @property
    def first(self) -> int:
        """The index of log[0]."""
        return int(self.snapshot["metadata"]["index"]) + 1

    @property
    def last(self) -> int:
        return self.first + len(self.log) - 1

    def term_at(self, index: int) -> int:
        """0 where there is no entry."""
        if index == self.first - 1:
            return int(self.snapshot["metadata"]["term"])
        return int(self.log[index - self.first]["term"]) if self.first <= index <= self.last else 0

    def append(self, data: str, entry_type: int = 0) -> None:
        """Puts an entry into the leader's own log, and sends it."""
        self.log.append({"entry_type": entry_type, "term": self.term, "index": self.last + 1, "data": data})
        self.send_appends()
        self.advance_commit()  # a leader without followers is a majority

    # Elections

    def election_timeout(self) -> int:
        """Differs from node to node, so that votes are seldom split (§5.2)."""
        return self.election_tick + self.random.randrange(self.election_tick)

    def tick(self) -> None:
        self.clock += 1
        # Yours: who does not lead counts `elapsed`, and campaigns when it reaches `limit` (§5.2).
        # Yours: a leader sends heartbeats every `heartbeat_tick` ticks (§5.2). They bring the commit index,
        # but not beyond what the follower is known to have.
        # Yours: a transfer that took an election timeout has failed (thesis §3.10).

    def campaign(self) -> None:
        """Begins a term and asks for its votes (§5.2)."""
        # Yours: become a candidate of the next term, vote for yourself, start `elapsed` again with a new
        # `limit`, and send each other voter a REQUEST_VOTE whose `index` and `log_term` are those of your last
        # entry. A leader or somebody who is no voter does not campaign.
        raise Refused("campaign() is still to be written (§5.2)")

    def handle_request_vote(self, m: Json) -> None:
        # Yours: one vote a term (§5.2), and only for a log that is not behind yours (§5.4.1). Answer with a
        # REQUEST_VOTE_RESPONSE, where `reject` says no. A vote that was given starts `elapsed` again.
        pass

    def count_vote(self, voter: int, granted: bool) -> None:
        # Yours: a candidate that has the votes of a majority leads (§5.2). A vote may come twice, or when you
        # lead or follow already: then it counts no more.
        pass

    def is_majority(self, nodes: set[int]) -> bool:
        return 2 * len(nodes & self.voters) > len(self.voters)

    def become_follower(self, term: int, leader: int) -> None:
        # Yours: a newer term is yours from now on, and begins without a vote (§5.1). In the same term a vote that
        # was given stays.
        self.role = "follower"
        self.leader = leader

    def become_leader(self) -> None:
        # Yours: begin with a Progress for each other voter (§5.3), and with an empty entry of your term,
        # self.append(""): what earlier leaders left is committed along with it (§8).
        pass

    # Replication

    def send_appends(self) -> None:
        for to in self.progress:
            self.send_append(to)

    def send_append(self, to: int) -> None:
        """Sends the entries from `next` on, or the snapshot, if the log begins behind them (§5.3, §7)."""
        # Yours: an APPEND has `index` and `log_term` of the entry before the first of its `entries`, and the
        # leader's `commit`. A SNAPSHOT has `snapshot`; wait before you send it again.

    def handle_append(self, m: Json) -> None:
        # Yours: refuse what does not fit behind your log: `reject` in the APPEND_RESPONSE (§5.3).
        # Yours: cut off what contradicts the leader, and only that, since messages may come late and twice.
        # `written` must not stay behind the cut. Answer with the `index` up to which the logs agree.
        # Yours: what the leader has committed and you have is committed (§5.3).
        pass

    def handle_append_response(self, m: Json) -> None:
        # Yours: after a refusal go back and send again; else take note, and see what is committed (§5.3).
        # Yours: a transferee that has everything gets a TIMEOUT_NOW (thesis §3.10).
        pass

    def advance_commit(self) -> None:
        """Commits what a majority has, if it is of this term: older entries follow it (§5.4.2, figure 8)."""
        # Yours: raise `commit`, and let the followers know.

    def handle_snapshot(self, m: Json) -> None:
        """Takes the leader's snapshot in place of the log (§7)."""
        # Yours: only if it is ahead of your commit index. A log that has its last entry is kept. Else it brings
        # the voters, `applied` and `written` begin behind it, and `installed` hands it to the host. Answer with
        # an APPEND_RESPONSE.

    def compact(self, snapshot: Json) -> None:
        """The host has a snapshot of its state, and has dropped the log up to there."""
        behind = snapshot["metadata"]["index"] + 1 - self.first
        if behind > 0:
            self.log = self.log[behind:]
            self.snapshot = snapshot

    # What clients and operators ask for

    def propose(self, data: str, entry_type: int = 0) -> None:
        if self.role != "leader":
            raise Refused("it does not lead")
        if self.transferee:
            raise Refused(f"it hands the lead to n{self.transferee}")
        self.append(data, entry_type)

    def change(self, change: Json) -> None:
        """Adds or removes one member, so that majorities before and after it overlap (thesis §4.1)."""
        if self.role == "leader" and self.last_change > self.applied:
            raise Refused("another change of members may be under way")
        self.propose(base64.b64encode(json.dumps(change).encode()).decode(), entry_type=1)
        self.last_change = self.last

    def apply_change(self, change: Json) -> None:
        """Such an entry is committed. At each node it counts from the moment when that node applies it."""
        node = change["node_id"]
        if change.get("change_type", 0) == 0:
            self.voters.add(node)
            if self.role == "leader" and node != self.id:
                self.progress.setdefault(node, Progress(next=self.last + 1))
                self.send_append(node)
            return
        self.voters.discard(node)
        self.progress.pop(node, None)
        if self.role == "leader":
            if node == self.id:
                self.become_follower(self.term, leader=0)
            else:
                self.advance_commit()  # a smaller majority may have more

    def transfer(self, to: int) -> None:
        """Lets a follower with the whole log campaign at once (thesis §3.10)."""
        # Yours: send it a TIMEOUT_NOW, if need be after the entries that it lacks. Until then propose nothing.
        raise Refused("transfer() is still to be written (thesis §3.10)")

    # Messages

    def send(self, to: int, msg_type: Msg, **fields: Any) -> None:
        self.messages.append({"msg_type": msg_type, "from": self.id, "to": to, "term": self.term, **fields})

    def step(self, message: Json) -> None:
        m: Json = {"log_term": 0, "index": 0, "entries": [], "commit": 0, "reject": False, **message}
        # Yours: a newer term makes everybody a follower. What is of an older one is refused with a RESPONSE, so
        # that its sender learns of the newer one, or ignored (§5.1).
        # Yours: who hears the leader of this term, by an APPEND, a HEARTBEAT or a SNAPSHOT, follows it, and
        # starts `elapsed` again (§5.2).

        kind = m["msg_type"]
        from_follower = self.role == "leader" and m["from"] in self.progress
        if kind == Msg.REQUEST_VOTE:
            self.handle_request_vote(m)
        elif kind == Msg.REQUEST_VOTE_RESPONSE:
            self.count_vote(m["from"], not m["reject"])
        elif kind == Msg.APPEND:
            self.handle_append(m)
        elif kind == Msg.SNAPSHOT:
            self.handle_snapshot(m)
        elif kind == Msg.HEARTBEAT:
            self.commit = max(self.commit, m["commit"])
            self.send(m["from"], Msg.HEARTBEAT_RESPONSE)
        elif kind == Msg.APPEND_RESPONSE and from_follower:
            self.handle_append_response(m)
        elif kind == Msg.HEARTBEAT_RESPONSE and from_follower:
            if self.progress[m["from"]].match < self.last:
                self.send_append(m["from"])
        elif kind == Msg.TIMEOUT_NOW:
            self.campaign()

    # The host's side

    def ready(self) -> Json:
        """What is to be written, sent and applied, in this order. From here on it counts as done."""
        ready: Json = {}
        hard_state = {"term": self.term, "vote": self.vote, "commit": self.commit}
        if hard_state != self.saved:
            ready["hard_state"] = self.saved = hard_state
        if self.installed:
            ready["snapshot"] = self.snapshot
        if self.written < self.last:
            ready["entries"] = self.log[self.written + 1 - self.first:]
        if self.applied < self.commit:
            ready["committed_entries"] = self.log[self.applied + 1 - self.first:self.commit + 1 - self.first]
        if self.messages:
            ready["messages"] = self.messages
        self.installed = False
        self.written = self.last
        self.applied = self.commit
        self.messages = []
        return ready

    def advance(self) -> None:
        """All that the last Ready asked for is done."""
        pass  # ready() has counted on it

    def status(self) -> Json:
        status: Json = {"term": self.term, "vote": self.vote, "leader": self.leader, "role": self.role,
                        "commit": self.commit}
        if self.role == "leader":
            status["progress"] = {node: {"match": p.match, "next": p.next} for node, p in self.progress.items()}
        else:
            status["timer"] = {"elapsed": self.elapsed, "limit": self.limit}
        return status


# The frame: it reads the calls, and writes the answers. It needs no change.

# Each call is a method of Raft, and these fields are its arguments.
CALLS: Json = {"tick": [], "step": ["message"], "propose": ["data"], "campaign": [], "transfer": ["to"], "change": ["change"],
               "apply_change": ["change"], "compact": ["snapshot"], "advance": []}
LIBRARY = ("<", os.path.dirname(os.__file__))


class Lines:
    """Notes the lines that run in one call. Step asks for them, in a process of its own."""

    def __init__(self) -> None:
        self.is_ready = False
        self.earlier: list[Json] = []  # the call's own functions, once ready() runs
        self.functions: dict[Any, Json] = {}  # by their code, in the order of their last calls
        self.open: list[list[int]] = []  # the lines of each function that has not returned yet

    def run(self, function: Any, *arguments: Any) -> Any:
        self.is_ready = function.__name__ == "ready"
        if self.is_ready:
            self.earlier, self.functions = list(self.functions.values()), {}
        sys.settrace(self.enter)
        try:
            return function(*arguments)
        finally:
            sys.settrace(None)

    def enter(self, frame: Any, *_: Any) -> Any:
        code = frame.f_code
        if code.co_filename.startswith(LIBRARY) or "-packages" in code.co_filename:
            return None
        if code.co_name.startswith("<") and self.open:  # a comprehension or a lambda is part of its function
            self.open.append(self.functions.get(frame.f_back.f_code, {}).get("ran", []))
            return self.note
        ran = self.functions.pop(code, {}).get("ran", [])
        self.functions[code] = {"file": code.co_filename, "function": code.co_name, "line": code.co_firstlineno,
                                "depth": len(self.open), "called_at": frame.f_back.f_lineno, "ran": ran, "ready": self.is_ready}
        self.open.append(ran)
        return self.note

    def note(self, frame: Any, event: str, _: Any) -> Any:
        if event == "line":
            self.open[-1].append(frame.f_lineno)
            if len(self.open[-1]) > 2_000_000:
                raise TimeoutError("this call does not end")
        elif event == "return":
            self.open.pop()
        return self.note

    def report(self, error: Any = None) -> list[Json]:
        innermost: Json = {}
        link = error and error.__traceback__
        while link:
            innermost, link = self.functions.get(link.tb_frame.f_code, innermost), link.tb_next
        innermost["raised"] = type(error).__name__
        return [{**function, "ran": list(dict.fromkeys(function["ran"][::-1]))[::-1]}
                for function in [*self.earlier, *self.functions.values()]]


def run_plainly(function: Any, *arguments: Any) -> Any:
    return function(*arguments)


def run_in_debugger(function: Any, *arguments: Any) -> Any:
    if "pydevd" in sys.modules:  # VS Code or PyCharm
        breakpoint()
        return function(*arguments)  # step into this call
    import pdb
    sys.stdout = sys.__stdout__
    debugger: Any = pdb.Pdb()
    debugger.set_quit = sys.exit  # otherwise half a call would get an answer
    return debugger.runcall(function, *arguments)


def carry_out(raft: Any, request: Json, run: Any) -> tuple[Raft, Json]:
    name = request["call"]
    answer: Json = {}
    if name == "start":
        raft = run(Raft, request)
    else:
        try:
            if name not in CALLS:
                raise Refused(f"there is no call {name}")
            run(getattr(raft, name), *[request[field] for field in CALLS[name]])
        except Refused as refusal:
            answer["error"] = str(refusal)
    if name != "apply_change":
        answer["ready"] = raft.ready() if run is run_in_debugger else run(raft.ready)
    answer["status"] = raft.status()
    return raft, {key: part for key, part in answer.items() if part}


def is_file_of_calls(word: str) -> bool:
    if not os.path.isfile(word):
        return word.endswith(".calls")
    with open(word, "rb") as file:
        return b'"call"' in file.readline()


def main() -> None:
    """Plays standard input, or a file from `raftarium core calls`. With --debug, pdb stops at the file's last call."""
    files = [word for word in sys.argv[1:] if is_file_of_calls(word)]
    debugging = "--debug" in sys.argv or "bdb" in sys.modules or "pydevd" in sys.modules
    answers, sys.stdout = sys.stdout, sys.stderr
    raft = None
    calls = open(files[-1], encoding="utf-8") if files else sys.stdin
    while line := calls.readline():
        request = json.loads(line)
        if request.pop("lines", False):
            lines = Lines()
            try:
                raft, answer = carry_out(raft, request, run_plainly if request["call"] == "advance" else lines.run)
            except Exception as error:
                print(json.dumps({"failed": type(error).__name__, "lines": lines.report(error)}), file=answers, flush=True)
                raise
            answer["lines"] = lines.report()
        elif request.pop("stop", False) and debugging:
            raft, answer = carry_out(raft, request, run_in_debugger)
        else:
            raft, answer = carry_out(raft, request, run_plainly)
            if files and debugging:
                continue  # thousands of earlier answers would only fill the terminal
        print(json.dumps(answer), file=answers, flush=True)


if __name__ == "__main__":
    main()

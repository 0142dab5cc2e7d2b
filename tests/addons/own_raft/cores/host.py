"""A small host for consensus cores behind a pipe: clock, network, disks and crashes from a seed, and checks.

It is written from the protocol alone, and shares no code with the program's own host.
"""

import base64
import heapq
import json
import subprocess
import tempfile
from collections import deque
from dataclasses import dataclass, field
from random import Random
from typing import Any, Callable, Iterable, Sequence

Json = dict[str, Any]

# Parts of a tick, so that messages and disks have delays that no clock agrees with.
TICK = 10
ELECTION_TICK = 10
HEARTBEAT_TICK = 2


class Violation(Exception):
    """The core broke a property of Raft, or of the protocol."""


def sorted_by_receiver(answer: Json) -> Json:
    """Many cores iterate over a map, so the order of receivers says nothing."""
    if "messages" in answer.get("ready", {}):
        answer["ready"]["messages"].sort(key=lambda message: message["to"])
    return answer


class Process:
    """One life of a core, and all that was said in it."""

    def __init__(self, command: Sequence[str]) -> None:
        self.errors = tempfile.TemporaryFile("w+")
        self.pipe = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self.errors, text=True)
        self.said: list[tuple[str, Json]] = []

    def call(self, line: str) -> Json:
        assert self.pipe.stdin and self.pipe.stdout
        self.pipe.stdin.write(line + "\n")
        self.pipe.stdin.flush()
        text = self.pipe.stdout.readline()
        if not text.endswith("\n"):
            self.pipe.wait()
            self.errors.seek(0)
            raise Violation(f"no answer to {line[:200]}, exit status {self.pipe.returncode}: {self.errors.read()[-2000:]}")
        answer = sorted_by_receiver(json.loads(text))
        self.said.append((line, answer))
        return answer

    def end(self) -> None:
        self.pipe.kill()
        self.pipe.communicate()
        self.errors.close()


@dataclass
class Disk:
    """What is durable. Entries begin behind the snapshot."""

    voters: set[int]
    hard_state: Json = field(default_factory=dict)
    entries: list[Json] = field(default_factory=list)
    snapshot: Json | None = None
    applied: int = 0

    @property
    def before(self) -> int:
        """The last index that the snapshot stands for."""
        return int(self.snapshot["metadata"]["index"]) if self.snapshot else 0

    @property
    def last(self) -> int:
        return self.before + len(self.entries)

    def applied_entries(self) -> list[Json]:
        return self.entries[:self.applied - self.before]

    def term_at(self, index: int) -> int:
        if index == self.before:
            return int(self.snapshot["metadata"]["term"]) if self.snapshot else 0
        return int(self.entries[index - self.before - 1]["term"])


@dataclass
class Node:
    id: int
    disk: Disk
    process: Process | None = None
    open: Json | None = None  # the Ready that is being written
    waiting: deque[Json] = field(default_factory=deque)
    status: Json = field(default_factory=dict)


def change_of(data: str) -> Json:
    """The ConfChange in an entry: an object as JSON, or protobuf, where both numbers are a byte each here."""
    text = base64.b64decode(data)
    if text.startswith(b"{"):
        change = json.loads(text)
        return {"change_type": change.get("change_type", 0), "node_id": change["node_id"]}
    fields = dict(zip(text[0::2], text[1::2]))
    return {"change_type": fields.get(0x08, 0), "node_id": fields[0x10]}


class Cluster:
    def __init__(self, command: Sequence[str], seed: int, nodes: int, members: int) -> None:
        self.command = command
        self.seed = seed
        self.random = Random(seed)
        self.now = 0
        self.queue: list[tuple[int, int, Callable[[], None]]] = []
        self.count = 0
        self.loss = 0.0
        self.cut: set[int] = set()  # nodes that hear only each other
        self.ended: list[Process] = []
        # What was seen of all nodes, for the checks.
        self.leaders: dict[int, int] = {}  # by term
        self.votes: dict[tuple[int, int], int] = {}  # by term and voter
        self.written: dict[tuple[int, int], tuple[str, int]] = {}  # by index and term: data, term of the entry before it
        self.committed: dict[int, tuple[int, str, int]] = {}  # by index: term, data, term in which it was first applied
        self.installed = 0  # snapshots
        self.members: dict[int, set[int]] = {0: set(range(1, members + 1))}  # by index
        self.nodes = {id: Node(id, Disk(set(self.members[0]))) for id in range(1, nodes + 1)}
        for node in self.nodes.values():
            self.start(node)
            self.at(self.random.randrange(TICK), lambda node=node: self.tick(node))  # type: ignore[misc]

    # Time

    def at(self, delay: int, what: Callable[[], None]) -> None:
        self.count += 1  # ties are broken by it
        heapq.heappush(self.queue, (self.now + delay, self.count, what))

    def run(self, ticks: int, until: Callable[[], bool] = lambda: False) -> bool:
        end = self.now + ticks * TICK
        while self.queue[0][0] <= end:
            self.now, _, what = heapq.heappop(self.queue)
            what()
            if until():
                return True
        self.now = end
        return False

    def tick(self, node: Node) -> None:
        self.request(node, {"call": "tick"})
        self.at(TICK, lambda: self.tick(node))

    # A node's life

    def start(self, node: Node) -> None:
        disk = node.disk
        node.process = Process(self.command)
        request = {"call": "start", "protocol": 1, "id": node.id, "voters": sorted(disk.voters), "election_tick": ELECTION_TICK,
                   "heartbeat_tick": HEARTBEAT_TICK, "seed": self.random.randrange(2**63), "hard_state": disk.hard_state,
                   "applied": disk.applied, "entries": disk.entries}
        if disk.snapshot:
            request["snapshot"] = disk.snapshot
        self.request(node, request)

    def crash(self, node: Node) -> None:
        if not node.process:
            return
        # The write that was under way may have reached the disk, though nobody was told.
        if node.open and self.random.random() < 0.5:
            self.write(node, node.open)
        node.process.end()
        self.ended.append(node.process)
        node.process = None
        node.open = None
        node.status = {}
        node.waiting.clear()

    def request(self, node: Node, request: Json) -> None:
        if node.process:
            node.waiting.append(request)
            self.work(node)

    def work(self, node: Node) -> None:
        while node.waiting and node.open is None:
            self.call(node, node.waiting.popleft())

    def call(self, node: Node, request: Json) -> None:
        assert node.process
        process = node.process
        answer = process.call(json.dumps(request))
        if "status" in answer:
            node.status = answer["status"]
            self.see_status(node)
        if "ready" not in answer:
            return
        if request["call"] == "apply_change":
            raise Violation("an answer to apply_change holds a Ready")
        node.open = answer["ready"]
        if {"hard_state", "entries", "snapshot"} & answer["ready"].keys():
            self.at(self.random.randint(1, TICK), lambda: self.durable(node, process))
        else:
            self.durable(node, process)

    def durable(self, node: Node, process: Process) -> None:
        if node.process is not process or node.open is None:
            return  # it crashed before
        ready = node.open
        self.write(node, ready)
        for message in ready.get("messages", ()):
            self.send(node, message)
        for entry in ready.get("committed_entries", ()):
            self.apply(node, entry)
        node.open = None
        self.call(node, {"call": "advance"})
        self.work(node)

    def write(self, node: Node, ready: Json) -> None:
        disk = node.disk
        if "hard_state" in ready:
            disk.hard_state = ready["hard_state"]
            self.see_vote(disk.hard_state.get("term", 0), node.id, disk.hard_state.get("vote", 0))
        if "snapshot" in ready:
            self.install(disk, ready["snapshot"])
        for entry in ready.get("entries", ()):
            index = entry["index"]
            if not disk.before < index <= disk.last + 1:
                raise Violation(f"n{node.id} writes entry {index} behind {disk.last}")
            if index <= disk.applied and disk.term_at(index) != entry["term"]:
                raise Violation(f"n{node.id} overwrites entry {index}, which it has applied")
            del disk.entries[index - disk.before - 1:]
            this = (entry.get("data") or "", disk.term_at(index - 1))
            if self.written.setdefault((index, entry["term"]), this) != this:
                raise Violation(f"log matching: two entries {index} of term {entry['term']}")
            disk.entries.append(entry)

    def install(self, disk: Disk, snapshot: Json) -> None:
        at = snapshot["metadata"]
        if at["index"] < disk.applied:
            raise Violation(f"a snapshot of {at['index']} takes a state back that is at {disk.applied}")
        if at["index"] not in self.committed or self.committed[at["index"]][0] != at["term"]:
            raise Violation(f"a snapshot of {at}, which nobody has applied")
        self.installed += 1
        disk.snapshot = snapshot
        disk.entries = []
        disk.applied = at["index"]
        disk.voters = set(at["conf_state"]["nodes"])
        if disk.voters != self.members[disk.applied]:
            raise Violation(f"the snapshot of {disk.applied} has other members: {disk.voters}")

    def apply(self, node: Node, entry: Json) -> None:
        disk, index, term, data = node.disk, entry["index"], entry["term"], entry.get("data") or ""
        if index != disk.applied + 1 or index > disk.last or disk.term_at(index) != term:
            raise Violation(f"n{node.id} applies entry {index} of term {term} behind {disk.applied}; its log ends at {disk.last}")
        known = self.committed.setdefault(index, (term, data, node.status["term"]))
        if known[:2] != (term, data):
            raise Violation(f"state machine safety: n{node.id} applies another entry {index}")
        disk.applied = index
        if entry.get("entry_type", 0) == 1:
            change = change_of(data)
            disk.voters = disk.voters - {change["node_id"]} if change["change_type"] else disk.voters | {change["node_id"]}
            self.call(node, {"call": "apply_change", "change": change})
        self.members.setdefault(index, set(disk.voters))

    def compact(self, node: Node) -> None:
        disk = node.disk
        index = disk.applied - 1
        if not node.process or node.open is not None or index <= disk.before:
            return
        snapshot = {"data": base64.b64encode(f"s{index}".encode()).decode(),
                    "metadata": {"conf_state": {"nodes": sorted(self.members[index])}, "index": index, "term": disk.term_at(index)}}
        disk.entries = disk.entries[index - disk.before:]
        disk.snapshot = snapshot
        self.request(node, {"call": "compact", "snapshot": snapshot})

    # The network

    def send(self, node: Node, message: Json) -> None:
        to = message["to"]
        if message["from"] != node.id or to not in self.nodes:
            raise Violation(f"n{node.id} sends a message from n{message['from']} to n{to}")
        if message["msg_type"] == 6 and not message.get("reject"):
            self.see_vote(message.get("term", 0), node.id, to)
        for _ in range(2 if self.random.random() < self.loss / 2 else 1):
            if self.random.random() >= self.loss:
                self.at(self.random.randint(1, 2 * TICK), lambda: self.deliver(message))

    def deliver(self, message: Json) -> None:
        if (message["from"] in self.cut) == (message["to"] in self.cut):
            self.request(self.nodes[message["to"]], {"call": "step", "message": message})

    # Checks

    def see_vote(self, term: int, voter: int, candidate: int) -> None:
        if candidate and self.votes.setdefault((term, voter), candidate) != candidate:
            raise Violation(f"n{voter} votes for n{self.votes[term, voter]} and n{candidate} in term {term}")

    def see_status(self, node: Node) -> None:
        term = node.status["term"]
        if node.status["role"] not in (2, "leader"):
            return
        if term not in self.leaders:
            self.leaders[term] = node.id
            for index, (entry_term, _, applied_in) in self.committed.items():
                # Else an election of an earlier term has ended late.
                if applied_in < term and index > node.disk.before and (
                        index > node.disk.last or node.disk.term_at(index) != entry_term):
                    raise Violation(f"leader completeness: n{node.id} leads term {term} without entry {index}")
        if self.leaders[term] != node.id:
            raise Violation(f"election safety: n{self.leaders[term]} and n{node.id} lead term {term}")

    def leader(self) -> Node | None:
        """The one of the newest term."""
        leading = [(node.status["term"], node.id) for node in self.nodes.values() if node.status.get("role") in (2, "leader")]
        return self.nodes[max(leading)[1]] if leading else None

    def newest_members(self) -> set[int]:
        return self.members[max(self.members)]

    def end(self) -> list[Process]:
        """Ends what still runs. Returns all lives that there were."""
        for node in self.nodes.values():
            if node.process:
                node.process.end()
                self.ended.append(node.process)
                node.process = None
        return self.ended


def repeat(lives: Iterable[Process], command: Sequence[str]) -> None:
    """Sees that the same calls have the same answers in another process."""
    for life in lives:
        process = Process(command)
        try:
            for number, (line, answer) in enumerate(life.said):
                if process.call(line) != answer:
                    raise Violation(f"call {number} has another answer the second time: {line[:200]}")
        finally:
            process.end()


def play(command: Sequence[str], seed: int, nodes: int, members: int, ticks: int) -> Cluster:
    """A run with faults, the end of all faults, and a command that must then reach every member.

    Raises Violation, with the seed.
    """
    cluster = Cluster(command, seed, nodes, members)
    try:
        cluster.loss = 0.1
        for _ in range(ticks // 5):
            disturb(cluster)
            cluster.run(5)
        heal(cluster)
        # Some of them, since it takes longer to start a process than to call it.
        repeat(cluster.end()[::4], command)
    except Violation as violation:
        raise Violation(f"seed {seed}, tick {cluster.now // TICK}: {violation}") from None
    finally:
        cluster.end()
    return cluster


def disturb(cluster: Cluster) -> None:
    """Clients write all the time, and sometimes something else happens."""
    random = cluster.random
    leader = cluster.leader()
    node = cluster.nodes[random.choice(sorted(cluster.nodes))]
    if leader:
        for number in range(random.randrange(4)):
            data = base64.b64encode(f"{cluster.now} {number}".encode()).decode()
            cluster.request(leader, {"call": "propose", "data": data})
    match random.randrange(16):
        case 0 | 1:
            cluster.crash(node)
        case 2 | 3 | 4:
            if not node.process:
                cluster.start(node)
        case 5:
            cluster.cut = set(random.sample(sorted(cluster.nodes), len(cluster.nodes) // 2))
        case 6 | 7:
            cluster.cut = set()
        case 8 | 9:
            cluster.compact(node)
        case 10:
            cluster.request(node, {"call": "campaign"})
        case 11:
            if leader and node is not leader and node.id in cluster.newest_members():
                cluster.request(leader, {"call": "transfer", "to": node.id})
        case 12 | 13:
            members = cluster.newest_members()
            remove = node.id in members
            if leader and len(cluster.nodes) > 3 and not (remove and len(members) <= 3):
                cluster.request(leader, {"call": "change", "change": {"change_type": int(remove), "node_id": node.id}})


def heal(cluster: Cluster) -> None:
    cluster.loss = 0
    cluster.cut = set()
    data = base64.b64encode(b"the last one").decode()

    def everywhere() -> bool:
        return all(any(entry.get("data") == data for entry in cluster.nodes[id].disk.applied_entries())
                   for id in cluster.newest_members())

    # A leader may be on its way out, so a client tries more than once.
    for _ in range(20):
        for node in cluster.nodes.values():
            # Who was removed and does not know it would go on asking for votes (thesis §4.2.3).
            if node.id not in cluster.newest_members():
                cluster.crash(node)
            elif not node.process:
                cluster.start(node)
        cluster.run(2 * ELECTION_TICK)
        leader = cluster.leader()
        if leader:
            cluster.request(leader, {"call": "propose", "data": data})
            if cluster.run(ELECTION_TICK, everywhere):
                return
    raise Violation("progress: no command reaches all members, though nothing fails any more")

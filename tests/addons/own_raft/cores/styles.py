#!/usr/bin/env python3
"""Runs second_core.py in other styles, as a core: styles.py NAME... An earlier name overrides a later one.

Those in CORRECT keep every rule of Raft, and no check may accuse them. Put `tinykv` last for `core check` without --lab."""

import sys

from second_core import APPEND, APPEND_REPLY, CANDIDATE, LEADER, SNAPSHOT, VOTE, VOTE_REPLY, Message, Server, main

HEARTBEAT, HEARTBEAT_REPLY, TIMEOUT_NOW = 8, 9, 12


class NoOp(Server):
    """A new leader appends an empty entry."""

    def take_office(self):
        self.countdown = self.heartbeat_interval
        self.on_propose(Message())


class Transfers(Server):
    """A leader hands over to a follower that has its whole log."""

    successor = 0

    def on_transfer(self, call):
        if self.state != LEADER or call.to not in self.peers():
            return "only a leader can hand over, and only to another member"
        self.successor = call.to
        self.hand_over()

    def hand_over(self):
        if self.match_index.get(self.successor) == max(self.log):
            self.post(self.successor, TIMEOUT_NOW)
            self.successor = 0

    def acknowledged(self, peer, index):
        super().acknowledged(peer, index)
        self.hand_over()

    def enter_term(self, term):
        super().enter_term(term)
        self.successor = 0

    def receive(self, message):
        if message.msg_type == TIMEOUT_NOW and message.term == self.current_term:
            self.on_campaign(message)
        super().receive(message)


class Members(Server):
    """The members change one at a time, when the entry is applied."""

    def on_change(self, call):
        from binascii import b2a_base64
        if self.log[self.commit_index].term != self.current_term or any(e.entry_type for e in self.entries_after(self.commit_index)):
            return "an earlier change may not be committed yet"
        change = b'{"change_type":%d,"node_id":%d}' % (call.change.change_type, call.change.node_id)
        return self.on_propose(Message(data=b2a_base64(change, newline=False).decode(), entry_type=1))

    def on_apply_change(self, call):
        node = call.change.node_id
        if call.change.change_type == 1:
            self.members = [member for member in self.members if member != node]
        elif node not in self.members:
            self.members = [*self.members, node]
            self.next_index[node], self.match_index[node] = max(self.log) + 1, 0
        if self.state == LEADER and self.me in self.members:
            self.count_replicas()
        elif self.state == LEADER:
            self.follow(0)

    def install_snapshot(self, args):
        reply = super().install_snapshot(args)
        if self.snapshot is args.snapshot:
            self.members = args.snapshot.metadata.conf_state.nodes
        return reply

    def on_campaign(self, call):
        return super().on_campaign(call) if self.me in self.members else "it is not a member"

    def receive(self, message):
        if message.sender in self.members or message.msg_type not in (APPEND_REPLY, VOTE_REPLY):
            super().receive(message)


class TinyKv(Members, Transfers, NoOp):
    """It has all that TinyKV's lab asks for."""


class OneEntry(Server):
    """An append has at most one entry, and its acknowledgement brings the next one."""

    batch = 1

    def post_append(self, peer, previous, entries):
        super().post_append(peer, previous, entries[:self.batch])

    def acknowledged(self, peer, index):
        more = self.match_index[peer] < index < max(self.log)
        super().acknowledged(peer, index)
        if more:
            self.replicate(peer)


class Batches(OneEntry):
    """An append has at most eight entries."""

    batch = 8


class BackByTerm(Server):
    """A refusal names the conflicting term in fields of its own, and the leader skips that term. It needs these fields."""

    def refusal(self, args):
        if args.index > max(self.log):
            return dict(reject=True, conflict_term=-1, conflict_index=max(self.log) + 1)
        term = self.log[args.index].term
        return dict(reject=True, conflict_term=term, conflict_index=min(index for index in self.log if self.has(index, term)))

    def append_entries(self, args):
        return {"conflict_term": -1, "conflict_index": 0, **super().append_entries(args)}

    def install_snapshot(self, args):
        return {"conflict_term": -1, "conflict_index": 0, **super().install_snapshot(args)}

    def refused(self, peer, reply):
        wanted = max((index + 1 for index in self.log if self.has(index, reply["conflict_term"])), default=reply["conflict_index"])
        wanted = max(wanted, self.match_index[peer] + 1)
        if reply["conflict_index"] and wanted < self.next_index[peer]:
            self.next_index[peer] = wanted
            self.replicate(peer)


class Optimistic(Server):
    """nextIndex rises when the leader sends. After a refusal, it sends all that was not acknowledged."""

    def post_append(self, peer, previous, entries):
        super().post_append(peer, previous, entries)
        self.next_index[peer] = previous + len(entries) + 1

    def refused(self, peer, reply):
        if reply.index > self.match_index[peer]:
            self.next_index[peer] = self.match_index[peer] + 1
            self.replicate(peer)


class Heartbeats(Server):
    """Heartbeats are messages of their own, and carry no commit index. The reply tells the leader whether to send an append."""

    def heartbeat(self):
        self.countdown = self.heartbeat_interval
        for peer in self.peers():
            self.post(peer, HEARTBEAT)

    def receive(self, message):
        current = message.term == self.current_term
        if message.msg_type == HEARTBEAT:
            if current:
                self.follow(message.sender)
            self.post(message.sender, HEARTBEAT_REPLY, commit=self.commit_index)
        elif message.msg_type == HEARTBEAT_REPLY and current and self.state == LEADER and message.sender in self.members:
            if self.match_index[message.sender] < max(self.log) or message.commit < self.commit_index:
                self.replicate(message.sender)
        super().receive(message)


class Silent(Server):
    """A message of an older term gets no reply."""

    def receive(self, message):
        if message.term == self.current_term:
            super().receive(message)


class Sticky(Server):
    """A node ignores vote requests while it leads, or has heard a leader within an election timeout (§6), except in a transfer."""

    loyal_for = 0
    invited = False

    def follow(self, leader):
        super().follow(leader)
        self.loyal_for = self.shortest_timeout

    def on_tick(self, call):
        self.loyal_for -= 1
        super().on_tick(call)

    def on_campaign(self, call):
        self.invited = call.msg_type == TIMEOUT_NOW
        return super().on_campaign(call)

    def post(self, to, kind, **fields):
        super().post(to, kind, **fields, **(dict(invited=True) if kind == VOTE and self.invited else {}))

    def on_step(self, call):
        loyal = self.state == LEADER or self.leader_id and self.loyal_for > 0
        if call.message.msg_type != VOTE or call.message.invited or not loyal:
            super().on_step(call)


class StepsDown(Server):
    """A leader steps down if it hears no majority for an election timeout."""

    def take_office(self):
        self.heard, self.ticks_led = {self.me}, 0
        super().take_office()

    def receive(self, message):
        if self.state == LEADER and message.term == self.current_term:
            self.heard.add(message.sender)
        super().receive(message)

    def on_tick(self, call):
        if self.state == LEADER:
            self.ticks_led += 1
            if self.ticks_led % self.shortest_timeout == 0:
                if len(self.heard) < self.quorum():
                    self.follow(0)
                self.heard = {self.me}
        super().on_tick(call)


class Ticking(Server):
    """It knows whether the current call is a tick."""

    ticking = False

    def on_tick(self, call):
        self.ticking = True
        super().on_tick(call)

    def ready(self):
        ready = super().ready()
        self.ticking = False
        return ready


class LazyCommit(Ticking):
    """A leader counts replicas only at a tick, and a node applies entries only then."""

    def count_replicas(self):
        pass

    def on_tick(self, call):
        if self.state == LEADER:
            super().count_replicas()
        super().on_tick(call)

    def apply(self):
        if self.ticking:
            super().apply()


class OnTicks(Ticking):
    """A leader sends only at a tick."""

    def replicate(self, peer):
        if self.ticking:
            super().replicate(peer)


class MinimalStatus(Server):
    """The status has only the four fields that the protocol asks for."""

    def status(self):
        return dict(term=self.current_term, vote=self.voted_for, leader=self.leader_id, role=self.state)


class OwnMatch(Server):
    """An acknowledgement has its index in a field of its own, which the leader needs."""

    def acknowledgement(self, index):
        return dict(match_index=index)

    def append_reply(self, reply):
        super().append_reply(reply if reply.reject else Message(reply, index=reply["match_index"]))


class Numbered(Server):
    """Each request has a number, as in an RPC library. A reply counts once, and only with the number of an open request."""

    def __init__(self, start):
        super().__init__(start)
        self.open_requests, self.sent, self.answering = set(), 0, 0

    def post(self, to, kind, **fields):
        number = self.answering
        if kind in (VOTE, APPEND, SNAPSHOT):
            number = self.sent = self.sent + 1
            self.open_requests.add((to, number))
        super().post(to, kind, request=number, **fields)

    def receive(self, message):
        self.answering = message.request
        if message.msg_type in (VOTE_REPLY, APPEND_REPLY):
            if (message.sender, message.request) not in self.open_requests:
                return
            self.open_requests.remove((message.sender, message.request))
        super().receive(message)


class VolatileCommit(Server):
    """The commit index is not stored, as in figure 2. It is safe only with fixed members."""

    def commit(self, index):
        self.commit_index = max(self.commit_index, index)

    def persist(self):
        self.output["hard_state"] = dict(term=self.current_term, vote=self.voted_for)

    def on_change(self, call):
        return "the members are fixed"


class AfterAdvance(Server):
    """Messages wait for the Ready after the one that writes."""

    def ready(self):
        ready = super().ready()
        if "messages" in ready and len(ready) > 1:
            self.output["messages"] = ready.pop("messages")
        return ready


class AsksAgain(Server):
    """A candidate repeats its request at each tick, until it has that node's vote."""

    def on_tick(self, call):
        if self.state == CANDIDATE:
            for peer in self.peers():
                if peer not in self.supporters:
                    self.ask_for_vote(peer)
        super().on_tick(call)


class SkipsCommitted(Server):
    """An append that begins before the commit index is answered with that index, and nothing else happens, as in etcd."""

    def append_entries(self, args):
        if args.term < self.current_term or args.index >= self.commit_index:
            return super().append_entries(args)
        self.follow(args.sender)
        return self.acknowledgement(self.commit_index)


class RefusesCompacted(Server):
    """An append that begins inside the snapshot is refused, and the refusal says where the snapshot ends."""

    def append_entries(self, args):
        if args.term < self.current_term or args.index >= min(self.log):
            return super().append_entries(args)
        self.follow(args.sender)
        return dict(reject=True, index=args.index, snapshot_end=min(self.log))

    def refused(self, peer, reply):
        if not reply.snapshot_end:
            super().refused(peer, reply)
        elif reply.snapshot_end >= self.next_index[peer]:
            self.next_index[peer] = reply.snapshot_end + 1
            self.replicate(peer)


class IgnoresPreviousTerm(Server):
    """Wrong: it only checks that it has an entry at prevLogIndex."""

    def append_entries(self, args):
        return super().append_entries(Message(args, log_term=self.log[args.index].term) if args.index in self.log else args)


class AcknowledgesWholeLog(Server):
    """Wrong: it also acknowledges entries after those of the append."""

    def append_entries(self, args):
        reply = super().append_entries(args)
        return reply if "reject" in reply else self.acknowledgement(max(self.log))

    def acknowledged(self, peer, index):
        super().acknowledged(peer, min(index, max(self.log)))


CORRECT = {
    "paper": Server, "no-op": NoOp, "tinykv": TinyKv, "one-entry": OneEntry, "back-by-term": BackByTerm, "optimistic": Optimistic,
    "heartbeats": Heartbeats, "silent": Silent, "sticky": Sticky, "steps-down": StepsDown, "lazy-commit": LazyCommit, "on-ticks": OnTicks,
    "minimal-status": MinimalStatus, "own-match": OwnMatch, "numbered": Numbered, "volatile-commit": VolatileCommit,
    "after-advance": AfterAdvance, "asks-again": AsksAgain, "skips-committed": SkipsCommitted, "refuses-compacted": RefusesCompacted,
    "batches": Batches,
}
WRONG = {"ignores-previous-term": IgnoresPreviousTerm, "acknowledges-whole-log": AcknowledgesWholeLog}


def styled(names):
    known = CORRECT | WRONG
    if not names or not set(names) <= set(known):
        sys.exit(f"usage: styles.py NAME... The names are: {', '.join(known)}.")
    return type("Styled", tuple(known[name] for name in names), {})


if __name__ == "__main__":
    main(styled(sys.argv[1:]))

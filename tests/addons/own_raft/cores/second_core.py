#!/usr/bin/env python3
"""A second correct core, which follows figures 2 and 13 of the Raft paper and shares no code with raft.py.

It has no empty entry in a new term, its heartbeats are appends, and nextIndex moves only on a reply. So it is a core for
`core check --lab`. styles.py has its variants, among them one for TinyKV's parts."""

import _json  # the module json would double the time that a process needs to start
import sys

APPEND, APPEND_REPLY, VOTE, VOTE_REPLY, SNAPSHOT = 3, 4, 5, 6, 7
FOLLOWER, CANDIDATE, LEADER = 0, 1, 2


class Message(dict):
    """Its fields read as attributes. A missing field is 0."""

    def __getattr__(self, name):
        return self.get("from" if name == "sender" else name) or 0


class Server:
    def __init__(self, start):
        self.me = start.id
        self.members = start.voters
        self.shortest_timeout = start.election_tick
        self.heartbeat_interval = start.heartbeat_tick
        self.dice = start.seed * 31 + start.id
        self.output = {}

        stored = start.hard_state or Message()
        self.current_term = stored.term
        self.voted_for = stored.vote
        self.snapshot = None
        self.log = {0: Message(term=0)}  # by index; the lowest one stands for the snapshot
        if start.snapshot:
            self.start_log_at(start.snapshot)
        for entry in start.entries or []:
            self.log[entry.index] = entry
        self.commit_index = max(stored.commit, start.applied)
        self.last_applied = start.applied

        self.state = FOLLOWER
        self.leader_id = 0
        self.supporters = []
        self.next_index = {}
        self.match_index = {}
        self.reset_timer()

    def peers(self):
        return [member for member in self.members if member != self.me]

    def quorum(self):
        return len(self.members) // 2 + 1

    def has(self, index, term):
        return index in self.log and self.log[index].term == term

    def reset_timer(self):
        self.dice = roll(self.dice)
        self.countdown = self.shortest_timeout + self.dice % self.shortest_timeout

    def persist(self):
        self.output["hard_state"] = dict(term=self.current_term, vote=self.voted_for, commit=self.commit_index)

    def store(self, entry):
        self.log[entry.index] = entry
        self.output.setdefault("entries", []).append(entry)

    def post(self, to, kind, **fields):
        self.output.setdefault("messages", []).append({"msg_type": kind, "from": self.me, "to": to, "term": self.current_term, **fields})

    # Rules for all servers

    def on_step(self, call):
        message = call.message
        if message.term > self.current_term:
            self.enter_term(message.term)
        self.receive(message)

    def enter_term(self, term):
        if self.state == LEADER:
            self.reset_timer()
        self.current_term = term
        self.voted_for = 0
        self.state = FOLLOWER
        self.leader_id = 0
        self.persist()

    def receive(self, message):
        if message.msg_type == VOTE:
            self.post(message.sender, VOTE_REPLY, **self.request_vote(message))
        elif message.msg_type == APPEND:
            self.post(message.sender, APPEND_REPLY, **self.append_entries(message))
        elif message.msg_type == SNAPSHOT:
            self.post(message.sender, APPEND_REPLY, **self.install_snapshot(message))
        elif message.msg_type == VOTE_REPLY:
            self.vote_reply(message)
        elif message.msg_type == APPEND_REPLY:
            self.append_reply(message)

    def on_tick(self, call):
        self.countdown -= 1
        if self.countdown > 0:
            return
        if self.state == LEADER:
            self.heartbeat()
        else:
            self.on_campaign(call)

    def commit(self, index):
        if index > self.commit_index:
            self.commit_index = index
            self.persist()

    def apply(self):
        while self.commit_index > self.last_applied:
            self.last_applied += 1
            self.output.setdefault("committed_entries", []).append(self.log[self.last_applied])

    # RequestVote

    def request_vote(self, args):
        if args.term < self.current_term:
            return dict(reject=True)
        if self.voted_for != 0 and self.voted_for != args.sender:
            return dict(reject=True)
        last_term = self.log[max(self.log)].term
        if args.log_term < last_term:
            return dict(reject=True)
        if args.log_term == last_term and args.index < max(self.log):
            return dict(reject=True)
        self.voted_for = args.sender
        self.persist()
        self.reset_timer()
        return {}

    # AppendEntries

    def follow(self, leader):
        self.state = FOLLOWER
        self.leader_id = leader
        self.reset_timer()

    def append_entries(self, args):
        if args.term < self.current_term:
            return dict(reject=True)
        self.follow(args.sender)
        if args.index >= min(self.log) and not self.has(args.index, args.log_term):
            return self.refusal(args)
        last_new = args.index
        for entry in args.entries or []:
            last_new = entry.index
            if entry.index <= min(self.log):
                continue
            if entry.index in self.log and self.log[entry.index].term != entry.term:
                self.log = {index: kept for index, kept in self.log.items() if index < entry.index}
            if entry.index not in self.log:
                self.store(entry)
        self.commit(min(args.commit, last_new))
        return self.acknowledgement(last_new)

    def refusal(self, args):
        return dict(reject=True, index=args.index)

    def acknowledgement(self, index):
        return dict(index=index)

    # InstallSnapshot

    def start_log_at(self, snapshot):
        last = snapshot.metadata
        if not self.has(last.index, last.term):
            self.log = {}
        self.log = {index: kept for index, kept in self.log.items() if index > last.index}
        self.log[last.index] = Message(term=last.term)
        self.snapshot = snapshot

    def install_snapshot(self, args):
        if args.term < self.current_term:
            return dict(reject=True)
        self.follow(args.sender)
        last_included = args.snapshot.metadata.index
        if last_included > self.commit_index:
            self.start_log_at(args.snapshot)
            self.output["snapshot"] = args.snapshot
            self.output["entries"] = self.entries_after(last_included)
            self.last_applied = last_included
            self.commit(last_included)
        return self.acknowledgement(last_included)

    def on_compact(self, call):
        self.start_log_at(call.snapshot)

    # Candidates

    def on_campaign(self, call):
        if self.state == LEADER:
            return "it is the leader already"
        self.current_term += 1
        self.state = CANDIDATE
        self.leader_id = 0
        self.voted_for = self.me
        self.supporters = [self.me]
        self.persist()
        self.reset_timer()
        for peer in self.peers():
            self.ask_for_vote(peer)
        self.count_votes()

    def ask_for_vote(self, peer):
        self.post(peer, VOTE, index=max(self.log), log_term=self.log[max(self.log)].term)

    def vote_reply(self, reply):
        if self.state != CANDIDATE or reply.term != self.current_term:
            return
        if not reply.reject and reply.sender not in self.supporters:
            self.supporters.append(reply.sender)
            self.count_votes()

    def count_votes(self):
        if len(self.supporters) >= self.quorum():
            self.state = LEADER
            self.leader_id = self.me
            for peer in self.peers():
                self.next_index[peer] = max(self.log) + 1
                self.match_index[peer] = 0
            self.take_office()

    # Leaders

    def take_office(self):
        self.heartbeat()

    def heartbeat(self):
        self.countdown = self.heartbeat_interval
        for peer in self.peers():
            self.replicate(peer)

    def on_propose(self, call):
        if self.state != LEADER:
            return "it is not the leader"
        self.store(Message(index=max(self.log) + 1, term=self.current_term, data=call.data or "", entry_type=call.entry_type))
        for peer in self.peers():
            self.replicate(peer)
        self.count_replicas()

    def entries_after(self, index):
        return [self.log[later] for later in sorted(self.log) if later > index]

    def replicate(self, peer):
        previous = self.next_index[peer] - 1
        if previous < min(self.log):
            self.post(peer, SNAPSHOT, snapshot=self.snapshot)
        else:
            self.post_append(peer, previous, self.entries_after(previous))

    def post_append(self, peer, previous, entries):
        self.post(peer, APPEND, index=previous, log_term=self.log[previous].term, entries=entries, commit=self.commit_index)

    def append_reply(self, reply):
        if self.state != LEADER or reply.term != self.current_term:
            return
        if reply.reject:
            self.refused(reply.sender, reply)
        else:
            self.acknowledged(reply.sender, reply.index)

    def refused(self, peer, reply):
        if reply.index == self.next_index[peer] - 1 and reply.index > self.match_index[peer]:
            self.next_index[peer] -= 1
            self.replicate(peer)

    def acknowledged(self, peer, index):
        if index > self.match_index[peer]:
            self.match_index[peer] = index
            self.next_index[peer] = max(self.next_index[peer], index + 1)
            self.count_replicas()

    def count_replicas(self):
        for entry in self.entries_after(self.commit_index):
            replicas = 1
            for peer in self.peers():
                if self.match_index[peer] >= entry.index:
                    replicas += 1
            if replicas >= self.quorum() and entry.term == self.current_term:
                self.commit(entry.index)

    # The protocol

    def on_advance(self, call):
        pass

    def ready(self):
        self.apply()
        output = self.output
        self.output = {}
        return output

    def status(self):
        status = dict(term=self.current_term, vote=self.voted_for, leader=self.leader_id, role=self.state, commit=self.commit_index)
        if self.state == LEADER:
            status["progress"] = {peer: dict(match=self.match_index[peer], next=self.next_index[peer]) for peer in self.peers()}
        return status


def roll(dice):
    dice = (dice * 6364136223846793005 + 1442695040888963407) % 2**64
    return dice ^ dice >> 33


class JsonOptions:
    strict, object_hook, object_pairs_hook, parse_float, parse_int, parse_constant = True, Message, None, float, int, float


def main(server_class=None):
    decode = _json.make_scanner(JsonOptions)
    encode = _json.make_encoder(None, None, _json.encode_basestring_ascii, None, ":", ",", False, False, False)
    while line := sys.stdin.readline():
        call = decode(line, 0)[0]
        answer = {}
        if call.call == "start":
            server = (server_class or Server)(call)
        elif error := getattr(server, "on_" + call.call, lambda call: f"there is no call {call.call}")(call):
            answer["error"] = error
        if call.call != "apply_change" and (ready := server.ready()):
            answer["ready"] = ready
        answer["status"] = server.status()
        sys.stdout.write("".join(encode(answer, 0)) + "\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main()

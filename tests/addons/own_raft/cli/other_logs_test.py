"""`raftarium view --rules` with logs as viewers and people hand them over: in any order, with several groups, and with odd times."""
import random
import sys
import unittest

from cli_case import CliCase

A, B, C, D = "a1b2c3d4e5f60718", "b7c8d9e0f1a2b3c", "c1d2e3f4a5b6c7d8", "d9e8f7a6b5c4d3e2"


def election(winner, voter, term):
    """What etcd prints about one election, as (server, text)."""
    log = f"[logterm: {term - 1}, index: 40]"
    return [(winner, f"{winner} is starting a new election at term {term - 1}"),
            (winner, f"{winner} became candidate at term {term}"),
            (winner, f"{winner} {log} sent MsgVote request to {voter} at term {term}"),
            (voter, f"{voter} became follower at term {term}"),
            (voter, f"{voter} [logterm: {term - 1}, index: 40, vote: 0] cast MsgVote for {winner} {log} at term {term}"),
            (winner, f"{winner} became leader at term {term}")]


def elections(one=A, other=B, first=7, count=3):
    return [line for i in range(count) for line in election(*((one, other), (other, one))[i % 2], first + i)]


def clock(second):
    return f"10:{20 + second // 60}:{second % 60:02}"


def journal(events, form="Mar 04 {time} host etcd[700]: {text}", begin=0, per_second=1):
    return [form.format(time=clock(begin + i // per_second), text=text, node=node) for i, (node, text) in enumerate(events)]


def lab(count=4, begin=1000):
    lines = []
    for term in range(1, count + 1):
        one, other = term % 3, (term + 1) % 3
        lines += [f"TERM S{one} Converting to Candidate, calling election T:{term}", f"TERM S{other} Converting to Follower T:{term}",
                  f"VOTE S{other} Granting Vote to S{one} at T{term}", f"LEAD S{one} Achieved Majority for T{term} (2), converting to Leader"]
    return [f"{begin + 70 * i:06} {line}" for i, line in enumerate(lines)]


TWO_LEADERS = elections() + [(B, f"{B} became leader at term 9")]
TERM_FALLS = elections() + [(A, f"{A} became follower at term 8")]


class LogCase(CliCase):
    def judge(self, exit_code, *logs, rules="etcd"):
        names = [self.write(f"{i}.log", "\n".join(lines) + "\n") for i, lines in enumerate(logs)]
        result = self.run_cli("view", "--check", "--rules", rules, *names)
        self.assertEqual(result.exit, exit_code, result.out + result.err + "\n".join(logs[0]))
        self.assertEqual("violated" in result.out, exit_code == 4, result.out)
        return result.out + result.err

    def trace(self, lines, rules="etcd"):
        self.run_cli("view", "--rules", rules, self.write("in.log", "\n".join(lines) + "\n"), "--out", self.path("out.jsonl"))
        with open(self.path("out.jsonl"), encoding="utf-8") as file:
            return [line for line in file if not line.startswith("#")]


class Leases(LogCase):
    def test_why_knows_that_a_request_was_ignored(self):
        log = "[logterm: 7, index: 41]"
        lines = journal([*election(A, B, 7), (C, f"{C} became follower at term 7"), (C, f"{C} became candidate at term 8"),
                         (B, f"{B} [logterm: 7, index: 41, vote: {A}] ignored MsgVote from {C} {log} at term 7: "
                             "lease is not expired (remaining ticks: 6)")])
        self.judge(0, lines)
        trace = self.path("lease.jsonl")
        self.run_cli("view", "--rules", "etcd", self.write("lease.log", "\n".join(lines) + "\n"), "--out", trace)
        self.assertIn("n2 ignored n3's request, because it believed that a leader was still alive", self.run_cli("why", trace, "not leader n3").out)


class Order(LogCase):
    def test_the_newest_line_comes_first(self):
        for per_second in (1, 4):
            lines = journal(elections(), per_second=per_second)
            self.assertIn("the newest line comes first", self.judge(0, lines[::-1]))
            self.assertEqual(self.trace(lines[::-1]), self.trace(lines))
        self.assertNotIn("newest", self.judge(0, lines))

    def test_a_viewer_keeps_the_order_within_a_second(self):
        lines = journal(elections(), per_second=4)
        self.assertEqual(self.trace(sorted(lines, key=lambda line: line[:15], reverse=True)), self.trace(lines))

    def test_newest_first_across_midnight(self):
        lines = [f"{('23:59', '00:00')[i >= 9]}:{i:02} {text}" for i, (_, text) in enumerate(elections())]
        self.assertEqual(self.trace(lines[::-1]), self.trace(lines))

    def test_a_violation_is_still_found_at_its_line(self):
        for events, words in ((TWO_LEADERS, "two leaders"), (TERM_FALLS, "fell")):
            self.assertIn(words, self.judge(4, journal(events)))
            self.assertRegex(self.judge(4, journal(events)[::-1]), words + r".*0\.log line 1\)")

    def test_each_server_has_its_own_piece_or_file(self):
        lines = journal(elections(), "Mar 04 {time} {node} etcd[700]: {text}")
        pieces = [[line for line in lines if line.split()[3] == node] for node in (A, B)]
        self.assertEqual(self.trace(pieces[0] + pieces[1]), self.trace(lines))
        self.assertEqual(self.trace(pieces[0][::-1] + pieces[1][::-1]), self.trace(lines))
        self.judge(0, pieces[0][::-1], pieces[1])

    def test_rotated_sorted_repeated_and_shuffled_lines(self):
        for per_second in (1, 5):
            lines = journal(elections(), per_second=per_second)
            self.assertIn("out of order", self.judge(0, lines[9:] + lines[:9]))
            self.judge(0, sorted(lines, key=lambda line: line[16:]))
            self.judge(0, lines[:14] + lines[3:])
            for seed in range(5):
                self.judge(0, random.Random(seed).sample(lines, len(lines)))

    def test_in_a_doubtful_order_only_two_leaders_are_a_violation(self):
        lines = journal(TERM_FALLS)
        told = self.judge(2, lines[9:] + lines[:9])
        self.assertIn("cannot be judged: line 10 may be older", told)
        self.assertIn("not checked: monotonic", told)
        # The trace keeps the doubt, for the window and for later checks.
        self.trace(lines[9:] + lines[:9])
        again = self.run_cli("view", "--check", self.path("out.jsonl"))
        self.assertEqual((again.exit, "violated" in again.out), (2, False))
        lines = journal(TWO_LEADERS)
        self.judge(4, lines[9:] + lines[:9])

    def test_a_clock_that_is_set_back_changes_no_order(self):
        lines = journal(elections()[:9], begin=600) + journal(elections()[9:])
        self.assertNotIn("order", self.judge(0, lines))

    def test_without_times(self):
        lines = [text for _, text in elections()]
        self.assertIn("from last to first", self.judge(0, lines[::-1]))
        self.assertIn("is older", self.judge(2, lines[9:], lines[:9]))
        self.judge(2, lines[9:] + lines[:9])

    def test_the_labs(self):
        lines = ["=== RUN   TestOne3A", *lab(), "=== RUN   TestTwo3A", *lab(begin=9000)]
        self.assertEqual(self.trace(lines[::-1], "dslogs"), self.trace(lines, "dslogs"))
        self.judge(0, lines[::-1], rules="dslogs")
        self.assertIn("another run", self.judge(2, lab() + lab(), rules="dslogs"))
        self.judge(4, lab() + ["009000 TERM S1 Converting to Follower T:2"], rules="dslogs")


def two_groups(form, names=("system", "shop"), mixed=False, second=None):
    one = journal(elections("1", "2", 2), form.replace("GROUP", names[0]))
    other = journal(second or elections("2", "1", 2), form.replace("GROUP", names[1]), begin=0 if mixed else 30)
    return [line for pair in zip(one, other) for line in pair] if mixed else one + other


class Groups(LogCase):
    def test_groups_that_the_rules_know(self):
        for form, names in (
                ("2026-03-04 {time}.123 UTC [orderer.consensus.etcdraft] Step -> INFO 005 {text} channel=GROUP node={node}", ("system", "shop")),
                ('{{"ts":"2026-03-04T{time}Z","msg":"{text}","channel":"GROUP","node":{node}}}', ("a.b", "a-c")),
                ("2026-03-04 {time} UTC [channel: GROUP] {text}", ("system", "shop")),
                ("I260304 {time}.000001 77 raft/raft.go:970 [T1,n{node},s{node},rGROUP/{node}:/Table/5] 12 {text}", ("4", "5")),
                ("2026/03/04 {time} [info] [region GROUP] {text}", ("4", "5")),
                ("2026/03/04 {time} shard=GROUP {text}", ("0", "1")),
                ('{{"time":"2026-03-04T{time}Z","groupID":GROUP,"msg":"{text}"}}', ("1", "2"))):
            for mixed in (False, True):
                lines = two_groups(form, names, mixed)
                self.assertIn("group " + names[1], self.judge(0, lines))
                self.judge(0, lines[::-1])
            wrong = elections("2", "1", 2) + [("1", "1 became leader at term 4")]
            self.assertIn("two leaders", self.judge(4, two_groups(form, names, second=wrong)))

    def test_a_label_that_the_rules_do_not_know(self):
        for form in ("2026/03/04 {time} tenant=GROUP {text}", "GROUP{node} | 2026/03/04 {time} {text}", "2026/03/04 {time} [GROUP] {text}",
                     "2026/03/04 {time} {text} (GROUP)"):
            for mixed in (False, True):
                self.assertIn("separate Raft groups", self.judge(2, two_groups(form, mixed=mixed)))
        self.assertIn("'system' and 'shop'", self.judge(2, two_groups("2026/03/04 {time} tenant=GROUP {text}")))

    def test_no_label_at_all(self):
        lines = two_groups("2026/03/04 {time} {text}")
        self.assertIn("several terms go back", self.judge(2, lines))
        self.assertIn("separate Raft groups", self.judge(2, lines[:18], lines[18:]))

    def test_clusters_with_servers_of_their_own(self):
        one, other = journal(elections()), journal(elections(C, D))
        self.assertIn("run 2 of 2", self.judge(0, sorted(one + other, key=lambda line: line[:15])))
        self.assertIn("never name each other", self.judge(0, one, other))
        alone = [(node, f"{node} {text} at term 2") for node in (A, B)
                 for text in ("became candidate", f"received MsgVoteResp from {node}", "became leader")]
        self.judge(0, journal(alone))
        # Without the requests for votes, nothing shows that the sets are complete.
        self.assertIn("two leaders", self.judge(4, [line for line in one + other if "became" in line]))
        # One request across the two sets makes them one cluster.
        self.judge(4, one, other + journal([(C, f"{C} [logterm: 8, index: 40] sent MsgVote request to {A} at term 9")], begin=40))

    def test_a_new_process_is_no_new_group(self):
        again = [(A, f"newRaft {A} [peers: [], term: 2, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"), *election(A, B, 3)[:3]]
        self.assertIn("fell", self.judge(4, journal(elections()) + journal(again, "Mar 04 {time} host etcd[812]: {text}", begin=30)))

    def test_a_value_of_the_state_is_no_group(self):
        for wrong in ("LEAD S0 Achieved Majority for T8 (2), converting to Leader", "TERM S0 Converting to Follower T:2"):
            lines = [f"{line} log={i // 8}" for i, line in enumerate(lab(8) + ["009000 " + wrong])]
            self.judge(4, lines, rules="dslogs")

    def test_the_labs(self):
        lines = [line + " G100" for line in lab()] + [line.replace("S1", "S3") + " G101" for line in lab(begin=9000)]
        self.assertIn("'G100' and 'G101'", self.judge(2, lines, rules="dslogs"))


def by_term(one, other, size=6):
    """Two groups whose terms rise together: an election of one, and then that of the other."""
    return [line for at in range(0, len(one), size) for line in one[at:at + size] + other[at:at + size]]


def new_raft(node, term):
    return [(node, f"{node} became follower at term {term}"),
            (node, f"newRaft {node} [peers: [], term: {term}, commit: 0, applied: 0, lastindex: 0, lastterm: 0]")]


def lab_lines(texts):
    return [f"{1000 + 70 * i:06} {text}" if " S" in text else text for i, text in enumerate(texts)]


def lab_election(winner, voters, term):
    return [f"TERM S{winner} Converting to Candidate, calling election T:{term}",
            *(text for one in voters
              for text in (f"TERM S{one} Converting to Follower T:{term}", f"VOTE S{one} Granting Vote to S{winner} at T{term}")),
            f"LEAD S{winner} Achieved Majority for T{term} (2), converting to Leader"]


class GroupsWithoutLabel(LogCase):
    def test_terms_that_rise_together(self):
        for count in (1, 3):
            one, other = elections("1", "2", 2, count), elections("2", "1", 2, count)
            for size in (1, 2, 3, 6):
                for per_second in (1, 50):
                    lines = journal(by_term(one, other, size), per_second=per_second)
                    self.assertIn("separate Raft groups", self.judge(2, lines))
                    self.judge(2, [line for line in lines if "became" in line])
            self.judge(2, journal(by_term(one, other))[::-1])
            self.judge(2, journal(one) + journal(other))
            self.judge(2, journal(one), journal(other))
        self.assertIn("in line 8 a server goes through term 2 again", self.judge(2, journal(by_term(one, other)[:12])))

    def test_the_log_of_one_server(self):
        for events in (election("1", "3", 2) + election("2", "3", 2), election("3", "1", 2) + election("2", "3", 2)):
            self.assertIn("goes through term 2 again", self.judge(2, journal([line for line in events if line[0] == "3"])))
        votes_twice = election("1", "3", 2)[3:5] + election("2", "3", 2)[4:5]
        self.judge(4, journal(votes_twice))

    def test_groups_that_agree_need_no_doubt(self):
        self.assertNotIn("separate", self.judge(0, journal(by_term(elections(), elections(), 1))))

    def test_a_split_brain_of_etcd_is_still_reported(self):
        first, second = election("1", "3", 2), election("2", "3", 2)
        twice = first + second[:3] + second[4:]
        lost_disk = first + new_raft("3", 1) + second
        down = [(node, f"{node} became follower at term 2") for node in "12"]
        for events in (twice, lost_disk, twice + down, twice + new_raft("3", 2) + new_raft("3", 2), [line for line in twice for _ in "ab"]):
            self.assertIn("two leaders", self.judge(4, journal(events, per_second=2)))
        self.judge(4, journal(elections() + election(B, C, 9)))

    def test_the_labs(self):
        one, other = lab_election(0, (1, 2), 1), lab_election(1, (0, 2), 1)
        self.assertIn("goes through term 1 again", self.judge(2, lab_lines(one + other), rules="dslogs"))
        rising = [text for term in (1, 2) for text in lab_election(0, (1,), term) + lab_election(1, (2,), term)]
        self.judge(2, lab_lines(rising), rules="dslogs")
        starts = [f"INFO S{node} started" for node in range(3)]
        mixed = by_term(one, other, 1)
        for title in ([], ["=== RUN   TestShards"]):
            self.assertIn("starts again before any election", self.judge(2, lab_lines(title + starts + starts + mixed), rules="dslogs"))

    def test_a_split_brain_in_the_labs_is_still_reported(self):
        one, other = lab_election(0, (1, 2), 1), lab_election(1, (0, 2), 1)
        starts = [f"INFO S{node} started" for node in range(3)]
        forgetful_voter = lab_election(0, (2,), 1) + lab_election(1, (2,), 1)
        for texts in (forgetful_voter, by_term(one, other, 1), one + starts + other, forgetful_voter + starts + starts):
            self.assertIn("two leaders", self.judge(4, lab_lines(["=== RUN   TestOne", *starts, *texts]), rules="dslogs"))
        # The groups of one test do not hide the bug in another.
        told = self.judge(4, lab_lines(["=== RUN   TestOne", *forgetful_voter, "=== RUN   TestShards", *one, *other]), rules="dslogs")
        self.assertEqual((told.count("two leaders"), "separate Raft groups" in told), (1, True))


class Times(LogCase):
    def ticks(self, form):
        return [line.split(",")[0] for line in self.trace(journal(elections(), form))]

    def test_times_that_are_read(self):
        expected = [f'{{"tick":{100 * i}' for i in range(18)]
        for form in ("3月 04 {time} host etcd[700]: {text}", " 3월 04 {time} host etcd[700]: {text}", "2026年3月4日 {time} {text}",
                     "I0304 {time}.000000 1 raft.go:7] {text}", "04.03.2026 {time} {text}", "etcd-1 | Mar  4 {time} {text}", "{time} {text}"):
            self.assertEqual(self.ticks(form), expected, form)
            self.assertNotIn("not read", self.judge(0, journal(elections(), form)))
        for form in ("Mär 04 {time} host etcd[700]: {text}", "Okt 04 {time} host etcd[700]: {text}", "03/04/2026 {time} AM {text}"):
            self.assertEqual(self.ticks(form), expected, form)
            self.assertIn("the dates were not read", self.judge(0, journal(elections(), form)))

    def test_times_that_are_not_read_get_a_remark(self):
        self.assertIn("the times were not read", self.judge(0, journal(elections(), "[ 1234.5] host etcd[700]: {text}")))
        lines = journal(elections())
        lines[4] = lines[4].replace("Mar 04 10:20:04", "a moment later")
        self.assertIn("the time was not read in 1 line, first in line 5", self.judge(0, lines))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

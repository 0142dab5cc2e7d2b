// The claims of the clauses that join the events of a chain, and of the rules that it recalls.
#include <algorithm>
#include <set>
#include <variant>

#include "kv/command.h"
#include "tests/claims/failures/failure_claims.h"
#include "tests/claims/redirects.h"

namespace claims {
namespace {

using ChainBook = Book<FailureScene>;
using Now = FailureScene;

// Returns the last fact of this kind at the node that fits. Throws if there is none.
const Fact& fact_of(const Now& a, NodeId node, FactKind kind,
                    const std::function<bool(const Fact&)>& fits) {
  const Fact* found = a.run->record.last(0, a.now, [&](const Fact& fact) {
    return fact.node == node && fact.kind == kind && fits(fact);
  });
  if (found == nullptr) throw std::logic_error("the run has no such event");
  return *found;
}

const Fact& first_fact(const Now& a, const std::function<bool(const Fact&)>& fits) {
  const Fact* found = a.run->record.first(0, a.now, fits);
  if (found == nullptr) throw std::logic_error("the run has no such event");
  return *found;
}

const Fact& fact_at(const Now& a, NodeId node, FactKind kind, sim::Instant tick) {
  return fact_of(a, node, kind, [&](const Fact& fact) { return fact.at == tick; });
}

bool takes_role(const Fact& fact, raft::Role role, std::uint64_t term) {
  return fact.kind == FactKind::kRole && fact.core.role == role && fact.term.value == term;
}

const Fact& victory(const Now& a, NodeId node, std::uint64_t term) {
  return fact_of(a, node, FactKind::kRole,
                 [&](const Fact& fact) { return takes_role(fact, raft::Role::kLeader, term); });
}

bool has_happened(const Now& a, const std::function<bool(const Fact&)>& fits) {
  return a.run->record.first(0, a.now, fits) != nullptr;
}

bool campaigns(const Fact& fact) {
  return fact.kind == FactKind::kRole && fact.core.role != raft::Role::kLeader &&
         fact.core.role != raft::Role::kFollower;
}

bool proposes_compaction(const Fact& fact, NodeId leader) {
  return fact.kind == FactKind::kAppend && fact.node == leader &&
         fact.role == raft::Role::kLeader &&
         std::ranges::any_of(fact.entries, [](const raft::EntryPtr& entry) {
           const auto command = kv::decode(entry->data);
           return command && command->op == kv::Op::kCompact;
         });
}

void claim_elections(ChainBook& book) {
  book.claim("{1} handed the leadership to {2}", [](const Said& s, Now& a) {
    return has_happened(a, [&](const Fact& fact) {
      return fact.kind == FactKind::kReceive && fact.message_type == "timeout-now" &&
             fact.from.node == s.node(1) && fact.node == s.node(2) &&
             a.run->record.first(fact.event, fact.event, campaigns) != nullptr;
    });
  });
  book.claim("line {1} told {2} to campaign", [](const Said& s, Now& a) {
    const auto& all = a.run->record.commands();
    return std::any_of(all.begin(), all.end(), [&](const session::RecordedCommand& one) {
      return one.line == "campaign " + s.text(2) &&
             a.run->line_of(one.at.events + 1) == s.number(1);
    });
  });
  book.claim("{1} had last heard from {2} at tick {3}, and then its election timer fired",
             [](const Said& s, Now& a) {
               const auto from_leader = [&](const Fact& fact) {
                 return fact.kind == FactKind::kReceive && fact.node == s.node(1) &&
                        fact.from.node == s.node(2) &&
                        (fact.message_type == "heartbeat" || fact.message_type == "append");
               };
               return has_happened(a, [&](const Fact& start) {
                 if (start.node != s.node(1) || !campaigns(start) ||
                     start.core.reason != raft::Reason::kElectionTimeout)
                   return false;
                 const Fact* heard = a.run->record.last(0, start.event, from_leader);
                 return heard != nullptr && heard->at == s.tick(3);
               });
             });
  book.claim("{1}'s election timer fired at tick {2}", [](const Said& s, Now& a) {
    return has_happened(a, [&](const Fact& fact) {
      return fact.node == s.node(1) && fact.at == s.tick(2) && campaigns(fact) &&
             fact.core.reason == raft::Reason::kElectionTimeout;
    });
  });
  book.claim("{1} were candidates in term {2}, and none of them won", [](const Said& s, Now& a) {
    for (const NodeId node : s.nodes(1))
      fact_of(a, node, FactKind::kRole, [&](const Fact& fact) {
        return takes_role(fact, raft::Role::kCandidate, s.number(2));
      });
    return !has_happened(
        a, [&](const Fact& fact) { return takes_role(fact, raft::Role::kLeader, s.number(2)); });
  });
  book.claim("{1} started {2} elections in a row, the last one for term {3}",
             [](const Said& s, Now& a) {
               std::uint64_t row = 0;
               return has_happened(a, [&](const Fact& fact) {
                 if (fact.node != s.node(1)) return false;
                 if (fact.kind == FactKind::kRestart ||
                     (fact.kind == FactKind::kRole && fact.core.leader != raft::kNoNode))
                   row = 0;
                 if (takes_role(fact, raft::Role::kCandidate, fact.term.value)) ++row;
                 return takes_role(fact, raft::Role::kCandidate, s.number(3)) && row == s.number(2);
               });
             });
}

void claim_leaders(ChainBook& book) {
  book.claim("{1} won term {2} at tick {3}", [](const Said& s, Now& a) {
    return victory(a, s.node(1), s.number(2)).at == s.tick(3);
  });
  book.claim("{1} has led term {2} since tick {3}", [](const Said& s, Now& a) {
    const NodeState& node = a.run->record.node(s.node(1), a.now);
    return node.leads() && node.term == s.number(2) &&
           victory(a, s.node(1), s.number(2)).at == s.tick(3);
  });
  book.claim("{1} won term {2} with the votes of {3} of the {4} voters", [](const Said& s, Now& a) {
    const Fact& win = victory(a, s.node(1), s.number(2));
    const raft::ConfState& members = a.run->record.node(win.node, win.event - 1).members;
    std::set<NodeId> voters{win.node};
    a.run->record.first(0, win.event, [&](const Fact& fact) {
      if (fact.kind == FactKind::kReceive && fact.node == win.node &&
          fact.message_type == "vote-reply" && fact.content->term == win.term &&
          !fact.content->reject && votes_in(members, fact.from.node))
        voters.insert(fact.from.node);
      return false;
    });
    // A candidate whose own vote is not stored yet may have more votes than it needs.
    return members.voters.size() == s.number(4) && 2 * s.number(3) > s.number(4) &&
           (voters.size() == s.number(3) || !a.keeps_rules());
  });
  book.claim("{1} led term {2} until it crashed at tick {3}", [](const Said& s, Now& a) {
    return has_happened(a, [&](const Fact& fact) {
      return fact.kind == FactKind::kCrash && fact.node == s.node(1) && fact.at == s.tick(3) &&
             fact.role == raft::Role::kLeader && fact.term.value == s.number(2);
    });
  });
  book.claim("{1} restarted as a follower at tick {2}", [](const Said& s, Now& a) {
    const Fact& restart = fact_at(a, s.node(1), FactKind::kRestart, s.tick(2));
    return !a.run->record.node(restart.node, restart.event).leads();
  });
  book.claim("so {1} stopped leading", [](const Said& s, Now& a) {
    const Fact& change = fact_of(a, s.node(1), FactKind::kTerm,
                                 [](const Fact& fact) { return fact.role == raft::Role::kLeader; });
    return !a.run->record.node(change.node, change.event).leads();
  });
  book.claim("later elections took {1} to term {2}", [](const Said& s, Now& a) {
    return a.run->record.node(s.node(1), a.now).term == s.number(2);
  });
  book.claim("{1} has asked for pre-votes in term {2}, and no majority has agreed yet",
             [](const Said& s, Now& a) {
               const Fact& last = fact_of(a, s.node(1), FactKind::kRole, campaigns);
               return takes_role(last, raft::Role::kPreCandidate, s.number(2)) &&
                      a.run->record.node(s.node(1), a.now).term == s.number(2);
             });
  book.claim("no node has started an election for a term after {1}", [](const Said& s, Now& a) {
    return !has_happened(a, [&](const Fact& fact) {
      return fact.term.value > s.number(1) &&
             takes_role(fact, raft::Role::kCandidate, fact.term.value);
    });
  });
}

// Returns the voter's last refusal for this reason that fits.
const Fact& refusal_of(const Now& a, NodeId voter, NodeId candidate, raft::Reason reason,
                       const std::function<bool(const Fact&)>& fits) {
  return fact_of(a, voter, FactKind::kVote, [&](const Fact& fact) {
    return !fact.core.granted && fact.core.peer == candidate && fact.core.reason == reason &&
           fits(fact);
  });
}

void claim_votes(ChainBook& book) {
  book.claim("{1} refused {2} its vote, because {2} lacked entry {3}", [](const Said& s, Now& a) {
    const Record& r = a.run->record;
    refusal_of(a, s.node(1), s.node(2), raft::Reason::kLogOlder, [&](const Fact& fact) {
      const EntryName theirs{fact.core.index.value, fact.core.term.value};
      // A damaged log counts up to the entry that it once had.
      return (r.holds(fact.node, s.entry(3), fact.event) || !a.keeps_rules()) &&
             std::pair(theirs.term, theirs.index) < std::pair(s.entry(3).term, s.entry(3).index);
    });
    return true;
  });
  book.claim("{1} had given its vote of term {2} to {3}, so it refused {4}", [](const Said& s,
                                                                                Now& a) {
    const Fact& no = refusal_of(a, s.node(1), s.node(4), raft::Reason::kAlreadyVoted,
                                [&](const Fact& fact) { return fact.term.value == s.number(2); });
    return a.run->record.node(no.node, no.event).vote == s.node(3);
  });
  book.claim(
      "{1} had stored its vote for {2} in term {3}, so it still refused {4} after its restart",
      [](const Said& s, Now& a) {
        const Fact& no =
            refusal_of(a, s.node(1), s.node(4), raft::Reason::kAlreadyVoted,
                       [&](const Fact& fact) { return fact.term.value == s.number(3); });
        const Fact& restart = fact_of(a, no.node, FactKind::kRestart,
                                      [&](const Fact& fact) { return fact.id < no.id; });
        return restart.term == no.term && restart.vote == s.node(2);
      });
}

bool appends(const Fact& fact, EntryName entry) {
  return fact.kind == FactKind::kAppend &&
         std::any_of(fact.entries.begin(), fact.entries.end(), [&](const raft::EntryPtr& one) {
           return EntryName{one->index.value, one->term.value} == entry;
         });
}

std::vector<NodeId> ever_held(const Now& a, EntryName entry) {
  const Record& r = a.run->record;
  std::vector<NodeId> nodes = r.nodes(a.now);
  std::erase_if(nodes, [&](NodeId id) {
    if (lists(r.nodes(0), id) && r.holds(id, entry, 0)) return false;
    return !has_happened(a,
                         [&](const Fact& fact) { return fact.node == id && appends(fact, entry); });
  });
  return nodes;
}

Commit commit_by(const Now& a, NodeId node, EntryName entry) {
  const auto commit = a.run->record.commit(entry, a.now);
  if (!commit || commit->node != node) throw std::logic_error("that node has not committed it");
  return *commit;
}

bool drops_entry(const Now& a, const Fact& fact, EntryName entry) {
  return lists(ever_held(a, entry), fact.node) &&
         !a.run->record.holds(fact.node, entry, fact.event);
}

void claim_entries(ChainBook& book) {
  book.quotation("{1} appended entry {2} ({3})", [](const Said& s, Now& a) {
    const sim::RequestView* write = a.run->record.request_in(s.entry(2));
    const bool is_put = write != nullptr && write->request.operation == sim::Operation::kPut &&
                        s.text(3).find("…") == std::string::npos;
    victory(a, s.node(1), s.entry(2).term);
    return lists(ever_held(a, s.entry(2)), s.node(1)) &&
           (!is_put || s.text(3).starts_with(write->request.key + "="));
  });
  book.claim("entry {1} is the no-op that {2} appended when it won term {3}",
             [](const Said& s, Now& a) {
               const Fact& win = victory(a, s.node(2), s.number(3));
               return a.run->record.entry(s.entry(1))->data.empty() &&
                      s.entry(1) == EntryName{win.last.value + 1, s.number(3)};
             });
  book.claim("{1} committed entry {2} at tick {3}", [](const Said& s, Now& a) {
    return a.run->record.time_of(commit_by(a, s.node(1), s.entry(2)).event) == s.tick(3);
  });
  book.claim("{1} committed entry {2} when {3} of the {4} voters had confirmed it",
             [](const Said& s, Now& a) {
               const Record& r = a.run->record;
               const Event event = commit_by(a, s.node(1), s.entry(2)).event;
               const auto holders = ever_held(Now{a.run, event}, s.entry(2));
               // The commit may apply a change of members, or a change may lower the majority.
               const auto fits = [&](Event at) {
                 const std::vector<NodeId>& voters = r.node(s.node(1), at).members.voters;
                 const auto have = std::count_if(voters.begin(), voters.end(), [&](NodeId id) {
                   return lists(holders, id) || r.holds(id, s.entry(2), event);
                 });
                 return voters.size() == s.number(4) &&
                        (static_cast<std::uint64_t>(have) >= s.number(3) || !a.keeps_rules());
               };
               return (fits(event - 1) || fits(event)) &&
                      (2 * s.number(3) > s.number(4) || !a.keeps_rules());
             });
  book.claim("nobody committed entry {1} in term {2}, but {3} held it, and won term {4}",
             [](const Said& s, Now& a) {
               const Record& r = a.run->record;
               const Fact& win = victory(a, s.node(3), s.number(4));
               return s.entry(1).term == s.number(2) && r.holds(win.node, s.entry(1), win.event) &&
                      !r.commit(s.entry(1), win.event);
             });
  book.claim("{1} then committed entry {2} together with its own entry {3}", [](const Said& s,
                                                                                Now& a) {
    victory(a, s.node(1), s.entry(3).term);
    return commit_by(a, s.node(1), s.entry(2)).event == commit_by(a, s.node(1), s.entry(3)).event;
  });
  book.claim("{1} won term {2}, and had entry {3}", [](const Said& s, Now& a) {
    return a.run->record.holds(s.node(1), s.entry(3), victory(a, s.node(1), s.number(2)).event);
  });
  book.claim("{1} won term {2} without entry {3}, so {4} removed it at tick {5}", [](const Said& s,
                                                                                     Now& a) {
    const Fact& win = victory(a, s.node(1), s.number(2));
    return !a.run->record.holds(win.node, s.entry(3), win.event) &&
           drops_entry(a, fact_at(a, s.node(4), FactKind::kTruncate, s.tick(5)), s.entry(3));
  });
  book.claim("{1} lost entry {2} when it crashed at tick {3}", [](const Said& s, Now& a) {
    return drops_entry(a, fact_at(a, s.node(1), FactKind::kCrash, s.tick(3)), s.entry(2));
  });
  book.claim("{1} got entry {2}, but no leader committed it", [](const Said& s, Now& a) {
    const auto all = ever_held(a, s.entry(2)), named = s.nodes(1);
    return std::includes(all.begin(), all.end(), named.begin(), named.end()) &&
           !a.run->record.commit(s.entry(2), a.now);
  });
  book.claim("only {1} got entry {2}, and a commit needs {3} of the {4} voters", [](const Said& s,
                                                                                    Now& a) {
    const Record& r = a.run->record;
    const Fact& append = first_fact(a, [&](const Fact& fact) { return appends(fact, s.entry(2)); });
    const raft::ConfState& members = r.node(append.node, append.event).members;
    return ever_held(a, s.entry(2)) == s.nodes(1) && s.number(3) == s.number(4) / 2 + 1 &&
           (members.voters.size() == s.number(4) || members.outgoing.size() == s.number(4)) &&
           !is_majority(members, [&](NodeId id) { return lists(s.nodes(1), id); });
  });
}

bool sends_snapshot(const Fact& fact, NodeId from, NodeId to) {
  return fact.node == from && fact.has_core && fact.core.kind == raft::EventKind::kSnapshotSent &&
         fact.core.peer == to;
}

void claim_disks_and_members(ChainBook& book) {
  book.claim("{1} restarted at tick {2}, and read its term, vote and log from its disk",
             [](const Said& s, Now& a) {
               return fact_at(a, s.node(1), FactKind::kRestart, s.tick(2)).term.value != 0;
             });
  book.claim("{1} is down, so this is what its disk holds", [](const Said& s, Now& a) {
    return a.run->record.node(s.node(1), a.now).state == sim::NodeState::kDown;
  });
  book.claim("{1} lost its disk when it crashed at tick {2}", [](const Said& s, Now& a) {
    return std::holds_alternative<sim::DiskLost>(
        fact_at(a, s.node(1), FactKind::kCrash, s.tick(2)).detail);
  });
  book.claim("{1} had the commit index {2} when it crashed at tick {3}", [](const Said& s, Now& a) {
    return fact_at(a, s.node(1), FactKind::kCrash, s.tick(3)).commit.value == s.number(2);
  });
  book.claim("{1} lacked entry {2}, and {3} had compacted its log through that entry",
             [](const Said& s, Now& a) {
               const Record& r = a.run->record;
               return has_happened(a, [&](const Fact& fact) {
                 return sends_snapshot(fact, s.node(3), s.node(1)) &&
                        r.node(s.node(1), fact.event).last < s.number(2) &&
                        r.node(s.node(3), fact.event).first > s.number(2);
               });
             });
  book.claim("line {1} told {2} to compact the log", [](const Said& s, Now& a) {
    return std::ranges::any_of(a.run->record.commands(), [&](const session::RecordedCommand& one) {
      const Event event = one.at.events + 1;
      return one.as<sim::Compact>() != nullptr && a.run->line_of(event) == s.number(1) &&
             a.run->record.first(event, event, [&](const Fact& fact) {
               return proposes_compaction(fact, s.node(2));
             }) != nullptr;
    });
  });
  book.claim("{1}'s log had reached the limit {2}, so {1} started a compaction", [](const Said& s,
                                                                                    Now& a) {
    return has_happened(a, [&](const Fact& fact) {
      if (!proposes_compaction(fact, s.node(1))) return false;
      const auto* command = a.run->outcome.session->command_at(fact.event);
      if (command != nullptr && command->as<sim::Compact>() != nullptr) return false;
      const sim::NodeOptions options = a.run->view_at(fact.event).node(fact.node)->options;
      return s.text(2) == "log-gc-count " + std::to_string(options.log_gc_count) ||
             s.text(2) == "log-gc-bytes " + std::to_string(options.log_gc_bytes) ||
             (s.text(2) == "log-gc-count or log-gc-bytes" &&
              options.log_gc_count + options.log_gc_bytes > 0);
    });
  });
  book.claim("so {1} sent {2} a snapshot", [](const Said& s, Now& a) {
    return has_happened(
        a, [&](const Fact& fact) { return sends_snapshot(fact, s.node(1), s.node(2)); });
  });
  book.claim(
      "adding {1} to the voters raised the majority from {2} to {3}", [](const Said& s, Now& a) {
        const Record& r = a.run->record;
        return has_happened(a, [&](const Fact& fact) {
          if (fact.kind != FactKind::kConfig || !lists(r.nodes(fact.event - 1), fact.node))
            return false;
          const std::vector<NodeId>& before = r.node(fact.node, fact.event - 1).members.voters;
          const std::vector<NodeId>& after = r.node(fact.node, a.now).members.voters;
          const auto added = s.nodes(1);
          return before.size() / 2 + 1 == s.number(2) && after.size() / 2 + 1 == s.number(3) &&
                 std::all_of(added.begin(), added.end(),
                             [&](NodeId id) { return lists(after, id) && !lists(before, id); });
        });
      });
  book.claim("since the change of members, a majority is {1} of the voters {2}", [](const Said& s,
                                                                                    Now& a) {
    return s.number(1) == s.nodes(2).size() / 2 + 1 && has_happened(a, [&](const Fact& fact) {
             return fact.kind == FactKind::kConfig &&
                    a.run->record.node(fact.node, a.now).members.voters == s.nodes(2);
           });
  });
}

// True if the store's row of the write's key came from this entry right after the node applied it.
bool has_written_row(Now& a, NodeId node, EntryName entry) {
  const Record& r = a.run->record;
  const Fact& applied = first_fact(a, [&](const Fact& fact) {
    return fact.node == node && r.node(node, fact.event).applied >= entry.index;
  });
  const kv::Rows& rows = *a.run->view_at(applied.event).node(node)->rows;
  const std::string& key = r.request_in(entry)->request.key;
  return rows.contains(key) && rows.at(key).index.value == entry.index;
}

bool is_repeat(const Now& a, EntryName entry) {
  const Record& r = a.run->record;
  const auto all = r.entries_of(*r.request_in(entry));
  return std::any_of(all.begin(), all.end(), [&](EntryName one) {
    return one.index < entry.index && r.commit(one, a.now);
  });
}

void claim_requests(ChainBook& book) {
  book.claim("{1}'s answer to c{2} was lost", [](const Said& s, Now& a) {
    return has_happened(a, [&](const Fact& fact) {
      return fact.kind == FactKind::kDrop && fact.from.node == s.node(1) &&
             fact.to.client == s.number(2);
    });
  });
  book.claim("c{1}'s request to {2} was lost", [](const Said& s, Now& a) {
    return has_happened(a, [&](const Fact& fact) {
      return fact.kind == FactKind::kDrop && fact.from.client == s.number(1) &&
             fact.to.node == s.node(2);
    });
  });
  book.claim("c{1} got no answer in time, and sent r{2} again", [](const Said& s, Now& a) {
    const sim::RequestView request = a.run->view_at(a.now).requests[s.number(2) - 1];
    return request.client == s.number(1) && request.timeouts > 0 && request.attempts > 1;
  });
  book.claim(
      "{1} names {2} as the leader, but the client avoids {2} for a while, because {2} did not "
      "answer in time",
      [](const Said& s, Now& a) {
        return has_happened(a, [&](const Fact& fact) {
          return fact.from.node == s.node(1) && ignores_redirect(a.run->record, fact, s.node(2));
        });
      });
  book.claim("c{1} has got no answer to r{2}, although the write is committed",
             [](const Said& s, Now& a) {
               const std::string result = "result r" + s.text(2) + " = ";
               return a.holds(result + "pending or " + result + "unknown") &&
                      a.index_of_effect(a.run->record.requests().at(s.number(2) - 1)) != 0;
             });
  book.claim("the repeat became entry {1}, and {2} applied it a second time",
             [](const Said& s, Now& a) {
               return is_repeat(a, s.entry(1)) && has_written_row(a, s.node(2), s.entry(1));
             });
  book.claim(
      "the repeat became entry {1}, and {2} skipped it, because c{3}'s session showed that it was "
      "already applied",
      [](const Said& s, Now& a) {
        return is_repeat(a, s.entry(1)) && !has_written_row(a, s.node(2), s.entry(1)) &&
               a.run->record.request_in(s.entry(1))->client == s.number(3);
      });
  book.claim("no request has changed the key before {1}", [](const Said& s, Now& a) {
    const sim::RequestView& write = a.request_of(s.clause(1));
    const auto& all = a.run->record.requests();
    return std::none_of(all.begin(), all.end(), [&](const sim::RequestView& other) {
      const std::uint64_t index =
          sim::is_write(other.request.operation) ? a.index_of_effect(other) : 0;
      return other.request.key == write.request.key && other.output != "false" && index != 0 &&
             index < a.index_of_effect(write);
    });
  });
  book.claim("{1}, and comes before {2} in the log", [](const Said& s, Now& a) {
    a.write = &a.request_of(s.clause(1).clause(1));
    const std::uint64_t index = a.index_of_effect(*a.write);
    return index != 0 && index < a.index_of_effect(a.request_of(s.clause(2)));
  });
  book.claim("{1} and {2} are two requests, and both are committed", [](const Said& s, Now& a) {
    const auto is_committed = [&](const sim::RequestView& write) {
      return std::ranges::any_of(a.run->record.entries_of(write), [&](EntryName entry) {
        return a.run->record.commit(entry, a.now).has_value();
      });
    };
    const sim::RequestView &one = a.request_of(s.clause(1)), &other = a.request_of(s.clause(2));
    return one.id != other.id && is_committed(one) && is_committed(other);
  });
  book.claim("{1} and {2} were open at the same time", [](const Said& s, Now& a) {
    const sim::RequestView &one = a.request_of(s.clause(1)), &other = a.request_of(s.clause(2));
    return std::max(one.call_event, other.call_event) <=
           std::min(one.return_event, other.return_event);
  });
}

// True if a command of this line has brought the cluster into such a state.
bool line_has_made(Now& a, std::uint64_t line,
                   const std::function<bool(const sim::ClusterView&)>& is) {
  const auto& commands = a.run->record.commands();
  return std::any_of(commands.begin(), commands.end(), [&](const session::RecordedCommand& one) {
    const Event event = one.at.events + 1;
    return event <= a.now && a.run->line_of(event) == line && is(a.run->view_at(event));
  });
}

void claim_faults(ChainBook& book) {
  for (const bool slow : {true, false}) {
    book.claim(slow ? "the clock of {1} ran slowly (line {2}), so its heartbeats came less often"
                    : "the clock of {1} ran fast (line {2}), so its timeout was shorter",
               [slow](const Said& s, Now& a) {
                 return line_has_made(a, s.number(2), [&](const sim::ClusterView& view) {
                   const sim::Ratio rate = view.node(s.node(1))->clock;
                   return slow ? rate.numerator < rate.denominator
                               : rate.numerator > rate.denominator;
                 });
               });
  }
  book.claim("{1} is no voter any more, but leads on, because step-down-on-removal is off",
             [](const Said& s, Now& a) {
               const NodeState& node = a.run->record.node(s.node(1), a.now);
               return node.leads() && !lists(node.members.voters, s.node(1)) &&
                      !a.run->view_at(a.now).node(s.node(1))->options.step_down_on_removal;
             });
  for (const auto& [key, state] :
       {std::pair("{1} was down (line {2})", sim::NodeState::kDown),
        std::pair("{1} was paused (line {2})", sim::NodeState::kPaused)}) {
    book.claim(key, [state = state](const Said& s, Now& a) {
      return line_has_made(a, s.number(2), [&](const sim::ClusterView& view) {
        return view.node(s.node(1))->state == state;
      });
    });
  }
  for (const char* key : {"the link from {1} to {2} was cut (line {3})",
                          "the link from {1} to {2} lost or delayed messages (line {3})"}) {
    book.claim(key, [](const Said& s, Now& a) {
      return line_has_made(a, s.number(3), [&](const sim::ClusterView& view) {
        return std::any_of(view.links.begin(), view.links.end(), [&](const sim::LinkView& link) {
          if (link.from.node != s.node(1) || link.to.node != s.node(2)) return false;
          if (s.key().find("was cut") != std::string_view::npos) return link.cut;
          return link.held || link.quality.loss != sim::Ratio{0, 1} ||
                 link.quality.delay.high > sim::kHealthyDelay;
        });
      });
    });
  }
  // The clause quotes a listed event. The words of facts have their own claims.
  book.quotation("at tick {1}, {2}", [](const Said& s, Now& a) {
    return std::any_of(a.events.begin(), a.events.end(), [&](const auto& event) {
      return event.first == s.tick(1) && s.text(2).starts_with(event.second.english());
    });
  });
}

// A rule of Raft is true of a run only if nothing in it has broken Raft's assumptions.
void claim_rules(ChainBook& book) {
  for (const char* rule :
       {"a node stores its term, its vote and its log before it answers, so a crash does not erase "
        "them (figure 2)",
        "unlike in the paper, the disk also keeps the store, and with it how far the log is "
        "committed and applied",
        "a transfer is an election, too, so it begins a new term (thesis §3.10)",
        "without pre-vote, a node raises its term at each election timeout, even if the others "
        "still have a leader (thesis §9.6)",
        "each election begins a new term, even if nobody wins it (§5.2)",
        "each election begins a new term (§5.2)",
        "a node takes any higher term that it sees, and a leader then becomes a follower (§5.1)",
        "a node votes only for a log that is at least as up to date as its own: the last term "
        "decides, and then the length (§5.4.1)",
        "a node votes only once in a term, and its disk keeps that vote through a crash (§5.2)",
        "with check-quorum, a node ignores requests for its vote while it believes that a leader "
        "is alive (thesis §4.2.3)",
        "with check-quorum, a leader steps down if no majority answers it for an election timeout "
        "(thesis §6.2)",
        "every node restarts as a follower, and a former leader leads again only if it wins a new "
        "election (§5.2)",
        "a follower starts an election only when its election timer fires, and each message from "
        "its leader resets that timer (§5.2)",
        "with pre-vote, a node starts an election only after a majority has agreed (thesis §9.6)",
        "a node learns of a newer term only from a message that reaches it (§5.1)",
        "a vote lasts for one term: only a new term clears it (§5.2)",
        "a majority of the votes is enough, and a node votes for any log that is at least as up to "
        "date as its own: the last term decides, and then the length (§5.4.1)",
        "a leader leads until it hears of a higher term, even if another node already leads that "
        "term (§5.1)",
        "Raft prefers no node: the first candidate that gets a majority leads, and the others "
        "follow it (§5.2)",
        "an entry that is not committed can still survive: a new leader keeps its whole log, and "
        "commits older entries together with one of its own term (§5.4.2)",
        "a leader needs only a majority, and does not wait for the rest (§5.3)",
        "only a committed entry is safe: a follower removes any entry that conflicts with its "
        "leader's log (§5.3)",
        "a crash loses the entries that the disk has not stored yet",
        "copies on a majority do not commit an entry of an older term, so a later leader can still "
        "replace it (§5.4.2, figure 8)",
        "a node appends an entry at once, before it is committed (§5.3)",
        "a change of members, a compaction and a read=log are entries, too",
        "each new leader first appends a no-op, and that entry takes an index (§8)",
        "a crash can set the commit index back, and the node learns it again from a leader (figure "
        "2)",
        "a leader commits and answers once a majority has the entry; a follower applies it only "
        "after a later message reports the commit (§5.3)",
        "a snapshot replaces the entries that it covers, and later entries keep their indexes (§7)",
        "pre-vote alone does not protect a leader: only with check-quorum does a node that still "
        "hears its leader refuse a pre-vote (thesis §9.6)",
        "a read returns only what is committed (§8)",
        "a store skips only a client's own retry, which has the same number; each line is a new "
        "request (§8)",
        "a learner gets the log, but it does not vote or campaign, and its copies do not count "
        "(thesis §4.2.1)",
        "a joint configuration needs a majority of the old voters, and one of the new voters (§6)",
        "a commit and an election each need more than half of all voters, and not only of those "
        "that can be reached (§5.2)",
        "a leader accepts only one change of members at a time, and does not keep the others for "
        "later (thesis §4.1)",
        "a client numbers its requests, and each number takes effect only once, however often it "
        "arrives (§8)",
        "a store recognises a repeat only while it remembers the client's session (thesis §6.3)",
        "a line does not wait for its answer, and requests that overlap may take effect in either "
        "order",
        "only a leader serves a request; with “via”, the client asks that node once, and does not "
        "look for the leader (§8)",
        "with read=local, any node answers from its own store, which may be out of date (§8)",
        "a leader answers a read without asking a majority only while its lease lasts (thesis "
        "§6.4.1)",
        "a leader answers a read only after a majority has confirmed that it still leads, and only "
        "with what is committed (§8)",
        "without “via”, a client sends its request again until a leader answers it (§8)",
        "a timeout cancels nothing: a write without an answer may still take effect (§8)",
        "a cas writes only if the key has the given old value when its entry is applied; otherwise "
        "it changes nothing, and answers false",
        "a delete answers true only if the key existed",
        "an append answers with the whole new value",
        "a match index records what the follower has confirmed to this leader, and not what it has "
        "now (figure 2)",
        "a heartbeat adds no entry to the log, and nor does a read without read=log",
        "a committed entry is on a majority, so every later leader has it, and passes it on "
        "(§5.4)"})
    book.claim(rule, [](const Said&, Now& a) { return a.keeps_rules(); });
}

}  // namespace

void add_chain_claims(Book<FailureScene>& book) {
  for (const auto add : {claim_elections, claim_leaders, claim_votes, claim_entries,
                         claim_disks_and_members, claim_requests, claim_faults, claim_rules})
    add(book);
}

}  // namespace claims

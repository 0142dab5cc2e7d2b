#include "tests/claims/tick/tick_claims.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "kv/command.h"

namespace claims {
namespace {

using TickBook = Book<TickScene>;
using Life = sim::NodeState;
using sim::RoleName;

// A node before the event `first`, and after `event`.
struct Move {
  const Record& record;
  const SeenEvent& seen;
  NodeId node;
  Event first, event;
  const NodeState &was, &now;

  bool becomes(RoleName role) const { return was.role != role && now.role == role; }
  bool becomes(Life state) const { return was.state != state && now.state == state; }
  bool has_fact(const std::function<bool(const Fact&)>& fits) const {
    return record.first(first, event,
                        [&](const Fact& one) { return one.node == node && fits(one); });
  }
};
using MoveTest = std::function<bool(const Said&, const Move&)>;

bool moves_so(const Said& said, const TickScene& scene, NodeId node, const MoveTest& test) {
  for (const auto& [event, seen] : scene.events) {
    if ((scene.only != 0 && scene.only != event) || !seen.after.contains(node)) continue;
    const NodeState was =
        seen.before.contains(node) ? scene.record.node(node, event - 1) : NodeState{};
    if (test(said, {scene.record, seen, node, event, event, was, scene.record.node(node, event)}))
      return true;
  }
  if (scene.only != 0 || !scene.start.contains(node)) return false;
  // A headline may sum up several events.
  const Event first = scene.events.begin()->first;
  const auto& [last, seen] = *scene.events.rbegin();
  return test(said, {scene.record, seen, node, first, last, scene.record.node(node, first - 1),
                     scene.record.node(node, last)});
}

void claim_deed(TickBook& book, const char* of_one, const char* of_many, const MoveTest& test) {
  for (const char* key : {of_one, of_many}) {
    book.quotation(key, [test, one = key == of_one](const Said& said, TickScene& scene) {
      return (scene.nodes.size() == 1) == one &&
             std::all_of(scene.nodes.begin(), scene.nodes.end(),
                         [&](NodeId node) { return moves_so(said, scene, node, test); });
    });
  }
}

// True if the first value names exactly the entries after `from`, up to `to`.
bool names_span(const Said& said, std::uint64_t from, std::uint64_t to) {
  const std::string last = std::to_string(to);
  // A snapshot moves an index past entries that the node may never have had.
  if (said.text(1) == "up to entry " + last) return from < to;
  return from < to &&
         said.text(1) == (from + 1 == to ? "entry " + last
                                         : "entries " + std::to_string(from + 1) + "–" + last);
}

std::string put_in(const raft::EntryPtr& entry) {
  if (entry == nullptr) return "";
  const auto command = kv::decode(entry->data);
  return command && command->op == kv::Op::kPut ? command->key + "=" + command->value : "";
}

// Returns the index up to which the event leaves the log as it was.
std::uint64_t kept_through(const Move& m) {
  std::uint64_t kept = std::max(m.was.first, m.now.first) - 1;
  while (kept < std::min(m.was.last, m.now.last) &&
         *m.was.entry(kept + 1) == *m.now.entry(kept + 1))
    ++kept;
  return kept;
}

bool stores_span(const Said& s, const Move& m) {
  return names_span(s, std::min(m.was.durable, m.was.last), m.now.durable) &&
         m.has_fact(
             [](const Fact& one) { return one.kind == FactKind::kDurable && !one.disk_lied; });
}

bool applies_span(const Said& s, const Move& m) {
  return names_span(s, m.was.applied, m.now.applied) &&
         (s.text(1).starts_with("up to")
              ? m.was.applied < m.now.first - 1
              : m.has_fact([](const Fact& one) { return one.kind == FactKind::kApply; }));
}

bool answers_request(const Said& s, const Move& m, bool refuses) {
  const Said what = s.clause(1);
  const bool by_line = what.key().find("line") != std::string::npos;
  for (const sim::RequestView& request : m.record.requests()) {
    if ((by_line ? request.call_event : request.id) != what.number(1)) continue;
    return sim::is_read(request.request.operation) == what.key().starts_with("the read") &&
           request.call_event <= m.event && m.has_fact([&](const Fact& one) {
             const auto flying = m.seen.refusals.find(one.message);
             return one.kind == FactKind::kSend && one.to.client == request.client &&
                    (flying == m.seen.refusals.end() || flying->second == refuses);
           });
  }
  return false;
}

bool sends_span(const Said& s, const Move& m) {
  const std::vector<NodeId> receivers = s.nodes(2);
  return std::all_of(receivers.begin(), receivers.end(), [&](NodeId to) {
    return m.has_fact([&](const Fact& one) {
      return one.kind == FactKind::kSend && one.to.node == to && one.content &&
             names_span(s, one.content->index.value,
                        one.content->index.value + one.content->entries.size());
    });
  });
}

void add_life_and_role_deeds(TickBook& book) {
  const auto becomes = [&book](const char* of_one, const char* of_many, auto what) {
    claim_deed(book, of_one, of_many,
               [what](const Said&, const Move& m) { return m.becomes(what); });
  };
  const auto has_fact = [&book](const char* of_one, const char* of_many, FactKind kind) {
    claim_deed(book, of_one, of_many, [kind](const Said&, const Move& m) {
      return m.has_fact([kind](const Fact& one) { return one.kind == kind; });
    });
  };
  has_fact("starts up", "start up", FactKind::kStart);
  has_fact("resumes", "resume", FactKind::kResume);
  has_fact("restarts", "restart", FactKind::kRestart);
  becomes("crashes", "crash", Life::kDown);
  becomes("halts", "halt", Life::kHalted);
  becomes("is paused", "are paused", Life::kPaused);
  claim_deed(book, "leads term {1}", "lead term {1}", [](const Said& s, const Move& m) {
    return m.becomes(RoleName::kLeader) && m.now.term == s.number(1);
  });
  becomes("wins the election", "win elections", RoleName::kLeader);
  becomes("starts a pre-vote", "start pre-votes", RoleName::kPreCandidate);
  becomes("becomes a follower", "become followers", RoleName::kFollower);
  becomes("becomes a learner", "become learners", RoleName::kLearner);
  claim_deed(book, "starts an election", "start elections", [](const Said&, const Move& m) {
    return m.now.role == RoleName::kCandidate && m.now.term > m.was.term;
  });
  claim_deed(book, "steps down", "step down", [](const Said&, const Move& m) {
    return m.was.leads() && !m.now.leads() && m.now.runs();
  });
  claim_deed(book, "enters term {1}", "enter term {1}", [](const Said& s, const Move& m) {
    return m.was.term < m.now.term && m.now.term == s.number(1);
  });
  claim_deed(book, "goes back to term {1}", "go back to term {1}",
             [](const Said& s, const Move& m) {
               return m.was.term > m.now.term && m.now.term == s.number(1);
             });
  claim_deed(
      book, "grants {1} its vote", "grant {1} their votes", [](const Said& s, const Move& m) {
        return m.now.vote == s.node(1) && (m.was.vote != m.now.vote || m.was.term != m.now.term);
      });
}

void add_refusals_and_members(TickBook& book) {
  const auto refuses = [&book](const char* of_one, const char* of_many, raft::EventKind kind,
                               bool pre_vote) {
    claim_deed(book, of_one, of_many, [=](const Said& s, const Move& m) {
      return m.has_fact([&](const Fact& one) {
        return one.core.kind == kind && one.core.peer == s.node(1) && one.core.pre_vote == pre_vote;
      });
    });
  };
  refuses("refuses {1} its vote", "refuse {1} their votes", raft::EventKind::kVoteRefused, false);
  refuses("refuses {1} its pre-vote", "refuse {1} their pre-votes", raft::EventKind::kVoteRefused,
          true);
  refuses("refuses {1}'s entries", "refuse {1}'s entries", raft::EventKind::kAppendRefused, false);
  const auto has_members = [&book](const char* of_one, const char* of_many,
                                   bool (*fit)(const Said&, const raft::ConfState&)) {
    claim_deed(book, of_one, of_many, [fit](const Said& s, const Move& m) {
      return m.has_fact(
          [&](const Fact& one) { return one.kind == FactKind::kConfig && fit(s, one.config); });
    });
  };
  has_members("switches to the voters {1}", "switch to the voters {1}",
              [](const Said& s, const raft::ConfState& now) {
                return now.voters == s.nodes(1) && now.outgoing.empty();
              });
  has_members("needs majorities of both {1} and {2}", "need majorities of both {1} and {2}",
              [](const Said& s, const raft::ConfState& now) {
                return now.outgoing == s.nodes(1) && now.voters == s.nodes(2);
              });
  for (const auto& [key, list] : {std::pair{"{1}, learning: {2}", &raft::ConfState::learners},
                                  {"{1}, to be learners: {2}", &raft::ConfState::learners_next}}) {
    book.claim(key, [list = list](const Said& said, TickScene& scene) {
      const MoveTest has_them = [list](const Said& s, const Move& m) {
        return m.has_fact([&](const Fact& one) { return one.config.*list == s.nodes(2); });
      };
      return std::ranges::all_of(
          scene.nodes, [&](NodeId node) { return moves_so(said, scene, node, has_them); });
    });
  }
}

void add_log_deeds(TickBook& book) {
  claim_deed(book, "loses {1}", "lose {1}",
             [](const Said& s, const Move& m) { return names_span(s, m.now.last, m.was.last); });
  claim_deed(book, "appends {1}", "append {1}", [](const Said& s, const Move& m) {
    const std::string put =
        put_in(m.now.entry(m.now.last)) + " as entry " + std::to_string(m.now.last);
    return names_span(s, kept_through(m), m.now.last) ||
           (kept_through(m) + 1 == m.now.last && s.text(1) == put);
  });
  claim_deed(book, "removes {1}", "remove {1}", [](const Said& s, const Move& m) {
    return names_span(s, kept_through(m), m.was.last) ||
           (kept_through(m) + 1 == m.was.last && s.text(1) == put_in(m.was.entry(m.was.last)));
  });
  book.claim("entry {1} was of term {2}, and the new one is of term {3}", [](const Said& said,
                                                                             TickScene& scene) {
    const MoveTest replaces = [](const Said& s, const Move& m) {
      const raft::EntryPtr was = m.was.entry(s.number(1)), now = m.now.entry(s.number(1));
      return was && now && was->term.value == s.number(2) && now->term.value == s.number(3);
    };
    return std::all_of(scene.nodes.begin(), scene.nodes.end(),
                       [&](NodeId node) { return moves_so(said, scene, node, replaces); });
  });
  claim_deed(book, "compacts its log through entry {1}", "compact their logs through entry {1}",
             [](const Said& s, const Move& m) {
               return m.was.first <= s.number(1) && m.now.first == s.number(1) + 1 &&
                      m.was.entry(s.number(1));
             });
  claim_deed(book, "installs a snapshot up to entry {1}", "install a snapshot up to entry {1}",
             [](const Said& s, const Move& m) {
               return m.was.first <= s.number(1) && m.now.first == s.number(1) + 1;
             });
  claim_deed(book, "sends {1} a snapshot", "send {1} a snapshot", [](const Said& s, const Move& m) {
    return m.has_fact([&](const Fact& one) {
      return one.kind == FactKind::kSend && one.to.node == s.node(1) &&
             one.message_type.starts_with("snapshot") && !one.message_type.ends_with("reply");
    });
  });
  book.claim("it has compacted the entries that it would have to send",
             [](const Said& said, TickScene& scene) {
               return std::ranges::all_of(scene.nodes, [&](NodeId node) {
                 return moves_so(said, scene, node,
                                 [](const Said&, const Move& m) { return m.now.first > 1; });
               });
             });
  claim_deed(book, "sends its {1} to {2}", "send their {1} to {2}", sends_span);
}

void add_index_deeds(TickBook& book) {
  claim_deed(book, "commits {1}", "commit {1} as leaders", [](const Said& s, const Move& m) {
    return m.now.role == RoleName::kLeader && names_span(s, m.was.commit, m.now.commit);
  });
  claim_deed(
      book, "marks {1} as committed", "mark {1} as committed",
      [](const Said& s, const Move& m) { return names_span(s, m.was.commit, m.now.commit); });
  claim_deed(book, "lowers its commit index to {1}", "lower their commit indexes to {1}",
             [](const Said& s, const Move& m) {
               return m.was.commit > m.now.commit && m.now.commit == s.number(1);
             });
  claim_deed(book, "sets {1} to {2}", "set {1} to {2}", [](const Said& s, const Move& m) {
    const std::string name = "+" + s.text(1);
    const FlatNode &was = m.seen.before.at(m.node), &now = m.seen.after.at(m.node);
    return now.contains(name) && now.at(name) == s.text(2) && was.at(name) != now.at(name);
  });
  claim_deed(book, "receives a snapshot's chunk", "receive a snapshot's chunk",
             [](const Said&, const Move& m) {
               return std::stoul(m.seen.after.at(m.node).at("+snapshot chunks")) >
                      std::stoul(m.seen.before.at(m.node).at("+snapshot chunks"));
             });
  claim_deed(book, "begins to make a snapshot", "begin to make a snapshot",
             [](const Said&, const Move& m) {
               return m.seen.before.at(m.node).at("+making a snapshot") == "false" &&
                      m.seen.after.at(m.node).at("+making a snapshot") == "true";
             });
  book.states_nothing({"{1}'s {2}"});
  claim_deed(book, "stores {1}", "store {1}", stores_span);
  claim_deed(book, "applies {1}", "apply {1}", applies_span);
  claim_deed(book, "has {1} confirmed by a disk that lies", "have {1} confirmed by disks that lie",
             [](const Said& s, const Move& m) {
               return names_span(s, m.was.durable, m.now.durable) && lists(m.seen.lying, m.node);
             });
  claim_deed(book, "refuses {1}", "refuse {1}",
             [](const Said& s, const Move& m) { return answers_request(s, m, true); });
  claim_deed(book, "replies to {1}", "reply to {1}",
             [](const Said& s, const Move& m) { return answers_request(s, m, false); });
}

bool ever_changes(const TickScene& scene, NodeId node) {
  return std::any_of(scene.events.begin(), scene.events.end(), [node](const auto& one) {
    return one.second.before.at(node) != one.second.after.at(node);
  });
}

bool reports_all(const FlatNodes& nodes) {
  return std::all_of(nodes.begin(), nodes.end(),
                     [](const auto& one) { return one.second.contains("role"); });
}

// Counts the events of this kind that do not matter. An empty kind stands for all.
void claim_count(TickBook& book, const char* of_one, const char* of_many, std::string kind) {
  const auto count = [kind](const TickScene& scene) {
    return static_cast<std::uint64_t>(
        std::count_if(scene.events.begin(), scene.events.end(), [&](const auto& one) {
          return !one.second.matters && (kind.empty() || one.second.kind == kind);
        }));
  };
  if (of_one != nullptr)
    book.claim(of_one, [count](const Said&, TickScene& scene) { return count(scene) == 1; });
  book.claim(of_many,
             [count](const Said& s, TickScene& scene) { return count(scene) == s.number(1); });
}

void add_remark_claims(TickBook& book) {
  const auto of_each = [&book](const char* key, bool (*holds)(const TickScene&, NodeId)) {
    book.quotation(key, [holds](const Said& s, TickScene& scene) {
      const std::vector<NodeId> all = s.nodes(1);
      return std::all_of(all.begin(), all.end(), [&](NodeId node) { return holds(scene, node); });
    });
  };
  of_each("{1} did not change", [](const TickScene& scene, NodeId node) {
    return !ever_changes(scene, node) && scene.end.at(node).contains("role");
  });
  of_each("{1} reported no change",
          [](const TickScene& scene, NodeId node) { return !ever_changes(scene, node); });
  of_each("{1} changed, and changed back", [](const TickScene& scene, NodeId node) {
    return ever_changes(scene, node) && scene.start.at(node) == scene.end.at(node);
  });
  const auto is_quiet = [](const Said&, TickScene& scene) {
    return std::none_of(scene.end.begin(), scene.end.end(),
                        [&](const auto& one) { return ever_changes(scene, one.first); });
  };
  book.claim("no node reports a change in this tick", is_quiet);
  book.claim("no node changes in this tick", [is_quiet](const Said& s, TickScene& scene) {
    return is_quiet(s, scene) && reports_all(scene.end);
  });
  // An own core can leave out only its role.
  book.quotation("not reported by some or all nodes: {1}", [](const Said& s, TickScene& scene) {
    return s.text(1) == "role" && !(reports_all(scene.start) && reports_all(scene.end));
  });
  book.claim("every store still has {1}={2}", [](const Said& s, TickScene& scene) {
    const auto has_it = [&](const auto& one) {
      return one.second.at("key " + s.text(1)) == s.text(2);
    };
    return std::all_of(scene.start.begin(), scene.start.end(), has_it) &&
           std::all_of(scene.end.begin(), scene.end.end(), has_it);
  });
  claim_count(book, "1 other event changed none of this", "{1} other events changed none of this",
              "");
  claim_count(book, "1 other event reported no change", "{1} other events reported no change", "");
  claim_count(book, "1 sync", "{1} syncs", "sync");
  claim_count(book, "1 heartbeat or reply", "{1} heartbeats and replies", "heartbeat");
  claim_count(book, "1 other message", "{1} other messages", "message");
  claim_count(book, "1 message sent", "{1} messages sent", "send");
  claim_count(book, "1 clock tick", "{1} clock ticks", "clock");
  claim_count(book, "1 timer of a client", "{1} timers of clients", "client-timer");
  claim_count(book, "1 command", "{1} commands", "command");
  claim_count(book, nullptr, "{1} of another kind", "other");
}

}  // namespace

void add_tick_claims(Book<TickScene>& book) {
  book.claim("{1} {2}", [](const Said& s, TickScene& scene) {
    scene.nodes = s.nodes(1);
    return !scene.nodes.empty();
  });
  book.states_nothing({"{1} and {2}", "{1}, {2}", "{2}, {1}", "{1}, and {2}", "{1}; {2}",
                       "{1}, among other things", "not reported"});
  // The claims of the deeds read these.
  book.states_nothing({"entry {1}", "entries {1}–{2}", "up to entry {1}", "{1} as entry {2}",
                       "the read r{1}", "the write r{1}", "the read of line {1}",
                       "the write of line {1}"});
  add_life_and_role_deeds(book);
  add_refusals_and_members(book);
  add_log_deeds(book);
  add_index_deeds(book);
  add_remark_claims(book);
}

}  // namespace claims

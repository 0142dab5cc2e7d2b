// Claims of the clauses that say what a trace does not report: no line so far may report it.
#include <algorithm>

#include "tests/claims/why/reading.h"

namespace claims {
namespace {

using Line = check::TraceRecord;
using LineTest = std::function<bool(const Line&)>;

// True if a line at the node fits, and no later line there outdates it.
bool reports(const Reading& r, NodeId id, const LineTest& fits, const LineTest& outdates = {}) {
  for (auto line = r.source->lines.rbegin(); line != r.source->lines.rend(); ++line) {
    if ((*line)->node != id) continue;
    if (fits(**line)) return true;
    if (outdates && outdates(**line)) break;
  }
  return false;
}

bool restarts(const Line& line) {
  return line.known == FactKind::kCrash || line.known == FactKind::kRestart;
}

bool reports_role(const Reading& r, NodeId id) {
  return reports(
      r, id, [](const Line& line) { return line.role.has_value(); }, restarts);
}

bool reports_entry(const Reading& r, NodeId id, std::uint64_t index) {
  const auto appends = [index](const Line& line) {
    return line.known == FactKind::kAppend &&
           std::any_of(line.entries.begin(), line.entries.end(),
                       [index](const check::TraceEntry& one) { return one.index.value == index; });
  };
  return r.node(id).first <= index && reports(r, id, appends, [](const Line& line) {
           return restarts(line) || line.known == FactKind::kSnapshot;
         });
}

bool any_line(const Reading& r, const LineTest& fits) {
  return std::any_of(r.source->lines.begin(), r.source->lines.end(),
                     [&](const Line* line) { return fits(*line); });
}

// Returns a test for the arrival of a message of this type and of the node's current term.
LineTest brings(const Reading& r, NodeId to, std::string_view type,
                const std::function<bool(const raft::Message&)>& fits) {
  return [&r, to, type, fits](const Line& line) {
    if (line.known != FactKind::kReceive || line.node != to || line.type != type) return false;
    const Fact* arrival = r.last([&](const Fact& fact) {
      return fact.kind == FactKind::kReceive && fact.message == line.message;
    });
    return arrival->content->term.value == r.node(to).term && fits(*arrival->content);
  };
}

void add_values(WhyBook& book) {
  const auto of_node = [&book](std::string_view key, const LineTest& fits) {
    book.claim(key, [fits](const Said& s, Reading& r) {
      return r.source->is_trace && !reports(r, s.node(1), fits, restarts);
    });
  };
  of_node("the trace does not report {1}'s term",
          [](const Line& line) { return !line.term_unknown; });
  of_node("the trace does not report {1}'s role",
          [](const Line& line) { return line.role.has_value(); });
  of_node("the trace does not report {1}'s commit index",
          [](const Line& line) { return line.commit.has_value(); });
  of_node("the trace does not report what {1} has stored",
          [](const Line& line) { return line.known == FactKind::kDurable; });
  of_node("the trace does not report what {1} has applied",
          [](const Line& line) { return line.applied.has_value(); });
  book.claim("the trace does not report {1}'s log", [](const Said& s, Reading& r) {
    return r.source->is_trace && !reports_entry(r, s.node(1), r.node(s.node(1)).last);
  });
  book.claim("the trace does not report {1}'s vote", [](const Said& s, Reading& r) {
    return r.source->is_trace &&
           !reports(
               r, s.node(1),
               [&](const Line& line) {
                 return line.term.value == r.node(line.node).term &&
                        (line.vote || (line.granted == true && line.pre_vote != true));
               },
               restarts);
  });
  book.claim("the trace does not report which entry {1} has at index {2}",
             [](const Said& s, Reading& r) {
               return r.source->is_trace && !reports_entry(r, s.node(1), s.number(2));
             });
  book.claim("the trace does not report which entry is committed at index {1}",
             [](const Said& s, Reading& r) {
               return r.source->is_trace && r.is_committed({s.number(1), 0});
             });
  book.claim(
      "index {1} was compacted before this run, so it is not known which entry is committed there",
      [](const Said& s, Reading& r) {
        const std::vector<Commit> all = r.record.commits(s.number(1), r.now);
        return all.size() == 1 && all[0].event == 0 && all[0].name.term == 0;
      });
  book.claim("the trace reports no leader, and no role of {1}", [](const Said& s, Reading& r) {
    const std::vector<NodeId> named = s.nodes(1);
    return r.leader() == raft::kNoNode &&
           std::none_of(named.begin(), named.end(), [&](NodeId id) { return reports_role(r, id); });
  });
  book.claim("{1} has last reported term {2}", [](const Said& s, Reading& r) {
    const auto has_it = [&](const Line& line) { return line.term.value == s.number(2); };
    return reports(r, s.node(1), has_it, [](const Line& line) { return line.role.has_value(); });
  });
  book.claim("{1} leads, but {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).leads(); });
  book.claim("the trace does not report that {1} has stored {2}", [](const Said& s, Reading& r) {
    return r.source->is_trace && r.node(s.node(1)).durable < s.clause(2).number(1);
  });
  book.claim("{1} has entries up to {2}, and lacks none; {3}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).last == s.number(2) && r.any_node([&](NodeId best) {
      return r.is_best(best) &&
             (r.node(best).last == 0 || r.holds(s.node(1), r.node(best).last_entry()));
    });
  });
  book.claim("the trace does not report the members, so every node in it counts as a voter",
             [](const Said&, Reading& r) {
               return r.any_node([&](NodeId id) {
                 return !reports(r, id, [](const Line& line) { return line.config.has_value(); });
               });
             });
  book.quotation("of the entries that name {1}, {2} last applied entry {3} ({4})", [](const Said& s,
                                                                                      Reading& r) {
    return s.text(4).find(s.text(1)) != std::string::npos && r.last([&](const Fact& fact) {
      return fact.node == s.node(2) && fact.kind == FactKind::kApply &&
             fact.core.index.value <= s.number(3) && s.number(3) <= fact.core.other_index.value;
    }) != nullptr;
  });
  const auto is_trace = [](const Said&, Reading& r) { return r.source->is_trace; };
  book.claim("a trace does not report what became of a client's request", is_trace);
  book.claim("a trace does not report where a log begins", is_trace);
  book.claim("{1} does not report its role", [](const Said& s, Reading& r) -> bool {
    return r.view.node(s.node(1))->unknown.role;
  });
  book.claim("a trace does not report the values in a store", is_trace);
}

void add_arrivals(WhyBook& book) {
  book.claim("the trace reports no message that brings {1} entry {2}",
             [](const Said& s, Reading& r) {
               return !any_line(r, brings(r, s.node(1), "append", [&](const raft::Message& append) {
                                  return append.index.value < s.number(2) &&
                                         s.number(2) <= append.index.value + append.entries.size();
                                }));
             });
  book.claim("the trace reports no message that brings {1} that commit index",
             [](const Said& s, Reading& r) {
               const auto has_it = [&](const raft::Message& message) {
                 return message.commit.value >= r.entry.index;
               };
               return !reports(r, s.node(1), brings(r, s.node(1), "append", has_it), restarts) &&
                      !reports(r, s.node(1), brings(r, s.node(1), "heartbeat", has_it), restarts);
             });
  book.claim("the trace does not report that {1} has heard of that", [](const Said& s, Reading& r) {
    return !any_line(r, brings(r, s.node(1), "append-reply", [&](const raft::Message& reply) {
                       return reply.from == r.it && !reply.reject &&
                              reply.index.value >= r.entry.index;
                     }));
  });
  book.claim("the trace does not report that the vote arrived", [](const Said&, Reading& r) {
    if (r.ballot->pre_vote) {
      return !any_line(r, [&](const Line& line) {
        return line.known == FactKind::kReceive && line.node == r.ballot->candidate &&
               line.type == "pre-vote-reply" && line.reject != true && r.act != nullptr &&
               line.at > r.act->at && r.last([&](const Fact& fact) {
                 return fact.message == line.message && r.ballot->is_reply(fact, r.it);
               }) != nullptr;
      });
    }
    return !any_line(
        r, brings(r, r.ballot->candidate, "vote-reply",
                  [&](const raft::Message& reply) { return reply.from == r.it && !reply.reject; }));
  });
  book.claim("the trace does not report that {1} has voted for {2}", [](const Said& s, Reading& r) {
    return !reports(r, s.node(1), [&](const Line& line) {
      return line.granted == true && line.pre_vote != true && line.candidate == s.node(2) &&
             line.term.value == r.ballot_of(s.node(2)).term;
    });
  });
  book.claim("{1} asks for votes, and the trace does not report which have reached it",
             [](const Said& s, Reading& r) {
               r.ballot = r.ballot_of(s.node(1));
               return r.is_candidate(s.node(1)) && !any_line(r, [](const Line& line) {
                        return line.known == FactKind::kReceive && line.type == "vote-reply";
                      });
             });
}

}  // namespace

void add_unreported_claims(WhyBook& book) {
  book.claim("{1} is not known to run", [](const Said&, Reading& r) { return r.source->is_trace; });
  book.claim("{1}: its last line is at tick {2}", [](const Said& s, Reading& r) {
    const auto& lines = r.source->lines;
    const auto last = std::find_if(
        lines.rbegin(), lines.rend(),
        [&](const check::TraceRecord* line) { return line->node == s.clause(1).node(1); });
    return last != lines.rend() && (*last)->at == s.tick(2);
  });
  book.claim("{1} has led term {2}, but {3}", [](const Said& s, Reading& r) {
    return nullptr != r.last([&](const Fact& fact) {
      return fact.node == s.node(1) && fact.role == raft::Role::kLeader &&
             fact.term.value == s.number(2);
    });
  });
  add_values(book);
  add_arrivals(book);
}

}  // namespace claims

#include "tests/claims/why/chains.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <string>

#include "raft/node_name.h"

namespace claims {
namespace {

using why::Link;

// A link, and its event as the replay has it.
struct Replayed {
  const Record& record;
  const Link& link;
  Event event = link.at.events;
  std::string text = link.text.english() + " " + link.values.english();

  const NodeState& after() const { return record.node(link.node, event); }
  const NodeState& before() const { return record.node(link.node, event - 1); }
  // True if the text has this word or number as a whole.
  bool names(const std::string& word) const {
    const auto is_part = [this](std::size_t at) {
      return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
    };
    for (auto at = text.find(word); at != std::string::npos; at = text.find(word, at + 1)) {
      if (!is_part(at - 1) && !is_part(at + word.size())) return true;
    }
    return false;
  }
  bool names(std::uint64_t number) const { return names(std::to_string(number)); }
  bool names(NodeId node) const { return names(raft::node_name(node)); }
  bool names(sim::Endpoint end) const {
    return end.client != 0 ? names("c" + std::to_string(end.client)) : names(end.node);
  }
  // True if a fact of this kind fits, in the link's event and at its node.
  bool has(FactKind kind, const std::function<bool(const Fact&)>& fits) const {
    return record.first(event, event, [&](const Fact& fact) {
      return fact.kind == kind && (link.node == raft::kNoNode || fact.node == link.node) &&
             fits(fact);
    }) != nullptr;
  }
  bool has(FactKind kind) const {
    return has(kind, [](const Fact&) { return true; });
  }
  bool takes_role(raft::Role role) const {
    return has(FactKind::kRole, [role](const Fact& fact) { return fact.role == role; });
  }
  // True if the text names the sender of a message that arrives in this event.
  bool names_sender() const {
    return has(FactKind::kReceive, [this](const Fact& fact) { return names(fact.from); });
  }
};

using LinkClaim = bool (*)(const Replayed&);

bool is_command(const Replayed& r) { return !r.link.command.empty(); }
bool appends(const Replayed& r) {
  return r.has(FactKind::kAppend,
               [&](const Fact& fact) { return r.names(fact.core.other_index.value); });
}
bool commits(const Replayed& r) {
  return r.has(FactKind::kCommit, [&](const Fact& fact) { return r.names(fact.core.index.value); });
}
bool applies(const Replayed& r) {
  return r.has(FactKind::kApply,
               [&](const Fact& fact) { return r.names(fact.core.other_index.value); });
}
bool votes(const Replayed& r, bool granted) {
  return r.has(FactKind::kVote, [&](const Fact& fact) {
    return fact.core.granted == granted && r.names(fact.core.peer);
  });
}
bool steps_down(const Replayed& r) { return r.takes_role(raft::Role::kFollower); }
bool compacts(const Replayed& r) {
  // One event may apply several compactions.
  return r.after().first > r.before().first && r.has(FactKind::kNote, [&](const Fact& fact) {
    const auto* note = std::get_if<kv::Note>(&fact.detail);
    return note != nullptr && note->kind == kv::NoteKind::kCompacted &&
           note->entry.value < r.after().first && r.names(note->entry.value);
  });
}
bool sends_request(const Replayed& r) {
  return r.has(FactKind::kSend, [&](const Fact& fact) {
    return fact.from.client != 0 && r.names(fact.from) && r.names(fact.to) &&
           r.names("r" + std::to_string(fact.request));
  });
}
bool ends_request(const Replayed& r, sim::Outcome outcome) {
  return r.record.first(r.event, r.event, [&](const Fact& fact) {
    const auto* ending = std::get_if<sim::Ending>(&fact.detail);
    const std::uint64_t request = fact.kind == FactKind::kRequest ? fact.message : fact.request;
    return ending != nullptr && ending->outcome == outcome &&
           r.names("r" + std::to_string(request));
  }) != nullptr;
}

// What a link says by its rule. A rule that changes nothing and sends nothing leaves no fact, so
// tests/decisions compares its numbers with the writes before it.
const std::map<std::string_view, LinkClaim>& link_claims() {
  using enum FactKind;
  using R = const Replayed&;
  static const std::map<std::string_view, LinkClaim> kClaims = {
      {"breaks", is_command},
      {"repairs", is_command},
      {"orders", is_command},
      {"sets-option", is_command},
      {"boots", [](R r) { return r.event == 0 || r.has(kStart); }},
      {"starts", [](R r) { return r.has(kRestart); }},
      {"crashes", [](R r) { return r.has(kCrash); }},
      {"pauses", [](R r) { return r.after().state == sim::NodeState::kPaused; }},
      {"resumes", [](R r) { return r.before().state == sim::NodeState::kPaused; }},
      {"halts", [](R r) { return r.has(kHalt); }},
      {"stores", [](R r) { return r.has(kDurable); }},
      {"higher-term",
       [](R r) {
         return r.has(kTerm, [&](const Fact& fact) { return r.names(fact.term.value); });
       }},
      {"starts-election",
       [](R r) {
         return r.has(kRole, [&](const Fact& fact) {
           return fact.role == raft::Role::kCandidate && r.names(fact.term.value);
         });
       }},
      {"grants-vote", [](R r) { return votes(r, true); }},
      {"vote-taken", [](R r) { return votes(r, false); }},
      {"log-older", [](R r) { return votes(r, false); }},
      {"leader-recently-heard", [](R r) { return r.names_sender(); }},
      {"answers-older-term", [](R r) { return r.names_sender(); }},
      {"ignores-older-term", [](R r) { return r.names_sender(); }},
      {"previous-differs", [](R r) { return r.names_sender(); }},
      {"match-rises", [](R r) { return r.names_sender(); }},
      {"quorum-lost", steps_down},
      {"majority-refused", steps_down},
      {"candidate-yields", steps_down},
      {"disk-ends-office", steps_down},
      {"leader-removed", [](R r) { return steps_down(r) != r.names("goes on leading"); }},
      {"appends-own", appends},
      {"new-entries", appends},
      {"conflict",
       [](R r) {
         return r.has(kTruncate, [&](const Fact& fact) { return r.names(fact.core.index.value); });
       }},
      {"leader-commit", commits},
      {"own-term", [](R r) { return commits(r) || r.after().commit == r.before().commit; }},
      {"applies", applies},
      {"applies-again", applies},
      {"installs-snapshot",
       [](R r) {
         return r.has(kSnapshot, [&](const Fact& fact) { return r.names(fact.core.index.value); });
       }},
      {"switches-members",
       [](R r) {
         return r.has(kConfig, [&](const Fact& fact) {
           return std::ranges::all_of(fact.config.voters, [&](NodeId id) { return r.names(id); });
         });
       }},
      {"compacts", compacts},
      {"drops-kept-entries", compacts},
      {"loses-message",
       [](R r) {
         return r.has(kDrop,
                      [&](const Fact& fact) { return r.names(fact.from) && r.names(fact.to); });
       }},
      {"copies-message", [](R r) { return r.has(kDuplicate); }},
      {"calls",
       [](R r) {
         return r.has(kRequest, [&](const Fact& fact) {
           return r.names("r" + std::to_string(fact.message));
         });
       }},
      {"asks-next", sends_request},
      {"tries-again", sends_request},
      {"gets-answer", [](R r) { return ends_request(r, sim::Outcome::kOk); }},
      {"gets-refusal",
       [](R r) {
         return ends_request(r, sim::Outcome::kRefused) || ends_request(r, sim::Outcome::kDropped);
       }},
      {"gives-up", [](R r) { return ends_request(r, sim::Outcome::kUnknown); }}};
  return kClaims;
}

// Returns what is wrong with the link, or "".
std::string fault_of(const Link& link, const ChainScene& c) {
  const Event event = link.at.events;
  if (event > c.now || c.record.time_of(event) != link.at.at) return "no such event";
  const auto is_command_of_link = [&](const session::RecordedCommand& one) {
    return one.at.events + 1 == event && one.line == link.command;
  };
  if (!link.command.empty() && event > 0 &&
      std::ranges::none_of(c.record.commands(), is_command_of_link))
    return "no such command";
  const auto is_fact_of_link = [&](const Fact& fact) {
    return fact.id == link.fact && (link.node == raft::kNoNode || fact.node == link.node);
  };
  if (link.fact != 0 && event > 0 && c.record.first(event, event, is_fact_of_link) == nullptr)
    return "no such fact";
  if (link.node != raft::kNoNode &&
      !link.text.english().starts_with(raft::node_name(link.node) + " "))
    return "another node acts";
  const auto claim = link_claims().find(link.rule);
  return claim == link_claims().end() || claim->second({c.record, link}) ? "" : "false link";
}

// Returns the last link that the clause quotes, or null.
const Link* last_quoted(const words::Phrase& clause, const ChainScene& c) {
  const auto link =
      std::ranges::find(c.chain.links.rbegin(), c.chain.links.rend(), clause, &Link::text);
  return link != c.chain.links.rend() ? &*link : nullptr;
}

// True if a link that fits comes before the one that the clause quotes.
bool comes_after(const words::Phrase& clause, const ChainScene& c,
                 const std::function<bool(const Link&)>& fits) {
  const Link* later = last_quoted(clause, c);
  return later != nullptr && std::any_of(c.chain.links.data(), later, fits);
}

// "entry 4:2 (x=1)".
EntryName entry_named(const Said& name) { return {name.number(1), name.number(2)}; }

}  // namespace

ChainBook::ChainBook() {
  using C = const ChainScene&;
  // The other words are those of a link.
  leave_others_to([](const words::Phrase& clause, C c) {
    return last_quoted(clause, c) != nullptr
               ? std::vector<std::string>()
               : std::vector<std::string>{"no link says: " + clause.english()};
  });
  quotation("after “{1}”, {2}", [](const Said& s, C c) {
    return comes_after(s.phrase(2), c, [&](const Link& link) { return link.command == s.text(1); });
  });
  quotation("after “{1}” and “{2}”, {3}", [](const Said& s, C c) {
    const auto first = std::ranges::find(c.chain.links, s.text(1), &Link::command);
    return first != c.chain.links.end() && comes_after(s.phrase(3), c, [&](const Link& link) {
             return link.command == s.text(2) && &link > &*first;
           });
  });
  claim("{1}; then {2}", [](const Said& s, C c) {
    return comes_after(s.phrase(2), c,
                       [&](const Link& link) { return s.text(1).ends_with(link.text.english()); });
  });
  // A link with two decisions.
  quotation("{1}, and {2}", [](const Said& s, C c) {
    return std::ranges::any_of(c.chain.links, [&](const Link& link) {
      return link.text.english() == s.text(1) + ", and " + s.text(2);
    });
  });
  quotation("entry {1}:{2} ({3})",
            [](const Said& s, C c) { return c.record.entry(entry_named(s)) != nullptr; });
  claim("{1} lacks {2}", [](const Said& s, C c) {
    return !lists(c.record.nodes(c.now), s.node(1)) ||
           !c.record.holds(s.node(1), entry_named(s.clause(2)), c.now);
  });
  claim("{1} has not learned yet that {2} is committed", [](const Said& s, C c) {
    const EntryName entry = entry_named(s.clause(2));
    return c.record.commit(entry, c.now) && c.record.node(s.node(1), c.now).commit < entry.index;
  });
  claim("{1} has not applied {2}", [](const Said& s, C c) {
    const EntryName entry = entry_named(s.clause(2));
    return c.record.node(s.node(1), c.now).applied < entry.index ||
           !c.record.holds(s.node(1), entry, c.now);
  });
  claim("{1} has heard of no term above {2}",
        [](const Said& s, C c) { return c.record.node(s.node(1), c.now).term == s.number(2); });
  claim("{1}'s log begins at {2}, and {3}'s ends at {4}", [](const Said& s, C c) {
    return c.record.node(s.node(1), c.now).first == s.number(2) &&
           c.record.node(s.node(3), c.now).last == s.number(4);
  });
  claim("a message from {1} to {2} is still on its way", [](const Said& s, C c) {
    std::int64_t open = 0;
    for (const Fact& fact : c.record.facts()) {
      if (fact.event > c.now || fact.from.node != s.node(1) || fact.to.node != s.node(2)) continue;
      if (fact.kind == FactKind::kSend || fact.kind == FactKind::kDuplicate) ++open;
      if (fact.kind == FactKind::kReceive || fact.kind == FactKind::kDrop) --open;
    }
    return open > 0;
  });
  add_absences();
}

void ChainBook::add_absences() {
  using C = const ChainScene&;
  claim("no link of {1} has ever been cut", [](const Said& s, C c) {
    return c.record.last(0, c.now, [&](const Fact& fact) {
      const auto* loss = std::get_if<sim::Loss>(&fact.detail);
      return loss != nullptr && *loss == sim::Loss::kCut && fact.content != nullptr &&
             (fact.from.node == s.node(1) || fact.to.node == s.node(1));
    }) == nullptr;
  });
  claim("nothing has stopped {1} since it started", [](const Said& s, C c) {
    const Fact* last = c.record.last(0, c.now, [&](const Fact& fact) {
      return fact.node == s.node(1) &&
             (fact.kind == FactKind::kPause || fact.kind == FactKind::kRestart);
    });
    return c.record.node(s.node(1), c.now).runs() &&
           (last == nullptr || last->kind == FactKind::kRestart);
  });
  // The last change of members that any node has appended.
  const auto last_change = [](C c) {
    std::optional<EntryName> found;
    for (const Fact& fact : c.record.facts()) {
      for (const raft::EntryPtr& entry : fact.entries) {
        if (fact.event <= c.now && fact.kind == FactKind::kAppend && entry &&
            entry->type != raft::EntryType::kNormal)
          found = EntryName{entry->index.value, entry->term.value};
      }
    }
    return found;
  };
  claim("nobody has asked for a change of members",
        [=](const Said&, C c) { return !last_change(c); });
  claim("nobody has asked for a change of members after {1}", [=](const Said& s, C c) {
    return !last_change(c) || last_change(c) == entry_named(s.clause(1));
  });
  claim("a majority has had {1}, but that alone commits nothing", [](const Said& s, C c) {
    const EntryName entry = entry_named(s.clause(1));
    std::set<NodeId> holders;
    for (const Fact& fact : c.record.facts()) {
      if (fact.event <= c.now && fact.node != raft::kNoNode &&
          c.record.holds(fact.node, entry, fact.event))
        holders.insert(fact.node);
    }
    const auto is_majority = [&](NodeId node) {
      return 2 * holders.size() > c.record.node(node, c.now).members.voters.size();
    };
    return std::ranges::any_of(holders, is_majority);
  });
  // What was missing when an answer was given is checked just before that event.
  quotation("at tick {1}, {2}", [this](const Said& s, C c) {
    const Fact* answer =
        c.record.first(0, c.now, [&](const Fact& fact) { return fact.at == s.tick(1); });
    if (answer == nullptr) return false;
    const ChainScene then{c.record, c.chain, answer->event - 1};
    check(s.phrase(2), then);
    return true;
  });
  claim("no node leads", [](const Said&, C c) {
    return std::ranges::none_of(c.record.nodes(c.now),
                                [&](NodeId node) { return c.record.node(node, c.now).leads(); });
  });
  claim("no node is in a later term than {1}", [](const Said& s, C c) {
    return std::ranges::none_of(c.record.nodes(c.now), [&](NodeId node) {
      return c.record.node(node, c.now).term > c.record.node(s.node(1), c.now).term;
    });
  });
  claim("the number of nodes is only {1}",
        [](const Said& s, C c) { return c.record.nodes(c.now).size() == s.number(1); });
  // The title above these says what "such" means, so only tests/claims/failures can check them.
  states_nothing(
      {"no fault has kept such a message from its receiver",
       "no request so far would give the key that value", "{1}'s disk has not finished its write",
       "no leader has proposed such a compaction", "nothing has made {1} take such a snapshot",
       "no leader has appended such an entry"});
  states_nothing(
      {"{1}; also, {2}",
       "a timeout cancels nothing: a write without an answer may still take effect (§8)",
       "a commit and an election each need more than half of all voters, and not only of those "
       "that can be reached (§5.2)",
       "the members change only by an entry that someone has asked for, and each node uses it "
       "once it has applied it",
       "a leader leads until it hears of a higher term, even if another node already leads that "
       "term (§5.1)",
       "a node halts only if its disk fails, or if it would otherwise contradict what is committed",
       "only a leader sends appends and heartbeats, only a candidate asks for votes, and a "
       "follower only answers (figure 2)",
       "only a leader sends entries; it commits and answers once a majority has them, and does not "
       "wait for the rest (§5.3)",
       "a node learns of a newer term only from a message that reaches it (§5.1)",
       "a heartbeat adds no entry to the log, and nor does a read without read=log"});
}

void ChainBook::check_chain(const ChainScene& scene) {
  const std::vector<Link>& links = scene.chain.links;
  if (links.size() > why::kMostLinks ||
      !std::ranges::is_sorted(links, {}, [](const Link& link) { return link.at.events; }))
    refute("too many links, or out of order:\n" + lines_of(scene.chain));
  for (const Link& link : links) {
    if (const std::string fault = fault_of(link, scene); !fault.empty())
      refute(fault + ": event " + std::to_string(link.at.events) + "\n" + lines_of({{link}}));
  }
  check(scene.chain.because, scene);
  for (const words::Phrase& lack : scene.chain.lacks) check(lack, scene);
}

std::string lines_of(const why::Chain& chain) {
  std::string lines;
  for (const Link& link : chain.links) {
    for (const std::string& line :
         {"rule " + link.rule, link.command, link.text.english(), link.values.english()})
      lines += line.empty() ? "" : line + "\n";
  }
  return lines;
}

}  // namespace claims

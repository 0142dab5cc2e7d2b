#include "tests/claims/for_class/class_claims.h"

#include <algorithm>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <utility>

#include "app/simulation/teller/labels.h"

namespace claims {
namespace {

using M = ClassMoment;

const NodeState& own(const M& m) { return m.record->node(m.node, m.now); }

// A compaction is named without its index, and the console's "~n4" is "learner n4".
bool is_named(const raft::Entry& entry, const std::string& name) {
  const std::string label = words::entry_label(entry);
  if (name.starts_with("learner n") && entry.type != raft::EntryType::kNormal)
    return label == "~" + name.substr(name.find(' ') + 1);
  return label == name || (name == "compact" && label.starts_with("compact to "));
}

bool any_node(const M& m, const std::function<bool(const NodeState&)>& is) {
  const std::vector<NodeId> all = m.record->nodes(m.now);
  return std::any_of(all.begin(), all.end(),
                     [&](NodeId id) { return is(m.record->node(id, m.now)); });
}

// Without a leader, the nodes may disagree on the members. Then those of any node will do.
bool for_the_members(const M& m, const std::function<bool(const raft::ConfState&)>& holds) {
  const NodeId leader = m.record->leader(m.now);
  if (leader != raft::kNoNode) return holds(m.record->node(leader, m.now).members);
  return any_node(m, [&](const NodeState& node) { return holds(node.members); });
}

bool seats_are_right(const M& m, const raft::ConfState& members,
                     const std::function<bool(NodeId)>& counts) {
  const std::vector<NodeId>& voters = m.count->outgoing ? members.outgoing : members.voters;
  return m.count->of == voters.size() &&
         m.count->have ==
             static_cast<std::size_t>(std::count_if(voters.begin(), voters.end(), counts));
}

bool counts_copies(const M& m) {
  const EntryName entry{m.count->index, m.count->term.value};
  std::set<std::string> commands;
  for (const NodeId id : m.record->nodes(m.now)) {
    const raft::EntryPtr held = m.record->node(id, m.now).entry(entry.index);
    if (held != nullptr && held->term.value == entry.term) commands.insert(held->data);
  }
  if (commands.size() != 1) return false;
  return for_the_members(m, [&](const raft::ConfState& members) {
    return seats_are_right(m, members, [&](NodeId id) {
      return lists(m.record->nodes(m.now), id) && m.record->holds(id, entry, m.now) &&
             m.record->node(id, m.now).durable >= entry.index;
    });
  });
}

// The votes that the node has counted between its last candidacy and this event.
bool counts_votes(const M& m, Event until) {
  const NodeId id = m.count->candidate;
  const Fact* began = m.record->last(0, until, [id](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.node == id && fact.role != raft::Role::kLeader;
  });
  if (began == nullptr) return false;
  return seats_are_right(m, m.record->node(id, until).members, [&](NodeId voter) {
    return nullptr != m.record->last(began->event, until, [&](const Fact& fact) {
      return fact.id > began->id && fact.node == id && fact.has_core &&
             fact.core.kind == raft::EventKind::kVoteCounted && fact.core.peer == voter &&
             fact.core.granted;
    });
  });
}

bool has_role(const Said& s, const M& m, sim::RoleName role) {
  return s.node(1) == m.count->candidate && m.record->node(s.node(1), m.now).role == role;
}

void add_counts(Book<M>& book) {
  book.claim("disks with entry {1}", [](const Said& s, M& m) {
    const auto has_another = [&](const NodeState& node) {
      const raft::EntryPtr entry = node.entry(m.count->index);
      return entry != nullptr && entry->term != m.count->term;
    };
    return s.number(1) == m.count->index && !any_node(m, has_another) && counts_copies(m);
  });
  book.claim("disks with {1}", [](const Said& s, M& m) {
    return is_named(*m.record->entry({m.count->index, m.count->term.value}), s.text(1)) &&
           counts_copies(m);
  });
  book.claim("copies {1} knows of", [](const Said& s, M& m) {
    const NodeState leader = m.record->node(s.node(1), m.now);
    return leader.leads() && seats_are_right(m, leader.members, [&](NodeId id) {
             const auto confirms = [&](const Fact& fact) {
               return fact.kind == FactKind::kReceive && fact.from.node == id &&
                      fact.to.node == s.node(1) && fact.content != nullptr &&
                      fact.content->type == raft::MessageType::kAppendReply &&
                      !fact.content->reject && fact.content->term.value == leader.term &&
                      fact.content->index.value >= m.count->index;
             };
             return id == s.node(1) ? leader.durable >= m.count->index
                                    : m.record->last(0, m.now, confirms) != nullptr;
           });
  });
  book.claim("copies, old list",
             [](const Said&, M& m) { return m.count->outgoing && counts_copies(m); });
  book.claim("copies, new list",
             [](const Said&, M& m) { return !m.count->outgoing && counts_copies(m); });
  book.claim("votes for {1}", [](const Said& s, M& m) {
    return has_role(s, m, sim::RoleName::kCandidate) && counts_votes(m, m.now);
  });
  book.claim("pre-votes for {1}", [](const Said& s, M& m) {
    return has_role(s, m, sim::RoleName::kPreCandidate) && counts_votes(m, m.now);
  });
  book.claim("votes, old list",
             [](const Said&, M& m) { return m.count->outgoing && counts_votes(m, m.now); });
  book.claim("votes, new list",
             [](const Said&, M& m) { return !m.count->outgoing && counts_votes(m, m.now); });
  book.claim("voters up, {1} needed", [](const Said& s, M& m) {
    const auto runs = [&m](NodeId id) {
      return lists(m.record->nodes(m.now), id) && m.record->node(id, m.now).runs();
    };
    return 2 * s.number(1) > m.count->of && 2 * (s.number(1) - 1) <= m.count->of &&
           for_the_members(m, [&](const raft::ConfState& members) {
             return members.outgoing.empty() && seats_are_right(m, members, runs);
           });
  });
  book.claim("votes elected {1}", [](const Said& s, M& m) {
    const auto won =
        m.record->since(s.node(1), m.now, [](const NodeState& node) { return node.leads(); });
    return won && s.node(1) == m.count->candidate && counts_votes(m, *won);
  });
}

// The entry that was first committed at the highlighted index.
std::vector<Commit> commits_of(const M& m) { return m.record->commits(m.highlighted, m.now); }

bool leads_without(const M& m, const std::function<bool(const raft::Entry&)>& is) {
  const std::vector<Commit> commits = commits_of(m);
  return own(m).leads() && std::any_of(commits.begin(), commits.end(), [&](const Commit& commit) {
           return commit.entry && is(*commit.entry) && !m.record->holds(m.node, commit.name, m.now);
         });
}

void add_notes(Book<M>& book) {
  book.claim("committed", [](const Said&, M& m) { return own(m).commit >= m.highlighted; });
  book.claim("committed another one", [](const Said&, M& m) {
    return own(m).commit >= m.highlighted && commits_of(m).size() > 1;
  });
  book.claim("will be lost", [](const Said&, M& m) {
    const std::vector<Commit> commits = commits_of(m);
    return std::any_of(commits.begin(), commits.end(), [&](const Commit& commit) {
      return commit.name.term != own(m).entry(m.highlighted)->term.value;
    });
  });
  book.claim("had", [](const Said&, M& m) {
    const std::vector<Commit> commits = commits_of(m);
    return std::any_of(commits.begin(), commits.end(), [&](const Commit& commit) {
      bool had = false;
      for (Event event = 0; event < m.now && !had; ++event)
        had = lists(m.record->nodes(event), m.node) && m.record->holds(m.node, commit.name, event);
      return had && !m.record->holds(m.node, commit.name, m.now);
    });
  });
  book.claim("leads without it",
             [](const Said&, M& m) { return leads_without(m, [](const auto&) { return true; }); });
  book.claim("leads without {1}", [](const Said& s, M& m) {
    return leads_without(m, [&](const raft::Entry& entry) { return is_named(entry, s.text(1)); });
  });
  book.claim("skipped entry {1}", [](const Said& s, M& m) {
    bool repeats = false;
    for (std::uint64_t index = own(m).first; index < s.number(1); ++index)
      repeats = repeats || own(m).entry(index)->data == own(m).entry(s.number(1))->data;
    return repeats && own(m).applied >= s.number(1);
  });
  book.claim("has not voted", [](const Said&, M& m) { return own(m).vote == raft::kNoNode; });
  book.claim("voted for {1}", [](const Said& s, M& m) { return own(m).vote == s.node(1); });
  book.claim("voted in term {1}", [](const Said& s, M& m) {
    return own(m).vote != raft::kNoNode && own(m).term == s.number(1);
  });
  const auto refused = [](bool longer) {
    return [longer](const Said& s, M& m) {
      const Fact* vote = m.record->last(0, m.now, [&](const Fact& fact) {
        return fact.kind == FactKind::kVote && fact.node == m.message->from &&
               fact.core.peer == m.message->to;
      });
      const EntryName voter = m.record->node(m.message->from, vote->event).last_entry();
      const EntryName candidate = m.record->node(m.message->to, m.now).last_entry();
      return voter.term == s.number(1) &&
             (longer ? voter.term == candidate.term && voter.index > candidate.index
                     : voter.term > candidate.term);
    };
  };
  book.claim("ends in {1} too, longer", refused(true));
  book.claim("ends in {1}, so newer", refused(false));
}

// Reads "n1–n3 n5".
bool names_exactly(const std::string& ranges, const std::vector<NodeId>& voters) {
  std::set<NodeId> named;
  std::istringstream words(ranges);
  for (std::string word; words >> word;) {
    const std::uint64_t last = std::stoull(word.substr(word.rfind('n') + 1));
    for (std::uint64_t id = std::stoull(word.substr(1)); id <= last; ++id) named.insert(NodeId{id});
  }
  return named == std::set(voters.begin(), voters.end());
}

void add_shown_values(Book<M>& book) {
  book.claim("voters {1}", [](const Said& s, M& m) {
    return own(m).members.outgoing.empty() && names_exactly(s.text(1), own(m).members.voters);
  });
  book.claim("old {1}, new {2}", [](const Said& s, M& m) {
    return names_exactly(s.text(1), own(m).members.outgoing) &&
           names_exactly(s.text(2), own(m).members.voters);
  });
  book.claim("term {1}", [](const Said& s, M& m) { return own(m).term == s.number(1); });
  // The record has no timers. tests/export/wall_figures_test.cc waits for the timeout.
  book.claim("timeout {1}", [](const Said&, M& m) {
    return own(m).runs() && !own(m).leads() && votes_in(own(m).members, m.node);
  });
}

void add_words(Book<M>& book) {
  book.claim("halted", [](const Said&, M& m) { return own(m).state == sim::NodeState::kHalted; });
  book.claim("paused", [](const Said&, M& m) { return own(m).state == sim::NodeState::kPaused; });
  book.claim("learner", [](const Said&, M& m) {
    return for_the_members(m, [&](const auto& members) { return lists(members.learners, m.node); });
  });
  book.claim("no member", [](const Said&, M& m) {
    return for_the_members(m, [&](const auto& members) {
      return !votes_in(members, m.node) && !lists(members.learners, m.node);
    });
  });
  const auto only_in = [](bool old) {
    return [old](const Said&, M& m) {
      return for_the_members(m, [&](const auto& members) {
        return lists(members.outgoing, m.node) == old && lists(members.voters, m.node) != old;
      });
    };
  };
  book.claim("old list", only_in(true));
  book.claim("new list", only_in(false));
  book.claim("disk full", [](const Said&, M& m) {
    return std::any_of(
        m.record->commands().begin(), m.record->commands().end(), [&](const auto& one) {
          return one.at.events < m.now &&
                 one.line.starts_with("disk n" + std::to_string(m.node.value) + " full");
        });
  });
  book.claim("Mistake on: {1}", [](const Said& s, M& m) {
    return std::any_of(
        m.record->commands().begin(), m.record->commands().end(), [&](const auto& one) {
          return one.at.events < m.now && one.line.starts_with("mistake " + s.text(1) + " on");
        });
  });
  book.claim("Rule off: {1}", [](const Said& s, M& m) {
    const std::map<std::string, std::string> mistakes = {
        {"storing the vote", "vote-not-stored"},
        {"the log check", "vote-without-log-check"},
        {"counting only in the own term", "commit-old-term-by-count"}};
    const std::string line = "mistake " + mistakes.at(s.text(1)) + " on";
    return std::any_of(
        m.record->commands().begin(), m.record->commands().end(),
        [&](const auto& one) { return one.at.events < m.now && one.line.starts_with(line); });
  });
  // In etcd's dialect, each leader's log has a no-op.
  book.claim("Raft as in figure 2", [](const Said&, M& m) {
    return std::ranges::none_of(m.record->nodes(m.now), [&](NodeId id) {
      const NodeState& node = m.record->node(id, m.now);
      for (std::uint64_t index = 1; index <= node.last_entry().index; ++index) {
        if (node.entry(index) && node.entry(index)->data.empty()) return true;
      }
      return false;
    });
  });
  // Each item of the grey badge needs an earlier command.
  book.states_nothing({"{1} · {2}", "{1}, {2}", "with {1}", "without {1}"});
  book.claim("Changed: {1}", [](const Said& s, M& m) {
    const std::map<std::string, std::string> commands = {
        {"slow network", "link .*delay="},
        {"lost messages", "link .*loss=|network (lossy|adversarial)"},
        {"equal timeouts", "equal-timeouts on"},
        {"with pre-vote", "pre-vote on"},
        {"without pre-vote", "pre-vote off"},
        {"with check-quorum", "check-quorum on"},
        {"without check-quorum", "check-quorum off"}};
    return std::ranges::all_of(commands, [&](const auto& item) {
      if (!s.text(1).contains(item.first)) return true;
      const std::regex wanted(item.second);
      return std::ranges::any_of(m.record->commands(), [&](const auto& one) {
        return one.at.events < m.now && std::regex_search(one.line, wanted);
      });
    });
  });
  book.claim("{1} rules are off", [](const Said& s, M& m) {
    return std::cmp_greater_equal(
        std::count_if(m.record->commands().begin(), m.record->commands().end(),
                      [&](const auto& one) {
                        return one.at.events < m.now && one.line.starts_with("mistake ");
                      }),
        s.number(1));
  });
  book.claim("{1} is violated", [](const Said& s, M& m) {
    return std::any_of(
        m.record->violations().begin(), m.record->violations().end(), [&](const auto& one) {
          return one.event <= m.now && check::words_of(one.property).title == s.text(1);
        });
  });
}

}  // namespace

void add_class_claims(Book<ClassMoment>& book) {
  add_counts(book);
  add_notes(book);
  add_shown_values(book);
  add_words(book);
  // These copy a value that the record does not have. tests/class_picture compares them with the
  // view.
  book.states_nothing({"store: {1}", "match {1}, next {2}"});
}

std::string false_claims(Book<ClassMoment>& book, const picture::Content& content,
                         ClassMoment moment) {
  if (!content.highlights.empty()) moment.highlighted = content.highlights.front().first;
  book.check(content.warning, moment);
  book.check(content.changes, moment);
  for (const picture::Count& count : content.counts) {
    moment.count = &count;
    book.check(count.what, moment);
  }
  for (const picture::Message& message : content.messages) {
    moment.message = &message;
    book.check(message.reason, moment);
  }
  for (const picture::Node& node : content.nodes) {
    moment.node = node.id;
    book.check(node.word, moment);
    book.check(node.note.text, moment);
  }
  std::string found;
  for (const std::string& claim : book.take_false_claims())
    found += "event " + std::to_string(moment.now) + ": " + claim + "\n";
  return found;
}

}  // namespace claims

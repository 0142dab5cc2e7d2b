#include "app/explaining/why/chain_words.h"

#include <algorithm>

#include "app/explaining/explain/obstacle_words.h"
#include "app/explaining/why/ranking.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/labels.h"

namespace why {
namespace {

using words::phrase;
using words::Phrase;

template <class Item>
void add_once(std::vector<Item>& list, const Item& item) {
  if (!item.empty() && std::count(list.begin(), list.end(), item) == 0) list.push_back(item);
}

// A row and this file may have the same principle.
void add_principle(std::vector<Phrase>& all, const Phrase& principle) {
  const auto is_it = [&principle](const Phrase& one) {
    return one.english() == principle.english();
  };
  if (!principle.empty() && std::none_of(all.begin(), all.end(), is_it)) all.push_back(principle);
}

Phrase clause_of(const Chosen& link) {
  if (link.before == nullptr)
    return decisions::with_repeats(decisions::clause_of(*link.main), link.others, 0);
  const auto [first, second] = link.before->id < link.main->id ? std::pair(link.before, link.main)
                                                               : std::pair(link.main, link.before);
  return phrase("{1}, and {2}", decisions::clause_of(*first), decisions::deed_of(*second));
}

// Returns the moment of the fault that has made the network lose a message.
std::optional<sim::Position> fault_behind(const Decision& loss, const Past& past) {
  for (const Value& value : loss.reads()) {
    if (const Written fault = past.before(loss).last_write(value)) return fault.by->position();
  }
  return std::nullopt;
}

std::vector<Phrase> principles_of(const Chosen& chosen) {
  std::vector<Phrase> all;
  add_once(all, decisions::principle_of(*chosen.main));
  if (chosen.before != nullptr && !chosen.before->is_usual() &&
      chosen.before->effect().rank == chosen.before->rank())
    add_once(all, decisions::principle_of(*chosen.before));
  return all;
}

Link link_of(const Chosen& chosen, const Ranking& ranking, const Past& past) {
  const Decision& main = *chosen.main;
  const decisions::Write* log = main.write_of(ValueKind::kLog);
  Phrase values = decisions::values_of(main);
  if (chosen.before != nullptr && chosen.before->id < main.id) {
    const Phrase earlier = decisions::values_of(*chosen.before);
    if (!earlier.empty()) values = values.empty() ? earlier : phrase("{1} {2}", earlier, values);
  }
  return {main.position(),
          {.asks = Asks::kDecision, .event = main.id.event, .number = main.id.number},
          decisions::rule_name(main.rule),
          main.who.node,
          main.fact,
          clause_of(chosen),
          values,
          chosen.command != nullptr ? scenario::print(*chosen.command->command) : "",
          0,
          &main == ranking.root &&
              (ranking.is_requested || chosen.command->rank() == decisions::Rank::kFault ||
               chosen.command->write_of(ValueKind::kOption) != nullptr),
          &main == ranking.deciding,
          &main == ranking.second,
          &main == ranking.head,
          chosen.command != nullptr && ranking.repair != nullptr &&
              ranking.repair->id.event == main.id.event,
          is_loss(main),
          main.rank() == decisions::Rank::kRefusal,
          main.is_usual() || main.rank() <= decisions::Rank::kStep,
          main.rank() == decisions::Rank::kFault && chosen.before == nullptr &&
              (log == nullptr || log->now >= main.seen.last.value),
          chosen.has_effect,
          false,
          principles_of(chosen),
          is_loss(main) ? fault_behind(main, past) : std::nullopt};
}

Phrase lacking_entry_name(const raft::Entry& entry) {
  return phrase("entry {1}:{2} ({3})", entry.index, entry.term, words::entry_label(entry));
}

Phrase unasked_words(const Lack& lack, raft::Dialect dialect) {
  if (lack.of == ValueKind::kKey) return phrase("no request so far would give the key that value");
  if (lack.of == ValueKind::kMembers) {
    return lack.entry ? phrase("nobody has asked for a change of members after {1}",
                               lacking_entry_name(*lack.entry))
                      : phrase("nobody has asked for a change of members");
  }
  if (lack.of == ValueKind::kRole) return phrase("no node leads");
  if (lack.of == ValueKind::kTerm) return phrase("no node is in a later term than {1}", lack.node);
  if (lack.of == ValueKind::kCut) return phrase("no link of {1} has ever been cut", lack.node);
  if (lack.of == ValueKind::kRunning)
    return phrase("nothing has stopped {1} since it started", lack.node);
  if (lack.of == ValueKind::kMessage)
    return phrase("no fault has kept such a message from its receiver");
  if (lack.of == ValueKind::kFirst && dialect == raft::Dialect::kFigure2)
    return phrase("nothing has made {1} take such a snapshot", lack.node);
  if (lack.of == ValueKind::kFirst) return phrase("no leader has proposed such a compaction");
  return lack.of == ValueKind::kLog ? phrase("no leader has appended such an entry") : Phrase();
}

Phrase lack_words(const Lack& lack, const sim::ClusterView& view) {
  using enum ValueKind;
  if (lack.kind == Lack::Kind::kUnasked) return unasked_words(lack, view.config.dialect());
  if (lack.kind == Lack::Kind::kUncommitted)
    return phrase("a majority has had {1}, but that alone commits nothing",
                  lacking_entry_name(*lack.entry));
  if (lack.kind == Lack::Kind::kOnItsWay) {
    return lack.node == raft::kNoNode || lack.peer == raft::kNoNode
               ? Phrase()
               : phrase("a message from {1} to {2} is still on its way", lack.node, lack.peer);
  }
  const sim::NodeView* node = view.node(lack.node);
  if (lack.of == kRole) return phrase("{1} has heard of no term above {2}", lack.node, node->term);
  if (const sim::NodeView* receiver = view.node(lack.peer);
      lack.of == kSnapshot && receiver != nullptr) {
    return phrase("{1}'s log begins at {2}, and {3}'s ends at {4}", lack.node, node->first,
                  lack.peer, receiver->last);
  }
  if (lack.of == kStored) return phrase("{1}'s disk has not finished its write", lack.node);
  if (!lack.entry) return {};
  const Phrase entry = lacking_entry_name(*lack.entry);
  if (lack.of == kLog) return phrase("{1} lacks {2}", lack.node, entry);
  if (lack.of == kCommit)
    return phrase("{1} has not learned yet that {2} is committed", lack.node, entry);
  if (lack.of == kApplied || lack.of == kMatch) return {};
  return phrase("{1} has not applied {2}", lack.node, entry);
}

Phrase majority_principle() {
  return phrase(
      "a commit and an election each need more than half of all voters, and not only of those "
      "that can be reached (§5.2)");
}

// What a value comes from, in general.
Phrase principle_behind(const Lack& lack, raft::Dialect dialect) {
  using enum ValueKind;
  if (lack.kind == Lack::Kind::kOnItsWay) return {};
  if (lack.kind == Lack::Kind::kUncommitted)
    return decisions::principle_of(decisions::info_of(raft::Rule::kOwnTerm).no);
  if (lack.of == kMatch || lack.of == kVote) return majority_principle();
  if (lack.of == kLog && lack.kind == Lack::Kind::kValue) {
    return phrase(
        "only a leader sends entries; it commits and answers once a majority has them, and does "
        "not wait for the rest (§5.3)");
  }
  if (lack.of == kMessage) {
    return phrase(
        "only a leader sends appends and heartbeats, only a candidate asks for votes, and a "
        "follower only answers (figure 2)");
  }
  if (lack.of == kRunning) {
    return phrase(
        "a node halts only if its disk fails, or if it would otherwise contradict what is "
        "committed");
  }
  if (lack.of == kMembers) {
    return phrase(
        "the members change only by an entry that someone has asked for, and each node uses it "
        "once it has applied it");
  }
  if (lack.of == kRole && lack.kind == Lack::Kind::kValue) {
    return phrase(
        "a leader leads until it hears of a higher term, even if another node already leads that "
        "term (§5.1)");
  }
  if (lack.of == kTerm && lack.kind == Lack::Kind::kValue)
    return phrase("a node learns of a newer term only from a message that reaches it (§5.1)");
  if (lack.of == kLog && lack.kind == Lack::Kind::kUnasked && dialect == raft::Dialect::kFigure2)
    return decisions::principle_of(decisions::usual_source(kLog, dialect));
  if (lack.of == kLog && lack.kind == Lack::Kind::kUnasked)
    return phrase("a heartbeat adds no entry to the log, and nor does a read without read=log");
  if (lack.of == kAnswer)
    return phrase(
        "a timeout cancels nothing: a write without an answer may still take effect (§8)");
  if (lack.of == kTimer) return decisions::principle_of(decisions::usual_source(kTimer));
  const bool has_row =
      lack.of == kFirst || lack.of == kCommit || lack.of == kStored || lack.of == kSnapshot;
  return has_row ? decisions::principle_of(decisions::usual_source(lack.of, dialect)) : Phrase();
}

// Returns what the writes of a fault are called for as long as they last.
std::vector<Phrase> obstacles_of(const Decision& decision, const sim::ClusterView& view) {
  std::vector<Phrase> clauses;
  for (const decisions::Write& write : decision.writes) {
    const auto [kind, owner, which] = write.value;
    const sim::NodeView* node = view.node({owner});
    if (node == nullptr) continue;
    const bool is_link =
        kind >= ValueKind::kCut && kind <= ValueKind::kQuality && view.node({which}) != nullptr;
    const analysis::Obstacle obstacle = is_link ? analysis::on_link(view, node->id, {which})
                                        : kind == ValueKind::kRunning ? analysis::at_node(*node)
                                                                      : analysis::Obstacle();
    if (obstacle.kind != analysis::Obstacle::Kind::kNone)
      add_once(clauses, explain::obstacle_words(obstacle));
  }
  return clauses;
}

std::vector<Suspect> suspects_in(const std::vector<Found>& found, const Ranking& ranking,
                                 const sim::ClusterView& view) {
  constexpr int kNear = 3;
  std::vector<Suspect> suspects;
  for (const Found& one : found) {
    const Decision& decision = *one.decision;
    const auto shows_it = [&](const Chosen& link) {
      return link.main->id.event == decision.id.event;
    };
    const bool is_fault =
        decision.rank() == decisions::Rank::kFault ||
        (decision.write_of(ValueKind::kOption) != nullptr && one.effect == nullptr);
    if (!is_fault || decision.id.event == 0 ||
        (one.distance > kNear &&
         std::none_of(ranking.links.begin(), ranking.links.end(), shows_it)))
      continue;
    if (suspects.empty() || suspects.back().at != decision.position())
      suspects.push_back({decision.position()});
    for (const Phrase& clause : obstacles_of(decision, view))
      add_once(suspects.back().obstacles, clause);
  }
  return suspects;
}

std::vector<std::string> remedies_of(const Ranking& ranking, const Walk& walk) {
  std::vector<std::string> names;
  const bool is_disturbed =
      std::any_of(ranking.links.begin(), ranking.links.end(),
                  [](const Chosen& link) { return link.main->rank() == decisions::Rank::kFault; });
  if (!is_disturbed || walk.view().config.is_figure_2()) return names;
  for (const Chosen& link : ranking.links) {
    for (const Decision* one : {link.main, link.before}) {
      if (one != nullptr) add_once(names, std::string(one->effect().prevented_by));
    }
  }
  for (const Lack& lack : walk.lacks()) {
    if (lack.of == ValueKind::kRole && lack.kind == Lack::Kind::kValue)
      add_once(names, std::string(decisions::usual_source(lack.of).options));
  }
  const sim::NodeOptions& options = walk.view().nodes.front().options;
  std::erase_if(names, [&](const std::string& name) {
    return name == "pre-vote" ? options.pre_vote : options.check_quorum;
  });
  return names;
}

bool refusal_decides(const Chain& chain) {
  return std::any_of(chain.links.begin(), chain.links.end(),
                     [](const Link& link) { return link.decides && link.is_refusal; });
}

}  // namespace

Phrase because_of(const std::vector<Link>& links) {
  const auto link_that = [&links](bool Link::*part) {
    const auto found =
        std::find_if(links.begin(), links.end(), [part](const Link& link) { return link.*part; });
    return found != links.end() ? &*found : nullptr;
  };
  const Link *root = link_that(&Link::is_root), *deciding = link_that(&Link::decides),
             *head = link_that(&Link::is_head);
  const Link* second = link_that(&Link::is_second);
  if (second != nullptr && (second->is_told || second == head || second == root)) second = nullptr;
  if (deciding == nullptr || deciding->is_told) return second != nullptr ? second->text : Phrase();
  Phrase text = deciding->text;
  // A link that stands for several decisions has the place of the first, so the order may differ.
  if (root != nullptr && root < deciding) {
    const Link* repair = link_that(&Link::is_repair);
    text = repair != nullptr && root < repair && repair < deciding
               ? phrase("after “{1}” and “{2}”, {3}", root->command, repair->command, text)
               : phrase("after “{1}”, {2}", root->command, text);
  }
  if (head != nullptr && deciding < head) text = phrase("{1}; then {2}", text, head->text);
  return second != nullptr ? phrase("{1}; also, {2}", text, second->text) : text;
}

Chain chain_of(Walk& walk, bool keeps_rules) {
  constexpr std::size_t kMostLacks = 2, kMostPrinciples = 2;
  const std::vector<Found> found = walk.finish();
  const Ranking ranking = rank(found, walk.past());
  Chain chain{.suspects = suspects_in(found, ranking, walk.view())};
  for (const Chosen& chosen : ranking.links)
    chain.links.push_back(link_of(chosen, ranking, walk.past()));
  const raft::Entry* named = nullptr;
  const bool has_skipped = walk.past().reader().has_skipped();
  // A question about an answer is about the moment at which it was given.
  const decisions::Id now = walk.past().now();
  const Decision* then =
      now.event <= walk.past().reader().end() ? walk.past().reader().at(now) : nullptr;
  for (const Lack& lack : walk.lacks()) {
    // Nothing is known to be absent if the walk has passed over a part of the run.
    if (has_skipped && lack.kind == Lack::Kind::kUnasked) continue;
    Phrase clause = lack_words(lack, walk.view());
    if (then != nullptr && !clause.empty())
      clause = phrase("at tick {1}, {2}", sim::screen_text(then->at), clause);
    // The first entry that is named stands for the stages that it has not passed.
    if (clause.empty() || chain.lacks.size() == kMostLacks || (lack.entry && named != nullptr))
      continue;
    if (lack.entry) named = lack.entry.get();
    add_once(chain.lacks, clause);
  }
  const bool only_starts =
      std::all_of(ranking.by_weight.begin(), ranking.by_weight.end(), [](const Decision* one) {
        return one->id.event == 0 && one->entries.empty() && !one->command;
      });
  if (ranking.deciding != nullptr && (!only_starts || chain.lacks.empty()))
    chain.because = because_of(chain.links);

  if (!keeps_rules) return chain;
  chain.remedies = remedies_of(ranking, walk);
  const auto recall = [&](const Decision* decision) {
    for (std::size_t i = 0; i < chain.links.size(); ++i) {
      if (ranking.links[i].main != decision) continue;
      for (const Phrase& principle : chain.links[i].principles)
        add_principle(chain.principles, principle);
    }
  };
  // If nothing unusual has refused or undone what is missing, then its source explains the most.
  const Decision* deciding = ranking.deciding;
  if (deciding != nullptr && (walk.lacks().empty() || ranking.is_notable)) recall(deciding);
  recall(ranking.second);
  if (!walk.lacks().empty() &&
      (walk.lacks().front().of != ValueKind::kTimer || chain.principles.empty()))
    add_principle(chain.principles,
                  principle_behind(walk.lacks().front(), walk.view().config.dialect()));
  for (const Decision* decision : ranking.by_weight) {
    if (decision->nuance() != nullptr && !decision->command &&
        decision->rank() != decisions::Rank::kFault)
      recall(decision);
  }
  for (const Lack& lack : walk.lacks()) {
    // That a timer has not fired matters only if nothing else is in the way.
    if (lack.of != ValueKind::kTimer || chain.principles.empty())
      add_principle(chain.principles, principle_behind(lack, walk.view().config.dialect()));
    // What each follower lacks adds nothing to the rule of the majority.
    if (lack.of == ValueKind::kMatch) break;
  }
  if (ranking.head != nullptr && !ranking.head->is_usual()) recall(ranking.head);
  for (const Decision* decision : ranking.by_weight) {
    if (chain.principles.empty() && decision->rank() != decisions::Rank::kFault) recall(decision);
  }
  chain.principles.resize(std::min(chain.principles.size(), kMostPrinciples));
  if (deciding != nullptr && ranking.is_notable)
    chain.difference = decisions::difference_of(*ranking.deciding);
  return chain;
}

void recall_last_command(const Past& past, Chain& chain) {
  if (refusal_decides(chain)) return;
  const Decision* last = past.reader().latest(
      past.now(), {.rank = decisions::Rank::kStep},
      [](const Decision& one) { return one.command && one.nuance() != nullptr; });
  if (last != nullptr) add_principle(chain.principles, decisions::principle_of(*last));
}

void recall_majority(Chain& chain) {
  std::vector<Phrase>& all = chain.principles;
  const auto is_it = [](const Phrase& one) {
    return one.english() == majority_principle().english();
  };
  if (refusal_decides(chain) || std::any_of(all.begin(), all.end(), is_it)) return;
  all.insert(all.begin(), majority_principle());
  if (all.size() > 3) all.erase(all.begin() + 2);
}

}  // namespace why

// Tells that nodes stop and return, and that links are cut and restored.
#include <algorithm>
#include <set>

#include "app/explaining/explain/obstacle_words.h"
#include "app/explaining/explain/plain_words.h"
#include "app/simulation/analysis/reach.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

analysis::Repair repair_by(const Passage& passage, const Headline& command) {
  for (const session::Milestone& one : passage.played.session.milestones()) {
    if (one.kind == session::MilestoneKind::kHeal && one.at.events + 1 == command.at.events)
      return one.repair;
  }
  return analysis::Repair::kNothing;
}

// `partition` and `links only` replace all earlier cuts, which their own words do not say.
bool is_undone_by_cut(const Passage& passage, const Headline& command) {
  const auto* cut = command.as<sim::Cut>();
  if (cut == nullptr || &command == passage.all(News::kCut).back()) return false;
  const sim::LinkView* link = analysis::link_of(passage.after.view, cut->from, cut->to);
  return link != nullptr && !link->cut && passage.all(News::kHeal).empty();
}

bool loses_disk(const Headline& crash) {
  return std::holds_alternative<sim::DiskLost>(crash.fact.detail);
}

// True if the node's last crash before the fact has erased its disk.
bool has_lost_its_disk(const Chronicle& chronicle, const sim::Fact& fact) {
  bool lost = false;
  for (const Headline& one : chronicle.headlines({{}, {fact.at, fact.event}})) {
    if (one.fact.kind == sim::FactKind::kCrash && one.fact.node == fact.node)
      lost = loses_disk(one);
  }
  return lost;
}

// The picture shows no link of a client, so the command is all that the step can tell.
StepWords client_link_step(const Passage& passage, const Headline& command) {
  const auto* cut = command.as<sim::Cut>();
  const auto* mend = command.as<sim::Mend>();
  StepWords point{.focus = plain_focus()};
  if (cut != nullptr && cut->from.client + cut->to.client != 0)
    point.title = phrase("A client's link is cut");
  if (mend != nullptr && mend->from.client + mend->to.client != 0)
    point.title = phrase("A client's link is restored");
  if (passage.after.view.open_requests.empty()) return point;
  if (cut != nullptr) point.focus = client_link_focus(cut->from, cut->to);
  if (mend != nullptr) point.focus = client_link_focus(mend->from, mend->to);
  return point;
}

// Adds the headlines of the same kind whose nodes are still in this state, and returns the nodes.
std::vector<raft::NodeId> tell_alike(const Passage& passage, const Headline& headline,
                                     sim::NodeState state, StepWords& point) {
  std::set<raft::NodeId> nodes;
  for (const Headline* one : passage.all(headline.news)) {
    if (one->fact.kind != headline.fact.kind ||
        passage.after.view.node(one->fact.node)->state != state)
      continue;
    nodes.insert(one->fact.node);
    if (!loses_disk(*one)) point.tells.push_back(one);
  }
  return {nodes.begin(), nodes.end()};
}

// Says what a node that has just come back has missed.
Phrase missed_words(const Moment& now, raft::NodeId node) {
  const auto leaders = now.last_entries.find(now.view.leader);
  const raft::Index own = now.last_entries.at(node).second;
  if (leaders == now.last_entries.end() || own >= leaders->second.second) return {};
  return phrase("Its log ends at entry {1}, and that of the leader {2} at entry {3}.", own,
                leaders->first, leaders->second.second);
}

}  // namespace

Phrase machine_deed(const Passage& passage, const Headline& command) {
  using enum sim::FactKind;
  const sim::Fact& fact = command.fact;
  if (fact.kind == kCrash && loses_disk(command))
    return phrase("{1} crashes, and loses all that its disk had stored.", fact.node);
  if (fact.kind == kCrash) {
    return command.was_leader ? phrase("The leader {1} crashes.", fact.node)
                              : phrase("{1} crashes.", fact.node);
  }
  if (fact.kind == kRestart) return as_sentence(phrase("{1} restarts", fact.node));
  if (fact.kind == kPause) return as_sentence(phrase("{1} is paused", fact.node));
  if (fact.kind == kResume) return as_sentence(phrase("{1} runs again", fact.node));
  if (fact.kind == kHalt) return as_sentence(phrase("{1} halts", fact.node));
  if (command.news != News::kCut && command.news != News::kHeal) return {};
  if (command.news == News::kHeal) {
    const analysis::Repair repair = repair_by(passage, command);
    if (repair == analysis::Repair::kNothing) return {};
    if (command.is<sim::Heal>() && repair == analysis::Repair::kRestoredAll)
      return phrase("The network heals.");
  }
  // One group of all nodes is cut off from nobody.
  const auto* partition = command.as<sim::Partition>();
  if (partition != nullptr && partition->groups.size() == 1 &&
      partition->groups.front().size() >= passage.before.view.nodes.size())
    return {};
  const auto network =
      explain::network_told(passage.played.session.milestones(), command.at, fact.event);
  if (!network) return {};
  const Phrase deed = as_sentence(network->what);
  return is_undone_by_cut(passage, command) ? then(deed, phrase("A later command restores it."))
                                            : deed;
}

Phrase reunion_words(const Passage& passage) {
  const sim::NodeView* found = passage.after.view.node(passage.after.view.leader);
  if (found == nullptr) return {};
  const sim::NodeView& leader = *found;
  for (const sim::NodeView& node : passage.after.view.nodes) {
    const sim::NodeView* old = passage.before.view.node(node.id);
    if (old == nullptr || node.state != sim::NodeState::kUp) continue;
    if (node.term > leader.term)
      return phrase("{1} is in term {2}, but the leader {3} is only in term {4}.", node.id,
                    node.term, leader.id, leader.term);
    if (old->role == sim::RoleName::kPreCandidate && node.role == sim::RoleName::kFollower &&
        old->term == node.term && node.leader == leader.id &&
        passage.before.view.leader == leader.id)
      return phrase("With pre-vote, {1} has not raised its term. So it just follows {2} again.",
                    node.id, leader.id);
  }
  return {};
}

Phrase halt_words(const Chronicle& chronicle, const sim::Fact& halt) {
  const Phrase why =
      phrase("{1} stops itself, and reports: “{2}”.", halt.node, Phrase::of_key(halt.text));
  return then(has_lost_its_disk(chronicle, halt)
                  ? phrase("{1} has lost its disk, and nobody has told the others.", halt.node)
                  : Phrase(),
              why);
}

StepWords stop_step(const Passage& passage, const Headline& stop) {
  using enum sim::FactKind;
  const raft::NodeId id = stop.fact.node;
  const sim::NodeState state = passage.after.view.node(id)->state;
  StepWords point = standing_step(passage);
  if (stop.fact.kind == kCrash && state == sim::NodeState::kDown) {
    const std::vector<raft::NodeId> nodes = tell_alike(passage, stop, state, point);
    point.title =
        stop.was_leader ? phrase("The leader {1} crashes", id) : phrase("{1} crashes", id);
    if (nodes.size() > 1) point.title = phrase("{1} crash", all_of(nodes));
    if (nodes.size() > 1 && point.tells.size() == nodes.size() &&
        nodes.size() == passage.after.view.nodes.size()) {
      point.title = phrase("All nodes lose power");
      point.text = phrase("Each node loses its memory, and keeps only its disk.");
      point.hint = {};
    }
    if (nodes.size() == 1 && nodes.front() != id) point.tells.clear();
    if (stop.was_leader && nodes == std::vector{id})
      point.text = then(phrase("Its heartbeats stop."), point.text);
  } else if (stop.fact.kind == kPause && state == sim::NodeState::kPaused) {
    point.title = phrase("{1} is paused", id);
    point.text = then(phrase("It keeps its memory, but does nothing."), point.text);
    point.tells = {&stop};
  } else if (stop.fact.kind == kHalt && state == sim::NodeState::kHalted) {
    point.title = phrase("{1} halts", id);
    point.text = halt_words(passage.played.chronicle, stop.fact);
    point.hint = {};
    point.tells = {&stop};
  }
  return point;
}

StepWords return_step(const Passage& passage, const Headline& comeback) {
  const sim::Fact& fact = comeback.fact;
  const Moment& now = passage.after;
  if (now.view.node(fact.node)->state != sim::NodeState::kUp) return {};
  StepWords point{.focus = plain_focus(fact.node)};
  if (fact.kind == sim::FactKind::kResume) {
    point.title = phrase("{1} runs again", fact.node);
    point.text = phrase("It goes on with all that it had in memory.");
    point.tells = {&comeback};
  } else if (const auto nodes = tell_alike(passage, comeback, sim::NodeState::kUp, point);
             nodes.size() > 1) {
    point.title = phrase("{1} restart", all_of(nodes));
    // The first of them may have started an election by now.
    const bool follow = std::all_of(nodes.begin(), nodes.end(), [&](raft::NodeId id) {
      return now.view.node(id)->role == sim::RoleName::kFollower;
    });
    point.text = then(
        follow ? rule_words(fact) : phrase("Each has read its term and its log from its disk."),
        standing_step(passage).text);
    point.focus = plain_focus();
    return point;
  } else {
    point.title = phrase("{1} restarts", fact.node);
    point.text =
        fact.term.value == 0
            ? phrase("It starts as a follower in term 0.")
            : phrase("It reads its term, vote and log from its disk, and starts as a follower.");
    if (has_lost_its_disk(passage.played.chronicle, fact)) {
      point.text = then(point.text, phrase("It has forgotten its vote and its log."));
      return point;
    }
  }
  if (now.view.leader == raft::kNoNode) {
    const StepWords standing = standing_step(passage);
    point.hint = standing.hint;
    point.foretells = standing.foretells;
  } else if (const Phrase missed = missed_words(now, fact.node); !missed.empty()) {
    point.text = passage.has_had(News::kRestart) ? missed : then(point.text, missed);
  }
  return point;
}

StepWords cut_step(const Passage& passage, const Headline& cut) {
  const Moment& now = passage.after;
  if (StepWords link = client_link_step(passage, cut); !link.title.empty()) return link;
  if (!analysis::has_any_cut(now.view)) return {};
  StepWords point = standing_step(passage);
  point.title = phrase("The network is cut");
  // One command can be the title.
  if (const Phrase deed = machine_deed(passage, cut);
      !deed.empty() && passage.all(News::kCut).size() == 1) {
    point.title = deed.arguments().front();
    point.tells = {&cut};
  }
  if (const auto* one = cut.as<sim::Cut>(); one != nullptr && !one->both && !point.tells.empty()) {
    const raft::NodeId from = one->from.node, to = one->to.node;
    if (from == raft::kNoNode && to != raft::kNoNode)
      point.title = phrase("All links to {1} are cut", to);
    if (from != raft::kNoNode && to == raft::kNoNode)
      point.title = phrase("All links from {1} are cut", from);
  }
  const auto islands = analysis::islands_of(now.view);
  if (islands.size() != 2 || !cut.is<sim::Partition>() || &cut != passage.all(News::kCut).back())
    return point;
  const auto& fewer = islands[islands[1].size() < islands[0].size() ? 1 : 0];
  point.title = fewer == std::vector{now.view.leader}
                    ? phrase("The network cuts off the leader {1}", now.view.leader)
                    : phrase("The network cuts off {1}", all_of(fewer));
  point.tells = {&cut};
  return point;
}

StepWords heal_step(const Passage& passage, const Headline& heal) {
  const Moment& now = passage.after;
  if (StepWords link = client_link_step(passage, heal); !link.title.empty()) return link;
  const bool whole = heal.is<sim::Heal>();
  const analysis::Repair repair = repair_by(passage, heal);
  if (repair == analysis::Repair::kNothing || (whole && analysis::has_any_cut(now.view))) return {};
  StepWords point = standing_step(passage);
  point.title = whole ? explain::repair_words(repair) : phrase("A link is restored");
  if (whole) point.tells = {&heal};
  if (now.view.leader == raft::kNoNode) return point;
  point.hint = {};
  if (Phrase reunion = reunion_words(passage); !reunion.empty()) point.text = reunion;
  return point;
}

}  // namespace story

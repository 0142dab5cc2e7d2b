// The steps in which nodes stop and return, or links are cut and restored. The teller words these
// events, and this file adds what they mean for the cluster.
#include <algorithm>
#include <set>

#include "app/explaining/explain/moments.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/teller/commands.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/narrate.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;
namespace deed = words::deed;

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

// One group of all nodes is cut off from nobody.
bool joins_all(const Passage& passage, const Headline& command) {
  const auto* partition = command.as<sim::Partition>();
  return partition != nullptr && partition->groups.size() == 1 &&
         partition->groups.front().size() >= passage.after.view.nodes.size();
}

bool loses_disk(const Headline& crash) {
  return std::holds_alternative<sim::DiskLost>(crash.fact.detail);
}

Phrase leader_crash_title(raft::NodeId leader) {
  return words::subject_and_deed(phrase("The leader {1}", leader), deed::crashes().one).what;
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

// A request waits at a paused node, also after its client has sent it elsewhere. Empty unless the
// node appends such a write as it resumes.
Phrase late_try_words(const Passage& passage, const sim::Fact& resume) {
  for (const sim::RequestView& request : passage.after.view.requests) {
    if (request.attempts < 2 || request.asked == resume.node) continue;
    for (const Life* life : passage.lives().of_request(request, resume.event)) {
      if (life->first_append != resume.event) continue;
      return phrase(
          "The first try of “{1}” has waited for it, so it appends that as entry {2}. The client "
          "has tried again at {3}.",
          request_name(request), life->entry->index, request.asked);
    }
  }
  return {};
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
  if (fact.kind == kCrash && command.was_leader && !loses_disk(command))
    return as_sentence(leader_crash_title(fact.node));
  if (fact.kind != kCommand) return as_sentence(words::headline_of(fact).what);
  if (command.news != News::kCut && command.news != News::kHeal) return {};
  if (command.news == News::kHeal && repair_by(passage, command) == analysis::Repair::kNothing)
    return as_sentence(words::repair_words(analysis::Repair::kNothing));
  if (joins_all(passage, command))
    return phrase("A partition puts all nodes into one group, so no link between them is cut.");
  const auto network =
      explain::network_told(passage.played.session.milestones(), command.at, fact.event);
  if (!network) return {};
  const Phrase told = as_sentence(network->what);
  return is_undone_by_cut(passage, command) ? then(told, phrase("A later command restores it."))
                                            : told;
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
    point.title = stop.was_leader ? leader_crash_title(id) : words::done_by(id, deed::crashes());
    if (nodes.size() > 1) point.title = words::done_by(nodes, deed::crashes());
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
    point.title = words::done_by(id, deed::is_paused());
    point.text = then(phrase("It keeps its memory, but does nothing."), point.text);
    point.tells = {&stop};
  } else if (stop.fact.kind == kHalt && state == sim::NodeState::kHalted) {
    point.title = words::done_by(id, deed::halts());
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
    point.title = words::done_by(fact.node, deed::resumes());
    point.text = phrase("It goes on with all that it had in memory.");
    point.tells = {&comeback};
    if (const Phrase late = late_try_words(passage, fact); !late.empty()) {
      point.text = late;
      return point;
    }
  } else if (const auto nodes = tell_alike(passage, comeback, sim::NodeState::kUp, point);
             nodes.size() > 1) {
    point.title = words::done_by(nodes, deed::restarts());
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
    const words::Narration told = words::headline_of(fact);
    point.title = told.what;
    point.text = as_sentence(told.reason);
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
  if (!machine_deed(passage, cut).empty() && !joins_all(passage, cut) &&
      passage.all(News::kCut).size() == 1) {
    point.title = words::command_words(*cut.command, cut.fact.text).title;
    point.tells = {&cut};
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
  point.title = words::repair_words(whole ? repair : analysis::Repair::kRestoredSome);
  if (whole) point.tells = {&heal};
  if (now.view.leader == raft::kNoNode) return point;
  point.hint = {};
  if (Phrase reunion = reunion_words(passage); !reunion.empty()) point.text = reunion;
  return point;
}

}  // namespace story

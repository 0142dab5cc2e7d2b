// Tells what a client gets, and why.
#include <algorithm>
#include <map>

#include "app/explaining/explain/request_situation.h"
#include "app/simulation/analysis/clients.h"
#include "app/simulation/teller/reason.h"
#include "app/simulation/teller/requests.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/telling/plot.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/wording.h"
#include "kv/server.h"
#include "raft/quorum.h"

namespace story {
namespace {

using sim::Outcome;
using sim::RequestView;
using words::phrase;
using words::Phrase;

Phrase request_title(const RequestView& request) {
  const std::string name = request_name(request);
  if (is_failed_cas(request)) return phrase("“{1}” changes nothing", name);
  if (request.outcome == Outcome::kPending) return phrase("“{1}” waits", name);
  if (request.refusal == kv::ErrorKind::kSessionExpired)
    return phrase("“{1}” ends without a result", name);
  if (request.outcome == Outcome::kUnknown) return phrase("“{1}” gets no answer", name);
  if (request.outcome != Outcome::kOk) return phrase("“{1}” is refused", name);
  if (request.request.operation != sim::Operation::kGet) return phrase("“{1}” succeeds", name);
  return request.output ? phrase("“{1}” returns {2}", name, shortened(*request.output))
                        : phrase("“{1}” finds no value", name);
}

std::vector<const Life*> entries_of(const Passage& passage, const RequestView& request) {
  return passage.lives().of_request(request, passage.span.to.events);
}

// Returns the last decision of this kind that the node has made while the request was open, or
// null.
const LeaderDecision* decision_on(const Passage& passage, const RequestView& request,
                                  raft::EventKind kind) {
  const LeaderDecision* found = nullptr;
  for (const LeaderDecision& one :
       passage.played.chronicle.decisions(request.call_event, request.return_event)) {
    if (one.node == request.answered && one.core.kind == kind) found = &one;
  }
  return found;
}

// Says why the entry is committed, with the voters of that moment.
Phrase commit_words(const Passage& passage, const Life& life) {
  const raft::Entry& entry = *life.entry;
  for (const LeaderDecision& one :
       passage.played.chronicle.decisions(life.first_append - 1, passage.span.to.events)) {
    const raft::Event& commit = one.core;
    if (commit.kind != raft::EventKind::kCommitAdvanced || commit.index < entry.index ||
        commit.other_index >= entry.index)
      continue;
    const auto errs = [](const sim::NodeView& node) {
      return node.disk_lies || !node.mistakes.empty();
    };
    const auto& nodes = passage.after.view.nodes;
    if (one.term != entry.term || commit.votes.voters == 0 ||
        std::any_of(nodes.begin(), nodes.end(), errs))
      break;
    if (commit.votes.voters == 1 && !commit.votes.joint)
      return phrase("The only voter commits it as soon as it has stored it.");
    return phrase("It is committed as soon as it is on {1}.", words::majority_words(commit.votes));
  }
  return phrase("It is committed as entry {1}.", entry.index);
}

Phrase retry_words(const RequestView& request) {
  return phrase("The client times out, and tries again until it finds the leader {1}.",
                request.answered);
}

void explain_write(const Passage& passage, const RequestView& request, StepWords& point) {
  std::vector<const Life*> lives = entries_of(passage, request);
  std::erase_if(lives, [&](const Life* one) { return !one->is_committed(passage.span.to.events); });
  if (lives.empty()) return;
  const Life& life = *lives.front();
  point.focus = entry_focus(life.entry->index) + ", " + point.focus + ", show count";
  const bool retried = passage.played.chronicle.has_retried(request.id, passage.span.to);
  const bool is_fresh = life.first_append > passage.span.from.events &&
                        life.commit_term == life.entry->term &&
                        passage.after.view.node(request.answered)->term == life.entry->term;
  if (retried && (life.first_append > passage.span.from.events ||
                  entries_of(passage, request).front() != &life)) {
    point.text = retry_words(request);
  } else if (is_fresh) {
    // The way of a write is told once.
    const bool has_followers =
        raft::member_ids(passage.after.view.node(request.answered)->config).size() > 1;
    point.text =
        has_followers && !passage.has_had(News::kAnswer)
            ? phrase("The leader {1} appends it as entry {2}, and sends it to its followers.",
                     request.answered, life.entry->index)
            : phrase("The leader {1} appends it as entry {2}.", request.answered,
                     life.entry->index);
  }
  if (lives.size() > 1 && passage.after.view.node(request.answered)->mistakes.empty()) {
    point.text = phrase(
        "The client has tried again, so the write is in the log twice. It takes effect only once, "
        "as entry {1}.",
        life.entry->index);
    point.focus = entry_focus(life.entry->index) + ", " + entry_focus(lives[1]->entry->index) +
                  ", " + plain_focus(request.answered);
    return;
  }
  point.text = then(point.text, commit_words(passage, life));
  if (is_failed_cas(request))
    point.text = phrase("It is committed as entry {1}, but it finds another value than it expects.",
                        life.entry->index);
}

Phrase read_words(const Passage& passage, const RequestView& read) {
  if (const raft::NodeId node = local_reader(passage, read); node != raft::kNoNode)
    return phrase("{1} answers from its own store, without asking a majority.", node);
  const sim::NodeView& node = *passage.after.view.node(read.answered);
  if (read.request.read == sim::ReadMode::kLog)
    return phrase("{1} puts the read into its log, and answers when that entry is applied.",
                  node.id);
  const LeaderDecision* answer = decision_on(passage, read, raft::EventKind::kReadConfirmed);
  if (answer == nullptr || !node.mistakes.empty()) return phrase("{1} answers it.", node.id);
  const bool is_alone = answer->core.votes.voters == 1 && !answer->core.votes.joint;
  if (is_alone || answer->core.on_lease) {
    const Phrase how = phrase("{1} answers at once: {2}.", node.id, words::describe(answer->core));
    return answer->core.on_lease
               ? then(how,
                      phrase("A lease ends when no majority has answered for an election timeout."))
               : how;
  }
  return phrase(
      "{1} answers only after a majority has confirmed that it still leads. So the value cannot be "
      "stale.",
      node.id);
}

// A read that was sent again may get its answer from another node than the picture has shown so
// far.
Phrase read_retry_words(const Passage& passage, const RequestView& read) {
  // The answer to an earlier attempt may come late.
  if (read.attempts < 2 || read.asked != read.answered ||
      read.call_event > passage.span.from.events)
    return {};
  return phrase("The client has sent the read again, to {1}.", read.answered);
}

void explain_wait(const Passage& passage, const RequestView& request, StepWords& point) {
  const Moment& now = passage.after;
  const sim::NodeView* asked = now.view.node(request.asked);
  const explain::Headline wait = explain::waiting_headline(passage.played.session.view(), request);
  point.text =
      wait.first.empty() ? phrase("The client is still waiting.") : as_sentence(wait.first);
  if (!wait.next.empty() && request.passage == sim::Passage::kArrived)
    point.hint = as_sentence(wait.next.front());
  point.foretells = Hint::kWhyItWaits;
  for (const Life* life : entries_of(passage, request)) {
    if (!life->is_committed(passage.span.to.events)) continue;
    point.title = phrase("“{1}” is committed, but has no answer yet", request_name(request));
    point.text = then(phrase("It is committed as entry {1}.", life->entry->index), point.text);
    return;
  }
  if (asked == nullptr) return;
  if (asked->state != sim::NodeState::kUp) {
    point.hint = {};
    point.text = then(phrase("The client has asked {1}, which is not running.", asked->id),
                      analysis::wait_of(now.view, request)->tries_again
                          ? phrase("After a timeout, it tries another node.")
                          : Phrase());
    return;
  }
  if (now.leaders().empty() && request.request.read != sim::ReadMode::kLocal)
    point = {point.title,
             phrase("No node leads, and only a leader can answer it."),
             {},
             point.focus,
             point.tells};
  if (asked->role != sim::RoleName::kLeader) return;
  const analysis::Tally reach = analysis::reach_of(now.view, *asked);
  const bool stuck =
      !reach.is_majority() && !reach.is_joint() && raft::is_voter(asked->config, asked->id);
  if (sim::is_read(request.request.operation) && stuck && asked->mistakes.empty() &&
      request.request.read <= sim::ReadMode::kIndex &&
      asked->options.read_mode == raft::ReadMode::kSafe) {
    point.text =
        then(phrase("{1} may answer only when a majority confirms that it still leads.", asked->id),
             short_reach_words(now, *asked));
    point.hint = {};
  }
  for (const Life* life : entries_of(passage, request)) {
    const OpenEntry* open = now.find(*life->entry);
    if (open == nullptr || life->entry->term != asked->term) continue;
    point.focus = entry_focus(life->entry->index) + ", " + point.focus + ", show count";
    point.text = phrase("{1} has appended it as entry {2}, but has not committed it.", asked->id,
                        life->entry->index);
    point.hint = stuck ? phrase("It reaches only {1} of {2} voters, and a commit needs {3}.",
                                reach.voters.have, reach.voters.of, reach.voters.need())
                       : phrase("A leader answers a write only when it is committed.");
    if (stuck && !analysis::unheard_by(now.view, *asked).empty())
      point.hint = short_reach_words(now, *asked);
    if (const Phrase hindrance = hindrance_words(now, *asked); !hindrance.empty())
      point.hint = hindrance;
    if (const Phrase joint = joint_reach_words(now, *asked); !joint.empty() && !reach.is_majority())
      point.hint = then(joint, phrase("A commit needs a majority of both lists."));
    if (const raft::Term newest = now.view.led_term(); !stuck && newest > asked->term)
      point.hint =
          phrase("A majority has moved on to term {1}, and ignores the old leader.", newest);
  }
}

Phrase refusal_reason(const Passage& passage, const RequestView& request) {
  if (request.outcome == Outcome::kUnknown)
    return phrase("The client gives up, and cannot know whether the request took effect.");
  if (request.refusal == kv::ErrorKind::kNotLeader && request.answered != raft::kNoNode)
    return phrase("{1} refuses it, because it does not lead.", request.answered);
  const LeaderDecision* dropped = decision_on(passage, request, raft::EventKind::kProposalDropped);
  const Phrase reason = dropped != nullptr
                            ? words::describe(dropped->core)
                            : words::failure_words({request.outcome, request.refusal}, &request);
  return reason.empty() || request.answered == raft::kNoNode
             ? phrase("The request is refused, and has no effect.")
             : phrase("{1} refuses it: {2}.", request.answered, reason);
}

// Several writes that have succeeded make one point. Returns no title for any other passage.
StepWords writes_step(const Passage& passage) {
  constexpr std::size_t kMostNamed = 3;
  StepWords point{.tells = passage.all(News::kRequest)};
  if (point.tells.size() < 2) return {};
  std::multimap<raft::Index, std::string> by_index;
  for (const Headline* one : point.tells) {
    const RequestView* request = passage.request_of(*one);
    if (request == nullptr || request->outcome != Outcome::kOk ||
        request->request.operation != sim::Operation::kPut)
      return {};
    const std::vector<const Life*> lives = entries_of(passage, *request);
    by_index.emplace(lives.empty() ? raft::Index{} : lives.front()->entry->index,
                     request_name(*request));
    for (const Life* life : lives) point.focus += entry_focus(life->entry->index) + ", ";
  }
  // Writes that are sent at once may arrive in any order.
  std::vector<std::string> names;
  for (const auto& write : by_index) names.push_back(write.second);
  point.focus += plain_focus();
  point.title = names.size() == 2
                    ? phrase("“{1}” and “{2}” succeed", names[0], names[1])
                    : phrase("“{1}”, “{2}” and “{3}” succeed", names[0], names[1], names[2]);
  if (names.size() > kMostNamed) point.title = phrase("{1} writes succeed", names.size());
  point.text = phrase(
      "The leader appends each write to its log, and commits it as soon as a majority has stored "
      "it.");
  const sim::NodeView* leader = passage.after.view.node(passage.after.view.leader);
  const analysis::Tally reach =
      leader == nullptr ? analysis::Tally{} : analysis::reach_of(passage.after.view, *leader);
  if (reach.is_majority() && !reach.is_joint() && reach.voters.have < reach.voters.of &&
      passage.after.commits.at(leader->id).flow == analysis::Flow::kFree &&
      analysis::unheard_by(passage.after.view, *leader).empty())
    point.text = phrase(
        "The leader {1} reaches only {2} of {3} voters. That is a majority, which is enough to "
        "commit.",
        leader->id, reach.voters.have, reach.voters.of);
  return point;
}

}  // namespace

Phrase outcome_words(const RequestView& request) { return as_sentence(request_title(request)); }

Phrase read_kind_words(const RequestView& request) {
  if (request.request.read == sim::ReadMode::kLocal) return phrase("This is a local read.");
  return request.request.read == sim::ReadMode::kIndex ? phrase("This is a safe read.") : Phrase();
}

raft::NodeId local_reader(const Passage& passage, const RequestView& read) {
  const sim::NodeView* node = passage.after.view.node(read.answered);
  const sim::NodeView* earlier = passage.before.view.node(read.answered);
  const auto errs = [](const sim::NodeView* one) {
    return one != nullptr && one->mistakes.has(raft::Mistake::kLocalRead);
  };
  const bool local = read.request.read == sim::ReadMode::kLocal ||
                     (read.request.read <= sim::ReadMode::kIndex && errs(node) && errs(earlier) &&
                      read.call_event > passage.span.from.events);
  return local ? read.answered : raft::kNoNode;
}

StepWords lease_step(const Passage& passage) {
  const Point* lease = chosen_point(passage.played, PointKind::kLease);
  if (lease == nullptr || !passage.span.has(lease->seen)) return {};
  return {phrase("The lease of {1} ends", lease->node),
          phrase("No majority has answered it in time. From now on, it must ask a majority before "
                 "it answers a read."),
          {},
          plain_focus(lease->node)};
}

StepWords busy_step(const Passage& passage) {
  const RequestView* newest = nullptr;
  for (const RequestView& request : passage.after.view.requests) {
    if (request.return_event == passage.all(News::kBusy).back()->at.events) newest = &request;
  }
  StepWords point{phrase("The leader commits the clients' writes"),
                  phrase("Its log puts the writes into one order. It commits each as soon as a "
                         "majority has stored it."),
                  {},
                  plain_focus()};
  if (newest == nullptr) return point;
  if (const auto lives = entries_of(passage, *newest); !lives.empty())
    point.focus = entry_focus(lives.back()->entry->index) + ", " + point.focus + ", show count";
  return point;
}

StepWords request_step(const Passage& passage, const Headline& headline) {
  if (StepWords several = writes_step(passage); !several.title.empty()) return several;
  const RequestView* request = passage.request_of(headline);
  if (request == nullptr) return {};
  StepWords point{.title = request_title(*request), .focus = "panel clients"};
  if (request->asked != raft::kNoNode)
    point.focus =
        plain_focus(request->answered == raft::kNoNode ? request->asked : request->answered);
  if (request->asked != raft::kNoNode && request->outcome == Outcome::kPending)
    point.focus += ", panel clients";
  for (const Headline* one : passage.all(News::kRequest)) {
    if (passage.request_of(*one) == request) point.tells.push_back(one);
  }
  if (request->outcome == Outcome::kPending) {
    explain_wait(passage, *request, point);
  } else if (request->outcome != Outcome::kOk) {
    point.text = refusal_reason(passage, *request);
  } else if (sim::is_read(request->request.operation)) {
    point.text = then(read_retry_words(passage, *request), read_words(passage, *request));
  } else {
    explain_write(passage, *request, point);
  }
  if (!point.tells.empty()) point.text = then(read_kind_words(*request), point.text);
  return point;
}

}  // namespace story

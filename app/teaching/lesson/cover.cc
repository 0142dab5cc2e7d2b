#include "app/teaching/lesson/cover.h"

#include <algorithm>

#include "app/teaching/lesson/walkthrough.h"

namespace lesson {
namespace {

using sim::FactKind;
using sim::NodeId;

const kv::Rows kNoRows;

bool is_vote_reply(std::string_view type) {
  return type == "vote-reply" || type == "pre-vote-reply";
}

// The next question from `part` on, with its step.
struct Coming {
  const Predict* question = nullptr;
  std::size_t step = 0;
  bool now = false;  // nothing is played before it
};
Coming coming(const Lesson& lesson, std::size_t step, std::size_t part, Covers* covers) {
  Coming out{nullptr, step, true};
  for (; out.step < lesson.steps.size(); ++out.step, part = 0) {
    const std::vector<Part>& parts = lesson.steps[out.step].parts;
    for (; part < parts.size(); ++part) {
      if ((out.question = std::get_if<Predict>(&parts[part]))) return out;
      const auto* commands = std::get_if<Commands>(&parts[part]);
      out.now = out.now && !(commands && !commands->statements.empty()) &&
                !std::holds_alternative<Goal>(parts[part]);
      const auto* cover = std::get_if<Cover>(&parts[part]);
      if (!covers || !cover || !out.now) continue;
      for (const CoverItem& item : cover->items) covers->add(item);
    }
  }
  return out;
}

}  // namespace

void Covers::add(const CoverItem& item) {
  nodes_[static_cast<std::size_t>(item.what)] |= static_cast<std::uint16_t>(1u << item.node.value);
}

bool Covers::hides(Coverable what, NodeId node) const {
  const std::uint16_t nodes = nodes_[static_cast<std::size_t>(what)];
  if (node.value == 0 ? nodes != 0 : (nodes & (1u | 1u << node.value)) != 0) return true;
  if (what == Coverable::kCommit) return hides(Coverable::kLog, node);
  return what == Coverable::kForecast && hides(Coverable::kMessages);
}

bool Covers::hides_answer(std::string_view type, NodeId from) const {
  if (from.value == 0) return false;
  return (is_vote_reply(type) && hides(Coverable::kVote, from)) ||
         ((type == "append" || type == "append-reply") && hides(Coverable::kLog, from));
}

bool Covers::hides(const sim::Fact& fact) const {
  const NodeId node = fact.node;
  if (fact.kind == FactKind::kRequest) return hides(Coverable::kClients);
  if (!fact.message_type.empty() && hides_answer(fact.message_type, fact.from.node)) return true;
  if (node.value == 0) return false;
  switch (fact.kind) {
    case FactKind::kRole:
      // Its reason says how many are a majority.
      if (fact.core.role == raft::Role::kLeader && hides(Coverable::kMajority)) return true;
      return hides(Coverable::kTerm, node);
    case FactKind::kTerm:
      return hides(Coverable::kTerm, node);
    case FactKind::kVote:
      // Its reason compares the last entries of both.
      return hides(Coverable::kVote, node) || hides(Coverable::kLog, node) ||
             hides(Coverable::kLog, fact.core.peer);
    case FactKind::kAppend:
    case FactKind::kTruncate:
    case FactKind::kSnapshot:
      return hides(Coverable::kLog, node);
    case FactKind::kDurable:
      return hides(Coverable::kLog, node) || hides(Coverable::kVote, node);
    case FactKind::kCommit:
      // Its reason names who holds the entry.
      return hides(Coverable::kCommit, node) || hides(Coverable::kMajority);
    case FactKind::kApply:
      return hides(Coverable::kCommit, node) || hides(Coverable::kStore, node);
    case FactKind::kStart:
    case FactKind::kRestart:
      return hides(Coverable::kTerm, node) || hides(Coverable::kVote, node) ||
             hides(Coverable::kLog, node);
    case FactKind::kNote:
      break;
    default:
      return false;
  }
  if (!fact.has_core) return hides(Coverable::kLog, node);
  switch (fact.core.kind) {
    case raft::EventKind::kVoteCounted:
      return hides(Coverable::kVote, fact.core.peer);
    case raft::EventKind::kAppendRefused:
      return hides(Coverable::kLog, node);
    case raft::EventKind::kCommitHeld:
      return hides(Coverable::kCommit, node);
    case raft::EventKind::kProgressChanged:
    case raft::EventKind::kProgressLowered:
      return hides(Coverable::kMatch, node) || hides(Coverable::kLog, fact.core.peer);
    default:
      return false;
  }
}

void Covers::cover(sim::NodeView& node) const {
  node.foretells = !hides(Coverable::kForecast);
  const auto covered = sim::Untold::covered();
  if (hides(Coverable::kTerm, node.id)) {
    node.term = {};
    node.unknown.term = covered;
  }
  if (hides(Coverable::kVote, node.id)) {
    node.vote = {};
    node.unknown.vote = covered;
  }
  if (hides(Coverable::kCommit, node.id)) {
    node.commit = node.applied = {};
    node.unknown.commit = node.unknown.applied = covered;
  }
  if (hides(Coverable::kLog, node.id)) {
    node.log = nullptr;
    node.first = raft::Index{1};
    node.last = node.durable = node.snapshot_index = {};
    node.snapshot_term = {};
    node.unknown.last = node.unknown.durable = covered;
  }
  if (hides(Coverable::kStore, node.id)) {
    node.rows = &kNoRows;
    node.sessions = 0;
    node.unknown.store = covered;
  }
  if (hides(Coverable::kMatch, node.id)) {
    node.progress.clear();
    node.unknown.match = covered;
  }
  if (hides(Coverable::kMajority)) node.unknown.majority = covered;
  // What the others have answered is told by those who count it, too.
  const auto hidden = [this](NodeId voter) { return hides(Coverable::kVote, voter); };
  std::erase_if(node.votes.granted, hidden);
  std::erase_if(node.votes.rejected, hidden);
  std::erase_if(node.progress,
                [this](const auto& row) { return hides(Coverable::kLog, row.node); });
}

void Covers::cover(sim::MessageView& message) const {
  const NodeId from = message.from.node;
  const bool answer = hides_answer(message.type, from);
  if (from.value != 0 && hides(Coverable::kTerm, from)) message.term = {};
  if (!answer && !hides(Coverable::kMessages)) return;
  if (message.type.ends_with("-reply")) message.answer_unknown = true;
  message.refusal = false;
  message.message = nullptr;
  message.wire = nullptr;
  message.bytes = 0;
  message.text.clear();
}

sim::ClusterView Covers::seen(const sim::ClusterView& view) const {
  sim::ClusterView out = view;
  out.term = {};
  out.commit = {};
  for (sim::NodeView& node : out.nodes) {
    cover(node);
    out.term = std::max(out.term, node.term);
    if (node.state != sim::NodeState::kDown) out.commit = std::max(out.commit, node.commit);
  }
  // What is committed would give away a covered commit index or log.
  const bool gives_away = std::any_of(out.nodes.begin(), out.nodes.end(), [](const auto& node) {
    return node.unknown.commit.is_covered() || node.unknown.last.is_covered();
  });
  for (sim::NodeView& node : out.nodes) {
    if (gives_away) node.committed = nullptr;
  }
  for (sim::MessageView& message : out.messages) cover(message);
  if (hides(Coverable::kClients)) out.requests = {};
  return out;
}

Covers covers_at(const Lesson& lesson, std::size_t step, std::size_t part) {
  Covers out;
  const Coming next = coming(lesson, step, part, &out);
  if (!next.question) return {};
  if (next.now) out.add({Coverable::kForecast, {}});
  // Blocks that were shown already, back to the question before.
  for (std::size_t i = step + 1; i-- > 0;) {
    const std::vector<Part>& parts = lesson.steps[i].parts;
    for (std::size_t k = i == step ? part : parts.size(); k-- > 0;) {
      if (std::holds_alternative<Predict>(parts[k])) return out;
      if (const auto* cover = std::get_if<Cover>(&parts[k])) {
        for (const CoverItem& item : cover->items) out.add(item);
      }
    }
  }
  return out;
}

Covers covers_of(const Walkthrough& walk) {
  const std::size_t part = walk.done_parts();
  const Coming next = coming(walk.lesson(), walk.step(), part, nullptr);
  if (!next.question || walk.answer_to(*next.question)) return {};
  // It was skipped, and somebody has come back from behind it.
  if (walk.decided(*next.question)) return {};
  return covers_at(walk.lesson(), walk.step(), part);
}

}  // namespace lesson

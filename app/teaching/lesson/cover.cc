#include "app/teaching/lesson/cover.h"

#include <algorithm>

#include "app/teaching/lesson/close_up_focus.h"
#include "app/teaching/lesson/walkthrough.h"

namespace lesson {
namespace {

using sim::FactKind;
using sim::NodeId;

const kv::Rows kNoRows;

// What happens between one part of the lesson and the next question.
struct Coming {
  const Predict* question = nullptr;  // null: no question follows
  bool now = true;                    // no command or goal comes before the question
  Covers covers;                      // from `cover` blocks before any command or goal
};

Coming coming(const Lesson& lesson, std::size_t step, std::size_t part) {
  Coming out;
  for (; step < lesson.steps.size(); ++step, part = 0) {
    const std::vector<Part>& parts = lesson.steps[step].parts;
    for (; part < parts.size(); ++part) {
      if ((out.question = std::get_if<Predict>(&parts[part]))) return out;
      const auto* commands = std::get_if<Commands>(&parts[part]);
      out.now = out.now && !(commands && !commands->statements.empty()) &&
                !std::holds_alternative<Goal>(parts[part]);
      const auto* cover = std::get_if<Cover>(&parts[part]);
      if (!cover || !out.now) continue;
      for (const CoverItem& item : cover->items) out.covers.add(item);
    }
  }
  return out;
}

bool says_copies_go(const scenario::Predicate& predicate) {
  const scenario::Predicate::What& what = predicate.what;
  if (const auto* all = std::get_if<scenario::And>(&what)) {
    return std::any_of(all->operands.begin(), all->operands.end(),
                       [](const scenario::PredicatePtr& one) { return says_copies_go(*one); });
  }
  const auto* disks = std::get_if<scenario::DisksAre>(&what);
  return disks != nullptr &&
         (disks->comparison == scenario::Comparison::kLess ||
          (disks->comparison == scenario::Comparison::kEqual && disks->value == 0));
}

// True if `next` or a later question has the option that an entry is lost. The window marks such
// an entry as soon as it cannot stay, which may be many steps before the question.
bool asks_about_a_loss(const Lesson& lesson, const Predict& next) {
  const auto is_loss = [](const Choice& choice) {
    return choice.holds && says_copies_go(*choice.holds);
  };
  const std::vector<const Predict*> all = parts_of<Predict>(lesson.steps);
  return std::any_of(all.begin(), all.end(), [&](const Predict* question) {
    return question->index >= next.index &&
           std::any_of(question->choices.begin(), question->choices.end(), is_loss);
  });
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
  if ((type == "request" || type == "reply") && hides(Coverable::kClients)) return true;
  if (from.value == 0) return false;
  // The answer to a read has a value from the store.
  if (type == "reply") return hides(Coverable::kStore, from);
  return ((type == "vote-reply" || type == "pre-vote-reply") && hides(Coverable::kVote, from)) ||
         ((type == "append" || type == "append-reply") && hides(Coverable::kLog, from));
}

bool Covers::hides(const sim::Fact& fact) const {
  const NodeId node = fact.node;
  if (fact.kind == FactKind::kRequest) return hides(Coverable::kClients);
  if (!fact.message_type.empty() && hides_answer(fact.message_type, fact.from.node)) return true;
  if (node.value == 0) return false;
  switch (fact.kind) {
    case FactKind::kRole:
      // The explanation of a won election gives the size of the majority.
      if (fact.core.role == raft::Role::kLeader && hides(Coverable::kMajority)) return true;
      return hides(Coverable::kTerm, node);
    case FactKind::kTerm:
      return hides(Coverable::kTerm, node);
    case FactKind::kVote:
      // The explanation of a vote compares the last entries of both nodes.
      return hides(Coverable::kVote, node) || hides(Coverable::kLog, node) ||
             hides(Coverable::kLog, fact.core.peer);
    case FactKind::kAppend:
    case FactKind::kTruncate:
    case FactKind::kSnapshot:
      return hides(Coverable::kLog, node);
    case FactKind::kDurable:
      return hides(Coverable::kLog, node) || hides(Coverable::kVote, node);
    case FactKind::kCommit:
      // The explanation of a commit names the nodes that hold the entry.
      return hides(Coverable::kCommit, node) || hides(Coverable::kMajority);
    case FactKind::kConfig:
      // Its headline gives the size of the majority.
      return hides(Coverable::kMajority);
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
  // A candidate's vote count and a leader's progress reveal the other nodes' votes and logs.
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
  if (message.type.ends_with("reply")) message.answer_unknown = true;
  message.refusal = false;
  message.message = nullptr;
  message.wire = nullptr;
  message.snapshot = nullptr;
  message.answer = nullptr;
  message.request = 0;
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
  // The committed entries would reveal a hidden commit index or log.
  const bool gives_away = std::any_of(out.nodes.begin(), out.nodes.end(), [](const auto& node) {
    return node.unknown.commit.is_covered() || node.unknown.last.is_covered();
  });
  for (sim::NodeView& node : out.nodes) {
    if (gives_away) node.committed = nullptr;
  }
  for (sim::MessageView& message : out.messages) cover(message);
  if (hides(Coverable::kClients)) {
    out.requests = {};
    out.open_requests.clear();
    out.last_requests.clear();
  }
  return out;
}

std::vector<const Cover*> covers_before(const Lesson& lesson, std::size_t step, std::size_t part) {
  std::vector<const Cover*> out;
  for (std::size_t i = step + 1; i-- > 0;) {
    const std::vector<Part>& parts = lesson.steps[i].parts;
    for (std::size_t k = i == step ? part : parts.size(); k-- > 0;) {
      if (std::holds_alternative<Predict>(parts[k])) return out;
      if (const auto* cover = std::get_if<Cover>(&parts[k])) out.push_back(cover);
    }
  }
  return out;
}

Covers covers_of_opened_node(const Lesson& lesson, std::size_t step, std::size_t part) {
  Coming next = coming(lesson, step, part);
  if (!next.question) return {};
  if (asks_about_a_loss(lesson, *next.question)) next.covers.add({Coverable::kForecast, {}});
  for (const Cover* cover : covers_before(lesson, step, part)) {
    for (const CoverItem& item : cover->items) next.covers.add(item);
  }
  return next.covers;
}

Covers covers_at(const Lesson& lesson, std::size_t step, std::size_t part) {
  Covers covers = covers_of_opened_node(lesson, step, part);
  if (const Coming next = coming(lesson, step, part); next.question && next.now)
    covers.add({Coverable::kForecast, {}});
  return covers;
}

Covers covers_of(const Walkthrough& walk) {
  const Predict* question = coming(walk.lesson(), walk.step(), walk.done_parts()).question;
  // A skipped question has no answer, but it is decided once the learner has seen the outcome.
  if (!question || walk.answer_to(*question) || walk.decided(*question)) return {};
  return covers_at(walk.lesson(), walk.step(), walk.done_parts());
}

bool hides_mistakes(const Lesson& lesson, std::size_t step) {
  const auto blocks = parts_of<Commands>(lesson.steps);
  return step + 1 < lesson.steps.size() &&
         std::any_of(blocks.begin(), blocks.end(),
                     [](const Commands* block) { return block->doing == Doing::kHidden; });
}

}  // namespace lesson

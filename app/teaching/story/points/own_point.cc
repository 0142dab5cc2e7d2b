#include "app/teaching/story/points/own_point.h"

#include <algorithm>
#include <memory>

#include "app/explaining/why/past.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/cluster/named_message.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/error.h"

namespace story {
namespace {

using why::Asks;
using words::Phrase;

OwnPoint::Sign sign_of(const decisions::Decision& decision, const sim::ClusterView& view) {
  OwnPoint::Sign sign{decision.rule, decision.answer, decision.who.node, decision.seen.role};
  if (decision.command != nullptr) {
    sim::Command command = *decision.command;
    if (sim::message_named_by(command) == nullptr) sign.about = scenario::print(command);
  } else if (!decision.entries.empty() && decision.entries.back() != nullptr) {
    sign.about = words::entry_label(*decision.entries.back());
  } else if (decision.request != 0 && decision.request <= view.requests.size()) {
    sign.about = sim::describe(view.requests[decision.request - 1].request);
  }
  // A commit is about its entry, unless the node has compacted that by now.
  for (const auto kind : {decisions::ValueKind::kCommit, decisions::ValueKind::kApplied}) {
    const decisions::Write* write = decision.write_of(kind);
    const sim::NodeView* node = view.node(decision.who.node);
    if (write == nullptr || node == nullptr || !sign.about.empty()) continue;
    if (const raft::EntryPtr entry = analysis::entry_at(*node, raft::Index{write->now}))
      sign.about = words::entry_label(*entry);
  }
  return sign;
}

std::string shape_of(const Phrase& phrase) {
  std::string shape(phrase.key());
  for (const Phrase& part : phrase.arguments()) {
    if (!part.arguments().empty()) shape += shape_of(part);
  }
  return shape;
}

std::string subject_of(const why::Question& question, const why::Past& past,
                       const sim::ClusterView& view) {
  if (question.request != 0) return sim::describe(view.requests[question.request - 1].request);
  if (question.entry.index.value == 0) return "";
  const raft::EntryPtr entry = past.last_copy(question.entry, question.node).entry;
  const raft::EntryPtr anywhere = entry ? entry : past.last_copy(question.entry).entry;
  return anywhere ? words::entry_label(*anywhere) : "";
}

why::Question about_decision(const decisions::Decision& decision) {
  return {.asks = Asks::kDecision, .event = decision.id.event, .number = decision.id.number};
}

}  // namespace

Result<Point> own_point(session::Session& session, const why::Question& question) {
  RAFT_TRY_ASSIGN(const why::Answer answer, why::answer(session, question));
  const std::vector<why::Link>& links = answer.chain.links;
  const bool is_missing = asks_for_missing_thing(question) && answer.holds;
  if (links.empty() || (links.back().at.events == 0 && !is_missing)) {
    return words::error_of(
        Code::kInvalidArgument,
        words::phrase("No decision of this run explains that: {1}", answer.reason));
  }
  decisions::Reader reader = session.decisions();
  const sim::ClusterView& view = session.view();
  const why::Past past(reader, decisions::after_event(view.position.events));
  OwnPoint own{.question = answer.question,
               .title = why::title(answer.question),
               .sentence = why::sentence(answer.reason),
               .asked_about = subject_of(answer.question, past, view)};
  if (!answer.chain.principles.empty())
    own.principle = why::sentence(answer.chain.principles.front());
  Point point{.kind = PointKind::kOwn, .begins = links.front().at, .seen = view.position};
  sim::Instant commanded = links.back().at.at;
  for (const why::Link& link : links) {
    if (!link.command.empty()) commanded = link.at.at;
    if (link.decides || link.is_root || link.is_second || link.is_repair)
      own.deciding.push_back(
          sign_of(*reader.at({link.question.event, link.question.number}), view));
  }
  if (question.asks != Asks::kDecision) own.shape = shape_of(answer.reason);
  // The last decision could also come by itself, but the teacher has seen a command cause it.
  own.shape += links.back().command.substr(0, links.back().command.find(' '));
  if (!is_missing) {
    const decisions::Decision* last =
        reader.at({links.back().question.event, links.back().question.number});
    if (question.asks == Asks::kDecision) last = reader.at({question.event, question.number});
    if (question.request != 0) {
      if (const auto heard = past.last_write({why::ValueKind::kAnswer, 0, question.request}))
        last = heard.by;
    }
    own.last = sign_of(*last, view);
    own.wait = last->at - std::min(commanded, last->at);
    point.seen = last->position();
    if (!answer.chain.because.empty()) own.sentence = why::sentence(answer.chain.because);
    if (question.asks == Asks::kDecision) {
      own.title = words::phrase("How does it come about that {1}?", decisions::clause_of(*last));
      own.sentence = why::sentence(decisions::clause_of(*last));
    }
  }
  point.ends = point.seen;
  point.request = question.request;
  point.own = std::make_shared<const OwnPoint>(std::move(own));
  return point;
}

why::Question question_of(const Point& point, const session::Session& run) {
  using enum PointKind;
  const why::EntryId entry{point.index, point.term};
  switch (point.kind) {
    case kOwn:
      return point.own->question;
    case kNoMajority:
      if (point.write.empty()) return {.asks = Asks::kNoLeader};
      [[fallthrough]];
    case kLostWrite:
    case kLostMajorityEntry:
      return {.asks = Asks::kNotCommitted, .entry = entry};
    case kSplitVote:
      return {.asks = Asks::kNotLeader, .node = point.nodes.front()};
    case kRefusedCandidate:
    case kPreVote:
      return {.asks = Asks::kNotLeader, .node = point.node};
    case kTwoLeaders:
      return {.asks = Asks::kRole, .node = point.winner};
    case kSafeRead:
      return {.asks = Asks::kNotAnswered, .request = point.request};
    case kRead:
    case kStaleRead:
    case kLease:
    case kRedirect:
      return {.asks = Asks::kAnswer, .request = point.request};
    case kCatchUp:
      return {.asks = Asks::kCell, .node = point.node, .entry = {point.index, {}}};
    case kSnapshot:
      return {.asks = Asks::kFirst, .node = point.node};
    case kNewMember:
    case kLearner:
    case kRemovedMember:
    case kJointChange:
      return {.asks = Asks::kMembers, .node = point.winner};
    default:
      break;
  }
  // Any other point is seen in the event of its decision.
  return about_event(run, point.seen.events);
}

why::Question about_event(const session::Session& run, std::uint64_t event) {
  why::Question question{.asks = Asks::kDecision, .event = event};
  decisions::Rank best{};
  run.decisions().each(decisions::only(event), {}, [&](const decisions::Decision& one) {
    if (std::exchange(best, std::max(best, one.rank())) < one.rank())
      question = about_decision(one);
  });
  return question;
}

const Point* OwnWatch::look(experiment::Replay& replay) {
  session::Session& session = replay.session();
  if (!found_ && replay.is_original() && session.position().events >= wanted_.seen.events)
    found_ = wanted_;
  if (found_ || replay.is_original()) return found_ ? &*found_ : nullptr;
  const std::optional<why::Question> question = question_now(session);
  if (!question) return nullptr;
  Result<Point> point = own_point(session, *question);
  if (point && is_same(*point->own)) found_ = *std::move(point);
  return found_ ? &*found_ : nullptr;
}

// Returns the wanted question with the numbers of this replay, if it is worth asking now. A replay
// keeps the times of the commands, so what is missing is missing at about the same time.
std::optional<why::Question> OwnWatch::question_now(session::Session& session) {
  constexpr sim::Duration kLatest = sim::ticks(10);
  const OwnPoint& own = *wanted_.own;
  why::Question question = own.question;
  const sim::Position now = session.position();
  if (own.last) {
    if (session.decided() == nullptr) return std::nullopt;
    const std::vector<decisions::Decision>& decided = session.decided()->decisions;
    const auto last =
        std::find_if(decided.begin(), decided.end(), [&](const decisions::Decision& one) {
          return one.rule == own.last->rule && is_same(sign_of(one, session.view()), *own.last);
        });
    if (last == decided.end()) return std::nullopt;
    if (question.asks == Asks::kDecision) return about_decision(*last);
  } else {
    const bool is_due = now.at >= next_try_ || session.command_at(now.events) != nullptr;
    if (!is_due || now.at < wanted_.seen.at || now.at > wanted_.seen.at + kLatest)
      return std::nullopt;
    next_try_ = now.at + sim::Duration{500};
  }
  if (question.request != 0) {
    const sim::Requests& all = session.view().requests;
    question.request = all.size();
    while (question.request > 0 &&
           sim::describe(all[question.request - 1].request) != own.asked_about)
      --question.request;
    if (question.request == 0) return std::nullopt;
  } else if (!own.asked_about.empty()) {
    decisions::Reader reader = session.decisions();
    const auto is_it = [&](const raft::Entry& one) {
      return words::entry_label(one) == own.asked_about;
    };
    const why::Past past(reader, decisions::after_event(now.events));
    const raft::EntryPtr entry = past.last_entry(why::ValueKind::kLog, {}, is_it).entry;
    if (entry == nullptr) return std::nullopt;
    question.entry = {entry->index, question.asks == Asks::kCell ? raft::Term{} : entry->term};
  }
  return question;
}

bool OwnWatch::is_same(const OwnPoint::Sign& one, const OwnPoint::Sign& other) const {
  return one.rule == other.rule && one.answer == other.answer &&
         (other.about.empty() || one.about == other.about) && one.role == other.role &&
         (one.node == other.node || likeness_ != Likeness::kSameNodes);
}

// A long wait belongs to the point: without the slow links, the same write is committed at once.
bool OwnWatch::is_same(const OwnPoint& found) const {
  constexpr sim::Duration kUsualWait = sim::ticks(3);
  const OwnPoint& wanted = *wanted_.own;
  if (found.shape != wanted.shape || found.last.has_value() != wanted.last.has_value())
    return false;
  if (likeness_ == Likeness::kSameOutcome) return true;
  const auto recurs = [&](const OwnPoint::Sign& sign) {
    return std::any_of(found.deciding.begin(), found.deciding.end(),
                       [&](const auto& one) { return is_same(one, sign); });
  };
  return std::all_of(wanted.deciding.begin(), wanted.deciding.end(), recurs) &&
         (wanted.wait <= kUsualWait || 2 * found.wait.millis >= wanted.wait.millis);
}

}  // namespace story

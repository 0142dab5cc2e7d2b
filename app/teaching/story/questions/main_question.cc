#include "app/teaching/story/questions/main_question.h"

#include <utility>

#include "app/teaching/story/questions/asker.h"

namespace story {
namespace {

// True if the question, which any run may offer, is about the point.
bool is_about_point(const Question& question, const Point& point, const Passage& passage) {
  using enum PointKind;
  const Topic topic = question.topic;
  switch (point.kind) {
    case kNewLeader:
    case kTwoLeaders:
      return topic == Topic::kLeader;
    case kSplitVote:
      return topic == Topic::kCandidate;
    case kRefusedCandidate:
      return topic == Topic::kVote;
    case kDisruption:
    case kPreVote:
      return topic == Topic::kReturn;
    case kHandover:
      return topic == Topic::kHandover;
    case kNoMajority:
      return topic == (point.write.empty() ? Topic::kCandidate : Topic::kClient);
    case kMinorityFails:
    case kSafeRead:
    case kRead:
      return topic == Topic::kClient;
    case kLostWrite:
    case kLostMajorityEntry:
      return topic == Topic::kEntry && passage.has(decisions::is_removal);
    case kInheritedWrite:
      return topic == Topic::kEntry && !passage.has(decisions::is_removal);
    case kRestart:
      return topic == Topic::kRestart;
    case kSnapshot:
      return topic == Topic::kSnapshot;
    case kNewMember:
    case kLearner:
    case kRemovedMember:
      return topic == Topic::kMembers;
    default:
      return point.is_violation() && topic == Topic::kViolation;
  }
}

Result<std::vector<Question>> questions_on_point(Played& played, const Point& point,
                                                 const Span& span) {
  RAFT_TRY_ASSIGN(std::vector<Question> found, questions_of(played, span));
  RAFT_TRY_ASSIGN(const Passage passage, passage_of(played, span));
  std::erase_if(found, [&](const Question& one) { return !is_about_point(one, point, passage); });
  if (!found.empty()) return found;
  Asker asker(passage);
  ask_about_a_point(asker, point);
  return std::move(asker).questions();
}

}  // namespace

Result<std::optional<MainQuestion>> main_question_of(Played& played, const Point& point,
                                                     const std::vector<Span>& steps,
                                                     std::size_t seen) {
  // Some points are decided before a picture shows them, such as by the crash of a blackout.
  // If several nodes in a row replace an entry, the question comes before the first.
  std::optional<MainQuestion> main;
  for (std::size_t step = seen; step > 0 && !is_before(steps[step].to, point.begins); --step) {
    RAFT_TRY_ASSIGN(std::vector<Question> found, questions_on_point(played, point, steps[step]));
    if (main && (found.empty() || found.front().topic != Topic::kEntry ||
                 main->question.topic != Topic::kEntry))
      break;
    if (!found.empty()) main = MainQuestion{std::move(found.front()), step};
  }
  for (std::size_t step = seen; step > 0 && !main; --step) {
    RAFT_TRY_ASSIGN(std::vector<Question> others, questions_of(played, steps[step]));
    if (!others.empty()) main = MainQuestion{std::move(others.front()), step};
  }
  return main;
}

Result<std::optional<MainQuestion>> turn_question_of(Played& played, const Point& point,
                                                     const std::vector<Span>& steps) {
  if (point.kind != PointKind::kLostMajorityEntry || point.turns.empty())
    return std::optional<MainQuestion>();
  for (std::size_t step = 1; step < steps.size(); ++step) {
    if (!steps[step - 1].has(point.turns.front())) continue;
    RAFT_TRY_ASSIGN(std::vector<Question> found, questions_of(played, steps[step]));
    for (Question& one : found) {
      if (one.topic == Topic::kNotCommitted)
        return std::optional(MainQuestion{std::move(one), step});
    }
  }
  return std::optional<MainQuestion>();
}

}  // namespace story

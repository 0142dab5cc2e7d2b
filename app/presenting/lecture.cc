#include "app/presenting/lecture.h"

#include <algorithm>

#include "app/support/files/text_file.h"

namespace presenting {

Result<SceneStart> Lecture::start_of(std::size_t number) const {
  using Kind = SceneStart::Kind;
  const lesson::Scene& wanted = playlist_.scenes[number];
  SceneStart start;
  if (wanted.file.empty()) return start;
  start.path = lesson::path_of(playlist_, wanted);
  const std::string ending = files::ending_of(start.path);
  start.kind = files::names_lesson(start.path) ? Kind::kLesson
               : ending == ".jsonl"            ? Kind::kTrace
               : ending == ".scenario"         ? Kind::kScenario
                                               : Kind::kRecording;
  start.step = std::max<std::size_t>(wanted.step, 1) - 1;
  if (!wanted.at.empty()) {
    RAFT_TRY_ASSIGN(start.at, session::parse_target(wanted.at));
  }
  return start;
}

Status Lecture::go_to(std::size_t number, const std::function<Status(const SceneStart&)>& open) {
  if (number >= playlist_.scenes.size()) return ok();
  RAFT_TRY_ASSIGN(const SceneStart start, start_of(number));
  RAFT_TRY(open(start));
  number_ = number;
  return ok();
}

std::optional<std::size_t> Lecture::next(const lesson::Walkthrough* walk, bool more) const {
  const bool stays = walk != nullptr ? !walk->finished() : more && !is_spoken();
  if (stays || number_ + 1 == playlist_.scenes.size()) return std::nullopt;
  return number_ + 1;
}

std::optional<std::size_t> Lecture::previous(const lesson::Walkthrough* walk, bool more) const {
  const bool stays = walk != nullptr ? walk->step() > 0 : more && !is_spoken();
  if (stays || number_ == 0) return std::nullopt;
  return number_ - 1;
}

std::uint64_t Lecture::planned_seconds() const {
  std::uint64_t planned = 0;
  for (std::size_t i = 0; i <= number_; ++i) planned += 60 * playlist_.scenes[i].minutes;
  return planned;
}

const lesson::Scene* Lecture::to_leave_out() const {
  for (std::size_t i = number_ + 1; i < playlist_.scenes.size(); ++i) {
    if (playlist_.scenes[i].optional) return &playlist_.scenes[i];
  }
  return nullptr;
}

session::Landmark landmark_of(const session::Session& session) {
  const auto& marks = session.milestones();
  const bool known = std::any_of(marks.begin(), marks.end(), [](const session::Milestone& one) {
    return one.kind == session::MilestoneKind::kBookmark;
  });
  const auto kind = session::Landmark::kBookmark;
  return known || session.next(kind) ? kind : session::Landmark::kMoment;
}

std::vector<lesson::Block> Board::prose() const {
  if (walk == nullptr) return {};
  return lesson::wall_text(walk->lesson(), walk->step(), parts, question);
}

Board board_of(const Lecture* lecture, const lesson::Walkthrough* walk) {
  if (walk != nullptr)
    return {walk->lesson().title, walk->shown_step().title, walk, walk->shown_parts(),
            lesson::class_question(*walk)};
  if (lecture != nullptr) return {lecture->playlist().title, lecture->scene().title};
  return {};
}

}  // namespace presenting

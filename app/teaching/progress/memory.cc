#include "app/teaching/progress/memory.h"

#include <algorithm>
#include <chrono>

#include "app/teaching/progress/text.h"

namespace progress {

Seconds wall_clock() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<Seconds>(
      std::max<std::int64_t>(0, std::chrono::duration_cast<std::chrono::seconds>(now).count()));
}

void Memory::keep_in(std::unique_ptr<Store> store) {
  store_ = std::move(store);
  stamp_ = "unread";
  refresh();
}

void Memory::tell(const Status& done) {
  const std::string problem = done ? "" : done.error().message;
  if (problem != told_) problem_ = problem;
  told_ = problem;
}

// Parses the stored text. Fails if a newer version of Raftarium wrote it.
Result<Learnt> Memory::read(const std::string& text) const {
  Read read = read_learnt(text);
  if (read.version <= kVersion) return std::move(read.learnt);
  return Error{Code::kVersion, store_->name() +
                                   ": was written by a newer version of Raftarium and "
                                   "stays as it is; what you learn now is not kept"};
}

void Memory::refresh() {
  if (store_ == nullptr) return;
  const std::string stamp = store_->stamp();
  if (stamp == stamp_) return;
  stamp_ = stamp;
  const auto text = store_->read();
  auto learnt = text ? read(*text) : Result<Learnt>(text.error());
  tell(learnt ? ok() : Status(learnt.error()));
  if (learnt) learnt_ = *std::move(learnt);
  merge(learnt_, waiting_);
  ++version_;
}

void Memory::remember(const Learnt& entry) {
  merge(learnt_, entry);
  ++version_;
  if (store_ == nullptr) return;
  merge(waiting_, entry);
  Learnt all;
  bool damaged = false;
  const Status kept = store_->change([&](const std::string& before) -> Result<std::string> {
    RAFT_TRY_ASSIGN(all, read(before));
    damaged = read_learnt(before).damaged > 0;
    if (damaged) RAFT_TRY(store_->set_aside(before));
    merge(all, waiting_);
    std::string text = print_learnt(all);
    if (text.size() <= kMostBytes) return text;
    return Error{Code::kIo, store_->name() + ": is full; what you learn now is not kept"};
  });
  tell(kept);
  if (!kept) return;
  learnt_ = std::move(all);
  waiting_ = {};
  stamp_ = store_->stamp();
  if (damaged) {
    problem_ = store_->name() +
               ": was damaged; what can be read of it is kept, and the damaged one lies beside it";
  }
}

void Memory::remember_answer(const std::string& lesson, const QuestionPlace& question,
                             std::uint64_t choice, bool right) {
  Learnt entry;
  entry.lessons[lesson].questions[question.marks] = {
      question.step, question.number, {{clock_(), choice, right}}};
  remember(entry);
}

std::map<std::size_t, std::size_t> Memory::choices_so_far(const std::string& name,
                                                          const lesson::Lesson& lesson) const {
  const auto known = learnt_.lessons.find(name);
  if (known != learnt_.lessons.end() && known->second.finished) return {};
  return last_choices(name, lesson);
}

std::map<std::size_t, std::size_t> Memory::last_choices(const std::string& name,
                                                        const lesson::Lesson& lesson) const {
  std::map<std::size_t, std::size_t> choices;
  const auto known = learnt_.lessons.find(name);
  if (known == learnt_.lessons.end()) return choices;
  for (const QuestionPlace& place : questions_of(lesson)) {
    const auto stored = known->second.questions.find(place.marks);
    if (stored == known->second.questions.end() || stored->second.answers.empty()) continue;
    if (const auto* choice = stored_choice(*place.predict, stored->second.answers.back().choice))
      choices[place.predict->index] =
          static_cast<std::size_t>(choice - place.predict->choices.data());
  }
  return choices;
}

void Memory::remember_step(const std::string& lesson, std::uint64_t step, std::uint64_t steps,
                           bool finished, const std::string& file) {
  Learnt entry;
  entry.lessons[lesson] = {step, steps, finished, clock_(), file, {}};
  remember(entry);
}

void Memory::remember_solved(const std::string& puzzle, std::uint64_t moves) {
  Learnt entry;
  entry.puzzles[puzzle] = {moves, clock_()};
  remember(entry);
}

void Memory::remember_practice(std::string_view kind, std::uint64_t level, bool right) {
  if (sitting_.empty()) sitting_ = random_name();
  const PracticeKey key{sitting_, std::string(kind), level};
  const auto known = learnt_.practice.find(key);
  const Practised before = known == learnt_.practice.end() ? Practised{} : known->second;
  Learnt entry;
  entry.practice[key] = {before.answered + 1, before.right + (right ? 1 : 0)};
  remember(entry);
}

std::optional<std::uint64_t> Memory::best(const std::string& puzzle) const {
  const auto found = learnt_.puzzles.find(puzzle);
  if (found == learnt_.puzzles.end()) return std::nullopt;
  return found->second.moves;
}

Status Memory::forget() {
  if (store_ != nullptr) {
    RAFT_TRY(store_->change([&](const std::string& before) -> Result<std::string> {
      if (read_learnt(before).version <= kVersion) return std::string();
      return Error{Code::kVersion, store_->name() +
                                       ": was written by a newer version of Raftarium; "
                                       "delete the file to forget what it holds"};
    }));
    RAFT_TRY(store_->forget_set_aside());
    stamp_ = store_->stamp();
  }
  learnt_ = waiting_ = {};
  ++version_;
  return ok();
}

}  // namespace progress

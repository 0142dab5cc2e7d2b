#include "app/addons/own_raft/process/line_replay.h"

#include <algorithm>

#include "app/support/os/files.h"

namespace own {
namespace {

std::pair<std::uint64_t, std::uint64_t> stamp_of(const std::string& path) {
  const std::optional<os::FileFacts> facts = os::facts_of(path);
  if (!facts || facts->kind != os::FileFacts::Kind::kRegular) return {};
  return {facts->written, facts->size};
}

// A strict core may refuse a field that it does not know.
bool repeats_without_lines(const std::vector<std::string>& words, const Step& start) {
  Result<Process> process = Process::start(words);
  if (!process) return false;
  const Process::Reply reply = process->ask(start.call, {});
  return reply.line == start.answer && reply.failure.empty() == start.failure.empty();
}

}  // namespace

LineReplay::LineReplay(std::shared_ptr<const Program> program) : program_(std::move(program)) {
  if (auto words = split_command(program_->command())) words_ = *std::move(words);
  for (const std::string& word : words_) watch_file(word);
}

void LineReplay::watch_file(const std::string& path) {
  if (!stamps_.contains(path)) stamps_.emplace(path, stamp_of(path));
}

bool LineReplay::refresh() {
  bool changed = false;
  for (auto& [path, stamp] : stamps_) {
    const Stamp now = stamp_of(path);
    changed = std::exchange(stamp, now) != now || changed;
  }
  if (!changed) return false;
  replays_.clear();
  by_place_.clear();
  looked_at_ = 0;
  reports_.clear();
  lacks_.clear();
  for_all_ = nullptr;
  printing_.clear();
  printed_.clear();
  return true;
}

const CallLines* LineReplay::known(const Step& step) const {
  if (for_all_ != nullptr) return for_all_;
  return step.place < by_place_.size() ? by_place_[step.place] : nullptr;
}

void LineReplay::keep(const Step& step, const CallLines* lines) {
  by_place_.resize(program_->steps().size());
  by_place_[step.place] = lines;
}

const CallLines* LineReplay::kept_report(std::string lines) {
  const auto [kept, fresh] = reports_.try_emplace(std::move(lines));
  if (fresh) {
    kept->second.report = read_line_report(kept->first);
    for (const ReportedFunction& function : kept->second.report) watch_file(function.file);
  }
  return &kept->second;
}

void LineReplay::aim(Replay& replay, const Step& target) {
  std::vector<const Step*> rest;
  const Step* shared = &target;
  for (; shared != nullptr; shared = shared->before) {
    const auto place = static_cast<std::size_t>(shared->number - 1);
    if (place < replay.path.size() && replay.path[place] == shared) break;
    rest.push_back(shared);
  }
  if (rest.empty()) return;
  replay.path.resize(shared == nullptr ? 0 : static_cast<std::size_t>(shared->number));
  if (replay.sent > replay.path.size()) {
    replay.process.reset();
    replay.sent = replay.answered = 0;
  }
  replay.path.insert(replay.path.end(), rest.rbegin(), rest.rend());
}

void LineReplay::give_up(Replay& replay, CallLines lines) {
  const CallLines* const kept = &lacks_.emplace_back(std::move(lines));
  if (kept->kind == CallLines::Kind::kNotReported && replay.answered == 0 &&
      replay.path.front()->failure.empty()) {
    for_all_ = kept;
  }
  for (std::size_t i = replay.answered; i < replay.path.size(); ++i) keep(*replay.path[i], kept);
  replay = {};
}

void LineReplay::differ(Replay& replay) {
  const Step& step = *replay.path[replay.answered];
  if (replay.answered == 0 && repeats_without_lines(words_, step))
    return give_up(replay, {CallLines::Kind::kNotReported});
  give_up(replay, {.kind = CallLines::Kind::kDiffers, .differs = &step});
}

void LineReplay::work(Replay& replay, std::chrono::milliseconds most) {
  constexpr std::size_t kMostUnanswered = 1000;
  if (replay.process == nullptr) {
    auto started = Pipeline::start(words_);
    if (!started)
      return give_up(replay, {.kind = CallLines::Kind::kNoProcess, .why = started.error().message});
    replay.process = *std::move(started);
  }
  // A core that names no lines gets only `start`.
  const std::size_t until =
      std::min(replay.path.size(), replay.answered == 0 ? 1 : replay.answered + kMostUnanswered);
  for (; replay.sent < until; ++replay.sent)
    replay.process->add(call_with(replay.path[replay.sent]->call, "lines"));

  std::vector<std::string> answers;
  const bool lives = replay.process->exchange(answers, most);
  answers.resize(std::min(answers.size(), replay.sent - replay.answered));
  for (const std::string& answer : answers) {
    const Step& step = *replay.path[replay.answered];
    std::optional<std::string> lines = lines_in_answer(step, answer);
    if (!lines) return differ(replay);
    if (lines->empty() && replay.answered == 0)
      return give_up(replay, {CallLines::Kind::kNotReported});
    keep(step, kept_report(*std::move(lines)));
    ++replay.answered;
  }
  if (replay.answered == replay.path.size()) {
    if (!lives || !replay.path.back()->failure.empty()) replay = {};
  } else if (!lives && replay.path[replay.answered]->failure.empty()) {
    differ(replay);
  } else if (!lives) {
    give_up(replay, {CallLines::Kind::kNotReported});  // it has failed as in the run
  }
}

const CallLines* LineReplay::lines_of(const Step& step, Deadline deadline) {
  constexpr std::chrono::milliseconds kWait{5};
  if (known(step) != nullptr) return known(step);
  Replay& replay = replays_[step.node];
  aim(replay, step);
  do {
    work(replay, kWait);
  } while (known(step) == nullptr && !(deadline && std::chrono::steady_clock::now() > *deadline));
  return known(step);
}

const CallLines* LineReplay::lines_printed_in(const Step& step, Deadline deadline) {
  if (const auto found = printed_.find(&step); found != printed_.end()) return &found->second;
  Printing& printing = printing_[step.node];
  std::vector<const Step*> rest;
  const Step* shared = &step;
  for (; shared != nullptr && shared != printing.at; shared = shared->before)
    rest.push_back(shared);
  if (shared == nullptr) {
    printing.at = nullptr;
    Result<Process> started = Process::start(words_);
    if (!started)
      return &(
          printed_[&step] = {.kind = CallLines::Kind::kNoProcess, .why = started.error().message});
    printing.process.emplace(*std::move(started));
  }
  for (auto next = rest.rbegin(); next != rest.rend() && printing.process; ++next) {
    const Process::Reply reply = printing.process->ask((*next)->call, {});
    if (reply.line != (*next)->answer || reply.failure.empty() != (*next)->failure.empty()) {
      printing.at = nullptr;
      return &(printed_[&step] = {.kind = CallLines::Kind::kDiffers, .differs = *next});
    }
    printing.at = *next;
    LineReport report = printed_lines(reply.printed);
    for (const ReportedFunction& function : report) watch_file(function.file);
    if (!report.empty() || *next == &step) printed_[*next].report = std::move(report);
    if (*next != &step && deadline && std::chrono::steady_clock::now() > *deadline) return nullptr;
  }
  return &printed_[&step];
}

bool LineReplay::look_ahead() {
  constexpr std::size_t kMostLookedAt = 1000;
  if (for_all_ != nullptr) {
    replays_.clear();
    return false;
  }
  const std::deque<Step>& steps = program_->steps();
  // A step that was not repeated has never reached a process.
  const auto is_open = [this](const Step& step) {
    return !step.not_repeated && known(step) == nullptr;
  };
  while (looked_at_ < steps.size() && !is_open(steps[looked_at_])) ++looked_at_;
  for (std::size_t i = looked_at_; i < std::min(steps.size(), looked_at_ + kMostLookedAt); ++i) {
    if (!is_open(steps[i])) continue;
    Replay& replay = replays_[steps[i].node];
    if (replay.answered < replay.path.size()) continue;
    // Do not start a process for calls that follow a different answer.
    const CallLines* const before = steps[i].before == nullptr ? nullptr : known(*steps[i].before);
    if (before != nullptr && before->kind != CallLines::Kind::kReported) {
      keep(steps[i], before);
      continue;
    }
    const Step* last = &steps[i];
    while (!last->next.empty() && !last->next.back()->not_repeated) last = last->next.back();
    aim(replay, *last);
  }
  for (auto& [node, replay] : replays_) {
    if (replay.answered < replay.path.size()) work(replay, {});
  }
  return looked_at_ < steps.size();
}

}  // namespace own

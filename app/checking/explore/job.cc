#include "app/checking/explore/job.h"

#include <sstream>
#include <utility>

#include "app/checking/explore/schedule.h"

namespace explore {
namespace {

// The child reports "at STATES DEPTH BYTES" while it searches, then "+TEXT" for each line of the
// scenario, and finally "end N" or "failed WHY".
constexpr std::string_view kFailed = "failed ";

Status work(Question question, Limits limits, const session::Child::Parent& parent) {
  if (question.from != nullptr) {
    // The child has its own copy of the run, which must not write to the journal or notify anyone.
    question.from->set_journal(nullptr);
    question.from->set_listener(nullptr);
    RAFT_TRY(make_ready(*question.from, question.bounds));
  }
  const auto tell = [&parent](const Survey& survey) {
    parent.tell("at " + std::to_string(survey.states) + " " + std::to_string(survey.depth) + " " +
                std::to_string(survey.bytes));
  };
  limits.more = [&](const Survey& survey) {
    tell(survey);
    return parent.wants_more();
  };
  RAFT_TRY_ASSIGN(const Outcome outcome, search(question, limits));
  tell(outcome.survey);
  if (outcome.end == End::kBroken || outcome.end == End::kReached) {
    std::istringstream lines(play(question, outcome.schedule).scenario);
    for (std::string line; std::getline(lines, line);) parent.tell("+" + line);
  }
  parent.tell("end " + std::to_string(static_cast<int>(outcome.end)));
  return ok();
}

}  // namespace

Result<Job> Job::start(const Question& question, const Limits& limits) {
  RAFT_TRY_ASSIGN(session::Child child,
                  session::Child::start([&](const session::Child::Parent& parent) {
                    const Status done = work(question, limits, parent);
                    if (!done) parent.tell(std::string(kFailed) + done.error().message);
                  }));
  return Job(std::move(child));
}

bool Job::poll() {
  bool runs = false;
  for (const std::string& line : child_.poll(runs)) {
    std::istringstream words(line);
    std::string first;
    if (line.starts_with('+')) {
      scenario_ += line.substr(1) + "\n";
    } else if (line.starts_with(kFailed)) {
      result_ = Error{Code::kInvalidArgument, line.substr(kFailed.size())};
    } else if (words >> first; first == "at") {
      words >> survey_.states >> survey_.depth >> survey_.bytes;
    } else if (first == "end") {
      int end = 0;
      words >> end;
      end_ = static_cast<End>(end);
      result_ = ok();
    }
  }
  return runs;
}

}  // namespace explore

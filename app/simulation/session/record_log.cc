#include "app/simulation/session/record_log.h"

#include <utility>

#include "app/simulation/session/answers.h"

namespace session {

void RecordLog::write(std::size_t branch, std::string_view record, bool urgent) {
  if (!journal_) return;
  if (stale_) return rewrite();
  if (journal_branch_ != branch) {
    if (!journal_->append(encode_branch_begin(recording_, branch), false)) return rewrite();
    journal_branch_ = branch;
  }
  if (const auto& program = recording_.config.program) {
    const std::size_t answers = program->steps().size();
    const bool fits = answers == journal_answers_ ||
                      journal_->append(encode_answers(*program, journal_answers_), false);
    if (!fits) return rewrite();
    journal_answers_ = answers;
  }
  if (!journal_->append(record, urgent)) rewrite();
}

void RecordLog::add(std::size_t branch, RecordedCommand command) {
  const std::string record = journal_ ? encode(command) : "";
  recording_.branch(branch).commands.push_back(std::move(command));
  ++work_;
  write(branch, record, true);
}

void RecordLog::add(std::size_t branch, DigestMark digest) {
  const std::string record = journal_ ? encode(digest) : "";
  recording_.branch(branch).digests.push_back(std::move(digest));
  write(branch, record, false);
}

void RecordLog::add(std::size_t branch, Mark mark) {
  ++work_;
  std::vector<Mark>& marks = recording_.branch(branch).marks;
  const bool last = marks.empty() || !is_before(mark.at, marks.back().at);
  const bool at_tip = last && !is_before(mark.at, end_position(recording_.branch(branch)));
  if (at_tip) {
    const std::string record = journal_ ? encode(mark) : "";
    marks.push_back(std::move(mark));
    write(branch, record, true);
    return;
  }
  auto place = marks.end();
  while (place != marks.begin() && is_before(mark.at, std::prev(place)->at)) --place;
  marks.insert(place, std::move(mark));
  rewrite();  // the records in a file must be ordered by time
}

void RecordLog::add_branch(Branch branch) {
  recording_.forks.push_back(std::move(branch));
  recording_.active = recording_.branches() - 1;
}

void RecordLog::reached(const sim::Position& at) {
  if (journal_) write(recording_.active, encode_reached(at), false);
}

void RecordLog::rewrite() {
  if (!journal_) return;
  const auto& program = recording_.config.program;
  journal_answers_ = program ? program->steps().size() : 0;
  stale_ = !journal_->rewrite(recording_);
  journal_branch_.reset();
}

void RecordLog::set_journal(JournalSink* journal) {
  journal_ = journal;
  rewrite();
}

}  // namespace session

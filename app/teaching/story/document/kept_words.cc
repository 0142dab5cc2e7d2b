// Carries what a teacher has written over to a new draft of the same run.
#include <algorithm>
#include <map>
#include <set>

#include "app/teaching/story/document/close_up_steps.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/document/way_in.h"

namespace story {
namespace {

// Returns the step's lines outside its heading and its blocks, which include lists and tables.
Lines prose_of(const Source& source, const SourceStep& step) {
  Lines lines;
  for (std::size_t line = step.heading.end; line < step.end; ++line) {
    // A task stays behind, and so does the sentence that asks for it.
    const auto has_line = [&](const Piece& one) {
      const bool asks_for_task = &one != &step.pieces.back() && (&one + 1)->info == "raft do";
      return (one.fenced || asks_for_task) && one.line <= line && line < one.end;
    };
    if (std::any_of(step.pieces.begin(), step.pieces.end(), has_line)) continue;
    std::string text = source.lines(line, line + 1).front();
    if (!text.empty() || lines.empty() || !lines.back().empty()) lines.push_back(std::move(text));
  }
  while (!lines.empty() && lines.back().empty()) lines.pop_back();
  return lines;
}

// The words of one step that no draft has written.
struct OwnWords {
  std::string title{};
  Lines prose{}, blocks{}, questions{};
  std::set<std::string> kinds{};  // of `blocks`
};

OwnWords own_words(const Source& source, const SourceStep& step, const Source& draft) {
  OwnWords own{step.heading.text, prose_of(source, step)};
  std::set<std::string> drafted;
  for (const SourceStep& other : draft.steps()) {
    if (other.heading.text == own.title) own.title.clear();
    if (prose_of(draft, other) == own.prose) own.prose.clear();
    for (const Piece& piece : other.pieces) drafted.insert(piece.text);
  }
  const std::vector<const Piece*> closing = closing_questions(step);
  const auto closes = [&closing](const Piece& one) {
    return std::count(closing.begin(), closing.end(), &one) > 0;
  };
  const bool asks = std::any_of(step.pieces.begin(), step.pieces.end(), [&](const Piece& one) {
    return (one.asks() || closes(one)) && !drafted.contains(one.text);
  });
  for (const Piece& piece : step.pieces) {
    const bool is_question = piece.asks() || closes(piece);
    const bool is_words = piece.fenced && !piece.plays() && piece.info != "goal" &&
                          piece.info != "focus" && piece.info != "raft step" &&
                          !drafted.contains(piece.text);
    if (is_question ? !asks : !is_words) continue;
    Lines& lines = is_question ? own.questions : own.blocks;
    lines.emplace_back();
    append(lines, source.lines(piece.line, piece.end));
    if (!is_question) own.kinds.insert(piece.info);
  }
  return own;
}

// Returns the changes that put the prose and the blocks in place of the drafted ones.
std::vector<Change> with_words(const Source& source, std::size_t step, const OwnWords& own) {
  std::vector<Change> changes;
  if (!own.title.empty()) changes.push_back(source.retitled(step, own.title));
  for (const Piece& piece : source.steps()[step].pieces) {
    if (piece.fenced ? own.kinds.contains(piece.info) : !own.prose.empty())
      changes.push_back(source.removal(piece));
  }
  const std::vector<const Piece*> closing = closing_questions(source.steps()[step]);
  const std::size_t line =
      closing.empty() ? source.end_of_words(step) : source.removal(*closing.front()).line;
  changes.push_back({line, line, own.prose});
  append(changes.back().lines, own.blocks);
  return changes;
}

std::vector<Change> with_questions(const Source& source, std::size_t step, const OwnWords& own) {
  std::vector<Change> changes;
  for (const Piece* block : closing_questions(source.steps()[step]))
    changes.push_back(source.removal(*block));
  changes.push_back({source.end_of_words(step), source.end_of_words(step), own.questions});
  return changes;
}

}  // namespace

// A shorter run has other events, so a step is known by the headline of its decision.
std::vector<std::string> Document::step_signs() {
  std::vector<std::string> signs, titles;
  std::map<std::string, int> seen;
  for (std::size_t step = 0; step < steps(); ++step) {
    const Result<Told> told = tell_step(*played_, step, played_->span_of(step));
    const std::string title = told ? told->title.text() : "";
    titles.push_back(title);
    signs.push_back(is_text_slide(*played_, step) ? "" : std::to_string(++seen[title]) + title);
  }
  // If one draft has a headline more often, nobody knows which of these steps are the same.
  for (std::size_t step = 0; step < steps(); ++step) {
    if (!signs[step].empty()) signs[step] += std::to_string(seen[titles[step]]);
  }
  return signs;
}

Result<std::size_t> Document::keep_words_of(Document& earlier) {
  RAFT_TRY(check_run());
  if (earlier.played() == nullptr || earlier.undo_.empty()) return 0;
  const Source draft(earlier.undo_.front());
  const Source& old = earlier.source_;
  const std::vector<std::string> old_signs = earlier.step_signs();
  std::vector<std::string> signs = step_signs();
  std::size_t lost = way_in_block(old) != nullptr ? 1 : 0;
  // The run checks each question again, so one that it now contradicts stays behind.
  const auto attempt = [&](const std::function<Status()>& edit) {
    bool stays = true;
    if (!as_one_edit(edit, [&] { return stays = !has_errors(); }) || !stays) ++lost;
  };
  const Status kept = as_one_edit([&]() -> Status {
    if (old.title() != draft.title()) RAFT_TRY(set_title(old.title()));
    if (old.front().goal != draft.front().goal)
      RAFT_TRY(change(source_.with_key("goal", as_value(old.front().goal))));
    std::size_t next = 0;  // the place after the last step that both have
    for (std::size_t i = 0; i < old_signs.size(); ++i) {
      OwnWords own = own_words(old, old.steps()[i], draft);
      const Drafted words = earlier.drafted(i);
      if (words.title) own.title.clear();
      if (words.text && own.prose == paragraph_lines(earlier.text_of(i))) own.prose.clear();
      if (earlier.find_block(i, "goal") != nullptr) ++lost;
      const bool has_words = !own.title.empty() || !own.prose.empty() || !own.blocks.empty();
      auto same = std::find(signs.begin(), signs.end(), old_signs[i]);
      if (old_signs[i].empty()) {
        RAFT_TRY(add_text_slide(next));
        same = signs.emplace(signs.begin() + static_cast<std::ptrdiff_t>(next));
      } else if (same == signs.end()) {
        lost += std::size_t{has_words} + std::size_t{!own.questions.empty()};
        continue;
      }
      const auto step = static_cast<std::size_t>(same - signs.begin());
      next = step + 1;
      if (const std::string focus = earlier.focus_of(i);
          !old_signs[i].empty() && focus.ends_with("show ring"))
        RAFT_TRY(set_ring(step, true));
      if (has_words) attempt([&] { return change(with_words(source_, step, own)); });
      if (own.questions.empty()) continue;
      attempt([&] {
        const std::size_t last = std::max(step, step_after_close_ups(*played_, step) - 1);
        return change(with_questions(source_, last, own));
      });
    }
    return ok();
  });
  if (!kept) return kept.error();
  carried_ = undo_.size();
  return lost;
}

}  // namespace story

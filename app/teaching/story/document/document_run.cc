// The edits of a document that change where its steps lie in the run.
#include <algorithm>
#include <set>

#include "app/simulation/session/line.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/trims.h"
#include "app/teaching/story/document/close_up_steps.h"
#include "app/teaching/story/document/continuation.h"
#include "app/teaching/story/document/cutting.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/drafting/draft.h"
#include "app/teaching/story/points/finding.h"
#include "app/teaching/story/points/point_words.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using words::tr;

// Returns the part of the run that the block plays. None if it plays nothing.
std::optional<Span> span_of(const Played& played, const Piece& block) {
  const auto first = played.statements.upper_bound(block.line);
  const auto end = played.statements.lower_bound(block.end);
  if (first == end || first->second.span.from == std::prev(end)->second.span.to)
    return std::nullopt;
  return Span{first->second.span.from, std::prev(end)->second.span.to};
}

// Returns the lines inside the blocks, after the change.
Lines inner_lines(const Source& source, std::initializer_list<Piece> blocks, const Change& change) {
  Lines lines;
  for (const Piece& block : blocks) {
    for (std::size_t line = block.line + 1; line + 1 < block.end; ++line)
      append(lines, line == change.line ? change.lines : source.lines(line, line + 1));
  }
  return lines;
}

// A question's options are tested at the end of the next block, even if that is in a later step.
bool decides_question(const Source& source, const Piece& block) {
  bool open = false;
  for (const SourceStep& step : source.steps()) {
    for (const Piece& piece : step.pieces) {
      if (piece.line == block.line) return open;
      open = piece.info == "predict" || (open && !piece.plays());
    }
  }
  return false;
}

// Returns the changes that remove this comment from the blocks, where it stands in the span.
std::vector<Change> without_comment(const Played& played, const Source& source,
                                    std::string_view comment, const Span& span) {
  std::vector<Change> changes;
  for (const SourceStep& step : source.steps()) {
    for (const Piece& block : step.pieces) {
      for (std::size_t line = block.line + 1; block.plays() && line + 1 < block.end; ++line) {
        const auto next = played.statements.upper_bound(line);
        const sim::Position at =
            next == played.statements.end() ? played.parts.back().back() : next->second.span.from;
        // A kept slide at the span's start belongs to the step before.
        const bool is_in = span.has(at) || (at == span.from && comment != lesson::kKeepsSlide);
        if (is_in && lesson::trimmed(source.lines(line, line + 1).front()) == comment)
          changes.push_back({line, line + 1});
      }
    }
  }
  return changes;
}

// Returns the changes that remove the questions which the commands from this line on decide.
std::vector<Change> without_open_questions(const Source& source, std::size_t line) {
  std::vector<Change> changes;
  for (const SourceStep& step : source.steps()) {
    for (const Piece& piece : step.pieces) {
      if (piece.line >= line) return changes;
      if (piece.plays() || piece.info == "goal") changes.clear();
      if (piece.has_conditions()) changes.push_back(source.removal(piece));
    }
  }
  return changes;
}

// Returns the titles and goals that a draft of this run could have.
std::set<std::string> drafted_titles_of(const session::Recording& recording) {
  std::set<std::string> titles;
  const Result<FoundPoints> found =
      find_points(recording, session::Line(recording, recording.active).end());
  for (std::size_t i = 0; found && i < found->all.size(); ++i) {
    const PointWords told = words_of(found->all[i]);
    titles.insert({told.title.text(), told.deck_title.text(), told.question.text()});
  }
  return titles;
}

bool is_same_run_until(Played& played, const session::Recording& recording,
                       const sim::Position& at) {
  return played.session.seek(session::AtPosition{at}) &&
         passes_through(recording, {at, played.session.cluster().digest(), {}});
}

// True if the close-up has more than a draft gives it, such as a question or the teacher's notes.
bool has_own_blocks(Played& played, const Source& source, std::size_t step) {
  const Result<Told> told = tell_step(played, step, played.span_of(step));
  const SourceStep& own = source.steps()[step];
  return !told || own.blocks.size() > own.pieces.size() ||
         std::any_of(own.pieces.begin(), own.pieces.end(), [&](const Piece& piece) {
           if (piece.info == "raft notes")
             return piece.text != as_markdown(told->notes.text()) + "\n";
           return piece.fenced && piece.info != "focus";
         });
}

}  // namespace

Document::Drafted Document::drafted(std::size_t step) {
  const Result<Told> told = tell_step(*played_, step, played_->span_of(step));
  if (!told) return {};
  const std::string title = told->title.text(), text = told->text().text();
  return {title == title_of(step),
          text == text_of(step) || told->text(true).text() == text_of(step)};
}

std::vector<Change> Document::decision_changes(std::size_t step, const Told& told) const {
  std::string focus = focus_of(step);
  const std::size_t place = focus.find("show decision");
  if (place == std::string::npos) return {};
  focus.replace(place, focus.find(',', place) - place, told.focus.substr(0, told.focus.find(',')));
  const Piece& block = *find_focus(step, 0);
  return {{block.line + 1, block.end - 1, {focus}}};
}

Result<std::vector<Change>> Document::retell(std::size_t step, Drafted words, const Span& span) {
  RAFT_TRY_ASSIGN(const Told told, tell_step(*played_, step, span));
  std::vector<Change> changes;
  // A close-up goes with the time that it is about, unless the teacher has worked on it.
  if (told.title.empty() && words.title && words.text && !has_own_blocks(*played_, source_, step))
    return std::vector<Change>{{source_.steps()[step].heading.line, source_.steps()[step].end}};
  if (told.title.empty())
    return refused(
        tr("The close-up “{1}” would have nothing to show. Remove it first.", title_of(step)));
  if (words.title) changes = title_changes(step, told.title.text());
  if (words.title) append(changes, decision_changes(step, told));
  if (words.text) append(changes, text_changes(step, told.text().text()));
  return changes;
}

Status Document::split(const sim::Position& at) {
  RAFT_TRY(check_run());
  const PlayedStatement* before = statement_at(*played_, at, false);
  const std::size_t step = before == nullptr ? 0 : before->step;
  const SourceStep& source = source_.steps()[step];
  const auto block =
      std::find_if(source.pieces.begin(), source.pieces.end(), [&](const Piece& one) {
        const std::optional<Span> span = one.info == "raft" ? span_of(*played_, one) : std::nullopt;
        return span && span->surrounds(at);
      });
  if (before == nullptr || block == source.pieces.end())
    return refused(tr("A step cannot end here. Move to a moment inside a step, outside its task."));
  // The step's words are about its end, so they stay with the second half.
  const Span whole = played_->span_of(step);
  const Drafted words = drafted(step);
  RAFT_TRY_ASSIGN(const Told first, tell(*played_, {whole.from, at}));
  const std::optional<std::uint64_t> event = decision_of_step(*played_, step);
  RAFT_TRY_ASSIGN(const Told second,
                  tell(*played_, {at, whole.to}, event > at.events ? event : std::nullopt));
  Lines between = source_.lines(block->end - 1, block->end);
  if (event) append(between, {"", "```focus", first.focus, "```"});
  append(between, paragraph_lines(first.text().text()));
  append(between,
         {"", "## " + as_markdown(words.title ? second.title.text() : title_of(step)), ""});
  append(between, source_.lines(block->line, block->line + 1));
  RAFT_TRY_ASSIGN(std::vector<Change> changes, insert_lines(*played_, source_, {{at, between}}));
  append(changes, title_changes(step, first.title.text()));
  if (words.title) append(changes, decision_changes(step, second));
  if (words.text) append(changes, text_changes(step, second.text().text()));
  return change_steps(std::move(changes), pictured() + (pictured() >= step ? 1 : 0));
}

Result<std::pair<Piece, Piece>> Document::blocks_around_end(std::size_t step) const {
  RAFT_TRY(check_run());
  if (step + 1 >= steps()) return refused(tr("The last step ends with the run."));
  const auto moves = [this](const Piece& piece) {
    return piece.info == "goal" || (piece.plays() && span_of(*played_, piece));
  };
  const std::vector<Piece>&own = source_.steps()[step_before_close_ups(*played_, step)].pieces,
        &next = source_.steps()[step_after_close_ups(*played_, step)].pieces;
  const auto last = std::find_if(own.rbegin(), own.rend(), moves);
  const auto first = std::find_if(next.begin(), next.end(), moves);
  if (last == own.rend() || first == next.end() || last->info != "raft" || first->info != "raft")
    return refused(
        tr("This end cannot move, because a task or a step without commands is beside it."));
  return std::pair{*last, *first};
}

Status Document::move_end(std::size_t step, const sim::Position& to) {
  RAFT_TRY_ASSIGN(const auto blocks, blocks_around_end(step));
  const auto& [own, next] = blocks;
  const Span room{span_of(*played_, own).value_or(Span{}).from,
                  span_of(*played_, next).value_or(Span{}).to};
  if (to == played_->span_of(step).to) return ok();
  if (!room.surrounds(to)) return refused(tr("A step must end between its neighbours' ends."));
  // No line of a lesson has a line end inside.
  const std::string cut = "\n";
  RAFT_TRY_ASSIGN(const std::vector<Change> marked, insert_lines(*played_, source_, {{to, {cut}}}));
  const Lines lines = inner_lines(source_, {own, next}, marked.front());
  const auto middle = std::find(lines.begin(), lines.end(), cut);
  std::vector<Change> changes = {{own.line + 1, own.end - 1, {lines.begin(), middle}},
                                 {next.line + 1, next.end - 1, {middle + 1, lines.end()}}};
  const std::size_t first = step_before_close_ups(*played_, step),
                    last = step_after_close_ups(*played_, step);
  std::size_t picture = pictured();
  for (std::size_t one = first; one <= last; ++one) {
    const Span span{one == first ? played_->span_of(one).from : to,
                    one == last ? played_->span_of(one).to : to};
    RAFT_TRY_ASSIGN(const auto words, retell(one, drafted(one), span));
    append(changes, words);
    const bool goes = !words.empty() && words.front().line == source_.steps()[one].heading.line &&
                      words.front().lines.empty();
    if (goes && pictured() >= one) --picture;
  }
  return change_steps(std::move(changes), picture);
}

Result<std::vector<Change>> Document::joined_words(std::size_t step, const Span& both) {
  const Drafted first = drafted(step), second = drafted(step + 1);
  RAFT_TRY_ASSIGN(const Told told, tell(*played_, both, decision_of_step(*played_, step + 1)));
  std::string title = title_of(step);
  if (first.title) title = second.title ? told.title.text() : title_of(step + 1);
  std::vector<Change> changes = title_changes(step, title);
  // A drafted text tells how things stand at the end, which is no longer true of the first.
  if (first.text) append(changes, text_changes(step, ""));
  if (first.text && second.text) {
    append(changes, text_changes(step + 1, told.text().text()));
  } else if (second.text && second.title && title != title_of(step + 1)) {
    // The teacher's words tell the first half. The second keeps its reason, after what it explains.
    RAFT_TRY_ASSIGN(Told own, tell_step(*played_, step + 1, played_->span_of(step + 1)));
    const bool is_discreet = own.text().text() != text_of(step + 1);
    own.deeds = then(own.deeds, as_sentence(own.title));
    append(changes, text_changes(step + 1, own.text(is_discreet).text()));
  }
  return changes;
}

Status Document::join_with_next(std::size_t step) {
  RAFT_TRY(check_run());
  if (step + 1 >= steps()) return refused(tr("The last step ends with the run."));
  if (find_block(step, "goal") != nullptr && find_block(step + 1, "goal") != nullptr)
    return refused(tr("Both steps have a task, and a step can have only one."));
  if (is_text_slide(*played_, step) || is_text_slide(*played_, step + 1))
    return refused(tr("A slide of text has no picture, so it cannot join another step."));
  // A step has one picture, so a close-up that is still as drafted gives way.
  for (const std::size_t one : {step + 1, step}) {
    if (!close_look_of(*played_, one) || has_own_blocks(*played_, source_, one)) continue;
    if (const Drafted words = drafted(one); words.title && words.text) return remove(one);
  }
  const Piece& heading = source_.steps()[step + 1].heading;
  const bool gap = heading.end < source_.steps()[step + 1].end;
  std::vector<Change> changes = {{heading.line, heading.end + (gap ? 1 : 0)}};
  if (gap && !lesson::trimmed(source_.lines(heading.end, heading.end + 1).front()).empty())
    changes.front().end = heading.end;
  append(changes, headline_for_join(step));
  const std::size_t picture = pictured() - (pictured() > step ? 1 : 0);
  // If a question is about one of them, the two halves stay as they are.
  const auto blocks = blocks_around_end(step);
  if (!blocks || step_before_close_ups(*played_, step) != step ||
      step_after_close_ups(*played_, step) != step + 1 || find_block(step, "predict") != nullptr ||
      decides_question(source_, blocks->first) || decides_question(source_, blocks->second))
    return change_steps(std::move(changes), picture);
  const auto& [own, next] = *blocks;
  changes.push_back({own.end - 1, own.end - 1, source_.lines(next.line + 1, next.end - 1)});
  const bool last = next.end == source_.steps()[step + 1].end;
  const bool blank = !last && source_.lines(next.end, next.end + 1).front().empty();
  changes.push_back({next.line, next.end + (blank ? 1 : 0)});
  if (const Piece* focus = find_block(step, "focus");
      focus != nullptr && find_block(step + 1, "focus") != nullptr)
    changes.push_back(source_.removal(*focus));
  RAFT_TRY_ASSIGN(const auto words,
                  joined_words(step, {played_->span_of(step).from, played_->span_of(step + 1).to}));
  append(changes, words);
  return change_steps(std::move(changes), picture);
}

Status Document::trim(const Span& span) {
  RAFT_TRY(check_run());
  if (!is_before(span.from, span.to)) return refused(tr("A trim must end after its start."));
  RAFT_TRY_ASSIGN(std::vector<Change> changes, insert_lines(*played_, source_, trim_marks(span)));
  append(changes, without_comment(*played_, source_, lesson::kKeepsSlide, span));
  return change(std::move(changes));
}

Status Document::trim_lulls() {
  RAFT_TRY(check_run());
  std::vector<Insertion> marks;
  for (std::size_t step = 0; step < steps(); ++step) {
    RAFT_TRY_ASSIGN(const std::vector<Insertion> more,
                    lull_marks(*played_, played_->span_of(step)));
    append(marks, more);
  }
  if (marks.empty()) return refused(tr("No quiet part is left to trim."));
  RAFT_TRY_ASSIGN(std::vector<Change> changes, insert_lines(*played_, source_, std::move(marks)));
  return change(std::move(changes));
}

Status Document::untrim(const Span& span) {
  RAFT_TRY(check_run());
  std::vector<Change> changes;
  for (const std::string_view comment :
       {lesson::kTrimBegins, lesson::kTrimEnds, lesson::kKeepsSlide})
    append(changes, without_comment(*played_, source_, comment, span));
  return change(std::move(changes));
}

Status Document::move_trim(const Span& old, const Span& moved) {
  if (moved == old) return ok();
  return as_one_edit([&]() -> Status {
    RAFT_TRY(untrim(old));
    return trim(moved);
  });
}

Status Document::remove(std::size_t step) {
  if (steps() == 1) return refused(tr("A lesson needs one step at least."));
  const SourceStep& source = source_.steps()[step];
  const std::size_t picture = pictured() - (pictured() > step ? 1 : 0);
  if (step + 1 == steps()) {
    const std::uint64_t events =
        played() == nullptr ? kSameRun : played_->span_of(step).from.events;
    return change_steps({{source.heading.line, source.end}}, picture, events);
  }
  // The commands must still run, so they go to the next step.
  const Piece& next = source_.steps()[step + 1].heading;
  Lines lines;
  // The questions of a close-up are about the next step, so they stay.
  if (played() != nullptr && step_before_close_ups(*played_, step) != step) {
    for (const Piece* block : closing_questions(source)) {
      append(lines, source_.lines(block->line, block->end));
      lines.emplace_back();
    }
  }
  append(lines, source_.lines(next.line, next.end));
  for (const Piece& block : source.pieces) {
    const std::string condition(lesson::condition_of(block.text));
    const bool waits = block.info == "goal" && !lesson::after_did(condition);
    if (!block.plays() && !waits) continue;
    append(lines, {"", block.info == "raft hidden" ? "```raft hidden" : "```raft",
                   std::string(lesson::kTrimBegins)});
    append(lines, block.plays() ? source_.lines(block.line + 1, block.end - 1)
                                : Lines{"until " + condition});
    append(lines, {std::string(lesson::kTrimEnds), "```"});
  }
  // A next step without time of its own would look trimmed now.
  const bool stands =
      played() != nullptr && played_->span_of(step + 1).from == played_->span_of(step + 1).to;
  if (stands && lines.back() == "```") lines.emplace(lines.end() - 1, lesson::kKeepsSlide);
  return change_steps({{source.heading.line, next.end, std::move(lines)}}, picture);
}

Status Document::record_again(std::size_t step, const session::Recording& recording) {
  RAFT_TRY(check_run());
  const bool adds = step == steps();
  const sim::Position start = adds ? played_->parts.back().back() : played_->span_of(step).from;
  // From the very start, the draft brings its own header.
  const bool all = start == sim::Position{};
  if (!all && !is_same_run_until(*played_, recording, start))
    return refused(tr("This run does not continue the story. Use Draft again for it."));
  // A run that begins as the story's has its title, which the draft would keep.
  session::Recording untitled = recording;
  untitled.title.clear();
  RAFT_TRY_ASSIGN(const std::string text, draft(untitled, {.file = file_, .after = start}));
  const Source drafted(text);
  if (!all && drafted.steps().size() == 1) return ok();
  const std::size_t end = source_.steps().back().end;
  Change fresh{
      end, end,
      drafted.lines(drafted.steps()[all ? 0 : 1].heading.line, drafted.steps().back().end)};
  if (adds && !all) {
    fresh.lines.emplace(fresh.lines.begin());
  } else {
    fresh.line = source_.steps()[all ? 0 : step].heading.line;
  }
  // The options and reasons of an open question speak of the run that is replaced.
  std::vector<Change> changes = without_open_questions(source_, fresh.line);
  changes.push_back(std::move(fresh));
  changes.push_back(source_.core_of(drafted));
  if (!adds) {
    std::set<std::string> outdated = drafted_titles_of(played_->session.recording());
    for (const std::string& still_true : drafted_titles_of(recording)) outdated.erase(still_true);
    if (outdated.contains(title()))
      append(changes, source_.with_key("title", as_value(drafted.title())));
    if (outdated.contains(source_.front().goal))
      append(changes, source_.with_key("goal", as_value(drafted.front().goal)));
  }
  return change_steps(std::move(changes), pictured(), start.events);
}

}  // namespace story

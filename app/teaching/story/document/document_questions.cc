// The edits of a document's questions and tasks.
#include <algorithm>
#include <functional>
#include <iterator>
#include <map>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/outline/decision.h"
#include "app/teaching/story/document/close_up_steps.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/document/styled_markdown.h"
#include "app/teaching/story/questions/task_goal.h"

namespace story {
namespace {

using words::tr;

bool lacks_words(const Proposal& proposal) {
  const auto blank = [](const Option& one) { return lesson::trimmed(one.text).empty(); };
  return lesson::trimmed(proposal.question).empty() ||
         std::any_of(proposal.options.begin(), proposal.options.end(), blank);
}

std::string task_sentence(const std::string& goal) { return tr("Your turn: {1}.", goal); }

// Stories of earlier versions have these two sentences.
std::string quoting_task_sentence(const std::string& command) {
  return tr("Your turn: give the command “{1}”.", command);
}

std::string console_words() { return tr("Press **/** to type a command."); }

// The lines that make_task() puts between the halves of a block, and the number with
// console_words().
constexpr std::size_t kLinesOfTaskWords = 3, kLinesOfOlderTaskWords = 7;

Decision decision_after(const Played& played, std::size_t step) {
  return decision_of(played, step, played.lesson.steps[step].parts.size());
}

// A bar would end the option's condition.
std::string with_escaped_bars(std::string_view holds) {
  std::string escaped;
  for (const char c : holds) escaped += c == '|' ? std::string("\\|") : std::string(1, c);
  return escaped;
}

// Returns the Markdown of an option's text, comment and condition, as far as it has them.
std::vector<std::string> written_parts(const Lines& lines) {
  std::string whole;
  for (const std::string& line : lines) whole += std::string(lesson::trimmed(line)) + " ";
  std::vector<std::string> parts(1);
  for (std::size_t i = std::string_view("- [ ]").size(); i < whole.size(); ++i) {
    if (whole[i] == '|' && whole[i - 1] != '\\') {
      parts.emplace_back();
    } else {
      parts.back() += whole[i];
    }
  }
  for (std::string& part : parts) part = std::string(lesson::trimmed(part));
  return parts;
}

// `styled` has the Markdown of the texts that the question had before.
std::string restyled_line(const Option& option, const std::map<std::string, std::string>& styled) {
  const auto markdown = [&](const std::string& text) {
    const auto found = styled.find(text);
    return found == styled.end() ? as_markdown(text) : found->second;
  };
  std::string line = (option.right ? "- [x] " : "- [ ] ") + markdown(option.text);
  if (!lesson::trimmed(option.comment).empty()) line += " | " + markdown(option.comment);
  return option.holds.empty() ? line : line + " | holds: " + with_escaped_bars(option.holds);
}

}  // namespace

Result<std::vector<Proposal>> Document::proposals_after(std::size_t step) {
  RAFT_TRY(check_run());
  const sim::Position end = played_->span_of(step).to;
  const Decision decision = decision_after(*played_, step);
  const Span span = decision.step == step + 1 ? decision.span : Span{end, end};
  RAFT_TRY_ASSIGN(const std::vector<Question> offered, questions_of(*played_, span));
  std::vector<Proposal> found;
  for (const Question& question : offered) {
    Proposal proposal = proposal_of(question);
    // A teacher may have changed the words, but not the conditions.
    const std::string& holds = proposal.options.front().holds;
    const std::string sign = (holds.empty() ? question_line(proposal) : "holds: " + holds) + "\n";
    const std::vector<Piece>& pieces = source_.steps()[step].pieces;
    const bool asked = std::any_of(pieces.begin(), pieces.end(), [&](const Piece& piece) {
      return piece.info == "predict" && piece.text.find(sign) != std::string::npos;
    });
    if (!asked) found.push_back(std::move(proposal));
  }
  return found;
}

Status Document::ask(std::size_t step, const Proposal& proposal) {
  if (lacks_words(proposal))
    return refused(tr("The question and each of its options need a text."));
  // A prediction follows the step's close-ups, so that no slide comes between it and its answer.
  const bool predicts = proposal.decided_by.empty() && played() != nullptr;
  std::size_t host = step;
  while (predicts && host + 2 < steps() && close_look_of(*played_, host + 1)) ++host;
  // A question about the present goes first, because its block would decide the open ones.
  const SourceStep& source = source_.steps()[host];
  std::size_t line = source.end;
  while (line > source.heading.end &&
         lesson::trimmed(source_.lines(line - 1, line).front()).empty())
    --line;
  for (auto piece = source.pieces.rbegin();
       !proposal.decided_by.empty() && piece != source.pieces.rend() && !piece->plays(); ++piece) {
    if (piece->asks()) line = source_.removal(*piece).line;
  }
  Proposal written = proposal;
  for (Option& option : written.options) option.holds = with_escaped_bars(option.holds);
  Lines lines = question_lines(written);
  // If hardly any time passes, the screen may show the answer. The check accepts that only so.
  if (predicts && !written.options[0].holds.empty()) {
    const Span span = decision_after(*played_, host).span;
    if (span.to.at - span.from.at < sim::ticks(1))
      lines.insert(lines.begin(), {"", "```cover", "nothing", "```"});
  }
  std::vector<Change> changes = {{line, line, std::move(lines)}};
  // The last sentence of a drafted text may give the answer away.
  if (played() != nullptr) {
    RAFT_TRY_ASSIGN(const Told told,
                    tell(*played_, played_->span_of(step), decision_of_step(*played_, step)));
    // A task or a caption may stand beside the drafted paragraph.
    const std::string paragraph = "\n" + told.text().text() + "\n";
    std::string text = "\n" + text_of(step) + "\n";
    if (const std::size_t place = text.find(paragraph); place != std::string::npos) {
      text.replace(place + 1, paragraph.size() - 2, told.text(true).text());
      for (Change& one : text_changes(step, text)) changes.push_back(std::move(one));
    }
  }
  return change(std::move(changes));
}

Proposal Document::question(std::size_t step, std::size_t question) const {
  const lesson::Predict& asked =
      *lesson::parts_of<lesson::Predict>(played_->lesson.steps[step])[question];
  Proposal words{.question = lesson::plain(asked.question)};
  for (const lesson::Choice& choice : asked.choices) {
    words.options.push_back({lesson::plain(choice.text), lesson::plain(choice.comment),
                             choice.marked, choice.holds ? scenario::print(*choice.holds) : ""});
  }
  return words;
}

Status Document::reword(std::size_t step, std::size_t question, const Proposal& reworded) {
  RAFT_TRY(check_run());
  if (lacks_words(reworded))
    return refused(tr("The question and each of its options need a text."));
  const lesson::Predict& asked =
      *lesson::parts_of<lesson::Predict>(played_->lesson.steps[step])[question];
  const Proposal old = this->question(step, question);
  const std::vector<Piece>& pieces = source_.steps()[step].pieces;
  const auto block = std::find_if(pieces.begin(), pieces.end(),
                                  [&](const Piece& piece) { return piece.line == asked.line; });
  if (block == pieces.end()) return Error{Code::kNotFound, tr("The step has no such question.")};
  const auto same_meaning = [](const Option& one, const Option& other) {
    return one.holds == other.holds && one.right == other.right;
  };
  // Stored answers belong to the conditions, so other conditions need no old numbers.
  const bool renumbered =
      !asked.stored.empty() &&
      !std::equal(old.options.begin(), old.options.end(), reworded.options.begin(),
                  reworded.options.end(), same_meaning);
  const std::size_t first = asked.choices.front().line;
  Lines lines = source_.lines(asked.line + 1, first);
  const auto is_numbers = [](const std::string& line) {
    return lesson::trimmed(line).starts_with("stored:");
  };
  if (reworded.question != old.question) {
    std::erase_if(lines, std::not_fn(is_numbers));
    lines.insert(lines.begin(), question_line(reworded));
  }
  if (renumbered) std::erase_if(lines, is_numbers);
  std::vector<Lines> written;
  std::map<std::string, std::string> styled;
  for (std::size_t i = 0; i < asked.choices.size(); ++i) {
    const bool last = i + 1 == asked.choices.size();
    written.push_back(
        source_.lines(asked.choices[i].line, last ? block->end - 1 : asked.choices[i + 1].line));
    const std::vector<std::string> parts = written_parts(written.back());
    styled[old.options[i].text] = parts[0];
    if (!old.options[i].comment.empty() && parts.size() > 1)
      styled[old.options[i].comment] = parts[1];
  }
  for (std::size_t i = 0; i < reworded.options.size(); ++i) {
    const Option& option = reworded.options[i];
    const bool stays = i < old.options.size() && same_meaning(option, old.options[i]) &&
                       option.text == old.options[i].text &&
                       option.comment == old.options[i].comment;
    const Lines more = stays ? written[i] : Lines{restyled_line(option, styled)};
    lines.insert(lines.end(), more.begin(), more.end());
  }
  std::vector<Change> changes = {{asked.line + 1, block->end - 1, std::move(lines)}};
  if (!reworded.decided_by.empty()) {
    changes.push_back({block->line, block->line, {"```cover", "nothing", "```", ""}});
    changes.push_back({block->end, block->end, {"", "```raft", reworded.decided_by, "```"}});
  }
  return change(std::move(changes));
}

Status Document::remove_question(std::size_t step, std::size_t question) {
  std::vector<const Piece*> pieces;
  const Piece* removed = nullptr;
  for (const SourceStep& one : source_.steps()) {
    for (const Piece& piece : one.pieces) {
      pieces.push_back(&piece);
      if (&one == &source_.steps()[step] && piece.info == "predict" && question-- == 0)
        removed = &piece;
    }
  }
  if (removed == nullptr) return Error{Code::kNotFound, tr("The step has no such question.")};
  const auto is_question = [](const Piece* piece) { return piece->info == "predict"; };
  const auto place = std::find(pieces.begin(), pieces.end(), removed);
  auto next = place + 1;
  std::vector<Change> changes = {source_.removal(*removed)};
  // The notes of its two slides go with it.
  for (; next != pieces.end() && (*next)->info.starts_with("raft notes "); ++next)
    changes.push_back(source_.removal(**next));
  // An earlier cover passes on to the next question, if there is one.
  const bool is_last = std::none_of(next, pieces.end(), is_question);
  for (auto before = std::make_reverse_iterator(place);
       before != pieces.rend() && !is_question(*before) && (is_last || !(*before)->plays());
       ++before) {
    if ((*before)->info == "cover") changes.push_back(source_.removal(**before));
  }
  const Piece* after = next == pieces.end() ? removed : *next;
  const bool only_decides =
      after->text.starts_with("expect not committed") || after->text.starts_with(kDecidedHere);
  if (after->info == "raft" && only_decides && after->end == after->line + 3)
    changes.push_back(source_.removal(*after));
  return change(std::move(changes));
}

std::vector<AnsweredQuestion> Document::answered() const {
  std::vector<AnsweredQuestion> found;
  if (played() == nullptr) return found;
  const auto questions = lesson::parts_of<lesson::Predict>(played_->lesson.steps);
  for (const Scene& scene : outline_of(*played_).scenes) {
    if (scene.kind != SceneKind::kAnswer) continue;
    const std::vector<lesson::Part>& parts = played_->lesson.steps[scene.step].parts;
    std::size_t part = 0;
    while (std::get_if<lesson::Predict>(&parts[part]) != questions[scene.question]) ++part;
    const Span way = decision_of(*played_, scene.step, part).span;
    const auto hides = [&way](const Span& trim) {
      return way.from != way.to && !is_before(way.from, trim.from) && trim.has(way.to);
    };
    const auto contradicts = [&](const Problem& one) {
      return one.step == scene.step && !one.warning;
    };
    if (std::none_of(played_->trimmed.begin(), played_->trimmed.end(), hides) &&
        std::none_of(problems_.begin(), problems_.end(), contradicts))
      found.push_back({scene.title, way.to});
  }
  return found;
}

Result<std::string> Document::edit_keeping_answers(const std::function<Status(Document&)>& edit) {
  std::vector<AnsweredQuestion> lost = answered();
  bool keeps = true;
  const auto keeps_answers = [&] {
    for (const AnsweredQuestion& kept : answered()) {
      const auto same = std::find_if(lost.begin(), lost.end(), [&](const AnsweredQuestion& old) {
        return old.question == kept.question;
      });
      if (same != lost.end()) lost.erase(same);
    }
    return keeps = lost.empty();
  };
  RAFT_TRY(as_one_edit([&] { return edit(*this); }, keeps_answers));
  return keeps ? "" : lost.front().question;
}

Status Document::make_task(std::size_t step, const Task& task) {
  const std::vector<Piece>& pieces = source_.steps()[step].pieces;
  const auto block = std::find_if(pieces.begin(), pieces.end(), [&](const Piece& piece) {
    return piece.info == "raft" && piece.line < task.line && task.line < piece.end;
  });
  if (block == pieces.end()) return Error{Code::kNotFound, tr("The step has no such command.")};
  const std::string opening = source_.lines(block->line, block->line + 1).front();
  const std::string closing = source_.lines(block->end - 1, block->end).front();
  const bool first = task.takes_block;
  Lines begin = first ? Lines{} : Lines{closing, ""};
  begin.insert(begin.end(), {as_markdown(task_sentence(task.goal)), "", opening + " do"});
  return change(
      {{first ? block->line : task.line, first ? block->line + 1 : task.line, std::move(begin)},
       {block->end, block->end, {"", "```goal", "did " + task.command, "buttons: shown", "```"}}});
}

Status Document::remove_task(std::size_t step) {
  const Piece *goal = find_block(step, "goal"), *commands = find_block(step, "raft do");
  if (goal == nullptr || commands == nullptr)
    return refused(tr("The task has no commands that the lesson could play instead."));
  std::string opening = source_.lines(commands->line, commands->line + 1).front();
  opening.erase(opening.rfind("raft") + std::string_view("raft").size());
  Lines sentences;
  std::size_t number = commands->line;
  for (const std::string_view line : lesson::lines_of(commands->text)) {
    ++number;
    const Result<sim::Command> command = scenario::parse_command(line);
    if (!command) continue;
    sentences.push_back(as_markdown(quoting_task_sentence(scenario::print(*command))));
    if (played() != nullptr)
      sentences.push_back(as_markdown(task_sentence(task_goal(*played_, commands->line, number))));
  }
  const auto sets_task = [&](const Piece& piece) {
    return piece.info == "hint" || lesson::trimmed(piece.text) == console_words() ||
           std::count(sentences.begin(), sentences.end(), as_markdown(piece.text)) > 0;
  };
  // make_task() may have divided a block. Its halves become one again.
  const std::vector<Piece>& pieces = source_.steps()[step].pieces;
  const Piece* before = commands;
  while (before != pieces.data() && (before == commands || sets_task(*before))) --before;
  const bool joins = before->info == "raft" && before + 1 != commands &&
                     (commands->line == before->end + kLinesOfTaskWords ||
                      commands->line == before->end + kLinesOfOlderTaskWords);
  std::vector<Change> changes = {source_.removal(*goal)};
  changes.push_back(joins ? Change{before->end - 1, commands->line + 1}
                          : Change{commands->line, commands->line + 1, {opening}});
  for (const Piece& piece : pieces) {
    const bool removed = joins && &piece > before && &piece < commands;
    if (!removed && sets_task(piece)) changes.push_back(source_.removal(piece));
  }
  return change(std::move(changes));
}

}  // namespace story

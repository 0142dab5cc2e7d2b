#include "app/teaching/lesson/blocks.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/link.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/shortened.h"
#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/task.h"

namespace lesson {
namespace {

constexpr std::array<std::string_view, 15> kPanels = {
    "ring",   "sequence", "logs", "inspector", "disk",   "store", "clients", "checks",
    "events", "console",  "tape", "faults",    "lesson", "node",  "moments"};

// Parses a predicate. `column` is the number of characters before it in its line.
std::optional<scenario::Predicate> read_predicate(std::string_view text, std::size_t line,
                                                  std::size_t column,
                                                  std::vector<Complaint>& complaints) {
  constexpr std::string_view kWord = "expect ";
  scenario::ParsedLine parsed = scenario::parse_line(std::string(kWord) + std::string(text));
  if (parsed.error) {
    const std::size_t at = parsed.error->column + column;
    complaints.emplace_back(line, std::to_string(at > kWord.size() ? at - kWord.size() : 1) + ": " +
                                      parsed.error->message.english());
    return std::nullopt;
  }
  if (parsed.statement) {
    if (auto* expect = std::get_if<scenario::Expect>(&parsed.statement->what)) {
      return std::move(expect->predicate);
    }
  }
  complaints.emplace_back(line, std::to_string(column + 1) +
                                    ": expected a predicate, such as leader n1 or commit n3 >= 2");
  return std::nullopt;
}

// --- `predict` blocks

struct Piece {
  std::string text;
  std::size_t begin = 0;  // byte offset in the line
};

// Splits the line at each '|' that is not escaped with a backslash.
std::vector<Piece> split_at_bars(std::string_view line) {
  std::vector<Piece> out(1);
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line[i] == '\\' && i + 1 < line.size() && line[i + 1] == '|') {
      out.back().text += '|';
      ++i;
    } else if (line[i] == '|') {
      out.push_back({"", i + 1});
    } else {
      out.back().text += line[i];
    }
  }
  return out;
}

class PredictReader {
 public:
  PredictReader(const Block& block, const std::string& file, std::vector<Complaint>& complaints)
      : file_(file), complaints_(complaints) {
    out_.line = block.line;
    out_.source = characters::with_plain_blanks(block.code);
    std::replace(out_.source.begin(), out_.source.end(), '\t', ' ');
  }

  Predict read() && {
    std::size_t number = out_.line;
    for (const std::string_view line : lines_of(out_.source)) take(++number, line);
    finish_choice();
    if (question_.empty()) complain(out_.line, "a predict begins with its question: Q: …");
    out_.question = styled(question_, question_line_);
    if (out_.choices.size() < 2) {
      complain(out_.line,
               "a predict has two options or more, each a line such as - [ ] One | why not");
    }
    const bool right = std::any_of(out_.choices.begin(), out_.choices.end(),
                                   [](const Choice& choice) { return choice.right; });
    if (!out_.choices.empty() && !right) {
      complain(out_.line, "no option of this predict is right: mark it with [x]");
    }
    std::vector<std::uint64_t> places(out_.choices.size());
    std::iota(places.begin(), places.end(), 1);
    if (!out_.stored.empty() &&
        !std::is_permutation(places.begin(), places.end(), out_.stored.begin(), out_.stored.end()))
      complain(stored_line_, "stored: needs each option's number once, as in stored: 2 3 1");
    return std::move(out_);
  }

 private:
  void complain(std::size_t line, std::string what) {
    complaints_.emplace_back(line, std::move(what));
  }

  // Returns false unless the line is `stored:` and numbers.
  bool take_stored(std::size_t line, std::string_view text) {
    if (take_word(text) != "stored:" || text.empty()) return false;
    std::vector<std::uint64_t> numbers;
    while (!text.empty()) {
      const auto number = scenario::to_number(take_word(text));
      if (!number) return false;
      numbers.push_back(*number);
    }
    out_.stored = std::move(numbers);
    stored_line_ = line;
    return true;
  }

  Text styled(std::string_view text, std::size_t line) {
    auto parsed = parse_inline(trimmed(text), file_, line);
    if (parsed) return *std::move(parsed);
    complain(line, "lists and quotes do not belong here");
    return {};
  }

  void take(std::size_t number, std::string_view line) {
    const std::string_view text = trimmed(line);
    if (text.empty()) return;
    const bool item = text.starts_with("- ") || text == "-";
    if (!item && characters::as_meant(text).starts_with("- ["))
      return complain(number,
                      characters::first_meant_otherwise(line) + ", and an option begins with -");
    if (!in_choice_ && !item) {
      if (take_stored(number, text)) return;
      std::string_view question = text;
      const bool begins = text.front() == 'Q' && characters::take_label(question, "q");
      if (question_.empty() != begins) {
        return complain(number, begins ? "a predict asks one question"
                                       : "expected the question, Q: …, before this");
      }
      if (begins) question_line_ = number;
      join(question_, begins ? trimmed(question) : text);
      if (question_.empty()) complain(number, "the question is empty");
      return;
    }
    // A long option continues in the next line.
    if (!item) return join(choice_, line.substr(0, line.find_last_not_of(" \t\r") + 1));
    finish_choice();
    const bool right = text.starts_with("- [x]") || text.starts_with("- [X]");
    if (!right && !text.starts_with("- [ ]"))
      return complain(number, "expected an option: - [ ] or, if it is right, - [x]");
    in_choice_ = true;
    current_ = Choice{};
    current_.marked = current_.right = right;
    current_.line = number;
    // Keep the indentation and "- [ ]", so that columns in errors count from the line's start.
    const auto indent = static_cast<std::size_t>(text.data() - line.data());
    choice_ = line.substr(0, indent + text.size());
    prefix_ = indent + 5;
  }

  static void join(std::string& to, std::string_view more) {
    if (!to.empty() && !more.empty()) to += '\n';
    to += more;
  }

  void finish_choice() {
    if (!std::exchange(in_choice_, false)) return;
    std::vector<Piece> pieces = split_at_bars(choice_);
    pieces.front().text.erase(0, prefix_);
    current_.text = styled(pieces.front().text, current_.line);
    if (current_.text.empty()) complain(current_.line, "an option says nothing");
    bool holds_given = false;
    bool comment_given = false;
    for (std::size_t i = 1; i < pieces.size(); ++i) {
      const std::string_view text = trimmed(pieces[i].text);
      std::string_view condition = text;
      if (take_holds_label(condition)) {
        if (std::exchange(holds_given, true)) complain(current_.line, "holds: was given before");
        take_holds(pieces[i], static_cast<std::size_t>(condition.data() - pieces[i].text.data()));
      } else if (holds_given || std::exchange(comment_given, true)) {
        complain(current_.line,
                 "expected TEXT | COMMENT | holds: PREDICATE; a bar in a text is written \\|");
      } else {
        current_.comment = styled(text, current_.line);
      }
    }
    out_.choices.push_back(std::move(current_));
  }

  // Removes the label "holds:" from the start of `text`, and returns whether it was there. With a
  // capital letter the word may be prose, so it is a label only if a valid predicate follows.
  static bool take_holds_label(std::string_view& text) {
    const bool exact = text.starts_with("holds");
    std::string_view behind = text;
    if (!characters::take_label(behind, "holds")) return false;
    if (!exact && !scenario::parse_predicate(trimmed(behind))) return false;
    text = behind;
    return true;
  }

  // Reads the predicate that starts at `begin` in the piece.
  void take_holds(const Piece& piece, std::size_t begin) {
    std::string text = piece.text;
    std::replace(text.begin(), text.end(), '\n', ' ');
    const std::size_t first = std::min(text.find_first_not_of(" \t", begin), text.size());
    // An option may have several lines. Errors name the line in which the predicate starts.
    const std::string_view before = std::string_view(choice_).substr(0, piece.begin + first);
    const std::size_t line = current_.line + line_of(before, before.size()) - 1;
    const std::size_t column = column_of(before.substr(before.rfind('\n') + 1), before.size()) - 1;
    current_.place = {file_, line, column + 1};
    current_.holds =
        read_predicate(std::string_view(text).substr(first), line, column, complaints_);
  }

  const std::string& file_;
  std::vector<Complaint>& complaints_;
  Predict out_;
  std::string question_;
  std::size_t question_line_ = 1, stored_line_ = 1;
  bool in_choice_ = false;
  Choice current_;
  std::string choice_;      // the lines of the current option
  std::size_t prefix_ = 0;  // bytes in `choice_` up to the end of "- [ ]"
};

// --- `focus` blocks

Result<FocusItem> read_focus_item(std::string_view text) {
  std::string_view rest = text;
  const std::string_view word = take_word(rest);
  FocusItem item;
  const auto node_of = [](std::string_view name) {
    return scenario::to_node(name).value_or(sim::NodeId{});
  };
  std::string wrong;
  if (word == "node") {
    item.node = node_of(rest);
    if (item.node.value != 0) return item;
    wrong = "node expects a node, such as n3";
  } else if (word == "link") {
    item.kind = FocusKind::kLink;
    if (const std::size_t arrow = rest.find("->"); arrow != std::string_view::npos) {
      item.node = node_of(rest.substr(0, arrow));
      item.to = node_of(rest.substr(arrow + 2));
    }
    if (item.node.value != 0 && item.to.value != 0 && item.node != item.to) return item;
    wrong = "link expects two nodes, such as n3->n1";
  } else if (word == "log") {
    item.kind = FocusKind::kLog;
    item.index = scenario::to_number(rest).value_or(0);
    if (item.index != 0) return item;
    wrong = "log expects an index, such as 4";
  } else if (word == "panel") {
    item.kind = FocusKind::kPanel;
    item.panel = std::string(rest);
    if (std::find(kPanels.begin(), kPanels.end(), rest) != kPanels.end()) return item;
    wrong = "there is no panel '" + characters::shortened(rest, 40) + "'; there is";
    for (const std::string_view panel : kPanels) wrong += " " + std::string(panel);
  } else if (word == "show") {
    constexpr std::array<std::string_view, 23> kValues = {
        "commit",   "match",    "vote",    "timer",   "held",   "count", "only",      "terms",
        "election", "message",  "members", "timeout", "term",   "nodes", "ring",      "rows",
        "text",     "decision", "reason",  "known",   "answer", "fast",  "majorities"};
    item.kind = FocusKind::kShow;
    item.panel = std::string(rest);
    if (std::find(kValues.begin(), kValues.end(), rest) != kValues.end()) return item;
    const std::string_view value = take_word(rest);
    if (value == "premise" || value == "decision") {
      item.panel = value;
      item.index = rest.empty() ? 1 : scenario::to_number(rest).value_or(0);
      if (item.index != 0) return item;
    }
    if (value == "message" && rest.starts_with('m')) {
      item.panel = value;
      item.message = scenario::to_number(rest.substr(1)).value_or(0);
      if (item.message != 0) return item;
    }
    if (value == "key" && !rest.empty()) {
      item.panel = "key " + std::string(rest);
      return item;
    }
    wrong =
        "show expects commit, match, vote, timer, timeout, held, count, election, members, nodes, "
        "message, decision EVENT, reason, ring, rows, text, key NAME, premise COUNT, term, known, "
        "answer, fast, majorities, only or terms";
  } else {
    wrong = "expected node nX, link nX->nY, log INDEX, panel NAME or show VALUE, found '" +
            characters::shortened(text, 40) + "'";
  }
  return Error{Code::kInvalidArgument, wrong};
}

// --- `cover` blocks

// The word for each Coverable in a `cover` block, in the order of the enum.
constexpr std::array<std::string_view, kCoverables> kCoverWords = {
    "term",    "vote",    "log",      "commit",   "store", "match",
    "clients", "message", "forecast", "majority", "checks"};

// Reads one item of `line`, such as "vote n2 n3". An error begins with its column.
Status read_cover_item(std::string_view line, std::string_view item, std::vector<CoverItem>& out) {
  const auto wrong = [line](std::string_view at, const std::string& what) {
    const std::size_t column = column_of(line, static_cast<std::size_t>(at.data() - line.data()));
    return Error{Code::kInvalidArgument, std::to_string(column) + ": " + what};
  };
  const std::string_view word = take_word(item);
  const auto found = std::find(kCoverWords.begin(), kCoverWords.end(), word);
  if (found == kCoverWords.end()) {
    std::string what = "expected what to cover:";
    for (const std::string_view one : kCoverWords) what += " " + std::string(one);
    return wrong(word, what + " or nothing; found '" + characters::shortened(word, 40) + "'");
  }
  const auto what = static_cast<Coverable>(found - kCoverWords.begin());
  if (item.empty()) {
    out.push_back({what, {}});
  } else if (what > Coverable::kMatch) {
    return wrong(item, std::string(word) + " applies to the whole run: write nothing after it");
  }
  while (!item.empty()) {
    const std::string_view name = take_word(item);
    const auto node = scenario::to_node(name);
    if (!node) {
      return wrong(name, "expected a node, such as " + std::string(word) + " n2, found '" +
                             characters::shortened(name, 40) + "'");
    }
    out.push_back({what, *node});
  }
  return ok();
}

// --- `goal` blocks

// Returns false unless the line begins with `buttons:` or `try:`.
bool take_buttons(std::string_view text, std::size_t line, Goal& goal,
                  std::vector<Complaint>& complaints) {
  if (characters::take_label(text, "buttons")) {
    if (trimmed(text) != "shown") complaints.emplace_back(line, "expected buttons: shown");
    goal.buttons = std::max(goal.buttons, Buttons::kShown);
    return true;
  }
  if (!characters::take_label(text, "try")) return false;
  goal.buttons = Buttons::kChoice;
  if (Result<sim::Command> command = scenario::parse_command(trimmed(text))) {
    goal.others.push_back(*std::move(command));
  } else {
    complaints.emplace_back(line, "expected a command after try:, such as try: campaign n3");
  }
  if (goal.others.size() == kMostButtons)
    complaints.emplace_back(line, "a task has at most three buttons, so two lines try:");
  return true;
}

}  // namespace

bool is_special(std::string_view word) {
  return word == "raft" || word == "goal" || word == "hint" || word == "predict" ||
         word == "focus" || word == "slider" || word == "cover";
}

std::string_view likely_meant(std::string_view info) {
  constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyz";
  const std::string small = characters::in_small_letters(info);
  const std::size_t begin = std::min(small.find_first_of(kLetters), small.size());
  const std::size_t end = std::min(small.find_first_not_of(kLetters, begin), small.size());
  const std::string_view word = info.substr(begin, end - begin);
  return word != info && is_special(small.substr(begin, end - begin)) ? word : std::string_view();
}

Goal read_goal(const Block& block, const std::string& file, std::vector<Complaint>& complaints) {
  Goal goal{block.line, "", {}, {}};
  bool found = false;
  std::size_t number = block.line;
  for (const std::string_view line : lines_of(block.code)) {
    ++number;
    std::string_view text = trimmed(line);
    const bool is_sentence = characters::take_label(text, "say");
    goal.source.append(is_sentence ? "say:" : line).append("\n");
    if (is_sentence) {
      if (Result<Text> sentence = parse_inline(trimmed(text), file, number))
        goal.sentence = *std::move(sentence);
      if (goal.sentence.empty())
        complaints.emplace_back(number, "say: needs the goal as a sentence");
      continue;
    }
    if (text.empty() || text.front() == '#' || take_buttons(text, number, goal, complaints))
      continue;
    if (std::exchange(found, true)) {
      complaints.emplace_back(number, "a goal is one predicate in one line; use and, or");
      break;
    }
    const std::size_t column =
        column_of(line, static_cast<std::size_t>(text.data() - line.data())) - 1;
    goal.place = {file, number, column + 1};
    if (const std::optional<std::string_view> deed = after_did(text)) {
      if (!scenario::parse_command(*deed))
        complaints.emplace_back(number, "expected a command after did, such as did put x 5");
      goal.predicate = *scenario::parse_predicate("leader any and no leader");
    } else if (auto predicate = read_predicate(text, number, column, complaints)) {
      goal.predicate = *std::move(predicate);
    }
  }
  if (!found) {
    complaints.emplace_back(block.line, "expected a predicate in the goal, such as leader n1");
  }
  return goal;
}

Predict read_predict(const Block& block, const std::string& file,
                     std::vector<Complaint>& complaints) {
  return PredictReader(block, file, complaints).read();
}

Focus read_focus(const Block& block, std::vector<Complaint>& complaints) {
  Focus focus{block.line, characters::with_plain_blanks(block.code), {}};
  std::size_t number = block.line;
  for (const std::string_view line : lines_of(focus.source)) {
    ++number;
    for (const std::string_view text : split_at_commas(line)) {
      if (text.empty()) continue;
      if (auto item = read_focus_item(text)) {
        focus.items.push_back(*std::move(item));
      } else {
        complaints.emplace_back(number, item.error().message);
      }
    }
  }
  if (focus.source.find_first_not_of(" \t\n,") == std::string::npos) {
    complaints.emplace_back(
        block.line, "a focus says what to look at: node n3, link n3->n1, log 4, panel node");
  }
  return focus;
}

std::string print(const CoverItem& item) {
  std::string out(kCoverWords[static_cast<std::size_t>(item.what)]);
  if (item.node.value != 0) out += " n" + std::to_string(item.node.value);
  return out;
}

Cover read_cover(const Block& block, std::vector<Complaint>& complaints) {
  Cover cover{block.line, characters::with_plain_blanks(block.code), {}};
  const std::size_t complaints_before = complaints.size();
  bool nothing = false;
  std::size_t number = block.line;
  for (const std::string_view line : lines_of(cover.source)) {
    ++number;
    for (const std::string_view item : split_at_commas(line)) {
      nothing = nothing || item == "nothing";
      if (item.empty() || item == "nothing") continue;
      if (const Status read = read_cover_item(line, item, cover.items); !read)
        complaints.emplace_back(number, read.error().message);
    }
  }
  if (!nothing && cover.items.empty() && complaints.size() == complaints_before) {
    complaints.emplace_back(block.line,
                            "a cover says what the next question asks for: vote n2, commit n1, "
                            "checks; or nothing, if the answer is to be read off the screen");
  }
  if (nothing && !cover.items.empty())
    complaints.emplace_back(block.line, "nothing stands alone in a cover");
  return cover;
}

Hint read_hint(const Block& block, const std::string& file, std::vector<Complaint>& complaints) {
  Hint hint{block.line, {}};
  if (auto blocks = parse_markdown(block.code, file, block.line + 1)) {
    hint.blocks = *std::move(blocks);
  } else {
    complaints.emplace_back(block.line, "lists and quotes lie too deep in this hint");
  }
  if (hint.blocks.empty()) complaints.emplace_back(block.line, "the hint says nothing");
  return hint;
}

Opening read_opening(const Block& block, const std::string& file,
                     std::vector<Complaint>& complaints) {
  const std::size_t gap = block.code.find("\n\n");
  if (gap == std::string::npos) {
    complaints.emplace_back(block.line, "an opening has a paragraph, an empty line, and commands");
    return {};
  }
  Block paragraph = block;
  paragraph.code.resize(gap + 1);
  Opening opening{read_hint(paragraph, file, complaints).blocks, {}, {}};
  const std::string source = block.code.substr(gap + 2);
  const std::size_t lines_before = block.line + lines_of(paragraph.code).size() + 1;
  auto script = scenario::parse_script(std::string(lines_before, '\n') + source, file);
  if (!script) {
    complaints.emplace_back(block.line, "in this opening: " + script.error().message);
    return opening;
  }
  opening.config = script->config;
  opening.commands = {Doing::kByHand, lines_before, source, std::move(script->statements)};
  return opening;
}

WayIn read_way_in(const Block& block, const std::string& file, std::vector<Complaint>& complaints) {
  WayIn way{block.line, {}, 0, {}};
  const std::string source = characters::with_plain_blanks(block.code);
  std::string sentence;
  std::size_t number = block.line;
  for (const std::string_view line : lines_of(source)) {
    ++number;
    std::string_view text = trimmed(line);
    if (characters::take_label(text, "stop")) {
      way.stop = trimmed(text);
    } else if (characters::take_label(text, "hit")) {
      way.hit = scenario::to_number(trimmed(text)).value_or(0);
      if (way.hit == 0) complaints.emplace_back(number, "hit: needs a number from 1 on");
    } else {
      sentence.append(text).append("\n");
    }
  }
  if (auto text = parse_inline(trimmed(sentence), file, block.line)) way.text = *std::move(text);
  if (way.stop.empty() || way.text.empty()) {
    complaints.emplace_back(block.line,
                            "`raft step` needs a line such as stop: commit, and a sentence that "
                            "says what to look at");
  }
  if (const Status fits = session::check_sentence(plain(way.text)); !fits)
    complaints.emplace_back(block.line, fits.error().message);
  return way;
}

}  // namespace lesson

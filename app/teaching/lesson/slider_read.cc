#include <algorithm>
#include <utility>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/shortened.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/slider.h"
#include "app/teaching/lesson/slider_trial.h"

namespace lesson {

using words::Phrase;  // complaints about a lesson's file stay in English

namespace {

using scenario::Cursor;

// Each measure gets a plot, and only two plots fit side by side.
constexpr std::size_t kMostMeasures = 2;
constexpr std::size_t kLongestLine = 1000;
constexpr std::string_view kExample =
    "a slider begins with its sentence, such as With {nodes} nodes {lost} of {runs} runs end "
    "without a leader. Then come an empty line, value nodes 3..9, count lost no leader, and what "
    "each run does, such as nodes {nodes} and tick 40";

class SliderReader {
 public:
  SliderReader(const Block& block, const std::string& file, std::vector<Complaint>& complaints)
      : source_(characters::with_plain_blanks(block.code)),
        complaints_(complaints),
        before_(complaints.size()) {
    out_.file = file;
    out_.line = block.line;
  }

  Slider read() && {
    const std::string sentence = take_sentence();
    std::size_t number = out_.rules_line;
    for (const std::string_view line : lines_of(out_.rules)) take(number++, line);
    if (fine() && (out_.name.empty() || out_.measures.empty())) {
      complain(out_.line, std::string(kExample));
    }
    if (fine()) read_sentence(sentence);
    if (fine()) check_trials();
    for (const auto& [line, text] : claims_) {
      if (fine()) read_claim(line, text);
    }
    return std::move(out_);
  }

 private:
  bool fine() const { return complaints_.size() == before_; }
  void complain(std::size_t line, std::string what) {
    complaints_.emplace_back(line, std::move(what));
  }
  void complain(std::size_t line, const std::optional<scenario::SyntaxError>& error) {
    if (error) complain(line, std::to_string(error->column) + ": " + error->message.english());
  }

  // Returns the first paragraph, and stores the lines below it as the rules.
  std::string take_sentence() {
    std::string sentence;
    std::size_t lines = 0;
    for (const std::string_view line : lines_of(source_)) {
      const std::string text(trimmed(line));
      if (text.empty() && !sentence.empty()) break;
      sentence += (sentence.empty() ? "" : "\n") + text;
      ++lines;
    }
    out_.rules = after_lines(source_, lines);
    out_.rules_line = out_.line + 1 + lines;
    return sentence;
  }

  void take(std::size_t number, std::string_view line) {
    const std::string_view text = trimmed(line);
    if (line.size() > kLongestLine) {
      complain(number, "a line of a slider has at most " + std::to_string(kLongestLine) + " bytes");
    } else if (!text.empty() && text.front() != '#' && !take_rule(number, line)) {
      out_.script += line;
    }
    out_.script += '\n';
  }

  // Returns false if the line is a command.
  bool take_rule(std::size_t number, std::string_view line) {
    const scenario::LexedLine lexed = scenario::lex(line);
    if (lexed.error || lexed.tokens.empty()) {
      complain(number, lexed.error);
      return true;
    }
    Cursor cursor(lexed);
    if (cursor.take("value")) {
      take_value(cursor);
    } else if (cursor.next_is("count") || cursor.next_is("average")) {
      take_measure(cursor, number, line);
    } else if (cursor.take("runs")) {
      if (std::exchange(runs_given_, true))
        cursor.fail_at(1, Phrase::as_is("runs was given before"));
      out_.runs =
          cursor.number(Phrase::as_is("how many runs each value gets, 1 to 1000"), 1, kMostRuns);
      cursor.finish();
    } else if (lexed.tokens.size() > 2 && lexed.tokens[0].text == "expect" &&
               lexed.tokens[2].text == "at") {
      claims_.emplace_back(number, line);
    } else if (cursor.next_is("seed")) {
      cursor.fail_at(
          1, Phrase::as_is("the runs of a slider have the seeds from 1 on; leave this line out"));
    } else if (is_command(lexed.tokens[0].text)) {
      return false;
    } else {
      fail_word(cursor);
    }
    complain(number, cursor.error());
    return true;
  }

  static bool is_command(std::string_view word) {
    const auto commands = scenario::command_help();
    return std::any_of(commands.begin(), commands.end(),
                       [word](const scenario::CommandHelp& each) { return each.word == word; });
  }

  static void fail_word(Cursor& cursor) {
    std::vector<std::string_view> words = {"value", "count", "average", "runs"};
    for (const scenario::CommandHelp& each : scenario::command_help()) words.push_back(each.word);
    const std::string word = cursor.peek()->text;
    const std::string_view near = scenario::nearest_word(characters::as_meant(word), words);
    cursor.fail_at(cursor.column(),
                   Phrase::as_is("expected value, count, average, runs or a command" +
                                 (near.empty() ? ", found '" + characters::shortened(word, 40) + "'"
                                               : "; did you mean " + std::string(near) + "?")));
  }

  std::string take_name(Cursor& cursor) {
    const std::uint64_t column = cursor.column();
    std::string name =
        cursor.word(Phrase::as_is("a name that the sentence has between braces, such as nodes"));
    const std::string slot = "{" + name + "}";
    const std::vector<Slot> slots = slots_in(slot);
    const bool taken = name == "runs" || (name == out_.name && !name.empty()) ||
                       std::any_of(out_.measures.begin(), out_.measures.end(),
                                   [&](const Measure& measure) { return measure.name == name; });
    if (slots.empty() || slots.front().name != name) {
      cursor.fail_at(
          column,
          Phrase::as_is(
              "a name has letters, digits and -, and must not be that of a node or client"));
    }
    if (taken) cursor.fail_at(column, Phrase::as_is("the name " + name + " is taken"));
    return name;
  }

  // Reads a line such as `value NAME 3..9 step 2 20 at 5`.
  void take_value(Cursor& cursor) {
    if (!out_.name.empty())
      cursor.fail_at(1, Phrase::as_is("a slider has one value, " + out_.name));
    out_.name = take_name(cursor);
    while (!cursor.at_end() && !cursor.next_is("at")) {
      const std::uint64_t column = cursor.column();
      const auto range = cursor.next_is(scenario::TokenKind::kWord)
                             ? scenario::to_range(cursor.peek()->text)
                             : std::nullopt;
      if (!range) return cursor.fail_here(Phrase::as_is("values, such as 3..9 or 1 2 5 10"));
      cursor.take_any();
      const sim::Duration step = cursor.take("step")
                                     ? cursor.duration(Phrase::as_is("a step from value to value"))
                                     : sim::ticks(1);
      if (step.millis == 0) return cursor.fail_at(column, Phrase::as_is("the step is above 0"));
      if (!out_.values.empty() && range->low <= out_.values.back()) {
        return cursor.fail_at(column, Phrase::as_is("the values ascend"));
      }
      if ((range->high.millis - range->low.millis) / step.millis >=
          kMostValues - out_.values.size()) {
        return cursor.fail_at(column,
                              Phrase::as_is("a slider has at most " + std::to_string(kMostValues) +
                                            " values; a step leaves some out: 10..100 step 10"));
      }
      for (std::uint64_t at = range->low.millis; at <= range->high.millis; at += step.millis) {
        out_.values.push_back({at});
      }
    }
    out_.at = out_.values.size() / 2;
    if (cursor.take("at"))
      out_.at = take_value_index(cursor, Phrase::as_is("the value at which it stands first"));
    cursor.finish();
    if (out_.values.size() < 2) {
      cursor.fail_here(Phrase::as_is("two values or more, such as 3..9 or 1 2 5 10"));
    }
  }

  // Reads one of the slider's values, and returns its index.
  std::size_t take_value_index(Cursor& cursor, const Phrase& what) const {
    const std::uint64_t column = cursor.column();
    const sim::Duration value = cursor.duration(what);
    const auto found = std::find(out_.values.begin(), out_.values.end(), value);
    if (found == out_.values.end())
      cursor.fail_at(column, Phrase::as_is(sim::short_text(value) + " is not one of the values"));
    return static_cast<std::size_t>(found - out_.values.begin());
  }

  // Reads `count NAME PREDICATE` or `average NAME WHAT`. read_trial() parses what follows NAME.
  void take_measure(Cursor& cursor, std::size_t number, std::string_view line) {
    const bool counts = cursor.take("count");
    if (!counts) cursor.take("average");
    std::string name = take_name(cursor);
    if (cursor.at_end()) {
      cursor.fail_here(
          Phrase::as_is(counts ? "what is to hold at the end of a run, such as no leader"
                               : "ticks, answers, or a number of a node such as commit n1"));
    }
    if (out_.measures.size() == kMostMeasures) {
      cursor.fail_at(
          1, Phrase::as_is("a slider has at most " + std::to_string(kMostMeasures) + " results"));
    }
    out_.measures.push_back({std::move(name), counts, std::string(line), number});
  }

  // The sentence needs a {placeholder} for the slider's value and for each measure. The only other
  // placeholder allowed is {runs}.
  void read_sentence(const std::string& sentence) {
    const std::size_t line = out_.line + 1;
    for (const std::string_view brace : {"｛", "｝"}) {
      if (sentence.find(brace) == std::string::npos) continue;
      return complain(line,
                      "write names between { and }; the sentence has '" + std::string(brace) + "'");
    }
    auto text = parse_inline(sentence, out_.file, line);
    if (!text) return complain(line, "lists and quotes do not belong here");
    std::vector<std::string_view> missing = {out_.name};
    for (const Measure& measure : out_.measures) missing.push_back(measure.name);
    for (const Span& span : *text) {
      std::size_t at = 0;
      const auto add_text = [&](std::size_t end, const std::string& more) {
        SentencePart part{SentencePart::Kind::kText, span, 0};
        part.span.text = span.text.substr(at, end - at) + more;
        if (!part.span.text.empty()) out_.sentence.push_back(std::move(part));
      };
      for (const Slot& slot : slots_in(span.text)) {
        std::erase(missing, slot.name);
        const auto measure =
            std::find_if(out_.measures.begin(), out_.measures.end(),
                         [&](const Measure& each) { return each.name == slot.name; });
        if (slot.name == "runs") {
          add_text(slot.begin, std::to_string(out_.runs));
        } else if (slot.name == out_.name || measure != out_.measures.end()) {
          add_text(slot.begin, "");
          const bool value = slot.name == out_.name;
          out_.sentence.push_back(
              {value ? SentencePart::Kind::kValue : SentencePart::Kind::kResult, span,
               value ? 0 : static_cast<std::size_t>(measure - out_.measures.begin())});
          out_.sentence.back().span.text.clear();
        } else {
          return complain(line, unknown(slot.name));
        }
        at = slot.end();
      }
      add_text(span.text.size(), "");
    }
    if (!missing.empty()) {
      complain(line, "the sentence has no place for " + std::string(missing.front()) + "; write {" +
                         std::string(missing.front()) + "} where it should appear");
    }
  }

  std::string unknown(std::string_view name) const {
    std::string what =
        "nothing is called {" + std::string(name) + "} here; there is {runs}, {" + out_.name + "}";
    for (const Measure& measure : out_.measures) what += ", {" + measure.name + "}";
    return what;
  }

  // Parses the commands and measures once for each value.
  void check_trials() {
    const auto check_slots = [&](std::string_view text, std::size_t line) {
      for (const Slot& slot : slots_in(text)) {
        if (slot.name == out_.name) continue;
        complain(line, std::to_string(column_of(text, slot.begin)) + ": the value is called {" +
                           out_.name + "}, found {" + std::string(slot.name) + "}");
        return;
      }
    };
    std::size_t number = out_.rules_line;
    for (const std::string_view line : lines_of(out_.script)) check_slots(line, number++);
    for (const Measure& measure : out_.measures) check_slots(measure.source, measure.line);
    std::uint64_t ticks = 0;
    for (std::size_t i = 0; i < out_.values.size() && fine(); ++i) {
      const Trial trial = read_trial(out_, i, complaints_);
      for (const scenario::Statement& statement : trial.statements) {
        ticks += longest(statement);
        if (ticks > kMostTicks) break;
      }
    }
    if (fine() && ticks > kMostTicks / out_.runs) {
      complain(out_.rules_line,
               "all runs together may take more than " + std::to_string(kMostTicks) +
                   " ticks; write fewer values or runs, or until … within fewer ticks");
    }
  }

  // Returns the most ticks that the statement can take. An event counts as one tick.
  std::uint64_t longest(const scenario::Statement& statement) {
    const auto whole = [](sim::Duration time) { return time.millis / 1000 + 1; };
    if (const auto* tick = std::get_if<scenario::Tick>(&statement.what)) return whole(tick->by);
    if (const auto* step = std::get_if<scenario::Step>(&statement.what)) return step->items;
    if (const auto* until = std::get_if<scenario::Until>(&statement.what))
      return whole(until->within);
    if (const auto* never = std::get_if<scenario::Never>(&statement.what))
      return whole(never->lasting);
    const bool plays = std::holds_alternative<sim::Command>(statement.what) ||
                       std::holds_alternative<scenario::Expect>(statement.what);
    if (!plays) {
      complain(statement.place.line,
               std::to_string(statement.place.column) +
                   ": the runs of a slider are not shown, so leave this line out");
    }
    return 0;
  }

  // Reads a line such as `expect split at 2 > split at 20`. One side may be a number.
  void read_claim(std::size_t number, const std::string& line) {
    const scenario::LexedLine lexed = scenario::lex(line);
    Cursor cursor(lexed);
    cursor.take("expect");
    Claim claim;
    claim.place = {out_.file, number, cursor.column()};
    claim.source = trimmed(line);
    claim.left = read_operand(cursor);
    const std::string sign = cursor.word(Phrase::as_is("=, !=, <, <=, > or >="));
    bool found = false;
    for (int i = 0; i <= static_cast<int>(scenario::Comparison::kAtLeast); ++i) {
      const auto comparison = static_cast<scenario::Comparison>(i);
      if (sign != scenario::comparison_text(comparison)) continue;
      claim.comparison = comparison;
      found = true;
    }
    if (!found)
      cursor.fail_at(cursor.column(), Phrase::as_is("expected =, !=, <, <=, > or >= before this"));
    claim.right = read_operand(cursor);
    cursor.finish();
    complain(number, cursor.error());
    out_.claims.push_back(std::move(claim));
  }

  Operand read_operand(Cursor& cursor) {
    Operand out;
    for (std::size_t i = 0; i < out_.measures.size(); ++i) {
      if (!cursor.take(out_.measures[i].name)) continue;
      out.measure = i;
      cursor.expect("at", Phrase::as_is("at and a value"));
      out.value = take_value_index(cursor, Phrase::as_is("one of the values"));
      return out;
    }
    const std::string what = "a result and its value, such as " + out_.measures.front().name +
                             " at " + sim::short_text(out_.values.front()) + ", or a number";
    out.thousandths = cursor.duration(Phrase::as_is(what)).millis;
    return out;
  }

  const std::string source_;
  std::vector<Complaint>& complaints_;
  const std::size_t before_;  // number of complaints from earlier blocks
  Slider out_;
  std::vector<std::pair<std::size_t, std::string>> claims_;  // parsed after all other lines
  bool runs_given_ = false;
};

}  // namespace

Slider read_slider(const Block& block, const std::string& file,
                   std::vector<Complaint>& complaints) {
  return SliderReader(block, file, complaints).read();
}

}  // namespace lesson

#include "app/teaching/lesson/slider_trial.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/names.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {

using words::Phrase;

namespace {

bool is_name_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
}

// A line in which each {name} is replaced with the slider's value.
class FilledLine {
 public:
  FilledLine(std::string_view line, std::string_view value) : line_(line), value_(value) {
    std::size_t at = 0;
    for (const Slot& slot : slots_in(line)) {
      text_ += line.substr(at, slot.begin - at);
      text_ += value;
      at = slot.end();
    }
    text_ += line.substr(at);
  }
  const std::string& text() const { return text_; }

  // Converts a column of the filled line to the column in the line as written.
  std::size_t written(std::size_t column) const {
    std::size_t shift_back = 0, shift_on = 0;
    for (const Slot& slot : slots_in(line_)) {
      const std::size_t begin = column_of(line_, slot.begin);
      const std::size_t here = begin + shift_on - shift_back;
      if (column < here) break;
      if (column < here + value_.size()) return begin;
      shift_on += value_.size();
      shift_back += slot.name.size() + 2;
    }
    return column + shift_back - shift_on;
  }

 private:
  std::string_view line_;
  std::string_view value_;
  std::string text_;
};

class TrialReader {
 public:
  TrialReader(const Slider& slider, std::size_t value, std::vector<Complaint>& complaints)
      : slider_(slider),
        value_(sim::short_text(slider.values[value])),
        first_(value == 0),
        complaints_(complaints) {}

  Trial read() && {
    read_script();
    for (const Measure& measure : slider_.measures) {
      const FilledLine line(measure.source, value_);
      out_.questions.push_back(measure.counts ? counted(line, measure.line)
                                              : number(line, measure.line));
    }
    return std::move(out_);
  }

 private:
  void complain(std::size_t line, std::size_t column, std::string what) {
    // The slider's earlier values caused no error, so say which value causes this one.
    if (!first_) what += "; this happens when " + slider_.name + " is " + value_;
    complaints_.emplace_back(line, std::to_string(column) + ": " + std::move(what));
  }

  void read_script() {
    std::vector<FilledLine> lines;
    std::string script;
    for (const std::string_view line : lines_of(slider_.script))
      script += lines.emplace_back(line, value_).text() + '\n';
    auto parsed = scenario::parse_script(script, "");
    if (!parsed) {
      // The message is ":LINE:COLUMN: what", because the file name is empty.
      const std::string& message = parsed.error().message;
      const char* const end = message.data() + message.size();
      std::size_t line = 1, column = 1;
      const auto [behind, error] = std::from_chars(message.data() + 1, end, line);
      if (error != std::errc()) return complain(slider_.rules_line, 1, message);
      const auto [last, none] = std::from_chars(behind + 1, end, column);
      if (none != std::errc()) return complain(slider_.rules_line, 1, message);
      return complain(slider_.rules_line + line - 1, lines[line - 1].written(column),
                      std::string(last + 2, end));
    }
    if (parsed->disk_images) {
      return complain(slider_.rules_line + parsed->disk_images_place.line - 1, 1,
                      "the nodes of a slider boot with empty disks");
    }
    out_.config = std::move(parsed->config);
    out_.statements = std::move(parsed->statements);
    for (scenario::Statement& statement : out_.statements) {
      scenario::Place& place = statement.place;
      place.column = lines[place.line - 1].written(place.column);
      place.line += slider_.rules_line - 1;
      place.file = slider_.file;
    }
  }

  // Parses `count NAME PREDICATE`.
  Question counted(const FilledLine& line, std::size_t number) {
    constexpr std::string_view kWord = "expect ";
    const scenario::LexedLine lexed = scenario::lex(line.text());
    // read_slider() has checked that the line has at least three tokens.
    const std::size_t begin = lexed.tokens[2].column;
    std::size_t byte = 0;
    for (std::size_t at = 1; at < begin; ++at) {
      byte += characters::bytes_at(line.text(), byte).size();
    }
    scenario::ParsedLine parsed =
        scenario::parse_line(std::string(kWord) + line.text().substr(byte));
    if (parsed.error) {
      const std::size_t column = std::max<std::size_t>(parsed.error->column, kWord.size() + 1);
      complain(number, line.written(column - kWord.size() + begin - 1),
               parsed.error->message.english());
      return LastUntil{};
    }
    if (auto* const expect = std::get_if<scenario::Expect>(&parsed.statement->what)) {
      return std::move(expect->predicate);
    }
    complain(number, line.written(begin), "expected a predicate, such as leader n1");
    return LastUntil{};
  }

  // Parses `average NAME WHAT`.
  Question number(const FilledLine& line, std::size_t number) {
    const scenario::LexedLine lexed = scenario::lex(line.text());
    scenario::Cursor cursor(lexed);
    cursor.word(Phrase::as_is("average"));
    cursor.word(Phrase::as_is("a name"));
    Question out = LastUntil{};
    if (cursor.take("answers")) {
      out = Answers{};
    } else if (!cursor.take("ticks")) {
      out = node_number(cursor);
    }
    cursor.finish();
    if (const auto& error = cursor.error()) {
      complain(number, line.written(error->column), error->message.english());
    }
    return out;
  }

  static NodeNumber node_number(scenario::Cursor& cursor) {
    for (const auto& [number, word] : scenario::kNumberWords) {
      if (!scenario::needs_follower(number) && cursor.take(word))
        return {number, cursor.node(Phrase::as_is("a node"))};
    }
    cursor.fail_here(Phrase::as_is("ticks, answers, or a number of a node such as commit n1"));
    return {};
  }

  const Slider& slider_;
  const std::string value_;
  const bool first_;
  std::vector<Complaint>& complaints_;
  Trial out_;
};

}  // namespace

std::vector<Slot> slots_in(std::string_view text) {
  std::vector<Slot> out;
  for (std::size_t begin = 0; begin < text.size(); ++begin) {
    if (text[begin] != '{') continue;
    std::size_t end = begin + 1;
    while (end < text.size() && is_name_letter(text[end])) ++end;
    const std::string_view name = text.substr(begin + 1, end - begin - 1);
    const bool closed = end < text.size() && text[end] == '}';
    if (closed && !name.empty() && !scenario::to_endpoint(name)) out.push_back({begin, name});
  }
  return out;
}

Trial read_trial(const Slider& slider, std::size_t value, std::vector<Complaint>& complaints) {
  return TrialReader(slider, value, complaints).read();
}

}  // namespace lesson

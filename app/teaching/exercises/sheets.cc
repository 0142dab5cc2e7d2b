#include "app/teaching/exercises/sheets.h"

#include <algorithm>

#include "app/support/characters/line_breaks.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"
#include "raft/node_name.h"

namespace exercises {
namespace {

using scene::Anchor;
using scene::DisplayList;
using scene::Style;
using words::tr;

constexpr scene::Color kBlack{0, 0, 0, 255}, kGrey{90, 90, 90, 255}, kShade{215, 215, 215, 255};
constexpr Style kBody{.size = 14, .color = kBlack},
    kBold{.size = 14, .color = kBlack, .weight = 600};
constexpr Style kSmall{.size = 11, .color = kGrey};
constexpr float kMargin = 60, kLine = 19, kHead = 104, kIndent = 44;

std::vector<std::string> lines_within(const DisplayList& list, const std::string& text,
                                      float room) {
  return characters::wrapped(text, room,
                             [&](std::string_view part) { return list.width(part, kBody); });
}

// `y` is the first baseline. Returns the one after the last line.
float draw_paragraph(DisplayList& list, float x, float y, const std::string& text) {
  for (const std::string& line : lines_within(list, text, kPage.x - kMargin - x)) {
    list.text(x, y, line, kBody);
    y += kLine;
  }
  return y;
}

void begin_page(DisplayList& list, const std::string& title, const std::string& foot) {
  list.clear();
  list.text(kMargin, 66, title, {.size = 20, .color = kBlack, .weight = 600});
  list.line({kMargin, 78}, {kPage.x - kMargin, 78}, {.stroke = kBlack});
  list.text(kMargin, kPage.y - 40, foot, kSmall);
}

// `y` is the first baseline. Returns the one after the last option.
float draw_options(DisplayList& list, float x, float y, const Problem& problem) {
  for (std::size_t i = 0; i < problem.options.size(); ++i) {
    list.rect({x, y - 11, 12, 12}, 1, {.stroke = kBlack});
    list.text(x + 20, y, letter(i), kBold);
    y = draw_paragraph(list, x + 40, y, problem.options[i].text.text()) + 6;
  }
  return y;
}

// Draws a teacher's logs once, for all problems. Returns the baseline below them.
float draw_own_logs(DisplayList& list, Problem problem) {
  problem.entry.reset();
  return kHead + draw_logs(list, {kMargin, kHead - 12}, problem).y + 20;
}

// Returns the baseline of the next problem.
float draw_problem(DisplayList& list, float top, const std::string& number,
                   const Problem& problem) {
  constexpr float kOptions = 400, kProblemHeight = 240;
  list.text(kMargin, top, number, kBold);
  const float y = draw_paragraph(list, kMargin + kIndent, top, problem.question.text());
  if (problem.own) return draw_options(list, kMargin + kIndent, y + 6, problem) + 20;
  draw_logs(list, {kMargin + kIndent, y - 8}, problem);
  draw_options(list, kOptions, y + kLine, problem);
  return top + kProblemHeight;
}

}  // namespace

words::Phrase note_on(const Problem& problem, std::size_t place) {
  using words::phrase;
  if (!problem.own) return {};
  const drawn::Drawing& drawing = problem.drawing;
  const drawn::Node& node = drawing[place];
  words::Phrase note;
  const auto add = [&note](const words::Phrase& more) { note = words::with_item(note, more); };
  // If all terms are equal, the question says so.
  if (std::any_of(drawing.begin(), drawing.end(),
                  [&node](const drawn::Node& other) { return other.term != node.term; }))
    add(phrase("term {1}", node.term));
  if (node.vote)
    add(*node.vote == raft::kNoNode ? phrase("has not voted")
                                    : phrase("voted for {1}", *node.vote));
  if (node.commit.value != 0) add(phrase("commit {1}", node.commit));
  if (node.down) add(phrase("down"));
  return note;
}

scene::Point draw_logs(DisplayList& list, scene::Point at, const Problem& problem) {
  constexpr float kNames = 40, kWidestCell = 28, kRow = 23, kIndexes = 18, kBeforeNote = 12;
  constexpr Style kNote{.size = 12, .color = kBlack};
  std::size_t longest = 0;
  float notes = 0;
  for (std::size_t place = 0; place < problem.drawing.size(); ++place) {
    longest = std::max(longest, problem.drawing[place].log.size());
    const std::string note = note_on(problem, place).text();
    if (!note.empty()) notes = std::max(notes, kBeforeNote + list.width(note, kNote));
  }
  const auto columns = static_cast<float>(std::max<std::size_t>(longest, 2));
  const float cell = std::min(kWidestCell, (kPage.x - 2 * kMargin - kNames - notes) / columns);
  float y = at.y + kIndexes;
  for (std::size_t place = 0; place < problem.drawing.size(); ++place, y += kRow) {
    const drawn::Log& log = problem.drawing[place].log;
    list.text(at.x, y + 15, raft::node_name(drawn::id_of(place)), kBold);
    if (log.empty()) list.text(at.x + kNames + 2, y + 15, tr("empty"), kSmall);
    for (std::size_t i = 0; i < log.size(); ++i) {
      const scene::Box box{at.x + kNames + cell * static_cast<float>(i), y, cell, kRow - 3};
      const bool asked = drawn::entry_at(log, i + 1) == problem.entry;
      list.rect(box, 0,
                {.fill = asked ? kShade : scene::Color{},
                 .stroke = kBlack,
                 .width = asked ? 2.0F : 1.0F});
      const std::string term = std::to_string(log[i].value);
      Style style{
          .size = 14, .color = kBlack, .weight = asked ? 700 : 400, .anchor = Anchor::kMiddle};
      style.size *= std::min(1.0F, (cell - 3) / list.width(term, style));
      list.text(box.x + cell / 2, y + 15, term, style);
    }
    if (const std::string note = note_on(problem, place).text(); !note.empty())
      list.text(at.x + kNames + cell * columns + kBeforeNote, y + 15, note, kNote);
  }
  list.text(at.x, at.y + 12, tr("index"), kSmall);
  for (std::size_t i = 0; i < longest; ++i)
    list.text(at.x + kNames + cell * (static_cast<float>(i) + 0.5F), at.y + 12,
              std::to_string(i + 1),
              {.size = kSmall.size, .color = kGrey, .anchor = Anchor::kMiddle});
  return {kNames + cell * columns + notes, y - at.y};
}

words::Phrase logs_in_words(const Problem& problem) {
  words::Phrase text = words::phrase("The terms of the entries, from index 1 on.");
  for (std::size_t place = 0; place < problem.drawing.size(); ++place) {
    words::Phrase terms;
    for (const raft::Term term : problem.drawing[place].log)
      terms = words::with_item(terms, words::Phrase::as_is(std::to_string(term.value)));
    text = terms.empty() ? words::phrase("{1} {2} has no entry.", text, drawn::id_of(place))
                         : words::phrase("{1} {2} has {3}.", text, drawn::id_of(place), terms);
    if (const words::Phrase note = note_on(problem, place); !note.empty())
      text = words::phrase("{1} ({2})", text, note);
  }
  return text;
}

words::Phrase legend() {
  return words::phrase(
      "Each box is a log entry, and shows its term. All nodes vote, and no disk fails. One answer "
      "is right.");
}

std::string number_of(std::size_t place) {
  return std::to_string(place / kProblemsOnSheet + 1) + "." +
         std::to_string(place % kProblemsOnSheet + 1);
}

void draw_sheets(const scene::TextMeasure& measure, std::span<const Problem> problems,
                 const TakeSheet& take) {
  DisplayList list(measure);
  float y = kHead;
  for (std::size_t i = 0; i < problems.size(); ++i) {
    const std::size_t row = i % kProblemsOnSheet;
    if (row == 0) {
      // The seed would let a student make the key, so only the key names it.
      begin_page(list, tr("Raft: exercises, page {1}", i / kProblemsOnSheet + 1), legend().text());
      list.text(kPage.x / 2 + 20, 66, tr("Name:"), kBody);
      y = problems[i].own ? draw_own_logs(list, problems[i]) : kHead;
    }
    y = draw_problem(list, y, number_of(i), problems[i]);
    if (row + 1 == kProblemsOnSheet || i + 1 == problems.size()) take(list);
  }
}

void draw_key(const scene::TextMeasure& measure, std::span<const Problem> problems,
              const std::string& origin, const TakeSheet& take) {
  constexpr float kLastLine = kPage.y - 70;
  DisplayList list(measure);
  float y = kPage.y;
  for (std::size_t i = 0; i < problems.size(); ++i) {
    const float x = kMargin + kIndent + 26;
    const std::string why = problems[i].why.text();
    const auto lines = static_cast<float>(lines_within(list, why, kPage.x - kMargin - x).size());
    if (y + kLine * (lines - 1) > kLastLine) {
      if (i > 0) take(list);
      begin_page(list, tr("Key, for the teacher"), origin);
      y = problems[i].own ? draw_own_logs(list, problems[i]) : kHead;
    }
    list.text(kMargin, y, number_of(i), kBold);
    list.text(kMargin + kIndent + 4, y, letter(problems[i].right), kBold);
    y = draw_paragraph(list, x, y, why) +
        (i % kProblemsOnSheet + 1 == kProblemsOnSheet ? 16.0F : 4.0F);
  }
  if (!problems.empty()) take(list);
}

}  // namespace exercises

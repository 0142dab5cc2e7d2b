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

void draw_problem(DisplayList& list, float y, const std::string& number, const Problem& problem) {
  constexpr float kOptions = 400;
  list.text(kMargin, y, number, kBold);
  y = draw_paragraph(list, kMargin + kIndent, y, problem.question.text());
  draw_logs(list, {kMargin + kIndent, y - 8}, problem);
  y += kLine;
  for (std::size_t i = 0; i < problem.options.size(); ++i) {
    list.rect({kOptions, y - 11, 12, 12}, 1, {.stroke = kBlack});
    list.text(kOptions + 20, y, letter(i), kBold);
    y = draw_paragraph(list, kOptions + 40, y, problem.options[i].text.text()) + 6;
  }
}

}  // namespace

scene::Point draw_logs(DisplayList& list, scene::Point at, const Problem& problem) {
  constexpr float kNames = 40, kCell = 28, kRow = 23, kIndexes = 18;
  std::size_t longest = 0;
  float y = at.y + kIndexes;
  for (std::size_t place = 0; place < problem.drawing.size(); ++place, y += kRow) {
    const drawn::Log& log = problem.drawing[place].log;
    longest = std::max(longest, log.size());
    list.text(at.x, y + 15, raft::node_name(drawn::id_of(place)), kBold);
    if (log.empty()) list.text(at.x + kNames + 2, y + 15, tr("empty"), kSmall);
    for (std::size_t i = 0; i < log.size(); ++i) {
      const scene::Box box{at.x + kNames + kCell * static_cast<float>(i), y, kCell, kRow - 3};
      const bool asked = drawn::entry_at(log, i + 1) == problem.entry;
      list.rect(box, 0,
                {.fill = asked ? kShade : scene::Color{},
                 .stroke = kBlack,
                 .width = asked ? 2.0F : 1.0F});
      list.text(
          box.x + kCell / 2, y + 15, std::to_string(log[i].value),
          {.size = 14, .color = kBlack, .weight = asked ? 700 : 400, .anchor = Anchor::kMiddle});
    }
  }
  list.text(at.x, at.y + 12, tr("index"), kSmall);
  for (std::size_t i = 0; i < longest; ++i)
    list.text(at.x + kNames + kCell * (static_cast<float>(i) + 0.5F), at.y + 12,
              std::to_string(i + 1),
              {.size = kSmall.size, .color = kGrey, .anchor = Anchor::kMiddle});
  return {kNames + kCell * static_cast<float>(std::max<std::size_t>(longest, 2)), y - at.y};
}

words::Phrase logs_in_words(const Problem& problem) {
  words::Phrase text = words::phrase("The terms of the entries, from index 1 on.");
  for (std::size_t place = 0; place < problem.drawing.size(); ++place) {
    words::Phrase terms;
    for (const raft::Term term : problem.drawing[place].log)
      terms = words::with_item(terms, words::Phrase::as_is(std::to_string(term.value)));
    text = terms.empty() ? words::phrase("{1} {2} has no entry.", text, drawn::id_of(place))
                         : words::phrase("{1} {2} has {3}.", text, drawn::id_of(place), terms);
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

void draw_pages(const scene::TextMeasure& measure, std::span<const Problem> problems,
                const std::string& origin, const std::function<void(const DisplayList&)>& take) {
  constexpr float kProblemHeight = 240, kLastLine = kPage.y - 70;
  DisplayList list(measure);
  for (std::size_t i = 0; i < problems.size(); ++i) {
    const std::size_t row = i % kProblemsOnSheet;
    if (row == 0) {
      // The seed would let a student make the key, so only the key names it.
      begin_page(list, tr("Raft: sheet {1}", i / kProblemsOnSheet + 1), legend().text());
      list.text(kPage.x / 2 + 20, 66, tr("Name:"), kBody);
    }
    draw_problem(list, kHead + kProblemHeight * static_cast<float>(row), number_of(i), problems[i]);
    if (row + 1 == kProblemsOnSheet || i + 1 == problems.size()) take(list);
  }
  float y = kPage.y;
  for (std::size_t i = 0; i < problems.size(); ++i) {
    const float x = kMargin + kIndent + 26;
    const std::string why = problems[i].why.text();
    const auto lines = static_cast<float>(lines_within(list, why, kPage.x - kMargin - x).size());
    if (y + kLine * (lines - 1) > kLastLine) {
      if (i > 0) take(list);
      begin_page(list, tr("Key, for the teacher"), origin);
      y = kHead;
    }
    list.text(kMargin, y, number_of(i), kBold);
    list.text(kMargin + kIndent + 4, y, letter(problems[i].right), kBold);
    y = draw_paragraph(list, x, y, why) +
        (i % kProblemsOnSheet + 1 == kProblemsOnSheet ? 16.0F : 4.0F);
  }
  if (!problems.empty()) take(list);
}

}  // namespace exercises

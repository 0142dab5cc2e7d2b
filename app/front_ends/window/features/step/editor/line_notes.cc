// What stands below a line: its error, or the expected and actual values of its failure.
#include <algorithm>

#include "app/front_ends/window/features/step/editor/script_pane.h"

namespace ui {
namespace {

constexpr float kAboveNote = 6, kBelowNote = 4, kNoteSide = 10, kNoteLine = 18, kPartGap = 4;

// Both kinds of note are laid out once to be measured, and once more to be drawn.
struct NoteCell {
  float x = 0, y = 0, width = 0;  // from the note's corner
  std::vector<std::string> lines{};
  scene::Style style{};
};
struct LineNote {
  float height = 0;
  std::vector<NoteCell> cells{};
  std::vector<std::pair<float, const explain::LinePart*>> signs{};  // with their y
  ButtonOptions offer{};
  scene::Point offer_at{};
  bool is_error = false;

  // Returns the bottom of the wrapped words.
  float add(const Gui& gui, std::string_view words, const scene::Box& at,
            const scene::Style& style) {
    constexpr std::size_t kMostLines = 8, kMostBytes = 1000;
    std::vector<std::string> lines = wrapped(*gui.fonts, words.substr(0, kMostBytes), at.w, style);
    if (lines.size() > kMostLines) {
      lines.resize(kMostLines);
      lines.back() += "…";
    }
    cells.push_back({at.x, at.y, at.w, std::move(lines), style});
    return at.y + kNoteLine * static_cast<float>(cells.back().lines.size());
  }
};

LineNote error_note(const Gui& gui, const script::LineError& error, float width) {
  const scene::Style style{.size = 13, .color = gui.theme->warn};
  LineNote note{.is_error = true};
  float button = 0;
  if (!error.offer.empty()) {
    note.offer = {
        .label = scene::shortened(*gui.fonts, tr("Use {1}", error.offer), width - 44, style),
        .tip = {error.mended}};
    button = script_button_width(gui, note.offer);
  }
  const bool beside = button < width * 0.4F;
  const float room = width - 2 * kNoteSide - (beside ? button : 0);
  note.height =
      note.add(gui, error.message.text(), {kNoteSide, 9, room, 0}, style) + (beside ? 9.0F : 37.0F);
  note.offer_at = {width - 6, beside ? note.height / 2 : note.height - 19};
  return note;
}

// A long condition shows only its first parts that are to blame. Result has all of them.
std::vector<const explain::LinePart*> tabled_parts(const std::vector<explain::LinePart>& all) {
  constexpr std::size_t kMostParts = 6;
  std::vector<const explain::LinePart*> parts;
  for (const explain::LinePart& part : all) {
    if ((part.to_blame || all.size() <= kMostParts) && parts.size() < kMostParts)
      parts.push_back(&part);
  }
  return parts;
}

// Numbers and short values are large. A value in words is set like other words.
scene::Style part_value_style(const std::string& value, bool to_blame, scene::Color color) {
  constexpr std::size_t kShortValue = 8;
  if (value.size() > kShortValue)
    return {.size = 13, .color = color, .weight = to_blame ? 600 : 400};
  scene::Style style = script_style(color, to_blame ? 700 : 400);
  if (to_blame) style.size = 15;
  return style;
}

LineNote parts_note(const Gui& gui, const std::vector<explain::LinePart>& all, float width) {
  constexpr float kSubject = 30, kBetween = 12;
  const scene::Theme& t = *gui.theme;
  const std::vector<const explain::LinePart*> parts = tabled_parts(all);
  const auto widest = [&](words::Phrase explain::LinePart::*member, float least) {
    for (const explain::LinePart* part : parts) {
      const std::string value = (part->*member).text();
      least = std::max(least, gui.fonts->width_in(value, part_value_style(value, true, {})) + 1);
    }
    return least;
  };
  // In a narrow note, each subject has its own row above its values.
  const bool is_stacked = width < kNarrowScript - 80;
  const float room = width - kSubject - kNoteSide - (is_stacked ? kBetween : 2 * kBetween);
  // The two values share what the subject leaves, and a short one gives its rest to the other.
  const float values =
      room - (is_stacked ? 0 : std::min(widest(&explain::LinePart::subject, 0), room / 3));
  const float whole_actual = widest(&explain::LinePart::actual, is_stacked ? 44 : 56);
  const float expected = std::min(widest(&explain::LinePart::expected, 64),
                                  std::max(values / 2, values - whole_actual));
  const float actual = std::min(whole_actual, values - expected);
  const float actual_x = width - kNoteSide - actual, expected_x = actual_x - kBetween - expected;
  const scene::Style faint{.size = 13, .color = t.ink3};
  LineNote note;
  note.add(gui, tr("expected"), {expected_x, 6, expected, 0}, faint);
  float y = note.add(gui, tr("actual"), {actual_x, 6, actual, 0}, faint) + kPartGap;
  for (const explain::LinePart* part : parts) {
    const bool blamed = part->to_blame;
    const scene::Color ink = blamed ? t.ink : t.ink2;
    const std::string wanted = part->expected.text(), found = part->actual.text();
    note.signs.emplace_back(y + kNoteLine / 2, part);
    const float below =
        note.add(gui, part->subject.text(),
                 {kSubject, y, is_stacked ? room + kBetween : room - expected - actual, 0},
                 {.size = 13, .color = ink, .weight = blamed && !is_stacked ? 600 : 400});
    if (is_stacked) y = below;
    y = kPartGap + std::max({below,
                             note.add(gui, wanted, {expected_x, y, expected, 0},
                                      part_value_style(wanted, blamed, ink)),
                             note.add(gui, found, {actual_x, y, actual, 0},
                                      part_value_style(found, blamed, blamed ? t.danger : ink))});
  }
  if (parts.size() < all.size())
    y = note.add(gui, tr("and {1} more", all.size() - parts.size()), {kSubject, y, room, 0},
                 faint) +
        kPartGap;
  note.height = y + 2;
  return note;
}

LineNote note_of_line(const PanelContext& c, const ScriptPane& pane, std::size_t line,
                      float width) {
  if (const script::LineError* error = shown_error(c, pane, line))
    return error_note(c.gui, *error, width);
  const script::Verdict* const failure = shown_failure(c, pane, line);
  if (failure == nullptr) return {};
  if (!failure->parts.empty() && !failure->violation)
    return parts_note(c.gui, failure->parts, width);
  // The column has no room for the whole result.
  LineNote note;
  const std::string words = c.part<Scripting>().line(line).run->result.capitalised().text();
  if (words.empty()) return note;
  note.height = 7 + note.add(c.gui, words, {kNoteSide, 7, width - 2 * kNoteSide, 0},
                             {.size = 13, .color = c.gui.theme->ink});
  return note;
}

}  // namespace

const script::LineError* shown_error(const PanelContext& c, const ScriptPane& pane,
                                     std::size_t line) {
  return line == 0 || line == pane.typed_line || c.run.shown_trace() != nullptr
             ? nullptr
             : c.part<Scripting>().check().error_of(line);
}

const script::Verdict* shown_failure(const PanelContext& c, const ScriptPane& pane,
                                     std::size_t line) {
  const Scripting& scripting = c.part<Scripting>();
  const script::Outcome* const outcome = scripting.outcome();
  if (outcome == nullptr || !outcome->run.verdict || line == 0) return nullptr;
  const script::Verdict& verdict = *outcome->run.verdict;
  if (verdict.line == 0 || verdict.line > outcome->run.lines.size() ||
      scripting.line_now(verdict.line) != line)
    return nullptr;
  // A rerun may already have another result for the line.
  const script::Line* const run = scripting.line(line).run;
  if (run == nullptr || *run != outcome->run.lines[verdict.line - 1]) return nullptr;
  // The table stays during typing, so that the lines below it do not jump.
  const std::vector<std::size_t>& wrong = scripting.check().wrong_lines();
  const bool after_error =
      !wrong.empty() && wrong.front() <= line && wrong.front() != pane.typed_line;
  return after_error ? nullptr : &verdict;
}

float line_note_height(const PanelContext& c, const ScriptPane& pane, const ScriptColumns& columns,
                       std::size_t line) {
  const float height = note_of_line(c, pane, line, columns.right - columns.notes()).height;
  return height > 0 ? kAboveNote + height + kBelowNote : 0;
}

void draw_line_note(const PanelContext& c, Surface& s, ScriptPane& pane,
                    const ScriptColumns& columns, std::size_t line, float top) {
  const LineNote note = note_of_line(c, pane, line, columns.right - columns.notes());
  if (note.height == 0) return;
  const scene::Theme& t = s.t();
  const scene::Box box{columns.notes(), top + kAboveNote, columns.right - columns.notes(),
                       note.height};
  pane.notes.push_back(box);
  s.list().rect(box, 6,
                {.fill = note.is_error ? t.raised : script_paper(t),
                 .stroke = has_dark_paper(t) ? scene::Color{} : t.divider});
  s.list().push_alpha(!note.is_error && c.part<Scripting>().line(line).faded ? 0.5F : 1);
  for (const NoteCell& cell : note.cells) {
    float baseline = box.y + cell.y - 4.5F;
    for (const std::string& words : cell.lines)
      s.list().text_within(box.x + cell.x, baseline += kNoteLine, words, cell.width, cell.style);
  }
  for (const auto& [y, part] : note.signs) {
    scene::draw_icon(s.pen(), part->holds ? scene::Icon::kCheck : scene::Icon::kCross, box.x + 17,
                     box.y + y, part->to_blame ? t.danger : t.ink2, 0.82F);
  }
  s.list().pop_alpha();
  if (!note.offer.label.empty() &&
      script_button(s, "script.use:" + std::to_string(line),
                    {box.x + note.offer_at.x, box.y + note.offer_at.y}, note.offer))
    pane.mends = line;
}

}  // namespace ui

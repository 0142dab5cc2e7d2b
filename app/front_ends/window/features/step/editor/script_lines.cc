// Draws the editor's lines: their bands, the gutter, the coloured text, and the results.
#include <algorithm>
#include <span>

#include "app/explaining/script/inks.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/pictures/desk_picture/tape_marks.h"

namespace ui {
namespace {

using script::LineState;

// A line of which some rows are in sight.
class ShownScriptLine {
 public:
  ShownScriptLine(PanelContext& c, Surface& s, ScriptPane& pane, const ScriptColumns& columns,
                  std::span<const TextField::ShownRow> rows);

  void draw_band() const;
  void draw_text() const;
  void draw_gutter(bool has_caret, bool covered) const;
  void draw_result(bool covered) const;
  void draw_note() const;

 private:
  bool is(LineState state) const { return line_.run != nullptr && line_.run->state == state; }
  bool is_left_out() const { return line_.left_out || is(LineState::kLeftOut); }
  bool has_command() const;
  bool shows_first_row() const { return rows_.front().row->begin().letter == 0; }
  float progress() const;
  scene::Style style_of(script::Ink ink) const;
  void draw_letters(std::size_t from, std::size_t to, const scene::Style& style) const;
  void underline(std::size_t from, std::size_t to, bool wavy) const;
  std::string result_words() const;
  scene::Style result_style() const;
  // `column` is the left edge of the result.
  void touch_result(const std::string& words, const std::string& time, float column) const;
  // Draws when the line ends. `wanted` is where its result would end. Returns where that must end.
  float draw_time(const std::string& time, float wanted) const;
  // Extends the column to the left, as far as the text leaves room. Returns by how much.
  float widen_result(float lacking) const;

  PanelContext& c_;
  Surface& s_;
  ScriptPane& pane_;
  const ScriptColumns& columns_;
  std::span<const TextField::ShownRow> rows_;
  std::size_t number_;
  std::string_view text_;
  Scripting::Line line_;
  const script::Verdict* failure_;
  bool current_, fails_;
  float top_;
  std::vector<script::InkSpan> inks_;
};

ShownScriptLine::ShownScriptLine(PanelContext& c, Surface& s, ScriptPane& pane,
                                 const ScriptColumns& columns,
                                 std::span<const TextField::ShownRow> rows)
    : c_(c),
      s_(s),
      pane_(pane),
      columns_(columns),
      rows_(rows),
      number_(rows.front().row->paragraph + 1),
      text_(pane.text.line(number_ - 1)),
      line_(number_ <= c.part<Scripting>().line_count() ? c.part<Scripting>().line(number_)
                                                        : Scripting::Line{}),
      failure_(shown_failure(c, pane, number_)),
      current_(c.part<Scripting>().current_line() == number_),
      fails_(failure_ != nullptr || is(LineState::kFailed)),
      top_(rows.front().y) {
  // The rest of a very long line keeps the last colour.
  constexpr std::size_t kMostColoured = 4096;
  inks_ = script::inks_of(text_.substr(0, kMostColoured));
  if (columns.is_trace) inks_.assign(1, {});
  if (!inks_.empty()) inks_.back().end = text_.size();
}

bool ShownScriptLine::has_command() const {
  return std::any_of(inks_.begin(), inks_.end(), [this](const script::InkSpan& span) {
    return span.ink != script::Ink::kComment &&
           text_.find_first_not_of(" \t", span.begin) < span.end;
  });
}

// Returns the share of the line's time that has passed, or 0 unless the position is inside it.
float ShownScriptLine::progress() const {
  if (!current_ || line_.run == nullptr || !line_.run->from || !line_.run->to) return 0;
  const auto from = line_.run->from->at.millis, to = line_.run->to->at.millis;
  const auto now = c_.view.position.at.millis;
  if (now <= from || now > to || c_.view.position == *line_.run->to) return 0;
  return static_cast<float>(now - from) / static_cast<float>(to - from);
}

void ShownScriptLine::draw_band() const {
  const scene::Theme& t = s_.t();
  const scene::Box band{0, top_ - columns_.air, s_.w(),
                        rows_.back().y + rows_.back().row->height - top_};
  if (failure_ != nullptr) {
    const float share = (has_dark_paper(t) ? 0.18F : 0.09F) * (line_.faded ? 0.6F : 1);
    s_.list().rect(band, 0, {.fill = t.danger.faded(share).over(script_paper(t))});
  } else if (current_) {
    s_.list().rect(band, 0, {.fill = t.select});
  }
  if (failure_ != nullptr || line_.edited)
    s_.list().rect({0, band.y, 2, band.h}, 0, {.fill = failure_ != nullptr ? t.danger : t.warn});
  if (progress() > 0)
    s_.list().rect({0, band.bottom() - 2, band.w * progress(), 2}, 0, {.fill = t.control});
  if (pane_.framed_line == number_ && !current_)
    s_.list().rect(band.inset(1), 3, s_.pen().stroked(t.control, 1));
}

scene::Style ShownScriptLine::style_of(script::Ink ink) const {
  const scene::Theme& t = s_.t();
  scene::Style style = script_style(ink == script::Ink::kQuoted ? t.ink2 : t.ink);
  if (ink == script::Ink::kCommand) style = script_style(t.accent, 700);
  if (ink == script::Ink::kComment || is(LineState::kNotReached) || is_left_out())
    style.color = t.ink3;
  style.strike = is_left_out();
  return style;
}

void ShownScriptLine::draw_letters(std::size_t from, std::size_t to,
                                   const scene::Style& style) const {
  for (const auto& [row, y] : rows_)
    draw_plain_letters(s_, *row, y + kScriptBaseline, text_, from, to, style);
}

void ShownScriptLine::underline(std::size_t from, std::size_t to, bool wavy) const {
  constexpr float kHalfWave = 3;
  for (const auto& [row, y] : rows_) {
    const float left = row->x_of(from), width = row->x_of(std::min(to, row->last)) - left;
    if (width <= 0) continue;
    if (!wavy) {
      s_.list().rect({left, y + 18, width, 2}, 0, {.fill = s_.t().danger});
      continue;
    }
    std::vector<scene::Point> wave;
    for (int i = 0; static_cast<float>(i - 1) * kHalfWave < width; ++i)
      wave.push_back({left + static_cast<float>(i) * kHalfWave, y + (i % 2 == 0 ? 18 : 20.5F)});
    s_.list().path(wave, false, s_.pen().stroked(s_.t().warn, 1.2F));
  }
}

void ShownScriptLine::draw_text() const {
  std::size_t done = 0;
  const auto draw_until = [&](std::size_t end) {
    for (const script::InkSpan& span : inks_)
      draw_letters(std::max(done, span.begin), std::min(end, span.end), style_of(span.ink));
  };
  // After a violation, the parts may be those of a later line.
  if (failure_ != nullptr && !failure_->violation && !line_.faded) {
    for (const explain::LinePart& part : failure_->parts) {
      if (!part.to_blame || part.begin < done) continue;
      draw_until(part.begin);
      draw_letters(part.begin, part.end,
                   script_style(s_.t().danger.faded(0.72F).over(s_.t().accent)));
      underline(part.begin, part.end, false);
      done = part.end;
    }
  }
  draw_until(text_.size());
  if (const script::LineError* error = shown_error(c_, pane_, number_))
    underline(error->begin, error->end, true);
}

void ShownScriptLine::draw_gutter(bool has_caret, bool covered) const {
  const bool after_last = text_.empty() && number_ == pane_.text.paragraphs() && number_ > 1;
  if (!shows_first_row() || (after_last && !has_caret)) return;
  const scene::Theme& t = s_.t();
  scene::Style style =
      script_style(current_ || has_caret ? t.accent : t.ink3, current_ ? 700 : 400);
  if (failure_ != nullptr) style = script_style(t.danger, 700);
  style.anchor = scene::Anchor::kEnd;
  s_.list().text(columns_.text - (columns_.is_narrow ? 8.0F : 10.0F), top_ + kScriptBaseline,
                 std::to_string(number_), style);
  Touch touch;
  if (!covered && (line_.stop || (has_command() && !is(LineState::kNothing)))) {
    const std::string name = "script.stop:" + std::to_string(number_);
    touch =
        s_.touch(name, {0, top_ - columns_.air, columns_.text - 6, kScriptRow + 2 * columns_.air},
                 true, false);
    if (touch.hovered)
      s_.tip(name, touch,
             {line_.stop ? tr("Click to remove this stop") : tr("Click to stop before this line")});
  }
  if (touch.clicked) c_.out.emplace_back(InScript{InScript::What::kToggleStop, number_});
  const float x = columns_.is_narrow ? 8 : 11, y = top_ + kScriptRow / 2;
  if (current_ && line_.stop) {
    s_.list().rect({x - 7, y - 7, 14, 14}, 3, {.fill = t.ink});
    s_.list().path({{x - 3, y - 4}, {x + 4, y}, {x - 3, y + 4}}, true, {.fill = t.sunken});
  } else if (current_) {
    s_.list().path({{x - 4, y - 5}, {x + 5, y}, {x - 4, y + 5}}, true, {.fill = t.accent});
  } else if (line_.stop || touch.hovered) {
    s_.list().push_alpha(line_.stop ? 1 : 0.35F);
    scene::draw_tape_sign(s_.pen(), x, y, scene::TapeMark::kStop);
    s_.list().pop_alpha();
  }
}

std::string ShownScriptLine::result_words() const {
  if (is_left_out()) return tr("left out");
  if (failure_ != nullptr && failure_->violation) return tr("violated");  // the note names it
  if (is(LineState::kRunning)) return tr("running…");
  if (line_.run == nullptr || is(LineState::kWaiting))
    return has_command() && shown_error(c_, pane_, number_) == nullptr ? tr("not run yet") : "";
  return line_.run->result.text();
}

scene::Style ShownScriptLine::result_style() const {
  const scene::Theme& t = s_.t();
  if (fails_ && !line_.faded) return {.size = 13, .color = t.danger, .weight = 600};
  if (line_.run == nullptr || !line_.run->to || is_left_out()) return {.size = 13, .color = t.ink3};
  return {.size = 13, .color = line_.changed && !line_.faded ? t.warn : t.ink2};
}

void ShownScriptLine::touch_result(const std::string& words, const std::string& time,
                                   float column) const {
  const float left = columns_.is_trace ? columns_.text - 5 : column - 6;
  const std::string name = "script:" + std::to_string(number_);
  const scene::Box box{left, top_ - columns_.air, columns_.right - left,
                       rows_.back().y + kScriptRow + 2 * columns_.air - top_};
  const Touch touch = s_.touch(name, box, true, false);
  if (columns_.is_narrow) pane_.notes.push_back(box);  // it covers the text field
  if (touch.hovered) {
    const std::string go = tr("Click to go to tick {1}", time);
    s_.tip(name, touch, words.empty() ? Tip{go} : Tip{words, go});
    s_.list().rect({box.x, box.y, box.w + 5, box.h}, 5, {.fill = s_.t().ink.faded(0.08F)});
  }
  if (touch.clicked) c_.out.emplace_back(InScript{InScript::What::kGoToLine, number_});
}

float ShownScriptLine::draw_time(const std::string& time, float wanted) const {
  const scene::Style style{.size = 12,
                           .color = current_ || fails_ ? s_.t().ink2 : s_.t().ink3,
                           .face = scene::Face::kMono,
                           .anchor = scene::Anchor::kEnd};
  const float beside = columns_.right - s_.list().width(time, style) - 4,
              whole = columns_.right + 4;
  const bool crowded = wanted > beside && !columns_.is_trace;
  // A line that takes no time would only repeat the time above it, so its result gets the room.
  if (crowded && rows_.size() == 1 && line_.run->from && line_.run->from->at == line_.run->to->at)
    return whole;
  const bool below = crowded && rows_.size() > 1 && wanted <= whole;
  s_.list().text(columns_.right, top_ + kScriptBaseline + (below ? kScriptRow : 0), time, style);
  return below ? whole : beside;
}

float ShownScriptLine::widen_result(float lacking) const {
  const float unused = columns_.results - rows_.front().row->edges.back().x - 12;
  const float more = std::min(lacking + 1, unused);
  if (more <= 0) return 0;
  if (!current_ && failure_ == nullptr)
    s_.list().rect({columns_.results - more, top_, more + 4, kScriptRow}, 4,
                   {.fill = results_paper(s_.t())});
  return more;
}

void ShownScriptLine::draw_result(bool covered) const {
  if (!shows_first_row()) return;
  const scene::Theme& t = s_.t();
  const std::string words = result_words();
  const bool ended = line_.run != nullptr && line_.run->to && !is_left_out() &&
                     !is(LineState::kNothing) && !is(LineState::kRunning);
  const std::string time = ended ? sim::screen_text(line_.run->to->at) : "";
  float left = columns_.results + 9, right = columns_.right + (columns_.is_narrow ? 0.0F : 4.0F);
  const scene::Style style = result_style();
  float sign = fails_ || is(LineState::kHeld) ? 18 : 0;
  const float width = s_.list().width(words, style), wanted = left + sign + width;
  bool has_words = true;
  if (columns_.is_narrow) {
    // The words give way first, and then the sign.
    const float unused = right - rows_.front().row->edges.back().x - 8;
    has_words = sign + width <= unused;
    if (sign > unused) sign = 0;
    left = right - sign - (has_words ? width + 1 : 0);
  }
  if (ended && !covered)
    touch_result(words, time, columns_.is_narrow ? std::min(left, right - 12) : left);
  s_.list().push_alpha(line_.faded && ended ? 0.5F : 1);
  if (ended && columns_.has_times) right = draw_time(time, wanted);
  if (wanted > right && !words.empty() && rows_.size() == 1 && !columns_.is_narrow)
    left -= widen_result(wanted - right);
  if (sign > 0) {
    scene::draw_icon(s_.pen(), fails_ ? scene::Icon::kCross : scene::Icon::kCheck, left + 7,
                     top_ + kScriptRow / 2, fails_ ? t.danger : t.ink2, 0.82F);
    left += sign;
  }
  // A long result goes on in the line's second row, if there is one.
  std::string_view rest = has_words ? std::string_view(words) : "";
  float baseline = top_ + kScriptBaseline;
  if (rows_.size() > 1 && !rest.empty() && width > right - left) {
    const std::string first = wrapped(*c_.gui.fonts, words, right - left, style).front();
    s_.list().text_within(left, baseline, first, right - left, style);
    rest.remove_prefix(std::min(rest.size(), rest.find_first_not_of(' ', first.size())));
    baseline += kScriptRow;
    right = columns_.right;
  }
  s_.list().text_within(left, baseline, rest, right - left, style);
  s_.list().pop_alpha();
}

void ShownScriptLine::draw_note() const {
  if (rows_.back().row->ends_paragraph)
    draw_line_note(c_, s_, pane_, columns_, number_, rows_.back().y + kScriptRow);
}

}  // namespace

void draw_script_lines(PanelContext& c, Surface& s, ScriptPane& pane, TextField& field,
                       const ScriptColumns& columns, bool covered) {
  const std::span<const TextField::ShownRow> rows = field.shown();
  std::vector<ShownScriptLine> lines;
  for (std::size_t first = 0, end = 0; first < rows.size(); first = end) {
    while (end < rows.size() && rows[end].row->paragraph == rows[first].row->paragraph) ++end;
    lines.emplace_back(c, s, pane, columns, rows.subspan(first, end - first)).draw_band();
  }
  pane.find.draw_matches(s, pane.text, field);
  field.draw_selection();
  pane.notes.clear();
  std::size_t paragraph = rows.front().row->paragraph;
  for (const ShownScriptLine& line : lines) {
    line.draw_gutter(pane.text.caret().paragraph == paragraph++ && field.active(), covered);
    line.draw_text();
    line.draw_result(covered);
    line.draw_note();
  }
}

}  // namespace ui

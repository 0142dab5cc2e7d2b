#include "app/front_ends/window/panels/lessons/lesson_slider.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "app/front_ends/window/actions/actions.h"
#include "app/front_ends/window/learning/lesson_run.h"
#include "app/front_ends/window/panels/panel_context.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/widgets.h"
#include "app/teaching/lesson/wrap.h"

namespace ui {
namespace {

using lesson::SentencePart;
using scene::Anchor;
using scene::Box;
using scene::Style;

constexpr std::string_view kName = "lesson.slider:";
constexpr float kNumber = 15;

// A piece of the sentence that is drawn in one style.
struct Piece {
  std::string text;
  Style style;
  float room = 0;  // for the widest number that may stand there, so that no line ends elsewhere
  bool value = false;
};
using GluedPieces = std::vector<Piece>;  // what stays together in a line

class SliderView {
 public:
  SliderView(Surface& s, UiState& state, LessonSliders::Slider& now, const lesson::Slider& slider,
             Box place, const ProseLook& look)
      : s_(s),
        t_(s.t()),
        state_(state),
        slider_(slider),
        now_(now),
        name_(std::string(kName) + std::to_string(slider.line)),
        place_(place),
        look_(look) {}

  float draw() {
    if (!now_.work.done()) {
      now_.work.follow(now_.at);
      state_.stale = true;
    }
    const std::size_t before = now_.at;
    float y = draw_sentence(place_.y + look_.lead * 0.75f);
    if (!now_.work.error().empty()) {
      y = paragraph(s_, place_.x, y, now_.work.error(), place_.w, {.size = 14, .color = t_.danger},
                    20);
    } else {
      y = draw_plot(y - look_.lead + 8);
    }
    if (now_.at != before) state_.stale = true;
    return y;
  }

 private:
  const std::optional<lesson::Totals>& totals(std::size_t value) const {
    return now_.work.curve()[value];
  }
  std::string value_text(std::size_t value) const { return sim::short_text(slider_.values[value]); }
  std::string result_text(std::size_t measure, std::size_t value) const {
    return totals(value) ? lesson::result_text((*totals(value))[measure]) : "…";
  }

  // The sentence

  Piece piece_of(const SentencePart& part) const {
    Style style{.size = look_.size, .color = t_.ink, .weight = 600};
    Piece piece;
    std::string widest;
    if (part.kind == SentencePart::Kind::kValue) {
      piece.value = true;
      piece.text = value_text(now_.at);
      style.color = t_.accent;
      for (std::size_t i = 0; i < slider_.values.size(); ++i) {
        if (value_text(i).size() > widest.size()) widest = value_text(i);
      }
    } else {
      piece.text = result_text(part.measure, now_.at);
      widest = slider_.measures[part.measure].counts ? std::to_string(slider_.runs) : "00.0";
    }
    piece.style = style;
    piece.room = s_.list().width(widest, style);
    return piece;
  }

  std::vector<GluedPieces> glued() const {
    std::vector<GluedPieces> out;
    const auto add = [&out](Piece piece) {
      if (out.empty() || lesson::breaks_between(out.back().back().text, piece.text)) {
        out.emplace_back();
      }
      out.back().push_back(std::move(piece));
    };
    for (const SentencePart& part : slider_.sentence) {
      if (part.kind != SentencePart::Kind::kText) {
        add(piece_of(part));
        continue;
      }
      Style style{.size = look_.size, .color = look_.color};
      if (part.span.strong) style = {.size = look_.size, .color = t_.ink, .weight = 600};
      if (part.span.code) style.face = scene::Face::kMono;
      const bool blank_first = part.span.text.front() == ' ' || part.span.text.front() == '\n';
      if (blank_first && !out.empty()) out.back().back().text += ' ';
      for (const std::string& text : lesson::pieces_of(part.span.text))
        add({text, style, 0, false});
    }
    return out;
  }

  float draw_sentence(float y) {
    float x = 0, taken = 0;  // with the widest numbers
    for (const GluedPieces& word : glued()) {
      float room = 0, blank = 0;
      for (const Piece& piece : word) {
        const std::string seen = piece.text.substr(0, piece.text.find_last_not_of(' ') + 1);
        const float w = s_.list().width(seen, piece.style);
        room += blank + std::max(piece.room, w);
        blank = s_.list().width(piece.text, piece.style) - w;
      }
      if (x > 0 && taken + room > place_.w) {
        y += look_.lead;
        x = taken = 0;
      }
      taken += room + blank;
      for (const Piece& piece : word) {
        const float w = s_.list().width(piece.text, piece.style);
        if (piece.value) {
          draw_value(piece, place_.x + x, y);
        } else {
          s_.list().text(place_.x + x, y, piece.text, piece.style);
        }
        x += w;
      }
    }
    return y + look_.lead;
  }

  // The number that one takes with the mouse and draws to the side.
  void draw_value(const Piece& piece, float x, float y) {
    const float w = s_.list().width(piece.text.substr(0, piece.text.find(' ')), piece.style);
    const Box box{x - 5, y - look_.size - 2, w + 10, look_.size + 11};
    const std::string name = name_ + ".value";
    const Touch touch = s_.touch(name, box, true, false);
    tip(name, touch);
    if (touch.hovered || touch.held) s_.list().rect(box, 5, {.fill = t_.select});
    s_.list().text(x, y, piece.text, piece.style);
    s_.list().line({x, y + 4.5f}, {x + w, y + 4.5f},
                   {.stroke = t_.accent, .width = 1.5f * t_.line});
    if (!touch.held) {
      now_.held = false;
      return;
    }
    if (!std::exchange(now_.held, true)) {
      now_.held_at = s_.mouse().x;
      now_.held_on = now_.at;
    }
    constexpr float kPerValue = 14;
    go_to(static_cast<float>(now_.held_on) + (s_.mouse().x - now_.held_at) / kPerValue);
    s_.gui().focus = name_;
  }

  void tip(const std::string& name, const Touch& touch) {
    if (touch.hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
    if (s_.gui().focus == name_) return;  // who has moved it knows, and wants to see what comes
    s_.tip(name, touch,
           {tr("Move it, and see what comes of it"),
            tr("With the mouse, or with the arrow keys. Each value was tried in {1} runs.",
               slider_.runs),
            ""});
  }

  void go_to(float value) {
    const float last = static_cast<float>(slider_.values.size() - 1);
    now_.at = static_cast<std::size_t>(std::lround(std::clamp(value, 0.0f, last)));
  }

  // The plot: a column for each value, the track with its handle, the values.

  float column_width() const { return place_.w / static_cast<float>(slider_.values.size()); }
  float middle(std::size_t value) const {
    return place_.x + column_width() * (static_cast<float>(value) + 0.5f);
  }

  // Height of a result's columns, with the number above them.
  float strip() const { return look_.lead * 2.5f; }

  float draw_plot(float top) {
    const float strips = strip() * static_cast<float>(slider_.measures.size());
    const float track = top + strips + 13, bottom = track + 26;
    const std::string columns = name_ + ".columns";
    const Touch above = s_.touch(columns, {place_.x, top, place_.w, strips}, true, false);
    const Touch touch = s_.touch(name_, {place_.x, track - 11, place_.w, bottom - track + 11});
    tip(columns, above);
    tip(name_, touch);
    if (above.held || touch.held) {
      go_to((s_.mouse().x - place_.x) / column_width() - 0.5f);
      s_.gui().focus = name_;
    }
    if (touch.focused) take_keys();
    for (std::size_t i = 0; i < slider_.measures.size(); ++i) {
      draw_strip(i, top + strip() * static_cast<float>(i));
    }
    if (!now_.work.done()) {
      s_.list().text(place_.x + place_.w, top + 10,
                     tr("{1} of {2} values tried", now_.work.known(), slider_.values.size()),
                     {.size = 12, .color = t_.ink2, .anchor = Anchor::kEnd});
    }
    s_.list().line({middle(0), track}, {middle(slider_.values.size() - 1), track},
                   {.stroke = t_.control, .width = 3, .round = true});
    const bool lit = above.hovered || touch.hovered || touch.held;
    s_.list().circle(middle(now_.at), track, lit ? 8.0f : 7.0f, {.fill = t_.accent});
    s_.list().circle(middle(now_.at), track, 3, {.fill = t_.panel});
    draw_values(track + 22);
    return bottom + 12;
  }

  void take_keys() {
    const auto at = static_cast<float>(now_.at);
    if (key_pressed(key::kRight) || key_pressed(key::kUp)) go_to(at + 1);
    if (key_pressed(key::kLeft) || key_pressed(key::kDown)) go_to(at - 1);
    if (key_pressed(key::kHome)) go_to(0);
    if (key_pressed(key::kEnd)) go_to(static_cast<float>(slider_.values.size()));
  }

  void draw_strip(std::size_t measure, float top) {
    const float base = top + strip() - 2, room = base - top - kNumber;
    // A share of all runs, or of the highest average.
    std::uint64_t most = slider_.measures[measure].counts ? slider_.runs * 1000 : 1;
    for (const auto& each : now_.work.curve()) {
      if (each) most = std::max(most, (*each)[measure]);
    }
    s_.list().line({place_.x, base + 0.5f}, {place_.x + place_.w, base + 0.5f},
                   {.stroke = t_.divider, .width = 1});
    const float w = std::min(28.0f, column_width() * 0.72f);
    for (std::size_t i = 0; i < slider_.values.size(); ++i) {
      if (!totals(i)) continue;
      const auto share = static_cast<float>(static_cast<double>((*totals(i))[measure]) /
                                            static_cast<double>(most));
      const float h = share * room;
      const bool here = i == now_.at;
      // Nothing is a result, too: it has a foot where what is not known has none.
      const float seen = std::max(2.0f, h);
      s_.list().rect({middle(i) - w / 2, base - seen, w, seen}, std::min(1.5f, seen / 2),
                     {.fill = here ? t_.accent : t_.control});
      if (!here) continue;
      s_.list().text(middle(i), base - h - 4, result_text(measure, i),
                     {.size = 12.5f, .color = t_.ink, .weight = 600, .anchor = Anchor::kMiddle});
    }
  }

  // The present one, and of the others as many as have room.
  void draw_values(float y) {
    const Style style{.size = 12.5f, .color = t_.ink2, .anchor = Anchor::kMiddle};
    Style chosen = style;
    chosen.color = t_.accent;
    chosen.weight = 600;
    std::vector<std::pair<float, float>> taken;
    const auto draw = [&](std::size_t value, const Style& as) {
      const float half = s_.list().width(value_text(value), as) / 2 + 4, x = middle(value);
      for (const auto& [from, to] : taken) {
        if (x + half > from && x - half < to) return;
      }
      taken.emplace_back(x - half, x + half);
      s_.list().text(x, y, value_text(value), as);
    };
    draw(now_.at, chosen);
    draw(0, style);
    draw(slider_.values.size() - 1, style);
    for (std::size_t i = 1; i + 1 < slider_.values.size(); ++i) draw(i, style);
  }

  Surface& s_;
  const scene::Theme& t_;
  UiState& state_;
  const lesson::Slider& slider_;
  LessonSliders::Slider& now_;
  const std::string name_;
  const Box place_;
  const ProseLook look_;
};

}  // namespace

LessonSliders::Slider& LessonSliders::of(const lesson::Slider& slider) {
  return sliders_.try_emplace(slider.rules, slider).first->second;
}

void LessonSliders::finish() {
  for (auto& [rules, slider] : sliders_) slider.work.finish();
}

float draw_slider(PanelContext& c, Surface& s, LessonRun& run, const lesson::Slider& slider,
                  Box place, const ProseLook& look) {
  if (!run.sliders) run.sliders = std::make_shared<LessonSliders>();
  return SliderView(s, c.state, run.sliders->of(slider), slider, place, look).draw();
}

void finish_sliders(LessonRun* run) {
  if (run != nullptr && run->sliders) run->sliders->finish();
}

bool slider_takes(std::string_view focus, int key) {
  const bool moves = key == key::kLeft || key == key::kRight || key == key::kUp ||
                     key == key::kDown || key == key::kHome || key == key::kEnd;
  return moves && focus.starts_with(kName);
}

}  // namespace ui

// A notice above the stage. It says where the user's own core first differs from Raft's rules, that
// the user must start the core, or what a link or a lesson asks the user to look at.

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/program.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/printable.h"

namespace ui {
namespace {

struct Sentence {
  std::string what, more, rule;
  std::string button;  // empty: there is nothing to do
  bool difference = false;
};

Sentence about_end() {
  return {tr("The recording ends here, and your program does not run"), tr("Start it to continue."),
          "", tr("Start it…"), false};
}

Sentence about_look(const LookAt& look) {
  return {characters::printable(look.sentence),
          look.lesson.empty() ? tr("The web address that you opened says this.")
                              : tr("From the lesson “{1}”", look.lesson),
          "", look.path.empty() ? "" : tr("Back to the lesson")};
}

bool is_proved_later(const check::Difference& difference) {
  return difference.evidence.events != difference.at.events;
}

Sentence about_difference(const check::Difference& first, const sim::Position& now) {
  const std::string event = words::grouped(first.at.events);
  const std::string where = first.suspicion ? tr("First suspicion, event {1}.", event)
                                            : tr("First difference, event {1}.", event);
  Sentence out{first.text.capitalised().text(),
               tr("{1} {2}", first.rule.capitalised().text(), where), std::string(first.cite), "",
               true};
  if (now.events != first.at.events)
    out.button = is_proved_later(first) ? tr("Show it in Step") : tr("Go there");
  return out;
}

void press(PanelContext& c, const check::Difference* first) {
  if (first == nullptr) {
    c.out.emplace_back(c.state.needs_program ? action::kOwnCore : action::kLessonReturn);
    return;
  }
  c.state.page = Page::kProgram;
  c.state.pane_open = true;
  // Only Step looks ahead, and so knows of the difference at its event.
  if (is_proved_later(*first)) c.out.emplace_back(action::kStepMode);
  c.out.emplace_back(GoToPosition{first->at});
}

}  // namespace

const check::Difference* told_difference(const PanelContext& c) {
  // Step has its own card for a difference.
  if (c.state.shown.has(Show::kStep)) return nullptr;
  if (c.view.config.program == nullptr || c.state.own<WatchState>().difference_closed ||
      c.state.needs_program)
    return nullptr;
  return first_difference_of(c.run.session());
}

float draw_own_sentence(PanelContext& c, Surface& s, float x, float y) {
  const check::Difference* first = told_difference(c);
  const bool linked = !c.state.needs_program && first == nullptr;
  if (linked && c.state.look_at.sentence.empty()) return 0;
  const Sentence sentence = linked                  ? about_look(c.state.look_at)
                            : c.state.needs_program ? about_end()
                                                    : about_difference(*first, c.view.position);

  const scene::Theme& t = s.t();
  const bool small = c.layout.small;
  constexpr float kSign = 50, kClose = 34;
  scene::Box box{x, y, s.w() - 2 * x, 0};
  const float button_w = sentence.button.empty() ? 0 : button_width(s, sentence.button, "") + 10;
  const float room = box.w - kSign - button_w - kClose - 8;
  // Use large letters if the sentence fits on one line.
  scene::Style title{.size = small ? 15.0f : 20.0f, .color = t.ink, .weight = 600};
  if (s.list().width(sentence.what, title) > room) title.size = small ? 14.0f : 16.0f;
  std::vector<std::string> lines = wrapped(s.list().measure(), sentence.what, room, title);
  lines.resize(std::min<std::size_t>(lines.size(), linked ? 4 : 2));
  const float step = title.size + 5;
  const bool reason = !small || lines.size() == 1;
  box.h = 20 + step * static_cast<float>(lines.size()) + (reason ? 20.0f : 0.0f);
  s.list().rect(box, 8, {.fill = t.select, .stroke = t.accent, .width = 1.5f * t.line});
  if (sentence.difference) {
    scene::draw_not_equal(s.pen(), box.x + 26, box.y + box.h / 2, 11, true);
  } else {
    scene::draw_icon(s.pen(), linked ? scene::Icon::kHand : scene::Icon::kPause, box.x + 26,
                     box.y + box.h / 2, t.accent);
  }
  float line = box.y + 6 + step;
  for (const std::string& text : lines) {
    s.list().text(box.x + kSign, line, text, title);
    line += step;
  }
  if (reason)
    s.list().text_within(box.x + kSign, line, sentence.more, room, {.size = 14, .color = t.ink2});
  const Touch touch = s.touch("core.sentence", {box.x, box.y, kSign + room, box.h}, true, false);
  s.tip("core.sentence", touch, {sentence.what, sentence.more, sentence.rule});
  if (button_w > 0 &&
      button(s, "core.go",
             {box.right() - kClose - button_w, box.y + box.h / 2 - 15, button_w - 10, 30},
             {.label = sentence.button}))
    press(c, first);
  const scene::Box close{box.right() - kClose, box.y + box.h / 2 - 14, 28, 28};
  const Touch closing = s.touch("core.close", close);
  s.tip("core.close", closing, {tr("Put this away"), "", ""});
  if (closing.hovered) s.list().rect(close, 5, {.fill = t.raised});
  scene::draw_icon(s.pen(), scene::Icon::kCross, close.x + 14, close.y + 14, t.ink2, 0.7f);
  if (closing.clicked && linked) c.state.look_at = {};
  if (closing.clicked && !linked)
    (c.state.needs_program ? c.state.needs_program : c.state.own<WatchState>().difference_closed) ^=
        true;
  return box.bottom();
}

}  // namespace ui

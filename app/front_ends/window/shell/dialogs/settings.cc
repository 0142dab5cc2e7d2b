// View > Settings.
#include <algorithm>
#include <cmath>

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/requests.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/state/settings.h"
#include "app/support/characters/page_address.h"

namespace ui {
namespace {

long percent(double scale) { return std::lround(scale * 100); }

// Returns the note for the size setting. It explains why the size in use differs from the chosen
// size, or else gives the allowed range.
std::string about_size(const UiState& state, long shown) {
  const long chosen = percent(state.scale), room = percent(state.room);
  if (chosen > room) return tr("{1} % was chosen; this window has room for {2} %", chosen, room);
  if (shown > chosen)
    return tr("{1} % was chosen; high contrast is larger where there is room", chosen);
  return tr("75 to 300 %");
}

void draw_size_row(PanelContext& c, Column& box) {
  const long shown = percent(static_cast<double>(c.gui.k));
  const long most = percent(std::min(kLargestScale, c.state.room));
  ButtonOptions larger{.label = "+", .enabled = shown < most};
  if (!larger.enabled) larger.tip.what = tr("This window has room for {1} %", most);
  box.row(
      tr("Size"), about_size(c.state, shown),
      {piece::button("settings.smaller", {.label = "−"}, c.sends(action::kSmaller)),
       piece::label(std::to_string(shown) + " %", box.type().code, "100 %"),
       piece::button("settings.larger", larger, c.sends(action::kLarger)),
       piece::button("settings.natural", {.label = tr("Natural size"), .kind = ButtonKind::kQuiet},
                     c.sends(action::kNaturalSize))});
}

// The button that erases the learner's progress needs two clicks.
void draw_progress_row(PanelContext& c, Column& box) {
  const progress::Learnt& learnt = c.part<Learning>().memory().learnt();
  bool& sure = c.state.dialog.sure;
  const ButtonOptions forget{.label = sure ? tr("Yes, forget it all") : tr("Forget it…"),
                             .kind = sure ? ButtonKind::kDanger : ButtonKind::kPlain,
                             .enabled = !learnt.empty()};
  box.row(tr("What you have learnt"),
          learnt.empty() ? tr("nothing so far")
                         : tr("lessons: {1}, puzzles: {2}; stays on this machine",
                              learnt.lessons.size(), learnt.puzzles.size()),
          {piece::button("settings.forget", forget, [&] {
            if (sure) c.out.emplace_back(ForgetLearnt{});
            sure = !sure;
          })});
}

Piece theme_choice(const PanelContext& c, std::string name) {
  const std::string_view theme = c.state.theme->name;
  return piece::choice(
      std::move(name),
      {{tr_later("Dark"), theme == "dark", c.sends(action::kDark)},
       {tr_later("Light"), theme == "light", c.sends(action::kLight)},
       {tr_later("High contrast"), theme == "projector", c.sends(action::kProjector)}});
}

Piece language_choice(const PanelContext& c, std::string name) {
  const bool chinese = c.state.language == words::Language::kChinese;
  return piece::choice(std::move(name), {{tr_later("English"), !chinese, c.sends(action::kEnglish)},
                                         {tr_later("中文"), chinese, c.sends(action::kChinese)}});
}

}  // namespace

void draw_settings(PanelContext& c, DialogBox& box) {
  UiState& state = c.state;
  box.row(tr("Theme"), "", {theme_choice(c, "settings.theme")});
  box.row(tr("Dark class picture"), tr("until Raftarium ends"),
          {piece::toggle("settings.dark_picture", state.own<DemoState>().dark)});
  box.row(tr("Language"), "", {language_choice(c, "settings.language")});
  draw_size_row(c, box);
  box.row(tr("Reduced motion"), tr("messages go in steps, nothing pulses"),
          {piece::toggle("settings.motion", state.reduced_motion)});
  const bool dragged = state.pane_width > 0 || state.logs_height > 0;
  box.row(tr("Sizes of panes"), tr("borders can be dragged"),
          {piece::button("settings.panes", {.label = tr("Reset"), .enabled = dragged},
                         [&] { state.pane_width = state.logs_height = 0; })});
  draw_progress_row(c, box);
  box.field(
      tr("The page that copied web addresses lead to"),
      {piece::input("settings.page", state.page_address, {.hint = "https://example.org/raft/"})});
  if (!state.page_address.empty() && !characters::is_page_address(state.page_address)) {
    box.text(tr("For other people's browsers, the address must begin with https:// or http://, and "
                "have no blanks, quotes, angle brackets or backslashes."),
             colored(box.type().body, box.theme().warn));
  }
  const std::string path = settings_path();
  box.text(path.empty() ? tr("Settings cannot be saved: there is no home folder")
                        : tr("kept in {1}", path),
           box.type().faint);
  box.foot({.no = tr("Close")});
}

}  // namespace ui

// Bookmarks and captions on the tape: a click goes there, a drag moves one, and a right-click names
// or deletes it.
#include "app/pictures/desk_picture/tape_marks.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"

#include "app/explaining/explain/run_words.h"
#include "app/front_ends/window/common/panels.h"
#include "app/simulation/session/bookmark_name.h"
#include "app/simulation/session/session.h"

namespace ui {

void ask_for_mark(UiState& state, std::optional<session::Mark> mark) {
  show_dialog(state, Dialog::kCaption);
  state.dialog.path = mark && session::is_named(*mark) ? mark->text : "";
  state.own<WatchState>().marks.caption = !mark || mark->kind == session::MarkKind::kNote;
  state.own<WatchState>().marks.edited = std::move(mark);
}

void touch_tape_marks(PanelContext& c, Surface& s, const scene::TapeScale& scale) {
  if (c.run.session() == nullptr || c.lesson != nullptr || c.puzzle != nullptr ||
      !c.why_off(action::kBookmark).empty())
    return;
  const scene::TapeInput& input = c.readings.tape.input;
  std::vector<session::Mark> marks;
  std::size_t number = 0;
  for (const scene::PlacedMark& placed : scene::place_marks(input, scale)) {
    const scene::TapeEvent& event = *placed.event;
    const bool caption = event.mark == scene::TapeMark::kCaption;
    if (!caption && event.mark != scene::TapeMark::kBookmark) continue;
    if (number == 0) marks = c.run.session()->all_marks();
    const std::string name = "mark:" + std::to_string(++number);
    const Touch touch = s.touch(name, {placed.x - 8, input.box.y, 16, 20}, true, false);
    const auto mark = std::find_if(marks.begin(), marks.end(), [&](const session::Mark& one) {
      return one.at.at == event.at && one.text == event.text &&
             one.kind == (caption ? session::MarkKind::kNote : session::MarkKind::kBookmark);
    });
    if (mark == marks.end()) continue;
    const sim::Instant pointed = std::min(scale.instant_at(s.mouse().x), input.tip);
    if (touch.held && ImGui::IsMouseDragging(ImGuiMouseButton_Left)) {
      c.state.own<WatchState>().marks.dragged = number;
      if (pointed != input.now) c.out.emplace_back(GoToInstant{pointed});
    } else if (!touch.held && c.state.own<WatchState>().marks.dragged == number) {
      c.state.own<WatchState>().marks.dragged = 0;
      c.out.emplace_back(ChangeMark{*mark, mark->text, pointed});
    } else if (touch.right_clicked || touch.double_clicked) {
      ask_for_mark(c.state, *mark);
    } else if (touch.clicked) {
      c.out.emplace_back(GoToPosition{mark->at});
    }
    if (!touch.held)
      s.tip(name, touch, {event.text, tr("Drag to move it. Right-click to name or delete it.")});
  }
}

}  // namespace ui

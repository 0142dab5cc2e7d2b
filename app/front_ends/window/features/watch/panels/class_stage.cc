// The class picture as the stage of Watch or Step, below the headline.
#include <algorithm>
#include <cstddef>

#include "app/front_ends/window/common/message_actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/panels/stage_headline.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/presenting/for_class/content.h"
#include "app/presenting/for_class/step_picture.h"
#include "raft/node_name.h"

namespace ui {
namespace {

// A lost message is gone, so a click opens the fact of its loss.
void touch_lost_messages(PanelContext& c, Surface& s, const picture::Content& content,
                         const picture::Marks& marks) {
  for (const picture::Message& message : content.messages) {
    for (const picture::Mark& mark : marks) {
      if (message.loss == 0 || mark.kind != picture::MarkKind::kMessage ||
          mark.number != message.id ||
          !s.touch("fact:" + std::to_string(message.loss), mark.box, true, false).clicked)
        continue;
      c.state.selected = {
          .kind = scene::Target::Kind::kFact, .fact = message.loss, .message = message.id};
      show_selection(c.state);
    }
  }
}

// Watch shows the rows of free play, as large as the stage allows. It has its own headline.
void draw_free_play_stage(PanelContext& c, Surface& s, const scene::Box& box) {
  const double speed = kTicksPerSecond * kSpeeds[static_cast<std::size_t>(c.state.speed)].factor;
  picture::Content content =
      presenting::content_of(c.stage, {.clients = true,
                                       .numbers = true,
                                       .counts_oldest = true,
                                       .news_after = c.stage.alarm() ? c.stage.alarm()->event : 0,
                                       .ticks_per_second = c.state.playing ? speed : 0,
                                       .client_traffic = true});
  content.warning = content.changes = {};  // the stage has its own frame and pills for that
  const picture::Needs needs{.form = picture::Form::kFreePlay, .counts = 1};
  const picture::Words none;
  picture::Frame frame = picture::inset_frame(box);
  if (!frame.narrow) frame.margin *= 2;  // a client's line runs there
  const picture::Marks marks = picture::draw(
      s.pen(), frame,
      {.content = content, .needs = needs, .words = none, .paper = false, .client_strip = true});
  if (c.gui.picture) return;
  touch_lost_messages(c, s, content, marks);
  touch_class_marks(c, s, marks);
}

}  // namespace

presenting::MarkedMessage marked_message(const PanelContext& c) {
  const Asking::Open* const question = c.part<Asking>().open();
  if (question != nullptr && question->answer)
    return presenting::message_of_answer(c.stage, *question->answer);
  return shows_one_event(c) ? presenting::message_of_step(c.stage) : presenting::MarkedMessage{};
}

void draw_step_stage(PanelContext& c, Surface& s, scene::Box box) {
  if (!c.state.shown.has(Show::kStep)) return draw_free_play_stage(c, s, box);
  picture::Content content = presenting::step_content(
      c.stage, shows_one_event(c) ? c.part<StepInWatch>().node() : c.state.selected_node(),
      marked_message(c));
  content.warning = content.changes = {};  // the stage has its own frame and pills for that
  const picture::Marks marks = presenting::draw_step_picture(s.pen(), box, content);
  if (!c.gui.picture) touch_class_marks(c, s, marks);
}

void touch_class_marks(PanelContext& c, Surface& s, const picture::Marks& marks) {
  UiState& state = c.state;
  const bool acts = !state.shown.hides_run();
  for (const picture::Mark& mark : marks) {
    if (mark.kind == picture::MarkKind::kMessage && c.layout.class_stage && acts &&
        find_message(c.view, mark.number) != nullptr) {
      const scene::Target target = scene::Target::of_message(mark.number);
      const Touch touch =
          s.touch("message:m" + std::to_string(mark.number), mark.box.inset(-3), true, false);
      if (touch.right_clicked) open_menu_on(state, target);
      if (touch.clicked) state.selected = target;
      if (touch.clicked) show_selection(state);
    }
    if (mark.kind != picture::MarkKind::kNode || !acts) continue;
    const scene::Target target = scene::Target::of_node(mark.node);
    const Touch touch = s.touch("node:" + raft::node_name(mark.node), mark.box, true, false);
    // In a puzzle or a game, a node has no buttons.
    if (touch.right_clicked || (touch.clicked && (c.layout.class_picture || c.layout.notes))) {
      open_menu_on(state, target);
    } else if (touch.clicked) {
      state.selected = state.selected == target ? scene::Target{} : target;
      if (c.layout.class_stage && state.selected == target) show_selection(state);
    }
  }
  const Touch touch = s.touch("stage", {0, 0, s.w(), s.h()}, true, false);
  if (!offer_marked_question(c, s, touch, marks) && touch.clicked) state.selected = {};
}

}  // namespace ui

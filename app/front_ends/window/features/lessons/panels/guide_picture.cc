// The picture of the lesson screen. A click on a node or a message makes the move that belongs to
// it. Without such a move, it opens the node's menu or its close-up.
#include <string>
#include <vector>

#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/panels/lesson_slider.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/lessons/panels/task_card.h"
#include "app/front_ends/window/features/lessons/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/pictures/class_picture/click_mark.h"
#include "app/presenting/for_student/student_picture.h"
#include "raft/node_name.h"

namespace ui {
namespace {

using picture::Mark;
using picture::MarkKind;

// A move that the student can make now.
struct ClickableMove {
  sim::Command command;
  Callback make;
  bool is_marked = false;
};

std::vector<ClickableMove> clickable_moves(PanelContext& c) {
  std::vector<ClickableMove> moves;
  if (c.puzzle != nullptr) {
    for (const puzzle::Move& move : c.puzzle->game().moves(*c.run.session())) {
      if (!std::holds_alternative<sim::Duplicate>(move.command))
        moves.push_back({move.command, once(c, move.command)});
    }
    return moves;
  }
  for (const lesson::Offer& offer : open_offers(*c.lesson)) {
    const lesson::Move& move = c.lesson->walk().attempt()->task().moves[offer.move];
    if (move.command && offer.can_be_pressed())
      moves.push_back({*move.command, once(c, PressMove{offer.move}),
                       offer.state == lesson::Offer::State::kNext});
  }
  return moves;
}

presenting::StudentPicture::Setting picture_setting(const PanelContext& c) {
  presenting::StudentPicture::Setting setting{
      .secrets = c.run.secrets(),
      .runs = c.state.playing,
      .seconds = static_cast<double>(ImGui::GetIO().DeltaTime)};
  if (c.state.own<WatchState>().keyboard_focus) setting.pointed_node = c.state.selected_node();
  if (c.puzzle != nullptr) {
    const puzzle::Game& game = c.puzzle->game();
    if (!game.puzzle().is_about_logs()) setting.form = picture::Form::kRing;
    setting.shows_stores = game.puzzle().is_about_stores();
    if (game.count() == 0) setting.news_after = c.view.position.events;
    setting.hides_mistakes = c.puzzle->hides_mistakes();
    const scene::Target& hovered = c.puzzle->hovered;
    if (hovered.kind == scene::Target::Kind::kNode) setting.pointed_node = hovered.node;
    if (hovered.kind == scene::Target::Kind::kMessage) setting.pointed_message = hovered.message;
    return setting;
  }
  setting.walk = &c.lesson->walk();
  setting.sections = c.lesson->sections();
  setting.hides_mistakes = c.lesson->hides_mistakes();
  setting.is_away = c.lesson->away;
  setting.is_on_its_way = c.lesson->movement.has_value();
  setting.news_after = c.lesson->walk().beat_begins_at().events;
  setting.sample = slider_sample(*c.lesson);
  return setting;
}

class GuidePicture {
 public:
  GuidePicture(PanelContext& c, Surface& s)
      : c_(c), s_(s), picture_(c.part<Guide>().picture()), moves_(clickable_moves(c)) {}

  void draw() {
    const presenting::StudentPicture::Setting setting = picture_setting(c_);
    picture_.show(*c_.run.session(), setting);
    const scene::Box all{0, 0, s_.w(), s_.h()};
    const picture::Marks& marks =
        picture_.draw(s_.pen(), all, c_.part<Guide>().moves() && !c_.state.reduced_motion);
    if (!picture_.has_opened() && setting.sample == nullptr) {
      // A message may lie on a node, and both on the line of a cut.
      for (const MarkKind kind : {MarkKind::kMessage, MarkKind::kNode, MarkKind::kPartition}) {
        for (const Mark& mark : marks) {
          if (mark.kind == kind) touch(marks, mark);
        }
      }
      for (const ClickableMove& move : moves_) {
        if (move.is_marked) mark_move(marks, move);
      }
    }
    if (s_.touch("stage", all, true, false).clicked) picture_.open({});
  }

 private:
  void mark_move(const picture::Marks& marks, const ClickableMove& move) {
    const auto line = picture::draw_cut_here(s_.pen(), picture_.frame(), marks,
                                             presenting::node_cut_off_by(move.command, c_.view));
    if (line) {
      if (s_.touch("lesson.cut", *line, true, false).clicked) move.make();
    } else if (const Mark* mark = presenting::mark_of_command(marks, move.command, c_.view)) {
      const bool is_line = mark->kind == MarkKind::kPartition;
      picture::draw_click_mark(s_.pen(), picture_.frame(), mark->box.inset(is_line ? -8 : 0));
    }
  }

  // If a beat's task asks to deliver a message, any of its kind to the same node will do.
  bool is_like_asked_one(std::uint64_t id) const {
    const sim::MessageView* clicked = find_message(c_.view, id);
    if (c_.lesson == nullptr || clicked == nullptr || c_.lesson->walk().sentence() == nullptr)
      return false;
    return std::any_of(moves_.begin(), moves_.end(), [clicked](const ClickableMove& move) {
      const auto* asked = std::get_if<sim::Deliver>(&move.command);
      return asked != nullptr && asked->message.type == clicked->type &&
             asked->message.to == clicked->to;
    });
  }

  void touch(const picture::Marks& marks, const Mark& mark) {
    std::vector<const ClickableMove*> own;
    for (const ClickableMove& move : moves_) {
      if (presenting::mark_of_command(marks, move.command, c_.view) == &mark) own.push_back(&move);
    }
    if (mark.kind == MarkKind::kPartition) {
      if (own.size() == 1 && s_.touch("lesson.heal", mark.box.inset(-24), true, false).clicked)
        own.front()->make();
      return;
    }
    const bool is_node = mark.kind == MarkKind::kNode;
    const Touch touch = s_.touch(
        is_node ? "node:" + raft::node_name(mark.node) : "message:m" + std::to_string(mark.number),
        mark.box.inset(is_node ? 0 : -4), true, false);
    if (touch.hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (touch.clicked && own.size() == 1) return own.front()->make();
    if (touch.clicked && !is_node && is_like_asked_one(mark.number))
      return once(c_, sim::Command(sim::Deliver{{mark.number, "", {}, {}}}))();
    const bool has_menu = is_node || find_message(c_.view, mark.number) != nullptr;
    const bool wants_menu =
        !own.empty() || (c_.lesson != nullptr && asks_for_own_commands(*c_.lesson));
    if (has_menu && (touch.right_clicked || (touch.clicked && wants_menu))) {
      open_menu_on(c_.state, is_node ? scene::Target::of_node(mark.node)
                                     : scene::Target::of_message(mark.number));
    } else if (touch.clicked && !is_second_click(c_) &&
               (c_.lesson == nullptr || c_.lesson->walk().lesson().close_ups)) {
      picture_.open(is_node ? presenting::CloseUpOf{mark.node}
                            : presenting::CloseUpOf{.message = mark.number});
    }
  }

  PanelContext& c_;
  Surface& s_;
  presenting::StudentPicture& picture_;
  const std::vector<ClickableMove> moves_;
};

}  // namespace

void draw_guide_picture(PanelContext& c) {
  Pane s(c.gui, "###guide_picture", c.layout.stage, c.gui.theme->canvas);
  GuidePicture(c, s).draw();
}

}  // namespace ui

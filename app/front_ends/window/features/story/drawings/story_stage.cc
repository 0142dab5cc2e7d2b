// The chosen step in the class picture. A click on a node or an entry makes it the step's focus.
#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_requests.h"
#include "raft/node_name.h"

namespace ui::drawing {
namespace {

// A slide has the wide layout, so a pane that is a little too narrow for it draws smaller.
picture::Frame stage_frame(const scene::Box& box) {
  constexpr float kLeastWidth = 460, kWideLayout = 860;
  const picture::Frame inset = picture::inset_frame(box);
  if (!inset.narrow || box.w < kLeastWidth) return inset;
  return {box, box.w / kWideLayout, false, inset.margin};
}

// Returns what a click on the mark adds to a `focus`, or an empty text.
std::string focus_item(const picture::Mark& mark) {
  if (mark.kind == picture::MarkKind::kNode) return "node " + raft::node_name(mark.node);
  if (mark.kind != picture::MarkKind::kEntries || mark.entries.first != mark.entries.last)
    return "";
  return "log " + std::to_string(mark.entries.first);
}

}  // namespace

void draw_story_stage(PanelContext& c, const scene::Box& box) {
  // A lower pane needs its room for the nodes.
  constexpr float kLeastForTitle = 260, kLeastForText = 420;
  Pane s(c.gui, "###stage", box, c.gui.theme->canvas);
  StoryView& view = c.part<Storytelling>().view();
  const presenting::Deck* deck = view.deck();
  if (deck == nullptr) return;
  const std::size_t press = c.part<Storytelling>().press();
  picture::Words shown = presenting::words_of(
      c.part<Storytelling>().typed.as_typed(press, deck->outline()), deck->outline().names);
  if (s.h() < kLeastForText) {
    shown.text.clear();
    shown.options.clear();
  }
  if (s.h() < kLeastForTitle) shown.headline.clear();
  const scene::Box all{0, 0, s.w(), s.h()};
  const picture::Marks marks =
      picture::draw(s.pen(), stage_frame(all),
                    {view.content(press), deck->scene().needs(press), shown,
                     s.h() < kLeastForText ? picture::Bands{} : picture::usual_bands()});
  const Touch touch = s.touch("stage", all, true, false);
  for (const picture::Mark& mark : marks) {
    const std::string item = focus_item(mark);
    if (item.empty()) continue;
    const std::string node = raft::node_name(mark.node);
    const bool is_node = mark.kind == picture::MarkKind::kNode;
    c.gui.widgets.add(
        is_node ? "node:" + node : "entry:" + node + ":" + std::to_string(mark.entries.first),
        s.at(mark.box.x, mark.box.y), s.at(mark.box.right(), mark.box.bottom()), true);
    if (!touch.hovered || !mark.box.contains(s.mouse())) continue;
    s.tip("story.focus", touch, {tr("Click to point students at this, or to stop that")});
    if (touch.clicked) c.out.emplace_back(InStory{in_story::ToggleFocus{item}});
  }
}

}  // namespace ui::drawing

// The chosen step's slide. A click adds a close-up, or changes the step's focus.
#include <algorithm>
#include <optional>
#include <utility>

#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_requests.h"
#include "raft/node_name.h"

namespace ui::drawing {
namespace {

// The largest box in the shape of a slide, in the middle of the pane.
scene::Box slide_box(float width, float height) {
  constexpr float kShape = 16.0F / 9, kEdge = 8;
  const float w = std::max(1.0F, std::min(width - 2 * kEdge, (height - 2 * kEdge) * kShape));
  return {(width - w) / 2, (height - w / kShape) / 2, w, w / kShape};
}

// What the mouse does with a mark of the picture.
struct StageOffer {
  std::string widget{};  // empty: it does nothing
  std::string tip{};
  InStory click{};
  std::optional<InStory> right_click{};
};

StageOffer stage_offer(const picture::Mark& mark, const picture::Content& content) {
  using in_story::AddCloseUp;
  using in_story::ToggleFocus;
  const std::string node = raft::node_name(mark.node);
  if (mark.kind == picture::MarkKind::kNode)
    return {"node:" + node,
            tr("Click to add a close-up. Right-click to highlight it, or to stop that"),
            {AddCloseUp{.node = mark.node}},
            InStory{ToggleFocus{"node " + node}}};
  if (mark.kind == picture::MarkKind::kEntries && mark.entries.first == mark.entries.last) {
    const std::string index = std::to_string(mark.entries.first);
    return {"entry:" + node + ":" + index,
            tr("Click to point students at this, or to stop that"),
            {ToggleFocus{"log " + index}}};
  }
  const auto is_between_nodes = [&mark](const picture::Message& one) {
    return one.id == mark.number && one.client == 0;
  };
  if (mark.kind != picture::MarkKind::kMessage || mark.number == 0 ||
      std::none_of(content.messages.begin(), content.messages.end(), is_between_nodes))
    return {};
  return {"message:" + std::to_string(mark.number),
          tr("Click to add a close-up"),
          {AddCloseUp{.message = mark.number}}};
}

}  // namespace

void draw_story_stage(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###stage", box, c.gui.theme->canvas);
  StoryView& view = c.part<Storytelling>().view();
  const presenting::Deck* deck = view.deck();
  if (deck == nullptr) return;
  const std::size_t press = c.part<Storytelling>().press();
  const story::Scene typed = c.part<Storytelling>().typed.as_typed(press, deck->outline());
  const picture::Words shown = presenting::words_of(typed, deck->outline().names);
  const scene::Box all = slide_box(s.w(), s.h());
  picture::Content content = view.content(press);
  if (auto text = presenting::text_slide_of(typed, deck->outline().names)) content.exhibit = text;
  const picture::Marks marks =
      deck->draw(s.pen(), picture::slide_frame(all), press, {&shown, &content});
  s.list().rect(all, 0, s.pen().stroked(c.gui.theme->control, 1));
  const Touch touch = s.touch("stage", all, true, false);
  StageOffer hovered;
  for (const picture::Mark& mark : marks) {
    StageOffer offer = stage_offer(mark, content);
    if (offer.widget.empty()) continue;
    c.gui.widgets.add(offer.widget, s.at(mark.box.x, mark.box.y),
                      s.at(mark.box.right(), mark.box.bottom()), true);
    if (touch.hovered && mark.box.contains(s.mouse())) hovered = std::move(offer);
  }
  if (hovered.widget.empty()) return;
  s.tip("story.focus", touch, {hovered.tip});
  if (touch.clicked) c.out.emplace_back(hovered.click);
  if (touch.right_clicked && hovered.right_click) c.out.emplace_back(*hovered.right_click);
}

}  // namespace ui::drawing

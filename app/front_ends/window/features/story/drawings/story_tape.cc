// A story's tape: its steps above the band, a handle at each step's end, and the trimmed parts.
#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_panes.h"
#include "app/front_ends/window/features/story/story_requests.h"

namespace ui::drawing {
namespace {

constexpr float kStepsRow = 22, kBandTop = 20, kBandHeight = 26;

class StoryTape {
 public:
  StoryTape(PanelContext& c, Surface& s, const scene::Box& box)
      : c_(c),
        s_(s),
        box_(box),
        story_(c.part<Storytelling>()),
        played_(*story_.document()->played()) {
    scene::TapeInput& input = story_.view().tape();
    input.box = {box.x, box.y + kStepsRow, box.w, scene::kTapeHeight};
    input.now = story_.view().at().at;
    scale_ = scene::tape_scale(input);
  }

  void draw() {
    scene::build_tape(story_.view().tape(), s_.t(), s_.list());
    for (std::size_t step = 0; step < played_.parts.size(); ++step) draw_step(step);
    for (std::size_t step = 0; step + 1 < played_.parts.size(); ++step) draw_handle(step);
    for (std::size_t step = 0; step < played_.parts.size(); ++step) {
      if (s_.touch("story.span:" + std::to_string(step + 1), box_of(step), true, false).clicked)
        c_.out.emplace_back(InStory{in_story::ChooseStep{step}});
    }
    for (std::size_t i = 0; i < played_.trimmed.size(); ++i) draw_trim(i);
    if (const std::optional<sim::Position>& start = story_.trim_start()) {
      const float x = scale_.x_of(start->at), y = box_.y + kStepsRow + kBandTop;
      s_.list().line({x, y}, {x, y + kBandHeight}, {.stroke = s_.t().warn, .width = 2});
    }
    const Touch tape = s_.touch("tape", {box_.x, box_.y + kStepsRow, box_.w, scene::kTapeHeight});
    s_.tip("tape", tape, {tr("The run: drag to go to any moment")});
    if (!tape.held) return;
    c_.out.emplace_back(InStory{in_story::GoTo{pointed()}});
  }

 private:
  sim::Instant pointed() const { return scale_.instant_at(s_.mouse().x); }

  scene::Box box_of(std::size_t step) const {
    const story::Span span = played_.span_of(step);
    const float left = scale_.x_of(span.from.at);
    return {left, box_.y, std::max(1.0F, scale_.x_of(span.to.at) - left), kStepsRow - 2};
  }

  void draw_step(std::size_t step) {
    const scene::Box box = box_of(step);
    const bool chosen = step == story_.step();
    s_.list().rect(box, 3, {.fill = chosen ? s_.t().select : s_.t().raised});
    const scene::Style style{.size = 13, .color = chosen ? s_.t().ink : s_.t().ink2};
    const std::string number = std::to_string(step + 1);
    if (s_.list().width(number, style) + 12 > box.w) return;
    const bool titled = !c_.layout.tabbed && box.w > 70;
    s_.list().text_within(box.x + 8, box.y + 15,
                          titled ? number + "  " + story_.document()->title_of(step) : number,
                          box.w - 12, style);
  }

  // The stage follows the handle, and `move` is sent when the user lets go.
  void drag(const std::string& name, const scene::Box& bar, const Tip& tip, const InStory& move) {
    const Touch touch = s_.touch(name, {bar.x - 3, bar.y, bar.w + 6, bar.h}, true, false);
    std::string& dragged = c_.state.own<StoryPanes>().handle;
    if (touch.held && ImGui::IsMouseDragging(ImGuiMouseButton_Left)) {
      dragged = name;
      c_.out.emplace_back(InStory{in_story::DragHandle{pointed()}});
    } else if (!touch.held && dragged == name) {
      dragged.clear();
      c_.out.emplace_back(move);
    }
    const float x = dragged == name ? scale_.x_of(story_.view().at().at) - bar.w / 2 : bar.x;
    s_.list().rect({x, bar.y, bar.w, bar.h}, 2,
                   {.fill = touch.hovered || touch.held ? s_.t().accent : s_.t().ink2});
    if (!touch.held) s_.tip(name, touch, tip);
  }

  void draw_handle(std::size_t step) {
    drag("story.end:" + std::to_string(step + 1),
         {box_of(step).right() - 3, box_.y, 6, kStepsRow - 2},
         {tr("Drag to move the end of step {1}", step + 1)}, {in_story::MoveStepEnd{step}});
  }

  void draw_trim_handle(std::size_t number, const scene::Box& box, bool start) {
    drag((start ? "story.trim_start:" : "story.trim_end:") + std::to_string(number + 1),
         {(start ? box.x : box.right()) - 2, box.y + 3, 4, box.h - 6},
         {tr("Drag to trim more or less")},
         {in_story::MoveTrimEdge{played_.trimmed[number], start}});
  }

  void draw_trim(std::size_t number) {
    const story::Span span = played_.trimmed[number];
    const float left = scale_.x_of(span.from.at);
    const scene::Box box{left, box_.y + kStepsRow + kBandTop, scale_.x_of(span.to.at) - left,
                         kBandHeight};
    s_.list().rect(box, 3,
                   s_.pen().dashed(s_.t().control, 1, 3, 3).with_fill(s_.t().sunken.faded(0.85F)));
    if (span.surrounds(story_.view().at())) {
      const float now = scale_.x_of(story_.view().at().at);
      s_.list().line({now, box.y}, {now, box.bottom()}, {.stroke = s_.t().accent, .width = 2});
    }
    const scene::Style style{.size = 13, .color = s_.t().ink3};
    const float words = s_.list().width(tr("trimmed"), style);
    if (words + 56 < box.w)
      s_.list().text(box.x + (box.w - words) / 2, box.y + 17.5F, tr("trimmed"), style);
    for (const bool start : {true, false}) draw_trim_handle(number, box, start);
    if (box.w < 32) return;
    const std::string name = "story.untrim:" + std::to_string(number + 1);
    const Touch touch = s_.touch(name, {box.right() - 25, box.y, 20, box.h}, true, false);
    scene::draw_icon(s_.pen(), scene::Icon::kCross, box.right() - 15, box.y + box.h / 2,
                     touch.hovered ? s_.t().ink : s_.t().ink3, 0.7F);
    s_.tip(name, touch, {tr("Show this part again")});
    if (touch.clicked) c_.out.emplace_back(InStory{in_story::Untrim{span}});
  }

  PanelContext& c_;
  Surface& s_;
  scene::Box box_;
  Storytelling& story_;
  const story::Played& played_;
  scene::TapeScale scale_;
};

}  // namespace

Piece story_tape(PanelContext& c) {
  constexpr float kAbove = 8;
  return piece::strip(kAbove + kStepsRow + scene::kTapeHeight,
                      [&c](Surface& s, const scene::Box& box) {
                        // A column that only measures must not move anything.
                        if (s.visible(box))
                          StoryTape(c, s, {box.x, box.y + kAbove, box.w, box.h - kAbove}).draw();
                      });
}

}  // namespace ui::drawing

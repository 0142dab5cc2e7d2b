// The lecture editor's middle column: a row for each scene, which the mouse can drag.
#include <algorithm>
#include <cmath>

#include "app/front_ends/window/features/lectures/editor/screen.h"
#include "app/front_ends/window/features/lectures/requests.h"

namespace ui::lecture_screen {
namespace {

constexpr float kScenePitch = 72, kSceneHeight = 64, kSceneTop = 6;

scene::Box scene_slot(const Surface& s, std::size_t place) {
  return {kRim, kSceneTop + kScenePitch * static_cast<float>(place), s.w() - 2 * kRim,
          kSceneHeight};
}

void draw_scene_face(LectureEditor& editor, Surface& s, const scene::Box& row,
                     const own_lecture::DraftScene& one) {
  const bool roomy = row.w >= 440;
  for (const float x : {0.0F, 7.0F}) {
    for (const float y : {25.0F, 32.0F, 39.0F})
      s.list().circle(row.x + (roomy ? 14 : 9) + x, row.y + y, 1.7F, {.fill = s.t().ink2});
  }
  const scene::Box picture = roomy ? scene::Box{row.x + 34, row.y + 7, 89, 50}
                                   : scene::Box{row.x + 25, row.y + 12, 71, 40};
  const own_lecture::ScenePreview* preview = editor.preview_of(one);
  const bool broken = !editor.problem_of(one).empty();
  draw_small_sight(s, picture, 2, preview == nullptr || broken ? nullptr : preview->thumbnail());
  const float left = picture.right() + (roomy ? 15 : 10), room = row.right() - 66 - left;
  put_line(s, left, row.y + 21, one.title(), room, colored(strong_text(s), s.t().accent));
  if (!broken) {
    const bool crowded = preview != nullptr && preview->has_too_much_text(s.list().measure());
    put_line(s, left, row.y + 45,
             crowded ? tr("Too much text") : own_lecture::summary_of(one.scene, *one.facts), room,
             colored(soft_text(s), crowded ? s.t().danger : s.t().ink2));
    return;
  }
  scene::draw_warning(s.pen(), picture.x + picture.w / 2, picture.y + picture.h / 2, 1.2F,
                      s.t().danger, false);
  const std::string file = split_path(one.scene.file).rest;
  put_line(s, left, row.y + 45,
           one.facts->stamp.exists ? tr("{1} cannot be shown", file) : tr("{1} is missing", file),
           room, colored(soft_text(s), s.t().danger));
}

void draw_scene_row(PanelContext& c, LectureEditor& editor, Surface& s, const scene::Box& row,
                    std::size_t number) {
  if (!s.visible(row)) return;
  const own_lecture::DraftScene& one = editor.draft().scenes()[number];
  const std::string id = std::to_string(number + 1);
  const Touch touch = s.touch("editor.scene:" + id, {row.x, row.y, row.w - 64, row.h});
  const bool pressed = touch.held && ImGui::IsMouseClicked(ImGuiMouseButton_Left);
  if (pressed) editor.view.drag = {number, s.mouse().y - row.y};
  if (touch.clicked && !(editor.view.drag && editor.view.drag->lifted))
    c.out.emplace_back(EditLecture{LectureEdit::kChoose, number});
  const bool chosen = number == editor.chosen();
  const scene::Color edge = s.t().outlined ? s.t().divider : scene::Color{};
  s.list().rect(row, 8,
                {.fill = chosen || touch.hovered ? s.t().select : s.t().raised,
                 .stroke = chosen ? s.t().accent : edge,
                 .width = chosen ? 2.0F : 1.0F});
  draw_scene_face(editor, s, row, one);
  if (const auto minutes = minutes_field(s, editor.view, "editor.minutes:" + id,
                                         {row.right() - 62, row.y + 15, 52, 34}, one.scene.minutes))
    c.out.emplace_back(EditLecture{LectureEdit::kSetMinutes, number, *minutes});
}

void scroll_near_edges(Surface& s) {
  constexpr float kEdge = 24, kUnitsPerSecond = 600;
  const float y = s.mouse().y - ImGui::GetScrollY() / s.gui().k;
  const float way = kUnitsPerSecond * s.gui().k * std::min(ImGui::GetIO().DeltaTime, 0.1F);
  if (y < kEdge) ImGui::SetScrollY(std::max(0.0F, ImGui::GetScrollY() - way));
  if (y > s.h() - kEdge) ImGui::SetScrollY(ImGui::GetScrollY() + way);
}

// The other rows make room for the dragged one.
void draw_dragged_rows(PanelContext& c, LectureEditor& editor, Surface& s) {
  const LectureView::Drag drag = *editor.view.drag;
  const std::size_t last = editor.draft().scenes().size() - 1;
  const float top = std::clamp(s.mouse().y - drag.grip, kSceneTop, scene_slot(s, last).y);
  const auto place = static_cast<std::size_t>(std::lround((top - kSceneTop) / kScenePitch));
  for (std::size_t i = 0; i < last; ++i)
    draw_scene_row(c, editor, s, scene_slot(s, i < place ? i : i + 1), i < drag.scene ? i : i + 1);
  const scene::Box slot = scene_slot(s, place);
  s.list().rect({slot.x, slot.y - 5.5F, slot.w, 3}, 1.5F, {.fill = s.t().accent});
  s.list().circle(slot.x, slot.y - 4, 5, {.fill = s.t().accent});
  draw_scene_row(c, editor, s, {slot.x + kRim - 1, top, slot.w, slot.h}, drag.scene);
  scroll_near_edges(s);
  if (!ImGui::IsMouseDown(ImGuiMouseButton_Left))
    c.out.emplace_back(EditLecture{LectureEdit::kMove, drag.scene, place});
}

}  // namespace

void draw_scene_list(PanelContext& c, LectureEditor& editor, scene::Box box) {
  const std::size_t count = editor.draft().scenes().size();
  {
    Pane head(c.gui, "###editor.scenes_head", cut_top(box, kHeadingHeight + 2 - kSceneTop),
              c.gui.theme->canvas);
    const float x = put_line(head, kRim, 28, tr("Scenes"), head.w(), strong_text(head)) + 14;
    if (count > 1) put_line(head, x, 28, tr("Drag to reorder"), head.w() - x - 80, soft_text(head));
    if (count > 0)
      put_line(head, head.w() - kRim - 10, 28, tr("minutes"), 70,
               soft_text(head, scene::Anchor::kEnd));
  }
  Pane s(c.gui, "###editor.scenes", box, c.gui.theme->canvas, true);
  if (count == 0) {
    Column column(s, kRim, Gap::kMedium);
    column.text(tr("This lecture has no scenes yet. Add a lesson, or something of your own."),
                soft_text(s));
  }
  std::optional<LectureView::Drag>& drag = editor.view.drag;
  if (drag && (drag->scene >= count || !ImGui::IsMousePosValid())) drag.reset();
  if (drag && std::abs(s.mouse().y - drag->grip - scene_slot(s, drag->scene).y) > 5)
    drag->lifted = true;
  if (drag && drag->lifted) {
    draw_dragged_rows(c, editor, s);
  } else {
    for (std::size_t i = 0; i < count; ++i) draw_scene_row(c, editor, s, scene_slot(s, i), i);
  }
  if (!ImGui::IsMouseDown(ImGuiMouseButton_Left)) drag.reset();
  s.content(scene_slot(s, count).y);
  if (editor.view.reveals > 0 && !drag) s.scroll_into_sight(scene_slot(s, editor.chosen()));
}

}  // namespace ui::lecture_screen

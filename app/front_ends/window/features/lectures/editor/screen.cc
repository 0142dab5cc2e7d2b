#include "app/front_ends/window/features/lectures/editor/screen.h"

#include <algorithm>
#include <vector>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/lectures/requests.h"
#include "app/front_ends/window/state/leaving.h"
#include "app/front_ends/window/widgets/imgui_back_end.h"

namespace ui {
namespace lecture_screen {
namespace {

std::string saved_state(const LectureFile& file) {
  if (file.path().empty()) return tr("not saved yet");
  return file.is_unsaved() ? tr("changes not saved") : tr("saved");
}

// Draws the buttons from the right. Returns their left end.
float draw_top_buttons(PanelContext& c, LectureEditor& editor, Surface& s, scene::Point corner) {
  const bool roomy = s.w() >= 1200, has_scenes = !editor.draft().scenes().empty();
  const auto add = [&](const char* name, const ButtonOptions& options, const Request& request) {
    const float width = button_width(s, options.label, options.key) + (roomy ? 16 : 0);
    if (button(s, name, {corner.x - width, corner.y, width, 38}, options)) c.out.push_back(request);
    corner.x -= width + 8;
  };
  add("editor.save",
      {.label = tr("Save"),
       .key = roomy ? key_of(info(action::kSave)) : "",
       .kind = ButtonKind::kPrimary,
       .tip = {tr("Write the lecture, and copy your files beside it")}},
      action::kSave);
  add("editor.teach",
      {.label = tr("Teach"),
       .enabled = has_scenes,
       .tip = {tr("Start the lecture. When you end it, you are back here")}},
      EditLecture{LectureEdit::kTeach});
  add("editor.slides", {.label = tr("Slides…"), .enabled = has_scenes},
      EditLecture{LectureEdit::kSlides});
  add("editor.undo", {.label = tr("Undo"), .enabled = editor.file().can_undo()}, action::kUndo);
  return corner.x;
}

void draw_top(PanelContext& c, LectureEditor& editor, scene::Box& rest, float margin,
              float title_left) {
  const bool two_lines = rest.w < 720;
  Pane s(c.gui, "###editor.top", cut_top(rest, two_lines ? 108 : 64), c.gui.theme->panel);
  drawing::draw_logo(s.pen(), {margin + 12, 33}, 11);
  const std::string back = "‹ " + tr("All lectures");
  scene::Style link{.size = 16, .color = s.t().ink2};
  const scene::Box way{margin + 32, 16, s.list().width(back, link) + 12, 32};
  const Touch touch = s.touch("editor.back", way);
  put_line(s, way.x + 6, 32, back, way.w, touch.hovered ? colored(link, s.t().accent) : link);
  if (touch.clicked) c.out.emplace_back(BackToLectures{});

  const float buttons = draw_top_buttons(c, editor, s, {s.w() - margin, two_lines ? 60.0F : 13.0F});
  const float left = std::max(title_left, way.right() + 8),
              right = two_lines ? s.w() - margin : buttons;
  const scene::Box box{left, 13, std::min(right - left, s.w() < 1200 ? 220.0F : 280.0F), 38};
  if (const auto title =
          title_field(s, editor.view,
                      {"editor.title", box, editor.draft().title(),
                       colored(strong_text(s), s.t().accent), tr("Title of the lecture")}))
    c.out.emplace_back(EditLecture{.what = LectureEdit::kSetTitle, .text = *title});
  // Whether it is saved matters more than the end of a long name.
  LectureFile& file = editor.file();
  const std::string saved = " · " + saved_state(file);
  const float room = right - box.right() - 18,
              for_name = room - s.list().width(saved, soft_text(s));
  const std::string line =
      for_name < 60
          ? saved_state(file)
          : scene::shortened(s.list().measure(), file.title(), for_name - 2, soft_text(s)) + saved;
  if (room > 60) put_line(s, box.right() + 14, 32, line, room, soft_text(s));
}

// Shows the notice, or else the first line of the playlist that is not understood.
void draw_remark(PanelContext& c, LectureEditor& editor, scene::Box& rest, float margin) {
  const auto& unknown = editor.file().unknown_line();
  if (c.state.notice.empty() && !unknown) return;
  const auto content = [&](Column& column) {
    if (!c.state.notice.empty()) return column.text(c.state.notice, column.type().body);
    column.beside(
        piece::none(),
        [&](Column& middle) {
          middle.text(tr("Line {1} of the lecture is kept, but not understood: {2}",
                         unknown->scene.line, unknown->error),
                      middle.type().body);
        },
        piece::button("editor.comment", {.label = tr("Make it a comment")},
                      c.sends(EditLecture{LectureEdit::kCommentOut})));
  };
  const float height = std::min(height_of(c.gui, rest.w, margin, Gap::kSmall, content), rest.h / 3);
  Pane s(c.gui, "###editor.remark", cut_bottom(rest, height), c.gui.theme->select);
  draw_centred(s, margin, content);
}

void draw_one_column(PanelContext& c, LectureEditor& editor, scene::Box rest) {
  using Tab = LectureView::Tab;
  Tab& tab = editor.view.tab;
  {
    Pane s(c.gui, "###editor.tabs", cut_top(rest, 40), c.gui.theme->canvas);
    tab = static_cast<Tab>(segmented(s, "editor.tab", kRim, 8,
                                     {tr_later("Add"), tr_later("Scenes"), tr_later("This scene")},
                                     static_cast<int>(tab)));
  }
  if (tab == Tab::kAdd) draw_adding(c, editor, rest);
  if (tab == Tab::kScenes) draw_scene_list(c, editor, rest);
  if (tab == Tab::kSteps) draw_chosen_scene(c, editor, rest);
}

std::string what_is_edited(LectureEditor& editor) {
  const std::string lecture = shown_name(editor.file().name());
  if (editor.lesson_in_story().empty()) return tr("You are editing the lecture “{1}”", lecture);
  return editor.edits_in_place() ? tr("These slides of “{1}” are saved when you go back", lecture)
                                 : tr("You are editing a copy of these slides for “{1}”", lecture);
}

}  // namespace
}  // namespace lecture_screen

void draw_way_back(PanelContext& c, LectureEditor& editor) {
  Pane s(c.gui, "###editor.way_back", {0, c.layout.h, c.layout.w, kWayBackHeight},
         c.gui.theme->select);
  const auto choice = [&](const char* name, const std::string& label, ButtonKind kind,
                          LectureEdit what) {
    return piece::button(name, {.label = label, .kind = kind}, c.sends(EditLecture{what}));
  };
  const bool has_slides = !editor.lesson_in_story().empty();
  draw_centred(s, 16, [&](Column& column) {
    column.line(
        {s.w() < 600 ? piece::none()
                     : piece::text(lecture_screen::what_is_edited(editor), column.type().body),
         piece::fill(),
         has_slides
             ? piece::none()
             : choice("way_back.add",
                      c.state.shown.has(Show::kStory) ? tr("Add this story") : tr("Add this run"),
                      ButtonKind::kPrimary, LectureEdit::kAddCurrentRun),
         choice("way_back.return", tr("Back to the editor"),
                has_slides ? ButtonKind::kPrimary : ButtonKind::kPlain, LectureEdit::kResume),
         choice("way_back.hide", tr("Later"), ButtonKind::kQuiet, LectureEdit::kHideBar)});
  });
}

void draw_lecture_editor(PanelContext& c, LectureEditor& editor) {
  using namespace lecture_screen;
  scene::Box rest{0, 0, c.layout.w, c.layout.h};
  ImGui::GetBackgroundDrawList()->AddRectFilled({0, 0}, c.gui.display,
                                                im_color(c.gui.theme->canvas));
  const bool narrow = rest.w < 900;
  const float margin = rest.w < 1200 ? 16 : 32, adding = rest.w < 1200 ? 232 : 264;
  const float second = 2 * margin + adding;
  if (!ImGui::IsAnyItemActive()) editor.view.field.clear();
  draw_top(c, editor, rest, margin, narrow ? 0 : second);
  const scene::Box foot = cut_bottom(rest, rest.h < 780 ? 88 : 124);
  draw_remark(c, editor, rest, margin);
  rest = {margin - kRim, rest.y, rest.w - 2 * (margin - kRim), rest.h};
  if (narrow) {
    draw_one_column(c, editor, rest);
  } else {
    const float gap = margin - 2 * kRim;
    draw_adding(c, editor, cut_left(rest, adding + 2 * kRim));
    cut_left(rest, gap);
    draw_scene_list(c, editor,
                    cut_left(rest, std::min((rest.w < 1000 ? 0.52F : 0.475F) * rest.w, 680.0F)));
    cut_left(rest, gap);
    draw_chosen_scene(c, editor, rest);
  }
  draw_time_bar(c, editor, foot, margin, second);
  editor.view.reveals = std::max(editor.view.reveals - 1, 0);
}

}  // namespace ui

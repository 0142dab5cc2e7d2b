// The lecture editor's right column: the chosen scene as the class sees it, and its steps or text.
#include <algorithm>
#include <utility>

#include "app/front_ends/window/features/lectures/editor/screen.h"
#include "app/front_ends/window/features/lectures/requests.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/support/files/text_file.h"

namespace ui::lecture_screen {
namespace {

using own_lecture::DraftScene;

void draw_scene_head(PanelContext& c, LectureEditor& editor, Surface& s, const DraftScene& one) {
  const std::string remove = tr("Remove"), optional = tr("Optional");
  const scene::Style plain = colored(soft_text(s), s.t().ink);
  const float wide = button_width(s, remove, ""), checked = s.list().width(optional, plain) + 44;
  const scene::Box removes{s.w() - kRim - wide, 12, wide, 32},
      checks{removes.x - checked - 6, 12, checked, 32};
  const Field field{.name = "editor.name",
                    .box = {kRim, 12, checks.x - kRim - 6, 32},
                    .value = one.scene.is_picture() ? one.scene.title : one.title(),
                    .style = strong_text(s),
                    .hint = one.scene.is_picture() ? tr("Headline (optional)") : one.facts->title,
                    .focus = std::exchange(editor.view.names_scene, false)};
  if (const auto title = title_field(s, editor.view, field))
    c.out.emplace_back(EditLecture{LectureEdit::kRename, editor.chosen(), 0, *title});
  if (check_box(s, "editor.optional", checks, one.scene.optional))
    c.out.emplace_back(EditLecture{LectureEdit::kToggleOptional, editor.chosen()});
  put_line(s, checks.x + 36, 28, optional, checked, plain);
  if (button(s, "editor.remove", removes, {.label = remove}))
    c.out.emplace_back(EditLecture{LectureEdit::kRemove, editor.chosen()});
}

// Returns the row's height.
float draw_step_row(PanelContext& c, LectureEditor& editor, Surface& s, float top,
                    std::size_t number, bool previewed) {
  const DraftScene& one = editor.draft().scenes()[editor.chosen()];
  const own_lecture::SceneFacts::Step& step = one.facts->steps[number];
  const bool shown = own_lecture::shows_step(one.scene, number),
             asked = own_lecture::asks_in_step(one.scene, number);
  const std::size_t questions = shown ? step.questions.size() : 0;
  const scene::Box row{kRim, top, s.w() - 2 * kRim,
                       38 + 20 * static_cast<float>(step.questions.size())};
  const std::string id = std::to_string(number + 1);
  const auto toggle = [&](LectureEdit what) {
    c.out.emplace_back(EditLecture{what, editor.chosen(), number});
    editor.view.step = number;
  };
  if (previewed) s.list().rect(row, 8, {.fill = s.t().select});
  if (check_box(s, "editor.show:" + id, {row.x + 4, top + 3, 36, 32}, shown))
    toggle(LectureEdit::kToggleStep);
  if (s.touch("editor.step:" + id, {row.x + 42, top + 3, row.w - 84, row.h - 6}).clicked)
    editor.view.step = number;
  if (questions > 0 && check_box(s, "editor.ask:" + id, {row.right() - 40, top + 3, 36, 32}, asked))
    toggle(LectureEdit::kToggleQuestions);
  std::string remark = shown ? "" : tr("left out");
  if (questions > 0 && !asked) remark = tr("not asked");
  const float end = row.right() - (questions > 0 ? 44 : 12);
  put_line(s, end, top + 19, remark, row.w, soft_text(s, scene::Anchor::kEnd));
  put_line(s, row.x + 46, top + 19, id + "  " + step.title,
           end - row.x - 54 - s.list().width(remark, soft_text(s)),
           shown ? colored(strong_text(s), s.t().accent)
                 : scene::Style{.size = 16, .color = s.t().ink2});
  // A step that is left out keeps its height, so that the next click finds its box in place.
  for (std::size_t i = 0; i < step.questions.size(); ++i)
    put_line(s, row.x + 64, top + 41 + 20 * static_cast<float>(i), step.questions[i], row.w - 76,
             colored(soft_text(s), shown ? s.t().ink2 : s.t().ink3));
  return row.h;
}

std::string advice_for_scene(const own_lecture::SceneFacts& facts) {
  if (!facts.path.empty() && !facts.stamp.exists)
    return tr("Add a file of this name, and it takes its place here.");
  if (facts.kind != own_lecture::SceneFacts::Kind::kRun) return "";
  return tr(
      "Each press goes to the run’s next bookmark, or else to its next key moment. For your own "
      "words and questions, make a story of it.");
}

void add_slide_fields(PanelContext& c, LectureEditor& editor, Surface& s, Column& column,
                      const DraftScene& one) {
  const auto field = [&](const std::string& name, float height, std::string text,
                         LectureEdit what) {
    // With a name for each slide, the field's own Undo cannot bring back another slide's text.
    const std::string id = name + std::to_string(editor.chosen() + 1), before = text;
    input(s, id, column.picture(height), text, {.mono = false, .lines = 2});
    if (ImGui::GetIO().WantTextInput && c.gui.edited == id) editor.view.field = id;
    if (text != before) c.out.emplace_back(EditLecture{what, editor.chosen(), 0, text});
  };
  const own_lecture::ScenePreview* preview = editor.preview_of(one);
  const bool crowded = preview != nullptr && preview->has_too_much_text(s.list().measure());
  column.caption(tr("Text"), strong_text(s),
                 crowded ? tr("Too much text. Shorten it, or make two slides")
                         : tr("Markdown: - list, **bold**, `code`"),
                 colored(soft_text(s), crowded ? s.t().danger : s.t().ink2));
  field("editor.text:", std::clamp(s.h() - 190, 92.0F, 232.0F), one.scene.text,
        LectureEdit::kSetText);
  column.caption(tr("Notes"), strong_text(s), tr("Only you see them"), soft_text(s));
  field("editor.notes:", 56, one.scene.notes, LectureEdit::kSetNotes);
  const bool has_picture = one.scene.is_picture();
  column.flow({piece::button("editor.picture",
                             {.label = has_picture ? tr("Another picture…") : tr("Add a picture…")},
                             c.sends(EditLecture{LectureEdit::kAskForSlidePicture})),
               has_picture ? piece::button(
                                 "editor.no_picture", {.label = tr("Remove the picture")},
                                 c.sends(EditLecture{LectureEdit::kRemovePicture, editor.chosen()}))
                           : piece::none()},
              Gap::kSmall);
}

void add_presses_of_run(PanelContext& c, LectureEditor& editor, Column& column,
                        const DraftScene& one) {
  const own_lecture::ScenePreview* preview = editor.preview_of(one);
  if (preview == nullptr || !preview->problem().empty()) return;
  if (files::ending_of(one.scene.file) == ".raftrec")
    column.flow({piece::button("editor.make_story", {.label = tr("Make a story")},
                               c.sends(EditLecture{LectureEdit::kOpenInStory}))});
  column.gap(Gap::kMedium);
  // A long run has only one picture, which is none of its presses.
  if (preview->size() < 2) return;
  column.long_list(preview->size(), [&](Column& list, std::size_t press) {
    const std::string id = std::to_string(press + 1);
    const auto row = [&](Column& line) {
      line.line(
          {piece::text(id + "  " + preview->of_step(press)->words.headline, line.type().body)});
    };
    if (list.tile("editor.step:" + id,
                  {.chosen = press == editor.view.step.value_or(preview->size() - 1)}, row)
            .clicked)
      editor.view.step = press;
  });
}

void draw_scene_preview(LectureEditor& editor, Surface& s, const scene::Box& box,
                        const DraftScene& one) {
  const own_lecture::ScenePreview* preview = editor.preview_of(one);
  const std::string problem = editor.problem_of(one);
  const presenting::Sight* sight =
      preview == nullptr || !problem.empty() ? nullptr : preview->of_step(editor.previewed_step());
  draw_small_sight(s, box, 8, sight);
  if (sight != nullptr || preview == nullptr) return;
  Column column(s, {box.x + 16, box.y + 16}, box.w - 32);
  s.list().push_clip(box);
  std::string none = one.facts->steps.empty() ? tr("This run is too long for a preview.")
                                              : tr("This step has no preview.");
  if (!one.facts->steps.empty() && !own_lecture::shows_step(one.scene, editor.previewed_step()))
    none = tr("This step is left out. It runs unseen.");
  column.text(problem.empty() ? none : problem,
              colored(soft_text(s), problem.empty() ? s.t().ink2 : s.t().danger));
  s.list().pop_clip();
}

}  // namespace

void draw_chosen_scene(PanelContext& c, LectureEditor& editor, scene::Box box) {
  if (editor.draft().scenes().empty()) return;
  const DraftScene& one = editor.draft().scenes()[editor.chosen()];
  const std::size_t steps = one.facts->steps.size();
  {
    const float width = box.w - 2 * kRim,
                height = std::clamp(0.6F * (c.layout.h - box.y - 320), 24.0F,
                                    std::max(24.0F, width * 9 / 16));
    const scene::Box picture{kRim + (width - height * 16 / 9) / 2, kHeadingHeight + 2,
                             height * 16 / 9, height};
    const float below = picture.bottom() + (files::names_lesson(one.scene.file) ? 40 : 0);
    Pane head(c.gui, "###editor.chosen", cut_top(box, below + (steps > 0 ? 44 : 4)),
              c.gui.theme->canvas);
    draw_scene_head(c, editor, head, one);
    draw_scene_preview(editor, head, picture, one);
    if (below > picture.bottom() &&
        button(head, "editor.edit_slides", {kRim, below - 32, width, 32},
               {.label = tr("Edit these slides"),
                .tip = {tr("Change their words, questions and notes in Story"),
                        key_of(info(action::kStoryMode))}}))
      c.out.emplace_back(EditLecture{LectureEdit::kOpenInStory});
    scene::Style style = strong_text(head);
    if (steps > 0) put_line(head, kRim, below + 26, tr("Show these steps"), width / 2, style);
    style.anchor = scene::Anchor::kEnd;
    if (own_lecture::kept_parts({}, *one.facts).asked > 0)
      put_line(head, kRim + width - 12, below + 26, tr("Ask the class"), width / 2 - 16, style);
  }
  Pane s(c.gui, "###editor.steps", box, c.gui.theme->canvas, true);
  if (editor.view.reveals > 0) ImGui::SetScrollY(0);
  if (steps == 0) {
    Column column(s, kRim, Gap::kMedium);
    column.text(advice_for_scene(*one.facts), soft_text(s));
    if (one.scene.is_slide()) {
      add_slide_fields(c, editor, s, column, one);
    } else if (one.facts->kind == own_lecture::SceneFacts::Kind::kRun) {
      add_presses_of_run(c, editor, column, one);
    }
    return column.scroll_if_needed();
  }
  const std::size_t previewed = editor.previewed_step();
  float y = 2;
  for (std::size_t i = 0; i < steps; ++i) y += draw_step_row(c, editor, s, y, i, i == previewed);
  s.content(y + 2);
}

}  // namespace ui::lecture_screen

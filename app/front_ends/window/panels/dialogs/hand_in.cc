// Lesson > Hand in: a file with one's answers.
#include "app/front_ends/window/panels/panels.h"

namespace ui {

void draw_hand_in(PanelContext& c, Surface& s, const scene::Box& box) {
  const scene::Theme& t = s.t();
  DialogState& dialog = c.state.dialog;
  const scene::Style small{.size = 13, .color = t.ink2};
  const float x = box.x + 24, w = box.w - 48;
  float y = paragraph(s, x, box.y + 68,
                      tr("The file has your lessons, the questions and what you answered. Nothing "
                         "is sent: hand it in as your course asks you to."),
                      w, small, 18);
  s.list().text(x, y + 10, tr("Your name, if it shall be in the file"), small);
  bool entered = input(s, "hand_in.name", {x, y + 20, w, 32}, dialog.name,
                       {.hint = tr("no name"), .focus = dialog.fresh, .mono = false});
  s.list().text(x, y + 78, tr("File to write (.json)"), small);
  entered |=
      draw_path_field(c, s, "dialog.path", {x, y + 88, w, 32}, dialog.path, Writing::kAnswers);
  if (!dialog.error.empty())
    paragraph(s, x, y + 142, dialog.error, w, {.size = 13, .color = t.danger}, 18);
  const bool again = dialog.overwrite == dialog.path && !dialog.path.empty();
  const std::string yes = again ? tr("Overwrite") : tr("Save");
  const int pressed = draw_dialog_buttons(s, box, yes, tr("Cancel"));
  if (pressed == 2) c.out.emplace_back(Action::kEscape);
  if (entered || pressed == 1) c.out.emplace_back(HandIn{dialog.path, dialog.name});
}

}  // namespace ui

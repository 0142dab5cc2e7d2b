// How Storytelling takes in typed words, and which press of the class it shows for them.
#include <imgui.h>

#include <algorithm>

#include "app/front_ends/window/features/story/storytelling.h"
#include "app/teaching/lesson/lines.h"

namespace ui {

void Storytelling::commit() {
  if (!ImGui::GetIO().WantTextInput && !has_typed()) editing.goes_on = false;
  if (!has_typed()) return;
  const std::string text = typed.write();
  edit([&](story::Document& story) {
    only_words_ = true;
    if (text == story.text()) return ok();
    // Words that are typed without a break are undone together.
    Status done = story.set_text(text, editing.goes_on);
    editing.goes_on = editing.goes_on || done.has_value();
    return done;
  });
}

void Storytelling::show_fields(bool same_step) {
  const std::size_t fields = typed.fields.size();
  typed = story::StepForm(document_->source(), step_);
  if (!same_step || typed.fields.size() != fields) editing.field.reset();
  editing.address.reset();
  editing.ways_in.reset();
  editing.goes_on = false;
}

std::optional<std::size_t> Storytelling::press_of(std::size_t field) {
  const presenting::Deck* deck = document_->played() == nullptr ? nullptr : view_.deck();
  if (deck == nullptr || field >= typed.fields.size()) return std::nullopt;
  return typed.press_of(field, deck->outline());
}

void Storytelling::work_in(std::size_t field) {
  if (editing.field != field) editing.address.reset();
  editing.field = field;
  const std::optional<std::size_t> own = press_of(field);
  if (!own) return;
  const sim::Position at = view_.deck()->outline().scenes[*own].at;
  if (at != view_.at()) view_.go_to(at);
}

std::size_t Storytelling::press() {
  // Several presses can show the same moment.
  const std::optional<std::size_t> own = press_of(editing.field.value_or(0));
  if (own && view_.deck()->outline().scenes[*own].at == view_.at()) return *own;
  return view_.press_of(step_, view_.at());
}

std::size_t Storytelling::line_of_focus() {
  if (document_->played() == nullptr || view_.deck() == nullptr) return 0;
  const story::Outline& outline = view_.deck()->outline();
  const std::size_t shown = press();
  if (!outline.scenes[shown].focus.items.empty()) return outline.scenes[shown].focus.line;
  // The lines of `typed` are those from before the user typed.
  const story::StepForm filed(document_->source(), step_);
  for (std::size_t field = 0; field < filed.fields.size(); ++field) {
    const story::TextField& wall = filed.fields[field];
    if (wall.kind == story::FieldKind::kWall && filed.press_of(field, outline) == shown)
      return wall.first_line();
  }
  return 0;
}

void Storytelling::add_press() {
  commit();
  const std::string old = document_->text();
  if (!edit([&](story::Document& story) { return story.add_press(step_, view_.at()); })) return;
  const std::string& now = document_->text();
  const auto same = std::mismatch(now.begin(), now.end(), old.begin(), old.end()).first;
  const std::size_t line = lesson::line_of(now, static_cast<std::size_t>(same - now.begin()));
  editing.tab = story::FieldKind::kWall;
  for (std::size_t field = 0; field < typed.fields.size(); ++field) {
    const std::optional<story::FiledParagraph>& heading = typed.fields[field].heading;
    if (!heading || heading->piece.line < line) continue;
    editing.focus = true;
    return work_in(field);
  }
}

void Storytelling::remove_press(std::size_t field) {
  if (field >= typed.fields.size()) return;
  typed.fields[field].removed = true;
  commit();
  refresh();
}

const std::vector<story::WayInOffer>& Storytelling::ways_in() {
  if (!editing.ways_in) editing.ways_in = document_->ways_in(step_);
  return *editing.ways_in;
}

}  // namespace ui

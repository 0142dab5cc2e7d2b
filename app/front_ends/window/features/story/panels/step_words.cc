// The texts of the chosen step: those for the class, for readers and for the lecturer.
#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_requests.h"

namespace ui {
namespace {

using story::FieldKind;

FieldKind shown_kind(const Storytelling& story) {
  const bool shared = story.editing.tab == FieldKind::kWall && !story.typed.has_wall();
  return shared ? FieldKind::kProse : story.editing.tab;
}

Piece audiences(Storytelling& story) {
  const auto option = [&story](const char* label, FieldKind tab, FieldKind kind) {
    return piece::Option{label, shown_kind(story) == kind, [&story, tab] {
                           story.editing.tab = tab;
                           story.editing.field.reset();
                         }};
  };
  const piece::Option notes = option(tr_later("Notes"), FieldKind::kNotes, FieldKind::kNotes);
  if (!story.typed.has_wall()) {
    return piece::choice(
        "story.for",
        {option(tr_later("Class and readers"), FieldKind::kWall, FieldKind::kProse), notes});
  }
  return piece::choice("story.for",
                       {option(tr_later("Class"), FieldKind::kWall, FieldKind::kWall),
                        option(tr_later("Readers"), FieldKind::kProse, FieldKind::kProse), notes});
}

std::string who_sees(FieldKind kind, bool has_wall) {
  if (kind == FieldKind::kNotes) return tr("Only the lecturer sees this.");
  if (kind == FieldKind::kWall) return tr("Slides, films, the web page and the wall show this.");
  return has_wall ? tr("Those who play the lesson read this, instead of the class's text.")
                  : tr("Slides, films, the web page and the lesson show this.");
}

std::string field_name(FieldKind kind, bool has_wall, std::size_t number) {
  std::string name = kind == FieldKind::kProse && has_wall ? "story.readers" : "story.text";
  if (kind == FieldKind::kNotes) name = "story.notes";
  if (kind == FieldKind::kSlideNotes) return "story.slide_notes:" + std::to_string(number + 1);
  return number == 0 ? name : name + ":" + std::to_string(number + 1);
}

void add_press_head(PanelContext& c, Column& page, std::size_t field) {
  story::TextField& press = c.part<Storytelling>().typed.fields[field];
  const std::string number = std::to_string(field + 1);
  bool active = false;
  const Piece headline = press.heading
                             ? piece::input("story.headline:" + number, press.headline,
                                            {.hint = story::plain_of(press.heading->text.letters),
                                             .mono = false,
                                             .active = &active})
                             : piece::grown(piece::text(c.part<Storytelling>().typed.asks()
                                                            ? tr("With the question")
                                                            : tr("Under the step's title"),
                                                        page.type().small));
  page.line({headline, story_link(page, "remove_slide:" + number, tr("Remove"),
                                  {tr("Remove this text from the slides")},
                                  c.sends(InStory{in_story::RemovePress{field}}))});
  page.gap(Gap::kTight);
  if (active) c.part<Storytelling>().work_in(field);
}

// `above` is the prose before this one, or null.
void add_prose_head(Column& page, const story::TextField& prose, const story::TextField* above) {
  std::string where = above == nullptr ? "" : tr("Later in the step");
  if (prose.after_task && (above == nullptr || !above->after_task)) where = tr("After the task");
  if (prose.questions_before > (above == nullptr ? 0 : above->questions_before))
    where = tr("After the question");
  page.text(where, page.type().small);
  page.gap(Gap::kTight);
}

std::string slide_name(const story::StepForm& form, const story::TextField& notes) {
  if (const auto wall = form.wall_of(notes.slide)) return form.fields[*wall].headline;
  if (notes.slide.line == 0) return form.step_title;
  const std::string kind = notes.slide.is_answer ? tr("With the answer") : tr("With the question");
  return notes.questions_before == 0 ? kind
                                     : kind + " " + std::to_string(notes.questions_before + 1);
}

// The fields of single slides stand right before `of_step`, which holds the whole step's notes.
void add_notes_of_slides(PanelContext& c, Column& page, std::size_t of_step) {
  const story::StepForm& form = c.part<Storytelling>().typed;
  std::size_t first = of_step;
  while (form.fields[first - 1].kind == FieldKind::kSlideNotes) --first;
  for (std::size_t field = first; field < of_step; ++field) {
    page.gap(Gap::kSmall);
    page.text(slide_name(form, form.fields[field]), page.type().small);
    page.gap(Gap::kTight);
    drawing::add_text_field(c, page, field_name(FieldKind::kSlideNotes, false, field - first),
                            field, 1);
  }
  if (first == of_step) return;
  page.gap(Gap::kSmall);
  page.text(tr("With every slide of this step"), page.type().small);
}

}  // namespace

void add_step_words(PanelContext& c, Column& page) {
  Storytelling& story = c.part<Storytelling>();
  const std::vector<story::TextField>& fields = story.typed.fields;
  const FieldKind kind = shown_kind(story);
  std::size_t first = 0;
  while (fields[first].kind != kind) ++first;
  const std::size_t last_used = story.editing.field.value_or(first);
  const bool in_sight =
      fields[last_used].kind == kind ||
      (fields[last_used].kind == FieldKind::kSlideNotes && kind == FieldKind::kNotes);
  page.flow(
      {audiences(story), piece::fill(), drawing::style_tools(c, in_sight ? last_used : first)},
      Gap::kSmall);
  page.text(who_sees(kind, story.typed.has_wall()), page.type().faint);
  if (kind == FieldKind::kNotes) add_notes_of_slides(c, page, first);
  for (std::size_t field = first; field < fields.size() && fields[field].kind == kind; ++field) {
    page.gap(field == first ? Gap::kSmall : Gap::kMedium);
    if (kind == FieldKind::kWall) add_press_head(c, page, field);
    if (kind == FieldKind::kProse)
      add_prose_head(page, fields[field], field == first ? nullptr : &fields[field - 1]);
    drawing::add_text_field(c, page, field_name(kind, story.typed.has_wall(), field - first), field,
                            kind == FieldKind::kWall ? 2 : 4);
  }
}

}  // namespace ui

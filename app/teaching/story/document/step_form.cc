#include "app/teaching/story/document/step_form.h"

#include <algorithm>
#include <utility>

#include "app/simulation/session/link.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/wall_figures.h"
#include "app/teaching/story/document/way_in.h"

namespace story {
namespace {

// True if the field holds another text than `old`, and one that can be written.
bool replaces(const std::string& typed, const std::string& old) {
  return typed != old && !tidied(unstyled(typed)).empty();
}

std::string headline_of(const TextField& field) {
  const std::string old = field.heading ? plain_of(field.heading->text.letters) : "";
  return replaces(field.headline, old) ? field.headline : old;
}

bool lies_in(std::size_t line, const Piece& piece) {
  return piece.line <= line && line < piece.end;
}

// A lesson must have no such block without words.
std::string without_empty_blocks(const Source& source, std::size_t step) {
  std::vector<Change> changes;
  for (const Piece& piece : source.steps()[step].pieces) {
    if (piece.info != "raft wall" && !lesson::notes_for(piece.info)) continue;
    const auto blocks = lesson::parse_markdown(piece.text, "");
    if (blocks && blocks->empty()) changes.push_back(source.removal(piece));
  }
  return source.with(std::move(changes));
}

// Returns the lines of each block of code, picture and table in a `raft wall` block.
std::vector<Piece> figures_in(const Source& source, const Piece& wall) {
  std::vector<Piece> figures;
  const auto blocks = lesson::parse_markdown(wall.text, "", wall.line + 1);
  for (std::size_t i = 0; blocks && i < blocks->size(); ++i) {
    const lesson::Block& block = (*blocks)[i];
    if (block.kind == lesson::BlockKind::kTable)
      figures.push_back({block.line, block.line + characters::table_rows(block.text).size() + 1});
    if (!lesson::is_figure(block)) continue;
    Piece figure{block.line,
                 block.line + lesson::lines_of(block.code).size() + (block.fenced ? 2 : 0)};
    // A picture's description may take several lines.
    const std::size_t next = i + 1 < blocks->size() ? (*blocks)[i + 1].line : wall.end - 1;
    while (block.kind == lesson::BlockKind::kPicture && figure.end < next &&
           source.lines(figure.end - 1, figure.end).front().find(']') == std::string::npos)
      ++figure.end;
    figure.end = std::min(figure.end, wall.end - 1);
    figures.push_back(std::move(figure));
  }
  return figures;
}

}  // namespace

std::size_t TextField::first_line() const {
  if (heading) return heading->piece.line;
  return std::min(paragraphs.empty() ? SIZE_MAX : paragraphs.front().piece.line,
                  figures.empty() ? SIZE_MAX : figures.front().line);
}

StepForm::StepForm(Source source, std::size_t step) : source_(std::move(source)), step_(step) {
  title = source_.title();
  goal = source_.front().goal;
  if (step < source_.steps().size()) {
    step_title = source_.steps()[step].heading.text;
    add_walls();
    add_figures();
    add_prose();
    add_slide_notes();
    fields.push_back({.kind = FieldKind::kNotes, .paragraphs = paragraphs_in("raft notes")});
    for (TextField& field : fields) field.editor = TextEditor(styled_of(field.paragraphs));
    add_way_in();
  }
  written_ = stamp();
}

std::vector<FiledParagraph> StepForm::paragraphs_in(const Piece& block) const {
  const auto blocks = lesson::parse_markdown(block.text, "", block.line + 1);
  return blocks ? paragraphs_of(source_, *blocks, block.end - 1) : std::vector<FiledParagraph>{};
}

std::vector<FiledParagraph> StepForm::paragraphs_in(const std::string& info) const {
  std::vector<FiledParagraph> found;
  for (const Piece& piece : source_.steps()[step_].pieces) {
    if (piece.info != info) continue;
    const std::vector<FiledParagraph> more = paragraphs_in(piece);
    found.insert(found.end(), more.begin(), more.end());
  }
  return found;
}

void StepForm::add_walls() {
  for (FiledParagraph& paragraph : paragraphs_in("raft wall")) {
    if (fields.empty() || paragraph.heading) fields.push_back({.kind = FieldKind::kWall});
    if (paragraph.heading) {
      fields.back().headline = plain_of(paragraph.text.letters);
      const std::vector<Piece>& pieces = source_.steps()[step_].pieces;
      fields.back().after_task = std::any_of(pieces.begin(), pieces.end(), [&](const Piece& piece) {
        return piece.info == "raft do" && piece.line < paragraph.piece.line;
      });
      fields.back().heading = std::move(paragraph);
    } else {
      fields.back().paragraphs.push_back(std::move(paragraph));
    }
  }
}

void StepForm::add_figures() {
  std::size_t question = 0;
  for (const Piece& piece : source_.steps()[step_].pieces) {
    if (piece.info == "predict") question = piece.line;
    if (piece.info != "raft wall") continue;
    for (const Piece& figure : figures_in(source_, piece)) {
      auto owner = std::find_if(fields.rbegin(), fields.rend(), [&](const TextField& field) {
        return !field.heading || field.first_line() < figure.line;
      });
      if (owner == fields.rend()) {
        fields.insert(fields.begin(), {.kind = FieldKind::kWall, .figures = {figure}});
      } else if (question < owner->first_line()) {
        // Otherwise it belongs to the answer.
        owner->figures.push_back(figure);
      }
    }
  }
}

void StepForm::add_prose() {
  const SourceStep& step = source_.steps()[step_];
  const std::size_t walls = fields.size();
  TextField next;
  bool begins = true;
  auto piece = step.pieces.begin();
  for (FiledParagraph& paragraph : paragraphs_of(source_, step.blocks, step.end)) {
    for (; piece != step.pieces.end() && piece->line < paragraph.piece.line; ++piece) {
      begins = begins || piece->plays() || piece->info == "predict" || piece->info == "goal";
      next.questions_before += piece->info == "predict" ? 1 : 0;
      next.after_task = next.after_task || piece->info == "raft do";
    }
    if (std::exchange(begins, false)) fields.push_back(next);
    fields.back().paragraphs.push_back(std::move(paragraph));
  }
  if (fields.size() == walls) fields.emplace_back();
}

void StepForm::add_slide_notes() {
  const std::vector<Piece>& pieces = source_.steps()[step_].pieces;
  std::vector<lesson::SlideId> slides;
  for (const Piece& piece : pieces) {
    if (piece.info == "predict")
      slides.insert(slides.end(), {{piece.line, false}, {piece.line, true}});
    for (const TextField& wall : fields) {
      if (wall.heading && lies_in(wall.first_line(), piece)) slides.push_back({wall.first_line()});
    }
  }
  if (!has_wall() || slides.empty()) slides.insert(slides.begin(), lesson::SlideId{});
  std::size_t answers = 0;
  for (const lesson::SlideId& slide : slides) {
    TextField field{.kind = FieldKind::kSlideNotes, .questions_before = answers, .slide = slide};
    answers += slide.is_answer ? 1 : 0;
    for (const Piece& piece : pieces) {
      const lesson::NotesFor kind = lesson::notes_for(piece.info).value_or(lesson::NotesFor::kStep);
      if (kind == lesson::NotesFor::kStep || slide_of_notes(slides, piece.line, kind) != slide)
        continue;
      const std::vector<FiledParagraph> more = paragraphs_in(piece);
      field.paragraphs.insert(field.paragraphs.end(), more.begin(), more.end());
    }
    // For a step of one slide, the step's notes are enough.
    if (slides.size() > 1 || !field.paragraphs.empty()) fields.push_back(std::move(field));
  }
}

std::optional<std::size_t> StepForm::wall_of(lesson::SlideId slide) const {
  for (std::size_t field = 0; field < fields.size(); ++field) {
    if (fields[field].heading && fields[field].first_line() == slide.line) return field;
  }
  return std::nullopt;
}

// The block stands right below the slide's own, so that it moves with that.
Change StepForm::new_slide_notes(lesson::SlideId slide, const Lines& notes) const {
  Lines lines = {"", slide.is_answer ? "```raft notes answer" : "```raft notes slide"};
  lines.insert(lines.end(), notes.begin(), notes.end());
  lines.emplace_back("```");
  std::size_t line = source_.steps()[step_].heading.end;
  const std::optional<std::size_t> wall = wall_of(slide);
  for (const Piece& piece : source_.steps()[step_].pieces) {
    if (!lies_in(slide.line, piece)) continue;
    line = piece.end;
    if (!wall || !fields[*wall + 1].heading || !lies_in(fields[*wall + 1].first_line(), piece))
      break;
    // The next slide is in the same block, so the notes divide that block.
    line = fields[*wall + 1].first_line();
    lines.insert(lines.begin(), source_.lines(piece.end - 1, piece.end).front());
    lines.insert(lines.end(), {"", source_.lines(piece.line, piece.line + 1).front()});
  }
  return {line, line, std::move(lines)};
}

void StepForm::add_way_in() {
  const Piece* block = way_in_block(source_);
  if (block == nullptr) return;
  const Result<lesson::Text> sentence = lesson::parse_inline(way_in_sentence(*block), "", 1);
  const StyledText text = {{.letters = letters_of(sentence ? *sentence : lesson::Text{})}};
  fields.push_back(
      {.kind = FieldKind::kWayIn, .editor = TextEditor(text, session::kMostSentenceBytes)});
}

bool StepForm::asks() const {
  const std::vector<Piece>& pieces = source_.steps()[step_].pieces;
  return std::any_of(pieces.begin(), pieces.end(),
                     [](const Piece& piece) { return piece.info == "predict"; });
}

std::vector<std::string> StepForm::stamp() const {
  std::vector<std::string> all = {title, goal, step_title};
  for (const TextField& field : fields) {
    all.push_back(field.removed ? "" : std::to_string(field.editor.revision()));
    all.push_back(field.headline);
  }
  return all;
}

std::vector<Change> StepForm::changes_of(const TextField& field) const {
  const std::optional<std::size_t> wall = wall_of(field.slide);
  const bool removed = field.removed || (wall && fields[*wall].removed);
  const StyledText typed = removed ? StyledText{} : tidied(field.editor.text());
  if (field.kind == FieldKind::kWayIn) {
    if (typed.empty() || field.editor.revision() == 0) return {};
    return {reworded_way_in(source_, markdown_of(typed.front().letters))};
  }
  std::vector<Change> changes;
  if (!field.paragraphs.empty()) changes = changes_to(typed, field.paragraphs, source_);
  if (field.heading) {
    const Piece& heading = field.heading->piece;
    if (field.removed) {
      changes.push_back({heading.line, heading.end});
    } else if (headline_of(field) != plain_of(field.heading->text.letters)) {
      changes.push_back(
          {heading.line, heading.end, {field.heading->lead + as_markdown(field.headline)}});
    }
  }
  for (const Piece& figure : field.figures) {
    if (field.removed) changes.push_back({figure.line, figure.end});
  }
  if (!field.paragraphs.empty() || typed.empty()) return changes;
  Lines lines = new_lines_of(typed);
  if (field.kind == FieldKind::kSlideNotes) return {new_slide_notes(field.slide, lines)};
  std::size_t line = source_.steps()[step_].end_of_prose();
  if (field.kind == FieldKind::kWall) {
    line = field.heading ? field.heading->piece.end : field.first_line();
    // A picture or a table needs an empty line above it.
    if (!field.figures.empty() && field.figures.front().line == line) lines.emplace_back();
  } else if (field.kind == FieldKind::kNotes) {
    line = source_.end_of_words(step_);
    lines.insert(lines.begin(), {"", "```raft notes"});
    lines.emplace_back("```");
  } else {
    lines.insert(lines.begin(), "");
    if (line < source_.steps()[step_].end && !source_.lines(line, line + 1).front().empty())
      lines.emplace_back();
  }
  changes.push_back({line, line, std::move(lines)});
  return changes;
}

std::string StepForm::text() const {
  std::vector<Change> changes;
  const auto add = [&changes](const std::vector<Change>& more) {
    changes.insert(changes.end(), more.begin(), more.end());
  };
  if (replaces(title, source_.title())) add(source_.with_key("title", as_value(title)));
  if (replaces(goal, source_.front().goal)) add(source_.with_key("goal", as_value(goal)));
  if (fields.empty()) return source_.with(std::move(changes));
  if (replaces(step_title, source_.steps()[step_].heading.text))
    changes.push_back(source_.retitled(step_, step_title));
  const std::size_t titles = changes.size();
  for (const TextField& field : fields) add(changes_of(field));
  if (changes.size() == titles) return source_.with(std::move(changes));
  const Source changed(source_.with(std::move(changes)));
  return step_ < changed.steps().size() ? without_empty_blocks(changed, step_) : changed.text();
}

std::string StepForm::write() {
  written_ = stamp();
  return text();
}

// This follows the order in which outline_of() makes the scenes.
std::optional<std::size_t> StepForm::press_of(std::size_t field, const Outline& outline) const {
  const TextField& own = fields[field];
  const auto nth = [&](SceneKind kind, std::size_t skipped) {
    std::optional<std::size_t> found;
    for (std::size_t press = 0; press < outline.scenes.size(); ++press) {
      const Scene& scene = outline.scenes[press];
      if (scene.step != step_ || scene.kind != kind || scene.added) continue;
      found = press;
      if (skipped-- == 0) break;
    }
    return found;
  };
  if (own.kind == FieldKind::kSlideNotes) {
    if (const std::optional<std::size_t> wall = wall_of(own.slide)) return press_of(*wall, outline);
    if (own.slide.line == 0) return nth(SceneKind::kStep, 0);
    return nth(own.slide.is_answer ? SceneKind::kAnswer : SceneKind::kQuestion,
               own.questions_before);
  }
  if (own.kind != (has_wall() ? FieldKind::kWall : FieldKind::kProse)) return std::nullopt;
  if (own.heading) {
    const auto presses =
        std::count_if(outline.scenes.begin(), outline.scenes.end(), [this](const Scene& scene) {
          return scene.step == step_ && scene.kind == SceneKind::kStep && !scene.added;
        });
    const auto own_presses =
        std::count_if(fields.begin(), fields.end(), [this](const TextField& one) {
          return one.kind == FieldKind::kWall && (one.heading || !asks());
        });
    // The words that set a task may have a press of their own.
    const std::size_t of_task = own.after_task && presses > own_presses ? 1 : 0;
    return nth(SceneKind::kStep, field + of_task - (fields.front().heading ? 0 : 1));
  }
  if (has_wall()) return asks() ? nth(SceneKind::kQuestion, 0) : nth(SceneKind::kStep, SIZE_MAX);
  if (own.questions_before > 0) return nth(SceneKind::kAnswer, own.questions_before - 1);
  return nth(SceneKind::kStep, own.after_task ? 1 : 0);
}

Scene StepForm::as_typed(std::size_t press, const Outline& outline) const {
  Scene scene = outline.scenes[press];
  if (!is_changed() || scene.step != step_ || scene.added) return scene;
  if (scene.kind == SceneKind::kStep && replaces(step_title, "")) scene.title = step_title;
  bool first = true;
  for (std::size_t field = 0; field < fields.size(); ++field) {
    if (fields[field].kind == FieldKind::kSlideNotes || press_of(field, outline) != press) continue;
    if (std::exchange(first, false)) scene.text.clear();
    if (fields[field].heading) scene.title = headline_of(fields[field]);
    const StyledText typed = tidied(fields[field].editor.text());
    const std::vector<std::string> markers = markers_of(typed);
    for (std::size_t i = 0; i < typed.size(); ++i) {
      lesson::Text& paragraph = scene.text.emplace_back(spans_of(typed[i].letters));
      if (!markers[i].empty()) paragraph.insert(paragraph.begin(), {.text = markers[i] + " "});
    }
  }
  // No field holds a table, so each keeps its place among the paragraphs.
  const std::vector<lesson::Text>& filed = outline.scenes[press].text;
  for (std::size_t i = 0; !first && i < filed.size(); ++i) {
    const auto place = static_cast<std::ptrdiff_t>(std::min(i, scene.text.size()));
    if (characters::is_table(filed[i])) scene.text.insert(scene.text.begin() + place, filed[i]);
  }
  return scene;
}

}  // namespace story

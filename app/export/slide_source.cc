#include "app/export/slide_source.h"

#include <algorithm>
#include <utility>

#include "app/presenting/scene_script.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lecturer_notes.h"
#include "app/teaching/lesson/node_names.h"
#include "app/teaching/lesson/slide_text.h"

namespace exporter {

Status SlideSource::add(Part part) {
  auto kept = std::make_unique<Part>(std::move(part));
  if (kept->own_session) kept->session = &*kept->own_session;
  RAFT_TRY(kept->slides.prepare(*kept->session));
  if (!is_playlist_) title_ = kept->slides.outline()->title;
  kept->before = size_;
  for (std::size_t page = kept->first_page; page < kept->slides.pages(); ++page) {
    if (!kept->slides.is_left_out(page)) kept->pages.push_back(page);
  }
  size_ += kept->pages.size();
  parts_.push_back(std::move(kept));
  return ok();
}

Result<SlideSource::Part> SlideSource::part_of(StoryRun run, View view) const {
  if (!run.session) return Error{Code::kIo, run.messages.back()};
  Options own = options_;
  own.story = run.outline;
  own.view = view;
  return Part{Slides(own), std::move(run.session)};
}

Status SlideSource::add_story(session::Session& session) {
  if (options_.story == nullptr) return Error{Code::kInvalidArgument, "slides need a story"};
  return add({Slides(options_), std::nullopt, &session});
}

Status SlideSource::add_story(StoryRun run) {
  RAFT_TRY_ASSIGN(Part part, part_of(std::move(run), options_.view));
  return add(std::move(part));
}

Status SlideSource::add_scene(const lesson::Playlist& playlist, std::size_t number, StoryRun run) {
  const lesson::Scene& scene = playlist.scenes[number];
  const bool is_filled = scene.is_picture() || !scene.text.empty();
  RAFT_TRY_ASSIGN(Part part, part_of(std::move(run), is_filled ? View::kClass : options_.view));
  part.slides.set_card(presenting::card_before(playlist, number));
  part.first_page = is_filled ? 1 : 0;
  part.section = scene.title;
  lesson::Step spoken;
  spoken.notes = lesson::blocks_of_slide_text(scene.notes);
  part.notes = lesson::plain_notes_of(spoken, {});
  is_playlist_ = true;
  title_ = playlist.title;
  return add(std::move(part));
}

Result<std::size_t> SlideSource::find(const SlideName& name) const {
  const auto choose = [](const std::string& why, const std::string& form, std::size_t last) {
    return Error{Code::kInvalidArgument,
                 "--at: " + why + "; give " + form + "1" +
                     (last == 1 ? "" : " to " + form + std::to_string(last))};
  };
  const std::string step = std::to_string(name.step), number = std::to_string(name.number);
  if (name.step == 0 && name.number <= size_) return name.number - 1;
  if (name.step == 0) return choose("there is no slide " + number, "slide:", size_);
  if (is_playlist_) return choose("each lesson of a lecture counts its own steps", "slide:", size_);
  const std::vector<story::Scene>& scenes = parts_.front()->slides.outline()->scenes;
  std::size_t steps = 0, slides = 0;
  for (std::size_t i = 0; i < scenes.size(); ++i) {
    steps = std::max(steps, scenes[i].step + 1);
    if (scenes[i].step + 1 == name.step && ++slides == name.number) return i + 1;
  }
  if (slides > 0)
    return choose("step " + step + " has no slide " + number, "step:" + step + ".", slides);
  if (name.step < steps || steps == 0)
    return choose("step " + step + " is trimmed, so it has no slide", "slide:", size_);
  return choose("the slides have no step " + step, "step:", steps);
}

Result<SlideWords> SlideSource::draw(std::size_t number, scene::DisplayList& list) {
  Part& part = **std::find_if(parts_.rbegin(), parts_.rend(),
                              [number](const auto& one) { return one->before <= number; });
  const std::size_t page = part.pages[number - part.before];
  part.slides.set_place(number, size_);
  RAFT_TRY(part.slides.show(list, *part.session, page));
  const story::Outline& outline = *part.slides.outline();
  const auto named = [&](const std::string& text) {
    return options_.view == View::kClass ? lesson::with_names(text, outline.names) : text;
  };
  SlideWords told{.title = named(outline.title),
                  .notes = part.notes,
                  .description = part.slides.description(*part.session, page),
                  .title_page = page == 0,
                  .section = number == part.before ? part.section : ""};
  if (page == 0) {
    if (!outline.goal.empty()) told.notes = {named(outline.goal)};
    return told;
  }
  const story::Scene& scene = outline.scenes[page - 1];
  if (!scene.title.empty()) told.title = named(scene.title);
  for (const story::Option& option : scene.options) {
    const std::string verdict =
        option.right ? words::tr("Right: {1}", option.text) : words::tr("Wrong: {1}", option.text);
    told.notes.push_back(
        named(option.comment.empty() ? verdict : verdict + " — " + option.comment));
  }
  told.notes.insert(told.notes.end(), scene.notes.begin(), scene.notes.end());
  return told;
}

}  // namespace exporter

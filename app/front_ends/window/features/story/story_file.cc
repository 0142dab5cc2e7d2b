#include "app/front_ends/window/features/story/story_file.h"

#include <filesystem>
#include <memory>
#include <optional>
#include <utility>

#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/state/recent.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/own_lecture/scene_files.h"
#include "app/teaching/story/drafting/draft.h"

namespace ui {
namespace {

// Returns the story's text with the questions whose words the user is changing.
std::string with_open_questions(Storytelling& telling) {
  const story::Document& document = *telling.document();
  std::optional<story::Document> copy;
  const auto edited = [&]() -> story::Document& {
    return copy ? *copy : copy.emplace(document.text(), document.file(), document.images());
  };
  std::vector<std::pair<std::size_t, story::Proposal>> unfinished;
  for (const auto& [step, form] : telling.forms()) {
    if (!form.is_changed()) continue;
    story::OwnQuestion own = form.question;
    if (!own.write(edited())) unfinished.emplace_back(step, own.words);
  }
  for (const RewordedOffers::Offer& offer : telling.reworded_offers().all()) {
    if (offer.withdrawn || !offer.is_changed()) continue;
    const story::Proposal& question = offer.words;
    if (!edited().ask(offer.step, question)) unfinished.emplace_back(offer.step, question);
  }
  std::string text = copy ? copy->text() : document.text();
  for (const auto& [step, question] : unfinished)
    text = story::with_question_in_notes(std::move(text), step, question);
  return text;
}

}  // namespace

StoryFile::StoryFile(UiState& state, Leaving& leaving, Storytelling& telling)
    : TextWork(state, leaving, Writing::kStory, ".md"), telling_(telling) {}

std::string StoryFile::name() const {
  return telling_.document() == nullptr ? "" : telling_.document()->title();
}

std::string StoryFile::text() const {
  if (telling_.document() == nullptr) return "";
  return with_open_questions(telling_);
}

void StoryFile::catch_up() {
  telling_.commit();
  keep();
}

void StoryFile::show() { telling_.show(); }

std::string StoryFile::objection_to(const std::string& path) {
  if (std::string why = Work::objection_to(path); !why.empty()) return why;
  if (!telling_.document()->has_errors()) return "";
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return "";
  const Result<std::string> old = files::read_text_file(path, lesson::kMaxLessonBytes);
  if (!old || story::Document(*old, path).has_errors()) return "";
  return words::tr("The story has errors, and the lesson in this file has none.");
}

// A copy from a browser or from an older version has no note.
std::vector<Spare> StoryFile::spares() const {
  std::vector<Spare> found = TextWork::spares();
  for (Spare& spare : found) {
    if (!spare.name.empty()) continue;
    if (const auto read = files::read_text_file(spare.path, lesson::kMaxLessonBytes))
      spare.name = story::Source(*read).title();
  }
  return found;
}

std::string StoryFile::first_file_name() const { return stem_of_title(name(), "lesson") + ".md"; }

Status StoryFile::take(const std::string& text, const std::string& file) {
  telling_.begin(std::make_unique<story::Document>(text, file));
  return ok();
}

Status StoryFile::write(const std::string& path, const std::string& bytes) const {
  // A spare copy finds the pictures beside its source.
  const bool is_spare = !folder().empty() && path.starts_with(folder() + "/");
  if (!is_spare && !origin().source.empty())
    RAFT_TRY(own_lecture::copy_story_parts(split_path(os::absolute(path)).folder, text(),
                                           origin().source));
  return story::save(path, bytes, telling_.document()->images());
}

Result<std::string> StoryFile::to_play() const {
  // Beside the file itself, its pictures are found.
  std::error_code ignored;
  if (!is_unsaved() && std::filesystem::exists(origin().source, ignored)) return origin().source;
  const std::filesystem::path place = folder().empty()
                                          ? std::filesystem::temp_directory_path(ignored)
                                          : std::filesystem::path(folder());
  std::filesystem::create_directories(place, ignored);
  const std::string tried = os::text_of(place / "tried-story.md");
  RAFT_TRY(write(tried, text()));
  return tried;
}

}  // namespace ui

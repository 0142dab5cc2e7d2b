#include "app/front_ends/window/actions/story_file.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <memory>
#include <optional>

#include "app/front_ends/window/actions/storytelling.h"
#include "app/front_ends/window/state/soft_lines.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/text_file.h"
#include "app/teaching/story/draft.h"

namespace ui {
namespace {

void unwrap_question(story::Proposal& question) {
  question.question = unwrapped(question.question);
  for (story::Option& option : question.options) option.comment = unwrapped(option.comment);
}

// Returns the story's text with the question whose words the user is changing. Returns nullopt if
// there is none, or if a lesson cannot hold it yet.
std::optional<std::string> with_open_question(Storytelling& telling) {
  const story::Document& document = *telling.document();
  const auto written = [&](const auto& write) -> std::optional<std::string> {
    story::Document copy(document.text(), document.file(), document.images());
    return write(copy) ? std::optional(copy.text()) : std::nullopt;
  };
  if (const QuestionForm* form = telling.form()) {
    if (!form->is_changed()) return std::nullopt;
    story::OwnQuestion own = form->question;
    unwrap_question(own.words);
    return written([&](story::Document& copy) { return own.write(copy); });
  }
  if (!telling.opened) return std::nullopt;
  const story::Proposal& offered = telling.proposals()[*telling.opened];
  story::Proposal question = telling.reworded;
  unwrap_question(question);
  const auto same = [](const auto& one, const auto& other) { return one.text == other.text; };
  if (question.question == offered.question &&
      std::equal(question.options.begin(), question.options.end(), offered.options.begin(),
                 offered.options.end(), same))
    return std::nullopt;
  return written([&](story::Document& copy) { return copy.ask(telling.step(), question); });
}

}  // namespace

StoryFile::StoryFile(UiState& state, Leaving& leaving, Storytelling& telling)
    : TextWork(state, leaving, Writing::kStory, ".md"), telling_(telling) {}

std::string StoryFile::name() const {
  return telling_.document() == nullptr ? "" : telling_.document()->title();
}

std::string StoryFile::text() const {
  if (telling_.document() == nullptr) return "";
  return with_open_question(telling_).value_or(telling_.document()->text());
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

std::string StoryFile::first_file_name() const {
  constexpr std::size_t kMostBytes = 60;
  const std::string title = name();
  std::string stem;
  for (const char c : characters::beginning(title, kMostBytes)) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x80 || std::isalnum(byte) != 0) {
      stem += static_cast<char>(byte >= 0x80 ? byte : std::tolower(byte));
    } else if (!stem.empty() && stem.back() != '-') {
      stem += '-';
    }
  }
  if (stem.ends_with('-')) stem.pop_back();
  return (stem.empty() ? "lesson" : stem) + ".md";
}

Status StoryFile::take(const std::string& text, const std::string& file) {
  telling_.begin(std::make_unique<story::Document>(text, file));
  return ok();
}

Status StoryFile::write(const std::string& path, const std::string& bytes) const {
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
  const std::string tried = (place / "tried-story.md").generic_string();
  RAFT_TRY(write(tried, text()));
  return tried;
}

}  // namespace ui

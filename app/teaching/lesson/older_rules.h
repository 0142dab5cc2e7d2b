// A file without a `rules` line plays under the newest model, but it may have been written for an
// older one. These functions find that model, so that the reader or the author can choose it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "app/support/words/phrase.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

struct Outdated {
  std::uint64_t rules = 0;  // the newest model under which the file is true
  words::Phrase failure{};  // what fails under the file's own model; it gives no answer away
};

// True if the slider's runs succeed and bear out its claims. It plays the runs that are not known.
bool is_true(const Slider& slider);
// Returns the newest model below `rules` under which a file is true.
std::optional<std::uint64_t> find_older_rules(std::uint64_t rules,
                                              const std::function<bool(std::uint64_t)>& holds);
// Returns nullopt if the lesson is true, or is false under each model. Sliders take seconds.
std::optional<Outdated> find_outdated(const Lesson& lesson, bool with_sliders);
// Returns the lesson as it would be with the line `rules N`, also in its sliders.
Lesson with_rules(Lesson lesson, std::uint64_t rules);
// Returns the note for the author. `what` is "a lesson", "a puzzle" and so on.
std::string older_rules_note(std::string_view what, std::uint64_t rules);
// Names the model to a student. The phrase is empty for the newest model.
words::Phrase old_rules_words(std::uint64_t rules);

}  // namespace lesson

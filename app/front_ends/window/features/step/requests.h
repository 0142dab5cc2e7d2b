// What the panels of Step can ask for.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/common/requests.h"
#include "app/front_ends/window/features/step/scenario/script_requests.h"

namespace ui {

// The user's answer when another program has changed the file of an edited scenario.
struct AnswerChangedFile {
  bool load = false;
};
// The answer when a file was opened whose unsaved text has survived a crash.
struct AnswerUnsavedText {
  bool restore = false;
};
// The answer when an edit has made a mention such as r2 mean another request.
struct AnswerShiftedRequests {
  bool renumber = false;
};
// Lets Step read the source files below the folder.
struct ChooseSource {
  std::string folder;
};
// Goes to a step of what is followed.
struct GoToFollowed {
  std::uint64_t event = 0;
};

void carry_out(const AnswerChangedFile& ask, Common& app);
void carry_out(const AnswerUnsavedText& ask, Common& app);
void carry_out(const AnswerShiftedRequests& ask, Common& app);
void carry_out(const ChooseSource& ask, Common& app);
void carry_out(const GoToFollowed& ask, Common& app);
void carry_out(const InScript& ask, Common& app);

}  // namespace ui

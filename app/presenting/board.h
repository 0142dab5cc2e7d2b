// What a class is asked. A room puts it on the phones, and counts the votes for it.
#pragma once

#include <string>

#include "app/pictures/class_picture/picture.h"
#include "app/teaching/lesson/lesson.h"

namespace presenting {

struct ClassQuestion {
  const lesson::Predict* predict = nullptr;  // null: there is none
  bool open = false;                         // it waits for an answer
  bool decided = false;                      // the run has shown the right answer
  bool revisited = false;  // the lecturer has gone back to it, so the class may know the answer
};

struct Board {
  std::string title{};
  std::string lesson{};  // its name; empty if none is open
  ClassQuestion question{};
};

// Gives each option its share of the votes. Returns false, and sets nothing, if nobody has voted on
// these options.
bool set_shares(std::vector<picture::Option>& options, const std::vector<std::uint64_t>& votes,
                std::optional<float> picture::Option::*share = &picture::Option::share);

}  // namespace presenting

// What the panels of lectures and demo mode can ask for.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/common/requests.h"

namespace ui {

// A request to the lecture editor. lecture_editor.h lists the kinds, and the values that each uses.
enum class LectureEdit : std::uint8_t;
struct EditLecture {
  LectureEdit what{};
  std::size_t scene = 0, number = 0;
  std::string text{};
};
struct BackToLectures {};  // from the editor
struct GoToScene {
  std::size_t scene = 0, press = 0;
};
struct TakeDetour {
  std::string lesson;  // its path
  std::size_t step = 0;
};

void carry_out(const EditLecture& ask, Common& app);
void carry_out(const BackToLectures& ask, Common& app);
void carry_out(const GoToScene& ask, Common& app);
void carry_out(const TakeDetour& ask, Common& app);

}  // namespace ui

// The small pictures of the course. Each comes from the lesson's own run.
#pragma once

#include <map>
#include <string>

#include "app/pictures/scene/glyphs.h"

namespace ui {

class LessonPictures {
 public:
  // Lets one more lesson be played. Call once per frame.
  void begin_frame() { may_play_ = true; }
  // Returns false if the picture must wait for another frame. A lesson that fails has no picture.
  bool draw(const scene::Pen& pen, const std::string& path, const scene::Box& box);

 private:
  scene::RoughMeasure measure_;
  const scene::Theme* theme_ = nullptr;
  std::map<std::string, scene::DisplayList> pictures_;  // by the lesson's path
  bool may_play_ = true;
};

}  // namespace ui

// A story as work that can be saved and recovered. Its file is a lesson.
#pragma once

#include <string>
#include <vector>

#include "app/front_ends/window/state/text_work.h"

namespace ui {

class Storytelling;

class StoryFile final : public TextWork {
 public:
  // The references must outlive this object.
  StoryFile(UiState& state, Leaving& leaving, Storytelling& telling);

  std::string name() const override;
  std::string first_file_name() const override;
  std::string text() const override;
  void catch_up() override;
  void show() override;
  // It also objects to replacing a good lesson with one that has errors.
  std::string objection_to(const std::string& path) override;
  std::vector<Spare> spares() const override;
  // Returns a file that has the story's text.
  Result<std::string> to_play() const;

 private:
  Status take(const std::string& text, const std::string& file) override;
  Status write(const std::string& path, const std::string& bytes) const override;

  Storytelling& telling_;
};

}  // namespace ui

// The drawing of Draw logs as work that can be saved and recovered. Its file is as in
// drawn/saved.h.
#pragma once

#include <string>

#include "app/checking/drawn/saved.h"
#include "app/front_ends/window/state/text_work.h"

namespace ui {

class SettingUp;

class DrawingFile final : public TextWork {
 public:
  // The references must outlive this object.
  DrawingFile(UiState& state, Leaving& leaving, SettingUp& setting_up);

  std::string name() const override;
  std::string text() const override;
  // Call it each frame. It notices edits.
  void catch_up() override;
  void show() override;

 private:
  std::string first_file_name() const override;
  Status take(const std::string& text, const std::string& file) override;
  Status write(const std::string& path, const std::string& bytes) const override;

  SettingUp& setting_up_;
  drawn::Saved seen_;  // by the last catch_up()
};

}  // namespace ui

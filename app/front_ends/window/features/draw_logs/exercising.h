// Previews and writes the problems that the dialog Make exercises describes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "app/teaching/exercises/generator.h"

namespace ui {

struct UiState;

enum class ExerciseFormat : std::uint8_t { kPdf, kHtml, kMoodle, kQti, kJson };

class Exercising {
 public:
  // `state` must outlive this object.
  explicit Exercising(UiState& state) : state_(state) {}

  // With logs, all problems are about them. Without, each has new ones.
  void begin(std::optional<drawn::Drawing> logs);
  bool has_own_logs() const { return logs_.has_value(); }

  exercises::Order order;
  ExerciseFormat format = ExerciseFormat::kPdf;
  bool one_sheet = true;   // of own logs; otherwise all their problems
  bool key_apart = false;  // the key gets a file of its own
  bool shows_key = false;  // in the preview

  bool is_for_paper() const;
  bool needs_desktop() const;
  // The problems of the first sheet, or why there are none.
  const Result<std::vector<exercises::Problem>>& first_problems();
  // The first sheet or its key, without a background.
  scene::DisplayList preview(const scene::TextMeasure& measure);

  // Opens the file dialog.
  void ask_where();
  // If the key has a file of its own, the caller goes on with ask_where_for_key().
  Status write(const std::string& path) const;
  bool writes_key_apart() const { return key_apart && is_for_paper(); }
  void ask_where_for_key(const std::string& sheets);
  Status write_key(const std::string& path) const;

 private:
  Result<std::vector<exercises::Problem>> problems(bool first_sheet) const;
  std::string origin() const;
  Status write_pages(const std::string& path, bool key) const;

  UiState& state_;
  std::optional<drawn::Drawing> logs_;
  Result<std::vector<exercises::Problem>> first_ = std::vector<exercises::Problem>();
  std::string first_origin_;  // what `first_` was made from
};

}  // namespace ui

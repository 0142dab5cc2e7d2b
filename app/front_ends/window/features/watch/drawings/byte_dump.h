// The bytes of a message in lines of hex digits. The bytes of one field share an underline.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/explaining/explain/wire_fields.h"
#include "app/front_ends/window/widgets/column.h"

namespace ui {

// A field of the message, as a row of the list below the bytes.
struct FieldRow {
  explain::WireField field;
  int depth = 0;
  bool unfolded = false;  // the fields inside it have their own rows
  std::string value;
  std::size_t folded = 0;  // if not 0, this row summarises that many log entries
  bool has(std::size_t byte) const { return byte >= field.begin && byte < field.end; }
};

class ByteDump {
 public:
  // Reserves room in the column. For a long message, only a part around `chosen` is shown.
  ByteDump(Column& column, std::string_view bytes, std::optional<std::size_t> chosen);

  const scene::Box& box() const { return box_; }
  std::optional<std::size_t> byte_at(scene::Point p) const;
  // Draws the bytes and highlights those of `marked`, which is one of `rows` or null.
  void draw(Surface& s, const std::vector<FieldRow>& rows, const FieldRow* marked) const;

 private:
  scene::Box cell(std::size_t byte) const;
  // The boxes of the bytes in [begin, end), one for each line.
  std::vector<scene::Box> spans(std::size_t begin, std::size_t end) const;

  std::string_view bytes_;
  scene::Box box_;
  std::size_t per_line_;
  std::size_t first_ = 0, end_ = 0;  // the bytes that are shown
};

}  // namespace ui

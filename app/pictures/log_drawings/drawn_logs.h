// The picture of drawn logs: a row for each node, and a box with its term for each entry. The
// editor and Practice use it.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/checking/drawn/answers.h"
#include "app/pictures/scene/glyphs.h"

namespace exercises {
class Practice;
}

namespace log_drawings {

struct DrawnLogs {
  drawn::Drawing drawing;
  std::vector<std::string> names{};  // of the rows; empty: n1, n2 and so on
  bool fields = false;               // shows up, term, vote and commit
  std::map<drawn::Entry, drawn::Fate> fates{};
  std::vector<drawn::Cell> wrong{};  // the cells that break a rule
  std::vector<drawn::Entry> pointed{};
  std::optional<std::size_t> selected{};
};
// `answers` is null while they are hidden.
DrawnLogs logs_of(const drawn::Drawing& drawing, const drawn::Answers* answers);
// Marks nothing that gives the answer away before it is decided.
DrawnLogs logs_of(const exercises::Practice& practice);

struct DrawnLayout {
  scene::Point corner;   // of the first row
  float row = 0;         // its height. All other sizes follow from it
  float field = 0;       // the width of a field; 0: there are none
  float cell = 0;        // from one index to the next
  float cells_from = 0;  // the left edge of the first shown index
  std::size_t first = 1, columns = 0;

  bool shows(std::size_t index) const { return index >= first && index < first + columns; }
  // The result may be 0, or lie after all logs.
  std::size_t index_at(float x) const;
  scene::Box row_box(std::size_t place) const;
  scene::Box name_box(std::size_t place) const;
  scene::Box up_box(std::size_t place) const;
  scene::Box box_of(const drawn::Cell& cell) const;
};
// The height that an editor wants for this many nodes.
float editor_height(std::size_t nodes, bool small);
// Fills the box's width with columns, from index `first` on.
DrawnLayout lay_editor(const DrawnLogs& logs, const scene::Box& box, std::size_t first);
// Makes the rows as large as fits, up to `most_row`, and centres them. If the logs are too long, it
// shows their ends.
DrawnLayout lay_picture(const DrawnLogs& logs, const scene::Box& box, float most_row);

void draw_drawn_logs(const scene::Pen& pen, const DrawnLogs& logs, const DrawnLayout& layout);
// The text of a term, a vote or a commit index.
std::string value_text(drawn::Cell::Kind kind, std::uint64_t value);

}  // namespace log_drawings

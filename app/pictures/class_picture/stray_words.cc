// Finds a place for a message's word that has no room on its own line.
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/class_picture/description.h"
#include "app/pictures/class_picture/lanes.h"

namespace picture {
namespace {

constexpr float kStrayHeight = 30, kAroundRoute = 6;

// The rows of its own nodes come first, then the clients' strip, and then all other rows.
std::vector<float> heights_for_stray(const Stage& stage, const Grid& grid, const Message& message) {
  std::vector<float> heights;
  const bool is_of_client = message.client != 0;
  if (stage.live && is_of_client) heights.push_back(centre_of(client_strip(stage)).y);
  for (const NodeId id : {message.to, message.from}) {
    if (const Row* row = grid.row_of(id)) heights.push_back(row->y);
  }
  if (stage.live && !is_of_client) heights.push_back(centre_of(client_strip(stage)).y);
  for (const float aside : {0.0F, -grid.pitch / 4, grid.pitch / 4}) {
    for (const Row& row : grid.rows) heights.push_back(row.y + aside);
  }
  // A small cluster has few rows, but leaves room above them.
  const float above = grid.table.head - 1.5F * kStrayHeight;
  if (above - kStrayHeight / 2 >= stage.box.y) heights.push_back(above);
  return heights;
}

std::optional<Box> first_free_box(const Stage& stage, float y, float width) {
  constexpr float kStep = 12;
  for (int step = 0; real(step) * kStep + width <= stage.box.w; ++step) {
    const Box box{stage.box.x + real(step) * kStep, y - kStrayHeight / 2, width, kStrayHeight};
    if (stage.brush.is_free(box.inset(-2))) return box;
  }
  return std::nullopt;
}

}  // namespace

bool draw_stray_word(const Stage& stage, const Grid& grid, const Message& message) {
  const Brush& brush = stage.brush;
  const std::string route = name_of_end(stage.content, message.from, message.client) + "→" +
                            name_of_end(stage.content, message.to, message.client);
  const Type type{kSmallestText, brush.colours().ink, Font::kPlain};
  const float before = brush.width(route, type) + 2 * kAroundRoute;
  const std::vector<float> heights = heights_for_stray(stage, grid, message);
  for (Token token(brush, message, kStrayHeight); !token.is_dot(); token = token.smaller(brush)) {
    // A command would take the room of another word.
    if (token.has_command()) continue;
    for (const float y : heights) {
      const std::optional<Box> box = first_free_box(stage, y, before + token.width());
      if (!box) continue;
      // After the cells of a log, the mark of a loss would read as an entry that is lost.
      if (message.passage == Passage::kLost && y > grid.plates.front().top &&
          box->right() > grid.table.logs)
        continue;
      brush.box(*box, kStrayHeight / 2, brush.colours().paper, {brush.colours().line, 2});
      brush.text({box->x + kAroundRoute, y}, route, type);
      brush.take({MarkKind::kBadge, {box->x, box->y, before, box->h}});
      token.draw(brush, {box->right() - token.width() / 2, y});
      return true;
    }
  }
  return false;
}

}  // namespace picture

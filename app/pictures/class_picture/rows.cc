// Draws the cluster as rows: each node at the head of its log.
#include <algorithm>

#include "app/pictures/class_picture/grid.h"
#include "app/pictures/class_picture/lanes.h"
#include "app/pictures/class_picture/row_reasons.h"
#include "app/pictures/signs/tokens.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

bool is_parted(const Stage& stage) { return stage.content.islands.size() > 1; }

// Neighbouring rows of one island.
struct Shore {
  const Island* island = nullptr;
  Grid::Plate plate;
};

// During a drag, these are the planned islands. The rows of such an island may lie apart.
std::vector<Shore> shores_of(const Stage& stage, const Grid& grid) {
  const Content& content = stage.content;
  std::vector<Shore> shores;
  for (std::size_t i = 0; content.planned.empty() && is_parted(stage) && i < content.islands.size();
       ++i)
    shores.push_back({&content.islands[i], grid.plates[i]});
  for (const Row& row : grid.rows) {
    for (const Island& island : content.planned) {
      if (std::count(island.nodes.begin(), island.nodes.end(), row.node->id) == 0) continue;
      const float half = 0.44F * grid.pitch;
      if (shores.empty() || shores.back().island != &island)
        shores.push_back({&island, {row.y - half}});
      shores.back().plate.bottom = row.y + half;
    }
  }
  return shores;
}

void draw_islands(const Stage& stage, const Grid& grid) {
  const float rim = grid.aside > 0 ? 0 : 14;
  const float left = stage.box.x - rim, width = stage.box.w + rim + 14;
  for (const auto& [island, plate] : shores_of(stage, grid))
    stage.brush.box({left, plate.top, width, plate.bottom - plate.top}, grid.short_lane ? 20 : 30,
                    stage.brush.colours().plate);
}

// The zigzag between two islands leaves a gap for whatever stands in its way.
void draw_partitions(const Stage& stage, const Grid& grid) {
  constexpr float kTooth = 24;
  const float left = stage.box.x + 10;
  const int teeth = static_cast<int>((stage.box.w - 20) / kTooth);
  for (std::size_t i = 1; i < stage.content.islands.size(); ++i) {
    const float y = (grid.plates[i - 1].bottom + grid.plates[i].top) / 2;
    for (int first = 0, end = 0; first < teeth; first = ++end) {
      while (end < teeth &&
             stage.brush.is_free({left + real(end) * kTooth - 2, y - 5, kTooth + 4, 10}))
        ++end;
      if (end > first)
        draw_zigzag(stage.brush, {left + real(first) * kTooth, y},
                    {left + real(end) * kTooth + 0.1F, y}, kTooth / 2);
    }
    stage.brush.take({.kind = MarkKind::kPartition,
                      .box = {left, y - 6, real(teeth) * kTooth, 12},
                      .number = i - 1});
  }
}

void mark_areas(const Stage& stage, const Grid& grid) {
  for (const Row& row : grid.rows) {
    stage.brush.take({.kind = MarkKind::kRow,
                      .box = {stage.box.x, row.y - grid.pitch / 2, stage.box.w, grid.pitch},
                      .node = row.node->id});
  }
  const float top = grid.plates.front().top;
  stage.brush.take({.kind = MarkKind::kLogs,
                    .box = {grid.table.logs, top, grid.table.logs_end - grid.table.logs,
                            grid.plates.back().bottom - top}});
}

// A pale tray ties a node in front to its log.
void draw_tray(const Stage& stage, const Grid& grid, const Row& row) {
  const Palette& c = stage.brush.colours();
  const bool has_stores = grid.table.store < grid.table.right;
  const float high = std::min(grid.table.cell_h + (has_stores ? 22.0F : 14.0F), grid.pitch - 2);
  const std::uint64_t last = row.node->log ? row.node->log->last : 0;
  float end = last == 0 ? grid.table.logs - 18 : grid.table.columns.span(last, last).second;
  if (!row.node->log) end = std::max(grid.table.logs + 48, grid.table.columns.width());
  if (!grid.table.fields.empty() && !is_parted(stage))
    end = stage.box.right() - (has_stores ? 7.0F : 0);
  const Point at = row.look.at;
  stage.brush.box(
      {at.x, at.y - high / 2, end + std::min(9.0F, (high - grid.table.cell_h) / 2) - at.x, high},
      0.17F * grid.table.cell_h + 6, is_parted(stage) ? c.paper : c.plate);
}

std::string term_after_role(const Node& node) {
  const std::string term = node.term ? std::to_string(node.term->value) : "?";
  if (node.role == Role::kLeader) return tr("of term {1}", term);
  return node.role == Role::kCandidate ? tr("for term {1}", term) : tr("in term {1}", term);
}

// Writes "leader of term 2" in the largest form that fits. Returns its place.
Box write_role(const Brush& brush, const Node& node, const std::string& role, Point at, float end) {
  const std::string term = node.term ? tr("term {1}", node.term->value) : "";
  for (const auto& [size, rest] : {std::pair{28.0F, term_after_role(node)},
                                   {kSmallestText, term_after_role(node)},
                                   {kSmallestText, term},
                                   {kSmallestText, ""}}) {
    const Type strong{size, brush.colours().ink};
    const Type plain{size, brush.colours().second_ink, Font::kPlain};
    const float first = brush.width(role, strong) + 9;
    const Box box{at.x, at.y - size / 2, first + brush.width(rest, plain), size};
    if (box.right() > end || !brush.is_free(box)) continue;
    brush.text(at, role, strong);
    brush.text({at.x + first, at.y}, rest, plain);
    brush.take({.box = box});
    brush.take({MarkKind::kRole, box, false, node.id});
    return box;
  }
  return {};
}

std::string size_of(const Island& island) {
  return island.voters == 0 ? "" : tr("{1} of {2}", island.running, island.voters);
}

std::string verdict_words(const Island& island) {
  if (!island.majority) return "";
  return *island.majority ? tr("majority") : tr("no majority");
}

// The line above an island says what has no room beside it.
void draw_caption(const Stage& stage, const Grid& grid, std::size_t place) {
  const Content& content = stage.content;
  const float y = grid.plates[place].top + grid.caption / 2 + (grid.plates.size() > 1 ? 6.0F : 0);
  const auto is_here = [&](NodeId id) {
    return content.node(id) != nullptr && content.island_of(id) == place;
  };
  std::string right = is_parted(stage) ? size_of(content.islands[place]) : "";
  for (const Client& client : content.clients) {
    if (is_here(client.asks) && !stage.live)
      right = tr("{1}: {2}", client.command, client_word(client));
  }
  const Node* named = nullptr;
  for (const Row& row : grid.rows) {
    if (grid.lane == 0 && is_here(row.node->id) && row.node->steps_forward() &&
        (named == nullptr || row.node->term > named->term))
      named = row.node;
  }
  const Type type{.color = stage.brush.colours().second_ink, .anchor = Anchor::kEnd};
  if (named != nullptr) {
    const float end = stage.box.right() - stage.brush.width(right, type) - 20;
    write_role(stage.brush, *named, tr("{1}: {2}", named->name, role_word(named->role)),
               {grid.table.logs, y}, std::max(end, grid.table.logs + 270));
  }
  // Above the lane, it keeps clear of the highlights.
  if (grid.lane > 0 && stage.brush.try_label({grid.table.logs - 12, y}, right, type, stage.box))
    return;
  stage.brush.try_label({stage.box.right() - 4, y}, right, type, stage.box);
}

void draw_clients(const Stage& stage, const Grid& grid, Lines& lines) {
  constexpr float kScreenMiddle = 28;
  for (const Client& client : stage.content.clients) {
    const Row* row = grid.row_of(client.asks);
    const Point size = client_size(stage.brush, client.command);
    float wanted = (row == nullptr ? centre_of(stage.box).y : row->look.at.y) - kScreenMiddle;
    // It stays on its node's side of a partition.
    if (row != nullptr && is_parted(stage))
      wanted =
          std::min(wanted, grid.plates[stage.content.island_of(client.asks)].bottom + 2 - size.y);
    for (const float shift : {0.0F, 1.0F, -1.0F, 2.0F, -2.0F}) {
      const float y = std::min(wanted + shift * (size.y + 6), stage.box.bottom() - size.y);
      const Box box{stage.box.x + 6, std::max(y, stage.box.y), size.x, size.y};
      if (!stage.brush.is_free(box)) continue;
      draw_client(stage.brush, box, client);
      // In a lane, its line would seem to carry the messages.
      const auto is_in_lane = [&](const Message& one) {
        return one.from == client.asks || one.to == client.asks;
      };
      if (row == nullptr || (row->rank > 0 && !client.cut &&
                             std::any_of(stage.messages.begin(), stage.messages.end(), is_in_lane)))
        break;
      const Point to{row->look.at.x - row->look.r - 8, row->look.at.y};
      const float corner = std::min(to.x, stage.box.x + grid.aside - 8);
      const Point from{box.right() - 8, box.y + kScreenMiddle};
      lines.add({from, {corner, to.y}, to},
                mark_client_line(stage.brush, client, between(from, {corner, to.y}, 0.6F)));
      break;
    }
  }
}

void draw_island_sizes(const Stage& stage, const Grid& grid, Lines& lines) {
  const Brush& brush = stage.brush;
  for (const Shore& shore : shores_of(stage, grid)) {
    const Island& island = *shore.island;
    const auto [top, bottom] = shore.plate;
    const Box room{stage.box.x, top, grid.aside, bottom - top};
    const std::string verdict = verdict_words(island);
    const float high = verdict.empty() ? 40 : 74;
    // A client may stand in the middle.
    for (const float y : {centre_of(room).y - high / 2, bottom - high - 6, top + 6}) {
      if (y < top || !brush.is_free({room.x + 24, y, room.w - 40, high})) continue;
      try_label_between(lines, brush, {room.x + 24, y + 20}, size_of(island),
                        {36, brush.colours().ink}, room);
      try_label_between(lines, brush, {room.x + 24, y + 57}, verdict,
                        {kSmallestText, brush.colours().second_ink, Font::kPlain}, room);
      break;
    }
  }
}

// Free play has no aside. An island's size stands after its logs, or else on the zigzag.
void draw_sizes_after_logs(const Stage& stage, const Grid& grid) {
  constexpr float kWide = 150;
  const Brush& brush = stage.brush;
  const Type plain{kSmallestText, brush.colours().second_ink, Font::kPlain};
  const std::vector<Shore> shores = shores_of(stage, grid);
  for (std::size_t i = 0; i < shores.size() && shores.size() > 1; ++i) {
    const Island& island = *shores[i].island;
    const auto [top, bottom] = shores[i].plate;
    const std::string size = size_of(island), verdict = verdict_words(island);
    const Box room{grid.table.logs_end - kWide - 20, (top + bottom) / 2 - 36, kWide, 72};
    if (size.empty()) continue;
    if (room.y >= top && room.x > grid.table.logs &&
        brush.is_free({room.x - 12, top, kWide + 12, bottom - top})) {
      // A highlight may run through the whole row.
      brush.box({room.x - 10, room.y, kWide + 10, room.h}, 14, brush.colours().plate);
      brush.try_label({room.x, room.y + 19}, size, {36, brush.colours().ink}, room);
      brush.try_label({room.x, room.y + 56}, verdict, plain, room);
    } else if (!verdict.empty() && stage.content.planned.empty() &&
               (stage.content.reasons.empty() || grid.pitch >= kLeastSplitPitch)) {
      // Between low rows, the marks of a reason reach the zigzag.
      const std::size_t below = std::max<std::size_t>(i, 1);
      const Point at{i == 0 ? grid.table.logs : grid.table.logs + 380,
                     (grid.plates[below - 1].bottom + grid.plates[below].top) / 2};
      brush.try_label(
          at, i == 0 ? tr("above: {1}, {2}", size, verdict) : tr("below: {1}, {2}", size, verdict),
          plain, stage.box);
    }
  }
}

// A node in front has its marks and its role at its right.
void draw_role(const Stage& stage, const Grid& grid, const Row& row, Lines& lines) {
  const Node& node = *row.node;
  const NodeLook& look = row.look;
  float x = look.at.x + look.r + (node.role == Role::kLeader ? 18.0F : 26.0F);
  if (look.badge_right) x += 30;
  const Box marks = marks_box(stage.brush, node, {x, look.at.y});
  if (marks.w > 0 && stage.brush.is_free(marks)) {
    draw_marks_in_line(stage.brush, node, marks);
    x = marks.right() + 4;
  }
  lines.avoid(
      write_role(stage.brush, node, role_word(node.role), {x, look.at.y}, grid.table.logs - 8));
}

// Any other node has its marks and its word at its left.
void draw_remarks(const Stage& stage, const Grid& grid, const Row& row, Lines& lines) {
  const Brush& brush = stage.brush;
  const Node& node = *row.node;
  const float y = row.look.at.y - (row.remarks_above ? grid.pitch / 4 : 0);
  float end = row.look.at.x - row.look.r;
  Box marks = marks_box(brush, node, {0, y});
  for (const float gap : {12.0F, 38.0F, 64.0F, 100.0F}) {
    marks.x = end - gap - marks.w;
    if (marks.w == 0 || !brush.is_free(marks) || marks.x < stage.box.x - 18) continue;
    draw_marks_in_line(brush, node, marks);
    end = marks.x + 6;
    break;
  }
  if (grid.lane == 0 || node.word.empty()) return;
  const Type type{kSmallestText, brush.colours().ink, Font::kPlain, Anchor::kEnd};
  // The arrow of a client's line may end above it.
  for (const float gap : {row.remarks_above && marks.w == 0 ? 22.0F : 12.0F, 46.0F, 64.0F}) {
    const Point at{end - gap, y};
    if (try_label_between(lines, brush, at, node.word.text(), type, stage.box))
      return brush.take(
          {MarkKind::kRole, brush.box_of(at, node.word.text(), type), false, node.id});
  }
}

TableLook table_look(const Stage& stage) {
  const Content& content = stage.content;
  return {.posts = content.numbers || stage.needs.form == Form::kFreePlay,
          .counts_folds = content.commands && !stage.needs.shows_only_terms(),
          .names_entries = stage.needs.form == Form::kRows,
          .glide = stage.glide};
}

}  // namespace

void draw_rows(const Stage& stage) {
  Grid grid = grid_for(stage);
  // Nodes that glide in from a ring cross the whole stage, so the rest waits for them.
  if (grid.arriving) {
    for (const Row& row : grid.rows) draw_node(stage.brush, *row.node, row.look);
    return;
  }
  if (!stage.content.reasons.empty() || stage.beside_sheet) {
    grid.table.fields.clear();
    grid.table.store = grid.table.right;
  }
  draw_islands(stage, grid);
  const std::size_t ground = stage.brush.list().shapes().size();
  Lines lines(stage.brush);
  for (const Row& row : grid.rows) {
    if (row.in_front() && stage.content.planned.empty()) draw_tray(stage, grid, row);
  }
  const TableLook look = table_look(stage);
  draw_table_ground(stage.brush, stage.content, grid.table, look);
  for (const NodeId id : stage.content.highlighted_nodes) {
    const Row* row = grid.row_of(id);
    if (row == nullptr) continue;
    const float r = std::min(row->look.r + 7, std::max(row->look.r + 3, grid.pitch / 2));
    draw_highlight(stage.brush, box_around(row->look.at, 2 * r, 2 * r), r);
  }
  // A badge lies on the node above, so the upper node comes first.
  for (const Row& row : grid.rows) draw_node(stage.brush, *row.node, row.look);
  draw_table(stage.brush, stage.content, grid.table, look);
  for (const Row& row : grid.rows)
    (row.in_front() ? draw_role : draw_remarks)(stage, grid, row, lines);
  if (grid.aside > 0) {
    if (!stage.live) draw_clients(stage, grid, lines);
    draw_island_sizes(stage, grid, lines);
  }
  for (std::size_t i = 0; grid.caption > 0 && i < stage.content.islands.size(); ++i)
    draw_caption(stage, grid, i);
  draw_reasons(stage, grid);
  if (!stage.beside_sheet) draw_notes(stage, grid);
  if (grid.aside == 0 && (grid.short_lane || stage.live || !stage.content.planned.empty()))
    draw_sizes_after_logs(stage, grid);
  std::vector<Lane> lanes = lanes_of(stage, grid);
  draw_cuts(stage, grid, lanes, lines);
  std::vector<const Message*> stray;
  if (stage.live) stray = draw_client_strip(stage, grid, lines);
  if (grid.lane > 0) draw_traffic(stage, grid, lanes, stray, lines);
  lines.draw();
  const std::size_t zigzags = stage.brush.list().shapes().size();
  draw_partitions(stage, grid);
  stage.brush.list().send_back(zigzags, ground);
  mark_areas(stage, grid);
}

}  // namespace picture

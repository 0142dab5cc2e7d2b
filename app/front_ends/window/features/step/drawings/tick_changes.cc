#include "app/front_ends/window/features/step/drawings/tick_changes.h"

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/tape_marks.h"
#include "app/pictures/scene/fitted_label.h"
#include "app/presenting/for_class/content.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/lists.h"
#include "app/support/words/server_names.h"

namespace ui::drawing {
namespace {

using analysis::Aspect;
using analysis::NodeChange;

constexpr float kChangeRow = 26, kChangeName = 32, kChangeGap = 18, kChangeArrow = 22;

struct ChangeColumn {
  std::string head{};
  std::map<raft::NodeId, Piece> cells{};
  float width = 0;
  ValueQuestion question{};  // without its node
};

// A picture does not draw its text. The table compares cells by it.
Piece known_by(std::string text, Piece picture) {
  picture.text = std::move(text);
  return picture;
}

// "before → after", closer together than other pieces of a line.
Piece change_arrow(const Column& page, const Piece& before, const Piece& after) {
  const float most = (page.width() - kChangeName - kChangeArrow) / 2;
  const float left = std::min(most, before.size(page.surface(), most).x),
              right = std::min(most, after.size(page.surface(), most).x);
  const Piece both =
      piece::picture({left + kChangeArrow + right, 22}, [=](Surface& s, const scene::Box& box) {
        before.draw(s, {box.x, box.y, left, box.h});
        s.list().text(box.x + left + kChangeArrow / 2, box.y + box.h / 2 + 4.5F, "→",
                      {.size = 13, .color = s.t().ink3, .anchor = scene::Anchor::kMiddle});
        after.draw(s, {box.x + left + kChangeArrow, box.y, right, box.h});
      });
  return known_by(before.text + "→" + after.text, both);
}

Piece changed_text(const Column& page, const std::string& before, const std::string& after) {
  const scene::Style was = colored(page.type().small_code, page.theme().ink2),
                     now = colored(bold(was), page.theme().ink);
  return change_arrow(page, piece::label(before, with_face(was, before)),
                      piece::label(after, with_face(now, after)));
}

Piece changed_card(const Column& page, const raft::EntryPtr& entry, const analysis::Aspects& node) {
  if (entry == nullptr) return piece::label(tr("none"), page.type().small);
  using enum picture::EntryState;
  const std::uint64_t index = entry->index.value;
  picture::EntryState state = node[Aspect::kStored] < index ? kUnsynced : kStored;
  if (!node[Aspect::kStored]) state = kUntold;
  if (node[Aspect::kCommit] >= index) state = kCommitted;
  const std::string command = presenting::cell_command(*entry),
                    text = words::term_text(entry->term) + command;
  const Piece card =
      piece::picture({std::clamp(scene::label_width(text, 13) + 24, 60.0F, 120.0F), 22},
                     [term = entry->term, state, command](Surface& s, const scene::Box& box) {
                       scene::draw_lone_entry(s.pen(), box, term, state, 13, &command);
                     });
  const auto reaches = [&](Aspect aspect) { return node[aspect] >= index ? "+" : "-"; };
  return known_by(text + reaches(Aspect::kStored) + reaches(Aspect::kCommit), card);
}

void add_value_columns(const Column& page, const step::TickAccount& tick, Aspect first, Aspect last,
                       std::vector<ChangeColumn>& all) {
  std::map<std::pair<Aspect, std::string>, ChangeColumn> columns;
  for (const NodeChange& node : tick.nodes) {
    for (const step::TickValue& changed : step::changed_values(tick, node)) {
      const step::TickValue value = step::on_screen(changed);
      const bool entries_show_it = value.aspect == Aspect::kLast && !node.entries.empty();
      if (value.aspect < first || value.aspect > last || entries_show_it) continue;
      // As in the table, a leader's progress stands in the follower's row.
      const bool is_progress = value.follower != raft::kNoNode;
      const std::string head = is_progress
                                   ? tr("{1} at {2}", tr(value.name), words::short_name(node.node))
                                   : tr(value.name);
      ChangeColumn& column = columns[{value.aspect, head}];
      column.head = head;
      if (!is_progress) column.question = question_of_name({}, changed.name);
      column.cells[is_progress ? value.follower : node.node] = changed_text(
          page, step::side_words(value.before).text(), step::side_words(value.after).text());
    }
  }
  for (auto& [name, column] : columns) all.push_back(std::move(column));
}

// Names the entries that one side of the changes has.
ChangeColumn entry_span_column(const Column& page, const step::TickAccount& tick, std::string head,
                               raft::EntryPtr analysis::EntryChange::*side) {
  ChangeColumn column{std::move(head)};
  for (const NodeChange& node : tick.nodes) {
    const auto last = std::find_if(node.entries.rbegin(), node.entries.rend(),
                                   [side](const auto& one) { return one.*side != nullptr; });
    if (last == node.entries.rend()) continue;
    column.cells[node.node] = piece::label(
        words::entry_span({node.entries.front().index}, {last->index}).text(), page.type().body);
  }
  return column;
}

void add_entry_columns(const Column& page, const step::TickAccount& tick,
                       std::vector<ChangeColumn>& all) {
  constexpr std::size_t kMostCards = 3;
  std::map<std::uint64_t, ChangeColumn> columns;
  for (const NodeChange& node : tick.nodes) {
    for (const analysis::EntryChange& entry : node.entries) {
      ChangeColumn& column = columns[entry.index];
      if (columns.size() > kMostCards) break;
      column.head = tr("entry {1}", entry.index);
      column.question = why::Question{why::Asks::kCell, {}, {{entry.index}, {}}};
      column.cells[node.node] = change_arrow(page, changed_card(page, entry.before, node.before),
                                             changed_card(page, entry.after, node.after));
    }
  }
  if (columns.size() > kMostCards) {
    all.push_back(entry_span_column(page, tick, tr("removed"), &analysis::EntryChange::before));
    all.push_back(entry_span_column(page, tick, tr("appended"), &analysis::EntryChange::after));
    return;
  }
  for (auto& [index, column] : columns) all.push_back(std::move(column));
}

void add_key_columns(const Column& page, const step::TickAccount& tick,
                     std::vector<ChangeColumn>& all) {
  constexpr std::size_t kMostKeys = 6;
  const auto shown = [](const std::optional<std::string>& text) {
    constexpr std::size_t kLongest = 24;
    if (!text) return tr("absent");
    return text->empty() ? std::string("\"\"") : characters::shortened(*text, kLongest);
  };
  std::map<std::string, ChangeColumn> columns;
  ChangeColumn others{tr("other keys")};
  for (const NodeChange& node : tick.nodes) {
    std::size_t left_out = 0;
    for (const analysis::KeyChange& key : node.keys) {
      if (columns.size() == kMostKeys && !columns.contains(key.key)) {
        ++left_out;
        continue;
      }
      ChangeColumn& column = columns[key.key];
      column.head = tr("{1} in store", shown(key.key));
      column.question = why::Question{.asks = why::Asks::kValue, .key = key.key};
      column.cells[node.node] = changed_text(page, shown(key.before), shown(key.after));
    }
    if (left_out > 0)
      others.cells[node.node] = piece::label(tr("{1} changed", left_out), page.type().body);
  }
  for (auto& [key, column] : columns) all.push_back(std::move(column));
  all.push_back(std::move(others));
}

// Returns the nodes that get a row, each with the others that it stands for. Three or more equal
// rows become one. A shortened text may hide a difference, so its row stays.
std::map<raft::NodeId, std::vector<raft::NodeId>> merged_change_rows(
    std::span<const ChangeColumn> columns) {
  std::map<raft::NodeId, std::string> texts;
  for (const ChangeColumn& column : columns) {
    for (const auto& [node, cell] : column.cells)
      texts[node] += column.head + '\n' + cell.text + '\n';
  }
  std::map<std::string, std::vector<raft::NodeId>> equal;
  for (const auto& [node, text] : texts) equal[text].push_back(node);
  std::map<raft::NodeId, std::vector<raft::NodeId>> rows;
  for (const auto& [text, nodes] : equal) {
    if (nodes.size() >= 3 && text.find("…") == std::string::npos) {
      rows[nodes.front()].assign(nodes.begin() + 1, nodes.end());
    } else {
      for (const raft::NodeId node : nodes) rows[node] = {};
    }
  }
  return rows;
}

// Returns the question of the node's cell, so far from the left edge of the first column.
ValueQuestion question_of_cell(std::span<const ChangeColumn> columns, raft::NodeId node, float x) {
  for (const ChangeColumn& column : columns) {
    if (x >= 0 && x < column.width && column.question && column.cells.contains(node)) {
      why::Question question = *column.question;
      question.node = node;
      return question;
    }
    x -= column.width + kChangeGap;
  }
  return std::nullopt;
}

void draw_change_table(PanelContext& c, Column& page, std::span<const ChangeColumn> columns,
                       std::size_t number) {
  Surface& s = page.surface();
  page.gap(Gap::kSmall);
  const scene::Box head = page.picture(20);
  std::map<raft::NodeId, scene::Box> rows;
  for (const auto& [node, equals] : merged_change_rows(columns)) {
    const scene::Box row = rows[node] = page.picture(kChangeRow);
    if (!equals.empty()) {
      const scene::Box below = page.picture(18);
      piece::label(tr("likewise {1}", words::node_list(equals).text()), page.type().small)
          .draw(s, {below.x + kChangeName, below.y - 3, below.w - kChangeName, below.h});
    }
    const std::string name = words::short_name(node);
    const scene::Box reach{row.x - 6, row.y, row.w + 12, row.h};
    const Touch touch =
        s.touch("tick.row" + std::to_string(number) + ":" + name, reach, true, false);
    if (touch.hovered) s.list().rect(reach, 5, {.fill = s.t().select});
    piece::label(name, bold(page.type().body)).draw(s, {row.x, row.y, kChangeName, row.h});
    // Within the tick, the node may not have its new values yet.
    if (Tip tip;
        touch.hovered && c.part<Stepping>().tick_on_stage() != nullptr &&
        offer_question(c, touch, question_of_cell(columns, node, s.mouse().x - row.x - kChangeName),
                       tip)) {
      s.tip("tick.value", touch, tip);
      continue;
    }
    if (!touch.clicked) continue;
    c.state.selected = scene::Target::of_node(node);
    show_selection(c.state);
  }
  float x = head.x + kChangeName;
  for (const ChangeColumn& column : columns) {
    piece::label(column.head, page.type().faint).draw(s, {x, head.y, column.width, head.h});
    for (const auto& [node, cell] : column.cells) {
      if (rows.contains(node)) cell.draw(s, {x, rows[node].y + 2, column.width, kChangeRow - 4});
    }
    x += column.width + kChangeGap;
  }
}

}  // namespace

void draw_tick_changes(PanelContext& c, Column& page, const step::TickAccount& tick) {
  std::vector<ChangeColumn> all;
  add_value_columns(page, tick, Aspect::kState, Aspect::kLast, all);
  add_entry_columns(page, tick, all);
  add_value_columns(page, tick, Aspect::kStored, Aspect::kApplied, all);
  add_key_columns(page, tick, all);
  std::erase_if(all, [](const ChangeColumn& column) { return column.cells.empty(); });
  const float room = page.width() - kChangeName;
  for (ChangeColumn& column : all) {
    column.width = piece::label(column.head, page.type().faint).size(page.surface(), room).x;
    for (const auto& [node, cell] : column.cells)
      column.width = std::min(room, std::max(column.width, cell.size(page.surface(), room).x));
  }
  for (std::size_t first = 0, number = 1; first < all.size(); ++number) {
    std::size_t end = first + 1;
    for (float used = all[first].width; end < all.size(); ++end) {
      used += kChangeGap + all[end].width;
      if (used > room) break;
    }
    draw_change_table(c, page, {all.data() + first, end - first}, number);
    first = end;
  }
}

Piece stop_sign() {
  return piece::picture({7, 20}, [](Surface& s, const scene::Box& box) {
    scene::draw_tape_sign(s.pen(), box.x + 4.5F, box.y + box.h / 2, scene::TapeMark::kStop);
  });
}

Piece onward_arrow() {
  return piece::picture({8, 20}, [](Surface& s, const scene::Box& box) {
    draw_bar_arrow(s, {box.x + 4, box.y + box.h / 2}, BarArrow::kRight);
  });
}

}  // namespace ui::drawing

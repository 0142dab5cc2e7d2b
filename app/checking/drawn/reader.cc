#include "app/checking/drawn/reader.h"

#include <algorithm>
#include <array>
#include <map>

#include "app/checking/drawn/row.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/lines.h"

namespace drawn {
namespace {

using Rows = std::vector<Row>;

bool is_boot_line(std::string_view line) {
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  return line.starts_with("boot ") || line.starts_with("boot\t");
}

template <std::size_t Count>
bool is_among(std::string_view word, const std::array<std::string_view, Count>& words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

bool names_indexes(std::string_view label) {
  constexpr std::array<std::string_view, 5> kShort = {"#", "idx", "indices", "索引", "日志索引"};
  return is_among(label, kShort) || label.find("index") != std::string_view::npos;
}

// Returns the number at the end of a label such as "n3".
std::optional<std::uint64_t> number_in(std::string_view label) {
  return scenario::to_number(label.substr(label.find_last_not_of("0123456789") + 1));
}

bool names_a_node(std::string_view label) {
  constexpr std::array<std::string_view, 2> kRoles = {"leader", "follower"};
  return label.size() == 1 || number_in(label) || is_among(label, kRoles);
}

bool counts_from_one(const Log& numbers) {
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    if (numbers[i].value != i + 1) return false;
  }
  return !numbers.empty();
}

bool is_blank(const Row& row) { return row.label.empty() && row.numbers.empty() && !row.dash; }

// The first column holds 1, 2, 3 and so on.
bool rows_are_numbered(const Rows& rows) {
  Log column;
  for (const Row& row : rows) {
    if (!row.label.empty() || row.numbers.empty()) return false;
    column.push_back(row.numbers.front());
  }
  return counts_from_one(column);
}

Status refuse_if_ambiguous(const Rows& rows) {
  const auto any = [&](auto fits) { return std::any_of(rows.begin(), rows.end(), fits); };
  const Row& first = rows.front();
  const std::size_t length = first.numbers.size();
  const bool table = any([](const Row& row) { return row.spreadsheet; });
  // Few people would type the indexes "1,2" above such short logs.
  if (rows.size() > 1 && first.separated && counts_from_one(first.numbers) &&
      length >= (table ? 2U : 3U) &&
      !any([&](const Row& row) { return row.numbers.size() > length; })) {
    return error_at(first.place,
                    "this row can be a log, or the indexes; name the logs n1, n2 and so on, and "
                    "put the word index before the indexes");
  }
  if (table && rows.size() > 2 && rows_are_numbered(rows) &&
      any([](const Row& row) { return row.numbers.size() > 1; })) {
    return error_at(first.place,
                    "the first column can be the nodes' numbers, or their first "
                    "entries; put a name before each log, such as n1");
  }
  return ok();
}

// Below a row of indexes, the first column of a table may hold the nodes' numbers.
Status remove_node_numbers(const Row& indexes, Rows& rows) {
  if (rows_are_numbered(rows)) {
    for (Row& row : rows) {
      row.label = std::to_string(row.numbers.front().value);
      row.numbers.erase(row.numbers.begin());
    }
  } else if (indexes.first_cell_empty && !rows.empty()) {
    return error_at(indexes.place,
                    "the indexes begin in the second column, but the first holds no "
                    "names; put a name before each log, such as n1");
  }
  return ok();
}

Status remove_indexes(Rows& rows) {
  const bool named =
      std::any_of(rows.begin() + 1, rows.end(), [](const Row& row) { return !row.label.empty(); });
  // Between named rows, a row of empty cells is only a gap.
  if (named) std::erase_if(rows, is_blank);
  const Row first = rows.front();
  if (first.label.empty() && !first.first_cell_empty && !named) return refuse_if_ambiguous(rows);
  const bool counts = counts_from_one(first.numbers);
  if (!names_indexes(first.label)) {
    if (!counts || names_a_node(first.label)) return ok();
    // Any word may stand above names such as n1. Above other names it may be one of them.
    const auto has_free_name = [](const Row& row) {
      return !row.label.empty() && !names_a_node(row.label);
    };
    if (!first.label.empty() && std::any_of(rows.begin() + 1, rows.end(), has_free_name))
      return refuse_if_ambiguous(rows);
  }
  if (!counts) return error_at(first.place, "the indexes must be 1, 2, 3 and so on");
  rows.erase(rows.begin());
  return named || !first.separated ? ok() : remove_node_numbers(first, rows);
}

Status check_row(const Row& row) {
  constexpr std::array<std::string_view, 8> kValues = {"term",   "terms", "currentterm", "vote",
                                                       "commit", "nodes", "total",       "sum"};
  if (is_among(row.label, kValues))
    return error_at(row.place,
                    "this row is no log; to give terms, votes or commit indexes, write "
                    "lines such as boot n1 log=1,1,4 term=7");
  if (row.numbers.empty() && !row.dash && !row.label.empty() && !names_a_node(row.label))
    return error_at(row.place,
                    "this line is no log; write one such as n1: 1 1 4, or - for an "
                    "empty one");
  if (row.first_cell_empty && !row.numbers.empty())
    return error_at(row.place, "the first cell is empty; put a name there, such as n1");
  if (row.numbers.size() > sim::kMostBootEntries)
    return error_at(row.place,
                    "a log has at most " + std::to_string(sim::kMostBootEntries) + " entries");
  return ok();
}

// Names such as n1 and S2 give the order. Others, and a count from 0, keep that of the lines.
Status order_by_name(Rows& rows) {
  std::map<std::uint64_t, Row> numbered;
  const auto stem = [](const Row& row) {
    return row.label.substr(0, row.label.find_last_not_of("0123456789") + 1);
  };
  for (const Row& row : rows) {
    if (number_in(row.label).value_or(0) == 0 || stem(row) != stem(rows.front())) return ok();
  }
  for (const Row& row : rows) {
    if (!numbered.emplace(number_in(row.label).value_or(0), row).second)
      return error_at(row.place, "this node has a log already");
  }
  rows.clear();
  for (const auto& [number, row] : numbered) {
    if (number != rows.size() + 1) {
      return error_at(row.place, "there is no line for node " + std::to_string(rows.size() + 1) +
                                     "; add one, with - for an empty log");
    }
    rows.push_back(row);
  }
  return ok();
}

// If the scenario does nothing but crash nodes and set options, those nodes are drawn as down.
Drawing drawing_of_script(const scenario::Script& script) {
  Drawing drawing = drawing_of(script.config);
  for (const scenario::Statement& statement : script.statements) {
    const auto* command = std::get_if<sim::Command>(&statement.what);
    if (command != nullptr && std::holds_alternative<sim::SetOption>(*command)) continue;
    const auto* crash = command == nullptr ? nullptr : std::get_if<sim::Crash>(command);
    if (crash == nullptr || crash->at != sim::CrashPoint::kNow ||
        crash->node.value > drawing.size())
      return all_up(std::move(drawing));
    drawing[static_cast<std::size_t>(crash->node.value - 1)].down = true;
  }
  return drawing;
}

}  // namespace

Result<Drawing> read_drawing(std::string_view text, std::string_view file) {
  scenario::Place place{std::string(file), 1, 1};
  if (text.size() > kMostTextBytes) return error_at(place, "a drawing has at most 1 MiB of text");
  const std::vector<std::string_view> lines = characters::lines_of(text);
  if (std::any_of(lines.begin(), lines.end(), is_boot_line)) {
    RAFT_TRY_ASSIGN(const scenario::Script script, scenario::parse_script(text, file));
    return drawing_of_script(script);
  }
  Rows rows;
  for (const std::string_view line : lines) {
    RAFT_TRY_ASSIGN(std::optional<Row> row, read_row(line, place));
    if (row) rows.push_back(*std::move(row));
    ++place.line;
  }
  if (!rows.empty()) RAFT_TRY(remove_indexes(rows));
  if (rows.empty())
    return error_at({std::string(file), 1, 1},
                    "there is no log; write one on each line, such as n1: 1 1 4");
  for (const Row& row : rows) RAFT_TRY(check_row(row));
  if (rows.size() > sim::kMaxNodes)
    return error_at(rows[sim::kMaxNodes].place,
                    "a drawing has at most " + std::to_string(sim::kMaxNodes) + " logs");
  RAFT_TRY(order_by_name(rows));
  std::vector<Log> logs;
  for (Row& row : rows) logs.push_back(std::move(row.numbers));
  return with_logs(logs);
}

}  // namespace drawn

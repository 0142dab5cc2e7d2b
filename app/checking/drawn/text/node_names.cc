#include "app/checking/drawn/text/node_names.h"

#include <algorithm>
#include <map>
#include <utility>

#include "app/checking/drawn/drawing.h"
#include "app/checking/drawn/text/matching.h"
#include "raft/node_name.h"

namespace drawn {
namespace {

using Namesakes = std::vector<Row*>;

// Only blanks stand between its name and its first number.
bool number_may_be_name(const Row& row) {
  if (row.error || row.name.text.empty() || row.name.number || row.numbers.empty()) return false;
  const auto first = std::find_if(row.tokens.begin(), row.tokens.end(), [&row](const Token& token) {
    return token.column == row.numbers[0].token.column;
  });
  return first != row.tokens.begin() && (first - 1)->sign == Sign::kWord;
}

// More blanks follow the first number than stand before it, or between the entries.
bool number_is_set_off(const Row& row) {
  if (row.numbers.size() < 2) return false;
  const std::uint64_t gap = row.numbers[1].token.blanks;
  return gap > row.numbers[0].token.blanks &&
         (row.numbers.size() == 2 || gap > row.numbers[2].token.blanks);
}

bool shows_number_as_name(const Row& row) {
  const bool own_cell = row.numbers.size() > 1 && row.numbers[0].cell != row.numbers[1].cell;
  return own_cell || number_is_set_off(row) ||
         (row.numbers.size() > 1 && row.numbers[1].value < row.numbers[0].value);
}

// "Server 1 2 3" above other rows holds the indexes, and the "S" of "S 1 1" is a whole name.
bool lone_number_is_name(const Row& row, const Rows& rows) {
  const bool on_top = &row == &rows.front() && rows.size() > 1;
  if (row.name.letter || (on_top && row.numbers.size() > 1 && row.numbers[1].value == 2))
    return false;
  return row.numbers[0].value == 1 || number_is_set_off(row);
}

Status decide_numbers(const Namesakes& loose, const Rows& rows) {
  const Row& first = *loose.front();
  const auto numbered = [&first](const Row& row) {
    return row.name.number && row.name.stem == first.name.stem;
  };
  const auto counts_on = [&] {
    for (std::size_t at = 0; at < loose.size(); ++at) {
      if (loose[at]->numbers[0].value != first.numbers[0].value + at) return false;
    }
    return loose.size() > 1;
  };
  bool names = any_in(rows, numbered);
  if (first.name.meaning == Meaning::kNode) {
    names = names || loose.size() > 1 || lone_number_is_name(first, rows);
  } else if (counts_on()) {
    names = names || any_in(loose, [](const Row* row) { return shows_number_as_name(*row); });
    if (!names)
      return error_at(
          first, first.numbers[0].token,
          "this number can belong to the name, or be the first entry; put a colon after each name");
  } else if (loose.size() == 1 && first.name.meaning == Meaning::kRole) {
    const auto has_own_cell = [](const Row& row) { return row.marked && row.separated; };
    names = names || number_is_set_off(first) || (first.separated && any_in(rows, has_own_cell));
  }
  if (names) {
    for (Row* row : loose) {
      move_number_to_name(*row);
      row->empty = row->numbers.empty();
    }
  }
  return ok();
}

// Returns the node's number, or 0 if the name does not give it. "Follower 2" counts only followers.
std::uint64_t id_in(const Row& row, const Rows& rows) {
  const RowName& name = row.name;
  const auto counts_from_zero = [](const Row& other) { return other.name.number == 0U; };
  if (!name.number || any_in(rows, counts_from_zero)) return 0;
  const auto has_its_stem = [&name](const Row& other) {
    return other.name.number && other.name.stem == name.stem;
  };
  const auto has_own_number = [&rows](const Row& one) {
    return one.name.number && count_in(rows, [&one](const Row& other) {
                                return other.name.number == one.name.number;
                              }) == 1;
  };
  const bool counts_nodes =
      name.meaning == Meaning::kNode || all_in(rows, has_its_stem) ||
      (all_in(rows, has_own_number) &&
       all_in(rows, [&rows](const Row& other) { return other.name.number <= rows.size(); }));
  return counts_nodes ? *name.number : 0;
}

void remark_on_names(const Rows& rows, Remarks& remarks) {
  std::string list;
  bool changed = false;
  for (std::size_t place = 0; place < rows.size(); ++place) {
    const RowName& name = rows[place].name;
    if (name.text.empty()) continue;
    changed = changed || name.number != id_of(place).value;
    list += (list.empty() ? "" : ", ") + name.text + " = " + raft::node_name(id_of(place));
  }
  if (changed) remarks.push_back(words::phrase("The nodes get these names: {1}.", list));
}

}  // namespace

bool same_node(const RowName& a, const RowName& b) {
  if (a.text.empty() || a.number != b.number) return false;
  // Several rows may be called just "follower".
  if (!a.number)
    return a.stem == b.stem && (a.letter ? a.stem != "f" : a.meaning != Meaning::kRole);
  return a.stem == b.stem || (a.meaning == Meaning::kNode && b.meaning == Meaning::kNode);
}

Status take_numbers_of_names(Rows& rows) {
  std::map<std::string, Namesakes> by_stem;
  for (Row& row : rows) {
    const Meaning meaning = row.name.meaning;
    const bool other = names_something_else(meaning) || meaning == Meaning::kIndex;
    if (!other && number_may_be_name(row)) by_stem[row.name.stem].push_back(&row);
  }
  for (const auto& [stem, loose] : by_stem) RAFT_TRY(decide_numbers(loose, rows));
  return ok();
}

Status order_by_name(Rows& rows, Remarks& remarks) {
  std::vector<const Row*> places(rows.size());
  const Row* beyond = nullptr;
  for (const Row& row : rows) {
    const auto is_same = [&row](const Row& other) { return same_node(row.name, other.name); };
    if (std::any_of(std::as_const(rows).data(), &row, is_same))
      return error_at(
          row.place,
          "this node has a log already; write one drawing at a time, and one line for each node");
    const std::uint64_t id = id_in(row, rows);
    if (id > rows.size() && beyond == nullptr) beyond = &row;
    if (id != 0 && id <= rows.size()) places[static_cast<std::size_t>(id - 1)] = &row;
  }
  const auto free_place = [&places] { return std::find(places.begin(), places.end(), nullptr); };
  for (const Row& row : rows) {
    if (id_in(row, rows) == 0) *free_place() = &row;
  }
  if (beyond != nullptr) {
    return error_at(beyond->place, "there is no line for node " +
                                       std::to_string(free_place() - places.begin() + 1) +
                                       "; add one, with - for an empty log");
  }
  Rows ordered;
  for (const Row* row : places) ordered.push_back(*row);
  rows = std::move(ordered);
  remark_on_names(rows, remarks);
  return ok();
}

}  // namespace drawn

#include "app/checking/drawn/text/indexes.h"

#include <algorithm>

#include <functional>
#include "app/checking/drawn/text/matching.h"
#include "app/simulation/cluster/boot.h"

namespace drawn {
namespace {

bool is_named(const Row& row) { return !row.name.text.empty(); }
bool counts_from_one(const Row& row) { return counts_up(row) && row.numbers.front().value == 1; }
bool has_free_name(const Row& row) {
  if (row.name.stray) return true;
  return is_named(row) && !row.name.number && !row.name.letter &&
         row.name.meaning != Meaning::kRole;
}

// The first column holds 1, 2, 3 and so on.
bool rows_are_numbered(const Rows& rows) {
  for (std::size_t at = 0; at < rows.size(); ++at) {
    if (is_named(rows[at]) || rows[at].numbers.empty() || rows[at].numbers[0].value != at + 1)
      return false;
  }
  return !rows.empty();
}

bool is_longest(const Row& row, const Rows& rows) {
  return !any_in(rows, [&row](const Row& other) {
    return other.groups < 2 && other.numbers.size() > row.numbers.size() &&
           !other.numbers[0].paired;
  });
}

Error log_or_indexes(const Row& row) {
  return error_at(row.place,
                  "this row can be a log, or the indexes; name the logs n1, n2 and so on, and "
                  "put the word index before the indexes");
}

// For a row at the top or the bottom, among rows that look like it.
Status refuse_if_indexes(const Row& row, const Rows& rows, Remarks& remarks) {
  if (rows.size() < 2 || !counts_up(row) || !is_longest(row, rows) || row.groups > 0) return ok();
  const std::size_t length = row.numbers.size();
  const bool table = any_in(rows, &Row::spreadsheet), top = &row == &rows.front();
  // Few people would type the indexes "1,2" above such short logs.
  if (top && row.separated && counts_from_one(row) && length >= (table ? 2U : 3U))
    return log_or_indexes(row);
  if (length < 3) return ok();
  const auto differs = [&row](const Row& other) {
    return !std::equal(other.numbers.begin(), other.numbers.end(), row.numbers.begin(),
                       [](const RowNumber& a, const RowNumber& b) { return a.value == b.value; });
  };
  if (length > 3 && any_in(rows, [&](const Row& other) {
        return other.numbers.size() > length || differs(other);
      }))
    return log_or_indexes(row);
  remarks.push_back(words::phrase(
      "Line {1} is read as a log. If it holds the indexes, put the word index before it.",
      row.place.line));
  return ok();
}

// Where blanks line the entries up with the indexes, they can also leave gaps.
Status check_alignment(const Row& indexes, const Rows& rows) {
  const auto index_above = [&indexes](const RowNumber& number) {
    return std::find_if(indexes.numbers.begin(), indexes.numbers.end(),
                        [&number](const RowNumber& index) {
                          return index.token.column == number.token.column;
                        }) -
           indexes.numbers.begin();
  };
  const auto is_aligned = [&](const Row& row) {
    return !row.numbers.empty() && !row.separated && row.numbers.size() <= sim::kMostBootEntries &&
           all_in(row.numbers, [&](const RowNumber& number) {
             return index_above(number) < std::ssize(indexes.numbers);
           });
  };
  const auto begins_at_one = [&](const Row& row) {
    return is_aligned(row) && index_above(row.numbers[0]) == 0;
  };
  if (indexes.separated || !any_in(rows, begins_at_one)) return ok();
  for (const Row& row : rows) {
    if (!is_aligned(row)) continue;
    // A longer name may have pushed the whole log to the right.
    const auto shift = row.numbers[0].token.blanks > 1 ? 0 : index_above(row.numbers[0]);
    for (const RowNumber& number : row.numbers) {
      if (index_above(number) - shift != &number - row.numbers.data())
        return error_at(row, number.token,
                        "a log has no gaps, but the place before this entry is empty");
    }
  }
  return ok();
}

Status check_indexes(const Row& indexes, const Rows& logs) {
  if (counts_from_one(indexes)) return check_alignment(indexes, logs);
  return error_at(indexes.place,
                  "the indexes must be 1, 2, 3 and so on, because the answers need the whole logs; "
                  "add the entries before these, or number them from 1");
}

// Moves the rows of indexes that have no name, or any name, to `indexes`.
Status take_unnamed_indexes(Rows& rows, Rows& indexes, Remarks& remarks) {
  const bool named = std::any_of(rows.begin() + 1, rows.end(), is_named);
  const Row first = rows.front();
  // Any word may stand above names such as n1. Above other names it may be one of them.
  const bool heading = first.name.meaning == Meaning::kNode ||
                       (named && std::none_of(rows.begin() + 1, rows.end(), has_free_name)) ||
                       (!named && !std::all_of(rows.begin() + 1, rows.end(),
                                               std::mem_fn(&Row::is_nameless_empty_log)));
  const bool sure =
      is_named(first) ? has_free_name(first) && heading : named || first.first_cell_empty;
  if (sure && rows.size() > 1 && counts_up(first) && !first.has_fields() &&
      (first.numbers.size() > 1 || counts_from_one(first))) {
    indexes.push_back(first);
    rows.erase(rows.begin());
  } else if (indexes.empty() && (has_free_name(first) || (!is_named(first) && !named))) {
    RAFT_TRY(refuse_if_indexes(rows.front(), rows, remarks));
  }
  const Row last = rows.back();
  if (is_named(last) || rows.size() < 2) return ok();
  const Row& above = rows[rows.size() - 2];
  if (!is_named(above))
    return indexes.empty() ? refuse_if_indexes(rows.back(), rows, remarks) : ok();
  if (counts_up(last) && last.numbers.size() > 1 && is_longest(last, rows) &&
      any_in(rows, [](const Row& row) { return is_named(row) && row.has_log(); })) {
    remarks.push_back(words::phrase("Line {1} is read as the indexes.", last.place.line));
    indexes.push_back(last);
    rows.pop_back();
  }
  return ok();
}

// The first column of a table without names may hold the nodes' numbers.
Status remove_node_numbers(const Rows& indexes, Rows& rows) {
  const auto is_wide = [](const Row& row) {
    return row.numbers.size() > 2 && row.numbers[0].cell != row.numbers[1].cell &&
           row.numbers[1].cell == row.numbers[2].cell;
  };
  const bool headed =
      !indexes.empty() && (indexes[0].separated || indexes[0].name.meaning == Meaning::kNode);
  if (!rows_are_numbered(rows)) {
    if (!headed || !indexes[0].first_cell_empty || rows.empty() || any_in(rows, is_named))
      return ok();
    return error_at(indexes[0].place,
                    "the indexes begin in the second column, but the first holds no "
                    "names; put a name before each log, such as n1");
  }
  if (headed || any_in(rows, is_wide)) {
    std::for_each(rows.begin(), rows.end(), move_number_to_name);
    return ok();
  }
  const auto goes_down = [](const Row& row) {
    return row.numbers.size() > 1 && row.numbers[1].value < row.numbers[0].value;
  };
  const bool table = any_in(rows, &Row::spreadsheet);
  if (rows.size() > 2 &&
      ((table && any_in(rows, [](const Row& row) { return row.numbers.size() > 1; })) ||
       any_in(rows, goes_down))) {
    return error_at(rows.front().place,
                    "the first column can be the nodes' numbers, or their first "
                    "entries; put a name before each log, such as n1");
  }
  return ok();
}

// Only empty logs go without a name, and the leader of figure 7 above the logs (a) to (f).
Status refuse_mixed_names(const Rows& rows) {
  const auto named = std::find_if(rows.begin(), rows.end(), is_named);
  if (named == rows.end()) return ok();
  for (std::size_t at = 0; at < rows.size(); ++at) {
    const Row& row = rows[at];
    if (is_named(row) || (at == 0 && row.numbers.size() > 1 && named->name.letter)) continue;
    // Below a bare name, the dash may be that node's log.
    if (row.is_nameless_empty_log() && (at == 0 || rows[at - 1].has_log())) continue;
    return error_at(row.place,
                    "this line has no name, but other logs have one; put each log on one line with "
                    "its name, or put # before this line");
  }
  return ok();
}

}  // namespace

bool counts_up(const Row& row) {
  for (std::size_t at = 1; at < row.numbers.size(); ++at) {
    if (row.numbers[at].value != row.numbers[0].value + at || row.numbers[at - 1].paired)
      return false;
  }
  return !row.numbers.empty();
}

bool holds_indexes(const Row& row) {
  if (row.error || row.numbers.empty() || row.name.number) return false;
  const bool named_so =
      row.name.meaning == Meaning::kIndex ||
      (!names_something_else(row.name.meaning) && row.name.stem.find("index") != std::string::npos);
  return named_so &&
         (row.numbers.size() > 1 || (row.name.meaning == Meaning::kIndex && counts_from_one(row)));
}

Status remove_indexes(Rows& rows, Remarks& remarks) {
  Rows indexes, logs;
  for (Row& row : rows) (holds_indexes(row) ? indexes : logs).push_back(std::move(row));
  rows = std::move(logs);

  if (!rows.empty()) RAFT_TRY(take_unnamed_indexes(rows, indexes, remarks));
  for (const Row& row : indexes) RAFT_TRY(check_indexes(row, rows));
  RAFT_TRY(remove_node_numbers(indexes, rows));
  if (!indexes.empty() && !is_longest(indexes.front(), rows))
    remarks.push_back(words::phrase("Some logs go on after the last index in line {1}.",
                                    indexes.front().place.line));
  return refuse_mixed_names(rows);
}

}  // namespace drawn

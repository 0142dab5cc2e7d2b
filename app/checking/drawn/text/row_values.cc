#include "app/checking/drawn/text/row_values.h"

#include <algorithm>

#include "app/checking/drawn/text/matching.h"
#include "app/checking/drawn/text/node_names.h"
#include "app/simulation/cluster/boot.h"

namespace drawn {
namespace {

using words::phrase;

// kPairOrList is "(1,1)" or "[1,1]" alone in its row.
enum class LogForm : std::uint8_t { kTerms, kList, kPairs, kPairOrList };

Result<LogForm> form_of(const Row& row) {
  const std::vector<RowNumber>& numbers = row.numbers;
  const auto all_positions = [&numbers](auto fits) {
    for (std::size_t at = 0; at < numbers.size(); ++at) {
      if (!fits(at)) return false;
    }
    return true;
  };
  const bool even = numbers.size() % 2 == 0;
  if (any_in(numbers, &RowNumber::paired)) {
    if (even && all_positions([&](std::size_t at) { return numbers[at].paired == (at % 2 == 0); }))
      return LogForm::kPairs;
    return error_at(row.place, "write either all entries as index:term, or none");
  }
  const auto is_alone = [&](std::size_t at) {
    return at == 0 || numbers[at].group == 0 || numbers[at].group != numbers[at - 1].group;
  };
  if (all_positions(is_alone)) return LogForm::kTerms;
  if (even && all_positions([&](std::size_t at) { return numbers[at].group == at / 2 + 1; }))
    return row.groups == 1 ? LogForm::kPairOrList : LogForm::kPairs;
  if (row.groups == 1 && all_positions([&](std::size_t at) { return numbers[at].group == 1; }))
    return LogForm::kList;
  return error_at(row.place,
                  "these brackets hold neither one log, nor one entry each; write one log on each "
                  "line, such as n1: 1 1 4");
}

Result<std::vector<LogForm>> forms_of(const Rows& rows) {
  std::vector<LogForm> forms;
  bool pairs = false, lists = false;
  for (const Row& row : rows) {
    RAFT_TRY_ASSIGN(const LogForm form, form_of(row));
    forms.push_back(form);
    pairs = pairs || (form == LogForm::kPairs && row.groups > 1);
    lists = lists || form == LogForm::kList || (row.groups == 1 && row.numbers.size() == 1);
    lists = lists || (form == LogForm::kPairOrList && row.numbers[0].value != 1 &&
                      row.numbers[1].value != 1);
  }
  for (std::size_t at = 0; at < rows.size(); ++at) {
    if (forms[at] != LogForm::kPairOrList) continue;
    if (pairs == lists && (pairs || rows[at].round))
      return error_at(rows[at].place,
                      "these brackets can hold two entries, or one with its index; write 1 1 for "
                      "two entries, or 1:1 for one");
    forms[at] = pairs ? LogForm::kPairs : LogForm::kList;
  }
  return forms;
}

// Returns 1 if the terms come second in the pairs, and 0 if they come first.
Result<std::size_t> side_of_terms(const Rows& rows, const std::vector<LogForm>& forms,
                                  Remarks& remarks) {
  const auto miscounted = [&](std::size_t side) -> std::optional<Error> {
    for (std::size_t at = 0; at < rows.size(); ++at) {
      for (std::size_t i = side; forms[at] == LogForm::kPairs && i < rows[at].numbers.size();
           i += 2) {
        if (rows[at].numbers[i].value == i / 2 + 1) continue;
        return error_at(rows[at], rows[at].numbers[i].token,
                        "expected the index " + std::to_string(i / 2 + 1) +
                            "; write each whole log as index:term, such as n1: 1:1 2:1 3:4");
      }
    }
    return std::nullopt;
  };
  const std::optional<Error> wrong = miscounted(0);
  if (!wrong) return std::size_t{1};
  if (miscounted(1)) return *wrong;
  remarks.push_back(phrase("Each pair is read as a term and then an index."));
  return std::size_t{0};
}

// "112" may be three entries.
Status refuse_digits_without_blanks(const Rows& rows) {
  const auto is_one_number = [](const Row& row) { return row.numbers.size() <= 1 && !row.term; };
  if (!all_in(rows, is_one_number)) return ok();
  for (const Row& row : rows) {
    // The program itself writes "n1 has 11" for one entry.
    const bool sentence = expression_at(row.tokens, 2).meaning == Meaning::kFiller && !row.marked;
    if (row.numbers.empty() || row.groups > 0 || sentence) continue;
    const Token& token = row.numbers[0].token;
    if (token.text.size() > 1 && token.text[0] != '0' &&
        std::is_sorted(token.text.begin(), token.text.end()))
      return error_at(row, token,
                      "these digits can be one term, or several entries; put blanks between "
                      "entries, or brackets around one term");
  }
  return ok();
}

Status refuse_unclear_shape(const Row& row, LogForm form, const Rows& rows) {
  if (row.first_cell_empty && row.name.text.empty() && !row.numbers.empty())
    return error_at(row.place, "the first cell is empty; put a name there, such as n1");
  if (!row.has_log() && (row.down || !row.note.empty()))
    return error_at(
        row.place,
        "this line does not give the node's log; add its entries, or - for an empty log");
  const auto lacks_dash = [](const Row& other) {
    return !other.numbers.empty() && !other.dash_first;
  };
  if (row.dash_first && any_in(rows, lacks_dash))
    return error_at(row, row.numbers[0].token,
                    "a log has no gaps, but there is an empty cell before this one");
  if (rows.size() == 1 && row.name.text.empty() && row.groups > 1 && !row.round)
    return error_at(row.place,
                    "these brackets can hold one log, or several; write one log on each line, with "
                    "a name such as n1");
  // In "S1 | 4 | 1 1 2", the 4 is hardly an entry.
  const auto same_cell = [](const RowNumber& a, const RowNumber& b) { return a.cell == b.cell; };
  if (form != LogForm::kPairs && !row.numbers.empty() &&
      !same_cell(row.numbers.front(), row.numbers.back()) &&
      std::adjacent_find(row.numbers.begin(), row.numbers.end(), same_cell) != row.numbers.end())
    return error_at(row.place,
                    "one cell holds several numbers, so the others may be no entries; put headings "
                    "such as term and log above the columns");
  // "Leader: 3" may say that S3 leads.
  const auto is_numbered = [](const Row& other) {
    return other.name.number && other.name.meaning == Meaning::kNode;
  };
  const auto is_that_node = [&row](const Row& other) {
    return other.name.number == row.numbers[0].value;
  };
  if (row.name.meaning == Meaning::kRole && !row.name.number && row.numbers.size() == 1 &&
      count_in(rows, is_numbered) > 1 && any_in(rows, is_that_node))
    return error_at(row.place,
                    "this line can be a log, or name the node with that role; name it as the other "
                    "logs are named, or put # before it");
  return ok();
}

Result<raft::Term> term_in(const Row& row, const RowNumber& number, std::uint64_t least) {
  if (number.value >= least && number.value <= sim::kHighestBootTerm)
    return raft::Term{number.value};

  return error_at(row, number.token,
                  expectation(wanted_term(least), quotation({&number.token, 1})));
}

Result<raft::NodeId> voted_node(const Row& row, const Tokens& vote, const Rows& rows) {
  if (vote[0].sign == Sign::kDash || expression_at(vote, 0).meaning == Meaning::kEmpty)
    return raft::kNoNode;
  Tokens named = vote;
  named.push_back({Sign::kColon, ":"});
  RowName name = read_row(std::move(named), row.place).name;
  if (name.stem == "self" || name.stem == "itself")
    return id_of(static_cast<std::size_t>(&row - rows.data()));
  if (name.stem.empty()) name.meaning = Meaning::kNode;
  for (std::size_t place = 0; place < rows.size(); ++place) {
    if (same_node(name, rows[place].name)) return id_of(place);
  }
  return error_at(
      row, vote[0],
      "no log is named '" + quotation(vote) + "'; vote for one of these nodes, or for none");
}

Status take_fields(const Row& row, const Rows& rows, Node& node) {
  node.down = row.down;
  node.term_open = !row.term;
  if (row.term) {
    RAFT_TRY_ASSIGN(node.term, term_in(row, *row.term, 0));
  }
  if (row.vote) {
    RAFT_TRY_ASSIGN(node.vote, voted_node(row, *row.vote, rows));
  }
  if (!row.commit) return ok();
  node.commit = {row.commit->value};
  if (node.commit.value <= node.log.size()) return ok();
  return error_at(row, row.commit->token,
                  "this commit index lies beyond the log, which ends at index " +
                      std::to_string(node.log.size()));
}

bool calls_a_leader(const Row& row) {
  return any_in(row.tokens, [](const Token& token) {
    const std::string key = key_of({&token, 1});
    return key == "leader" || key.starts_with("领导");
  });
}

}  // namespace

Result<Drawing> drawing_of_rows(const Rows& rows, Remarks& remarks) {
  RAFT_TRY(refuse_digits_without_blanks(rows));
  RAFT_TRY_ASSIGN(const std::vector<LogForm> forms, forms_of(rows));
  RAFT_TRY_ASSIGN(const std::size_t side, side_of_terms(rows, forms, remarks));
  Drawing drawing(rows.size());
  for (std::size_t place = 0; place < rows.size(); ++place) {
    const Row& row = rows[place];
    RAFT_TRY(refuse_unclear_shape(row, forms[place], rows));
    Log& log = drawing[place].log;
    const bool pairs = forms[place] == LogForm::kPairs;
    for (std::size_t at = pairs ? side : 0; at < row.numbers.size(); at += pairs ? 2 : 1) {
      if (log.size() == sim::kMostBootEntries)
        return error_at(row, row.numbers[at].token,
                        "a log has at most " + std::to_string(sim::kMostBootEntries) + " entries");
      RAFT_TRY_ASSIGN(const raft::Term term, term_in(row, row.numbers[at], 1));
      log.push_back(term);
    }
    RAFT_TRY(take_fields(row, rows, drawing[place]));
    if (!row.note.empty())
      remarks.push_back(phrase("In line {1}, \"{2}\" is skipped.", row.place.line, row.note));
  }
  if (any_in(rows, calls_a_leader))
    remarks.push_back(phrase("The answers do not check which node leads now."));
  return drawing;
}

}  // namespace drawn

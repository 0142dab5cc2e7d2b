#include "app/checking/drawn/text/log_rows.h"

#include <algorithm>
#include <cstdlib>

#include "app/checking/drawn/text/indexes.h"
#include "app/checking/drawn/text/matching.h"
#include "app/checking/drawn/text/node_names.h"
#include "app/simulation/cluster/boot.h"

namespace drawn {
namespace {

using words::phrase;

// Its name says that it holds something else.
bool names_no_node(const Row& row) {
  const Meaning meaning = row.name.meaning;
  if (row.name.letter && meaning != Meaning::kTitle) return false;
  return names_something_else(meaning) || (meaning == Meaning::kIndex && !holds_indexes(row));
}

// "S1", "(a)" and "Leader" are such names, but "Alice" and "Homework" are not.
bool has_usual_name(const Row& row) {
  return !names_no_node(row) && !row.name.stray &&
         (row.name.number || row.name.letter || row.name.meaning == Meaning::kRole);
}

bool is_unnamed(const Row& row) { return row.name.text.empty(); }

bool is_sure_log(const Row& row) { return !row.error && row.has_log() && has_usual_name(row); }

std::size_t count_of(const Row& row, Sign sign) {
  return count_in(row.tokens, [sign](const Token& token) { return token.sign == sign; });
}

// Marks "x = 3" and "Round 2: 5" beside S1 and S2, and "N: 3" beside A, B and C.
void mark_stray_names(Rows& rows) {
  const auto is_like = [](const RowName& a, const RowName& b) {
    if (a.number) return b.number && a.stem == b.stem;
    return b.letter && std::abs(a.stem.back() - b.stem.back()) <= 2;
  };
  const auto has_like = [&](const Row& row) {
    return any_in(rows, [&](const Row& other) {
      return &other != &row && !other.error && is_like(row.name, other.name);
    });
  };
  const auto in_series = [&](const Row& row) {
    return is_sure_log(row) && (row.name.number || row.name.letter) && has_like(row);
  };
  if (!any_in(rows, in_series)) return;
  for (Row& row : rows) {
    RowName& name = row.name;
    // L and F stand for roles.
    const bool known = name.meaning == Meaning::kRole || name.stem == "l" || name.stem == "f" ||
                       (name.meaning == Meaning::kNode && (name.number || name.stem.size() > 1));
    name.stray = is_sure_log(row) && (name.number || name.letter) && !known && !has_like(row);
  }
}

// Returns the term of "currentTerm: 5" or "All nodes are in term 5".
std::optional<RowNumber> term_of_all(const Row& row) {
  if (is_unnamed(row) && !row.error && !row.has_log()) return row.term;
  const TokenSpan tokens = row.tokens;
  for (std::size_t at = 0; at < tokens.size();) {
    const auto [meaning, words] = expression_at(tokens, at);
    const std::string key = key_of(tokens.subspan(at, words));
    if (meaning == Meaning::kTerm) {
      const Row rest =
          read_row({tokens.begin() + static_cast<std::ptrdiff_t>(at), tokens.end()}, row.place);
      if (!rest.error && !rest.has_log() && !rest.commit && !rest.vote) return rest.term;
      return std::nullopt;
    }
    if (meaning != Meaning::kFiller && key != "nodes" && key != "servers" && key != "所有节点")
      break;
    at += words;
  }
  return std::nullopt;
}

// Numbers of four digits are rather years.
bool may_be_term(const Token& token) {
  return token.sign == Sign::kNumber && token.text.size() < 4;
}

// True if two numbers that could be terms follow each other.
bool lists_terms(const Row& row) {
  std::size_t in_a_row = 0;
  for (std::size_t at = 0; at < row.tokens.size() && in_a_row < 2; ++at) {
    const Token& token = row.tokens[at];
    const bool in_name = sign_at(row.tokens, at - 1) == Sign::kWord && token.blanks == 0;
    if (may_be_term(token) && !in_name) {
      ++in_a_row;
    } else if (token.sign == Sign::kWord || token.sign == Sign::kNumber || token.text == "(") {
      in_a_row = 0;
    }
  }
  return in_a_row >= 2;
}

class RowSorter {
 public:
  RowSorter(const Rows& rows, Remarks& remarks) : rows_(rows), remarks_(remarks) {
    for (const Row& row : rows_) {
      if (is_sure_log(row)) sure_.push_back(&row);
      if (row.error || names_no_node(row) || holds_indexes(row) || !row.has_log()) continue;
      if (is_unnamed(row)) ++unnamed_;
      if (row.is_nameless_empty_log()) ++unnamed_empty_;
      if (!is_unnamed(row) && !has_usual_name(row)) ++unusual_;
      if (row.marked) ++marked_;
    }
  }

  Result<Rows> run() {
    for (std::size_t at = 0; at < rows_.size(); ++at) RAFT_TRY(sort(at));
    if (skipped_ > kMostNamed)
      remarks_.push_back(phrase("More lines are skipped: {1} in all.", skipped_));
    for (Row& row : logs_) row.term = row.term ? row.term : term_;
    return std::move(logs_);
  }

 private:
  static constexpr std::size_t kMostNamed = 5;

  bool after_a_log() const { return !logs_.empty() && !holds_indexes(logs_.back()); }

  Status sort(std::size_t at) {
    const Row& row = rows_[at];
    // Beside named rows, a row of empty cells is only a gap.
    const bool blank = all_in(row.tokens, [](const Token& token) { return separates(token.sign); });
    if (blank && (!sure_.empty() || unusual_ > 0)) return ok();
    if (const auto term = term_of_all(row)) return take_term(row, *term);
    RAFT_TRY_ASSIGN(const bool kept, is_log(at));
    if (!kept) return skip(at);
    // Without names, nothing else shows that a second drawing begins.
    if (between_ != nullptr && !has_usual_name(row) && !holds_indexes(row)) {
      return between_->error.value_or(error_at(between_->place,
                                               "this line stands between the logs, and is none; "
                                               "remove it, or write one drawing at a time"));
    }
    between_ = nullptr;
    logs_.push_back(row);
    return ok();
  }

  Status take_term(const Row& row, const RowNumber& term) {
    if (term_ || row.commit || row.vote || term.value > sim::kHighestBootTerm) return no_log(row);
    term_ = term;
    if (after_a_log()) term_below_ = &row;
    remarks_.push_back(phrase("Line {1} puts the nodes in term {2}.", row.place.line, term.value));
    return ok();
  }

  static Error no_log(const Row& row) {
    return error_at(row.place,
                    "this row is no log; give a node's values in its own line, such as n1 (term 7, "
                    "commit 2): 1 1 4");
  }

  Result<bool> is_log(std::size_t at) const {
    const Row& row = rows_[at];
    if (names_no_node(row)) {
      // The user has given these terms, so they must not be left open.
      if (row.name.meaning == Meaning::kTerm && lists_terms(row)) return no_log(row);
      return false;
    }
    if (row.error) {
      if (is_broken_log(row)) return *row.error;
      return false;
    }
    if (holds_indexes(row)) return true;
    if (term_below_ != nullptr && row.has_log()) return no_log(*term_below_);
    if (is_unnamed(row)) {
      if (row.has_fields() && row.has_log() && row.tokens.front().sign == Sign::kWord)
        return no_log(row);
      return !row.has_fields() || row.has_log();
    }
    if (!row.has_log()) return names_an_empty_log(at);
    if (has_usual_name(row)) return true;
    return unusual_name_is_a_node(row);
  }

  bool has_other_log(const Row& row) const {
    return any_in(sure_, [&row](const Row* log) { return same_node(log->name, row.name); });
  }

  // Tells a log with a slip from a sentence.
  bool is_broken_log(const Row& row) const {
    constexpr std::size_t kSentence = 5;
    const bool sentence =
        count_of(row, Sign::kWord) >= kSentence || row.tokens.back().text.ends_with('?');
    if (row.name.number && row.name.meaning == Meaning::kNode)
      return !has_other_log(row) || (row.marked && row.has_log());
    if (row.name.number &&
        any_in(sure_, [&row](const Row* log) { return log->name.stem == row.name.stem; }))
      return !sentence || row.has_log();
    if (row.marked && row.has_log()) return true;
    // "The leader that was cut off: 1 1 2"
    if (sentence)
      return count_of(row, Sign::kColon) > 0 && row.tokens.back().sign == Sign::kNumber &&
             lists_terms(row);
    if (row.name.letter && row.marked &&
        any_in(sure_, [](const Row* log) { return log->name.letter; }))
      return !logs_.empty();
    if (lists_terms(row)) return true;
    // "1 x" among logs without names
    const bool nameless = is_unnamed(row) && sure_.empty() && unusual_ == 0;
    return nameless && may_be_term(row.tokens.front()) && count_of(row, Sign::kWord) < 2;
  }

  // A name alone is an empty log if it fits the other names. Otherwise it is a title, such as
  // "(c)".
  bool names_an_empty_log(std::size_t at) const {
    const Row& row = rows_[at];
    const RowName& name = row.name;
    const auto any = [this](auto fits) {
      return sure_.empty() ? unnamed_ + unusual_ == 0
                           : any_in(sure_, [&](const Row* log) { return fits(log->name); });
    };
    if (name.number) {
      return (name.meaning == Meaning::kNode && !logs_.empty()) || name.meaning == Meaning::kRole ||
             any([&name](const RowName& other) { return other.number && other.stem == name.stem; });
    }
    if (name.letter) {
      const auto is_next = [&name](const RowName& next) {
        return next.letter && next.stem.back() == name.stem.back() + 1 &&
               next.text.size() == name.text.size();
      };
      if (!after_a_log()) return at + 1 < rows_.size() && is_next(rows_[at + 1].name);
      return logs_.back().name.letter || any([](const RowName& other) { return !other.number; });
    }
    if (name.meaning == Meaning::kRole && !name.stem.ends_with("role") &&
        !name.stem.ends_with("state"))
      return any(
          [](const RowName& other) { return other.meaning != Meaning::kNode || !other.number; });
    // "carol:" below "bob: 1 1"
    return sure_.size() <= unusual_ && unusual_ > 0 && name.meaning == Meaning::kUnknown &&
           (row.marked || marked_ == 0) && !logs_.empty() && count_of(row, Sign::kWord) == 1;
  }

  Result<bool> unusual_name_is_a_node(const Row& row) const {
    const auto counted =
        count_in(sure_, [](const Row* log) { return log->name.meaning != Meaning::kRole; });
    // "Week 3" above the logs, or "Spring 2024"
    const bool title = row.numbers.size() == 1 && !row.marked;
    // An empty log needs no name, even among logs that have one.
    const std::size_t unnamed = title ? unnamed_ : unnamed_ - unnamed_empty_;
    const bool stands_out = row.name.stray || std::max(counted, unnamed) > unusual_ ||
                            (counted > 0 && counted == unusual_ && row.numbers.size() == 1);
    if (title && logs_.empty() && (stands_out || marked_ > 1)) return false;
    if (title && row.numbers[0].value > sim::kHighestBootTerm && (stands_out || marked_ > 1))
      return false;
    // "Knoten, 1, 2, 3" is left to indexes.h.
    if (!stands_out ||
        (logs_.empty() && counts_up(row) && row.numbers.size() > 1 && !row.name.number))
      return true;
    return error_at(row.place, "'" + row.name.text +
                                   "' can be a node, or something else; name it as the other logs "
                                   "are named, or put # before the line");
  }

  // A line of headings would hide that some columns hold no entries.
  Status refuse_headings(std::size_t at) const {
    const Row& row = rows_[at];
    if (!logs_.empty() || at + 1 == rows_.size() || rows_[at + 1].error ||
        rows_[at + 1].numbers.size() < 2)
      return ok();
    const Row& next = rows_[at + 1];
    std::size_t known = 0, values = 0, all = 0;
    for (std::size_t i = 0; i < row.tokens.size(); ++i) {
      const auto [meaning, words] = expression_at(row.tokens, i);
      if (words == 0) continue;
      ++all;
      i += words - 1;
      if (meaning != Meaning::kUnknown && meaning != Meaning::kFiller && meaning != Meaning::kTitle)
        ++known;
      if ((is_field(meaning) || meaning == Meaning::kValue) &&
          sign_at(row.tokens, i + 1) != Sign::kColon)
        ++values;
    }
    if (values > 0 && all > 1 && known == all && count_of(row, Sign::kOpen) == 0)
      return error_at(row.place,
                      "these headings need cells; put tabs or | between the columns, or write "
                      "lines such as n1 (term 7): 1 1 4");
    if (all > 1 && count_of(row, Sign::kClose) == all && row.name.letter)
      return error_at(row.place,
                      "several drawings stand side by side; write one drawing at a time");
    const std::size_t numbers = count_of(row, Sign::kNumber);
    const bool heads_each =
        all == next.numbers.size() && (numbers == all || (numbers == 0 && all > 2 && known == 0));
    const bool after_indexes = all == next.numbers.size() && numbers + 1 == all && all > 2;
    if (is_unnamed(next) && count_of(row, Sign::kOpen) == 0 && (heads_each || after_indexes))
      return row.error.value_or(error_at(
          row.place,
          "the nodes seem to be in columns; write one log on each line, such as n1: 1 1 4"));
    return ok();
  }

  Status skip(std::size_t at) {
    RAFT_TRY(refuse_headings(at));
    const Row& row = rows_[at];
    const bool value = names_no_node(row) && row.name.meaning != Meaning::kTitle;
    if (after_a_log() && !value) between_ = &row;
    if (++skipped_ > kMostNamed) return ok();
    const words::Phrase skipped = phrase("Line {1} is no log, and is skipped: \"{2}\".",
                                         row.place.line, quotation(row.tokens));
    const bool field = is_field(row.name.meaning) || row.has_fields();
    remarks_.push_back(field ? phrase("{1} {2}", skipped,
                                      phrase("A node's values go in its own line, such as {1}.",
                                             std::string("n1 (term 7, commit 2): 1 1 4")))
                             : skipped);
    return ok();
  }

  const Rows& rows_;
  Remarks& remarks_;
  std::vector<const Row*> sure_;
  // How many rows with a log have no name, an unusual name, and a sign after the name.
  std::size_t unnamed_ = 0, unusual_ = 0, marked_ = 0;
  std::size_t unnamed_empty_ = 0;
  std::size_t skipped_ = 0;
  Rows logs_;
  std::optional<RowNumber> term_;
  const Row* term_below_ = nullptr;  // the line that gave it, if that came after a log
  const Row* between_ = nullptr;     // a skipped line since the last log
};

}  // namespace

Result<Rows> log_rows(Rows rows, Remarks& remarks) {
  RAFT_TRY(take_numbers_of_names(rows));
  mark_stray_names(rows);
  RAFT_TRY_ASSIGN(Rows logs, RowSorter(rows, remarks).run());
  RAFT_TRY(remove_indexes(logs, remarks));
  return logs;
}

}  // namespace drawn

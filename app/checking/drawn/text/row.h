// One line of text, read as if it were a log. Whether it is one depends on the other lines, too:
// log_rows.h decides that.
#pragma once

#include <optional>

#include "app/checking/drawn/text/vocabulary.h"
#include "app/simulation/scenario/statement.h"
#include "app/support/words/phrase.h"
#include "raft/result.h"

namespace drawn {

struct RowName {
  std::string text{};  // as written; empty: the row has no name
  std::string stem{};  // its key, without the number
  std::optional<std::uint64_t> number{};
  Meaning meaning = Meaning::kUnknown;  // of the stem
  bool letter = false;                  // such as "(a)" or "Server B"
  bool stray = false;                   // the other logs have names of another kind
};

struct RowNumber {
  std::uint64_t value = 0;  // UINT64_MAX: it is no whole number, or too large
  Token token{};
  std::size_t cell = 0, group = 0;  // group 0: it is not in brackets
  bool paired = false;              // a colon joins it to the next number
};

struct Row {
  scenario::Place place;
  Tokens tokens{};
  std::optional<Error> error{};  // why it is no log. The rest then holds what came before that
  RowName name{};
  bool marked = false;  // a sign sets the entries off from the name, and not only blanks
  std::vector<RowNumber> numbers{};
  std::size_t groups = 0;
  bool round = false;  // its brackets are round or pointed
  bool first_cell_empty = false;
  bool separated = false;    // it has commas or cells, and no brackets
  bool spreadsheet = false;  // it has cells, and not only commas between numbers
  bool empty = false;        // it says that the log is empty
  bool dash_first = false;   // a dash comes before the numbers
  // What it says beside the log
  std::optional<RowNumber> term{}, commit{};
  std::optional<Tokens> vote{};
  bool down = false;
  std::string note{};  // words in brackets that mean nothing here

  bool has_log() const { return !numbers.empty() || empty; }
  // Such as a line with only "-".
  bool is_nameless_empty_log() const { return name.text.empty() && empty && numbers.empty(); }
  bool has_fields() const { return term || commit || vote || down; }
};
using Rows = std::vector<Row>;
using Remarks = std::vector<words::Phrase>;  // for the user, on how the text was read

// REQUIRES: there is a token.
Row read_row(Tokens tokens, const scenario::Place& place);

// Makes the first number a part of the name. REQUIRES: there is one.
void move_number_to_name(Row& row);

Error error_at(const scenario::Place& place, const std::string& message);
Error error_at(const Row& row, const Token& token, const std::string& message);
std::string wanted_term(std::uint64_t least);  // "a term from 1 to 1000"
// "expected WHAT, found 'x'; …"
std::string expectation(const std::string& what, const std::string& found);

}  // namespace drawn

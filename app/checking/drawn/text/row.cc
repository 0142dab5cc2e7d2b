#include "app/checking/drawn/text/row.h"

#include <algorithm>
#include <utility>

#include "app/checking/drawn/text/matching.h"
#include "app/simulation/cluster/boot.h"
#include "app/simulation/scenario/cursor.h"

namespace drawn {
namespace {

RowNumber number_of(const Token& token) {
  std::string_view text = token.text;
  // Programs write a column with empty cells as fractions.
  if (text.ends_with(".0")) text.remove_suffix(2);
  return {scenario::to_number(text).value_or(UINT64_MAX), token};
}

// The last telling word of a name decides: "log index" names the indexes, and "leader log" a role.
Meaning meaning_of_both(Meaning before, Meaning word) {
  if (before == Meaning::kUnknown || before == Meaning::kFiller) return word;
  const bool tells = word != Meaning::kUnknown && word != Meaning::kFiller && word != Meaning::kLog;
  return tells && !names_something_else(before) ? word : before;
}

// A row has a name, then fields and notes, then its entries, and then perhaps more fields and
// notes.
class RowReader {
 public:
  explicit RowReader(Row& row) : row_(row), tokens_(row.tokens), has_cells_(has_cells(tokens_)) {}

  Status run() {
    take_name();
    RAFT_TRY(take_head());
    RAFT_TRY(take_entries());
    return take_tail();
  }

 private:
  Sign sign(std::size_t ahead = 0) const { return sign_at(tokens_, at_ + ahead); }
  bool is(std::string_view text, std::size_t ahead = 0) const {
    return sign(ahead) != Sign::kEnd && tokens_[at_ + ahead].text == text;
  }
  Expression expression(std::size_t ahead = 0) const { return expression_at(tokens_, at_ + ahead); }
  bool number_clings(std::size_t ahead) const {
    return sign(ahead) == Sign::kNumber && tokens_[at_ + ahead].blanks == 0;
  }
  bool is_letter(std::size_t ahead) const {
    if (sign(ahead) != Sign::kWord || number_clings(ahead + 1)) return false;
    const std::string key = key_of(tokens_.subspan(at_ + ahead, 1));
    return key.size() == 1 && key[0] >= 'a' && key[0] <= 'z';
  }
  bool is_empty_cell(std::size_t ahead = 0) const {
    return sign(ahead) == Sign::kDash || expression(ahead).meaning == Meaning::kEmpty;
  }
  // The t of "t1 t1 t4"
  bool is_term_prefix(std::size_t ahead = 0) const {
    return (is("t", ahead) || is("T", ahead)) && number_clings(ahead + 1) && row_.name.stem != "t";
  }

  // True at "1:1 2:1", but not at "1:1 1 4", where the first number is a name.
  bool pairs_begin(std::size_t ahead) const {
    const auto pair_at = [this](std::size_t at) {
      return sign(at) == Sign::kNumber && is(":", at + 1) && number_clings(at + 2);
    };
    if (!pair_at(ahead)) return false;
    const std::size_t next = ahead + (separates(sign(ahead + 3)) ? 4 : 3);
    return pair_at(next) || (is("1", ahead) && sign(next) != Sign::kNumber && !is(":", next));
  }

  // Returns how far ahead the value is, if a field such as "term 4" or "votedFor=S2" begins here.
  std::optional<std::size_t> field_value() const {
    const Expression word = expression();
    const bool short_term = (is("t") || is("T")) && is("=", 1);
    if (!is_field(word.meaning) && !short_term) return std::nullopt;
    const bool linked = sign(word.words) == Sign::kColon || is("is", word.words);
    const std::size_t value = word.words + (linked ? 1 : 0);
    if (word.meaning == Meaning::kVote &&
        (sign(value) == Sign::kWord || sign(value) == Sign::kDash))
      return value;
    if (sign(value) != Sign::kNumber) return std::nullopt;
    // In "term: 1, 1, 4" the numbers may be the log.
    const bool list = sign(value + (sign(value + 1) == Sign::kComma ? 2 : 1)) == Sign::kNumber;
    const bool set_off =
        is("=", value - 1) ||
        (list && tokens_[at_ + value + 1].blanks > tokens_[at_ + value].blanks && !linked);
    return list && !set_off ? std::nullopt : std::optional(value);
  }

  // --- The name

  // Takes "(a)", "a)", "2)", "2." or "2:".
  void take_tag() {
    const std::size_t inside = sign() == Sign::kOpen ? 1 : 0;
    const bool closed = sign(inside + 1) == Sign::kClose;
    std::size_t length = inside + 2;
    if (is_letter(inside) && closed) {
      row_.name = {.stem = key_of(tokens_.subspan(at_ + inside, 1)), .letter = true};
    } else if (sign(inside) != Sign::kNumber || pairs_begin(0)) {
      return;
    } else if (inside == 1
                   ? is("(") && closed && !is("(", 3) && sign(3) != Sign::kEnd
                   : closed || sign(1) == Sign::kColon || (is(".", 1) && !number_clings(2))) {
      row_.name = {.number = number_of(tokens_[at_ + inside]).value};
    } else if (inside == 0 && is("[", 1) && sign(3) != Sign::kClose) {
      row_.name = {.number = number_of(tokens_[at_]).value};
      length = 1;
    } else {
      return;
    }
    row_.name.text = quotation(tokens_.subspan(at_, sign(1) == Sign::kColon ? 1 : length));
    row_.marked = true;
    at_ += length;
  }

  // In "Server 2: 1 1" the 2 surely belongs to the name. "Server 2 1 1" is left to node_names.h.
  bool number_ends_name(Meaning stem) const {
    if (sign() != Sign::kNumber) return false;
    if (number_clings(0) || sign(1) == Sign::kCellEnd || pairs_begin(1)) return true;
    if (sign(1) == Sign::kColon) return stem == Meaning::kNode || !pairs_begin(0);
    if (sign(1) == Sign::kDash) return sign(2) == Sign::kNumber;
    if (sign(1) != Sign::kWord && sign(1) != Sign::kOpen) return false;
    const auto is_colon = [](const Token& token) { return token.sign == Sign::kColon; };
    return stem == Meaning::kNode || is("[", 1) || any_in(tokens_.subspan(at_), is_colon);
  }

  RowName take_words() {
    constexpr std::size_t kMostWords = 5;
    const std::size_t from = at_;
    RowName name;
    bool known = true;  // so far the words only say what kind of thing is named
    while (sign() == Sign::kWord && at_ - from < kMostWords && !field_value() && !is_empty_cell()) {
      const Expression word = expression();
      const bool numbered = number_clings(word.words), first = at_ == from;
      if (!first && (word.meaning == Meaning::kDown || is_term_prefix())) break;
      name.letter = known && is_letter(0);
      // "Leader S3" and "log of S3" name S3.
      if (known && numbered) name = {};
      if (!name.letter || first) name.meaning = meaning_of_both(name.meaning, word.meaning);
      known = known && word.meaning != Meaning::kUnknown && !names_something_else(word.meaning);
      name.stem += key_of(tokens_.subspan(at_, word.words));
      at_ += word.words;
      if (name.letter || numbered) break;
    }
    if (at_ > from && number_ends_name(name.meaning)) name.number = number_of(tokens_[at_++]).value;
    name.letter = name.letter && !name.number;
    name.text = quotation(tokens_.subspan(from, at_ - from));
    return name;
  }

  // Takes a name, also one in brackets, if `fits` accepts it.
  template <class Fits>
  void try_name(const Fits& fits) {
    const std::size_t from = at_;
    const bool bracket = sign() == Sign::kOpen;
    if (bracket) ++at_;
    RowName name = take_words();
    if (name.text.empty() || (bracket && sign() != Sign::kClose) || !fits(name)) {
      at_ = from;
      return;
    }
    if (bracket) ++at_;
    row_.name = std::move(name);
  }

  static bool names_a_node(const RowName& name) {
    return name.number && name.meaning == Meaning::kNode;
  }

  void take_name() {
    take_tag();
    // A better name may follow: "(a) n2", "1. Leader" and "Leader (S3)".
    const bool counted = row_.name.number.has_value();
    try_name([&](const RowName& name) {
      if (row_.name.text.empty() || names_a_node(name)) return true;
      return counted && name.stem != "t" && sign() == Sign::kColon && name.meaning != Meaning::kLog;
    });
    if (row_.name.meaning != Meaning::kRole || row_.name.number) return;
    const std::size_t from = at_;
    if (sign() == Sign::kCellEnd || sign() == Sign::kComma) ++at_;
    try_name(names_a_node);
    if (!row_.name.number) at_ = from;
  }

  // --- Fields and notes

  Status take_field(std::size_t value) {
    const Meaning meaning = expression().meaning;
    std::optional<RowNumber>& number = meaning == Meaning::kCommit ? row_.commit : row_.term;
    if (meaning == Meaning::kVote ? row_.vote.has_value() : number.has_value())
      return error_here("this value was given before; write a log as its terms, such as n1: 1 1 4");
    at_ += value;
    if (meaning != Meaning::kVote) {
      number = number_of(tokens_[at_++]);
      return ok();
    }
    const bool numbered = sign() == Sign::kWord && sign(1) == Sign::kNumber && !is_empty_cell() &&
                          (number_clings(1) || expression().meaning == Meaning::kNode);
    const TokenSpan voted = tokens_.subspan(at_, numbered ? 2 : 1);
    row_.vote.emplace(voted.begin(), voted.end());
    at_ += voted.size();
    return ok();
  }

  // Takes a field or a word that may stand beside a log. Returns false if there is none.
  Result<bool> take_remark() {
    if (const auto value = field_value()) {
      RAFT_TRY(take_field(*value));
      return true;
    }
    const auto [meaning, words] = expression();
    if (meaning != Meaning::kDown && meaning != Meaning::kRole && meaning != Meaning::kFiller &&
        meaning != Meaning::kLog)
      return false;
    row_.down = row_.down || meaning == Meaning::kDown;
    at_ += words;
    return true;
  }

  // Takes "(leader, term 4)". Returns false if the brackets hold entries instead.
  Result<bool> take_note() {
    if (sign() != Sign::kOpen || sign(1) != Sign::kWord || is_empty_cell(1) || is_term_prefix(1))
      return false;
    // "S1: [term 4]" may be an entry, and "S1: {term: 4, log: [1]}" is not.
    if (is("[") && row_.marked && is_field(expression(1).meaning)) return false;
    const std::size_t from = ++at_;
    const bool was_down = row_.down;
    bool unknown = false, has_value = false;
    if (row_.name.meaning == Meaning::kRole && !row_.name.number) try_name(names_a_node);
    while (sign() != Sign::kClose) {
      has_value = has_value || field_value();
      RAFT_TRY_ASSIGN(const bool taken, take_remark());
      if (taken) continue;
      if (sign() != Sign::kWord && !separates(sign())) return expected(kRemarks);
      unknown = unknown || sign() == Sign::kWord;
      ++at_;
    }
    if (unknown && has_value) {
      at_ = from;
      return error_here("these words may change what the number means; write only " +
                        std::string(kRemarks));
    }
    if (unknown) {
      row_.down = was_down;  // as in "not down"
      row_.note = quotation(tokens_.subspan(from, at_ - from));
    }
    ++at_;
    return true;
  }

  Result<bool> take_remark_or_note() {
    RAFT_TRY_ASSIGN(const bool taken, take_remark());
    return taken ? Result<bool>(true) : take_note();
  }

  Status take_head() {
    for (bool parted = false;;) {
      if (is("{") && sign(1) == Sign::kWord && tokens_.back().text == "}") {
        tokens_ = tokens_.first(tokens_.size() - 1);
        ++at_;
      }
      RAFT_TRY_ASSIGN(const bool taken, take_remark_or_note());
      if (taken) {
        parted = false;
      } else if (sign() == Sign::kColon && at_ > 0) {
        row_.marked = true;
        ++at_;
      } else if (separates(sign()) && !parted) {
        // The first cell holds the name, or is empty above the names.
        row_.first_cell_empty = row_.first_cell_empty || at_ == 0;
        row_.spreadsheet = row_.spreadsheet || at_ == 0;
        row_.marked = parted = true;
        take_separator();
      } else {
        return ok();
      }
    }
  }

  Status take_tail() {
    // The paper writes "log index" after the indexes.
    if (row_.name.text.empty() && expression().meaning == Meaning::kIndex) row_.name = take_words();

    while (sign() != Sign::kEnd) {
      RAFT_TRY_ASSIGN(const bool taken, take_remark_or_note());
      if (taken) continue;
      if (!separates(sign()))
        return expected(row_.groups > 0 ? "the end of the line" : wanted_term(1));
      ++at_;
    }
    return ok();
  }

  // --- The entries

  void take_separator() {
    row_.separated = true;
    if (tokens_[at_++].sign == Sign::kCellEnd) row_.spreadsheet = true;
  }

  // An empty log, or an empty cell after the log's end.
  void take_empty_cell() {
    const bool dash = sign() == Sign::kDash;
    at_ += dash ? 1 : expression().words;
    // "S1 - 1 1 4" has a dash in place of a colon.
    row_.dash_first = row_.dash_first || (dash && !gap_ && row_.numbers.empty() &&
                                          (sign() == Sign::kNumber || is("[")));
    gap_ = !row_.dash_first || !row_.numbers.empty();
    row_.empty = row_.numbers.empty();
  }

  // Takes numbers, separators and empty cells.
  Status take_numbers(std::size_t group) {
    for (bool cell_begins = row_.numbers.empty() || group != 0;;) {
      if (is_term_prefix()) ++at_;
      if (separates(sign())) {
        gap_ = gap_ || cell_begins;
        cell_begins = true;
        if (ends_cell(tokens_[at_], has_cells_)) ++cell_;
        take_separator();
        row_.spreadsheet = row_.spreadsheet || gap_ || sign() == Sign::kEnd;
      } else if (is_empty_cell()) {
        take_empty_cell();
      } else if (sign() != Sign::kNumber) {
        return ok();
      } else {
        RAFT_TRY(take_number(group));
        cell_begins = false;
      }
    }
  }

  Status take_number(std::size_t group) {
    if (gap_) return error_here("a log has no gaps, but there is an empty cell before this one");
    if (sign(1) == Sign::kWord && tokens_[at_ + 1].blanks == 0) return expected(wanted_term(1));
    RowNumber& number = row_.numbers.emplace_back(number_of(tokens_[at_++]));
    number.cell = cell_;
    number.group = group;
    number.paired = is(":") && sign(1) == Sign::kNumber;
    if (number.paired) ++at_;
    row_.empty = false;
    return ok();
  }

  Status take_close(const Token& open) {
    constexpr std::string_view kBrackets = "[](){}<>";
    const std::string close(1, kBrackets[kBrackets.find(open.text) + 1]);
    if (!is(close)) return expected("a term or " + close);
    ++at_;
    return ok();
  }

  bool group_begins() const {
    return sign() == Sign::kOpen &&
           (sign(1) != Sign::kWord || is_empty_cell(1) || is_term_prefix(1));
  }

  Status take_entries() {
    const Token* outer =
        sign() == Sign::kOpen && sign(1) == Sign::kOpen ? &tokens_[at_++] : nullptr;
    RAFT_TRY(take_numbers(0));
    while (group_begins()) {
      const Token& open = tokens_[at_];
      // "1 [4] 4" marks an entry, but "1 (4)" and "1[4]" can mean many things.
      if (sign_at(tokens_, at_ - 1) == Sign::kNumber && !row_.numbers.empty() &&
          (!is("[") || open.blanks == 0))
        return expected(wanted_term(1));
      ++at_;
      const std::size_t before = row_.numbers.size();
      RAFT_TRY(take_numbers(++row_.groups));
      RAFT_TRY(take_close(open));
      gap_ = gap_ || row_.numbers.size() == before;
      row_.round = open.text == "(" || open.text == "<";
      row_.empty = row_.numbers.empty();
      RAFT_TRY(take_numbers(0));
    }
    if (outer != nullptr) RAFT_TRY(take_close(*outer));
    if (row_.groups > 0) {
      row_.separated = row_.spreadsheet = false;
      row_.marked = true;
    }
    return ok();
  }

  // --- Errors

  static constexpr const char* kRemarks = "a field such as term 4, vote n2, commit 3 or down";

  Error error_here(const std::string& message) const {
    const Token& last = tokens_.back();
    return error_at(
        row_, sign() != Sign::kEnd ? tokens_[at_] : Token{.column = last.column + last.text.size()},
        message);
  }

  Error expected(const std::string& what) const {
    if (sign() == Sign::kEnd) return error_here(expectation(what, ""));
    const auto is_text = [this](std::size_t ahead) {
      return sign(ahead) == Sign::kWord || sign(ahead) == Sign::kNumber;
    };
    std::size_t length = 1;
    while (is_text(0) && is_text(length) && tokens_[at_ + length].blanks == 0) ++length;
    return error_here(expectation(what, quotation(tokens_.subspan(at_, length))));
  }

  Row& row_;
  TokenSpan tokens_;
  bool has_cells_;
  std::size_t at_ = 0, cell_ = 0;
  bool gap_ = false;  // an empty cell has come
};

}  // namespace

Row read_row(Tokens tokens, const scenario::Place& place) {
  Row row{place, std::move(tokens)};
  row.place.column = row.tokens.front().column;
  if (const Status read = RowReader(row).run(); !read) row.error = read.error();
  return row;
}

void move_number_to_name(Row& row) {
  row.name.number = row.numbers.front().value;
  row.name.text += (row.name.text.empty() ? "" : " ") + row.numbers.front().token.text;
  row.name.letter = false;
  row.numbers.erase(row.numbers.begin());
}

Error error_at(const scenario::Place& place, const std::string& message) {
  return {Code::kInvalidArgument, place.text() + ": " + message};
}

Error error_at(const Row& row, const Token& token, const std::string& message) {
  return error_at({row.place.file, row.place.line, token.column}, message);
}

std::string wanted_term(std::uint64_t least) {
  return "a term from " + std::to_string(least) + " to " + std::to_string(sim::kHighestBootTerm);
}

std::string expectation(const std::string& what, const std::string& found) {
  return "expected " + what + ", found " +
         (found.empty() ? "the end of the line" : "'" + found + "'") +
         "; write one log on each line, such as n1: 1 1 4";
}

}  // namespace drawn

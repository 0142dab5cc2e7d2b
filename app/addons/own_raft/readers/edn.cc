#include "app/addons/own_raft/readers/edn.h"

#include <string>
#include <utility>

#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace check {
namespace {

using Kind = JsonValue::Kind;

constexpr std::uint64_t kMaxEdnDepth = 16;
// The most values that one top-level value may contain. This limits memory use, because a value of
// 2 bytes in the file takes 80 bytes in memory.
constexpr std::uint64_t kMaxEdnValues = 1000000;

bool ends_word(char c) {
  return std::string_view(" \t\r\n,;\"()[]{}").find(c) != std::string_view::npos;
}

bool is_number(std::string_view word) {
  if (!word.empty() && (word[0] == '-' || word[0] == '+')) word.remove_prefix(1);
  return !word.empty() && word[0] >= '0' && word[0] <= '9';
}

Error bad_edn(const char* why) { return {Code::kCorruption, why}; }

}  // namespace

void EdnReader::skip() {
  bool comment = false;
  for (; at_ < text_.size(); ++at_) {
    const char c = text_[at_];
    if (c == '\n') {
      ++line_;
      comment = false;
    } else if (c == ';' || (c == '#' && at_ + 1 < text_.size() && text_[at_ + 1] == ' ')) {
      comment = true;  // "# " starts a comment in all our files, and is not valid EDN
    } else if (!comment && c != ' ' && c != '\t' && c != '\r' && c != ',') {
      return;
    }
  }
}

bool EdnReader::more() {
  skip();
  return at_ < text_.size();
}

bool EdnReader::take(char c) {
  if (!more() || text_[at_] != c) return false;
  ++at_;
  return true;
}

std::string_view EdnReader::word() {
  const std::size_t begin = at_;
  while (at_ < text_.size() && !ends_word(text_[at_])) ++at_;
  return text_.substr(begin, at_ - begin);
}

Result<JsonValue> EdnReader::value() {
  if (depth_ == 0) values_ = 0;
  if (++values_ > kMaxEdnValues) return bad_edn("has more than 1000000 values in one map");
  if (take('#')) {
    // A tagged map such as #jepsen.history.Op{…}, or a set, #{…}.
    if (!more()) return bad_edn("ends behind a '#'");
    if (text_[at_] == '_') return bad_edn("has '#_', which is not read here");
    if (text_[at_] != '{') word();
    if (!more()) return bad_edn("ends behind a tag");
    if (take('{')) return items('}', text_[at_ - 2] != '#');
  }
  const char c = text_[at_];
  if (take('{')) return items('}', true);
  if (take('[')) return items(']', false);
  if (take('(')) return items(')', false);
  if (take('"')) return text();
  if (c == '\'') {
    if (auto quoted = single_quoted()) return *std::move(quoted);
  }
  const std::string_view found = word();
  if (found.empty()) {
    return Error{Code::kCorruption, std::string("has a '") + c + "' that does not belong there"};
  }
  // Reject characters that only look like ASCII. A curly quote would become part of the word.
  if (const std::string other = characters::first_meant_otherwise(found); !other.empty()) {
    return Error{Code::kCorruption, "has the word '" + std::string(found) + "', whose " + other +
                                        "; only texts between \" have such characters"};
  }
  if (found == "nil") return JsonValue{Kind::kNull, {}, {}, {}};
  if (found == "true") return JsonValue{Kind::kTrue, {}, {}, {}};
  if (found == "false") return JsonValue{Kind::kFalse, {}, {}, {}};
  return JsonValue{is_number(found) ? Kind::kNumber : Kind::kText, std::string(found), {}, {}};
}

Result<JsonValue> EdnReader::items(char end, bool object) {
  if (++depth_ > kMaxEdnDepth) return bad_edn("is nested too deeply: more than 16 levels");
  JsonValue out{object ? Kind::kObject : Kind::kList, {}, {}, {}};
  while (!take(end)) {
    if (!more()) return bad_edn("ends within a list or a map");
    RAFT_TRY_ASSIGN(JsonValue item, value());
    if (object) {
      if (!more() || text_[at_] == end) return bad_edn("has a name without a value");
      const bool keyword = item.text.starts_with(':');
      out.names.push_back(keyword ? characters::in_small_letters(item.text) : item.text);
      RAFT_TRY_ASSIGN(item, value());
    }
    out.items.push_back(std::move(item));
  }
  --depth_;
  return out;
}

// Reads a string in single quotes, which people often type instead of double quotes. That is
// unambiguous, because no word in EDN data begins with a quote.
std::optional<JsonValue> EdnReader::single_quoted() {
  const std::size_t begin = at_ + 1;
  const std::size_t end = text_.find_first_of("'\n", begin);
  if (end == std::string_view::npos || text_[end] != '\'') return std::nullopt;
  if (end + 1 < text_.size() && !ends_word(text_[end + 1])) return std::nullopt;
  at_ = end + 1;
  return JsonValue{Kind::kText, std::string(text_.substr(begin, end - begin)), {}, {}};
}

// Returns a hint for a string that is not closed, such as "; line 1 has a curly quote ” (U+201D),
// which ends no text".
std::string EdnReader::other_end() const {
  std::size_t line = 1;
  for (std::size_t at = 0; at < text_.size();) {
    const characters::Meant meant = characters::meant_by(characters::character_at(text_, at).code);
    line += text_[at] == '\n';
    at += characters::bytes_at(text_, at).size();
    if (meant.ascii == "\"" && (at == text_.size() || ends_word(text_[at]))) {
      return "; line " + std::to_string(line) + " has " + characters::named(meant) +
             ", which ends no text";
    }
  }
  return {};
}

Result<JsonValue> EdnReader::text() {
  JsonValue out{Kind::kText, {}, {}, {}};
  for (; at_ < text_.size(); ++at_) {
    char c = text_[at_];
    if (c == '"') {
      ++at_;
      return out;
    }
    if (c == '\n') ++line_;
    if (c == '\\' && at_ + 1 < text_.size()) {
      c = text_[++at_];
      if (c == 'n') c = '\n';
      if (c == 't') c = '\t';
      if (c == 'r') c = '\r';
    }
    out.text += c;
  }
  return Error{Code::kCorruption, "ends within a text" + other_end()};
}

}  // namespace check

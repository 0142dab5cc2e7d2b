#include "app/addons/own_raft/readers/plain_json.h"

namespace check {
namespace {

// These keep well within the limits of parse_json_object(), so it would refuse nothing that passes.
constexpr std::size_t kLongestPlainLine = 65536;
constexpr int kDeepestPlainList = 3;
constexpr std::ptrdiff_t kMostPlainDigits = 18;

class PlainReader {
 public:
  explicit PlainReader(std::string_view line) : at_(line.data()), end_(at_ + line.size()) {}

  bool object(JsonValue& out) {
    if (!take('{')) return false;
    std::size_t count = 0;
    do {
      if (count == out.items.size()) out.items.emplace_back();
      if (count == out.names.size()) out.names.emplace_back();
      if (!take('"') || !text(out.names[count]) || !take(':') || !value(out.items[count], 0))
        return false;
      ++count;
    } while (take(','));
    out.kind = JsonValue::Kind::kObject;
    out.items.resize(count);
    out.names.resize(count);
    return take('}') && at_ == end_;
  }

 private:
  using Kind = JsonValue::Kind;

  bool skip(char wanted) {
    if (at_ == end_ || *at_ != wanted) return false;
    ++at_;
    return true;
  }

  // A char may alias at_, so a loop over at_ itself would store it for each byte.
  template <class Matches>
  void skip_all(const Matches& matches) {
    const char* at = at_;
    while (at != end_ && matches(*at)) ++at;
    at_ = at;
  }

  bool take(char wanted) {
    if (skip(wanted)) return true;
    skip_all([](char c) { return c == ' '; });
    return skip(wanted);
  }

  bool take(std::string_view word) {
    if (!std::string_view(at_, static_cast<std::size_t>(end_ - at_)).starts_with(word))
      return false;
    at_ += word.size();
    return true;
  }

  // Puts what was read since `begin` into `out`. The line before mostly had the same size there.
  void keep(const char* begin, std::string& out) const {
    if (out.size() != static_cast<std::size_t>(at_ - begin))
      return (void)out.assign(begin, static_cast<std::size_t>(at_ - begin));
    for (char& byte : out) byte = *begin++;
  }

  // REQUIRES: the opening quote was taken.
  bool text(std::string& out) {
    const char* const begin = at_;
    skip_all([](char c) { return c != '"' && c != '\\' && c >= ' ' && c <= '~'; });
    if (at_ == end_ || *at_ != '"') return false;
    keep(begin, out);
    ++at_;
    return true;
  }

  bool digits() {
    const char* const begin = at_;
    skip_all([](char c) { return c >= '0' && c <= '9'; });
    return at_ != begin && at_ - begin <= kMostPlainDigits;
  }

  bool number(std::string& out) {
    const char* const begin = at_;
    const bool negative = skip('-');
    const char* const first = at_;
    if (!digits()) return false;
    // JSON allows no 01, and the library reads -0 as 0.
    if (*first == '0' && (negative || at_ - first > 1)) return false;
    if (skip('.') && !digits()) return false;
    keep(begin, out);
    return true;
  }

  bool list(JsonValue& out, int depth) {
    out.kind = Kind::kList;
    std::size_t count = 0;
    if (!take(']')) {
      do {
        if (count == out.items.size()) out.items.emplace_back();
        if (!value(out.items[count++], depth)) return false;
      } while (take(','));
      if (!take(']')) return false;
    }
    out.items.resize(count);
    return true;
  }

  bool value(JsonValue& out, int depth) {
    out.names.clear();
    if (take('[')) {
      out.text.clear();
      return depth < kDeepestPlainList && list(out, depth + 1);
    }
    out.items.clear();
    if (take('"')) {
      out.kind = Kind::kText;
      return text(out.text);
    }
    if (at_ != end_ && *at_ <= '9') {
      out.kind = Kind::kNumber;
      return number(out.text);
    }
    out.text.clear();
    out.kind = take("true") ? Kind::kTrue : take("false") ? Kind::kFalse : Kind::kNull;
    return !out.is(Kind::kNull) || take("null");
  }

  const char* at_;
  const char* end_;
};

}  // namespace

bool read_plain_object(std::string_view line, JsonValue& out) {
  return line.size() <= kLongestPlainLine && PlainReader(line).object(out);
}

}  // namespace check

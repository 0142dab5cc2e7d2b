#include "app/checking/readers/json_lines.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <nlohmann/json.hpp>

#include "app/support/characters/meant.h"
#include "app/support/characters/shortened.h"
#include "app/support/characters/unicode.h"

namespace check {
namespace {

using Kind = JsonValue::Kind;

constexpr std::uint64_t kMaxDepth = 8;
// The most values that one line may contain. This limits memory use, because a value of 2 bytes in
// the file takes 80 bytes in memory.
constexpr std::uint64_t kMaxValues = 1000000;

// Builds values from the parser's events, so that numbers keep their digits and depth has a limit.
class Builder : public nlohmann::json_sax<nlohmann::json> {
 public:
  JsonValue root;
  std::string problem;
  // The position of the syntax error, counted from 1. It is past the end if the line is cut off.
  std::size_t wrong_byte = 0;

  bool null() override { return put({Kind::kNull, {}, {}, {}}); }
  bool boolean(bool value) override {
    return put({value ? Kind::kTrue : Kind::kFalse, {}, {}, {}});
  }
  bool number_integer(number_integer_t value) override {
    return put({Kind::kNumber, std::to_string(value), {}, {}});
  }
  bool number_unsigned(number_unsigned_t value) override {
    return put({Kind::kNumber, std::to_string(value), {}, {}});
  }
  bool number_float(number_float_t, const string_t& digits) override {
    return put({Kind::kNumber, digits, {}, {}});
  }
  bool string(string_t& value) override { return put({Kind::kText, std::move(value), {}, {}}); }
  bool binary(binary_t&) override { return false; }
  bool start_object(std::size_t) override { return open(Kind::kObject); }
  bool key(string_t& value) override {
    stack_.back().names.push_back(std::move(value));
    return true;
  }
  bool end_object() override { return close(); }
  bool start_array(std::size_t) override { return open(Kind::kList); }
  bool end_array() override { return close(); }
  bool parse_error(std::size_t position, const std::string&,
                   const nlohmann::detail::exception&) override {
    wrong_byte = position;
    if (problem.empty()) problem = "is not valid JSON near byte " + std::to_string(position);
    return false;
  }

 private:
  bool open(Kind kind) {
    if (stack_.size() >= kMaxDepth) {
      problem = "is nested too deeply: more than " + std::to_string(kMaxDepth) + " levels";
      return false;
    }
    stack_.push_back({kind, {}, {}, {}});
    if (stack_.size() > 1) return true;
    constexpr std::size_t kUsualMembers = 24;
    stack_.back().items.reserve(kUsualMembers);
    stack_.back().names.reserve(kUsualMembers);
    return true;
  }

  bool close() {
    JsonValue done = std::move(stack_.back());
    stack_.pop_back();
    return put(std::move(done));
  }

  bool put(JsonValue&& value) {
    if (++values_ > kMaxValues) {
      problem = "has more than " + std::to_string(kMaxValues) + " values";
      return false;
    }
    if (stack_.empty()) {
      root = std::move(value);
    } else {
      stack_.back().items.push_back(std::move(value));
    }
    return true;
  }

  std::uint64_t values_ = 0;
  std::vector<JsonValue> stack_;
};

bool is_letter(char32_t c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

// Returns a hint for a word without quotes. Python prints True and None, other programs print NaN,
// and people forget quotes.
std::string other_word(std::string_view word) {
  const std::string small = characters::in_small_letters(word);
  if (word == "true" || word == "false" || word == "null") return {};
  const std::string what = "the word " + characters::shortened(word, 40);
  if (small == "true" || small == "false" || small == "null") return what + ", JSON has " + small;
  if (small == "none" || small == "nil") return what + ", JSON has null";
  if (small == "nan" || small == "inf" || small == "infinity")
    return what + ", which is no number in JSON";
  return what + ", which JSON has between \" alone";
}

// Returns a hint for a line that is not JSON, such as "; column 2 has a curly quote “ (U+201C),
// JSON has \"". It looks for invalid UTF-8, and for look-alike characters and common typos outside
// of strings. Returns an empty text if it finds none.
std::string other_than_meant(std::string_view line) {
  bool in_text = false;
  std::size_t column = 1;
  const auto here = [&column](const std::string& what) {
    return "; column " + std::to_string(column) + " has " + what;
  };
  char32_t before = 0;   // the last character outside of strings that is not a blank
  std::string unclosed;  // the hint for a curly quote that seems meant to end a string
  for (std::size_t at = 0; at < line.size(); ++column) {
    const characters::Character character = characters::character_at(line, at);
    if (character.bytes == 0) return here("a byte that is no UTF-8: save the file in UTF-8");
    // A letter at the start of a value or a name begins a bare word.
    if (!in_text && is_letter(character.code) && before < 0x80 &&
        std::string_view("{[:,").find(static_cast<char>(before)) != std::string_view::npos) {
      const std::string_view rest = line.substr(at);
      const auto end = std::find_if_not(rest.begin(), rest.end(),
                                        [](char c) { return is_letter(static_cast<char32_t>(c)); });
      const auto size = static_cast<std::size_t>(end - rest.begin());
      if (const std::string what = other_word(rest.substr(0, size)); !what.empty())
        return here(what);
      at += size;
      column += size - 1;
      before = 'e';
      continue;
    }
    at += character.bytes;
    if (character.code == '"') in_text = !in_text;
    // Skip the escaped character, which is ASCII.
    if (character.code == '\\' && in_text) ++at, ++column;
    if (character.code == '\'' && !in_text) return here("a ', JSON has \"");
    const bool closes = character.code == '}' || character.code == ']';
    if (closes && !in_text && before == ',') return here("nothing behind the comma before it");
    if (!in_text && character.code != ' ') before = character.code;
    const characters::Meant meant = characters::meant_by(character.code);
    if (meant.name.empty()) continue;
    const bool blank = meant.ascii.empty() || meant.ascii == " ";
    const std::string what =
        here(characters::named(meant) +
             (blank ? ": delete it" : ", JSON has " + std::string(meant.ascii)));
    if (!in_text) return what;
    const bool ends =
        at < line.size() && std::string_view(":,}]").find(line[at]) != std::string::npos;
    if (unclosed.empty() && meant.ascii == "\"" && ends) unclosed = what;
  }
  return unclosed;
}

Error wrong(std::string_view what, std::string_view right) {
  return {Code::kCorruption, "'" + std::string(what) + "' must be " + std::string(right)};
}

// Like wrong(), but adds a hint if the number is in quotes.
Error wrong_number(const JsonValue& value, std::string_view what, std::string_view right) {
  Error error = wrong(what, right);
  if (value.is(Kind::kText) && scaled_number(value.text, 0))
    error.message += "; leave out the quotes around " + characters::shortened(value.text, 40);
  else
    error.message += ", found " + shown_value(value);
  return error;
}

// Undoes the quoting of a spreadsheet cell: "{""term"":3}" becomes {"term":3}.
std::optional<std::string> of_cell(std::string_view line) {
  if (!line.starts_with("\"{\"\"") || !line.ends_with("}\"")) return std::nullopt;
  std::string out;
  for (std::size_t i = 1; i + 1 < line.size(); ++i) {
    out += line[i];
    if (line[i] == '"' && line[i + 1] == '"') ++i;
  }
  return out;
}

// Parses the digits. Returns nullopt if the number is invalid or above `limit`.
std::optional<std::uint64_t> whole(std::string_view digits, std::uint64_t limit, int base = 10) {
  std::uint64_t value = 0;
  const char* end = digits.data() + digits.size();
  const auto [stop, error] = std::from_chars(digits.data(), end, value, base);
  if (error != std::errc() || stop != end || value > limit) return std::nullopt;
  return value;
}

// Reads a text of 1 to 18 digits, which is the usual form of a number. Returns false for any other.
bool read_digits(std::string_view text, std::uint64_t& number) {
  for (const char c : text) {
    if (c < '0' || c > '9') return false;
    number = 10 * number + static_cast<std::uint64_t>(c - '0');
  }
  return !text.empty() && text.size() <= 18;
}

// Does the work of scaled_number() for short numbers that lose no digit, as nearly all are.
std::optional<std::uint64_t> short_decimal(std::string_view text, int power) {
  if (text.empty() || power < 0 || text.size() + static_cast<std::size_t>(power) > 18)
    return std::nullopt;
  std::uint64_t value = 0;
  bool fraction = false;
  for (const char& c : text) {
    if (c == '.' && !fraction && &c != text.data()) {
      fraction = true;
    } else if (c < '0' || c > '9' || (fraction && --power < 0)) {
      return std::nullopt;
    } else {
      value = 10 * value + static_cast<std::uint64_t>(c - '0');
    }
  }
  for (; power > 0; --power) value *= 10;
  return value;
}

}  // namespace

std::string shown_value(const JsonValue& value) {
  constexpr std::size_t kMostBytes = 40;
  std::string text = characters::shortened(value.text, kMostBytes);
  if (value.is(Kind::kNumber)) return text;
  if (value.is(Kind::kText)) return '"' + text + '"';
  constexpr const char* kWords[] = {"nothing", "null", "false",  "true",
                                    "",        "",     "a list", "an object"};
  return kWords[static_cast<std::uint8_t>(value.kind)];
}

const JsonValue& JsonValue::operator[](std::string_view name) const {
  static const JsonValue kNone;
  for (std::uint64_t i = names.size(); i > 0; --i) {
    const std::string& own = names[i - 1];
    // Most names differ in their size or their first byte, and that needs no call.
    if (own.size() == name.size() && (own.empty() || own[0] == name[0]) && own == name)
      return items[i - 1];
  }
  return kNone;
}

Result<std::uint64_t> JsonValue::number(std::string_view what) const {
  if (std::uint64_t plain = 0; kind == Kind::kNumber && read_digits(text, plain)) return plain;
  // Numbers are limited to 63 bits, so that arithmetic on them does not overflow. Many programs
  // print 3 as 3.0, and a million as 1e+06.
  const auto number = kind == Kind::kNumber ? scaled_number(text, 0, true) : std::nullopt;
  if (!number) return wrong_number(*this, what, "a whole number of 0 or more");
  return *number;
}

std::optional<std::uint64_t> scaled_number(std::string_view text, int power, bool whole_only) {
  constexpr std::uint64_t kMost = std::numeric_limits<std::uint64_t>::max() / 2;
  if (const auto plain = short_decimal(text, power)) return plain;
  const auto exponent_at = text.find_first_of("eE");
  if (exponent_at != std::string_view::npos) {
    std::string_view exponent = text.substr(exponent_at + 1);
    const bool below = !exponent.empty() && exponent.front() == '-';
    if (below || (!exponent.empty() && exponent.front() == '+')) exponent.remove_prefix(1);
    const auto size = whole(exponent, 1000);
    if (!size) return std::nullopt;
    power += below ? -static_cast<int>(*size) : static_cast<int>(*size);
  }
  const std::string_view mantissa = text.substr(0, exponent_at);
  const auto dot = std::min(mantissa.find('.'), mantissa.size());
  std::string digits(mantissa.substr(0, dot));
  const auto before = static_cast<std::ptrdiff_t>(digits.size()) + power;
  if (dot < mantissa.size()) digits += mantissa.substr(dot + 1);
  if (digits.empty() || digits.find_first_not_of("0123456789") != std::string::npos) {
    return std::nullopt;
  }
  const auto kept = static_cast<std::size_t>(std::max<std::ptrdiff_t>(before, 0));
  if (whole_only && kept < digits.size() &&
      digits.find_first_not_of('0', kept) != std::string::npos) {
    return std::nullopt;
  }
  digits.resize(kept, '0');
  return digits.empty() ? std::optional<std::uint64_t>(0) : whole(digits, kMost);
}

Result<sim::Instant> JsonValue::instant(std::string_view what, int power) const {
  constexpr std::uint64_t kMost = 1000000000000000000;
  const auto millis = kind == Kind::kNumber ? scaled_number(text, power) : std::nullopt;
  if (!millis || *millis > kMost)
    return wrong_number(*this, what, "a number of ticks such as 12.5");
  return sim::Instant{*millis};
}

Result<std::string> JsonValue::bytes(std::string_view what) const {
  if (kind != Kind::kText) return wrong(what, "a text");
  if (text.find('\\') == std::string::npos) return text;
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\') {
      out += text[i];
    } else if (i + 1 < text.size() && text[i + 1] == '\\') {
      out += '\\';
      ++i;
    } else {
      const bool hex = i + 3 < text.size() && text[i + 1] == 'x';
      const auto byte = hex ? whole(text.substr(i + 2, 2), 255, 16) : std::nullopt;
      if (!byte)
        return wrong(what, "a text in which a backslash is followed by another one or by xHH");
      out += static_cast<char>(*byte);
      i += 3;
    }
  }
  return out;
}

std::string meant_word(std::string_view text) {
  const std::string meant = characters::as_meant(text);
  const std::size_t begin = std::min(meant.find_first_not_of(' '), meant.size());
  return meant.substr(begin, meant.find_last_not_of(" .") + 1 - begin);
}

std::optional<JsonValue> with_plain_names(const JsonValue& object) {
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  const auto is_ascii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
  std::optional<JsonValue> out;
  for (std::size_t i = 0; i < object.names.size(); ++i) {
    const std::string& given = object.names[i];
    // Most names have only small letters and '_'. All other bytes that matter are below these.
    signed char lowest = 'a';
    for (const char c : given) lowest = std::min(lowest, static_cast<signed char>(c));
    const auto is_odd = [&](char c) { return !is_ascii(c) || is_capital(c); };
    if (lowest > 'Z' || std::none_of(given.begin(), given.end(), is_odd)) continue;
    std::string name = given;
    if (!std::all_of(name.begin(), name.end(), is_ascii)) name = characters::as_meant(name);
    std::string plain;
    for (std::size_t at = 0; at < name.size(); ++at) {
      const bool word = at > 0 && is_capital(name[at]) && !is_capital(name[at - 1]);
      if (word && name[at - 1] != '_') plain += '_';
      plain += name[at];
    }
    plain = characters::in_small_letters(plain);
    if (plain == given || !object[plain].is(Kind::kAbsent)) continue;
    if (!out) out = object;
    out->names[i] = plain;
  }
  return out;
}

bool is_cut_off(std::string_view line) {
  Builder builder;
  return !nlohmann::json::sax_parse(line.begin(), line.end(), &builder) &&
         builder.wrong_byte > line.size();
}

Result<JsonValue> parse_json_object(std::string_view line) {
  if (const auto cell = of_cell(line)) return parse_json_object(*cell);
  // Ignore a trailing comma, so that one line of a JSON list can be read as an object.
  const std::size_t last = line.find_last_not_of(" \t");
  if (last != std::string_view::npos && line[last] == ',') line = line.substr(0, last);
  Builder builder;
  const bool parsed = nlohmann::json::sax_parse(line.begin(), line.end(), &builder);
  if (!parsed) {
    const std::string problem = builder.problem.empty() ? "is not valid JSON" : builder.problem;
    const bool goes_on = line == "[" || line == "{";
    if (goes_on)
      return Error{Code::kCorruption,
                   problem + ": a line has a whole object, as `jq -c .[]` prints them"};
    std::string why = other_than_meant(line);
    const std::size_t at = builder.wrong_byte;
    if (why.empty() && line.starts_with('{') && at > 0 && at <= line.size())
      why = ", at '" + std::string(characters::beginning(line.substr(at - 1), 20)) + "'";
    return Error{Code::kCorruption, problem + why};
  }
  if (!builder.root.is(Kind::kObject)) {
    return Error{Code::kCorruption, "is not a JSON object"};
  }
  return std::move(builder.root);
}

Status for_each_line(std::string_view file,
                     const std::function<Status(std::uint64_t, std::string_view)>& each,
                     std::uint64_t lines_before) {
  if (file.size() > kMaxFileBytes) {
    return Error{Code::kInvalidArgument, "the file has " + std::to_string(file.size()) +
                                             " bytes, at most " + std::to_string(kMaxFileBytes) +
                                             " are read"};
  }
  std::uint64_t number = lines_before;
  while (!file.empty()) {
    const auto end = file.find('\n');
    std::string_view line = file.substr(0, end);
    file.remove_prefix(end == std::string_view::npos ? file.size() : end + 1);
    if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
    ++number;
    const auto where = [number] { return "line " + std::to_string(number) + ": "; };
    if (number > kMaxLines) {
      return Error{Code::kInvalidArgument,
                   where() + "a file has at most " + std::to_string(kMaxLines) + " lines"};
    }
    if (line.size() > kMaxLineBytes) {
      return Error{Code::kInvalidArgument, where() + "has " + std::to_string(line.size()) +
                                               " bytes, at most " + std::to_string(kMaxLineBytes) +
                                               " are read"};
    }
    if (line.find_first_not_of(" \t") == std::string_view::npos || line.front() == '#' ||
        line.starts_with("//")) {
      continue;
    }
    const Status done = each(number, line);
    if (!done) return Error{done.error().code, where() + done.error().message};
  }
  return ok();
}

}  // namespace check

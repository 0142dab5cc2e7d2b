#include "app/support/characters/json_writer.h"

#include "app/support/characters/unicode.h"

namespace json {
namespace {

enum class TextForm : std::uint8_t { kBytes, kVerbatim };

bool needs_no_escape(char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; }

// Appends the character at `at`, and returns its length.
std::size_t append_character(std::string& out, std::string_view text, std::size_t at,
                             TextForm form) {
  constexpr std::string_view kSpecial = "\"\b\f\n\r\t";
  constexpr std::string_view kLetters = "\"bfnrt";
  const characters::Character character = characters::character_at(text, at);
  if (character.bytes == 0) {
    out += form == TextForm::kBytes ? '\\' + characters::byte_escape(text[at]) : "\uFFFD";
    return 1;
  }
  if (character.code == '\\') {
    out.append(form == TextForm::kBytes ? 4 : 2, '\\');
  } else if (const std::size_t place = kSpecial.find(text[at]); place != std::string_view::npos) {
    out += {'\\', kLetters[place]};
  } else if (characters::is_unseen(character.code)) {
    out += characters::unicode_escape(character.code);
  } else {
    out += text.substr(at, character.bytes);
  }
  return character.bytes;
}

void append_text(std::string& out, std::string_view text, TextForm form) {
  out += '"';
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t begin = at;
    while (at < text.size() && needs_no_escape(text[at])) ++at;
    out += text.substr(begin, at - begin);
    if (at < text.size()) at += append_character(out, text, at, form);
  }
  out += '"';
}

}  // namespace

Value::Value(std::string_view bytes) { append_text(text_, bytes, TextForm::kBytes); }
Value::Value(const List& list) : text_(list.text()) {}
Value::Value(const Object& object) : text_(object.text()) {}

Value raw(std::string text) {
  Value value(nullptr);
  value.text_ = std::move(text);
  return value;
}

Value verbatim(std::string_view text) {
  std::string out;
  append_text(out, text, TextForm::kVerbatim);
  return raw(std::move(out));
}

Value text_or_null(std::string_view bytes) { return bytes.empty() ? Value(nullptr) : Value(bytes); }

Value thousandths(std::uint64_t count) {
  std::string fraction = std::to_string(1000 + count % 1000);
  fraction.front() = '.';
  fraction.erase(fraction.find_last_not_of(".0") + 1);
  return raw(std::to_string(count / 1000) + fraction);
}

void Items::start_item(std::string_view space) {
  if (!empty()) text_ += ',';
  text_ += space;
}

std::string Items::between(char open, char close) const {
  std::string out;
  out.reserve(text_.size() + 2);
  out += open;
  out += text_;
  out += close;
  return out;
}

List::List(std::initializer_list<Value> items) {
  for (const Value& item : items) add(item);
}

List& List::add(const Value& item) {
  start_item();
  text_ += item.text();
  return *this;
}

List& List::add_line(const Value& item) {
  start_item("\n");
  text_ += item.text();
  return *this;
}

Object::Object(std::initializer_list<Member> members) {
  for (const Member& member : members) add(member.name, member.value);
}

Object& Object::finish_item(std::string_view name, const Value& value) {
  append_text(text_, name, TextForm::kBytes);
  text_ += ':';
  text_ += value.text();
  return value.is_large_ ? add(std::string(name) + "_text", value.text()) : *this;
}

Object& Object::add(std::string_view name, const Value& value) {
  start_item();
  return finish_item(name, value);
}

Object& Object::add_line(std::string_view name, const Value& value) {
  start_item("\n");
  return finish_item(name, value);
}

Object& Object::add_with_text(std::string_view name, std::uint64_t number) {
  Value value(number);
  value.is_large_ = true;
  return add(name, value);
}

Object& Object::add_verbatim(std::string_view name, std::string_view text) {
  start_item();
  append_text(text_, name, TextForm::kVerbatim);
  text_ += ':';
  append_text(text_, text, TextForm::kVerbatim);
  return *this;
}

}  // namespace json

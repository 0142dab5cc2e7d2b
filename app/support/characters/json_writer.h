// The one writer of JSON. For example, this is {"node":3,"voters":[1,2,3],"reason":null}:
//
//   json::Object{{"node", 3}, {"voters", voters}, {"reason", nullptr}}.text()
//
// A text may hold any bytes. An invalid UTF-8 byte is written as \xHH, and a backslash is doubled,
// so that a reader can restore them (docs/formats.md). Invisible characters are escaped.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace json {

// JavaScript and jq round larger numbers.
inline constexpr std::uint64_t kMostExact = 1ull << 53;

class List;
class Object;

// One finished value.
class Value {
 public:
  Value(std::nullptr_t) : text_("null") {}
  Value(std::string_view bytes);
  Value(const std::string& bytes) : Value(std::string_view(bytes)) {}
  Value(const char* bytes) : Value(std::string_view(bytes)) {}
  Value(const List& list);
  Value(const Object& object);

  // A whole number, true or false.
  template <class T, std::enable_if_t<std::is_integral_v<T>, int> = 0>
  Value(T value) {
    if constexpr (std::is_same_v<T, bool>) {
      text_ = value ? "true" : "false";
    } else {
      text_ = std::to_string(value);
      is_large_ = value > 0 && static_cast<std::uint64_t>(value) > kMostExact;
    }
  }

  template <class T>
  Value(const std::optional<T>& value) : Value(value ? Value(*value) : Value(nullptr)) {}
  template <class T>
  Value(const std::vector<T>& items);

  const std::string& text() const { return text_; }

 private:
  friend class Object;
  friend Value raw(std::string text);

  std::string text_;
  bool is_large_ = false;
};

// REQUIRES: the text is valid JSON.
Value raw(std::string text);
// A text for a reader that shows it as it is, such as a page's script. A backslash is not doubled,
// and an invalid byte becomes U+FFFD.
Value verbatim(std::string_view text);
// An empty text becomes null.
Value text_or_null(std::string_view bytes);
// 12500 becomes 12.5. Times are written like this, because no digit may be rounded.
Value thousandths(std::uint64_t count);

// The items of a list or an object, with their commas.
class Items {
 public:
  bool empty() const { return text_.empty(); }

 protected:
  void start_item(std::string_view space = {});
  std::string between(char open, char close) const;

  std::string text_;
};

class List : public Items {
 public:
  List() = default;
  // Beware that List{list} is a list in a list, and no copy.
  List(std::initializer_list<Value> items);

  List& add(const Value& item);
  // Starts a line with the item, which helps people and line tools to read a large file.
  List& add_line(const Value& item);
  std::string text() const { return between('[', ']'); }
};

// Members keep their order. The caller takes care that no name is repeated.
class Object : public Items {
 public:
  struct Member {
    std::string_view name;
    Value value;
  };

  Object() = default;
  Object(std::initializer_list<Member> members);

  // A number above kMostExact is repeated as a text: "term":N,"term_text":"N". raw() avoids that.
  Object& add(std::string_view name, const Value& value);
  Object& add_line(std::string_view name, const Value& value);  // the member starts a line
  // Adds the number and its text, whatever its size. Seeds are written like this.
  Object& add_with_text(std::string_view name, std::uint64_t number);
  // Writes both name and text as verbatim() does.
  Object& add_verbatim(std::string_view name, std::string_view text);
  std::string text() const { return between('{', '}'); }

 private:
  Object& finish_item(std::string_view name, const Value& value);
};

// Returns the list of `value_of(item)` for each item.
template <class Range, class ValueOf>
List list_of(const Range& items, const ValueOf& value_of) {
  List list;
  for (const auto& item : items) list.add(value_of(item));
  return list;
}

// Returns the list of `id.value` for each id.
template <class Range>
List ids(const Range& items) {
  return list_of(items, [](const auto& id) { return id.value; });
}

template <class T>
Value::Value(const std::vector<T>& items)
    : Value(list_of(items, [](const T& item) { return Value(item); })) {}

}  // namespace json

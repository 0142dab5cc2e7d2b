#include "app/support/words/tr.h"

#include <algorithm>
#include <unordered_map>

namespace words {

// Made from the files zh.po by the build.
extern const std::string_view kChineseTable;

namespace {

Language chosen = Language::kEnglish;

struct Table {
  std::vector<TrEntry> entries;
  std::unordered_map<std::string_view, std::string_view> texts;
};

bool is_place(std::string_view text, std::size_t at) {
  return at + 2 < text.size() && text[at] == '{' && text[at + 1] >= '1' && text[at + 1] <= '9' &&
         text[at + 2] == '}';
}

// An entry is the English text and the Chinese, each with a zero byte at its end. The header of a
// .po file has no English.
Table read_table(std::string_view rest) {
  const auto next_text = [&rest] {
    const std::string_view text = rest.substr(0, rest.find('\0'));
    rest.remove_prefix(std::min(text.size() + 1, rest.size()));
    return text;
  };
  Table table;
  while (!rest.empty()) {
    const std::string_view english = next_text(), chinese = next_text();
    if (english.empty() || chinese.empty()) continue;
    table.entries.push_back({english, chinese});
    table.texts.emplace(english, chinese);
  }
  return table;
}

const Table& table() {
  static const Table kTable = read_table(kChineseTable);
  return kTable;
}

}  // namespace

std::optional<Language> find_language(std::string_view name) {
  if (name == "en") return Language::kEnglish;
  if (name == "zh") return Language::kChinese;
  return std::nullopt;
}

std::string_view language_name(Language which) { return which == Language::kChinese ? "zh" : "en"; }

Language language() { return chosen; }
void use_language(Language wanted) { chosen = wanted; }

std::string_view translation(std::string_view english) {
  if (chosen == Language::kEnglish) return english;
  const auto found = table().texts.find(english);
  return found == table().texts.end() ? english : found->second;
}

std::string tr(std::string_view english) { return std::string(translation(english)); }

std::string filled(std::string_view text, std::span<const std::string> values) {
  std::string out;
  out.reserve(text.size() + 16);
  std::size_t copied = 0;
  for (std::size_t i = text.find('{'); i != std::string_view::npos; i = text.find('{', i + 1)) {
    if (!is_place(text, i)) continue;
    out += text.substr(copied, i - copied);
    const auto place = static_cast<std::size_t>(text[i + 1] - '1');
    if (place < values.size()) out += values[place];
    copied = i + 3;
  }
  out += text.substr(copied);
  return out;
}

TrArgument::TrArgument(const std::string& value)
    : text(value) {}  // NOLINT(modernize-pass-by-value)
TrArgument::TrArgument(std::string_view value) : text(value) {}
TrArgument::TrArgument(const char* value) : text(value) {}

std::string tr_filled(std::string_view english, std::initializer_list<TrArgument> arguments) {
  std::vector<std::string> values;
  values.reserve(arguments.size());
  for (const TrArgument& argument : arguments) values.push_back(argument.text);
  return filled(translation(english), values);
}

const std::vector<TrEntry>& tr_table() { return table().entries; }

}  // namespace words

// Translates the window's texts. The English text is the key, as with gettext, and zh.po holds the
// Chinese. Never join translated words in code: write one text with {1}, {2}, …, so that another
// language can order them differently.
#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace words {

enum class Language : std::uint8_t { kEnglish, kChinese };

// `name` is "en" or "zh".
std::optional<Language> find_language(std::string_view name);
std::string_view language_name(Language language);

// The language that tr() uses. The setting applies to the whole program.
Language language();
void use_language(Language language);

// Switches the language until the end of the scope.
class LanguageScope {
 public:
  explicit LanguageScope(Language wanted) : before_(language()) { use_language(wanted); }
  ~LanguageScope() { use_language(before_); }
  LanguageScope(const LanguageScope&) = delete;
  LanguageScope& operator=(const LanguageScope&) = delete;

 private:
  Language before_;
};

// Returns the text in the current language, or in English if there is no translation.
std::string tr(std::string_view english);
std::string_view translation(std::string_view english);

// A value for {1}, {2}, …: a text or a whole number.
struct TrArgument {
  TrArgument(const std::string& value);  // NOLINT: meant to convert
  TrArgument(std::string_view value);    // NOLINT
  TrArgument(const char* value);         // NOLINT
  template <std::integral T>
  [[gnu::noinline]] TrArgument(T value) : text(std::to_string(value)) {}  // NOLINT
  std::string text;
};
std::string tr_filled(std::string_view english, std::initializer_list<TrArgument> arguments);

// Replaces {1}, {2}, … in the text with the values.
std::string filled(std::string_view text, std::span<const std::string> values);

template <class... Arguments>
requires(sizeof...(Arguments) > 0) [[gnu::noinline]] std::string
    tr(std::string_view english, const Arguments&... arguments) {
  return tr_filled(english, {TrArgument(arguments)...});
}

// Marks a text for translation without translating it. Pass it to tr() when it is drawn.
constexpr const char* tr_later(const char* english) { return english; }

// One entry of zh.po. Tests and the loading of fonts go through all entries.
struct TrEntry {
  std::string_view english, chinese;
};
const std::vector<TrEntry>& tr_table();

}  // namespace words

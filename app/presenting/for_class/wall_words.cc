#include "app/presenting/for_class/wall_words.h"

#include "app/presenting/for_class/deck.h"
#include "app/presenting/headliner.h"
#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/node_names.h"

namespace presenting {
namespace {

// A text with a long key or value in it is left out.
std::string if_readable(const words::Phrase& words) {
  constexpr std::size_t kMostColumns = 220;
  std::string text = words.capitalised().text();
  const bool fits = text.size() <= 3 * kMostColumns && characters::columns_of(text) <= kMostColumns;
  return fits ? text : "";
}

}  // namespace

picture::Words words_for_class(const explain::Headline& headline,
                               const std::vector<std::string>& names,
                               const picture::Content& content) {
  const std::size_t most_columns = content.counts.empty() ? 116 : 80;
  picture::Words out{.headline = lesson::with_names(if_readable(headline.first), names)};
  std::string text;
  for (const words::Phrase& one : headline.next) {
    std::string sentence = if_readable(one);
    if (sentence.empty()) continue;
    sentence = with_full_stop(sentence);
    if (!text.empty() && characters::columns_of(text + sentence) > most_columns) break;
    text += (text.ends_with('.') ? " " : "") + sentence;
  }
  if (!text.empty()) out.text = {{{lesson::with_names(text, names)}}};
  return out;
}

void hold_back_words(const Deck& deck, std::size_t press, picture::Words& words) {
  const std::vector<story::Scene>& scenes = deck.outline().scenes;
  words.to_come = scenes[press].kind != story::SceneKind::kAnswer;
  if (words.to_come) return;
  words.text.clear();
  if (press > 0 && scenes[press - 1].kind == story::SceneKind::kQuestion &&
      scenes[press - 1].question == scenes[press].question)
    words.text = deck.words(press - 1).text;
  for (picture::Option& option : words.options) option.right = false;
}

}  // namespace presenting

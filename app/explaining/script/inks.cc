#include "app/explaining/script/inks.h"

#include "app/explaining/script/written_line.h"
#include "app/simulation/scenario/advice.h"
#include "app/simulation/scenario/other_words.h"
#include "app/support/characters/meant.h"

namespace script {
namespace {

bool begins_with_command(const WrittenWords& written) {
  constexpr std::size_t kLongestVerb = 40;
  if (written.words.empty() || written.words.front().size() > kLongestVerb) return false;
  const std::string verb = scenario::usual_verb(characters::as_meant(written.words.front())).text;
  return !scenario::example_of(verb, nullptr).empty() || first_statement(written.code);
}

}  // namespace

std::vector<InkSpan> inks_of(std::string_view line) {
  const WrittenWords written(line);
  std::vector<InkSpan> spans;
  const auto add = [&](std::string_view part, Ink ink) {
    const std::size_t done = spans.empty() ? 0 : spans.back().end, begin = written.offset_of(part);
    if (done < begin) spans.push_back({done, begin, Ink::kPlain});
    if (!part.empty()) spans.push_back({begin, begin + part.size(), ink});
  };
  for (std::size_t i = 0; i < written.words.size(); ++i) {
    if (written.words[i].starts_with('"')) {
      add(written.words[i], Ink::kQuoted);
    } else if (i == 0 && begins_with_command(written)) {
      add(written.words[i], Ink::kCommand);
    }
  }
  add(line.substr(written.comment), Ink::kComment);
  return spans;
}

}  // namespace script

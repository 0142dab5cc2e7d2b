#include <gtest/gtest.h>

#include <set>
#include <sstream>
#include <string>

#include "app/explaining/script/text_check.h"
#include "app/support/characters/lines.h"
#include "app/support/files/whole_file.h"
#include "app/support/words/tr.h"
#include "tests/source_tree.h"

namespace script {
namespace {

// Cuts each example of the manual before each word, and puts a wrong word there.
std::string spoiled_examples() {
  const std::string manual = *files::read_file(in_source_tree("docs/scenario.md"), 1 << 20);
  std::set<std::string> spoiled;
  bool in_example = false;
  for (const std::string_view line : characters::lines_of(manual)) {
    if (line.starts_with("```")) in_example = line == "```scenario";
    if (!in_example || line.starts_with("```")) continue;
    std::istringstream words{std::string(line)};
    std::string begun;
    for (std::string word; words >> word && word != "#";) {
      if (word.find('=') != std::string::npos) spoiled.insert(begun + word + "zz");
      begun += word + " ";
      spoiled.insert({begun, begun + "zz"});
    }
  }
  std::string text;
  for (const std::string& line : spoiled) text += line + "\n";
  return text;
}

TEST(ParserWords, CommonErrorsAreChineseInTheChineseWindow) {
  const words::LanguageScope chinese(words::Language::kChinese);
  TextCheck check;
  check.set_text(
      "seed 1\nseed 2\nset n9 pre-vote on\nsay “a”\ncrash n１\nput x，1\nstop n1\npartition {n1} "
      "{n1}\nexpect violation\nexpect violation livenes\nmistake vote-twise on\nexpect log n1 "
      "=\nexpect (up n1\nback 1\nuntil in-flight vote n1->n1 = 1\n" +
      spoiled_examples());
  check.go_on();
  ASSERT_GT(check.wrong_lines().size(), 200U);
  std::set<std::string> english;
  for (const std::size_t line : check.wrong_lines()) {
    const std::string text = check.error_of(line)->message.text();
    const words::Phrase& message = check.error_of(line)->message;
    bool is_english = message.key().empty() ||
                      (message.key() == "{1}." && message.arguments().front().key().empty());
    for (const char* word : {" a ", " an ", "the ", " or ", " of ", " is ", " to ", "such as"})
      is_english = is_english || text.find(word) != std::string::npos;
    if (is_english) english.insert(text);
  }
  for (const std::string& text : english) ADD_FAILURE() << text;
}

}  // namespace
}  // namespace script

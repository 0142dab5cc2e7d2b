// The errors of the console and the editor in Chinese.
#include <gtest/gtest.h>

#include <set>
#include <sstream>
#include <string>

#include "app/explaining/script/text_check.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/session.h"
#include "app/support/characters/lines.h"
#include "app/support/files/whole_file.h"
#include "app/support/words/error.h"
#include "app/support/words/tr.h"
#include "tests/claims/book.h"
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

void expect_chinese(const words::Phrase& message) {
  const std::string text = message.text();
  // The editor's period differs by language, even if the sentence before it does not.
  const words::Phrase& sentence = message.key() == "{1}." ? message.arguments().front() : message;
  bool is_english = sentence.text() == sentence.english();
  for (const char* word : {" a ", " an ", "the ", " or ", " of ", " is ", " to ", "such as"})
    is_english = is_english || text.find(word) != std::string::npos;
  EXPECT_FALSE(is_english) << text;
}

TEST(ErrorWords, EveryTemplateHasItsChinese) {
  std::set<std::string_view> translated;
  for (const words::TrEntry& entry : words::tr_table()) translated.insert(entry.english);
  for (const char* call : {"phrase(", "tr_later("}) {
    const std::set<std::string> templates = claims::templates_in(
        {"app/simulation/scenario", "app/simulation/cluster", "app/simulation/session/execution.cc",
         "app/explaining/why/question.cc", "app/explaining/script/line_error.cc"},
        call);
    EXPECT_GT(templates.size(), 30U);
    for (const std::string& english : templates) {
      const bool has_words =
          english.find_first_of("abcdefghijklmnopqrstuvwxyz") != std::string::npos;
      EXPECT_TRUE(!has_words || translated.contains(english)) << english;
    }
  }
}

TEST(ErrorWords, ARefusalIsEnglishWithItsPlaceAndChineseWithout) {
  const words::LanguageScope chinese(words::Language::kChinese);
  session::Session session = *session::Session::start({});
  const auto run = [&session](const char* line) {
    return session.execute(*scenario::parse_statement(line));
  };
  for (const char* line : {"crash n1", "pause n2", "put x 1 as c1"}) ASSERT_TRUE(run(line));
  for (const char* line : {"crash n1",
                           "crash n7",
                           "pause n1",
                           "sync n2",
                           "restart n3",
                           "resume n3",
                           "transfer n3",
                           "drop m99",
                           "drop vote n3->n3",
                           "drop vote n3->n4",
                           "cut c1 c2",
                           "put x 2 as c1",
                           "put x 2 via n7",
                           "get x read=lease",
                           "clients 101",
                           "disk n3 rot log 9",
                           "set pre-vote 3",
                           "set zz 1",
                           "set n3 wire on",
                           "set read-mode lease",
                           "seed 1",
                           "expect leader any",
                           "expect role n3 = leader and term n3 = 9",
                           "until converged within 1",
                           "never up n3 for 1",
                           "expect violation liveness"}) {
    const Status done = run(line);
    ASSERT_FALSE(done) << line;
    const words::Phrase sentence = words::sentence_of(done.error());
    EXPECT_EQ(done.error().message, "console:1:1: " + sentence.english());
    expect_chinese(sentence);
  }
}

TEST(ErrorWords, SyntaxErrorsAreChineseInTheEditorAndTheConsole) {
  const words::LanguageScope chinese(words::Language::kChinese);
  TextCheck check;
  const std::string text =
      "seed 1\nseed 2\nset n9 pre-vote on\nsay “a”\ncrash n１\nput x，1\nstop n1\npartition {n1} "
      "{n1}\nexpect violation\nexpect violation livenes\nmistake vote-twise on\nexpect log n1 "
      "=\nexpect (up n1\nback 1\nuntil in-flight vote n1->n1 = 1\n" +
      spoiled_examples();
  check.set_text(text);
  check.go_on();
  ASSERT_GT(check.wrong_lines().size(), 200U);
  for (const std::size_t line : check.wrong_lines()) expect_chinese(check.error_of(line)->message);
  for (const std::string_view line : characters::lines_of(text)) {
    if (const auto error = scenario::parse_words(line, nullptr).error)
      expect_chinese(error->message);
  }
}

}  // namespace
}  // namespace script

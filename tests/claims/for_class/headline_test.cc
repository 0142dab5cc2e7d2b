// Checks the headlines about requests and messages, in Watch and in the class picture's free play.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <optional>
#include <regex>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "app/presenting/caption.h"
#include "app/presenting/for_class/free_play.h"
#include "tests/claims/for_class/caption_claims.h"
#include "tests/claims/runs.h"

namespace claims {
namespace {

using H = Headlined;

std::string false_headlines(Book<H>& book, const Run& run) {
  static const std::regex kNumbered(R"(\b[crm][0-9]+\b)");
  const Record record(run.recording);
  session::Session session = *session::Session::replay(run.recording, session::AtEnd{});
  for (const Fact& fact : record.facts()) {
    if (fact.kind != FactKind::kRequest && fact.message_type.empty()) continue;
    const words::Narration told = presenting::headline_of(fact, session.view().requests, {});
    book.check(told.what, {&record, &fact});
    if (told.what.key().empty() || std::regex_search(told.what.english(), kNumbered))
      book.refute("not plain words: " + told.what.english());
  }
  std::string found;
  for (const std::string& claim : book.take_false_claims()) found += claim + "\n";
  return found;
}

TEST(HeadlineClaims, EachTemplateHasAClaim) {
  std::set<std::string> templates = templates_in({"app/presenting/caption.cc"});
  templates.erase("The lesson reveals this at its end");
  templates.erase("Hidden until you answer");
  EXPECT_EQ(headline_book().unclaimed(templates), "");
  // These are some words of the teller. One without a claim fails when it is met.
  templates.merge(templates_of_teller());
  templates.insert("a client sends its request again, to {1}");
  EXPECT_EQ(headline_book().outdated(templates), "");
}

TEST(HeadlineClaims, HoldInRunsAsUsersMakeThem) {
  Book<H> book = headline_book();
  for (const std::uint64_t seed : seeds_to_play(10)) {
    const claims::Run run = run_of_seed(seed);
    EXPECT_EQ(false_headlines(book, run), "") << "seed " << seed << "\n" << run.scenario;
  }
}

constexpr const char* kLed = "nodes 3\ncampaign n1\nuntil converged\n";

TEST(HeadlineClaims, EachKindOfRequestHasItsWordsInWatchAndForAClass) {
  const std::string lengthy(15, 'k');
  const std::vector<std::array<std::string, 3>> rows = {
      {"get x", "read x", "A client hears that x has no value"},
      {"put x 1", "set x to 1", "A client hears that x was set to 1"},
      {"get x", "read x", "A client hears that x is 1"},
      {"cas x 1 2", "set x to 2 if it is 1", "A client hears that x was set to 2"},
      {"cas x absent 3", "set x to 3 if it has no value",
       "A client hears that x did not match, and was left as it was"},
      {"scan a z", "read the keys from a to z", "A client hears that the range has one key"},
      {"append y b", "append b to y", "A client hears that b was appended to y"},
      {"scan a z", "read the keys from a to z", "A client hears that the range has 2 keys"},
      {"delete y", "delete y", "A client hears that y was deleted"},
      {"delete y", "delete y", "A client hears that y had no value to delete"},
      {"put " + lengthy + " " + lengthy, "set a long key to a long value",
       "A client hears that a long key was set to a long value"},
      {"put x 4 via n2", "set x to 4", "A client's request to set x to 4 is refused"}};
  std::string scenario = kLed;
  for (const auto& row : rows) scenario += row[0] + "\ntick 5\n";
  const claims::Run run =
      run_of_text(scenario + "read-index n1\ntick 5\npartition {n1}\nput x 5 via n1\ntick 200\n");
  Book<H> book = headline_book();
  EXPECT_EQ(false_headlines(book, run), "");
  const Record record(run.recording);
  session::Session session = *session::Session::replay(run.recording, session::AtEvent{0});
  const auto headline_at = [&](Event event) {
    while (session.position().events < event) session.step_event();
    presenting::Stage stage;
    stage.show(session);
    presenting::FreePlay play;
    play.show(stage, {});
    EXPECT_EQ(play.words().headline, presenting::caption_of(session).what.english());
    return play.words().headline;
  };
  for (std::size_t i = 0; i < rows.size(); ++i) {
    EXPECT_EQ(headline_at(record.requests()[i].call_event), "A client asks to " + rows[i][1]);
    EXPECT_EQ(headline_at(record.requests()[i].return_event), rows[i][2]);
  }
}

TEST(HeadlineClaims, AStaleReadIsCalledOutOfDate) {
  const claims::Run run = run_of_text(
      std::string(kLed) +
      "put x 1\ntick 5\npartition {n3}\nput x 2\ntick 5\nget x via n3 read=local\ntick 2\n");
  const Record record(run.recording);
  const Event answered = record.requests().back().return_event;
  session::Session session = *session::Session::replay(run.recording, session::AtEvent{answered});
  presenting::check_answers(session);
  const scene::Told told = presenting::caption_of(session);
  EXPECT_EQ(told.what.english(), "A client hears that x is 1, which is out of date");
  const Fact* ending = record.last(
      answered, answered, [](const Fact& fact) { return fact.kind == FactKind::kRequest; });
  Book<H> book = headline_book();
  book.check(told.what, {&record, ending});
  book.check(told.why, {&record, ending});
  EXPECT_EQ(book.take_false_claims(), std::vector<std::string>{});
}

}  // namespace
}  // namespace claims

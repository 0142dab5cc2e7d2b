// The window in its languages: nothing stays English, and everything has its place.
#include <gtest/gtest.h>

#include <cctype>
#include <filesystem>
#include <regex>
#include <set>

#include "app/explaining/explain/moments.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/features/welcome/welcome.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/front_ends/window/widgets/widgets.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

using words::Language;
using Drawn = Fonts::Drawn;

// What stands in any language: the scenario language, names of properties and mistakes, keys.
std::set<std::string> words_of_any_language() {
  std::set<std::string> words = {
      "Raft",    "Raftarium", "RaftKV",    "English", "Enter", "Esc",   "Tab",    "Ctrl",
      "Del",     "Space",     "Home",      "End",     "Page",  "Up",    "Down",   "Left",
      "Right",   "MiB",       "KiB",       "SQLite",  "main",  "fig",   "figure", "thesis",
      "raftrec", "jsonl",     "scenario",  "perfect", "lan",   "wan",   "lossy",  "adversarial",
      "branch",  "lie",       "misdirect", "rot",     "etcd",  "TinyKV"};
  const auto add = [&](std::string_view text) {
    std::string word;
    for (const char c : text) {
      if (std::isalpha(static_cast<unsigned char>(c))) {
        word += c;
      } else {
        words.insert(word);
        word.clear();
      }
    }
    words.insert(word);
  };
  add(testing::TempDir());  // the dialog that saves names its folder
  for (const scenario::CommandHelp& row : scenario::command_help()) add(row.usage);
  for (std::uint64_t i = 0; i < check::kProperties; ++i)
    add(check::property_name(static_cast<check::Property>(i)));
  for (const char* type :
       {"append", "append-reply", "vote", "vote-reply", "pre-vote", "heartbeat", "heartbeat-reply",
        "snapshot", "snapshot-chunk-reply", "read-index", "timeout-now", "request", "reply", "noop",
        "command", "conf-change", "commit-old-term-by-count", "vote-not-durable", "absent"})
    add(type);
  add("hard_state meta sessions snapshot_chunks n1.sqlite");  // a node's database and its tables
  return words;
}

// Words of three letters and more that no other language would have.
std::vector<std::string> english_in(const std::string& text) {
  static const std::set<std::string> kAllowed = words_of_any_language();
  static const std::regex kWord("[A-Za-z]{3,}");
  std::vector<std::string> found;
  for (std::sregex_iterator word(text.begin(), text.end(), kWord), end; word != end; ++word) {
    if (kAllowed.count(word->str()) == 0) found.push_back(word->str());
  }
  return found;
}

std::string empty_folder() {
  const std::filesystem::path path = std::filesystem::path(testing::TempDir()) / "空";
  std::filesystem::create_directories(path);
  return path.string() + "/";
}

// The window in many situations; `look` is called after each with what the last frame drew.
template <class Look>
void through_the_window(Language language, float width, float height, Look look) {
  const auto visit = [&](session::Session session, const auto& prepare) {
    Harness h(std::move(session), width, height);
    h.state().language = language;
    h.frame(3);
    const auto seen = [&](const std::string& where) {
      std::vector<Drawn> drawn;
      h.frame(2);
      h.app().gui().fonts->watch(&drawn);
      h.frame();
      h.app().gui().fonts->watch(nullptr);
      look(where, drawn);
    };
    prepare(h, seen);
    // The next harness, and other tests, begin in English.
    h.state().language = Language::kEnglish;
    h.frame();
  };
  const auto pages = [&](Harness& h, const auto& seen, const std::string& where) {
    for (const Page page : {Page::kNode, Page::kChecks, Page::kMoments, Page::kFaults}) {
      h.state().page = page;
      h.state().own<WatchState>().node_page.unfolded = {"disk"};
      seen(where + ", page " + std::to_string(static_cast<int>(page)));
    }
    h.state().page = Page::kNode;
  };
  visit(started(), [&](Harness& h, const auto& seen) {
    pages(h, seen, "at the start");
    h.app().begin_first_start();
    seen("first start");
    h.app().part<Welcome>().choose(FromWelcome::What::kTeach);
    seen("lectures");
  });
  visit(with_leader(), [&](Harness& h, const auto& seen) {
    (void)h.session().execute(*scenario::parse_statement("put x 1", "t"));
    h.session().tick(sim::ticks(5));
    (void)h.session().execute(*scenario::parse_statement("put k2 v2", "t"));
    h.session().tick({400});
    const std::string leader = std::to_string(h.view().leader.value);
    h.state().faults_open = true;
    h.key('0' + static_cast<int>(h.view().leader.value));
    pages(h, seen, "with a leader");
    h.key('0' + static_cast<int>(h.view().leader.value % 5 + 1));
    pages(h, seen, "a follower");
    for (const StageView view : {StageView::kSequence, StageView::kBoth}) {
      h.state().stage_view = view;
      seen("sequence");
    }
    h.state().stage_view = StageView::kRing;
    if (!h.view().messages.empty()) {
      h.state().selected = {};
      h.state().selected.kind = scene::Target::Kind::kMessage;
      h.state().selected.message = h.view().messages.back().id;
      seen("a message");
    }
    h.state().selected = {};
    h.state().selected.kind = scene::Target::Kind::kLink;
    h.state().selected.from = {1};
    h.state().selected.to = {2};
    seen("a link");
    h.state().selected = {};
    h.state().selected.kind = scene::Target::Kind::kFact;
    h.state().selected.fact = h.session().facts().back().id;
    seen("a fact");
    for (const char* menu : {"menu:File", "menu:Session", "menu:View", "menu:Help"}) {
      ASSERT_TRUE(h.click(menu));
      seen(menu);
      h.key(key::kEscape);
    }
    for (const Action dialog :
         {action::kNewRun, action::kOpen, action::kSaveAs, action::kKeys, action::kPalette}) {
      h.app().perform(dialog);
      // Names of files are whatever they are.
      if (dialog == action::kOpen || dialog == action::kSaveAs)
        h.state().dialog.path = empty_folder();
      seen("dialog " + std::string(dialog.name));
      h.app().perform(action::kEscape);
      h.frame(2);
    }
    ASSERT_TRUE(h.right_click("node:n" + leader));
    seen("menu of a node");
    h.key(key::kEscape);
    h.app().perform(action::kEventBack);
    h.frames_until(200, [&] { return !h.session().seeking(); });
    seen("in the past");
  });
  visit(with_leader(), [&](Harness& h, const auto& seen) {
    const std::string leader = "n" + std::to_string(h.view().leader.value);
    for (const std::string& line :
         {"partition {" + leader + "}", "put x 1 via " + leader, std::string("network lossy"),
          std::string("tick 30"),
          std::string("crash n" + std::to_string(h.view().nodes[0].id.value)),
          std::string("mistake vote-not-durable on"), std::string("tick 3"), std::string("heal"),
          std::string("change ~n6"), std::string("tick 2")})
      (void)h.session().execute(*scenario::parse_statement(line, "t"));
    pages(h, seen, "faults");
  });
}

class InALanguage : public testing::TestWithParam<Language> {
 protected:
  void SetUp() override {
    if (!Fonts::find_han()) GTEST_SKIP() << Fonts::find_han().error().message;
  }
};

TEST(Language, NothingOfTheWindowStaysEnglish) {
  if (!Fonts::find_han()) GTEST_SKIP() << Fonts::find_han().error().message;
  std::set<std::string> told;
  for (const auto& [width, height] : {std::pair{1920.0f, 1080.0f}, std::pair{1024.0f, 768.0f}}) {
    through_the_window(Language::kChinese, width, height,
                       [&](const std::string& where, const std::vector<Drawn>& drawn) {
                         EXPECT_GT(drawn.size(), 20u) << where;
                         for (const Drawn& text : drawn) {
                           const auto words = english_in(text.text);
                           if (!words.empty() && told.insert(text.text).second)
                             ADD_FAILURE() << where << ": '" << text.text << "' in " << text.pane;
                         }
                       });
  }
}

// Panes whose texts stand in rows and columns; in the pictures words give way to each other.
bool is_laid_out(const std::string& pane) {
  return pane.find("stage") == std::string::npos && pane.find("Foreground") == std::string::npos;
}

TEST_P(InALanguage, EveryTextHasItsPlaceInASmallWindow) {
  std::set<std::string> told;
  through_the_window(GetParam(), 1024, 768,
                     [&](const std::string& where, const std::vector<Drawn>& drawn) {
                       for (std::size_t i = 0; i < drawn.size(); ++i) {
                         const Drawn& a = drawn[i];
                         if (!is_laid_out(a.pane) || a.pane.find("logs") != std::string::npos)
                           continue;
                         if ((a.right > a.clip_right + 1.5f || a.left < a.clip_left - 1.5f) &&
                             told.insert(a.text).second)
                           ADD_FAILURE() << where << ": '" << a.text << "' leaves " << a.pane;
                         for (std::size_t j = i + 1; j < drawn.size(); ++j) {
                           const Drawn& b = drawn[j];
                           if (a.pane != b.pane) continue;
                           const float wide = std::min(a.right, b.right) - std::max(a.left, b.left);
                           const float high = std::min(a.bottom, b.bottom) - std::max(a.top, b.top);
                           if (wide > 2 && high > 4 && told.insert(a.text + "|" + b.text).second)
                             ADD_FAILURE() << where << ": '" << a.text << "' lies on '" << b.text
                                           << "' in " << a.pane;
                         }
                       }
                     });
}

INSTANTIATE_TEST_SUITE_P(Languages, InALanguage,
                         testing::Values(Language::kEnglish, Language::kChinese),
                         [](const auto& row) {
                           return std::string(words::language_name(row.param));
                         });

TEST(Language, WhatACommandDoesIsKnown) {
  const words::LanguageScope chinese(Language::kChinese);
  for (const scenario::CommandHelp& row : scenario::command_help())
    EXPECT_NE(words::tr(row.what), row.what);
}

// Sentences as runs make them, read in Chinese: no English word may be left in one. What somebody
// typed, and what a disk complains of, is quoted as it is.
class SentenceReader {
 public:
  void read(const std::string& where, const words::Phrase& phrase) {
    if (phrase.empty()) return;
    ++read_;
    const std::string chinese = phrase.text();
    // Once, whatever the figures in it.
    std::string kind = chinese;
    std::erase_if(kind, [](char c) { return c >= '0' && c <= '9'; });
    if (!kinds_.insert(kind).second) return;
    const auto left = english_in(chinese);
    EXPECT_TRUE(left.empty()) << where << ": '" << chinese << "' of '" << phrase.english() << "'";
    // English itself is found out: else nothing would have been looked for.
    const bool sentence = phrase.english().find(' ') != std::string::npos;
    if (sentence && !english_in(phrase.english()).empty()) ++would_fail_;
  }
  std::size_t sentences() const { return read_; }
  std::size_t kinds() const { return kinds_.size(); }
  std::size_t would_fail() const { return would_fail_; }

 private:
  std::size_t read_ = 0, would_fail_ = 0;
  std::set<std::string> kinds_;
};

// What runs of every kind tell, with its reasons.
TEST(Language, FactsAndTheirReasonsAreToldInChinese) {
  const words::LanguageScope chinese(Language::kChinese);
  SentenceReader facts, violations;
  for (const char* folder : {"", "commands", "mistakes"}) {
    for (const auto& file : std::filesystem::directory_iterator(
             std::filesystem::path(in_source_tree("tests/scenarios")) / folder)) {
      if (file.path().extension() != ".scenario") continue;
      const session::RunOutcome outcome = session::run_scenario(file.path().string(), {});
      if (!outcome.session) continue;
      const std::string where = file.path().filename().string();
      for (const check::Violation& violation : outcome.session->violations()) {
        violations.read(where, violation.text);
        violations.read(where, violation.earlier.text);
        violations.read(where, violation.later.text);
      }
      for (const sim::Fact& fact : outcome.session->facts()) {
        const words::Narration words = words::narrate(fact);
        const bool typed = fact.kind == sim::FactKind::kRequest &&
                           !std::holds_alternative<sim::Ending>(fact.detail);
        if (!typed) facts.read(where, words.what);
        facts.read(where, words.did);
        if (fact.kind != sim::FactKind::kHalt) facts.read(where, words.reason);
      }
    }
  }
  EXPECT_GT(facts.sentences(), 10000u);
  EXPECT_GT(violations.sentences(), 60u);
  // Nearly each would have been found out had it stayed English.
  EXPECT_GT(facts.would_fail(), facts.kinds() * 9 / 10);
  EXPECT_GT(violations.would_fail(), violations.kinds() * 9 / 10);
}

TEST(Language, LinesBreakBetweenChineseCharactersAndNeverBeforeAMark) {
  const scene::RoughMeasure measure;
  const scene::Style style{.size = 10};
  const std::string text = "一切都会记录，种子相同，运行就相同。Raft 集群";
  const auto lines =
      wrapped(measure, text, measure.width("一切都会记录", 10, style.face, 400), style);
  ASSERT_GT(lines.size(), 2u);
  std::string joined;
  for (const std::string& line : lines) {
    EXPECT_NE(line.substr(0, 3), "，");
    EXPECT_NE(line.substr(0, 3), "。");
    joined += line;
  }
  EXPECT_NE(joined.find("Raft"), std::string::npos);
}

TEST(Language, ClosingMarksOfAnyKindStayWithTheirWord) {
  const scene::RoughMeasure measure;
  const scene::Style style{.size = 10};
  const std::string text = "《分布式系统》和「一致性」都在【书】里";
  for (float room = 40; room < 200; room += 5) {
    for (const std::string& line : wrapped(measure, text, room, style)) {
      for (const char* mark : {"》", "」", "】"}) EXPECT_NE(line.substr(0, 3), mark) << room;
      for (const char* mark : {"《", "「", "【"})
        EXPECT_NE(line.substr(line.size() - 3), mark) << room;
    }
  }
}

// Otherwise the tests of the layout would say nothing about the real window.
TEST(Language, UnpaintedLettersTakeTheRoomOfPaintedOnes) {
  if (!Fonts::find_han()) GTEST_SKIP() << Fonts::find_han().error().message;
  const words::LanguageScope restore(words::language());
  for (const auto& [language, scale] :
       {std::pair{Language::kEnglish, 1.0}, {Language::kChinese, 1.25}}) {
    Harness h(with_leader());
    h.state().language = language;
    h.state().scale = scale;
    h.app().perform(action::kKeys);
    h.frame(4);
    const auto places = [&h] {
      std::vector<std::tuple<std::string, float, float, float, float>> all;
      for (const Fonts::Drawn& one : h.drawn())
        all.emplace_back(one.text, one.left, one.top, one.right, one.bottom);
      return all;
    };
    const auto unpainted = places();
    h.paint_glyphs();
    h.frame(2);
    EXPECT_GT(unpainted.size(), 100U);
    EXPECT_EQ(places(), unpainted);
  }
}

TEST(Language, TheMenuSwitchesAndTheFontFollows) {
  if (!Fonts::find_han()) GTEST_SKIP() << Fonts::find_han().error().message;
  Harness h(with_leader());
  const std::uint64_t atlas = h.app().look().atlas_version();
  h.app().perform(action::kChinese);
  h.frame(3);
  EXPECT_EQ(words::language(), Language::kChinese);
  EXPECT_GT(h.app().look().atlas_version(), atlas);
  EXPECT_TRUE(h.app().gui().fonts->missed().empty());
  h.app().perform(action::kEnglish);
  h.frame(2);
  EXPECT_EQ(words::language(), Language::kEnglish);
}

TEST(Language, ThePaletteKnowsWhatIsCalledOtherwiseInEnglish) {
  if (!Fonts::find_han()) GTEST_SKIP() << Fonts::find_han().error().message;
  Harness h(with_leader());
  h.state().language = Language::kChinese;
  h.frame(2);
  const std::string heal = words::tr("Heal all links"), other = words::tr("Next branch");
  for (const std::string& typed : {std::string("heal all li"), heal}) {
    h.key('P', true);
    h.type(typed);
    h.frame(2);
    EXPECT_TRUE(h.has("palette:" + heal)) << typed;
    EXPECT_FALSE(h.has("palette:" + other)) << typed;
    h.key(key::kEscape);
    h.frame();
  }
  h.state().language = Language::kEnglish;
  h.frame();
}

}  // namespace
}  // namespace ui

// Each press of the built-in playlists has one short headline, one sentence and one row of options,
// uses only words that its lecture has taught, and draws what it speaks of.
#include <gmock/gmock.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <ostream>
#include <regex>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/class_picture/drag.h"
#include "app/pictures/class_picture/exhibit.h"
#include "app/pictures/class_picture/text_block.h"
#include "app/presenting/for_class/deck.h"
#include "app/presenting/scene_script.h"
#include "app/presenting/sight.h"
#include "app/presenting/slide_check.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/lesson/playlist.h"
#include "tests/class_picture/flaws.h"
#include "tests/source_tree.h"

namespace presenting {
namespace {

using picture::Font;
using picture::TextBlock;

// The width of a slide of 1280x720 within its margins.
constexpr float kLineWidth = 1168;

struct Press {
  picture::Words words;
  std::string shown;  // all texts, also those of the picture
  bool is_answer = false;
  std::string flaws{};
  bool is_optional = false;
};

std::string sentence_of(const picture::Words& words, bool only_bold) {
  std::string text;
  for (const picture::Paragraph& paragraph : words.text) {
    for (const picture::Run& run : paragraph) text += run.strong || !only_bold ? run.text : " ";
  }
  return text;
}

std::size_t lines_of(const std::string& text, float width, float size) {
  return TextBlock({flaws::real_fonts(), 1}, text, width, size, Font::kStrong).lines();
}

std::string flaws_of_sentence(const picture::Words& words) {
  const std::regex two_sentences(R"(([.?!]"? |。|？|！)(?!”$).)");
  const TextBlock text({flaws::real_fonts(), 1}, words.text, kLineWidth, 32, Font::kPlain);
  if (words.text.size() != 1 || std::regex_search(sentence_of(words, false), two_sentences))
    return "it needs exactly one sentence\n";
  return text.lines() > (words.options.empty() ? 2 : 1) ? "the sentence is too long\n" : "";
}

std::string flaws_of_options(const flaws::Drawn& slide, const picture::Words& words) {
  constexpr float kBesideText = 82;
  const std::vector<picture::Mark> cards = slide.all(picture::MarkKind::kOption);
  std::string found;
  for (const picture::Mark& card : cards) {
    const std::string& text = words.options.at(card.number).text;
    if (card.box.y != cards.front().box.y || lines_of(text, card.box.w - kBesideText, 28) > 1)
      found += "the option is too long: " + text + "\n";
  }
  return found;
}

bool has_word(const std::string& text, const std::string& word) {
  return std::regex_search(text, std::regex(word, std::regex::icase));
}

// A class should see what it is asked about. So no fault, request or election may be commanded
// between a question and its answer, unless the question's sentence announces it as still to come.
std::string flaws_of_premise(const picture::Words& question,
                             const std::vector<session::RecordedCommand>& commands,
                             std::size_t before_question) {
  static const std::regex kVisible(
      "^(crash|restart|partition|cut|heal|campaign|put|append|change|compact|mistake)\\b");
  if (has_word(sentence_of(question, false), "\\b(will|suppose)\\b")) return "";
  std::string found;
  for (std::size_t i = before_question; i < commands.size(); ++i) {
    if (std::regex_search(commands[i].line, kVisible))
      found += "the question's picture lacks: " + commands[i].line + "\n";
  }
  return found;
}

// `stage` has the texts of the picture alone.
std::string flaws_of_subject(const picture::Words& words, const std::string& stage) {
  struct Need {
    std::regex said, drawn;
  };
  const auto need = [](const char* said, const char* drawn) {
    return Need{std::regex(said, std::regex::icase), std::regex(drawn, std::regex::icase)};
  };
  static const std::vector<Need> kNeeds = {
      need("memory is gone|(vote is|entry|was) only in (its )?memory", "memory"),
      need("vote.* disk|disk .*vote", R"(votedFor\s+(n\d|none)|has voted|disk\.Write)"),
      need("JSON|print", R"("kind"|trace|view --check)"),
      need("random timeout", "timeout"),
      need("sessions? for|two sessions", "sessions"),
      need("state machine|stores agree", "state machine|store"),
      need("pre-vote", "pre-vote"),
      need("own list,|count three members", "voters"),
      need("without a majority", "no majority"),
      need("asks for votes", "candidate")};
  const std::string said = words.headline + " " + sentence_of(words, false);
  std::string found;
  for (const Need& one : kNeeds) {
    std::smatch subject;
    if (std::regex_search(said, subject, one.said) && !std::regex_search(stage, one.drawn))
      found += "the picture does not show: " + subject.str() + "\n";
  }
  return found;
}

// A filled cell means that its node knows of the commit. So words that call a pale entry committed
// must name that difference.
std::string flaws_of_commit(const picture::Words& words, const picture::Content& content) {
  const std::string said = words.headline + " " + sentence_of(words, false);
  if (content.counts.empty() || content.counts.front().index == 0 || !words.options.empty() ||
      !has_word(said, R"((It|entry \d+) is committed)") || has_word(said, "know"))
    return "";
  const auto is_filled = [index = content.counts.front().index](const picture::Node& node) {
    const picture::Stretch* entry = node.log ? node.log->stretch_at(index) : nullptr;
    return entry != nullptr && entry->state == picture::EntryState::kCommitted;
  };
  return std::any_of(content.nodes.begin(), content.nodes.end(), is_filled)
             ? ""
             : "the words call an entry committed, but all its cells are pale\n";
}

// An answer names the mistake that it depends on. Code has no red frame, so its sentence must
// explain two crowns beside it.
std::string flaws_of_mistake(const Press& press, const picture::Content& content,
                             const sim::ClusterView& view) {
  const auto leads = [&view](const sim::NodeView& node) {
    return node.role == sim::RoleName::kLeader && node.term == view.term;
  };
  if (picture::exhibit_in<picture::Listing>(content) != nullptr &&
      std::count_if(view.nodes.begin(), view.nodes.end(), leads) > 1 &&
      !has_word(sentence_of(press.words, false), "two nodes lead"))
    return "the words do not explain two leaders\n";
  const bool is_on = !view.nodes.front().mistakes.list().empty();
  return press.is_answer && is_on && !has_word(press.shown, "Mistake on") &&
                 !has_word(press.shown, "Rule off")
             ? "the answer does not say that a mistake is on\n"
             : "";
}

// The window leaves room for its bar. Free play must then begin with the slide's nodes and logs in
// their places.
std::string flaws_of_free_play(const Deck& deck, std::size_t number, session::Session& session) {
  picture::Words words = deck.words(number);
  words.above_bar = true;
  const picture::Frame frame = flaws::slide_frames().at(number % 3);
  const flaws::Drawn slide = flaws::drawn(frame, [&](const auto& pen, const auto& in) {
    return deck.draw(pen, in, number, {.words = &words});
  });
  std::string found = flaws::of_layout(slide) + flaws::of_sizes(slide);
  const picture::Content& content = deck.scene().content(number);
  if (content.exhibit) return found;
  Stage stage;
  stage.show(session);
  Sight sight = LiveSight().show(stage, {.names = deck.outline().names});
  sight.words.above_bar = true;
  const flaws::Drawn play = flaws::drawn(frame, [&](const auto& pen, const auto& in) {
    return deck.draw_free_play(pen, in, number, sight.content, sight.words, nullptr);
  });
  found += flaws::of_layout(play) + flaws::of_lines(play) + flaws::of_terms(play) +
           flaws::of_state(play, session.view());
  // `show terms` hides a partition.
  if (sight.content.islands.size() != content.islands.size()) return found;
  for (const picture::Node& node : content.nodes) {
    const auto place = [&node](const flaws::Drawn& picture) {
      return picture::centre_of(picture::mark_of_node(picture.marks, node.id)->box);
    };
    // A hidden role may show now.
    if (node.role == sight.content.node(node.id)->role &&
        picture::distance(place(slide), place(play)) > 1)
      found += "free play moves " + node.name + "\n";
  }
  return found;
}

std::string text_of_stage(const Deck& deck, std::size_t number) {
  const picture::Words none;
  const auto draw = [&](const auto& pen, const auto& frame) {
    return deck.draw(pen, frame, number, {.words = &none});
  };
  return flaws::drawn(flaws::slide_frames().front(), draw).text();
}

void add_presses(const std::string& path, const lesson::Scene& scene, std::vector<Press>& all) {
  story::Played played = *story::play(lesson::load_lesson(path).parsed.lesson.value());
  const auto outline = std::make_shared<story::Outline>(story::outline_for_class(
      played, std::max<std::size_t>(scene.step, 1) - 1, scene.omitted, scene.unasked));
  const Deck deck = *Deck::of(outline, played.session);
  std::size_t earlier_commands = 0;
  for (std::size_t number = 0; number < deck.size(); ++number) {
    // The bar of progress alone is no change.
    picture::Words words = deck.words(number);
    words.progress.reset();
    const auto draw = [&](const picture::Frame& frame) {
      return flaws::drawn(frame, [&](const auto& pen, const auto& in) {
        return deck.draw(pen, in, number, {.words = &words});
      });
    };
    const flaws::Drawn slide = draw(flaws::slide_frames().front());
    // A question that is not asked has its right option on a line above the sentence.
    picture::Words sentence = words;
    if (std::ranges::contains(scene.unasked, outline->scenes[number].step + 1) &&
        words.text.size() == 2) {
      sentence.text.erase(sentence.text.begin());
      sentence.options.emplace_back();
    }
    Press press{words, slide.text(), outline->scenes[number].kind == story::SceneKind::kAnswer,
                flaws_of_sentence(sentence) + flaws_of_options(slide, words)};
    ASSERT_TRUE(played.session.seek(session::AtPosition{deck.scene().cue(number).at}));
    for (const picture::Frame& frame : flaws::slide_frames()) {
      const flaws::Drawn picture = draw(frame);
      press.flaws +=
          flaws::of_layout(picture) + flaws::of_sizes(picture) + flaws::of_words(picture, words);
      // tests/claims/close_ups compares close-ups with the run.
      if (!deck.scene().content(number).exhibit)
        press.flaws += flaws::of_terms(picture) + flaws::of_state(picture, played.session.view());
    }
    press.flaws += flaws_of_free_play(deck, number, played.session);
    // A translation has the same commands and the same focus as its original.
    if (!lesson::is_translation(path)) {
      const std::vector<session::RecordedCommand> commands = played.session.commands();
      if (press.is_answer)
        press.flaws += flaws_of_premise(all.back().words, commands, earlier_commands);
      earlier_commands = commands.size();
      press.flaws += flaws_of_mistake(press, deck.scene().content(number), played.session.view());
      press.flaws += flaws_of_commit(words, deck.scene().content(number));
      const std::optional<lesson::Block>& figure = deck.outline().scenes[number].figure;
      if (!figure || figure->kind != lesson::BlockKind::kPicture)
        press.flaws += flaws_of_subject(words, text_of_stage(deck, number));
    }
    all.push_back(std::move(press));
  }
}

Press press_of_slide(const lesson::Playlist& playlist, std::size_t number) {
  const Sight sight = open_scene(playlist, number)->script.presses.front().sight;
  Press press{sight.words, sight.words.headline};
  const auto* slide = picture::exhibit_in<picture::OwnSlide>(sight.content);
  if (slide == nullptr) return press;
  for (const picture::OwnSlide::Passage& passage : slide->passages)
    press.words.text.insert(press.words.text.end(), passage.paragraphs.begin(),
                            passage.paragraphs.end());
  if (has_too_much_text(sight, flaws::real_fonts())) press.flaws += "it has too much text\n";
  EXPECT_EQ(slide->picture.has_value(), playlist.scenes[number].is_picture());
  for (const picture::Frame& frame : flaws::slide_frames()) {
    const flaws::Drawn picture =
        flaws::drawn(frame, [&](const auto& pen, const auto& in) { return sight.draw(pen, in); });
    press.flaws += flaws::of_layout(picture);
    press.shown = picture.text();
  }
  return press;
}

std::vector<Press> presses_of(const std::string& name, bool chinese) {
  const words::LanguageScope language(chinese ? words::Language::kChinese
                                              : words::Language::kEnglish);
  const lesson::Playlist playlist = *lesson::load_playlist(
      in_source_tree((chinese ? "lessons/zh/" : "lessons/") + name + ".playlist"));
  std::vector<Press> all;
  for (std::size_t number = 0; number < playlist.scenes.size(); ++number) {
    const lesson::Scene& scene = playlist.scenes[number];
    const std::size_t first = all.size();
    if (scene.is_slide()) {
      all.push_back(press_of_slide(playlist, number));
    } else {
      add_presses(lesson::path_of(playlist, scene), scene, all);
    }
    for (std::size_t i = first; i < all.size(); ++i) all[i].is_optional = scene.optional;
  }
  return all;
}

struct Course {
  std::string playlist;
  bool chinese = false;
  // The beginnings of its new words, in the order in which it teaches them. All but the first
  // lecture may use that lecture's words.
  std::vector<std::string> taught;
};

std::string name_of_course(const Course& course) {
  return std::regex_replace(course.playlist, std::regex("-"), "_") + (course.chinese ? "_zh" : "");
}
void PrintTo(const Course& course, std::ostream* out) { *out << name_of_course(course); }

// A press teaches a word by printing it in bold. The reason of an answer has no bold words.
void expect_taught_in_order(const std::vector<Press>& presses, const Course& course) {
  auto before = presses.begin();
  for (const std::string& word : course.taught) {
    const auto first = std::find_if(presses.begin(), presses.end(), [&](const Press& press) {
      return has_word(press.shown + sentence_of(press.words, false), word);
    });
    ASSERT_TRUE(first != presses.end()) << word;
    EXPECT_TRUE(has_word(sentence_of(first->words, !first->is_answer), word))
        << word << " is not taught yet at: " << first->words.headline;
    EXPECT_TRUE(before <= first) << word << " comes too early, at: " << first->words.headline;
    before = first;
  }
}

// English prints these in bold. Chinese adds them to its own words.
std::vector<const char*> papers_names_in(const std::string& playlist) {
  if (playlist == "lecture")
    return {"RequestVote", "Election Safety", "AppendEntries",      "state machine",
            "consensus",   "Log Matching",    "Leader Completeness"};
  if (playlist == "running")
    return {"InstallSnapshot", "Leader Completeness", "non-voting member", "configuration",
            "joint consensus"};
  if (playlist == "lab")
    return {"nextIndex",    "matchIndex",  "AppendEntries",
            "Log Matching", "RequestVote", "persistent state"};
  return {"RequestVote", "Leader Completeness", "persistent state"};
}

class PlaylistPresses : public testing::TestWithParam<Course> {};

TEST_P(PlaylistPresses, AreShortAndFlawlessAndTeachEachWordFirst) {
  const Course& course = GetParam();
  const std::vector<Press> presses = presses_of(course.playlist, course.chinese);
  ASSERT_GT(presses.size(), 40U);
  std::string before;
  for (const Press& press : presses) {
    SCOPED_TRACE(press.words.headline + " " + sentence_of(press.words, false));
    EXPECT_EQ(press.flaws, "");
    EXPECT_EQ(lines_of(press.words.headline, kLineWidth, 44), 1U);
    EXPECT_NE(std::exchange(before, press.shown), press.shown);
  }
  expect_taught_in_order(presses, course);
  std::string bold;
  for (const Press& press : presses) bold += sentence_of(press.words, !course.chinese) + "\n";
  for (const char* name : papers_names_in(course.playlist))
    EXPECT_NE(bold.find(name), std::string::npos) << name;
  if (course.playlist != "lecture") return;
  EXPECT_LE(std::count_if(presses.begin(), presses.end(),
                          [](const Press& press) { return !press.is_optional; }),
            60);
  EXPECT_EQ(std::count_if(presses.begin(), presses.end(),
                          [](const Press& press) {
                            return !press.is_answer && !press.words.options.empty();
                          }),
            8);
  // The paper's Raft needs no disclaimer. Only the slide on real systems speaks of another.
  for (const Press& press : presses) {
    EXPECT_FALSE(has_word(press.shown, "quorum|implementation|本实现")) << press.shown;
    EXPECT_EQ(has_word(press.shown, "etcd|no-op|空条目"), &press == &presses[presses.size() - 2])
        << press.shown;
  }
}

INSTANTIATE_TEST_SUITE_P(
    BuiltIn, PlaylistPresses,
    testing::Values(
        Course{"lecture", false, {"node",     "log",       "majorit",   "leader",    "term",
                                  "follower", "timer",     "candidate", "heartbeat", "split",
                                  "entr",     "index",     "append",    "commit",    "appl",
                                  "store\\b", "partition", "nextIndex", "previous",  "snapshot",
                                  "no-op"}},
        Course{"lecture", true, {"节点",   "日志",   "多数派", "领导者", "任期", "跟随者",
                                 "定时器", "候选者", "心跳",   "瓜分",   "条目", "索引",
                                 "append", "提交",   "应用",   "存储",   "分区", "nextIndex",
                                 "前一条", "快照",   "空条目"}},
        Course{"fault-tolerance",
               false,
               {"sync", "stale", "linearizab", "ReadIndex", "session", "pre-vote"}},
        Course{
            "fault-tolerance", true, {"落盘", "过期", "线性一致", "ReadIndex", "会话", "预投票"}},
        Course{"running",
               false,
               {"split", "linearizab", "compact", "snapshot", "voter", "learner", "joint"}},
        Course{"running", true, {"瓜分", "线性一致", "压缩", "快照", "投票成员", "学习者", "联合"}},
        Course{"lab", false, {"trace", "match", "hint", "sync"}},
        Course{"lab", true, {"轨迹", "match", "提示", "落盘"}}),
    [](const auto& each) { return name_of_course(each.param); });

TEST(BuiltInLectures, GiveThePapersRuleBeforeOursWhereTheyDiffer) {
  for (const auto& [name, subjects] :
       {std::pair<std::string, std::vector<std::string>>{
            "running", {"newest list in its log", "n3 loses", "changes lists", "from entry 7"}},
        {"fault-tolerance", {"older term"}}}) {
    std::string compared;
    for (const Press& press : presses_of(name, false)) {
      const std::string said = sentence_of(press.words, false);
      if (has_word(said, "(paper|thesis).*(this implementation|ours|here)")) compared += said;
      EXPECT_FALSE(has_word(said, "(implementation|\\bours|\\bhere).*(paper|thesis)")) << said;
    }
    for (const std::string& subject : subjects) EXPECT_THAT(compared, testing::HasSubstr(subject));
  }
}

}  // namespace
}  // namespace presenting

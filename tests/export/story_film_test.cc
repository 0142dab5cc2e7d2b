// The frames and slides of a lesson: what moves when, and what the words give away.
#include "app/export/story_film.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/export/film.h"
#include "app/export/picture.h"
#include "app/export/slide_source.h"
#include "app/export/walk.h"
#include "app/teaching/lesson/outline/played.h"
#include "tests/class_picture/flaws.h"
#include "tests/story/runs.h"

namespace exporter {
namespace {

constexpr std::string_view kFilmed = R"(---
title: The film of n1
goal: A goal.
minutes: 1
names: Ada Bob Cy
---
## An election
```raft
nodes 3
campaign n1
until converged within 20
```
n1 asks the others for their votes, and wins.
## A write
```raft
# trim
tick 300
# end of trim
put x 1
tick 4
```
All of them store it.
```raft
crash n3
tick 1
```
```predict
Q: Does n1 commit?
- [x] Yes | Two are enough. | holds: commit n1 = 3
- [ ] No | It does. | holds: commit n1 = 2
```
```raft
put x 2 via n1
tick 4
```
)";
constexpr std::size_t kQuestionPage = 3, kAnswerPage = 4;

std::string text_in(const scene::DisplayList& list) {
  std::string text;
  for (const scene::Shape& shape : list.shapes()) {
    if (shape.kind == scene::ShapeKind::kText) text += std::string(list.text_of(shape)) + " ";
  }
  return text;
}

class LessonFilm : public ::testing::Test {
 protected:
  struct Seen {
    Shot shot;
    sim::Position at;
    scene::DisplayList list;
    bool rested = false;  // StoryFilm::rests() before it was drawn
    bool says(const std::string& words) const {
      return text_in(list).find(words) != std::string::npos;
    }
  };

  void open(std::string_view text) {
    lesson::Parsed parsed = lesson::parse_lesson(text, "film.md");
    ASSERT_EQ(parsed.errors, std::vector<std::string>{});
    played.emplace(*story::play(*std::move(parsed.lesson)));
    ASSERT_EQ(played->checked.errors, std::vector<std::string>{});
    options.format = Format::kMp4;
    options.view = View::kClass;
    options.fps = 10;
    options.story = std::make_shared<story::Outline>(story::outline_of(*played));
  }
  void SetUp() override { open(kFilmed); }

  std::vector<Seen> frames() {
    StoryFilm film = *StoryFilm::of(played->session, options);
    std::vector<Seen> all;
    for (const Shot& shot : film.shots()) {
      for (std::uint64_t frame = shot.first; frame < shot.end(); ++frame) {
        EXPECT_TRUE(film.go_to(played->session, frame));
        all.push_back({shot, played->session.position(), empty, film.rests()});
        film.draw(all.back().list, played->session);
      }
    }
    return all;
  }
  scene::DisplayList slide(std::size_t page, Slides slides) {
    scene::DisplayList list = empty;
    EXPECT_TRUE(slides.show(list, played->session, page));
    return list;
  }

  std::optional<story::Played> played;
  Options options;
  const scene::DisplayList empty{flaws::real_fonts()};
};

TEST_F(LessonFilm, AStepMovesWhileItsSentenceIsShown) {
  for (const View view : {View::kClass, View::kRingAndLogs}) {
    options.view = view;
    std::set<std::uint64_t> instants;
    for (const Seen& frame : frames()) {
      if (frame.shot.page != 1) continue;
      EXPECT_TRUE(frame.says("An election") && frame.says("asks the others"));
      if (story::is_before(frame.at, options.story->scenes[0].at))
        instants.insert(frame.at.at.millis);
    }
    EXPECT_GT(instants.size(), 10U) << view_name(view);
  }
}

TEST(RunFilm, SlowsDownUntilARefusalIsRead) {
  session::Session run = story::run_of(
      "network perfect\ncampaign n1\nuntil converged\ncrash n5\nput x 1\ntick 5\ncut n1 n5\n"
      "restart n5\ncampaign n5\nmend n1 n5\ntick 3\n");
  Options options;
  options.format = Format::kMp4;
  options.view = View::kClass;
  options.fps = 10;
  const Range range = *find_range(run, options, {});
  const std::vector<PacedFrame> frames = *paced_frames(run, options, range, {});
  Picture picture(flaws::real_fonts(), options, range, run.recording());
  ASSERT_TRUE(approach(run, range.from));
  std::size_t read = 0;
  for (const PacedFrame& frame : frames) {
    ASSERT_TRUE(run_on(run, frame.at, range.to, false));
    picture.set_speed(frame.ticks_per_second);
    read += text_in(picture.build(run)).contains("refuse n5 their votes") ? 1U : 0U;
  }
  EXPECT_GE(read, 28U);
}

TEST(HiddenMistake, IsInNoPictureAndNoCloseUp) {
  for (const bool hides : {false, true}) {
    session::Session run = story::run_of("mistake vote-not-stored on\ntick 1\ndisk n2 lie\n");
    for (const View view : {View::kRing, View::kClass}) {
      Options options;
      options.format = Format::kPng;
      options.view = view;
      options.hides_mistakes = hides;
      Picture picture(flaws::real_fonts(), options, {}, run.recording());
      const std::string text = text_in(picture.build(run));
      EXPECT_EQ(text.contains("Rule off"), !hides) << text;
      EXPECT_EQ(text.contains("lies"), !hides) << text;
      if (view != View::kClass) continue;
      ASSERT_TRUE(picture.open_close_up(run, "n1"));
      EXPECT_EQ(text_in(picture.build(run)).contains("Rule off"), !hides);
      EXPECT_EQ(picture.class_description().contains("Rule off"), !hides);
    }
  }
}

TEST_F(LessonFilm, AHiddenMistakeIsNotInASlidesDescription) {
  for (const bool hides : {false, true}) {
    open(std::string("---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n```raft") +
         (hides ? " hidden" : "") +
         "\nmistake vote-not-stored on\ntick 1\n```\nOne.\n## Two\n```raft\ntick 1\n```\nTwo.\n");
    for (const View view : {View::kClass, View::kRing}) {
      options.view = view;
      SlideSource source(options);
      ASSERT_TRUE(source.add_story(played->session));
      scene::DisplayList list = empty;
      const std::string described = testing::PrintToString(source.draw(1, list)->description);
      EXPECT_EQ(described.contains("Rule off"), !hides) << view_name(view) << described;
    }
  }
}

TEST_F(LessonFilm, AQuestionStandsStillAndItsAnswerWaitsForTheRun) {
  const std::vector<story::Scene>& scenes = options.story->scenes;
  std::size_t asked = 0, waited = 0, answered = 0;
  for (const Seen& frame : frames()) {
    const bool asks = frame.says("Does Ada commit?"), answers = frame.says("Two are enough.");
    if (frame.shot.page == kQuestionPage && asks) {
      ++asked;
      EXPECT_EQ(frame.at, scenes[kQuestionPage - 1].at);
    }
    if (frame.shot.page == kAnswerPage && asks && !answers) ++waited;
    if (!answers) continue;
    ++answered;
    EXPECT_EQ(frame.at, scenes[kAnswerPage - 1].at);
  }
  EXPECT_GE(std::min({asked, waited, answered}), 20U);
}

TEST_F(LessonFilm, APageThatStandsIsItsSlideAndIsNotDrawnAgain) {
  const std::vector<Seen> all = frames();
  std::size_t rested = 0;
  for (std::size_t i = 1; i < all.size(); ++i) {
    EXPECT_FALSE(story::is_before(all[i].at, all[i - 1].at)) << i;
    EXPECT_FALSE(played->trimmed.at(0).surrounds(all[i].at)) << i;
    if (all[i].rested) ++rested;
    EXPECT_TRUE(!all[i].rested || all[i].list.looks_as(all[i - 1].list)) << i;
    const Shot& shot = all[i].shot;
    if (shot.leads_in || !shot.onward.empty() || i + 1 != shot.end()) continue;
    EXPECT_TRUE(all[i].rested) << i;
    EXPECT_TRUE(all[i].list.looks_as(slide(shot.page, Slides(options)))) << shot.page;
  }
  EXPECT_GT(rested, all.size() / 4);
}

TEST_F(LessonFilm, SpeedChangesTheMotionAndNotTheReading) {
  const std::vector<Shot> usual = *shots_of(played->session, options);
  options.millis_per_second = 250;
  const std::vector<Shot> slow = *shots_of(played->session, options);
  ASSERT_EQ(slow.size(), usual.size());
  for (std::size_t i = 0; i < slow.size(); ++i) {
    EXPECT_NEAR(static_cast<double>(slow[i].way.size()),
                4 * static_cast<double>(usual[i].way.size()), 4);
    EXPECT_TRUE(!slow[i].way.empty() || slow[i].frames == usual[i].frames) << i;
  }
  EXPECT_GT(usual[1].way.size(), 0U);
}

TEST_F(LessonFilm, AnEvenSpeedIsInTicksASecond) {
  options.even_speed = true;
  options.millis_per_second = 2000;
  const std::vector<Seen> all = frames();
  std::size_t steps = 0;
  for (std::size_t i = 1; i < all.size(); ++i) {
    const Shot& shot = all[i].shot;
    const story::Span& trim = played->trimmed.at(0);
    EXPECT_FALSE(trim.surrounds(all[i].at)) << i;
    const bool jumps = all[i - 1].at.at <= trim.from.at && all[i].at.at >= trim.to.at;
    if (i == shot.first || shot.has_arrived(i) || jumps) continue;
    ++steps;
    EXPECT_EQ((all[i].at.at - all[i - 1].at.at).millis, 200U) << i;
  }
  EXPECT_GT(steps, 10U);
}

// The steps of a run with idle time, each with a text of two lines.
std::string lesson_of_steps(const std::vector<std::string>& steps,
                            const std::string& focus = "panel logs") {
  std::string text = "---\ntitle: T\ngoal: " + std::string(150, 'g') + "\nminutes: 1\n---\n",
              sentence;
  for (int word = 0; word < 22; ++word) sentence += "qq" + std::to_string(word) + " ";
  for (const std::string& commands : steps)
    text +=
        "## Step\n```raft\n" + commands + "\n```\n```focus\n" + focus + "\n```\n" + sentence + "\n";
  return text;
}

std::vector<std::string> idle_steps() {
  return {"nodes 3\ntick 5\ncampaign n1\ntick 5", "tick 30\nput x 1\ntick 4",
          "tick 20\nput x 2\ntick 4\ncrash n1", "until leader any within 60\ntick 3"};
}

TEST_F(LessonFilm, TheTitleIsShortAndMostFramesMove) {
  open(lesson_of_steps(idle_steps()));
  const std::vector<Seen> all = frames();
  EXPECT_LE(all.front().shot.frames, 3 * options.fps);
  std::size_t still = 0;
  for (std::size_t i = 1; i < all.size(); ++i) {
    if (all[i].list.looks_as(all[i - 1].list)) ++still;
  }
  EXPECT_LT(still, all.size() / 3);
}

TEST_F(LessonFilm, ACloseUpStaysUntilItsChecksAreRead) {
  const auto seconds_with = [&](const std::string& focus) {
    open(
        "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## A vote\n"
        "```raft\nhold n1->n2\ncampaign n1\ntick 1\n```\nn1 asks n2.\n" +
        focus);
    return StoryFilm::of(played->session, options)->shots().back().frames / options.fps;
  };
  const std::uint64_t plain = seconds_with("");
  EXPECT_GE(seconds_with("```focus\nlink n1->n2, show message\n```\n"), plain + 8);
}

TEST_F(LessonFilm, AStepsResultStaysUnderItsSentence) {
  open(lesson_of_steps(idle_steps()));
  for (const View view : {View::kClass, View::kRingAndLogs}) {
    options.view = view;
    const std::vector<Shot> shots = *shots_of(played->session, options);
    const auto with_words = [&](std::size_t page) {
      EXPECT_TRUE(go_to_frame(played->session, shots[page], shots[page].end() - options.fps));
      return played->session.view();
    };
    EXPECT_EQ(with_words(1).nodes[0].role, sim::RoleName::kLeader);
    EXPECT_EQ(with_words(2).nodes[0].commit.value, 2U);
    EXPECT_EQ(with_words(3).nodes[0].state, sim::NodeState::kDown);
    EXPECT_NE(with_words(4).leader, raft::kNoNode);
  }
}

TEST_F(LessonFilm, NoNodeChangesWhileTimeGoesOnUnderASentence) {
  open(lesson_of_steps(idle_steps(), "panel ring"));
  const std::vector<Shot> shots = *shots_of(played->session, options);
  const auto state_in = [this](const Shot& shot, std::uint64_t frame) {
    EXPECT_TRUE(go_to_frame(played->session, shot, frame));
    std::vector<std::uint64_t> state;
    for (const sim::NodeView& node : played->session.view().nodes)
      state.insert(state.end(),
                   {node.term.value, node.last.value, node.commit.value,
                    static_cast<std::uint64_t>(node.role), static_cast<std::uint64_t>(node.state)});
    return state;
  };
  for (const Shot& shot : shots) {
    const std::vector<std::uint64_t> told = state_in(shot, shot.first + shot.way.size());
    EXPECT_EQ(played->session.position(), shot.span.to);
    EXPECT_EQ(state_in(shot, shot.end() - 1), told) << shot.page;
  }
  EXPECT_GT(shots[3].onward.size(), options.fps);
}

TEST_F(LessonFilm, ACaptionKeepsItsLinesWhileACountComes) {
  open(lesson_of_steps({"campaign n1\ntick 5\npartition {n1 n2} {n3 n4 n5}\ncampaign n3\ntick 5",
                        "put x 1 via n3\ntick 4"},
                       "log 3, show count"));
  std::map<std::size_t, std::vector<scene::Box>> lines_of_page;
  for (const Seen& frame : frames()) {
    if (frame.shot.leads_in) continue;
    std::vector<scene::Box> lines;
    for (const scene::Shape& shape : frame.list.shapes()) {
      if (shape.kind == scene::ShapeKind::kText && frame.list.text_of(shape).starts_with("qq"))
        lines.push_back(shape.box);
    }
    ASSERT_TRUE(lines_of_page.try_emplace(frame.shot.page, lines).first->second == lines)
        << frame.shot.page;
  }
  EXPECT_FALSE(lines_of_page[1] == lines_of_page[2]) << "the count should take room from the text";
}

TEST_F(LessonFilm, ASlideHasTheLecturersNotesAndADescription) {
  open(std::string(kFilmed) + "```raft notes\nAsk about n2, then type `crash n2`.\n```\n");
  SlideSource source(options);
  ASSERT_TRUE(source.add_story(played->session));
  scene::DisplayList list = empty;
  using Lines = std::vector<std::string>;
  EXPECT_EQ(source.draw(1, list)->notes, Lines{"Ada asks the others for their votes, and wins."});
  const SlideWords question = *source.draw(kQuestionPage, list);
  EXPECT_EQ(question.title, "Does Ada commit?");
  EXPECT_EQ(question.notes, (Lines{"Right: Yes — Two are enough.", "Wrong: No — It does.",
                                   "Ask about Bob, then type crash n2."}));
  EXPECT_GE(question.description.size(), 3U);
}

TEST_F(LessonFilm, CaptionsHaveTheNamesThatThePictureHas) {
  const std::vector<Shot> shots = *shots_of(played->session, options);
  const std::string captions = captions_text(options, shots);
  EXPECT_NE(captions.find("An election\nAda asks the others"), std::string::npos) << captions;
  EXPECT_EQ((captions + chapters_text(options, shots)).find("n1"), std::string::npos);
  options.view = View::kRing;
  EXPECT_NE(captions_text(options, shots).find("n1 asks the others"), std::string::npos);
}

TEST_F(LessonFilm, TheBarOfAPlaylistShowsTheWholeLecture) {
  const auto bar = [this](std::size_t page) {
    Slides slides(options);
    slides.set_place(10 + page, 21);
    float shortest = kSlide.x;
    const scene::DisplayList list = slide(page, std::move(slides));
    for (const scene::Shape& shape : list.shapes()) {
      if (shape.box.x == 0 && shape.box.y > kSlide.y - 5)
        shortest = std::min(shortest, shape.box.w);
    }
    return shortest / kSlide.x;
  };
  EXPECT_NEAR(bar(0), 0.5, 0.001);
  EXPECT_NEAR(bar(4), 0.7, 0.001);
}

TEST_F(LessonFilm, NoViewCutsALongText) {
  std::string words;
  for (int i = 0; i < 700; ++i) words += "word ";
  open("---\ntitle: T\ngoal: " + words + "Omega\nminutes: 1\n---\n## One\n```raft\nsay \"" +
       words.substr(0, 900) + "Omega\"\ntick 1\n```\n" + words + "Omega\n");
  const auto expect_whole = [](const scene::DisplayList& list) {
    EXPECT_NE(text_in(list).find("Omega"), std::string::npos);
    for (const scene::Shape& shape : list.shapes()) {
      if (shape.kind != scene::ShapeKind::kText) continue;
      EXPECT_LE(shape.box.y, list.shapes().front().box.h) << list.text_of(shape);
    }
  };
  for (const View view : {View::kClass, View::kRingAndLogs, View::kSequence}) {
    SCOPED_TRACE(view_name(view));
    options.view = view;
    options.format = Format::kSlides;
    for (const std::size_t page : {0U, 1U}) expect_whole(slide(page, Slides(options)));
    for (const Format format : {Format::kPng, Format::kMp4}) {
      options.format = format;
      Picture picture(flaws::real_fonts(), options, {}, played->session.recording());
      expect_whole(picture.build(played->session));
    }
  }
}

TEST_F(LessonFilm, ALostWriteIsShownInRows) {
  open(R"(---
title: T
goal: G
minutes: 1
---
## Cut off
```raft
campaign n1
tick 8
partition {n1 n2} {n3 n4 n5}
put x 2 via n1
tick 4
```
## Lost
```raft
campaign n3
tick 9
heal
tick 6
```
)");
  const presenting::Deck deck = *presenting::Deck::of(options.story, played->session);
  EXPECT_EQ(deck.scene().needs(0).form, picture::Form::kRows);
}

TEST_F(LessonFilm, ATaskIsAStepWithoutWhatItSaysToAMouse) {
  open(R"(---
title: T
goal: G
minutes: 1
---
## A crash
Now n2 fails.
```raft window
Click n2, and type its command.
```
```raft do
crash n2
```
```goal
not up n2
```
)");
  Slides slides(options);
  ASSERT_EQ(slides.pages(), 2U);
  const std::string text = text_in(slide(1, std::move(slides)));
  EXPECT_NE(text.find("Now n2 fails."), std::string::npos);
  EXPECT_EQ(text.find("Click"), std::string::npos) << text;
  EXPECT_EQ(options.story->scenes[0].at, played->span_of(0).to);
}

}  // namespace
}  // namespace exporter

#include "app/teaching/lesson/playlist.h"

#include <gtest/gtest.h>

#include "app/support/files/scratch_folder.h"
#include "app/support/files/whole_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/contents.h"
#include "app/teaching/lesson/lesson.h"
#include "app/teaching/lesson/library.h"
#include "tests/source_tree.h"

namespace lesson {
namespace {

TEST(Playlist, HasALineASceneWithItsMinutes) {
  const auto read = parse_playlist(
      "\xEF\xBB\xBF# for Monday\r\ntitle: A lecture\r\n\r\n3  What may be lost?\r\n"
      "8? 01-first-election.md step 2  The election\r\n5 run.raftrec at bookmark:the question\r\n",
      "a.playlist");
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(read->title, "A lecture");
  EXPECT_EQ(read->minutes(), 16u);
  ASSERT_EQ(read->scenes.size(), 3u);
  EXPECT_EQ(read->scenes[0].title, "What may be lost?");
  EXPECT_TRUE(read->scenes[0].file.empty());
  EXPECT_TRUE(read->scenes[1].optional);
  EXPECT_EQ(read->scenes[1].step, 2u);
  EXPECT_EQ(read->scenes[1].title, "The election");
  EXPECT_EQ(read->scenes[2].at, "bookmark:the question");
}

TEST(Playlist, IsTheSameAsPeopleTypeIt) {
  const auto read = parse_playlist(
      "8\u00A001-FIRST.MD\u00A0step 2  One\n5 “a run.raftrec” at event:7\n3 “No” means no\n",
      "a.playlist");
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(read->scenes[0].file, "01-FIRST.MD");
  EXPECT_EQ(read->scenes[0].step, 2u);
  EXPECT_EQ(read->scenes[0].title, "One");
  EXPECT_EQ(read->scenes[1].file, "a run.raftrec");
  EXPECT_EQ(read->scenes[1].at, "event:7");
  EXPECT_EQ(read->scenes[2].title, "“No” means no");
}

TEST(Playlist, SaysWhatIsWrongAndWhere) {
  const auto message = [](std::string_view text) {
    const auto read = parse_playlist(text, "a.playlist");
    return read ? "" : read.error().message;
  };
  EXPECT_EQ(message("8 01.md\nten 02.md\n"),
            "a.playlist:2: a scene begins with its minutes, 1 to 600, found 'ten'");
  EXPECT_EQ(message("8\n"), "a.playlist:1: expected a lesson, a run or a title after the minutes");
  EXPECT_EQ(message("8 01.md step two\n"),
            "a.playlist:1: expected a number of 1 or more after step");
  EXPECT_EQ(message("title: nothing\n"),
            "a.playlist:1: the lecture has no scene: add a line such as 8 01-first-election.md");
  EXPECT_NE(message(std::string(kMaxPlaylistBytes + 1, '#')), "");
  std::string many;
  for (std::size_t i = 0; i <= kMostScenes; ++i) many += "1 x\n";
  EXPECT_NE(message(many), "");
  const auto gone = load_playlist("/nowhere/a.playlist");
  EXPECT_FALSE(gone);
}

TEST(Playlist, ASlideHasLinesOfTextAndOfNotes) {
  const auto read = parse_playlist(
      "2 Why\r\n  text: - a\r\n  notes: Ask.\r\n  Text:   - b\n  text:\n  text: # c\n1 "
      "a.png\ntext:d\n",
      "a.playlist");
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(read->scenes[0].text, "- a\n  - b\n\n# c");
  EXPECT_EQ(read->scenes[0].notes, "Ask.");
  EXPECT_EQ(read->scenes[1].text, "d");
  for (const char* text : {"1 a.md\n  text: x\n", "title: T\nnotes: x\n1 A\n"})
    EXPECT_EQ(
        parse_playlist(text, "a.playlist").error().message,
        "a.playlist:2: text: and notes: must stand right below the line of a title or a picture");
}

TEST(Playlist, LeavesOutStepsAndQuestions) {
  for (const std::string list : {"4,5?,6", "4, 5?, 6", "4，5？，6"}) {
    const Scene scene = parse_playlist("5 a.md omit " + list + " Cut", "a.playlist")->scenes[0];
    EXPECT_EQ(scene.omitted, (std::vector<std::size_t>{4, 6})) << list;
    EXPECT_EQ(scene.unasked, std::vector<std::size_t>{5});
    EXPECT_EQ(scene.title, "Cut");
  }
}

class PlaylistElsewhere : public testing::Test {
 protected:
  std::string write(const std::string& name, const std::string& text) const {
    const std::string path = folder_.path() + "/" + name;
    EXPECT_TRUE(files::write_file(path, text));
    return path;
  }
  Result<Playlist> load(const std::string& text) const {
    return load_playlist(write("a.playlist", text));
  }

  files::ScratchFolder folder_ = *files::ScratchFolder::make("playlist-");
};

TEST_F(PlaylistElsewhere, NamesShippedLessonsButAFileBesideItWins) {
  const auto expect_lesson = [&](const std::string& path) {
    const auto list = load("6 01-first-election.md\n6 01-first-election omit 2\n");
    ASSERT_TRUE(list) << list.error().message;
    for (const Scene& scene : list->scenes) EXPECT_EQ(path_of(*list, scene), path);
  };
  expect_lesson(lessons_folder() + "/01-first-election.md");
  const words::LanguageScope chinese(words::Language::kChinese);
  expect_lesson(lessons_folder() + "/zh/01-first-election.md");
  expect_lesson(write("01-first-election.md", ""));
}

TEST_F(PlaylistElsewhere, WarnsOfATitleThatLooksLikeAMissingFile) {
  const auto warnings = [&](const std::string& title) {
    const auto list = load("3 " + title);
    EXPECT_TRUE(list && list->scenes[0].file.empty() && list->scenes[0].title == title) << title;
    return list ? list->warnings.size() : 0;
  };
  for (const char* title : {"fig.png", "fig.JPG The sites", "fig.svg", "01-frist-election",
                            "my run.raftrec", "run.raftec Outage"})
    EXPECT_EQ(warnings(title), 1U) << title;
  for (const char* title : {"Questions?", "Node.js and Raft", "2-phase commit", "10-minute break",
                            "5.4.2", "e.g. this", "Wait..."})
    EXPECT_EQ(warnings(title), 0U) << title;
}

TEST_F(PlaylistElsewhere, NamesAFileThatCannotBeShown) {
  write("big.md", std::string(kMaxLessonBytes + 1, 'x'));
  write("big.png", std::string(9U << 20U, 'x'));
  for (const std::string name : {"big.md", "big.png", "gone.raftrec"}) {
    const auto list = load("1 Hello\n2 " + name);
    ASSERT_FALSE(list) << name;
    EXPECT_NE(list.error().message.find("a.playlist:2: "), std::string::npos);
    EXPECT_NE(list.error().message.find(name), std::string::npos);
  }
  write("cut.raftrec", "x");
  write("odd.scenario", "tock 3\n");
  EXPECT_EQ(load("1 cut.raftrec\n1 odd.scenario")->warnings.size(), 2U);
  write("r.scenario", "tick 3\nbookmark \"here\"\n");
  EXPECT_EQ(load("1 r.scenario at bookmark:here\n1 01-first-election step 2")->warnings.size(), 0U);
  EXPECT_EQ(load("1 r.scenario at bookmark:no\n1 r.scenario at last\n1 01-first-election step 40")
                ->warnings.size(),
            3U);
  write("s.md", "---\ntitle: T\ngoal: G\nminutes: 1\n---\n\n## One\n\n![x](gone.png)\n");
  EXPECT_NE(load("1 s.md")->warnings.at(0).find("gone.png"), std::string::npos);
}

// A teacher's copy of a shipped lecture names our lessons, their steps and our pictures.
TEST(Playlist, LecturesFromBeforeFigure2StillOpen) {
  for (const std::string name : kPlaylists) {
    const auto list =
        load_playlist(in_source_tree("tests/stored/before-figure-2/" + name + ".playlist"));
    ASSERT_TRUE(list) << list.error().message;
    EXPECT_EQ(list->warnings, std::vector<std::string>{}) << name;
    EXPECT_GE(list->scenes.size(), 7U) << name;
  }
}

TEST(Course, HasTheLessonOnEtcdAfterFigure8AndFigure2Before) {
  for (const bool chinese : {false, true}) {
    const std::vector<std::string> paths = *lessons_in(lessons_folder(), chinese);
    EXPECT_EQ(number_of(paths.at(11)), 48U);
    for (std::size_t i = 0; i < paths.size(); ++i) {
      EXPECT_EQ(next_beside(paths[i]), i + 1 < paths.size() ? paths[i + 1] : "");
      const std::uint64_t number = number_of(paths[i]).value();
      EXPECT_EQ(load_lesson(paths[i]).parsed.lesson->config.is_figure_2(),
                number <= 10 || number == 26 || number == 29)
          << paths[i];
    }
  }
}

TEST(Notes, AreTheLecturersAndNoPartOfTheLesson) {
  const std::string head = "---\ntitle: T\ngoal: G\nminutes: 1\n---\n\n## One\n\nText.\n";
  const Parsed with =
      parse_lesson(head + "\n```raft notes\n**Point at** n1.\n\n- *Why?* So.\n```\n", "f.md");
  ASSERT_TRUE(with.lesson) << with.errors.front();
  const Parsed without = parse_lesson(head, "f.md");
  ASSERT_TRUE(without.lesson);
  EXPECT_EQ(with.lesson->steps[0].notes.size(), 2u);
  EXPECT_EQ(with.lesson->steps[0].parts.size(), without.lesson->steps[0].parts.size());
  EXPECT_TRUE(differences(*with.lesson, *without.lesson).empty());
  EXPECT_FALSE(parse_lesson(head + "\n```raft notes\n```\n", "f.md").lesson);
}

}  // namespace
}  // namespace lesson

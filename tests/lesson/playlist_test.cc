#include "app/teaching/lesson/playlist.h"

#include <gtest/gtest.h>

#include "app/teaching/lesson/lesson.h"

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
            "a.playlist:1: the playlist has no scene: add a line such as 8 01-first-election.md");
  EXPECT_NE(message(std::string(kMaxPlaylistBytes + 1, '#')), "");
  std::string many;
  for (std::size_t i = 0; i <= kMostScenes; ++i) many += "1 x\n";
  EXPECT_NE(message(many), "");
  const auto gone = load_playlist("/nowhere/a.playlist");
  EXPECT_FALSE(gone);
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

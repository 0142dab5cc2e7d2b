// Close-ups, code, pictures and cards, from a lesson's text to slides, lectures, phones and Story.
#include <gmock/gmock.h>
#include <stb/stb_image_write.h>

#include <filesystem>
#include <random>
#include <set>

#include "app/addons/room/host/phone_picture.h"
#include "app/export/story_film.h"
#include "app/pictures/class_picture/exhibit.h"
#include "app/presenting/lecture.h"
#include "app/presenting/slide_check.h"
#include "app/support/files/image.h"
#include "app/support/files/scratch_folder.h"
#include "app/support/files/whole_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/outline/wall_check.h"
#include "app/teaching/lesson/playlist_lines.h"
#include "app/teaching/lesson/wall_figures.h"
#include "app/teaching/own_lecture/scene_files.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/document/step_form.h"
#include "tests/class_picture/flaws.h"
#include "tests/source_tree.h"

namespace presenting {
namespace {

using picture::exhibit_in;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class WallFigures : public testing::Test {
 protected:
  // The presses of figures.md.
  enum : std::uint8_t { kCode, kPicture, kDisk, kMessage, kDelivered, kBefore, kAsked, kAnswered };

  // The picture is red on the left, and clear on the right.
  WallFigures() {
    std::vector<std::uint8_t> rgba;
    for (int i = 0; i < 32 * 16; ++i) {
      const std::uint8_t part = i % 32 < 16 ? 255 : 0;
      rgba.insert(rgba.end(), {part, 0, 0, part});
    }
    stbi_write_png(path("sites.png").c_str(), 32, 16, 4, rgba.data(), 0);
    stbi_write_jpg(path("sites.jpg").c_str(), 32, 16, 4, rgba.data(), 95);
  }

  std::string path(const std::string& name) const { return folder.path() + "/" + name; }
  void replace(const std::string& old, const std::string& now) {
    text.replace(text.find(old), old.size(), now);
  }
  lesson::Lesson read() const { return lesson::parse_lesson(text, path("a.md")).lesson.value(); }
  std::vector<Press> presses() const { return open_lesson(read())->script.presses; }
  Lecture lecture_of(const std::string& lines) {
    EXPECT_TRUE(files::write_file(path("a.md"), text) &&
                files::write_file(path("a.playlist"), lines));
    return *Lecture::begin(*lesson::load_playlist(path("a.playlist")), venue);
  }
  static flaws::Drawn drawn(const Sight& sight,
                            const picture::Frame& frame = flaws::slide_frames().front()) {
    return flaws::drawn(frame,
                        [&](const auto& pen, const auto& in) { return sight.draw(pen, in); });
  }
  static void expect_no_flaw(const Sight& sight) {
    for (const picture::Frame& frame : flaws::slide_frames()) {
      const flaws::Drawn picture = drawn(sight, frame);
      EXPECT_EQ(flaws::of_layout(picture) + flaws::of_sizes(picture), "")
          << sight.words.headline << " at " << frame.box.w;
    }
  }

  files::ScratchFolder folder = *files::ScratchFolder::make("figures-");
  std::string text =
      *files::read_file(in_source_tree("tests/export/figures.md"), lesson::kMaxLessonBytes);
  OwnVenue venue;
};

TEST_F(WallFigures, TheLargestCodeFitsBesideNineNodes) {
  replace("nodes 3", "nodes 9");
  const Sight code = presses()[kCode].sight;
  expect_no_flaw(code);
  EXPECT_EQ(drawn(code).all(picture::MarkKind::kNode).size(), 9U);
  const auto& lines = exhibit_in<picture::Listing>(code.content)->lines;
  ASSERT_EQ(lines.size(), 12U);
  EXPECT_EQ(lines[0].text.size(), 60U);
  EXPECT_THAT(drawn(code).text(), HasSubstr(lines[0].text));
  EXPECT_EQ(lines[5].text, "        rf.votedFor = args.CandidateId");
  for (std::size_t i = 0; i < lines.size(); ++i) EXPECT_EQ(lines[i].marked, i == 5 || i == 6);
}

TEST_F(WallFigures, AFocusOpensACloseUpUnlessItNamesALogOrALink) {
  const std::vector<Press> all = presses();
  EXPECT_TRUE(exhibit_in<picture::NodeCloseUp>(all[kDisk].sight.content));
  EXPECT_THAT(all[kDisk].sight.words.text, Not(IsEmpty()));
  EXPECT_THAT(drawn(all[kDisk].sight).text(), HasSubstr("x=1"));
  // A second message waits on the link, but the answer shows the one that the question was about.
  const auto message = [&](std::size_t press) {
    return exhibit_in<picture::MessageCloseUp>(all[press].sight.content);
  };
  ASSERT_TRUE(message(kMessage) && message(kDelivered));
  EXPECT_EQ(message(kMessage)->id, message(kDelivered)->id);
  EXPECT_THAT(message(kMessage)->checks, IsEmpty());
  EXPECT_THAT(message(kDelivered)->checks, Not(IsEmpty()));
  replace("panel disk\n```", "panel disk\n```\n```cover\nlog n3, store n3\n```");
  EXPECT_THAT(drawn(presses()[kDisk].sight).text(), Not(HasSubstr("x=1")));
  replace("panel disk", "panel disk, log 2");
  EXPECT_FALSE(presses()[kDisk].sight.content.exhibit);
  replace("log 2", "link n1->n3");
  EXPECT_FALSE(presses()[kDisk].sight.content.exhibit);
}

TEST_F(WallFigures, APressShowsTheDiskJustBeforeAQuestionUnlessItIsCovered) {
  replace("show premise, show key x, show key y", "node n1, panel disk");
  EXPECT_THAT(drawn(presses()[kBefore].sight).text(), Not(HasSubstr("\n?\n")));
  EXPECT_THAT(drawn(presses()[kAsked].sight).text(), HasSubstr("\n?\n"));
  replace("store n3", "forecast");
  EXPECT_THAT(drawn(presses()[kBefore].sight).text(), HasSubstr("\n?\n"));
}

TEST_F(WallFigures, APremiseComesBeforeItsQuestionAndAnAnswersCodeAfterTheRun) {
  Lecture lecture = lecture_of("1 a.md");
  EXPECT_EQ(lecture.script().presses[kBefore].sight.content.nodes[1].health, picture::Health::kUp);
  ASSERT_TRUE(lecture.go_to({0, kAsked}));
  const picture::Content asked = lecture.show({}).content;
  EXPECT_EQ(asked.nodes[1].health, picture::Health::kDown);
  EXPECT_EQ(asked.nodes[0].note.text.text(), "store: x=1, y=2");
  EXPECT_EQ(asked.nodes[2].note.text.text(), "store: ?");
  ASSERT_TRUE(lecture.next(true) && lecture.moving());
  EXPECT_FALSE(lecture.show({}).content.exhibit);
  lecture.arrive();
  EXPECT_THAT(drawn(lecture.show({})).text(), HasSubstr("2 of 3"));
}

TEST_F(WallFigures, AnOmittedStepRunsUnseenAndAnOmittedQuestionShowsItsResult) {
  Lecture lecture = lecture_of("1 a.md omit 3,4?");
  ASSERT_TRUE(lecture.go_to({0, kDisk}) && lecture.next(true));
  EXPECT_FALSE(lecture.moving());
  EXPECT_EQ(lecture.show({}).content.nodes[1].log->last, 3U);
  EXPECT_THAT(lecture.show({}).content.nodes[2].note.text.text(), HasSubstr("x=1"));
  ASSERT_TRUE(lecture.next(false));
  EXPECT_EQ(lecture.upcoming().sight, nullptr);
  EXPECT_EQ(lecture.board().question.predict, nullptr);
  const std::string shown = drawn(lecture.show({})).text();
  EXPECT_THAT(shown, testing::AllOf(HasSubstr("Still n1"), HasSubstr("Two are a majority."),
                                    Not(HasSubstr("Nobody"))));
}

TEST_F(WallFigures, BeatsGiveWayWhereTheyNeedAMouseOrWhatWasOmitted) {
  const auto said_in = [this](const std::string& line) {
    Lecture lecture = lecture_of(line);
    std::string all;
    for (const Press& press : lecture.script().presses) all += drawn(press.sight).text() + "\n";
    return all;
  };
  EXPECT_THAT(said_in("1 06-leader-in-the-minority.md"),
              testing::AllOf(HasSubstr("Two crowns!"), Not(HasSubstr("Get y=5"))));
  EXPECT_THAT(said_in("1 06-leader-in-the-minority.md omit 1"),
              testing::AllOf(Not(HasSubstr("Two crowns!")), HasSubstr("Index 2 holds")));
  EXPECT_THAT(said_in("1 10-figure-8.md"), Not(HasSubstr("slider")));
}

TEST_F(WallFigures, AFirstPressKeepsTheClientThatHasJustHeardItsAnswer) {
  Lecture lecture = lecture_of("1 05-how-many-can-fail.md omit 1,2?");
  const std::vector<picture::Client> clients = lecture.show({}).content.clients;
  ASSERT_EQ(clients.size(), 1U);
  EXPECT_EQ(clients.front().hearing, picture::Hearing::kDone);
}

TEST_F(WallFigures, ACloseUpKeepsItsSubjectIfEarlierPressesAreOmitted) {
  replace("show premise, show key x, show key y", "panel disk");
  const std::vector<Press> all = presses();
  Lecture lecture = lecture_of("1 a.md omit 1,2,3?");
  EXPECT_TRUE(lecture.show({}).content.exhibit == all[kDelivered].sight.content.exhibit);
  ASSERT_TRUE(lecture.next(false));
  EXPECT_TRUE(lecture.show({}).content.exhibit == all[kBefore].sight.content.exhibit);
}

TEST_F(WallFigures, OnlyASceneWithAnotherRunBeginsWithTheCard) {
  std::string lines =
      "1 Hello\n1 a.md omit 3,4\n1 sites.png Sites\n1 a.md step 3\n1 a.md step 3 Again\n";
  for (int i = 0; i < 30; ++i) lines += "1 a.md A scene with a title that takes several lines\n";
  Lecture lecture = lecture_of(lines);
  for (const std::size_t scene : {0U, 1U, 2U, 3U, 20U, 34U, 4U}) {
    ASSERT_TRUE(lecture.go_to({scene, 0}));
    const Sight sight = lecture.show({});
    EXPECT_EQ(drawn(sight).text().find("A new run") != std::string::npos, scene >= 4) << scene;
    EXPECT_EQ(drawn(sight).list.has_images(), scene == 2);
    if (scene != 3) expect_no_flaw(sight);
  }
  EXPECT_FALSE(lecture.board().question.open) << "the scene's first question waits for its press";
  ASSERT_TRUE(lecture.next(true));
  EXPECT_TRUE(lecture.board().question.open);
}

TEST_F(WallFigures, GoingBackToAnOmittedStepIsANewRun) {
  Lecture lecture = lecture_of("1 a.md omit 3\n1 a.md step 3\n");
  ASSERT_TRUE(lecture.go_to({1, 0}));
  EXPECT_THAT(drawn(lecture.show({})).text(), HasSubstr("A new run"));
}

TEST_F(WallFigures, ASlideSplitsUntilEachNamedEntryHasItsCommand) {
  std::string writes, focus;
  for (int i = 2; i <= 30; ++i) {
    writes += "put key" + std::to_string(i) + " 7\ntick 6\n";
    if (i % 2 == 0) focus += "log " + std::to_string(i) + "\n";
  }
  replace("put x 1\n", writes);
  replace("show premise, show key x, show key y\n", focus);
  Lecture lecture = lecture_of("1 a.md step 4");
  std::string before, asked;
  std::size_t questions = 0;
  for (const Press& press : lecture.script().presses) {
    (press.sight.words.headline == "Who leads?" ? asked : before) += drawn(press.sight).text();
    questions += press.kind() == story::SceneKind::kQuestion ? 1 : 0;
  }
  EXPECT_EQ(questions, 1U);
  for (int i = 2; i <= 30; i += 2) {
    for (const std::string& shown : {before, asked})
      EXPECT_THAT(shown, HasSubstr("key" + std::to_string(i) + "=7"));
  }
  story::Played played = *story::play(read());
  exporter::Options options;
  options.view = exporter::View::kClass;
  options.story = std::make_shared<story::Outline>(story::outline_for_class(played, 3));
  EXPECT_EQ(exporter::StoryFilm::of(played.session, options)->shots().back().page,
            lecture.script().presses.size());
}

TEST_F(WallFigures, TheFirstElectionComesAfterTheShortestTimeoutThatIsShown) {
  session::Session run = *session::Session::start({});
  const ClassScene scene = *ClassScene::of(
      run, {{.focus = {1, "", {{lesson::FocusKind::kShow, {}, {}, 0, "timeout"}}}}});
  std::set<std::uint64_t> timeouts;
  for (const picture::Node& node : scene.content(0).nodes)
    timeouts.insert(std::stoull(node.note.text.arguments().at(0).text()));
  while (run.view().term.value == 0) ASSERT_TRUE(run.step_event());
  EXPECT_EQ((run.position().at.millis + 999) / 1000, *timeouts.begin());
}

TEST_F(WallFigures, TheCheckNamesWhatAClassWouldMissAndTheLessonStillPlays) {
  EXPECT_THAT(slide_problems(read()), IsEmpty());
  EXPECT_THAT(story::figure_problems(read()), IsEmpty());
  EXPECT_THAT(story::picture_problems(read()), IsEmpty());
  replace("*Answer) {", "*Answers) {\n");
  replace("mark 6-7", "mark 6-70");
  replace("](sites.png)", "](gone.png)\n\n    more code");
  replace("link n1->n2", "link n3->n2");
  replace("show premise", "show premise 3");
  EXPECT_THAT(
      story::figure_problems(read()),
      ElementsAre(HasSubstr("a.md:22: this code has 13 lines"), HasSubstr("a.md:22: mark expects"),
                  HasSubstr("a.md:23: this line of code is 61"),
                  HasSubstr("a.md:40: a slide shows one")));
  EXPECT_THAT(slide_problems(read()), ElementsAre(HasSubstr("show premise 3 needs"),
                                                  HasSubstr("no message is on its way on n3->n2")));
  EXPECT_THAT(story::picture_problems(read()),
              ElementsAre(HasSubstr("a.md:38: there is no picture")));
  EXPECT_EQ(presses().size(), kAnswered + 1U);
  EXPECT_THAT(story::play(read())->checked.errors, IsEmpty());
}

TEST_F(WallFigures, APhotoIsTurnedUprightAndADamagedFileIsNamed) {
  using namespace std::string_literals;
  std::string photo = *files::read_file(path("sites.jpg"), files::kMostImageBytes);
  // Orientation 6: the left edge of the stored picture is its top.
  photo.insert(2,
               "\xFF\xE1\0\x1E"
               "Exif\0\0MM\0*\0\0\0\x08\0\1\x01\x12\0\3\0\0\0\1\0\6\0\0"s);
  ASSERT_TRUE(files::write_file(path("photo.jpg"), photo));
  const files::Pixels turned = *files::read_pixels(path("photo.jpg"));
  EXPECT_EQ(std::pair(turned.width, turned.height), std::pair(16, 32));
  EXPECT_GT(turned.rgba.front(), 200);
  std::filesystem::resize_file(path("sites.png"), 50);
  EXPECT_THAT(files::read_image(path("sites.png")).error().message, HasSubstr("sites.png: "));
}

TEST_F(WallFigures, OnlyFourFormatsAreDecodedWhateverTheFileIsCalled) {
  using namespace std::string_literals;
  const std::uint8_t red[] = {255, 0, 0};
  const float bright_red[] = {1, 0, 0};
  stbi_write_png(path("png.tga").c_str(), 1, 1, 3, red, 0);
  stbi_write_jpg(path("jpeg.tga").c_str(), 1, 1, 3, red, 95);
  stbi_write_bmp(path("bmp.tga").c_str(), 1, 1, 3, red);
  ASSERT_TRUE(files::write_file(
      path("gif.tga"), "GIF89a\1\0\1\0\x80\0\0\xFF\0\0\0\0\0,\0\0\0\0\1\0\1\0\0\2\2D\1\0;"s));
  for (const char* name : {"png.tga", "jpeg.tga", "bmp.tga", "gif.tga"}) {
    const auto pixels = files::read_pixels(path(name));
    ASSERT_TRUE(pixels) << name;
    EXPECT_THAT(pixels->rgba, ElementsAre(testing::Gt(250), 0, 0, 255)) << name;
  }
  stbi_write_tga(path("tga.png").c_str(), 1, 1, 3, red);
  stbi_write_hdr(path("hdr.png").c_str(), 1, 1, 3, bright_red);
  ASSERT_TRUE(files::write_file(path("ppm.png"), "P6 1 1 255 \xFF\0\0"s));
  for (const char* name : {"tga.png", "hdr.png", "ppm.png"}) {
    const auto pixels = files::read_pixels(path(name));
    ASSERT_FALSE(pixels || files::read_image(path(name))) << name;
    EXPECT_EQ(pixels.error().code, files::kOtherPictureFormat) << name;
  }
}

constexpr const char* kGreyDotAsPpm = "P6 1 1 255 xxx";

TEST_F(WallFigures, APictureInAnotherFormatShowsItsDescriptionAndHowToConvertIt) {
  ASSERT_TRUE(files::write_file(path("sites.png"), kGreyDotAsPpm));
  for (const auto& [language, advice] : {std::pair(words::Language::kEnglish, "export"),
                                         std::pair(words::Language::kChinese, "导出")}) {
    const words::LanguageScope scope(language);
    const auto both =
        testing::AllOf(HasSubstr("Three sites"), HasSubstr(advice), Not(HasSubstr("figures-")));
    const Sight sight = presses()[kPicture].sight;
    expect_no_flaw(sight);
    EXPECT_THAT(drawn(sight).text(), both);
    EXPECT_THAT(host::phone_picture(sight, {}).sentence, both);
    EXPECT_THAT(drawn(lecture_of("1 sites.png Three sites\n1 a.md\n").show({})).text(), both);
    EXPECT_THAT(lesson::load_playlist(path("a.playlist"))->warnings,
                ElementsAre(HasSubstr(advice), HasSubstr(advice)));
  }
  EXPECT_EQ(lesson::first_lesson_problem(path("a.md")), "");
}

TEST_F(WallFigures, APictureInAnotherFormatSurvivesAnEditAndACopy) {
  ASSERT_TRUE(files::write_file(path("sites.png"), kGreyDotAsPpm));
  story::Document document(text, path("a.md"));
  ASSERT_TRUE(document.join_with_next(0));
  EXPECT_THAT(document.text(), HasSubstr("![Three sites](sites.png)"));
  ASSERT_TRUE(own_lecture::copy_story_parts(path("copy"), document.text(), path("a.md")));
  EXPECT_EQ(*files::read_file(path("copy/sites.png"), files::kMostImageBytes), kGreyDotAsPpm);
}

TEST_F(WallFigures, APhoneGetsEvenALargePicture) {
  std::mt19937 random(1);
  std::vector<std::uint8_t> noise(std::size_t{3} * 400 * 400);
  for (std::uint8_t& part : noise) part = static_cast<std::uint8_t>(random());
  stbi_write_png(path("sites.png").c_str(), 400, 400, 3, noise.data(), 0);
  const std::vector<Press> all = presses();
  const room::Picture picture = host::phone_picture(all[kPicture].sight, {});
  EXPECT_NE(picture.dark.find("data:image/jpeg;base64,/9j/"), std::string::npos);
  EXPECT_THAT(picture.sentence, HasSubstr("Three sites"));
  EXPECT_THAT(host::phone_picture(all[kCode].sight, {}).light, HasSubstr("rf.persist()"));
}

TEST_F(WallFigures, StorysEditsKeepThemWhole) {
  const std::vector<Press> before = presses();
  story::StepForm form(story::Source(text), 0);
  form.fields[0].editor = story::TextEditor(story::unstyled("````"));
  form.fields[1].editor = story::TextEditor(story::unstyled("We have three."));
  text = form.text();
  const std::vector<Press> after = presses();
  for (const std::size_t press : {kCode, kPicture}) {
    EXPECT_TRUE(after[press].sight.content == before[press].sight.content) << text;
    EXPECT_FALSE(after[press].sight.words == before[press].sight.words);
  }
  form.fields[0].removed = true;
  EXPECT_THAT(form.text(),
              HasSubstr("````raft wall\n# Our sites\nWe have three.\n\n![Three sites]"));
  story::StepForm last(story::Source(text), 3);
  last.fields[0].removed = true;
  EXPECT_THAT(last.text(), HasSubstr("2 of 3")) << "that code belongs to the answer";
  replace("# Inside n3", "![Alone](sites.png)");
  story::Document document(text, path("a.md"));
  ASSERT_TRUE(document.join_with_next(0));
  text = document.text();
  EXPECT_TRUE(exhibit_in<picture::Illustration>(presses()[kDisk].sight.content)) << text;
}

TEST_F(WallFigures, ReadersGetThemUnlessTheProseHasItsOwn) {
  EXPECT_EQ(lesson::figures_for_readers(read().steps[0]).size(), 4U);
  replace("## Code\n", "## Code\n```\npersist()\n```\n");
  EXPECT_THAT(lesson::figures_for_readers(read().steps[0]), IsEmpty());
}

}  // namespace
}  // namespace presenting

// How drawings reach students: a proof as a story, sheets, and what Share shows, also in a browser.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <thread>

#include "app/export/export.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

class Sheets : public ::testing::Test {
 protected:
  Sheets() {
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder);
    h.state().folder = folder;
  }

  void press(const std::vector<std::string>& widgets) {
    for (const std::string& widget : widgets) {
      h.frame(3);
      ASSERT_TRUE(h.click(widget)) << widget;
      if (widget == "mode:Story") h.draft_everything();
    }
    h.frame(3);
  }
  void open_share() {
    h.app().perform(action::kExport);
    h.frame(3);
  }
  bool shows(const std::string& part) {
    return std::ranges::any_of(h.drawn(), [&part](const Fonts::Drawn& one) {
      return one.pane == "###dialog" && one.text.find(part) != std::string::npos;
    });
  }
  std::string previewed() {
    const scene::DisplayList& list = h.app().part<Exporting>().preview(*h.app().gui().fonts);
    std::string text;
    for (const scene::Shape& shape : list.shapes()) {
      if (shape.kind == scene::ShapeKind::kText) text += list.text_of(shape);
    }
    return text;
  }
  void save_share() {
    press({"dialog.yes"});
    while (h.state().own<ExportState>().running) {
      h.frame();
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    h.frame(3);
    ASSERT_EQ(h.state().dialog.error, "");
  }
  std::string bytes_of(const std::string& name) const {
    const auto bytes = files::read_file(folder + "/" + name, 50'000'000);
    return bytes ? *bytes : "";
  }
  bool file_has(const std::string& name, const std::string& part) const {
    return bytes_of(name).find(part) != std::string::npos;
  }

  const std::string folder = testing::TempDir() + "sheets-" +
                             testing::UnitTest::GetInstance()->current_test_info()->name();
  Harness h{with_leader(), 1440, 900};
};

TEST_F(Sheets, StoryDraftsTheProofAndTheUsersRunWaits) {
  const auto digest = h.session().cluster().digest();
  press({"mode:Story", "mode:Draw logs", "start:8c", "proof:lose:2:2", "mode:Story"});
  ASSERT_TRUE(h.state().shown.has(Show::kStory) && !h.state().shown.has(Show::kProof));
  const story::Document& story = *h.app().part<Storytelling>().document();
  EXPECT_EQ(story.title(), "A run that loses entry 2:2");
  EXPECT_FALSE(story.has_errors());
  EXPECT_TRUE(story.text_of(story.steps() - 1).starts_with("Entry 2:2 is gone from all logs."));
  press({"mode:Watch"});
  EXPECT_EQ(h.session().cluster().digest(), digest);
  press({"mode:Story"});
  EXPECT_EQ(h.app().part<Storytelling>().document()->title(), "A run that loses entry 2:2");
}

TEST_F(Sheets, ShareDraftsTheProofUnlessTheUserHasActedInIt) {
  press({"mode:Draw logs", "start:8c", "proof:lose:2:2"});
  ASSERT_TRUE(h.frames_until(2000, [&] { return !h.app().playback().moves(); }));
  open_share();
  EXPECT_EQ(h.app().part<Exporting>().story()->title(), "A run that loses entry 2:2");
  h.key(key::kEscape);
  h.app().commands().run({"crash n2"});
  press({"mode:Story"});
  EXPECT_NE(h.app().part<Storytelling>().document()->text().find("crash n2"), std::string::npos);
}

TEST_F(Sheets, OwnLogsGetASheetWithAPreviewAndAKeyOfItsOwn) {
  const std::string reason = "n5 can win and remove it";
  press({"mode:Draw logs", "start:8c", "button.set_up.sheet"});
  EXPECT_TRUE(shows("the entry of term 2 at index 2") && !shows(reason));
  press({"exercises.preview:Its key"});
  EXPECT_TRUE(shows(reason));
  press({"exercises.format:HTML", "exercises.key_apart", "dialog.yes", "dialog.yes"});
  EXPECT_TRUE(shows("Save the key"));
  press({"dialog.yes"});
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  EXPECT_TRUE(file_has("exercises.html", "the entry of term 2 at index 2"));
  EXPECT_FALSE(file_has("exercises.html", reason));
  EXPECT_TRUE(file_has("exercises-key.html", reason));
  EXPECT_FALSE(file_has("exercises-key.html", "Name:"));
}

TEST_F(Sheets, EmptyLogsGetNoSheet) {
  press({"mode:Draw logs", "button.set_up.sheet"});
  EXPECT_TRUE(shows("All logs are empty") && !h.has("dialog.yes"));
}

TEST_F(Sheets, ThePreviewOfExercisesFollowsTheLevelAndTheSeed) {
  press({"mode:Draw logs", "button.set_up.exercises", "exercises.level:3", "exercises.seed"});
  h.replace("7");
  press({"exercises.preview:Its key"});
  const auto problems = exercises::make_problems({.count = 4, .seed = 7, .level = 3});
  for (const exercises::Problem& problem : *problems)
    EXPECT_TRUE(shows(problem.why.english().substr(0, 45))) << problem.why.english();
}

TEST_F(Sheets, ABrowserWritesAllExercisesButThePdf) {
  h.state().in_browser = true;
  h.state().downloads = "downloads/index.html";
  press({"mode:Draw logs", "start:8c", "button.set_up.sheet"});
  EXPECT_TRUE(h.has("dialog.yes") && shows("Only PDF needs the desktop program."));
  press({"exercises.format:PDF"});
  EXPECT_TRUE(!h.has("dialog.yes") && h.has("dialog.download"));
  press({"exercises.format:Moodle XML", "dialog.yes", "dialog.yes"});
  press({"button.set_up.sheet", "exercises.format:QTI", "dialog.yes", "dialog.yes"});
  for (const char* name : {"exercises.xml", "exercises.zip"}) {
    EXPECT_TRUE(file_has(name, "&lt;table") && file_has(name, "&gt;n5&lt;/th&gt;")) << name;
    EXPECT_FALSE(file_has(name, ".png")) << name;
  }
}

TEST_F(Sheets, SharePreviewsTheChosenFormat) {
  const sim::Position there = h.session().position();
  open_share();
  const auto has = [this](const std::string& part) {
    return previewed().find(part) != std::string::npos;
  };
  const std::string step = h.app().part<Exporting>().story()->title_of(0);
  EXPECT_TRUE(has(step) && has("BackNext")) << previewed();
  press({"export.steps:As it ran"});
  EXPECT_TRUE(has("Play") && !has("Next")) << previewed();
  press({"export.format:Whole program"});
  EXPECT_TRUE(has("Draw logs"));
  press({"share:Slides"});
  EXPECT_TRUE(has(step) && !has("Next") && !h.has("share.play"));
  press({"share:Film"});
  EXPECT_TRUE(has("tick ") && !h.has("share.play")) << previewed();
  press({"export.steps:In steps"});
  EXPECT_TRUE(has(step) && h.has("share.play"));
  press({"share:Picture"});
  EXPECT_TRUE(has("tick ") && !h.has("share.next"));
  // The preview of a text file is its beginning.
  for (const auto& [choice, name] : {std::pair{"share:Lesson", "run.md"},
                                     {"share:The run as data", "run.json"},
                                     {"export.format:Trace", "run.jsonl"}}) {
    press({choice});
    const std::string shown = previewed();
    save_share();
    std::string written = bytes_of(name);
    std::erase(written, '\n');
    EXPECT_GT(shown.size(), 100U);
    EXPECT_EQ(written.substr(0, shown.size()), shown);
    press({"export.more"});
  }
  EXPECT_EQ(h.session().position(), there);
}

// The browser edition has only these letters in its Latin fonts.
bool is_in_browser_fonts(char32_t code) {
  static const std::string kPack =
      *files::read_file(in_source_tree("app/front_ends/web/pack.py"), 1 << 20);
  const std::size_t begin = kPack.find("LATIN = ");
  const std::string list = kPack.substr(begin, kPack.find('\n', begin) - begin);
  for (std::size_t at = list.find("U+"); at != std::string::npos; at = list.find("U+", at + 1)) {
    const auto number = [&list](std::size_t from) {
      return std::stoul(list.substr(from, 4), nullptr, 16);
    };
    if (number(at + 2) <= code && code <= number(list[at + 6] == '-' ? at + 7 : at + 2))
      return true;
  }
  return false;
}

TEST_F(Sheets, ShareInABrowserHasNoEmptyBoxes) {
  h.state().in_browser = true;
  open_share();
  press({"share:Slides"});
  ASSERT_TRUE(h.has("share.next"));
  for (const Fonts::Drawn& one : h.drawn()) {
    for (std::size_t at = 0; at < one.text.size(); at += characters::bytes_at(one.text, at).size())
      EXPECT_TRUE(is_in_browser_fonts(characters::character_at(one.text, at).code)) << one.text;
  }
}

TEST_F(Sheets, ShareInABrowserSaysAtOnceWhatNeedsTheDownload) {
  h.state().in_browser = true;
  open_share();
  EXPECT_TRUE(shows("desktop only") && h.has("dialog.yes"));
  press({"share:Picture"});
  EXPECT_TRUE(shows("Releases page") && !h.has("dialog.download"));
  h.state().downloads = folder + "/downloads/index.html";
  for (const std::string family : {"Film", "Picture"}) {
    press({"share:" + family});
    EXPECT_TRUE(shows("need the desktop program") && h.has("dialog.download")) << family;
    EXPECT_FALSE(h.has("dialog.yes") || h.has("export.view:Logs")) << family;
  }
  // A script stands in for the program that opens links.
  const std::string before = std::getenv("PATH"), opener = folder + "/xdg-open";
  std::ofstream(opener) << "#!/bin/sh\nprintf %s \"$1\" >'" << folder << "/opened'\n";
  std::filesystem::permissions(opener, std::filesystem::perms::owner_all);
  ::setenv("PATH", folder.c_str(), 1);
  press({"dialog.download"});
  for (int i = 0; i < 1000 && bytes_of("opened").empty(); ++i)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  ::setenv("PATH", before.c_str(), 1);
  EXPECT_EQ(bytes_of("opened"), h.state().downloads);
}

TEST_F(Sheets, ShareInABrowserSaysDownloaded) {
  h.state().in_browser = true;
  open_share();
  for (int time = 0; time < 2; ++time) {
    save_share();
    EXPECT_TRUE(h.draws("Downloaded") && h.draws("run.html") && !shows("Written") &&
                !shows(folder));
    EXPECT_EQ(h.state().notice, "downloaded run.html");
    press({"export.more"});
  }
}

TEST_F(Sheets, ADeckIsTheSameFromTheDesktopAndFromABrowser) {
  open_share();
  press({"share:Slides", "export.format:PowerPoint"});
  save_share();
  const std::string deck = bytes_of("run.pptx");
  EXPECT_TRUE(deck.starts_with("PK"));
  std::filesystem::remove(folder + "/run.pptx");
  h.state().in_browser = true;
  press({"export.more"});
  EXPECT_FALSE(h.has("export.format:PDF"));
  save_share();
  EXPECT_TRUE(bytes_of("run.pptx") == deck);
}

TEST_F(Sheets, ALecturesDeckShowsProgressInABrowserAndCanBeCancelled) {
  std::string scenes;
  for (int i = 0; i < 30; ++i) scenes += "1 A few words\n";
  ASSERT_TRUE(files::write_file(folder + "/monday.playlist", scenes));
  h.state().in_browser = true;
  h.app().part<Exporting>().ask_for_slides_of(folder + "/monday.playlist");
  ASSERT_TRUE(h.app().part<Exporting>().begin());
  h.frame(2);
  EXPECT_TRUE(h.state().own<ExportState>().running && h.state().own<ExportState>().permille > 0 &&
              h.app().moving());
  h.key(key::kEscape);
  h.frame(2);
  EXPECT_FALSE(h.state().own<ExportState>().running ||
               std::filesystem::exists(folder + "/monday.pptx"));
  for (const bool in_browser : {false, true}) {
    h.state().in_browser = in_browser;
    h.app().part<Exporting>().ask_for_slides_of(folder + "/monday.playlist");
    save_share();
    EXPECT_TRUE(file_has("monday.pptx", "slide30.xml") && !file_has("monday.pptx", "slide31.xml"));
    std::filesystem::remove(folder + "/monday.pptx");
  }
}

TEST_F(Sheets, AnOpenLessonSharesAllItsSlides) {
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/01-first-election.md")));
  open_share();
  press({"share:Slides", "export.format:PowerPoint"});
  h.state().own<ExportState>().path = folder + "/first";
  save_share();
  EXPECT_TRUE(file_has("first.pptx", "slide8.xml"));
}

TEST_F(Sheets, ATypedNameStaysOnlyForTheSameSubject) {
  h.app().part<Exporting>().ask_for_slides_of("monday.playlist");
  h.state().own<ExportState>().path = folder + "/mine.pdf";
  h.app().part<Exporting>().ask_for_slides_of("monday.playlist");
  EXPECT_EQ(h.state().own<ExportState>().path, folder + "/mine.pdf");
  h.app().part<Exporting>().ask_for_slides_of("friday.playlist");
  EXPECT_EQ(h.state().own<ExportState>().path, folder + "/friday.pdf");
}

TEST_F(Sheets, StoryCopiesAndSharesTheSlideOfItsStepInLight) {
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/01-first-election.md")));
  ASSERT_NO_FATAL_FAILURE(press({"guide.tools", "menu:Lesson", "lesson.make"}));
  h.app().part<Storytelling>().choose(2);
  story::Played& played = *h.app().part<Storytelling>().document()->played();
  exporter::Options options;
  options.format = exporter::Format::kPng;
  options.view = exporter::View::kClass;
  options.story = std::make_shared<story::Outline>(story::outline_of(played));
  options.slide = {3, 1};
  options.width = 1920;
  options.height = 1080;
  ASSERT_TRUE(exporter::write_export(played.session, options, folder + "/wanted.png"));
  // A script stands in for the clipboard.
  const std::string before = std::getenv("PATH"), copier = folder + "/xclip";
  ::setenv("PATH", folder.c_str(), 1);
  press({"button.story.copy_slide"});
  EXPECT_TRUE(h.state().notice.starts_with("Copying needs the program xclip"));
  std::ofstream(copier) << "#!/bin/sh\ncd '" << folder
                        << "' && /bin/cat >part && /bin/mv part copied\n";
  std::filesystem::permissions(copier, std::filesystem::perms::owner_all);
  press({"button.story.copy_slide"});
  ::setenv("PATH", before.c_str(), 1);
  for (int i = 0; i < 1000 && bytes_of("copied").empty(); ++i)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  EXPECT_TRUE(bytes_of("copied") == bytes_of("wanted.png"));
  open_share();
  press({"share:Picture", "export.size:1920×1080"});
  h.state().own<ExportState>().path = folder + "/shared.png";
  save_share();
  EXPECT_TRUE(bytes_of("shared.png") == bytes_of("wanted.png"));
  press({"export.more", "export.theme:Dark"});
  EXPECT_LT(h.app().part<Exporting>().preview(*h.app().gui().fonts).shapes().front().paint.fill.r,
            64);
}

TEST_F(Sheets, TheFilmAndThePictureOfAPlainRunHaveTheLogs) {
  open_share();
  press({"share:Picture"});
  EXPECT_NE(previewed().find("committed"), std::string::npos) << previewed();
  press({"share:Film", "export.steps:As it ran"});
  EXPECT_NE(previewed().find("committed"), std::string::npos) << previewed();
  press({"export.steps:In steps"});
  EXPECT_NE(previewed().find("entry 1"), std::string::npos) << previewed();
}

TEST(SheetsFit, OwnLogsInABrowser) {
  expect_fits_everywhere([] { return started(); },
                         [](Harness& h) {
                           h.state().in_browser = true;
                           h.state().downloads = "downloads/index.html";
                           h.app().part<SettingUp>().enter();
                           h.app().part<SettingUp>().start_from("7");
                           h.app().perform(action::kOwnSheet);
                           h.app().part<SettingUp>().exercising().format = ExerciseFormat::kPdf;
                           return "###dialog";
                         });
}

TEST(SheetsFit, ShareInABrowser) {
  expect_fits_everywhere([] { return with_leader(); },
                         [](Harness& h) {
                           h.state().in_browser = true;
                           h.state().downloads = "downloads/index.html";
                           h.app().perform(action::kExport);
                           h.state().own<ExportState>().format = exporter::Format::kMp4;
                           return "###dialog";
                         });
}

}  // namespace
}  // namespace ui

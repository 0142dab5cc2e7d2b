// Every dialog fits every screen.
#include <gtest/gtest.h>

#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/front_ends/window/shell/manual_pages.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

// With an error that needs several lines, and a path that is wider than a phone.
void expect_dialog_fits(Dialog dialog, const std::function<void(Harness&)>& prepare = {}) {
  expect_fits_everywhere(two_futures, [&](Harness& h) {
    const std::string path = "/no/such/folder/with/a/name/that/is/wider/than/a/phone/run.raftrec";
    h.state().dialog.open = dialog;
    h.state().dialog.fresh = true;
    if (dialog != Dialog::kPalette) h.state().dialog.path = path;
    h.frame();
    h.state().dialog.error = path + ": cannot be opened: No such file or directory";
    if (prepare) prepare(h);
    return "###dialog";
  });
}

TEST(DialogFits, NewRun) { expect_dialog_fits(Dialog::kNew); }
TEST(DialogFits, Open) { expect_dialog_fits(Dialog::kOpen); }
TEST(DialogFits, Save) { expect_dialog_fits(Dialog::kSave); }
TEST(DialogFits, Overwrite) { expect_dialog_fits(Dialog::kOverwrite); }
TEST(DialogFits, Unsaved) {
  expect_dialog_fits(Dialog::kUnsaved, [](Harness& h) {
    h.state().dialog.unsaved_question =
        tr("Save the story “{1}”?", shown_name(std::string(99, 'm')));
  });
}
TEST(DialogFits, Recover) {
  expect_dialog_fits(Dialog::kRecover, [](Harness& h) {
    h.state().dialog.spares = {{Writing::kRun, "a", "run.raftrec"},
                               {Writing::kStory, "b", shown_name(std::string(99, 'm'))}};
  });
}
TEST(DialogFits, Export) { expect_dialog_fits(Dialog::kExport); }
TEST(DialogFits, Keys) { expect_dialog_fits(Dialog::kKeys); }
TEST(DialogFits, Palette) { expect_dialog_fits(Dialog::kPalette); }
TEST(DialogFits, Settings) { expect_dialog_fits(Dialog::kSettings); }
TEST(DialogFits, Stops) {
  expect_dialog_fits(Dialog::kStops, [](Harness& h) { h.state().shown.open(Show::kStep); });
}
TEST(DialogFits, Examples) { expect_dialog_fits(Dialog::kExamples); }
TEST(DialogFits, Options) { expect_dialog_fits(Dialog::kOptions); }
TEST(DialogFits, Manual) { expect_dialog_fits(Dialog::kManual); }
TEST(DialogFits, ManualPage) {
  expect_dialog_fits(Dialog::kManual,
                     [](Harness& h) { h.state().own<ManualPlace>() = {.page = 2, .section = 1}; });
}
TEST(DialogFits, StartFrom) { expect_dialog_fits(Dialog::kStartFrom); }
TEST(DialogFits, PasteLogs) { expect_dialog_fits(Dialog::kPasteLogs); }
TEST(DialogFits, Exercises) { expect_dialog_fits(Dialog::kExercises); }
TEST(DialogFits, Branches) { expect_dialog_fits(Dialog::kBranches); }
TEST(DialogFits, Search) { expect_dialog_fits(Dialog::kSearch); }
TEST(DialogFits, OwnCore) { expect_dialog_fits(Dialog::kOwnCore); }
TEST(DialogFits, KeepFolder) { expect_dialog_fits(Dialog::kKeepFolder); }
TEST(DialogFits, OfferFolder) { expect_dialog_fits(Dialog::kOfferFolder); }
TEST(DialogFits, FolderTrouble) {
  expect_dialog_fits(Dialog::kFolderTrouble, [](Harness& h) {
    h.state().kept.troubled = h.state().dialog.path;
    h.state().kept.question.what =
        words::phrase("Missing or damaged: {1}.", std::string("n1.sqlite"));
  });
}
TEST(DialogFits, HandIn) { expect_dialog_fits(Dialog::kHandIn); }
TEST(DialogFits, Link) { expect_dialog_fits(Dialog::kLink); }
TEST(DialogFits, Room) { expect_dialog_fits(Dialog::kRoom); }

TEST(DialogFits, OpenRoom) {
  expect_dialog_fits(Dialog::kRoom, [](Harness& h) {
    ASSERT_TRUE(h.app().part<Classroom>().open("127.0.0.1:0"));
    h.state().shown.close(Show::kDemo);
    h.state().dialog.open = Dialog::kRoom;
  });
}

TEST(DialogFits, Exported) {
  expect_dialog_fits(Dialog::kExport, [](Harness& h) {
    h.state().own<ExportState>().written = h.state().dialog.path;
  });
}

TEST(DialogFits, TheButtonsStayInSightWhileTheContentScrolls) {
  Harness h(with_leader(), 844, 300);
  h.app().perform(action::kSettings);
  h.frame(3);
  EXPECT_TRUE(h.has("dialog.no"));
  EXPECT_FALSE(h.has("settings.forget"));
  h.key(key::kPageDown);
  h.key(key::kPageDown);
  h.frame();
  EXPECT_TRUE(h.has("settings.forget"));
  EXPECT_FALSE(h.has("settings.theme:Dark"));
  ASSERT_TRUE(h.click("dialog.no"));
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
}

}  // namespace
}  // namespace ui

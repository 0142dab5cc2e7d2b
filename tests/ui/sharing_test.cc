// Links with a sentence, stops that are chosen at an entry, and coming back to a lesson.
#include <gtest/gtest.h>

#include "app/front_ends/window/features/sharing/actions.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/session/link.h"
#include "app/support/files/whole_file.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

TEST(Sharing, ALinksSentenceIsShownUntilItIsPutAway) {
  Harness sender(with_leader());
  sender.app().perform(action::kCopyLinkSaying);
  sender.frame(3);
  sender.type("Watch n3's log.");
  sender.key(key::kEnter);
  sender.frame(2);
  EXPECT_EQ(sender.state().dialog.open, Dialog::kNone);
  const std::string link = ImGui::GetClipboardText();
  ASSERT_TRUE(sender.app().open_file(link));
  sender.frame(2);
  EXPECT_TRUE(sender.draws("Watch n3's log."));
  ASSERT_TRUE(sender.click("core.close"));
  EXPECT_FALSE(sender.draws("Watch n3's log."));
}

TEST(Sharing, AClickOnAnEntryOffersWhenToStop) {
  Harness h(with_leader());
  h.state().details = false;
  const std::string leader = "n" + std::to_string(h.view().leader.value);
  h.app().commands().run(
      {"until converged", "put x 77 via " + leader, "until last " + leader + " = 2"});
  h.state().console = {};
  h.frame(2);
  ImVec2 entry{0, 0};
  for (const Fonts::Drawn& text : h.drawn()) {
    if (text.pane == "###logs" && text.text == "x=77") entry = {text.left + 4, text.top + 4};
  }
  h.click_at(entry);
  h.frame(3);
  ASSERT_TRUE(h.click("answer.stops"));
  h.frame(3);
  EXPECT_TRUE(h.enabled("menu.stop_committed"));
  ASSERT_TRUE(h.click("menu.stop_disks:2"));
  ASSERT_TRUE(h.frames_until(60 * 10, [&] { return !h.state().playing; }));
  EXPECT_EQ(analysis::holders_of(h.view(), {{2}, {1}}).stored.size(), 2U);
}

TEST(Sharing, TimeKeepsItsSpeedForThoseWhoHaveSlowedItDown) {
  Harness h(started());
  h.state().playing = true;
  h.state().speed = kFirstSpeed - 1;
  h.frame(60);
  EXPECT_LT(h.view().position.at.millis, 1000U);
}

TEST(Sharing, ALinkWithoutAnAddressSaysHowToOpenItAndHowToGetOne) {
  Harness h(with_leader(), 1280, 720);
  h.app().perform(action::kCopyLink);
  h.frame(2);
  EXPECT_TRUE(std::string(ImGui::GetClipboardText()).starts_with("#r="));
  EXPECT_TRUE(h.draws("Copied. To open it: raftarium \"LINK\""));
  h.state().page_address = "https://example.org/";
  h.app().perform(action::kCopyLink);
  EXPECT_TRUE(std::string(ImGui::GetClipboardText()).starts_with("https://example.org/#r="));
}

TEST(Sharing, ALinkThatIsPastedIntoOpenOpensAsItsRun) {
  Harness h(started());
  const session::Session sent = with_leader();
  h.app().perform(action::kOpen);
  h.frame(3);
  h.replace(session::link_to("", sent.recording(), sent.position(), ""));
  h.frame(2);
  EXPECT_TRUE(h.draws("Press Enter to open this web address."));
  h.key(key::kEnter);
  h.settle();
  EXPECT_EQ(h.session().position(), sent.position());
}

TEST(Sharing, SettingsWarnOfAnAddressThatNoBrowserOpens) {
  Harness h(started());
  h.app().perform(action::kSettings);
  for (const auto& [address, is_wrong] :
       {std::pair{"", false}, {"https://example.org/", false}, {"example.org", true}}) {
    h.state().page_address = address;
    h.frame(3);
    const std::vector<Fonts::Drawn> texts = h.drawn();
    const bool warns = std::any_of(texts.begin(), texts.end(), [](const Fonts::Drawn& one) {
      return one.text.starts_with("For other people's browsers");
    });
    EXPECT_EQ(warns, is_wrong) << address;
  }
}

TEST(Sharing, ALinkInATextFileOpensAsItsRun) {
  Harness h(started());
  const session::Session sent = with_leader();
  const std::string path = testing::TempDir() + "shared-link.txt";
  ASSERT_TRUE(files::write_file(path, session::link_to("", sent.recording(), sent.position(), "")));
  ASSERT_TRUE(h.app().open_file(path));
  h.settle();
  EXPECT_EQ(h.session().position(), sent.position());
}

}  // namespace
}  // namespace ui

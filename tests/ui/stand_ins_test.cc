// Text that a field of Debian's ImGui cannot hold comes out of it as it went in.
#include "app/front_ends/window/widgets/stand_ins.h"
#include "app/front_ends/window/common/action_names.h"

#include <gtest/gtest.h>

#include <cmath>
#include <filesystem>

#include "app/export/font_files.h"
#include "app/front_ends/window/platform/keyboard.h"
#include "app/front_ends/window/widgets/face_for.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

// An emoji made of several, a rare Chinese character, a byte of Latin-1, a letter of Yi, half a
// character.
const std::string kWide =
    "a👩‍🚀𠮷b\xE9"
    "c\xEA\x80\x80漢\xF0\x9F";

TEST(StandIns, GiveBackEveryByte) {
  const FieldText shown = for_field(kWide);
  EXPECT_TRUE(shown.whole);
  EXPECT_EQ(from_field(shown.text), kWide);
  EXPECT_NE(shown.text.find("漢"), std::string::npos) << "what a field can hold stays";
  EXPECT_EQ(for_field(kWide).text, shown.text);
  EXPECT_EQ(from_field("plain 漢 text"), "plain 漢 text");
}

TEST(StandIns, SayWhatTheyStandFor) {
  const auto code = [](std::uint32_t typed) { return stand_in_code(for_field(typed)); };
  EXPECT_EQ(code(0x1F389), "01F389");
  EXPECT_EQ(code(0x20BB7), "020BB7");
  EXPECT_EQ(code(0xA000), "A000");
  EXPECT_EQ(for_field(0x6C49u), 0x6C49u) << "a character that a field can hold";
  const std::string shown = for_field("\xE9").text;
  ASSERT_EQ(shown.size(), 3u);
  const auto part = [&](std::size_t i) { return static_cast<unsigned char>(shown[i]) & 0x3Fu; };
  EXPECT_EQ(stand_in_code((part(0) & 0xF) << 12 | part(1) << 6 | part(2)), "E9");
}

// Two names that differ in one such character do not look the same.
TEST(StandIns, AreDrawnAsTheirSignOrTheirCode) {
  Harness h(with_leader());
  ASSERT_TRUE(h.click("console"));
  h.paint_glyphs();
  h.type("🎉🚀👍𠮷𠮟✅α");
  ASSERT_TRUE(h.app().complete_frame(1920, 1080, [] {}));
  const imgui::Texels atlas = imgui::texels_of(*ImGui::GetIO().Fonts);
  ImFontBaked* const font = h.app().gui().fonts->pick(scene::Face::kMono, 400, 15).glyphs;
  const auto picture = [&](std::uint32_t typed) {
    std::vector<unsigned char> out;
    const auto* const glyph = font->FindGlyphNoFallback(static_cast<ImWchar>(for_field(typed)));
    if (glyph == nullptr) return out;
    const auto at = [](float part, int whole) {
      return static_cast<int>(std::lround(part * static_cast<float>(whole)));
    };
    for (int y = at(glyph->V0, atlas.height); y < at(glyph->V1, atlas.height); ++y) {
      for (int x = at(glyph->U0, atlas.width); x < at(glyph->U1, atlas.width); ++x)
        out.push_back(atlas.at(x, y));
    }
    return out;
  };
  EXPECT_GT(picture(0x20BB7).size(), 100u);
  EXPECT_EQ(picture(0x20BB7).size(), picture(0x20B9F).size());
  EXPECT_NE(picture(0x20BB7), picture(0x20B9F));
  if (!exporter::font_for(exporter::kSigns)) GTEST_SKIP() << "fonts-symbola is not installed";
  EXPECT_FALSE(picture(U'✅').empty() || picture(U'α').empty() || picture(0x1F389).empty());
  EXPECT_NE(picture(0x1F44D).size(), picture(0x20BB7).size()) << "it is no box";
  EXPECT_NE(picture(0x1F389), picture(0x1F680));
}

class Fields : public testing::Test {
 protected:
  Harness h{with_leader()};
  const std::string& typed() { return h.state().console.text; }
};

TEST_F(Fields, KeepWhatIsTypedPastedAndCopied) {
  ASSERT_TRUE(h.click("console"));
  h.type("put 🎉 𠮷");
  EXPECT_EQ(typed(), "put 🎉 𠮷");
  h.key('A', true);
  h.key('C', true);
  EXPECT_STREQ(ImGui::GetClipboardText(), "put 🎉 𠮷");
  h.key(key::kEnd);
  h.key('V', true);
  EXPECT_EQ(typed(), "put 🎉 𠮷put 🎉 𠮷");
  h.key(key::kBackspace);
  EXPECT_EQ(typed(), "put 🎉 𠮷put 🎉 ") << "a character goes as a whole";
  h.key('Z', true);
  EXPECT_EQ(typed(), "put 🎉 𠮷put 🎉 𠮷");
}

TEST_F(Fields, WriteThemToTheCluster) {
  ASSERT_TRUE(h.click("console"));
  h.type("put 🎉 𠮷");
  h.key(key::kEnter);
  h.session().tick(sim::ticks(10));
  const kv::Rows& rows = *h.view().node(h.view().leader)->rows;
  ASSERT_EQ(rows.size(), 1u);
  EXPECT_EQ(rows.begin()->first, "🎉");
  EXPECT_EQ(rows.begin()->second.value, "𠮷");
  h.key(key::kUp);
  EXPECT_EQ(typed(), "put 🎉 𠮷") << "recalled";
}

TEST_F(Fields, CompleteBehindThem) {
  ASSERT_TRUE(h.click("console"));
  h.type("say \"🎉🎉🎉\" cra");
  h.key('A', true);
  h.type("🎉 cra");
  h.key(key::kTab);
  EXPECT_EQ(typed().substr(0, 8), "🎉 cra");
}

TEST_F(Fields, OpenAFileWhateverItIsCalled) {
  const std::filesystem::path folder = std::filesystem::path(testing::TempDir()) / "wide 🎉";
  std::filesystem::remove_all(folder);
  std::filesystem::create_directories(folder);
  const std::string file = (folder / "caf\xE9 𠮷.scenario").string();
  std::FILE* const out = std::fopen(file.c_str(), "w");
  ASSERT_NE(out, nullptr);
  std::fputs("tick 3\n", out);
  std::fclose(out);
  h.app().perform(action::kOpen);
  h.frame(3);
  h.key('A', true);
  h.type(file.substr(0, file.size() - 5));
  h.frame(3);
  EXPECT_EQ(h.state().dialog.path, file.substr(0, file.size() - 5));
  h.type("nario");
  h.key(key::kEnter);
  h.frame(3);
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone) << h.state().dialog.error;
  EXPECT_EQ(h.session().position().at.millis, 3000u);
}

// The logs have the even face in a size that has no Chinese.
TEST(CompleteFrame, HasChineseInEverySize) {
  if (!Fonts::find_han()) GTEST_SKIP() << Fonts::find_han().error().message;
  Harness h(with_leader());
  h.app().gui().fonts->note_drawn("龘");
  ASSERT_TRUE(h.app().complete_frame(1920, 1080, [] {}));
  const Fonts& fonts = *h.app().gui().fonts;
  for (const scene::Face face : {scene::Face::kMono, scene::Face::kSans}) {
    for (float size = 11; size < 45; size += 0.5f) {
      ImFontBaked* const font = fonts.pick(face_for("龘", face, size), 600, size).glyphs;
      EXPECT_NE(font->FindGlyphNoFallback(0x9F98), nullptr) << size;
    }
  }
}

TEST(CompleteFrame, ShowsNoBoxForWhatItDrawsFirst) {
  if (!Fonts::find_han()) GTEST_SKIP() << Fonts::find_han().error().message;
  Harness h(with_leader());
  ASSERT_TRUE(h.click("console"));
  ImGui::GetIO().AddInputCharactersUTF8("put 龘 1");
  h.frame();
  EXPECT_TRUE(h.app().look().waits());
  int loaded = 0;
  ASSERT_TRUE(h.app().complete_frame(1920, 1080, [&] { ++loaded; }));
  EXPECT_EQ(loaded, 1);
  EXPECT_FALSE(h.app().look().waits());
  ImFontBaked* const font = h.app().gui().fonts->pick(scene::Face::kMono, 400, 15).glyphs;
  EXPECT_NE(font->FindGlyphNoFallback(0x9F98), nullptr);
  EXPECT_EQ(h.state().console.text, "put 龘 1") << "and is typed once";
}

}  // namespace
}  // namespace ui

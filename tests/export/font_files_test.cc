// What takes the place of a font that is missing or damaged.
#include "app/export/font_files.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace exporter {
namespace {

TEST(FontFiles, AMissingFontGivesWayToOneOfTheSystem) {
  const auto font =
      font_for({"Missing.otf", "opentype/missing", "fonts-missing", "Missing,monospace"});
  ASSERT_TRUE(font) << font.error().message;
  EXPECT_TRUE(std::filesystem::exists((*font)->path));
  EXPECT_NEAR((*font)->line, 1.25, 0.3);
}

TEST(FontFiles, SoDoesADamagedOne) {
  const std::string home = testing::TempDir() + "damaged";
  std::filesystem::create_directories(home + "/fonts");
  std::ofstream(home + "/fonts/Damaged.otf") << std::string(4096, 'x');
  ::setenv("XDG_DATA_HOME", home.c_str(), 1);
  const auto font = font_for({"Damaged.otf", "", "fonts-damaged", "sans-serif"});
  ::unsetenv("XDG_DATA_HOME");
  ASSERT_TRUE(font) << font.error().message;
  EXPECT_EQ((*font)->path.find("Damaged"), std::string::npos);
}

TEST(FontFiles, WhereNoFontHasTheLettersThePackageIsNamed) {
  constexpr char32_t kInNoFont = 0x5FFF0;
  const auto font = font_for({"Rare.otf", "", "fonts-rare", "sans-serif", kInNoFont});
  ASSERT_FALSE(font);
  EXPECT_NE(font.error().message.find("install the package fonts-rare"), std::string::npos);
}

}  // namespace
}  // namespace exporter

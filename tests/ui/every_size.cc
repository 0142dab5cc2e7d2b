#include "tests/ui/every_size.h"

#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <cstdlib>
#include <set>

#include "app/front_ends/window/platform/png.h"

namespace ui {
namespace {

struct TestedScreen {
  int width, height, scale;
};
constexpr TestedScreen kTestedScreens[] = {
    {390, 664, 1}, {844, 390, 1}, {1024, 768, 1}, {1920, 1080, 1}, {1920, 1080, 2}};

// Adds what is wrong in one frame. Returns the number of texts in the pane.
std::size_t find_misfits(Harness& h, const std::string& pane, std::set<std::string>& misfits) {
  std::vector<Fonts::Drawn> texts = h.drawn();
  std::erase_if(texts, [&](const Fonts::Drawn& text) { return text.pane != pane; });
  const float slack = 1.5f * static_cast<float>(h.state().scale);
  for (std::size_t i = 0; i < texts.size(); ++i) {
    const Fonts::Drawn& a = texts[i];
    if (a.left < a.clip_left - slack || a.right > a.clip_right + slack)
      misfits.insert("'" + a.text + "' leaves the panel");
    for (std::size_t j = 0; j < i; ++j) {
      const Fonts::Drawn& b = texts[j];
      const float wide = std::min(a.right, b.right) - std::max(a.left, b.left);
      const float high = std::min(a.bottom, b.bottom) - std::max(a.top, b.top);
      // The box of a line has some room above and below its letters.
      if (wide > slack && high > 2 * slack)
        misfits.insert("'" + a.text + "' overlaps '" + b.text + "'");
    }
  }
  return texts.size();
}

// Turns the wheel over the pane. Returns false if nothing moved.
bool scroll_down(Harness& h, const ImGuiWindow& window) {
  const auto place = [&] { return window.Scroll.y + h.state().dialog.scroll; };
  const float before = place();
  imgui::add_pointer({window.Pos.x + 2, window.Pos.y + window.Size.y / 2});
  h.frame();
  imgui::add_wheel({0, -1});
  h.frame(2);
  imgui::add_pointer({-FLT_MAX, -FLT_MAX});
  return place() > before;
}

void save_if_asked(Harness& h, const std::string& screen) {
  const char* const folder = std::getenv("RAFTARIUM_PICTURES");
  if (folder == nullptr) return;
  const testing::TestInfo& test = *testing::UnitTest::GetInstance()->current_test_info();
  const std::string name = std::string(test.test_suite_name()) + "." + test.name() + "-" + screen;
  EXPECT_TRUE(write_png(h.picture(), std::string(folder) + "/" + name + ".png"));
}

}  // namespace

void expect_fits_everywhere(const std::function<session::Session()>& start,
                            const std::function<std::string(Harness&)>& open) {
  for (const words::Language language : {words::Language::kEnglish, words::Language::kChinese}) {
    if (language == words::Language::kChinese && !Fonts::find_han())
      GTEST_SKIP() << "only English was checked: " << Fonts::find_han().error().message;
    for (const auto& [width, height, scale] : kTestedScreens) {
      const words::LanguageScope restore(words::language());
      const std::string screen = std::to_string(width) + "x" + std::to_string(height) + "@" +
                                 std::to_string(scale) + "-" +
                                 std::string(words::language_name(language));
      SCOPED_TRACE(screen);
      Harness h(start(), static_cast<float>(width), static_cast<float>(height));
      h.state().language = language;
      h.state().scale = scale;
      h.frame();
      const std::string pane = open(h);
      h.frame(3);
      save_if_asked(h, screen);
      std::set<std::string> misfits;
      ASSERT_GT(find_misfits(h, pane, misfits), 0u) << pane << " shows no text";
      const ImGuiWindow& window = *ImGui::FindWindowByName(pane.c_str());
      constexpr int kMostTurns = 100;
      for (int turn = 0; turn < kMostTurns && scroll_down(h, window); ++turn)
        find_misfits(h, pane, misfits);
      for (const std::string& misfit : misfits) ADD_FAILURE() << misfit;
    }
  }
}

}  // namespace ui

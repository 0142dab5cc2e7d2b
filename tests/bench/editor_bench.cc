// Measures the CPU time of the frames in which the user searches a scenario of 100,000 lines.
#include <algorithm>
#include <cstdio>
#include <ctime>

#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "tests/ui/harness.h"

namespace {

double frame_milliseconds(ui::Harness& h) {
  const std::clock_t before = std::clock();
  h.frame();
  return 1e3 * static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC;
}

double press_milliseconds(ui::Harness& h, int code) {
  ui::give({.down = true, .code = code});
  const double took = frame_milliseconds(h);
  ui::give({.code = code});
  h.frame();
  return took;
}

}  // namespace

int main() {
  ui::Harness h(ui::started(), 1440, 900);
  std::string text;
  for (int line = 1; line <= 100'000; ++line)
    text += (line % 100 == 0 ? "tick 1 # line " : "# this is line ") + std::to_string(line) + "\n";
  auto& scripting = h.app().part<ui::Scripting>();
  if (!scripting.open({.text = text, .file = "long.scenario"})) return 1;
  scripting.finish();
  h.app().perform(ui::action::kStepMode);
  h.settle();
  h.key('F', true);
  std::printf("a frame without a key: %.1f ms\n", frame_milliseconds(h));
  double worst = 0;
  for (const char letter : std::string_view("line 99999")) {
    ImGui::GetIO().AddInputCharacter(static_cast<unsigned>(letter));
    worst = std::max(worst, frame_milliseconds(h));
  }
  if (!h.draws("1 of 1")) return 1;
  std::printf("the slowest letter of a search: %.1f ms\n", worst);
  h.replace("line");
  std::printf("the next match: %.1f ms\n", press_milliseconds(h, ui::key::kEnter));
  h.key('H', true);
  h.type("row");
  const std::clock_t before = std::clock();
  h.click("find.replace_all");
  std::printf("replacing 100,000 matches, with the frames of the click: %.0f ms\n",
              1e3 * static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC);
  return scripting.text().find("line") == std::string::npos ? 0 : 1;
}

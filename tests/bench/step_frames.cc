// Measures the window in Step at 1280x720: a frame, and a step with its frames.
//   step_frames FILE...   each a recording or a trace; the steps begin 400 events before its end
#include <algorithm>
#include <cstdio>
#include <functional>
#include <vector>

#include "app/front_ends/window/features/step/actions.h"
#include "app/support/characters/json_writer.h"
#include "tests/bench/cpu_time.h"
#include "tests/ui/harness.h"

namespace {

std::int64_t median_of(std::size_t count, const std::function<void()>& work) {
  std::vector<std::int64_t> times;
  while (times.size() < count) {
    const std::int64_t start = cpu_microseconds();
    work();
    times.push_back(cpu_microseconds() - start);
  }
  std::sort(times.begin(), times.end());
  return times[count / 2];
}

bool measure(const char* file) {
  constexpr std::uint64_t kBeforeEnd = 400;
  ui::Harness window(ui::started(), 1280, 720);
  if (!window.app().open_file(file)) return false;
  window.app().playback().go_to(session::AtEnd{});
  window.app().perform(ui::action::kStepMode);
  window.settle();
  const std::uint64_t end = window.app().playback().run().view().position.events;
  window.app().playback().go_to(session::AtEvent{end - std::min(end / 2, kBeforeEnd)});
  window.settle();
  const auto press = [&window](int code) {
    return median_of(41, [&window, code] {
      window.key(code);
      window.settle();
    });
  };
  json::Object figures{{"file", file}, {"frame_cpu_us", median_of(301, [&] { window.frame(); })}};
  figures.add("right_cpu_us", press(ui::key::kRight));
  figures.add("left_cpu_us", press(ui::key::kLeft));
  std::puts(figures.text().c_str());
  return true;
}

}  // namespace

int main(int count, char** files) {
  return count > 1 && std::all_of(files + 1, files + count, measure) ? 0 : 1;
}

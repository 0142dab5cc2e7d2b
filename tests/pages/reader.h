// Somebody who uses the live part of a page, as the page's script would.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <string>

#include "app/front_ends/pages/free_play.h"
#include "app/front_ends/pages/page.h"
#include "app/teaching/lesson/library.h"
#include "tests/source_tree.h"

namespace pages {

inline constexpr Room kPhone{.w = 390, .h = 246}, kLaptop{.w = 583, .h = 486};

template <class T>
T must(Result<T> result) {
  if (!result) {
    ADD_FAILURE() << result.error().message;
    std::abort();
  }
  return *std::move(result);
}

inline std::string text_of(const std::string& path) {
  return must(lesson::read_lesson_file(in_source_tree(path)));
}

class Reader {
 public:
  // Without a text, it starts the program for phones.
  explicit Reader(const std::string& text = "", const std::string& name = "") {
    if (text.empty()) {
      live = must(FreePlay::begin(measure, memory));
    } else {
      live = must(live_article(text, name, measure, memory));
    }
    wait(0);
  }

  void act(const std::string& line) {
    const Status done = live->act(line);
    EXPECT_TRUE(done) << line << ": " << done.error().message;
    wait(0);
  }
  // Draws twenty frames a second.
  void wait(double seconds) {
    frame = live->frame(0, room);
    for (int i = 0; i < static_cast<int>(seconds * 20); ++i) frame = live->frame(0.05, room);
  }
  bool shows(const std::string& id, const std::string& text) {
    return frame.parts[id].find(text) != std::string::npos;
  }
  // Counts the texts of the picture that are exactly this one.
  std::size_t drawn(const std::string& text) const {
    const std::string sought = ">" + text + "</text>";
    std::size_t count = 0;
    for (auto at = frame.picture.find(sought); at != std::string::npos;
         at = frame.picture.find(sought, at + 1))
      ++count;
    return count;
  }
  bool is(const std::string& state) const {
    return std::count(frame.state.begin(), frame.state.end(), state) == 1;
  }
  const sim::ClusterView& view() { return live->session().view(); }

  scene::RoughMeasure measure;
  progress::Memory memory;
  std::unique_ptr<Live> live;
  Room room = kLaptop;
  Frame frame;
};

}  // namespace pages

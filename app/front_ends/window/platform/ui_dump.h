// Supports tests of the real window. If RAFTARIUM_UI_DUMP=FILE is set, every frame atomically
// replaces FILE with JSON like this:
// {"frame":12,"boxes":0,"playing":true,"widgets":{"play":[x,y,width,height,enabled],…},
// "typed":"put x","keys":{"session.propose":"/",…},"state":{…}}
// Widget positions are in window pixels. `typed` is the console's text, `keys` has the shortcuts as
// menus show them, and `state` is the output of `--state`. `boxes` counts the frames so far that
// showed boxes for characters that were not loaded.
#pragma once

#include <cstdint>
#include <string>

namespace ui {

class App;

class UiDump {
 public:
  // Reads the file name from the environment. Without one, write() does nothing.
  UiDump();

  // Call after the last widget of a frame. Write errors are ignored; the test that waits for the
  // file will fail.
  void write(App& app);

 private:
  std::string path_;
  std::uint64_t frame_ = 0, boxes_ = 0;
};

}  // namespace ui

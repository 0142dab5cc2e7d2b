// For tests of the real window: with RAFTARIUM_UI_DUMP=FILE in the environment, every frame leaves
// in FILE where the widgets are and the state that was drawn, as JSON, replaced by rename:
//   {"frame":12,"boxes":0,"playing":true,"widgets":{"play":[x,y,width,height,enabled],…},
//    "typed":"put x","keys":{"session.propose":"/",…},"state":{…}}
// in pixels of the window, what stands in the console, keys as menus show them, the state as
// `--state` prints it. `boxes` counts the frames so far that showed boxes for characters that the
// fonts had not loaded.
#pragma once

#include <cstdint>
#include <string>

namespace ui {

class App;

class UiDump {
 public:
  // Takes the file's name from the environment; does nothing without.
  UiDump();

  // Call behind the last widget of a frame. A file that cannot be written is not an error here: the
  // test that waits for it will say so.
  void write(App& app);

 private:
  std::string path_;
  std::uint64_t frame_ = 0, boxes_ = 0;
};

}  // namespace ui

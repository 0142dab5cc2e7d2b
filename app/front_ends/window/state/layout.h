// The positions of all parts of the window, in units of 1/16 em. The stage is the central area with
// the ring of nodes, and the tape is the timeline below it. In a window narrower than 70 em, the
// side panes become tabs. In one narrower than 45 em, these tabs also take the place of the logs.
#pragma once

#include <cstddef>

#include "app/pictures/desk_picture/tape.h"
#include "app/pictures/log_table/heights.h"

namespace ui {

struct Layout {
  float w = 0, h = 0;
  bool small = false;       // use compact sizes, because the window is tabbed or short
  bool tabbed = false;      // narrower than 70 em: side panes are tabs of the right pane
  bool narrow = false;      // narrower than 45 em: those tabs replace the logs
  bool logs_aside = false;  // the logs are a tab of the right pane, so the stage is taller
  bool beside = false;      // ring and sequence fit side by side
  bool stacked = false;     // ring and sequence fit only one above the other
  scene::Box asked_again;
  scene::Box header, script, faults, lesson, lesson_bar, stage, logs, pane, time;
  // The quick actions (Write, Crash, ...) are beside the console, or in their own row above it.
  bool quick_beside = false;
  float quick_above = 0;  // height of their own row; 0 if there is none
  // In Step, the table of logs stands on the stage, below its head. Empty if it has no room there.
  scene::Box table;              // in the units of the stage
  bool table_gives_way = false;  // it would fit, but the picture needs its room
  bool class_stage = false;      // the stage is the class picture
  scene::Box banner;             // below the header, while a run proves an answer of Draw logs
  scene::Box console;            // used in demo mode and on the lesson screen, while the user types
  scene::Box alarm;              // used in demo mode, while a property is broken
  scene::Box caption;  // the latest event in large type, in demo mode and on an upright phone
  // The class picture, or else the lecturer's screen, fills the window. Most boxes are empty then.
  bool class_picture = false, notes = false;
  bool guide = false;  // the lesson screen: header, stage, lesson, and what the step asks for
  bool has_pane = false, has_script = false, has_faults = false, has_logs = false,
       has_lesson_bar = false, has_caption = false;
};

// For the pane of a lesson or a puzzle. A line of prose has about 48 characters.
float guide_margin(const Layout& l);
float prose_size(const Layout& l);

struct LayoutWishes {
  bool pane = true;
  bool logs = true;
  picture::RowsHeights rows = picture::watch_rows_heights(5, false);
  bool step = false;             // the mode Step, whose right pane has a width of its own
  bool script = false;           // in that mode: the run has commands and stops
  std::size_t class_rows = 0;    // the rows of the class picture on the stage; 0: another stage
  picture::RowsHeights table{};  // in that mode: for the table on the stage; 0: it is not wanted
  float below_table = 0;         // the table is there only if the stage has this much room left
  bool footnote = false;         // a remark stands below the tape
  bool banner = false;
  bool faults = false;
  bool guide = false;  // the lesson screen. It has a page if `pane`, and the tape if `tape`
  bool tape = false;
  bool lesson_bar = false;  // the way back to the lesson screen
  bool page = false;        // the user has selected something that the right pane shows
  std::size_t lanes = 0;    // number of other branches shown below the tape
  bool both = false;        // show ring and sequence together
  bool demo = false;        // show only what a class should see
  bool console = false;     // in demo mode or on the lesson screen: the user is typing
  bool alarm = false;       // in demo mode: a property is broken
  bool charts = false;      // the stage shows the charts
  bool quick = false;       // show the quick actions
  bool notes = false;       // show the lecturer's screen
  bool compare = false;     // two branches are compared; a small window hides the right pane
  bool parts = false;       // in demo mode: ring, logs and tape, not the class picture
  bool asks_again = false;  // a strip above the lesson says that a question is asked again
  float foot = 0;           // the height of a bar below all other parts
  // The sizes that the user set by dragging, or 0 for the defaults. The layout clamps them to fit
  // the window.
  float pane_width = 0, logs_height = 0, script_width = 0;
};

// The smallest window size, in 1/16 em, at which panes, cards and texts do not overlap. A smaller
// window reduces its scale to reach this size, but not below a scale of 1.
inline constexpr float kLeastWidth = 800, kLeastHeight = 540;
// An upright window needs only the width of a phone. It shows a caption below the ring.
inline constexpr float kLeastUpright = 360;
inline bool is_upright(float w, float h) { return h > 1.2f * w; }

// The height of the stage's head in Step, and the least one of a ring below the table.
inline constexpr float kStepHead = 78, kLeastRingHeight = 150;
// The height of the row of buttons above the tape.
inline constexpr float kAboveTape = 42;
inline scene::TapeForm tape_form(float window_height) {
  return window_height < 720 ? scene::TapeForm::kBare : scene::TapeForm::kSlim;
}

// True if Step's table leaves the ring no room, so that a button stands for the ring.
inline bool has_ring_button(const Layout& l) {
  return l.table.h > 0 && l.stage.h - l.table.bottom() < kLeastRingHeight;
}

Layout layout_window(float w, float h, const LayoutWishes& wishes);

}  // namespace ui

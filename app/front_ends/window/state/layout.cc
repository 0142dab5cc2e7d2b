#include "app/front_ends/window/state/layout.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ui {

namespace {

constexpr float kStacked = 470;  // the height for ring and sequence one above the other

// The layout of demo mode: ring, logs and caption, with the timeline below.
Layout demo_layout(Layout l, const LayoutWishes& wishes) {
  const float w = l.w, h = l.h;
  const float tape_h = 68, caption_h = std::min(108.0f, h * 0.2f), head_h = 50;
  l.header = {0, 0, w, head_h};
  l.time = {0, h - tape_h, w, tape_h};
  l.caption = {24, l.time.y - caption_h, w - 48, caption_h};
  l.stage = {0, head_h, w, std::max(1.0f, l.caption.y - 6 - head_h)};
  // A wide window also shows the logs below the ring, and moves the caption to the right side.
  if (wishes.logs && w > 1.5F * h) {
    const float left = std::round(w * 0.66F), top = 60;
    l.caption = {left + 12, top, w - left - 36, std::max(1.0f, l.time.y - top - 12)};
    l.stage = {0, head_h, left, std::round((l.time.y - head_h) * 0.52F)};
    l.logs = {0, l.stage.bottom(), left, std::max(1.0f, l.time.y - l.stage.bottom() - 4)};
    l.has_logs = true;
  }
  if (wishes.alarm) {
    // The alarm stands above the words, unless they have only a strip.
    const bool beside = l.caption.x > l.stage.w / 2;
    scene::Box& gives = beside ? l.caption : l.stage;
    l.alarm = {l.caption.x, gives.y, l.caption.w, std::min(beside ? 104.0f : 68.0f, gives.h / 2)};
    gives.y += l.alarm.h + 8;
    gives.h = std::max(1.0f, gives.h - l.alarm.h - 8);
  }
  return l;
}

Layout class_layout(Layout l) {
  l.class_picture = true;
  l.stage = {0, 0, l.w, l.h};
  return l;
}

// The console takes its room from the class picture, or else from the words.
Layout with_console(Layout l) {
  constexpr float kConsole = 44, kLineOfHelp = 20;
  if (l.class_picture) {
    const float high = std::min(l.h / 2, kConsole + (l.narrow ? 4.0F : 2.0F) * kLineOfHelp);
    l.stage.h -= high;
    l.console = {0, l.stage.h, l.w, high};
    return l;
  }
  l.console = {l.caption.x, l.caption.bottom() - kConsole, l.caption.w, kConsole};
  l.caption.h = std::max(1.0F, l.caption.h - kConsole - 8);
  return l;
}

// The picture is at the left of the text, or above it in an upright window.
Layout guide_layout(Layout l, const LayoutWishes& wishes) {
  constexpr float kHead = 52, kPage = 340, kWithPage = 1180, kConsole = 92;
  l.guide = true;
  l.header = {0, 0, l.w, kHead};
  const float tape =
      wishes.tape && !l.narrow ? kAboveTape + scene::tape_height(tape_form(l.h)) + 2 : 0;
  l.time = {0, l.h - tape, l.w, tape};
  if (wishes.banner) l.banner = {0, kHead, l.w, kHead};
  const float top = kHead + l.banner.h;
  l.stage = l.lesson = {0, top, l.w, std::max(2.0F, l.time.y - top)};
  if (l.w < 1.05F * l.h) {
    l.stage.h = std::round(l.stage.h * 0.44F);
    l.lesson.y += l.stage.h;
    l.lesson.h -= l.stage.h;
  } else {
    l.has_pane = wishes.pane && l.w >= kWithPage;
    const float text = std::clamp(l.w * (l.has_pane ? 0.31F : 0.375F), 380.0F, 600.0F);
    l.lesson.w = std::round(std::min(text, l.w / 2));
    l.lesson.x = l.w - l.lesson.w;
    l.stage.w = l.lesson.x - (l.has_pane ? kPage : 0);
    if (l.has_pane) l.pane = {l.stage.w, top, kPage, l.stage.h};
  }
  if (wishes.console && tape == 0) {
    l.stage.h = std::max(1.0F, l.stage.h - kConsole);
    l.console = {0, l.stage.bottom(), l.stage.w, kConsole};
  }
  return l;
}

// The class picture has the logs in it.
Layout with_class_stage(Layout l, const LayoutWishes& wishes) {
  l.class_stage = wishes.class_rows > 0;
  if (l.narrow || wishes.compare || !l.class_stage) return l;
  l.has_logs = l.logs_aside = false;
  l.logs = {};
  l.stage.h = std::max(1.0F, l.time.y - l.stage.y);
  return l;
}

// In Step, the table stands between the stage's head and its picture. Where it has no room, the
// rows of Watch stay below the stage.
Layout with_step_table(Layout l, const LayoutWishes& wishes) {
  const float whole = l.time.y - l.stage.y, room = whole - kStepHead;
  if (wishes.table.least == 0 || l.narrow || wishes.compare || l.class_stage ||
      l.stage.w < picture::kLeastStepTableWidth || room < wishes.table.least)
    return l;
  const float height = std::clamp(room - kLeastRingHeight, wishes.table.least, wishes.table.roomy);
  l.table_gives_way = room - height < wishes.below_table;
  if (l.table_gives_way) return l;
  l.has_logs = l.logs_aside = false;
  l.logs = {};
  l.stage.h = whole;
  const bool has_ring = room - height >= kLeastRingHeight;
  l.table = {0, kStepHead, l.stage.w, has_ring ? height : std::min(room, wishes.table.roomy)};
  l.stacked = !l.beside && whole - l.table.bottom() >= kStacked;
  return l;
}

// On a phone, the caption and the pages get the height that the ring does not need.
void add_caption(Layout& l, float height) {
  constexpr float kCaption = 100, kBelow = 176, kTabs = 36;
  l.has_caption = true;
  const float round = std::clamp(height - kCaption - kBelow, 0.92F * l.w, 1.15F * l.w);
  l.stage.h = std::max(1.0F, std::min(round, height - kCaption - kTabs));
  l.caption = {8, l.stage.bottom() + 4, l.w - 16, kCaption - 8};
}

// If the rows of two branches need the width, they go on below the pane.
void widen_compared_rows(Layout& l) {
  constexpr float kTwoWholeRows = 1440;
  if (!l.has_pane || l.logs.w >= kTwoWholeRows) return;
  l.logs.w += l.pane.w;
  l.pane.h = l.stage.h;
}

// A low window first loses the tape's labels. Then the rows give up height, and then the stage.
float rows_height(const Layout& l, const LayoutWishes& wishes, float body_h) {
  constexpr float kWithoutLabels = 706, kFairStage = 320;
  if (l.narrow) return 222 - l.quick_above;
  // The differences stand beside the rows, so each branch has its stores below its logs.
  if (wishes.compare && l.tabbed) return 246;
  const float wanted =
      (l.small ? wishes.rows.small : wishes.rows.roomy) - std::max(0.0F, kWithoutLabels - l.h);
  return std::max(wishes.rows.least, std::min(wanted, body_h - kFairStage));
}

// Step's side panes grow with the window. At 1280 they are 208 and 320 wide, so that the table has
// its room between them.
float step_pane_width(const Layout& l) {
  if (l.tabbed) return std::round(std::clamp(l.w - 680, 320.0F, 400.0F));
  return std::round(std::clamp(320 + 0.4F * (l.w - 1280), 320.0F, 520.0F));
}

float script_width(const Layout& l, const LayoutWishes& wishes) {
  constexpr float kLeast = 208, kStage = 420;
  const float shared = l.w - step_pane_width(l);
  if (wishes.script_width > 0)
    return std::clamp(wishes.script_width, kLeast, std::max(kLeast, shared - kStage));
  return std::round(std::clamp(kLeast + 0.35F * (l.w - 1280), kLeast, 620.0F));
}

}  // namespace

float guide_margin(const Layout& l) { return l.lesson.w < 440 ? 20.0F : 32.0F; }

float prose_size(const Layout& l) {
  if (l.lesson.w < 440) return 16;
  return l.lesson.w < 530 || l.h < 820 ? 17 : 20;
}

namespace {

// Returns its width, which is 0 if there is none.
float add_left_pane(Layout& l, const LayoutWishes& wishes, float top, float height) {
  constexpr float kFaults = 312;
  l.has_faults = wishes.faults;
  l.has_script = wishes.script && !wishes.faults;
  const float script = script_width(l, wishes);
  const float width = wishes.faults ? kFaults : l.has_script ? script : 0;
  (wishes.faults ? l.faults : l.script) = {0, top, width, height};
  return width;
}

Layout layout_parts(float w, float h, const LayoutWishes& wishes) {
  constexpr float kHead = 44, kBanner = 52, kEm = 16;
  constexpr float kLeastStage = 270;  // in a shorter stage, the nodes' cards overlap
  constexpr float kBeside = 1080;     // width for ring and sequence side by side
  Layout l;
  l.w = w;
  l.h = h;
  l.tabbed = w < 70 * kEm - 0.5f;
  l.narrow = w < 45 * kEm;
  l.small = l.tabbed || h < 54 * kEm;
  if (wishes.demo) {
    l = wishes.parts ? demo_layout(l, wishes) : class_layout(l);
    return wishes.console ? with_console(l) : l;
  }
  l.notes = wishes.notes;
  if (l.notes) return l;
  if (wishes.guide) return guide_layout(l, wishes);
  constexpr float kQuickBeside = 1240, kQuickRow = 36;
  l.quick_beside = wishes.quick && w >= kQuickBeside;
  // Leave out the row of quick actions when charts need the height.
  if (wishes.quick && !l.quick_beside && !wishes.charts) l.quick_above = kQuickRow;
  const float time_h = kAboveTape + scene::tape_height(tape_form(h)) +
                       (wishes.footnote ? 20.0F : 2.0F) + l.quick_above +
                       static_cast<float>(wishes.lanes) * scene::kKeptLane;
  l.header = {0, 0, w, kHead};
  l.has_lesson_bar = wishes.lesson_bar;
  if (wishes.lesson_bar) l.lesson_bar = {0, kHead, w, kHead};
  if (wishes.banner) l.banner = {0, kHead + l.lesson_bar.h, w, kBanner};
  const float top = kHead + l.lesson_bar.h + l.banner.h;
  const float time_y = std::max(top, h - time_h);
  l.time = {0, time_y, w, std::max(1.0f, h - time_y)};
  const float body_h = std::max(1.0f, time_y - top);
  const float left = l.tabbed ? 0 : add_left_pane(l, wishes, top, body_h);
  float right = w, logs_h = rows_height(l, wishes, body_h);
  l.has_pane = !l.narrow && (wishes.compare ? !l.tabbed : wishes.pane);
  if (l.has_pane) {
    float pane_w = w >= 1800 ? 456 : 376;
    if (l.tabbed) pane_w = 340;
    if (wishes.step) pane_w = step_pane_width(l);
    constexpr float kLeast = 300, kStage = 420;  // minimum widths of the pane and the stage
    if (wishes.pane_width > 0)
      pane_w = std::clamp(wishes.pane_width, kLeast, std::max(kLeast, w - left - kStage));
    right = std::max(left + 100, w - pane_w);
    l.pane = {right, top, w - right, body_h};
  }
  if (wishes.logs_height > 0 && !l.narrow) {
    constexpr float kLogs = 140;
    logs_h = std::clamp(wishes.logs_height, kLogs, std::max(kLogs, body_h - kLeastStage));
  }
  // A small window lists the differences between branches beside the logs, so keep the logs open.
  const bool logs = wishes.logs || (wishes.compare && l.tabbed);
  if (!logs && !l.narrow) logs_h = 0;
  const float stage_w = right - left;
  l.beside = stage_w >= kBeside;
  l.stacked = !l.beside && !l.narrow && body_h >= kStacked;
  // Without a pane that could show the rows, the ring shrinks further.
  const float least_stage = l.has_pane || wishes.banner ? kLeastStage : 160;
  l.logs_aside = !l.narrow && !wishes.compare &&
                 (body_h - logs_h < least_stage || (wishes.both && !l.beside && l.stacked));
  // A proof is about the logs, so in a low window they push the ring out.
  if (wishes.banner && l.logs_aside && !l.has_pane && !wishes.both) {
    l.logs_aside = false;
    logs_h = body_h;
  }
  if (l.narrow) logs_h = std::min(logs_h, body_h * 0.44f);
  if (wishes.compare) logs_h = std::min(logs_h, body_h);
  const float logs_y = l.logs_aside ? time_y : time_y - logs_h;
  l.stage = {left, top, stage_w, std::max(1.0f, logs_y - top)};
  // On a short phone, a caption would leave no room for the pane's content.
  constexpr float kShortPhone = 560;
  const bool pane_first = wishes.compare || (wishes.page && body_h < kShortPhone);
  if (l.narrow && is_upright(w, h) && !pane_first) add_caption(l, body_h);
  const float lower_y = l.has_caption ? l.caption.bottom() + 4 : logs_y;
  const scene::Box lower{left, lower_y, stage_w, std::max(1.0f, time_y - lower_y)};
  if (l.narrow) {
    l.has_pane = true;
    l.pane = lower;
  } else if (!l.logs_aside && logs) {
    l.logs = lower;
    l.has_logs = true;
    if (wishes.compare) widen_compared_rows(l);
  }
  return with_step_table(with_class_stage(l, wishes), wishes);
}

}  // namespace

Layout layout_window(float w, float h, const LayoutWishes& wishes) {
  constexpr float kAskedAgain = 46;
  Layout l = layout_parts(w, h - wishes.foot, wishes);
  if (!wishes.asks_again || !l.guide || l.lesson.h < 3 * kAskedAgain) return l;
  l.asked_again = {l.lesson.x, l.lesson.y, l.lesson.w, kAskedAgain};
  l.lesson.y += kAskedAgain;
  l.lesson.h -= kAskedAgain;
  return l;
}

}  // namespace ui

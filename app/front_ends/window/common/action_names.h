// The actions that the shared code or a lower feature names, as in a button. Their rows are in the
// folders given here.
#pragma once

#include "app/front_ends/window/common/actions.h"

namespace ui::action {

// features/watch
inline constexpr Action kOneEvent{"session.event"};
inline constexpr Action kOneTick{"session.tick"};
inline constexpr Action kEventBack{"session.event_back"};
inline constexpr Action kTickBack{"session.tick_back"};
inline constexpr Action kUndo{"session.undo"};
inline constexpr Action kRedo{"session.redo"};
inline constexpr Action kBookmark{"session.bookmark"};
inline constexpr Action kBranches{"session.branches"};
inline constexpr Action kWatchMode{"view.watch"};

// features/step
inline constexpr Action kNextAtNode{"session.next_at_node"};
inline constexpr Action kStepMode{"view.step"};

// app/addons/own_raft
inline constexpr Action kOwnCore{"session.own_core"};
inline constexpr Action kEditCheck{"checks.edit"};
inline constexpr Action kLeaveCheck{"checks.back"};

// features/lessons
inline constexpr Action kLessons{"lesson.list"};
inline constexpr Action kLessonGoOn{"lesson.go_on"};
inline constexpr Action kLessonReturn{"lesson.menu_return"};

// features/sharing
inline constexpr Action kExport{"file.export"};
inline constexpr Action kCopySlide{"story.copy_slide"};

// features/lectures
inline constexpr Action kBlack{"lecture.black"};

// features/welcome
inline constexpr Action kWelcome{"help.welcome"};

// shell
inline constexpr Action kNewRun{"file.new"};
inline constexpr Action kOpen{"file.open"};
inline constexpr Action kExamples{"file.examples"};
inline constexpr Action kSave{"file.save"};
inline constexpr Action kSaveAs{"file.save_as"};
inline constexpr Action kSaveRecording{"file.save_recording"};
inline constexpr Action kKeepFolder{"file.keep"};
inline constexpr Action kQuit{"file.quit"};
inline constexpr Action kEnglish{"view.english"};
inline constexpr Action kChinese{"view.chinese"};
inline constexpr Action kPalette{"help.palette"};
inline constexpr Action kEscape{"escape"};

}  // namespace ui::action

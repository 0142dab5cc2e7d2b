// What Story's panels can ask for. Steps and questions count from 0.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <variant>

#include "app/explaining/why/question.h"
#include "app/teaching/lesson/outline/span.h"

namespace ui {

class Common;
class Storytelling;

namespace in_story {

// The buttons that need no values.
enum class Button : std::uint8_t {
  kPlayOrPause,
  kEndStepHere,
  kTrimHere,
  kTrimLulls,
  kAddPress,
  kRemoveWayIn,
  kAddQuestion,
  kDropQuestion,
  kRecordAgain,
  kTryAsLearner,
  kSave,
  kDraftAgain,
  kDraftChosen,
  kBackToStory,
  kAddNewPart,
  kDeclineNewPart,
  kEditAnyway,
  kKeepAnswer,
};

// --- From Watch
struct MakeLesson {
  why::Question question{};
  std::uint64_t event = 0;  // if set, the lesson is about this event's decision instead
};

// --- The start screen
struct AtStart {
  enum class What : std::uint8_t {
    kChooseCard,   // `number` is that of story_cards::StoryOffer::card()
    kAddPoint,     // likewise
    kRemovePoint,  // likewise
    kShowAllPoints,
    kPutBack,   // `number` is a place in the strip of commands
    kLeaveOut,  // likewise
    kStopSearch,
    kResumeSearch,
  };
  What what = What::kChooseCard;
  std::size_t number = 0;
};

// --- Steps
struct ChooseStep {
  std::size_t step = 0;
};
struct JoinWithNext {
  std::size_t step = 0;
};
struct RemoveStep {
  std::size_t step = 0;
};
struct ToggleFocus {
  std::string item;
};
// One of the two is set.
struct AddCloseUp {
  std::uint64_t message = 0;
  raft::NodeId node{};
};
struct SwitchCloseUp {
  bool on = false;
};
struct AddTextSlide {
  std::size_t place = 0;
};
struct ShowRing {
  bool ring = false;
};
struct RemovePress {
  std::size_t field = 0;  // index into the fields of Storytelling::typed
};
struct SetPicture {
  std::size_t step = 0;
  bool logs = false;
};
struct SetWayIn {
  std::size_t offer = 0;  // index into Storytelling::ways_in()
};

// --- Questions and tasks
struct RewordQuestion {
  std::size_t step = 0, question = 0;
};
struct RemoveQuestion {
  std::size_t step = 0, question = 0;
};
struct MakeTask {
  std::size_t task = 0;  // index into Storytelling::tasks()
};
struct RemoveTask {
  std::size_t step = 0;
};

// --- The tape
struct GoTo {
  sim::Instant at;
};
// Shows the moment under a handle that is being dragged. The chosen step stays.
struct DragHandle {
  sim::Instant at;
};
// These two put a handle down at the moment that is shown.
struct MoveStepEnd {
  std::size_t step = 0;
};
struct MoveTrimEdge {
  story::Span trim;
  bool start = true;
};
struct Untrim {
  story::Span trim;
};

}  // namespace in_story

struct InStory {
  std::variant<in_story::Button, in_story::ChooseStep, in_story::JoinWithNext, in_story::RemoveStep,
               in_story::ToggleFocus, in_story::AddCloseUp, in_story::RemovePress,
               in_story::SetPicture, in_story::SetWayIn, in_story::RewordQuestion,
               in_story::RemoveQuestion, in_story::MakeTask, in_story::RemoveTask, in_story::GoTo,
               in_story::DragHandle, in_story::MoveStepEnd, in_story::MoveTrimEdge,
               in_story::Untrim, in_story::AtStart, in_story::MakeLesson, in_story::SwitchCloseUp,
               in_story::AddTextSlide, in_story::ShowRing>
      what;
};

// Errors appear as a notice.
void carry_out(const InStory& request, Storytelling& story);
void carry_out(const InStory& request, Common& app);

}  // namespace ui

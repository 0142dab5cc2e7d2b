#include "app/front_ends/window/state/shown.h"

#include <array>

#include "app/support/words/tr.h"

namespace ui {
namespace {

using words::tr;
using words::tr_later;

constexpr Shows joined(std::initializer_list<Shows> sets) {
  Shows all;
  for (const Shows set : sets) all.add_all(set);
  return all;
}

constexpr Shows kDrawnLogs{Show::kSetUp, Show::kPractice};
constexpr Shows kHideTheRun = joined({kDrawnLogs, {Show::kStory}});
constexpr Shows kOtherModes = joined({kHideTheRun, {Show::kStep}});
constexpr Shows kCourse{Show::kCourse};
constexpr Shows kGuides{Show::kLesson, Show::kPuzzle};
constexpr Shows kForAClass{Show::kDemo, Show::kNotes};
constexpr Shows kGoWithTheRun =
    joined({kHideTheRun,
            kGuides,
            kCourse,
            {Show::kProof, Show::kTrial, Show::kCheck, Show::kAllTools, Show::kComparison}});

struct ShowRow {
  Show show = Show::kWatch;
  Shows closes{};            // when it opens
  Shows covers{};            // these wait out of sight until it closes
  const char* missing = "";  // why an action that needs it is disabled
};

// clang-format off
constexpr std::array<ShowRow, static_cast<std::size_t>(Show::kCount)> kShowRows = {{
    {.show = Show::kWatch, .closes = joined({kOtherModes, kCourse})},
    {.show = Show::kStep, .closes = joined({kOtherModes, kCourse}), .missing = tr_later("Switch to Step first")},
    {.show = Show::kSetUp, .closes = joined({kOtherModes, kCourse, {Show::kProof, Show::kCheck}}), .missing = tr_later("Switch to Draw logs first")},
    {.show = Show::kPractice, .closes = joined({kOtherModes, kCourse, {Show::kProof, Show::kCheck}})},
    // Story opens the lesson for editing.
    {.show = Show::kStory, .closes = joined({kOtherModes, kCourse, {Show::kLesson, Show::kTrial, Show::kProof, Show::kCheck}}), .missing = tr_later("Switch to Story first")},
    {.show = Show::kProof, .closes = kGoWithTheRun, .missing = tr_later("Click Show me in Draw logs first")},
    {.show = Show::kTrial},
    {.show = Show::kCheck, .closes = kGoWithTheRun, .missing = tr_later("No check of your core is open")},
    {.show = Show::kLesson, .closes = kGoWithTheRun, .covers = {Show::kStep}, .missing = tr_later("No lesson is open")},
    {.show = Show::kPuzzle, .closes = kGoWithTheRun, .covers = {Show::kStep}, .missing = tr_later("No puzzle is open")},
    {.show = Show::kAllTools},
    {.show = Show::kComparison, .closes = kCourse, .covers = kOtherModes, .missing = tr_later("No two branches are compared")},
    {.show = Show::kCourse, .closes = {Show::kComparison}, .covers = kOtherModes},
    {.show = Show::kDemo, .closes = joined({kCourse, {Show::kComparison}}), .covers = {Show::kStep, Show::kStory}},
    {.show = Show::kNotes, .closes = {Show::kDemo}, .covers = {Show::kStep, Show::kStory}},
    {.show = Show::kLecture, .closes = kCourse, .missing = tr_later("No lecture is open")},
    // A mode that only waits must not come back while the game goes on.
    {.show = Show::kGame, .closes = joined({kHideTheRun, kCourse, {Show::kComparison}})},
}};
// clang-format on

constexpr bool rows_are_in_order() {
  for (std::size_t i = 0; i < kShowRows.size(); ++i) {
    if (static_cast<std::size_t>(kShowRows[i].show) != i) return false;
  }
  return true;
}
static_assert(rows_are_in_order());

const ShowRow& row_of(Show show) { return kShowRows[static_cast<std::size_t>(show)]; }

// While one of `in` is in sight, `shows` cannot open and `uses` are disabled.
struct Refusal {
  Shows in;
  Shows shows{};
  SetOf<Use> uses{};
  const char* why;
};

constexpr const char* kNoRunYet =
    tr_later("Draw logs has no run yet. Play from here, or go back to Watch");
constexpr const char* kCloseTheGuide = tr_later("Close the lesson or puzzle first");
constexpr const char* kFindItYourself =
    tr_later("In a lesson or a puzzle, the answer is yours to find");

// The first row that applies gives the reason.
// clang-format off
constexpr auto kRefusals = std::to_array<Refusal>({
    {.in = kDrawnLogs, .shows = {Show::kComparison, Show::kGame}, .uses = {Use::kRun, Use::kCaption, Use::kSharing, Use::kOtherRun}, .why = kNoRunYet},
    {.in = {Show::kSetUp}, .uses = {Use::kPageDown}, .why = kNoRunYet},
    {.in = {Show::kPractice}, .uses = {Use::kUndo, Use::kOptions, Use::kSaving}, .why = kNoRunYet},
    {.in = {Show::kStory}, .shows = {Show::kComparison}, .uses = {Use::kRun, Use::kPageDown, Use::kOptions, Use::kCaption, Use::kOtherRun},
     .why = tr_later("This does not work in Story. Go back to Watch first")},
    {.in = {Show::kStory}, .shows = {Show::kGame}, .why = tr_later("Go back to Watch first")},
    {.in = {Show::kProof}, .shows = {Show::kCheck}, .uses = {Use::kOtherRun}, .why = tr_later("Keep this run first, or press Esc")},
    {.in = {Show::kCheck}, .shows = {Show::kGame}, .uses = {Use::kOtherRun}, .why = tr_later("Go back to your own run first")},
    {.in = {Show::kCheck}, .uses = {Use::kCommand, Use::kUndo, Use::kOptions, Use::kCaption}, .why = tr_later("A check is read-only. Edit a copy, or go back to your run")},
    {.in = kGuides, .shows = {Show::kStep}, .why = tr_later("Step would give answers away. Close the lesson or puzzle first")},
    {.in = kGuides, .shows = kDrawnLogs, .why = kCloseTheGuide},
    {.in = kGuides, .uses = {Use::kQuestion}, .why = kFindItYourself},
    {.in = {Show::kPuzzle}, .shows = {Show::kStory}, .why = kCloseTheGuide},
    {.in = {Show::kPuzzle}, .shows = {Show::kGame}, .why = tr_later("Time stands still in a puzzle: choose what happens next")},
    {.in = {Show::kPuzzle}, .uses = {Use::kOptions, Use::kCaption}, .why = tr_later("A puzzle allows only its moves")},
    {.in = kForAClass, .shows = {Show::kStep, Show::kStory}, .uses = {Use::kLookInside}, .why = tr_later("Leave the class picture and the notes first")},
    {.in = {Show::kDemo}, .shows = joined({kCourse, {Show::kComparison}}), .why = tr_later("Leave the class picture first")},
    {.in = {Show::kComparison}, .shows = kOtherModes, .uses = {Use::kCommand}, .why = tr_later("two branches are compared: Esc first, then act")},
    {.in = {Show::kGame}, .shows = joined({kHideTheRun, {Show::kCheck}}), .why = tr_later("End the class's game first")},
    {.in = joined({kForAClass, kHideTheRun, {Show::kComparison}}), .uses = {Use::kQuestion, Use::kQuestionAfterLesson},
     .why = tr_later("This view has no room for an answer")},
});
// clang-format on

}  // namespace

Show Shown::mode() const {
  for (const Show mode : {Show::kStep, Show::kSetUp, Show::kPractice, Show::kStory}) {
    if (has(mode)) return mode;
  }
  return Show::kWatch;
}

std::string Shown::why_not(Show wanted) const {
  if (has(wanted)) return "";
  for (const Refusal& row : kRefusals) {
    if (row.shows.has(wanted) && in_sight_.has_any(row.in)) return tr(row.why);
  }
  return "";
}

std::string Shown::why_not(Use wanted) const {
  for (const Refusal& row : kRefusals) {
    if (row.uses.has(wanted) && in_sight_.has_any(row.in)) return tr(row.why);
  }
  return "";
}

std::string Shown::why_missing(Show needed) const {
  return has(needed) ? "" : tr(row_of(needed).missing);
}

void Shown::open(Show show) {
  open_.remove_all(row_of(show).closes);
  if (show != Show::kWatch) open_.add(show);
  find_what_is_in_sight();
}

void Shown::close(Show show) {
  open_.remove_all({show});
  find_what_is_in_sight();
}

void Shown::leave_run() {
  open_.remove_all(kGoWithTheRun);
  find_what_is_in_sight();
}

void Shown::find_what_is_in_sight() {
  in_sight_ = open_;
  for (const ShowRow& row : kShowRows) {
    if (open_.has(row.show)) in_sight_.remove_all(row.covers);
  }
  if (!in_sight_.has_any(kOtherModes)) in_sight_.add(Show::kWatch);
}

}  // namespace ui

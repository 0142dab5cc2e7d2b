// What the window shows, as one value. The table in shown.cc says what happens when one more thing
// opens, and what is refused where. Menus, keys and buttons all get their answers from it.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>

namespace ui {

// A thing that the window can show.
enum class Show : std::uint8_t {
  // The modes. One of them is always in sight.
  kWatch,
  kStep,
  kSetUp,
  kPractice,
  kStory,
  // What a run can come with. These close when another run opens.
  kProof,  // a run that proves an answer of Draw logs or Practice; the user's run waits
  kTrial,  // a story that is played as a lesson; the user's run waits
  kCheck,  // a behaviour or a small case with the user's core; the user's run waits
  kLesson,
  kPuzzle,
  kAllTools,  // Watch stands in for the screen of the lesson or puzzle
  kComparison,
  kCourse,  // it fills the window
  // In front of a class.
  kDemo,
  kNotes,
  kLecture,
  kGame,
  kCount
};

// A kind of action that is not allowed everywhere.
enum class Use : std::uint8_t {
  kAnything,             // always allowed, such as the choice of a theme
  kRun,                  // looks at the run, moves it or changes it
  kCommand,              // sends a command to the cluster
  kPageDown,             // goes on to the next moment, step or problem
  kUndo,                 // in the run, the drawing or the story
  kOptions,              // Raft's options, of the run or of the drawing
  kCaption,              // adds one to the run
  kSaving,               // saves the run, the drawing or the story
  kSharing,              // shares the run or the story
  kOtherRun,             // makes a new run from this one, by a search or with an own core
  kQuestion,             // asks why
  kQuestionAfterLesson,  // the same, when the open lesson is finished
  kLookInside,           // goes from a finished lesson to Step
  kCount
};

// A set of the values of Show or of Use.
template <class Member>
class SetOf {
 public:
  constexpr SetOf(std::initializer_list<Member> members = {}) {
    for (const Member member : members) add(member);
  }
  constexpr void add(Member member) { bits_ |= 1U << static_cast<unsigned>(member); }
  constexpr void add_all(SetOf other) { bits_ |= other.bits_; }
  constexpr void remove_all(SetOf other) { bits_ &= ~other.bits_; }
  constexpr bool has(Member member) const { return has_any({member}); }
  constexpr bool has_any(SetOf other) const { return (bits_ & other.bits_) != 0; }
  bool operator==(const SetOf&) const = default;

 private:
  std::uint32_t bits_ = 0;
};
using Shows = SetOf<Show>;

class Shown {
 public:
  // True if the thing is in sight.
  bool has(Show show) const { return in_sight_.has(show); }
  // Also true while it waits, as Step does while a lesson is open.
  bool is_open(Show show) const { return has(show) || open_.has(show); }
  // The mode that is in sight.
  Show mode() const;
  // True in the editor and in Practice.
  bool sets_up() const { return in_sight_.has_any({Show::kSetUp, Show::kPractice}); }
  bool hides_run() const { return sets_up() || has(Show::kStory); }

  // Each returns a sentence for the user, or an empty string if nothing is in the way.
  std::string why_not(Show wanted) const;
  std::string why_not(Use wanted) const;
  std::string why_missing(Show needed) const;

  // Closes what the thing replaces. It does not ask why_not(): a link may choose Step in demo mode,
  // and Step then waits.
  void open(Show show);
  void close(Show show);
  // Closes what belongs to the run or hides it, because the user wants to see another run.
  void leave_run();

  bool operator==(const Shown&) const = default;

 private:
  void find_what_is_in_sight();

  Shows open_;  // never has kWatch, which is in sight when no other mode is
  Shows in_sight_{Show::kWatch};
};

}  // namespace ui

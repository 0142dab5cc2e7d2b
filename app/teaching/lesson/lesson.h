// The data of a lesson file: steps with prose, commands, goals and predictions. docs/lessons.md
// describes the format.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/simulation/cluster/compiled_once.h"
#include "app/simulation/cluster/config.h"
#include "app/simulation/scenario/statement.h"
#include "app/teaching/lesson/front_matter.h"
#include "app/teaching/lesson/markdown.h"
#include "app/teaching/lesson/slider.h"
#include "raft/result.h"

namespace session {
struct Recording;
}

namespace lesson {

// A step's goal must hold within this time after the author's solution (the "model answer") has
// been played.
inline constexpr sim::Duration kGoalPatience{200'000};

struct Prose {
  std::vector<Block> blocks;
};

enum class Doing : std::uint8_t {
  kShown,   // `raft`
  kByHand,  // `raft do`: the learner does it, and the block holds the model answer
  kHidden,  // `raft hidden`
};

struct Commands {
  Doing doing = Doing::kShown;
  std::size_t line = 1;  // line of the opening fence
  std::string source;    // as written; it is shown, and compared with translations
  std::vector<scenario::Statement> statements;
};

// How a task offers its model answer.
enum class Buttons : std::uint8_t {
  kAfterHint,
  kShown,   // `buttons: shown`
  kChoice,  // among the moves of its `try:` lines
};

struct Goal {
  std::size_t line = 1;
  std::string source;  // without the words after `say:`, which a translation changes
  scenario::Predicate predicate;
  scenario::Place place;  // where the predicate is in the file
  Text sentence{};        // from `say:`; may be empty
  Buttons buttons = Buttons::kAfterHint;
  std::vector<sim::Command> others{};  // from `try:`
};

struct Hint {
  std::size_t line = 1;
  std::vector<Block> blocks;
};

struct Choice {
  std::size_t line = 1;
  bool marked = false;  // the answer key: the author wrote [x]
  bool right = false;   // the same as `marked`, until judge() lets the run decide
  Text text;
  Text comment;  // shown after the learner chooses this option; may be empty
  std::optional<scenario::Predicate> holds;
  scenario::Place place;  // where the predicate is in the file
};

struct Predict {
  std::size_t line = 1;
  std::size_t step = 0;   // index of the step that contains it
  std::size_t index = 0;  // position among the lesson's questions; the same in a translation
  std::string source;
  Text question;
  std::vector<Choice> choices;  // two or more, one or more of them right
  // From the line `stored:`: the number that each option has in stored answers, counted from 1.
  // Empty if that is its place.
  std::vector<std::uint64_t> stored;
};

enum class FocusKind : std::uint8_t { kNode, kLink, kLog, kPanel, kShow };
struct FocusItem {
  FocusKind kind = FocusKind::kNode;
  sim::NodeId node;         // for kNode; for kLink, the sender
  sim::NodeId to;           // for kLink: the receiver
  std::uint64_t index = 0;  // for kLog: the entry's index; for `show premise`: the count
  std::string panel;        // for kPanel: ring, sequence, logs, …; for kShow: commit, match, …
  std::uint64_t message = 0;  // for `show message m12`: its id
  bool operator==(const FocusItem&) const = default;
};
struct Focus {
  std::size_t line = 1;
  std::string source;
  std::vector<FocusItem> items;
};

// The values that a lesson can hide while a question is open.
enum class Coverable : std::uint8_t {
  // These belong to one node.
  kTerm,
  kVote,
  kLog,     // includes the durable, commit and applied indexes
  kCommit,  // includes the applied index
  kStore,
  kMatch,  // what a leader knows of its followers
  // These belong to the whole run.
  kClients,
  kMessages,  // the contents of messages
  kForecast,  // what will happen when a message arrives
  kMajority,  // the size of a majority, and which side of a partition has one
  kChecks,
};
inline constexpr std::size_t kCoverables = 11;

struct CoverItem {
  Coverable what = Coverable::kTerm;
  sim::NodeId node;  // 0: all nodes, or a run-wide value
  bool operator==(const CoverItem&) const = default;
};
// Hides values until the next question is answered. docs/lessons.md says when the hiding begins.
struct Cover {
  std::size_t line = 1;
  std::string source;
  std::vector<CoverItem> items;  // empty: the learner should read the answer off the screen
};

using Part = std::variant<Prose, Commands, Goal, Hint, Predict, Focus, Slider, Cover>;

struct Step {
  std::size_t line = 1;
  std::string title;
  std::vector<Part> parts;
  std::vector<Block> notes;  // `raft notes`: shown to the lecturer, never to the learner
  std::vector<Block> wall;   // `raft wall`: shown to a class instead of the prose
  Text heading{};            // the title with its styles; empty if the step has no heading
  // The part with which each beat begins. A beat has a sentence, which begins its first Prose, and
  // the blocks up to the next one. Empty if the step is shown as a whole.
  std::vector<std::size_t> beats{};
  std::vector<std::string> answers{};  // `raft answers`: the students' questions that it answers

  const Goal* goal() const;
  // Returns the model answer, or null if the step has no `raft do` block.
  const Commands* by_hand() const;
};

// `raft opening`: something to try before the first step, on the lesson's web page only. It has a
// run of its own.
struct Opening {
  std::vector<Block> prose;
  sim::ClusterConfig config;
  Commands commands;
};

// `raft step`: the event of the lesson's own run that the learner can open in Step afterwards.
struct WayIn {
  std::size_t line = 1;
  std::string stop;       // a stop's name or a predicate, as written
  std::uint64_t hit = 0;  // counted from 1; 0: the last one
  Text text;              // what to look at
};

// Where a lesson is read. The prose of `raft window` and `raft page` blocks appears in one of them.
enum class Medium : std::uint8_t { kWindow, kPage };

struct Lesson {
  RAFTARIUM_COMPILED_ONCE(Lesson);

  std::string file;  // the path to show in errors
  std::string title;
  std::string goal;
  std::uint64_t minutes = 1;
  std::vector<std::uint64_t> needs;
  std::vector<std::string> names;  // what a class calls n1, n2 and so on; may be empty
  std::vector<Step> steps;         // one or more
  Card card;
  bool close_ups = true;  // see FrontMatter
  std::optional<Opening> opening;
  std::optional<WayIn> way_in;

  // These three fields come from header lines, such as `nodes 3`, in the first block of commands.
  sim::ClusterConfig config;
  bool nodes_given = false;
  std::optional<std::string> disk_images;  // a folder, relative to the lesson's folder
  // From the block `raft core`: the run of an own core, whose answers the nodes repeat. May be
  // null.
  std::shared_ptr<const session::Recording> core;
};

// Returns the parts of one kind in their order: parts_of<Hint>(step).
template <class Kind>
std::vector<const Kind*> parts_of(std::span<const Step> steps) {
  std::vector<const Kind*> out;
  for (const Step& step : steps) {
    for (const Part& part : step.parts) {
      if (const auto* found = std::get_if<Kind>(&part)) out.push_back(found);
    }
  }
  return out;
}
template <class Kind>
std::vector<const Kind*> parts_of(const Step& step) {
  return parts_of<Kind>(std::span(&step, 1));
}

// What one click shows: a beat, or a whole step that has none. It has the parts before `end`.
struct Beat {
  std::size_t step = 0, first = 0, end = 0;
  bool operator==(const Beat&) const = default;
};
std::vector<Beat> beats_of(const Lesson& lesson);
// Returns null if the beat is a whole step.
const Text* sentence_of(const Lesson& lesson, const Beat& beat);

struct Parsed {
  std::optional<Lesson> lesson;     // none if there are errors
  std::vector<std::string> errors;  // "FILE:LINE: …" or "FILE:LINE:COL: …", in the order of lines
};

Parsed parse_lesson(std::string_view text, const std::string& file,
                    Medium medium = Medium::kWindow);

// Returns an error for each place where the translation differs in more than wording. The errors
// name the translation's file and line.
std::vector<std::string> differences(const Lesson& original, const Lesson& translation);

}  // namespace lesson

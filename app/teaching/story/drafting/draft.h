// Turns a run into the first draft of a lesson.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "app/simulation/session/recording.h"
#include "app/simulation/session/session.h"
#include "app/teaching/story/points/point.h"
#include "app/teaching/story/questions/questions.h"

namespace story {

class BlameSearches;

// A longer run keeps its weightiest stretch of this many steps, and its marks. The rest is trimmed.
inline constexpr std::size_t kMostDraftSteps = 40;

struct DraftOptions {
  std::size_t questions = 0;  // fewer if the run offers no more
  std::string file{};         // the lesson's path, which names the folder of its databases
  sim::Position after{};      // if set, the first step ends here
  // If it returns false, a point's draft fails with kUnavailable. A draft of everything only stops
  // its searches, and its last step says so.
  session::Progress progress{};
  // The points to show, as this run has them. None: everything, in order. A point's main question
  // counts among `questions`, and is asked even if that is 0.
  std::vector<Point> points{};
  std::string name{};  // of the run. It is the title if the run has no title and no point
  // The events of commands that the point needs only by chance. Their time is skipped.
  std::vector<std::uint64_t> by_chance{};
  bool close_ups = true;
  // If set, a long search for a cause is left there, and the draft fails with kUnavailable.
  BlameSearches* later = nullptr;
};

struct DraftStep {
  sim::Position end{};
  words::Phrase title{}, text{};
  std::string caption{};  // the teacher's words, which follow the text
  std::string focus{};
  std::vector<Question> questions{};  // they are asked at the end, about the next step
  sim::Position shown_from{};         // what comes before is trimmed
  words::Phrase notes{};              // for the lecturer
  // True if no time passes, and a close-up shows how the step before has come about.
  bool close_up = false;
  std::uint64_t message = 0;  // the one that the close-up opens; 0: it opens a node
  std::uint64_t event = 0;    // whose decision it shows; 0: it shows how things stand
  bool is_link = false;       // that decision is in the chain of a point
};

struct Draft {
  words::Phrase title{}, subtitle{};
  std::vector<DraftStep> steps{};
  std::string markdown{};      // the lesson that has these steps
  std::size_t point_step = 0;  // the step whose picture shows the first chosen point
};

// Drafts the active branch as a lesson with the same run, in the current language. Each step
// shows one decision, and ends while its messages fly. Bookmarks and captions add steps. The first
// violation always has a step of its own. Errors: those of session::scenario_text();
// kInvalidArgument if the run is too long for a lesson; kNotFound if it ends before a point.
// A point's lesson ends as soon as the point, the last command and the last mark are told.
Result<Draft> draft_with_steps(const session::Recording& recording, const DraftOptions& options);
// Returns only the Markdown.
Result<std::string> draft(const session::Recording& recording, const DraftOptions& options);

// Writes a lesson. If it boots from databases, writes `images` to the folder that it names.
Status save(const std::string& path, const std::string& text, const session::DiskImages& images);

}  // namespace story

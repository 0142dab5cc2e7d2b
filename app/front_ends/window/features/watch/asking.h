// The question that is open in the right pane. Its answer follows the run, also back in time.
#pragma once

#include <optional>
#include <string>

#include "app/explaining/why/answer.h"
#include "app/front_ends/window/features/watch/experimenting.h"
#include "app/front_ends/window/state/waiting.h"

namespace ui {

class Playback;
struct UiState;

class Asking {
 public:
  // The references must outlive this object. `wait` shows the progress of a long search.
  Asking(session::Session& session, UiState& state, Playback& playback, Wait wait);

  // Returns why no question can be asked now, or an empty string.
  std::string why_not() const;
  // Pauses the run and opens the answer. Errors: why_not(), or those of why::answer().
  Status ask(const why::Question& question);
  void close() { open_.reset(); }
  // Call it each frame, before the panels are drawn.
  void follow();
  // Searches for a run in which the missing thing happens, and plays it as a new branch.
  void show_way_on();
  // Searches for the commands that the violation needs: that of the open question, or else the one
  // that is chosen in the page "Checks".
  void find_needs();
  Experimenting& experiments() { return experiments_; }
  const Experimenting& experiments() const { return experiments_; }

  struct Open {
    why::Question question;
    sim::Position asked_at;
    // Empty while the run is at a moment that lacks the question's node, entry or request.
    std::optional<why::Answer> answer;
    words::Phrase searched{};  // the result of the search, while the run that it found is shown
    std::optional<raft::MistakeSet> acting{};  // as it was given to why::answer()
  };
  // Null if no question is open.
  const Open* open() const { return open_ ? &*open_ : nullptr; }

 private:
  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Wait wait_;
  Experimenting experiments_;
  bool mistakes_tested_ = false;  // at the moment that the answer is about
  std::optional<Open> open_;
  std::uint64_t run_ = 0;  // Playback::runs() when the question was asked
  // The moment that the answer is about. Time may pass without an event.
  sim::Cluster::Moment moment_;
  sim::Position position_;
  // The branch that the search has left the run on, and the end of its way there.
  std::string way_branch_;
  sim::Position way_end_;
};

}  // namespace ui

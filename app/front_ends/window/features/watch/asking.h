// The question that is open in the right pane. Its answer follows the run, also back in time.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/why/other_run.h"
#include "app/front_ends/window/features/watch/experimenting.h"
#include "app/front_ends/window/state/waiting.h"

namespace scene {
struct TapeInput;
}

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
  // Asks for the link's own causes. go_back() returns to the question that was open, at its moment.
  Status ask_in_turn(const why::Link& link);
  Status go_back();
  // Goes to a moment that the answer names. The answer stays as it is until the run moves on.
  void visit(const sim::Position& at);
  bool can_try_without() const;
  // Asks again in the other run, and notes the answer in Open::tried.
  void try_other_run(const why::OtherRun& change);
  // A panel calls this in each frame in which the pointer is on a value.
  void point_at(const why::Question& question);
  // Asks about the value under the pointer. If the pointer has stayed since the last question, goes
  // one link back in its chain instead. Returns false if there is neither a value nor a question.
  bool ask_or_walk_back();
  bool has_subject() const { return pointed_ || open_; }
  // Numbers the links of the shown chain on the tape.
  void mark_tape(scene::TapeInput& tape) const;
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

  struct Asked {
    why::Question question;
    sim::Position at;
  };
  struct Visit {
    why::Answer answer;
    sim::Position from, to;
  };
  struct Open {
    why::Question question;
    sim::Position asked_at;
    // Empty while the run is at a moment that lacks the question's node, entry or request.
    std::optional<why::Answer> answer;
    words::Phrase searched{};  // the result of the search, while the run that it found is shown
    std::optional<raft::MistakeSet> acting{};  // as it was given to why::answer()
    std::optional<Visit> visit{};
    std::vector<Asked> earlier{};  // the questions that have led to this one, oldest first
    std::map<why::OtherRun, words::Phrase> tried{};
    bool shows_way = false;  // the search has found a run, and `searched` is about that

    // Returns the answer that the pane shows, or null.
    const why::Answer* shown() const {
      return visit ? &visit->answer : answer ? &*answer : nullptr;
    }
  };
  // Null if no question is open.
  const Open* open() const { return open_ ? &*open_ : nullptr; }

 private:
  // Returns the moment that the shown answer is about.
  sim::Position shown_moment() const { return open_->visit ? open_->visit->from : position_; }
  Status ask_at(const Asked& asked, std::vector<Asked> earlier);
  // Shows the waiting screen if the search has taken long. Returns false if the user cancels it.
  session::Progress patience() const;

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Wait wait_;
  Experimenting experiments_;
  bool mistakes_tested_ = false;  // at the moment that the answer is about
  std::optional<Open> open_;
  std::optional<why::Question> pointed_;
  std::pair<float, float> pointer_, pointer_at_question_;
  std::uint64_t run_ = 0;  // Playback::runs() when the question was asked
  // The moment that the answer is about. Time may pass without an event.
  sim::Cluster::Moment moment_;
  sim::Position position_;
  std::string branch_;
  // The branch that the search has left the run on, and the end of its way there.
  std::string way_branch_;
  sim::Position way_end_;
};

}  // namespace ui

// Explains the scenario's verdict beside the frames: why it fails, which lines it depends on, and
// how other seeds end. It works only while Step is open.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>

#include "app/explaining/script/trials.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/state/waiting.h"

namespace script {
class Inquiry;
struct Explanation;
}  // namespace script

namespace ui {

class Scripting;

class Diagnosing {
 public:
  using Only = script::Trials::Only;

  // The references must outlive this object. `wait` is shown while an own core does not answer.
  Diagnosing(const session::Session& session, const UiState& state, const Scripting& scripting,
             Wait wait);
  ~Diagnosing();

  // Call it once per frame, after Scripting::follow() and before the frame begins.
  void work();
  bool busy() const;
  // Sets how long the lines, and then the seeds, are tried without a click.
  void set_allowance(double seconds) { allowance_ = seconds; }

  // This is about the shown run, which may be a trial. Null unless that has failed.
  const script::Explanation* explanation() const;
  bool is_explaining() const { return inquiry_ != nullptr && !explained_; }
  // These are about the text itself, also during a trial. Null if there are none.
  const script::Trials* trials() const;
  // True if the lines or the seeds are not all tried, and go on only after allow().
  bool waits_for_click(Only which) const;
  // True if they go on because of allow(), and so without a limit.
  bool is_unlimited(Only which) const;
  // Lets them run to their end, or stops them.
  void allow(Only which, bool allowed);

  // The tab Result also lists the lines that make no difference.
  bool lists_all_lines = false;

 private:
  bool may_work() const;
  bool needs_inquiry() const;
  bool needs_trials() const;
  bool has_time_for(Only which) const;
  void begin_trials();
  void share_results();

  const session::Session& session_;
  const UiState& state_;
  const Scripting& scripting_;
  Wait wait_;
  std::uint64_t outcomes_ = 0, own_outcomes_ = 0;  // those of Scripting that the results belong to
  std::unique_ptr<script::Inquiry> inquiry_;
  std::unique_ptr<script::Explanation> shown_;  // the inquiry's, without the cleared faults
  bool explained_ = false;
  std::unique_ptr<script::Trials> trials_;
  double allowance_ = 2, line_seconds_ = 0,
         seed_seconds_ = 0;  // the last two: the time that is left
  std::chrono::steady_clock::time_point slice_began_;
};

}  // namespace ui

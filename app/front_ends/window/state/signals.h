// Shared code cannot see the features. It sends these signals instead, and each feature that
// listens brings its own state up to date.
#pragma once

#include <functional>
#include <string_view>
#include <utility>
#include <vector>

namespace ui {

template <class... Values>
class Signal {
 public:
  void listen(std::function<void(Values...)> listener) {
    listeners_.push_back(std::move(listener));
  }
  void send(Values... values) const {
    for (const auto& listener : listeners_) listener(values...);
  }

 private:
  std::vector<std::function<void(Values...)>> listeners_;
};

struct Signals {
  Signal<> new_run;  // another run is about to be shown
  Signal<> rerun;    // the run has been played again, after an edit or with another core
  Signal<> jump;     // the run shows another moment, without having passed through those between
  // The user wants to see the pane with this name: "node", "event", "tick" or "result".
  Signal<std::string_view> pane_wanted;
};

}  // namespace ui

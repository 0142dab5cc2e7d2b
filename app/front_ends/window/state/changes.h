// Keeps the nodes as they were before the last step, so that panels can light what it changed.
#pragma once

#include <memory>

#include "app/simulation/cluster/view.h"

namespace presenting {
struct EarlierRows;
}

namespace ui {

class Changes {
 public:
  // Call remember() before a step and note() after it.
  void remember(const sim::ClusterView& view);
  void note() { shown_ = remembered_; }
  // Removes the highlights. Call it when time runs.
  void unmark() { shown_.reset(); }
  // Drops all remembered state. Call it after a jump in time.
  void forget() { *this = {}; }

  // Null if nothing is to be lit.
  const presenting::EarlierRows* before() const { return shown_.get(); }

 private:
  std::shared_ptr<const presenting::EarlierRows> remembered_, shown_;
};

}  // namespace ui

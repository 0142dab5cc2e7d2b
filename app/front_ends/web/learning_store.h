// Keeps a learner's progress in the browser's storage, next to the settings.
#pragma once

#include "app/front_ends/web/browser.h"
#include "app/teaching/progress/store.h"

namespace web {

class LearningStore : public progress::Store {
 public:
  Result<std::string> read() override { return kept(kLearning); }
  // This needs no lock: nothing else runs on the page until the script returns.
  Status change(const Make& make) override {
    const std::string before = kept(kLearning);
    RAFT_TRY_ASSIGN(const std::string text, make(before));
    if (text != before) keep(kLearning, text);
    return ok();
  }
  Status set_aside(const std::string& damaged) override {
    keep(kDamaged, damaged);
    return ok();
  }
  Status forget_set_aside() override {
    if (!kept(kDamaged).empty()) keep(kDamaged, "");
    return ok();
  }
  std::string stamp() override { return kept(kLearning); }
  std::string name() const override { return "what this browser keeps"; }

 private:
  static constexpr const char* kLearning = "learning";
  static constexpr const char* kDamaged = "learning.damaged";
};

}  // namespace web

// Runs a scenario that has failed once more, under the rules that older files were written for
// (session/older_rules.h). The scenario still fails; its author only learns why it used to pass.
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "app/explaining/script/runner.h"

namespace script {

class OlderRun {
 public:
  // There is nothing to run if the text has a `rules` line, or if the run has effects outside the
  // simulation: with an own core, or on plain files.
  OlderRun(std::string_view text, Options options);

  // Works until `more` returns false. An empty `more` never stops it.
  void work(const std::function<bool()>& more = {});
  bool done() const { return !runner_; }
  // Says that the scenario passes with `rules 7`. Empty if it does not, and until the work is done.
  const words::Phrase& remark() const { return remark_; }

 private:
  std::optional<Runner> runner_;
  words::Phrase remark_;
};

}  // namespace script

#include "app/explaining/script/older_run.h"

#include <utility>

#include "app/simulation/session/older_rules.h"

namespace script {

OlderRun::OlderRun(std::string_view text, Options options) {
  session::RunOptions& run = options.run;
  if (!run.core.empty() || run.program || !run.disk_directory.empty() || session::names_rules(text))
    return;
  options.verdict_only = true;
  run.listener = nullptr;
  run.begun = {};
  runner_.emplace(session::with_older_rules(text), std::move(options));
}

void OlderRun::work(const std::function<bool()>& more) {
  if (!runner_ || !runner_->work(more)) return;
  if (runner_->run().verdict->exit == session::Exit::kOk) {
    remark_ = words::phrase(
        "This scenario passes with the line “rules {1}” at its top. Without that line, it plays "
        "under the rules of model {2}.",
        session::kRulesOfOlderFiles, sim::kModelVersion);
  }
  runner_.reset();
}

}  // namespace script

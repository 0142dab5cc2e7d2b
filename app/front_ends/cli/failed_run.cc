#include "app/front_ends/cli/failed_run.h"

#include <filesystem>
#include <system_error>

#include "app/explaining/script/reason.h"
#include "app/explaining/script/trials.h"
#include "app/explaining/step/shell_line.h"
#include "app/explaining/why/expected.h"
#include "app/front_ends/cli/output.h"

namespace cli {
namespace {

// Such a run depends on more than its text, so it cannot be repeated from the text.
bool continues_other_run(const Arguments& arguments) {
  return arguments.has("--onto") || arguments.has("--disk");
}

bool can_be_read_again(const std::string& file) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(file, ignored) && file != "/dev/stdin" &&
         !file.starts_with("/dev/fd/");
}

}  // namespace

void tell_cause(session::RunOutcome& outcome) {
  // `why` checks all answers again, which would delay the end of a long run.
  constexpr std::size_t kMostRequests = 1000;
  if (outcome.condition_failed && outcome.exit == Exit::kFailed &&
      outcome.session->view().requests.size() <= kMostRequests) {
    const auto parts = explain::parts_of(*outcome.failed, outcome.session->view());
    if (const explain::LinePart* part = explain::first_to_blame(parts)) {
      const words::Phrase reason = why::text_of(
          script::with_short_refusals(why::answer_about_part(*outcome.session, *part)));
      if (!reason.empty()) print_one_line(reason.english());
    }
  }
}

std::string hint_to_ask(const Arguments& arguments, std::optional<std::uint64_t> seed) {
  const std::string& file = arguments.rest().front();
  if (continues_other_run(arguments) || !can_be_read_again(file)) return "";
  std::vector<std::string> command = {"raftarium", "why",
                                      file.starts_with('-') ? "./" + file : file, "failed"};
  if (seed) command.insert(command.end(), {"--seed", std::to_string(*seed)});
  if (const auto core = arguments.value("--core")) command.insert(command.end(), {"--core", *core});
  return "; to see why, run: " + step::shell_line(command);
}

std::optional<std::vector<std::uint64_t>> quick_passes_without(const Arguments& arguments,
                                                               const std::string& text,
                                                               const session::Session& failed) {
  // The limits count events, so that the output is the same on every machine.
  constexpr std::uint64_t kMostEffort = 400'000, kLongestRun = kMostEffort / 8;
  if (continues_other_run(arguments) || arguments.has("--core") ||
      failed.position().events > kLongestRun)
    return std::nullopt;
  const script::Options options{.file = arguments.rest().front(),
                                .run = {*arguments.number("--seed")}};
  script::Runner runner(text, options);
  runner.work();
  script::Trials trials(text, options, runner.run(), failed.recording());
  trials.skip_later_checks();
  trials.work([&] { return trials.effort() < kMostEffort; }, script::Trials::Only::kLines);
  return trials.passes_without();
}

}  // namespace cli

#include "app/front_ends/cli/line_results.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "app/explaining/script/runner.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/lines.h"

namespace cli {
namespace {

std::string blanks_to_fill(const std::string& text, std::size_t columns) {
  return std::string(columns - std::min(columns, characters::columns_of(text)), ' ');
}

void print_line_results(const script::Run& run, std::string_view text) {
  constexpr std::size_t kNumber = 4, kTick = 9, kText = 44;
  const auto print_row = [](const std::string& number, const std::string& tick,
                            const std::string& line, const std::string& result) {
    print_line(blanks_to_fill(number, kNumber) + number + " " + blanks_to_fill(tick, kTick) + tick +
               "  " + line + (result.empty() ? "" : blanks_to_fill(line, kText) + "  " + result));
  };
  print_row("line", "ends at", "", "result");
  const std::vector<std::string_view> texts = characters::lines_of(text);
  for (std::size_t i = 0; i < run.lines.size(); ++i) {
    const script::Line& line = run.lines[i];
    if (line.state == script::LineState::kNothing) continue;
    print_row(std::to_string(i + 1), line.to ? sim::screen_text(line.to->at) : "",
              scenario::printable_lines(texts[i]),
              (line.state == script::LineState::kFailed ? "FAILED: " : "") + line.result.english());
  }
}

}  // namespace

session::RunOutcome run_and_print_lines(std::string_view text, std::string_view file,
                                        const session::RunOptions& options) {
  script::Runner runner(std::string(text), {std::string(file), options});
  runner.work();
  const script::Verdict& verdict = *runner.run().verdict;
  if (verdict.began) print_line_results(runner.run(), text);
  return {verdict.exit, verdict.message, verdict.note, runner.take_session(), verdict.failed};
}

}  // namespace cli

#include "app/checking/interact/run.h"

#include "app/checking/interact/commands.h"

namespace interact {
namespace {

// Runs a command. Returns its output followed by its error, or `ok` if both are empty. At log level
// NONE only the error is shown.
std::string result_of(Environment& environment, const Directive& directive) {
  const Status status = execute(environment, directive);
  environment.observe_safety();
  std::string output = environment.take_output();
  if (!status) output += status.error().message;
  return output.empty() ? "ok" : output;
}

}  // namespace

Status run(std::string_view text, const std::function<void(std::string_view)>& print,
           Witness* witness) {
  RAFT_TRY_ASSIGN(const File file, parse_file(text));
  Environment environment;
  environment.watch(witness);
  for (std::size_t i = 0; i < file.directives.size(); ++i) {
    const Directive& directive = file.directives[i];
    const bool last = i + 1 == file.directives.size() && file.tail.empty();
    const std::string output =
        directive.command == "subtest" ? "" : result_of(environment, directive);
    environment.tell_sent();
    print(fill_in(directive, output, last));
  }
  if (!file.tail.empty()) print(file.tail);
  return ok();
}

}  // namespace interact

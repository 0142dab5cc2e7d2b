// raftarium interact: plays an interaction file with bare cores and prints it with its outputs.
#include <iostream>

#include "app/checking/explore/interaction_trace.h"
#include "app/checking/interact/file.h"
#include "app/checking/interact/run.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/session/recording.h"
#include "app/support/files/text_file.h"

namespace cli {

Exit interact_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  const auto text = files::read_text_file(file, session::kMaxFileBytes);
  if (!text) return fail(Exit::kFile, text.error());
  if (arguments.has("--trace")) {
    const auto trace = explore::interaction_trace(*text);
    if (!trace) return fail(Exit::kUsage, file + ": " + trace.error().message);
    print(*trace);
    return Exit::kOk;
  }
  if (const auto parsed = interact::parse_file(*text)) {
    for (const std::string& remark : parsed->remarks) message(file + ": " + remark);
  }
  const Status status = interact::run(*text, [](std::string_view part) {
    print(part);
    std::cout.flush();
  });
  if (!status) return fail(Exit::kUsage, file + ": " + status.error().message);
  return Exit::kOk;
}

}  // namespace cli

// raftarium interact: plays an etcd interaction file on Raft cores, and prints each command with
// its output.
#include <iostream>

#include "app/checking/explore/interaction_trace.h"
#include "app/checking/interact/file.h"
#include "app/checking/interact/run.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/session/link_file.h"
#include "app/simulation/session/recording.h"
#include "app/support/files/text_file.h"

namespace cli {

Result<Exit> interact_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto text,
                  or_file_error(files::read_text_file(file, session::kMaxFileBytes)));
  // A link without an address begins with #, and would pass for a comment.
  if (session::link_in(text)) return usage_error(file + ": holds a link");
  if (arguments.has("--trace")) {
    RAFT_TRY_ASSIGN(const auto trace,
                    or_usage_error(explore::interaction_trace(text), file + ": "));
    print(trace);
    return Exit::kOk;
  }
  if (const auto parsed = interact::parse_file(text)) {
    for (const std::string& remark : parsed->remarks) message(file + ": " + remark);
  }
  const auto print_now = [](std::string_view part) {
    print(part);
    std::cout.flush();
  };
  RAFT_TRY(or_usage_error(interact::run(text, print_now), file + ": "));
  return Exit::kOk;
}

}  // namespace cli

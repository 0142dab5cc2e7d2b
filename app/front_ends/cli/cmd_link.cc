// raftarium link: prints a URL that opens a run at one moment.
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/session/link.h"
#ifdef RAFTARIUM_HAS_PICTURES
#include "app/front_ends/window/window.h"
#endif

namespace cli {
Result<Exit> link_command(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  const std::string sentence = arguments.value("--say").value_or("");
  RAFT_TRY(or_usage_error(session::check_sentence(sentence), "--say: "));
  const Opened opened = open_run(arguments.rest().front(), target);
  if (!opened.session) return opened.exit;
  RAFT_TRY(or_usage_error(session::check_for_link(opened.session->recording())));
  std::string page = arguments.value("--page").value_or("");
#ifdef RAFTARIUM_HAS_PICTURES
  if (!arguments.has("--page")) page = ui::page_of_links();
#endif
  const std::string link =
      session::link_to(page, opened.session->recording(), opened.session->position(), sentence);
  if (link.size() > session::kLongestLink)
    message("This link has " + std::to_string(link.size()) +
            " characters, and many programs cut it; send the recording instead.");
  print_line(link);
  return Exit::kOk;
}

}  // namespace cli

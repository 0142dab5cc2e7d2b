// raftarium link: a run and a moment of it as an address.
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/session/link.h"
#ifdef RAFTARIUM_HAS_PICTURES
#include "app/front_ends/window/window.h"
#endif

namespace cli {
namespace {

std::string page_of(const Arguments& arguments) {
  if (const auto page = arguments.value("--page")) return *page;
#ifdef RAFTARIUM_HAS_PICTURES
  return ui::page_of_links();
#else
  return "";
#endif
}

}  // namespace

Exit link_command(const Arguments& arguments) {
  const auto target = arguments.target();
  if (!target) return fail(Exit::kUsage, target.error());
  const Opened opened = open_run(arguments.rest().front(), *target);
  if (!opened.session) return opened.exit;
  if (const Status may = session::check_for_link(opened.session->recording()); !may)
    return fail(Exit::kUsage, may.error());
  const std::string page = page_of(arguments);
  const std::string link =
      session::link_to(page, opened.session->recording(), opened.session->position());
  if (link.size() > session::kLongestLink)
    message("This link has " + std::to_string(link.size()) +
            " characters, and many programs cut it; hand on the recording instead.");
  print_line(link);
  return Exit::kOk;
}

}  // namespace cli

#include "app/pictures/export/app_page.h"

#include "app/simulation/session/link.h"
#include "app/support/files/program_files.h"
#include "app/support/files/whole_file.h"

namespace exporter {
namespace {

constexpr std::uint64_t kMostPageBytes = 64u << 20;
// As it stands in app/front_ends/web/page/page.html.
constexpr std::string_view kPlace = "<script type=\"text/plain\" id=\"run\">";

}  // namespace

Result<std::string> app_page(const session::Session& session, const sim::Position& at) {
  const std::string path = files::program_file("build/web/raftarium.html", "raftarium.html");
  if (path.empty())
    return Error{Code::kIo,
                 "the page with the program is not here: scripts/web in the source tree builds it"};
  RAFT_TRY_ASSIGN(std::string page, files::read_file(path, kMostPageBytes));
  const std::size_t place = page.find(kPlace);
  if (place == std::string::npos)
    return Error{Code::kIo, path + ": has no place for a run; scripts/web builds it anew"};
  // The page may be one that had a run already.
  const std::size_t begin = place + kPlace.size();
  page.replace(begin, page.find('<', begin) - begin,
               session::link_fragment(session.recording(), at));
  return page;
}

}  // namespace exporter

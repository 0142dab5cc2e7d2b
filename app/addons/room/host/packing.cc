#include "app/addons/room/host/packing.h"

#include <string>

#include "app/addons/room/room/limits.h"
#include "app/export/page.h"
#include "app/simulation/session/carried_run.h"
#include "app/simulation/session/link.h"
#include "app/support/words/tr.h"

namespace host {
namespace {

using session::Parent;

// Returns a page that plays the run without the program.
Result<std::string> page_of(const session::Recording& recording, const sim::Position& at,
                            const Parent& parent) {
  constexpr std::uint64_t kReplayed = 10, kAll = 100;
  std::uint64_t told = 0;
  const auto stage = [&](std::uint64_t from, std::uint64_t to) {
    return [&told, &parent, from, to](std::uint64_t permille) {
      const std::uint64_t percent = from + (to - from) * permille / 1000;
      if (percent > told) parent.tell(session::packed(told = percent));
      return true;
    };
  };
  RAFT_TRY_ASSIGN(session::Session copy,
                  session::Session::replay(recording, session::AtEnd{}, stage(0, kReplayed)));
  exporter::Options options;
  options.at = session::AtPosition{at};
  RAFT_TRY_ASSIGN(const exporter::Range range, exporter::find_range(copy, options, {}));
  return exporter::page(copy, options, range, stage(kReplayed, kAll));
}

// Each message has the percentage, and the last one also the run and the page.
Status pack(session::Parcel& job, const Parent& parent) {
  words::Language language{};
  sim::Position at;
  bool with_page = false;
  job(language, at, with_page);
  const words::LanguageScope scope(language);
  RAFT_TRY_ASSIGN(const session::Recording recording, session::unpack_run(job));
  const std::string run = session::link_fragment(recording, at);
  std::string page;
  if (with_page && run.size() <= room::kMostSouvenirBytes) {
    RAFT_TRY_ASSIGN(page, page_of(recording, at, parent));
  }
  if (run.size() + page.size() > room::kMostSouvenirBytes)
    return Error{Code::kInvalidArgument,
                 words::tr("This run is too long for the room: save it as a file")};
  constexpr std::uint64_t kAll = 100;
  parent.tell(session::packed(kAll, run, page));
  return ok();
}

const session::JobKind kPackingJob("packing", pack);

}  // namespace

Result<Packing> Packing::start(const session::Session& session, room::Souvenir souvenir,
                               bool with_page) {
  const session::Recording recording = session.recording();
  RAFT_TRY(session::check_for_link(recording));
  words::Language language = words::language();
  sim::Position at = session.position();
  session::Parcel job;
  job(language, at, with_page);
  RAFT_TRY(session::pack_run(job, recording));
  RAFT_TRY_ASSIGN(session::Child child, session::Child::start(kPackingJob, job));
  return Packing(std::move(child), std::move(souvenir));
}

std::optional<Result<room::Souvenir>> Packing::poll() {
  bool runs = false;
  for (std::string& told : child_.poll(runs))
    session::Parcel(std::move(told))(percent_, souvenir_.run, souvenir_.page);
  if (runs) return std::nullopt;
  const std::optional<Status>& outcome = child_.outcome();
  if (!outcome)
    return Error{Code::kIo, words::tr("The run could not be prepared, perhaps for lack of memory: "
                                      "save it as a file")};
  if (!*outcome) return outcome->error();
  return std::move(souvenir_);
}

}  // namespace host

#include "app/classroom/host/packing.h"

#include <csignal>
#include <string>
#include <string_view>

#include "app/classroom/room/limits.h"
#include "app/export/page.h"
#include "app/simulation/own_core/base64.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/session/link.h"
#include "app/support/words/tr.h"

namespace host {
namespace {

using Parent = session::Child::Parent;

// The child's lines begin with one of these, or are a percentage.
constexpr std::string_view kRunLine = "run ", kPageLine = "page ", kFailedLine = "failed ",
                           kDoneLine = "done";

// The child writes no file, so it can end at once, even while it waits for room in the pipe.
void end_when_asked() {
  (void)std::signal(SIGTERM, SIG_DFL);
  sigset_t asked;
  sigemptyset(&asked);
  sigaddset(&asked, SIGTERM);
  ::sigprocmask(SIG_UNBLOCK, &asked, nullptr);
}

// Returns a page that plays the run without the program.
Result<std::string> page_of(const session::Recording& recording, const sim::Position& at,
                            const Parent& parent) {
  constexpr std::uint64_t kReplayed = 10, kAll = 100;
  std::uint64_t told = 0;
  const auto stage = [&](std::uint64_t from, std::uint64_t to) {
    return [&told, &parent, from, to](std::uint64_t permille) {
      const std::uint64_t percent = from + (to - from) * permille / 1000;
      if (percent > told) parent.tell(std::to_string(told = percent));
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

Status pack(const session::Recording& recording, const sim::Position& at, bool with_page,
            const Parent& parent) {
  const std::string run = session::link_fragment(recording, at);
  std::string page;
  if (with_page && run.size() <= room::kMostSouvenirBytes) {
    RAFT_TRY_ASSIGN(page, page_of(recording, at, parent));
  }
  if (run.size() + page.size() > room::kMostSouvenirBytes)
    return Error{Code::kInvalidArgument,
                 words::tr("This run is too long for the room: save it as a file")};
  parent.tell(std::string(kRunLine) + run);
  parent.tell(std::string(kPageLine) + own::base64(page));
  return ok();
}

}  // namespace

Result<Packing> Packing::start(const session::Session& session, room::Souvenir souvenir,
                               bool with_page) {
  const session::Recording recording = session.recording();
  RAFT_TRY(session::check_for_link(recording));
  const auto work = [&](const Parent& parent) {
    end_when_asked();
    if (!parent.wants_more()) return;
    const Status done = pack(recording, session.position(), with_page, parent);
    parent.tell(done ? std::string(kDoneLine) : std::string(kFailedLine) + done.error().message);
  };
  RAFT_TRY_ASSIGN(session::Child child, session::Child::start(work));
  return Packing(std::move(child), std::move(souvenir));
}

std::optional<Result<room::Souvenir>> Packing::poll() {
  bool runs = false;
  for (const std::string& line : child_.poll(runs)) {
    if (line.starts_with(kRunLine)) {
      souvenir_.run = line.substr(kRunLine.size());
    } else if (line.starts_with(kPageLine)) {
      souvenir_.page = own::from_base64(line.substr(kPageLine.size())).value_or("");
    } else if (line.starts_with(kFailedLine)) {
      outcome_ = Error{Code::kIo, line.substr(kFailedLine.size())};
    } else if (line == kDoneLine) {
      outcome_ = ok();
    } else {
      percent_ = scenario::to_number(line).value_or(percent_);
    }
  }
  if (runs) return std::nullopt;
  if (!outcome_)
    return Error{Code::kIo, words::tr("The run could not be prepared, perhaps for lack of memory: "
                                      "save it as a file")};
  if (!*outcome_) return outcome_->error();
  return std::move(souvenir_);
}

}  // namespace host

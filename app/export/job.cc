#include "app/export/job.h"

#include <charconv>
#include <utility>

#include "app/export/export.h"

namespace exporter {
namespace {

constexpr std::string_view kFailed = "failed ";

Status work(const session::Recording& recording, const Options& options, const std::string& path,
            const session::Child::Parent& parent) {
  RAFT_TRY_ASSIGN(session::Session session,
                  session::Session::replay(recording, session::AtEnd{},
                                           [&](std::uint64_t) { return parent.wants_more(); }));
  return write_export(session, options, path, [&](std::uint64_t permille) {
    parent.tell(std::to_string(permille));
    return parent.wants_more();
  });
}

}  // namespace

Result<Job> Job::start(const session::Recording& recording, const Options& options,
                       const std::string& path) {
  // Report wrong options without starting a process.
  RAFT_TRY(check(options));
  RAFT_TRY_ASSIGN(session::Child child,
                  session::Child::start([&](const session::Child::Parent& parent) {
                    const Status done = work(recording, options, path, parent);
                    parent.tell(done ? "done" : std::string(kFailed) + done.error().message);
                  }));
  return Job(std::move(child), path);
}

bool Job::poll() {
  bool runs = false;
  for (const std::string& line : child_.poll(runs)) {
    if (line == "done") {
      result_ = ok();
    } else if (line.starts_with(kFailed)) {
      result_ = Error{Code::kIo, line.substr(kFailed.size())};
    } else {
      std::from_chars(line.data(), line.data() + line.size(), permille_);
    }
  }
  return runs;
}

}  // namespace exporter

// Runs a scenario's text a little at a time, on a session of its own. It uses the same code as
// `raftarium run`, so it reaches the same verdict and digest. To cancel a run, destroy its Runner.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/run.h"

namespace script {

struct Options {
  std::string file = "scenario";  // names the text in messages; `disk-images` is relative to it
  // The seed, the own core and so on. Each run starts `run.core` afresh, and reuses nothing. To go
  // on with the same build of a core, pass its program as `run.program` instead.
  session::RunOptions run{};
  // The result of these lines is "left out". The text must already have them as comments.
  std::vector<std::size_t> left_out{};
  // For a run that nobody will look at: the lines get no `result`, and no checkpoints are kept.
  bool verdict_only = false;
};

class Runner {
 public:
  // Does no work yet. If `earlier` is given, the run begins at its last checkpoint before the first
  // changed statement. `earlier` may be any run, even an unfinished one, and need not outlive this.
  Runner(std::string text, Options options, const Run* earlier = nullptr);
  Runner(Runner&&) noexcept;
  Runner& operator=(Runner&&) noexcept;
  ~Runner();

  // Works until the run ends, or `more` returns false. It asks `more` every few events or lines,
  // and always makes some progress. An empty `more` never stops it. Returns true at the end.
  bool work(const std::function<bool()>& more = {});

  const std::string& text() const;
  // The results so far. There are no lines until the whole text is parsed.
  const Run& run() const;
  // How many events were skipped thanks to the earlier run.
  std::uint64_t reused_events() const;
  // The session, where the run stands. Null if the cluster has not booted. Move it in time only
  // after the run has ended.
  session::Session* session();
  // Hands the session over. If the run has not ended, it stops for good, without a verdict.
  std::optional<session::Session> take_session();

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace script

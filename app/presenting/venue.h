// The place that holds a lecture's run. The window shares it with its other panels.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "app/explaining/explain/trace.h"
#include "app/simulation/session/session.h"

namespace presenting {

// The run of a scene. It has either a session or a trace.
struct SceneRun {
  std::optional<session::Session> session{};
  std::unique_ptr<explain::Trace> trace{};
  std::string file{};  // empty if the lecturer only talks
};

class Venue {
 public:
  virtual ~Venue() = default;
  // One of these two returns null.
  virtual session::Session* session() = 0;
  virtual explain::Trace* trace() = 0;
  // Returns a number that changes whenever another run replaces the present one.
  virtual std::uint64_t runs() = 0;
  // On an error the present run stays.
  virtual Status take(SceneRun run) = 0;
};

// A venue that nothing else uses.
class OwnVenue final : public Venue {
 public:
  session::Session* session() override { return run_.session ? &*run_.session : nullptr; }
  explain::Trace* trace() override { return run_.trace.get(); }
  std::uint64_t runs() override { return runs_; }
  Status take(SceneRun run) override {
    run_ = std::move(run);
    ++runs_;
    return ok();
  }

 private:
  SceneRun run_;
  std::uint64_t runs_ = 0;
};

}  // namespace presenting

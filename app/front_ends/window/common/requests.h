// Panels send requests, which are carried out after the frame is drawn, because they change the
// data that panels read. These are the requests of all features. Each feature has its own besides.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/cluster/command.h"

namespace ui {

// Runs console lines, and stops at the first one that fails.
struct RunLines {
  std::vector<std::string> lines;
};
struct GoToInstant {
  sim::Instant at;
};
struct GoToPosition {
  sim::Position at;
};
struct GoToEvent {
  std::uint64_t event = 0;  // in a trace, an event is a line
};
struct OpenFile {
  std::string path;
};
// Writes the run, the export or the answers, depending on DialogState::writing.
struct SaveFile {
  std::string path;
  bool may_overwrite = false;
};
// Opens the file dialog from another dialog.
struct BrowseFor {
  Writing what{};
  std::string typed{};   // the path in that other dialog
  std::string ending{};  // with its dot
};
struct StopKeeping {};
struct OpenDownloads {};
// A panel computes in slices, and needs another frame even if its picture has not changed.
struct Unfinished {};

void carry_out(Action action, Common& app);
void carry_out(const sim::Command& command, Common& app);
void carry_out(const RunLines& ask, Common& app);
void carry_out(const GoToInstant& ask, Common& app);
void carry_out(const GoToPosition& ask, Common& app);
void carry_out(const GoToEvent& ask, Common& app);
void carry_out(const OpenFile& ask, Common& app);
void carry_out(const SaveFile& ask, Common& app);
void carry_out(const BrowseFor& ask, Common& app);
void carry_out(const StopKeeping& ask, Common& app);
void carry_out(const OpenDownloads& ask, Common& app);
void carry_out(const Unfinished& ask, Common& app);

// Holds a request of any type. A request is plain data, for which there is a function carry_out().
class Request {
 public:
  Request() = default;
  template <class Data>
  requires requires(const Data& data, Common& app) { carry_out(data, app); }
  Request(Data data)  // NOLINT(*-explicit-*): a request stands for its data
      : deliver_([kept = std::move(data)](Common& app) { carry_out(kept, app); }) {}

  void deliver(Common& app) const { deliver_(app); }

 private:
  std::function<void(Common&)> deliver_;
};
using Outbox = std::vector<Request>;

}  // namespace ui

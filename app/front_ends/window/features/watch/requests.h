// What the panels of Watch can ask for.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/explaining/why/other_run.h"
#include "app/front_ends/window/common/requests.h"
#include "app/simulation/decisions/follow.h"
#include "app/simulation/session/recording.h"

namespace ui {

struct OpenBranch {
  std::size_t number = 0;
};
struct NameBranch {
  std::size_t number = 0;
  std::string name;
};
struct DeleteBranch {
  std::size_t number = 0;
};
struct CompareWith {
  std::size_t number = 0;
};
struct EndComparison {};
struct StopWhen {
  std::string predicate;
};
struct ForgetStop {
  std::size_t place = 0;  // index into Session::breakpoints()
};
// See Playback::change_mark().
struct ChangeMark {
  session::Mark mark;
  std::optional<std::string> text{};
  std::optional<sim::Instant> to{};
};
struct Follow {
  decisions::Thread thread;
};
struct CheckHistory {};
struct CloseQuestion {};
struct ShowWayOn {};
// These three are about the chain of an answer. See Asking.
struct AskInTurn {
  why::Link link;
};
struct GoBackToQuestion {};
struct VisitMoment {
  sim::Position at;
};
// Starts or cancels the search for the commands that a violation needs.
struct FindNeeds {
  bool cancel = false;
};
struct StartSearch {};

void carry_out(const OpenBranch& ask, Common& app);
void carry_out(const NameBranch& ask, Common& app);
void carry_out(const DeleteBranch& ask, Common& app);
void carry_out(const CompareWith& ask, Common& app);
void carry_out(const EndComparison& ask, Common& app);
void carry_out(const StopWhen& ask, Common& app);
void carry_out(const ForgetStop& ask, Common& app);
void carry_out(const ChangeMark& ask, Common& app);
void carry_out(const Follow& ask, Common& app);
void carry_out(const CheckHistory& ask, Common& app);
void carry_out(const CloseQuestion& ask, Common& app);
void carry_out(const ShowWayOn& ask, Common& app);
void carry_out(const AskInTurn& ask, Common& app);
void carry_out(const GoBackToQuestion& ask, Common& app);
void carry_out(const VisitMoment& ask, Common& app);
void carry_out(const why::OtherRun& ask, Common& app);
void carry_out(const FindNeeds& ask, Common& app);
void carry_out(const StartSearch& ask, Common& app);
void carry_out(const why::Question& ask, Common& app);

}  // namespace ui

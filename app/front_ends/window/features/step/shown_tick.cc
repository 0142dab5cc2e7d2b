#include "app/front_ends/window/features/step/shown_tick.h"

#include <utility>

#include "app/explaining/explain/trace.h"
#include "app/front_ends/window/state/run.h"
#include "app/support/words/tr.h"

namespace ui {

void ShownTick::follow(Run& run, std::optional<std::uint64_t> opened_event,
                       step::TickOptions options) {
  // More would hold up the window for seconds.
  constexpr std::uint64_t kMostEvents = 5000;
  const session::Session* const session = run.session();
  const sim::Position here = run.view().position;
  const step::BranchId branch =
      session != nullptr ? step::active_branch(*session) : step::BranchId{};
  const bool is_inside = account_ && opened_event == here.events &&
                         account_->from.events < here.events &&
                         !session::is_before(account_->to, here);
  if (branch == branch_ && (end_ == here || is_inside)) return;
  options.most_events = kMostEvents;
  options.stepped_from = std::exchange(stepped_from_, {});
  Result<step::TickAccount> tick = session != nullptr ? step::latest_tick(*session, rerun_, options)
                                                      : run.trace()->latest_tick(options);
  if (tick) {
    account_ = *std::move(tick);
  } else if (tick.error().code == Code::kNotFound) {
    drop(words::tr("Nothing has happened yet. Press T for the first tick."));
  } else {
    drop(tick.error().message);
  }
  end_ = here;
  branch_ = branch;
}

void ShownTick::step_from(const sim::Position& here) {
  stepped_from_ = here;
  end_.reset();
}

void ShownTick::drop(std::string why) {
  account_.reset();
  end_.reset();
  why_none_ = std::move(why);
}

}  // namespace ui

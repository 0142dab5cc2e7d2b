#include "app/teaching/lesson/outline/played.h"

#include <algorithm>
#include <utility>

#include "app/simulation/analysis/idle_commands.h"
#include "app/simulation/checks/history_watch.h"
#include "app/simulation/decisions/weight.h"
#include "app/teaching/lesson/trims.h"

namespace story {
namespace {

std::vector<Span> trims_of(const Played& played) {
  std::vector<Span> found;
  for (const std::size_t line : lesson::trimmed_lines(played.lesson)) {
    const auto statement = played.statements.find(line);
    if (statement == played.statements.end()) continue;
    const Span& span = statement->second.span;
    if (!found.empty() && found.back().to == span.from) {
      found.back().to = span.to;
    } else if (span.from != span.to) {
      found.push_back(span);
    }
  }
  return found;
}

std::vector<Breach> breaches_in(session::Session& session) {
  using enum check::Property;
  std::vector<Breach> found;
  std::set<check::Property> known;
  for (const check::Violation& violation : session.violations()) {
    if (violation.event != 0 && violation.property != kLinearizability &&
        known.insert(violation.property).second)
      found.push_back({violation});
  }
  const sim::Requests& requests = session.view().requests;
  check::HistoryWatch watch(session.held_at_boot());
  watch.follow(requests, session.position().events, check::kLinearizabilitySteps);
  for (const check::Unexplained& answer : watch.unexplained()) {
    const sim::RequestView& request = requests[static_cast<std::size_t>(answer.request - 1)];
    if (!answer.holds_at(watch.upto()) || !request.returned) continue;
    if (!known.insert(kLinearizability).second && request.client >= sim::kFirstWorkloadClient)
      continue;
    Breach& wrong = found.emplace_back(Breach{.request = request.id, .newer = answer.newer});
    wrong.violation.property = kLinearizability;
    wrong.violation.at = *request.returned;
    wrong.violation.event = request.return_event;
  }
  std::stable_sort(found.begin(), found.end(), [](const Breach& one, const Breach& other) {
    return one.violation.event < other.violation.event;
  });
  return found;
}

// A refused change of members may still have made a new node, so it does not count.
bool was_refused(const sim::Command& command, const session::Session& session) {
  return sim::is_one_of<sim::Campaign, sim::Transfer, sim::Compact, sim::ForgetLeader>(command) &&
         decisions::weight_in(session.facts(), session.position().events) ==
             decisions::Weight::kRefusal;
}

class TickListener : public session::Listener {
 public:
  explicit TickListener(const std::function<void(std::uint64_t)>& call) : call_(call) {}

  void on_fact(const sim::Fact& fact) override {
    if (fact.at < next_) return;
    next_ = fact.at + sim::ticks(1);
    call_(fact.event);
  }
  void on_begin(const scenario::Statement& /*what*/, const sim::Position& /*at*/) override {}
  void on_done(const scenario::Statement& /*what*/, const sim::Position& /*at*/,
               bool /*done*/) override {}

 private:
  const std::function<void(std::uint64_t)>& call_;
  sim::Instant next_;
};

}  // namespace

Result<Played> play(lesson::Lesson lesson, const session::DiskImages& images,
                    const std::function<void(std::uint64_t)>& on_tick) {
  RAFT_TRY_ASSIGN(session::Session booted, lesson::boot(lesson, images));
  Played played{{}, std::move(lesson), std::move(booted)};
  session::Session& session = played.session;
  session.set_about(played.lesson.title, "");
  PlayedStatement next;
  analysis::IdleCommands idle;
  idle.see(session.view());
  lesson::PlayWatcher watcher;
  watcher.meet = [&](std::size_t step, std::size_t part) {
    const std::vector<lesson::Part>& parts = played.lesson.steps[step].parts;
    if (part == parts.size()) return;
    next.step = step;
    if (const auto* commands = std::get_if<lesson::Commands>(&parts[part]))
      next.doing = commands->doing;
  };
  watcher.played = [&](const scenario::Statement& statement, const sim::Position& from) {
    next.statement = statement;
    next.span = {from, session.position()};
    played.statements[static_cast<std::size_t>(statement.place.line)] = next;
    const auto* command = std::get_if<sim::Command>(&statement.what);
    if (command == nullptr) return idle.see(session.view());
    if (idle.see(*command, session.view()) || was_refused(*command, session))
      played.idle.insert(session.position().events);
  };
  TickListener ticks(on_tick);
  if (on_tick) session.set_listener(&ticks);
  played.checked = lesson::check_watched(played.lesson, session, played, watcher);
  session.set_listener(nullptr);
  played.end = session.position();
  played.breaches = breaches_in(session);
  played.trimmed = trims_of(played);
  return played;
}

}  // namespace story

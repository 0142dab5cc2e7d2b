#include "app/presenting/sequence_reading.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "app/explaining/explain/causes.h"
#include "app/explaining/explain/trace.h"
#include "app/pictures/desk_picture/sequence.h"
#include "app/simulation/analysis/idle_commands.h"
#include "app/simulation/session/session.h"
#include "app/teaching/lesson/cover.h"

namespace presenting {
namespace {

// The diagram names the commands about links and disks. The others show on a row.
std::optional<scene::SequenceCommand> sequence_command(const session::Session& session,
                                                       std::uint64_t event) {
  const session::RecordedCommand* recorded = session.command_at(event);
  if (recorded == nullptr) return std::nullopt;
  const Result<sim::Command>& command = recorded->parsed();
  if (!command) return std::nullopt;
  const analysis::Intent intent = analysis::intent_of(*command);
  const auto* disk = std::get_if<sim::DiskFault>(&*command);
  const bool repairs = intent == analysis::Intent::kRepair ||
                       sim::is_one_of<sim::Release>(*command) ||
                       (disk != nullptr && disk->kind == sim::DiskFaultKind::kOk);
  if (!repairs && intent != analysis::Intent::kCut &&
      !sim::is_one_of<sim::Hold, sim::DiskFault>(*command))
    return std::nullopt;
  scene::SequenceCommand shown{1, recorded->at.at, recorded->line, repairs};
  const auto& facts = session.facts();
  const auto next = std::partition_point(
      facts.begin(), facts.end(), [event](const sim::Fact& one) { return one.event < event; });
  if (!facts.empty()) shown.next_fact = next == facts.end() ? facts.back().id + 1 : next->id;
  if (next != facts.end() && next->event == event && next->kind == sim::FactKind::kCommand)
    shown.target = explain::target_of(*next);
  return shown;
}

}  // namespace

struct SequenceReading::State {
  scene::SequenceDiagram diagram;
  lesson::Covers covers;
  std::uint64_t events = 0;  // how many have been read
  explain::Trace::FactReader traced;
};

SequenceReading::SequenceReading() = default;
SequenceReading::SequenceReading(SequenceReading&&) noexcept = default;
SequenceReading& SequenceReading::operator=(SequenceReading&&) noexcept = default;
SequenceReading::~SequenceReading() = default;

scene::SequenceDiagram& SequenceReading::read(session::Session& session,
                                              const lesson::Covers& covers) {
  const auto& facts = session.facts();
  const std::uint64_t now = session.position().events;
  if (!state_ || now < state_->events || covers != state_->covers ||
      !state_->diagram.model().is_continued_by(facts)) {
    state_ = std::make_unique<State>();
    state_->covers = covers;
    if (facts.size() >= session::kFactWindow) state_->events = facts.front().event;
  }
  scene::SequenceSource source{facts, session.view(), facts.size() < session::kFactWindow};
  if (covers.any()) source.hides = [&covers](const sim::Fact& fact) { return covers.hides(fact); };
  while (state_->events < now) {
    if (auto command = sequence_command(session, ++state_->events))
      source.commands.push_back(*std::move(command));
  }
  state_->diagram.model().update(source);
  return state_->diagram;
}

scene::SequenceDiagram& SequenceReading::read(const explain::Trace& trace) {
  using session::MilestoneKind;
  if (!state_ || !state_->diagram.model().is_continued_by(trace.facts()))
    state_ = std::make_unique<State>();
  // A label names one entry, and only counts several.
  if (!state_->traced) state_->traced = trace.fact_reader(2);
  scene::SequenceSource source{state_->traced(trace), trace.view(),
                               trace.facts().size() < session::kFactWindow, true};
  const std::uint64_t before = std::exchange(state_->events, trace.position());
  if (before != state_->events) {
    for (const session::Milestone& one : trace.milestones()) {
      const bool repairs = one.kind == MilestoneKind::kHeal;
      if ((repairs || one.kind == MilestoneKind::kCut) && one.at.events > before &&
          one.at.events <= state_->events)
        source.commands.push_back({one.at.events, one.at.at, one.text, repairs});
    }
  }
  state_->diagram.model().update(source);
  return state_->diagram;
}

}  // namespace presenting

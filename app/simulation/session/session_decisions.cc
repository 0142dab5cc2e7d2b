// Connects a session to the record of its decisions.
#include "app/simulation/decisions/recorder.h"
#include "app/simulation/session/session_state.h"

namespace session {

decisions::Segment decisions_at_boot(const sim::Cluster& booted) {
  return decisions::boot_decisions(booted.view(), start_facts(booted));
}

void Session::State::listen_to_world() {
  walk->world().set_observer(this);
  walk->world().record_decisions(keeps_facts);
}

decisions::Segment Session::State::replay_decisions(decisions::Span events) {
  const Line& on = walk->line();
  const auto is_earlier = [events](const sim::Position& at) {
    return at.events < events.low || at == sim::Position{};
  };
  const World* from = timeline.latest(on, {{UINT64_MAX}, events.low}, is_earlier);
  if (from == nullptr) return {};
  decisions::Segment all =
      events.low == 0 ? decisions_at_boot(from->cluster()) : decisions::Segment();
  Walk way = walk_from(on, *from);
  while (way.position().events < events.high) {
    way.world().record_decisions(way.position().events + 1 >= events.low);
    if (!way.step()) return {};  // a seek to this position reports the difference
    if (const decisions::Segment* decided = way.world().decided()) all.append(*decided);
  }
  return all;
}

const decisions::Segment* Session::decided() const { return state_->walk->world().decided(); }

decisions::Reader Session::decisions() const {
  State* const state = state_.get();
  return {state->finder().record(), tip().events,
          [state](decisions::Span events) { return state->replay_decisions(events); }};
}

}  // namespace session

#include "app/pictures/desk_picture/sequence_model.h"

#include <algorithm>

#include "app/simulation/analysis/facts.h"

namespace scene {

bool SequenceModel::is_continued_by(const std::deque<sim::Fact>& facts) const {
  if (facts.empty()) return last_fact_ == 0;
  return facts.back().id >= last_fact_ && facts.front().id <= last_fact_ + 1;
}

void SequenceModel::add_command(const SequenceCommand& command) {
  last_command_ = std::clamp(last_command_ + 1, key_of_fact(command.next_fact - 1) + 1,
                             key_of_fact(command.next_fact) - 1);
  SequenceStop& stop = stops_.edit(last_command_, command.at, {});
  stop.look = command.repairs ? StopLook::kRepair : StopLook::kFault;
  stop.label = {words::Phrase::as_is(command.text)};
  stop.target = command.target;
}

void SequenceModel::update(const SequenceSource& source) {
  const std::deque<sim::Fact>& facts = source.facts;
  memory_.is_trace = source.is_trace;
  for (auto fact = analysis::fact_after(facts, last_fact_); fact != facts.end(); ++fact) {
    const bool hidden = source.hides && source.hides(*fact);
    const auto important = traffic_.see(facts, *fact, memory_.is_trace, hidden);
    const sim::Endpoint row = analysis::actor_of(*fact);
    // The end of a client's line would give its answer away.
    const bool has_line = row != sim::Endpoint{} && !(hidden && row.client != 0);
    const LineState before =
        has_line ? lines_.see(*fact, row, key_of_fact(traffic_.handling_of(row).id)) : LineState{};
    LabelWriter writer(stops_, memory_, traffic_, *fact, before);
    for (const analysis::Transit* transit : important) writer.add_arrow(*transit);
    if (!hidden || !fact->message_type.empty()) writer.add_fact(source.view.requests);
    last_fact_ = fact->id;
  }
  for (const SequenceCommand& command : source.commands) add_command(command);

  const std::uint64_t first = facts.empty() ? 0 : facts.front().id;
  const bool is_whole = source.is_whole;
  const StopKey first_key = is_whole ? 0 : key_of_fact(first);
  traffic_.forget_before(first);
  memory_.origins.erase(memory_.origins.begin(), memory_.origins.lower_bound(first));
  lines_.set_span(first_key, source.view);
  stops_.set_span(first_key, is_whole ? sim::Instant{} : facts.front().at, source.view.position.at);
}

StopKey SequenceModel::origin_of(const analysis::Transit& transit) const {
  const auto known = memory_.origins.find(transit.send);
  return known != memory_.origins.end() ? known->second : key_of_fact(transit.sent_in);
}

std::vector<words::Phrase> SequenceModel::fold_words(sim::Instant from, sim::Instant to) const {
  using words::phrase;
  // The answers to the last event leave before the fold begins.
  const analysis::Traffic::Counts sent = traffic_.between(from + sim::Duration{500}, to);
  words::Phrase what;
  if (sent.heartbeats > 0) {
    what = sent.others == 0 ? phrase("only heartbeats") : phrase("{1} messages", sent.all);
  } else if (!memory_.is_trace) {  // a trace may leave heartbeats out
    what = phrase("no heartbeats");
  }
  return {phrase("{1} ticks", ((to - from).millis + 500) / 1000), what};
}

}  // namespace scene

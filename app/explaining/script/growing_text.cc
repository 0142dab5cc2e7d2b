#include "app/explaining/script/growing_text.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/explaining/script/written_line.h"
#include "app/simulation/scenario/print.h"

namespace script {
namespace {

std::optional<sim::Duration> length_of_tick(std::string_view line) {
  const auto statement = first_statement(line);
  const auto* tick = statement ? std::get_if<scenario::Tick>(&statement->what) : nullptr;
  return tick == nullptr ? std::nullopt : std::optional(tick->by);
}

// Adds the wait `more` to the scenario's last statement. Returns false unless both are a `tick`.
bool join_ticks(Outcome& scenario, std::string_view more, const Line& ran) {
  std::size_t last = scenario.run.lines.size();
  while (last > 0 && !scenario.run.lines[last - 1].to) --last;
  const auto added = length_of_tick(more);
  if (last == 0 || !added) return false;
  WrittenLines lines = written_lines(scenario.text);
  std::string& text = lines[last - 1].text;
  const auto had = length_of_tick(text);
  if (!had) return false;
  const WrittenWords written(text);
  text = written.with(written.code,
                      scenario::print({scenario::Tick{{had->millis + added->millis}}, {}}));
  scenario.text = joined_like(scenario.text, lines);
  Line& line = scenario.run.lines[last - 1];
  line.to = ran.to;
  line.result = {};  // only a run of the whole line finds its biggest change
  return true;
}

}  // namespace

GrowingText::GrowingText(Outcome scenario, std::vector<session::Mark> known)
    : scenario_(std::move(scenario)),
      rest_(LiveText::after(scenario_->run.verdict->end, std::move(known))),
      caught_up_(true) {
  scenario_->run.checkpoints.reset();
}

std::optional<Outcome> GrowingText::follow(const session::Session& session,
                                           const std::function<bool()>& more) {
  caught_up_ = rest_.follow(session, more) || !rest_.problem().empty();
  if (version_ == rest_.version() || (!version_ && rest_.text().empty())) return std::nullopt;
  version_ = rest_.version();
  return scenario_ ? continued() : Outcome{rest_.text(), {}, rest_.run()};
}

Outcome GrowingText::continued() const {
  Outcome whole = *scenario_;
  rest_.add_answers(whole.run.lines);
  std::string_view text = rest_.text();
  const Run& run = rest_.run();
  auto line = run.lines.begin();
  if (!text.empty() && join_ticks(whole, text.substr(0, text.find('\n')), *line)) {
    text.remove_prefix(text.find('\n') + 1);
    ++line;
  }
  if (!text.empty() && !whole.text.empty() && !whole.text.ends_with('\n')) whole.text += '\n';
  const bool has_only_header = std::none_of(whole.run.lines.begin(), whole.run.lines.end(),
                                            [](const Line& one) { return one.to.has_value(); });
  if (has_only_header && needs_end_of_header(text.substr(0, text.find('\n')))) {
    whole.text += std::string(kEndOfHeader) + "\n";
    whole.run.lines.push_back({LineState::kDone, sim::Position{}, sim::Position{}});
  }
  whole.text += text;
  whole.run.lines.insert(whole.run.lines.end(), line, run.lines.end());
  whole.run.marks.insert(whole.run.marks.end(), run.marks.begin(), run.marks.end());
  return whole;
}

}  // namespace script

#include "app/checking/experiment/same_course.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <utility>
#include <vector>

#include "app/simulation/cluster/digest.h"

namespace experiment {
namespace {

// It leaves out the event's number, which counts the commands.
std::uint64_t course_hash(const sim::Fact& fact) {
  sim::DigestBuilder hash;
  for (const std::uint64_t number : std::initializer_list<std::uint64_t>{
           static_cast<std::uint64_t>(fact.kind), static_cast<std::uint64_t>(fact.core.kind),
           fact.at.millis, fact.node.value, fact.message, fact.core.index.value,
           fact.entries.size(), fact.term.value, fact.vote.value, fact.commit.value,
           fact.applied.value, fact.last.value, fact.durable_term.value, fact.durable_vote.value})
    hash.number(number);
  hash.text(fact.message_type);
  hash.text(fact.text);
  return hash.finish().low;
}

// Covers the state that no fact reports.
std::uint64_t course_hash(const sim::ClusterView& view) {
  sim::DigestBuilder hash;
  for (const sim::NodeView& node : view.nodes) {
    hash.number(node.timer ? node.timer->elapsed : 0);
    for (const sim::ProgressView& peer : node.progress) hash.number(peer.progress.match.value);
    for (const auto& [key, row] : *node.rows) hash.text(row.value);
  }
  for (const sim::RequestView& request : view.requests) hash.text(request.output.value_or(""));
  return hash.finish().low;
}

class SameCourse : public Outcome {
 public:
  void begin(const Replay& replay) override {
    learns_ = replay.is_original();
    place_ = 0;
    differs_ = false;
  }
  void on_fact(const sim::Fact& fact) override { note(course_hash(fact)); }
  Seen look(Replay&) override { return differs_ ? Seen::kNo : Seen::kNotYet; }
  bool holds_at_end(Replay& replay) override {
    note(course_hash(replay.session().view()));
    return !differs_;
  }

 private:
  void note(std::uint64_t hash) {
    if (learns_) original_.push_back(hash);
    differs_ = differs_ || place_ == original_.size() || original_[place_++] != hash;
  }

  std::vector<std::uint64_t> original_;
  std::size_t place_ = 0;
  bool learns_ = false, differs_ = false;
};

}  // namespace

std::unique_ptr<Search> search_for_acting_mistakes(const session::Recording& recording,
                                                   const sim::Position& end) {
  constexpr std::uint64_t kMostEvents = 1'000'000;  // a second or two
  const auto is_mistake = [](const sim::Command& command) {
    return mistake_of(command).has_value();
  };
  const Result<Script> script = script_of(recording, end);
  const auto has_one = [&](const Step& step) { return is_mistake(step.command); };
  if (recording.config.program ||
      (script && std::none_of(script->steps.begin(), script->steps.end(), has_one)))
    return nullptr;
  auto search = std::make_unique<Search>(
      recording, end, std::make_unique<SameCourse>(),
      SearchOptions{
          .may_go = is_mistake, .leeway = {}, .other_seeds = 0, .most_events = kMostEvents});
  if (end.events > kMostEvents) search->stop();
  return search;
}

std::optional<raft::MistakeSet> acting_mistakes(const Finding& finding) {
  if (finding.state != SearchState::kComplete) return std::nullopt;
  raft::MistakeSet acting;
  for (const Step& step : finding.blamed()) {
    if (const auto mistake = mistake_of(step.command)) acting.set(*mistake, true);
  }
  return acting;
}

std::optional<raft::MistakeSet> acting_mistakes(const session::Recording& recording,
                                                const sim::Position& end) {
  const std::unique_ptr<Search> search = search_for_acting_mistakes(recording, end);
  if (!search) return raft::MistakeSet{};
  search->go_on();
  return acting_mistakes(search->finding());
}

}  // namespace experiment

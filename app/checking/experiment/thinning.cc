#include "app/checking/experiment/thinning.h"

#include <algorithm>
#include <variant>
#include <vector>

namespace experiment {
namespace {

using Places = std::vector<std::size_t>;

// With so few commands, trying stretches costs more replays than it saves.
constexpr std::size_t kFewCommands = 16;

template <class Kind>
bool is_at_node(const sim::Command& command, sim::NodeId node) {
  const Kind* one = std::get_if<Kind>(&command);
  return one != nullptr && one->node == node;
}

// True if the two have a directed link in common. An empty endpoint is any node.
template <class One, class Other>
bool share_link(const One& one, const Other& other, bool either_way) {
  const auto meet = [](sim::Endpoint a, sim::Endpoint b) {
    return a == b || a == sim::Endpoint{} || b == sim::Endpoint{};
  };
  return (meet(one.from, other.from) && meet(one.to, other.to)) ||
         (either_way && meet(one.from, other.to) && meet(one.to, other.from));
}

// Visits a command, and says if it ends the earlier `fault`, wholly or in part.
struct Repairs {
  const sim::Command& fault;

  // A disk fault may halt the node.
  bool operator()(const sim::Restart& repair) const {
    return is_at_node<sim::Crash>(fault, repair.node) || (*this)(sim::DiskFault{repair.node});
  }
  bool operator()(const sim::Resume& repair) const {
    return is_at_node<sim::Pause>(fault, repair.node);
  }
  bool operator()(const sim::Heal&) const {
    return sim::is_one_of<sim::Partition, sim::LinksOnly, sim::Cut, sim::Hold>(fault);
  }
  bool operator()(const sim::Mend& repair) const {
    const auto* cut = std::get_if<sim::Cut>(&fault);
    if (cut == nullptr) return sim::is_one_of<sim::Partition, sim::LinksOnly>(fault);
    return share_link(*cut, repair, cut->both || repair.both);
  }
  bool operator()(const sim::Release& repair) const {
    const auto* hold = std::get_if<sim::Hold>(&fault);
    return hold != nullptr && share_link(*hold, repair, false);
  }
  bool operator()(const sim::DiskFault& repair) const {
    return repair.kind == sim::DiskFaultKind::kOk &&
           is_at_node<sim::DiskFault>(fault, repair.node) &&
           std::get<sim::DiskFault>(fault).kind != sim::DiskFaultKind::kOk;
  }
  bool operator()(const sim::SetClock& repair) const {
    return repair.rate == sim::Ratio{1, 1} && is_at_node<sim::SetClock>(fault, repair.node);
  }
  bool operator()(const sim::SetMistake& repair) const {
    return !repair.on && mistake_of(fault) == repair.mistake;
  }
  bool operator()(const sim::Workload& repair) const {
    return repair.clients == 0 && sim::is_one_of<sim::Workload>(fault);
  }
  template <class Other>
  bool operator()(const Other&) const {
    return false;
  }
};

// True if the step is a partition that another one replaces before it is repaired.
bool is_corrected_later(const Steps& steps, std::size_t place) {
  const auto divides = sim::is_one_of<sim::Partition, sim::LinksOnly>;
  if (!divides(steps[place].command)) return false;
  for (std::size_t i = place + 1; i < steps.size(); ++i) {
    if (sim::is_one_of<sim::Heal>(steps[i].command)) break;
    if (divides(steps[i].command)) return true;
  }
  return false;
}

// Also leaves out the repairs that have nothing left to repair.
Steps without_places(const Steps& steps, const std::set<std::size_t>& gone) {
  const auto is_gone = [&gone](std::size_t place) { return gone.contains(place); };
  Steps rest;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const Places faults = faults_repaired_by(steps, i);
    const bool idle = !faults.empty() && std::all_of(faults.begin(), faults.end(), is_gone);
    if (!is_gone(i) && !idle) rest.push_back(steps[i]);
  }
  return rest;
}

}  // namespace

Places faults_repaired_by(const Steps& steps, std::size_t place) {
  const sim::Command& repair = steps[place].command;
  Places faults;
  if (sim::is_one_of<sim::Request>(repair)) return faults;  // long runs have thousands
  for (std::size_t i = place; i-- > 0 && !(steps[i].command == repair);) {
    if (!std::visit(Repairs{steps[i].command}, repair)) continue;
    // These repairs are impossible without that very fault.
    if (sim::is_one_of<sim::Crash, sim::Pause>(steps[i].command)) return {i};
    faults.push_back(i);
  }
  return faults;
}

Places given_together(const Steps& steps, std::size_t place) {
  enum class Act : std::uint8_t { kRequests, kRepairs, kOthers, kUndone };
  std::size_t first = place;
  while (first > 0 && steps[first - 1].given.at == steps[place].given.at) --first;
  std::vector<Act> acts;
  for (std::size_t i = first; i < steps.size() && steps[i].given.at == steps[place].given.at; ++i) {
    const Places faults = faults_repaired_by(steps, i);
    acts.push_back(faults.empty() ? Act::kOthers : Act::kRepairs);
    if (sim::is_one_of<sim::Request>(steps[i].command)) acts.back() = Act::kRequests;
    for (const std::size_t fault : faults) {
      if (fault >= first) acts[fault - first] = Act::kUndone;
    }
  }
  if (acts[place - first] == Act::kUndone) return {place};
  Places together;
  for (std::size_t i = 0; i < acts.size(); ++i) {
    if (acts[i] == acts[place - first]) together.push_back(first + i);
  }
  return together;
}

Steps tail_from(const Steps& steps, std::size_t first) {
  std::set<std::size_t> gone;
  for (std::size_t i = 0; steps[i].given.at < steps[first].given.at; ++i) {
    if (!sim::is_one_of<sim::SetOption, sim::SetMistake, sim::SetNetwork, sim::Change,
                        sim::Workload>(steps[i].command))
      gone.insert(i);
  }
  return without_places(steps, gone);
}

Steps without_harm_of(const Steps& steps, std::size_t place) {
  if (!loses_disk(steps[place].command)) return without_places(steps, {place});
  Steps milder = steps;
  std::get<sim::Crash>(milder[place].command).lose = sim::Lose::kUnsynced;
  return milder;
}

std::optional<Steps> Thinning::next(const Steps& best) {
  // In a shorter run, a command that had to stay may be able to go.
  if (std::exchange(size_, best.size()) != best.size()) {
    if (stage_ == Stage::kSingles) tried_.clear();
    repeats_ = plan_ == ThinningPlan::kThorough && stage_ > Stage::kSingles;
  }
  while (stage_ != Stage::kDone) {
    if (std::optional<Steps> steps = next_in_stage(best)) return steps;
    stage_ = static_cast<Stage>(static_cast<std::uint8_t>(stage_) + 1);
    if (stage_ == Stage::kDone && std::exchange(repeats_, false)) stage_ = Stage::kSingles;
    below_ = 0;
    tried_.clear();
  }
  return std::nullopt;
}

// One command may undo another, so that neither can go alone: two transfers, or a repair and the
// same fault again. Here `below_` counts the pairs that were looked at.
std::optional<Steps> Thinning::next_pair(const Steps& best) {
  if (plan_ != ThinningPlan::kThorough || best.size() > kFewCommands) return std::nullopt;
  while (below_ < best.size() * best.size()) {
    const auto pair = static_cast<std::size_t>(below_++);
    const std::size_t first = pair / best.size(), second = pair % best.size();
    const sim::Command &one = best[first].command, &other = best[second].command;
    if (first >= second || (may_go_ && !(may_go_(one) && may_go_(other)))) continue;
    const bool undoes = one.index() == other.index()
                            ? !sim::is_one_of<sim::Request, sim::Crash, sim::Restart>(one)
                            : std::visit(Repairs{other}, one);
    if (undoes) return without_places(best, with_companions(best, {first, second}));
  }
  return std::nullopt;
}

std::optional<Steps> Thinning::next_in_stage(const Steps& best) {
  if (stage_ == Stage::kPairs) return next_pair(best);
  if (stage_ == (plan_ == ThinningPlan::kSlips ? Stage::kRepairs : Stage::kCorrected))
    return std::nullopt;
  Places open;
  for (std::size_t i = 0; i < best.size(); ++i) {
    const sim::Command& command = best[i].command;
    if (tried_.contains(best[i].given.events) || (may_go_ && !may_go_(command))) continue;
    if (stage_ == Stage::kCorrected && !is_corrected_later(best, i)) continue;
    if (stage_ == Stage::kLostDisks && !loses_disk(command)) continue;
    if (faults_repaired_by(best, i).empty() != (stage_ == Stage::kRepairs)) open.push_back(i);
  }
  if (open.empty()) return std::nullopt;
  // Go backwards, because a late command changes less of the run.
  auto end = std::partition_point(open.begin(), open.end(),
                                  [&](std::size_t i) { return best[i].given.events < below_; });
  if (end == open.begin()) {
    end = open.end();
    stretch_ = std::min(stretch_, open.size()) / 2;
  }
  if (stage_ == Stage::kStretches) {
    if (open.size() <= kFewCommands || stretch_ < 2) return std::nullopt;
    const auto begin = end - std::min(end - open.begin(), static_cast<std::ptrdiff_t>(stretch_));
    below_ = best[*begin].given.events;
    return without_places(best, with_companions(best, {begin, end}));
  }
  const std::size_t place = *(end - 1);
  below_ = best[place].given.events;
  tried_.insert(below_);
  if (stage_ == Stage::kLostDisks) return without_harm_of(best, place);
  const std::set<std::size_t> gone = with_companions(best, {place});
  for (const std::size_t one : gone) tried_.insert(best[one].given.events);
  return without_places(best, gone);
}

std::set<std::size_t> Thinning::with_companions(const Steps& best,
                                                const std::set<std::size_t>& places) const {
  if (plan_ == ThinningPlan::kUsual || stage_ == Stage::kCorrected) return places;
  std::set<std::size_t> all;
  for (const std::size_t place : places) {
    if (all.contains(place)) continue;
    const Places together = given_together(best, place);
    all.insert(together.begin(), together.end());
  }
  return all;
}

std::size_t Thinning::left(const Steps& best) const {
  return stage_ > Stage::kSingles ? 0 : best.size() - std::min(best.size(), tried_.size());
}

}  // namespace experiment

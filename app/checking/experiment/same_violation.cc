#include "app/checking/experiment/same_violation.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include <map>
#include "app/checking/experiment/replay.h"
#include "app/simulation/session/history_known.h"
#include "kv/command.h"

namespace experiment {
namespace {

using check::Property;

// A user's write, as its command names it.
using NamedWrite = std::tuple<kv::Op, std::string, std::string>;

// Remembers which entries the facts of a replay are about.
class EntryMentions {
 public:
  void on_fact(const sim::Fact& fact) {
    if (fact.kind == sim::FactKind::kCommit) all_.push_back({fact.id, fact.node, fact.core.index});
    const raft::Message* sent = fact.kind == sim::FactKind::kSend ? fact.content.get() : nullptr;
    if (sent != nullptr && sent->type == raft::MessageType::kAppendReply && !sent->reject)
      all_.push_back({fact.id, fact.node, sent->index});
    if (fact.kind != sim::FactKind::kAppend && fact.kind != sim::FactKind::kApply) return;
    for (const raft::EntryPtr& entry : fact.entries)
      all_.push_back({fact.id, fact.node, entry->index, entry});
  }

  std::set<NamedWrite> writes_in(std::uint64_t fact) const {
    std::set<NamedWrite> writes;
    for (auto mention = all_.rbegin(); mention != all_.rend() && mention->fact >= fact; ++mention) {
      if (mention->fact != fact) continue;
      const auto whole = std::find_if(mention, all_.rend(), [&](const Mention& one) {
        return one.entry != nullptr && one.node == mention->node && one.index == mention->index;
      });
      if (whole == all_.rend() || whole->entry->type != raft::EntryType::kNormal) continue;
      const Result<kv::Command> write = kv::decode(whole->entry->data);
      if (write && write->client != 0 && write->client < sim::kFirstWorkloadClient)
        writes.emplace(write->op, write->key, write->value);
    }
    return writes;
  }

 private:
  struct Mention {
    std::uint64_t fact = 0;
    sim::NodeId node{};
    raft::Index index{};
    raft::EntryPtr entry{};  // a commit or an acknowledgement has only the index
  };
  std::vector<Mention> all_;
};

// What makes two violations of a property the same.
struct ViolationValues {
  std::vector<sim::NodeId> nodes;
  bool ordered = false;
  std::optional<raft::MessageType> promise;  // the message that has left before the disk was ready
  std::set<NamedWrite> earlier, later;       // in the two facts that contradict each other
  // The wrong answer. A workload draws its requests anew in each replay, so its answers are alike.
  std::optional<std::uint64_t> request;
  std::optional<std::string> output;
  std::vector<std::pair<std::string, std::string>> rows;

  bool is_repeated_by(const ViolationValues& other) const {
    // One fact may append or apply many entries, of which the violation needs one.
    const auto recurs = [](const std::set<NamedWrite>& before, const std::set<NamedWrite>& now) {
      return before.empty() || std::any_of(now.begin(), now.end(), [&](const NamedWrite& write) {
               return before.contains(write);
             });
    };
    return nodes == other.nodes && ordered == other.ordered && promise == other.promise &&
           request == other.request && output == other.output && rows == other.rows &&
           recurs(earlier, other.earlier) && recurs(later, other.later);
  }
};

class SameViolation : public Outcome {
 public:
  SameViolation(Property property, std::uint64_t event) : property_(property), event_(event) {}

  void begin(const Replay&) override {
    mentions_ = {};
    promises_.clear();
    judged_ = 0;
    answered_ = false;
  }

  void on_fact(const sim::Fact& fact) override {
    mentions_.on_fact(fact);
    if (property_ == Property::kDurableBeforeAck && fact.kind == sim::FactKind::kSend &&
        fact.content != nullptr)
      promises_[fact.id] = fact.content->type;
    answered_ = answered_ || std::holds_alternative<sim::Ending>(fact.detail);
  }

  Seen look(Replay& replay) override {
    session::Session& session = replay.session();
    if (std::exchange(answered_, false) && property_ == Property::kLinearizability)
      session.follow_history(check::kLinearizabilitySteps);
    const std::vector<check::Violation>& all = session.violations();
    if (std::exchange(judged_, all.size()) == all.size()) return Seen::kNotYet;
    return replay.is_original() ? learn(replay, all) : compare(replay, all);
  }

  // The full check of the answers decides some keys that the running check gives up on.
  bool holds_at_end(Replay& replay) override {
    if (replay.session().history_known().undecided.empty()) return false;
    replay.session().check_linearizability();
    return look(replay) == Seen::kYes;
  }

 private:
  Seen learn(Replay& replay, const std::vector<check::Violation>& all) {
    for (const check::Violation& violation : all) violated_.insert(violation.property);
    for (const check::Violation& violation : all) {
      if (violation.property != property_ || violation.event != event_) continue;
      values_ = values_of(replay, violation);
      return Seen::kYes;
    }
    return Seen::kNotYet;
  }

  Seen compare(Replay& replay, const std::vector<check::Violation>& all) const {
    for (const check::Violation& violation : all) {
      // Only the short run has to show the violation first.
      const bool is_new = !violation.ordered && !violated_.contains(violation.property);
      if (is_new && !replay.has_other_seed()) return Seen::kNo;
      if (violation.property != property_) continue;
      if (values_.is_repeated_by(values_of(replay, violation))) return Seen::kYes;
      // Only the first wrong answer is a violation.
      if (property_ == Property::kLinearizability) return Seen::kNo;
    }
    return Seen::kNotYet;
  }

  ViolationValues values_of(Replay& replay, const check::Violation& violation) const {
    ViolationValues values;
    // A miss of liveness names either one node that has halted, or all that could have gone on.
    if (property_ != Property::kLiveness || violation.nodes.size() == 1)
      values.nodes = violation.nodes;
    values.ordered = violation.ordered;
    if (promises_.contains(violation.later.id)) values.promise = promises_.at(violation.later.id);
    values.earlier = mentions_.writes_in(violation.earlier.id);
    values.later = mentions_.writes_in(violation.later.id);
    if (property_ != Property::kLinearizability) return values;
    for (const sim::RequestView& request : replay.session().view().requests) {
      const Step* step = replay.step_of(request.id);
      if (request.return_event != violation.event || step == nullptr) continue;
      values.request = step->given.events;
      values.output = request.output;
      values.rows = request.rows;
    }
    return values;
  }

  Property property_;
  std::uint64_t event_;
  // Of the original run.
  ViolationValues values_;
  std::set<Property> violated_;
  // Of the current replay.
  EntryMentions mentions_;
  std::map<std::uint64_t, raft::MessageType> promises_;  // by the fact that sends each
  std::size_t judged_ = 0;
  bool answered_ = false;
};

}  // namespace

std::unique_ptr<Outcome> same_violation(Property property, std::uint64_t event) {
  return std::make_unique<SameViolation>(property, event);
}

}  // namespace experiment

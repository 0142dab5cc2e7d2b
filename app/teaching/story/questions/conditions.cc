#include "app/teaching/story/questions/conditions.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include "app/simulation/scenario/predicate.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/played/moment.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using scenario::Comparison;
using words::phrase;
using words::Phrase;

// A longer list would be of no use. These are the newest of each kind.
constexpr std::size_t kListedEntries = 5, kListedRequests = 4, kListedKeys = 2, kListedValues = 4;

scenario::PredicatePtr as_operand(scenario::Predicate::What what) {
  return std::make_shared<const scenario::Predicate>(scenario::Predicate{std::move(what)});
}

template <class Item>
void add_once(std::vector<Item>& items, const Item& item, std::size_t most) {
  if (items.size() < most && std::find(items.begin(), items.end(), item) == items.end())
    items.push_back(item);
}

class ConditionLister {
 public:
  ConditionLister(const Moment& asked, const Moment& decided, const sim::ClusterView& view)
      : asked_(asked), decided_(decided), view_(view) {}

  std::vector<Condition> list() && {
    add_leaders();
    for (const sim::NodeView& node : view_.nodes) add_roles(node.id);
    for (const sim::NodeView& node : view_.nodes) add_terms(node);
    for (const sim::NodeView& node : view_.nodes) add_votes(node.id);
    add_entries();
    for (const sim::NodeView& node : view_.nodes) add_log(node);
    for (const std::string& key : newest_keys()) add_store(key);
    for (const sim::RequestView* request : newest_requests()) add_request(*request);
    return std::move(found_);
  }

 private:
  void add(Subject subject, Phrase text, scenario::Predicate::What what) {
    const scenario::Predicate predicate{std::move(what)};
    found_.push_back({subject, std::move(text), scenario::print(predicate),
                      scenario::evaluate(predicate, view_)});
  }

  // True if a node fits when the question is asked or when it is decided.
  template <class Fits>
  bool has_node(Fits fits) const {
    return std::any_of(asked_.view.nodes.begin(), asked_.view.nodes.end(), fits) ||
           std::any_of(view_.nodes.begin(), view_.nodes.end(), fits);
  }

  void add_leaders() {
    constexpr Subject kOf = Subject::kLeaders;
    for (const sim::NodeView& node : view_.nodes)
      add(kOf, phrase("{1} is a leader", node.id), scenario::LeaderIs{node.id});
    add(kOf, phrase("Some node is a leader"), scenario::LeaderIs{});
    add(kOf, phrase("No node is a leader"), scenario::NoLeader{});
    std::set<raft::NodeId> leaders;
    for (const Moment* moment : {&asked_, &decided_}) {
      for (const sim::NodeView* leader : moment->leaders()) leaders.insert(leader->id);
    }
    for (const raft::NodeId leader : leaders) {
      const scenario::PredicatePtr leads = as_operand(scenario::LeaderIs{leader});
      add(kOf, phrase("{1} is not a leader", leader), scenario::Not{leads});
      for (auto other = leaders.upper_bound(leader); other != leaders.end(); ++other)
        add(kOf, phrase("{1} and {2} are both leaders", leader, *other),
            scenario::And{{leads, as_operand(scenario::LeaderIs{*other})}});
    }
  }

  void add_roles(raft::NodeId id) {
    using sim::RoleName;
    constexpr Subject kOf = Subject::kRoles;
    add(kOf, phrase("{1} is a follower", id), scenario::RoleIs{id, RoleName::kFollower});
    add(kOf, phrase("{1} is a candidate", id), scenario::RoleIs{id, RoleName::kCandidate});
    if (has_node([](const sim::NodeView& node) { return node.role == RoleName::kPreCandidate; }))
      add(kOf, phrase("{1} is a pre-candidate", id), scenario::RoleIs{id, RoleName::kPreCandidate});
    if (has_node([](const sim::NodeView& node) { return node.role == RoleName::kLearner; }))
      add(kOf, phrase("{1} is a learner", id), scenario::RoleIs{id, RoleName::kLearner});
    add(kOf, phrase("{1} is down", id), scenario::Not{as_operand(scenario::IsUp{id})});
  }

  // Returns the node's number at both moments.
  template <class Number>
  std::set<std::uint64_t> both(const sim::NodeView& node, Number sim::NodeView::*number) const {
    const sim::NodeView* before = asked_.view.node(node.id);
    return {(node.*number).value, ((before == nullptr ? node : *before).*number).value};
  }

  void add_terms(const sim::NodeView& node) {
    std::set<std::uint64_t> terms = both(node, &sim::NodeView::term);
    terms.insert({view_.term.value, view_.term.value + 1});
    for (const std::uint64_t term : terms)
      add(Subject::kTerms, phrase("{1} is in term {2}", node.id, term),
          scenario::NumberIs{scenario::Number::kTerm, node.id, Comparison::kEqual, term});
  }

  void add_votes(raft::NodeId id) {
    for (const sim::NodeView& other : view_.nodes) {
      if (has_node([&](const sim::NodeView& node) { return node.vote == other.id; }))
        add(Subject::kTerms, phrase("{1} has voted for {2} in its current term", id, other.id),
            scenario::VoteIs{id, other.id});
    }
    add(Subject::kTerms, phrase("{1} has not voted in its current term", id),
        scenario::VoteIs{id, raft::kNoNode});
  }

  void add_entries() {
    std::set<std::pair<raft::Index, raft::Term>> entries;
    for (const Moment* moment : {&asked_, &decided_}) {
      for (const OpenEntry& open : moment->open)
        entries.emplace(open.entry->index, open.entry->term);
      for (const auto& [node, last] : moment->last_entries) {
        if (last.second.value != 0) entries.emplace(last.second, last.first);
      }
    }
    while (entries.size() > kListedEntries) entries.erase(entries.begin());
    for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry)
      add_entry(entry->first, entry->second);
  }

  void add_entry(raft::Index index, raft::Term term) {
    constexpr Subject kOf = Subject::kLogs;
    const scenario::IsCommitted committed{index, term};
    add(kOf, phrase("Entry {1} of term {2} is committed", index, term), committed);
    add(kOf, phrase("Entry {1} of term {2} is not committed", index, term),
        scenario::Not{as_operand(committed)});
    add(kOf, phrase("No disk holds entry {1} of term {2}", index, term),
        scenario::DisksAre{index, term, Comparison::kEqual, 0});
    if (decided_.majority > 1)
      add(kOf, phrase("A majority of the disks hold entry {1} of term {2}", index, term),
          scenario::DisksAre{index, term, Comparison::kAtLeast, decided_.majority});
    add(kOf, phrase("Every disk holds entry {1} of term {2}", index, term),
        scenario::DisksAre{index, term, Comparison::kEqual, view_.nodes.size()});
  }

  void add_log(const sim::NodeView& node) {
    using scenario::Number;
    constexpr Subject kOf = Subject::kLogs;
    std::set<std::uint64_t> ends = both(node, &sim::NodeView::last);
    if (const sim::NodeView* leader = view_.node(view_.leader)) ends.insert(leader->last.value);
    ends.erase(0);
    for (const std::uint64_t end : ends)
      add(kOf, phrase("The log of {1} ends at entry {2}", node.id, end),
          scenario::NumberIs{Number::kLast, node.id, Comparison::kEqual, end});
    std::set<std::uint64_t> commits = both(node, &sim::NodeView::commit);
    commits.insert(view_.commit.value);
    for (const std::uint64_t commit : commits)
      add(kOf, phrase("The commit index of {1} is {2}", node.id, commit),
          scenario::NumberIs{Number::kCommit, node.id, Comparison::kEqual, commit});
    if (has_node([](const sim::NodeView& one) { return one.first.value > 1; }))
      add(kOf, phrase("A leader has begun to send {1} a snapshot", node.id),
          scenario::SnapshotsAre{raft::kNoNode, node.id, Comparison::kMore, 0});
  }

  std::vector<std::string> newest_keys() const {
    std::vector<std::string> keys;
    for (std::size_t i = view_.requests.size(); i-- > 0 && keys.size() < kListedKeys;) {
      const sim::Request& request = view_.requests[i].request;
      if (request.operation != sim::Operation::kReadIndex) add_once(keys, request.key, kListedKeys);
    }
    return keys;
  }

  // Returns the values that a store has, and then those that clients have written.
  std::vector<std::string> values_of(const std::string& key) const {
    std::vector<std::string> values;
    for (const sim::NodeView& node : view_.nodes) {
      const auto row = node.rows->find(key);
      if (row != node.rows->end()) add_once(values, row->second.value, view_.nodes.size());
    }
    for (std::size_t i = view_.requests.size(); i-- > 0 && values.size() < kListedValues;) {
      const sim::Request& request = view_.requests[i].request;
      const bool sets =
          request.operation == sim::Operation::kPut || request.operation == sim::Operation::kCas;
      if (sets && request.key == key) add_once(values, request.value, kListedValues);
    }
    return values;
  }

  void add_store(const std::string& key) {
    const std::vector<std::string> values = values_of(key);
    for (const sim::NodeView& node : view_.nodes) {
      for (const std::string& value : values)
        add(Subject::kStores,
            phrase("The store of {1} has {2} = {3}", node.id, shortened(key), shortened(value)),
            scenario::ValueIs{node.id, key, value});
      add(Subject::kStores, phrase("The store of {1} has no {2}", node.id, shortened(key)),
          scenario::ValueIs{node.id, key, std::nullopt});
    }
  }

  // Returns the requests that have not ended before the question, or else the last one.
  std::vector<const sim::RequestView*> newest_requests() const {
    std::vector<const sim::RequestView*> found;
    const sim::Requests& before = asked_.view.requests;
    for (std::size_t i = view_.requests.size(); i-- > 0 && found.size() < kListedRequests;) {
      if (i >= before.size() || before[i].outcome == sim::Outcome::kPending)
        found.push_back(&view_.requests[i]);
    }
    if (found.empty() && view_.requests.size() > 0)
      found.push_back(&view_.requests[view_.requests.size() - 1]);
    return found;
  }

  void add_request(const sim::RequestView& request) {
    using sim::Outcome;
    const Phrase name = phrase("Request r{1} ({2})", request.id, request_name(request));
    const auto add_end = [&](Phrase text, Outcome outcome, scenario::ExpectedOutput output = {}) {
      const std::string reason =
          request.outcome == Outcome::kRefused ? request.reason : "not-leader";
      add(Subject::kClients, std::move(text),
          scenario::ResultIs{request.id, outcome, outcome == Outcome::kRefused ? reason : "",
                             std::move(output)});
    };
    if (request.request.operation == sim::Operation::kCas) {
      add_end(phrase("{1} has replaced the value", name), Outcome::kOk, true);
      add_end(phrase("{1} has found another value", name), Outcome::kOk, false);
    } else {
      add_end(phrase("{1} has succeeded", name), Outcome::kOk);
    }
    if (request.request.operation == sim::Operation::kGet) {
      for (const std::string& value : values_of(request.request.key))
        add_end(phrase("{1} has returned {2}", name, shortened(value)), Outcome::kOk, value);
      add_end(phrase("{1} has found no value", name), Outcome::kOk, scenario::AbsentOutput{});
    }
    add_end(phrase("{1} still waits for an answer", name), Outcome::kPending);
    add_end(phrase("{1} was refused", name), Outcome::kRefused);
    if (request.outcome == Outcome::kDropped)
      add_end(phrase("{1} was dropped", name), Outcome::kDropped);
    if (request.outcome == Outcome::kUnknown)
      add_end(phrase("{1} has ended, and its client does not know how", name), Outcome::kUnknown);
  }

  const Moment &asked_, &decided_;
  const sim::ClusterView& view_;  // at the decision, with logs and stores
  std::vector<Condition> found_;
};

}  // namespace

Result<std::vector<Condition>> conditions_of(session::Session& session, const Span& span) {
  RAFT_TRY_ASSIGN(const Moment asked, moment_at(session, span.from));
  RAFT_TRY_ASSIGN(const Moment decided, moment_at(session, span.to));
  return ConditionLister(asked, decided, session.view()).list();
}

}  // namespace story

#include "app/explaining/explain/part_words.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "app/explaining/explain/obstacle_words.h"
#include "app/simulation/analysis/entry_history.h"
#include "app/simulation/scenario/convergence_words.h"
#include "app/simulation/scenario/names.h"
#include "app/simulation/scenario/node_number.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/lists.h"

namespace explain {
namespace {

using words::phrase;
using words::Phrase;

class PartDescriber {
 public:
  PartDescriber(LinePart& part, const sim::ClusterView& view) : part_(part), view_(view) {}

  void operator()(const scenario::LeaderIs& p) const {
    if (p.node == raft::kNoNode) return leaders(part_.wanted);
    leaders(true);
    expect(phrase("{1}", p.node));
  }
  void operator()(const scenario::NoLeader&) const { leaders(!part_.wanted); }
  void operator()(const scenario::RoleIs& p) const {
    expect(word(sim::role_name(p.role)));
    const auto* node = about(phrase("role of {1}", p.node), p.node);
    if (node == nullptr) return;
    is(word(sim::role_name(node->role)));
    if (node->state == sim::NodeState::kDown)
      part_.found = obstacle_words(analysis::at_node(*node));
  }
  void operator()(const scenario::IsUp& p) const {
    part_.expected = state(part_.wanted ? sim::NodeState::kUp : sim::NodeState::kDown);
    state_of(p.node);
  }
  void operator()(const scenario::IsHalted& p) const {
    expect(state(sim::NodeState::kHalted));
    state_of(p.node);
  }
  void operator()(const scenario::NumberIs& p) const {
    expect(p.comparison, p.value);
    if (!p.other) return number(p.own());
    number(*p.other);
    const LinePart other = part_;
    number(p.own());
    part_.expected = phrase("{1}{2} ({3})", sign(p.comparison), other.actual, other.subject);
    if (!scenario::number_of(view_, *p.other)) part_.found = other.found;
  }
  void operator()(const scenario::VoteIs& p) const {
    expect(node_or_none(p.vote));
    if (const auto* node = about(phrase("vote of {1}", p.node), p.node))
      is(node_or_none(node->vote));
  }
  void operator()(const scenario::LogIs& p) const {
    const auto* node = about(phrase("log of {1}", p.node), p.node);
    Entries held;
    if (node != nullptr) {
      for (raft::Index at = node->first; at <= node->last; at = raft::next_index(at))
        held.emplace_back(at, analysis::term_in_log(*node, at));
      is(entries(held, p.entries));
    }
    expect(entries(p.entries, held));
  }
  void operator()(const scenario::ValueIs& p) const {
    const auto* node = about(phrase("{1} on {2}", brief_value(p.key), p.node), p.node);
    std::optional<std::string> held;
    if (node != nullptr && node->rows->contains(p.key)) held = node->rows->at(p.key).value;
    expect(value(p.value, held));
    if (node == nullptr) return;
    part_.actual = value(held, p.value);
    part_.found = held ? phrase("{1} is {2}", part_.subject, part_.actual)
                       : phrase("{1} on {2} is absent", brief_value(p.key), p.node);
  }
  // Results keep the words of the scenario language, so that the user can copy them.
  void operator()(const scenario::ResultIs& p) const {
    part_.subject = phrase("result of r{1}", p.request);
    const bool exists = p.request >= 1 && p.request <= view_.requests.size();
    const sim::RequestView request = exists ? view_.requests[p.request - 1] : sim::RequestView{};
    const auto* text = std::get_if<std::string>(&p.output);
    std::string wanted = p.reason, got = request.reason;
    if (text != nullptr) wanted = brief_value(*text, request.output.value_or(""));
    if (const bool* flag = std::get_if<bool>(&p.output)) wanted = *flag ? "true" : "false";
    if (std::holds_alternative<scenario::AbsentOutput>(p.output)) wanted = "absent";
    expect(result(p.outcome, wanted));
    if (!exists) return lacks(phrase("there is no request r{1}", p.request));
    if (request.has_output) got = request.output.value_or("absent");
    const sim::Operation operation = request.request.operation;
    if (request.output && operation != sim::Operation::kCas && operation != sim::Operation::kDelete)
      got = brief_value(*request.output, text != nullptr ? *text : "");
    is(result(request.outcome, got));
  }
  void operator()(const scenario::InFlightIs& p) const {
    expect(p.comparison, p.value);
    counts(phrase("{1} messages in flight from {2} to {3}", p.type, scenario::print(p.from),
                  scenario::print(p.to)),
           scenario::count_in_flight(view_, p));
  }
  void operator()(const scenario::ProgressIs& p) const {
    expect(progress_name(p.state));
    if (const auto* known =
            progress(phrase("progress of {1} at {2}", p.follower, p.leader), p.leader, p.follower))
      is(progress_name(known->state));
  }
  void operator()(const scenario::SnapshotsAre& p) const {
    expect(p.comparison, p.value);
    counts(phrase("snapshots from {1} to {2}", scenario::print(sim::Endpoint{p.from, 0}),
                  scenario::print(sim::Endpoint{p.to, 0})),
           scenario::snapshots_begun(view_, p.from, p.to));
  }
  void operator()(const scenario::DisksAre& p) const {
    expect(p.comparison, p.value);
    counts(phrase("disks with entry {1}", entry(p.index, p.term)),
           scenario::count_disks(view_, p.index, p.term));
  }
  void operator()(const scenario::IsCommitted& p) const {
    part_.subject = phrase("committed entry {1}", p.index);
    expect(Phrase::as_is(entry(p.index, p.term)));
    if (p.term.value == 0) part_.expected = any_or_none(part_.wanted);
    const raft::Term term = analysis::committed_term(view_, p.index);
    if (term.value == 0) return lacks(phrase("no entry is committed at index {1}", p.index));
    part_.actual = Phrase::as_is(entry(p.index, term));
    part_.found = phrase("entry {1} is committed", part_.actual);
  }
  void operator()(const scenario::PeersAre& p) const {
    expect(p.comparison, p.value);
    if (about(phrase("peers of {1}", p.node), p.node) != nullptr)
      counts(part_.subject, scenario::count_peers(view_, p.node));
  }
  void operator()(const scenario::VotersAre& p) const {
    part_.subject = phrase("voters");
    expect(nodes(p.voters));
    part_.actual = nodes(view_.members() != nullptr ? view_.members()->voters : analysis::Nodes{});
    part_.found = phrase("the voters are {1}", part_.actual);
  }
  void operator()(const scenario::Converged&) const {
    part_.subject = phrase("converged");
    part_.expected = part_.wanted ? phrase("yes") : phrase("no");
    part_.actual = part_.wanted == part_.holds ? phrase("yes") : phrase("no");
    const Phrase stopped =
        part_.wanted == part_.holds ? Phrase() : scenario::stopped_majority_words(view_);
    part_.found = stopped.empty() ? scenario::convergence_words(view_) : stopped;
  }
  // A part has none of these.
  void operator()(const scenario::Not&) const {}
  void operator()(const scenario::And&) const {}
  void operator()(const scenario::Or&) const {}

 private:
  using Entries = std::vector<std::pair<raft::Index, raft::Term>>;

  static Phrase word(std::string_view english) { return Phrase::of_key(std::string(english)); }
  static Phrase state(sim::NodeState which) { return word(sim::node_state_name(which)); }
  static Phrase any_or_none(bool any) { return any ? phrase("one") : phrase("none"); }
  static Phrase nodes(const analysis::Nodes& list) {
    return list.empty() ? phrase("none") : words::node_list(list);
  }
  static Phrase node_or_none(raft::NodeId node) {
    return node == raft::kNoNode ? phrase("none") : phrase("{1}", node);
  }
  static Phrase progress_name(raft::ProgressState which) {
    return Phrase::as_is(std::string(scenario::word_for(scenario::kProgressWords, which)));
  }
  static Phrase value(const std::optional<std::string>& one,
                      const std::optional<std::string>& other) {
    return one ? Phrase::as_is(brief_value(*one, other.value_or(""))) : phrase("absent");
  }
  static Phrase result(sim::Outcome outcome, const std::string& detail) {
    return Phrase::as_is(std::string(sim::outcome_name(outcome)) + (detail.empty() ? "" : " ") +
                         detail);
  }
  static std::string entry(raft::Index index, raft::Term term) {
    return std::to_string(index.value) + (term.value == 0 ? "" : ":" + std::to_string(term.value));
  }
  // Long logs are shown from just before their first difference.
  static Phrase entries(const Entries& one, const Entries& other) {
    constexpr std::size_t kMostShown = 6;
    if (one.empty()) return phrase("empty");
    const auto same = static_cast<std::size_t>(
        std::mismatch(one.begin(), one.end(), other.begin(), other.end()).first - one.begin());
    const std::size_t first = same < kMostShown ? 0 : same - 1;
    std::string text = first > 0 ? "…" : "";
    for (std::size_t i = first; i < std::min(one.size(), first + kMostShown); ++i)
      text += (text.empty() ? "" : " ") + entry(one[i].first, one[i].second);
    return Phrase::as_is(first + kMostShown < one.size() ? text + " …" : text);
  }

  void expect(const Phrase& wanted) const {
    part_.expected = part_.wanted ? wanted : phrase("not {1}", wanted);
  }
  std::string sign(scenario::Comparison comparison) const {
    // Each row has a comparison and its opposite, in the order of the enum.
    constexpr const char* kSigns[][2] = {{"", "≠ "},   {"≠ ", ""},   {"< ", "≥ "},
                                         {"≤ ", "> "}, {"> ", "≤ "}, {"≥ ", "< "}};
    return kSigns[static_cast<std::size_t>(comparison)][part_.wanted ? 0 : 1];
  }
  void expect(scenario::Comparison comparison, std::uint64_t number) const {
    part_.expected = Phrase::as_is(sign(comparison) + std::to_string(number));
  }
  void number(const scenario::Operand& operand) const {
    part_.subject = scenario::name_of(operand);
    if (const auto actual = scenario::number_of(view_, operand)) return is(*actual);
    progress(part_.subject, operand.node, operand.follower);  // says why there is none
  }
  void is(const Phrase& actual) const {
    part_.actual = actual;
    part_.found = phrase("the {1} is {2}", part_.subject, actual);
  }
  void is(std::uint64_t actual) const { is(Phrase::as_is(std::to_string(actual))); }
  void counts(const Phrase& subject, std::uint64_t actual) const {
    part_.subject = subject;
    part_.actual = Phrase::as_is(std::to_string(actual));
    part_.found = phrase("the number of {1} is {2}", subject, actual);
  }
  void lacks(const Phrase& clause) const {
    part_.actual = phrase("none");
    part_.found = clause;
  }
  // Sets the subject. Returns null, and says so, if the node does not exist.
  const sim::NodeView* about(const Phrase& subject, raft::NodeId id) const {
    part_.subject = subject;
    if (view_.node(id) == nullptr) lacks(phrase("there is no node {1}", id));
    return view_.node(id);
  }
  void state_of(raft::NodeId id) const {
    const sim::NodeView* node = about(phrase("state of {1}", id), id);
    if (node == nullptr) return;
    part_.actual = state(node->state);
    part_.found =
        analysis::is_up(*node) ? phrase("{1} is up", id) : obstacle_words(analysis::at_node(*node));
  }
  void leaders(bool wants_one) const {
    analysis::Nodes leading;
    for (const sim::NodeView& node : view_.nodes) {
      if (analysis::leads(node)) leading.push_back(node.id);
    }
    part_.subject = phrase("leader");
    part_.expected = any_or_none(wants_one);
    if (leading.empty()) return lacks(phrase("there is no leader"));
    part_.actual = nodes(leading);
    part_.found = leading.size() == 1 ? phrase("the leader is {1}", part_.actual)
                                      : phrase("the leaders are {1}", part_.actual);
  }
  const raft::Progress* progress(const Phrase& subject, raft::NodeId leader,
                                 raft::NodeId follower) const {
    const sim::NodeView* node = about(subject, leader);
    if (node == nullptr) return nullptr;
    const raft::Progress* known = analysis::progress_of(*node, follower);
    if (known == nullptr) lacks(phrase("{1} reports no progress of {2}", leader, follower));
    return known;
  }

  LinePart& part_;
  const sim::ClusterView& view_;
};

}  // namespace

void describe_part(LinePart& part, const sim::ClusterView& view) {
  std::visit(PartDescriber(part, view), part.predicate.what);
}

std::string brief_value(std::string_view value, std::string_view other) {
  constexpr std::size_t kMostBytes = 32, kContext = 8;
  const auto same = static_cast<std::size_t>(
      std::mismatch(value.begin(), value.end(), other.begin(), other.end()).first - value.begin());
  const bool is_long = std::max(value.size(), other.size()) > kMostBytes;
  std::size_t first = is_long && same > kMostBytes - kContext ? same - kContext : 0;
  while (first > 0 && (static_cast<unsigned char>(value[first]) & 0xC0U) == 0x80U) --first;
  return (first > 0 ? "…" : "") +
         scenario::printed_value(characters::shortened(value.substr(first), kMostBytes));
}

}  // namespace explain

// Plays the stories of a group in as few processes as it can, and counts the different cases.
#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "app/addons/own_raft/small_cases/group.h"
#include "app/addons/own_raft/small_cases/moves.h"

namespace small_cases {
namespace {

using words::phrase;

// Describes a case with its indexes counted from `base`, and with only the order of its terms.
std::string shape_of_case(const Case& one, raft::Index base) {
  std::string shape;
  std::vector<raft::Term> terms;
  const auto add = [&shape](auto number) { shape += static_cast<char>(number); };
  const auto add_index = [&](raft::Index index) {
    add(index < base ? 0 : index.value - base.value + 1);
  };
  const auto add_log = [&](const NodeState& node) {
    add_index(node.last());
    for (raft::Index i = raft::next_index(base); i <= node.last(); ++i.value)
      terms.push_back(node.term_at(i));
  };
  const NodeState& node = one.before;
  add(one.call);
  add(base.value == 0);
  add(node.role);
  add(node.vote == raft::kNoNode);
  add(node.vote == node.id);
  add_index(node.commit);
  add_index(node.snapshot);
  add_log(node);
  terms.push_back(node.term);
  if (one.received) {
    const raft::Message& message = one.received->message;
    add(message.type);
    add(message.reject);
    add(node.vote == message.from);
    add(message.entries.size());
    add_index(message.snapshot ? message.snapshot->index : message.index);
    add_index(message.commit);
    add_log(one.received->sender);
    terms.push_back(message.term);
  }
  const std::set<raft::Term> ordered(terms.begin(), terms.end());
  for (const raft::Term term : terms) add(std::distance(ordered.begin(), ordered.find(term)));
  return shape;
}

class GroupTrial final : public Trial {
 public:
  GroupTrial(const Group& group, Depth depth, std::vector<std::string> command,
             own::Patience patience)
      : group_(group),
        stories_(group.stories(depth)),
        command_(std::move(command)),
        patience_(std::move(patience)) {
    tally_.stories = stories_.size();
    std::size_t nodes = 0;
    for (Story& story : stories_) {
      if (story.nodes == 0) story.nodes = group.nodes;
      story.fresh = story.fresh || story.nodes != nodes;
      nodes = story.nodes;
    }
  }

  const Tally& tally() const override { return tally_; }

  bool go_on() override {
    if (has_more() && is_wanted()) play_next();
    if (!has_more()) cluster_.reset();
    return has_more();
  }

 private:
  bool has_more() const { return next_ < stories_.size() && !tally_.failure && !cancelled_; }

  bool is_wanted() {
    cancelled_ = cancelled_ || (patience_ && !patience_());
    return !cancelled_;
  }

  std::unique_ptr<Cluster> new_cluster(std::size_t story) {
    return std::make_unique<Cluster>(command_, stories_[story].nodes, group_.judge,
                                     [this] { return is_wanted(); });
  }

  // Long logs slow each call down, above all if the core writes its whole disk each time.
  bool is_worn() const {
    constexpr std::size_t kMostCalls = 10'000;
    const NodeState& node = (*cluster_)[kN1];
    return node.last().value > (node.disk ? 30U : 400U) || cluster_->run().size() > kMostCalls;
  }

  void play_next() {
    const std::size_t story = next_++;
    if (!cluster_ || cluster_->stopped() || stories_[story].fresh || is_worn()) {
      cluster_ = new_cluster(story);
      cluster_->hurry();
      first_ = story;
    }
    const std::size_t begun = cluster_->run().size();
    cluster_->begin_story();
    stories_[story].play(*cluster_);
    count_cases(begun);
    words::Phrase left_out = cluster_->given_up();
    prepare_next(*cluster_, story);
    if (cluster_->breach()) {
      if (confirm(story)) return;
      tally_.unconfirmed = true;
      left_out = phrase("new processes did not repeat this failure: {1}", cluster_->breach()->text);
    }
    if (left_out.empty()) {
      ++tally_.finished;
      missed_in_a_row_ = 0;
      return;
    }
    // An unfinished core would otherwise cost new processes for each story.
    constexpr int kMostMissed = 8;
    if (++missed_in_a_row_ >= kMostMissed && cluster_->stopped()) next_ = stories_.size();
    leave_out(left_out, next_ - story);
  }

  void prepare_next(Cluster& cluster, std::size_t story) const {
    if (story + 1 == stories_.size() || stories_[story + 1].fresh) return;
    cluster.resume();
    if (stories_[story + 1].equal_logs) level(cluster);
  }

  void leave_out(const words::Phrase& reason, std::size_t stories) {
    std::vector<NotChecked>& all = tally_.not_checked;
    auto found = std::find_if(all.begin(), all.end(),
                              [&](const NotChecked& one) { return one.why.key() == reason.key(); });
    // A short verdict shows only the first reason, which must be a failure if there was one.
    if (found == all.end()) found = all.insert(cluster_->breach() ? all.begin() : found, {reason});
    found->stories += stories;
  }

  void count_cases(std::size_t from) {
    // The replies that a node has had in its term are a part of its state.
    std::map<std::pair<raft::NodeId, raft::Term>, std::string> replies;
    for (std::size_t i = from; i < cluster_->run().size(); ++i) {
      const Case& one = cluster_->run()[i];
      if (group_.counts != nullptr ? !group_.counts(one) : !one.received) continue;
      std::string shape = shape_of_case(one, cluster_->base());
      if (one.received && raft::is_reply(one.received->message.type)) {
        shape += static_cast<char>(one.received->sender.id.value);
        shape = replies[{one.node(), one.before.term}] += shape;
      }
      shapes_.insert(std::move(shape));
    }
    tally_.tried = shapes_.size();
  }

  // Looks for the shortest run that fails in new processes: the story alone, then after a committed
  // entry, after the story before it, and after all that its processes had played.
  bool confirm(std::size_t story) {
    if (fails_again(story, story, false)) return true;
    if (story == first_) return false;
    return (cluster_->base().value > 0 && fails_again(story, story, true)) ||
           fails_again(story - 1, story, false) ||
           (first_ < story - 1 && fails_again(first_, story, false));
  }

  bool fails_again(std::size_t from, std::size_t to, bool after_commit) {
    const std::unique_ptr<Cluster> cluster = new_cluster(to);
    if (after_commit && is_wanted()) {
      Nodes others = cluster->members();
      std::erase(others, kN2);
      elect(*cluster, kN2, others);
      cluster->propose(kN2);
      commit_all(*cluster, kN2, others, true);
    }
    for (std::size_t story = from; story <= to && !cluster->stopped() && is_wanted(); ++story) {
      cluster->begin_story();
      stories_[story].play(*cluster);
      prepare_next(*cluster, story);
    }
    const std::optional<Breach>& breach = cluster->breach();
    if (!breach || cancelled_) return false;
    tally_.failure = Failure{*breach,
                             cluster->size(),
                             {cluster->run().begin(), cluster->run().end()},
                             cluster->deciding()};
    return true;
  }

  Group group_;
  std::vector<Story> stories_;
  std::vector<std::string> command_;
  own::Patience patience_;
  std::unique_ptr<Cluster> cluster_;
  std::size_t first_ = 0;  // the first story that cluster_ has played
  std::size_t next_ = 0;
  int missed_in_a_row_ = 0;
  bool cancelled_ = false;
  std::set<std::string> shapes_;
  Tally tally_;
};

}  // namespace

Result<std::unique_ptr<Trial>> Trial::of(const Group& group, Depth depth,
                                         const std::string& command, own::Patience patience) {
  RAFT_TRY_ASSIGN(std::vector<std::string> program, own::split_command(command));
  return std::unique_ptr<Trial>(
      std::make_unique<GroupTrial>(group, depth, std::move(program), std::move(patience)));
}

}  // namespace small_cases

// Decides which terms of a run are certain. A line may have no term, and a candidate's line may
// still have its old one.
#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string_view>

#include "app/addons/own_raft/readers/trace_steps.h"

namespace check {
namespace {

using sim::FactKind;

bool takes_role(const TraceRecord& record, std::string_view role) {
  return record.known == FactKind::kRole && record.role == role;
}

bool asks_for_votes(const TraceRecord& record) {
  return record.known == FactKind::kSend && record.type == "vote" && record.pre_vote != true;
}

bool grants_vote(const TraceRecord& record) {
  return record.known == FactKind::kVote && record.granted == true && record.pre_vote != true;
}

bool begins_life(const TraceRecord& record) {
  return record.known == FactKind::kStart || record.known == FactKind::kRestart;
}

// Finds the candidates that are printed just before they raise their term. Only a node's later
// lines show that.
class EarlyCandidates {
 public:
  void look(const TraceRecord& record, std::size_t place) {
    Node& node = nodes_[record.node];
    if (node.open) decide(record, node);
    if (record.term_unknown) return;
    const bool raises = node.term && record.term > *node.term;
    if (takes_role(record, "candidate") && (!raises || record.term_guessed)) {
      if (node.open) undecided_.insert(*node.open);
      node.open = place;
    }
    node.term = record.term;
    node.voted = (node.voted && !raises) || grants_vote(record);
  }

  // If no later line decides, assume that the program prints as it did elsewhere in the run.
  void finish() {
    if (!habit_) return;
    early_.merge(undecided_);
    for (const auto& [id, node] : nodes_) {
      if (node.open) early_.insert(*node.open);
    }
  }

  bool is_early(std::size_t place) const { return early_.contains(place); }
  // Returns true if the candidate went on to ask for votes in the term of that line.
  bool is_confirmed(std::size_t place) const { return confirmed_.contains(place); }
  bool any_early() const { return !early_.empty(); }

 private:
  struct Node {
    std::optional<raft::Term> term;
    std::optional<std::size_t> open;  // its candidate line that no later line has decided yet
    bool voted = false;               // it has granted a vote in `term`
  };

  void decide(const TraceRecord& record, Node& node) {
    const std::size_t open = *node.open;
    std::optional<raft::Term> term;
    if (!record.term_unknown) term = record.term;
    if (asks_for_votes(record) && record.message_term) term = record.message_term;
    if (begins_life(record) || record.known == FactKind::kCrash) {
      undecided_.insert(open);
    } else if (term && *term > *node.term) {
      early_.insert(open);
      habit_ = habit_ || node.voted;
    } else if (term != node.term || (record.term_guessed && !record.message_term)) {
      return;
    } else if (asks_for_votes(record)) {
      confirmed_.insert(open);
    } else if (record.known != FactKind::kRole && !grants_vote(record) && !record.counted) {
      return;
    }
    node.open.reset();
  }

  std::map<raft::NodeId, Node> nodes_;
  std::set<std::size_t> early_, confirmed_, undecided_;
  bool habit_ = false;
};

// Gives each line without a term the one that follows from earlier lines, if there is one.
class MissingTerms {
 public:
  void fill(TraceRecord& record) {
    Node& node = nodes_[record.node];
    if (begins_life(record)) node = {};
    const bool candidate = takes_role(record, "candidate");
    const bool given = !record.term_unknown && (!record.term_guessed || candidate);
    if (given) {
      take(record, node);
    } else {
      infer(record, node);
    }
    const bool sure = !record.term_unknown && !record.term_guessed;
    if (sure) {
      node.term = record.term;
      if (record.term > highest_) unknown_election_ = false;
      highest_ = std::max(highest_, record.term);
    }
    follow(record, node, sure, given && sure);
    // A leader creates entries in its own term. Any other node may copy older ones.
    if (record.known != FactKind::kAppend || !sure || node.led != record.term) return;
    for (TraceEntry& entry : record.entries) {
      if (entry.term.value == 0 && entry.index.value > 0) entry.term = record.term;
    }
  }

 private:
  struct Node {
    std::optional<raft::Term> term;      // the last one that is known
    std::optional<raft::Term> campaign;  // the term of its current candidacy, if known
    std::optional<raft::Term> led;       // the term that it leads, if known
    bool candidate = false;
    bool announced = false;  // `term` is from a line of kind `term`, and those show every change
    bool followed = false;   // in `term` it has followed or voted for another node
    raft::NodeId asked_by;   // its previous event was this node's vote request, with a term
  };

  static void take(const TraceRecord& record, Node& node) {
    if (node.term != record.term) {
      node.announced = node.followed = false;
      node.campaign.reset();
    }
    node.announced = node.announced || record.known == FactKind::kTerm;
    node.term = record.term;
  }

  // Returns the term that the node is certainly in at a line that gives none.
  std::optional<raft::Term> certain_term(const TraceRecord& record, const Node& node) const {
    if (takes_role(record, "leader") && !node.led) {
      if (node.campaign) return node.campaign;
      return node.announced && !node.followed ? node.term : std::nullopt;
    }
    if (takes_role(record, "candidate")) return std::nullopt;
    if (node.announced) return node.term;
    // A vote request usually raises the voter's term.
    if (record.known == FactKind::kVote || record.type == "vote-reply") {
      const raft::NodeId asker =
          record.candidate.value_or(record.to.value_or(sim::Endpoint{}).node);
      return asker != raft::kNoNode && asker == node.asked_by ? node.term : std::nullopt;
    }
    if (takes_role(record, "follower") || unknown_election_) return std::nullopt;
    return node.term == highest_ ? node.term : std::nullopt;
  }

  void infer(TraceRecord& record, Node& node) {
    const auto certain = certain_term(record, node);
    const bool elects =
        takes_role(record, "candidate") || takes_role(record, "leader") || grants_vote(record);
    if (!certain && elects && !(node.announced && takes_role(record, "candidate"))) {
      // The node's last term is probably over, so it must not be shown any longer.
      node.term.reset();
      node.announced = false;
      unknown_election_ = true;
    }
    const auto term = certain ? certain : node.term;
    record.term = term.value_or(raft::Term{});
    record.term_unknown = !term;
    record.term_guessed = term && !certain;
  }

  // `sure`: the line's term is certain. `given`: the line itself states that term.
  static void follow(const TraceRecord& record, Node& node, bool sure, bool given) {
    if (record.known == FactKind::kRole && record.role) {
      node.candidate = record.role == "candidate";
      node.followed = node.followed || record.role == "follower";
      node.campaign.reset();
      node.led.reset();
      if (sure && record.role == "leader") node.led = record.term;
    }
    if (sure && node.led != record.term) node.led.reset();
    const bool for_itself = grants_vote(record) && record.candidate == record.node;
    if (grants_vote(record) && !for_itself) {
      node.followed = true;
      node.candidate = false;
      node.campaign.reset();
    }
    if (asks_for_votes(record) && record.message_term) {
      if (record.message_term >= node.term) node.campaign = record.message_term;
    } else if (given && (node.candidate || for_itself || asks_for_votes(record))) {
      node.campaign = std::max(node.campaign.value_or(record.term), record.term);
    }
    if (node.campaign > node.led) node.led.reset();
    if (record.known == FactKind::kReceive) {
      const bool asked = given && record.type == "vote" && record.from &&
                         record.message_term.value_or(record.term) <= record.term;
      node.asked_by = asked ? record.from->node : raft::kNoNode;
    } else if (record.known == FactKind::kSend) {
      node.asked_by = raft::kNoNode;
    }
  }

  std::map<raft::NodeId, Node> nodes_;
  raft::Term highest_;
  bool unknown_election_ = false;  // an election may have raised terms above `highest_`
};

}  // namespace

void settle_terms(PackedTrace& run) {
  EarlyCandidates candidates;
  bool missing = false;
  std::size_t place = 0;
  run.look([&](const TraceRecord& record) {
    missing = missing || record.term_unknown || record.term_guessed;
    if (record.known && record.node != raft::kNoNode) candidates.look(record, place);
    ++place;
  });
  candidates.finish();
  if (!missing && !candidates.any_early()) return;
  MissingTerms terms;
  place = 0;
  run.edit([&](TraceRecord& record) {
    if (candidates.is_confirmed(place)) record.term_guessed = false;
    if (candidates.is_early(place++)) {
      record.term_guessed = true;
      if (record.vote == record.node) record.vote.reset();  // that vote is for the next term
    }
    if (missing && record.node != raft::kNoNode) terms.fill(record);
  });
}

}  // namespace check

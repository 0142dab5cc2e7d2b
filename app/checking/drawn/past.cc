#include "app/checking/drawn/past.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "app/simulation/cluster/config.h"

namespace drawn {
namespace {

// The different beginnings of the drawn logs, numbered. Number 0 is the empty log.
class Prefixes {
 public:
  struct Prefix {
    Rank rank;
    std::size_t holder = 0;  // a node whose log begins with it
    // It ends a log, or begins or ends a term's entries. Other prefixes add nothing to a search.
    bool notable = false;
  };

  explicit Prefixes(const Drawing& drawing) : all_{{{}, 0, true}} {
    for (std::size_t place = 0; place < drawing.size(); ++place) add(drawing, place);
  }
  const std::vector<Prefix>& all() const { return all_; }
  std::size_t of(std::size_t place, std::size_t length) const { return paths_[place][length]; }
  bool begins(std::size_t whole, std::size_t part) const {
    const std::size_t length = all_[part].rank.length;
    return length <= all_[whole].rank.length && of(all_[whole].holder, length) == part;
  }

 private:
  void add(const Drawing& drawing, std::size_t place) {
    const Log& log = drawing[place].log;
    std::vector<std::size_t> path{0};
    for (std::size_t other = 0; other < place; ++other) {
      const std::size_t common = common_length(log, drawing[other].log);
      for (std::size_t length = path.size(); length <= common; ++length)
        path.push_back(of(other, length));
    }
    while (path.size() <= log.size()) {
      all_.push_back({rank_of(log, path.size()), place});
      path.push_back(all_.size() - 1);
    }
    for (std::size_t length = 1; length <= log.size(); ++length) {
      const bool ends = length == log.size() || log[length] != log[length - 1];
      if (ends || rank_of(log, length - 1).term != log[length - 1])
        all_[path[length]].notable = true;
    }
    paths_.push_back(std::move(path));
  }

  std::vector<Prefix> all_;
  std::vector<std::vector<std::size_t>> paths_;  // by node and length
};

// What a node must hold at the end of the term that is being undone. A free node can stay empty
// until a later term, and so votes for anybody.
struct Pin {
  bool free = false;
  std::size_t prefix = 0;
  raft::Term vanished{};  // not 0: one more entry, of a term that is in no drawn log
  auto operator<=>(const Pin&) const = default;
};
using Pins = std::array<Pin, sim::kMaxNodes>;

// Undoes the terms from the highest down. The narrow search finds only real runs. The wide one
// also lets a free node lead with any log; every real run fits it.
class PastSearch {
 public:
  PastSearch(const Drawing& drawing, bool wide)
      : drawing_(drawing), prefixes_(drawing), wide_(wide) {
    for (std::size_t i = 1; i < prefixes_.all().size(); ++i) {
      const Prefixes::Prefix& prefix = prefixes_.all()[i];
      // A longer prefix has a higher number.
      const std::size_t before = prefixes_.of(prefix.holder, prefix.rank.length - 1);
      used_.try_emplace(prefix.rank.term, Run{before}).first->second.longest = i;
    }
  }

  Past run() {
    Pins pins;
    for (std::size_t i = 0; i < drawing_.size(); ++i)
      pins[i].prefix = prefixes_.of(i, drawing_[i].log.size());
    if (undo(highest_term(drawing_), pins)) return {true, std::move(reigns_)};
    return {tries_ > kMostTries ? std::nullopt : std::optional(false), {}, std::move(lost_)};
  }

 private:
  // This keeps a search below a second.
  static constexpr std::uint64_t kMostTries = 400'000;
  // The entries of one term lie between these two prefixes.
  struct Run {
    std::size_t before = 0, longest = 0;
  };

  Rank rank(const Pin& pin) const {
    const Rank drawn = prefixes_.all()[pin.prefix].rank;
    return pin.vanished.value == 0 ? drawn : Rank{pin.vanished, drawn.length + 1};
  }
  bool takes_part(std::size_t place, raft::Term term) const { return drawing_[place].term >= term; }

  // Nodes that take part in this term are alike in all lower ones, so their order does not matter.
  bool is_new(raft::Term term, Pins pins) {
    for (std::size_t i = 0; i < drawing_.size(); ++i) {
      if (!takes_part(i, term)) pins[i] = {};
    }
    std::sort(pins.begin(), pins.end());
    return seen_.emplace(term, pins).second;
  }

  bool undo(raft::Term term, const Pins& pins) {
    if (term.value == 0) return true;
    if (++tries_ > kMostTries || !is_new(term, pins)) return false;
    if (const auto used = used_.find(term); used != used_.end()) {
      return lead(term, pins, leader_of(term, pins, used->second), {.prefix = used->second.before},
                  0);
    }
    for (std::size_t i = 0; i < drawing_.size(); ++i) {
      if (pins[i].vanished != term) continue;
      return with_vanished(pins[i].prefix, term,
                           [&](const Pin& before) { return lead(term, pins, i, before, 0); });
    }
    if (undo({term.value - 1}, pins)) return true;
    for (std::size_t i = 0; i < drawing_.size(); ++i) {
      if (!pins[i].free && takes_part(i, term) && lead(term, pins, i, pins[i], 1)) return true;
    }
    return wide_ && lead_with_a_free_node(term, pins);
  }

  // Any node with all entries of the term will do. Prefer the one that the drawn votes name.
  std::size_t leader_of(raft::Term term, const Pins& pins, const Run& run) const {
    const Pin longest{.prefix = run.longest};
    for (const Node& node : drawing_) {
      const auto voted = static_cast<std::size_t>(node.vote.value_or(raft::kNoNode).value);
      if (node.term == term && voted != 0 && pins[voted - 1] == longest) return voted - 1;
    }
    return static_cast<std::size_t>(std::find(pins.begin(), pins.end(), longest) - pins.begin());
  }

  // Tries the prefix alone, and then with a vanished entry of each unused term below `term`.
  template <class Try>
  bool with_vanished(std::size_t prefix, raft::Term term, const Try& attempt) {
    if (attempt(Pin{.prefix = prefix})) return true;
    for (raft::Term vanished{prefixes_.all()[prefix].rank.term.value + 1};
         vanished < term && tries_ <= kMostTries; ++vanished.value) {
      if (!used_.contains(vanished) && attempt(Pin{false, prefix, vanished})) return true;
    }
    return false;
  }

  bool lead_with_a_free_node(raft::Term term, Pins pins) {
    const auto leader = static_cast<std::size_t>(
        std::find(pins.begin(), pins.end(), Pin{.free = true}) - pins.begin());
    if (leader == pins.size()) return false;
    for (std::size_t i = 0; i < prefixes_.all().size(); ++i) {
      if (!prefixes_.all()[i].notable || prefixes_.all()[i].rank.term >= term) continue;
      const bool found = with_vanished(i, term, [&](const Pin& pin) {
        pins[leader] = pin;
        return lead(term, pins, leader, pin, 2);
      });
      if (found) return true;
    }
    return false;
  }

  bool can_send(const Pin& leader, const Pin& follower) const {
    if (follower.free) return false;
    if (follower.vanished.value != 0)
      return follower.prefix == leader.prefix && follower.vanished <= leader.vanished;
    return follower.prefix != 0 && prefixes_.begins(leader.prefix, follower.prefix);
  }

  // Undoes a term that `leader` has won with the log `before`.
  bool lead(raft::Term term, const Pins& after, std::size_t leader, const Pin& before,
            std::size_t least_freed) {
    ++tries_;
    Pins pins = after;
    Reign reign{term, leader, {}, rank(after[leader]).length - rank(before).length};
    for (std::size_t i = 0; i < drawing_.size(); ++i) {
      if (i == leader || !takes_part(i, term) || !can_send(after[leader], after[i])) continue;
      reign.copies.push_back({i, rank(after[i]).length});
      pins[i] = {.free = true};
    }
    if (reign.copies.size() < least_freed) return false;
    pins[leader] = before;
    LostElection election{term, leader};
    for (std::size_t i = 0; i < drawing_.size(); ++i) {
      if (pins[i].vanished == term) return false;  // a term has only one leader
      if (!takes_part(i, term)) {
        election.absent.push_back(i);
      } else if (rank(pins[i]) > rank(before)) {
        election.refusers.push_back({i, rank(pins[i]).length});
      } else if (i != leader) {
        reign.voters.push_back(i);
      }
    }
    if (reign.voters.size() + 1 < majority(drawing_)) {
      if (used_.contains(term) && (lost_.term.value == 0 || term < lost_.term))
        lost_ = std::move(election);
      return false;
    }
    if (!undo({term.value - 1}, pins)) return false;
    choose_voters(reign);
    reigns_.push_back(std::move(reign));
    return true;
  }

  // Keeps a bare majority, chosen so that it agrees with the drawn votes if it can.
  void choose_voters(Reign& reign) const {
    const auto reluctance = [&](std::size_t place) {
      const Node& node = drawing_[place];
      if (node.term != reign.term || !node.vote) return 1;
      return node.vote == id_of(reign.leader) ? 0 : 2;
    };
    Places& voters = reign.voters;
    std::stable_sort(voters.begin(), voters.end(),
                     [&](std::size_t a, std::size_t b) { return reluctance(a) < reluctance(b); });
    while (voters.size() >= majority(drawing_) && reluctance(voters.back()) != 0) voters.pop_back();
    std::sort(voters.begin(), voters.end());
  }

  const Drawing& drawing_;
  Prefixes prefixes_;
  bool wide_;
  std::map<raft::Term, Run> used_;
  std::set<std::pair<raft::Term, Pins>> seen_;
  std::uint64_t tries_ = 0;
  Reigns reigns_;
  LostElection lost_;
};

}  // namespace

bool finds_a_run(const Drawing& drawing) { return PastSearch(drawing, false).run().exists == true; }

Past find_past(const Drawing& drawing) {
  Past past = PastSearch(drawing, false).run();
  if (past.exists != false) return past;
  if (PastSearch(drawing, true).run().exists != false) past.exists.reset();
  return past;
}

}  // namespace drawn

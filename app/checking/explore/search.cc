#include "app/checking/explore/search.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "app/checking/explore/base.h"
#include "app/checking/explore/cover.h"
#include "app/checking/explore/goal.h"
#include "app/checking/explore/hand.h"
#include "app/checking/explore/parallel.h"
#include "app/checking/explore/same.h"
#include "app/checking/explore/seen.h"
#include "app/checking/explore/worlds.h"
#include "app/simulation/session/run_scenario.h"

namespace explore {
namespace {

// Records how each world at one depth was reached: the index of its parent among the worlds of the
// previous depth, and the move made there.
struct Origins {
  std::vector<std::uint32_t> before;
  std::vector<std::uint16_t> move;
  std::uint64_t bytes() const { return before.capacity() * 4 + move.capacity() * 2; }
};

constexpr std::size_t kBatch = 1024;  // worlds that one thread takes at a time
constexpr std::size_t kRound = 32;    // batches that run before their results are merged

struct Candidate {
  std::uint64_t fingerprint = 0;
  std::size_t begin = 0;  // where its world starts in Findings::worlds
  std::uint32_t before = 0;
  std::uint16_t move = 0;
  bool is_new = false;
};

// The move that ends the search. It violates `broken` if that is set, or else reaches the goal.
struct Hit {
  std::optional<check::Property> broken;
  std::uint32_t before = 0;
  std::uint16_t move = 0;
};

// The results of one batch.
struct Findings {
  Worlds worlds;
  std::vector<Candidate> candidates;
  std::uint64_t tried = 0;
  bool crowded = false;  // a world had more than kMostMessages in flight
  std::optional<Hit> hit;
};

class Search {
 public:
  Search(const Question& question, const Base& base, const Limits& limits)
      : question_(question),
        bounds_(question.bounds),
        limits_(limits),
        atlas_(bounds_, base, question.until.has_value()) {
    for (std::uint64_t i = 0; i < std::max<std::uint64_t>(limits.threads, 1); ++i) {
      rules_.push_back(std::make_unique<Rules>(bounds_, base, atlas_));
      if (question.until)
        goals_.push_back(std::make_unique<Goal>(*question.until, atlas_, bounds_.nodes));
    }
  }

  Outcome run() {
    const World first = begin();
    if (question_.until && goals_.front()->holds(first)) {
      out_.end = End::kReached;
      return out_;
    }
    seen_.add(rules_.front()->fingerprint(first));
    level_.emplace_back(bounds_).add(first);
    out_.survey.states = 1;
    while (!level_.empty() && expand()) ++out_.survey.depth;
    return out_;
  }

 private:
  World begin() {
    Rules& rules = *rules_.front();
    World world = question_.from == nullptr ? rules.begin() : rules.begin(*question_.from);
    for (const Step& step : question_.made) repeat(step, world);
    return world;
  }

  // Replays one of the moves in Question::made. Skips the move if it is impossible here, for
  // example because the search has dropped the message to deliver.
  void repeat(const Step& step, World& world) {
    Rules& rules = *rules_.front();
    std::optional<Move> found;
    rules.moves(world, [&](const Move& move) {
      if (!found && move.syncs == 0 && is(move, step)) found = move;
    });
    Next next;
    if (found && rules.make(world, *found, next)) world = next.world;
  }

  bool is(const Move& move, const Step& step) const {
    if (move.kind != step.kind || move.node + 1u != step.node.value) return false;
    if (carries(move.kind)) {
      // A snapshot's data differs in the simulation, so compare only its type and sender.
      const raft::Message& sent = atlas_.message(move.with);
      const bool state = sent.type == raft::MessageType::kSnapshot;
      return state ? step.message.type == sent.type && step.message.from == sent.from
                   : same(sent, step.message);
    }
    return step.other.value == 0 || move.with == step.other.value;
  }

  static bool carries(MoveKind kind) {
    return kind == MoveKind::kDeliver || kind == MoveKind::kDuplicate;
  }

  // Tries every move in all worlds at the current depth. Returns false if the search ends.
  bool expand() {
    origins_.emplace_back();
    next_.clear();
    std::uint32_t place = 0;
    std::vector<std::uint32_t> first(level_.size());
    for (std::size_t i = 0; i < level_.size(); ++i) {
      first[i] = place;
      place += static_cast<std::uint32_t>(level_[i].count());
    }
    std::uint64_t waiting = place;
    for (std::size_t begin = 0; begin < level_.size(); begin += kRound) {
      const std::size_t end = std::min(begin + kRound, level_.size());
      std::vector<Findings> findings(end - begin);
      in_parallel(rules_.size(), findings.size(), [&](std::size_t thread, std::size_t i) {
        try_all(thread, level_[begin + i], first[begin + i], findings[i]);
      });
      for (const Findings& of : findings) {
        out_.survey.tried += of.tried;
        if (!of.hit) continue;
        out_.end = of.hit->broken ? End::kBroken : End::kReached;
        out_.broken = of.hit->broken;
        trace(of.hit->before, of.hit->move);
        return false;
      }
      if (std::any_of(findings.begin(), findings.end(),
                      [](const auto& of) { return of.crowded; })) {
        out_.end = End::kMemory;
        return false;
      }
      constexpr std::size_t kShares = 16;
      in_parallel(rules_.size(), kShares, [&](std::size_t, std::size_t share) {
        for (Findings& of : findings) {
          for (Candidate& candidate : of.candidates) {
            if (Seen::part_of(candidate.fingerprint) % kShares != share) continue;
            candidate.is_new = seen_.add(candidate.fingerprint);
          }
        }
      });
      for (std::size_t i = 0; i < findings.size(); ++i) {
        waiting -= level_[begin + i].count();
        level_[begin + i] = Worlds();
        keep(findings[i]);
      }
      if (!may_go_on(waiting)) return false;
    }
    level_.swap(next_);
    return true;
  }

  void try_all(std::size_t thread, const Worlds& batch, std::uint32_t first, Findings& out) {
    Rules& rules = *rules_[thread];
    out.worlds = Worlds(bounds_);
    World world;
    // Compute all successors of a world first. Meanwhile the CPU prefetches their slots in `seen_`.
    struct Result {
      Next next;
      std::uint64_t fingerprint = 0;
      std::uint16_t move = 0;
    };
    std::vector<Result> results;
    std::uint32_t before = first;
    for (std::size_t at = 0; at < batch.end() && !out.hit; ++before) {
      batch.read(at, world);
      std::uint16_t number = 0;
      std::size_t count = 0;
      rules.moves(world, [&](const Move& move) {
        const std::uint16_t this_one = number++;
        if (count == results.size()) results.emplace_back();
        Result& result = results[count];
        if (out.hit || !rules.make(world, move, result.next)) return;
        ++out.tried;
        if (result.next.broken || result.next.defended) {
          out.hit = Hit{result.next.broken, before, this_one};
          return;
        }
        out.crowded = out.crowded || result.next.crowded;
        if (result.next.outside || result.next.crowded) return;
        result.fingerprint = rules.fingerprint(result.next.world);
        result.move = this_one;
        seen_.prepare(result.fingerprint);
        ++count;
      });
      if (out.hit && !out.hit->broken) return;
      for (std::size_t i = 0; i < count; ++i) {
        const Result& result = results[i];
        if (seen_.has(result.fingerprint)) continue;
        // If another move from this world violates a property, report that instead of the goal.
        if (!out.hit && question_.until && goals_[thread]->holds(result.next.world)) {
          out.hit = Hit{std::nullopt, before, result.move};
          return;
        }
        out.candidates.push_back(
            {result.fingerprint, out.worlds.end(), before, result.move, false});
        out.worlds.add(result.next.world);
      }
    }
  }

  void keep(const Findings& of) {
    Origins& origins = origins_.back();
    for (std::size_t i = 0; i < of.candidates.size(); ++i) {
      const Candidate& candidate = of.candidates[i];
      if (!candidate.is_new) continue;
      if (next_.empty() || next_.back().count() == kBatch) next_.emplace_back(bounds_);
      const bool last = i + 1 == of.candidates.size();
      next_.back().add(of.worlds, candidate.begin,
                       last ? of.worlds.end() : of.candidates[i + 1].begin);
      origins.before.push_back(candidate.before);
      origins.move.push_back(candidate.move);
    }
  }

  bool may_go_on(std::uint64_t waiting) {
    Survey& survey = out_.survey;
    survey.states = seen_.size();
    survey.waiting = waiting;
    survey.bytes = seen_.bytes() + atlas_.bytes();
    for (const auto* level : {&level_, &next_}) {
      for (const Worlds& worlds : *level) {
        survey.waiting += level == &next_ ? worlds.count() : 0;
        survey.bytes += worlds.bytes();
      }
    }
    for (const Origins& origins : origins_) survey.bytes += origins.bytes();
    if (survey.bytes > limits_.bytes) {
      out_.end = End::kMemory;
      return false;
    }
    if (limits_.more && !limits_.more(survey)) {
      out_.end = End::kStopped;
      return false;
    }
    return true;
  }

  // Rebuilds the schedule that ends with the move `last`, made in the world at position `before`.
  void trace(std::uint32_t before, std::uint16_t last) {
    std::vector<std::uint16_t> moves{last};
    for (std::size_t level = origins_.size() - 1; level > 0; --level) {
      const Origins& origins = origins_[level - 1];
      moves.push_back(origins.move[before]);
      before = origins.before[before];
    }
    Rules& rules = *rules_.front();
    World world = begin();
    for (auto number = moves.rbegin(); number != moves.rend(); ++number) {
      Move chosen;
      std::uint16_t i = 0;
      rules.moves(world, [&](const Move& move) {
        if (i++ == *number) chosen = move;
      });
      for (std::uint8_t sync = 0; sync < chosen.syncs; ++sync) {
        out_.schedule.push_back({MoveKind::kSync, {chosen.syncs_at + 1u}, {}, {}});
      }
      Step step{chosen.kind, {chosen.node + 1u}, {}, {}};
      if (carries(chosen.kind)) {
        step.message = atlas_.message(chosen.with);
      } else {
        step.other = {chosen.with};
      }
      out_.schedule.push_back(std::move(step));
      Next next;
      (void)rules.make(world, chosen, next);
      world = next.world;
    }
  }

  const Question& question_;
  const Bounds& bounds_;
  const Limits& limits_;
  Atlas atlas_;
  Seen seen_;
  std::vector<std::unique_ptr<Rules>> rules_;  // one for each thread
  std::vector<std::unique_ptr<Goal>> goals_;   // one for each thread
  std::vector<Worlds> level_;                  // the worlds being expanded
  std::vector<Worlds> next_;
  std::vector<Origins> origins_;  // one for each level after the first
  Outcome out_;
};

}  // namespace

Result<Outcome> search(const Question& question, const Limits& limits) {
  if (question.from == nullptr && !question.boot.empty()) {
    session::RunOutcome booted =
        session::run_scenario_text(header_of(question.bounds, question.boot), "boot", {});
    if (booted.exit != session::Exit::kOk || !booted.session)
      return Error{Code::kInvalidArgument, booted.message};
    Question from_there = question;
    from_there.from = &*booted.session;
    return search(from_there, limits);
  }
  Base base;
  if (question.from != nullptr) {
    RAFT_TRY_ASSIGN(base, base_of(*question.from));
  }
  const auto too_much = [](const std::string& what, std::uint64_t has, std::uint64_t more,
                           std::uint64_t most) {
    return Error{Code::kInvalidArgument, "the nodes differ in " + std::to_string(has) + " " + what +
                                             ", and with " + std::to_string(more) +
                                             " more that is beyond the " + std::to_string(most) +
                                             " that a search takes"};
  };
  const Bounds& bounds = question.bounds;
  if (base.last + bounds.entries > kMostEntries) {
    return too_much("entries", base.last, bounds.entries, kMostEntries);
  }
  if (base.highest + bounds.terms > kMostTerms) {
    return too_much("terms", base.highest, bounds.terms, kMostTerms);
  }
  const bool seeks = question.until || bounds.refused || !bounds.mistakes.empty();
  if (bounds.pre_vote && !seeks && question.made.empty()) {
    // It knows no schedules. So if it meets a violation, the exact search must find the way there.
    if (auto outcome = Cover(bounds, base, limits).run(question.from)) return *std::move(outcome);
  }
  return Search(question, base, limits).run();
}

}  // namespace explore

#include "app/checking/drawn/witness.h"

#include <algorithm>

#include "app/checking/drawn/fates.h"
#include "app/checking/drawn/futures.h"
#include "app/checking/drawn/saved.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/statement.h"
#include "raft/node_name.h"

namespace drawn {
namespace {

using words::phrase;

std::string name_of(std::size_t place) { return raft::node_name(id_of(place)); }

std::string log_is(std::size_t place, const Log& log, std::size_t length) {
  std::string text = "log " + name_of(place) + (length == 0 ? " = empty" : " =");
  for (std::size_t index = 1; index <= length; ++index) text += " " + print(entry_at(log, index));
  return text;
}

// Returns the nodes that are up, without `place`.
Places all_but(const Drawing& drawing, std::size_t place) {
  Places others;
  for (std::size_t other = 0; other < drawing.size(); ++other) {
    if (other != place && !drawing[other].down) others.push_back(other);
  }
  return others;
}

// Between the steps of a witness all links are cut, and no timer fires.
class WitnessWriter {
 public:
  WitnessWriter(const std::string& header, Drawing start, raft::Dialect dialect)
      : text_(header), state_(std::move(start)), has_no_op_(dialect == raft::Dialect::kEtcd) {
    text_ +=
        "set election-tick 100000   # only campaign starts an election\n"
        "set max-size-per-msg 0     # entries travel one at a time\n";
    if (dialect == raft::Dialect::kEtcd) line("set max-inflight 1");
    line("network perfect");
  }

  void line(const std::string& command) { text_ += command + "\n"; }
  void say(const words::Phrase& caption) {
    line("\n" + scenario::print(scenario::Statement{scenario::Say{caption.text()}, {}}));
  }
  const Drawing& state() const { return state_; }
  std::string finish() { return std::move(text_); }

  // The node campaigns alone until it is in `term`.
  void raise(std::size_t place, raft::Term term) {
    if (state_[place].term >= term) return;
    if (!alone_) cut_all();
    for (; state_[place].term < term; ++state_[place].term.value)
      line("campaign " + name_of(place));
    // A single node would win as soon as its vote is on the disk.
    if (state_.size() > 1) line("tick 1");
  }

  void ask(std::size_t candidate, raft::Term term, const Places& others) {
    raise(candidate, {term.value - 1});
    if (others.size() + 1 < up_nodes()) {
      std::string links = "links only";
      for (const std::size_t other : others)
        links += " " + name_of(candidate) + "-" + name_of(other);
      if (!others.empty()) line(links);
    } else if (was_cut_) {
      line("heal");
    }
    alone_ = false;
    line("campaign " + name_of(candidate));
    for (const std::size_t other : others)
      line("until term " + name_of(other) + " = " + std::to_string(term.value) + kPatience);
  }

  void elect(const Reign& reign) {
    const std::string leader = name_of(reign.leader);
    Places voters = reign.voters;
    voters.insert(std::lower_bound(voters.begin(), voters.end(), reign.leader), reign.leader);
    announce(reign, voters);
    ask(reign.leader, reign.term, reign.voters);
    // The votes still arrive, but the voters get no entries.
    for (const std::size_t voter : reign.voters) line("cut " + leader + "->" + name_of(voter));
    if (loses_no_op(reign)) line("set " + leader + " sync-latency 10000");
    line("until leader " + leader + kPatience);
  }

  void reign(const Reign& reign) {
    const std::string leader = name_of(reign.leader);
    elect(reign);
    cut_all();
    play(reign, state_);
    const Log& log = state_[reign.leader].log;
    const std::size_t first = log.size() - reign.appends + 1;
    for (std::size_t index = has_no_op_ ? first + 1 : first; index <= log.size(); ++index)
      put(reign, index);
    if (reign.appends > 0) wait_for_disk(reign.leader);
    for (const Copy& copy : reign.copies) {
      say(phrase("{1} gets the log of {2} up to index {3}", id_of(copy.follower),
                 id_of(reign.leader), copy.length));
      line("links only " + leader + "-" + name_of(copy.follower));
      line("until " + log_is(copy.follower, log, copy.length) + kPatience);
      cut_all();
      wait_for_disk(copy.follower);
    }
    say(loses_no_op(reign)
            ? phrase("{1} crashes before its no-op is on the disk", id_of(reign.leader))
            : phrase("{1} crashes and restarts", id_of(reign.leader)));
    line("crash " + leader);
    if (loses_no_op(reign)) line("set " + leader + " sync-latency 0.1");
    line("restart " + leader);
    line("tick 1");
  }

  // Plays the reigns, and lets the last leader bring all nodes up to date.
  void settle(const Reigns& reigns) {
    std::for_each(reigns.begin(), reigns.end() - 1, [this](const Reign& one) { reign(one); });
    const Reign& last = reigns.back();
    announce(last, ballot_of(state_, last.leader).voters);
    ask(last.leader, last.term, all_but(state_, last.leader));
    line("until leader " + name_of(last.leader) + kPatience);
    say(phrase("all nodes get the log of {1}", id_of(last.leader)));
    const std::size_t index = state_[last.leader].log.size() + 1;
    if (!has_no_op_) put(last, index);
    line("until committed " + print({{index}, last.term}) + " and converged" + kPatience);
  }

 private:
  static constexpr const char* kPatience = " within 2000";

  std::size_t up_nodes() const { return all_but(state_, state_.size()).size(); }

  bool loses_no_op(const Reign& reign) const { return has_no_op_ && reign.appends == 0; }

  void put(const Reign& reign, std::size_t index) {
    const sim::DrawnPut write = sim::drawn_put({index}, reign.term);
    line("put " + write.key + " " + write.value + " via " + name_of(reign.leader));
  }

  void announce(const Reign& reign, const Places& voters) {
    say(voters.size() == 1 ? phrase("{1} wins term {2} alone", id_of(reign.leader), reign.term)
                           : phrase("{1} wins term {2} with the votes of {3}", id_of(reign.leader),
                                    reign.term, listed(voters)));
  }

  void cut_all() {
    alone_ = true;
    if (state_.size() == 1) return;
    was_cut_ = true;
    std::string groups = "partition";
    for (std::size_t place = 0; place < state_.size(); ++place)
      groups += " {" + name_of(place) + "}";
    line(groups);
  }

  void wait_for_disk(std::size_t place) {
    line("until stabled " + name_of(place) + " = " + std::to_string(state_[place].log.size()) +
         kPatience);
  }

  std::string text_;
  Drawing state_;
  bool has_no_op_;      // a new leader appends its first entry by itself
  bool alone_ = false;  // all links are cut
  bool was_cut_ = false;
};

}  // namespace

std::string past_witness(const Drawing& drawing, const Reigns& reigns, raft::Dialect dialect) {
  WitnessWriter out(dialect_line(dialect) + "nodes " + std::to_string(drawing.size()) + "\n",
                    Drawing(drawing.size()), dialect);
  for (const Reign& reign : reigns) out.reign(reign);
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    const raft::Term term = drawing[place].term;
    if (out.state()[place].term == term) continue;
    if (drawing.size() == 1) {
      out.reign({term, place});
    } else {
      out.say(phrase("{1} reaches term {2} as a candidate", id_of(place), term));
      out.raise(place, term);
    }
  }
  out.say(phrase("these are the drawn logs"));
  for (std::size_t place = 0; place < drawing.size(); ++place)
    out.line("expect term " + name_of(place) + " = " + std::to_string(drawing[place].term.value));
  for (std::size_t place = 0; place < drawing.size(); ++place)
    out.line("expect " + log_is(place, drawing[place].log, drawing[place].log.size()));
  return out.finish();
}

std::string election_witness(const Drawing& drawing, std::size_t candidate, raft::Dialect dialect) {
  WitnessWriter out(start_lines(drawing, dialect), drawing, dialect);
  out.say(phrase("{1} asks the others for their votes", id_of(candidate)));
  out.ask(candidate, {highest_term(drawing).value + 1}, all_but(drawing, candidate));
  const std::string leads = "leader " + name_of(candidate);
  const Ballot ballot = ballot_of(drawing, candidate);
  out.line(ballot.wins ? "until " + leads : "never " + leads + " for 2");
  out.say(ballot.wins ? phrase("{1} has the votes that it needs ({2}), and leads", id_of(candidate),
                               majority(drawing))
                      : phrase("{1} gets only {2} of the {3} votes that it needs", id_of(candidate),
                               ballot.voters.size(), majority(drawing)));
  for (const std::size_t place : ballot.refusers)
    out.line("expect vote " + name_of(place) + " = none");
  out.line(ballot.wins ? "expect " + leads : "expect not " + leads);
  return out.finish();
}

std::optional<std::string> entry_witness(const Drawing& start, Entry entry, bool commits,
                                         raft::Dialect dialect) {
  const Drawing drawing = all_up(start);
  const Fates fates(drawing);
  const Places winners = fates.contenders(entry, commits);
  if (winners.empty()) return std::nullopt;
  // If the entry's fate is certain, show the leader that comes nearest to changing it.
  Places now = winners;
  std::erase_if(now, [&](std::size_t place) { return !ballot_of(drawing, place).wins; });
  const bool weakest = fates.of(entry) == Fate::kSafe && !now.empty();
  WitnessWriter out(start_lines(drawing, dialect), drawing, dialect);
  out.settle(way_to_win(drawing, weakest ? now.back() : winners.front()));
  out.say(commits ? phrase("entry {1} is committed", print(entry))
                  : phrase("entry {1} is gone from all logs", print(entry)));
  out.line(commits ? "expect committed " + print(entry) : "expect disks " + print(entry) + " = 0");
  return out.finish();
}

}  // namespace drawn

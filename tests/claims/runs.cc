#include "tests/claims/runs.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <numeric>
#include <stdexcept>
#include <utility>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/run_scenario.h"
#include "raft/rng.h"
#include "tests/seeds.h"
#include "tests/source_tree.h"

namespace claims {
namespace {

using std::to_string;
using Choices = std::initializer_list<const char*>;

// Each log is one that Raft can produce beside the others of its list.
constexpr std::array kBoots = {
    "set max-size-per-msg 0\nboot n1 log=1,2 term=3\nboot n2 log=1,2 term=3\n"
    "boot n3 log=1 term=3 vote=n5\nboot n4 log=1 term=3 vote=n5\nboot n5 log=1,3 term=3 vote=n5\n",
    "boot n1 log=1,1,1,4,4,5,5,6,6,6 term=7\nboot n2 log=1,1,1,4,4,5,5,6,6 term=7\n"
    "boot n3 log=1,1,1,4 term=7\nboot n4 log=1,1,1,4,4,5,5,6,6,6,6 term=7\n"
    "boot n5 log=1,1,1,4,4,5,5,6,6,6,7,7 term=7 commit=3\nboot n6 log=1,1,1,4,4,4,4 term=7\n"
    "boot n7 log=1,1,1,2,2,2,3,3,3,3,3 term=7\n",
    "boot n1 log=1,1,2 term=2 vote=n1 commit=2\nboot n2 log=1,1 term=2 vote=n1 commit=1\n"
    "boot n3 log=1 term=1\n",
};

// Plays a user who tries things. A line that the cluster refuses is left out.
class User {
 public:
  User(std::uint64_t seed, const std::string& core)
      : rng_(seed, kStream), own_(!core.empty()), text_(header(seed)), run_(boot(text_, core)) {}

  Run play() {
    if (rng_.chance(2, 3))
      type(std::string("network ") + one_of({"perfect", "perfect", "wan", "lossy"}));
    if (rng_.chance(1, 5)) switch_on_mistake();
    if (patient_ || rng_.chance(2, 3)) type("campaign " + node());
    if (rng_.chance(5, 6)) wait_for_leader();
    // Most users stay with one topic.
    const Deed topic = kDeeds[rng_.below(kDeeds.size())];
    for (std::uint64_t deeds = rng_.between(3, 12); deeds > 0; --deeds) {
      (this->*(rng_.chance(1, 4) ? topic : kDeeds[rng_.below(kDeeds.size())]))();
      if (rng_.chance(3, 4)) wait();
    }
    if (rng_.chance(1, 3)) repair_everything();
    // Now the session no longer has the run's first facts.
    if (rng_.chance(1, 100) && !own_) type("tick 1200");
    wait();
    return {text_, run_.recording()};
  }

 private:
  using Deed = void (User::*)();
  static constexpr std::uint64_t kStream = 0xC1A1;

  const char* one_of(Choices choices) { return *(choices.begin() + rng_.below(choices.size())); }

  std::string header(std::uint64_t seed) {
    std::string text = "seed " + to_string(seed) + "\n";
    const auto sometimes = [&](std::uint64_t one_in, const char* lines) {
      const bool taken = rng_.chance(1, one_in);
      if (taken) text += lines;
      return taken;
    };
    if (!sometimes(7, kBoots[seed % kBoots.size()]))
      text += std::string("nodes ") + one_of({"3", "3", "3", "5", "5", "5", "4", "2", "1"}) + "\n";
    patient_ = sometimes(4, "set election-tick 100\n");
    if (own_) {
      sometimes(4, "set log-gc-count 3\n");
      return text;
    }
    sometimes(4, "set pre-vote on\n");
    sometimes(3, "set check-quorum on\n");
    sometimes(8, "set log-gc-count 3\nset snapshot-chunk 32\n");
    sometimes(10, "set max-uncommitted-size 20\n");
    sometimes(12, "set max-inflight 1\n");
    sometimes(12, "set answer-old-terms on\n");
    sometimes(8, "set client-timeout 4\n");
    sometimes(12, "set step-down-on-removal off\n");
    sometimes(12, "set heartbeat-tick 3\n");
    return text;
  }

  static session::Session boot(const std::string& header, const std::string& core) {
    session::RunOutcome outcome =
        session::run_scenario_text(header, "header", {std::nullopt, nullptr, "", core});
    if (!outcome.session) throw std::runtime_error(outcome.message);
    return *std::move(outcome.session);
  }

  bool type(const std::string& line) {
    const Result<scenario::Statement> statement = scenario::parse_statement(line);
    if (!statement) throw std::runtime_error(statement.error().message + " in: " + line);
    const bool done = static_cast<bool>(run_.execute(*statement));
    if (done) text_ += line + "\n";
    return done;
  }

  static std::string name(raft::NodeId id) { return "n" + to_string(id.value); }
  const sim::NodeView& any_node() {
    return run_.view().nodes[rng_.below(run_.view().nodes.size())];
  }
  std::string node() { return name(any_node().id); }
  std::string leader() {
    const raft::NodeId id = run_.view().leader;
    return id == raft::kNoNode ? node() : name(id);
  }
  // Users pick the leader more often than any other node.
  std::string victim() { return rng_.chance(2, 5) ? leader() : node(); }
  std::string key() { return one_of({"x", "x", "y"}); }
  std::string value() { return to_string(++values_); }
  std::string link() {
    const std::string one = victim(), other = node();
    return rng_.chance(1, 2) ? one + "->" + other : other + "->" + one;
  }

  void wait() {
    type(std::string("tick ") + one_of({"0.3", "0.7", "1.5", "2", "3", "5", "8", "12", "25"}));
  }
  void wait_for_leader() {
    for (int waited = 0; waited < 20 && run_.view().leader == raft::kNoNode; ++waited)
      type("tick 2");
    type("tick 3");
  }

  void write() {
    const std::string operation = one_of({"put", "put", "put", "append", "cas", "delete"});
    std::string line = operation + " " + key();
    if (operation == "cas") line += " absent";
    if (operation != "delete") line += " " + value();
    if (rng_.chance(1, 2)) line += " via " + (rng_.chance(4, 5) ? leader() : node());
    type(line);
  }
  void read() {
    if (rng_.chance(1, 8)) return (void)type("read-index " + node());
    std::string line = "get " + key();
    line += one_of({"", "", " read=local", " read=local", " read=log", " read=lease"});
    if (rng_.chance(1, 2)) line += " via " + victim();
    type(line);
  }
  void crash() {
    const std::string who = victim();
    type("crash " + who + (rng_.chance(1, 12) ? " lose=disk" : ""));
  }
  void pause() { type("pause " + victim()); }
  void partition() {
    std::string group = victim();
    if (const std::string other = node(); other != group && rng_.chance(1, 2)) group += " " + other;
    std::string rest;
    for (const sim::NodeView& one : run_.view().nodes) {
      if (group.find(name(one.id)) == std::string::npos) rest += " " + name(one.id);
    }
    if (!rest.empty()) type("partition {" + group + "} {" + rest + "}");
  }
  // The old leader keeps a write that the next one lacks, and may serve a stale read.
  void strand_leader() {
    const std::string old = leader();
    type("cut " + old + " *");
    type("put x " + value() + (rng_.chance(1, 2) ? " via " + old : ""));
    wait();
    type("campaign " + node());
    type("tick 6");
    type("put x " + value() + " via " + leader());
    wait();
    if (rng_.chance(1, 3)) type("get x read=local via " + old);
    if (rng_.chance(1, 2)) type("heal");
  }
  // A node misses a write and then stands for election. With a mistake, it wins.
  void elect_laggard() {
    const std::string old = leader(), laggard = node();
    if (rng_.chance(1, 2)) type("mistake vote-without-log-check on");
    type("cut " + old + " " + laggard);
    type("put x " + value());
    type("tick 6");
    type((rng_.chance(1, 2) ? "crash " + old : "cut " + old + " *"));
    type("campaign " + laggard);
    wait();
    if (rng_.chance(1, 2)) type("get x via " + laggard);
  }
  // The leader can commit no more, or is deposed again and again.
  void disturb() {
    const std::string who = node();
    if (rng_.chance(1, 4)) type("clock " + who + one_of({" 3/1", " 1/4"}));
    type("cut *->" + who);
    for (int waited = 0; waited < 30 && run_.view().leader != raft::kNoNode; ++waited)
      type("tick 1");
  }
  void harm_link() {
    const std::string which = link();
    switch (rng_.below(6)) {
      case 0:
        return (void)type("cut *->" + victim());
      case 1:
        return (void)type("link " + which +
                          one_of({" delay=25", " delay=3..6", " loss=1/2", " dup=1/2"}));
      case 2:
      case 3:
        return (void)type("hold " + which);
      default:
        return (void)type("cut " + which);
    }
  }
  void harm_message() {
    write();
    type(std::string("tick ") + one_of({"0.2", "0.7", "1.2", "1.7"}));
    for (std::uint64_t times = rng_.between(1, 4); times > 0; --times) {
      const std::vector<sim::MessageView>& messages = run_.view().messages;
      if (messages.empty()) return;
      const std::string id = " m" + to_string(messages[rng_.below(messages.size())].id);
      const std::string how = one_of({"drop", "drop", "drop", "dup", "delay"});
      type(how + id + (how == "delay" ? " 15" : ""));
    }
  }
  void harm_disk() {
    const std::string who = victim();
    switch (rng_.below(6)) {
      case 0:
        type("disk " + who + " write-error");
        break;
      case 1:
        type("crash " + who);
        type("disk " + who + one_of({" rot log 1", " rot log 2", " rot vote"}));
        type("restart " + who);
        break;
      case 2:
      case 3:
        type("disk " + who + " full");
        break;
      default:
        type("set " + who + " sync-latency " + one_of({"4", "30", "1000"}));
    }
    write();
  }
  void campaign() {
    if (rng_.chance(1, 5)) type("forget-leader " + node());
    type("campaign " + node());
    if (rng_.chance(1, 3)) type("campaign " + node());
  }
  void transfer() {
    type("transfer " + node());
    if (rng_.chance(1, 2)) write();
  }
  void change_members() {
    const std::string added = "n" + to_string(run_.view().nodes.size() + 1), old = victim();
    const std::array changes = {"~" + added,         "~" + added,
                                "+" + added,         "-" + old,
                                "-" + old,           "+" + node(),
                                "~" + old,           "+" + added + " -" + old + " joint=explicit",
                                std::string("leave")};
    if (added.size() == 2) type("change " + changes[rng_.below(changes.size())]);
  }
  void compact() {
    const std::string away = node();
    type("crash " + away);
    write();
    write();
    type("tick 6");
    type("compact");
    wait();
    type("restart " + away);
  }
  void repair() {
    const sim::NodeView& one = any_node();
    const std::string who = name(one.id);
    if (one.state == sim::NodeState::kPaused) return (void)type("resume " + who);
    if (one.state != sim::NodeState::kUp) return (void)type("restart " + who);
    type(one.disk_faults.empty() ? "heal" : "disk " + who + " ok");
  }
  void repair_everything() {
    type("heal");
    for (std::uint64_t id = 1; id <= run_.view().nodes.size(); ++id) {
      type("restart " + name({id}));
      type("resume " + name({id}));
    }
    type("tick 20");
  }
  void start_clients() { type(rng_.chance(3, 4) ? "clients 2 keys=2 think=4..12" : "clients 0"); }
  void switch_on_mistake() {
    const std::string any(
        raft::mistake_name(static_cast<raft::Mistake>(rng_.below(raft::kMistakes))));
    const std::string loud = one_of({"vote-without-log-check", "vote-without-log-check",
                                     "vote-twice", "commit-old-term-by-count", "local-read"});
    type("mistake " + (rng_.chance(1, 2) ? any : loud) + " on");
  }

  static constexpr std::array<Deed, 24> kDeeds = {
      &User::write,         &User::write,     &User::write,          &User::read,
      &User::crash,         &User::crash,     &User::pause,          &User::partition,
      &User::harm_link,     &User::harm_link, &User::harm_message,   &User::harm_disk,
      &User::campaign,      &User::campaign,  &User::transfer,       &User::compact,
      &User::repair,        &User::repair,    &User::start_clients,  &User::strand_leader,
      &User::elect_laggard, &User::disturb,   &User::change_members, &User::change_members};

  raft::Rng rng_;
  bool own_;              // the nodes run an own core, which has fewer options
  bool patient_ = false;  // elections start only when the user says so
  std::uint64_t values_ = 0;
  std::string text_;
  session::Session run_;
};

}  // namespace

Run run_of_seed(std::uint64_t seed, const std::string& core) { return User(seed, core).play(); }

std::string planted_core(const std::string& change) {
  return "python3 -S '" + in_source_tree("tests/addons/own_raft/cores/planted.py") + "' " + change;
}

Run run_of_text(const std::string& scenario, const std::string& core) {
  const session::RunOutcome outcome =
      session::run_scenario_text(scenario, "scenario", {std::nullopt, nullptr, "", core});
  if (!outcome.session || outcome.exit == session::Exit::kFailed)
    throw std::runtime_error(outcome.message);
  return {scenario, outcome.session->recording()};
}

void keep_scenario(const Run& run, std::uint64_t seed) {
  if (const char* folder = std::getenv("RAFTARIUM_RUNS"))
    std::ofstream(std::string(folder) + "/" + to_string(seed) + ".scenario") << run.scenario;
}

std::vector<std::uint64_t> seeds_to_play(std::uint64_t usual) {
  const char* const first = std::getenv("RAFTARIUM_FIRST_SEED");
  std::vector<std::uint64_t> seeds(seeds_wanted(usual));
  std::iota(seeds.begin(), seeds.end(), first != nullptr ? std::stoull(first) : 1);
  return seeds;
}

}  // namespace claims

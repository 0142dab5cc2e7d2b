#include "tests/claims/story/slips.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <stdexcept>
#include <string>

#include "app/simulation/scenario/parser.h"
#include "app/support/files/whole_file.h"
#include "raft/node_name.h"
#include "raft/rng.h"
#include "tests/source_tree.h"

namespace claims {
namespace {

std::string tidy_text(std::string_view name) {
  const Result<std::string> text = files::read_file(
      in_source_tree("tests/story/points/" + std::string(name) + ".scenario"), 1 << 16);
  if (!text) throw std::runtime_error(text.error().message);
  return *text;
}

// No expression here draws two random numbers, because compilers differ in their order.
class ClumsyTeacher {
 public:
  ClumsyTeacher(std::string_view name, std::uint64_t seed)
      : tidy_(tidy_text(name)),
        nodes_(scenario::parse_script(tidy_, name)->config.nodes),
        rng_(seed, kStream),
        run_{{header(seed), {}}},
        session_(*session::Session::start(scenario::parse_script(run_.scenario, name)->config)) {
    session_.keep_no_facts();
    run_.nodes = nodes_;
  }

  SlippedRun play() {
    may_elect_ = tidy_.find(kOpening) != std::string::npos;
    if (may_elect_) await_leader();
    std::istringstream lines(tidy_.substr(tidy_.find(kFirstWait) + 1));
    bool has_waited = false;
    for (std::string line; std::getline(lines, line);) {
      if (line.starts_with("expect")) continue;
      next_ = line;
      if (has_waited) make_slips(run_.slips.empty() ? rng_.between(1, 3) : rng_.below(2));
      type(turned(line));
      has_waited = line.starts_with("tick");
      may_elect_ = may_elect_ && has_waited;
    }
    next_.clear();
    make_slips(rng_.below(3));
    run_.recording = session_.recording();
    return run_;
  }

  static std::vector<std::string_view> names() {
    std::vector<std::string_view> all;
    all.reserve(kSlips.size());
    for (const Slip& slip : kSlips) all.push_back(slip.name);
    return all;
  }

 private:
  static constexpr std::uint64_t kStream = 0x5119;
  static constexpr std::string_view kOpening = "\ncampaign n1", kFirstWait = "\ntick ";

  struct Slip {
    std::string_view name;
    bool (ClumsyTeacher::*make)();  // false if this slip cannot happen now
  };

  // Every new run of the window has this latency.
  std::string header(std::uint64_t seed) {
    return tidy_.substr(0, std::min(tidy_.find(kOpening), tidy_.find(kFirstWait))) + "\nseed " +
           std::to_string(seed) + "\n" + one_of({"set apply-latency 0.5\n", ""});
  }

  // Most tidy runs begin by electing n1. Here, whoever wins takes the part of n1.
  void await_leader() {
    while (session_.view().leader == raft::kNoNode) type("tick 6");
    run_.turn = session_.view().leader.value - 1;
  }

  std::string turned(std::string line) const {
    for (std::size_t at = 1; at < line.size(); ++at) {
      if (line[at - 1] != 'n' || line[at] < '1' || line[at] > '9') continue;
      line.replace(at - 1, 2, raft::node_name(run_.node_for({std::stoul(line.substr(at, 1))})));
    }
    return line;
  }

  void make_slips(std::uint64_t count) {
    while (count > 0) {
      const Slip& slip = kSlips[rng_.below(kSlips.size())];
      slip_ = slip.name;
      if (!(this->*slip.make)()) continue;
      run_.slips.insert(slip.name);
      wait();
      --count;
    }
    slip_ = {};
  }

  // A line that the cluster refuses is left out.
  bool type(const std::string& line) {
    const scenario::ParsedWords parsed = scenario::parse_words(line, &session_.view());
    const Event before = session_.position().events;
    if (parsed.statements.empty() || !session_.execute(parsed.statements.front())) return false;
    run_.scenario += line + (slip_.empty() ? "" : "  # ") + std::string(slip_) + "\n";
    if (!slip_.empty() && std::holds_alternative<sim::Command>(parsed.statements.front().what))
      run_.slip_at[before] = slip_;
    return true;
  }

  std::string one_of(std::initializer_list<std::string> choices) {
    return *(choices.begin() + rng_.below(choices.size()));
  }
  bool wait() { return type("tick " + one_of({"0.7", "2", "3", "4.5"})); }
  std::string fresh_number() { return std::to_string(++numbers_); }
  std::string any_node() { return raft::node_name({rng_.between(1, nodes_)}); }
  std::string follower() {
    const std::string node = any_node();
    return node == raft::node_name(session_.view().leader) ? follower() : node;
  }
  bool has_cut() { return std::ranges::any_of(session_.view().links, &sim::LinkView::cut); }

  bool crash_wrong_node() {
    const std::string node = follower();
    return type("crash " + node) && wait() && type("restart " + node);
  }
  bool change_leader() {
    if (!may_elect_ || has_cut() || session_.view().leader == raft::kNoNode) return false;
    const std::string leader = raft::node_name(session_.view().leader), other = follower();
    type(one_of({"crash " + leader, "campaign " + other, "transfer " + other}));
    type("tick 5");
    type("restart " + leader);
    await_leader();
    return type("tick 4");
  }
  bool change_setting() {
    return type(
        one_of({"set max-inflight 64", "set sync-latency 0.2", "mistake rot-truncates on"}));
  }
  bool pause_and_resume() {
    const std::string node = any_node();
    return type("pause " + node) && wait() && type("resume " + node);
  }
  bool cut_twice() {
    if (!next_.starts_with("partition") && !next_.starts_with("cut")) return false;
    return type(turned(next_)) && (rng_.chance(1, 2) || (wait() && type("heal")));
  }
  // The next partition replaces the wrong one, so that one needs no repair.
  bool cut_wrongly() {
    if (has_cut() || !type("partition {" + any_node() + "}")) return false;
    return (next_.starts_with("partition") && rng_.chance(1, 2)) || (wait() && type("heal"));
  }
  bool cut_wrong_link() {
    std::string link = any_node();
    link += one_of({" ", "->"});
    link += follower();
    return !has_cut() && type("cut " + link) && wait() && type("mend " + link);
  }
  bool read() { return type(one_of({"get x", "get z", "get z read=log", "scan a z"})); }
  bool write() {
    const std::string value = fresh_number();
    return type(one_of({"put z " + value, "put x " + value, "cas z absent " + value, "delete z"}));
  }
  bool write_to_follower() { return type("put x " + fresh_number() + " via " + follower()); }
  bool change_nothing() {
    if (!has_cut() && rng_.chance(1, 2)) return type(one_of({"heal", "mend n1 n2"}));
    return type(one_of({"disk n2 ok", "release n1->n2", "mistake vote-twice off", "clients 0"}));
  }
  bool talk() { return !run_.slips.contains(slip_) && type("tick " + one_of({"30", "50", "120"})); }
  bool add_caption() { return type("say \"Remark " + fresh_number() + " for the class.\""); }
  bool add_bookmark() { return type("bookmark \"Place " + fresh_number() + "\""); }

  static constexpr auto kSlips = std::to_array<Slip>({
      {"the wrong node first", &ClumsyTeacher::crash_wrong_node},
      {"another leader first", &ClumsyTeacher::change_leader},
      {"a needless setting", &ClumsyTeacher::change_setting},
      {"a needless pause", &ClumsyTeacher::pause_and_resume},
      {"a cut drawn twice", &ClumsyTeacher::cut_twice},
      {"a cut drawn wrongly", &ClumsyTeacher::cut_wrongly},
      {"the wrong link", &ClumsyTeacher::cut_wrong_link},
      {"a stray read", &ClumsyTeacher::read},
      {"a stray write", &ClumsyTeacher::write},
      {"a write to a follower", &ClumsyTeacher::write_to_follower},
      {"a command that changes nothing", &ClumsyTeacher::change_nothing},
      {"idle talk", &ClumsyTeacher::talk},
      {"a caption", &ClumsyTeacher::add_caption},
      {"a bookmark", &ClumsyTeacher::add_bookmark},
  });

  std::string tidy_;
  std::uint64_t nodes_;
  raft::Rng rng_;
  SlippedRun run_;
  session::Session session_;
  std::uint64_t numbers_ = 10;  // the tidy runs write smaller ones
  bool may_elect_ = false;      // the nodes have no parts yet, so any of them may lead
  std::string next_;            // the line that the teacher means to give next
  std::string_view slip_;       // the slip that is being made
};

}  // namespace

NodeId SlippedRun::node_for(NodeId tidy) const {
  return tidy == raft::kNoNode || tidy.value > nodes ? tidy
                                                     : NodeId{(tidy.value - 1 + turn) % nodes + 1};
}

Run tidy_run(std::string_view name) { return run_of_text(tidy_text(name)); }

SlippedRun slipped_run(std::string_view name, std::uint64_t seed) {
  return ClumsyTeacher(name, seed).play();
}

std::vector<std::string_view> slip_names() { return ClumsyTeacher::names(); }

}  // namespace claims

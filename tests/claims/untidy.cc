#include "tests/claims/untidy.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <span>
#include <stdexcept>
#include <string>
#include <utility>

#include "app/checking/fuzz/swarm.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/scenario_text.h"
#include "app/simulation/session/session.h"
#include "app/support/files/scratch_folder.h"
#include "raft/node_name.h"
#include "raft/rng.h"
#include "tests/source_tree.h"

namespace claims {
namespace {

// A sketch is a scenario with blanks, and with `;` between its lines.
//   [a|b]    one of these
//   L        the leader when the sketch began; A and B are two other nodes
//   N, X     the leader now; a node that does not exist yet
//   V, M     a new value; a message in flight
//   W, T     a write of any kind; a short wait
//   S: …     the line once for each spare node, called I. Without them, L needs A for its majority
//   F: …     the same for each node but L; `E: …` for each node; `30: …` thirty times
//   ? …      waits until the predicate holds, or the user gives up
struct UntidySketch {
  std::string_view name, lines;
};

constexpr auto kUntidyPlots = std::to_array<UntidySketch>({
    {"a hold takes the majority",
     "hold [L->A|A->L];T;S: [crash I|crash I|pause I|cut L I];T;put x V via L;tick [6|15]"},
    {"a crash while messages fly",
     "put x V via L;? in-flight append L->A >= 1;[crash L|crash L|crash A|pause L|cut L A];"
     "tick 0.1;tick [1|25]"},
    {"compaction behind a cut-off leader",
     "partition {L};put x V via L;tick 2;campaign A;? leader A;put x V via N;tick 5;W via N;"
     "tick 5;compact;tick 5"},
    {"a harmless lost disk before a violation",
     "crash B lose=disk;T;mistake vote-without-log-check on;cut L A;put x V via L;tick 6;"
     "[crash L|cut L *];campaign A;tick 12"},
    {"a restart after a quiet time", "W;tick [8|20];crash [A|L];T;E: restart I;T"},
    {"a disk takes the majority",
     "[set A sync-latency 1000|set A sync-latency 4|disk A full];T;S: crash I;T;W via L;tick 15"},
    {"loss takes the majority",
     "link [L->A|A->L|*->A] loss=[1/1|1/1|1/2|1/5];T;S: [crash I|cut I *];T;W via L;tick 12"},
    {"a node that hears nothing", "W;T;cut *->A;W;tick [25|50]"},
    {"one-way cuts", "[cut L->*|cut *->L|cut A->*|cut A->L];T;W;[|cut B->A];tick [8|30]"},
    {"a paused leader", "[W|];pause L;tick [5|30];[W|get x];T;[resume L|];T"},
    {"a leader crash",
     "cas x absent V;tick 8;crash L;[W|];? leader any;T;delete x;tick [5|25];[restart L|];T"},
    {"a write is removed",
     "partition {L[| B]};put x V[ via L|];T;campaign A;? leader A;W via N;T;heal;tick [4|25]"},
    {"a stale read", "put x V;tick 6;partition {A};put x V via L;tick 5;get x via A read=local;T"},
    {"a stale read by a mistake",
     "mistake local-read on;put x V;tick 6;cut L *;campaign A;? leader A;put x V via N;tick 6;"
     "get x via L;tick 3"},
    {"a snapshot", "[crash A|cut A *];3: W via L;tick 6;compact;T;restart A;heal;tick [2|12]"},
    {"no majority anywhere",
     "[links only L-A|links only L-A A-B|cut *->*|hold *->*|link *->* loss=1/1];[crash L|];"
     "tick [25|45]"},
    {"cuts inside the majority", "partition {L A B};cut A->L;[cut A->B|];tick 3;W via L;tick 5"},
    {"a split vote", "crash L;campaign A;campaign B;tick 1;tick [2|25]"},
    {"the laggard campaigns", "crash A;W via L;tick 5;crash L;restart A;campaign A;tick [3|20]"},
    {"a blackout", "put x V via L;tick [0.9|1.5|6];E: crash I;T;E: restart I;? leader any;get x;T"},
    {"a lost disk loses a write",
     "S: cut I *;put x V via L;tick 6;crash A lose=disk;crash L;restart A;heal;tick 35"},
    {"two votes in a term", "mistake vote-twice on;cut A B;campaign A;campaign B;tick 4"},
    {"a disk fails",
     "[disk L full|disk A full|disk A write-error|set L sync-latency 1000];3: W;tick [6|25]"},
    {"a lost answer", "[cut|hold] L->c1;append x V;tick [8|25];[heal|];tick [3|22]"},
    {"a change of members",
     "change [+X|~X|-A|-L|+X -A joint=explicit];T;[crash B|hold L->B|];W;tick 8"},
    {"a handover", "[cut L->A|pause A||];transfer A;[W|];tick [3|14]"},
    {"mixed obstacles",
     "F: [||crash I|pause I|hold I->*|cut *->I|link L->I loss=1/1|link I->L delay=6|disk I full];"
     "T;[W|W|crash L];tick [8|30]"},
});

constexpr auto kUntidySlips = std::to_array<UntidySketch>({
    {"a wrong node first", "crash A;[|tick 0.4|tick 2];restart A"},
    {"a wrong pause", "pause [A|A|L];[|tick 1];resume A;resume L"},
    {"a request to a follower", "[W|get x] via A;T"},
    {"a cut drawn twice", "cut A B;[|tick 1];cut [A B|B A];T;[mend A B|mend A B|]"},
    {"a one-way cut", "cut A->B;T;[mend A->B|mend B->A]"},
    {"a short hold", "hold L->A;tick [0.5|2];release L->A"},
    {"a mistake that does nothing", "mistake vote-twice on;tick 1;mistake vote-twice off"},
    {"a mistake that stays on", "mistake [snapshot-unchecked|rot-truncates|sync-error-ignored] on"},
    {"a repair of nothing", "[mend A B|release A->B|disk A ok]"},
    {"a stray click on a message", "[drop M|dup M|delay M 2]"},
    {"a value that looks like a command",
     "put [mode read=local|crash lose=disk|y partition|y "
     "1号节点在第一任期当选领导者并且复制了日志];T"},
    {"another write", "W;T"},
    {"long idle time", "tick [40|60|150]"},
});

constexpr UntidySketch kUntidyWrites = {"thirty writes afterwards", "30: W via N,tick 0.5;tick 4"};
constexpr UntidySketch kUntidyRepair = {"everything is repaired",
                                        "heal;E: restart I;E: resume I;tick [3|25]"};
constexpr std::string_view kUntidyHeader =
    "nodes [3|3|3|4|5|5|5|6|7]\n[||set election-tick 100\n][||||set pre-vote on\n]"
    "[||||set check-quorum on\n][|||||set client-timeout 6\n]";

std::vector<std::string> sketch_parts(std::string_view text, char separator) {
  std::vector<std::string> parts(1);
  for (const char one : text) {
    if (one == separator) {
      parts.emplace_back();
    } else {
      parts.back() += one;
    }
  }
  return parts;
}

// No expression here draws two random numbers, because compilers differ in their order.
class UntidyUser {
 public:
  UntidyUser(std::uint64_t seed, std::string_view settings)
      : seed_(seed),
        rng_(seed, kStream),
        text_("seed " + std::to_string(seed) + "\n" + chosen(std::string(kUntidyHeader)) +
              std::string(settings)),
        session_(*session::Session::start(scenario::parse_script(text_, "header")->config)) {
    session_.keep_no_facts();
  }

  UntidyRun play() {
    act("[network perfect||];[campaign A|campaign A|];? leader any");
    if (rng_.chance(1, 5)) {
      plot(kUntidyPlots[rng_.below(kUntidyPlots.size())]);
      slip(kUntidyRepair);
    }
    plot(kUntidyPlots[seed_ % kUntidyPlots.size()]);
    if (rng_.chance(1, 4)) any_slip();
    if (rng_.chance(1, 4)) slip(kUntidyRepair);
    if (rng_.chance(1, 10)) slip(kUntidyWrites);
    write_wait();
    run_.scenario = text_;
    run_.recording = session_.recording();
    return run_;
  }

 private:
  using Cast = std::vector<raft::NodeId>;  // L, A, B and the others
  static constexpr std::uint64_t kStream = 0x0071D1;

  void plot(const UntidySketch& sketch) {
    if (session_.view().leader == raft::kNoNode) act("campaign A;? leader any");
    act("tick 4");
    for (std::uint64_t slips = rng_.between(1, 2); slips > 0; --slips) any_slip();
    run_.plots.push_back(sketch.name);
    const Cast cast = draw_cast();
    for (const std::string& line : sketch_parts(sketch.lines, ';')) {
      repeat(line, cast);
      if (run_.moments.empty() || run_.moments.back() != session_.position())
        run_.moments.push_back(session_.position());
      if (rng_.chance(1, 16)) any_slip();
    }
  }
  void any_slip() { slip(kUntidySlips[rng_.below(kUntidySlips.size())]); }
  void slip(const UntidySketch& sketch) {
    run_.slips.push_back(sketch.name);
    act(sketch.lines);
  }
  void act(std::string_view lines) {
    const Cast cast = draw_cast();
    for (const std::string& line : sketch_parts(lines, ';')) repeat(line, cast);
  }

  Cast draw_cast() {
    Cast cast;
    for (const sim::NodeView& node : session_.view().nodes) cast.push_back(node.id);
    for (std::size_t i = cast.size(); i > 1; --i) std::swap(cast[i - 1], cast[rng_.below(i)]);
    const auto leader = std::find(cast.begin(), cast.end(), session_.view().leader);
    if (leader != cast.end()) std::iter_swap(cast.begin(), leader);
    return cast;
  }

  // A repeated line may have several commands, with commas between them.
  void repeat(const std::string& line, const Cast& cast) {
    const std::size_t colon = line.find(": ");
    if (colon == std::string::npos) return type(filled(line, cast, {}));
    Cast each = cast;
    if (line[0] == 'S') {
      each.assign(cast.rbegin(), cast.rbegin() + (std::ssize(cast) - 1) / 2);
    } else if (line[0] == 'F') {
      each.erase(each.begin());
    } else if (line[0] != 'E') {
      each.resize(std::stoul(line));
    }
    for (const raft::NodeId one : each) {
      for (const std::string& command : sketch_parts(line.substr(colon + 2), ','))
        type(filled(command, cast, one));
    }
  }

  std::string chosen(std::string text) {
    for (std::size_t open = text.find('['); open != std::string::npos; open = text.find('[')) {
      const std::size_t length = text.find(']') - open;
      const std::vector<std::string> choices = sketch_parts(text.substr(open + 1, length - 1), '|');
      text.replace(open, length + 1, choices[rng_.below(choices.size())]);
    }
    return text;
  }

  std::string filled(const std::string& line, const Cast& cast, raft::NodeId each) {
    std::string text;
    for (const char letter : chosen(line)) text += meaning(letter, cast, each);
    return text;
  }

  std::string meaning(char letter, const Cast& cast, raft::NodeId each) {
    const sim::ClusterView& view = session_.view();
    switch (letter) {
      case 'L':
        return raft::node_name(cast[0]);
      case 'A':
        return raft::node_name(cast[1]);
      case 'B':
        return raft::node_name(cast[2]);
      case 'I':
        return raft::node_name(each);
      case 'N':
        return raft::node_name(view.leader == raft::kNoNode ? cast[1] : view.leader);
      case 'X':
        return raft::node_name({view.nodes.size() + 1});
      case 'V':
        return std::to_string(++values_);
      case 'M':
        if (view.messages.empty()) return "m1";
        return "m" + std::to_string(view.messages[rng_.below(view.messages.size())].id);
      case 'W':
        return filled("[put x V|put x V|put y V|append x V|cas y absent V|delete x]", cast, each);
      case 'T':
        return chosen("tick [0.3|1.5|3|5|5|8]");
      default:
        return {letter};
    }
  }

  // A command that the cluster refuses is left out.
  void type(const std::string& line) {
    if (line.empty()) return;
    if (line[0] == '?') return wait_until(*scenario::parse_predicate(line.substr(2)));
    const Result<scenario::Statement> statement = scenario::parse_statement(line);
    if (!statement) throw std::runtime_error(statement.error().message + " in: " + line);
    if (!session_.execute(*statement) || std::holds_alternative<scenario::Tick>(statement->what))
      return;
    write_wait();
    text_ += line + "\n";
  }
  void wait_until(const scenario::Predicate& predicate) {
    for (int looks = 0; looks < 50 && !session_.holds(predicate); ++looks)
      session_.tick({looks < 20 ? 100U : 1000U});
  }
  void write_wait() {
    const sim::Instant now = session_.position().at;
    if (written_ < now) text_ += "tick " + sim::short_text(now - written_) + "\n";
    written_ = now;
  }

  std::uint64_t seed_;
  raft::Rng rng_;
  std::string text_;
  session::Session session_;
  sim::Instant written_;  // the text plays up to here
  std::uint64_t values_ = 0;
  UntidyRun run_;
};

std::vector<std::string_view> sketch_names(std::span<const UntidySketch> sketches) {
  std::vector<std::string_view> names;
  for (const UntidySketch& sketch : sketches) names.push_back(sketch.name);
  return names;
}

// Writes the databases where a scenario can find them until the test ends, and returns the folder.
std::string folder_with(const session::DiskImages& images, std::uint64_t seed) {
  static const files::ScratchFolder scratch = *files::ScratchFolder::make("raftarium-swarm-");
  const char* const kept = std::getenv("RAFTARIUM_RUNS");
  const std::filesystem::path folder = std::filesystem::absolute(kept ? kept : scratch.path());
  const std::string scenario = (folder / (std::to_string(seed) + ".scenario")).string();
  return (folder / *session::write_images_beside(scenario, images)).string();
}

UntidyRun run_of_swarm(const session::Session& played, std::uint64_t seed) {
  UntidyRun run;
  run.recording = played.recording();
  const Result<std::string> text =
      session::scenario_text(run.recording, folder_with(run.recording.disk_images, seed));
  if (!text) throw std::runtime_error(text.error().message);
  run.scenario = *text;
  for (const session::RecordedCommand& command : played.commands())
    run.moments.push_back({command.at.at, command.at.events + 1});
  run.moments.push_back(played.position());
  return run;
}

}  // namespace

UntidyRun swarm_run(std::uint64_t seed) {
  const Result<session::Session> kept = session::Session::open(
      in_source_tree("tests/claims/swarm/" + std::to_string(seed) + ".raftrec"));
  if (!kept) throw std::runtime_error(kept.error().message);
  return run_of_swarm(*kept, seed);
}

bool plays_swarm() { return std::getenv("RAFTARIUM_SWARM") != nullptr; }

UntidyRun untidy_run(std::uint64_t seed, std::string_view settings) {
  if (!plays_swarm()) return UntidyUser(seed, settings).play();
  constexpr std::uint64_t kTicks = 80;
  return run_of_swarm(
      fuzz::play_swarm({seed, kTicks, fuzz::Profile::kSwarm, std::nullopt}, nullptr), seed);
}

std::vector<std::string_view> untidy_plots() { return sketch_names(kUntidyPlots); }

std::vector<std::string_view> untidy_slips() {
  std::vector<std::string_view> names = sketch_names(kUntidySlips);
  names.insert(names.end(), {kUntidyWrites.name, kUntidyRepair.name});
  return names;
}

}  // namespace claims

#include "app/addons/own_raft/readers/printed_repeats.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace check {
namespace {

class RepeatFinder {
 public:
  RepeatFinder(bool strict, bool alone) : strict_(strict), alone_(alone) {}

  void take(const PrintedLine& line) {
    Server& server = servers_[line.node];
    const PrintedLine* before = std::exchange(server.last, &line);
    if (line.kind == "start" || line.kind == "restart") return take_start(line, before, server);
    if (line.kind != "note" && line.role != "follower") at_work_ = true;
    // Two handlers of a logger may print the same line.
    const bool echo = before != nullptr && before->kind == line.kind && before->role == line.role &&
                      before->term == line.term && before->time.at == line.time.at;
    if (echo || line.term.value_or(0) == 0) return;
    InTerm& in_term = server.terms[*line.term];
    if (line.kind == "role") take_role(line, in_term, server.terms.rbegin()->first > *line.term);
    if (!line.votes_for_other) return;
    // Of a group that it does not lead, a server's own log may show nothing else.
    if (strict_ && alone_ && in_term.stood) repeats_.push_back({&line, true});
    if (in_term.led) deposed_.insert(*line.term);
    in_term.settled = true;
  }

  // A single odd line may be the very bug that the user is looking for.
  std::vector<const PrintedLine*> found() const {
    std::vector<const PrintedLine*> lines;
    bool enough = repeats_.size() > 1;
    for (const Repeat& repeat : repeats_) {
      enough = enough || repeat.sure || deposed_.contains(repeat.line->term.value_or(0));
      lines.push_back(repeat.line);
    }
    if (!enough) lines.clear();
    return lines;
  }

 private:
  // What a server has done in one term.
  struct InTerm {
    std::string_view role;
    bool stood = false, led = false;
    bool settled = false;                      // it has followed, led, or voted for another server
    const PrintedLine* stands_late = nullptr;  // it became a candidate after that
  };
  struct Server {
    const PrintedLine* last = nullptr;
    bool started = false;
    std::map<std::uint64_t, InTerm> terms;  // since its last start
  };
  struct Repeat {
    const PrintedLine* line;
    bool sure;  // it needs no second sign
  };

  void take_start(const PrintedLine& line, const PrintedLine* before, Server& server) {
    // A new process may print its role just before its start.
    std::erase_if(repeats_, [before](const Repeat& repeat) {
      return repeat.line == before && before->kind == "role" && before->role == "follower";
    });
    server.terms.clear();
    if (at_work_ || line.term.value_or(0) != 0) return;
    if (std::exchange(server.started, true)) repeats_.push_back({&line, false});
  }

  // `fell`: the server has been in a higher term, which one group with a bug can explain.
  void take_role(const PrintedLine& line, InTerm& in_term, bool fell) {
    const std::string_view before = std::exchange(in_term.role, line.role);
    const bool stands = line.role == "candidate", leads = line.role == "leader";
    const bool follows = line.role == "follower";
    if (strict_) {
      const bool twice =
          (stands && in_term.stood) || (leads && in_term.led) || (follows && before == line.role);
      const bool late = (stands && in_term.settled) ||
                        (leads && in_term.stood && in_term.settled && before != "candidate");
      if (twice || late) repeats_.push_back({&line, twice && !fell});
      if (follows && before == "leader") deposed_.insert(*line.term);
    } else if (stands && in_term.settled) {
      // Many programs print a candidate's old term. It was the new one if the server then wins it.
      in_term.stands_late = &line;
    } else if (leads && in_term.stands_late != nullptr) {
      repeats_.push_back({std::exchange(in_term.stands_late, nullptr), false});
    }
    in_term.stood |= stands;
    in_term.led |= leads;
    in_term.settled |= leads || follows;
  }

  bool strict_;
  bool alone_;            // all lines come from one server
  bool at_work_ = false;  // some server has done more than to start
  std::map<std::string_view, Server> servers_;
  std::vector<Repeat> repeats_;
  std::set<std::uint64_t> deposed_;  // terms whose leader has also followed or voted in them
};

}  // namespace

std::vector<const PrintedLine*> repeats_in(const std::vector<const PrintedLine*>& lines,
                                           bool strict) {
  const auto of_first = [&lines](const PrintedLine* line) { return line->node == lines[0]->node; };
  RepeatFinder finder(strict, std::all_of(lines.begin(), lines.end(), of_first));
  for (const PrintedLine* line : lines) finder.take(*line);
  return finder.found();
}

}  // namespace check

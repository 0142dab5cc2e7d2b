// Claims of the sentences that frame an answer: the breaches before it, and the way on after it.
#include <algorithm>
#include <sstream>

#include "app/simulation/checks/linearizability.h"
#include "app/simulation/scenario/parser.h"
#include "tests/claims/why/reading.h"

namespace claims {
namespace {

using why::Asks;

// True if the way has this command at the instant that the sentence gives for it.
bool does(const Reading& r, const std::string& start) {
  const sim::Instant when = std::exchange(r.way->when, r.way->start);
  r.way->named.insert(when);
  return std::any_of(r.way->commands.begin(), r.way->commands.end(), [&](const auto& command) {
    return command.at.at == when && command.line.starts_with(start);
  });
}

bool repeats(const Said& s, Reading& r) {
  std::istringstream ticks(s.text(1));
  for (std::string tick; std::getline(ticks >> std::ws, tick, ',');) {
    const words::Phrase one = words::phrase("{1}", tick);
    r.way->when = Said(one).tick(1);
    if (!does(r, "")) return false;
  }
  return true;
}

// True if the missing thing has happened at the end of the way.
bool has_happened(const Reading& r) {
  const sim::ClusterView& end = r.way->end;
  const sim::NodeView* node = end.node(r.question.node);
  const why::EntryId entry = r.question.entry;
  switch (r.question.asks) {
    case Asks::kNoLeader:
      return end.leader != raft::kNoNode;
    case Asks::kNotLeader:
      return node->role == sim::RoleName::kLeader;
    case Asks::kNotAnswered:
      return end.requests[r.question.request - 1].outcome == sim::Outcome::kOk;
    case Asks::kBehind:
      return r.any_node([&](NodeId best) {
        const NodeState& then = r.node(best);
        return r.is_best(best) && node->durable.value >= then.last &&
               node->applied.value >= std::min(then.commit, then.last);
      });
    case Asks::kNotApplied:
      if (node->applied < entry.index) return false;
      [[fallthrough]];
    default:
      return end.nodes.front().committed->at(entry.index) == entry.term;
  }
}

void add_deeds(WhyBook& book) {
  const auto deed = [&book](std::string_view key, const std::string& before,
                            const std::string& after) {
    book.claim(key, [=](const Said& s, Reading& r) { return does(r, before + s.text(1) + after); });
  };
  deed("repair {1}'s disk", "disk ", " ok");
  deed("speed up {1}'s disk", "set ", " sync-latency");
  deed("speed up {1}'s state machine", "set ", " apply-latency");
  deed("correct {1}'s clock", "clock ", " 1");
  deed("restart {1}", "restart ", "");
  deed("resume {1}", "resume ", "");
  deed("let {1}'s disk finish its writes", "sync ", "");
  // Only a node that is off restarts. Its trap may have switched it off just before.
  deed("switch {1} off and on", "restart ", "");
  deed("crash and restart {1} during its write", "crash ", "");
  deed("cut off {1} from the other nodes", "partition {", "}");
  deed("promote {1} to a voter", "change +", "");
  deed("transfer the leadership to {1}", "transfer ", "");
  deed("start an election at {1}", "campaign ", "");
  deed("write a value at {1}", "put new new via ", "");
  book.claim("release the messages from {1} to {2}", [](const Said& s, Reading& r) {
    return does(r, "release " + s.text(1) + "->" + s.text(2));
  });
  book.claim("heal the network", [](const Said&, Reading& r) { return does(r, "heal"); });
  book.claim("restore all links", [](const Said&, Reading& r) { return does(r, "heal"); });
  book.claim("make the links fast and reliable",
             [](const Said&, Reading& r) { return does(r, "network lan"); });
  book.claim("{1} at tick {2}", [](const Said& s, Reading& r) {
    r.way->when = s.tick(2);
    return r.way->when > r.way->start;
  });
  book.claim("repeat that at tick {1}", repeats);
  book.claim("repeat that at the ticks {1}", repeats);
  book.claim("only wait", [](const Said&, Reading& r) { return r.way->commands.empty(); });
}

void add_results(WhyBook& book) {
  book.claim("it happens at tick {1}", [](const Said& s, Reading& r) {
    return r.way->end.position.at == s.tick(1) && has_happened(r);
  });
  const auto ends_as = [](sim::Outcome outcome) {
    return [outcome](const Said& s, Reading& r) {
      const sim::RequestView& request = r.way->end.requests[r.question.request - 1];
      return request.outcome == outcome && request.returned == s.tick(2);
    };
  };
  book.claim("the node drops r{1}: that answer comes at tick {2}", ends_as(sim::Outcome::kDropped));
  book.claim("the answer is a refusal ({1}): it comes at tick {2}",
             ends_as(sim::Outcome::kRefused));
  book.claim("that answer violates linearizability", [](const Said&, Reading& r) {
    const sim::Requests& requests = r.way->end.requests;
    return requests[r.question.request - 1].outcome == sim::Outcome::kOk &&
           !check::check_linearizability(check::history_of(requests)).text.empty();
  });
  const auto is_elected = [](const Said& s, Reading& r) {
    const sim::NodeView& leader = *r.way->end.node(s.node(1));
    return leader.role == sim::RoleName::kLeader && leader.term.value == s.number(2) &&
           !(r.exists(leader.id) && r.node(leader.id).leads() &&
             r.node(leader.id).term == s.number(2));
  };
  book.claim("before that, {1} is elected in term {2}", is_elected);
  book.claim("another leader does the work: {1}, in term {2}", [=](const Said& s, Reading& r) {
    return is_elected(s, r) && s.node(1) != r.leader() &&
           r.way->end.node(s.node(1))->commit >= r.question.entry.index;
  });
}

}  // namespace

void add_way_claims(WhyBook& book) {
  add_deeds(book);
  add_results(book);
  book.quotation("this run violated {1} at tick {2}: {3}", [](const Said& s, Reading& r) {
    const auto& all = r.source->is_trace ? r.source->violations : r.record.violations();
    const bool lists_faults = s.clause(3).key() == "{1}; earlier, and perhaps unrelated: {2}";
    const std::string report = lists_faults ? s.clause(3).text(1) : s.text(3);
    const Event now = r.source->is_trace ? r.source->lines.size() : r.now;
    return std::any_of(all.begin(), all.end(), [&](const check::Violation& one) {
      return one.event <= now && check::property_name(one.property) == s.text(1) &&
             one.at == s.tick(2) && one.text.english() == report;
    });
  });
  book.claim("this run violated {1} at tick {2}", [](const Said& s, Reading& r) {
    const auto& all = r.source->is_trace ? r.source->violations : r.record.violations();
    const Event now = r.source->is_trace ? r.source->lines.size() : r.now;
    return std::any_of(all.begin(), all.end(), [&](const check::Violation& one) {
      return one.event <= now && check::property_name(one.property) == s.text(1) &&
             one.at == s.tick(2);
    });
  });
  book.claim("the mistake {1} was switched on at tick {2}", [](const Said& s, Reading& r) {
    return std::any_of(r.record.commands().begin(), r.record.commands().end(),
                       [&](const session::RecordedCommand& one) {
                         const sim::Command command = *scenario::parse_command(one.line);
                         const auto* set = std::get_if<sim::SetMistake>(&command);
                         // To name a mistake is to suggest that it has done something.
                         return one.at.events < r.now && one.at.at == s.tick(2) && set != nullptr &&
                                set->on && raft::mistake_name(set->mistake) == s.text(1) &&
                                r.survives([&](const sim::Cluster&) {
                                  return r.record.differs_without(set->mistake, r.now);
                                });
                       });
  });
  book.claim("the checks have found no violation up to tick {1}", [](const Said& s, Reading& r) {
    const auto& all = r.source->is_trace ? r.source->violations : r.record.violations();
    const Event now = r.source->is_trace ? r.source->lines.size() : r.now;
    return s.tick(1) <= r.view.position.at &&
           std::none_of(all.begin(), all.end(), [&](const auto& one) { return one.event <= now; });
  });
  // The histories of these runs are short enough to be checked.
  for (const char* key : {"not all checks could be made",
                          "a trace cannot be played again, so no experiment can find the cause"})
    book.claim(key, [](const Said&, Reading& r) { return r.source->is_trace; });
  book.states_nothing(
      {"Why is a check violated?",
       "violation of {1}",
       "besides, {1}",
       "{1} if you {2}",
       "{1}, and then {2}",
       "A recording starts no program. To search for such a run, give the command of your core.",
       "A trace cannot go on, so there is no search for such a run.",
       ("Your core no longer gives the answers of this run, so no search is possible. If you have "
        "changed it, play the run again ({1})."),
       "The search stopped, because your core failed at {1}: {2}",
       "The search gave up. There may still be a run in which it happens.",
       "Why is entry {1} not committed?",
       "Why has {1} not applied entry {2}?",
       "Why is there no leader?",
       "Why does {1} not lead?",
       "Why has r{1} no answer?",
       "Why is {1} behind?",
       "What led to this?",
       "Where do {1}'s members come from?",
       "Where does the answer to r{1} come from?",
       "Where does {1}'s applied index come from?",
       "What happened to {1}'s entry {2}?",
       "Where does {1}'s match index for {2} come from?",
       "Where does {1}'s role come from?",
       "Why does {1}'s log begin there?",
       "Where does {1}'s term come from?",
       "Where does {1}'s vote come from?",
       "Where does {1}'s commit index come from?",
       "Where does {1}'s value of {2} come from?"});
}

}  // namespace claims

// The claims of the words for commands: the step has a command that asks for just this.
#include <algorithm>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

// All of `keys` claim that the step has a command of this kind that fits.
template <class Kind, class Fits>
void command(StoryBook& book, std::initializer_list<std::string_view> keys, Fits fits) {
  for (const std::string_view key : keys) {
    book.claim(key, [fits](const Said& said, Reading& r) {
      return r.gives<Kind>([&](const Kind& given) { return fits(said, given); });
    });
  }
}

constexpr auto kAny = [](const Said&, const auto&) { return true; };
constexpr auto kAtNode = [](const Said& said, const auto& given) {
  return given.node == said.node(1);
};
constexpr auto kOnLink = [](const Said& said, const auto& given) {
  const auto end = [&](std::size_t place) {
    return said.text(place) == "anyone" ? sim::Endpoint{} : said.endpoint(place);
  };
  return given.from == end(1) && given.to == end(2);
};

bool is_percent(const std::optional<sim::Ratio>& share, std::uint64_t percent) {
  return share && 200 * share->numerator + share->denominator >= 2 * percent * share->denominator &&
         200 * share->numerator <= (2 * percent + 1) * share->denominator;
}

void add_member_commands(StoryBook& book) {
  command<sim::Campaign>(book, {"{1} is told to start an election"}, kAtNode);
  command<sim::Transfer>(
      book, {"A handover to {1} is requested", "The leader is asked to hand over to {1}"}, kAtNode);
  command<sim::ForgetLeader>(book, {"{1} is told to forget its leader"}, kAtNode);
  command<sim::Compact>(book, {"A compaction is requested"}, kAny);
  command<sim::Change>(
      book,
      {"A change of members is requested", "The leader is asked to {1}", "change the members"},
      kAny);
  command<sim::Change>(book, {"end the joint configuration"},
                       [](const Said&, const auto& given) { return given.change.changes.empty(); });
  command<sim::Change>(book, {"make {1} changes of the members at once"},
                       [](const Said& said, const auto& given) {
                         return given.change.changes.size() == said.number(1);
                       });
  const auto single = [&](std::string_view key, raft::ConfChangeType type) {
    command<sim::Change>(book, {key}, [type](const Said& said, const sim::Change& given) {
      const auto& all = given.change.changes;
      return all.size() == 1 && all[0].type == type && all[0].node == said.node(1);
    });
  };
  single("remove {1} from the cluster", raft::ConfChangeType::kRemoveNode);
  single("make {1} a learner", raft::ConfChangeType::kAddLearner);
  single("make {1} a voter", raft::ConfChangeType::kAddNode);
}

void add_machine_commands(StoryBook& book) {
  static const std::map<std::string_view, sim::CrashPoint> kPoints = {
      {"just before its next write is stored", sim::CrashPoint::kBeforeSync},
      {"after its next write, before it sends a message", sim::CrashPoint::kAfterSync},
      {"while it applies entries", sim::CrashPoint::kMidApply},
      {"while it receives a snapshot", sim::CrashPoint::kSnapshotChunk},
      {"while it writes to its disk", sim::CrashPoint::kIo}};
  // The sentence around them tests these.
  for (const auto& [key, point] : kPoints) book.states_nothing({key});
  command<sim::Crash>(book, {"{1} is set to crash"}, [](const Said& said, const auto& given) {
    return kAtNode(said, given) && given.at != sim::CrashPoint::kNow;
  });
  command<sim::Crash>(book, {"{1} is set to crash {2}"}, [](const Said& said, const auto& given) {
    return kAtNode(said, given) && given.at == kPoints.at(said.clause(2).key());
  });
  command<sim::SetClock>(book, {"The clock of {1} changes"}, kAtNode);
  command<sim::SetClock>(book, {"The clock of {1} runs at normal speed"},
                         [](const Said& said, const auto& given) {
                           return kAtNode(said, given) && is_percent(given.rate, 100);
                         });
  command<sim::SetClock>(book, {"The clock of {1} runs at {2} % of normal speed"},
                         [](const Said& said, const auto& given) {
                           return kAtNode(said, given) && is_percent(given.rate, said.number(2));
                         });
}

void add_disk_commands(StoryBook& book) {
  using enum sim::DiskFaultKind;
  command<sim::Sync>(book, {"A write finishes"}, kAny);
  command<sim::Sync>(book, {"The disk of {1} finishes a write"}, kAtNode);
  command<sim::DiskFault>(book, {"The disk of {1} has a fault"}, [](const Said& said, auto& given) {
    return kAtNode(said, given) && given.kind != kOk;
  });
  const auto fault = [&](std::string_view key, sim::DiskFaultKind kind) {
    command<sim::DiskFault>(book, {key}, [kind](const Said& said, const sim::DiskFault& given) {
      return kAtNode(said, given) && given.kind == kind &&
             (kind != kFullAt || given.bytes == said.number(2)) &&
             (kind != kRotLog || given.index == said.number(2));
    });
  };
  fault("The disk of {1} is full from now on", kFull);
  fault("The disk of {1} holds at most {2} bytes from now on", kFullAt);
  fault("The disk of {1} is set to fail at a write", kWriteError);
  fault("The disk of {1} is set to fail at a sync", kSyncError);
  fault("The disk of {1} is set to fail at a read", kReadError);
  fault("The disk of {1} is set to put a write in the wrong place", kMisdirect);
  fault("The disk of {1} lies from now on: it confirms writes that are not stored", kLie);
  fault("Entry {2} is damaged on the disk of {1}", kRotLog);
  fault("Term and vote are damaged on the disk of {1}", kRotVote);
  fault("A stored value is damaged on the disk of {1}", kRotKv);
  fault("The disk of {1} works normally again", kOk);
  fault("The disk of {1} is repaired", kOk);
}

void add_message_commands(StoryBook& book) {
  book.states_nothing({"anyone"});
  book.claim("The network changes", [](const Said&, Reading& r) {
    const auto any = [](const auto&) { return true; };
    return r.gives<sim::SetNetwork>(any) || r.gives<sim::SetLink>(any);
  });
  command<sim::SetNetwork>(
      book, {"The network is set to “{1}”"},
      [](const Said& said, auto& given) { return given.preset == said.text(1); });
  command<sim::SetLink>(book, {"From now on, {3} % of the messages from {1} to {2} get lost"},
                        [](const Said& said, const auto& given) {
                          return kOnLink(said, given) && is_percent(given.loss, said.number(3));
                        });
  command<sim::SetLink>(book, {"From now on, {3} % of the messages from {1} to {2} arrive twice"},
                        [](const Said& said, const auto& given) {
                          return kOnLink(said, given) &&
                                 is_percent(given.duplicate, said.number(3));
                        });
  command<sim::SetLink>(book, {"From now on, messages from {1} to {2} take up to {3} ticks"},
                        [](const Said& said, const auto& given) {
                          return kOnLink(said, given) && given.delay &&
                                 given.delay->high.millis == said.tick(3).millis;
                        });
  const auto is_for_all = [](const sim::SetLink& given) {
    return given.from == sim::Endpoint{} && given.to == sim::Endpoint{};
  };
  command<sim::SetLink>(book, {"From now on, {1} % of all messages get lost"},
                        [is_for_all](const Said& said, const auto& given) {
                          return is_for_all(given) && is_percent(given.loss, said.number(1));
                        });
  command<sim::SetLink>(book, {"From now on, messages take up to {1} ticks"},
                        [is_for_all](const Said& said, const auto& given) {
                          return is_for_all(given) && given.delay &&
                                 given.delay->high.millis == said.tick(1).millis;
                        });
  command<sim::Hold>(book, {"Messages are held"}, kAny);
  command<sim::Hold>(book, {"Messages from {1} to {2} are held back"}, kOnLink);
  command<sim::Release>(book, {"Messages travel again"}, kAny);
  command<sim::Release>(book, {"Messages from {1} to {2} are no longer held back"}, kOnLink);
  command<sim::Deliver>(book, {"A message arrives", "One message is delivered at once"}, kAny);
  command<sim::Drop>(book, {"A message is lost", "The network loses one message"}, kAny);
  // `kind` is the fact that the command makes. The sentence has the sender at the place `from`.
  const auto of_message = [&](std::string_view key, FactKind kind, std::size_t what,
                              std::size_t from, std::size_t to) {
    book.quotation(key, [=](const Said& said, Reading& r) {
      const auto end = [&](std::size_t place) {
        return said.text(place) == "a client" ? raft::kNoNode : said.node(place);
      };
      return r.tells([&](const KnownRun::Given& given) {
        return sim::is_one_of<sim::Drop, sim::Deliver>(given.command) &&
               r.run->first(given.event, given.event, [&](const Fact& fact) {
                 return fact.kind == kind && fact.from.node == end(from) &&
                        fact.to.node == end(to) &&
                        (fact.message_type == "vote") == (said.text(what) == "a vote request") &&
                        fact.message_type.ends_with("reply") == (said.text(what) == "an answer");
               }) != nullptr;
      });
    });
  };
  of_message("{1} receives {2} from {3}", FactKind::kReceive, 2, 3, 1);
  of_message("{1} from {2} to {3} is lost", FactKind::kDrop, 1, 2, 3);
  command<sim::Duplicate>(book, {"A message is doubled", "The network makes a copy of one message"},
                          kAny);
  command<sim::DelayBy>(book, {"A message is late"}, kAny);
  command<sim::DelayBy>(
      book, {"A message is held", "One message is held until it is delivered by hand"},
      [](const Said&, const auto& given) { return given.by >= sim::ticks(1'000'000); });
  command<sim::DelayBy>(book, {"One message is delayed by a tick"},
                        [](const Said&, const auto& given) { return given.by == sim::ticks(1); });
  command<sim::DelayBy>(
      book, {"One message is delayed by {1} ticks"},
      [](const Said& said, const auto& given) { return given.by.millis == said.tick(1).millis; });
}

void add_setting_commands(StoryBook& book) {
  command<sim::Workload>(book, {"The clients stop", "The clients stop sending"},
                         [](const Said&, const auto& given) { return given.clients == 0; });
  command<sim::Workload>(book, {"Clients start"},
                         [](const Said&, const auto& given) { return given.clients > 0; });
  command<sim::Workload>(book, {"One client keeps sending requests"},
                         [](const Said&, const auto& given) { return given.clients == 1; });
  command<sim::Workload>(
      book, {"{1} clients keep sending requests"},
      [](const Said& said, const auto& given) { return given.clients == said.number(1); });
  for (const bool on : {true, false}) {
    command<sim::SetMistake>(book,
                             {on ? "We break a rule of Raft on purpose" : "A mistake is taken out"},
                             [on](const Said&, const auto& given) { return given.on == on; });
    command<sim::SetMistake>(book,
                             {on ? "From now on, all nodes make the mistake {1}"
                                 : "No node makes the mistake {1} any more"},
                             [on](const Said& said, const auto& given) {
                               return given.on == on && given.node == raft::kNoNode &&
                                      raft::mistake_name(given.mistake) == said.text(1);
                             });
  }
  command<sim::SetMistake>(
      book, {"{1} breaks a rule of Raft"},
      [](const Said& said, const auto& given) { return given.on && kAtNode(said, given); });
  command<sim::SetMistake>(book, {"From now on, {1} makes the mistake {2}"},
                           [](const Said& said, const auto& given) {
                             return given.on && kAtNode(said, given) &&
                                    raft::mistake_name(given.mistake) == said.text(2);
                           });
  const auto switches = [](std::string_view key, std::string_view value = "on") {
    return [key, value](const Said&, const sim::SetOption& given) {
      return given.key == key && given.value == value && given.node == raft::kNoNode;
    };
  };
  command<sim::SetOption>(book, {"Pre-vote is switched off"}, switches("pre-vote", "off"));
  command<sim::SetOption>(book, {"Check-quorum is switched off"}, switches("check-quorum", "off"));
  command<sim::SetOption>(book,
                          {"Election timeouts are no longer random",
                           "Nodes that time out together can split the votes, again and again"},
                          switches("equal-timeouts"));
  command<sim::SetOption>(book,
                          {"Election timeouts are random",
                           "One node usually times out first, and wins before the others ask"},
                          switches("equal-timeouts", "off"));
  command<sim::SetOption>(
      book,
      {"Pre-vote is switched on",
       "Before a node starts an election, it now asks the others if it could win"},
      switches("pre-vote"));
  command<sim::SetOption>(book,
                          {"Check-quorum is switched on",
                           "A leader now checks regularly whether a majority still answers it"},
                          switches("check-quorum"));
  const auto sets = [](const Said& said, const sim::SetOption& given, NodeId node) {
    return given.node == node && given.key == said.text(1) && shows(said.text(2), given.value);
  };
  command<sim::SetOption>(book, {"An option changes"}, kAny);
  for (const bool slow : {false, true}) {
    command<sim::SetOption>(book,
                            {slow ? "The nodes now apply entries after a delay"
                                  : "The nodes now apply entries at once"},
                            [slow](const Said&, const sim::SetOption& given) {
                              return given.key == "apply-latency" && given.node == raft::kNoNode &&
                                     (std::stod(given.value) > 0) == slow;
                            });
  }
  command<sim::SetOption>(book, {"The option {1} is set to {2}"},
                          [sets](const Said& said, auto& given) { return sets(said, given, {}); });
  command<sim::SetOption>(
      book, {"On {3}, the option {1} is set to {2}"},
      [sets](const Said& said, const auto& given) { return sets(said, given, said.node(3)); });
  command<sim::SetOption>(book, {"The disk of {1} changes its speed"},
                          [](const Said& said, const auto& given) {
                            return kAtNode(said, given) && given.key == "sync-latency";
                          });
  command<sim::SetOption>(book, {"The disk of {1} now needs {2} ticks for a write"},
                          [](const Said& said, const auto& given) {
                            return kAtNode(said, given) && given.key == "sync-latency" &&
                                   given.value == said.text(2);
                          });
}

}  // namespace

void add_command_claims(StoryBook& book) {
  book.claim("The command “{1}” runs", [](const Said& said, Reading& r) {
    return r.tells([&](const KnownRun::Given& given) { return shows(said.text(1), given.line); });
  });
  book.claim("This happens once more.", [](const Said&, Reading& r) {
    return r.tells([&](const KnownRun::Given& given) {
      return std::ranges::any_of(r.run->given(), [&](const KnownRun::Given& earlier) {
        return earlier.event < given.event && r.memory->told.contains(earlier.event) &&
               earlier.command == given.command;
      });
    });
  });
  command<sim::SetTimer>(book, {"The election timer of {1} is set by hand"}, kAtNode);
  add_member_commands(book);
  add_machine_commands(book);
  add_disk_commands(book);
  add_message_commands(book);
  add_setting_commands(book);
}

}  // namespace claims

// The claims about what happens to nodes and links in a step, and about violations.
#include <algorithm>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

// The claim that the node did this. In a title, the node must still be in that state.
StoryBook::Claim did(FactKind kind, sim::NodeState state, bool names_node) {
  return [=](const Said& said, Reading& r) {
    const NodeId id = names_node ? said.node(1) : r.memory->node;
    return r.deed([&](const Fact& fact) { return fact.kind == kind && fact.node == id; }) &&
           (!r.is_title || r.node(id).state == state);
  };
}

// A trap may strike in the very event that changes the role.
bool led_until(const Reading& r, const Fact& crash) {
  const Fact* role = r.run->last(crash.event, crash.event, [&](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.node == crash.node;
  });
  return role != nullptr ? role->role == raft::Role::kLeader
                         : r.run->node(crash.node, crash.event - 1).leads();
}

bool replaces_an_entry(const Reading& r, NodeId id) {
  return nullptr != r.fact([&](const Fact& fact) {
    if (fact.kind != FactKind::kTruncate || fact.node != id) return false;
    const std::uint64_t old = r.run->term_at(id, fact.core.index.value, fact.event - 1);
    const std::uint64_t now = r.run->term_at(id, fact.core.index.value, fact.event);
    return now != 0 && now != old;
  });
}

void add_node_claims(StoryBook& book) {
  using enum sim::NodeState;
  book.claim("{1} crashes", did(FactKind::kCrash, kDown, true));
  for (const bool as_leader : {false, true}) {
    book.claim(as_leader ? "The leader {1} crashes." : "{1} crashes.",
               [as_leader](const Said& said, Reading& r) {
                 return r.deed([&](const Fact& fact) {
                   return fact.kind == FactKind::kCrash && fact.node == said.node(1) &&
                          led_until(r, fact) == as_leader &&
                          !std::holds_alternative<sim::DiskLost>(fact.detail);
                 });
               });
  }
  book.claim("{1} crashes, and loses all that its disk had stored.",
             [](const Said& said, Reading& r) {
               return r.deed([&](const Fact& fact) {
                 return fact.kind == FactKind::kCrash && fact.node == said.node(1) &&
                        std::holds_alternative<sim::DiskLost>(fact.detail);
               });
             });
  book.claim("{1} has halted.",
             [](const Said& said, Reading& r) { return r.node(said.node(1)).state == kHalted; });
  book.claim("{1} starts again", did(FactKind::kRestart, kUp, true));
  book.claim("is paused", did(FactKind::kPause, kPaused, false));
  book.claim("runs again", did(FactKind::kResume, kUp, false));
  book.claim("halts", did(FactKind::kHalt, kHalted, false));
  for (const bool empty : {false, true}) {
    book.claim(empty ? "restarts with an empty disk" : "restarts from its disk",
               [empty](const Said&, Reading& r) {
                 const Fact* start = r.fact([&](const Fact& fact) {
                   return fact.kind == FactKind::kRestart && fact.node == r.memory->node &&
                          (fact.term.value == 0 && fact.last.value == 0) == empty;
                 });
                 return start != nullptr &&
                        r.tells([&](const auto& given) { return given.event == start->event; });
               });
  }
  book.claim("removes its log from {1} on", [](const Said& said, Reading& r) {
    return nullptr != r.fact([&](const Fact& fact) {
      return fact.kind == FactKind::kTruncate && fact.node == r.memory->node &&
             fact.core.index.value == said.number(1);
    });
  });
  book.claim("{1} replaces entries",
             [](const Said& said, Reading& r) { return replaces_an_entry(r, said.node(1)); });
  const auto installs = [](const Said& said, Reading& r) {
    return r.run->last(0, r.now(), [&](const Fact& fact) {
      return fact.kind == FactKind::kSnapshot && fact.node == said.node(1);
    }) && r.fact([&](const Fact& fact) {
      const auto* note = std::get_if<kv::Note>(&fact.detail);
      return note && note->kind == kv::NoteKind::kPlacedSnapshot && fact.node == said.node(1);
    });
  };
  book.claim("{1} installs a snapshot", installs);
  book.claim("{1} installs a snapshot, which replaces its log and its data.", installs);
  book.claim("Its log ends at index {1}, and the log of the leader {2} at index {3}.",
             [](const Said& said, Reading& r) {
               return r.node(r.memory->node).last == said.number(1) &&
                      r.run->leader(r.now()) == said.node(2) &&
                      r.node(said.node(2)).last == said.number(3);
             });
}

// True if a partition of the step cuts each link between the groups. An empty second group stands
// for all other nodes.
bool cuts_off(const Reading& r, const std::vector<NodeId>& one, const std::vector<NodeId>& other) {
  return r.tells([&](const KnownRun::Given& given) {
    std::size_t links = 0;
    for (const NodeId to : other.empty() ? r.run->nodes(given.event) : other) {
      for (const NodeId from : one) {
        if (lists(one, to)) continue;
        if (!r.run->is_cut(from, to, given.event) || !r.run->is_cut(to, from, given.event))
          return false;
        ++links;
      }
    }
    const auto* split = std::get_if<sim::Partition>(&given.command);
    return links > 0 && split != nullptr && split->groups.front() == one;
  });
}

std::string end_text(const sim::Endpoint& end) {
  if (end.client != 0) return "c" + std::to_string(end.client);
  return end.node == raft::kNoNode ? "*" : "n" + std::to_string(end.node.value);
}

template <class Kind>
bool changes_link(const Said& said, Reading& r) {
  return r.gives<Kind>([&](const Kind& link) {
    return said.text(1) == end_text(link.from) + (link.both ? "–" : "→") + end_text(link.to);
  });
}

// True if the step has a `heal`, and a command since the one before it has cut or held a link.
bool heals(const Reading& r) {
  return r.tells([&](const KnownRun::Given& heal) {
    bool harmed = false;
    for (const KnownRun::Given& earlier : r.run->given()) {
      if (earlier.event >= heal.event) break;
      const auto is = [&]<class... Kinds>(const Kinds&...) {
        return (std::holds_alternative<Kinds>(earlier.command) || ...);
      };
      if (is(sim::Heal{})) harmed = false;
      if (is(sim::Cut{}, sim::Partition{}, sim::LinksOnly{}, sim::Hold{})) harmed = true;
    }
    return harmed && std::holds_alternative<sim::Heal>(heal.command);
  });
}

void add_link_claims(StoryBook& book) {
  const auto any = [](const auto&) { return true; };
  book.claim("The network is cut", [any](const Said&, Reading& r) {
    return r.run->has_cut(r.now()) &&
           (r.gives<sim::Partition>(any) || r.gives<sim::Cut>(any) || r.gives<sim::LinksOnly>(any));
  });
  book.claim("The network heals",
             [](const Said&, Reading& r) { return heals(r) && !r.run->has_cut(r.now()); });
  book.claim("The network heals.", [](const Said&, Reading& r) { return heals(r); });
  book.claim("A link is restored",
             [any](const Said&, Reading& r) { return r.gives<sim::Mend>(any); });
  book.claim("The link {1} is cut", changes_link<sim::Cut>);
  book.claim("The link {1} is restored", changes_link<sim::Mend>);
  book.claim("The network cuts off {1} from {2}.", [](const Said& said, Reading& r) {
    return cuts_off(r, said.nodes(1), said.nodes(2));
  });
  book.claim("The network cuts off {1} from the others",
             [](const Said& said, Reading& r) { return cuts_off(r, said.nodes(1), {}); });
  book.claim("The network is cut into parts: {1}", [](const Said& said, Reading& r) {
    return r.gives<sim::Partition>([&](const sim::Partition& split) {
      std::string parts;
      for (const auto& group : split.groups) parts += " | " + words::names(group);
      return parts == " | " + said.text(1);
    });
  });
  book.claim("All links are cut but {1}", [](const Said& said, Reading& r) {
    return r.gives<sim::LinksOnly>([&](const sim::LinksOnly& only) {
      std::string links;
      for (const auto& [one, other] : only.links)
        links += ", " + end_text({one}) + "–" + end_text({other});
      return links == ", " + said.text(1);
    });
  });
}

// Returns the step's first violation of the property with this title, or null.
const check::Violation* violation_of(const Reading& r, const std::string& title) {
  for (const check::Violation& one : r.run->violations()) {
    if (r.has(one.event) && check::words_of(one.property).title == title) return &one;
  }
  return nullptr;
}

// The record has only the first answer that is not linearizable.
bool violates(const Reading& r, const std::string& title) {
  if (violation_of(r, title) != nullptr) return true;
  const auto& all = r.run->violations();
  return title == "Linearizability" && std::any_of(all.begin(), all.end(), [&](const auto& one) {
           return one.property == check::Property::kLinearizability && one.event <= r.now();
         });
}

void add_violation_claims(StoryBook& book) {
  book.claim("“{1}” is violated",
             [](const Said& said, Reading& r) { return violates(r, said.text(1)); });
  book.claim("“{1}” is violated: {2}.", [](const Said& said, Reading& r) {
    const check::Violation* violation = violation_of(r, said.text(1));
    return violation != nullptr && violation->text.english() == said.text(2);
  });
  for (const char* key :
       {"This violates linearizability.", "No order of the requests explains this answer."}) {
    book.claim(key, [](const Said&, Reading& r) {
      return violates(r, "Linearizability") && r.memory->request != nullptr &&
             r.memory->request->outcome == sim::Outcome::kOk;
    });
  }
  book.states_nothing({"Which property is violated in the next step?"});
  book.claim("“{1}”: {2}", [](const Said& said, Reading& r) {
    const auto is_row = [&](const check::PropertyWords& row) {
      return row.title == said.text(1) && row.sentence == said.text(2);
    };
    return std::ranges::any_of(check::kPropertyTable, is_row) &&
           r.is_marked(violates(r, said.text(1)));
  });
  book.claim("None: all properties hold", [](const Said&, Reading& r) {
    const auto& all = r.run->violations();
    return r.is_marked(all.empty() || all.front().event > r.now());
  });
}

}  // namespace

void add_step_claims(StoryBook& book) {
  book.states_nothing({"{1}.", "{1} and {2}", "The cluster"});
  // This joins two sentences, or a node and what it does.
  book.claim("{1} {2}", [](const Said& said, Reading& r) {
    if (said.clause(1).key() == "{1}") r.memory->node = said.node(1);
    return true;
  });
  book.claim("Time passes", [](const Said&, Reading& r) { return r.from.at < r.to.at; });
  book.claim("{1} more commands run in this step.", [](const Said& said, Reading& r) {
    const auto& all = r.run->given();
    const auto counts = [&](const KnownRun::Given& given) {
      return r.has(given.event) && !std::holds_alternative<sim::SetTimer>(given.command);
    };
    return std::cmp_equal(std::count_if(all.begin(), all.end(), counts),
                          r.memory->commands + said.number(1));
  });
  add_node_claims(book);
  add_link_claims(book);
  add_violation_claims(book);
}

}  // namespace claims

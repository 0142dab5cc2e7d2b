// The claims about what happens to nodes and links in a step, and about violations.
#include <algorithm>
#include <map>

#include "tests/claims/story/outcomes.h"
#include "tests/claims/story/reading.h"

namespace claims {
namespace {

// The claim that the nodes did this. In a title, they must still be in that state.
StoryBook::Claim did(FactKind kind, sim::NodeState state) {
  return [=](const Said& said, Reading& r) {
    return std::ranges::all_of(said.nodes(1), [&](NodeId id) {
      return r.deed([&](const Fact& fact) { return fact.kind == kind && fact.node == id; }) &&
             (!r.is_title || r.node(id).state == state);
    });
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

void add_node_claims(StoryBook& book) {
  using enum sim::NodeState;
  book.claim("{1} crashes", did(FactKind::kCrash, kDown));
  book.claim("{1} crash", did(FactKind::kCrash, kDown));
  book.claim("The leader {1} crashes", [](const Said& said, Reading& r) {
    return did(FactKind::kCrash, kDown)(said, r) && r.fact([&](const Fact& fact) {
      return fact.kind == FactKind::kCrash && fact.node == said.node(1) && led_until(r, fact);
    });
  });
  book.claim("{1} crashes and loses its disk", [](const Said& said, Reading& r) {
    return r.deed([&](const Fact& fact) {
      return fact.kind == FactKind::kCrash && fact.node == said.node(1) &&
             std::holds_alternative<sim::DiskLost>(fact.detail);
    });
  });
  for (const char* key : {"{1} restarts", "{1} restart"})
    book.claim(key, did(FactKind::kRestart, kUp));
  book.claim("{1} is paused", did(FactKind::kPause, kPaused));
  book.claim("{1} resumes", did(FactKind::kResume, kUp));

  book.claim("{1} halts", did(FactKind::kHalt, kHalted));
  book.states_nothing({"a node always starts as a follower"});
  for (const bool empty : {false, true}) {
    book.claim(empty ? "its disk is empty, so it starts as a follower in term 0"
                     : "it reads its term, vote and log from its disk, and starts as a follower",
               [empty](const Said&, Reading& r) {
                 return nullptr != r.fact([&](const Fact& fact) {
                   return fact.kind == FactKind::kRestart && fact.node == r.memory->node &&
                          (fact.term.value == 0) == empty && fact.role == raft::Role::kFollower;
                 });
               });
  }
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

template <class Kind>
bool changes_all_links(const Said& said, Reading& r) {
  return r.gives<Kind>([&](const Kind& link) {
    return link.both && link.from.node == said.node(1) && link.to == sim::Endpoint{};
  });
}

// True if such a command of the step takes this state from a link.
template <class Kind>
bool frees(const Reading& r, bool sim::LinkView::*state) {
  const auto count = [&](Event at) {
    return std::ranges::count(r.run->cluster(at).view().links, true, state);
  };
  return r.tells([&](const KnownRun::Given& given) {
    return std::holds_alternative<Kind>(given.command) &&
           count(given.event) < count(given.event - 1);
  });
}

bool heals(const Reading& r) {
  return frees<sim::Heal>(r, &sim::LinkView::cut) || frees<sim::Heal>(r, &sim::LinkView::held);
}

void add_link_claims(StoryBook& book) {
  book.claim("The network heals", [](const Said&, Reading& r) {
    return heals(r) && !(r.is_title && r.run->has_cut(r.now()));
  });
  book.claim("There is nothing to restore", [](const Said&, Reading& r) {
    return r.tells([&](const KnownRun::Given& given) {
      const auto cuts = [&](Event at) {
        const std::vector<sim::LinkView> links = r.run->cluster(at).view().links;
        return std::ranges::count_if(links, &sim::LinkView::cut);
      };
      return sim::is_one_of<sim::Heal, sim::Mend>(given.command) &&
             cuts(given.event) == cuts(given.event - 1);
    });
  });
  book.claim("All links are cut", [](const Said&, Reading& r) {
    return r.gives<sim::LinksOnly>([](const sim::LinksOnly& only) { return only.links.empty(); });
  });

  book.claim("A link is restored",
             [](const Said&, Reading& r) { return frees<sim::Mend>(r, &sim::LinkView::cut); });
  book.claim("Held messages go on",
             [](const Said&, Reading& r) { return frees<sim::Heal>(r, &sim::LinkView::held); });
  book.claim("The link {1} is cut", changes_link<sim::Cut>);
  book.claim("The links between {1} and the other nodes are cut", changes_all_links<sim::Cut>);
  book.claim("The links between {1} and the other nodes are restored",
             changes_all_links<sim::Mend>);
  book.claim("The link {1} is restored", changes_link<sim::Mend>);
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
  book.claim("All links to {1} are cut", [](const Said& said, Reading& r) {
    return r.gives<sim::Cut>([&](const sim::Cut& cut) {
      return cut == sim::Cut{{}, {said.node(1)}};
    });
  });
  book.claim("All links from {1} are cut", [](const Said& said, Reading& r) {
    return r.gives<sim::Cut>([&](const sim::Cut& cut) {
      return cut == sim::Cut{{said.node(1)}, {}};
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

// True if a mistake with this name or rule has been switched on. Empty words stand for any.
bool had_mistake(const Reading& r, const std::string& words) {
  return std::ranges::any_of(r.run->given(), [&](const KnownRun::Given& given) {
    const auto* set = std::get_if<sim::SetMistake>(&given.command);
    return set != nullptr && set->on && given.event <= r.now() &&
           (words.empty() || raft::mistake_rule(set->mistake) == words ||
            raft::mistake_name(set->mistake) == words);
  });
}

// A reader takes a mistake that a title or a moral names for the cause of the run's violation.
bool is_to_blame(const Said& said, Reading& r) {
  for (std::size_t number = 0; number < raft::kMistakes; ++number) {
    const auto mistake = static_cast<raft::Mistake>(number);
    if (raft::mistake_rule(mistake) == said.text(1) || raft::mistake_name(mistake) == said.text(1))
      return r.run->violations().empty() ? r.run->differs_without(mistake, r.run->end())
                                         : r.run->violation_needs(mistake);
  }
  return false;
}

void add_violation_claims(StoryBook& book) {
  book.claim("{1} is violated",
             [](const Said& said, Reading& r) { return violates(r, said.text(1)); });
  book.states_nothing({"Each answer must be one that a single store could have given"});
  book.claim("“{1}” is violated", [](const Said& said, Reading& r) {
    const bool truth = violates(r, said.text(1));
    return r.marked ? r.is_marked(truth) : truth;
  });
  book.claim("This run has violated “{1}”", [](const Said& said, Reading& r) {
    return std::ranges::any_of(r.run->violations(), [&](const check::Violation& one) {
      return check::words_of(one.property).title == said.text(1);
    });
  });
  // A moral names the promise that the run has broken first.
  const auto moral = [&](std::string_view key, std::string_view because,
                         const std::set<check::Property>& properties) {
    book.claim(key, [properties](const Said&, Reading& r) {
      return !r.run->violations().empty() &&
             properties.contains(r.run->violations().front().property);
    });
    book.states_nothing({because});
  };
  using enum check::Property;
  moral("One leader in a term needs one vote in a term",
        "Any two majorities share a node. If each node has only one vote that counts, only one "
        "candidate can win.",
        {kVoteOnce, kElectionSafety});
  moral("Each new leader must have all committed entries",
        "A leader makes the other logs equal to its own. So what it lacks gets lost, even if a "
        "client was told “done”.",
        {kLeaderCompleteness});
  moral("All nodes must apply the same entries",
        "Otherwise their stores differ, and an answer depends on which node gives it.",
        {kStateMachineSafety});
  moral("A node must store first, and then answer",
        "The others rely on its answer, and a crash loses what is not on the disk.",
        {kDurableBeforeAck});
  moral("Clients must see the cluster as one store",
        "Each request must take effect once, at some moment between its call and its answer.",
        {kLinearizability});
  const auto was_broken = [](const Said& said, const Reading& r) {
    return std::ranges::any_of(r.run->violations(), [&](const check::Violation& one) {
      return one.event <= r.now() && check::words_of(one.property).sentence == said.text(1);
    });
  };
  book.claim("The promise was: {1}", was_broken);
  book.claim("This promise is violated: {1}", was_broken);
  book.claim("This promise still holds: {1}",
             [=](const Said& said, Reading& r) { return !was_broken(said, r); });
  for (const auto& [key, title] : std::map<std::string_view, std::string>{
           {"A term gets two leaders", "Election safety"},
           {"A leader lacks a committed entry", "Leader completeness"},
           {"Nodes apply different entries", "State machine safety"},
           {"A node votes twice in a term", "One vote a term"}}) {
    book.claim(key,
               [name = title](const Said&, Reading& r) { return r.is_marked(violates(r, name)); });
  }
  const auto is_clean = [](const Reading& r) {
    return r.run->violations().empty() || r.run->violations().front().event > r.now();
  };
  book.claim("Nothing goes wrong",
             [=](const Said&, Reading& r) { return r.is_marked(is_clean(r)); });
  for (const char* key : {"The mistake: {1}.", "What happens if {1}?", "the mistake {1}"})
    book.claim(key, is_to_blame);
  book.claim("With this mistake, {1}",
             [](const Said& said, Reading& r) { return had_mistake(r, said.text(1)); });
  // The last one is only read from older files.
  book.states_nothing({"What goes wrong next?", "The search for a cause stopped early.",
                       "Raft keeps its promises only if all its rules and assumptions hold.",
                       "A local read is fast, but may be stale. A safe read first asks a majority.",
                       "“{1}”: {2}"});
}

}  // namespace

void add_step_claims(StoryBook& book) {
  book.states_nothing({"{1} and {2}", "The story skips a part of the run."});
  // A sentence without a template must be the report of a violation.
  book.claim("{1}.", [](const Said& said, Reading& r) {
    return !said.clause(1).key().empty() ||
           r.tells([&](const KnownRun::Given& given) { return shows(said.text(1), given.line); }) ||
           std::ranges::any_of(r.run->violations(), [&](const check::Violation& one) {
             return r.has(one.event) && one.text.english() == said.text(1);
           });
  });
  // This joins two sentences, or a node and what it does.
  book.claim("{1} {2}", [](const Said& said, Reading& r) {
    if (said.clause(1).key() == "{1}") r.names(said.node(1));
    return true;
  });
  add_node_claims(book);
  add_link_claims(book);
  add_violation_claims(book);
  // The clause inside tells the first command after the step.
  book.claim("Next: {1}", [](const Said&, Reading& r) {
    const auto next = std::ranges::find_if(
        r.run->given(), [&](const KnownRun::Given& given) { return given.event > r.to.events; });
    if (next == r.run->given().end()) return false;
    // Commands that change nothing may come first.
    r.from = r.to;
    r.to = {next->at, ticks_after(*r.run, next->event, 3)};
    return true;
  });
}

}  // namespace claims

// The claims about what the cluster can still do, and about what is in its way. Trials decide them.
#include <algorithm>
#include <utility>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

// A healthy cluster commits a write, or elects a candidate, within this time.
constexpr sim::Duration kWithoutWaiting{2500};

void add_ability_claims(StoryBook& book) {
  book.claim("It has a majority, so it can still commit.",
             [](const Said&, Reading& r) { return r.run->can_commit(r.leader(), r.now()); });
  book.claim("It has no majority, so it cannot commit new entries.",
             [](const Said&, Reading& r) { return !r.run->can_commit(r.leader(), r.now()); });
  book.claim("{1} cannot commit new entries, because {2}.", [](const Said& said, Reading& r) {
    r.memory->writer = said.node(1);
    return r.node(said.node(1)).leads() && !r.run->can_commit(said.node(1), r.now());
  });
  book.claim("New entries have to wait, because {1}.", [](const Said&, Reading& r) {
    return !trial::commits(r.run->cluster(r.now()), r.writer(), kWithoutWaiting);
  });
  book.claim("A commit may be late, because {1}.",
             [](const Said&, Reading& r) { return r.reaches_majority(r.writer(), r.now()); });
  book.claim("A majority can talk, so it can elect a leader.",
             [](const Said&, Reading& r) { return r.run->can_elect(r.now()); });
  book.claim("No node reaches a majority, so none can win an election.",
             [](const Said&, Reading& r) { return !r.run->can_elect(r.now()); });
  book.claim("An election has to wait, because {1}.", [](const Said&, Reading& r) {
    return std::ranges::none_of(r.run->running(r.now()), [&](NodeId id) {
      Trial copy(r.run->cluster(r.now()));
      copy.give(sim::Campaign{id});
      copy.play(kWithoutWaiting);
      return copy.node(id).role == sim::RoleName::kLeader;
    });
  });
  book.claim("No candidate of term {1} reaches a majority", [](const Said& said, Reading& r) {
    return std::ranges::none_of(r.run->running(r.now()), [&](NodeId id) {
      return r.node(id).term == said.number(1) && r.node(id).vote == id &&
             r.run->can_win(id, r.now());
    });
  });
}

void add_direction_claims(StoryBook& book) {
  book.claim("{1} cannot reach {2}.", [](const Said& said, Reading& r) {
    return std::ranges::none_of(
        said.nodes(2), [&](NodeId id) { return r.run->gets_through(said.node(1), id, r.now()); });
  });
  book.claim("{1} cannot hear {2}.", [](const Said& said, Reading& r) {
    return std::ranges::none_of(
        said.nodes(2), [&](NodeId id) { return r.run->gets_through(id, said.node(1), r.now()); });
  });
  book.claim("{1} can send, but hears nothing.", [](const Said& said, Reading& r) {
    const NodeId deaf = said.node(1);
    std::vector<NodeId> others = r.run->running(r.now());
    return std::erase(others, deaf) == 1 &&
           std::ranges::any_of(others,
                               [&](NodeId id) { return r.run->gets_through(deaf, id, r.now()); }) &&
           std::ranges::none_of(others,
                                [&](NodeId id) { return r.run->gets_through(id, deaf, r.now()); });
  });
  book.claim("Counting itself, {1} can send to {2} of {3} voters, but hears only {4} of them.",
             [](const Said& said, Reading& r) {
               const NodeId id = said.node(1);
               return r.node(id).members.voters.size() == said.number(3) &&
                      r.listeners(id) == said.number(2) && r.reach(id, r.now()) == said.number(4);
             });
}

void add_hindrance_claims(StoryBook& book) {
  const auto link = [&](std::string_view key, bool (*is)(const sim::LinkView&)) {
    book.claim(key, [is](const Said& said, Reading& r) {
      return std::ranges::any_of(
          r.run->cluster(r.now()).view().links, [&](const sim::LinkView& one) {
            return one.from.node == said.node(1) && one.to.node == said.node(2) && is(one);
          });
    });
  };
  link("the link from {1} to {2} is held", [](const sim::LinkView& one) { return one.held; });
  link("the link from {1} to {2} loses every message", [](const sim::LinkView& one) {
    return !trial::carries({{}, {}, false, false, one.quality});
  });
  link("the link from {1} to {2} loses some messages", [](const sim::LinkView& one) {
    return one.quality.loss.numerator > 0 && trial::carries(one);
  });
  link("the link from {1} to {2} is slow", [](const sim::LinkView& one) {
    return one.quality.delay.high > sim::LinkQuality{}.delay.high && trial::carries(one);
  });
  book.claim("{1}'s disk is full", [](const Said& said, Reading& r) {
    // Some room may be left, but too little for the write.
    const sim::NodeView& one = *r.run->cluster(r.now()).nodes_view().node(said.node(1));
    return one.disk_full || one.waits_for_room;
  });
  book.claim("{1} or its disk may fail", [](const Said& said, Reading& r) {
    const sim::NodeView& one = *r.run->cluster(r.now()).nodes_view().node(said.node(1));
    return !one.disk_faults.empty() || one.trap || one.damage ||
           r.run->last(0, r.now(), [&](const Fact& fact) {
             return fact.node == one.id &&
                    (fact.disk_lied || std::holds_alternative<sim::DiskLost>(fact.detail));
           });
  });
  const auto lags = [](const Said& said, Reading& r) {
    Trial copy(r.run->cluster(r.now()));
    copy.play(sim::ticks(2));
    return std::ranges::all_of(said.nodes(1), [&](NodeId id) {
      return copy.node(id).pending_epochs > 0 || copy.node(id).options.sync_latency > sim::ticks(1);
    });
  };
  book.claim("the disks of {1} are slow", lags);
  book.claim("{1}'s disk is stalled", lags);
  book.claim("{1}'s disk is slow", lags);
  book.claim("{1} is in a newer term", [](const Said& said, Reading& r) {
    return r.node(said.node(1)).term > r.node(r.writer()).term;
  });
}

}  // namespace

void add_outlook_claims(StoryBook& book) {
  add_ability_claims(book);
  add_direction_claims(book);
  add_hindrance_claims(book);
}

}  // namespace claims

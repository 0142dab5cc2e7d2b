// The claims about what the cluster can still do, and about what is in its way. Trials decide them.
#include <algorithm>
#include <utility>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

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
  book.claim("{1}'s disk is slow", lags);
  book.claim("{1} is in a newer term", [](const Said& said, Reading& r) {
    return r.node(said.node(1)).term > r.node(r.writer()).term;
  });
}

}  // namespace

void add_outlook_claims(StoryBook& book) { add_hindrance_claims(book); }

}  // namespace claims

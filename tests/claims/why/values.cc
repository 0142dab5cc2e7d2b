// Claims of the sentences about a node's values. chains.cc has those about where they come from.
#include <algorithm>

#include "tests/claims/why/reading.h"

namespace claims {
namespace {

std::uint64_t row_index(const Reading& r) {
  const kv::Rows& rows = *r.view.node(r.it)->rows;
  const auto row = rows.find(r.question.key);
  return row == rows.end() ? 0 : row->second.index.value;
}

void add_states(WhyBook& book) {
  book.claim("{1} is in term {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).term == s.number(2); });
  book.claim("{1} has voted for itself in term {2}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).vote == s.node(1) && r.node(s.node(1)).term == s.number(2);
  });
  book.claim("{1} has voted for {2} in term {3}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).vote == s.node(2) && r.node(s.node(1)).term == s.number(3);
  });
  book.claim("{1} has no vote in term {2}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).term == s.number(2) && r.node(s.node(1)).vote == raft::kNoNode;
  });
  book.claim("{1}'s commit index is {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).commit == s.number(2); });
  book.claim("{1} knows of no committed entry",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).commit == 0; });
  book.claim("{1} has {2} = {3} from entry {4}", [](const Said& s, Reading& r) {
    const kv::Rows& rows = *r.view.node(s.node(1))->rows;
    return row_index(r) == s.number(4) && shows(s.text(3), rows.find(s.text(2))->second.value);
  });
  book.claim("{1} has no value for {2}", [](const Said&, Reading& r) { return row_index(r) == 0; });
  book.claim("its keys are {1}", [](const Said& s, Reading& r) {
    std::string keys;
    for (const auto& [key, row] : *r.view.node(r.it)->rows) keys += key + " ";
    return s.text(1).ends_with("…") || keys == s.text(1) + " ";
  });
  book.claim("{1} is down, so this is what its disk holds", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).state == sim::NodeState::kDown;
  });
  book.claim("{1} is down, and its disk cannot be read", [](const Said& s, Reading& r) {
    return !r.runs(s.node(1)) && !r.view.node(s.node(1))->reason.empty();
  });
}

void add_roles(WhyBook& book) {
  book.quotation("{1} is {2}", [](const Said& s, Reading& r) {
    return s.text(2).starts_with(sim::node_state_name(r.node(s.node(1)).state));
  });
  book.quotation("{1} is a {2}", [](const Said& s, Reading& r) {
    return r.runs(s.node(1)) && s.text(2) == sim::role_name(r.node(s.node(1)).role);
  });
  book.claim("{1} is no member of its own configuration", [](const Said& s, Reading& r) {
    const raft::ConfState& members = r.node(s.node(1)).members;
    return !votes_in(members, s.node(1)) && !lists(members.learners, s.node(1));
  });
}

// Returns what the leader reports about the follower, or null.
const sim::ProgressView* progress_at(const Reading& r, NodeId leader, NodeId follower) {
  const std::vector<sim::ProgressView>& all = r.view.node(leader)->progress;
  const auto found = std::ranges::find(all, follower, &sim::ProgressView::node);
  return found != all.end() ? &*found : nullptr;
}

void add_indexes(WhyBook& book) {
  book.claim("{1} has applied no entry",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).applied == 0; });
  book.claim("{1} has applied its log up to {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).applied == s.number(2); });
  book.claim("{1}'s log begins at {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).first == s.number(2); });
  book.claim("{1}'s log ends at {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).last == s.number(2); });
  book.claim("{1} has entry {2}",
             [](const Said& s, Reading& r) { return r.holds(s.node(1), r.meant(s.entry(2))); });
  book.claim("{1} has compacted entry {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).first > s.number(2); });
  book.claim("{1}'s match index for {2} is {3}", [](const Said& s, Reading& r) {
    const sim::ProgressView* known = progress_at(r, s.node(1), s.node(2));
    return known != nullptr && known->progress.match.value == s.number(3);
  });
  book.claim("{1} reports no match index for {2}", [](const Said& s, Reading& r) {
    return r.source->is_trace || progress_at(r, s.node(1), s.node(2)) == nullptr;
  });
  book.claim("{1} does not lead, so it has no match indexes",
             [](const Said& s, Reading& r) { return !r.node(s.node(1)).leads(); });
}

void add_answers_and_decisions(WhyBook& book) {
  book.quotation("the outcome for c{1} is “{2}”", [](const Said& s, Reading& r) {
    const sim::RequestView& request = r.view.requests[r.question.request - 1];
    const std::string name = "r" + std::to_string(request.id);
    return request.client == s.number(1) && s.text(2).starts_with(name) &&
           s.text(2).starts_with(name + " ok") == (request.outcome == sim::Outcome::kOk);
  });
  // It quotes a link of the chain.
  book.quotation("at tick {1}, {2}", [](const Said& s, Reading& r) {
    return r.record.time_of(r.question.event) == s.tick(1);
  });
  book.claim("the run does not report where that comes from",
             [](const Said&, Reading& r) { return r.source != &kBuiltInCore; });
  book.states_nothing(
      {"older causes lie far back; go to the oldest link and ask again", "remember: {1}"});
}

}  // namespace

void add_value_claims(WhyBook& book) {
  add_states(book);
  add_roles(book);
  add_indexes(book);
  add_answers_and_decisions(book);
}

}  // namespace claims

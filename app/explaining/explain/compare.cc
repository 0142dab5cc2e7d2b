#include "app/explaining/explain/compare.h"

#include <algorithm>
#include <set>

#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/narrate.h"

namespace explain {

using words::phrase;
using words::Phrase;

namespace {

constexpr std::size_t kMostEntries = 64;
constexpr std::uint64_t kMostLooked = 20000;  // the most events to compare after the fork

Phrase figure(std::uint64_t value) { return Phrase::as_is(std::to_string(value)); }
Phrase who(raft::NodeId node) {
  return node == raft::kNoNode ? phrase("none") : Phrase::as_is(words::node_label(node));
}

// If `a` and `b` differ, adds the field to `out` and returns true. Otherwise counts it as equal.
bool compare(Differences& out, const Phrase& what, const Phrase& a, const Phrase& b,
             raft::NodeId node = {}) {
  if (a == b) {
    ++out.equal;
    return false;
  }
  out.fields.push_back({what, a, b, node});
  return true;
}

// Returns the timer as "elapsed/limit", in ticks.
Phrase timer_text(const sim::NodeView& node) {
  if (!node.timer) return phrase("none");
  return Phrase::as_is(std::to_string(node.timer->elapsed) + "/" +
                       std::to_string(node.timer->limit));
}

void compare_logs(const sim::NodeView& a, const sim::NodeView& b, Differences& out) {
  if (a.log == nullptr || b.log == nullptr) return;
  const std::uint64_t last = std::max(a.last.value, b.last.value);
  const std::uint64_t begin = std::max(a.first.value, b.first.value);
  // Compare from the end, because that is where logs differ.
  constexpr std::uint64_t kMostCompared = 512;
  const auto term = [](const sim::NodeView& node, std::uint64_t index) -> std::uint64_t {
    if (index > node.last.value) return 0;
    const raft::EntryPtr entry = node.log->entry({index});
    return entry == nullptr ? 0 : entry->term.value;
  };
  const auto same = [&](std::uint64_t index) {
    if (term(a, index) != term(b, index)) return false;
    if (term(a, index) == 0) return true;
    const raft::EntryPtr one = a.log->entry({index}), other = b.log->entry({index});
    return one == other || one->data == other->data;
  };
  std::uint64_t compared = 0;
  for (std::uint64_t index = last; index >= begin && index > 0 && compared < kMostCompared;
       --index, ++compared) {
    if (!same(index) && out.entries.size() < kMostEntries) out.entries.push_back({a.id, index});
  }
}

Phrase happened(const session::Session& session, std::uint64_t event) {
  const std::vector<session::RecordedCommand> commands = session.commands();
  if (!commands.empty() && commands.back().at.events + 1 == event)
    return Phrase::as_is(commands.back().line);
  const sim::Fact* best = nullptr;
  for (auto fact = session.facts().rbegin(); fact != session.facts().rend(); ++fact) {
    if (fact->event < event) break;
    if (fact->event == event) best = &*fact;
  }
  if (best != nullptr) return words::narrate(*best).what;
  return session.position().events < event ? phrase("nothing more is recorded")
                                           : phrase("a tick passes");
}

}  // namespace

bool Differences::at(raft::NodeId node) const {
  return std::any_of(fields.begin(), fields.end(),
                     [node](const Differing& one) { return one.node == node; }) ||
         std::any_of(entries.begin(), entries.end(),
                     [node](const LogDifference& one) { return one.node == node; });
}

Differences differences(const sim::ClusterView& a, const sim::ClusterView& b) {
  Differences out;
  compare(out, phrase("leader"), who(a.leader), who(b.leader));
  compare(out, phrase("highest term"), figure(a.term.value), figure(b.term.value));
  std::set<raft::NodeId> ids;
  for (const sim::NodeView& node : a.nodes) ids.insert(node.id);
  for (const sim::NodeView& node : b.nodes) ids.insert(node.id);
  for (const raft::NodeId id : ids) {
    const sim::NodeView* one = a.node(id);
    const sim::NodeView* other = b.node(id);
    if (one == nullptr || other == nullptr) {
      const auto there = [](bool is) { return is ? phrase("there") : phrase("not there"); };
      compare(out, who(id), there(one != nullptr), there(other != nullptr), id);
      continue;
    }
    compare(out, phrase("{1} role", id), words::role_words(*one), words::role_words(*other), id);
    compare(out, phrase("{1} term", id), figure(one->term.value), figure(other->term.value), id);
    compare(out, phrase("{1} vote", id), who(one->vote), who(other->vote), id);
    compare(out, phrase("{1} last", id), figure(one->last.value), figure(other->last.value), id);
    const auto index_differs = [&](const Phrase& what, raft::Index in_a, raft::Index in_b) {
      return compare(out, what, figure(in_a.value), figure(in_b.value), id);
    };
    index_differs(phrase("{1} stored", id), one->durable, other->durable);
    if (index_differs(phrase("{1} commit", id), one->commit, other->commit))
      out.fields.back().commit = true;
    if (index_differs(phrase("{1} applied", id), one->applied, other->applied))
      out.fields.back().applied = true;
    const std::size_t before = out.entries.size();
    compare_logs(*one, *other, out);
    if (out.entries.size() > before) {
      const std::uint64_t index = out.entries.back().index;  // the lowest index that differs
      const auto term = [index](const sim::NodeView& node) {
        if (index > node.last.value || index < node.first.value) return phrase("none");
        const raft::EntryPtr entry = node.log->entry({index});
        return entry == nullptr ? phrase("none") : phrase("term {1}", entry->term);
      };
      const Phrase what = phrase("{1} entry {2}", id, index);
      if (term(*one) == term(*other)) {
        compare(out, what, phrase("one command"), phrase("another"), id);
      } else {
        compare(out, what, term(*one), term(*other), id);
      }
    } else {
      ++out.equal;
    }
  }
  // Report timers without a node id. All timers soon differ, so every node would be marked as
  // different.
  for (const raft::NodeId id : ids) {
    const sim::NodeView* one = a.node(id);
    const sim::NodeView* other = b.node(id);
    if (one != nullptr && other != nullptr)
      compare(out, phrase("{1} timer", id), timer_text(*one), timer_text(*other));
  }
  const std::uint64_t requests = std::max(a.requests.size(), b.requests.size());
  for (std::uint64_t i = requests > 12 ? requests - 12 : 0; i < requests; ++i) {
    const auto outcome = [i](const sim::ClusterView& view) {
      return i < view.requests.size()
                 ? Phrase::of_key(std::string(sim::outcome_name(view.requests[i].outcome)))
                 : phrase("not made");
    };
    const sim::RequestView& said = i < a.requests.size() ? a.requests[i] : b.requests[i];
    compare(out, Phrase::as_is("r" + std::to_string(said.id) + " " + sim::describe(said.request)),
            outcome(a), outcome(b));
  }
  compare(out, phrase("messages on their way"), figure(a.messages.size()),
          figure(b.messages.size()));
  return out;
}

Result<Comparison> Comparison::begin(const session::Session& a, std::size_t other) {
  Comparison made;
  made.other_ = other;
  made.name_a_ = a.branch(a.active_branch()).name;
  made.name_b_ = a.branch(other).name;
  made.fork_ = a.shared_with(other);
  session::Recording recording = a.recording();
  const auto follow =
      [&recording](std::size_t branch) -> Result<std::unique_ptr<session::Session>> {
    recording.active = branch;
    RAFT_TRY_ASSIGN(session::Session run, session::Session::replay(recording, session::AtEvent{0}));
    return std::make_unique<session::Session>(std::move(run));
  };
  RAFT_TRY_ASSIGN(made.b_, follow(other));
  RAFT_TRY_ASSIGN(made.scout_a_, follow(a.active_branch()));
  RAFT_TRY_ASSIGN(made.scout_b_, follow(other));
  RAFT_TRY(made.scout_a_->begin_seek(session::AtPosition{made.fork_}));
  RAFT_TRY(made.scout_b_->begin_seek(session::AtPosition{made.fork_}));
  return made;
}

// Replays both branches from the fork, event by event, until they differ.
Status Comparison::look(const More& more) {
  for (session::Session* scout : {scout_a_.get(), scout_b_.get()}) {
    if (!scout->seeking()) continue;
    RAFT_TRY_ASSIGN(const bool there, scout->continue_seek(more));
    if (!there) return ok();
  }
  while (more()) {
    session::Session& a = *scout_a_;
    session::Session& b = *scout_b_;
    const bool goes_a = a.in_past() && a.step_event();
    const bool goes_b = b.in_past() && b.step_event();
    const bool parted = goes_a != goes_b || a.position() != b.position() ||
                        a.cluster().clone().digest() != b.cluster().clone().digest();
    const std::uint64_t event = std::max(a.position().events, b.position().events);
    looked_ = parted || (!goes_a && !goes_b) || event > fork_.events + kMostLooked;
    if (!looked_) continue;
    if (parted) {
      First first;
      first.at = goes_a ? a.position() : fork_;
      first.a = happened(a, event);
      first.b = happened(b, event);
      const Differences now = differences(a.view(), b.view());
      // Prefer to show a node's field, because messages differ only after some node's state does.
      const auto field = std::find_if(now.fields.begin(), now.fields.end(),
                                      [](const Differing& one) { return one.node.value != 0; });
      const auto shown = field != now.fields.end() ? field : now.fields.begin();
      if (shown != now.fields.end()) {
        first.field = shown->what;
        first.in_a = shown->a;
        first.in_b = shown->b;
        first.node = shown->node;
      }
      first_ = std::move(first);
    }
    scout_a_.reset();
    scout_b_.reset();
    break;
  }
  return ok();
}

Result<bool> Comparison::go_on(sim::Instant at, const More& more) {
  session::Session& b = *b_;
  // Move B past all events at this instant, because A may have run them already.
  const sim::Instant wanted{at.millis + 1};
  const sim::Position tip = b.tip();
  const sim::Instant goal = std::min(wanted, sim::Instant{tip.at.millis + 1});
  ended_ = wanted.millis > tip.at.millis + 1;
  const sim::Instant now = b.position().at;
  const bool at_tip = b.position() == tip && goal > tip.at;
  if (!b.seeking() && now != goal && !at_tip) {
    RAFT_TRY(goal > tip.at ? b.begin_seek(session::AtEnd{}) : b.begin_seek(session::AtTick{goal}));
  }
  if (b.seeking()) {
    RAFT_TRY_ASSIGN(const bool there, b.continue_seek(more));
    if (!there) return false;
  }
  if (!looked_) RAFT_TRY(look(more));
  return looked_;
}

}  // namespace explain

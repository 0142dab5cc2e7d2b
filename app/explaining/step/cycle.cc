#include "app/explaining/step/cycle.h"

#include <algorithm>

#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using words::phrase;
using words::Phrase;
using State = Stage::State;

bool is_needed(const When& when) { return when.kind != When::Kind::kNotNeeded; }

// Returns the end of two parts together. A part that never ends decides.
When later_of(const When& one, const When& other) {
  if (!is_needed(one) || !is_needed(other)) return is_needed(one) ? one : other;
  if (!one.comes() || !other.comes()) return one.comes() ? other : one;
  return one.at.events > other.at.events ? one : other;
}

Phrase time_words(const Phrase& what, const When& when) {
  const std::string tick = sim::screen_text(when.at.at);
  switch (when.kind) {
    case When::Kind::kAt:
      return phrase("{1} at tick {2}", what, tick);
    case When::Kind::kExpected:
      return phrase("{1} at tick {2}, if nothing interferes", what, tick);
    case When::Kind::kNever:
      return phrase("not {1} when the node stops at tick {2}", what, tick);
    case When::Kind::kOvertaken:
      return phrase("replaced by a snapshot at tick {1}", tick);
    case When::Kind::kNotSoon:
      return phrase("not {1} for now", what);
    case When::Kind::kNotNeeded:
      break;
  }
  return {};
}

Phrase pause_words(TakenReady::Pause pause, const Phrase& followers) {
  if (pause == TakenReady::Pause::kSnapshot)
    return phrase("No entry goes to {1} yet: a snapshot has to come first.", followers);
  if (pause == TakenReady::Pause::kProbe)
    return phrase("No entry goes to {1} yet: in probe, the leader first waits for a reply.",
                  followers);
  if (pause == TakenReady::Pause::kReply)
    return phrase(
        "No entry goes to {1} yet: the leader first waits for a reply, or for its next heartbeat.",
        followers);
  return phrase("No entry goes to {1} yet: too many appends are unanswered.", followers);
}

// Fills in the stages of one Ready, as they stand after the event `now`.
class StageWords {
 public:
  StageWords(const TakenReady& taken, std::uint64_t now, bool own_core)
      : taken_(taken), ready_(taken.ready), now_(now), own_core_(own_core) {}

  Cycle cycle(const sim::Position& made, const std::vector<Outgoing>& outgoing) const {
    Cycle out = empty_cycle();
    out.made = made;
    auto& [saving, sending, applying, advancing] = out.stages;
    save(saving);
    send(sending);
    for (const auto& [pause, followers] : taken_.paused) {
      const Phrase why = pause_words(pause, words::named_nodes(followers));
      sending.why = sending.why.empty() ? why : phrase("{1} {2}", why, sending.why);
    }
    apply(applying);
    advance(advancing);
    for (const Outgoing& message : outgoing) {
      if (message.round == taken_.round) sending.messages.push_back(&message);
    }
    // The reasons are those of the built-in core.
    for (Stage& stage : out.stages) {
      if (own_core_) stage.why = stage.tinykv = {};
    }
    return out;
  }

 private:
  bool is_done(const When& when) const { return when.comes() && when.at.events <= now_; }

  // `deed` is a participle such as "stored". `waiting` is the standing until then.
  void schedule(Stage& stage, const When& when, const Phrase& deed, const Phrase& waiting) const {
    if (!is_needed(when)) return;
    const bool ended = when.kind != When::Kind::kNotSoon && when.at.events <= now_;
    stage.when = when;
    stage.time = time_words(deed, when);
    stage.state = !ended ? State::kWaits : when.comes() ? State::kDone : State::kFailed;
    stage.standing = !ended ? waiting : when.comes() ? phrase("done") : phrase("given up");
  }

  void save(Stage& stage) const {
    const bool lies = taken_.disk_lies && taken_.durable.comes();
    const bool begun = taken_.save && taken_.save->event <= now_;
    schedule(stage, taken_.durable,
             lies ? phrase("confirmed by a disk that lies") : phrase("stored"),
             begun ? phrase("writing") : phrase("waits for room"));
    if (begun) stage.write = &*taken_.save;
    if (begun && stage.state == State::kWaits) stage.state = State::kRuns;
    if (stage.state == State::kDone && (lies || !begun)) {
      stage.state = State::kFailed;
      stage.standing = begun ? phrase("only confirmed") : phrase("failed");
    }
    if (ready_.hard_state && !is_needed(taken_.durable)) {
      stage.standing = phrase("no write");
      stage.why = phrase(
          "Commit {1} waits for the next write. A commit index alone causes none, because a node "
          "can learn it again after a crash.",
          ready_.hard_state->commit);
      stage.tinykv = phrase("In TinyKV, SaveReadyState stores each new HardState at once.");
    } else if (begun && taken_.save->raises_commit && !ready_.hard_state) {
      stage.why = phrase("The commit index rose earlier, but that alone causes no write.");
    }
  }

  void send(Stage& stage) const {
    const Phrase waiting = !is_needed(taken_.sent_after_sync) || is_done(taken_.durable)
                               ? phrase("not yet")
                           : !is_needed(taken_.durable) ? phrase("waits for an earlier Save")
                           : is_needed(taken_.sent)     ? phrase("some wait for Save")
                                                        : phrase("waits for Save");
    schedule(stage, later_of(taken_.sent, taken_.sent_after_sync), phrase("sent"), waiting);
    if (is_needed(taken_.sent_after_sync))
      stage.why = phrase("A crash must not lose what a message promises, so Save comes first.");
    const auto has_unsaved_entry = [this](const raft::Message& message) {
      return message.type == raft::MessageType::kAppend && !message.entries.empty() &&
             message.entries.back()->index >= ready_.entries.front()->index;
    };
    if (ready_.entries.empty() ||
        std::none_of(ready_.messages.begin(), ready_.messages.end(), has_unsaved_entry))
      return;
    stage.why = phrase(
        "A leader sends before it saves, so all disks work at once. That is safe as long as it "
        "counts its own copy only after Save.");
    stage.tinykv = phrase("In TinyKV, the Ready loop saves first, and then sends.");
  }

  void apply(Stage& stage) const {
    const std::vector<raft::EntryPtr>& entries = ready_.committed_entries;
    if (entries.empty()) return;
    schedule(stage, taken_.applied, phrase("applied"), phrase("queued"));
    stage.what = words::entry_span(entries.front()->index, entries.back()->index);
    if (entries.size() == 1)
      stage.what = phrase("{1} ({2})", stage.what, words::entry_label(*entries.front()));
    if (taken_.apply && taken_.apply->event <= now_) stage.write = &*taken_.apply;
  }

  // The server reports the finished write and the applied entries to its core.
  void advance(Stage& stage) const {
    schedule(stage, later_of(taken_.reported, taken_.applied), phrase("advanced"),
             is_done(taken_.reported) || is_done(taken_.applied) ? phrase("half done")
                                                                 : phrase("not yet"));
    if (stage.state == State::kWaits && (is_done(taken_.reported) || is_done(taken_.applied))) {
      stage.state = State::kRuns;
      stage.tinykv = phrase(
          "In TinyKV, one call of Advance follows both Save and Apply. Here the core hears of each "
          "by itself.");
    }
    for (const std::optional<Change>* change : {&taken_.new_stabled, &taken_.new_applied}) {
      if (*change) stage.what = words::with_item(stage.what, change_words(**change));
    }
  }

  const TakenReady& taken_;
  const raft::Ready& ready_;
  std::uint64_t now_;
  bool own_core_;
};

}  // namespace

Cycle empty_cycle() {
  using words::tr_later;
  Cycle cycle{{},
              {Stage{tr_later("Save")}, Stage{tr_later("Send")}, Stage{tr_later("Apply")},
               Stage{tr_later("Advance")}}};
  for (Stage& stage : cycle.stages) stage.standing = phrase("nothing to do");
  return cycle;
}

std::vector<Cycle> cycles_of(const Account& account, const NodeAccount& node, std::size_t most) {
  std::vector<Cycle> cycles;
  const auto add = [&](const TakenReady& taken, const sim::Position& made,
                       const std::vector<Outgoing>& outgoing) {
    if (cycles.size() < most)
      cycles.push_back(
          StageWords(taken, account.at.events, account.own_core).cycle(made, outgoing));
  };
  for (const EarlierReadies& earlier : node.earlier) {
    for (const TakenReady& taken : earlier.readies) add(taken, earlier.made, earlier.outgoing);
  }
  for (const TakenReady& taken : node.readies) add(taken, account.at, node.outgoing);
  return cycles;
}

std::string_view role_name(raft::Role role) {
  constexpr sim::RoleName kNames[] = {sim::RoleName::kFollower, sim::RoleName::kPreCandidate,
                                      sim::RoleName::kCandidate, sim::RoleName::kLeader};
  return sim::role_name(kNames[static_cast<std::size_t>(role)]);
}

std::vector<std::string> stored_sql(const NodeAccount& node) {
  std::vector<std::string> sql;
  for (const storage::Transaction& transaction : node.transactions) {
    if (transaction.committed)
      sql.insert(sql.end(), transaction.statements.begin(), transaction.statements.end());
  }
  return sql;
}

}  // namespace step

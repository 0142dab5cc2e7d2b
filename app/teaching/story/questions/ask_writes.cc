// The questions about entries and commits.
#include <algorithm>

#include "app/simulation/decisions/follow.h"
#include "app/simulation/teller/labels.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/questions/asker.h"
#include "app/teaching/story/telling/wording.h"
#include "kv/command.h"
#include "raft/node_name.h"

namespace story {
namespace {

using raft::node_name;
using words::phrase;
using words::Phrase;

// Returns the entry's write, or nullopt. The entries of a drawing have no client.
std::optional<kv::Command> write_in(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal) return std::nullopt;
  const Result<kv::Command> command = kv::decode(entry.data);
  if (!command || kv::is_read(command->op) || command->op == kv::Op::kCompact) return std::nullopt;
  return *command;
}

// Names a write by its label alone, unless another entry has had that label, too.
Phrase entry_name(const Passage& passage, const raft::Entry& entry) {
  if (write_in(entry).value_or(kv::Command{}).client == 0)
    return phrase("entry {1} of term {2}", entry.index, entry.term);
  const std::string label = shortened(words::entry_label(entry));
  const auto has_twin = [&](const Decided& one) {
    return is_append(one) &&
           std::any_of(one.entries.begin(), one.entries.end(), [&](const raft::EntryPtr& other) {
             return other && *other != entry && shortened(words::entry_label(*other)) == label;
           });
  };
  return last_decided(passage.played, passage.span.to, has_twin)
             ? phrase("entry {1} of term {2} (“{3}”)", entry.index, entry.term, label)
             : phrase("“{1}”", label);
}

void ask_about_entry(Asker& asker, const OpenEntry& open) {
  const Passage& passage = asker.passage();
  const raft::Entry& entry = *open.entry;
  const bool commits = passage.after.is_committed(entry);
  // An earlier step has told what happens to an entry that is removed.
  if (!commits && (passage.after.find(entry) != nullptr || !passage.has(decisions::is_removal) ||
                   passage.earlier(decisions::is_removal)))
    return;
  const auto first = passage.all([&entry](const Decided& one) {
    const decisions::Write* commit = one.write_of(decisions::ValueKind::kCommit);
    return commit != nullptr && commit->indexes.has(entry.index.value);
  });
  // Only a broken rule lets a follower commit first, or commits an old entry by its own copies.
  if (commits && (first.empty() || first.front()->seen.role != raft::Role::kLeader)) return;
  const bool inherited = commits && first.front()->seen.term != entry.term;
  const sim::NodeView* leader = passage.after.view.node(passage.after.view.leader);
  if (inherited && (leader == nullptr || !leader->mistakes.empty())) return;
  // If a majority has it already, the picture gives the answer.
  const bool is_plain =
      !passage.has(decisions::ends_request) || open.disks >= passage.before.majority;
  if (commits && !inherited && is_plain) return;
  const std::string committed = "committed " + id_of(open), disks = "disks " + id_of(open);
  const Phrase commit_reason =
      inherited
          ? phrase("The leader commits an entry of its own term, and with it all earlier ones.")
          : phrase("The leader has it, and now reaches a majority.");
  std::vector<Choice> choices = {
      {phrase("It gets committed"),
       commits ? commit_reason
               : phrase("A leader commits only entries of its own log, and the new leader lacks "
                        "this one."),
       committed},
      {phrase("It is removed"),
       commits ? phrase("A leader never removes an entry from its own log.")
               : phrase("It was never committed, so nothing protects it from a newer leader."),
       "not " + committed + " and " + disks + " = 0"},
      {phrase("It stays, uncommitted"),
       commits
           ? phrase("A leader does not give up on an entry: it sends it until a majority has it.")
           : phrase("A follower does not keep an entry that conflicts with its leader's log."),
       "not " + committed + " and " + disks + " > 0"}};
  asker.add(Topic::kEntry, commits && !inherited ? 4 : 10,
            phrase("What happens to {1}?", entry_name(passage, entry)), std::move(choices));
}

// True if the last turn before the passage is that a client has sent this entry's write.
bool is_just_sent(const Passage& passage, const raft::Entry& entry) {
  const std::optional<Decided> last = passage.last_turn_before();
  const sim::RequestView* request = last ? passage.request_of(*last) : nullptr;
  return request != nullptr && write_in(entry) && decisions::is_entry_of(entry, *request);
}

// This is the moment (c) of the paper's figure 8: the entry is on a majority, and is lost later.
void ask_about_an_old_majority(Asker& asker) {
  const Passage& passage = asker.passage();
  const Moment& now = passage.before;
  if (now.majority == 0 || now.leaders().empty()) return;
  const sim::NodeView& leader = *now.leaders().back();
  const auto open = std::find_if(now.open.begin(), now.open.end(), [&](const OpenEntry& one) {
    const auto removes_it = [&one](const Decided& later) {
      return is_removal(later) && later.seen.fresh <= one.entry->index;
    };
    return one.disks >= now.majority && one.entry->term < leader.term &&
           analysis::lists(one.holders, leader.id) &&
           !decided_in(passage.played, {passage.span.from, passage.played.end}, removes_it).empty();
  });
  if (open == now.open.end()) return;
  const std::string committed = "committed " + id_of(*open);
  asker.add(
      {Topic::kNotCommitted,
       9,
       phrase("A majority has stored {1}. Is it committed?", entry_name(passage, *open->entry)),
       {{phrase("Yes, a majority is enough"),
         phrase("A leader counts copies only for entries of its own term."), committed},
        {phrase("No, not yet"),
         phrase("An older entry commits only together with one of the leader's own term."),
         "not " + committed}},
       "expect not " + committed});
}

}  // namespace

void ask_about_the_present(Asker& asker) {
  const Passage& passage = asker.passage();
  const Moment& now = passage.before;
  if (!breaches_in(passage.played, {{}, passage.span.from}).empty()) return;
  ask_about_an_old_majority(asker);
  // With one or two nodes, a leader does wait for all.
  if (now.majority == now.view.nodes.size()) return;
  for (const sim::NodeView* leader : now.leaders()) {
    const auto open = std::find_if(now.open.begin(), now.open.end(), [&](const OpenEntry& one) {
      return std::count(one.holders.begin(), one.holders.end(), leader->id) > 0 &&
             is_just_sent(passage, *one.entry);
    });
    if (open == now.open.end() || open->disks >= now.majority ||
        analysis::reach_of(now.view, *leader).is_majority() || leader->options.check_quorum ||
        leader->config != *now.view.members())
      continue;
    const raft::Entry& entry = *open->entry;
    const std::string disks = "disks " + id_of(*open), needed = std::to_string(now.majority);
    asker.add({Topic::kNotCommitted,
               1,
               phrase("Why has {1} not committed {2}?", leader->id, entry_name(passage, entry)),
               {{phrase("{1} waits for all nodes", leader->id),
                 phrase("A leader needs only a majority, which is {1} nodes here.", now.majority),
                 disks + " >= " + needed},
                {phrase("Too few disks hold it"),
                 phrase("It is on {1} of {2} disks, and a majority is {3}.", open->disks,
                        now.view.nodes.size(), now.majority),
                 disks + " < " + needed},
                {phrase("{1} has stepped down", leader->id),
                 phrase("A leader does not step down just because it gets no answers."),
                 "not leader " + node_name(leader->id)}},
               "expect not committed " + id_of(*open)});
  }
}

void ask_about_entries(Asker& asker) {
  constexpr std::size_t kMostEntries = 2;
  std::size_t asked = 0;
  // After a violation, the cluster may forget that it has committed an entry.
  if (!breaches_in(asker.passage().played, {{}, asker.passage().span.to}).empty()) return;
  for (const OpenEntry& open : asker.passage().before.open) {
    if (write_in(*open.entry) && asked++ < kMostEntries) ask_about_entry(asker, open);
  }
}

}  // namespace story

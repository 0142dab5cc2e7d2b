// The questions about entries and commits.
#include <algorithm>

#include "app/teaching/story/questions/asker.h"
#include "app/teaching/story/telling/wording.h"
#include "app/teaching/story/telling/write_words.h"
#include "raft/node_name.h"

namespace story {
namespace {

using raft::node_name;
using words::phrase;
using words::Phrase;

void ask_about_entry(Asker& asker, const OpenEntry& open) {
  const Passage& passage = asker.passage();
  const raft::Entry& entry = *open.entry;
  const Life& life = passage.lives().of(entry);
  const bool commits = life.is_committed(passage.span.to.events);
  // Only a broken rule lets a follower commit first, or undoes a commit.
  if (commits != passage.after.is_committed(entry) || (commits && !life.by_leader)) return;
  if (!commits && (passage.after.find(entry) != nullptr || passage.all(News::kOverwrite).empty()))
    return;
  // An earlier step has told what happens to such an entry.
  if (!commits && passage.has_had(News::kOverwrite)) return;
  const bool inherited = commits && life.commit_term != entry.term;
  // Only a broken rule commits an old entry by its own copies.
  const sim::NodeView* leader = passage.after.view.node(passage.after.view.leader);
  if (inherited && (leader == nullptr || !leader->mistakes.empty())) return;
  // If a majority has it already, the picture gives the answer.
  const bool is_plain = passage.all(News::kAnswer).empty() || open.disks >= passage.before.majority;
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
            phrase("What happens to {1}?", entry_name(passage, entry, passage.span.to.events)),
            std::move(choices));
}

// True if the newest news before the passage is that a client has sent this entry's write.
bool is_just_sent(const Passage& passage, const Life& life) {
  const auto earlier = passage.played.chronicle.headlines({{}, passage.span.from});
  return !earlier.empty() && earlier.back().news == News::kRequest &&
         earlier.back().at.events < life.first_append;
}

// This is the moment (c) of the paper's figure 8.
void ask_about_an_old_majority(Asker& asker) {
  const Passage& passage = asker.passage();
  const OpenEntry* open = old_entry_on_majority(passage, passage.before);
  if (open == nullptr) return;
  const std::string committed = "committed " + id_of(*open);
  asker.add({Topic::kNotCommitted,
             9,
             phrase("A majority has stored {1}. Is it committed?",
                    entry_name(passage, *open->entry, passage.span.from.events)),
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
  ask_about_an_old_majority(asker);
  // With one or two nodes, a leader does wait for all.
  if (now.majority == now.view.nodes.size()) return;
  for (const sim::NodeView* leader : now.leaders()) {
    const auto open = std::find_if(now.open.begin(), now.open.end(), [&](const OpenEntry& one) {
      const Life& life = passage.lives().of(*one.entry);
      return std::count(one.holders.begin(), one.holders.end(), leader->id) > 0 &&
             !life.label.empty() && is_just_sent(passage, life);
    });
    if (open == now.open.end() || open->disks >= now.majority ||
        analysis::reach_of(now.view, *leader).is_majority() || leader->options.check_quorum ||
        leader->config != *now.view.members())
      continue;
    const raft::Entry& entry = *open->entry;
    const std::string disks = "disks " + id_of(*open), needed = std::to_string(now.majority);
    asker.add({Topic::kNotCommitted,
               1,
               phrase("Why has {1} not committed {2}?", leader->id,
                      entry_name(passage, entry, passage.span.from.events)),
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
  for (const OpenEntry& open : asker.passage().before.open) {
    if (!asker.passage().lives().of(*open.entry).label.empty() && asked++ < kMostEntries)
      ask_about_entry(asker, open);
  }
}

}  // namespace story

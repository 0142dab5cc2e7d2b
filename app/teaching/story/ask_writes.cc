// The questions about entries, commits and what a client gets.
#include <algorithm>

#include "app/teaching/story/asker.h"
#include "app/teaching/story/wording.h"
#include "app/teaching/story/write_words.h"
#include "raft/node_name.h"

namespace story {
namespace {

using raft::node_name;
using words::phrase;
using words::Phrase;

// The client has tried again, and that try replaces the first.
void ask_about_two_tries(Asker& asker, const OpenEntry& open, const Life& other) {
  const Passage& passage = asker.passage();
  const Phrase fate = then(phrase("The first copy was never committed, and no log keeps it."),
                           other_try_words(passage, *open.entry));
  const std::string gone = "not committed " + open.id() + " and disks " + open.id() + " = 0";
  const std::string again = "committed " + OpenEntry{other.entry}.id();
  std::vector<Choice> choices = {
      {phrase("The first copy, entry {1} of term {2}, gets committed", open.entry->index,
              open.entry->term),
       fate, "committed " + open.id()},
      {open.holders.size() == 1
           ? phrase("{1} drops its copy, and the second try is committed", open.holders.front())
           : phrase("{1} drop their copies, and the second try is committed", all_of(open.holders)),
       fate, gone + " and " + again},
      {phrase("The write is lost"), fate, gone + " and not " + again}};
  asker.shuffle(choices);
  const Phrase write = phrase("“{1}”", other.label);
  asker.add(Topic::kEntry, 10, phrase("What happens to {1} in the next step?", write),
            std::move(choices));
}

Phrase fate_words(const Passage& passage, const raft::Entry& entry) {
  if (passage.after.is_committed(entry)) {
    return passage.played.chronicle.first_violation() == nullptr
               ? phrase("A leader commits it, and then it stays for good.")
               : phrase("A leader commits it.");
  }
  if (const OpenEntry* later = passage.after.find(entry)) {
    return then(phrase("It is on {1} of {2} disks, and no leader has committed it.", later->disks,
                       passage.after.view.nodes.size()),
                other_try_words(passage, entry));
  }
  return then(phrase("It was never committed, so nothing protects it. No log keeps it."),
              survival_words(passage, entry));
}

void ask_about_entry(Asker& asker, const OpenEntry& open) {
  const Passage& passage = asker.passage();
  const raft::Entry& entry = *open.entry;
  const Life& life = passage.lives().of(entry);
  const OpenEntry* later = passage.after.find(entry);
  const bool commits = life.is_committed(passage.span.to.events), replaced = !commits && !later;
  // Only a broken rule lets a follower commit first, or undoes a commit.
  if (commits != passage.after.is_committed(entry) || (commits && !life.by_leader)) return;
  if (later != nullptr && later->disks == 0) return;
  // The tries of a read are not followed, and another one may be committed.
  const bool no_write =
      life.label.empty() && entry.type == raft::EntryType::kNormal && !entry.data.empty();
  if (no_write && !commits) return;
  // "It gets committed" would be wrong for this entry, but right for its write.
  if (const Life* other = commits ? nullptr : committed_try(passage, entry)) {
    if (replaced && is_second_try(passage, entry, *other)) ask_about_two_tries(asker, open, *other);
    return;
  }
  const Phrase fate = fate_words(passage, entry);
  const std::string committed = "committed " + open.id(), disks = "disks " + open.id();
  // That nothing happens teaches something only while a node leads.
  int worth = passage.after.view.leader == raft::kNoNode ? 2 : 6;
  if (later == nullptr) worth = commits ? 4 : 10;
  const Phrase rule =
      phrase("A disk that works keeps an entry until a leader has another entry in its place.");
  asker.add(Topic::kEntry, worth,
            phrase("What happens to {1} in the next step?",
                   entry_name(passage, entry, passage.span.to.events)),
            {{phrase("It gets committed"),
              commits ? fate : then(phrase("Being in a log is not enough."), fate), committed},
             {phrase("It is removed from all logs"), replaced ? fate : then(rule, fate),
              "not " + committed + " and " + disks + " = 0"},
             {phrase("It stays in a log, but is not committed"), fate,
              "not " + committed + " and " + disks + " > 0"}});
}

Phrase ending_words(const sim::RequestView& request) {
  if (request.outcome == sim::Outcome::kOk)
    return phrase("{1} answers that it is done.", request.answered);
  if (request.outcome == sim::Outcome::kPending) return phrase("No answer has ended the request.");
  return request.outcome == sim::Outcome::kUnknown
             ? phrase("It gives up, and cannot know whether the write took effect.")
             : phrase("The request is refused, and has no effect.");
}

void ask_about_request(Asker& asker, const sim::RequestView& request) {
  const std::string result = "result r" + std::to_string(request.id) + " = ";
  const bool done = request.outcome == sim::Outcome::kOk;
  // Even a healthy cluster needs a few ticks, and the learner does not know how long the step is.
  constexpr sim::Duration kLongWait = sim::ticks(5);
  if (request.outcome == sim::Outcome::kPending &&
      asker.passage().span.to.at < request.called + kLongWait)
    return;
  const Phrase outcome = ending_words(request);
  const Phrase rule = phrase("A leader answers a write only when it is committed and applied.");
  const int for_a_user = done ? 3 : 6;
  asker.add(
      Topic::kClient, request.client < sim::kFirstWorkloadClient ? for_a_user : 1,
      phrase("What does {1} get for “{2}” in the next step?", client_name(request.client),
             request_name(request)),
      {{phrase("The answer that it is done"), done ? outcome : then(rule, outcome), result + "ok"},
       {phrase("A refusal, or it gives up"), outcome,
        "not " + result + "ok and not " + result + "pending"},
       {phrase("Nothing: it still waits"), outcome, result + "pending"}});
}

}  // namespace

void ask_about_the_present(Asker& asker) {
  const Passage& passage = asker.passage();
  const Moment& now = passage.before;
  // With one or two nodes, a leader does wait for all.
  if (now.majority == now.view.nodes.size()) return;
  for (const sim::NodeView* leader : now.leaders()) {
    const auto open = std::find_if(now.open.begin(), now.open.end(), [&](const OpenEntry& one) {
      return std::count(one.holders.begin(), one.holders.end(), leader->id) > 0;
    });
    if (open == now.open.end() || open->disks >= now.majority ||
        leader->config != *now.view.members())
      continue;
    const raft::Entry& entry = *open->entry;
    const std::string disks = "disks " + open->id(), needed = std::to_string(now.majority);
    asker.add({Topic::kNotCommitted,
               entry.data.empty() ? 1 : 3,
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
                 phrase("{1} still acts as leader of term {2}.", leader->id, leader->term),
                 "not leader " + node_name(leader->id)}},
               "expect not committed " + open->id()});
  }
}

void ask_about_entries(Asker& asker) {
  constexpr std::size_t kMostEntries = 2;
  const std::vector<OpenEntry>& open = asker.passage().before.open;
  for (std::size_t i = 0; i < std::min(kMostEntries, open.size()); ++i)
    ask_about_entry(asker, open[i]);
}

void ask_about_a_lagging_node(Asker& asker) {
  const Passage& passage = asker.passage();
  const raft::Index index = passage.before.view.commit;
  // After a violation, another entry may be committed at that index.
  if (passage.before.committed.at(index) != passage.after.committed.at(index)) return;
  for (const sim::NodeView& old : passage.before.view.nodes) {
    const sim::NodeView* node = passage.after.view.node(old.id);
    if (old.state == sim::NodeState::kDown || old.commit >= index || node == nullptr ||
        node->state != sim::NodeState::kUp || node->role == sim::RoleName::kLeader)
      continue;
    const Phrase reason =
        then(phrase("A follower learns from the leader which entries are committed."),
             phrase("The commit index of {1} is then {2}.", node->id, node->commit));
    const std::string knows =
        "commit " + node_name(node->id) + " >= " + std::to_string(index.value);
    asker.add(
        Topic::kLagging, 2,
        phrase("Entry {1} is committed. Does {2} know that after the next step?", index, node->id),
        {{phrase("Yes, it has learned that"), reason, knows},
         {phrase("No, it is still behind"), reason, "not " + knows}});
    return;
  }
}

void ask_about_a_client(Asker& asker) {
  const sim::Requests &all = asker.passage().after.view.requests,
                      &earlier = asker.passage().before.view.requests;
  std::vector<const sim::RequestView*> open;
  for (std::size_t i = all.size(); i-- > 0;) {
    if (i >= earlier.size() || earlier[i].outcome == sim::Outcome::kPending)
      open.push_back(&all[i]);
  }
  for (const sim::RequestView* request : open) {
    const bool known = request->client < sim::kFirstWorkloadClient || request->id <= earlier.size();
    const sim::Operation operation = request->request.operation;
    const auto reads_the_same = [&](const sim::RequestView* other) {
      return other->client == request->client && request_name(*other) == request_name(*request);
    };
    if (known && !sim::is_read(operation) && operation != sim::Operation::kReadIndex &&
        !is_failed_cas(*request) && std::count_if(open.begin(), open.end(), reads_the_same) == 1)
      return ask_about_request(asker, *request);
  }
}

}  // namespace story

// The words for the one point that a step makes. Each file …_words.cc has those of a few kinds of
// headlines. All functions need the session at the end of the passage.
#pragma once

#include <string>
#include <vector>

#include "app/support/words/phrase.h"
#include "app/teaching/story/telling/telling.h"

namespace story {

struct Point;

struct StepWords {
  words::Phrase title{}, text{};  // no title: the last picture does not show the headline any more
  words::Phrase hint{};           // goes after the text, and may answer a question
  std::string focus{};            // as in a `focus` block
  std::vector<const Headline*> tells{};  // the commands that need no sentence of their own
  Hint foretells = Hint::kCommits;
  const Headline* headline = nullptr;  // the one that the title is about
};

// Returns the focus that shows the nodes and logs, and nothing that distracts from them.
std::string plain_focus(raft::NodeId highlighted = {});
// The same with the client, if one end of the link is a client.
std::string client_link_focus(const sim::Endpoint& from, const sim::Endpoint& to);
std::string entry_focus(raft::Index index);
// Returns the focus on a message that the fact sends. Empty if it is no longer on its way.
std::string message_focus(const Passage& passage, const sim::Fact& send);

StepWords stop_step(const Passage& passage, const Headline& stop);
// Tells why the node has stopped itself.
words::Phrase halt_words(const Chronicle& chronicle, const sim::Fact& halt);
StepWords return_step(const Passage& passage, const Headline& comeback);
StepWords cut_step(const Passage& passage, const Headline& cut);
StepWords heal_step(const Passage& passage, const Headline& heal);
// Tells what the return of a node that was cut off means for the leader. May be empty.
words::Phrase reunion_words(const Passage& passage);
// Tells a command that stops or starts a node, or that changes the links. Empty for any other.
words::Phrase machine_deed(const Passage& passage, const Headline& command);

StepWords win_step(const Passage& passage, const Headline& win);
StepWords handover_step(const Passage& passage, const Headline& order);
StepWords step_down_step(const Passage& passage, const Headline& step_down);
StepWords no_winner_step(const Passage& passage, const Headline& candidacy);
// Returns no title unless an election timer fires in the very next event.
StepWords timer_step(const Passage& passage);
// The chronicle has only one of a node's many tries. This tells the try that has just failed.
StepWords last_try_step(const Passage& passage);

StepWords overwrite_step(const Passage& passage, const Headline& overwrite);
StepWords inherited_step(const Passage& passage, const Headline& commit);
StepWords catch_up_step(const Passage& passage, const Headline& append);
// Returns no title unless the teacher has chosen a walk back, and the passage has a part of it.
StepWords walk_back_step(const Passage& passage);
// Returns no title unless the passage brings an entry to a majority in vain, as in figure 8.
StepWords old_majority_step(const Passage& passage);
StepWords compaction_step(const Passage& passage, const Headline& compaction);
StepWords sending_step(const Passage& passage, const Headline& snapshot);
StepWords snapshot_step(const Passage& passage, const Headline& snapshot);
StepWords members_step(const Passage& passage, const Headline& change);

// The headline is a request or its answer.
StepWords request_step(const Passage& passage, const Headline& headline);
// Returns no title unless the teacher has chosen a lease, and it ends in the passage.
StepWords lease_step(const Passage& passage);
StepWords busy_step(const Passage& passage);
// Names the kind of a read that asks for one. Empty for any other request.
words::Phrase read_kind_words(const sim::RequestView& request);
// Tells how the request stands, in a short sentence.
words::Phrase outcome_words(const sim::RequestView& request);
// Returns the node that has answered, if it has used only its own store. Otherwise no node.
raft::NodeId local_reader(const Passage& passage, const sim::RequestView& read);

// Returns the violation that the teacher has chosen as the point, if the passage has it, or null.
const Headline* chosen_violation(const Passage& passage);
StepWords violation_step(const Passage& passage, const Headline& violation);
// Returns the leaders of a term that has two, if the violation is the second vote that has made
// them. Otherwise it returns none.
std::vector<raft::NodeId> twin_leaders(const Passage& passage, const Headline& violation);
// True if a get has returned a value that an earlier request shows to be out of date.
bool is_stale_read(const Passage& passage, const Headline& violation);

// Returns what a lecturer may add when a story has such news for the first time. May be empty.
words::Phrase notes_on(const Passage& passage, const Headline& headline);

// For a passage in which nothing new happens.
StepWords quiet_step(const Passage& passage);
// States the rule that the point shows, beside the picture of this moment.
StepWords moral_step(const Moment& now, const Point& point);
// Like quiet_step(), but at the end of the run. If all has gone well, it states the rule that the
// last point shows.
StepWords ending_step(const Passage& passage, const Plot& plot);
// Tells how many of the old and of the new voters the node reaches. Empty unless its configuration
// is joint.
words::Phrase joint_reach_words(const Moment& now, const sim::NodeView& node);
// Tells why a node can talk to too few voters. REQUIRES: its configuration is not joint.
words::Phrase short_reach_words(const Moment& now, const sim::NodeView& node);
// Tells what keeps the leader from committing. Empty if nothing does, or if the picture shows it as
// cuts and stopped nodes.
words::Phrase hindrance_words(const Moment& now, const sim::NodeView& leader);
// Tells who leads and whom it reaches. The hint says what follows from that.
StepWords standing_step(const Passage& passage);

}  // namespace story

// What a reader has in mind while reading a step of a draft, or one of its questions.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/simulation/decisions/decision.h"
#include "tests/claims/book.h"
#include "tests/claims/story/known_run.h"

namespace claims {

// What earlier sentences have brought up. "It" and "the read" refer to these.
struct Memory {
  Event now = 0;  // the end of the step, unless a question asks about its start
  NodeId node{};
  NodeId writer{};  // the leader that has the request, which may be an old one
  Entries it{};     // one entry, or all entries of a write
  const sim::RequestView* request = nullptr;
  // Several requests of a step may have the same words. The reader tries one after the other.
  std::size_t namesake = 0, namesakes = 0;
  const Fact* vote = nullptr;
  std::uint64_t message = 0;     // the one that a close-up opens
  std::vector<NodeId> option{};  // the nodes in the option that a reason belongs to
  Event shown = 0;               // the event that the title tells
  // What the record says about the decisions of the step. A close-up looks further back.
  const std::vector<decisions::Decision>* decided = nullptr;
  std::set<Event> told{};  // the commands of the step that have been told
};

struct Reading {
  const KnownRun* run = nullptr;
  sim::Position from, to;  // the step that is told, or asked about
  Memory* memory = nullptr;
  bool is_title = false;       // a title names something that the last picture still shows
  std::optional<bool> marked;  // set for the text of an option

  Event now() const { return memory->now; }
  bool has(Event event) const { return from.events < event && event <= to.events; }
  // "It" stays with the first node that a step names.
  NodeId names(NodeId id) const {
    if (memory->node == raft::kNoNode) memory->node = id;
    return id;
  }
  NodeId leader() const { return run->leader(now()); }
  NodeId writer() const { return memory->writer == raft::kNoNode ? leader() : memory->writer; }
  // Counts the node's voters that get its messages.
  std::size_t listeners(NodeId id) const;
  // Counts the node's voters that it can talk to.
  std::size_t reach(NodeId id, Event at) const;
  bool reaches_majority(NodeId id, Event at) const;
  // True if the node reaches just `count` voters, and has `of`. That must also hold for a reader
  // who thinks only of the way there.
  bool reaches(NodeId id, std::uint64_t count, std::uint64_t of) const;
  const sim::RequestView& request() const;
  const NodeState& node(NodeId id) const { return run->node(id, now()); }
  // Returns the step's last fact that fits, or null.
  const Fact* fact(const std::function<bool(const Fact&)>& fits) const;
  // True if the step has such a fact. A command that caused the last one counts as told.
  bool deed(const std::function<bool(const Fact&)>& fits) const;
  // True if the step has such a command. It counts as told.
  bool tells(const std::function<bool(const KnownRun::Given&)>& fits) const;
  template <class Kind, class Fits>
  bool gives(Fits fits) const {
    return tells([&](const KnownRun::Given& given) {
      const Kind* command = std::get_if<Kind>(&given.command);
      return command != nullptr && fits(*command);
    });
  }
  // True if the option's mark agrees with `truth`. The clauses inside are no options.
  bool is_marked(bool truth) { return std::exchange(marked, std::nullopt) == truth; }
};

using StoryBook = Book<Reading>;
// Each adds the claims of its file.
void add_step_claims(StoryBook& book);
void add_command_claims(StoryBook& book);
void add_request_claims(StoryBook& book);
void add_write_claims(StoryBook& book);
void add_election_claims(StoryBook& book);
void add_log_claims(StoryBook& book);
void add_standing_claims(StoryBook& book);
void add_outlook_claims(StoryBook& book);
void add_question_claims(StoryBook& book);
void add_main_question_claims(StoryBook& book);
void add_stop_claims(StoryBook& book);
void add_point_title_claims(StoryBook& book);
void add_point_sentence_claims(StoryBook& book);

// True if several nodes have stood in the term and none has won, although one alone could win.
bool is_split(const Reading& reading, std::uint64_t term);
// True if the node has become leader of the term during the step.
bool wins(const Reading& reading, NodeId node, std::uint64_t term);

}  // namespace claims

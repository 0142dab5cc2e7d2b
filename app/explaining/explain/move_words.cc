#include "app/explaining/explain/move_words.h"

#include <variant>

#include "app/simulation/fact_words/labels.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"

namespace explain {
namespace {

using words::node_label;
using words::tr;

struct MoveWords {
  const sim::ClusterView& view;
  bool lost_disks;
  const sim::MessageView* found;

  std::string operator()(const sim::Campaign& move) const {
    return tr("{1} starts an election", node_label(move.node));
  }
  std::string operator()(const sim::Request& move) const {
    return move.operation == sim::Operation::kPut
               ? tr("A client writes {1} at {2}", move.key + "=" + move.value, node_label(move.via))
               : tr("A client reads {1} at {2}", move.key, node_label(move.via));
  }
  std::string operator()(const sim::Sync& move) const {
    return tr("The disk of {1} stores its oldest write", node_label(move.node));
  }
  std::string operator()(const sim::Crash& move) const {
    return lost_disks ? tr("{1} crashes, and its disk is gone", node_label(move.node))
                      : tr("{1} crashes, and starts again", node_label(move.node));
  }
  std::string operator()(const sim::Transfer& move) const {
    return tr("{1} hands over to {2}", node_label(view.leader), node_label(move.node));
  }
  std::string operator()(const sim::Compact& move) const {
    return tr("{1} compacts its log",
              node_label(move.node == raft::kNoNode ? view.leader : move.node));
  }
  std::string operator()(const sim::Change& move) const {
    const raft::ConfChangeSingle& change = move.change.changes.front();
    return change.type == raft::ConfChangeType::kRemoveNode
               ? tr("{1} leaves the cluster", node_label(change.node))
               : tr("{1} joins the cluster again", node_label(change.node));
  }
  std::string operator()(const sim::Deliver&) const { return arrives(); }
  std::string operator()(const sim::Duplicate&) const {
    return tr("{1}, and a copy stays in flight", arrives());
  }
  template <class Other>
  std::string operator()(const Other&) const {
    return "";
  }

 private:
  std::string arrives() const {
    if (found == nullptr) return "";
    std::string words = words::message_words(*found);
    if (found->message != nullptr && !found->message->entries.empty()) {
      words::Phrase list;
      for (const raft::EntryPtr& entry : found->message->entries)
        list = words::with_item(list, words::Phrase::as_is(words::entry_label(*entry)));
      words = list.text();
    }
    return tr("{1} to {2}: {3}", words::endpoint_name(found->from), words::endpoint_name(found->to),
              words);
  }
};

}  // namespace

std::string move_words(const sim::ClusterView& view, const sim::Command& move,
                       const sim::MessageView* message, bool lost_disks) {
  return std::visit(MoveWords{view, lost_disks, message}, move);
}

}  // namespace explain

// Finds what the class picture shows of a run's current moment. It reads the run only through a
// Stage, so it hides what a lesson hides.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/presenting/for_class/subject.h"
#include "app/presenting/stage.h"

namespace presenting {

// REQUIRES: the run has not moved since Stage::show().
picture::Content content_of(const Stage& stage, const Subject& subject);

// Returns the islands of the network, with what the class may know of their size.
std::vector<picture::Island> islands_for_class(const sim::ClusterView& view,
                                               const lesson::Covers& covers);

// Gives the logs the commands that the picture may show. Call it again after a change of the
// content's highlights or named entries.
void add_commands(const sim::ClusterView& view, picture::Content& content);
// Finds the entries that a text names by index ("entries 3–5", "条目 4") or by command ("x=3"), and
// lets them keep their commands in the picture. If the text compares terms, the cells show those.
void name_entries(const sim::ClusterView& view, std::string_view text, picture::Content& content);
// Returns the headline, the text and the options, each on a line of its own.
std::string all_text_of(const picture::Words& words);

// "Election safety is broken"
words::Phrase violation_title(const check::Violation& violation);
// The checker's own clause, unless that quotes the numbers of events.
words::Phrase violation_rule(const check::Violation& violation);

// Returns what an entry's cell says: "" for a no-op, "x=1", or "x=2 if x=1" for a compare-and-swap.
std::string cell_command(const raft::Entry& entry);
// Returns how the node's entry looks. `leader` may be null.
picture::Stretch entry_look(const sim::NodeView& node, std::uint64_t index,
                            const sim::NodeView* leader);
picture::Disk disk_of(const sim::NodeView& node);

// Returns the keys of the lines that the class picture shows of the node's store, in their order.
std::vector<std::string> keys_in_store(const sim::ClusterView& view, const sim::NodeView& node);

// Returns the entry at this index in the leader's log, or else in the first log that has one.
EntryId entry_at(const sim::ClusterView& view, std::uint64_t index);

}  // namespace presenting

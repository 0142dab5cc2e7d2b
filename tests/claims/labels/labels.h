// For each part of the screen, one function adds its claims, and one reads its labels at a moment.
#pragma once

#include "tests/claims/labels/label_book.h"

namespace presenting {
class Stage;
}
namespace ui {
class Harness;
}

namespace claims {

// The class picture as it is drawn, and as it is read aloud.
void add_class_labels(LabelBook& book);
void read_class_labels(LabelBook& book, Glance& g, const presenting::Stage& stage);

// The notes beside the logs, the tooltips of entries, and a page's sentences about an entry.
void add_log_labels(LabelBook& book);
void read_log_labels(LabelBook& book, Glance& g, const presenting::Stage& stage);

// The rows as they are drawn: snapshots, indexes, and the stores with their colours.
// True if the node has applied this entry of its log, and an earlier entry had the same request.
bool has_skipped_repeat(const Glance& g, std::uint64_t index);
void add_row_labels(LabelBook& book);
void read_row_labels(LabelBook& book, Glance& g, const presenting::Stage& stage);
// The words beside a client on the stage, and on its line. read_stage_labels() reads them.
void add_client_labels(LabelBook& book);

// The ring with its islands, the tape, and a page's sentences about the cluster.
void add_stage_labels(LabelBook& book);
void read_stage_labels(LabelBook& book, Glance& g, const presenting::Stage& stage);
void read_tape_labels(LabelBook& book, Glance& g, const presenting::Stage& stage);

// Step's account of the latest event, and the link that the stage marks for an answer.
void add_step_labels(LabelBook& book);
void read_step_labels(LabelBook& book, Glance& g, session::Session& session,
                      const presenting::Stage& stage);
// Points at each mark of match and next in Step's table. Returns how many there are.
int read_mark_tips(LabelBook& book, Glance& g, ui::Harness& window);

// The page "Node", from its texts in the order in which they are drawn.
void add_node_labels(LabelBook& book);
void read_node_labels(LabelBook& book, Glance& g, const std::vector<std::string>& texts);

// The header, the panes, the tooltips and the text for screen readers, from the window's frames.
void add_window_labels(LabelBook& book);
void read_window_labels(LabelBook& book, Glance& g, ui::Harness& window);

}  // namespace claims

// Any value on the screen can be asked. These functions say which question belongs to a value, and
// offer it to the pointer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/explaining/node_page/node_page.h"
#include "app/explaining/why/question.h"
#include "app/front_ends/window/common/panels.h"
#include "app/pictures/signs/mark.h"

namespace ui {

// Empty for a value that has no question, such as a timer.
using ValueQuestion = std::optional<why::Question>;

// Asks about the first thing that has not happened to the entry yet, or else where it comes from.
// For an index after the log's end, such as a crossed-out cell, it asks how the log has lost it.
ValueQuestion question_of_entry(const sim::ClusterView& view, const sim::NodeView& node,
                                std::uint64_t index);
ValueQuestion question_of_field(const sim::NodeView& node, explain::NodeField field);
// `name` is that of a value in Step, such as "term" or "voters".
ValueQuestion question_of_name(raft::NodeId node, const std::string& name);
why::Question question_of_request(const sim::RequestView& request);

// False where an answer has no room, or would give away that of a lesson or puzzle.
bool can_ask(const PanelContext& c);
// Names the question in the tooltip, and asks it at a click. Returns false if it cannot be asked.
bool offer_question(const PanelContext& c, const Touch& touch, const ValueQuestion& question,
                    Tip& tip);
// The same for the value under the pointer in a picture. `touch` is that of the whole picture.
bool offer_marked_question(const PanelContext& c, Surface& s, const Touch& touch,
                           const picture::Marks& marks);
// The same for a piece of a page. `name` begins the name of its widget.
Piece askable(const PanelContext& c, const std::string& name, Piece value,
              const ValueQuestion& question);

}  // namespace ui

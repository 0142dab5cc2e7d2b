// "Expect this": in Step, a right click on a value or a role offers to insert an `expect` for it.
#pragma once

#include <string>

#include "app/explaining/script/expectations.h"

namespace ui {

struct PanelContext;
struct Tip;
struct Touch;

bool offers_expectations(const PanelContext& c);

// Opens the menu at a right click, and mentions that in the tooltip. Does nothing for an empty
// predicate.
void offer_expectation(PanelContext& c, const Touch& touch, raft::NodeId node,
                       const std::string& predicate, Tip& tip);

}  // namespace ui

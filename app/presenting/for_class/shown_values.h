// The notes beside the nodes for `show members`, `show timeout`, `show term` and `show key`.
#pragma once

#include "app/pictures/signs/content.h"
#include "app/presenting/for_class/subject.h"
#include "app/simulation/cluster/view.h"

namespace presenting {

// REQUIRES: the content shows the nodes of this view.
void add_shown_values(const sim::ClusterView& view, const Subject& subject,
                      picture::Content& content);

}  // namespace presenting

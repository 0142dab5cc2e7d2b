// The line in the head of an exported picture or page.
#pragma once

#include <string>

#include "app/simulation/cluster/view.h"

namespace exporter {

// "term 2 · leader n3 · commit 7"
std::string summary_of(const sim::ClusterView& view);

}  // namespace exporter

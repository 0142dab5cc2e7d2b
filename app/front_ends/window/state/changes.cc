#include "app/front_ends/window/state/changes.h"

#include "app/presenting/for_desk/earlier_rows.h"

namespace ui {

void Changes::remember(const sim::ClusterView& view) {
  remembered_ = std::make_shared<const presenting::EarlierRows>(view);
}

}  // namespace ui

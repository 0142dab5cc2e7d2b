#include "app/pictures/scene/parts.h"

namespace scene {

PartScope::PartScope(DisplayList& list, PartKind kind, const PartSubject& subject,
                     std::string_view name)
    : list_(list), outer_(list.part_) {
  if (list.parts_ == nullptr || list.parts_->all.size() == UINT16_MAX) return;
  list.parts_->all.push_back({kind, outer_, subject, std::string(name)});
  list.part_ = own_ = static_cast<std::uint16_t>(list.parts_->all.size());
}

}  // namespace scene

#include "app/pictures/scene/target.h"

#include <algorithm>
#include <cmath>

namespace scene {

float HitRegion::distance_to(Point point) const {
  const float dx = is_lane ? b.x - a.x : 0, dy = is_lane ? b.y - a.y : 0;
  const float along = (point.x - a.x) * dx + (point.y - a.y) * dy;
  const float share = std::clamp(along / std::max(1e-6F, dx * dx + dy * dy), 0.0F, 1.0F);
  return std::hypot(point.x - a.x - share * dx, point.y - a.y - share * dy);
}

Target hit(const std::vector<HitRegion>& regions, Point point) {
  const auto found = std::find_if(regions.rbegin(), regions.rend(), [point](const HitRegion& one) {
    return one.distance_to(point) <= one.reach;
  });
  return found == regions.rend() ? Target{} : found->target;
}

}  // namespace scene

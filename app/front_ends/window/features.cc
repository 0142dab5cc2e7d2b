// The list of the features. Each is defined in the feature.cc of its folder, or by an add-on.
#include "app/front_ends/window/common/feature.h"

namespace ui {

extern const FeatureInfo kWatchFeature, kStepFeature, kOwnCoreFeature, kLessonsFeature,
    kDrawLogsFeature, kStoryFeature, kSharingFeature, kLecturesFeature, kRoomFeature,
    kWelcomeFeature, kShellFeature;

std::span<const FeatureInfo* const> all_features() {
  static constexpr const FeatureInfo* kAll[] = {
      &kWatchFeature,    &kStepFeature,    &kOwnCoreFeature, &kLessonsFeature,
      &kDrawLogsFeature, &kStoryFeature,   &kSharingFeature, &kLecturesFeature,
      &kRoomFeature,     &kWelcomeFeature, &kShellFeature};
  return kAll;
}

}  // namespace ui

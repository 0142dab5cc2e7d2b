// The window without the add-on room.
#include <array>

#include "app/absent/absence.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/phones.h"

namespace ui {
namespace {

// clang-format off
constexpr auto kAbsentRoomActions = std::to_array<ActionInfo>({
    {action::kRoom, Menu::kLesson, 1590, tr_later("Open a room…"), "", 0, false, tr_later("Let the class vote with its phones"), tr_later("While a room is open, this shows its buttons."),
     OnWindow{.why_off = [](Common&) { return tr(absent::kRoom); }}},
});
// clang-format on

class NoPhones final : public Phones {
 public:
  Status open(const std::string& /*where*/) override {
    return Error{Code::kUnavailable, tr(absent::kRoom)};
  }
};

}  // namespace

std::unique_ptr<Phones> make_phones(Common& /*app*/, Lecture& /*lecture*/) {
  return std::make_unique<NoPhones>();
}

extern constexpr FeatureInfo kRoomFeature{
    [] { return std::span<const ActionInfo>(kAbsentRoomActions); },
    {},
    [](Common& /*app*/) { return std::make_unique<Feature>(); }};

}  // namespace ui

// A room in the window. Lectures own it, and call it as Phones.
#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/lessons/guide.h"

namespace ui {
namespace {

class RoomFeature final : public Feature {
 public:
  explicit RoomFeature(Common& app) : app_(app) {
    app.offer(static_cast<Classroom&>(app.part<Phones>()));
  }

  bool write(Writing what, const std::string& path) override {
    if (what == Writing::kTallies)
      finish_saving(app_, path, app_.part<Classroom>().save_tallies(path));
    return what == Writing::kTallies;
  }

 private:
  Common& app_;
};

constexpr DialogInfo kRoomDialogs[] = {
    {Dialog::kRoom, tr_later("A room for phones"), DialogWidth::kUsual, draw_room},
};

}  // namespace

std::unique_ptr<Phones> make_phones(Common& app, Lecture& lecture) {
  return std::make_unique<Classroom>(app.session(), app.state(), app.playback(), app.part<Guide>(),
                                     lecture);
}

extern const FeatureInfo kRoomFeature{room_actions, kRoomDialogs, make_feature<RoomFeature>};

}  // namespace ui

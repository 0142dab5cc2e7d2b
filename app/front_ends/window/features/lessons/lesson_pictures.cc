#include "app/front_ends/window/features/lessons/lesson_pictures.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "app/presenting/pictures.h"
#include "app/presenting/stage.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/walkthrough.h"

namespace ui {
namespace {

// The scenes have least sizes, so they are drawn larger and then shrunk.
constexpr scene::Box kLessonPicture{0, 0, 420, 200};

Status draw_lesson_run(const scene::Pen& pen, const std::string& path) {
  lesson::Loaded loaded = lesson::load_lesson(path);
  if (!loaded.parsed.lesson) return ok();
  RAFT_TRY_ASSIGN(session::Session run, lesson::boot(*loaded.parsed.lesson));
  const lesson::Card card = loaded.parsed.lesson->card;
  lesson::Walkthrough walk(*std::move(loaded.parsed.lesson));
  RAFT_TRY(walk.begin(run));
  while (!walk.finished() && (walk.waits() != lesson::Waits::kNothing ||
                              walk.beats()[walk.beat() + 1].step < card.step))
    RAFT_TRY(walk.go_on(run));
  const scene::Box box = kLessonPicture;
  presenting::Stage stage;
  stage.show(run);
  if (card.logs) {
    presenting::draw_logs(pen, stage.view(), stage.marks(),
                          {.box = box, .upright = true, .notes = false, .stores = false});
  } else {
    presenting::draw_ring(pen, stage, {.box = box, .bare = true, .clients = false});
  }
  return ok();
}

// Words would be too small to read, so they are left out.
void draw_shrunk(const scene::DisplayList& picture, const scene::Box& room,
                 scene::DisplayList& to) {
  const float k = std::min(room.w / kLessonPicture.w, room.h / kLessonPicture.h);
  const scene::Point corner{room.x + (room.w - k * kLessonPicture.w) / 2,
                            room.y + (room.h - k * kLessonPicture.h) / 2};
  const auto moved = [&](float x, float y) {
    return scene::Point{corner.x + k * x, corner.y + k * y};
  };
  std::vector<scene::Point> points;
  for (const scene::Shape& shape : picture.shapes()) {
    const scene::Point at = moved(shape.box.x, shape.box.y);
    const scene::Box box{at.x, at.y, k * shape.box.w, k * shape.box.h};
    scene::Paint paint = shape.paint;
    paint.width = std::max(0.6F, k * paint.width);
    paint.dash_on *= k;
    paint.dash_off *= k;
    if (shape.kind == scene::ShapeKind::kRect) to.rect(box, k * shape.radius, paint);
    if (shape.kind == scene::ShapeKind::kCircle) to.circle(at.x, at.y, box.w, paint);
    if (shape.kind == scene::ShapeKind::kClip) to.push_clip(box);
    if (shape.kind == scene::ShapeKind::kUnclip) to.pop_clip();
    if (shape.kind != scene::ShapeKind::kPath) continue;
    points.clear();
    for (const scene::Point& p : std::span(picture.points(shape), shape.count))
      points.push_back(moved(p.x, p.y));
    to.path(points, shape.closed, paint);
  }
}

}  // namespace

bool LessonPictures::draw(const scene::Pen& pen, const std::string& path, const scene::Box& box) {
  if (std::exchange(theme_, &pen.t) != &pen.t) pictures_.clear();
  auto found = pictures_.find(path);
  if (found == pictures_.end()) {
    if (!std::exchange(may_play_, false)) return false;
    found = pictures_.emplace(path, scene::DisplayList(measure_)).first;
    (void)draw_lesson_run({found->second, pen.t}, path);
  }
  draw_shrunk(found->second, box, pen.list);
  return true;
}

}  // namespace ui

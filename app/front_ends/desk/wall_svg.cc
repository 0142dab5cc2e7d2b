// The wall as one SVG picture.
#include "app/classroom/wall/wall.h"
#include "app/export/svg.h"
#include "app/front_ends/desk/talk.h"
#include "app/presenting/pictures.h"

namespace desk {
namespace {

void draw_lecture(const scene::Pen& pen, const scene::Box& all, Talk& talk,
                  const host::Host& host) {
  const presenting::Stage& stage = talk.stage();
  const presenting::Board board = talk.board();
  const wall::Layout layout = wall::layout_of(all.w, all.h, wall::wishes_of(stage, board, &host));
  presenting::draw_ring(pen, stage.view(), stage.marks(),
                        {.box = layout.stage, .nodes = wall::ring_box(layout.stage), .wall = true});
  if (layout.logs.h > 0)
    presenting::draw_logs(pen, stage.view(), stage.marks(),
                          {.box = layout.logs, .selected = stage.marks().pointed.selected()});
  const wall::Words words = wall::words_of(stage, board, &host, layout.stage);
  wall::draw_head(pen, layout.head, board);
  wall::draw_foot(pen, layout.foot, stage.view(),
                  presenting::caption_of(talk.session(), talk.secrets()), words.name_size);
  if (stage.alarm()) wall::draw_alarm(pen, layout.alarm, *stage.alarm());
  wall::draw_words(pen, layout.words, words);
}

}  // namespace

std::string wall_svg(Talk& talk, const host::Host& host, const scene::TextMeasure& measure, float w,
                     float h) {
  scene::DisplayList list(measure);
  const scene::Pen pen{list, scene::projector_theme()};
  const scene::Box all{0, 0, w, h};
  list.rect(all, 0, {.fill = pen.t.canvas});
  if (wall::invites(&host)) {
    wall::draw_invitation(pen, all, host);
  } else {
    draw_lecture(pen, all, talk, host);
  }
  return exporter::svg_of(list, w, h);
}

}  // namespace desk

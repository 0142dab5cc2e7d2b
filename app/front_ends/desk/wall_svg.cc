// The wall as one SVG picture.
#include "app/classroom/wall/wall.h"
#include "app/front_ends/desk/talk.h"
#include "app/front_ends/pages/stage.h"
#include "app/pictures/explain/plain_words.h"
#include "app/pictures/explain/run_words.h"
#include "app/pictures/explain/story_picture.h"
#include "app/pictures/export/svg.h"
#include "app/pictures/scene/logs.h"
#include "app/support/words/tr.h"

namespace desk {
namespace {

using lesson::Coverable;

void draw_cluster(const scene::Pen& pen, const wall::Layout& layout, Talk& talk,
                  const sim::ClusterView& view, const std::vector<scene::GoneEntry>& gone,
                  bool in_game) {
  const session::Session& session = talk.session();
  scene::RingInput ring;
  ring.stage = wall::ring_box(layout.stage);
  ring.wall = true;
  ring.lost = explain::lost_messages(session.facts(), view.position.at);
  explain::draw_story_ring(view, ring, pen);
  if (layout.logs.h <= 0) return;
  scene::StoryLogsInput logs;
  logs.panel = layout.logs;
  logs.small = true;
  logs.foretells = !talk.covers().hides(Coverable::kForecast);
  logs.gone = gone;
  if (const lesson::Focus* focus =
          in_game || talk.walk() == nullptr ? nullptr : talk.walk()->focus()) {
    for (const lesson::FocusItem& item : focus->items) {
      if (item.kind == lesson::FocusKind::kLog) logs.pointed.push_back(item.index);
    }
  }
  explain::draw_story_logs(view, logs, pen);
}

wall::Words words_of(const Talk& talk) {
  const lesson::Walkthrough* walk = talk.walk();
  if (walk == nullptr) return {.heading = talk.playlist().scenes[talk.scene()].title};
  return {.heading = walk->shown_step().title,
          .prose =
              lesson::wall_text(walk->lesson(), walk->step(), walk->shown_parts(), talk.question()),
          .question = talk.question()};
}

void draw_lecture(const scene::Pen& pen, const scene::Box& all, Talk& talk,
                  const host::Host& host) {
  const lesson::Covers covers = talk.covers();
  const lesson::Walkthrough* walk = talk.walk();
  std::vector<check::Violation> broken = pages::violations_so_far(talk.session());
  if (covers.hides(Coverable::kChecks)) broken.clear();
  const sim::ClusterView view = covers.seen(talk.session().view());
  explain::GoneEntries gone;
  gone.update(talk.session().facts(), view, talk.session().milestones());
  const wall::Layout layout = wall::layout_of(
      all.w, all.h, wall::wishes_of(view, gone.list(), walk, &host, !broken.empty()));
  draw_cluster(pen, layout, talk, view, gone.list(), host.game() != nullptr);
  wall::draw_head(pen, layout.head, walk != nullptr ? walk->lesson().title : talk.playlist().title,
                  walk);
  wall::Words words = words_of(talk);
  words.host = &host;
  words.name_size = wall::name_size(view, layout.stage);
  const scene::Told told =
      explain::narration(talk.session().facts(), explain::plain_words,
                         [&](const sim::Fact& fact) { return covers.hides(fact); });
  wall::draw_foot(pen, layout.foot, view, told, words.name_size);
  if (!broken.empty()) wall::draw_alarm(pen, layout.alarm, broken.front());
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

#include "app/presenting/sight.h"

#include <utility>

#include "app/explaining/explain/run_words.h"
#include "app/explaining/explain/sentences.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/news.h"
#include "app/simulation/session/bookmark_name.h"
#include "app/teaching/lesson/node_names.h"

namespace presenting {

picture::Needs Sight::needs() const { return deck == nullptr ? room : deck->scene().needs(press); }

picture::Marks Sight::draw(const scene::Pen& pen, const picture::Frame& frame,
                           picture::Glide* glide) const {
  if (deck != nullptr) return deck->draw(pen, frame, press, {&words, &content, glide});
  if (left_deck != nullptr)
    return left_deck->draw_free_play(pen, frame, press, content, words, glide);
  return picture::draw(pen, frame, {content, room, words, picture::usual_bands(), glide});
}

Sight LiveSight::show(const Stage& stage, const FreePlay::Setting& setting) {
  const sim::Position now = stage.view().position;
  if (session::is_before(now, std::exchange(shown_, now))) play_.arrive();
  play_.show(stage, setting);
  Sight sight{.content = play_.content(),
              .words = play_.words(),
              .room = play_.needs(),
              .fleeting = setting.ticks_per_second > 0};
  if (sight.words.headline.empty())
    sight.words.headline =
        lesson::with_names(explain::cluster_sentence(stage.view()), setting.names);
  return sight;
}

void add_marks(const Stage& stage, const session::Session* session, FreePlay::Setting& setting) {
  for (const session::Milestone& milestone : stage.milestones()) {
    if (milestone.kind == session::MilestoneKind::kBookmark &&
        !session::is_before(stage.view().position, milestone.at))
      setting.title =
          milestone.text == session::bookmark_name(milestone.at.at) ? "" : milestone.text;
  }
  if (session == nullptr) return;
  const sim::Fact* notable = last_fact(stage, is_news);
  for (const session::Mark& mark : session->marks()) {
    if (mark.kind == session::MarkKind::kNote &&
        (notable == nullptr || mark.at.events >= notable->event))
      setting.caption = mark.text;
  }
}

}  // namespace presenting

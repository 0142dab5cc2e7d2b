// What frames a story's steps: its picture in the course, and its way into Step.
#include "app/explaining/step/stop_kinds.h"
#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_requests.h"

namespace ui {
namespace {

void add_card_picture(PanelContext& c, Column& page) {
  const lesson::Card& card = c.part<Storytelling>().document()->source().front().card;
  const std::size_t step = c.part<Storytelling>().step();
  const auto set = [&c](std::size_t pictured, bool logs) {
    return c.sends(InStory{in_story::SetPicture{pictured, logs}});
  };
  page.heading(tr("Picture in the course"));
  page.flow(
      {piece::choice("story.picture", {{tr_later("Ring"), !card.logs, set(card.step - 1, false)},
                                       {tr_later("Logs"), card.logs, set(card.step - 1, true)}}),
       piece::label(tr("at the end of step {1}", card.step), page.type().small),
       card.step == step + 1 ? piece::none()
                             : story_link(page, "picture_here", tr("Use step {1}", step + 1), {},
                                          set(step, card.logs))},
      Gap::kTight);
}

std::string way_in_words(const story::Document& document) {
  const std::optional<std::uint64_t> event = document.way_in_event();
  if (!event || !document.played()->lesson.way_in) return "";
  std::string stop = document.played()->lesson.way_in->stop;
  for (const step::StopKind& kind : step::stop_kinds()) {
    if (kind.name == stop) return tr("At event {1}, {2}.", *event, tr(kind.text));
  }
  return tr("At event {1}, {2}.", *event, stop);
}

void add_way_into_step(PanelContext& c, Column& page) {
  Storytelling& story = c.part<Storytelling>();
  page.heading(tr("Way into Step"));
  if (story.typed.fields.back().kind == story::FieldKind::kWayIn) {
    page.line({piece::text(way_in_words(*story.document()), page.type().small), piece::fill(),
               story_link(page, "remove_way_in", tr("Remove"), {},
                          c.sends(InStory{in_story::Button::kRemoveWayIn}))});
    page.gap(Gap::kTight);
    drawing::add_text_field(c, page, "story.way_in", story.typed.fields.size() - 1, 1);
    page.gap(Gap::kSmall);
  }
  const std::vector<story::WayInOffer>& offers = story.ways_in();
  page.text(
      offers.empty()
          ? tr("At the end, students can open one event. Step {1} offers none.", story.step() + 1)
          : tr("At the end, students can open one event. Step {1} offers these:", story.step() + 1),
      page.type().faint);
  Pieces links;
  for (std::size_t i = 0; i < offers.size(); ++i) {
    links.push_back(story_link(page, "way:" + std::to_string(i + 1), offers[i].words,
                               {tr("tick {1}", sim::screen_text(offers[i].at.at))},
                               c.sends(InStory{in_story::SetWayIn{i}})));
  }
  page.flow(links, Gap::kTight);
}

}  // namespace

void add_story_frame(PanelContext& c, Column& page) {
  if (c.part<Storytelling>().typed.fields.empty()) return;
  add_card_picture(c, page);
  add_way_into_step(c, page);
  page.rule();
}

}  // namespace ui

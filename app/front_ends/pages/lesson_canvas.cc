#include "app/front_ends/pages/lesson_canvas.h"

#include <algorithm>

#include "app/explaining/explain/sentences.h"
#include "app/export/svg.h"
#include "app/front_ends/pages/html.h"
#include "app/pictures/class_picture/description.h"
#include "app/pictures/class_picture/picture.h"
#include "app/presenting/for_class/content.h"
#include "app/presenting/for_student/student_picture.h"
#include "app/support/words/tr.h"

namespace pages {
namespace {

std::string class_svg(const scene::TextMeasure& measure, const Room& room,
                      const picture::Content& content, const picture::Needs& needs,
                      picture::Glide* glide = nullptr, picture::Marks* marks = nullptr) {
  const picture::Frame frame = picture::student_frame({0, 0, room.w, room.h}, content, needs);
  scene::DisplayList list(measure);
  const picture::Words none;
  const picture::Marks drawn =
      picture::draw({list, theme_of(room)}, frame,
                    {.content = content, .needs = needs, .words = none, .glide = glide});
  if (marks != nullptr) *marks = drawn;
  return exporter::svg_of(list, room.w, room.h);
}

}  // namespace

void LessonCanvas::show(const Section& section, std::size_t cue, const lesson::Covers& covers) {
  // The reader may have gone back to an earlier stretch.
  const std::uint64_t now = section.run->position().events;
  while (cue > section.rest_cue && now < section.scene->cue(cue - 1).at.events) --cue;
  content_ = section.scene->on_the_way(cue, *section.run, stage_, covers);
  needs_ = &section.scene->needs(cue);
  is_beat_ = section.sentence != nullptr;
}

void LessonCanvas::show(const presenting::SliderSample& sample) {
  content_ = sample.content();
  needs_ = &sample.needs();
}

bool LessonCanvas::gives(scene::Point point, const sim::Command& command) const {
  const picture::Mark* mark = presenting::mark_of_command(drawn_, command, view());
  return mark != nullptr && mark->box.inset(-12).contains(point);
}

void LessonCanvas::show(session::Session& session) {
  static const picture::Needs kNoNeeds;
  stage_.show(session);
  content_ = presenting::content_of(stage_, {});
  needs_ = &kNoNeeds;
}

std::optional<picture::Words> LessonCanvas::open(const session::Session& session,
                                                 const presenting::CloseUpOf& what) {
  return close_ups_.show(stage_, &session, what, content_);
}

presenting::CloseUpOf LessonCanvas::at(scene::Point point) const {
  using picture::MarkKind;
  if (const auto* node = mark_at(drawn_, MarkKind::kNode, point)) return {node->node};
  const auto* message = mark_at(drawn_, MarkKind::kMessage, point);
  return {.message = message == nullptr ? 0 : message->number};
}

Status LessonCanvas::show_rest(const Section& section) {
  RAFT_TRY(section.run->seek(session::AtPosition{section.rest}));
  arrive();
  show(section, section.rest_cue, section.covers);
  return ok();
}

Status LessonCanvas::show_end(const Section& section) {
  RAFT_TRY(section.run->seek(session::AtPosition{section.end()}));
  arrive();
  show(section, section.end_cue, {});
  return ok();
}

std::string LessonCanvas::draw(const Room& room, double seconds, raft::NodeId pointed) {
  if (room.calm) glide_.jump();
  glide_.pass(seconds);
  picture::Content content = content_;
  if (content.node(pointed) != nullptr) content.highlighted_nodes = {pointed};
  return class_svg(measure_, room, content, *needs_, room.calm ? nullptr : &glide_, &drawn_);
}

std::string LessonCanvas::still_html(const Room& room) const {
  return in_both_themes(
      room, [this](const Room& themed) { return class_svg(measure_, themed, content_, *needs_); });
}

std::string LessonCanvas::card_html(const Room& room, picture::Form form) const {
  // A card is too small for a close-up.
  picture::Content cluster = content_;
  cluster.exhibit = {};
  const picture::Needs needs = picture::needs_of(cluster, form);
  return in_both_themes(
      room, [&](const Room& themed) { return class_svg(measure_, themed, cluster, needs); });
}

void LessonCanvas::arrive() {
  stage_.arrive();
  glide_.jump();
}

bool LessonCanvas::shows_stores() const {
  return !content_.exhibit &&
         std::none_of(content_.nodes.begin(), content_.nodes.end(),
                      [](const picture::Node& node) { return node.value.empty(); });
}

std::string LessonCanvas::sentence() const {
  return is_beat_ || shows_stores() ? "" : explain::cluster_sentence(view());
}

std::string LessonCanvas::note() const {
  return stage_.alarm() ? text_in("span", "broken", violation_words(*stage_.alarm())) : "";
}

std::string LessonCanvas::announcement() const {
  if (!is_beat_ && !shows_stores() && !content_.exhibit) return escaped(sentence()) + " " + note();
  std::string html;
  for (const std::string& line : picture::description_of(content_, needs_->form))
    html += escaped(line) + " ";
  return html + note();
}

std::string LessonCanvas::description_html() const {
  std::string items;
  for (const std::string& line : picture::description_of(content_, needs_->form))
    items += text_in("li", "", line);
  return element(
      "ul",
      attribute("class", "unseen") + attribute("aria-label", words::tr("What the picture shows")),
      items);
}

}  // namespace pages

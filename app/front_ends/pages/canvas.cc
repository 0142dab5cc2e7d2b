#include "app/front_ends/pages/canvas.h"

#include <algorithm>
#include <set>

#include "app/explaining/explain/answers.h"
#include "app/export/svg.h"
#include "app/front_ends/pages/html.h"
#include "app/pictures/desk_picture/cutting.h"
#include "app/support/words/tr.h"

namespace pages {
namespace {

using lesson::Coverable;

std::string answer_note(session::Session& session, const sim::ClusterView& view) {
  constexpr std::uint64_t kStays = 8000;  // thousandths of a tick
  const std::uint64_t now = view.position.at.millis;
  const auto answer =
      explain::newest_answer(view.requests, session.history_known(), {now - std::min(now, kStays)});
  if (!answer) return "";
  std::string verdict = words::tr(explain::verdict_name(answer->verdict));
  if (!answer->reason.empty()) verdict += " (" + answer->reason.text() + ")";
  const std::string request =
      sim::describe(view.requests[static_cast<std::size_t>(answer->request - 1)].request);
  const bool read =
      sim::is_read(view.requests[static_cast<std::size_t>(answer->request - 1)].request.operation);
  return text_in(
      "span", "",
      words::tr("{1}: {2}", request + (read && !answer->value.empty() ? " → " + answer->value : ""),
                verdict));
}

}  // namespace

const scene::Theme& theme_of(const Room& room) {
  return room.dark ? scene::dark_theme() : scene::light_theme();
}

std::string in_both_themes(Room room, const std::function<std::string(const Room&)>& draw) {
  std::string out;
  for (const bool dark : {false, true}) {
    room.dark = dark;
    out += element("span",
                   attribute("class", dark ? "dark" : "light") + attribute("aria-hidden", "true"),
                   draw(room));
  }
  return out;
}

std::vector<check::Violation> violations_so_far(session::Session& session) {
  presenting::check_answers(session);
  std::vector<check::Violation> out;
  std::set<check::Property> seen;
  for (const check::Violation& violation : session.violations()) {
    if (violation.event <= session.position().events && seen.insert(violation.property).second)
      out.push_back(violation);
  }
  return out;
}

std::string violation_words(const check::Violation& violation) {
  return words::tr("{1} is violated: {2}", words::tr(check::words_of(violation.property).title),
                   violation.text.text());
}

std::string Canvas::draw(session::Session& session, const Room& room, const Look& look,
                         double seconds) {
  motion_.now += seconds;
  motion_.reduced = room.calm;
  presenting::check_answers(session);
  stage_.show(session, look.covers, look.pointed);
  note_ = stage_.alarm() ? text_in("span", "broken", violation_words(*stage_.alarm()))
          : look.covers.hides(Coverable::kClients) || look.covers.hides(Coverable::kChecks)
              ? ""
              : answer_note(session, view());
  list_.clear();
  ring_.hits.clear();
  constexpr float kHead = 44, kRow = 34;
  const float logs =
      !look.logs   ? 0
      : !look.ring ? room.h
                   : std::min(room.h / 2, kHead + kRow * static_cast<float>(view().nodes.size()));
  if (look.ring) draw_ring(room, look, {0, 0, room.w, room.h - logs});
  if (look.logs) draw_logs(room, look, {0, room.h - logs, room.w, logs});
  return exporter::svg_of(list_, room.w, room.h, look.words);
}

void Canvas::draw_ring(const Room& room, const Look& look, scene::Box box) {
  presenting::RingLook ring_look{.box = box,
                                 .bare = true,
                                 .clients = look.words || look.client_row,
                                 .puzzle = look.puzzle,
                                 .skipping = look.skipping,
                                 .ticks_per_second = look.ticks_per_second,
                                 .motion = &motion_,
                                 .request = look.request};
  if (look.selected != raft::kNoNode) ring_look.selected = scene::Target::of_node(look.selected);
  ring_ = presenting::draw_ring({list_, theme_of(room)}, stage_, ring_look);
  if (!look.cut) return;
  const auto [from, to] = *look.cut;
  scene::draw_parting({list_, theme_of(room)}, view(), ring_, from, to);
}

void Canvas::draw_logs(const Room& room, const Look& look, scene::Box box) {
  constexpr float kRoomForLegend = 430;
  logs_ = presenting::draw_logs(
      {list_, theme_of(room)}, view(), marks(),
      {.box = box,
       .upright = look.upright,
       .legend = look.upright && box.h > kRoomForLegend,
       .islands = look.islands,
       .notes = look.upright && look.words,
       .selected = look.selected != raft::kNoNode ? look.selected : look.pointed.selected()});
}

std::string still_html(const scene::TextMeasure& measure, session::Session& session, Room room,
                       const Look& look) {
  return in_both_themes(
      room, [&](const Room& themed) { return Canvas(measure).draw(session, themed, look); });
}

}  // namespace pages

#include "app/front_ends/pages/stage.h"

#include <algorithm>
#include <set>

#include "app/front_ends/pages/html.h"
#include "app/pictures/explain/answers.h"
#include "app/pictures/explain/row_note.h"
#include "app/pictures/explain/run_words.h"
#include "app/pictures/export/svg.h"
#include "app/pictures/scene/cutting.h"
#include "app/support/words/tr.h"

namespace pages {
namespace {

using lesson::Coverable;

const scene::Theme& theme_of(const Room& room) {
  return room.dark ? scene::dark_theme() : scene::light_theme();
}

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

std::vector<check::Violation> violations_so_far(session::Session& session) {
  // The check of a long history goes on in the next frame.
  constexpr std::uint64_t kSteps = 50'000;
  session.follow_history(kSteps);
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

void Stage::arrive() {
  ticks_.forget();
  gone_ = {};
}

std::string Stage::draw(session::Session& session, const Room& room, const Look& look,
                        double seconds) {
  clock_ += seconds;
  std::vector<check::Violation> broken = violations_so_far(session);
  if (look.covers.hides(Coverable::kChecks)) broken.clear();
  seen_ = look.covers.any() ? look.covers.seen(session.view()) : session.view();
  ticks_.follow(seen_);
  gone_.update(session.facts(), seen_, session.milestones());
  note_ = !broken.empty() ? text_in("span", "broken", violation_words(broken.front()))
          : look.covers.hides(Coverable::kClients) || look.covers.hides(Coverable::kChecks)
              ? ""
              : answer_note(session, seen_);
  list_.clear();
  hits_.clear();
  constexpr float kHead = 44, kRow = 34;
  const float logs =
      !look.logs   ? 0
      : !look.ring ? room.h
                   : std::min(room.h / 2, kHead + kRow * static_cast<float>(seen_.nodes.size()));
  if (look.ring) draw_ring(session, room, look, {0, 0, room.w, room.h - logs});
  if (look.logs) draw_logs(room, look, {0, room.h - logs, room.w, logs});
  return exporter::svg_of(list_, room.w, room.h, look.words);
}

void Stage::draw_ring(session::Session& session, const Room& room, const Look& look,
                      scene::Box box) {
  ring_ = scene::layout_bare_ring(seen_, box);
  drift_.follow(ring_, clock_, room.calm);
  scene::RingInput input;
  input.stage = box;
  input.layout = &ring_;
  input.small = input.story = true;
  input.labels = false;
  input.jumps = room.calm;
  input.all_held = look.puzzle;
  if (look.puzzle) input.departed = departures_.follow(seen_, clock_, room.calm);
  if (look.selected != raft::kNoNode) input.selected = scene::Target::of_node(look.selected);
  input.lost = explain::lost_messages(session.facts(), seen_.position.at);
  input.tick_share = ticks_.shares();
  scene::build_ring(seen_, input, theme_of(room), list_, hits_);
  if (!look.cut) return;
  const auto [from, to] = *look.cut;
  scene::draw_parting(seen_, ring_, scene::parting_of(seen_, ring_, from, to), from, to,
                      theme_of(room), list_);
}

void Stage::draw_logs(const Room& room, const Look& look, scene::Box box) {
  scene::StoryLogsInput input;
  input.panel = box;
  input.small = true;
  input.upright = look.upright;
  constexpr float kRoomForLegend = 430;
  input.legend = look.upright && box.h > kRoomForLegend;
  input.foretells = !look.covers.hides(Coverable::kForecast);
  input.selected = look.selected;
  input.gone = gone_.list();
  input.pointed = look.pointed;
  input.islands = scene::islands_of(seen_);
  for (const sim::NodeView& node : seen_.nodes) {
    std::string note = look.upright && look.words ? explain::row_note(seen_, node, input.gone) : "";
    if (!note.empty()) input.notes.emplace_back(node.id, std::move(note));
  }
  logs_ = scene::layout_story_logs(seen_, input);
  scene::build_story_logs(seen_, input, logs_, theme_of(room), list_);
}

std::string still_html(const scene::TextMeasure& measure, session::Session& session, Room room,
                       const Look& look) {
  std::string out;
  for (const bool dark : {false, true}) {
    room.dark = dark;
    out += element("span",
                   attribute("class", dark ? "dark" : "light") + attribute("aria-hidden", "true"),
                   Stage(measure).draw(session, room, look));
  }
  return out;
}

}  // namespace pages

#include "app/front_ends/window/features/step/following.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/state/playback.h"
#include "app/pictures/desk_picture/tape_marks.h"
#include "app/support/words/error.h"
#include "app/support/words/server_names.h"

namespace ui {
namespace {

// Draws the numbered steps. Where room is short, those furthest from the current one lose their
// words first, and then their numbers.
void draw_strip_of_steps(PanelContext& c, Surface& s, const scene::Box& row) {
  constexpr float kSign = 2 * scene::kNumberRadius, kBeside = 5, kLeastGap = 8, kWidestGap = 22;
  const Following& following = c.part<Following>();
  const std::vector<decisions::Way::Step>& steps = following.way().steps;
  if (steps.empty()) return;
  const std::size_t reached = following.reached(), centre = std::max<std::size_t>(reached, 1) - 1;
  const auto count = std::min(
      steps.size(), static_cast<std::size_t>(std::max(1.0F, row.w / 2 / (kSign + kLeastGap))));
  const std::size_t first = std::min(centre - std::min(centre, count / 2), steps.size() - count);
  // Labels are measured in bold, so that they stay in place while the user steps.
  scene::Style style{.size = 12.5F, .weight = 600};
  std::vector<float> widths(steps.size(), 0);
  // Dots stand for the steps that have no room.
  constexpr float kDots = 18;
  const float before = first > 0 ? kDots : 0, after = first + count < steps.size() ? kDots : 0;
  float free = row.w - before - after + kLeastGap - static_cast<float>(count) * (kSign + kLeastGap);
  for (std::size_t far = 0; far < 2 * count; ++far) {
    const std::size_t i = far % 2 == 0 ? centre - far / 2 : centre + far / 2 + 1;
    if (i < first || i >= first + count) continue;
    const float wanted = kBeside + std::ceil(s.list().width(steps[i].label.text(), style));
    if (wanted > free && far > 0) break;
    widths[i] = std::min(wanted, free);
    free -= widths[i];
  }
  const float gap = std::min(kWidestGap, kLeastGap + std::floor(free / static_cast<float>(count)));
  const float cy = row.y + row.h / 2;
  const scene::Style dots{.size = 12.5F, .color = s.t().ink2};
  if (before > 0) s.list().text(row.x, cy + 4.5F, "…", dots);
  float x = row.x + before;
  for (std::size_t i = first; i < first + count; x += kSign + widths[i++] + gap) {
    const std::string name = "follow.step:" + std::to_string(i + 1);
    const Touch touch = s.touch(name, {x - 2, row.y, kSign + widths[i] + 4, row.h});
    s.tip(name, touch,
          {steps[i].clause.capitalised().text(), tr("tick {1}", sim::screen_text(steps[i].at.at))});
    if (touch.clicked) c.out.emplace_back(GoToFollowed{steps[i].at.events});
    if (i > first && gap >= 12)
      s.list().line({x - gap + 3, cy}, {x - 3, cy}, {.stroke = s.t().control, .width = 1});
    scene::draw_number_sign(s.pen(), {x + kSign / 2, cy}, i + 1, reached);
    style.weight = i + 1 == reached ? 600 : 400;
    style.color = i + 1 == reached || touch.hovered ? s.t().ink
                  : i < reached                     ? s.t().ink2
                                                    : s.t().ink3;
    if (widths[i] > kBeside)
      s.list().text_within(x + kSign + kBeside, cy + 4.5F, steps[i].label.text(),
                           widths[i] - kBeside, style);
  }
  if (after > 0) s.list().text(x - gap + kBeside, cy + 4.5F, "…", dots);
}

std::string place_on_way(const PanelContext& c, const Following& following) {
  const decisions::Way& way = following.way();
  const std::size_t reached = following.reached();
  if (way.steps.empty()) return "";
  if (reached == 0) return tr(", before step 1");
  const bool is_at_step = way.steps[reached - 1].at.events == c.view.position.events;
  if (!is_at_step) return tr(", after step {1}", reached);
  if (way.has_ended || c.run.session() == nullptr)
    return tr(", step {1} of {2}", reached, way.steps.size());
  return tr(", step {1} of {2} so far", reached, way.steps.size());
}

}  // namespace

Status Following::begin(const decisions::Thread& thread) {
  decisions::Reader reader = playback_.decisions();
  RAFT_TRY_ASSIGN(way_, decisions::way_of(reader, thread, playback_.event()));
  thread_ = thread;
  begun_at_ = playback_.event();
  basis_.reset();
  why_no_way_.clear();
  return ok();
}

bool Following::stop() {
  way_ = {};
  return std::exchange(thread_, std::nullopt).has_value();
}

void Following::update() {
  if (!thread_) return;
  decisions::Reader reader = playback_.decisions();
  const session::Session* const session = playback_.run().session();
  const Basis now{playback_.runs(),
                  session != nullptr ? step::active_branch(*session) : step::BranchId{},
                  reader.end()};
  const std::optional<Basis> before = std::exchange(basis_, now);
  if (before && before->run == now.run && before->branch == now.branch && before->end <= now.end &&
      (way_.has_ended ||
       decisions::next_decision(reader, before->end, decisions::Rank::kRoutine) == nullptr))
    return;
  // A thread that the run has lacked so far can only be among its new decisions.
  if (before && before->run == now.run && before->branch == now.branch && way_.steps.empty() &&
      !decisions::decisions_of(reader, {thread_->kind, thread_->number}, {before->end, now.end}))
    return;
  const words::ServerNumbers numbers(playback_.run().first_server());
  Result<decisions::Way> way = decisions::way_of(reader, *thread_, begun_at_);
  // After an edit, another leader may have appended the entry.
  if (!way && thread_->term.value != 0)
    way = decisions::way_of(reader, {thread_->kind, thread_->number}, begun_at_);
  why_no_way_ = way ? "" : tr("{1}.", words::sentence_of(way.error()).capitalised().text());
  way_ = way ? *std::move(way) : decisions::Way{};
}

std::size_t Following::reached() const {
  return static_cast<std::size_t>(
      std::count_if(way_.steps.begin(), way_.steps.end(),
                    [now = playback_.event()](const auto& step) { return step.at.events <= now; }));
}

std::uint64_t Following::index() const {
  return way_.steps.empty() ? 0 : way_.steps[std::max<std::size_t>(reached(), 1) - 1].index;
}

std::optional<decisions::Thread> Following::offer() const {
  decisions::Reader reader = playback_.decisions();
  return decisions::thread_at(reader, playback_.event(), playback_.run().view());
}

scene::Box draw_following_head(PanelContext& c, Surface& s, scene::Box first,
                               const scene::Box& second) {
  constexpr float kWholeWordsFrom = 640;
  const Following& following = c.part<Following>();
  const bool follows = following.thread().has_value(), is_wide = first.w >= kWholeWordsFrom;
  const auto thread = follows || c.state.playing ? following.thread() : following.offer();
  if (!follows) first.h = second.bottom() - first.y;
  if (!thread) return first;
  const std::string name = decisions::name_of(*thread).text();
  std::string label = is_wide ? tr("Follow {1}", name) : tr("Follow");
  if (follows) label = "× " + (is_wide ? tr("Stop following") : name);
  const float w = std::round(s.list().width(label, {.size = 14})) + 22;
  const Tip tip =
      follows ? Tip{tr("Stop following") + " [Esc]"}
              : Tip{tr("Follow {1}", name), tr("Right and Left then visit only its steps.")};
  const scene::Box box{first.right() - w, first.y + 1, w, 26};
  draw_bar_frame(s, box);
  if (bar_part(s, "follow", box, {.label = label, .tip = tip})) c.out.emplace_back(action::kFollow);
  first.w -= w + 12;
  if (!follows) return first;
  if (is_wide) {
    scene::Style style{.size = 13, .color = s.t().ink2, .anchor = scene::Anchor::kEnd};
    for (const std::string& part : {place_on_way(c, following), tr("Following {1}", name)}) {
      s.list().text(first.right(), first.y + 18.5F, part, style);
      first.w -= s.list().width(part, style);
      style.color = s.t().ink;
      style.weight = 600;
    }
    first.w -= 12;
  }
  s.list().text_within(second.x, second.y + 18.5F, following.why_no_way(), second.w,
                       {.size = 13, .color = s.t().warn});
  draw_strip_of_steps(c, s, second);
  return first;
}

}  // namespace ui

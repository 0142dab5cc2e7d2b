// Draws the messages of the sequence diagram: important ones, those in flight, and the faint rest.
#include <algorithm>
#include <cmath>
#include <optional>

#include "app/pictures/desk_picture/fact_sign.h"
#include "app/pictures/desk_picture/sequence_parts.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/brush.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/messages.h"

namespace scene {
namespace {

using analysis::Transit;

Target target_of_transit(const Transit& transit) {
  Target target{.kind = Target::Kind::kFact, .message = transit.message};
  target.fact = transit.end != 0 ? transit.end : transit.send;
  if (transit.end == 0) target.node = transit.from.node;
  if (transit.how == Transit::End::kArrived) target.node = transit.to.node;
  return target;
}

bool is_lost_transit(const Transit& transit) { return transit.how >= Transit::End::kLostOnLink; }

class SequenceArrows {
 public:
  explicit SequenceArrows(const SequenceCanvas& canvas)
      : c_(canvas), traffic_(canvas.model.traffic()), pen_(canvas.pen) {}

  std::size_t draw() const {
    draw_unimportant();
    if (!c_.in.all) draw_clients_in_flight();
    std::size_t important = 0;
    for (const SequencePlan::Sign& sign : c_.plan.signs) {
      for (const std::uint64_t send : sign.stop->outgoing) {
        const Transit* transit = traffic_.find(send);
        if (transit == nullptr) continue;
        if (transit->matters() && transit->sent >= c_.from && transit->sent <= c_.to) ++important;
        if (c_.in.all || is_selected(*transit) || transit->matters()) continue;
        // A client's new try is shown, even if it only meets the same refusal again.
        if (transit->end != 0 && transit->from.client != 0)
          draw_unplanned(*transit, sign.centre().x, true);
        if (transit->end != 0 || transit->is_of_client()) continue;
        // The line of a paused node explains the messages that wait there.
        const sim::MessageView* flight = in_flight(transit->message);
        const bool is_due = flight != nullptr && flight->due;
        if (!is_due || *flight->due >= c_.in.view.position.at)
          draw_unplanned(*transit, sign.centre().x, !is_due);
      }
    }
    for (const SequencePlan::Arrow& arrow : c_.plan.arrows) {
      if (const Transit* transit = traffic_.find(arrow.transit))
        draw_one(*transit, arrow.from, arrow.to, false);
    }
    return important;
  }

 private:
  bool is_selected(const Transit& transit) const {
    return transit.message != 0 && c_.in.selected.message == transit.message;
  }

  const sim::MessageView* in_flight(std::uint64_t id) const {
    const auto& all = c_.in.view.messages;
    const auto found = std::partition_point(
        all.begin(), all.end(), [id](const sim::MessageView& one) { return one.id < id; });
    return found != all.end() && found->id == id ? &*found : nullptr;
  }

  void draw_clients_in_flight() const {
    for (const sim::MessageView& flight : c_.in.view.messages) {
      if (flight.from.client == 0 && flight.to.client == 0) continue;
      const Transit* transit = traffic_.find(flight.cause);
      if (transit != nullptr && !is_selected(*transit))
        draw_unplanned(*transit, c_.x_of(c_.model.origin_of(*transit), transit->sent), false);
    }
  }

  // Without "All", these are only the selected message and the causes of the selected fact.
  void draw_unimportant() const {
    const auto add = [&](const Transit& transit) {
      if (transit.sent > c_.to || (transit.end != 0 && transit.ended + sim::ticks(1) < c_.from))
        return;
      const auto is_it = [&](const auto& arrow) { return arrow.transit == transit.send; };
      if (transit.matters() && std::any_of(c_.plan.arrows.begin(), c_.plan.arrows.end(), is_it))
        return;
      draw_unplanned(transit, c_.x_of(c_.model.origin_of(transit), transit.sent), true);
    };
    const auto& all = traffic_.transits();
    if (c_.in.all) {
      const auto first = std::partition_point(all.begin(), all.end(), [&](const Transit& one) {
        return one.sent + traffic_.longest_flight() + sim::ticks(1) < c_.from;
      });
      for (auto one = first; one != all.end() && one->sent <= c_.to; ++one) add(*one);
    } else if (c_.in.lit != nullptr) {
      for (const std::uint64_t fact : *c_.in.lit) {
        if (const Transit* transit = traffic_.find(fact)) add(*transit);
      }
    } else if (const sim::MessageView* flight = in_flight(c_.in.selected.message)) {
      if (const Transit* transit = traffic_.find(flight->cause)) add(*transit);
    }
  }

  void draw_unplanned(const Transit& transit, float x, bool is_faint) const {
    const std::optional<float> from = c_.plan.y_of(transit.from), to = c_.plan.y_of(transit.to);
    if (!from || !to) return;
    const Point a{x, *from};
    Point b{x + 20, *to};
    // A message that does not arrive ends between two lines: a cross on a line reads as a crash.
    float share = 1 - c_.g.node_gap / 2 / std::max(c_.g.node_gap, std::abs(*to - *from));
    if (transit.end != 0) {
      const float end = c_.x_of(key_of_fact(transit.ended_in), transit.ended);
      b.x = is_lost_transit(transit) ? std::max(b.x, end) : end;
      if (!is_lost_transit(transit)) share = 1;
    } else if (const sim::MessageView* flight = in_flight(transit.message)) {
      // One that is held, or waits at a paused node, stays short.
      if (flight->due && *flight->due >= c_.in.view.position.at) {
        b.x = c_.x_of_now();
        share = 0.15F + 0.75F * analysis::share_flown(*flight, c_.in.view.position.at);
      }
    }
    draw_one(transit, a, picture::between(a, b, share), is_faint);
  }

  Color color_of(const Transit& transit) const {
    if (is_lost_transit(transit) || transit.rejects()) return pen_.t.danger;
    if (transit.is_of_client()) return pen_.t.ink;
    return transit.is_reply() ? pen_.t.ink3 : pen_.t.term_line(transit.term);
  }

  void draw_one(const Transit& transit, Point a, Point b, bool is_faint) const {
    const float left = c_.g.plot.x, right = c_.g.plot.right() + 20;
    if (b.x <= left || a.x >= right) return;
    is_faint = is_faint || a.x < left || (b.x > right && b.x - a.x > c_.g.plot.w / 2);
    if (a.x < left) {
      // Its sender is out of sight. It starts between two lines, so that no other seems to send it.
      const float rows =
          (picture::between(a, b, (left - a.x) / (b.x - a.x)).y - c_.g.first_node) / c_.g.node_gap;
      const float between =
          c_.g.first_node + c_.g.node_gap * (std::round(rows) + (b.y > a.y ? 0.5F : -0.5F));
      const float share = b.y == a.y ? 1 : (between - a.y) / (b.y - a.y);
      a = picture::between(a, b,
                           share < 0.95F && picture::between(a, b, share).x < right
                               ? share
                               : (left - a.x) / (b.x - a.x));
    }
    if (b.x > right) b = picture::between(a, b, (right - a.x) / (b.x - a.x));
    const Target target = target_of_transit(transit);
    const bool stands_out = is_selected(transit) || c_.in.hovered == target;
    if (c_.in.lit != nullptr) is_faint = !c_.is_lit(target.fact);
    Paint paint = pen_.stroked(color_of(transit), transit.is_reply() || is_faint ? 1.1F : 1.6F);
    if (is_faint) paint.stroke = paint.stroke.faded(0.35F);
    if (stands_out) paint = pen_.stroked(pen_.t.accent, 2.6F);
    if (transit.how != Transit::End::kArrived) {
      // Long dashed lines get longer dashes, because each dash costs as much as a line.
      paint.dash_on = std::max(5.0F, (b.x - a.x) / 20);
      paint.dash_off = 4;
    }
    const PartScope part(pen_.list, PartKind::kMessage,
                         {transit.from.node.value, transit.to.node.value});
    const bool has_box = transit.matters() && transit.how == Transit::End::kLostAtReceiver;
    if (is_lost_transit(transit) && !has_box) {
      pen_.list.line(a, b, paint);
      draw_icon(pen_, Icon::kCross, b.x, b.y, paint.stroke, 0.6F);
    } else if (c_.g.scale < 0.35) {
      pen_.list.line(a, b, paint);
    } else {
      draw_sequence_arrow(pen_, a, b, paint, transit.is_reply());
    }
    c_.hits.push_back({target, true, a, b, is_faint ? 3.0F : 4.0F});
    const sim::Fact* send = stands_out ? analysis::find_fact(c_.in.facts, transit.send) : nullptr;
    if (send == nullptr || transit.is_of_client() || (c_.in.hides && c_.in.hides(*send))) return;
    draw_fact_sign(pen_, (a.x + b.x) / 2, (a.y + b.y) / 2, *send, 9);
  }

  const SequenceCanvas& c_;
  const analysis::Traffic& traffic_;
  const Pen& pen_;
};

}  // namespace

void draw_sequence_arrow(const Pen& pen, Point from, Point to, const Paint& paint, bool is_reply) {
  const float length = std::max(1.0F, std::hypot(to.x - from.x, to.y - from.y));
  const float ux = (to.x - from.x) / length, uy = (to.y - from.y) / length;
  const Point base{to.x - 8 * ux, to.y - 8 * uy};
  const Point left{base.x + 3.6F * uy, base.y - 3.6F * ux};
  const Point right{base.x - 3.6F * uy, base.y + 3.6F * ux};
  pen.list.line(from, is_reply ? to : base, paint);
  pen.list.path(
      {left, to, right}, !is_reply,
      is_reply ? Paint{.stroke = paint.stroke, .width = paint.width} : Paint{.fill = paint.stroke});
}

std::size_t draw_sequence_arrows(const SequenceCanvas& c) { return SequenceArrows(c).draw(); }

}  // namespace scene

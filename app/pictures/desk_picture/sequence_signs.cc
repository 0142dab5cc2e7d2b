// Draws the events of the sequence diagram: boxes, small marks, captions and the selection.
#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "app/pictures/desk_picture/fact_sign.h"
#include "app/pictures/desk_picture/sequence_parts.h"
#include "app/simulation/analysis/facts.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

float alpha_of_stop(const SequenceCanvas& c, const SequenceStop& stop) {
  return c.is_lit(stop.target.fact) || c.is_lit(stop.key / kKeysPerFact) ? 1 : 0.45F;
}

void draw_stop_box(const SequenceCanvas& c, const SequencePlan::Sign& sign) {
  const Theme& t = c.pen.t;
  const SequenceStop& stop = *sign.stop;
  const float alpha = alpha_of_stop(c, stop), size = c.g.size();
  const bool is_final = stop.look == StopLook::kFinal;
  Color color = t.term_line(stop.term);
  if (stop.look == StopLook::kPlain) color = t.control;
  if (stop.look == StopLook::kBad || stop.look == StopLook::kRefusal || stop.label.empty())
    color = t.danger;
  color = color.faded(alpha);
  Paint paint = stop.look == StopLook::kCampaign ? c.pen.dashed(color, 1.5F, 4, 3)
                                                 : c.pen.stroked(color, 1.5F);
  // The fill is opaque, so that no line runs through the words.
  paint.fill = stop.look == StopLook::kOpen ? color.faded(0.16F).over(t.canvas) : t.canvas;
  if (is_final) paint = c.pen.filled(t.term(stop.term).faded(alpha).over(t.canvas));
  c.pen.list.rect(sign.box, sign.has_words ? 5 : 2, paint);
  if (!sign.has_words) return;
  Style style = style_of_stop(stop);
  style.size *= size;
  float y = sign.centre().y + size * (12 - 7.5F * static_cast<float>(stop.lines.size()));
  style.color = is_final ? t.on_term(stop.term) : t.ink.faded(alpha);
  Style of_loss = style;
  if (!is_final) of_loss.color = t.danger.faded(alpha);
  const std::string lost = stop.lost > 0 ? words::tr("{1} lost", stop.lost) : "";
  for (const std::string& line : stop.lines) {
    if (stop.lost > 0 && &line == &stop.lines.back() && line.ends_with(lost)) {
      const std::string rest = line.substr(0, line.size() - lost.size());
      style.anchor = of_loss.anchor = Anchor::kStart;
      c.pen.list.runs(sign.centre().x, y, {{rest, style}, {lost, of_loss}}, Anchor::kMiddle);
    } else {
      c.pen.list.text(sign.centre().x, y, line, style);
    }
    y += 15 * size;
  }
}

void draw_stop_sign(const SequenceCanvas& c, const SequencePlan::Sign& sign) {
  const SequenceStop& stop = *sign.stop;
  const Pen& pen = c.pen;
  const Point at = sign.centre();
  if (!c.shows(at.x)) return;
  HitRegion region{stop.target, true, at, at, sign.box.h / 2 + 1};
  if (!stop.has_row()) {
    const Color color = stop.look == StopLook::kFault ? pen.t.danger : pen.t.ink2;
    region.b.y = c.g.plot.bottom();
    pen.list.line(at, region.b, pen.dashed(color.faded(0.7F), 1.2F, 2, 4));
  } else if (stop.is_box()) {
    draw_stop_box(c, sign);
    const float reach = std::max(1.0F, (sign.box.w - sign.box.h) / 2);
    region.a.x -= reach;
    region.b.x += reach;
  } else {
    region.is_lane = false;
    pen.list.push_alpha(alpha_of_stop(c, stop));
    draw_sequence_mark(pen, stop.look, at, sign.box.w / 2, pen.t.term_line(stop.term));
    pen.list.pop_alpha();
  }
  if (stop.target.kind != Target::Kind::kNone) c.hits.push_back(region);
}

void draw_stop_caption(const SequenceCanvas& c, const SequencePlan::Caption& caption) {
  const Theme& t = c.pen.t;
  const SequenceStop& stop = *caption.stop;
  Style style = style_of_stop(stop);
  if (!c.g.is_overview()) style.size *= c.g.size();
  if (stop.is_box()) style.weight = 400;
  style.color = stop.row.client != 0 ? t.ink : t.ink2;
  if (stop.look == StopLook::kRefusal || stop.look == StopLook::kFault) style.color = t.danger;
  style.color = style.color.faded(alpha_of_stop(c, stop));
  if (caption.covers_arrow) c.pen.list.rect(caption.box, 3, {.fill = t.canvas.faded(0.9F)});
  c.pen.list.text(caption.box.x + caption.box.w / 2, caption.box.y + 12, caption.text, style);
}

bool is_minor_event(const sim::Fact& fact, const SequenceInput& in) {
  using sim::FactKind;
  if (fact.kind == FactKind::kDurable) return fact.core.index.value != 0;
  if (fact.kind == FactKind::kNote) return in.is_notable != nullptr && in.is_notable(fact);
  return fact.kind == FactKind::kConfig || fact.kind == FactKind::kCommit;
}

// "All" also marks syncs below a line, and followers' commits and other small events above it.
void draw_minor_events(const SequenceCanvas& c) {
  const auto& facts = c.in.facts;
  std::vector<Box> taken;
  for (const SequencePlan::Sign& sign : c.plan.signs) taken.push_back(sign.box);
  for (const SequencePlan::Caption& caption : c.plan.captions) taken.push_back(caption.box);
  auto fact = std::partition_point(facts.begin(), facts.end(),
                                   [&](const sim::Fact& one) { return one.at < c.from; });
  c.pen.list.push_alpha(0.55F);
  for (; fact != facts.end() && fact->at <= c.to; ++fact) {
    const std::optional<float> y = c.plan.y_of({fact->node, 0});
    if (!y || !is_minor_event(*fact, c.in) || (c.in.hides && c.in.hides(*fact))) continue;
    const Point at{c.x_of(key_of_fact(fact->id), fact->at),
                   *y + (fact->kind == sim::FactKind::kDurable ? 11.0F : -11.0F)};
    const Box box{at.x - 5, at.y - 4, 10, 8};
    if (!c.shows(at.x) || overlaps_any(box, taken)) continue;
    taken.push_back(box);
    draw_fact_sign(c.pen, at.x, at.y, *fact, 4);
    c.hits.push_back(
        {{.kind = Target::Kind::kFact, .node = fact->node, .fact = fact->id}, false, at, at, 6});
  }
  c.pen.list.pop_alpha();
}

// Frames the selected fact. If the diagram has no sign for it, it gets one, and its sentence.
void draw_selected_event(const SequenceCanvas& c) {
  const Pen& pen = c.pen;
  const Target& selected = c.in.selected;
  if (selected.kind != Target::Kind::kFact) return;
  const sim::Fact* fact = analysis::find_fact(c.in.facts, selected.fact);
  if (fact == nullptr) return;
  const sim::Endpoint row = analysis::actor_of(*fact);
  const SequenceStops& stops = c.model.stops();
  const SequenceStop& latest = stops.all()[stops.index_from(key_of_fact(fact->id) + 1) - 1];
  const bool is_in_latest = latest.has_row() && latest.row == row && latest.at == fact->at;
  for (const SequencePlan::Sign& sign : c.plan.signs) {
    if (sign.stop->target.fact == fact->id || (is_in_latest && sign.stop == &latest))
      return pen.list.rect(sign.box.inset(-4), 8, pen.stroked(pen.t.accent, 2));
  }
  const std::optional<float> y = c.plan.y_of(row);
  const float x = c.x_of(key_of_fact(fact->id), fact->at);
  if (!y || !c.shows(x)) return;
  if (fact->message_type.empty() && !(c.in.hides && c.in.hides(*fact))) {
    pen.list.circle(x, *y, 11, {.fill = pen.t.canvas});
    draw_fact_sign(pen, x, *y, *fact, 8);
  }
  draw_selection(pen, x, *y, 14, 2);
  if (!c.in.words) return;
  const Style style{.size = 13, .color = pen.t.ink, .weight = 600};
  const std::string words = c.in.words(*fact).text();
  const float w = pen.list.width(words, style);
  const float left = std::max(c.g.plot.x + 4, std::min(x - w / 2, c.g.plot.right() - w));
  pen.list.rect({left - 4, *y - 37, w + 8, 20}, 4, {.fill = pen.t.select});
  pen.list.text(left, *y - 22, words, style);
}

}  // namespace

void draw_sequence_mark(const Pen& pen, StopLook look, Point at, float r, Color color) {
  const auto hollow = [&](Color edge) {
    return pen.stroked(edge, r / 3.2F).with_fill(pen.t.canvas);
  };
  switch (look) {
    case StopLook::kEntry:
      return pen.list.rect(Box{at.x, at.y, 0, 0}.inset(-0.84F * r), 2, hollow(color));
    case StopLook::kVote:
      return pen.list.path(polygon(at.x, at.y, 1.08F * r, 4), true, hollow(color));
    case StopLook::kRefusal:
      pen.list.circle(at.x, at.y, r, hollow(pen.t.danger));
      return pen.list.line({at.x - r / 2, at.y}, {at.x + r / 2, at.y},
                           pen.stroked(pen.t.danger, 1.8F));
    case StopLook::kAnswer:
      return pen.list.circle(at.x, at.y, 0.75F * r, hollow(pen.t.ink));
    default:
      return pen.list.circle(at.x, at.y, r / 2 + 2, {.fill = pen.t.ink});
  }
}

void draw_sequence_signs(const SequenceCanvas& c) {
  if (c.in.all && !c.g.is_overview()) draw_minor_events(c);
  for (const SequencePlan::Sign& sign : c.plan.signs) draw_stop_sign(c, sign);
  for (const SequencePlan::Caption& caption : c.plan.captions) draw_stop_caption(c, caption);
  draw_selected_event(c);
}

}  // namespace scene

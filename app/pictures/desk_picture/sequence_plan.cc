#include "app/pictures/desk_picture/sequence_plan.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "app/pictures/desk_picture/sequence_axis.h"
#include "app/support/characters/printable.h"

namespace scene {
namespace {

bool arrow_crosses(Point p, Point q, const Box& box) {
  const float top = std::max(box.y, std::min(p.y, q.y));
  const float foot = std::min(box.bottom(), std::max(p.y, q.y));
  if (top >= foot) return false;
  const float slope = (q.x - p.x) / (q.y - p.y);
  const float a = p.x + (top - p.y) * slope, b = p.x + (foot - p.y) * slope;
  return std::max(a, b) > box.x && std::min(a, b) < box.right();
}

class SequencePlanner {
 public:
  SequencePlanner(const SequenceModel& model, const SequenceFrame& frame)
      : model_(model), stops_(model.stops()), g_(frame) {
    plan_.frame = frame;
    // Stops just outside may reach into the plot.
    first_ = std::max<std::size_t>(1, stop_from_place(stops_, frame.left - 160));
    end_ = stop_from_place(stops_, frame.left + frame.span() + 160);
  }

  SequencePlan plan(const TextMeasure& measure) && {
    choose_clients();
    for (std::size_t i = first_; i < end_; ++i) plan_.signs.push_back(sign_of(stops_.all()[i]));
    fit_shared_row();
    find_ways();
    // Where arrows are this dense, no detour is free.
    is_careful_ = !g_.is_overview() && 3 * ways_outside_ < ways_.size() + 12;
    for (const Way& way : ways_) plan_.arrows.push_back(route(way));
    if (is_careful_) {
      // The arrows of a broadcast look best from one point, so the marks give way first.
      dodge_arrows();
      moves_ends_ = true;
      for (std::size_t i = 0; i < ways_.size(); ++i) plan_.arrows[i] = route(ways_[i]);
    }
    add_captions(measure);
    return std::move(plan_);
  }

 private:
  using Sign = SequencePlan::Sign;
  struct Way {
    std::uint64_t transit;
    std::size_t from, to;  // indexes of stops
  };

  void choose_clients() {
    const auto& known = model_.lines().clients();
    std::set<std::uint64_t> chosen;
    for (std::size_t i = first_; i < end_; ++i) {
      if (known.contains(stops_.all()[i].row.client)) chosen.insert(stops_.all()[i].row.client);
    }
    const StopKey left = stops_.all()[first_].key;
    for (const auto& [client, latest] : known) {
      const Lifeline& line = model_.lines().of({{}, client});
      const auto next = std::partition_point(
          line.begin(), line.end(), [left](const LineState& one) { return one.key < left; });
      if (next != line.begin() && next[-1].waits) chosen.insert(client);
    }
    for (auto one = known.begin(); one != known.end() && chosen.size() < g_.client_rows; ++one)
      chosen.insert(one->first);
    plan_.clients.assign(chosen.begin(), chosen.end());
  }

  Sign sign_of(const SequenceStop& stop) const {
    const bool has_words = stop.is_box() && !g_.is_overview();
    const float size = std::max(0.5F, g_.size());
    const bool shrinks = stop.is_box() && !has_words;
    const float w = shrinks ? 10 : stop.w * size, h = shrinks ? 12 : stop.h * size;
    const float y = plan_.y_of(stop.row).value_or(g_.plot.y);
    return {&stop, {g_.x_of(stop.x) - w / 2, y - h / 2, w, h}, has_words};
  }

  // The axis has made no room for boxes of different clients in one row.
  void fit_shared_row() {
    if (plan_.clients.size() <= g_.client_rows) return;
    for (Sign& sign : plan_.signs) {
      if (!sign.has_words || sign.stop->row.client < plan_.clients[g_.client_rows - 1]) continue;
      sign = {sign.stop, {sign.centre().x - 5, sign.centre().y - 6, 10, 12}, false};
    }
  }

  Sign sign_at(std::size_t index) const {
    const bool is_planned = index >= first_ && index < end_;
    return is_planned ? plan_.signs[index - first_] : sign_of(stops_.all()[index]);
  }

  void find_ways() {
    const auto add = [&](std::size_t to) {
      const SequenceStop& end = stops_.all()[to];
      if (end.incoming == 0) return;
      const std::size_t from = stops_.index_from(end.source);
      const SequenceStop& start = stops_.all()[from];
      if (start.key != end.source || !plan_.y_of(start.row) || !plan_.y_of(end.row)) return;
      ways_.push_back({end.incoming, from, to});
      if (from < first_ || to >= end_) ++ways_outside_;
    };
    for (std::size_t i = first_; i < end_; ++i) {
      add(i);
      if (end_ + 1 == stops_.all().size()) continue;
      for (const std::uint64_t send : stops_.all()[i].outgoing) {
        const analysis::Transit* transit = model_.traffic().find(send);
        if (transit == nullptr) continue;
        const std::size_t to = stops_.index_from(key_of_fact(transit->ended_in));
        if (to >= end_ && stops_.all()[to].incoming == send) add(to);
      }
    }
  }

  // An arrow behind a third node's sign would look as if that node passed it on. To avoid that, it
  // may leave and meet a box off its middle.
  SequencePlan::Arrow route(const Way& way) {
    const Sign a = sign_at(way.from), b = sign_at(way.to);
    const float side = b.centre().y > a.centre().y ? 1 : -1;
    const auto port = [](const Sign& sign, float share, float towards) {
      const Point c = sign.centre();
      return sign.has_words ? Point{c.x + share * sign.box.w, c.y + towards * sign.box.h / 2} : c;
    };
    SequencePlan::Arrow best{way.transit, port(a, 0, side), port(b, 0, -side)};
    // Boxes in close rows stand side by side, with no room for an arrow above or below.
    if (a.has_words && b.has_words && side * (best.to.y - best.from.y) < 6 &&
        a.box.right() < b.box.x)
      return {way.transit, {a.box.right(), a.centre().y}, {b.box.x - 1, b.centre().y}};
    obstacles_.clear();
    for (std::size_t i = 0; moves_ends_ && i < plan_.signs.size(); ++i) {
      const Sign& other = plan_.signs[i];
      if (other.box.right() > a.box.x && other.box.x < b.box.right() && other.stop != a.stop &&
          other.stop != b.stop)
        obstacles_.push_back(other.box.inset(-1));
    }
    constexpr float kShares[] = {0, -0.2F, 0.2F, -0.4F, 0.4F};
    std::ptrdiff_t fewest = PTRDIFF_MAX;
    for (std::size_t u = 0; u < (a.has_words ? 5U : 1U) && fewest > 0; ++u) {
      for (std::size_t v = 0; v < (b.has_words ? 5U : 1U) && fewest > 0; ++v) {
        const Point p = port(a, kShares[u], side), q = port(b, kShares[v], -side);
        const auto crossed =
            std::count_if(obstacles_.begin(), obstacles_.end(),
                          [&](const Box& box) { return arrow_crosses(p, q, box); });
        if (p.x + 4 >= q.x || crossed >= fewest) continue;
        fewest = crossed;
        best = {way.transit, p, q};
      }
    }
    const float dx = best.to.x - best.from.x, dy = best.to.y - best.from.y;
    const float back = (b.has_words ? 1 : b.box.h / 2 + 2) / std::max(20.0F, std::hypot(dx, dy));
    best.to = {best.to.x - dx * back, best.to.y - dy * back};
    return best;
  }

  bool is_crossed(const Box& box, std::size_t own_stop = 0) const {
    for (std::size_t i = 0; i < ways_.size(); ++i) {
      const SequencePlan::Arrow& arrow = plan_.arrows[i];
      if (arrow.to.x > box.x && arrow.from.x < box.right() && ways_[i].from != own_stop &&
          ways_[i].to != own_stop && arrow_crosses(arrow.from, arrow.to, box))
        return true;
    }
    return false;
  }

  // Moves a small mark off a foreign arrow, if its neighbours leave room for that.
  void dodge_arrows() {
    std::vector<Sign>& signs = plan_.signs;
    const float gap = 10 * g_.size();
    for (std::size_t i = 1; i + 1 < signs.size(); ++i) {
      Sign& sign = signs[i];
      if (sign.has_words || sign.stop->row.node == raft::kNoNode) continue;
      if (!is_crossed(sign.box.inset(-2), first_ + i)) continue;
      for (const float shift : {3.0F, -3.0F, 7.0F, -7.0F, 12.0F, -12.0F, 19.0F, -19.0F, 26.0F}) {
        const float x = sign.centre().x + shift;
        if (x < signs[i - 1].centre().x + gap || x > signs[i + 1].centre().x - gap) continue;
        const Box moved{sign.box.x + shift, sign.box.y, sign.box.w, sign.box.h};
        obstacles_.assign(1, moved.inset(-2));
        const auto touches = [&](const Sign& other) {
          return &other != &sign && overlaps_any(other.box, obstacles_);
        };
        if (is_crossed(obstacles_[0], first_ + i) ||
            std::any_of(signs.begin(), signs.end(), touches))
          continue;
        sign.box = moved;
        for (std::size_t k = 0; k < ways_.size(); ++k) {
          if (ways_[k].from == first_ + i || ways_[k].to == first_ + i)
            plan_.arrows[k] = route(ways_[k]);
        }
        break;
      }
    }
  }

  // A caption takes the first free place beside its sign. Only a needed one may cover an arrow.
  void add_caption(const Sign& sign, const std::string& text, float w, bool is_needed) {
    const Point c = sign.centre();
    const float away = sign.box.h / 2 + 9;
    const bool only_above = sign.has_words || sign.stop->row.node == raft::kNoNode;
    if (c.x < g_.plot.x || c.x > g_.plot.right()) return;
    std::optional<Box> over_arrow;
    for (const float dx : {0.0F, w / 2 + 4, -w / 2 - 4, w / 4, -w / 4, -w / 2 - 12, w / 2 + 12}) {
      for (const float dy : {away, -away}) {
        if ((only_above && dy > 0) || (g_.is_overview() && dx != 0)) continue;
        const Box box{c.x + dx - w / 2 - 2, c.y + dy - 7.5F, w + 4, 15};
        if (box.x < g_.plot.x || box.right() > g_.plot.right() || box.bottom() > g_.plot.bottom() ||
            overlaps_any(box, taken_))
          continue;
        if (!g_.is_overview() && !is_crossed(box)) {
          taken_.push_back(box);
          return plan_.captions.push_back({sign.stop, text, box, false});
        }
        if (!over_arrow) over_arrow = box;
      }
    }
    if (!is_needed || !over_arrow) return;
    taken_.push_back(*over_arrow);
    plan_.captions.push_back({sign.stop, text, *over_arrow, true});
  }

  void add_captions(const TextMeasure& measure) {
    // Quiet time may be folded, and a fold has words of its own.
    for (std::size_t i = first_; i <= end_ && g_.scale > 0.35; ++i) {
      const SequenceStop& before = stops_.all()[i - 1];
      // The plan lasts while time passes, so the present always counts as folded.
      const SequenceStop& after = stops_.all()[i];
      if (after.key != kKeyOfNow && after.at <= before.at + kLongestUnfolded) continue;
      taken_.push_back({g_.x_of(before.edge + 8), g_.first_node - g_.node_gap / 2,
                        kSequenceFoldWidth * static_cast<float>(g_.scale), g_.plot.h});
    }
    if (g_.is_overview()) return add_overview_captions(measure);
    for (const Sign& sign : plan_.signs) {
      const Box line_of_command{sign.centre().x, g_.first_node, 1, g_.plot.h};
      taken_.push_back(sign.stop->has_row() ? sign.box : line_of_command);
    }
    for (const bool needed : {true, false}) {
      for (const Sign& sign : plan_.signs) {
        const SequenceStop& stop = *sign.stop;
        const bool of_node = stop.row.node != raft::kNoNode;
        // Between close rows, nobody could say to which a caption belongs.
        if (stop.caption.empty() || (of_node && g_.node_gap < std::max(30.0F, stop.h / 2 + 16)))
          continue;
        if (needed == (!of_node || stop.look == StopLook::kRefusal) && (needed || is_careful_))
          add_caption(sign, stop.caption, stop.caption_w * g_.size(), needed);
      }
    }
  }

  // An overview names the turning points first, and then as much else as fits.
  void add_overview_captions(const TextMeasure& measure) {
    using enum StopLook;
    int tries = 150;
    for (const StopLook look : {kFault, kRepair, kBad, kCampaign, kFinal, kPlain, kCall}) {
      for (Sign sign : plan_.signs) {
        const SequenceStop& stop = *sign.stop;
        if (stop.look != look || (stop.has_row() && g_.node_gap < 30) || --tries < 0) continue;
        const std::string text =
            stop.is_box() ? characters::printable(stop.label[0].text()) : stop.caption;
        sign.has_words = true;  // keeps the caption above its row
        add_caption(sign, text, measure.width_in(text, style_of_stop(stop)), true);
      }
    }
  }

  const SequenceModel& model_;
  const SequenceStops& stops_;
  const SequenceFrame& g_;
  SequencePlan plan_;
  std::size_t first_ = 0, end_ = 0;  // the stops that have signs
  std::vector<Way> ways_;            // one for each arrow
  std::size_t ways_outside_ = 0;
  bool is_careful_ = false, moves_ends_ = false;
  std::vector<Box> obstacles_, taken_;
};

}  // namespace

std::size_t SequenceFrame::lines() const {
  if (node_gap >= 60) return 3;
  return node_gap >= 32 ? 2 : 1;
}

float SequenceFrame::size() const {
  return std::min({1.0F, static_cast<float>(scale), node_gap / 16.5F});
}

SequenceFrame frame_sequence(const Box& stage, const sim::ClusterView& view, std::size_t clients) {
  SequenceFrame g;
  g.stage = stage;
  // Commands stand above the plot; the ticks and the legend stand below it.
  g.plot = {stage.x + 76, stage.y + 20, std::max(20.0F, stage.w - 100),
            std::max(20.0F, stage.h - 76)};
  for (const sim::NodeView& node : view.nodes) g.nodes.push_back(node.id);
  const auto nodes = static_cast<float>(std::max<std::size_t>(1, g.nodes.size()));
  const float least_rows = g.plot.h - 72 >= 32 * nodes ? 2 : 1;
  const float spare_rows = std::clamp((g.plot.h - 46 * nodes - 16) / 32, least_rows, 4.0F);
  g.client_rows = std::min(clients, static_cast<std::size_t>(spare_rows));
  const float top = g.client_rows == 0 ? g.plot.y : g.y_of_client_row(g.client_rows - 1) + 10;
  g.node_gap = std::floor(std::clamp((g.plot.bottom() - top) / (nodes + 0.15F), 1.0F, 150.0F));
  g.first_node = std::round(top + 0.7F * g.node_gap);
  return g;
}

std::optional<float> SequencePlan::y_of(sim::Endpoint row) const {
  if (row.client != 0) {
    const auto found = std::find(clients.begin(), clients.end(), row.client);
    if (found == clients.end() && clients.size() <= frame.client_rows) return std::nullopt;
    const auto index = static_cast<std::size_t>(found - clients.begin());
    return frame.y_of_client_row(std::min(index, frame.client_rows - 1));
  }
  const auto found = std::find(frame.nodes.begin(), frame.nodes.end(), row.node);
  if (found == frame.nodes.end()) return std::nullopt;
  return frame.first_node + frame.node_gap * static_cast<float>(found - frame.nodes.begin());
}

SequencePlan plan_sequence(const SequenceModel& model, const SequenceFrame& frame,
                           const TextMeasure& measure) {
  return SequencePlanner(model, frame).plan(measure);
}

}  // namespace scene

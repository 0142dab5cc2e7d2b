// Draws the cut links within an island of rows. Each has a red line of its own, so that its zigzag
// never lies on a healthy one. Slow and lossy links get their signs here, too.
#include <algorithm>
#include <cmath>
#include <cstdlib>

#include "app/pictures/class_picture/lanes.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

// In a lower row, the track of a cut has no room for a label.
constexpr float kLeastRoomyCut = 68;

class RowCuts {
 public:
  RowCuts(const Stage& stage, const Grid& grid, std::vector<Lane>& lanes, Lines& lines)
      : stage_(stage),
        brush_(stage.brush),
        grid_(grid),
        lanes_(lanes),
        lines_(lines),
        red_{brush_.colours().danger, 4} {}

  void draw() {
    std::vector<Link> links, left_out;
    for (const auto& [from, to] : cut_links(stage_.content))
      links.push_back({grid_.row_of(from), grid_.row_of(to), stage_.content.is_cut(to, from)});
    if (would_tangle(links) && write_rest(words_for_all(links), red_.color)) return;
    // Short arcs lie inside long ones. The links of the nodes in front come before all arcs.
    for (std::ptrdiff_t length = 0; length < std::ssize(grid_.rows); ++length) {
      for (const Link& link : links) {
        const bool is_arc = link.from->rank == link.to->rank;
        if ((is_arc ? std::abs(link.from - link.to) : 0) != length) continue;
        if (grid_.lane == 0 || !(is_arc ? draw_arc(link) : draw_track(link)))
          left_out.push_back(link);
      }
    }
    constexpr std::size_t kMostNamed = 3;
    std::string rest;
    for (const Link& link : left_out)
      rest = rest.empty() ? words_for(link) : words::tr("{1}, {2}", rest, words_for(link));
    if (!rest.empty() && (left_out.size() > kMostNamed || !write_rest(rest, red_.color)))
      write_rest(words::tr("{1} links cut", links.size()), red_.color);
    for (const Label& label : labels_) write(label);
  }

  // A link to a node in front has its band under the track. Words name all such links.
  void draw_troubled_links() {
    for (const TroubledLink& link : stage_.content.troubled_links) {
      const Row *trunk = grid_.row_of(link.from), *row = grid_.row_of(link.to);
      if (row->rank < trunk->rank) std::swap(trunk, row);
      const Edge band = band_of(brush_, stage_.content, link);
      if (trunk->rank == row->rank || band.width == 0) continue;
      const Lane& lane = lane_of(*row);
      lines_.add({way_from(grid_, trunk, lane.track).back(), {lane.end - 6, lane.track}}, band);
    }
    for (const std::string& text : troubled_link_words(stage_.content)) {
      if (write_rest(text, brush_.pen().t.warn)) return;
    }
  }

 private:
  struct Link {
    const Row *from = nullptr, *to = nullptr;
    bool both_ways = false;
  };
  struct Label {
    Point at;
    Anchor anchor = Anchor::kStart;
    std::string text;
  };

  Lane& lane_of(const Row& row) const {
    return lanes_[static_cast<std::size_t>(&row - grid_.rows.data())];
  }
  std::string words_for(const Link& link) const {
    return cut_words(stage_.content, link.from->node->id, link.to->node->id);
  }
  // On a slide, several one-way cuts are clearer as words, unless they all begin or end in front.
  // Free play needs their zigzags for a click.
  bool would_tangle(const std::vector<Link>& links) const {
    constexpr std::ptrdiff_t kTangle = 3;
    const auto is_one_way = [](const Link& link) { return !link.both_ways; };
    const auto is_off_trunk = [](const Link& link) {
      return link.from->rank > 0 && link.to->rank > 0;
    };
    return !stage_.is_free_play() &&
           std::count_if(links.begin(), links.end(), is_one_way) >= kTangle &&
           std::any_of(links.begin(), links.end(), is_off_trunk);
  }
  // "n1, n3, n4 → n5 cut" if the cuts share their receiver or their sender, or else each of them.
  std::string words_for_all(const std::vector<Link>& links) const {
    std::string senders, receivers, each;
    const auto add = [](std::string& list, const std::string& item) {
      if (list != item) list = list.empty() ? item : words::tr("{1}, {2}", list, item);
    };
    for (const Link& link : links) {
      add(senders, link.from->node->name);
      add(receivers, link.to->node->name);
      add(each, words_for(link));
    }
    const Link& first = links.front();
    const bool shares_end = senders == first.from->node->name || receivers == first.to->node->name;
    const auto is_two_way = [](const Link& link) { return link.both_ways; };
    if (!shares_end || std::any_of(links.begin(), links.end(), is_two_way)) return each;
    return words::tr("{1}→{2} cut", senders + " ", " " + receivers);
  }
  bool take(const Link& link, const Box& box) const {
    if (!brush_.is_free(box)) return false;
    brush_.take({.kind = MarkKind::kCut,
                 .box = box,
                 .node = link.from->node->id,
                 .number = link.to->node->id.value});
    return true;
  }

  // The link to a node in front takes the upper track of the other node's row.
  bool draw_track(const Link& link) {
    const bool outwards = link.from->rank < link.to->rank;
    const Row &trunk = outwards ? *link.from : *link.to, &row = outwards ? *link.to : *link.from;
    Lane& lane = lane_of(row);
    const bool roomy = grid_.pitch >= kLeastRoomyCut;
    const float apart = roomy ? 16 : grid_.pitch / 4, middle = row.y + (roomy ? 5.0F : 0);
    const float y = lane.cuts == 0 ? middle - apart : middle + apart, half = apart - 2;
    std::vector<Point> way = way_from(grid_, &trunk, y);
    const Point start = way.back();
    // The zigzag stays before the trunk of a second node in front.
    float end = lane.end;
    for (const Row& other : grid_.rows) {
      if (other.in_front() && other.rank > trunk.rank) end = std::min(end, other.look.at.x);
    }
    const float x = start.x + (end - start.x) * (outwards && !link.both_ways ? 0.65F : 0.4F);
    if (end - start.x < 50 || !take(link, {x - 24, y - half, 48, 2 * half})) return false;
    draw_zigzag(brush_, {x, y - half + 1}, {x, y + half - 1}, half / 2.3F);
    // Healthy links share the trunk, so only the branch is red.
    lines_.add(way, {brush_.colours().line, 3});
    if (way.size() > 2) way.erase(way.begin());
    way.push_back({x - 10, y});
    std::vector<Point> rest{{lane.end, y}, {x + 10, y}};
    if (!outwards) way.swap(rest);
    add_halves(link, std::move(way), std::move(rest));
    if (roomy && lane.cuts == 0)
      labels_.push_back({{trunk.look.at.x + 14, y - half - 13}, Anchor::kStart, words_for(link)});
    lane.track = middle + apart;
    if (!link.both_ways) lane.one_way[trunk.rank] = y;
    ++lane.cuts;
    return true;
  }

  // Both halves run towards the zigzag, the first one from the sender.
  void add_halves(const Link& link, std::vector<Point> sent, std::vector<Point> rest) const {
    if (link.both_ways) {
      lines_.add(std::move(sent), red_);
      lines_.add(std::move(rest), red_);
    } else {
      lines_.add_arrow(std::move(sent), red_);
      lines_.add(std::move(rest), dotted(red_.color, 3, 9));
    }
  }

  // Returns the half of an arc that leads from a node to `end`. It leaves the row `aside` of its
  // middle.
  std::vector<Point> half_arc(const Row& row, Point end, float aside) const {
    const float down = end.y > row.y ? 1 : -1, y = row.y + down * aside;
    const float turn = std::clamp(std::abs(end.y - y) - 10, 1.0F, 18.0F);
    const bool is_clear = lane_of(row).end > row.look.at.x - row.look.r - 10;
    std::vector<Point> half{{is_clear ? row.look.at.x - row.look.r + 6 : lane_of(row).end, y}};
    for (int degrees = 0; degrees <= 90; degrees += 30) {
      const Point on = scene::polar(0, 0, turn, real(degrees));
      half.push_back({end.x + turn - on.x, y + down * (turn + on.y)});
    }
    half.push_back(end);
    return half;
  }

  // Two nodes that stand back have a line only while their link is cut. It breaks between two rows.
  bool draw_arc(const Link& link) {
    const Row *upper = std::min(link.from, link.to), *lower = std::max(link.from, link.to);
    float x = grid_.head;
    for (const Row* row = upper; row <= lower; ++row)
      x = std::min(x, (row->in_front() ? grid_.head - grid_.r - 8 : lane_of(*row).end) - 18);
    for (const Box& other : arcs_) {
      if (other.y < lower->y && upper->y < other.bottom()) x = std::min(x, other.x - 24);
    }
    const float down = link.from == upper ? 1 : -1, aside = std::min(12.0F, grid_.pitch / 8);
    float y = link.to->y - down * grid_.pitch * (link.both_ways ? 0.5F : 0.42F);
    // The arrow before the zigzag keeps clear of the label of a node in front.
    const auto is_clear = [&] {
      return link.both_ways || brush_.is_free(box_around({x, y - down * 15}, 16, 16));
    };
    if (!is_clear()) y = link.from->y + down * grid_.pitch / 2;
    const float outer = link.both_ways ? x : x - 24;
    if (outer < grid_.front + grid_.r + 14 || !is_clear() ||
        !take(link, box_around({x, y}, 32, 12)))
      return false;
    draw_zigzag(brush_, {x - 15, y}, {x + 15, y}, 6);
    add_halves(link, half_arc(*link.from, {x, y - down * 8}, aside),
               half_arc(*link.to, {x, y + down * 8}, aside));
    if (!link.both_ways) {
      const Edge open{brush_.colours().slot, 3};
      lines_.add(half_arc(*link.to, {outer, y}, 0), open);
      lines_.add_arrow({{outer, y}, {outer, link.from->y + down * 5}}, open);
    }
    arcs_.push_back({outer, upper->y, x - outer, lower->y - upper->y});
    labels_.push_back({{std::min(x - 22, outer - 10), y}, Anchor::kEnd, words_for(link)});
    return true;
  }

  // A label gives way to all marks, arcs and trunks.
  void write(const Label& label) const {
    const Type type{.color = red_.color, .anchor = label.anchor};
    const Box box = brush_.box_of(label.at, label.text, type);
    const auto crosses = [&box](const Box& arc) {
      return overlap({.box = box}, {.box = arc.inset(-3)});
    };
    const auto passes = [&box](const Row& row) {
      return row.in_front() && row.look.at.x > box.x - 3 && row.look.at.x < box.right() + 3;
    };
    if (is_inside(box, stage_.box) && brush_.is_free(box) &&
        std::none_of(arcs_.begin(), arcs_.end(), crosses) &&
        std::none_of(grid_.rows.begin(), grid_.rows.end(), passes)) {
      // It may reach into the tray of the row above.
      const Palette& c = brush_.colours();
      brush_.box(box, 6, stage_.content.islands.size() > 1 ? c.plate : c.paper);
      brush_.label(label.at, label.text, type);
      lines_.avoid(box.inset(3));
    }
  }

  // Names links at the first free place.
  bool write_rest(const std::string& text, Color color) const {
    const Box room{stage_.box.x, stage_.box.y, stage_.box.w, stage_.box.h + 16};
    const float below = std::min(grid_.plates.back().bottom + 20, room.bottom() - 14);
    for (const float y : {grid_.table.head, below}) {
      // In free play, the foot begins right below the rows.
      if (stage_.live && y != grid_.table.head) break;
      for (int step = 0; step < 28; ++step) {
        if (try_label_between(lines_, brush_, {room.x + real(step) * 40, y}, text, {.color = color},
                              room))
          return true;
      }
    }
    return false;
  }

  const Stage& stage_;
  const Brush& brush_;
  const Grid& grid_;
  std::vector<Lane>& lanes_;
  Lines& lines_;
  Edge red_;
  std::vector<Box> arcs_;  // their upright parts
  std::vector<Label> labels_;
};

}  // namespace

void draw_cuts(const Stage& stage, const Grid& grid, std::vector<Lane>& lanes, Lines& lines) {
  RowCuts cuts(stage, grid, lanes, lines);
  if (!stage.content.cuts.empty()) cuts.draw();
  cuts.draw_troubled_links();
}

}  // namespace picture

// The page "Moments": the turning points of the run or all its events, newest first, below a
// filter.
#include "app/explaining/explain/moments.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/features/watch/watch_state.h"

#include <optional>
#include <tuple>
#include <utility>

#include "app/explaining/explain/causes.h"
#include "app/explaining/explain/event_log.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/pictures/desk_picture/fact_sign.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

// Until the user chooses, lessons and "All details" list every event.
bool lists_events(const PanelContext& c) {
  return c.state.own<WatchState>().every_event.value_or(c.state.details || c.lesson != nullptr);
}

// The turning points, and then each EventGroup.
constexpr struct {
  const char* name;
  const char* label;
} kMomentKinds[] = {{"events.turning_points", tr_later("Key moments")},
                    {"events.all", tr_later("All events")},
                    {"events.decisions", tr_later("Decisions")},
                    {"events.messages", tr_later("Messages")},
                    {"events.disk", tr_later("Disk")},
                    {"events.clients", tr_later("Clients")}};

std::size_t listed_kind(const PanelContext& c) {
  return lists_events(c)
             ? 1 + static_cast<std::size_t>(c.state.own<WatchState>().event_filter.group)
             : 0;
}

void draw_kinds_menu(PanelContext& c) {
  if (!ImGui::IsPopupOpen("menu.events")) return;
  std::vector<MenuItem> items;
  for (const auto& kind : kMomentKinds)
    items.push_back(
        {.name = kind.name, .label = tr(kind.label), .checked = items.size() == listed_kind(c)});
  const int chosen = menu(c.gui, "menu.events", c.state.menu_at, "", items);
  if (chosen < 0) return;
  c.state.own<WatchState>().every_event = chosen > 0;
  if (chosen > 0)
    c.state.own<WatchState>().event_filter.group = static_cast<explain::EventGroup>(chosen - 1);
}

void draw_event_filter(PanelContext& c, const scene::Box& box) {
  explain::EventFilter& filter = c.state.own<WatchState>().event_filter;
  Pane s(c.gui, "###events_head", box, c.gui.theme->panel);
  Column head(s, pane_margin(c.layout), Gap::kSmall);
  scene::Box place;
  const Piece kinds = piece::button("events.group",
                                    {.label = tr(kMomentKinds[listed_kind(c)].label) + "…",
                                     .tip = {tr("Choose what the list shows")}},
                                    [&] {
                                      ImGui::OpenPopup("menu.events");
                                      c.state.menu_at = s.at(place.x, place.bottom());
                                    });
  head.line({piece::input("events.filter", filter.text,
                          {.hint = tr("n3, t2, vote, refused…"), .mono = false}),
             piece::located(place, kinds)});
  Pieces nodes;
  for (const sim::NodeView& node : c.view.nodes) {
    const std::string name = words::node_label(node.id);
    const bool on = explain::names_node(filter.text, node.id);
    nodes.push_back(drawing::chip(
        "events.node:" + name,
        {.label = name,
         .kind = on ? ButtonKind::kChosen : ButtonKind::kQuiet,
         .tip = {tr("Only what happened at {1}", name)}},
        [&filter, id = node.id] { filter.text = explain::with_node_toggled(filter.text, id); }));
  }
  head.gap(Gap::kSmall);
  head.line({piece::joined(nodes), piece::fill(),
             piece::text(lists_events(c)
                             ? tr("{1} listed", words::grouped(c.readings.events.lines().size()))
                             : "",
                         head.type().faint)});
  draw_kinds_menu(c);
}

void draw_event(PanelContext& c, Column& row, const explain::EventLine& line) {
  const Type& type = row.type();
  const sim::Fact* fact = analysis::find_fact(c.run.facts(), line.id);
  const std::string event = words::grouped(line.event);
  const ItemOptions options{.chosen = c.state.selected.kind == scene::Target::Kind::kFact &&
                                      c.state.selected.fact == line.id,
                            .focusable = false,
                            .tip = {line.what, line.why, tr("event {1}", event)},
                            .padding = Gap::kTight};
  const auto texts = [&](Column& beside) {
    beside.caption(line.what, type.body, sim::screen_text(line.at), type.small_code);
    // The sample text keeps an empty line as high as the others.
    beside.line({piece::text(line.why, type.small), piece::fill(),
                 piece::label(line.rule, type.faint, "")});
  };
  const Touch touch = row.item("event:" + std::to_string(line.id), options, [&](Column& item) {
    item.between({drawing::fact_sign(c, fact)}, texts);
  });
  if (touch.clicked && fact != nullptr) c.state.selected = explain::target_of(*fact);
}

void draw_event_list(PanelContext& c, Column& page) {
  const auto& lines = c.readings.events.lines();
  if (lines.empty()) {
    return page.paragraph(tr(c.state.own<WatchState>().event_filter == explain::EventFilter{}
                                 ? "Nothing has happened yet. Press Space to run."
                                 : "No event matches. Clear the filter."),
                          page.type().soft);
  }
  page.long_list(lines.size(), [&](Column& row, std::size_t newer) {
    draw_event(c, row, lines[lines.size() - 1 - newer]);
  });
}

// Remembers which turning points have the filter's words, because wording all of them in each frame
// would be slow. An answer depends only on what is compared here, so windows can share it.
class WordedMoments {
 public:
  void search(const PanelContext& c) {
    const Search now{c.state.own<WatchState>().event_filter.text, words::language(),
                     c.run.first_server()};
    if (std::exchange(search_, now) != now) known_.clear();
  }

  bool passes(const explain::LineFilter& filter, std::size_t place,
              const session::Milestone& moment) {
    if (!filter.passes(moment.node, moment.term) && !filter.passes(moment.peer, moment.term))
      return false;
    if (!filter.has_words()) return true;
    const auto parts = [](const session::Milestone& m) {
      return std::tie(m.kind, m.node, m.term, m.text, m.difference, m.peer, m.index, m.repair,
                      m.decision);
    };
    if (known_.size() <= place) known_.resize(place + 1);
    auto& [worded, passed] = known_[place];
    if (parts(worded) == parts(moment)) return passed;
    worded = moment;
    const explain::MomentWords texts = explain::moment_words(moment);
    passed = filter.passes(texts.what, texts.more);
    return passed;
  }

 private:
  using Search = std::tuple<std::string, words::Language, std::optional<std::uint64_t>>;
  Search search_;
  std::vector<std::pair<session::Milestone, bool>> known_;
};

// A click on a turning point goes there.
void draw_turning_points(PanelContext& c, Column& page) {
  const Type& type = page.type();
  const std::string& wanted = c.state.own<WatchState>().event_filter.text;
  const explain::LineFilter filter(wanted);
  static WordedMoments worded;
  worded.search(c);
  std::size_t place = 0;
  std::vector<const session::Milestone*> moments;
  const session::Milestone* current = nullptr;  // the last one that the run has reached
  for (const session::Milestone& milestone : c.run.milestones()) {
    const bool is_listed = session::is_moment(milestone.kind) || milestone.decision != nullptr;
    if (!is_listed || !worded.passes(filter, place++, milestone)) continue;
    moments.push_back(&milestone);
    if (!session::is_before(c.view.position, milestone.at)) current = &milestone;
  }
  if (moments.empty())
    return page.paragraph(wanted.empty()
                              ? tr("Nothing has happened yet.")
                              : tr("No moment matches. Clear the filter, or list all events."),
                          type.soft);
  page.long_list(moments.size(), [&](Column& row, std::size_t newer) {
    const std::size_t i = moments.size() - 1 - newer;
    const session::Milestone& moment = *moments[i];
    const bool chosen = &moment == current, ahead = session::is_before(c.view.position, moment.at);
    const explain::MomentWords words = explain::moment_words(moment);
    const scene::Style when =
        colored(type.small_code, chosen ? type.small.color : type.faint.color);
    const auto texts = [&](Column& beside) {
      // All rows are equally high, so a long sentence takes the line of its details.
      const scene::Style style = bold(ahead ? type.soft : type.body);
      const std::string tick = sim::screen_text(moment.at.at);
      const scene::DisplayList& list = beside.surface().list();
      const float room = beside.width() - list.width(tick, when) - length(Gap::kLarge);
      const std::vector<std::string> lines = wrapped(list.measure(), words.what, room, style);
      const bool wraps =
          !lines.empty() && lines.front() != words.what && words.what.starts_with(lines.front());
      std::string below = wraps ? words.what.substr(lines.front().size()) : words.more;
      if (below.starts_with(' ')) below.erase(below.begin());
      beside.caption(wraps ? lines.front() : words.what, style, tick, when);
      // The last argument is a sample text for sizing. Even "" keeps an empty label one line tall.
      beside.line({piece::text(below, wraps ? colored(bold(type.small), style.color) : type.small),
                   piece::label("", type.small, "")});
    };
    const Touch touch =
        row.item("moment." + std::to_string(i), {.chosen = chosen, .tip = {words.what, words.more}},
                 [&](Column& item) { item.between({drawing::moment_sign(moment)}, texts); });
    if (touch.clicked) c.out.emplace_back(GoToPosition{moment.at});
  });
}

}  // namespace

void draw_moments(PanelContext& c, const scene::Box& box) {
  constexpr float kFilterHeight = 74, kLeastForBoth = 480;
  const bool events = lists_events(c);
  if (events)
    c.readings.events.update(
        c.run.facts(), c.state.own<WatchState>().event_filter,
        [&](const sim::Fact& fact) { return c.run.words(fact); }, c.run.telling());
  scene::Box rest = box;
  draw_event_filter(c, cut_top(rest, kFilterHeight));
  if (!events) return draw_scrolling(c, "moments", rest, draw_turning_points);
  // The chosen event and its causes stand below the list. In a low pane, only the first tab has
  // them.
  if (c.state.selected.kind == scene::Target::Kind::kFact && rest.h >= kLeastForBoth) {
    draw_selected(c, cut_bottom(rest, rest.h / 2));
    const Pane edge(c.gui, "###events_edge", cut_bottom(rest, 1), c.gui.theme->divider);
  }
  draw_scrolling(c, "events_list", rest, draw_event_list);
}

}  // namespace ui

// The page "Faults": cut links, change the network, crash nodes and break disks.
#include <optional>
#include <utility>

#include "app/front_ends/window/common/shortcuts.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/drawings/drawings.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/bar_buttons.h"
#include "app/presenting/offers.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

// A partition that cuts off the selected node, or else the largest minority with the leader in it.
std::optional<sim::Command> split_of(const PanelContext& c) {
  if (c.view.nodes.size() < 2) return std::nullopt;
  if (c.state.selected.kind == scene::Target::Kind::kNode)
    return presenting::cut_off(c.view, c.state.selected.node);
  return sim::Partition{{presenting::minority_with_leader(c.view)}};
}

void draw_link_faults(PanelContext& c, Column& page) {
  page.heading(tr("Links"), tr("row sends, column receives"));
  page.line({drawing::link_matrix(c)});
  const auto split = split_of(c);
  const bool one = c.state.selected.kind == scene::Target::Kind::kNode;
  ButtonOptions cut{
      .label = one ? tr("Cut off {1}", words::node_label(c.state.selected.node)) : tr("Partition"),
      .enabled = split.has_value()};
  if (split)
    cut.tip = {"> " + scenario::print(sim::Command{*split}),
               tr("Choose a node to cut off only that one, or draw a line across the ring"), ""};
  const std::string why = c.why_off(action::kHeal);
  ButtonOptions heal{.label = tr("Heal all"),
                     .key = working_key_of(info(action::kHeal), c.state.shown),
                     .enabled = why.empty(),
                     .tip = {why.empty() ? "> heal" : why}};
  Callback sends_split = c.sends(sim::Command{split.value_or(sim::Partition{})});
  page.flow({piece::at_least(Share::kHalf,
                             piece::button("faults.split", std::move(cut), std::move(sends_split))),
             piece::at_least(Share::kHalf, piece::button("faults.heal", std::move(heal),
                                                         c.sends(action::kHeal)))});
}

void draw_network_faults(PanelContext& c, Column& page) {
  const std::string& preset = c.view.network_preset;
  page.gap(Gap::kLarge);
  page.heading(tr("Network"), preset.empty() ? tr("changed by hand") : "");
  std::vector<piece::Option> options;
  for (const char* name : {"perfect", "lan", "wan", "lossy", "adversarial"})
    options.push_back({name, preset == name, c.sends(sim::Command{sim::SetNetwork{name}})});
  page.line({piece::choice("network", std::move(options))});
  const auto quality = sim::network_preset(preset);
  if (!quality) return;
  const auto row = [&](const std::string& label, const std::string& value) {
    page.gap(Gap::kSmall);
    page.caption(label, page.type().small, value, page.type().code);
  };
  const auto& delay = quality->delay;
  row(tr("delay in ticks"), sim::short_text(delay.low) +
                                (delay.low == delay.high ? "" : "–" + sim::short_text(delay.high)));
  row(tr("lost"), ratio_text(quality->loss));
  row(tr("copied"), ratio_text(quality->duplicate));
}

void draw_node_faults(PanelContext& c, Column& page, const sim::NodeView& node) {
  const std::string name = words::node_label(node.id);
  const presenting::Offers offers(node, c.view);
  const presenting::Offer first = offers.crash_or_restart(), second = offers.pause_or_resume();
  ButtonOptions crash{
      .label = first.label,
      .kind = first.repairs ? ButtonKind::kPlain : ButtonKind::kDanger,
      .tip = {"> " + scenario::print(first.command),
              tr(first.repairs ? "It restarts from its disk" : "Unsynced writes are lost"), ""}};
  ButtonOptions pause{.label = second.label,
                      .enabled = second.possible(),
                      .tip = second.possible() ? Tip{"> " + scenario::print(second.command),
                                                     tr("A pause loses nothing"), ""}
                                               : Tip{second.why_not, "", ""}};
  page.gap(Gap::kSmall);
  page.line(
      {drawing::node_sign(node), piece::label(name, page.type().heading),
       piece::text(words::role_label(node), page.type().small), piece::fill(),
       piece::at_least(Share::kQuarter, drawing::chip("faults.crash:" + name, std::move(crash),
                                                      c.sends(first.command))),
       piece::at_least(Share::kQuarter, drawing::chip("faults.pause:" + name, std::move(pause),
                                                      c.sends(second.command)))});
}

// A click on a disk opens the node's context menu at its list of disk faults.
void draw_disk_faults(PanelContext& c, Column& page) {
  page.rule();
  page.heading(tr("Disks"), tr("click for their faults"));
  scene::Box place;
  Pieces disks;
  for (const sim::NodeView& node : c.view.nodes) {
    const std::string name = words::node_label(node.id);
    std::string faults;
    for (const std::string& fault : node.disk_faults)
      faults += (faults.empty() ? "" : ", ") + fault;
    Tip tip{faults.empty() ? tr("The disk of {1} works", name)
                           : tr("The disk of {1}: {2}", name, faults),
            tr("Click to let it fail, lie or rot, or to mend it"), ""};
    const auto open_menu = [&, id = node.id] {
      c.state.own<WatchState>().menu_target = c.state.selected = scene::Target::of_node(id);
      c.state.menu_at = page.surface().at(place.x, place.bottom());
      c.state.own<WatchState>().menu_page = NodePage::kDisk;
      c.state.own<WatchState>().context_asked = c.state.own<WatchState>().menu_turns = true;
    };
    disks.push_back(
        piece::located(place, piece::touchable("faults.disk:" + name, drawing::named_cylinder(node),
                                               std::move(tip), open_menu)));
  }
  page.flow(disks);
}

void draw_titled_faults(PanelContext& c, Column& page) {
  page.line({piece::text(tr("Faults"), page.type().title), piece::fill(),
             close_button(page.theme(), "faults.close", c.sends(action::kFaults))});
  page.gap(Gap::kLarge);
  draw_faults(c, page);
  drawing::draw_right_border(page.surface());
}

}  // namespace

void draw_faults(PanelContext& c, Column& page) {
  draw_link_faults(c, page);
  draw_network_faults(c, page);
  page.rule();
  page.heading(tr("Nodes"));
  for (const sim::NodeView& node : c.view.nodes) draw_node_faults(c, page, node);
  draw_disk_faults(c, page);
  const std::string why = c.why_off(action::kAddNode);
  ButtonOptions add{.label = tr("Add a node"),
                    .enabled = why.empty(),
                    .tip = {why.empty() ? "> " + c.line_of(action::kAddNode) : why,
                            tr("A node's menu has the other membership changes"), ""}};
  page.flow({piece::at_least(
      Share::kHalf, piece::button("faults.add_node", std::move(add), c.sends(action::kAddNode)))});
  // Do not show the wrong rules if a lesson or puzzle asks the learner to find them.
  if (c.lesson != nullptr && c.lesson->hides_mistakes()) return;
  if (c.puzzle != nullptr && c.puzzle->hides_mistakes()) return;
  draw_mistake_switches(c, page);
}

void draw_faults_pane(PanelContext& c) {
  draw_scrolling(c, "faults", c.layout.faults, draw_titled_faults);
}

}  // namespace ui

#include "app/front_ends/window/common/message_actions.h"
#include "app/front_ends/window/common/shortcuts.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/node_actions.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/panels/expect_this.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/shortened.h"

namespace ui {
namespace {

// A menu entry that starts a line in the console, with the caret at `caret`.
struct Typed {
  std::string text;
  std::size_t caret = 0;
};

// What choosing an entry does. A separator or a disabled entry holds monostate. A NodePage opens
// that page of the node's menu.
using Chosen =
    std::variant<std::monostate, sim::Command, NodePage, Typed, StopWhen, RunLines, Follow>;
struct Entry {
  MenuItem item;
  Chosen does;
};

class Builder {
 public:
  explicit Builder(const Shown& shown) : shown_(shown) {}

  std::string key(Action action) const { return working_key_of(info(action), shown_); }
  void add(const std::string& name, const std::string& label, const std::string& key,
           const std::optional<sim::Command>& command, const std::string& why_off = "") {
    Entry entry{{name, label, key, why_off.empty(), false, why_off, ""}, {}};
    if (command) {
      entry.item.line = scenario::print(*command);
      entry.does = *command;
    }
    entries.push_back(std::move(entry));
  }
  void turn(NodePage to, const std::string& name, const std::string& label) {
    entries.push_back({{name, label, "", true, false, "", ""}, to});
  }
  void separator() { entries.emplace_back(); }
  std::vector<Entry> entries;

 private:
  const Shown& shown_;
};

constexpr std::pair<NodePage, const char*> kNodePages[] = {
    {NodePage::kCrash, tr_later("Crash at a moment…")},
    {NodePage::kDisk, tr_later("Its disk…")},
    {NodePage::kMembers, tr_later("Members…")}};

void page_entries(Builder& b, NodePage page, const sim::NodeView& node,
                  const sim::ClusterView& view) {
  for (const ActionInfo& row : action_table()) {
    const OnNode* action = row.on_node();
    if (action == nullptr || action->page != page) continue;
    if (row.separator_before && !b.entries.empty() && !b.entries.back().item.name.empty())
      b.separator();
    const std::string name =
        "node." + std::string(row.action.name.substr(row.action.name.find('.') + 1));
    b.add(name, node_label(*action, node), b.key(row.action), action->command(node, view),
          why_node_off(row.action, node, view));
  }
}

void node_entries(Builder& b, NodePage page, const sim::NodeView& node,
                  const sim::ClusterView& view) {
  if (page != NodePage::kFirst) {
    b.turn(NodePage::kFirst, "node.back", tr("Back"));
    b.separator();
    return page_entries(b, page, node, view);
  }
  page_entries(b, page, node, view);
  b.separator();
  // This menu entry makes up a new value to write, so the user does not have to type one.
  sim::Request put = presenting::next_write(view);
  put.via = node.id;
  const std::string name = words::node_label(node.id), why_off = why_not_running(node, view);
  b.add("node.write", tr("Write {1} through it", "x=" + put.value), "", put, why_off);
  b.entries.push_back({{"node.put", tr("Write through it…"), "", why_off.empty(), false, why_off,
                        "put KEY VALUE via " + name},
                       Typed{"put  via " + name, std::string_view("put ").size()}});
  for (const auto& [to, label] : kNodePages)
    b.turn(to, "node.page." + std::to_string(static_cast<int>(to)), tr(label));
}

void message_entries(Builder& b, const sim::MessageView& message, const sim::ClusterView& view) {
  constexpr std::pair<Action, const char*> kEntries[] = {
      {action::kDeliver, tr_later("Deliver now")},
      {action::kDrop, tr_later("Drop")},
      {action::kDuplicate, tr_later("Duplicate")},
      {action::kDelay, tr_later("Delay by 5 ticks")}};
  for (const auto& [action, label] : kEntries) {
    const ActionInfo& row = info(action);
    b.add("menu." + std::string(row.action.name.substr(row.action.name.find('.') + 1)), tr(label),
          b.key(action), std::get<OnMessage>(row.does).command(message, view));
  }
  if (message.from.client != 0 || message.to.client != 0) return;
  b.separator();
  const std::string from = words::endpoint_name(message.from),
                    to = words::endpoint_name(message.to);
  const sim::Command hold = hold_or_release(message, view);
  b.add("menu.hold",
        std::holds_alternative<sim::Release>(hold) ? tr("Release link {1} to {2}", from, to)
                                                   : tr("Hold link {1} to {2}", from, to),
        b.key(action::kHoldLink), hold);
  b.add("menu.cut", tr("Cut link {1} to {2}", from, to), "",
        sim::Cut{message.from, message.to, false});
}

// Slows a link down, or gives it the speed of the fastest link again.
void speed_entry(Builder& b, const sim::LinkView& link, const sim::ClusterView& view) {
  constexpr sim::Duration kSlow = sim::ticks(5);
  sim::DelayRange usual = link.quality.delay;
  for (const sim::LinkView& other : view.links) {
    if (other.quality.delay.high < usual.high) usual = other.quality.delay;
  }
  const bool slow = link.quality.delay.low >= kSlow;
  if (usual.low >= kSlow) usual = sim::LinkQuality{}.delay;
  b.add("menu.speed",
        tr(slow ? "Make this direction fast again" : "Slow this direction down to 5 ticks"), "",
        sim::SetLink{link.from, link.to, slow ? usual : sim::DelayRange{kSlow, kSlow}, {}, {}});
}

void link_entries(Builder& b, const sim::LinkView& link, const sim::ClusterView& view) {
  const std::string from = words::endpoint_name(link.from), to = words::endpoint_name(link.to);
  if (link.cut) {
    b.add("menu.mend", tr("Restore this direction"), "", sim::Mend{link.from, link.to, false});
  } else {
    b.add("menu.cut", tr("Cut this direction"), "", sim::Cut{link.from, link.to, false});
  }
  b.add("menu.cut_both", tr("Cut between {1} and {2}", from, to), "",
        sim::Cut{link.from, link.to, true});
  b.add("menu.mend_both", tr("Restore the link {1}–{2}", from, to), "",
        sim::Mend{link.from, link.to, true});
  b.separator();
  if (link.held) {
    b.add("menu.release", tr("Release held messages"), "", sim::Release{link.from, link.to});
  } else {
    b.add("menu.hold", tr("Hold messages"), "", sim::Hold{link.from, link.to});
  }
  speed_entry(b, link, view);
}

// Offers the conditions on the entry that do not hold yet.
void stop_entries(Builder& b, const WatchState::LogEntry& entry, const sim::ClusterView& view) {
  const auto add = [&](const std::string& name, const std::string& label,
                       const scenario::Predicate& when) {
    const std::string text = scenario::print(when),
                      why_off = scenario::evaluate(when, view) ? tr("That is true already") : "";
    b.entries.push_back({{name, label, "", why_off.empty(), false, why_off, text}, StopWhen{text}});
  };
  for (std::uint64_t disks =
           analysis::holders_of(view, {entry.index, entry.term}).stored.size() + 1;
       disks <= view.nodes.size(); ++disks) {
    add("menu.stop_disks:" + std::to_string(disks),
        disks == 1 ? tr("Stop when it is on a disk") : tr("Stop when it is on {1} disks", disks),
        {scenario::DisksAre{entry.index, entry.term, scenario::Comparison::kAtLeast, disks}});
  }
  add("menu.stop_committed", tr("Stop when it is committed"),
      {scenario::IsCommitted{entry.index, entry.term}});
}

void follow_entry(Builder& b, const decisions::Thread& thread, const PanelContext& c) {
  const std::string why_off = c.why_off(action::kStepMode);
  const std::string label = tr("Follow {1}", decisions::name_of(thread).text());
  b.entries.push_back(
      {{"menu.follow", label, "", why_off.empty(), false, why_off, ""}, Follow{thread}});
}

void expect_entry(Builder& b, const std::string& label, const std::string& text,
                  const sim::ClusterView& view) {
  const auto predicate = scenario::parse_predicate(text);
  const bool holds = predicate && scenario::evaluate(*predicate, view);
  b.entries.push_back({{"menu.expect", label, "", holds, false, tr("That is no longer true"),
                        characters::shortened("expect " + text, 80)},
                       RunLines{{"expect " + text}}});
}

}  // namespace

void draw_context_menu(PanelContext& c) {
  constexpr const char* kId = "menu.context";
  if (c.state.own<WatchState>().context_asked) {
    ImGui::OpenPopup(kId);
    if (!c.state.own<WatchState>().menu_turns)
      c.state.own<WatchState>().menu_page = NodePage::kFirst;
    c.state.own<WatchState>().context_asked = c.state.own<WatchState>().menu_turns = false;
  }
  if (!ImGui::IsPopupOpen(kId)) return;
  Builder b(c.state.shown);
  std::string title;
  const scene::Target& target = c.state.own<WatchState>().menu_target;
  switch (target.kind) {
    case scene::Target::Kind::kNode:
      if (!c.state.own<WatchState>().menu_predicate.empty()) {
        title = characters::shortened(c.state.own<WatchState>().menu_predicate, 40);
        expect_entry(b, tr("Expect this"), c.state.own<WatchState>().menu_predicate, c.view);
      } else if (const auto& entry = c.state.own<WatchState>().menu_entry) {
        title = tr("Entry {1}, term {2}", entry->index.value, entry->term.value);
        follow_entry(
            b, {decisions::Thread::Kind::kEntry, entry->index.value, entry->term, target.node}, c);
        b.separator();
        stop_entries(b, *entry, c.view);
      } else if (const sim::NodeView* node = c.view.node(target.node)) {
        title = words::node_label(node->id) + ", " + words::role_label(*node);
        if (c.state.own<WatchState>().menu_page == NodePage::kFirst && offers_expectations(c)) {
          expect_entry(b, tr(is_stopped(*node) ? "Expect this" : "Expect this role"),
                       script::role_predicate(*node), c.view);
          b.separator();
        }
        node_entries(b, c.state.own<WatchState>().menu_page, *node, c.view);
      }
      break;
    case scene::Target::Kind::kMessage:
      if (const sim::MessageView* message = find_message(c.view, target.message)) {
        title = tr("m{1} {2}, {3} to {4}", message->id, message->type,
                   words::endpoint_name(message->from), words::endpoint_name(message->to));
        message_entries(b, *message, c.view);
      }
      break;
    case scene::Target::Kind::kLink:
      title = tr("link {1} to {2}", words::node_label(target.from), words::node_label(target.to));
      if (const sim::LinkView* link = link_between(c.view, target.from, target.to))
        link_entries(b, *link, c.view);
      break;
    case scene::Target::Kind::kNone:
      if (const std::uint64_t request = c.state.own<WatchState>().menu_request; request != 0)
        follow_entry(b, {decisions::Thread::Kind::kRequest, request}, c);
      break;
    case scene::Target::Kind::kFact:
      break;
  }
  if (b.entries.empty()) {
    // The menu's target is gone. Say so in a disabled entry.
    b.add("menu.gone", tr("It is no longer there"), "", std::nullopt,
          tr("It has arrived or been lost"));
  }
  std::vector<MenuItem> items;
  for (const Entry& entry : b.entries) items.push_back(entry.item);
  const int chosen = menu(c.gui, kId, c.state.menu_at, title, items);
  if (chosen < 0) return;
  const Chosen& does = b.entries[static_cast<std::size_t>(chosen)].does;
  if (const auto* page = std::get_if<NodePage>(&does)) {
    c.state.own<WatchState>().menu_page = *page;
    c.state.own<WatchState>().context_asked = c.state.own<WatchState>().menu_turns = true;
  } else if (const auto* typed = std::get_if<Typed>(&does)) {
    c.state.console.text = typed->text;
    c.state.console.focus = true;
    c.state.console.caret_to = typed->caret;
  } else if (const auto* stop = std::get_if<StopWhen>(&does)) {
    c.out.emplace_back(*stop);
  } else if (const auto* follow = std::get_if<Follow>(&does)) {
    c.out.emplace_back(*follow);
  } else if (const auto* lines = std::get_if<RunLines>(&does)) {
    c.state.playing = false;
    c.out.emplace_back(*lines);
  } else if (const auto* command = std::get_if<sim::Command>(&does)) {
    c.out.emplace_back(*command);
  }
}

}  // namespace ui

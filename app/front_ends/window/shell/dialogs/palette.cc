// The command palette, in which the user finds any action by typing a part of its name.
#include <algorithm>
#include <cstdint>

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/shortcuts.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/sharing/actions.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/watch/node_actions.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/support/characters/unicode.h"
#include "raft/node_name.h"

namespace ui {
namespace {

// Where an item has the words of the query. The best match comes first.
enum class PaletteMatch : std::uint8_t {
  kBeginning,
  kLabel,
  kName,
  kTip,
  kLessonTitle,
  kDisabled,
  kNone
};

struct Item {
  std::string label;
  Request request;
  std::string line{}, key{}, why_off{};
  std::string also{};         // the English label, which is searched too
  std::string name{}, tip{};  // of its action; these are searched too
  raft::NodeId database{};    // if set, the item saves this node's database instead
  bool is_lesson = false;
  PaletteMatch match = PaletteMatch::kNone;
};

// True if `hay` contains every word of the query.
bool fits(const std::string& hay, const std::string& query) {
  for (std::size_t start = 0; start < query.size();) {
    const std::size_t end = std::min(query.find(' ', start), query.size());
    if (end > start && hay.find(query.substr(start, end - start)) == std::string::npos)
      return false;
    start = end + 1;
  }
  return true;
}

std::string database_name(raft::NodeId node) { return raft::node_name(node) + ".sqlite"; }

PaletteMatch palette_match(const Item& item, const std::string& query) {
  using enum PaletteMatch;
  const std::string names =
      characters::in_small_letters(item.label + " " + item.line + " " + item.also);
  if (names.starts_with(query)) return kBeginning;
  if (fits(names, query)) return item.is_lesson ? kLessonTitle : kLabel;
  if (!fits(names + " " + characters::in_small_letters(item.name + " " + item.tip), query))
    return kNone;
  if (!item.why_off.empty()) return kDisabled;
  return fits(item.name, query) ? kName : kTip;
}

std::vector<Item> items_of(PanelContext& c, const std::string& text) {
  std::vector<Item> all;
  for (const ActionInfo& row : action_table()) {
    if (row.action == action::kPalette || row.action == action::kEscape) continue;
    all.push_back({tr(row.label), row.action, c.line_of(row.action),
                   working_key_of(row, c.state.shown), c.why_off(row.action),
                   std::string(row.label), std::string(row.action.name),
                   tr(row.what) + " " + std::string(row.what) + " " + std::string(row.more)});
  }
  const bool can_act = c.run.why_not(Needs::kActing).empty();
  for (const sim::NodeView& node : c.view.nodes) {
    for (const ActionInfo& row : action_table()) {
      const OnNode* action = row.on_node();
      if (!can_act || action == nullptr || action->any_node) continue;
      if (!why_node_off(row.action, node, c.view).empty()) continue;
      const auto command = node_command(row.action, node, c.view);
      if (command) all.push_back({named_label(*action, node), *command, scenario::print(*command)});
    }
  }
  if (can_act && !c.view.nodes.empty() && !c.state.shown.hides_run()) {
    const sim::Command read = presenting::next_read(c.view);
    all.push_back({tr("Read a key"), read, scenario::print(read)});
    for (const sim::NodeView& node : c.view.nodes) {
      if (node.unknown.disk || node.unknown.store) continue;
      all.push_back({.label = tr("Save {1}…", database_name(node.id)),
                     .request = action::kEscape,
                     .name = "node.database",
                     .database = node.id});
    }
  }
  for (const LessonEntry& entry : c.part<Guide>().lessons()) {
    all.push_back({entry.number.empty() ? tr("Lesson: {1}", entry.title)
                                        : tr("Lesson {1}: {2}", entry.number, entry.title),
                   OpenFile{entry.path}});
    all.back().is_lesson = true;
  }
  const std::string query = characters::in_small_letters(text.substr(0, 200));
  // "kill" also finds what "crash" finds.
  const std::string usual = scenario::usual_verb(query).text;
  std::vector<Item> out;
  for (Item& item : all) {
    item.match = palette_match(item, query);
    if (usual != query && palette_match(item, usual) <= PaletteMatch::kName)
      item.match = std::min(item.match, PaletteMatch::kName);
    if (item.match != PaletteMatch::kNone) out.push_back(std::move(item));
  }
  std::stable_sort(out.begin(), out.end(),
                   [](const Item& a, const Item& b) { return a.match < b.match; });
  if (can_act && query.find_first_not_of(' ') != std::string::npos) {
    if (!scenario::parse_words(text, &c.view).statements.empty())
      out.push_back({tr("Run this line"), RunLines{{text}}, text});
  }
  return out;
}

void run(PanelContext& c, const Item& item) {
  if (!item.why_off.empty()) {
    c.state.dialog.error = item.why_off;
    return;
  }
  c.state.dialog.open = Dialog::kNone;
  if (item.database == raft::kNoNode) return c.out.push_back(item.request);
  c.state.dialog.database = item.database;
  ask_where_to_write(c.state, Writing::kDatabase, database_name(item.database));
}

void draw_palette_row(Column& row, const Item& item) {
  const Type& type = row.type();
  const bool on = item.why_off.empty();
  row.line({piece::label(item.label, on ? type.body : colored(type.body, row.theme().ink3)),
            piece::fill(),
            on ? piece::text(item.line, type.small_code) : piece::text(item.why_off, type.faint),
            piece::key(item.key, on ? row.theme().ink2 : row.theme().ink3)});
}

}  // namespace

void draw_palette(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  const InputOptions options{.hint = tr("what to do: crash n2, sequence, heal, put x 1…"),
                             .focus = dialog.fresh,
                             .mono = false};
  const std::string before = dialog.path;
  bool enter = false;
  box.line({piece::input("palette.text", dialog.path, options, [&] { enter = true; })});
  if (before != dialog.path) {
    dialog.chosen = dialog.first = 0;
    dialog.error.clear();
  }
  const std::vector<Item> items = items_of(c, dialog.path);
  const auto clicked =
      box.pick_list({.count = items.size(),
                     .name = [&](std::size_t i) { return "palette:" + items[i].label; },
                     .row = [&](Column& row, std::size_t i) { draw_palette_row(row, items[i]); },
                     .empty = items.empty() ? tr("No action matches.") : ""});
  box.foot(Pieces{
      dialog.error.empty()
          ? piece::text(tr("Enter runs it, Up and Down choose, Esc closes"), box.type().faint)
          : piece::text(dialog.error, box.type().error)});
  if (clicked || (enter && !items.empty()))
    run(c, items[clicked.value_or(static_cast<std::size_t>(dialog.chosen))]);
}

}  // namespace ui

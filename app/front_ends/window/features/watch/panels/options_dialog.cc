// Session > Raft's options. Each control runs a `set` command for all nodes. In Draw logs, it
// sets the option for the run that will start there.
#include <algorithm>

#include "app/checking/drawn/saved.h"
#include "app/explaining/script/option_words.h"
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/dialogs.h"

namespace ui {
namespace {

struct OptionRow {  // NOLINT(*-member-init): always built with all its fields
  const char* key;
  std::initializer_list<const char*> values;  // empty: on or off
};

std::string option_value(const sim::ClusterView& view, raft::NodeId node, std::string_view key) {
  for (sim::OptionValue& option : sim::option_values(view.config, node)) {
    if (option.key == key) return std::move(option.value);
  }
  return "";
}

void draw_option(PanelContext& c, Column& box, const OptionRow& row) {
  const std::string value = c.state.shown.sets_up()
                                ? c.part<OptionsOfDrawing>().value(c, row.key)
                                : option_value(c.view, c.view.nodes.front().id, row.key);
  const bool same =
      c.state.shown.sets_up() ||
      std::all_of(c.view.nodes.begin(), c.view.nodes.end(), [&](const sim::NodeView& node) {
        return option_value(c.view, node.id, row.key) == value;
      });
  const auto set = [&c, key = row.key](const std::string& to) {
    return c.state.shown.sets_up() ? c.sends(c.part<OptionsOfDrawing>().set(key, to))
                                   : c.sends(sim::Command{sim::SetOption{{}, key, to}});
  };
  const std::string name = "option." + std::string(row.key);
  std::string hint = same ? script::option_meaning(row.key).text()
                          : tr("The nodes differ. A click sets all of them.");
  if (row.key == drawn::kDialectKey) hint = tr("The Raft of etcd, or that of the paper.");
  const bool is_figure_2 =
      c.state.shown.sets_up()
          ? c.part<OptionsOfDrawing>().value(c, std::string(drawn::kDialectKey)) == "figure-2"
          : c.view.config.is_figure_2();
  if (is_figure_2 && sim::is_fixed_in_figure_2(row.key))
    return box.row(row.key, tr("Figure 2 allows no other value."),
                   {piece::label(value, box.type().soft)});
  if (row.values.size() == 0) {
    return box.row(
        row.key, hint,
        {piece::toggle(name, same && value == "on", [set](bool on) { set(on ? "on" : "off")(); })});
  }
  std::vector<piece::Option> options;
  for (const char* const one : row.values) options.push_back({one, same && value == one, set(one)});
  const auto is_chosen = [](const piece::Option& option) { return option.chosen; };
  // A typed command may have set any other value.
  if (same && std::none_of(options.begin(), options.end(), is_chosen))
    options.push_back({value, true, set(value)});
  box.row(row.key, hint, {piece::choice(name, std::move(options))});
}

}  // namespace

void draw_options(PanelContext& c, DialogBox& box) {
  const OptionRow rows[] = {
      {"pre-vote", {}},
      {"check-quorum", {}},
      {"answer-old-terms", {}},
      {"election-tick", {"5", "10", "20", "50"}},
      {"heartbeat-tick", {"1", "2", "3", "5"}},
      {"apply-latency", {"0", "0.5", "2", "5"}},
      {"log-gc-count", {"0", "5", "20", "100"}},
  };
  if (c.state.dialog.fresh) c.state.console.error.clear();
  // A run keeps its dialect, so only a drawing offers the choice.
  if (c.state.shown.sets_up()) draw_option(c, box, {"dialect", {"etcd", "figure-2"}});
  for (const OptionRow& row : rows) draw_option(c, box, row);
  box.paragraph(c.state.console.error, box.type().error);
  box.foot({.no = tr("Close")});
}

}  // namespace ui

#include "app/presenting/what_if.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/class_picture/head.h"
#include "app/presenting/branches.h"
#include "app/presenting/live/class_offers.h"
#include "app/presenting/live/decide_again.h"
#include "app/simulation/cluster/dialect.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

using raft::Mistake;
using words::phrase;
using words::tr;
using words::tr_later;

constexpr const char* kWhatIfBranch = "what-if";
constexpr sim::DelayRange kSlowDelay{sim::ticks(2), sim::ticks(4)};
constexpr sim::Ratio kSheetLoss{1, 4};

bool is_slow_link(const sim::LinkQuality& link) { return link.delay.low >= kSlowDelay.low; }
bool is_lossy_link(const sim::LinkQuality& link) {
  return 10 * link.loss.numerator >= link.loss.denominator;
}

// A row of the sheet. It has one of `link`, `mistake` and `option`, or else it counts the nodes.
struct WhatIfRow {
  const char* name = "";  // an option's row has the option's key
  const char* heading = "";
  const char* question = "";
  const char* badge = "";  // if it is empty, the badge and the row name the option
  bool (*link)(const sim::LinkQuality&) = nullptr;
  std::optional<Mistake> mistake{};
  bool sim::NodeOptions::*option = nullptr;
};

constexpr std::array<WhatIfRow, 9> kWhatIfRows = {{
    {.name = "slow-network",
     .heading = tr_later("The world"),
     .question = tr_later("…the network is slow?"),
     .badge = tr_later("slow network"),
     .link = is_slow_link},
    {.name = "lost-messages",
     .question = tr_later("…messages get lost?"),
     .badge = tr_later("lost messages"),
     .link = is_lossy_link},
    {.name = "equal-timeouts",
     .question = tr_later("…all timeouts are equal?"),
     .badge = tr_later("equal timeouts"),
     .option = &sim::NodeOptions::equal_timeouts},
    {.question = tr_later("…we add or remove a node?")},
    {.name = "vote-not-stored",
     .heading = tr_later("Rules switched off"),
     .question = tr_later("…a vote is not stored?"),
     .badge = tr_later("storing the vote"),
     .mistake = Mistake::kVoteNotStored},
    {.name = "vote-without-log-check",
     .question = tr_later("…voters do not check the log?"),
     .badge = tr_later("the log check"),
     .mistake = Mistake::kVoteWithoutLogCheck},
    {.name = "commit-old-term-by-count",
     .question = tr_later("…a leader commits an old term’s entry by counting?"),
     .badge = tr_later("counting only in the own term"),
     .mistake = Mistake::kCommitOldTermByCount},
    {.name = "pre-vote",
     .heading = tr_later("The kind of Raft"),
     .question = tr_later("…nodes ask first?"),
     .option = &sim::NodeOptions::pre_vote},
    {.name = "check-quorum",
     .question = tr_later("…a lone leader quits?"),
     .option = &sim::NodeOptions::check_quorum},
}};

std::string button_name(const char* name) { return std::string(kSheetPrefix) + name; }

bool all_nodes_have(const sim::ClusterView& view, const WhatIfRow& row, bool value) {
  return std::all_of(view.nodes.begin(), view.nodes.end(),
                     [&](const sim::NodeView& node) { return node.options.*row.option == value; });
}

bool is_switched_on(const sim::ClusterView& view, const WhatIfRow& row) {
  if (row.option != nullptr) return all_nodes_have(view, row, true);
  if (row.mistake)
    return std::any_of(view.nodes.begin(), view.nodes.end(), [&row](const sim::NodeView& node) {
      return node.mistakes.has(*row.mistake);
    });
  return row.link != nullptr && !view.links.empty() &&
         std::all_of(view.links.begin(), view.links.end(),
                     [&row](const sim::LinkView& link) { return row.link(link.quality); });
}

// Returns an empty string if the switch works.
std::string why_no_switch(const sim::ClusterView& view, const WhatIfRow& row) {
  if (row.link != nullptr) return view.links.empty() ? tr("A single node has no links") : "";
  if (view.config.program != nullptr) return tr("Your own core has no such switch");
  const bool is_fixed = view.config.is_figure_2() && sim::is_fixed_in_figure_2(row.name);
  return is_fixed ? tr("Figure 2 has no such rule") : "";
}

// Switched off, the links are those of the run's last `network` again.
sim::Command link_command(const session::Session& session, const WhatIfRow& row, bool on) {
  sim::LinkQuality quality;
  for (const session::RecordedCommand& one : session.commands()) {
    if (const auto* network = one.as<sim::SetNetwork>())
      quality = sim::network_preset(network->preset).value_or(quality);
  }
  if (row.link(quality)) quality = {};
  if (on) quality = {kSlowDelay, kSheetLoss};
  sim::SetLink all;
  if (row.link == is_slow_link) {
    all.delay = quality.delay;
  } else {
    all.loss = quality.loss;
  }
  return all;
}

std::vector<sim::Command> switch_commands(session::Session& session, const WhatIfRow& row,
                                          bool on) {
  if (row.link != nullptr) return {link_command(session, row, on)};
  if (row.mistake) return {sim::SetMistake{*row.mistake, on, {}}};
  std::vector<sim::Command> all;
  // A lesson may have given one node a shorter timeout, so that it wins.
  std::set<std::uint64_t> timeouts;
  for (const sim::NodeView& node : session.view().nodes)
    timeouts.insert(node.options.election_tick);
  if (on && row.option == &sim::NodeOptions::equal_timeouts && timeouts.size() > 1)
    all.emplace_back(sim::SetOption{{}, "election-tick", std::to_string(*timeouts.rbegin())});
  all.emplace_back(sim::SetOption{{}, row.name, on ? "on" : "off"});
  return all;
}

Status give_commands(const std::vector<sim::Command>& commands, const WhatIf::Act& act) {
  for (const sim::Command& command : commands) RAFT_TRY(act(command));
  return ok();
}

// The links of a new node become as slow and as lossy as the others.
Result<std::vector<sim::Command>> member_commands(session::Session& session,
                                                  std::string_view button) {
  const sim::ClusterView& view = session.view();
  for (const QuickOffer& offer : class_member_offers(view)) {
    if (button != button_name(offer.name)) continue;
    if (!offer.command) return Error{Code::kUnavailable, offer.what};
    std::vector<sim::Command> all = with_sequels(view, *offer.command);
    for (const WhatIfRow& row : kWhatIfRows) {
      if (row.link != nullptr && is_switched_on(view, row))
        all.push_back(link_command(session, row, true));
    }
    return all;
  }
  return Error{Code::kNotFound, tr("There is no button “{1}” now", std::string(button))};
}

Status switch_on_branch(session::Session& session, const WhatIfRow& row, bool stands,
                        const WhatIf::Act& act) {
  const bool on = !is_switched_on(session.view(), row);
  const sim::Instant now = session.position().at;
  std::vector<TakenBack> since;
  if (stands) {
    RAFT_TRY_ASSIGN(since, go_before_decision(session));
  }
  RAFT_TRY(fork_as(session, kWhatIfBranch));
  RAFT_TRY(give_commands(switch_commands(session, row, on), act));
  play_again(session, since);
  session.run_until(now);
  // One of the repeated commands may have set the same thing.
  if (is_switched_on(session.view(), row) == on) return ok();
  return give_commands(switch_commands(session, row, on), act);
}

picture::SheetRow dialect_row(const sim::ClusterView& view) {
  picture::SheetRow row;
  row.label = tr("…it is the paper’s Raft, not etcd’s?");
  row.on = view.config.is_figure_2();
  const bool has_dialect = view.config.program == nullptr;
  const std::string what =
      has_dialect ? tr("Start a new run: {1}", sim::dialect_words(other_dialect(view)).text())
                  : tr("Your own core has no such switch");
  row.buttons = {{std::string(kDialectButton), row.label, what, has_dialect}};
  return row;
}

// Returns where the active branch has left the run without switches, if it has.
std::optional<session::Fork> first_what_if_fork(const session::Session& session) {
  std::optional<session::Fork> first;
  for (const session::Branch* branch = &session.branch(session.active_branch()); branch->fork;
       branch = &session.branch(branch->fork->parent)) {
    if (branch->name.starts_with(kWhatIfBranch)) first = branch->fork;
  }
  return first;
}

}  // namespace

picture::Sheet what_if_sheet(const sim::ClusterView& view, bool can_reset) {
  picture::Sheet sheet{
      {std::string(kResetButton), tr("Reset"),
       can_reset ? tr("Return to the run without your changes") : tr("You have changed nothing"),
       can_reset},
      {std::string(kCloseSheetButton), tr("Close")}};
  for (const WhatIfRow& row : kWhatIfRows) {
    picture::SheetRow& shown = sheet.rows.emplace_back();
    shown.heading = tr(row.heading);
    shown.label = tr(row.question);
    if (*row.name == '\0') {
      const raft::ConfState* members = view.members();
      shown.number = std::to_string(members == nullptr ? 0 : members->voters.size());
      if (is_changing_members(view)) shown.number += "…";
      for (const QuickOffer& offer : class_member_offers(view))
        shown.buttons.push_back(
            {button_name(offer.name), offer.label, offer.what, offer.command.has_value()});
      continue;
    }
    if (*row.badge == '\0') shown.term = row.name;
    shown.on = is_switched_on(view, row);
    shown.breaks_rule = row.mistake.has_value();
    const std::string why_not = why_no_switch(view, row);
    const std::string what = shown.on ? tr("Switch it off") : tr("Switch it on");
    shown.buttons = {
        {button_name(row.name), shown.label, why_not.empty() ? what : why_not, why_not.empty()}};
  }
  sheet.rows.push_back(dialect_row(view));
  return sheet;
}

raft::Dialect other_dialect(const sim::ClusterView& view) {
  return view.config.is_figure_2() ? raft::Dialect::kEtcd : raft::Dialect::kFigure2;
}

words::Phrase rules_off_words(const sim::ClusterView& view) {
  std::set<Mistake> on;
  for (const sim::NodeView& node : view.nodes) {
    for (const Mistake mistake : node.mistakes.list()) on.insert(mistake);
  }
  if (on.empty()) return {};
  if (on.size() > 1) return phrase("{1} rules are off", on.size());
  for (const WhatIfRow& row : kWhatIfRows) {
    if (row.mistake == *on.begin())
      return phrase("Rule off: {1}", words::Phrase::of_key(row.badge));
  }
  return phrase("Mistake on: {1}", raft::mistake_name(*on.begin()));
}

// An option counts as changed if the run began with its other value.
words::Phrase changes_words(const sim::ClusterView& view) {
  words::Phrase list;
  for (const WhatIfRow& row : kWhatIfRows) {
    // The links of a named network are as the run has chosen them.
    if (row.mistake || view.nodes.empty() || (row.link != nullptr && !view.network_preset.empty()))
      continue;
    const bool on = is_switched_on(view, row);
    if (row.option != nullptr ? !all_nodes_have(view, row, !(view.first_options.*row.option)) : !on)
      continue;
    const std::string_view key = row.name;
    words::Phrase item = on ? phrase("with {1}", key) : phrase("without {1}", key);
    if (on && *row.badge != '\0') item = words::Phrase::of_key(row.badge);
    list = list.empty() ? item : phrase("{1}, {2}", list, item);
  }
  if (!list.empty()) list = phrase("Changed: {1}", list);
  if (!view.config.is_figure_2()) return list;
  const words::Phrase dialect = sim::dialect_words(view.config.dialect());
  return list.empty() ? dialect : phrase("{1} · {2}", dialect, list);
}

void draw_badges_of(const scene::Pen& pen, const sim::ClusterView& view, const scene::Box& box) {
  const float scale = std::max(0.55F, box.w / 1800);
  picture::Content content;
  content.warning = rules_off_words(view);
  content.changes = changes_words(view);
  picture::draw_badges(picture::Brush(pen, {box.x, box.y}, scale), content,
                       {16, 0, box.w / scale - 32, 0});
}

Status WhatIf::press(session::Session& session, std::string_view button, bool stands,
                     const Act& act) {
  if (button == kDialectButton)
    return Error{Code::kUnavailable, tr("The other Raft needs a new run")};
  const auto* row =
      std::find_if(kWhatIfRows.begin(), kWhatIfRows.end(), [button](const WhatIfRow& one) {
        return *one.name != '\0' && button == button_name(one.name);
      });
  const lesson::Moment before = lesson::moment_of(session);
  const std::size_t branches = session.branches();
  const bool is_first = !can_reset(session);
  Status done = [&]() -> Status {
    if (row != kWhatIfRows.end()) {
      const std::string why_not = why_no_switch(session.view(), *row);
      if (!why_not.empty()) return Error{Code::kUnavailable, why_not};
      return switch_on_branch(session, *row, stands, act);
    }
    RAFT_TRY_ASSIGN(const std::vector<sim::Command> commands, member_commands(session, button));
    RAFT_TRY(fork_as(session, kWhatIfBranch));
    return give_commands(commands, act);
  }();
  if (!done) {
    RAFT_TRY(lesson::go_to_moment(session, before));
    if (session.branches() > branches) RAFT_TRY(session.delete_branch(branches));
    return done;
  }
  if (is_first) origin_ = before;
  first_fork_ = first_what_if_fork(session);
  return ok();
}

bool WhatIf::can_reset(const session::Session& session) {
  return first_what_if_fork(session).has_value();
}

Status WhatIf::reset(session::Session& session) const {
  const std::optional<session::Fork> fork = first_what_if_fork(session);
  if (!fork) return Error{Code::kUnavailable, tr("You have changed nothing")};
  if (fork == first_fork_ && !origin_.branch.empty() && lesson::go_to_moment(session, origin_))
    return ok();
  // An opened recording knows only where its branch begins.
  return session.open_branch(fork->parent, session::AtPosition{fork->at});
}

}  // namespace presenting

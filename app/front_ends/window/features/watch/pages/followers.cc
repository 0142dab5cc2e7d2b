// The part of the page "Node" that only a leader has: its followers, and the commit rule.
#include <algorithm>
#include <iterator>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

// Shows the ticks since the follower's last answer. They turn amber once they exceed the election
// timeout.
Piece answered_cell(const PanelContext& c, const Column& page, const sim::NodeView& leader,
                    const sim::ProgressView& row) {
  constexpr std::uint64_t kTick = sim::ticks(1).millis, kTenth = kTick / 10;
  constexpr std::uint64_t kLeastWithoutTenths = 10 * kTick;
  const scene::Style& style = page.type().small;
  if (!row.last_answer) return piece::label("–", style);
  const std::uint64_t now = c.view.position.at.millis;
  const std::uint64_t ago = now - std::min(now, row.last_answer->millis);
  std::string ticks = std::to_string(ago / kTick);
  if (ago < kLeastWithoutTenths) ticks += "." + std::to_string(ago % kTick / kTenth);
  const bool late = ago > leader.options.election_tick * kTick;
  return piece::right_aligned(tr("{1} ticks ago", ticks),
                              late ? colored(style, page.theme().warn) : style,
                              tr("{1} ticks ago", "0.0"));
}

Piece progress_cell(raft::ProgressState state, const Column& page) {
  const std::string word = state == raft::ProgressState::kReplicate ? tr("replicate")
                           : state == raft::ProgressState::kProbe   ? tr("probe")
                                                                    : tr("snapshot");
  // Reserve the width of "replicate", so that the columns do not move when the state changes.
  return piece::label(word, page.type().small, tr("replicate"));
}

void draw_progress_table(PanelContext& c, Column& page, const sim::NodeView& node) {
  const Type& type = page.type();
  const auto number = [&](std::uint64_t n) { return piece::label(std::to_string(n), type.code); };
  // The user's own program reports only match and next.
  const bool own = c.view.config.program != nullptr;
  const bool is_figure_2 = node.options.is_figure_2();
  std::vector<Pieces> rows;
  for (const sim::ProgressView& row : node.progress) {
    const raft::Progress& progress = row.progress;
    // A leader counts its appends only while it replicates.
    const bool counts = !own && progress.state == raft::ProgressState::kReplicate;
    rows.push_back(
        {piece::label(words::node_label(row.node), type.heading),
         askable(c, "node.ask:", number(progress.match.value),
                 why::Question{.asks = why::Asks::kMatch, .node = node.id, .peer = row.node}),
         number(progress.next.value)});
    if (!is_figure_2) {
      rows.back().push_back(own ? piece::label("–", type.soft)
                                : progress_cell(progress.state, page));
      rows.back().push_back(counts ? number(progress.inflights.count())
                                   : piece::label("–", type.code));
    }
    rows.back().push_back(answered_cell(c, page, node, row));
  }
  constexpr scene::Anchor kRight = scene::Anchor::kEnd;
  const std::vector<scene::Box> boxes =
      is_figure_2
          ? page.table(
                {{""}, {"matchIndex", kRight}, {"nextIndex", kRight}, {tr("last answer"), kRight}},
                rows)
          : page.table({{""},
                        {tr("match"), kRight},
                        {tr("next"), kRight},
                        {tr("state")},
                        {tr("in flight"), kRight},
                        {tr("last answer"), kRight}},
                       rows);
  auto box = boxes.begin();
  for (const sim::ProgressView& row : node.progress) {
    const std::string follower = words::node_label(row.node);
    // The match index has a tooltip of its own.
    if (c.gui.tip && c.gui.tip_owner.starts_with("node.ask:")) return;
    page.surface().tip(
        "node.progress." + follower, *box++,
        {tr("Match {1}: what {3} has acknowledged to {2}", row.progress.match.value,
            words::node_label(node.id), follower),
         is_figure_2
             ? tr("Match is certain, and next is a guess")
             : tr("Match is certain, and next is a guess. In flight: appends without an answer"),
         "§5.3"});
  }
}

struct VoterIndex {
  raft::NodeId node;
  raft::Index index;
};

// The last index that each voter holds, as far as the leader knows, largest first.
std::vector<VoterIndex> voter_indexes(const sim::NodeView& leader) {
  std::vector<VoterIndex> held;
  for (const raft::NodeId voter : leader.config.voters) {
    if (voter == leader.id) {
      held.push_back({voter, leader.durable});
      continue;
    }
    for (const sim::ProgressView& row : leader.progress) {
      if (row.node == voter) held.push_back({voter, row.progress.match});
    }
  }
  std::stable_sort(held.begin(), held.end(),
                   [](const VoterIndex& a, const VoterIndex& b) { return a.index > b.index; });
  return held;
}

// Returns a sentence that explains the leader's commit index. `held[middle]` has the largest index
// that a majority holds.
std::string commit_rule(const sim::NodeView& leader, const std::vector<VoterIndex>& held,
                        std::size_t middle) {
  constexpr const char* kOrdinals[] = {tr_later("commit = highest match of {1} voters"),
                                       tr_later("commit = second highest match of {1} voters"),
                                       tr_later("commit = third highest match of {1} voters"),
                                       tr_later("commit = fourth highest match of {1} voters"),
                                       tr_later("commit = fifth highest match of {1} voters")};
  const raft::Index index = held[middle].index;
  if (!leader.config.outgoing.empty()) return tr("joint: a majority of the old voters, too");
  const bool older = analysis::term_in_log(leader, std::max(index, leader.commit)) < leader.term;
  if (index > leader.commit) {
    return older ? tr("entry {1} is of an older term: not counted", index.value)
                 : tr("a majority holds entry {1}, but it is not committed", index.value);
  }
  if (index < leader.commit) {
    return older ? tr("commit {1} was known before it led", leader.commit.value)
                 : tr("commit {1} was reached earlier, and stays", leader.commit.value);
  }
  if (held.size() == 1) return tr("commit = what it holds itself");
  return tr(kOrdinals[std::min(middle, std::size(kOrdinals) - 1)], held.size());
}

// The voters' indexes in a row, with a frame around the one that became the commit index.
void draw_commit_box(Column& page, const sim::NodeView& node) {
  const Type& type = page.type();
  const std::vector<VoterIndex> held = voter_indexes(node);
  if (held.empty()) return;
  // Unless all voters' indexes are known, the median would not be the index that a majority holds.
  if (node.unknown.commit.is_covered() || node.unknown.majority ||
      held.size() != node.config.voters.size())
    return draw_covered_note(page);
  const std::size_t middle = analysis::majority_of(held.size()) - 1;
  const bool counted = held[middle].index == node.commit || !node.config.outgoing.empty();
  Pieces voters;
  for (const VoterIndex& voter : held) {
    const bool counts = counted && &voter == &held[middle];
    const scene::Style style = counts ? bold(colored(type.code, page.theme().accent)) : type.code;
    Piece pair = piece::joined({piece::label(words::node_label(voter.node), type.faint),
                                piece::label(std::to_string(voter.index.value), style)});
    voters.push_back(piece::grown(drawing::framed(std::move(pair), counts)));
  }
  const scene::Box box = page.padded(0, Gap::kSmall, [&](Column& card) {
    card.text(commit_rule(node, held, middle), type.small);
    card.flow(voters, Gap::kTight);
  });
  page.surface().tip(
      "node.commit_box", box,
      {tr("An entry is committed once a majority has stored it"),
       tr("Only entries of the leader's own term are counted; older ones follow along"), "§5.4.2"});
}

}  // namespace

void draw_followers(PanelContext& c, Column& page, const sim::NodeView& node) {
  const bool known = node.role == sim::RoleName::kLeader && !node.progress.empty();
  if (!known && !node.unknown.match) return;
  page.heading(tr("Followers as {1} knows them", words::node_label(node.id)));
  if (node.unknown.match) draw_covered_note(page);
  if (!known) return;
  draw_progress_table(c, page, node);
  draw_commit_box(page, node);
}

}  // namespace ui

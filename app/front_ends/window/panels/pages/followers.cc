// The part of the inspector that only a leader has: its followers, and the commit rule.
#include <algorithm>
#include <iterator>

#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/majority.h"

namespace ui {
namespace {

// Shows the ticks since the follower's last answer. Adds a warning if they exceed the election
// timeout.
Piece answered_cell(const PanelContext& c, const Column& page, const sim::NodeView& leader,
                    const sim::ProgressView& row) {
  constexpr std::uint64_t kTick = sim::ticks(1).millis, kTenth = kTick / 10;
  const scene::Style& code = page.type().code;
  if (!row.last_answer) return piece::label("–", code);
  const std::uint64_t now = c.view.position.at.millis;
  const std::uint64_t ago = now - std::min(now, row.last_answer->millis);
  const std::string text = std::to_string(ago / kTick) + "." + std::to_string(ago % kTick / kTenth);
  if (ago <= leader.options.election_tick * kTick) return piece::label(text, code);
  const scene::Color warn = page.theme().warn;
  return piece::joined({drawing::warning(warn, false), piece::label(text, colored(code, warn))});
}

Piece progress_cell(raft::ProgressState state, const Type& type) {
  const std::string word = state == raft::ProgressState::kReplicate ? tr("replicate")
                           : state == raft::ProgressState::kProbe   ? tr("probe")
                                                                    : tr("snapshot");
  // Reserve the width of "replicate", so that the columns do not move when the state changes.
  return piece::joined(
      {drawing::progress_sign(state), piece::label(word, type.small, tr("replicate"))});
}

void draw_progress_table(PanelContext& c, Column& page, const sim::NodeView& node) {
  const Type& type = page.type();
  const auto number = [&](std::uint64_t n) { return piece::label(std::to_string(n), type.code); };
  // The user's own program reports only match and next.
  const bool own = c.view.config.program != nullptr;
  std::vector<Pieces> rows;
  for (const sim::ProgressView& row : node.progress) {
    const raft::Progress& progress = row.progress;
    rows.push_back({piece::label(scene::node_label(row.node), type.heading),
                    number(progress.match.value), number(progress.next.value),
                    own ? piece::label("–", type.soft) : progress_cell(progress.state, type),
                    own ? piece::label("–", type.code) : number(progress.inflights.count()),
                    answered_cell(c, page, node, row)});
  }
  // A narrow pane drops this heading, to leave more room for the state.
  const std::string first_head = c.layout.tabbed ? "" : tr("node");
  constexpr scene::Anchor kRight = scene::Anchor::kEnd;
  const std::vector<scene::Box> boxes = page.table({{first_head},
                                                    {tr("match"), kRight},
                                                    {tr("next"), kRight},
                                                    {tr("state")},
                                                    {tr("in flight"), kRight},
                                                    {tr("answered"), kRight}},
                                                   rows);
  auto box = boxes.begin();
  for (const sim::ProgressView& row : node.progress) {
    const std::string follower = scene::node_label(row.node);
    page.surface().tip(
        "inspector.progress." + follower, *box++,
        {tr("Match {1}: what {3} has acknowledged to {2}", row.progress.match.value,
            scene::node_label(node.id), follower),
         tr("Match is certain, next is a guess. Answered: ticks since its last answer"), "§5.3"});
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
  constexpr const char* kOrdinals[] = {tr_later("commit = largest of what {1} hold"),
                                       tr_later("commit = second largest of what {1} hold"),
                                       tr_later("commit = third largest of what {1} hold"),
                                       tr_later("commit = fourth largest of what {1} hold"),
                                       tr_later("commit = fifth largest of what {1} hold")};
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
    Piece pair = piece::joined({piece::label(scene::node_label(voter.node), type.faint),
                                piece::label(std::to_string(voter.index.value), style)});
    voters.push_back(piece::grown(drawing::framed(std::move(pair), counts)));
  }
  const scene::Box box = page.card({.fill = page.theme().sunken}, [&](Column& card) {
    card.text(commit_rule(node, held, middle), type.small);
    card.flow(voters);
  });
  page.surface().tip(
      "inspector.commit_box", box,
      {tr("An entry is committed once a majority holds it durably"),
       tr("Only entries of the leader's own term are counted; older ones follow along"), "§5.4.2"});
}

}  // namespace

void draw_followers(PanelContext& c, Column& page, const sim::NodeView& node) {
  const bool known = node.role == sim::RoleName::kLeader && !node.progress.empty();
  if (!known && !node.unknown.match) return;
  page.rule();
  page.heading(tr("Followers as {1} knows them", scene::node_label(node.id)));
  if (node.unknown.match) draw_covered_note(page);
  if (!known) return;
  draw_progress_table(c, page, node);
  draw_commit_box(page, node);
}

}  // namespace ui

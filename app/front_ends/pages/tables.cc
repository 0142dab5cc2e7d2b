#include "app/front_ends/pages/tables.h"

#include <algorithm>
#include <set>

#include "app/explaining/explain/answers.h"
#include "app/front_ends/pages/html.h"
#include "app/pictures/scene/log_cells.h"
#include "app/support/words/tr.h"

namespace pages {
namespace {

using lesson::Coverable;
using scene::figure_text;
using words::tr;
// The first row holds the heads. The first cell of each other row names that row.
using Table = std::vector<std::vector<std::string>>;

const std::string kNothing = "–";

std::string table_html(const std::string& caption, const Table& table) {
  std::string html = text_in("caption", "", caption);
  for (const auto& row : table) {
    std::string cells;
    for (const std::string& cell : row)
      cells += text_in(&row == &table.front() || &cell == &row.front() ? "th" : "td", "", cell);
    html += element("tr", "", cells);
  }
  return element("div",
                 R"( class="table" tabindex="0" role="group")" + attribute("aria-label", caption),
                 element("table", "", html));
}

void drop_empty_columns(Table& table) {
  for (std::size_t column = table.front().size(); column-- > 1;) {
    const auto empty = [column](const auto& row) {
      return row[column] == kNothing || row[column] == "0";
    };
    if (!std::all_of(table.begin() + 1, table.end(), empty)) continue;
    for (auto& row : table) row.erase(row.begin() + static_cast<std::ptrdiff_t>(column));
  }
}

std::string nodes_table(const sim::ClusterView& view, bool disks) {
  Table table = {{tr("node"), tr("role"), tr("term"), tr("vote"), tr("last"), tr("durable"),
                  tr("commit"), tr("applied"), tr("timer"), tr("next"), tr("match")}};
  const sim::NodeView* leader = view.node(view.leader);
  for (const sim::NodeView& node : view.nodes) {
    const sim::Unknown& hidden = node.unknown;
    const bool waits = !disks && node.timer && node.role != sim::RoleName::kLeader;
    table.push_back(
        {scene::node_label(node.id), scene::role_label(node),
         figure_text(node.term.value, hidden.term),
         hidden.vote                  ? "?"
         : node.vote == raft::kNoNode ? kNothing
                                      : scene::node_label(node.vote),
         figure_text(node.last.value, hidden.last), figure_text(node.durable.value, hidden.durable),
         figure_text(node.commit.value, hidden.commit),
         figure_text(node.applied.value, hidden.applied),
         waits ? std::to_string(node.timer->elapsed) + "/" + std::to_string(node.timer->limit)
               : kNothing,
         kNothing, kNothing});
    if (leader == nullptr || disks) continue;
    for (const sim::ProgressView& peer : leader->progress) {
      if (peer.node != node.id) continue;
      table.back().end()[-2] = figure_text(peer.progress.next.value, leader->unknown.match);
      table.back().end()[-1] = figure_text(peer.progress.match.value, leader->unknown.match);
    }
  }
  drop_empty_columns(table);
  return table_html(tr("The nodes"), table);
}

std::string stores_table(const sim::ClusterView& view) {
  constexpr std::size_t kMostKeys = 8, kMostBytes = 40;
  std::set<std::string> keys;
  for (const sim::NodeView& node : view.nodes) {
    for (auto row = node.rows->begin(); row != node.rows->end() && keys.size() < kMostKeys; ++row)
      keys.insert(row->first);
  }
  Table table = {{tr("node"), tr("applied")}};
  table[0].insert(table[0].end(), keys.begin(), keys.end());
  for (const sim::NodeView& node : view.nodes) {
    table.push_back(
        {scene::node_label(node.id), figure_text(node.applied.value, node.unknown.applied)});
    for (const std::string& key : keys) {
      const auto row = node.rows->find(key);
      table.back().push_back(node.unknown.store        ? "?"
                             : row == node.rows->end() ? kNothing
                             : row->second.value.size() > kMostBytes
                                 ? tr("{1} bytes", row->second.value.size())
                                 : row->second.value);
    }
  }
  return table_html(tr("The stores"), table);
}

std::string requests_table(session::Session& run, const sim::ClusterView& view,
                           const lesson::Covers& covers) {
  constexpr std::size_t kMostRows = 6;
  if (view.requests.size() == 0) return "";
  Table table = {{tr("id"), tr("client"), tr("request"), tr("node"), tr("answer")}};
  for (std::size_t i =
           view.requests.size() - std::min<std::size_t>(view.requests.size(), kMostRows);
       i < view.requests.size(); ++i) {
    const sim::RequestView& request = view.requests[i];
    const explain::Answer answer = explain::answer_of(view.requests, request, run.history_known());
    // The verdict on an answer comes from a check.
    const bool plain = covers.hides(Coverable::kChecks) && request.outcome == sim::Outcome::kOk;
    std::string heard =
        tr(explain::verdict_name(plain ? explain::AnswerVerdict::kOk : answer.verdict));
    if (sim::is_read(request.request.operation) && !answer.value.empty())
      heard = answer.value + ", " + heard;
    table.push_back({"r" + std::to_string(request.id), "c" + std::to_string(request.client),
                     sim::describe(request.request),
                     answer.node == raft::kNoNode ? kNothing : scene::node_label(answer.node),
                     heard});
  }
  return table_html(tr("The clients' requests"), table);
}

std::string checks_html(const std::vector<check::Violation>& violations) {
  std::string html;
  for (const check::Violation& violation : violations)
    html += text_in("p", "aside broken", violation_words(violation));
  return html.empty() ? text_in("p", "aside", tr("No property is violated so far.")) : html;
}

}  // namespace

std::string tables_html(const Section& section, const lesson::Covers& covers) {
  session::Session& run = *section.run;
  const std::vector<check::Violation> violations = violations_so_far(run);
  const sim::ClusterView view = covers.seen(run.view());
  const std::string hidden = text_in("p", "aside", tr("Hidden until you answer"));
  std::string html;
  if (section.names_panel("inspector") || section.names_panel("disk"))
    html += nodes_table(view, !section.names_panel("inspector"));
  if (section.names_panel("store")) html += stores_table(view);
  if (section.names_panel("clients"))
    html += covers.hides(Coverable::kClients) ? hidden : requests_table(run, view, covers);
  if (section.names_panel("checks"))
    html += covers.hides(Coverable::kChecks) ? hidden : checks_html(violations);
  return html;
}

}  // namespace pages

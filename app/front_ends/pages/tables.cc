#include "app/front_ends/pages/tables.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <utility>

#include "app/explaining/explain/answers.h"
#include "app/front_ends/pages/canvas.h"
#include "app/front_ends/pages/html.h"
#include "app/presenting/for_class/subject.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace pages {
namespace {

using presenting::Section;

using lesson::Coverable;
using words::figure_text;
using words::tr;
// The first row holds the heads. The first cell of each other row names that row.
using Table = std::vector<std::vector<std::string>>;

const std::string kNothing = "–";

std::string rows_html(const Table& table) {
  std::string html;
  for (const auto& row : table) {
    std::string cells;
    for (const std::string& cell : row)
      cells += text_in(&row == &table.front() || &cell == &row.front() ? "th" : "td", "", cell);
    html += element("tr", "", cells);
  }
  return html;
}

std::string table_html(const std::string& caption, const Table& table) {
  return element("div",
                 R"( class="table" tabindex="0" role="group")" + attribute("aria-label", caption),
                 element("table", "", text_in("caption", "", caption) + rows_html(table)));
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

// The conditions of options and the word `show` use these names, too, but "on disk" is `durable`.
constexpr std::array kNodeColumns = {
    words::tr_later("node"),   words::tr_later("role"),    words::tr_later("term"),
    words::tr_later("vote"),   words::tr_later("last"),    words::tr_later("on disk"),
    words::tr_later("commit"), words::tr_later("applied"), words::tr_later("timer"),
    words::tr_later("next"),   words::tr_later("match")};

bool has_word(std::string_view text, std::string_view word) {
  const auto goes_on = [text](std::size_t at) {
    return at < text.size() &&
           (text[at] == '-' || std::isalpha(static_cast<unsigned char>(text[at])) != 0);
  };
  for (std::size_t at = text.find(word); at != std::string_view::npos;
       at = text.find(word, at + 1)) {
    if (!goes_on(at - 1) && !goes_on(at + word.size())) return true;
  }
  return false;
}

// If a question tests an index, the table keeps only the columns that the section speaks of.
void keep_needed_columns(Table& table, const Section& section) {
  std::string tested, said;
  for (const lesson::Predict* question : section.questions) {
    said += lesson::plain(question->question) + " ";
    for (const lesson::Choice& choice : question->choices) {
      if (choice.holds) tested += scenario::print(*choice.holds) + " ";
    }
  }
  const auto is_tested = [&tested](std::string_view name) { return has_word(tested, name); };
  if (!is_tested("commit") && !is_tested("match") && !is_tested("last") && !is_tested("stabled"))
    return;
  // A leader's commit index follows from its match indexes.
  if (is_tested("commit")) tested += "match ";
  tested += "node role term " + section.focus->source;
  if (is_tested("stabled")) tested += " on disk";
  for (const lesson::Part& piece : section.parts) {
    const auto* prose = std::get_if<lesson::Prose>(&piece);
    if (prose == nullptr) continue;
    for (const lesson::Block& block : prose->blocks) said += lesson::plain(block.text) + " ";
  }
  for (std::size_t column = kNodeColumns.size(); column-- > 0;) {
    if (is_tested(kNodeColumns[column]) || has_word(said, table.front()[column])) continue;
    for (auto& row : table) row.erase(row.begin() + static_cast<std::ptrdiff_t>(column));
  }
}

// A phone has room for six columns. Further ones get a second table, which names the rows again.
std::string tables_of(const std::string& caption, Table table) {
  constexpr std::ptrdiff_t kMostColumns = 6;
  if (std::ssize(table.front()) <= kMostColumns) return table_html(caption, table);
  Table rest;
  for (auto& row : table) {
    rest.push_back({row.front()});
    rest.back().insert(rest.back().end(), row.begin() + kMostColumns, row.end());
    row.resize(kMostColumns);
  }
  return table_html(caption, table) + tables_of(tr("{1}, continued", caption), std::move(rest));
}

std::string nodes_table(const sim::ClusterView& view, const Section& section) {
  const bool disks = !section.names_panel("inspector") && !section.names_panel("node");
  Table table(1);
  for (const char* name : kNodeColumns) table.front().push_back(tr(name));
  const sim::NodeView* leader = view.node(view.leader);
  for (const sim::NodeView& node : view.nodes) {
    const sim::Unknown& hidden = node.unknown;
    const bool waits = !disks && node.timer && node.role != sim::RoleName::kLeader;
    table.push_back(
        {words::node_label(node.id), words::role_label(node),
         figure_text(node.term.value, hidden.term),
         hidden.vote                  ? "?"
         : node.vote == raft::kNoNode ? kNothing
                                      : words::node_label(node.vote),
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
  keep_needed_columns(table, section);
  drop_empty_columns(table);
  return tables_of(tr("The nodes"), std::move(table));
}

Table progress_of_followers(const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  if (leader == nullptr) return {};
  Table table = {{tr("node"), tr("next"), tr("match")}};
  for (const sim::ProgressView& peer : leader->progress) {
    if (peer.node == leader->id) continue;
    table.push_back({words::node_label(peer.node),
                     figure_text(peer.progress.next.value, leader->unknown.match),
                     figure_text(peer.progress.match.value, leader->unknown.match)});
  }
  return table;
}

// After the node and its applied index, each key has a column.
Table stores_of(const sim::ClusterView& view) {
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
        {words::node_label(node.id), figure_text(node.applied.value, node.unknown.applied)});
    for (const std::string& key : keys) {
      const auto row = node.rows->find(key);
      table.back().push_back(node.unknown.store        ? "?"
                             : row == node.rows->end() ? kNothing
                             : row->second.value.size() > kMostBytes
                                 ? tr("{1} bytes", row->second.value.size())
                                 : row->second.value);
    }
  }
  return table;
}

std::string stores_table(const sim::ClusterView& view, bool pictured) {
  constexpr std::size_t kColumnsForOneKey = 3;
  const Table table = stores_of(view);
  return pictured && table.front().size() <= kColumnsForOneKey
             ? ""
             : table_html(tr("The stores"), table);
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
                     answer.node == raft::kNoNode ? kNothing : words::node_label(answer.node),
                     heard});
  }
  return table_html(tr("The clients' requests"), table);
}

std::string checks_html(const std::vector<check::Violation>& violations) {
  std::string html;
  for (const check::Violation& violation : violations)
    html += text_in("p", "aside broken", violation_words(violation));
  return html.empty() ? text_in("p", "aside", tr("No check is violated so far.")) : html;
}

}  // namespace

std::string beat_values_html(const presenting::Section& section) {
  const lesson::Focus* focus = section.pointed;
  if (focus == nullptr || !section.stretches.empty() || !section.questions.empty() ||
      section.scene->needs(section.rest_cue).form != picture::Form::kRows)
    return "";
  const sim::ClusterView view = section.covers.seen(section.run->view());
  Table by_node;
  if (presenting::shows_value(*focus, "match")) by_node = progress_of_followers(view);
  if (presenting::names_panel(*focus, "store")) by_node = stores_of(view);
  if (by_node.empty()) return "";
  // A column for each node takes less height than a row.
  Table turned(by_node.front().size());
  for (const auto& row : by_node) {
    for (std::size_t column = 0; column < row.size(); ++column)
      turned[column].push_back(row[column]);
  }
  return element("table", R"( class="values" aria-hidden="true")", rows_html(turned));
}

std::string tables_html(const presenting::Section& section, const lesson::Covers& covers,
                        bool pictured_stores) {
  session::Session& run = *section.run;
  const std::vector<check::Violation> violations = violations_so_far(run);
  const sim::ClusterView view = covers.seen(run.view());
  const std::string hidden = text_in("p", "aside", tr("Hidden until you answer"));
  std::string html;
  if (section.names_panel("inspector") || section.names_panel("node") ||
      section.names_panel("disk"))
    html += nodes_table(view, section);
  if (section.names_panel("store")) html += stores_table(view, pictured_stores);
  if (section.names_panel("clients"))
    html += covers.hides(Coverable::kClients) ? hidden : requests_table(run, view, covers);
  if (section.names_panel("checks"))
    html += covers.hides(Coverable::kChecks) ? hidden : checks_html(violations);
  return html;
}

}  // namespace pages

#include "app/checking/drawn/reader.h"

#include <algorithm>

#include "app/checking/drawn/open_terms.h"
#include "app/checking/drawn/text/json_logs.h"
#include "app/checking/drawn/text/lines.h"
#include "app/checking/drawn/text/log_rows.h"
#include "app/checking/drawn/text/matching.h"
#include "app/checking/drawn/text/node_names.h"
#include "app/checking/drawn/text/row_values.h"
#include "app/simulation/cluster/view.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/lines.h"
#include "raft/node_name.h"

namespace drawn {
namespace {

bool is_boot_line(std::string_view line) {
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  return line.starts_with("boot ") || line.starts_with("boot\t");
}

// What a line such as `crash followers` needs to know. In a drawing, nobody leads.
sim::ClusterView nodes_of(const Drawing& drawing) {
  sim::ClusterView view;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    sim::NodeView& node = view.nodes.emplace_back();
    node.id = id_of(place);
    node.role = sim::RoleName::kFollower;
    node.state = drawing[place].down ? sim::NodeState::kDown : sim::NodeState::kUp;
  }
  return view;
}

// If the scenario does nothing but crash nodes and set options, those nodes are drawn as down.
Drawing drawing_of_script(const scenario::Script& script) {
  Drawing drawing = drawing_of(script.config);
  for (const scenario::Statement& written : script.statements) {
    const auto meant = scenario::resolve(written, nodes_of(drawing));
    if (!meant) return all_up(std::move(drawing));
    for (const scenario::Statement& statement : *meant) {
      const sim::Command* command = scenario::known_command(statement);
      if (std::get_if<sim::SetOption>(command) != nullptr) continue;
      const auto* crash = std::get_if<sim::Crash>(command);
      if (crash == nullptr || crash->at != sim::CrashPoint::kNow ||
          crash->node.value > drawing.size())
        return all_up(std::move(drawing));
      drawing[static_cast<std::size_t>(crash->node.value - 1)].down = true;
    }
  }
  return drawing;
}

Drawing with_open_terms(Drawing drawing, const std::vector<std::string_view>& lines) {
  for (const std::string_view line : lines) {
    if (!line.starts_with(kOpenTermsLine)) continue;
    for (std::size_t place = 0; place < drawing.size(); ++place)
      drawing[place].term_open = line.find(raft::node_name(id_of(place))) != std::string_view::npos;
    return with_lowest_terms(std::move(drawing));
  }
  return drawing;
}

// Between logs without names, a blank line may be meant as an empty log.
void remark_on_blank_lines(const Rows& rows, const std::vector<std::string_view>& lines,
                           Remarks& remarks) {
  for (const Row& row : std::span(rows).subspan(1)) {
    const std::uint64_t above = row.place.line - 1;
    if (!row.name.text.empty() || above == 0 ||
        lines[static_cast<std::size_t>(above - 1)].find_first_not_of(' ') != std::string_view::npos)
      continue;
    remarks.push_back(
        words::phrase("Line {1} is blank, and is skipped. Write - for an empty log.", above));
  }
}

Result<Drawing> drawing_of_lines(std::vector<std::string_view> lines, const scenario::Place& start,
                                 Remarks& remarks) {
  const auto answers = std::find(lines.begin(), lines.end(), kFirstQuestion);
  if (answers != lines.end() && lines.front().starts_with("n1 in term "))
    lines.erase(answers, lines.end());
  RAFT_TRY_ASSIGN(Rows all, rows_of(lines, start.file, remarks));
  RAFT_TRY_ASSIGN(Rows rows, log_rows(std::move(all), remarks));
  if (rows.empty())
    return error_at(start, "there is no log; write one on each line, such as n1: 1 1 4");
  if (rows.size() > sim::kMaxNodes)
    return error_at(rows[sim::kMaxNodes].place,
                    "a drawing has at most " + std::to_string(sim::kMaxNodes) + " logs");
  remark_on_blank_lines(rows, lines, remarks);
  RAFT_TRY(order_by_name(rows, remarks));
  return drawing_of_rows(rows, remarks);
}

}  // namespace

Result<Drawing> read_drawing(std::string_view text, std::string_view file,
                             std::vector<words::Phrase>* remarks) {
  const scenario::Place start{std::string(file), 1, 1};
  if (text.size() > kMostTextBytes) return error_at(start, "a drawing has at most 1 MiB of text");
  if (text.find('\0') != std::string_view::npos)
    return error_at(start, "this is no text; write each log on a line, such as n1: 1 1 4");
  const std::vector<std::string_view> lines = characters::lines_of(text);
  // A drawing may have commit indexes in either dialect, so its dialect's line counts as a comment.
  std::string in_etcd(text);
  for (const std::string_view line : lines) {
    if (line.starts_with("dialect figure-2"))
      in_etcd[static_cast<std::size_t>(line.data() - text.data())] = '#';
  }
  const Result<scenario::Script> script = scenario::parse_script(in_etcd, file);
  if (any_in(lines, is_boot_line)) {
    if (!script) return script.error();
    return with_open_terms(drawing_of_script(*script), lines);
  }
  if (script && !script->statements.empty())
    return error_at(start,
                    "this is a scenario without boot lines, so it draws no logs; add lines such as "
                    "boot n1 log=1,1,4");
  RAFT_TRY_ASSIGN(std::optional<Drawing> drawing, read_json_logs(text, start));
  Remarks found;
  if (!drawing) {
    RAFT_TRY_ASSIGN(drawing, drawing_of_lines(lines, start, found));
  }
  if (remarks != nullptr) remarks->insert(remarks->end(), found.begin(), found.end());
  return with_lowest_terms(*std::move(drawing));
}

}  // namespace drawn

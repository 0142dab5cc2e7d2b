#include "app/explaining/script/completion_words.h"

#include <algorithm>
#include <utility>

#include "app/explaining/script/written_line.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/scenario/lexer.h"
#include "app/simulation/scenario/text.h"
#include "raft/node_name.h"

namespace script {
namespace {

// Completion runs in every frame, so it looks at few keys and requests, and skips long texts.
constexpr std::size_t kMostLookedAt = 30, kLongestOffered = 400;

void add_printed_value(const std::string& value, Candidates& out) {
  if (value.size() <= kLongestOffered) out.push_back(scenario::printed_value(value));
}

// Returns the latest requests with short texts, newest first.
std::vector<sim::Request> latest_requests(const Surroundings& around) {
  std::vector<sim::Request> latest;
  if (around.view == nullptr) return requests_above(around);
  const sim::Requests& all = around.view->requests;
  for (std::size_t i = all.size(); i > 0 && i + kMostLookedAt > all.size(); --i) {
    if (all[i - 1].request.value.size() <= kLongestOffered) latest.push_back(all[i - 1].request);
  }
  return latest;
}

}  // namespace

std::vector<sim::Request> requests_above(const Surroundings& around) {
  std::vector<sim::Request> requests;
  for (const std::string_view line : around.above) {
    const auto statement = first_statement(line.size() <= kLongestOffered ? line : "");
    if (!statement) continue;
    if (const auto* request =
            std::get_if<sim::Request>(std::get_if<sim::Command>(&statement->what)))
      requests.push_back(*request);
  }
  return requests;
}

void add_node_names(const Surroundings& around, Candidates& out, const std::string& before) {
  for (raft::NodeId id{1}; id.value <= sim::kMaxNodes; ++id.value) {
    if (around.view == nullptr ? id.value <= around.nodes : around.view->node(id) != nullptr)
      out.push_back(before + raft::node_name(id));
  }
}

void add_link_names(const Surroundings& around, Candidates& out) {
  Candidates nodes;
  add_node_names(around, nodes);
  for (const std::string& from : nodes) {
    for (const std::string& to : nodes) {
      if (from != to) out.push_back(from + "->" + to);
    }
  }
}

void add_known_keys(const Surroundings& around, std::string_view typed, Candidates& out) {
  for (const sim::Request& request : latest_requests(around)) {
    if (request.operation != sim::Operation::kReadIndex) add_printed_value(request.key, out);
  }
  if (around.view == nullptr) return;
  const sim::NodeView* const node = analysis::newest_store(*around.view);
  if (node == nullptr) return;
  auto row = node->rows->lower_bound(std::string(typed.substr(typed.starts_with('"') ? 1 : 0)));
  for (std::size_t i = 0; i < kMostLookedAt && row != node->rows->end(); ++i, ++row)
    add_printed_value(row->first, out);
}

void add_known_values(const Surroundings& around, std::string_view key, Candidates& out) {
  const scenario::LexedLine lexed = scenario::lex(key);
  const std::string plain = lexed.tokens.empty() ? "" : lexed.tokens.front().text;
  for (std::size_t i = 0; around.view != nullptr && i < around.view->nodes.size(); ++i) {
    if (const kv::Row* row = analysis::stored_row(around.view->nodes[i], plain))
      add_printed_value(row->value, out);
  }
  for (const sim::Request& request : latest_requests(around)) {
    if (request.operation == sim::Operation::kPut && request.key == plain)
      add_printed_value(request.value, out);
  }
  out.emplace_back("absent");
}

void keep_continuations(std::string_view typed, Candidates& candidates) {
  Candidates kept;
  for (std::string& word : candidates) {
    if (word.starts_with(typed) && word != typed && std::count(kept.begin(), kept.end(), word) == 0)
      kept.push_back(std::move(word));
  }
  candidates = std::move(kept);
}

TypedSoFar::TypedSoFar(std::string_view text) : last(text.substr(text.size())) {
  const WrittenWords written(text);
  words = written.words;
  in_comment = written.comment < text.size();
  if (words.empty() || words.back() == "(" || words.back() == "{" ||
      written.offset_of(words.back()) + words.back().size() < text.size())
    return;
  last = words.back();
  words.pop_back();
}

}  // namespace script

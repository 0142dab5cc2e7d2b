// Parses a whole file. The header lines become the configuration, and the rest become statements.
#include <algorithm>
#include <map>
#include <set>

#include "app/simulation/cluster/config.h"
#include "app/simulation/scenario/advice.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

Error error_at(const Place& place, std::string_view message) {
  return {Code::kInvalidArgument, place.text() + ": " + std::string(message)};
}

// Limits memory: each statement takes a few hundred bytes, however short its line is.
constexpr std::uint64_t kMostLines = 1'000'000;
// The longest allowed line. It fits a `cas` with two values of 1 MiB, even if each byte is written
// as \xHH.
constexpr std::size_t kMostLineBytes = 16u << 20;

struct HeaderSet {
  sim::SetOption option;
  Place place;
};

class ScriptParser {
 public:
  ScriptParser(std::string_view file, std::uint64_t nodes) : file_(file) {
    script_.config.nodes = nodes;
  }

  Result<Script> run(std::string_view text) {
    constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
    if (text.substr(0, 3) == kByteOrderMark) text.remove_prefix(3);
    const auto lines = static_cast<std::uint64_t>(std::count(text.begin(), text.end(), '\n'));
    if (lines > kMostLines) {
      return error_at({file_, kMostLines + 1, 1}, "a scenario has at most " +
                                                      std::to_string(kMostLines) +
                                                      " lines, and this " + std::to_string(lines));
    }
    std::uint64_t line_number = 0;
    while (!text.empty()) {
      const std::size_t end = text.find('\n');
      RAFT_TRY(take_line(text.substr(0, end), ++line_number));
      text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
    }
    RAFT_TRY(close_header());
    return std::move(script_);
  }

 private:
  Status take_line(std::string_view line, std::uint64_t number) {
    if (line.size() > kMostLineBytes) {
      return error_at({file_, number, 1}, "the line is longer than 16 MiB");
    }
    ParsedWords parsed = parse_words(line, nullptr, file_, number);
    if (parsed.error) {
      const std::string& message = parsed.error->message;
      // The lexer's errors say what to write instead.
      const bool has_advice = message.ends_with('?') || words_of_line(line).empty();
      return error_at({file_, number, parsed.error->column},
                      message + (has_advice ? "" : "; try: " + offer_for(line, nullptr)));
    }
    for (Statement& statement : parsed.statements) RAFT_TRY(take_statement(statement));
    return ok();
  }

  Status take_statement(Statement& statement) {
    if (!statement.unresolved.empty()) {
      RAFT_TRY(close_header());
      script_.statements.push_back(std::move(statement));
      return ok();
    }
    if (const auto* seed = std::get_if<Seed>(&statement.what)) {
      script_.config.seed = seed->seed;
      return header_line(statement.place, "seed");
    }
    if (const auto* nodes = std::get_if<Nodes>(&statement.what)) {
      script_.config.nodes = nodes->nodes;
      script_.nodes_given = true;
      return header_line(statement.place, "nodes");
    }
    if (const auto* rules = std::get_if<Rules>(&statement.what)) {
      script_.config.rules = rules->rules;
      return header_line(statement.place, "rules");
    }
    if (const auto* images = std::get_if<DiskImages>(&statement.what)) {
      script_.disk_images = images->folder;
      script_.disk_images_place = statement.place;
      return header_line(statement.place, "disk-images");
    }
    if (const auto* boot = std::get_if<sim::Boot>(&statement.what)) {
      boots_.emplace(boot->node, std::pair(*boot, statement.place));
      return header_line(statement.place, "boot " + raft::node_name(boot->node));
    }
    const auto* command = std::get_if<sim::Command>(&statement.what);
    const auto* set = std::get_if<sim::SetOption>(command);
    if (set && !header_closed_) {
      header_sets_.push_back({*set, statement.place});
      return ok();
    }
    RAFT_TRY(close_header());
    if (set) RAFT_TRY(check_option(options_later_, *set, statement.place, last_node_));
    if (const auto* change = std::get_if<sim::Change>(command)) {
      for (const raft::ConfChangeSingle& single : change->change.changes) {
        last_node_ = std::max(last_node_, single.node.value);
      }
    }
    script_.statements.push_back(std::move(statement));
    return ok();
  }

  // Checks that a header line comes before the first command, and only once.
  Status header_line(const Place& place, const std::string& word) {
    if (header_closed_) {
      return error_at(place, word + " is a header line: put it before the first command");
    }
    if (!header_words_.insert(word).second) return error_at(place, word + " was given before");
    return ok();
  }

  // Ends the header and applies its `set` lines. They are not applied earlier, because they may
  // come before the `nodes` line.
  Status close_header() {
    if (header_closed_) return ok();
    header_closed_ = true;
    RAFT_TRY(take_boots());
    for (const HeaderSet& set : header_sets_) {
      RAFT_TRY(check_option(script_.config, set.option, set.place));
    }
    options_later_ = script_.config;
    return ok();
  }

  // Without a `nodes` line, boot lines for n1, n2, n3 and so on give the size of the cluster.
  Status take_boots() {
    if (boots_.empty()) return ok();
    constexpr std::size_t kLeastCounted = 3;
    const std::uint64_t last = boots_.rbegin()->first.value;
    if (!script_.nodes_given) {
      const bool counts = last == boots_.size() && last >= kLeastCounted;
      script_.config.nodes = counts ? last : std::max(script_.config.nodes, last);
    }
    for (const auto& [node, line] : boots_) {
      const auto& [boot, place] = line;
      if (script_.disk_images) return error_at(place, "boot does not go with disk-images");
      if (const Status fits = sim::check_boot(boot, script_.config.nodes); !fits)
        return error_at(place, fits.error().message);
      script_.config.boots.push_back(boot);
    }
    return ok();
  }

  // Applies the option to `config`. Reports a wrong key or value as a syntax error, before anything
  // runs.
  static Status check_option(sim::ClusterConfig& config, const sim::SetOption& set,
                             const Place& place, std::uint64_t last_node = 0) {
    const Status status = sim::set_option(config, set.node, set.key, set.value, last_node);
    if (status) return ok();
    return error_at(
        place, status.error().message + "; try: " + offer_for(print(sim::Command(set)), nullptr));
  }

  std::string file_;
  Script script_;
  std::vector<HeaderSet> header_sets_;
  std::map<raft::NodeId, std::pair<sim::Boot, Place>> boots_;
  sim::ClusterConfig options_later_;  // the options after all `set` commands read so far
  std::uint64_t last_node_ = 0;       // the highest node that a `change` has named
  bool header_closed_ = false;
  std::set<std::string> header_words_;
};

}  // namespace

Result<Script> parse_script(std::string_view text, std::string_view file, std::uint64_t nodes) {
  return ScriptParser(file, nodes).run(text);
}

}  // namespace scenario

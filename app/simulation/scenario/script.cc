// Parses a whole file. The header lines become the configuration, and the rest become statements.
#include <algorithm>
#include <map>
#include <set>

#include "app/simulation/cluster/config.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/advice.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/script_errors.h"
#include "app/simulation/scenario/script_reader.h"
#include "app/support/words/error.h"
#include "raft/node_name.h"

namespace scenario {

using words::phrase;
using words::Phrase;

namespace {

Error error_at(const Place& place, const Phrase& message) {
  return words::at_place(place.text(), words::invalid(message));
}

struct HeaderSet {
  sim::SetOption option;
  Place place;
};

class ScriptParser {
 public:
  ScriptParser(std::string_view file, std::uint64_t nodes) : file_(file) {
    script_.config.nodes = nodes;
  }

  Status begin(std::string_view text) {
    constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
    if (text.substr(0, 3) == kByteOrderMark) text.remove_prefix(3);
    const auto lines = static_cast<std::uint64_t>(std::count(text.begin(), text.end(), '\n'));
    if (lines > kMostScriptLines) {
      return error_at(
          {file_, kMostScriptLines + 1, 1},
          phrase("a scenario has at most {1} lines, and this {2}", kMostScriptLines, lines));
    }
    rest_ = text;
    return ok();
  }

  std::optional<Result<Script>> go_on(const std::function<bool()>& more) {
    constexpr std::uint64_t kLinesAtOnce = 32;
    while (!rest_.empty()) {
      const std::size_t end = rest_.find('\n');
      if (const Status taken = take_line(rest_.substr(0, end), ++lines_read_); !taken)
        return Result<Script>(taken.error());
      rest_.remove_prefix(end == std::string_view::npos ? rest_.size() : end + 1);
      if (lines_read_ % kLinesAtOnce == 0 && more && !more()) return std::nullopt;
    }
    if (const Status closed = close_header(); !closed) return Result<Script>(closed.error());
    return Result<Script>(std::move(script_));
  }

  std::vector<ScriptError> all_errors(std::vector<Statement>& statements) {
    errors_.emplace();
    for (Statement& statement : statements) static_cast<void>(take_statement(statement));
    static_cast<void>(close_header());
    return *std::move(errors_);
  }

 private:
  // During all_errors(), this notes the error and lets the parser go on.
  Status refuse(const Place& place, const Phrase& message) {
    if (!errors_) return error_at(place, message);
    errors_->push_back({place.line, message});
    return ok();
  }

  Status check(const Status& fits, const Place& place) {
    return fits ? ok() : refuse(place, words::sentence_of(fits.error()));
  }

  Status take_line(std::string_view line, std::uint64_t number) {
    if (line.size() > kMostScriptLineBytes) {
      return error_at({file_, number, 1}, phrase("the line is longer than 16 MiB"));
    }
    ParsedWords parsed = parse_words(line, nullptr, file_, number);
    if (parsed.error) {
      const Phrase& message = parsed.error->message;
      // The lexer's errors say what to write instead.
      const bool has_advice = parsed.error->is_question() || words_of_line(line).empty();
      return error_at({file_, number, parsed.error->column},
                      has_advice ? message : with_offer(message, line, nullptr));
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
    if (const auto* dialect = std::get_if<Dialect>(&statement.what)) {
      script_.config = sim::with_dialect(std::move(script_.config), dialect->dialect);
      dialect_place_ = statement.place;
      return header_line(statement.place, "dialect");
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
    if (command != nullptr)
      RAFT_TRY(check(sim::check_dialect(script_.config, *command), statement.place));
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
      return refuse(place, phrase("{1} is a header line: put it before the first command", word));
    }
    if (!header_words_.insert(word).second)
      return refuse(place, phrase("{1} was given before", word));
    return ok();
  }

  // Ends the header and applies its `set` lines. They are not applied earlier, because they may
  // come before the `nodes` line.
  Status close_header() {
    if (header_closed_) return ok();
    header_closed_ = true;
    RAFT_TRY(take_boots());
    RAFT_TRY(check(sim::check_dialect(script_.config), dialect_place_));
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
      if (script_.disk_images) RAFT_TRY(refuse(place, phrase("boot does not go with disk-images")));
      RAFT_TRY(check(sim::check_boot(boot, script_.config.nodes), place));
      script_.config.boots.push_back(boot);
    }
    return ok();
  }

  // Applies the option to `config`. Reports a wrong key or value as a syntax error, before anything
  // runs.
  Status check_option(sim::ClusterConfig& config, const sim::SetOption& set, const Place& place,
                      std::uint64_t last_node = 0) {
    const Status status = sim::set_option(config, set.node, set.key, set.value, last_node);
    if (status) return ok();
    const Phrase why = words::sentence_of(status.error());
    // A dialect's refusal says what to do already.
    const bool offers = !errors_ && sim::check_dialect(config, sim::Command(set));
    return refuse(place, offers ? with_offer(why, print(sim::Command(set)), nullptr) : why);
  }

  std::string file_;
  std::string_view rest_;
  std::uint64_t lines_read_ = 0;
  std::optional<std::vector<ScriptError>> errors_;
  Script script_;
  std::vector<HeaderSet> header_sets_;
  Place dialect_place_;
  std::map<raft::NodeId, std::pair<sim::Boot, Place>> boots_;
  sim::ClusterConfig options_later_;  // the options after all `set` commands read so far
  std::uint64_t last_node_ = 0;       // the highest node that a `change` has named
  bool header_closed_ = false;
  std::set<std::string> header_words_;
};

}  // namespace

Result<Script> parse_script(std::string_view text, std::string_view file, std::uint64_t nodes) {
  ScriptParser parser(file, nodes);
  RAFT_TRY(parser.begin(text));
  return *parser.go_on({});
}

ScriptReader script_reader(std::string_view text, std::string_view file, std::uint64_t nodes) {
  ScriptParser parser(file, nodes);
  const Status begun = parser.begin(text);
  return [parser, begun](const std::function<bool()>& more) mutable {
    return begun ? parser.go_on(more) : std::optional(Result<Script>(begun.error()));
  };
}

bool is_only_for_header(const Statement& statement) {
  return is_statement_of<Seed, Nodes, Rules, Dialect, DiskImages, sim::Boot>(statement);
}

bool bears_on_other_lines(const Statement& statement) {
  const auto* const command = std::get_if<sim::Command>(&statement.what);
  if (command == nullptr) return is_only_for_header(statement);
  static const sim::ClusterConfig kFigure2 = sim::with_dialect({}, raft::Dialect::kFigure2);
  return sim::is_one_of<sim::SetOption>(*command) || !sim::check_dialect(kFigure2, *command);
}

std::vector<ScriptError> errors_between_lines(std::vector<Statement> statements) {
  return ScriptParser("", sim::ClusterConfig().nodes).all_errors(statements);
}

}  // namespace scenario

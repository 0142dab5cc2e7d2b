#include "app/checking/drawn/saved.h"

#include <sstream>

#include "app/checking/drawn/reader.h"
#include "app/simulation/cluster/config.h"
#include "app/simulation/cluster/dialect.h"
#include "app/support/characters/lines.h"
#include "raft/node_name.h"

namespace drawn {

std::string dialect_line(raft::Dialect dialect) {
  return dialect == raft::Dialect::kFigure2 ? "dialect figure-2\n" : "";
}

Result<sim::ClusterConfig> config_with(const std::map<std::string, std::string>& options) {
  sim::ClusterConfig config;
  if (const auto named = options.find(std::string(kDialectKey)); named != options.end()) {
    const std::optional<raft::Dialect> dialect = sim::dialect_of(named->second);
    if (!dialect) return Error{Code::kInvalidArgument, "the dialect is etcd or figure-2"};
    config = sim::with_dialect({}, *dialect);
  }
  for (const auto& [key, value] : options) {
    if (key != kDialectKey) RAFT_TRY(sim::set_option(config, {}, key, value));
  }
  return config;
}

raft::Dialect dialect_in(const std::map<std::string, std::string>& options) {
  const auto named = options.find(std::string(kDialectKey));
  return sim::dialect_of(named == options.end() ? "" : named->second)
      .value_or(raft::Dialect::kEtcd);
}

std::string start_lines(Drawing drawing, raft::Dialect dialect) {
  if (dialect == raft::Dialect::kFigure2) {
    for (Node& node : drawing) node.commit = {};
  }
  return dialect_line(dialect) + boot_lines(drawing);
}

std::string option_lines(const std::map<std::string, std::string>& options) {
  std::string text;
  for (const auto& [key, value] : options) {
    if (key != kDialectKey) text += "set " + key + " " + value + "\n";
  }
  return text;
}

std::string print_saved(const Saved& saved) {
  const std::string text = dialect_line(dialect_in(saved.options)) + boot_lines(saved.drawing) +
                           option_lines(saved.options);
  std::string open;
  for (std::size_t place = 0; place < saved.drawing.size(); ++place) {
    if (saved.drawing[place].term_open) open += " " + raft::node_name(id_of(place));
  }
  return open.empty() ? text : text + std::string(kOpenTermsLine) + open + "\n";
}

Result<Saved> read_saved(std::string_view text, std::string_view file,
                         std::vector<words::Phrase>* remarks) {
  Saved saved;
  RAFT_TRY_ASSIGN(saved.drawing, read_drawing(text, file, remarks));
  sim::ClusterConfig config;
  for (const std::string_view line : characters::lines_of(text)) {
    std::istringstream in{std::string(line.substr(0, line.find('#')))};
    std::string command, key, value, more;
    if (in >> command >> key && command == kDialectKey && sim::dialect_of(key))
      saved.options[command] = key;
    if (!(in >> value) || command != "set" || in >> more) continue;
    if (const Status set = sim::set_option(config, {}, key, value); !set)
      return Error{set.error().code, std::string(file) + ": " + set.error().message};
    saved.options[key] = value;
  }
  if (const auto fits = config_with(saved.options); !fits)
    return Error{fits.error().code, std::string(file) + ": " + fits.error().message};
  return saved;
}

}  // namespace drawn

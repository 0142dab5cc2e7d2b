#include "app/checking/drawn/saved.h"

#include <sstream>

#include "app/checking/drawn/reader.h"
#include "app/simulation/cluster/config.h"
#include "app/support/characters/lines.h"
#include "raft/node_name.h"

namespace drawn {

std::string print_saved(const Saved& saved) {
  std::string text = boot_lines(saved.drawing), open;
  for (const auto& [key, value] : saved.options) text += "set " + key + " " + value + "\n";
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
  config.options.resize(static_cast<std::size_t>(config.nodes));
  for (const std::string_view line : characters::lines_of(text)) {
    std::istringstream in{std::string(line.substr(0, line.find('#')))};
    std::string command, key, value, more;
    if (!(in >> command >> key >> value) || command != "set" || in >> more) continue;
    if (const Status set = sim::set_option(config, {}, key, value); !set)
      return Error{set.error().code, std::string(file) + ": " + set.error().message};
    saved.options[key] = value;
  }
  return saved;
}

}  // namespace drawn

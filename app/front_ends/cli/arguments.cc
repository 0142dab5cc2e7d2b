#include "app/front_ends/cli/arguments.h"

#include <algorithm>

#include "app/front_ends/cli/output.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/session/link.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace cli {
namespace {

Error unknown_option(const CommandSpec& command, const std::string& name) {
  std::vector<std::string_view> names;
  for (const OptionSpec& option : command.options) names.push_back(option.name);
  return usage_error("there is no option " + name + did_you_mean(name, names));
}

// Word processors turn "--" into a long dash, which shells pass on unchanged. Returns an error
// message if the word is an option with such a dash, and otherwise "".
std::string other_dash(const CommandSpec& command, const std::string& word) {
  const characters::Meant first = characters::meant_by(characters::character_at(word, 0).code);
  if (first.ascii != "-") return {};
  const std::string meant = characters::as_meant(word);
  const std::size_t begin = std::min(meant.find_first_not_of('-'), meant.size());
  const std::string name = "--" + meant.substr(begin, meant.find('=') - begin);
  if (find_option(command, name) == nullptr) return {};
  return "'" + word + "' begins with " + characters::named(first) + "; write " + name;
}

std::string count_text(const CommandSpec& command, std::size_t given) {
  return "expected " + (command.usage.empty() ? "no argument" : std::string(command.usage)) +
         ", found " + counted(given, "argument");
}

}  // namespace

Result<Arguments> Arguments::parse(const CommandSpec& command,
                                   const std::vector<std::string>& words) {
  Arguments out;
  bool options_end = false;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    const bool is_option = !options_end && word.size() > 1 && word[0] == '-';
    if (!is_option) {
      const std::string dash = options_end || word.empty() ? "" : other_dash(command, word);
      if (!dash.empty()) return usage_error(dash);
      out.rest_.push_back(word);
      options_end |= command.passes_on;
      continue;
    }
    if (word == "--") {
      options_end = true;
      continue;
    }
    if (word == "--help" || word == "-h") {
      out.help_ = true;
      continue;
    }
    const std::size_t equals = word.find('=');
    const std::string name = word.substr(0, equals);
    const OptionSpec* option = find_option(command, name);
    if (!option) return unknown_option(command, name);
    std::string value;
    if (option->value.empty()) {
      if (equals != std::string::npos) return usage_error(name + " takes no value");
    } else if (equals != std::string::npos) {
      value = word.substr(equals + 1);
    } else if (i + 1 < words.size()) {
      value = words[++i];
    } else {
      return usage_error(name + " needs a value, " + std::string(option->value));
    }
    if (name == "--disk") {
      // This option takes two words: the kind of disk, and the folder.
      if (value != "files") return bad_value(name, "files DIR", value);
      if (i + 1 >= words.size()) return usage_error("--disk=files needs a folder after it");
      value = words[++i];
    }
    if (!out.options_.emplace(name, std::move(value)).second) {
      return usage_error(name + " was given twice");
    }
  }
  const bool fits = out.rest_.size() >= command.fewest && out.rest_.size() <= command.most;
  if (!out.help_ && !fits) return usage_error(count_text(command, out.rest_.size()));
  return out;
}

std::optional<std::string> Arguments::value(std::string_view option) const {
  const auto found = options_.find(std::string(option));
  if (found == options_.end()) return std::nullopt;
  return found->second;
}

Result<Arguments::Number> Arguments::number(const std::string& option) const {
  const auto text = value(option);
  if (!text) return Number();
  if (const auto number = scenario::to_number(*text)) return number;
  return bad_value(option, "a number", *text);
}

Result<Arguments::Number> Arguments::number(const std::string& option, std::uint64_t least,
                                            std::uint64_t most, const std::string& unit) const {
  RAFT_TRY_ASSIGN(const Number given, number(option));
  if (!given || (*given >= least && *given <= most)) return given;
  return bad_value(option, std::to_string(least) + " to " + std::to_string(most) + unit,
                   std::to_string(*given));
}

Result<std::string> Arguments::path(const std::string& option, const std::string& kind) const {
  if (value(option) == "") return usage_error(option + " expects the name of a " + kind);
  return value(option).value_or("");
}

Result<std::string> Arguments::language(const std::string& usual) const {
  const std::string name = value("--lang").value_or(usual);
  if (name == "en" || name == "zh") return name;
  return bad_value("--lang", "en or zh", name);
}

Result<PixelSize> Arguments::size(PixelSize usual, std::uint64_t most,
                                  const std::string& example) const {
  const auto text = value("--size");
  if (!text) return usual;
  const auto [width, height] = number_pair(*text, "x").value_or(std::pair(0, 0));
  if (width == 0 || height == 0 || width > most || height > most) {
    return bad_value("--size", "WxH in pixels, such as " + example, *text);
  }
  return PixelSize{static_cast<int>(width), static_cast<int>(height)};
}

Result<std::optional<raft::Mistake>> Arguments::mistake() const {
  const auto name = value("--mistake");
  if (!name) return std::optional<raft::Mistake>();
  if (const auto known = raft::mistake_of(*name)) return known;
  std::vector<std::string_view> names;
  for (std::uint8_t i = 0; i < raft::kMistakes; ++i) {
    names.push_back(raft::mistake_name(static_cast<raft::Mistake>(i)));
  }
  return usage_error("there is no mistake '" + *name + "'" + did_you_mean(*name, names));
}

Result<std::pair<std::uint64_t, std::uint64_t>> Arguments::seeds() const {
  const auto text = value("--seeds");
  if (!text) return usage_error("give the seeds to run with --seeds A..B");
  constexpr std::uint64_t kLast = 1ull << 62;
  auto range = number_pair(*text, "..");
  if (const auto one = scenario::to_number(*text)) range.emplace(*one, *one);
  if (!range || range->first > range->second || range->second > kLast)
    return bad_value("--seeds", "A..B, from the first seed to the last", *text);
  return *range;
}

Result<std::pair<std::uint64_t, std::uint64_t>> Arguments::shard() const {
  const std::string text = value("--shard").value_or("1/1");
  const auto part = number_pair(text, "/");
  if (part && part->first > 0 && part->first <= part->second) return *part;
  return bad_value("--shard", "I/N, the I-th of N parts, such as 1/4", text);
}

Result<session::Target> Arguments::target() const {
  const auto text = value("--at");
  if (!text && !rest_.empty() && session::is_link(rest_.front())) {
    // A damaged link is reported later, when the command opens it.
    if (const auto linked = session::read_link(rest_.front())) return linked->target;
  }
  if (!text) return session::Target{session::AtEnd{}};
  return or_usage_error(session::parse_target(*text));
}

std::optional<std::pair<std::uint64_t, std::uint64_t>> number_pair(std::string_view text,
                                                                   std::string_view between) {
  const std::size_t middle = text.find(between);
  if (middle == std::string_view::npos) return std::nullopt;
  const auto left = scenario::to_number(text.substr(0, middle));
  const auto right = scenario::to_number(text.substr(middle + between.size()));
  if (!left || !right) return std::nullopt;
  return std::pair(*left, *right);
}

Error bad_value(std::string_view option, std::string_view expects, const std::string& value) {
  return usage_error(std::string(option) + " expects " + std::string(expects) + ", found '" +
                     value + "'");
}

}  // namespace cli

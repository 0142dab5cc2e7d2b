#include "app/front_ends/cli/arguments.h"

#include <algorithm>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/session/link.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace cli {
namespace {

Error unknown_option(const CommandSpec& command, const std::string& name) {
  std::string message = "there is no option " + name;
  const std::string_view near = nearest_option(command, name);
  if (!near.empty()) message += "; did you mean " + std::string(near) + "?";
  return usage_error(std::move(message));
}

// What a word processor has made of a command line that was kept in it: a shell hands on its dashes
// as they are. Empty: nothing.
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
         ", found " + std::to_string(given) + (given == 1 ? " argument" : " arguments");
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
      // Two words: what kind of disk, and where.
      if (value != "files") return usage_error("--disk expects files DIR, found '" + value + "'");
      if (i + 1 >= words.size()) return usage_error("--disk=files needs a folder behind it");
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

Result<std::optional<std::uint64_t>> Arguments::number(std::string_view option) const {
  const auto text = value(option);
  if (!text) return std::optional<std::uint64_t>();
  const auto number = scenario::to_number(*text);
  if (number) return number;
  return usage_error(std::string(option) + " expects a number, found '" + *text + "'");
}

Result<std::optional<raft::Mistake>> Arguments::mistake() const {
  const auto name = value("--mistake");
  if (!name) return std::optional<raft::Mistake>();
  if (const auto known = raft::mistake_of(*name)) return known;
  std::vector<std::string_view> names;
  for (std::uint8_t i = 0; i < raft::kMistakes; ++i) {
    names.push_back(raft::mistake_name(static_cast<raft::Mistake>(i)));
  }
  const std::string_view near = scenario::nearest_word(*name, names);
  return Error{Code::kInvalidArgument,
               "there is no mistake '" + *name + "'" +
                   (near.empty() ? "" : "; did you mean " + std::string(near) + "?")};
}

Result<session::Target> Arguments::target() const {
  const auto text = value("--at");
  if (!text && !rest_.empty() && session::is_link(rest_.front())) {
    // What is wrong with it is told by whoever opens it.
    if (const auto linked = session::read_link(rest_.front())) return linked->target;
  }
  if (!text) return session::Target{session::AtEnd{}};
  return session::parse_target(*text);
}

std::optional<PixelSize> to_pixel_size(std::string_view text, std::uint64_t most) {
  const std::size_t cross = text.find('x');
  if (cross == std::string_view::npos) return std::nullopt;
  const std::uint64_t width = scenario::to_number(text.substr(0, cross)).value_or(0);
  const std::uint64_t height = scenario::to_number(text.substr(cross + 1)).value_or(0);
  if (width == 0 || height == 0 || width > most || height > most) return std::nullopt;
  return PixelSize{static_cast<int>(width), static_cast<int>(height)};
}

Error usage_error(std::string message) { return {Code::kInvalidArgument, std::move(message)}; }

Error bad_value(std::string_view option, std::string_view expects, const std::string& value) {
  return {Code::kInvalidArgument,
          std::string(option) + " expects " + std::string(expects) + ", found '" + value + "'"};
}

}  // namespace cli

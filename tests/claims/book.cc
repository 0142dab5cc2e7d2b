#include "tests/claims/book.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <sstream>

#include "tests/source_tree.h"

namespace claims {
namespace {

std::uint64_t whole_number(const std::string& text) {
  if (text.empty() || text.find_first_not_of("0123456789") != std::string::npos)
    throw std::invalid_argument("'" + text + "' is no number");
  return std::stoull(text);
}

// Reads the string literals that follow each other from `at` on.
std::string literal_at(const std::string& source, std::size_t at) {
  std::string text;
  while ((at = source.find_first_not_of(" \n", at)) != std::string::npos && source[at] == '"') {
    for (++at; source.at(at) != '"'; ++at) {
      const bool escaped = source[at] == '\\';
      if (escaped) ++at;
      text += escaped && source[at] == 'n' ? '\n' : source[at];
    }
    ++at;
  }
  return text;
}

void add_templates(const std::filesystem::path& file, std::string_view call,
                   std::set<std::string>& templates) {
  std::ifstream in(file);
  if (!in) throw std::invalid_argument("cannot read " + file.string());
  std::ostringstream read;
  read << in.rdbuf();
  const std::string source = read.str();
  for (std::size_t at = source.find(call); at != std::string::npos; at = source.find(call, at)) {
    at += call.size();
    if (std::string key = literal_at(source, at); !key.empty()) templates.insert(std::move(key));
  }
}

// Returns the template with each place raised by `count`.
std::string with_later_places(std::string_view key, std::size_t count) {
  std::string out(key);
  for (std::size_t i = 0; i + 2 < out.size(); ++i) {
    if (out[i] == '{' && out[i + 2] == '}')
      out[i + 1] = static_cast<char>(out[i + 1] + static_cast<char>(count));
  }
  return out;
}

}  // namespace

Said::Said(const words::Phrase& phrase) : key_(phrase.key()) {
  for (const words::Phrase& value : phrase.arguments()) values_.push_back(&value);
}

std::vector<Said> Said::as_one_sentence(const words::Phrase& phrase) {
  if (phrase.key() != "{1} {2}") return {};
  const words::Phrase &subject = phrase.arguments()[0], &deed = phrase.arguments()[1];
  Said spelled_out(subject), named(subject);
  named.key_ = "{1}";
  named.values_ = {&subject};
  std::vector<Said> ways{spelled_out, named};
  for (Said& way : ways) {
    way.key_ += " " + with_later_places(deed.key(), way.values_.size());
    for (const words::Phrase& value : deed.arguments()) way.values_.push_back(&value);
  }
  return ways;
}

std::set<std::string> templates_of_teller() {
  std::set<std::string> templates = templates_in({"app/simulation/teller"});
  for (const std::string& deed : templates_in({"app/simulation/teller"}))
    templates.insert("{1} " + with_later_places(deed, 1));
  return templates;
}

std::uint64_t Said::number(std::size_t place) const { return whole_number(text(place)); }

sim::Endpoint Said::endpoint(std::size_t place) const {
  const std::string name = text(place);
  const std::uint64_t number = whole_number(name.substr(1));
  if (name[0] == 'c') return {{}, number};
  if (name[0] == 'n') return {{number}, 0};
  throw std::invalid_argument("'" + name + "' is no node and no client");
}

NodeId Said::node(std::size_t place) const {
  const NodeId id = endpoint(place).node;
  if (id == raft::kNoNode) throw std::invalid_argument("'" + text(place) + "' is no node");
  return id;
}

bool shows(const std::string& shown, const std::string& text) {
  constexpr std::string_view kEllipsis = "…";
  if (shown == text || !shown.ends_with(kEllipsis)) return shown == text;
  const std::size_t kept = shown.size() - kEllipsis.size();
  return text.starts_with(shown.substr(0, kept)) && (text[kept] & 0xC0) != 0x80;
}

bool is_list(const words::Phrase& phrase) {
  const auto holds_names = [](const words::Phrase& part) {
    return part.key().empty() || is_list(part);
  };
  const std::vector<words::Phrase>& parts = phrase.arguments();
  return (phrase.key() == "{2}, {1}" || phrase.key() == "{2} {1}" || phrase.key() == "{1} | {2}") &&
         std::all_of(parts.begin(), parts.end(), holds_names);
}

std::vector<NodeId> Said::nodes(std::size_t place) const {
  std::vector<NodeId> all;
  std::istringstream words(text(place));
  for (std::string word; words >> word;) {
    if (word == "and" || word == "or") continue;
    if (word.ends_with(',')) word.pop_back();
    all.push_back({whole_number(word.substr(word.starts_with('n') ? 1 : 0))});
  }
  return all;
}

EntryName Said::entry(std::size_t place) const {
  const std::string name = text(place);
  const std::size_t colon = name.find(':');
  if (colon == std::string::npos) return {whole_number(name), 0};
  return {whole_number(name.substr(0, colon)), whole_number(name.substr(colon + 1))};
}

sim::Instant Said::tick(std::size_t place) const {
  const std::string time = text(place);
  const std::size_t point = std::min(time.find('.'), time.size());
  std::string thousandths = time.substr(std::min(point + 1, time.size()));
  thousandths.resize(3, '0');
  return {whole_number(time.substr(0, point) + thousandths)};
}

std::set<std::string> templates_in(std::initializer_list<std::string_view> paths,
                                   std::string_view call) {
  std::set<std::string> templates;
  for (const std::string_view path : paths) {
    const std::filesystem::path whole = in_source_tree(path);
    if (!std::filesystem::is_directory(whole)) {
      add_templates(whole, call, templates);
      continue;
    }
    for (const auto& file : std::filesystem::recursive_directory_iterator(whole)) {
      if (file.is_regular_file()) add_templates(file.path(), call, templates);
    }
  }
  return templates;
}

std::string Tally::unclaimed(const std::set<std::string>& templates) const {
  std::string lines;
  for (const std::string& key : templates) {
    if (!met_.contains(key)) lines += key + "\n";
  }
  return lines;
}

std::string Tally::outdated(const std::set<std::string>& templates) const {
  std::string lines;
  for (const auto& [key, count] : met_) {
    if (!templates.contains(key)) lines += key + "\n";
  }
  return lines;
}

std::uint64_t Tally::print_reach(const Tally* apart) const {
  std::uint64_t reached = 0, checked = 0, all = 0;
  for (const auto& [key, count] : met_) {
    if (apart != nullptr && apart->met_.contains(key)) continue;
    ++all;
    checked += count;
    reached += count > 0 ? 1 : 0;
    if (count == 0) std::cout << "never reached: " << key << "\n";
  }
  std::cout << checked << " claims, of " << reached << " templates out of " << all << ".\n";
  return 100 * reached / all;
}

}  // namespace claims

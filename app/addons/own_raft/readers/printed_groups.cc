#include "app/addons/own_raft/readers/printed_groups.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "app/addons/own_raft/readers/printed_repeats.h"
#include "app/addons/own_raft/readers/trace_clock.h"
#include "app/addons/own_raft/readers/trace_lines.h"

namespace check {
namespace {

struct Line {
  const PrintedLine* printed;
  const PrintedFile* file;
};
using Lines = std::vector<Line>;
using LabelOf = std::function<std::string_view(const Line&)>;

// Merges the files by time, as the reader of traces does.
Lines merged(const std::vector<PrintedFile>& files) {
  std::vector<std::pair<sim::Instant, Line>> all;
  for (const PrintedFile& file : files) {
    sim::Instant last;
    for (const PrintedLine& line : file.lines) {
      last = std::max(last, unwrapped(line.time.at, last, line.time.period));
      all.push_back({last, {&line, &file}});
    }
  }
  std::stable_sort(all.begin(), all.end(), [](auto& a, auto& b) { return a.first < b.first; });
  Lines lines;
  for (const auto& [time, line] : all) lines.push_back(line);
  return lines;
}

// What would be a violation if the lines came from one group.
struct Conflicts {
  std::size_t count = 0;
  std::size_t falls_while_running = 0;
  // A term falls between two files whose order the times do not show.
  std::optional<std::pair<const PrintedFile*, const PrintedFile*>> between;
};

// `label_of` returns the group that a line is supposed to have, besides the one from the rules.
Conflicts conflicts_in(const Lines& lines, const LabelOf& label_of) {
  struct Group {
    std::map<std::string_view, Line> last;  // each server's last line with a term
    std::map<std::uint64_t, std::string_view> leaders;
  };
  std::map<std::pair<std::string_view, std::string_view>, Group> groups;
  Conflicts out;
  for (const Line& line : lines) {
    const PrintedLine& now = *line.printed;
    if (now.kind == kRunKind) groups.clear();
    if (now.kind == kRunKind || !now.term) continue;
    Group& group = groups[{now.group, label_of(line)}];
    const auto [last, first] = group.last.try_emplace(now.node, line);
    const Line before = std::exchange(last->second, line);
    if (!first && *now.term < *before.printed->term) {
      // A new node prints its term 0 before its start.
      const bool starts = now.kind == "start" || now.kind == "restart" || *now.term == 0;
      ++out.count;
      out.falls_while_running += !starts;
      const bool unordered = is_time_of_day(now.time) || before.printed->time.at == now.time.at;
      if (before.file != line.file && unordered) out.between = {before.file, line.file};
    }
    if (now.kind == "role" && now.role == "leader")
      out.count += group.leaders.try_emplace(*now.term, now.node).first->second != now.node;
  }
  return out;
}

// A label is a word at a certain place of a line, such as the word after "tenant".
using Labels = std::map<std::string, std::string_view>;

Labels labels_in(std::string_view text) {
  constexpr std::string_view kBetween = " \t,;:=|\"'()[]{}<>\\";
  constexpr std::size_t kMostWords = 100;
  std::vector<std::string_view> words;
  for (auto at = text.find_first_not_of(kBetween);
       at != std::string_view::npos && words.size() < kMostWords;) {
    const auto end = std::min(text.find_first_of(kBetween, at), text.size());
    words.push_back(text.substr(at, end - at));
    at = text.find_first_not_of(kBetween, end);
  }
  Labels labels;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (i > 0) labels.try_emplace("after " + std::string(words[i - 1]), words[i]);
    labels.try_emplace("from start " + std::to_string(i), words[i]);
    labels.try_emplace("from end " + std::to_string(words.size() - i), words[i]);
  }
  return labels;
}

// True if a server can have taken this role right after the other one, in one group.
bool follows_on(const PrintedLine& before, const PrintedLine& now) {
  return now.term > before.term ||
         (now.term == before.term && before.role == "candidate" && now.role == "leader");
}

// A group's name stays the same for several roles. Unlike the id of a process, the servers share
// it, or it comes back. Unlike a value of the server's state, its changes often break the server's
// story.
bool may_name_groups(const Lines& roles, const LabelOf& label) {
  struct Uses {
    std::set<std::string_view> nodes, roles;
  };
  std::map<std::string_view, Uses> values;
  std::map<std::string_view, Line> last;  // of each server
  std::size_t changes = 0, breaks = 0;
  bool comes_back = false;
  for (const Line& line : roles) {
    Uses& uses = values[label(line)];
    const bool known = !uses.nodes.insert(line.printed->node).second;
    uses.roles.insert(line.printed->role);
    const Line before =
        std::exchange(last.try_emplace(line.printed->node, line).first->second, line);
    if (label(before) == label(line)) continue;
    comes_back |= known;
    ++changes;
    breaks += !follows_on(*before.printed, *line.printed);
  }
  const auto count = [&](const auto& holds) {
    return std::count_if(values.begin(), values.end(),
                         [&](const auto& one) { return holds(one.second); });
  };
  const bool shared = count([](const Uses& uses) { return uses.nodes.size() > 1; }) > 1;
  const bool lasting = count([](const Uses& uses) { return uses.roles.size() > 1; }) > 1;
  return lasting && (shared || comes_back) && breaks > 1 && 3 * breaks >= changes;
}

// Returns two values of a label that would explain conflicts as those between groups, or "".
std::string explaining_label(const Lines& lines) {
  Lines roles;
  std::copy_if(lines.begin(), lines.end(), std::back_inserter(roles), [](const Line& line) {
    return line.printed->kind == "role" || line.printed->kind == kRunKind;
  });
  const std::size_t conflicts = conflicts_in(roles, [](const Line&) { return ""; }).count;
  if (conflicts == 0) return "";
  // The values of each label that all lines have, line by line.
  std::map<std::string, std::vector<std::string_view>> columns;
  Lines of_servers;
  std::map<const PrintedLine*, std::size_t> rows;
  for (const Line& line : roles) {
    if (line.printed->kind == kRunKind) continue;
    Labels labels = labels_in(line.printed->unmatched);
    labels["the file"] = line.file->name;
    if (rows.empty()) {
      for (const auto& [place, value] : labels) columns[place];
    }
    std::erase_if(columns, [&](const auto& column) { return !labels.contains(column.first); });
    for (auto& [place, values] : columns) values.push_back(labels[place]);
    rows.emplace(line.printed, rows.size());
    of_servers.push_back(line);
  }
  // The best label leaves the fewest conflicts, and then has the fewest values.
  std::pair<std::size_t, std::size_t> best{conflicts, 0};
  std::string names;
  for (const auto& column : columns) {
    const std::vector<std::string_view>& values = column.second;
    const auto label = [&](const Line& line) { return values[rows.at(line.printed)]; };
    if (!may_name_groups(of_servers, label)) continue;
    const std::pair score{conflicts_in(roles, label).count,
                          std::set(values.begin(), values.end()).size()};
    if (score >= best) continue;
    best = score;
    const auto other = std::find_if(values.begin(), values.end(),
                                    [&](std::string_view value) { return value != values[0]; });
    names = "'" + std::string(values[0]) + "' and '" + std::string(*other) + "'";
  }
  return names;
}

constexpr const char* kGroupAdvice =
    "; check each group alone, or add a `line` rule that captures (?<group>...)";

GroupSign sign_of(const PrintedLine& repeat, const PrintedFile& file, bool name_file) {
  const std::string place =
      (name_file ? file.name + " line " : "line ") + std::to_string(repeat.number);
  const std::string what = repeat.kind == "role" || repeat.kind == "vote"
                               ? "goes through term " + std::to_string(repeat.term.value_or(0)) +
                                     " again, without a restart"
                               : "starts again before any election";
  return {file.name, repeat.number,
          "in " + place + " a server " + what +
              ", so the lines may come from separate Raft groups" + kGroupAdvice};
}

// Returns the first and the last repeat of each run and group. The reader of traces may begin a new
// run between them.
std::vector<GroupSign> signs_in(const Lines& lines, bool strict, bool name_files) {
  std::map<std::pair<std::size_t, std::string_view>, std::vector<const PrintedLine*>> parts;
  std::size_t run = 0;
  for (const Line& line : lines) {
    run += line.printed->kind == kRunKind;
    if (line.printed->kind != kRunKind) parts[{run, line.printed->group}].push_back(line.printed);
  }
  std::set<const PrintedLine*> ends;
  for (const auto& part : parts) {
    const std::vector<const PrintedLine*> repeats = repeats_in(part.second, strict);
    if (!repeats.empty()) ends.insert({repeats.front(), repeats.back()});
  }
  std::vector<GroupSign> signs;
  for (const Line& line : lines) {
    if (ends.contains(line.printed))
      signs.push_back(sign_of(*line.printed, *line.file, name_files));
  }
  return signs;
}

}  // namespace

ServerGroups separate_clusters(const std::vector<PrintedFile>& files) {
  // Each server points to another one of its set, or to itself.
  std::map<std::string, std::string> towards;
  const auto root = [&](std::string node) {
    for (;;) {
      const std::string& next = towards.try_emplace(node, node).first->second;
      if (next == node) return node;
      node = next;
    }
  };
  std::set<std::string> canvassers, leaders;
  for (const PrintedFile& file : files) {
    for (const PrintedLine& line : file.lines) {
      if (!line.group.empty()) return {};
      if (line.kind == kRunKind) continue;
      root(line.node);
      for (const std::string& peer : line.peers) {
        const std::string own = root(line.node), other = root(peer);
        towards[std::max(own, other)] = std::min(own, other);
      }
      if (line.canvasses) canvassers.insert(line.node);
      if (line.role == "leader") leaders.insert(line.node);
    }
  }
  // A candidate asks all voters, so the set of a leader that was seen asking is complete.
  std::map<std::string, std::string> names;
  for (const std::string& leader : leaders) {
    if (canvassers.contains(leader))
      names.try_emplace(root(leader), std::to_string(names.size() + 1));
  }
  ServerGroups groups;
  if (names.size() < 2) return groups;
  for (const auto& [node, next] : towards) {
    if (const auto name = names.find(root(node)); name != names.end()) groups[node] = name->second;
  }
  return groups;
}

LogDoubts doubts_about(const std::vector<PrintedFile>& files, bool terms_rise) {
  const Lines lines = merged(files);
  const Conflicts conflicts = conflicts_in(lines, [](const Line&) { return ""; });
  LogDoubts doubts;
  doubts.signs = signs_in(lines, terms_rise, files.size() > 1);
  if (conflicts.count == 0) return doubts;
  if (conflicts.between) {
    doubts.order = "the times do not show whether " + conflicts.between->first->name + " or " +
                   conflicts.between->second->name + " is older; join them, the older one first";
  }
  if (const std::string values = explaining_label(lines); !values.empty()) {
    doubts.run = values + " may be separate Raft groups" + kGroupAdvice;
  } else if (terms_rise && !conflicts.between && conflicts.falls_while_running > 1) {
    doubts.run =
        "several terms go back without a restart, so the lines may come from separate Raft groups";
    doubts.run += kGroupAdvice;
  }
  return doubts;
}

}  // namespace check

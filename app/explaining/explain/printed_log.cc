#include "app/explaining/explain/printed_log.h"

#include <algorithm>

#include "app/explaining/explain/event_log.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/note.h"

namespace explain {

using words::phrase;
using words::Phrase;

namespace {

bool is_inside_letter(char c) { return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U; }

Phrase received(const session::Printed& printed) {
  const std::string to = words::node_label(printed.node),
                    from = words::endpoint_name(printed.during.from);
  const std::string_view type = printed.during.message_type;
  if (type == "vote")
    return phrase("{1} asks {2} for its vote, term {3}", from, to, printed.during.term);
  if (type == "vote-reply" && printed.during.refused)
    return phrase("{1} refuses {2} its vote", from, to);
  if (type == "vote-reply") return phrase("{1} gives {2} its vote", from, to);
  if (type == "append") return phrase("{1} sends {2} its log", from, to);
  if (type == "append-reply") return phrase("{1} tells {2} what it holds", from, to);
  if (type == "heartbeat") return phrase("{1} sends {2} a heartbeat", from, to);
  if (type == "heartbeat-reply") return phrase("{1} answers {2}'s heartbeat", from, to);
  if (type == "request") return phrase("{1} asks {2} for something", from, to);
  return phrase("{1} gets {2} from {3}", to, std::string(type), from);
}

}  // namespace

std::vector<std::string> lines_within(const std::string& printed, std::size_t letters) {
  constexpr std::size_t kLeast = 12;  // narrower lines are unreadable
  std::vector<std::string> lines = words::printed_lines(printed);
  if (letters < kLeast) return lines;
  std::vector<std::string> out;
  for (std::string& line : lines) {
    while (true) {
      // Find where the line is full, and the last space before that.
      std::size_t end = 0, seen = 0, blank = 0;
      for (; end < line.size(); ++end) {
        if (is_inside_letter(line[end])) continue;
        if (seen++ == letters) break;
        if (line[end] == ' ' && end > letters / 2) blank = end;
      }
      if (end == line.size()) break;
      const std::size_t cut = line[end] == ' ' || blank == 0 ? end : blank;
      out.push_back(line.substr(0, cut));
      line = "  " + line.substr(line[cut] == ' ' ? cut + 1 : cut);
    }
    out.push_back(std::move(line));
  }
  return out;
}

Phrase occasion_words(const session::Printed& printed) {
  using sim::FactKind;
  switch (printed.during.kind) {
    case FactKind::kReceive:
      return received(printed);
    case FactKind::kDurable:
      return phrase("{1}'s disk has stored what it wrote", printed.node);
    case FactKind::kStart:
      return phrase("{1} starts", printed.node);
    case FactKind::kCrash:
    case FactKind::kRestart:
      return phrase("{1} starts again", printed.node);
    case FactKind::kTerm:
    case FactKind::kRole:
      return phrase("{1} begins an election", printed.node);
    default:
      return phrase("{1}'s clock ticks", printed.node);
  }
}

void PrintedLog::update(const std::vector<session::Printed>& printed, const PrintedFilter& filter) {
  // The newest text may have grown since the last update.
  const bool grown =
      seen_ > 0 && seen_ <= printed.size() && printed[seen_ - 1].lines.size() != last_size_;
  if (filter != filter_ || printed.size() < seen_) {
    filter_ = filter;
    rows_.clear();
    seen_ = 0;
  } else if (grown) {
    --seen_;
    if (!rows_.empty() && rows_.back().place == seen_) rows_.pop_back();
  }
  for (; seen_ < printed.size(); ++seen_) {
    const session::Printed& one = printed[seen_];
    if (filter.node.value != 0 && one.node != filter.node) continue;
    if (!contains_in_any_case(one.lines, filter.text)) continue;
    const std::size_t all = lines_within(one.lines, filter.letters).size();
    const bool whole = filter.whole.count(one.at.events) > 0;
    const std::size_t before = rows_.empty() ? 0 : rows_.back().before + rows_.back().lines;
    rows_.push_back({seen_, whole ? all : std::min(all, kFolded), before});
  }
  last_size_ = printed.empty() ? 0 : printed.back().lines.size();
}

}  // namespace explain

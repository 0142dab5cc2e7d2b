#include "app/simulation/scenario/other_words.h"

#include <algorithm>

#include "app/simulation/scenario/commands.h"
#include "app/simulation/scenario/text.h"
#include "app/support/words/tr.h"

namespace scenario {

using words::tr_later;

namespace {

struct OtherWords {
  const char *other = "", *usual = "", *doubt = "";
};

constexpr const char* kNoSuchCommand = tr_later("expected a command");

// `isolate`, `reconnect`, `add` and `remove` are no commands. spelling.cc turns them into some.
constexpr OtherWords kOtherVerbs[] = {
    {"write propose insert update submit", "put"},
    {"read query fetch lookup", "get"},
    {"del rm erase unset", "delete"},
    {"kill fail crashes", "crash"},
    {"start revive recover restarts", "restart"},
    {"freeze suspend pauses", "pause"},
    {"unpause unfreeze wake continue resumes", "resume"},
    {"wait sleep advance ticks", "tick"},
    {"event", "step"},
    {"snapshot compaction compacts", "compact"},
    {"election campaigns", "campaign"},
    {"handover transfer-leader transfer-leadership", "transfer"},
    {"split separate", "partition"},
    {"isolate disconnect unplug", "isolate"},
    {"reconnect connect rejoin unpartition uncut healed", "reconnect"},
    {"add join", "add"},
    {"remove", "remove"},
    {"duplicate", "dup"},
    {"lose", "drop"},
    {"assert check", "expect"},
    {"caption echo", "say"},
    {"mark", "bookmark"},
    {"stop halt shutdown down", "crash",
     tr_later("a node can stop in two ways: crash loses its memory, and pause keeps it")},
    {"restore repair fix", "reconnect",
     tr_later("mend restores links, restart starts a node, and disk n1 ok repairs a disk")},
    {"timeout", "campaign",
     tr_later("campaign starts an election, and election-tick is the timeout")},
    {"reboot", "crash", tr_later("this takes two commands: crash, and then restart")},
    {"elect lead leader promote vote", "campaign",
     tr_later("campaign starts an election, and transfer asks the leader to hand over")},
    {"next forward", "step", tr_later("step runs one event, and tick runs one tick")},
    {"request send store client", "put", tr_later("a client writes with put, and reads with get")},
    {"run go skip play", "tick", kNoSuchCommand},
    {"block break sever", "cut", kNoSuchCommand},
    {"slow latency loss lag", "link", kNoSuchCommand},
    {"up", "restart", kNoSuchCommand},
    {"unblock", "reconnect", kNoSuchCommand},
    {"list keys range", "scan", kNoSuchCommand},
};

// `@` stands for any words. The first row that matches counts.
constexpr OtherWords kOtherPhrases[] = {
    {"cut off @", "isolate @"},
    {"cut @ off", "isolate @"},
    {"@ is cut off", "isolate @"},
    {"@ is cut", "cut @"},
    {"restore all links", "heal"},
    {"restore the link @", "mend @"},
    {"@ all links", "@ all"},
    {"heal network", "heal"},
    {"heal partition", "heal"},
    {"bring @ back", "restart @"},
    {"bring back @", "restart @"},
    {"shut down @", "stop @"},
    {"power off @", "crash @"},
    {"power on @", "restart @"},
    {"take snapshot@", "compact @"},
    {"take a snapshot@", "compact @"},
    {"what is @", "get @", kNoSuchCommand},
    {"one tick", "tick"},
    {"next tick", "tick"},
    {"one event", "step"},
    {"next event", "step"},
    {"compact the logs", "compact"},
    {"compact logs", "compact"},
    {"compact log", "compact"},
    {"compact all", "compact"},
    {"start an election@", "campaign @"},
    {"start election@", "campaign @"},
    {"hand leadership to @", "transfer @"},
    {"transfer leadership @", "transfer @"},
    {"transfer leader to @", "transfer @"},
    {"make @ forget its leader", "forget-leader @"},
    {"make @ leader", "elect @"},
    {"let @'s timer fire", "timer @ 1"},
    {"ask @ for a read index", "read-index @"},
    {"crash @ before its next sync", "crash @ at=before-sync"},
    {"crash @ after its next sync", "crash @ at=after-sync"},
    {"crash @ while it applies", "crash @ at=mid-apply"},
    {"crash @ and lose its disk", "crash @ lose=disk"},
    {"fill @'s disk", "disk @ full"},
    {"let @'s disk fail a write", "disk @ write-error"},
    {"let @'s disk fail a sync", "disk @ sync-error"},
    {"let @'s disk fail a read", "disk @ read-error"},
    {"let @'s disk write to a wrong place", "disk @ misdirect"},
    {"let @'s disk lie about syncs", "disk @ lie"},
    {"rot @'s term and vote", "disk @ rot vote"},
    {"rot @'s newest entry", "disk @ rot log 1", tr_later("name the entry by its index")},
    {"rot a key of @'s store", "disk @ rot kv x", tr_later("name the key")},
    {"mend @'s disk", "disk @ ok"},
    {"make @ a voter", "add @"},
    {"make @ a learner", "change ~@"},
    {"add learner @", "change ~@"},
    {"remove @ from the cluster", "remove @"},
    {"turn @", "set @"},
    {"enable @", "set @ on"},
    {"disable @", "set @ off"},
};

// Among short words, two edits lead to another word: `read` is no slip for `seed`.
bool is_slip_for(std::string_view word, std::string_view meant) {
  if (word.size() < 2 || nearest_word(word, {meant}).empty()) return false;
  if (word.size() > 6 || std::is_permutation(word.begin(), word.end(), meant.begin(), meant.end()))
    return true;
  if (word.front() != meant.front() && word.size() < 5) return false;
  const auto head = std::mismatch(word.begin(), word.end(), meant.begin(), meant.end());
  const auto tail = std::mismatch(word.rbegin(), word.rend(), meant.rbegin(), meant.rend());
  return (head.first - word.begin()) + (tail.first - word.rbegin()) + 1 >=
         std::max(std::ssize(word), std::ssize(meant));
}

}  // namespace

LineWords words_of_line(std::string_view line) {
  constexpr std::size_t kMostTypedBytes = 4096, kMostTypedWords = 80, kNone = std::string::npos;
  if (line.size() > kMostTypedBytes) return {};
  std::string text(line);
  if (text.find('"') == kNone) {
    for (std::size_t open = text.find('\'', 1); open != kNone; open = text.find('\'', open + 1)) {
      const std::size_t close = (text + " ").find("' ", open + 1);
      if (close == kNone || (text[open - 1] != ' ' && text[open - 1] != '=')) continue;
      text[open] = text[close] = '"';
      open = close;
    }
  }
  const std::size_t quote = text.find('"');
  if (quote != kNone && quote > 0 && text[quote - 1] == '=') text.insert(quote, " ");
  // The program prints a link as n1–n2.
  for (const std::string_view dash : {"–", " – "}) {
    const std::size_t at = text.find(dash);
    if (quote == kNone && at != kNone && at >= 2 && to_node(text.substr(at - 2, 2)) &&
        to_node(text.substr(at + dash.size(), 2)))
      text.replace(at, dash.size(), " <-> ");
  }
  const LexedLine lexed = lex(text);
  if (lexed.error || lexed.tokens.size() > kMostTypedWords) return {};
  LineWords words;
  for (const Token& token : lexed.tokens)
    words.push_back(token.kind == TokenKind::kQuoted ? in_quotes(token.text) : token.text);
  return words;
}

std::string line_of_words(const LineWords& words, std::size_t first) {
  std::string line;
  for (std::size_t i = first; i < words.size(); ++i) line += (i > first ? " " : "") + words[i];
  return line;
}

bool is_listed(std::string_view word, std::string_view list) {
  for (std::size_t at = 0; at < list.size();) {
    const std::size_t end = std::min(list.find(' ', at), list.size());
    if (list.substr(at, end - at) == word) return true;
    at = end + 1;
  }
  return false;
}

UsualWords usual_verb(const std::string& word) {
  for (const OtherWords& row : kOtherVerbs) {
    if (is_listed(word, row.other)) return {row.usual, row.doubt};
  }
  return {word};
}

std::optional<UsualWords> usual_phrase(const std::string& line) {
  for (const OtherWords& row : kOtherPhrases) {
    const std::string_view other = row.other;
    const std::size_t gap = other.find('@');
    std::string usual = row.usual;
    if (gap == std::string_view::npos) {
      if (line == other) return UsualWords{usual};
    } else if (line.size() + 1 >= other.size() && line.starts_with(other.substr(0, gap)) &&
               line.ends_with(other.substr(gap + 1))) {
      usual.replace(usual.find('@'), 1, line.substr(gap, line.size() + 1 - other.size()));
      return UsualWords{usual, row.doubt};
    }
  }
  return std::nullopt;
}

std::string mistyped_verb(const std::string& word) {
  for (const CommandHelp& row : command_help()) {
    if (is_slip_for(word, row.word)) return std::string(row.word);
  }
  for (const OtherWords& row : kOtherVerbs) {
    for (const std::string& other : words_of_line(row.other)) {
      if (*row.doubt == '\0' && is_slip_for(word, other)) return row.usual;
    }
  }
  return "";
}

std::optional<raft::NodeId> to_node_loosely(std::string_view word) {
  if (word.empty()) return std::nullopt;
  if (word.size() > 1 && !is_listed(word.substr(0, word.size() - 1), "n s node server"))
    return std::nullopt;
  return to_node(std::string{'n', word.back()});
}

bool applies_to(std::string_view verb, const sim::NodeView& node) {
  using sim::NodeState;
  if (verb == "crash") return node.state != NodeState::kDown;
  if (verb == "restart") return node.state == NodeState::kDown || node.state == NodeState::kHalted;
  if (verb == "resume") return node.state == NodeState::kPaused;
  if (verb == "sync" && node.pending_epochs == 0) return false;
  if (verb == "timer" && node.role == sim::RoleName::kLeader) return false;
  return node.state == NodeState::kUp ||
         !is_listed(verb, "pause campaign forget-leader compact sync timer read-index");
}

}  // namespace scenario

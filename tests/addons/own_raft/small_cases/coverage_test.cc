// The stories really bring raft.py into every small state. The states are listed here in another
// way than in log_pairs.cc, and are compared with what the core's answers show.
#include <algorithm>
#include <set>
#include <tuple>
#include <vector>

#include "tests/addons/own_raft/differences/runs.h"
#include "tests/addons/own_raft/small_cases/trials.h"

namespace small_cases {
namespace {

using raft::MessageType;
using Terms = std::vector<std::uint64_t>;

struct Meeting {
  MessageType type = MessageType::kVote;
  Terms receiver{};
  Terms sender{};  // without the entries of the message's own term
  std::size_t commit = 0;
  std::size_t index = 0;  // of the last entry, the previous entry, or the snapshot's end

  auto key() const { return std::tie(type, receiver, sender, commit, index); }
  bool operator<(const Meeting& other) const { return key() < other.key(); }
};

Meeting with_terms_from_one(Meeting meeting) {
  std::set<std::uint64_t> terms(meeting.receiver.begin(), meeting.receiver.end());
  terms.insert(meeting.sender.begin(), meeting.sender.end());
  for (Terms* log : {&meeting.receiver, &meeting.sender}) {
    for (std::uint64_t& term : *log)
      term = static_cast<std::uint64_t>(std::distance(terms.begin(), terms.upper_bound(term)));
  }
  return meeting;
}

std::size_t common_length(const Terms& one, const Terms& other) {
  std::size_t length = 0;
  while (length < std::min(one.size(), other.size()) && one[length] == other[length]) ++length;
  return length;
}

// raft.py begins at the end of its log. After a refusal it goes back to the commit index.
void add_messages(const Terms& receiver, const Terms& sender, std::set<Meeting>& all) {
  const std::size_t common = common_length(receiver, sender);
  for (std::size_t commit = 0; commit <= common; ++commit) {
    const auto add = [&](MessageType type, std::size_t index) {
      all.insert(with_terms_from_one({type, receiver, sender, commit, index}));
    };
    if (!receiver.empty() || !sender.empty()) add(MessageType::kVote, sender.size());
    add(MessageType::kAppend, sender.size());
    add(MessageType::kAppend, sender.size() + 1);
    if (common < sender.size()) add(MessageType::kAppend, commit);
    for (std::size_t end = commit + 1; end <= sender.size() + 1; ++end)
      add(MessageType::kSnapshot, end);
  }
}

// The leader of each term goes on from any log that exists, and a node has any of these logs.
void add_histories(const std::vector<Terms>& logs, std::uint64_t term,
                   std::set<std::pair<Terms, Terms>>& pairs) {
  for (const Terms& log : logs) {
    for (const Terms& other : logs) pairs.emplace(log, other);
    if (term > 3) continue;
    std::vector<Terms> more = logs;
    for (Terms longer = log; longer.size() < 4; more.push_back(longer)) longer.push_back(term);
    add_histories(more, term + 1, pairs);
  }
}

std::set<Meeting> possible_meetings(MessageType type) {
  std::set<std::pair<Terms, Terms>> pairs;
  add_histories({Terms{}}, 1, pairs);
  std::set<Meeting> all;
  for (const auto& [receiver, sender] : pairs) add_messages(receiver, sender, all);
  std::erase_if(all, [type](const Meeting& one) { return one.type != type; });
  return all;
}

std::set<Meeting>& met() {
  static std::set<Meeting> meetings;
  return meetings;
}

std::optional<Breach> note_meeting(const Cluster& cluster, const Case& one) {
  if (!one.received) return std::nullopt;
  const raft::Message& message = one.received->message;
  const std::uint64_t base = cluster.base().value;
  const auto small_log = [base](const NodeState& node) {
    Terms terms;
    for (std::uint64_t i = base + 1; i <= node.last().value; ++i)
      terms.push_back(node.term_at({i}).value);
    return terms;
  };
  const std::uint64_t index = (message.snapshot ? message.snapshot->index : message.index).value;
  if (index < base || message.term < one.before.term ||
      one.before.term_at(one.before.last()) == message.term)
    return std::nullopt;
  Terms sender = small_log(one.received->sender);
  std::erase(sender, message.term.value);
  met().insert(with_terms_from_one(
      {message.type, small_log(one.before), sender, one.before.commit.value - base, index - base}));
  return std::nullopt;
}

// The results of the comparisons that figures 2 and 13 ask of the receiver.
std::string comparisons(const Meeting& m) {
  const auto sign = [](std::uint64_t a, std::uint64_t b) {
    return std::string(1, "<=>"[(a >= b ? 1 : 0) + (a > b ? 1 : 0)]);
  };
  const auto term = [](const Terms& log, std::size_t index, std::uint64_t beyond) {
    if (index > log.size()) return beyond;
    return index == 0 ? std::uint64_t{0} : log[index - 1];
  };
  const auto terms_at = [&](std::size_t index) {
    return sign(term(m.receiver, index, 0), term(m.sender, index, 9));
  };
  std::string out = "length " + sign(m.receiver.size(), m.index);
  if (m.type == MessageType::kVote)
    return out + " term " +
           sign(term(m.receiver, m.receiver.size(), 0), term(m.sender, m.index, 0));
  out += " term " + terms_at(m.index) + " commit " + sign(m.commit, m.index);
  const std::size_t common = common_length(m.receiver, m.sender);
  if (m.type == MessageType::kSnapshot || m.index > common) return out;
  return out + " known " + sign(common, m.index) + " tail " + sign(m.receiver.size(), common) +
         " conflict " + terms_at(common + 1);
}

const std::pair<const char*, MessageType> kGroupsAndMessages[] = {
    {"small-vote-logs", MessageType::kVote},
    {"small-appends", MessageType::kAppend},
    {"small-snapshots", MessageType::kSnapshot}};

void watch_group(const char* name, MessageType type, Depth depth) {
  met().clear();
  Group group = group_named(name);
  group.judge = note_meeting;
  const Tally tally = tally_of(group, differences_test::Core().command(), depth);
  EXPECT_TRUE(tally.holds()) << name;
  EXPECT_EQ(tally.finished, tally.stories) << name;
  testing::Test::RecordProperty(name, static_cast<int>(tally.tried));
  std::erase_if(met(), [type](const Meeting& one) { return one.type != type; });
}

TEST(SmallCaseCoverage, TheDefaultMeetsEachWayInWhichTermsAndIndexesCompare) {
  for (const auto& [name, type] : kGroupsAndMessages) {
    std::set<std::string> missing;
    for (const Meeting& one : possible_meetings(type)) missing.insert(comparisons(one));
    EXPECT_GE(missing.size(), 7U) << name;
    watch_group(name, type, Depth::kDefault);
    for (const Meeting& one : met()) missing.erase(comparisons(one));
    EXPECT_EQ(missing, std::set<std::string>{}) << name;
  }
}

// This takes too long for CI, so scripts/night runs it.
TEST(SmallCaseCoverage, DISABLED_ThoroughMeetsEveryStateWithEveryMessage) {
  for (const auto& [name, type] : kGroupsAndMessages) {
    watch_group(name, type, Depth::kThorough);
    for (const Meeting& one : possible_meetings(type))
      EXPECT_TRUE(met().contains(one)) << name << testing::PrintToString(one.key());
  }
}

}  // namespace
}  // namespace small_cases

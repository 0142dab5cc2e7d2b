// Each sentence that a teacher can choose means what its predicate does. The test reads the
// sentence, and looks at the cluster without any predicate.
#include "app/teaching/story/questions/conditions.h"

#include <functional>
#include <map>
#include <set>

#include "app/simulation/scenario/parser.h"
#include "app/support/words/tr.h"
#include "tests/story/runs.h"

namespace story {
namespace {

// Gives the values of a sentence their meaning in a cluster.
struct SentenceReader {
  const words::Phrase& sentence;
  const sim::ClusterView& view;

  std::string word(std::size_t place) const { return sentence.arguments()[place - 1].english(); }
  std::uint64_t number(std::size_t place) const { return std::stoull(word(place)); }
  raft::NodeId id(std::size_t place) const { return {std::stoull(word(place).substr(1))}; }
  const sim::NodeView& node(std::size_t place = 1) const { return *view.node(id(place)); }
  bool has_role(sim::RoleName role, std::size_t place = 1) const {
    return node(place).role == role;
  }
  bool leads(std::size_t place = 1) const { return has_role(sim::RoleName::kLeader, place); }
  bool is_committed() const { return view.nodes[0].committed->at({number(1)}).value == number(2); }
  std::size_t disks() const {
    const raft::Index index{number(1)};
    return static_cast<std::size_t>(
        std::count_if(view.nodes.begin(), view.nodes.end(), [&](const sim::NodeView& one) {
          if (index < one.first) return is_committed();
          return index <= one.durable && one.log->entry(index)->term.value == number(2);
        }));
  }
  std::optional<std::string> stored() const {
    const auto row = node().rows->find(word(2));
    return row == node().rows->end() ? std::nullopt : std::optional(row->second.value);
  }
  // Null if the request is not made yet, or has another outcome.
  const sim::RequestView* request(sim::Outcome outcome = sim::Outcome::kOk) const {
    for (const sim::RequestView& one : view.requests) {
      const std::string name =
          "Request r" + std::to_string(one.id) + " (" + sim::describe(one.request) + ")";
      if (name == word(1) && one.outcome == outcome) return &one;
    }
    return nullptr;
  }
  bool returned(const std::optional<std::string>& output) const {
    return request() != nullptr && request()->output == output;
  }
};

std::map<std::string_view, std::function<bool(const SentenceReader&)>> sentence_meanings() {
  using sim::Outcome;
  using sim::RoleName;
  using Read = const SentenceReader&;
  return {
      {"{1} is a leader", [](Read s) { return s.leads(); }},
      {"{1} is not a leader", [](Read s) { return !s.leads(); }},
      {"{1} and {2} are both leaders", [](Read s) { return s.leads(1) && s.leads(2); }},
      {"Some node is a leader", [](Read s) { return s.view.leader != raft::kNoNode; }},
      {"No node is a leader", [](Read s) { return s.view.leader == raft::kNoNode; }},
      {"{1} is a follower", [](Read s) { return s.has_role(RoleName::kFollower); }},
      {"{1} is a candidate", [](Read s) { return s.has_role(RoleName::kCandidate); }},
      {"{1} is a pre-candidate", [](Read s) { return s.has_role(RoleName::kPreCandidate); }},
      {"{1} is a learner", [](Read s) { return s.has_role(RoleName::kLearner); }},
      {"{1} is down", [](Read s) { return s.node().state == sim::NodeState::kDown; }},
      {"{1} is in term {2}", [](Read s) { return s.node().term.value == s.number(2); }},
      {"{1} has voted for {2} in its current term",
       [](Read s) { return s.node().vote == s.id(2); }},
      {"{1} has not voted in its current term", [](Read s) { return s.node().vote.value == 0; }},
      {"Entry {1} of term {2} is committed", [](Read s) { return s.is_committed(); }},
      {"Entry {1} of term {2} is not committed", [](Read s) { return !s.is_committed(); }},
      {"No disk holds entry {1} of term {2}", [](Read s) { return s.disks() == 0; }},
      {"A majority of the disks hold entry {1} of term {2}",
       [](Read s) { return 2 * s.disks() > s.view.nodes.size(); }},
      {"Every disk holds entry {1} of term {2}",
       [](Read s) { return s.disks() == s.view.nodes.size(); }},
      {"The log of {1} ends at entry {2}",
       [](Read s) { return s.node().last.value == s.number(2); }},
      {"The commit index of {1} is {2}",
       [](Read s) { return s.node().commit.value == s.number(2); }},
      {"A leader has begun to send {1} a snapshot",
       [](Read s) {
         return std::any_of(s.view.snapshots.begin(), s.view.snapshots.end(),
                            [&](const auto& one) { return one.to == s.id(1) && one.count > 0; });
       }},
      {"The store of {1} has {2} = {3}", [](Read s) { return s.stored() == s.word(3); }},
      {"The store of {1} has no {2}", [](Read s) { return !s.stored(); }},
      {"{1} has succeeded", [](Read s) { return s.request() != nullptr; }},
      {"{1} has replaced the value", [](Read s) { return s.returned("true"); }},
      {"{1} has found another value", [](Read s) { return s.returned("false"); }},
      {"{1} has returned {2}", [](Read s) { return s.returned(s.word(2)); }},
      {"{1} has found no value", [](Read s) { return s.returned(std::nullopt); }},
      {"{1} still waits for an answer",
       [](Read s) { return s.request(Outcome::kPending) != nullptr; }},
      {"{1} was refused", [](Read s) { return s.request(Outcome::kRefused) != nullptr; }},
      {"{1} was dropped", [](Read s) { return s.request(Outcome::kDropped) != nullptr; }},
      {"{1} has ended, and its client does not know how",
       [](Read s) { return s.request(Outcome::kUnknown) != nullptr; }}};
}

TEST(Conditions, EachSentenceMeansWhatItsPredicateDoesAndHasChinese) {
  session::Session run = run_of(
      std::string(kLostWrite) +
      "get y\nget x\ncas x 1 7\ncas x 9 8\ntick 6\nput x 3 via n2\ntick 3\nchange ~n4\ncrash n5\n"
      "tick 3\nput x 4\ntick 4\nput x 6\ntick 4\ncompact\ntick 4\nrestart n5\ntick 12\n"
      "set pre-vote on\ntransfer n1\nput z 0 via n3\ntick 5\nchange add n4\ntick 4\npartition "
      "{n2}\n"
      "put z 1 via n2\ntick 45\nheal\ntick 9\nset client-timeout 2\nput z 2\ncrash n1\ncrash "
      "n2\ncrash n3\ncrash "
      "n4\ntick 25\n");
  std::vector<sim::Position> moments;
  for (std::uint64_t millis = 50; millis < run.tip().at.millis; millis += 1700) {
    ASSERT_TRUE(run.seek(session::AtTick{{millis}}));
    moments.push_back(run.position());
  }
  const auto meanings = sentence_meanings();
  std::map<std::string_view, std::set<bool>> seen;
  for (std::size_t i = 1; i < moments.size(); ++i) {
    const std::vector<Condition> listed = *conditions_of(run, {moments[i - 1], moments[i]});
    std::set<std::string> sentences;
    for (const Condition& one : listed) {
      ASSERT_TRUE(meanings.contains(one.text.key())) << one.text.english();
      const bool meant = meanings.at(one.text.key())({one.text, run.view()});
      ASSERT_EQ(run.holds(*scenario::parse_predicate(one.holds)), meant)
          << one.text.english() << ": " << one.holds << ", moment " << i;
      ASSERT_EQ(one.is_true, meant) << one.text.english();
      ASSERT_TRUE(sentences.insert(one.text.english()).second) << one.text.english();
      seen[one.text.key()].insert(meant);
    }
  }
  const words::LanguageScope chinese(words::Language::kChinese);
  for (const auto& [key, meaning] : meanings) {
    EXPECT_NE(words::tr(key), key);
    // These two are listed only if they are true.
    const bool only_true = key == "{1} was dropped" || key.starts_with("{1} has ended");
    EXPECT_EQ(seen[key].size(), only_true ? 1U : 2U) << key;
  }
}

}  // namespace
}  // namespace story

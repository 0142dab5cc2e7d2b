#include "app/teaching/exercises/practice.h"

#include <set>

#include "app/checking/drawn/starts.h"
#include "app/checking/drawn/witness.h"
#include "app/pictures/log_drawings/drawn_logs.h"
#include "app/presenting/movement.h"
#include "app/presenting/proof.h"
#include "tests/drawn/drawings.h"

namespace exercises {
namespace {

// Plays the run as a front end does. Returns the captions that were in sight.
std::set<std::string> watch(presenting::Proof& proof) {
  presenting::Movement movement(proof.pace);
  std::set<std::string> captions{presenting::latest_caption(proof.session)};
  while (!movement.over()) {
    movement.pass(proof.session, 0.5);
    captions.insert(presenting::latest_caption(proof.session));
  }
  return captions;
}

// True if the end of the run shows that the option is wrong.
bool refutes(const sim::ClusterView& end, const Problem& problem, std::size_t option) {
  const drawn::Drawing logs = drawn::drawing_of(end).value_or(drawn::Drawing(1));
  if (problem.entry)
    return drawn::holds(logs[0].log, *problem.entry) != (option == 0) || option == 1;
  if (problem.kind == Kind::kOccur) {
    return std::equal(logs.begin(), logs.end(), problem.drawing.begin(), problem.drawing.end(),
                      [](const auto& a, const auto& b) { return a.log == b.log; });
  }
  const drawn::Places& named = problem.options[option].nodes;
  for (std::size_t place = 0; place < logs.size(); ++place) {
    if (logs[place].vote == drawn::id_of(place))
      return (end.leader == drawn::id_of(place)) !=
             (std::count(named.begin(), named.end(), place) == 1);
  }
  return false;
}

TEST(Practice, TheRunRefutesAWrongAnswer) {
  std::size_t runs = 0;
  for (std::uint64_t level = 1; level <= kLevels; ++level) {
    Practice practice(level, level);
    for (std::uint64_t i = 0; i < std::max<std::uint64_t>(8, seeds_wanted(8));
         ++i, practice.next()) {
      const Problem& problem = practice.problem();
      EXPECT_TRUE(log_drawings::logs_of(practice).wrong.empty() &&
                  log_drawings::logs_of(practice).names.empty());
      const std::size_t wrong = (problem.right + 1) % problem.options.size();
      EXPECT_FALSE(practice.answer(problem.options.size()));
      ASSERT_TRUE(practice.answer(wrong));
      EXPECT_FALSE(practice.answer(problem.right) || practice.is_right());
      const std::string scenario = practice.deciding_run();
      ASSERT_EQ(scenario.empty(), problem.kind == Kind::kNode || !problem.wrong.empty());
      if (scenario.empty()) continue;
      Result<presenting::Proof> proof = presenting::play_proof(scenario);
      ASSERT_TRUE(proof) << proof.error().message;
      watch(*proof);
      EXPECT_TRUE(refutes(proof->session.view(), problem, wrong)) << scenario;
      ++runs;
    }
  }
  EXPECT_GE(runs, 12U);
}

TEST(Proofs, PauseAtEachCaption) {
  const drawn::Drawing drawing = drawn::figure("8c");
  Result<presenting::Proof> proof =
      presenting::play_proof(drawn::entry_witness(drawing, {{2}, {2}}, false).value_or(""));
  ASSERT_TRUE(proof);
  EXPECT_EQ(watch(*proof), (std::set<std::string>{
                               "n5 wins term 5 with the votes of n2, n3, n4 and n5",
                               "all nodes get the log of n5", "entry 2:2 is gone from all logs"}));
  EXPECT_FALSE(presenting::play_proof("nodes 3\nexpect leader n1\n"))
      << "a false claim is never shown";
}

}  // namespace
}  // namespace exercises

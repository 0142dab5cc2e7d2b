// A proof of drawn logs as a lesson, and what a class sees of it.
#include "app/teaching/story/drafting/proof_draft.h"

#include <memory>

#include "app/checking/drawn/occurrence.h"
#include "app/checking/drawn/starts.h"
#include "app/checking/drawn/witness.h"
#include "app/presenting/for_class/deck.h"
#include "app/teaching/story/document/document.h"
#include "tests/drawn/drawings.h"

namespace story {
namespace {

// The captions say what has happened when their step ends.
void expect_true_step(const std::string& title, const std::string& text,
                      const sim::ClusterView& view) {
  std::string leadership = "no leader";
  for (const sim::NodeView& node : view.nodes) {
    if (node.state != sim::NodeState::kDown && node.role == sim::RoleName::kLeader)
      leadership = "n" + std::to_string(node.id.value) + " leads";
  }
  if (title.starts_with("Term ")) {
    EXPECT_EQ(title, "Term " + std::to_string(view.term.value) + ": " + leadership);
  }
  if (text.find(" wins term ") != std::string::npos) {
    EXPECT_EQ(text.substr(0, 2) + " leads", leadership) << text;
  }
}

void expect_lesson_of(const std::string& witness) {
  SCOPED_TRACE(witness);
  Document document(*draft_proof(witness, "Lose it"), "lesson.md");
  ASSERT_FALSE(document.has_errors()) << document.problems().front().text;
  EXPECT_EQ(document.title(), "Lose it");
  Played& played = *document.played();
  const auto proof = session::run_scenario_text(witness, "witness", {});
  EXPECT_EQ(played.session.cluster().digest(), proof.session.value().cluster().digest());
  std::size_t step = 0;
  for (const session::Mark& mark : proof.session.value().marks()) {
    if (mark.kind != session::MarkKind::kNote) continue;
    const std::string text = document.text_of(++step);
    EXPECT_NE(text.find(mark.text.substr(1) + "."), std::string::npos) << text;
    ASSERT_TRUE(played.session.seek(session::AtPosition{played.span_of(step).to}));
    expect_true_step(document.title_of(step), text, played.session.view());
  }
  EXPECT_EQ(step + 1, document.steps());
  const auto deck =
      presenting::Deck::of(std::make_shared<Outline>(outline_of(played)), played.session);
  ASSERT_EQ(deck->size(), document.steps());
  for (std::size_t press = 0; press < deck->size(); ++press) {
    const picture::Content& content = deck->scene().content(press);
    EXPECT_EQ(deck->scene().needs(press).form, picture::Form::kRows);
    EXPECT_EQ(content.islands.size(), 1U);
    EXPECT_TRUE(content.cuts.empty() && content.clients.empty());
    for (const picture::Node& node : content.nodes) EXPECT_TRUE(node.log.value().commands.empty());
  }
}

TEST(ProofDraft, HasTheProofsRunAndCaptionsAndShowsOnlyTerms) {
  for (const drawn::Drawing& drawing :
       {drawn::figure("8c"), drawn::figure("7"), drawn::drawn_as("1 1"),
        drawn::drawn_as("n1: 1 2\nn2: 1 2\nn3 down: 1")}) {
    expect_lesson_of(drawn::past_witness(drawing, drawn::can_occur(drawing).reigns));
    expect_lesson_of(drawn::election_witness(drawing, 0));
    expect_lesson_of(drawn::election_witness(drawing, drawing.size() / 2));
    for (const bool commits : {true, false}) {
      if (const auto witness =
              drawn::entry_witness(drawing, drawn::entries_of(drawing).back(), commits))
        expect_lesson_of(*witness);
    }
  }
}

}  // namespace
}  // namespace story

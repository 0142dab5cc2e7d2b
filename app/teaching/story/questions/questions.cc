#include "app/teaching/story/questions/questions.h"

#include <algorithm>

#include "app/teaching/lesson/outline/moving.h"
#include "app/teaching/story/document/source.h"
#include "app/teaching/story/questions/asker.h"

namespace story {

Result<std::vector<Question>> questions_of(Played& played, const Span& span) {
  RAFT_TRY_ASSIGN(const Passage passage, passage_of(played, span));
  Asker asker(passage);
  RAFT_TRY(move_session(played.session, span.from));
  ask_about_the_present(asker);
  RAFT_TRY(move_session(played.session, span.to));
  ask_about_a_violation(asker);
  ask_about_a_client(asker);
  ask_about_a_return(asker);
  ask_about_entries(asker);
  ask_about_a_successor(asker);
  ask_about_members(asker);
  // If no time passes, the screen already shows the answer.
  if (span.to.at - span.from.at >= sim::ticks(1)) {
    RAFT_TRY(ask_who_leads(asker));
    ask_about_a_candidate(asker);
  }
  ask_about_a_tie(asker);
  if (span.to.at > span.from.at) ask_about_a_vote(asker);
  std::vector<Question> found = std::move(asker).questions();
  std::stable_sort(found.begin(), found.end(),
                   [](const Question& a, const Question& b) { return a.worth > b.worth; });
  return found;
}

Proposal proposal_of(const Question& question) {
  Proposal proposal{.question = question.text.text(), .decided_by = question.decided_by};
  for (const Choice& one : question.choices)
    proposal.options.push_back({one.text.text(), one.reason.text(), one.right, one.holds});
  return proposal;
}

std::string question_line(const Proposal& proposal) {
  return "Q: " + as_markdown(proposal.question);
}

std::string option_line(const Option& option) {
  const std::string comment = as_markdown(option.comment);
  return (option.right ? "- [x] " : "- [ ] ") + as_markdown(option.text) +
         (comment.empty() ? "" : " | " + comment) +
         (option.holds.empty() ? "" : " | holds: " + option.holds);
}

std::vector<std::string> question_lines(const Proposal& proposal) {
  std::vector<std::string> lines;
  if (!proposal.decided_by.empty()) lines = {"", "```cover", "nothing", "```"};
  lines.insert(lines.end(), {"", "```predict", question_line(proposal)});
  for (const Option& one : proposal.options) lines.push_back(option_line(one));
  lines.emplace_back("```");
  if (!proposal.decided_by.empty())
    lines.insert(lines.end(), {"", "```raft", proposal.decided_by, "```"});
  return lines;
}

}  // namespace story

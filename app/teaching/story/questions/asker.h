// Collects the questions about one passage. Each file ask_….cc has the questions of a few topics.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/story/played/passage.h"
#include "app/teaching/story/questions/questions.h"

namespace story {

struct Point;

class Asker {
 public:
  explicit Asker(const Passage& passage);

  const Passage& passage() const { return passage_; }
  // Asks after a lead-in that tells the passage's commands. The run marks the options that have a
  // condition. Returns false, and drops the question, unless exactly one option is right.
  // REQUIRES: the session is at the end of the passage.
  // `told` is a command that the question tells itself.
  bool add(Topic topic, int worth, const words::Phrase& question, std::vector<Choice> choices,
           const Decided* told = nullptr);
  // The same without a lead-in. REQUIRES: the session is where the question is decided.
  bool add(Question question);
  // Moves the right option to a place that depends on the passage.
  void shuffle(std::vector<Choice>& choices) const;
  std::vector<Question> questions() && { return std::move(found_); }

 private:
  const Passage& passage_;
  std::vector<const Decided*> commands_;
  std::vector<Question> found_;
};

// True if the election timer has led to this candidacy.
bool has_timed_out(const Passage& passage, const Decided& candidacy);
bool was_won_by_timer(const Passage& passage, const Decided& victory);
// True if a voter refuses a candidate because of its log.
bool is_refusal_of_log(const Decided& decided);

// Asks about entries that are not committed. REQUIRES: the session is at the start.
void ask_about_the_present(Asker& asker);
void ask_about_entries(Asker& asker);
void ask_about_a_client(Asker& asker);
void ask_about_a_return(Asker& asker);
void ask_about_a_successor(Asker& asker);
void ask_about_members(Asker& asker);
void ask_about_a_candidate(Asker& asker);
// Asks what comes of the election that a node without a majority begins by this decision.
void ask_about_a_timeout(Asker& asker, const Decided& start);
// Moves the session, and moves it back. Errors: those of Session::seek().
Status ask_who_leads(Asker& asker);
// Asks how many of these candidates win the term. Returns false if the run does not decide it.
bool ask_how_many_win(Asker& asker, Topic topic, int worth,
                      const std::vector<raft::NodeId>& rivals);
void ask_about_a_tie(Asker& asker);
void ask_about_a_vote(Asker& asker);
void ask_about_a_violation(Asker& asker);
// Asks whether the winner of the next election has a committed write, which is the entry `index`.
void ask_if_the_winner_has(Asker& asker, raft::NodeId winner, raft::Index index,
                           const sim::RequestView& write);
// Asks about the point itself, if the passage decides it.
void ask_about_a_point(Asker& asker, const Point& point);

}  // namespace story

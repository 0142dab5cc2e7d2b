#include "app/addons/room/host/polls.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

#include "app/support/characters/csv.h"
#include "app/teaching/lesson/verdict.h"

namespace host {
namespace {

std::uint64_t sum_of(const std::vector<std::uint64_t>& votes) {
  return std::accumulate(votes.begin(), votes.end(), std::uint64_t{0});
}

bool got_votes(const Poll& poll) { return sum_of(poll.first) + sum_of(poll.second) > 0; }

void describe(const lesson::Predict& predict, room::Question& question) {
  question = {
      .id = question.id, .text = lesson::plain(predict.question), .second = question.second};
  std::vector<std::string>& comments = question.comments.emplace();
  for (const lesson::Choice& choice : predict.choices) {
    if (choice.right) {
      question.right.push_back(question.answers.size());
      question.reason += (question.reason.empty() ? "" : " ") + lesson::plain(choice.comment);
      question.by_run = choice.holds.has_value();
    }
    question.answers.push_back(lesson::plain(choice.text));
    comments.push_back(lesson::plain(choice.comment));
  }
  if (const std::string remark = lesson::contradiction(predict); !remark.empty())
    question.reason += (question.reason.empty() ? "" : " ") + remark;
}

}  // namespace

void Polls::follow(const presenting::Board& board, bool class_sees) {
  presenting::ClassQuestion question = board.question;
  shown_.reset();
  if (question.predict == nullptr) return;
  const std::size_t answers = question.predict->choices.size();
  const auto same = std::find_if(polls_.rbegin(), polls_.rend(), [&](const Poll& poll) {
    return poll.lesson == board.lesson && poll.index == question.predict->index &&
           poll.first.size() == answers;
  });
  const bool known = same != polls_.rend();
  if (known) shown_ = static_cast<std::size_t>(polls_.rend() - same) - 1;
  if (!class_sees) return;
  const bool closed = known && same->question.stand != room::Stand::kOpen;
  if (question.revisited && closed && got_votes(*same)) question.open = false;
  if (question.open && (!known || closed)) {
    const std::vector<std::uint64_t> none(answers);
    polls_.push_back({board.lesson,
                      board.title,
                      question.predict->index,
                      {.id = polls_.size() + 1},
                      none,
                      none});
    shown_ = polls_.size() - 1;
  }
  if (!shown_) return;
  room::Question& asked = polls_[*shown_].question;
  describe(*question.predict, asked);
  if (!question.open) asked.stand = question.decided ? room::Stand::kDecided : room::Stand::kClosed;
}

void Polls::count(const room::Report& report) {
  if (report.question == 0 || report.question > polls_.size()) return;
  Poll& poll = polls_[report.question - 1];
  if (report.first.size() != poll.first.size() || report.second.size() != poll.first.size()) return;
  // A room that was restarted has forgotten the votes, but the lecturer still wants them.
  if (sum_of(report.first) >= sum_of(poll.first)) poll.first = report.first;
  if (sum_of(report.second) >= sum_of(poll.second)) poll.second = report.second;
}

std::optional<room::Question> Polls::for_phones() const {
  if (shown() == nullptr) return std::nullopt;
  room::Question question = shown()->question;
  if (question.stand != room::Stand::kDecided) {
    question.right.clear();
    question.reason.clear();
    question.comments.reset();
  }
  return question;
}

bool Polls::can_vote_again() const {
  return shown() != nullptr && shown()->question.stand == room::Stand::kOpen &&
         !shown()->question.second;
}

void Polls::vote_again() {
  if (shown_ && can_vote_again()) polls_[*shown_].question.second = true;
}

bool Polls::has_votes() const { return std::any_of(polls_.begin(), polls_.end(), got_votes); }

std::string Polls::csv() const {
  std::string out = std::string(csv::kStart) +
                    "lesson,question,letter,answer,right,first_vote,second_vote,round\n";
  std::map<std::pair<std::string, std::uint64_t>, std::uint64_t> rounds;
  for (const Poll& poll : polls_) {
    const room::Question& asked = poll.question;
    const std::uint64_t round = got_votes(poll) ? ++rounds[{poll.lesson, poll.index}] : 0;
    for (std::size_t i = 0; got_votes(poll) && i < asked.answers.size(); ++i) {
      const bool right = std::find(asked.right.begin(), asked.right.end(), i) != asked.right.end();
      out += csv::field(poll.title) + "," + csv::field(asked.text) + "," +
             static_cast<char>('A' + i) + "," + csv::field(asked.answers[i]) +
             (right ? ",yes," : ",no,") + std::to_string(poll.first[i]) + "," +
             (asked.second ? std::to_string(poll.second[i]) : "") + "," + std::to_string(round) +
             "\n";
    }
  }
  return out;
}

}  // namespace host

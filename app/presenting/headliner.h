// Chooses the headline from frame to frame, for Watch, the wall and the pages. A headline describes
// the picture: it goes as soon as it is false, or as soon as there is news. play_pace.h gives the
// time to read it. The first of these that applies wins: a failure, what the latest action did,
// news (news.h), a surprise, the oldest waiting request, and the lasting situation.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/explain/failure.h"
#include "app/explaining/explain/situation.h"
#include "app/presenting/news.h"

namespace presenting {

class Headliner {
 public:
  static constexpr double kStaysSeconds = 3, kActionSeconds = 5, kFailureSeconds = 5;

  struct Now {
    ToldRun run;
    double ticks_per_second = 0;  // 0: time stands still
    double seconds = 0;           // since the last call
    explain::Failure failure{};
    // The latest notable event, for a front end in which the user can step to one.
    scene::Told event{};
    bool has_stepped = false;  // that event takes the first line
    bool with_notes = false;   // the run's captions and bookmarks may take the first line
    // The events up to this one get no headline, because a script has told or hidden them.
    std::uint64_t untold_until = 0;

    bool runs() const { return ticks_per_second > 0; }
  };
  // Works out a new headline only after an event, or when a countdown may have changed.
  void follow(const Now& now);
  const explain::Headline& headline() const { return shown_; }
  // The change that the first line tells, if it tells one.
  const News& news() const { return news_; }
  // The two lines in the current language. The second comes as whole sentences.
  std::string first_line() const;
  std::vector<std::string> sentences() const;

 private:
  bool failure_leads(const Now& now);
  bool is_up_to_date(const Now& now);
  bool is_still_news(const Now& now);
  explain::Headline if_still_true(const Now& now);
  News look_for_news(const Now& now, const session::RecordedCommand* action, bool has_acted);
  explain::Headline choose(const Now& now);

  struct Seen {
    std::shared_ptr<const void> moment{};
    sim::Position at{};
    std::uint64_t work = 0;
    words::Phrase stepped_to{};
    bool only_events = false, runs = false, holds = false;
    bool operator==(const Seen&) const = default;
  };
  Seen seen_;
  explain::Headline shown_;
  News news_;
  explain::Headline surprise_;   // the latest one that was the headline
  double stays_ = 0;             // the seconds for which a true headline still stays
  double unchosen_ = 0;          // the seconds since it was worked out
  std::uint64_t action_ = 0;     // the event of the latest command
  double action_stays_ = 0;      // the seconds for which its consequence still comes first
  std::uint64_t looked_to_ = 0;  // the newest event at the last search for news
  std::optional<sim::Position> stood_at_;   // where time stood still before it moved here
  std::optional<sim::Position> stands_at_;  // where time stands still, or last did
  std::optional<sim::Position> ran_to_;     // where time has run to, unless it has jumped since
  words::Phrase failure_;
  double failure_age_ = 0;
  sim::Position before_;    // the position at the last call
  std::uint64_t work_ = 0;  // Session::work() at the last call
  std::size_t branch_ = 0;  // the active one at the last call
};

// Adds the full stop to a clause of the second line, in the current language.
std::string with_full_stop(const std::string& clause);

}  // namespace presenting

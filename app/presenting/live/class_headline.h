// The words of free play before a class. They are those of Headliner, but a turning point of the
// run, such as a new leader or a commit, takes the first line while it is news.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/presenting/for_class/free_play.h"
#include "app/presenting/headliner.h"
#include "app/simulation/analysis/changes.h"
#include "app/support/words/tr.h"

namespace presenting {

// While time stands, a turning point is news if it is at most this old. In that time, a usual disk
// stores a vote, and the messages about it leave.
inline constexpr sim::Duration kJustNow{250};

// True if "What happens next" stops for this fact. `view` shows the end of the fact's instant.
bool is_turning_point(const sim::Fact& fact, const sim::ClusterView& view,
                      const std::vector<session::Milestone>& milestones);

class ClassHeadline {
 public:
  void follow(const Stage& stage, const FreePlay::Setting& setting);
  const explain::Headline& headline() const { return shown_; }
  // The event that the first line tells. It is 0 if that line tells the situation.
  std::uint64_t event() const { return news_.told.event; }
  const picture::Highlight& cell() const { return news_.cell; }
  bool tells_new_leader() const { return news_.change == analysis::Change::kLeader; }
  // Returns words_for_class(), which it calls only if the result may differ from the last one.
  const picture::Words& words_for(const explain::Headline& headline,
                                  const std::vector<std::string>& names,
                                  const picture::Content& content);

 private:
  struct News {
    scene::Told told{};
    picture::Highlight cell{};  // the entry that it speaks of, if any
    bool rule_first = false;    // the rule behind it says more than the situation
    analysis::Change change{};
  };
  struct KeptWords {
    explain::Headline headline{};
    std::vector<std::string> names{};
    bool has_count = false;
    words::Language language{};
    picture::Words text{};
  };
  static News news_of(const sim::Fact& fact, const Stage& stage, const FreePlay::Setting& setting);
  void find_news(const Stage& stage, const FreePlay::Setting& setting);

  Headliner headliner_;
  explain::Headline shown_;
  KeptWords kept_;
  double unsaid_ = 0;       // seconds since `shown_` was worked out
  std::uint64_t work_ = 0;  // Session::work() at the last call
  News news_;
  double age_ = 0;                       // of the news, in seconds
  std::uint64_t looked_to_ = 0;          // the newest event when the news was chosen
  std::optional<sim::Position> before_;  // the position at the last call
  std::uint64_t stood_at_ = 0;           // the newest event when time last stood
  bool ran_ = false;                     // time was running then
};

inline picture::Clock clock_of(const sim::ClusterView& view, bool runs) {
  return {view.position.at.millis / 1000, runs};
}

// Returns the headline with as many of its sentences as fit beside the content's counts.
picture::Words words_for_class(const explain::Headline& headline,
                               const std::vector<std::string>& names,
                               const picture::Content& content);

}  // namespace presenting

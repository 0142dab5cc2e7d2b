// The work on one card of a StoryOffer: the search, the short run, the draft and its slides.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/story/choosing/short_run.h"
#include "app/teaching/story/choosing/shortening.h"
#include "app/teaching/story/drafting/draft_work.h"
#include "app/teaching/story/played/blame_searches.h"
#include "app/teaching/story_cards/story_offer.h"

namespace story_cards {

class CardWork {
 public:
  // `whole` and `options` must outlive it. Without a point, it is the card for everything.
  // It puts the commands `back` as soon as it is whole.
  CardWork(story::WholeRun& whole, const StoryOfferOptions& options,
           std::vector<story::Point> points, std::vector<std::size_t> back = {});

  // Works until `more` returns false, or a stage ends.
  void go_on(const std::function<bool()>& more);
  bool is_done() const { return stage_ == Stage::kDone; }
  bool is_searching() const { return stage_ <= Stage::kSearch; }
  std::uint64_t permille() const;
  void stop_search();
  // These are as in StoryOffer.
  bool put_back(const std::vector<std::size_t>& commands, bool back);
  std::vector<std::size_t> commands_put_back() const;
  const StoryCard& card() const { return card_; }
  const words::Phrase& last_change() const { return last_change_; }
  bool was_refused() const { return refused_; }

 private:
  enum class Stage : std::uint8_t { kWholeRun, kSearch, kShortRun, kDraft, kPlay, kDeck, kDone };
  // A put_back() that is being replayed.
  struct Change {
    bool back = true;
    words::Phrase commands{};
    std::set<std::size_t> switched{};  // switched_, if it succeeds
  };

  Status work(const std::function<bool()>& more);
  void keep_all();
  void search(const std::function<bool()>& more);
  const std::set<std::size_t>& switched() const { return change_ ? change_->switched : switched_; }
  bool has_search_kept(std::size_t command) const;
  // Returns the first command that the search has kept and the teacher has dropped, or null.
  const experiment::Step* first_dropped() const;
  std::vector<CommandUse> uses() const;
  std::set<std::size_t> taken_along(std::size_t command) const;
  experiment::Script script_with_seed(std::uint64_t seed) const;
  void play_short_run(const std::function<bool()>& more);
  void take_short_run(story::ShortRun run);
  void begin_draft();
  void start_drafting();
  Status draft(const std::function<bool()>& more);
  Status play_draft();
  Status count_slides();
  void plan_tries();
  void refuse(words::Phrase why);

  story::WholeRun& whole_;
  const StoryOfferOptions& options_;
  StoryCard card_;
  StoryCard next_;  // what the card will be
  Stage stage_ = Stage::kWholeRun;
  bool stopped_ = false;
  std::unique_ptr<story::Shortening> shortening_;
  story::Shortened shortened_;
  std::deque<std::pair<std::uint64_t, story::Likeness>> tries_;  // of the short run, with seeds
  std::unique_ptr<story::ShortRunPlayer> player_;
  std::string impossible_;  // the command at which the short run with its own seed has failed
  std::unique_ptr<story::DraftWork> drafting_;
  story::BlameSearches blames_;  // about next_.run
  std::unique_ptr<story::Played> played_;
  // The commands for which the teacher has overruled `shortened_`, in either direction.
  std::set<std::size_t> switched_;
  std::vector<std::size_t> to_put_back_;
  std::optional<Change> change_;
  words::Phrase last_change_;
  bool refused_ = false;
};

}  // namespace story_cards

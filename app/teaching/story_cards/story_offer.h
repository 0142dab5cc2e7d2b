// What Story offers for a run: a card for each point, and one for everything in order. The window
// and `raftarium story` only show it. It works in slices, and its results do not depend on them.
// It keeps its own copy of the run, and never changes that.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/presenting/for_class/deck.h"
#include "app/simulation/session/recording.h"
#include "app/support/words/phrase.h"
#include "app/teaching/story/drafting/draft.h"
#include "app/teaching/story/points/point.h"
#include "raft/result.h"

namespace story_cards {

// Returns why a run with so many events cannot become a story. Empty if it can.
words::Phrase why_no_story(std::uint64_t events);

enum class CommandUse : std::uint8_t {
  kLeftOut,
  kNeeded,
  kNeededTogether,  // it was given in one moment with others, and the point needs one of them
  kPutBack,
  kByChance,  // it only moves the timing, but no replay without it had the point
  kKept,      // the search has not decided, or the card is the one for everything
};
// Returns the label of a box, such as "needed". For kLeftOut and kPutBack, it is "Put back".
words::Phrase label_of(CommandUse use);
// Returns what a card says beside a command, such as "you put it back". It may be empty.
words::Phrase remark_on(CommandUse use);

struct OfferedCommand {
  std::size_t number = 0;  // among the commands of the original run, from 0
  std::string line{};      // in the strip: as the teacher gave it; else as the draft plays it
  sim::Position at{};      // in the original run
  CommandUse use = CommandUse::kKept;
};

// A box of the strip: one command, or a fault and its repair if both have the same use.
struct CommandBox {
  std::vector<OfferedCommand> commands{};
  CommandUse use = CommandUse::kKept;
};

struct StoryCard {
  enum class State : std::uint8_t {
    kWaiting,    // only the point, the title, the sentence and the name are known
    kShortened,  // the commands and the strip are known, too
    kWhole,
    kFailed,  // `failure` says why it has no draft
  };
  State state = State::kWaiting;
  std::optional<story::Point> point{};  // as in the original run. None: everything, in order
  std::vector<story::Point> added{};    // likewise: the points that the teacher has added to it
  words::Phrase title{}, sentence{};

  std::vector<OfferedCommand> commands{};  // those that the draft keeps
  std::vector<CommandBox> strip{};         // all commands of the original run
  words::Phrase strip_title{}, strip_text{};
  // Whole sentences about timing, another seed, and captions or bookmarks that are left out.
  std::vector<words::Phrase> notes{};
  bool complete = false;  // the search has tried to leave out each command
  bool depends_on_timing = false;
  std::shared_ptr<const session::Recording> run{};  // what the draft plays
  std::vector<story::Point> drafted{};              // `point` and `added`, as that run has them

  story::Draft draft{};
  std::size_t slides = 0;  // of the exported draft, with its title slide
  // The card's picture is deck->scene().content(press), with deck->scene().needs(press).
  std::shared_ptr<const presenting::Deck> deck{};
  std::size_t press = 0;
  words::Phrase failure{};

  std::vector<story::Point> points() const;  // `point`, and then `added`
  words::Phrase slides_text() const;         // "8 slides". Empty until the card is whole
  words::Phrase button_text() const;         // "Draft 8 slides"
};

struct StoryOfferOptions {
  std::optional<std::size_t> questions{};  // for story::DraftOptions. None: as many as usual
  std::string file{};                      // likewise
  std::string name{};                      // of the run, for a draft without a point
  bool close_ups = true;                   // likewise
  std::optional<story::Point> own{};       // from story::own_point(). It gets the first card
  bool only_chosen = false;                // the other cards stay waiting
};

class StoryOffer {
 public:
  // The number of the card "Everything, in order". The cards of points count from 0.
  static constexpr std::size_t kEverything = SIZE_MAX;

  // The run is the recording's whole active branch. This plays nothing yet. Drafts are in the
  // language that is current now. Errors: kInvalidArgument, with the text of why_no_story().
  static Result<std::unique_ptr<StoryOffer>> start(session::Recording recording,
                                                   StoryOfferOptions options = {});
  StoryOffer(const StoryOffer&) = delete;
  StoryOffer& operator=(const StoryOffer&) = delete;
  ~StoryOffer();

  // Works until `more`, which it calls every few events, returns false: on the titles, then on the
  // chosen card, and then on the other shown ones. Returns true if nothing is left to do.
  bool go_on(const std::function<bool()>& more = {});
  bool is_busy() const;
  words::Phrase doing() const;  // "Looking for points". Empty unless it is busy
  std::uint64_t permille() const;
  // Ends the chosen card's search. The card keeps its shortest list so far, and says so. From
  // then on, go_on() works only on the chosen card. To cancel everything, destroy the offer.
  void stop();

  // Until the titles are known, there are no points, and everything is chosen.
  bool has_titles() const;
  std::size_t points() const;
  // So many points have a card now: at most three, until show_all().
  std::size_t shown() const;
  void show_all();
  // The reference is valid for as long as the offer. REQUIRES: number < points(), or kEverything.
  const StoryCard& card(std::size_t number) const;
  std::size_t chosen() const;
  // Choosing another card forgets the points that were added.
  void choose(std::size_t number);
  // Adds another point to the chosen one, or takes it away again. Commands that were put back stay,
  // if they can. It does nothing while everything is chosen.
  void add(std::size_t number, bool added = true);
  const std::vector<std::size_t>& added() const;
  // Returns card(chosen()), or the card that has the added points, too. That is "the chosen card"
  // for all other functions. The reference is valid until the next choose() or add().
  const StoryCard& chosen_card() const;
  // True if the chosen card is whole or has failed, and no Put back is being replayed.
  bool is_chosen_ready() const;

  // Puts commands back into the chosen card, or leaves them out. They are named by
  // OfferedCommand::number. Each takes the rest of its box along, and its repair or the rest of its
  // moment. go_on() replays the run. If the point disappears, the card stays as it is. Returns
  // false if nothing will be replayed: the card is not ready, or the commands are as wanted
  // already.
  bool put_back(const std::vector<std::size_t>& commands, bool back = true);
  // Says what the chosen card's latest put_back() has changed, or why it was refused. Its first
  // argument holds the commands. It may be empty.
  const words::Phrase& last_change() const;
  bool was_refused() const;

  words::Phrase introduction() const;  // "Your run makes 3 points. Choose one, and …"
  words::Phrase more_text() const;     // "2 more points". Empty if all are shown
  const session::Recording& original() const;

 private:
  struct State;
  explicit StoryOffer(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace story_cards

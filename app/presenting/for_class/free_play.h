// The class picture of a run without a script. headliner.h chooses its words.
#pragma once

#include <string>

#include "app/pictures/class_picture/picture.h"
#include "app/presenting/for_class/content.h"
#include "app/presenting/headliner.h"
#include "app/support/words/tr.h"

namespace presenting {

class FreePlay {
 public:
  struct Setting {
    double seconds = 0;           // since the last call
    double ticks_per_second = 0;  // 0: time stands still
    Secrets secrets{};
    bool hides_mistakes = false;
    std::vector<std::string> names{};  // see Lesson::names
    // The author's words, such as a bookmark and a `say`. They replace the headline and the
    // sentence.
    std::string title{}, caption{};
    // The events up to this one get no headline, because a script has told or hidden them.
    std::uint64_t untold_until = 0;
    bool proves_drawing = false;          // the run makes drawn logs, so only their terms matter
    session::Session* session = nullptr;  // null for a trace
  };
  // Call before each picture. REQUIRES: the run has not moved since Stage::show().
  void show(const Stage& stage, const Setting& setting);
  // Call after a jump in time.
  void arrive() { *this = {}; }

  const picture::Content& content() const { return content_; }
  const picture::Words& words() const { return words_; }
  const picture::Needs& needs() const { return needs_; }
  // The event that the headline tells. It is 0 if the headline tells the situation.
  std::uint64_t event() const { return event_; }
  // Returns true in the first picture of a violation. A front end then stops time.
  bool meets_violation() const { return meets_violation_; }
  // `words` replace words() if they are not null.
  picture::Marks draw(const scene::Pen& pen, const picture::Frame& frame,
                      picture::Glide* glide = nullptr, const picture::Words* words = nullptr) const;

 private:
  bool is_violation_news(const Stage& stage, const Setting& setting);
  void keep_room(bool of_drawn_logs);
  void set_words(const explain::Headline& said, const Setting& setting);

  // What `plain_words_` was made from. Making them takes longer than this comparison.
  struct Worded {
    words::Phrase first{};
    std::vector<words::Phrase> next{};
    std::vector<std::string> names{};
    bool has_count = false;
    words::Language language{};
  };
  Headliner headliner_;
  Worded worded_;
  picture::Words plain_words_;
  std::uint64_t event_ = 0;
  bool shown_ = false, meets_violation_ = false;
  std::optional<sim::Position> violation_seen_;
  picture::Content content_;
  picture::Words words_;
  picture::Needs needs_;
};

}  // namespace presenting

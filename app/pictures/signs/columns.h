// Fits the logs of one moment into a width. The entries that matter most get a column, and each
// stretch between them becomes one fold.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "app/pictures/signs/brush.h"
#include "app/pictures/signs/needs.h"

namespace picture {

struct Column {
  std::uint64_t first = 0, last = 0;
  bool wide = false;  // it shows commands
  float x = 0, w = 0;
  bool opening = false;  // it is still gliding to its width, and has no room for text

  bool is_fold() const { return first < last; }
  // "7" or "25–30"
  std::string heading() const;
  bool has(std::uint64_t index) const { return first <= index && index <= last; }
};

// Returns "9 skipped" if a store has skipped the column's entry, or else "".
std::string skipped_heading(const Content& content, const Column& column);

// The entries of one stretch within a fold.
struct Stripe {
  Stretch entries{};
  float x = 0, w = 0;
};

struct Columns {
  std::vector<Column> all;
  float gap = 0;
  float rim = 0;  // what ends inside a fold stays this far from its edges

  float width() const { return all.empty() ? 0 : all.back().x + all.back().w; }
  // Returns where the entries begin and end. In a fold, each has its true part of the width.
  // REQUIRES: a column has `first`, and one has `last`.
  std::pair<float, float> span(std::uint64_t first, std::uint64_t last) const;
  // Returns what a log has in a fold. Each stripe is at least `least` wide. If there are too many
  // for that, the oldest become one stripe without a term. A stripe ends at `commit`, for its post.
  std::vector<Stripe> stripes(const Log& log, const Column& fold, float least = 0,
                              std::uint64_t commit = 0) const;
};

class ColumnChoice {
 public:
  struct Look {
    float text_size = 28;  // of the commands
    bool compact = false;  // a cell is never wider than its text needs, so it keeps its width
    // At a desk, a long command is cut, and the user can scroll.
    bool desk = false;
    bool terms_first = false;  // old entries give up their commands before any of them folds
    std::uint64_t first = 0;   // the single columns begin here; 0: they end with the newest entry
  };
  // Further columns of entries on which all logs agree would only cost time to draw.
  static constexpr std::uint64_t kEnoughAtDesk = 10;
  // No picture has room for more columns than these.
  static constexpr std::uint64_t kMostSingle = 40;

  // The ruler and the content must outlive it.
  ColumnChoice(const Ruler& ruler, const Content& content, Look look);

  // Each of these returns the least room that shows some entries with their commands.
  float width_with(const std::vector<std::uint64_t>& entries) const;
  float spoken_width() const { return width_with(spoken_); }
  float whole_width() const;

  // The first column begins at 0.
  Columns fit(float room) const;

 private:
  struct Spacing;
  // What the cells at an index need for their texts. A width is 0 if no cell has such a text.
  struct Texts {
    std::uint64_t index = 0;
    float command = 0, term = 0, heading = 0;
  };
  using Plan = std::vector<Column>;

  Texts texts_at(std::uint64_t index) const;
  Column sized(Column column, const Spacing& spacing) const;
  Plan all_folded(const Spacing& spacing) const;
  Plan all_single(const Spacing& spacing) const;
  // Takes `part` out of its fold, unless the columns would then be wider than the room.
  bool unfold(Plan& plan, const Column& part, const Spacing& spacing, float room) const;
  bool add_needed(Plan& plan, const Spacing& spacing, float room) const;
  void add_others(Plan& plan, const Spacing& spacing, float room) const;
  void widen_mixed_folds(Plan& plan, float spare) const;
  Plan newest_at_desk(const Spacing& spacing, float room) const;
  Plan newest_with_terms_first(const Spacing& spacing, float room) const;
  Plan scrolled_at_desk(const Spacing& spacing, float room) const;
  Columns fit_at_desk(float room) const;

  const Ruler& ruler_;
  const Content& content_;
  Look look_;
  std::uint64_t last_;
  std::vector<std::uint64_t> spoken_;
  // All logs have compacted the entries up to the first index, and some up to the second.
  std::uint64_t gone_ = 0, compacted_ = 0;
  std::uint64_t shortest_snapshot_ = 0;
  bool only_terms_ = false;
  float digit_ = 0, narrow_ = 0, term_ = 0, snapshot_ = 0;
  float before_command_ = 0;
  mutable std::vector<Texts> measured_;
};

// Returns the width that the longest logs of a scene would like to have. Logs that show only terms
// adapt to the room.
float wanted_logs_width(const Ruler& ruler, const Needs& needs, float room);

}  // namespace picture

#include "app/pictures/class_picture/columns.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "app/support/words/tr.h"

namespace class_picture {
namespace {

constexpr float kNarrow = 48, kWidestTerm = 84, kLeastWide = 107, kStack = 14;
// No picture has room for more columns than these, so older ones begin folded.
constexpr std::uint64_t kMostSingle = 24;
constexpr std::size_t kMostFolds = 12;

class Fitter {
 public:
  Fitter(const Ruler& ruler, const Needs& needs, float room, float text_size)
      : ruler_(ruler), needs_(needs), room_(room), text_size_(text_size) {
    const std::string term = std::to_string(needs.highest_term.value);
    narrow_ = std::max(kNarrow, ruler.width(term, kSmallestText, Font::kCode) + 10);
    if (needs.shows_only_terms() || needs.form == Form::kFreePlay) gap_ = 6;
    add_columns();
  }

  Columns fit() && {
    if (needs_.shows_only_terms()) widen_terms();
    const bool tight = is_too_wide();
    // In free play, a column would change its width with each new entry.
    if (tight && needs_.form != Form::kFreePlay) tighten();
    const bool gave_way = is_too_wide();
    const auto is_old = [this](const Column& column) {
      const auto spoken = needs_.highlighted.lower_bound(column.first);
      return column.last + 2 <= needs_.last &&
             (spoken == needs_.highlighted.end() || *spoken > column.last);
    };
    const auto both_old = [&](const Column& a, const Column& b) { return is_old(a) && is_old(b); };
    narrow_down(is_old);
    fold([&](const Column& a, const Column& b) {
      return both_old(a, b) && !needs_.changes.contains(a.last);
    });
    narrow_down([this](const Column& column) { return column.last < needs_.last; });
    fold([&](const Column& a, const Column& b) {
      return both_old(a, b) && !needs_.snapshot_ends.contains(a.last);
    });
    narrow_down([](const Column&) { return true; });
    fold(both_old);
    fold([](const Column&, const Column&) { return true; });
    // A fold takes what is left, or gives up what is missing.
    if (!all_.empty() && (all_.front().is_fold() || is_too_wide()))
      all_.front().w = std::max(8.0F, all_.front().w + room_ - width());
    float x = 0;
    for (Column& column : all_) {
      column.x = x;
      x += column.w + gap_;
    }
    return {std::move(all_), tight, gave_way};
  }

 private:
  Column narrow(std::uint64_t first, std::uint64_t last) const {
    Column column{first, last};
    column.w = std::max(narrow_ + (column.is_fold() ? kStack : 0),
                        std::ceil(ruler_.width(column.heading(), kSmallestText)) + 10);
    if (first == 1 && column.is_fold() &&
        needs_.snapshot_ends.lower_bound(last) != needs_.snapshot_ends.end())
      column.w = std::max(column.w, ruler_.width(words::tr("snapshot"), kSmallestText) + 20);
    return column;
  }

  Column single(std::uint64_t index) const {
    Column column = narrow(index, index);
    const auto command = needs_.commands.find(index);
    if (command == needs_.commands.end() || needs_.shows_only_terms()) return column;
    const float text = ruler_.width(command->second, text_size_, Font::kCode);
    column.wide = true;
    column.w = std::max({column.w, kLeastWide, std::ceil(text) + 28});
    return column;
  }

  void add_columns() {
    const std::uint64_t old = needs_.last > kMostSingle ? needs_.last - kMostSingle : 0;
    std::set<std::uint64_t> ends(needs_.snapshot_ends.begin(),
                                 needs_.snapshot_ends.upper_bound(old));
    auto change = needs_.changes.upper_bound(old);
    for (std::size_t i = 0; i < kMostFolds && change != needs_.changes.begin(); ++i)
      ends.insert(*--change);
    for (const std::uint64_t index : needs_.highlighted) ends.insert({index - 1, index});
    for (std::uint64_t index = old; index <= needs_.last; ++index) ends.insert(index);
    std::uint64_t first = 1;
    for (const std::uint64_t last : ends) {
      if (last < first) continue;
      all_.push_back(first == last ? single(first) : narrow(first, last));
      first = last + 1;
    }
  }

  void widen_terms() {
    constexpr float kLeftToLane = 180;
    const float each = std::floor((room_ - kLeftToLane) / real(all_.size())) - gap_;
    for (Column& column : all_) column.w = std::max(column.w, std::min(each, kWidestTerm));
  }

  float width() const {
    float sum = -gap_;
    for (const Column& column : all_) sum += column.w + gap_;
    return sum;
  }
  bool is_too_wide() const { return width() > room_; }

  float tightest(const Column& column) const {
    const float text = ruler_.width(needs_.commands.at(column.first), text_size_, Font::kCode);
    return std::max(narrow(column.first, column.first).w, std::ceil(text) + 16);
  }

  // All cells shrink alike while "term 2" still fits into them. Then each command stays, but
  // without room around it, and an empty entry shows only its term.
  void tighten() {
    constexpr int kLeastForTerm = 86;
    gap_ = 6;
    for (int most = static_cast<int>(kLeastWide); most >= kLeastForTerm; --most) {
      for (Column& column : all_) {
        if (column.wide) column.w = std::min(column.w, std::max(real(most), tightest(column)));
      }
      if (!is_too_wide()) return;
    }
    for (Column& column : all_) {
      if (column.wide && !needs_.commands.at(column.first).empty()) column.w = tightest(column);
    }
    narrow_down([this](const Column& column) { return needs_.commands.at(column.first).empty(); });
  }

  void narrow_down(const std::function<bool(const Column&)>& may) {
    for (Column& column : all_) {
      if (column.wide && may(column) && is_too_wide()) column = narrow(column.first, column.last);
    }
  }

  void fold(const std::function<bool(const Column&, const Column&)>& may) {
    for (std::size_t i = 0; i + 1 < all_.size() && is_too_wide();) {
      if (!may(all_[i], all_[i + 1])) {
        ++i;
        continue;
      }
      all_[i] = narrow(all_[i].first, all_[i + 1].last);
      all_.erase(all_.begin() + static_cast<std::ptrdiff_t>(i) + 1);
    }
  }

  const Ruler& ruler_;
  const Needs& needs_;
  float room_, text_size_, narrow_ = kNarrow, gap_ = 10;
  std::vector<Column> all_;
};

}  // namespace

std::string Column::heading() const {
  return is_fold() ? std::to_string(first) + "–" + std::to_string(last) : std::to_string(first);
}

std::pair<float, float> Columns::span(std::uint64_t first, std::uint64_t last) const {
  const auto edge = [this](std::uint64_t index, std::uint64_t after) {
    const Column& column = *std::partition_point(
        all.begin(), all.end() - 1, [index](const Column& one) { return one.last < index; });
    return column.x +
           column.w * real(index + after - column.first) / real(column.last - column.first + 1);
  };
  return {edge(first, 0), edge(last, 1)};
}

Columns columns_for(const Ruler& ruler, const Needs& needs, float room, float text_size) {
  return Fitter(ruler, needs, room, text_size).fit();
}

}  // namespace class_picture

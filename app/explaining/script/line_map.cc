#include "app/explaining/script/line_map.h"

#include <algorithm>
#include <span>
#include <unordered_map>
#include <utility>

#include "app/support/characters/lines.h"

namespace script {
namespace {

using LineTexts = std::span<const std::string_view>;

// Removes the lines that both have at their start and at their end. Returns the two counts.
std::pair<std::size_t, std::size_t> trim_equal_lines(LineTexts& old, LineTexts& fresh) {
  const std::size_t most = std::min(old.size(), fresh.size());
  std::size_t head = 0, tail = 0;
  while (head < most && old[head] == fresh[head]) ++head;
  while (head + tail < most && old[old.size() - 1 - tail] == fresh[fresh.size() - 1 - tail]) ++tail;
  old = old.subspan(head, old.size() - head - tail);
  fresh = fresh.subspan(head, fresh.size() - head - tail);
  return {head, tail};
}

// Rates how likely it is that one line has become the other. An unchanged line outweighs many
// changed ones.
int likeness_of_lines(std::string_view old, std::string_view fresh) {
  constexpr int kEqual = 100, kSameCommand = 5, kSameLetter = 2, kOther = 1;
  for (std::string_view* line : {&old, &fresh})
    line->remove_prefix(std::min(line->find_first_not_of("# \t\r"), line->size()));
  if (old == fresh && !old.empty()) return kEqual;
  if (old.substr(0, old.find(' ')) == fresh.substr(0, fresh.find(' '))) return kSameCommand;
  return old.substr(0, 1) == fresh.substr(0, 1) ? kSameLetter : kOther;
}

// Pairs old lines with new ones, without changing their order.
struct LinePairing {
  LineTexts all_old, all_fresh;
  std::size_t first;  // the number of the first line in both
  std::vector<std::size_t>&now, &was;

  void pair(const std::string_view* old, const std::string_view* fresh, std::size_t count) const {
    const auto from = static_cast<std::size_t>(old - all_old.data()),
               to = static_cast<std::size_t>(fresh - all_fresh.data());
    for (std::size_t i = 0; i < count; ++i) {
      now[from + i] = first + to + i;
      was[to + i] = first + from + i;
    }
  }

  void pair_best(LineTexts old, LineTexts fresh) const {
    // best(i, j) is the highest sum of likeness for the lines from old[i] and fresh[j] on.
    std::vector<int> sums((old.size() + 1) * (fresh.size() + 1));
    const auto best = [&](std::size_t i, std::size_t j) -> int& {
      return sums[i * (fresh.size() + 1) + j];
    };
    const auto if_paired = [&](std::size_t i, std::size_t j) {
      return likeness_of_lines(old[i], fresh[j]) + best(i + 1, j + 1);
    };
    for (std::size_t i = old.size(); i-- > 0;) {
      for (std::size_t j = fresh.size(); j-- > 0;)
        best(i, j) = std::max({if_paired(i, j), best(i + 1, j), best(i, j + 1)});
    }
    for (std::size_t i = 0, j = 0; i < old.size() && j < fresh.size();) {
      if (best(i, j) == if_paired(i, j)) {
        pair(&old[i++], &fresh[j++], 1);
      } else if (best(i, j) == best(i + 1, j)) {
        ++i;
      } else {
        ++j;
      }
    }
  }

  // Returns the places of a line near the middle that both have equally often, best only once.
  // Returns the two sizes if there is none.
  static std::pair<std::size_t, std::size_t> shared_line(LineTexts old, LineTexts fresh) {
    std::unordered_map<std::string_view, std::pair<std::size_t, std::size_t>> counts;
    for (const std::string_view line : old) ++counts[line].first;
    for (const std::string_view line : fresh) ++counts[line].second;
    std::vector<std::size_t> once, often;
    for (std::size_t i = 0; i < old.size(); ++i) {
      const auto [in_old, in_fresh] = counts[old[i]];
      if (in_old == in_fresh) (in_old == 1 ? once : often).push_back(i);
    }
    if (once.empty() && often.empty()) return {old.size(), fresh.size()};
    const std::size_t i = once.empty() ? often[often.size() / 2] : once[once.size() / 2];
    std::size_t j = 0;
    for (auto earlier = std::count(old.data(), &old[i], old[i]);; ++j) {
      if (fresh[j] == old[i] && earlier-- == 0) return {i, j};
    }
  }

  // Long texts are divided at a line that both have, until pair_best() is quick enough.
  void pair_all(LineTexts old, LineTexts fresh, int depth = 0) const {
    constexpr std::size_t kMostPairs = 10'000, kFewLines = 4;
    constexpr int kDeepest = 16;
    const auto [head, tail] = trim_equal_lines(old, fresh);
    pair(old.data() - head, fresh.data() - head, head);
    pair(old.data() + old.size(), fresh.data() + fresh.size(), tail);
    const std::size_t fewer = std::min(old.size(), fresh.size());
    if (fewer <= kFewLines || old.size() <= kMostPairs / fresh.size()) return pair_best(old, fresh);
    const auto [i, j] = shared_line(old, fresh);
    if (i == old.size() || depth == kDeepest) return pair(old.data(), fresh.data(), fewer);
    pair_all(old.first(i), fresh.first(j), depth + 1);
    pair_all(old.subspan(i), fresh.subspan(j), depth + 1);
  }
};

}  // namespace

LineMap::LineMap(std::string_view before, std::string_view after) {
  const auto old_lines = characters::lines_of(before), new_lines = characters::lines_of(after);
  LineTexts old(old_lines.data(), old_lines.size()), fresh(new_lines.data(), new_lines.size());
  same_ = trim_equal_lines(old, fresh).first;
  now_.resize(old.size());
  was_.resize(fresh.size());
  LinePairing{old, fresh, same_ + 1, now_, was_}.pair_all(old, fresh);
}

std::size_t LineMap::now(std::size_t old_line) const {
  if (old_line <= same_) return old_line;
  if (old_line <= same_ + now_.size()) return now_[old_line - same_ - 1];
  return old_line - now_.size() + was_.size();
}

std::size_t LineMap::was(std::size_t new_line) const {
  if (new_line <= same_) return new_line;
  if (new_line <= same_ + was_.size()) return was_[new_line - same_ - 1];
  return new_line - was_.size() + now_.size();
}

}  // namespace script

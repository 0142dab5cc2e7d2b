#include "app/pictures/class_picture/option_cards.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"

namespace picture {
namespace {

constexpr float kGap = 12, kIndent = 70, kRightRim = 12, kTickRoom = 56, kTally = 26;
constexpr std::size_t kMostSideBySide = 4;

std::string percent_of(float share) { return std::to_string(std::lround(100 * share)) + "%"; }

// After a second vote, a thin mark shows where the bar ended in the first.
void draw_tally(const Brush& brush, const Box& row, const Option& option, Color ink) {
  const Palette& c = brush.colours();
  const Box bar{row.x, centre_of(row).y - 6, row.w - 76, 12};
  brush.box(bar, 6, option.right ? c.second_ink : c.plate);
  if (*option.share > 0) {
    brush.box({bar.x, bar.y, std::max(bar.h, bar.w * *option.share), bar.h}, 6,
              option.right ? c.on_ink : c.slot);
  }
  if (option.earlier_share) {
    const float x = bar.x + bar.w * *option.earlier_share;
    brush.line({{x, bar.y - 4}, {x, bar.bottom() + 4}}, {c.highlight_edge, 4});
  }
  brush.text({row.right(), centre_of(row).y}, percent_of(*option.share),
             {.color = ink, .anchor = Anchor::kEnd});
}

}  // namespace

std::string option_letter(std::size_t place) {
  constexpr std::size_t kLetters = 26;
  return place < kLetters ? std::string(1, static_cast<char>('A' + place))
                          : std::to_string(place + 1);
}

OptionCards::OptionCards(const Ruler& ruler, const Words& words, float width, bool narrow)
    : words_(&words), width_(width) {
  const std::size_t count = words.options.size();
  if (count == 0) return;
  if (narrow) {
    if (!lay_out(ruler, 1, 29, 1)) lay_out(ruler, 1, kSmallestText + 2, SIZE_MAX);
    return;
  }
  if (count <= kMostSideBySide && (lay_out(ruler, count, 32, 1) || lay_out(ruler, count, 28, 1) ||
                                   lay_out(ruler, count, kSmallestText, 2)))
    return;
  const std::size_t columns = count == 3 ? 3 : 2;
  if (!lay_out(ruler, columns, 28, 1)) lay_out(ruler, columns, kSmallestText, SIZE_MAX);
}

float OptionCards::card_width() const { return (width_ + kGap) / real(columns_) - kGap; }

bool OptionCards::lay_out(const Ruler& ruler, std::size_t columns, float size,
                          std::size_t most_lines) {
  columns_ = columns;
  texts_.clear();
  card_height_ = columns == words_->options.size() ? 76 : 56;
  if (columns == 1) card_height_ = 76;
  for (const Option& option : words_->options) {
    const TextBlock& text =
        texts_.emplace_back(ruler, *words_, option.text, card_width() - kIndent - kRightRim, size);
    if (text.lines() > most_lines) return false;
    card_height_ = std::max(card_height_, text.height() + 14 + (words_->tallied ? kTally : 0));
  }
  return true;
}

float OptionCards::height() const {
  const std::size_t rows = (texts_.size() + columns_ - 1) / columns_;
  return rows == 0 ? 0 : real(rows) * (card_height_ + kGap) - kGap;
}

void OptionCards::draw_card(const Brush& brush, const Box& card, std::size_t place) const {
  const scene::PartScope part(brush.list(), scene::PartKind::kOption);
  const Palette& c = brush.colours();
  const Option& option = words_->options[place];
  const bool decided = std::any_of(words_->options.begin(), words_->options.end(),
                                   [](const Option& one) { return one.right; });
  Color ink = decided ? c.second_ink : c.ink;
  if (option.right) ink = c.on_ink;
  brush.box(card, 18, option.right ? c.ink : c.paper, {option.right ? c.ink : c.line, 2.5F});
  // The right option's text shrinks or wraps to make room for its tick.
  TextBlock text = texts_[place];
  const float room = card.w - kIndent - kTickRoom;
  for (const float size : {28.0F, kSmallestText}) {
    if (!option.right || text.width() <= room) break;
    const TextBlock narrower(brush, *words_, option.text, room, size);
    if (narrower.height() + 14 + (words_->tallied ? kTally : 0) <= card.h) text = narrower;
  }
  // If it still leaves no room for the tick, the letter's circle widens to hold both.
  const bool tick_at_letter = option.right && text.width() > room;
  const Point letter{card.x + (tick_at_letter ? 23.0F : 36.0F), centre_of(card).y};
  if (tick_at_letter) {
    brush.box({card.x + 7, letter.y - 21, 57, 42}, 21, c.paper);
    draw_tick(brush, {card.x + 48, letter.y}, 8, c.ink);
  } else {
    brush.disc(letter, 21, option.right ? c.paper : c.plate);
  }
  brush.text(letter, option_letter(place),
             {25, option.right ? c.ink : ink, Font::kStrong, Anchor::kMiddle});
  const float tally = option.share && words_->tallied ? kTally : 0;
  text.draw(brush, {card.x + kIndent, centre_of(card).y - (text.height() + tally) / 2}, ink);
  if (tally > 0) {
    draw_tally(brush, {card.x + kIndent, card.bottom() - 7 - tally, card.w - kIndent - 16, tally},
               option, ink);
  }
  if (option.right && !tick_at_letter)
    draw_tick(brush, {card.right() - 32, letter.y - tally / 2}, 12, c.on_ink);
  brush.take({.kind = MarkKind::kOption, .box = card, .number = place});
}

void OptionCards::draw(const Brush& brush, Point corner) const {
  for (std::size_t place = 0; place < texts_.size(); ++place) {
    const std::size_t column = place % columns_, row = place / columns_;
    draw_card(brush,
              {corner.x + real(column) * (card_width() + kGap),
               corner.y + real(row) * (card_height_ + kGap), card_width(), card_height_},
              place);
  }
}

}  // namespace picture

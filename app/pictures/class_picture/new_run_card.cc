#include "app/pictures/class_picture/new_run_card.h"

#include <algorithm>

#include "app/pictures/class_picture/stage.h"
#include "app/pictures/class_picture/text_block.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

std::string new_run_sentence() { return words::tr("The last scene’s entries do not carry over."); }

void draw_turning_arrow(const Brush& brush, Point centre) {
  const scene::PartScope part(brush.list(), scene::PartKind::kArrow);
  constexpr float kRadius = 20;
  std::vector<Point> turn;
  for (int degrees = 35; degrees <= 315; degrees += 10)
    turn.push_back(scene::polar(centre.x, centre.y, kRadius, real(degrees)));
  brush.line(turn, {brush.colours().ink, 5});
  brush.shape(scene::polygon(turn.back().x + 2, turn.back().y - 2, 12, 3, 48), brush.colours().ink);
}

void draw_card_title(const Brush& brush, const Box& room, const std::string& text) {
  constexpr float kSignRow = 96;
  const Palette& c = brush.colours();
  const TextBlock sentence(brush, new_run_sentence(), room.w, 32, Font::kPlain);
  TextBlock title;
  // The smaller the letters are, the more lines the title may take.
  for (int size = 96; size > 0; size -= 4) {
    title = {brush, text, room.w, real(size), Font::kStrong};
    const bool compact = title.lines() <= (size > 72 ? 1U : 2U) || size <= 56;
    if (compact && title.height() + kSignRow + sentence.height() <= room.h) break;
  }
  const float below = centre_of(room).y + (title.height() - kSignRow - sentence.height()) / 2;
  {
    const scene::PartScope part(brush.list(), scene::PartKind::kHeadline);
    title.draw(brush, {room.x, below - title.height()}, c.ink);
  }
  draw_turning_arrow(brush, {room.x + 24, below + 52});
  brush.label({room.x + 66, below + 52}, words::tr("A new run"), {44, c.ink});
  const scene::PartScope part(brush.list(), scene::PartKind::kSentence);
  sentence.draw(brush, {room.x, below + kSignRow}, c.second_ink);
}

// A long lecture lists only the scenes around the present one.
void draw_card_scenes(const Brush& brush, const Box& room, const NewRunCard& card) {
  constexpr float kIndent = 44, kGap = 24;
  const Palette& c = brush.colours();
  const bool all_short = std::all_of(
      card.scenes.begin(), card.scenes.end(),
      [&](const std::string& title) { return brush.width(title, 32) <= room.w - kIndent; });
  const float size = all_short ? 32 : 26;
  const auto row = [&](std::size_t i) {
    return TextBlock(brush, card.scenes[i], room.w - kIndent, size,
                     i == card.now ? Font::kStrong : Font::kPlain);
  };
  std::size_t first = card.now, end = card.now;
  float height = -kGap;
  while (end - first < card.scenes.size()) {
    const bool earlier =
        end == card.scenes.size() || (first > 0 && card.now - first < end - card.now);
    const float more = kGap + row(earlier ? first - 1 : end).height();
    if (height + more > room.h) break;
    height += more;
    if (earlier) {
      --first;
    } else {
      ++end;
    }
  }
  float y = centre_of(room).y - height / 2;
  for (std::size_t i = first; i < end; ++i) {
    const TextBlock title = row(i);
    const Point sign{room.x + 12, y + 0.62F * size};
    if (i < card.now) draw_tick(brush, sign, 11, c.slot);
    if (i == card.now) brush.disc(sign, 10, c.ink);
    if (i > card.now) brush.disc(sign, 10, {}, {c.slot, 2});
    title.draw(brush, {room.x + kIndent, y}, i == card.now ? c.ink : c.second_ink);
    y += title.height() + kGap;
  }
}

}  // namespace

float least_height(const NewRunCard& /*card*/, bool /*narrow*/) { return 400; }

void draw_on(const Stage& stage, const NewRunCard& card) {
  constexpr float kList = 420, kEdge = 40;
  // The next run must not glide out of the last one.
  if (stage.glide != nullptr) stage.glide->jump();
  Box room = stage.box.inset(kEdge);
  if (!stage.narrow) {
    const Box plate{stage.box.right() - kList, stage.box.y, kList, stage.box.h};
    stage.brush.box(plate, 0, stage.brush.colours().plate);
    draw_card_scenes(stage.brush, {plate.x + 52, room.y, kList - 84, room.h}, card);
    room.x = stage.box.x + 94;
    room.w = plate.x - kEdge - room.x;
  }
  draw_card_title(stage.brush, room, card.scenes[card.now]);
}

std::vector<std::string> described(const NewRunCard& card, const Content& /*content*/) {
  return {words::tr("{1}.", card.scenes[card.now]), words::tr("{1}.", words::tr("A new run")),
          new_run_sentence()};
}

}  // namespace picture

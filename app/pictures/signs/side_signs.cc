// Draws what stands beside the nodes: clients and counts.
#include <algorithm>

#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"
#include "app/simulation/analysis/majority.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

constexpr float kLaptopHeight = 67, kScreenHeight = 56, kKeyboardRim = 10, kClientHeight = 104;
constexpr float kSeatPitch = 2.28F;  // in radii
constexpr float kLyingSeat = 16, kLyingGap = 20, kLyingFigure = 40;

float seats_width(const Count& count, float r) { return r * (kSeatPitch * real(count.of - 1) + 2); }

std::string figures_of(const Count& count) { return tr("{1} of {2}", count.have, count.of); }

float lying_words_width(const Ruler& ruler, const Count& count) {
  return std::max(ruler.width(figures_of(count), kLyingFigure),
                  ruler.width(count.what.text(), kSmallestText, Font::kPlain));
}

std::string hearing_word(Hearing hearing) {
  switch (hearing) {
    case Hearing::kWaits:
      return tr("client waits");
    case Hearing::kDone:
      return tr("done");
    case Hearing::kReads:
      return tr("was read");
    case Hearing::kRefused:
      return tr("refused");
    case Hearing::kAnswerLost:
      return tr("answer lost");
    case Hearing::kNoMatch:
      return tr("no match");
    case Hearing::kGivesUp:
      break;
  }
  return tr("no answer");
}

}  // namespace

std::string client_word(const Client& client) {
  if (client.done_comes) return tr("“done” comes");
  return client.cut && client.request == 0 ? tr("link cut") : hearing_word(client.hearing);
}

Point client_size(const Ruler& ruler, const std::string& command) {
  constexpr float kLeastWidth = 140;
  const float screen = ruler.width(command, 28, Font::kCode) + 26;
  return {std::max(kLeastWidth, screen + 2 * kKeyboardRim), kClientHeight};
}

Color colour_of(const Palette& palette, const Client& client) {
  return client.hearing <= Hearing::kReads ? palette.ink : palette.danger;
}

void draw_laptop(const Brush& brush, const Box& box, const Client& client, float text_size) {
  const Palette& c = brush.colours();
  const bool served = client.hearing == Hearing::kDone || client.hearing == Hearing::kReads;
  const Color frame = colour_of(c, client);
  // The parts keep the proportions of the largest laptop.
  const float unit = box.h / kLaptopHeight, rim = kKeyboardRim * unit;
  const Box screen{box.x + rim, box.y, box.w - 2 * rim, kScreenHeight * unit};
  brush.box(screen, 9 * unit, served ? c.ink : c.paper, {frame, 4 * unit});
  // The keyboard fills up while the client waits.
  Box keyboard{box.x, box.bottom() - 7 * unit, box.w, 7 * unit};
  if (client.timer > 0) {
    brush.box(keyboard, keyboard.h / 2, c.slot);
    keyboard.w = std::max(keyboard.h, keyboard.w * client.timer);
  }
  brush.box(keyboard, keyboard.h / 2, frame);
  brush.text(centre_of(screen), client.command,
             {text_size, served ? c.on_ink : c.ink, Font::kCode, Anchor::kMiddle});
}

void draw_client(const Brush& brush, const Box& box, const Client& client) {
  const scene::PartScope part(brush.list(), scene::PartKind::kClient);
  const float middle = centre_of(box).x;
  const float wide =
      std::max(104.0F, brush.width(client.command, 28, Font::kCode) + 26) + 2 * kKeyboardRim;
  draw_laptop(brush, {middle - wide / 2, box.y, wide, kLaptopHeight}, client, 28);
  brush.text({middle, box.bottom() - 15}, client_word(client),
             {kSmallestText, colour_of(brush.colours(), client), Font::kStrong, Anchor::kMiddle});
  brush.take({.kind = MarkKind::kClient, .box = box, .number = client.request});
}

Edge mark_client_line(const Brush& brush, const Client& client, Point middle) {
  const Palette& c = brush.colours();
  if (client.cut) {
    brush.disc(middle, 15, c.paper);
    draw_zigzag(brush, {middle.x - 7, middle.y + 14}, {middle.x + 7, middle.y - 14}, 7);
    return dotted(c.danger, 4, 10);
  }
  if (client.done_comes) {
    brush.disc(middle, 17, c.ink);
    draw_tick(brush, middle, 17, c.paper);
  }
  if (client.hearing == Hearing::kWaits) return dotted(c.ink, 4, 10);
  if (client.hearing != Hearing::kAnswerLost) return {c.ink, 4};
  brush.disc(middle, 15, c.paper);
  draw_cross(brush, middle);
  return dotted(c.danger, 4, 10);
}

void draw_seats(const Brush& brush, Point left, float r, const Count& count) {
  const Palette& c = brush.colours();
  for (std::size_t i = 0; i < count.of; ++i) {
    const Point at{left.x + r + real(i) * kSeatPitch * r, left.y};
    if (i >= count.have) {
      const bool refuses = i + count.refused >= count.of;
      brush.disc(at, r, c.paper, {refuses ? c.danger : c.slot, 2.5F});
      if (refuses)
        brush.line({{at.x - r / 2.5F, at.y}, {at.x + r / 2.5F, at.y}}, {c.danger, r / 5});
      continue;
    }
    brush.disc(at, r, c.ink);
    draw_tick(brush, at, 0.48F * r, c.on_ink);
  }
  if (!count.shows_majority) return;
  const std::size_t needed = analysis::majority_of(count.of);
  const float from = left.x + 2, to = left.x + seats_width({.of = needed}, r) - 2;
  const float top = left.y + r + 6, low = top + 7;
  brush.line({{from, top}, {from, low}, {to, low}, {to, top}}, {c.second_ink, 2.5F});
  const std::string word = tr("majority");
  const Type type{kSmallestText, c.second_ink, Font::kPlain};
  brush.text({std::max(left.x, (from + to - brush.width(word, type)) / 2), low + 19}, word, type);
}

Point standing_count_size(bool large) { return {212, large ? 226.0F : 166.0F}; }

void draw_standing_count(const Brush& brush, const Box& box, const Count& count, bool large) {
  const scene::PartScope part(brush.list(), scene::PartKind::kCount);
  const Palette& c = brush.colours();
  const Type figure{large ? 84.0F : 48.0F, c.ink},
      rest{large ? 40.0F : 32.0F, c.second_ink, Font::kPlain};
  const std::string have = std::to_string(count.have);
  const float base = box.y + 0.8F * figure.size;
  brush.text({box.x, base - 0.362F * figure.size}, have, figure);
  brush.text({box.x + brush.width(have, figure), base - 0.362F * rest.size},
             tr("{1} of {2}", "", count.of), rest);
  std::string what = count.what.text();
  if (brush.width(what, kSmallestText, Font::kPlain) > box.w)
    what = count.index == 0 ? tr("votes") : tr("copies");
  Type label{large ? 28 : kSmallestText, c.ink};
  if (brush.width(what, label) > box.w) label.size = kSmallestText;
  if (brush.width(what, label) > box.w) label.font = Font::kPlain;
  brush.text({box.x, base + (large ? 32.0F : 24.0F)}, what, label);
  const float r = std::min(large ? 24.0F : 16.0F, box.w / seats_width(count, 1));
  draw_seats(brush, {box.x, base + (large ? 64.0F : 47.0F) + r}, r, count);
  brush.take({.kind = MarkKind::kCount, .box = box, .number = count.have});
}

float lying_count_width(const Ruler& ruler, const Count& count) {
  const float word = ruler.width(tr("majority"), kSmallestText, Font::kPlain);
  return lying_words_width(ruler, count) + kLyingGap +
         std::max(word, seats_width(count, kLyingSeat));
}

void draw_lying_count(const Brush& brush, Point corner, const Count& count) {
  const scene::PartScope part(brush.list(), scene::PartKind::kCount);
  const Palette& c = brush.colours();
  const float end = corner.x + lying_words_width(brush, count), y = corner.y + 21;
  brush.text({end, y}, figures_of(count), {kLyingFigure, c.ink, Font::kStrong, Anchor::kEnd});
  brush.text({end, y + 40}, count.what.text(),
             {kSmallestText, c.second_ink, Font::kPlain, Anchor::kEnd});
  draw_seats(brush, {end + kLyingGap, y}, kLyingSeat, count);
  brush.take({.kind = MarkKind::kCount,
              .box = {corner.x, corner.y, lying_count_width(brush, count), kLyingCountHeight},
              .number = count.have});
}

}  // namespace picture

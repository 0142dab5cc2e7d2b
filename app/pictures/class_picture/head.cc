#include "app/pictures/class_picture/head.h"

#include <algorithm>
#include <array>

#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kHeadGap = 28, kClockSign = 28, kLaptopRim = 7, kAfterLaptop = 11;

// The client before the newest stays if the words speak of it, as they do of a stale read.
std::span<const Client> clients_in_head(const Content& content) {
  const std::span<const Client> all = content.clients;
  if (all.empty() || content.exhibit) return {};
  return all.last(all.size() > 1 && all[all.size() - 2].spoken_of ? 2 : 1);
}

std::string words_beside(const Content& content, const Client& client) {
  const Node* node = content.node(client.asks);
  if (node != nullptr && client.hearing == Hearing::kWaits)
    return words::tr("waits for {1}", node->name);
  if (node != nullptr && client.hearing == Hearing::kReads)
    return words::tr("read at {1}", node->name);
  return hearing_word(client.hearing);
}

float laptop_width(const Ruler& ruler, const Client& client) {
  return ruler.width(client.command, kSmallestText, Font::kCode) + 28 + 2 * kLaptopRim;
}

float head_client_width(const Ruler& ruler, const Content& content, const Client& client) {
  return laptop_width(ruler, client) + kAfterLaptop +
         ruler.width(words_beside(content, client), kSmallestText, Font::kPlain);
}

// Digits differ in width. With room for the widest, nothing trembles while the ticks pass.
float clock_width(const Ruler& ruler, const Clock& clock) {
  const std::string widest(std::max<std::size_t>(2, std::to_string(clock.tick).size()), '4');
  return kClockSign + ruler.width(words::tr("tick {1}", widest), kSmallestText, Font::kPlain);
}

void draw_clock(const Brush& brush, Point at, const Clock& clock) {
  const Color ink = brush.colours().second_ink;
  if (clock.runs) {
    brush.shape(std::array<Point, 3>{{{at.x, at.y - 10}, {at.x + 17, at.y}, {at.x, at.y + 10}}},
                ink);
  } else {
    for (const float x : {at.x, at.x + 10}) brush.box({x, at.y - 9, 6, 19}, 1.5F, ink);
  }
  brush.label({at.x + kClockSign, at.y}, words::tr("tick {1}", clock.tick),
              {kSmallestText, ink, Font::kPlain});
}

}  // namespace

float head_signs_width(const Ruler& ruler, const Content& content, const Clock& clock) {
  float width = clock_width(ruler, clock) + kHeadGap;
  for (const Client& client : clients_in_head(content))
    width += head_client_width(ruler, content, client) + kHeadGap;
  return width;
}

void draw_head_signs(const Brush& brush, Point end, const Content& content, const Clock& clock) {
  const Palette& c = brush.colours();
  float x = end.x - head_signs_width(brush, content, clock) + kHeadGap;
  for (const Client& client : clients_in_head(content)) {
    const float laptop = laptop_width(brush, client);
    const Box all{x, end.y - 21, head_client_width(brush, content, client), 47};
    draw_laptop(brush, {x, all.y, laptop, all.h}, client, kSmallestText);
    brush.text({x + laptop + kAfterLaptop, end.y}, words_beside(content, client),
               {kSmallestText, colour_of(c, client), Font::kPlain});
    brush.take({.kind = MarkKind::kClient, .box = all, .number = client.request});
    x = all.right() + kHeadGap;
  }
  draw_clock(brush, {x, end.y}, clock);
}

}  // namespace picture

// The cards of the start screen. Each has its point's class picture, words and commands.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/lessons/drawings/marks.h"
#include "app/front_ends/window/features/story/panels/start.h"
#include "app/front_ends/window/features/story/story_requests.h"

namespace ui::drawing {
namespace {

using story_cards::StoryCard;
using story_cards::StoryOffer;

class PointCards {
 public:
  PointCards(PanelContext& c, Column& page)
      : c_(c),
        page_(page),
        s_(page.surface()),
        start_(*c.part<Storytelling>().start()),
        offer_(start_.offer()) {}

  void add(float room) {
    constexpr float kLeastWidth = 250;
    const std::size_t count = cards_.size();
    const auto fitting =
        static_cast<std::size_t>((page_.width() + kApart) / (kLeastWidth + kApart));
    const std::size_t most = std::max<std::size_t>(fitting, 1);
    const std::size_t rows = std::max<std::size_t>((count + most - 1) / most, 1);
    const std::size_t in_row = std::max<std::size_t>((count + rows - 1) / rows, 1);
    width_ = (page_.width() + kApart) / static_cast<float>(in_row) - kApart;
    has_pictures_ = rows <= 2;
    const float last = words_height(StoryOffer::kEverything, page_.width());
    const float high = (room - last) / static_cast<float>(rows) - length(Gap::kMedium);
    if (!offer_.has_titles()) {
      s_.list().rect(page_.picture(std::clamp(high, 40.0F, 500.0F)), kCorner,
                     {.stroke = s_.t().divider});
      page_.gap(Gap::kMedium);
    }
    for (std::size_t first = 0; first < count; first += in_row) {
      add_row(first, std::min(count, first + in_row), most == 1 ? 0 : std::floor(high));
      page_.gap(Gap::kMedium);
    }
    draw_card(StoryOffer::kEverything, page_.picture(last), 0, 0);
    start_.turned = false;
  }

 private:
  static constexpr float kApart = 20, kCorner = 9, kLine = 20, kIndent = 26, kButton = 28;

  static bool is_slim(float width) { return width < 410; }
  static float side_of(float width) { return is_slim(width) ? 12 : 18; }

  void add_words(Column& column, std::size_t number, float width) const {
    const StoryCard& card = offer_.card(number);
    scene::Style title = column.type().subtitle;
    if (!is_slim(width) && !c_.layout.small) title.size = 18;
    const Piece radio = radio_button(number == offer_.chosen() || start_.is_added(number));
    // The count comes late, and must not move the cards. In a small card, the title needs its room.
    const Piece slides = width < 320 && card.point
                             ? piece::none()
                             : piece::right_aligned(card.slides_text().text(), column.type().body,
                                                    tr("{1} slides", 40));
    if (!card.point && !c_.layout.narrow) {
      column.line({piece::as_wide_as(piece::picture({18, 0}, {}), radio),
                   piece::label(card.title.text(), title), piece::space(Gap::kNone),
                   piece::text(card.sentence.text(), column.type().soft), piece::fill(), slides});
      return;
    }
    column.between({radio}, [&](Column& rest) { rest.text(card.title.text(), title); }, {slides});
    column.gap(Gap::kTight);
    column.between({piece::blank(radio)}, [&](Column& rest) {
      rest.text(card.sentence.text(), is_slim(width) ? rest.type().small : rest.type().soft);
    });
  }

  float words_height(std::size_t number, float width) const {
    return height_of(c_.gui, width, side_of(width), Gap::kMedium,
                     [&](Column& column) { add_words(column, number, width); });
  }

  // With a `room` of 0, the cards form a list in which only the chosen one has a picture.
  void add_row(std::size_t first, std::size_t end, float room) {
    constexpr float kLeastPicture = 116, kGoodPicture = 170;
    float words = 0;
    std::size_t commands = 4;
    for (std::size_t i = first; i < end; ++i) {
      const std::size_t number = cards_[i];
      words = std::max(words, words_height(number, width_));
      commands = std::max(commands, offer_.card(number).commands.size());
    }
    if (offer_.points() > 1) words += kButton + length(Gap::kSmall);
    // The strip has the commands too, so they give way to the picture.
    auto lines = std::min(
        commands, static_cast<std::size_t>(std::max(0.0F, room - words - kGoodPicture) / kLine));
    if (lines < 2) lines = 0;
    const float list = lines == 0 ? 0 : kLine * static_cast<float>(lines) + 8;
    float picture = std::max(kLeastPicture, std::min(room - words - list, 0.56F * width_));
    if (!has_pictures_ && words + picture > room) picture = 0;
    if (room == 0) picture = cards_[first] == offer_.chosen() ? kGoodPicture : 0;
    scene::Box box = page_.picture(picture + words + list);
    box.w = width_;
    for (std::size_t i = first; i < end; ++i, box.x += width_ + kApart)
      draw_card(cards_[i], box, picture, lines);
  }

  Touch take_clicks(std::size_t number, const scene::Box& box) {
    using What = in_story::AtStart::What;
    const bool chosen = number == offer_.chosen();
    if (chosen && start_.turned) {
      s_.scroll_into_sight({box.x, box.bottom() - 60, box.w, 60});
      // Otherwise Enter would press what the arrow keys have left.
      if (c_.gui.focus.starts_with("points.")) c_.gui.focus = card_widget(number);
    }
    const Touch touch = s_.touch(card_widget(number), box);
    if (touch.clicked && chosen && c_.gui.press) {
      c_.out.emplace_back(InStory{in_story::Button::kDraftChosen});
    } else if (touch.clicked) {
      c_.out.emplace_back(InStory{in_story::AtStart{What::kChooseCard, number}});
    }
    return touch;
  }

  void draw_card(std::size_t number, const scene::Box& box, float picture, std::size_t lines) {
    if (!s_.visible(box)) return void(take_clicks(number, box));
    const scene::Theme& t = s_.t();
    const StoryCard& card = offer_.card(number);
    const bool chosen = number == offer_.chosen() || start_.is_added(number);
    s_.list().push_clip({box.x, box.y + picture, box.w, box.h - picture});
    s_.list().rect(box, kCorner, {.fill = chosen ? t.raised : t.panel});
    s_.list().pop_clip();
    if (picture > 0) draw_picture(card, {box.x + 4, box.y + 6, box.w - 8, picture - 6});
    const float side = side_of(box.w);
    Column column(s_, {box.x + side, box.y + picture + length(Gap::kMedium)}, box.w - 2 * side);
    add_words(column, number, box.w);
    draw_commands(card, {box.x + side + kIndent, column.used().bottom() + 23},
                  column.width() - kIndent, lines);
    // Of two widgets that overlap, the first gets the click.
    draw_add_button(number,
                    {box.x + side + kIndent, box.bottom() - kButton - length(Gap::kMedium)});
    const Touch touch = take_clicks(number, box);
    const scene::Color edge = touch.hovered ? t.control : t.divider;
    s_.list().rect(box, kCorner,
                   chosen ? s_.pen().stroked(t.accent, 2) : s_.pen().stroked(edge, 1));
  }

  void draw_add_button(std::size_t number, scene::Point corner) {
    using What = in_story::AtStart::What;
    const std::string label = start_.add_label(number);
    if (label.empty() ||
        !button(s_, add_point_widget(number),
                {corner.x, corner.y, button_width(s_, label, ""), kButton}, {.label = label}))
      return;
    c_.out.emplace_back(InStory{
        in_story::AtStart{start_.is_added(number) ? What::kRemovePoint : What::kAddPoint, number}});
  }

  void draw_picture(const StoryCard& card, const scene::Box& box) {
    if (card.deck == nullptr) {
      const bool comes = offer_.is_busy() && card.state != StoryCard::State::kFailed;
      for (int dot = -1; comes && dot <= 1; ++dot) {
        s_.list().circle(box.x + box.w / 2 + 14 * static_cast<float>(dot), box.y + box.h / 2, 3,
                         {.fill = s_.t().control});
      }
      return;
    }
    const presenting::ClassScene& scene = card.deck->scene();
    picture::Content content = scene.content(card.press);
    content.warning = {};  // its red frame would look like the frame of the chosen card
    // A card shows one moment, so it keeps no room for the deck's other slides.
    const picture::Needs needs = picture::needs_of(content, scene.needs(card.press).form);
    const float scale = std::min(box.w / 1140, box.h / 430);
    s_.list().push_clip(box);
    picture::draw(s_.pen(), {box, scale, false, 34},
                  {.content = content, .needs = needs, .words = {}, .paper = false});
    s_.list().pop_clip();
  }

  void draw_commands(const StoryCard& card, scene::Point corner, float width, std::size_t lines) {
    const std::size_t count = card.commands.size();
    const bool two_columns = count > lines && width >= 480;
    const std::size_t most = two_columns ? 2 * lines : lines;
    const float room = two_columns ? width / 2 - 8 : width;
    for (std::size_t i = 0; i < std::min(count, most); ++i) {
      const scene::Point at{corner.x + (i < lines ? 0 : width - room),
                            corner.y + kLine * static_cast<float>(i % lines)};
      if (i + 1 == most && count > most) {
        s_.list().text(at.x, at.y, tr("and {1} more", count - i), page_.type().faint);
        return;
      }
      const std::string remark = story_cards::remark_on(card.commands[i].use).text();
      const scene::Style style{.size = 13, .color = s_.t().warn, .anchor = scene::Anchor::kEnd};
      const float taken = remark.empty() ? 0 : s_.list().width(remark, style) + 10;
      draw_command(s_, at, card.commands[i].line, room - taken, s_.t().ink);
      s_.list().text(at.x + room, at.y, remark, style);
    }
  }

  PanelContext& c_;
  Column& page_;
  Surface& s_;
  StoryStart& start_;
  const StoryOffer& offer_;
  std::vector<std::size_t> cards_ = start_.cards();
  bool has_pictures_ = true;  // false: many cards drop their pictures rather than scroll
  float width_ = 0;           // of a point's card
};

}  // namespace

void add_point_cards(PanelContext& c, Column& page, float room) { PointCards(c, page).add(room); }

}  // namespace ui::drawing

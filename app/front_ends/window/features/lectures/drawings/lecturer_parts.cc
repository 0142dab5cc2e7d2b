#include "app/front_ends/window/features/lectures/drawings/lecturer_parts.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/hands.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/panels/class_controls.h"
#include "app/front_ends/window/features/lectures/phones.h"
#include "app/front_ends/window/features/lectures/requests.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"

namespace ui {
namespace {

constexpr float kBetweenButtons = 8;

// Returns "" if the key does nothing more.
std::string main_button_label(const PanelContext& c, presenting::Lecture* lecture) {
  const Phones::Wall wall = c.part<Phones>().wall();
  if (wall == Phones::Wall::kGame) return tr("Back to the lecture");
  if (wall == Phones::Wall::kCode) return tr("Put the code away");
  if (lecture != nullptr) return c.part<Lecture>().upcoming().button;
  return c.part<Audience>().board().question.open ? tr("Show the answer") : tr("Next moment");
}

void draw_main_buttons(PanelContext& c, Surface& s, const scene::Box& box,
                       presenting::Lecture* lecture) {
  const scene::Box back{box.x, box.y, button_width(s, tr("Back"), "") + 16, box.h};
  if (button(s, "lecture.back", back,
             {.label = tr("Back"), .tip = {key_of(info(action::kPreviousBookmark))}}))
    c.out.emplace_back(action::kPreviousBookmark);
  const std::string label = main_button_label(c, lecture),
                    key = key_of(info(action::kNextBookmark));
  const scene::Box main{back.right() + kBetweenButtons, box.y, box.w - back.w - kBetweenButtons,
                        box.h};
  const bool ends = label.empty();
  ButtonOptions options{.label = ends ? tr("End the lecture") : label,
                        .kind = ButtonKind::kPrimary};
  if (!ends && button_width(s, options.label, key) <= main.w) options.key = key;
  if (button(s, "lecture.next", main, options))
    c.out.emplace_back(ends ? action::kEndLecture : action::kNextBookmark);
}

void add_speed(PanelContext& c, Column& column) {
  const auto speed = static_cast<std::size_t>(c.state.speed);
  column.line({piece::label(tr("Free play"), column.type().heading), piece::fill(),
               piece::label(tr("Speed"), column.type().soft),
               piece::right_aligned(std::string(kSpeeds[speed].label) + "×", column.type().code,
                                    "1/200×")});
  column.line(
      {piece::text(tr("Back undoes one action"), column.type().soft), piece::fill(),
       piece::exactly(Share::kHalf, piece::strip(24, [&c](Surface& s, const scene::Box& box) {
                        constexpr auto kLast = static_cast<float>(kSpeeds.size() - 1);
                        const float share =
                            slider(s, "lecture.speed", box.x + 8, box.y + box.h / 2, box.w - 16,
                                   static_cast<float>(c.state.speed) / kLast);
                        c.state.speed = static_cast<int>(std::lround(share * kLast));
                      }))});
}

void add_votes(PanelContext& c, Column& column, const lesson::Predict& asked) {
  auto& hall = c.state.own<HallState>();
  Hands hands = count_hands(hall.hands, asked.choices.size());
  const std::string refusal = hands.refusal;
  std::string turnout = hands.all > 0 ? tr("{1} hands", hands.all) : tr("The class's answers");
  const auto poll = hands.all > 0 ? std::nullopt : c.part<Phones>().votes();
  const bool again = poll && !poll->earlier.empty();
  if (poll) {
    hands = {poll->now, poll->voters};
    turnout = tr("{1} of {2} have voted", hands.all, std::max(hands.all, poll->phones));
  }
  const Type& type = column.type();
  const ButtonOptions show{.label = tr(hall.bars ? "Hide" : "Show"),
                           .kind = hall.bars ? ButtonKind::kChosen : ButtonKind::kPlain,
                           .enabled = hall.bars || refusal.empty(),
                           .tip = {tr("The class sees the bars")}};
  const bool secret = !hall.bars && (!poll || !c.part<Audience>().board().question.decided);
  column.line(
      {piece::text(turnout, type.heading),
       secret && !c.layout.small ? piece::text(tr("Only you see this"), type.soft) : piece::none(),
       piece::fill(),
       piece::exactly(Share::kQuarter,
                      piece::input("notes.hands", hall.hands, {.hint = tr("hands: 3 22 16")})),
       piece::button("notes.bars", show, [&hall] { hall.bars = !hall.bars; })});
  column.text(refusal, type.error);
  column.gap(Gap::kSmall);
  column.grid(asked.choices.size(), 4, Cell::kField, [&](Column& cell, std::size_t i) {
    const lesson::Choice& choice = asked.choices[i];
    cell.line(
        {piece::label(answer_letter(i), type.soft),
         piece::text(lesson::plain(choice.text), choice.right ? type.heading : type.soft),
         choice.right ? piece::icon(scene::Icon::kCheck, column.theme().ink) : piece::none()});
    cell.line({piece::progress(hands.share(i)),
               piece::label((again ? std::to_string(poll->earlier[i]) + " → " : "") +
                                std::to_string(hands.of[i]),
                            type.code)});
  });
}

void draw_press_dots(PanelContext& c, Surface& s, const scene::Box& row,
                     const presenting::Lecture& lecture) {
  const presenting::Lecture::Place place = lecture.place();
  const std::size_t count = lecture.script().presses.size();
  const float pitch = std::min(26.0F, row.w / static_cast<float>(count));
  const float r = std::min(6.0F, 0.3F * pitch);
  for (std::size_t i = 0; i < count; ++i) {
    const scene::Box cell{row.x + pitch * static_cast<float>(i), row.y, pitch, row.h};
    const std::string name = "lecture.press:" + std::to_string(i + 1);
    const Touch touch = s.touch(name, cell, true, false);
    if (touch.hovered) s.tip(name, touch, {lecture.script().presses[i].sight.words.headline});
    if (touch.clicked) c.out.emplace_back(GoToScene{place.scene, i});
    s.list().circle(cell.x + pitch / 2, cell.y + cell.h / 2,
                    i == place.press || touch.hovered ? 1.5F * r : r,
                    i <= place.press ? scene::Paint{.fill = s.t().accent}
                                     : scene::Paint{.stroke = s.t().control, .width = 1.2F});
  }
}

void draw_scene_card(PanelContext& c, Surface& s, const scene::Box& card,
                     const presenting::Lecture& lecture, std::size_t number) {
  const scene::Theme& t = s.t();
  const lesson::Scene& planned = lecture.playlist().scenes[number];
  const bool here = number == lecture.place().scene, done = !here && lecture.has_shown(number);
  const float rim = std::min(c.layout.small ? 7.0F : 11.0F, card.w / 8), room = card.w - 2 * rim;
  const float upper = card.y + 0.3F * card.h + 5, lower = card.y + 0.72F * card.h;
  s.list().rect(card, 8,
                here ? scene::Paint{.fill = t.select, .stroke = t.accent, .width = 1.5F}
                     : scene::Paint{.fill = t.raised});
  if (here) draw_press_dots(c, s, {card.x + rim - 4, lower - 12, room + 8, 24}, lecture);
  const std::string name = "notes.scene:" + std::to_string(number + 1);
  const Touch touch = s.touch(name, here ? scene::Box{card.x, card.y, card.w, card.h / 2} : card);
  s.tip(name, touch, {planned.title});
  if (touch.clicked) c.out.emplace_back(GoToScene{number});
  if (touch.hovered && !here) s.list().rect(card, 8, {.stroke = t.control});
  const scene::Style head{.size = 14, .color = done ? t.ink2 : t.ink, .weight = done ? 400 : 600};
  const scene::Style soft{.size = 13, .color = t.ink2};
  const std::string title = presenting::short_title(lecture.playlist(), number);
  // A narrow card has only its number.
  const bool fits = room >= std::min(56.0F, s.list().width(title, head));
  const float end = s.list().text_within(card.x + rim, upper,
                                         fits ? title : std::to_string(number + 1), room, head);
  if (done) return scene::draw_icon(s.pen(), scene::Icon::kCheck, card.x + rim + 7, lower, t.ink3);
  if (c.part<Lecture>().waiting() != nullptr) return;  // a detour has no planned minutes
  std::string time = here ? tr("{1} min left", lecture.minutes_left(c.part<Lecture>().seconds()))
                          : tr("{1} min", planned.minutes);
  if (const std::string longer = time + " · " + tr("optional"); planned.optional && !here)
    time = s.list().width(longer, soft) <= room ? longer : time + "?";
  const float wide = s.list().width(time, soft);
  if (here && end + rim + wide <= card.right() - rim)
    s.list().text(card.right() - rim - wide, upper, time, soft);
  if (!here && wide <= room) s.list().text(card.x + rim, lower + 5, time, soft);
}

std::string place_words(const presenting::Lecture& lecture, presenting::Lecture::Place place) {
  return tr("“{1}”, slide {2}", presenting::short_title(lecture.playlist(), place.scene),
            place.press + 1);
}

void add_offer_to_resume(PanelContext& c, Column& column, const presenting::Lecture& lecture,
                         const StoppedAt& stop) {
  column.card({.fill = column.theme().select}, [&](Column& card) {
    const auto words = [&](Column& lines) {
      lines.text(tr("Where you stopped last time"), lines.type().heading);
      lines.line({piece::text(place_words(lecture, stop.place), lines.type().soft)});
    };
    card.beside(
        piece::none(), words,
        piece::button("lecture.resume", {.label = tr("Go on there"), .kind = ButtonKind::kChosen},
                      c.sends(action::kResumeLecture)));
  });
}

// The detour's slides stand at the right of the way back.
void draw_detour_strip(PanelContext& c, Surface& s, scene::Box room,
                       const presenting::Lecture& detour, const presenting::Lecture& waiting) {
  constexpr float kWidestWayBack = 300, kWidestDetour = 440;
  const scene::Box back = cut_left(room, std::min(kWidestWayBack, room.w / 2));
  const float text = c.layout.small ? 16.0F : 28.0F;
  if (button(s, "detour.end", {back.x, back.y, back.w, back.h - text},
             {.label = tr("Back to the lecture"), .kind = ButtonKind::kChosen}))
    c.out.emplace_back(action::kEndDetour);
  s.list().text_within(back.x, back.bottom() - 0.1F * text, place_words(waiting, waiting.place()),
                       back.w, {.size = 13, .color = s.t().ink2});
  cut_left(room, kBetweenButtons);
  draw_scene_card(c, s, cut_left(room, std::min(kWidestDetour, room.w)), detour, 0);
}

}  // namespace

void draw_lecture_buttons(PanelContext& c, const scene::Box& box, presenting::Lecture* lecture) {
  Pane s(c.gui, "###notes_buttons", box.inset(-4), {});
  draw_main_buttons(c, s, {4, 4, box.w, box.h}, lecture);
}

void draw_lecture_bar(PanelContext& c, const scene::Box& box) {
  // The labels are 14 to 16 units high, like the screen's other text.
  const float scale = std::clamp(box.w / 1200, 14.0F / 24, 16.0F / 24);
  if (!c.part<Audience>().acting().is_on()) return;
  Pane s(c.gui, "###notes_bar", box.inset(-4), {});
  draw_class_controls(c, s, s.t(), Acting::Screen::kLecturerBar,
                      {{{4, 4, box.w, box.h}, scale}, c.part<Audience>().sight(), {}});
}

void draw_lecture_status(PanelContext& c, const scene::Box& box,
                         const presenting::Lecture* lecture) {
  Pane s(c.gui, "###notes_status", box, {}, true);
  Column column(s, 0, Gap::kSmall);
  const lesson::Predict* asked = c.part<Audience>().board().question.predict;
  Acting& acting = c.part<Audience>().acting();
  if (c.state.own<DemoState>().console > 0) {
    draw_console(c, s, column.picture(32));
  } else if (const auto& stop = c.part<Lecture>().offered_stop();
             stop && lecture != nullptr && c.part<Lecture>().waiting() == nullptr &&
             c.state.notice.empty()) {
    add_offer_to_resume(c, column, *lecture, *stop);
  } else if (c.state.notice.empty() && asked == nullptr && acting.is_on() &&
             acting.offered(false).rewires) {
    column.text(tr("Drag a node onto another to cut that direction"), column.type().soft);
  } else {
    column.text(c.state.notice, column.type().soft);
  }
  if ((lecture == nullptr && asked == nullptr) || (lecture != nullptr && lecture->improvises())) {
    add_speed(c, column);
  } else if (asked != nullptr) {
    add_votes(c, column, *asked);
  }
  // This pane has no margins, so a needless scrollbar would cover the last count.
  s.content(column.used().bottom());
}

void draw_lecture_scenes(PanelContext& c, const scene::Box& box,
                         const presenting::Lecture& lecture) {
  constexpr float kLeastCard = 30, kTitledCard = 110, kWidestCard = 220, kLeastOwn = 160;
  Pane s(c.gui, "###notes_scenes", box, c.gui.theme->panel);
  const float margin = c.layout.small ? 12.0F : 32.0F, rim = 0.15F * box.h;
  const float gap = c.layout.narrow ? 4.0F : kBetweenButtons, room = box.w - 2 * margin;
  if (const presenting::Lecture* waiting = c.part<Lecture>().waiting())
    return draw_detour_strip(c, s, {margin, rim, room, box.h - 2 * rim}, lecture, *waiting);
  const std::size_t count = lecture.playlist().scenes.size(), here = lecture.place().scene;
  const float dots = 18 * static_cast<float>(lecture.script().presses.size()) + 24;
  const float own =
      std::min(count == 1 ? room : 0.4F * room, std::max({kLeastOwn, dots, 0.16F * room}));
  // A long playlist shows the scenes around the present one.
  const std::size_t others = std::min(
      count - 1, static_cast<std::size_t>(std::max(0.0F, room - own) / (kLeastCard + gap)));
  const std::size_t first = std::min(here - std::min(here, others / 2), count - 1 - others);
  const auto share = [&](float free, std::size_t cards) {
    return std::min(kWidestCard, free / static_cast<float>(std::max<std::size_t>(cards, 1)) - gap);
  };
  // If not all titles fit, the single slides leave their room to the longer scenes.
  const bool crowded = share(room - own, others) < kTitledCard;
  const auto is_narrow = [&](std::size_t i) {
    return crowded && i != here && lecture.playlist().scenes[i].is_slide();
  };
  std::size_t narrow = 0;
  for (std::size_t i = first; i <= first + others; ++i) narrow += is_narrow(i) ? 1 : 0;
  const float wide =
      share(room - own - static_cast<float>(narrow) * (kLeastCard + gap), others - narrow);
  const float slide = narrow == others ? share(room - own, others) : kLeastCard;
  float x = margin;
  for (std::size_t i = first; i <= first + others; ++i) {
    const float single = count == 1 ? std::min(room, 2 * own) : own;
    const scene::Box card{x, rim,
                          i == here      ? single
                          : is_narrow(i) ? slide
                                         : wide,
                          box.h - 2 * rim};
    draw_scene_card(c, s, card, lecture, i);
    x = card.right() + gap;
  }
}

}  // namespace ui

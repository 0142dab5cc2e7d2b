// Arranges the start screen. In a low window, the strip of commands scrolls with the cards.
#include "app/front_ends/window/features/story/panels/start.h"

#include <algorithm>
#include <string>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"
#include "app/front_ends/window/features/story/story_requests.h"
#include "app/front_ends/window/widgets/rich_text.h"

namespace ui {
namespace {

using AskAtStart = in_story::AtStart::What;

float start_margin(const Layout& layout) {
  constexpr float kWide = 40, kWidestPage = 1840;
  return layout.tabbed ? pane_margin(layout) : std::max(kWide, (layout.w - kWidestPage) / 2);
}

Piece start_button(PanelContext& c, const std::string& name, const std::string& label,
                   AskAtStart what) {
  if (label.empty()) return piece::none();
  return piece::button("points." + name, {.label = label},
                       c.sends(InStory{in_story::AtStart{what}}));
}

// The search's progress, or the way to begin it again.
Pieces search_pieces(PanelContext& c, const Column& page) {
  constexpr float kWhole = 1000;
  const StoryStart& start = *c.part<Storytelling>().start();
  if (start.is_stopped() && !start.offer().is_busy())
    return {start_button(c, "search", tr("Search again"), AskAtStart::kResumeSearch)};
  if (!start.offer().is_busy()) return {};
  Piece bar = piece::progress(static_cast<float>(start.offer().permille()) / kWhole);
  bar.stretch = Piece::Stretch::kFixed;
  return {piece::text(start.offer().doing().text(), page.type().small), bar,
          start_button(c, "cancel", tr("Cancel"), AskAtStart::kStopSearch)};
}

void add_start_head(PanelContext& c, Column& page) {
  constexpr float kLargeTitle = 28;
  const story_cards::StoryOffer& offer = c.part<Storytelling>().start()->offer();
  scene::Style title = page.type().title, line = page.type().soft;
  if (!c.layout.small) {
    title.size = kLargeTitle;
    line.size = page.type().subtitle.size;
  }
  const Piece more = start_button(c, "more", c.part<Storytelling>().start()->more_label(),
                                  AskAtStart::kShowAllPoints);
  Pieces pieces{piece::label(tr("What do you want to show?"), title), piece::fill()};
  if (!c.layout.narrow) {
    for (Piece& one : search_pieces(c, page)) pieces.push_back(std::move(one));
    // The cards must not move when the buttons come and go.
    pieces.push_back(more.takes_room() ? more : piece::blank(piece::button("", {}, {})));
  }
  page.line(pieces);
  page.text(offer.introduction().text(), line);
  if (c.layout.narrow) page.flow({more}, Gap::kSmall);
  page.gap(c.layout.small ? Gap::kMedium : Gap::kLarge);
}

void add_start_strip(PanelContext& c, Column& page) {
  const story_cards::StoryCard& card = c.part<Storytelling>().start()->chosen();
  const std::string title = (card.strip_title.empty() ? card.title : card.strip_title).text();
  if (c.layout.tabbed) {
    page.text(title, page.type().subtitle);
    page.text(card.strip_text.text(), page.type().soft);
  } else {
    page.line({piece::label(title, page.type().subtitle), piece::space(Gap::kNone),
               piece::text(card.strip_text.text(), page.type().soft)});
  }
  page.gap(Gap::kMedium);
  page.line({drawing::command_strip(c)});
}

// Says what Put back has changed. Its commands have the colour of their box.
void add_last_change(const words::Phrase& change, bool refused, Column& page) {
  constexpr std::size_t kLongestUnbroken = 36;
  if (change.empty()) return;
  const std::string text = change.text();
  const std::string commands = change.arguments().empty() ? "" : change.arguments().front().text();
  const scene::Style style =
      colored(page.type().body, refused ? page.theme().danger : page.theme().ink);
  const std::size_t at = text.find(commands);
  if (commands.empty() || commands.size() > kLongestUnbroken || at == std::string::npos)
    return page.text(text, style);
  RichText line(page, style);
  line.add({.text = text.substr(0, at)});
  line.add_number(commands,
                  drawing::command_style(commands, refused ? style.color : page.theme().warn),
                  commands);
  line.add({.text = text.substr(at + commands.size())});
  line.draw();
}

void add_start_notes(PanelContext& c, Column& page) {
  std::string notes;
  for (const words::Phrase& note : c.part<Storytelling>().start()->chosen().notes)
    notes += (notes.empty() ? "" : " ") + note.text();
  page.text(notes, page.type().small);
}

Piece draft_button(PanelContext& c) {
  constexpr float kWider = 16, kHigh = 38;
  const StoryStart& start = *c.part<Storytelling>().start();
  const story_cards::StoryCard& card = start.chosen();
  Piece draft =
      piece::button("points.draft",
                    {.label = start.wants_draft ? tr("Drafting…") : card.button_text().text(),
                     .key = c.layout.narrow ? "" : "Enter",
                     .kind = ButtonKind::kPrimary,
                     .enabled = card.state != story_cards::StoryCard::State::kFailed},
                    c.sends(InStory{in_story::Button::kDraftChosen}));
  draft.measure = [plain = draft.measure](Surface& s, float room) {
    return scene::Point{plain(s, room).x + kWider, kHigh};
  };
  return draft;
}

void add_start_foot(PanelContext& c, Column& foot, bool with_notes) {
  const StoryStart& start = *c.part<Storytelling>().start();
  const auto add_words = [&](Column& left) {
    left.text(c.state.notice, left.type().body);
    left.text(start.chosen().failure.text(), left.type().error);
    add_last_change(start.offer().last_change(), start.offer().was_refused(), left);
    if (with_notes) add_start_notes(c, left);
  };
  const Piece stays =
      piece::text(tr("Your run stays as it is."), colored(foot.type().body, foot.theme().ink3));
  const Piece back = c.part<Storytelling>().document() == nullptr
                         ? piece::none()
                         : piece::button("points.back", {.label = tr("Back to the story")},
                                         c.sends(InStory{in_story::Button::kBackToStory}));
  if (!c.layout.narrow) {
    return foot.beside(piece::none(), add_words,
                       piece::joined({stays, piece::space(Gap::kSmall), back, draft_button(c)}));
  }
  add_words(foot);
  foot.line(search_pieces(c, foot));
  foot.gap(Gap::kSmall);
  foot.line({back.takes_room() ? back : stays, piece::fill(), draft_button(c)});
}

// A pane below the cards, and the line above it.
struct StartBand {
  scene::Box box, edge;
  Column::Content content;
};

StartBand cut_start_band(PanelContext& c, scene::Box& rest, const Column::Content& content) {
  const Gap padding = c.layout.small ? Gap::kSmall : Gap::kMedium;
  const float height = height_of(c.gui, rest.w, start_margin(c.layout), padding, content);
  return {cut_bottom(rest, height), cut_bottom(rest, 1), content};
}

void draw_start_band(PanelContext& c, const std::string& id, const StartBand& band) {
  drawing::draw_edge(c, (id + "_edge").c_str(), band.edge);
  Pane s(c.gui, id.c_str(), band.box, c.gui.theme->panel);
  draw_centred(s, start_margin(c.layout), band.content);
}

void draw_start_page(PanelContext& c, const scene::Box& box, bool with_strip) {
  const Gap around = c.layout.small ? Gap::kMedium : Gap::kLarge;
  Pane s(c.gui, "###points", box, c.gui.theme->canvas, true);
  Column page(s, start_margin(c.layout), around);
  add_start_head(c, page);
  // The top of the strip stays in sight, so that the user knows to scroll.
  constexpr float kTopOfStrip = 90;
  const float below = with_strip ? kTopOfStrip : length(around);
  drawing::add_point_cards(c, page, box.h - page.picture(0).y - below);
  if (with_strip) {
    page.gap(Gap::kLarge);
    add_start_strip(c, page);
    add_start_notes(c, page);
  }
  page.scroll_if_needed();
}

}  // namespace

void draw_story_start(PanelContext& c, scene::Box rest) {
  constexpr float kLeastForFixedStrip = 620;
  const bool fixed = !c.layout.narrow && rest.h >= kLeastForFixedStrip;
  const StartBand foot =
      cut_start_band(c, rest, [&](Column& band) { add_start_foot(c, band, fixed); });
  // Tab follows the order of drawing, so the panes are drawn from the top down.
  if (fixed) {
    const StartBand strip =
        cut_start_band(c, rest, [&](Column& band) { add_start_strip(c, band); });
    draw_start_page(c, rest, false);
    draw_start_band(c, "###points_strip", strip);
  } else {
    draw_start_page(c, rest, true);
  }
  draw_start_band(c, "###points_foot", foot);
}

}  // namespace ui

#include "app/pictures/class_picture/picture.h"

#include <algorithm>
#include <optional>

#include "app/pictures/class_picture/exhibit.h"
#include "app/pictures/class_picture/grid.h"
#include "app/pictures/class_picture/head.h"
#include "app/pictures/class_picture/option_cards.h"
#include "app/pictures/class_picture/stage.h"
#include "app/pictures/class_picture/what_if_sheet.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"

namespace picture {
namespace {

constexpr float kWidest = 1500, kPhoneWidth = 669, kPhoneMargin = 28;
constexpr float kUsualHead = 108, kUsualFoot = 96, kMostKeptFoot = 190, kMostKeptHead = 124;
constexpr float kBelowFoot = 20, kAboveFoot = 16, kAboveOptions = 8, kTab = 32, kBesideCount = 32;
// Below this, the words shrink too, not only the stage.
constexpr float kSmallestStage = 0.5F;
// Free play has its clients in the head, a lower foot, and a stage that reaches into the margins.
constexpr float kLiveHead = 114, kLiveHeadline = kLiveHead - kAboveStage;
constexpr float kLiveFoot = 90, kLiveMiddle = 54, kLiveLeft = 21, kLiveRight = 32;
constexpr float kBelowBar = 14, kAboveBar = 4, kAboveStrip = 4;

float bar_height(const Frame& frame) { return frame.narrow ? 190 : 46; }
bool shows_clock(const Words& words, const Frame& frame) { return words.clock && !frame.narrow; }

bool has_client_strip(const Picture& picture, const Frame& frame) {
  return (picture.words.clock || picture.client_strip) && !frame.narrow;
}

// The frame in the picture's units, without its margins.
Box inner_of(const Frame& frame) {
  const float whole = frame.box.w / frame.scale, w = std::min(kWidest, whole - 2 * frame.margin);
  return {(whole - w) / 2, 0, w, frame.box.h / frame.scale};
}

TextBlock headline_of(const Ruler& ruler, const Words& words, float width, const Frame& frame) {
  if (frame.headline > 0) return {ruler, words, words.headline, width, frame.headline};
  for (const float size : {44.0F, 40.0F, 36.0F}) {
    if (frame.narrow || ruler.width(words.headline, size) > width) continue;
    // Code in it may be wider.
    TextBlock headline(ruler, words, words.headline, width, size);
    if (headline.lines() <= 1) return headline;
  }
  return {ruler, words, words.headline, width, frame.narrow ? 36.0F : 34.0F};
}

// Beside the clock, a headline shrinks to 32, and then takes two lines. These begin at `top`.
TextBlock live_headline_of(const Ruler& ruler, const Words& words, float width, float top) {
  for (const float size : {44.0F, 40.0F, 36.0F, 32.0F}) {
    if (ruler.width(words.headline, size) <= width)
      return {ruler, words.headline, width, size, Font::kStrong};
  }
  for (const float size : {32.0F, 28.0F}) {
    TextBlock headline(ruler, words.headline, width, size, Font::kStrong);
    if (top + headline.height() <= kLiveHeadline) return headline;
  }
  return {ruler, words.headline, width, kSmallestText, Font::kStrong};
}

// Takes the largest size at which the text is at most this high, or else the smallest.
TextBlock text_of(const Ruler& ruler, const Words& words, Point room, bool narrow) {
  for (const float size : {narrow ? 29.0F : 32.0F, 28.0F}) {
    TextBlock text(ruler, words.text, room.x, size, Font::kPlain);
    if (text.height() <= room.y) return text;
  }
  return {ruler, words.text, room.x, kSmallestText, Font::kPlain};
}

// The words, wrapped for a frame.
struct Wrapped {
  Wrapped(const Ruler& ruler, const Words& words, const Frame& frame, const Content& content = {})
      : live(shows_clock(words, frame)), options(ruler, words, inner_of(frame).w, frame.narrow) {
    // Beside the sheet, only the words of free play can wrap without moving the rows.
    const float sheet = live && words.beside_sheet ? kSheetWidth - 20 : 0;
    const float width = inner_of(frame).w - sheet;
    if (live) {
      const float room =
          std::max(200.0F, width - (sheet > 0 ? 0 : clock_width(ruler, *words.clock)));
      top = content.warning.empty() && content.changes.empty() && words.corner.empty() ? 10
                                                                                       : kTab - 3;
      headline = live_headline_of(ruler, words, room, top);
      top = std::clamp(kLiveHeadline - headline.height(), top,
                       std::max(top, kLiveMiddle - headline.height() / 2));
      text = text_of(ruler, words, {width, kLiveFoot - kAboveFoot}, false);
    } else {
      headline = headline_of(ruler, words, width, frame);
      top = std::max(kTab, frame.headline > 0 ? frame.margin : 60 - headline.height() / 2);
      // A table is the point of its slide, so it takes more room before its letters shrink.
      const bool has_table =
          std::any_of(words.text.begin(), words.text.end(), characters::is_table<Run>);
      const float high = has_table ? 260.0F : 115.0F;
      text = text_of(ruler, words, {width, frame.narrow ? 150.0F : high}, frame.narrow);
    }
  }

  Bands bands() const {
    Bands bands{0, text.height() + options.height()};
    if (headline.lines() > 0) bands.head = std::max(kUsualHead, kTab + headline.height() + 2);
    if (live) bands.head = std::max(kLiveHeadline, top + headline.height()) + kAboveStage;
    if (text.lines() > 0 && options.height() > 0) bands.foot += kAboveOptions;
    if (bands.foot > 0) bands.foot = std::max(bands.foot, live ? kLiveFoot : kUsualFoot);
    return bands;
  }

  bool live;
  float top = 0;  // of the headline
  TextBlock headline, text;
  OptionCards options;
};

Needs needs_in_frame(const Picture& picture, const Frame& frame) {
  Needs needs = picture.needs;
  needs.add(picture.content);
  if (picture.slide != nullptr) {
    needs.client_command = picture.needs.client_command;
  } else if (has_client_strip(picture, frame)) {
    needs.client_command.clear();
    needs.speaks_of_clients = false;
  }
  if (needs.form == Form::kRing && needs.nodes.size() > kMostOnRing) needs.form = Form::kRows;
  return needs;
}

class Composer {
 public:
  Composer(const scene::Pen& pen, const Frame& frame, const Picture& picture, const Needs& needs,
           Marks& marks)
      : picture_(picture),
        needs_(needs),
        frame_(frame),
        brush_(pen, {frame.box.x, frame.box.y}, frame.scale, &marks),
        inner_(inner_of(frame)),
        words_(brush_, picture.words, frame, picture.content) {
    const Bands own = words_.bands();
    const Bands kept = words_.live ? Bands{kLiveHead, kLiveFoot} : picture.bands;
    float head = std::max(own.head, kept.head);
    if (has_client_strip(picture, frame)) head = std::max(head, kAboveStage + kAboveStrip);
    // A slide that may turn into free play has its head already. An exhibit has no clients.
    if (picture.content.exhibit && words_.live) {
      head -= kAboveStage - 6;
    } else if (!picture.content.exhibit && picture.words.above_bar && !frame.narrow) {
      head = std::max(head, kLiveHead);
    }
    if (!picture.content.warning.empty() || !picture.content.changes.empty() ||
        !picture.words.corner.empty())
      head = std::max(head, kTab);
    // An exhibit takes all room that its words leave, unless they change while time passes.
    const bool keeps_foot = !picture.content.exhibit ||
                            (words_.live && exhibit_in<NodeCloseUp>(picture.content) != nullptr);
    const float foot = !keeps_foot ? own.foot : std::max(own.foot, kept.foot);
    const bool has_bar = words_.live || picture.words.above_bar;
    const float end = inner_.h - (has_bar ? kBelowBar + bar_height(frame) + kAboveBar : 0);
    foot_ = {inner_.x, end - (has_bar ? 0 : kBelowFoot) - foot, inner_.w, foot};
    stage_ = {inner_.x, head, inner_.w,
              (foot > 0 ? foot_.y : end) - (has_bar ? kAboveBar : kAboveFoot) - head};
    if (needs.form == Form::kFreePlay && !picture.content.exhibit &&
        frame.margin >= Frame{}.margin) {
      stage_.x -= kLiveLeft;
      stage_.w += kLiveLeft + kLiveRight;
    }
    if (picture.slide != nullptr) {
      keep_stage_of(*picture.slide, marks);
    } else {
      place_counts();
    }
  }

  // Returns how large the stage can be drawn, from 0 to 1.
  float stage_scale() const { return std::min(1.0F, stage_.h / least_stage()); }

  // Wraps the text, and decides where it stands. Call this or the next before draw().
  void place_text() {
    if (const float options = words_.options.height(); options > 0) {
      text_top_ = foot_.bottom() - options - kAboveOptions - words_.text.height();
      return;
    }
    counts_in_foot_ = foot_may_have_counts() && make_room_beside(lying_counts_width());
    text_top_ = centre_of(foot_).y - words_.text.height() / 2;
  }

  // The counts get only the room that the other's text leaves.
  void place_text_as(const Composer& other) {
    words_.text = other.words_.text;
    text_top_ = other.text_top_;
    const bool fits = picture_.content.counts.size() == 1 &&
                      words_.text.width() + lying_counts_width() <= foot_.w + kBesideCount / 2;
    counts_in_foot_ = foot_may_have_counts() && (fits || words_.text.lines() == 0);
  }

  void draw() {
    const Palette& c = brush_.colours();
    const Box all{0, 0, frame_.box.w / frame_.scale, inner_.h};
    if (picture_.paper) brush_.box(all, 0, c.paper);
    if (!picture_.words.to_come) {
      const scene::PartScope part(brush_.list(), scene::PartKind::kHeadline);
      words_.headline.draw(brush_, {inner_.x, words_.top},
                           picture_.words.alarmed ? c.danger : c.ink);
    }
    if (words_.live && !picture_.words.beside_sheet)
      draw_clock(brush_, {inner_.right(), kLiveMiddle + 1}, *picture_.words.clock);
    if (!picture_.content.nodes.empty()) draw_stage();
    if (exhibit_in<NewRunCard>(picture_.content) != nullptr)
      draw_exhibit(
          {brush_, picture_.content, {}, needs_, all, frame_.narrow, false, picture_.glide});
    draw_foot();
    if (const auto progress = picture_.words.progress) {
      const scene::PartScope part(brush_.list(), scene::PartKind::kProgress);
      brush_.box({0, all.h - 5, all.w, 5}, 0, c.plate);
      if (*progress > 0) brush_.box({0, all.h - 5, all.w * *progress, 5}, 0, c.slot);
    }
    draw_top_edge(all);
  }

 private:
  bool is_ring() const { return needs_.form == Form::kRing; }
  bool is_free_play() const { return needs_.form == Form::kFreePlay || picture_.slide != nullptr; }
  float least_stage() const {
    if (picture_.content.exhibit) return least_exhibit_height(picture_.content, frame_.narrow);
    if (is_ring()) return 200;
    return 34 + 8 * real(needs_.groups_for(picture_.content).size()) +
           36 * real(needs_.nodes.size());
  }

  // In rows, notes, numbers and islands take the side for as long as they are shown.
  bool counts_stand() const {
    const Content& content = picture_.content;
    const bool has_notes = std::any_of(content.nodes.begin(), content.nodes.end(),
                                       [](const Node& node) { return !node.note.text.empty(); });
    const bool is_free = !has_notes && !content.numbers && content.islands.size() <= 1;
    return at_side_ && (is_ring() || (is_free && content.reasons.empty()));
  }

  // The counts keep the slide's side until longer logs need it.
  void keep_stage_of(const Picture& slide, Marks& marks) {
    slide_needs_ = needs_in_frame(slide, frame_);
    const Composer before(brush_.pen(), frame_, slide, slide_needs_, marks);
    slide_stage_ = before.stage_;
    slide_at_side_ = before.at_side_;
    const float top = std::max(stage_.y, slide_stage_.y);
    stage_ = {slide_stage_.x, top, slide_stage_.w,
              std::min(stage_.bottom(), slide_stage_.bottom()) - top};
    at_side_ = slide_at_side_ && (is_ring() || needs_.last <= slide_needs_.last) &&
               stage_.h >= real(needs_.counts) * standing_count_size(false).y;
  }

  void place_counts() {
    constexpr float kLeastRing = 640, kRoomyRow = 56, kRoomyRing = 380;
    const float high = real(needs_.counts) * standing_count_size(false).y;
    if (needs_.counts == 0 || picture_.content.exhibit) return;
    at_side_ = !frame_.narrow && stage_.h >= high &&
               (is_ring() ? stage_.w - kRingCountSide >= kLeastRing
                          : rows_have_room_for_count(brush_, needs_, stage_.w));
    const std::vector<Count>& counts = picture_.content.counts;
    const bool shares_foot = counts.size() == 1 && picture_.words.options.empty() && foot_.h > 0;
    const bool insists =
        !counts.empty() && counts.front().spoken_of && !counts_stand() && !shares_foot;
    // This moment may have room at its side, even if later ones have none.
    if (insists && !at_side_ && !frame_.narrow && !is_ring() && stage_.h >= high) {
      at_side_ =
          rows_have_room_for_count(brush_, needs_of(picture_.content, needs_.form), stage_.w);
      if (counts_stand()) return;
      at_side_ = false;
    }
    if (!insists && (at_side_ || (foot_.h > 0 && !frame_.narrow))) return;
    // The counts get a row of their own, if the stage can spare it.
    const float roomy = is_ring() ? kRoomyRing : 42 + kRoomyRow * real(needs_.nodes.size());
    if (stage_.h - kLyingCountHeight - kAboveFoot < (insists ? least_stage() : roomy)) return;
    count_row_ = stage_.bottom() - kLyingCountHeight;
    stage_.h -= kLyingCountHeight + kAboveFoot;
  }

  void draw_stage() const {
    const float factor = std::max(0.1F, stage_scale());
    const Brush brush = brush_.shrunk({stage_.x, stage_.y}, factor);
    const Content& content = picture_.content;
    const bool travels = picture_.glide != nullptr && !is_free_play();
    const std::vector<Message> travelled =
        travels ? picture_.glide->travel(content.messages) : std::vector<Message>{};
    std::optional<Stage> slide;
    if (picture_.slide != nullptr) {
      const Content& shown = picture_.slide->content;
      slide.emplace(Stage{brush,
                          shown,
                          shown.messages,
                          slide_needs_,
                          {0, 0, slide_stage_.w / factor, slide_stage_.h / factor},
                          frame_.narrow,
                          slide_at_side_});
    }
    const Stage stage{brush,
                      content,
                      travels ? travelled : content.messages,
                      needs_,
                      {0, 0, stage_.w / factor, stage_.h / factor},
                      frame_.narrow,
                      at_side_,
                      picture_.glide,
                      has_client_strip(picture_, frame_),
                      slide ? &*slide : nullptr,
                      picture_.words.beside_sheet};
    if (content.exhibit) return draw_exhibit(stage);
    if (counts_stand()) draw_standing_counts();
    (is_ring() ? draw_ring : draw_rows)(stage);
    // Options leave no room in the foot, but the logs may not have reached the side yet.
    const Box side{stage_.right() - kCountSide, stage_.y, kCountSide, stage_.h};
    const bool homeless = !counts_stand() && !count_row_ && !picture_.words.options.empty();
    if (homeless && !frame_.narrow && !is_ring() && content.counts.size() == 1 &&
        side.h >= standing_count_size(false).y && brush_.is_free(side))
      draw_standing_counts();
  }

  void draw_standing_counts() const {
    const std::vector<Count>& counts = picture_.content.counts;
    const bool large = needs_.counts == 1 && stage_.h >= standing_count_size(true).y;
    Point size = standing_count_size(large);
    if (is_ring()) size.x = kRingCountSide - 40;
    const float high = size.y * real(counts.size());
    const float gap = counts.size() == 2 ? std::clamp(stage_.h - high, 0.0F, 36.0F) : 0;
    float y = centre_of(stage_).y - (high + gap) / 2;
    for (const Count& count : counts) {
      draw_standing_count(brush_, {stage_.right() - size.x, y, size.x, size.y}, count, large);
      y += size.y + gap;
    }
  }

  // Returns the width of the counts side by side, or 0 if they do not lie in the foot.
  float lying_counts_width() const {
    float width = 0;
    for (const Count& count : picture_.content.counts)
      width += lying_count_width(brush_, count) + kBesideCount;
    return counts_stand() || width - kBesideCount > inner_.w ? 0 : width;
  }

  void draw_lying_counts(float y) const {
    const std::vector<Count>& counts = picture_.content.counts;
    for (const Count& count : counts) {
      const float spare = inner_.w - lying_count_width(brush_, count);
      float x = &count == &counts.back() ? spare : 0;
      if (count_row_ && counts.size() == 1) x = spare / 2;
      draw_lying_count(brush_, {inner_.x + x, y}, count);
    }
  }

  bool foot_may_have_counts() const {
    return !picture_.words.beside_sheet && lying_counts_width() > 0 && !count_row_ && foot_.h > 0 &&
           words_.options.height() <= 0;
  }

  void draw_foot() {
    const scene::PartScope part(brush_.list(), scene::PartKind::kSentence);
    const Color ink = brush_.colours().ink;
    const float counts = lying_counts_width();
    if (counts > 0 && count_row_) draw_lying_counts(*count_row_);
    if (counts_in_foot_) draw_lying_counts(centre_of(foot_).y - kLyingCountHeight / 2);
    if (picture_.words.to_come) return;
    if (const float options = words_.options.height(); options > 0)
      words_.options.draw(brush_, {foot_.x, foot_.bottom() - options});
    words_.text.draw(brush_, {foot_.x, text_top_}, ink);
  }

  // If both do not fit, a script keeps its sentence, and free play its counts.
  bool make_room_beside(float counts) {
    constexpr float kLeastText = 300;
    const Point room{foot_.w - counts, foot_.h};
    const bool one = picture_.content.counts.size() == 1 && room.x >= kLeastText;
    TextBlock beside = one ? text_of(brush_, picture_.words, room, frame_.narrow) : TextBlock();
    if (one && beside.height() <= foot_.h) {
      words_.text = std::move(beside);
      return true;
    }
    if (is_free_play()) words_.text = {};
    return words_.text.lines() == 0;
  }

  void draw_top_edge(const Box& all) const {
    const Palette& c = brush_.colours();
    Box free{inner_.x, 0, inner_.w, kTab};
    if (picture_.content.violated && !picture_.content.warning.empty())
      brush_.box(all, 0, {}, {c.danger, 8});
    if (const Box badges = draw_badges(brush_, picture_.content, free); badges.w > 0)
      free.w -= badges.w + 12;
    brush_.try_label({free.right(), 20}, picture_.words.corner,
                     {kSmallestText, c.second_ink, Font::kPlain, Anchor::kEnd}, free);
  }

  const Picture& picture_;
  const Needs& needs_;
  Frame frame_;
  Brush brush_;
  Box inner_, stage_, foot_;
  Wrapped words_;
  float text_top_ = 0;
  bool at_side_ = false, counts_in_foot_ = false;
  std::optional<float> count_row_;  // its top
  // Those of Picture::slide.
  Needs slide_needs_;
  Box slide_stage_;
  bool slide_at_side_ = false;
};

}  // namespace

Frame slide_frame(const scene::Box& box) {
  if (box.w < 0.9F * box.h) return {box, box.w / kPhoneWidth, true, kPhoneMargin};
  return {box, std::min(box.w / 1280, box.h / 720)};
}

Frame inset_frame(const scene::Box& box) {
  constexpr float kLeastScale = 14 / kSmallestText, kLeastWide = 860;
  const float scale = std::max(kLeastScale, std::min(box.w / 1200, box.h / 600));
  return {box, scale, box.w / scale < kLeastWide, 18};
}

Frame student_frame(const scene::Box& box, const Content& content, const Needs& needs) {
  Frame frame = inset_frame(box);
  const bool is_ring = needs.form == Form::kRing && !content.exhibit;
  // The message that has caused a decision needs a longer lane, too.
  const float reasons = content.reasons.empty() ? 0 : kRoomForReasons + 20 * real(needs.last);
  const float wide = is_ring ? 760 : std::max(940.0F, 700 + 80 * real(needs.last)) + reasons;
  if (const float scale = std::min(box.w / wide, box.h / (is_ring ? 580 : 660));
      scale > frame.scale) {
    frame.scale = scale;
    frame.narrow = is_ring;
  }
  frame.margin = std::clamp(box.w / 20 - 12, 10.0F, 40.0F) / frame.scale;
  frame.headline = std::clamp(box.w / 32, 18.0F, 34.0F) / frame.scale;
  return frame;
}

Bands bands_for(const scene::TextMeasure& measure, const Frame& frame,
                std::span<const Words> scene) {
  Bands kept;
  for (const Words& words : scene) {
    const Bands own = Wrapped(Ruler(measure, frame.scale), words, frame).bands();
    kept.head = std::max(kept.head, own.head <= kMostKeptHead ? own.head : kUsualHead);
    kept.foot = std::max(kept.foot, own.foot <= kMostKeptFoot ? own.foot : kUsualFoot);
  }
  return kept;
}

Bands usual_bands() { return {kUsualHead, kUsualFoot}; }

scene::Box bar_box(const Frame& frame) {
  const float beside = 20 * frame.scale, high = bar_height(frame) * frame.scale;
  return {frame.box.x + beside, frame.box.bottom() - kBelowBar * frame.scale - high,
          frame.box.w - 2 * beside, high};
}

Marks draw(const scene::Pen& pen, const Frame& frame, const Picture& picture) {
  constexpr int kMostTries = 40;
  Marks marks;
  if (frame.box.w < 1 || frame.box.h < 1) return marks;
  marks.reserve(24 * picture.content.nodes.size());
  const Picture arrived{picture.arrival == nullptr ? picture.content : *picture.arrival,
                        picture.needs,
                        picture.words,
                        picture.bands,
                        picture.glide,
                        picture.paper,
                        nullptr,
                        picture.slide,
                        picture.client_strip};
  const Needs needs = needs_in_frame(arrived, frame);
  Frame smaller = frame;
  // Even a phone's layout needs this width.
  smaller.scale = std::min(frame.scale, frame.box.w / 480);
  for (int tries = 1;; ++tries, smaller.scale *= 0.9F) {
    Composer composer(pen, smaller, arrived, needs, marks);
    if (composer.stage_scale() < kSmallestStage && tries < kMostTries) continue;
    composer.place_text();
    if (picture.arrival == nullptr) {
      composer.draw();
      return marks;
    }
    const Needs needs_now = needs_in_frame(picture, frame);
    Composer on_the_way(pen, smaller, picture, needs_now, marks);
    on_the_way.place_text_as(composer);
    on_the_way.draw();
    return marks;
  }
}

}  // namespace picture

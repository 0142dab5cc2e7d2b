#include "app/export/slides.h"

#include <algorithm>
#include <memory>

#include "app/export/picture.h"
#include "app/export/walk.h"
#include "app/pictures/class_picture/description.h"
#include "app/pictures/class_picture/exhibit.h"
#include "app/pictures/class_picture/text_block.h"
#include "app/pictures/scene/parts.h"
#include "app/presenting/for_class/wall_words.h"
#include "app/presenting/what_if.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/node_names.h"

namespace exporter {
namespace {

using picture::Font;
using story::SceneKind;

constexpr float kSlideMargin = 44, kSlideFoot = 34, kLeastPicture = 230;

// Paragraphs and tables of one look.
struct SlideText {
  std::vector<picture::Paragraph> paragraphs{};
  scene::Color color{};
  Font font = Font::kPlain;
  float share = 1;       // of the body's size
  std::string marker{};  // stands in the indent
  bool indented = false;
};

std::vector<picture::Paragraph> one_paragraph(const story::Scene& scene, const std::string& text) {
  return {presenting::runs_of(scene.with_styles(text), {})};
}

// Texts in the largest type that fits a height.
class Words {
 public:
  Words(const scene::DisplayList& list, std::vector<SlideText> texts, scene::Point room,
        float largest)
      : texts_(std::move(texts)), size_(largest) {
    const picture::Ruler ruler(list.measure(), 1);
    for (;; size_ -= std::min(1.0F, size_ / 12)) {
      blocks_.clear();
      height_ = 0;
      for (const SlideText& text : texts_) {
        if (!blocks_.empty() && (!text.indented || !text.marker.empty())) height_ += 0.4F * size_;
        const float x = text.indented ? 1.5F * size_ : 0;
        blocks_.push_back(
            {{x, height_}, {ruler, text.paragraphs, room.x - x, text.share * size_, text.font}});
        height_ += blocks_.back().lines.height();
      }
      if (height_ <= room.y || size_ < 1) return;
    }
  }

  float height() const { return height_; }
  void draw(const scene::Pen& pen, scene::Point corner, scene::PartKind kind) const {
    picture::Marks marks;
    const picture::Brush brush(pen, corner, 1, &marks);
    for (std::size_t i = 0; i < texts_.size(); ++i) {
      const SlideText& text = texts_[i];
      const scene::PartScope scope(pen.list, text.marker.empty() ? kind : scene::PartKind::kOption);
      picture::TextBlock(brush, text.marker, blocks_[i].at.x, size_, text.font)
          .draw(brush, {0, blocks_[i].at.y}, text.color);
      blocks_[i].lines.draw(brush, blocks_[i].at, text.color);
    }
  }

 private:
  struct Placed {
    scene::Point at;
    picture::TextBlock lines;
  };

  std::vector<SlideText> texts_;
  std::vector<Placed> blocks_;  // one for each text
  float size_, height_ = 0;
};

std::string option_letter(std::size_t option) { return {static_cast<char>('A' + option % 26)}; }

std::vector<SlideText> texts_of_scene(const story::Scene& scene, const scene::Theme& theme) {
  std::vector<SlideText> all;
  for (std::size_t i = 0; i < scene.options.size(); ++i) {
    const story::Option& option = scene.options[i];
    const bool answer = scene.kind == SceneKind::kAnswer, right = answer && option.right;
    all.push_back({one_paragraph(scene, option.text), answer && !right ? theme.ink3 : theme.ink,
                   right ? Font::kStrong : Font::kPlain, 1, option_letter(i), true});
    if (!right) continue;
    picture::Paragraph& runs = all.back().paragraphs.front();
    runs.insert(runs.begin(), picture::Run{words::tr("Right: {1}", "")});
    if (!option.comment.empty())
      all.push_back(
          {one_paragraph(scene, option.comment), theme.ink, Font::kPlain, 0.9F, "", true});
  }
  if (!scene.text.empty()) all.push_back({.color = theme.ink});
  for (const lesson::Text& text : scene.text)
    all.back().paragraphs.push_back(presenting::runs_of(text, {}));
  return all;
}

void draw_title_page(const scene::Pen& pen, const story::Outline& outline, bool shows_goal,
                     scene::Point size) {
  constexpr float kGap = 8;
  const scene::Point room{size.x - 4 * kSlideMargin, size.y - 2 * kSlideMargin};
  const Words title(pen.list, {{one_paragraph({}, outline.title), pen.t.ink, Font::kStrong}},
                    {room.x, room.y / 2}, 48);
  const Words goal(pen.list, {{one_paragraph({}, shows_goal ? outline.goal : ""), pen.t.ink2}},
                   {room.x, room.y - title.height() - kGap}, 24);
  const float top = 0.45F * (size.y - title.height() - kGap - goal.height());
  title.draw(pen, {2 * kSlideMargin, top}, scene::PartKind::kHeadline);
  goal.draw(pen, {2 * kSlideMargin, top + title.height() + kGap}, scene::PartKind::kSentence);
}

void draw_class_title(const scene::Pen& pen, const picture::Frame& frame,
                      const story::Outline& outline, bool shows_goal, float progress) {
  constexpr float kTitle = 72, kGoal = 36, kGap = 28, kSide = 112;
  picture::Marks marks = picture::draw(pen, frame, {{}, {}, {.progress = progress}});
  const picture::Brush brush(pen, {}, frame.scale, &marks);
  const float left = frame.narrow ? frame.margin : kSide, high = frame.box.h / frame.scale;
  const float width = frame.box.w / frame.scale - 2 * left;
  for (float share = 1;; share *= 0.9F) {
    const picture::TextBlock title(brush, lesson::with_names(outline.title, outline.names), width,
                                   share * kTitle, Font::kStrong);
    const picture::TextBlock goal(brush,
                                  lesson::with_names(shows_goal ? outline.goal : "", outline.names),
                                  width, share * kGoal, Font::kPlain);
    const float spare = high - title.height() - kGap - goal.height();
    if (spare < kSide && share * kGoal > 1) continue;
    {
      const scene::PartScope headline(pen.list, scene::PartKind::kHeadline);
      title.draw(brush, {left, spare / 2}, brush.colours().ink);
    }
    const scene::PartScope sentence(pen.list, scene::PartKind::kSentence);
    goal.draw(brush, {left, spare / 2 + title.height() + kGap}, brush.colours().second_ink);
    return;
  }
}

// Beside the logs, a slide leaves out heartbeats and most timers. A film shows them as free play
// does.
void add_routine(const picture::Content& free_play, picture::Content& content) {
  using picture::Message;
  // Only a leader has lanes for them.
  const auto leads = [&content](raft::NodeId id) {
    const picture::Node* node = content.node(id);
    return node != nullptr && node->role == picture::Role::kLeader &&
           node->health == picture::Health::kUp;
  };
  for (const Message& dot : free_play.messages) {
    const auto has_its_lane = [&dot](const Message& one) {
      return one.id == dot.id || (one.kind != picture::MessageKind::kDot &&
                                  std::minmax(one.from, one.to) == std::minmax(dot.from, dot.to));
    };
    if ((leads(dot.from) || leads(dot.to)) && dot.kind == picture::MessageKind::kDot &&
        dot.passage == picture::Passage::kOnItsWay &&
        std::none_of(content.messages.begin(), content.messages.end(), has_its_lane))
      content.messages.push_back(dot);
  }
  for (picture::Node& node : content.nodes) {
    const picture::Node* same = free_play.node(node.id);
    if (node.timer == 0 && same != nullptr) node.timer = same->timer;
  }
}

// Returns what is shown while the run is on its way to a question or an answer.
story::Scene lead_in_to(story::Scene scene) {
  if (scene.kind != SceneKind::kAnswer) {
    scene.title = words::tr("Watch what happens…");
    scene.options.clear();
  }
  scene.kind = SceneKind::kQuestion;
  scene.text.clear();
  return scene;
}

picture::Content content_of_card(const picture::SharedExhibit& card) {
  picture::Content content;
  content.exhibit = card;
  return content;
}

}  // namespace

Slides::Slides(const Options& options, scene::Point size)
    : outline_(options.story),
      view_(options.view),
      shows_goal_(!is_film(options.format)),
      handout_(options.handout),
      theme_(theme_of(options)),
      size_(size) {}

const story::Scene* Slides::twin_in_handout(std::size_t page, SceneKind kind) const {
  if (!handout_ || page == 0) return nullptr;
  const story::Scene& own = outline_->scenes[page - 1];
  if (own.kind == SceneKind::kStep || own.kind == kind) return nullptr;
  for (const story::Scene& scene : outline_->scenes) {
    if (scene.kind == kind && scene.question == own.question) return &scene;
  }
  return nullptr;
}

bool Slides::is_left_out(std::size_t page) const {
  return twin_in_handout(page, SceneKind::kAnswer) != nullptr;
}

void Slides::set_place(std::size_t before, std::size_t all) {
  before_ = before;
  all_ = all;
}

Status Slides::prepare(session::Session& session) {
  if (view_ != View::kClass || deck_) return ok();
  RAFT_TRY_ASSIGN(deck_, presenting::Deck::of(outline_, session));
  outline_ = std::make_shared<const story::Outline>(deck_->outline());
  return ok();
}

Status Slides::show(scene::DisplayList& list, session::Session& session, std::size_t page) {
  RAFT_TRY(prepare(session));
  if (page > 0 && !deck_) {
    // The picture needs the facts of its step, to mark what was lost in it.
    constexpr std::uint64_t kLookBack = 20'000;
    const sim::Position at = outline_->scenes[page - 1].at;
    if (session.position() != at)
      RAFT_TRY(approach(session, at, {at.at.millis - std::min(at.at.millis, kLookBack)}));
  }
  painter_ = {};
  draw(list, session, page, {});
  return ok();
}

void Slides::draw(scene::DisplayList& list, session::Session& session, std::size_t page,
                  const Motion& motion) {
  const scene::Pen pen{list, theme_};
  list.clear();
  if (deck_) return draw_for_class(pen, session, page, motion);
  list.rect({0, 0, size_.x, size_.y}, 0, {.fill = theme_.panel});
  if (page == 0) return draw_title_page(pen, *outline_, shows_goal_, size_);
  story::Scene scene = outline_->scenes[page - 1];
  if (const story::Scene* asked = twin_in_handout(page, SceneKind::kQuestion))
    scene.text.insert(scene.text.begin(), asked->text.begin(), asked->text.end());
  draw_view(pen, session, motion.leads_in ? lead_in_to(scene) : scene);
}

picture::Content Slides::content_now(session::Session& session, std::size_t page) {
  if (!deck_) {
    const story::Scene& scene = outline_->scenes[page - 1];
    stage_.show(session, scene.covers, {});
    return presenting::content_of(stage_, {.hides_mistakes = scene.hides_mistakes});
  }
  picture::Content content = deck_->scene().on_the_way(page - 1, session, stage_);
  if (!content.exhibit && deck_->scene().needs(page - 1).form == picture::Form::kRows)
    add_routine(presenting::content_of(stage_, {}), content);
  return content;
}

const picture::MessageCloseUp* Slides::opened_message(std::size_t page) const {
  if (!deck_) return nullptr;
  return picture::exhibit_in<picture::MessageCloseUp>(deck_->scene().content(page - 1));
}

bool Slides::has_exhibit(std::size_t page) const {
  return deck_ && deck_->scene().content(page - 1).exhibit;
}

std::vector<std::string> Slides::description(session::Session& session, std::size_t page) {
  using picture::description_of, picture::Form;
  if (page == 0 && deck_ && card_) return description_of(content_of_card(card_), Form::kRing);
  if (page == 0) return {};
  if (!deck_) return description_of(content_now(session, page), Form::kFreePlay);
  return description_of(deck_->scene().content(page - 1), deck_->scene().needs(page - 1).form);
}

void Slides::draw_for_class(const scene::Pen& pen, session::Session& session, std::size_t page,
                            const Motion& motion) {
  const picture::Frame frame = picture::slide_frame({0, 0, size_.x, size_.y});
  const float progress =
      static_cast<float>(all_ == 0 ? page : before_) /
      static_cast<float>(std::max<std::size_t>(all_ == 0 ? pages() : all_, 2) - 1);
  if (page == 0 && card_) {
    picture::draw(pen, frame, {content_of_card(card_), {}, {.progress = progress}});
    return;
  }
  if (page == 0) return draw_class_title(pen, frame, *outline_, shows_goal_, progress);
  const std::size_t press = page - 1;
  picture::Words shown = deck_->words(press);
  if (motion.leads_in) presenting::hold_back_words(*deck_, press, shown);
  shown.progress = progress;
  // The reader of a handout needs the question's premise, too.
  if (const story::Scene* asked = twin_in_handout(page, SceneKind::kQuestion)) {
    const picture::Words premise = presenting::words_of(*asked, outline_->names);
    shown.text.insert(shown.text.begin(), premise.text.begin(), premise.text.end());
  }
  const picture::Content content =
      motion.arrived ? deck_->scene().content(press) : content_now(session, page);
  deck_->draw(pen, frame, press, {&shown, &content, motion.glide});
}

void Slides::draw_view(const scene::Pen& pen, session::Session& session,
                       const story::Scene& scene) {
  scene::DisplayList& list = pen.list;
  const float width = size_.x - 2 * kSlideMargin;
  const Words title(list, {{one_paragraph(scene, scene.title), theme_.ink, Font::kStrong}},
                    {width, 72}, scene.options.empty() ? 32 : 26);
  title.draw(pen, {kSlideMargin, 24}, scene::PartKind::kHeadline);
  const float top = 28 + title.height(), bottom = size_.y - kSlideFoot;
  const Words text(list, texts_of_scene(scene, theme_), {width, bottom - top - kLeastPicture}, 21);
  // With short texts the picture keeps its size from page to page.
  const float text_top = bottom - std::max(text.height(), 90.0F);
  text.draw(pen, {kSlideMargin, text_top}, scene::PartKind::kSentence);
  const scene::Box box{kSlideMargin / 2, top, size_.x - kSlideMargin, text_top - top - 8};
  list.push_clip(box);
  painter_.draw(pen, session,
                {.view = view_,
                 .box = box,
                 .plain = true,
                 .covers = scene.covers,
                 .pointed = presenting::pointed_by(&scene.focus)});
  if (!scene.hides_mistakes && !scene.covers.hides(lesson::Coverable::kChecks))
    presenting::draw_badges_of(pen, session.view(), box);
  list.pop_clip();
  const scene::Style foot{.size = 12, .color = theme_.ink3};
  list.text(kSlideMargin, size_.y - 14,
            words::tr("tick {1}", sim::screen_text(session.position().at)), foot);
  const std::string place = scene::shortened(list.measure(), outline_->title, width / 2, foot);
  list.text(size_.x - kSlideMargin - list.width(place, foot), size_.y - 14, place, foot);
}

void draw_page_number(const scene::Pen& pen, std::size_t number) {
  pen.list.text(kSlide.x - 10, kSlide.y - 14, std::to_string(number),
                {.size = 14, .color = pen.t.ink2, .anchor = scene::Anchor::kEnd});
}

story::Outline outline_as_shown(const Options& options) {
  story::Outline outline = *options.story;
  if (options.view != View::kClass) return outline;
  const auto rename = [&outline](std::string& text) {
    text = lesson::with_names(text, outline.names);
  };
  rename(outline.title);
  rename(outline.goal);
  for (story::Scene& scene : outline.scenes) {
    rename(scene.title);
    for (story::Option& option : scene.options) {
      rename(option.text);
      rename(option.comment);
    }
    for (lesson::Text& styled : scene.styled) {
      for (lesson::Span& span : styled) rename(span.text);
    }
    for (lesson::Text& paragraph : scene.text) {
      for (lesson::Span& span : paragraph) rename(span.text);
    }
  }
  return outline;
}

std::vector<std::string> words_of_page(const story::Outline& outline, std::size_t page) {
  if (page == 0) return {outline.title, outline.goal};
  std::vector<std::string> words = {outline.scenes[page - 1].title};
  for (const SlideText& one : texts_of_scene(outline.scenes[page - 1], scene::light_theme())) {
    for (const picture::Paragraph& paragraph : one.paragraphs) {
      std::string text = one.marker.empty() ? "" : one.marker + ". ";
      for (const picture::Run& run : paragraph) text += run.text;
      for (const std::string_view line : lesson::lines_of(text)) words.emplace_back(line);
    }
  }
  const std::optional<lesson::Block>& figure = outline.scenes[page - 1].figure;
  if (figure && !figure->text.empty()) words.push_back(lesson::plain(figure->text));
  return words;
}

}  // namespace exporter

#include "app/export/slides.h"

#include <algorithm>

#include "app/export/documents.h"
#include "app/export/picture.h"
#include "app/export/walk.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/words/tr.h"

namespace exporter {
namespace {

using story::SceneKind;

constexpr float kSlideMargin = 44, kSlideFoot = 34, kLeastPicture = 230;

struct Paragraph {
  std::string text{};
  scene::Style style{};  // its size is a share of the body's
  std::string marker{};  // stands in the indent
  bool indented = false;
};

// Paragraphs in the largest type that fits a height.
class Words {
 public:
  Words(const scene::DisplayList& list, const std::vector<Paragraph>& paragraphs, scene::Point room,
        float largest) {
    constexpr float kSmallest = 11;
    for (float size = largest; lines_.empty() || (height_ > room.y && size >= kSmallest); --size) {
      lines_.clear();
      height_ = 0;
      for (const Paragraph& one : paragraphs) add(list, one, room.x, size);
      if (lines_.empty()) return;
    }
    if (height_ <= room.y) return;
    while (lines_.size() > 1 && lines_.back().y > room.y) lines_.pop_back();
    lines_.back().text += " …";
    height_ = room.y;
  }

  float height() const { return height_; }
  void draw(scene::DisplayList& list, scene::Point corner) const {
    for (const Line& line : lines_)
      list.text(corner.x + line.x, corner.y + line.y, line.text, line.style);
  }

 private:
  struct Line {
    float x = 0, y = 0;
    std::string text{};
    scene::Style style{};
  };

  void add(const scene::DisplayList& list, const Paragraph& paragraph, float width, float size) {
    scene::Style style = paragraph.style;
    style.size *= size;
    const float x = paragraph.indented ? 1.5F * size : 0;
    if (!lines_.empty() && (!paragraph.indented || !paragraph.marker.empty()))
      height_ += 0.35F * size;
    if (!paragraph.marker.empty())
      lines_.push_back({0, height_ + style.size, paragraph.marker, style});
    const auto width_of = [&](std::string_view text) { return list.width(text, style); };
    for (std::string& line : characters::wrapped(paragraph.text, width - x, width_of)) {
      lines_.push_back({x, height_ + style.size, std::move(line), style});
      height_ += 1.35F * style.size;
    }
  }

  std::vector<Line> lines_;
  float height_ = 0;
};

std::string option_letter(std::size_t option) { return {static_cast<char>('A' + option % 26)}; }

std::vector<Paragraph> paragraphs_of(const story::Scene& scene, const scene::Theme& theme) {
  std::vector<Paragraph> all;
  for (std::size_t i = 0; i < scene.options.size(); ++i) {
    const story::Option& option = scene.options[i];
    const bool answer = scene.kind == SceneKind::kAnswer, right = answer && option.right;
    const scene::Style style{
        .size = 1, .color = answer && !right ? theme.ink3 : theme.ink, .weight = right ? 700 : 400};
    all.push_back({right ? words::tr("Right: {1}", option.text) : option.text, style,
                   option_letter(i), true});
    if (right && !option.comment.empty())
      all.push_back({option.comment, {.size = 0.9F, .color = theme.ink}, "", true});
  }
  for (const lesson::Text& text : scene.text)
    all.push_back({lesson::plain(text), {.size = 1, .color = theme.ink}});
  return all;
}

void draw_title_page(const scene::Pen& pen, const story::Outline& outline, scene::Point size) {
  const Words words(pen.list,
                    {{outline.title, {.size = 2, .color = pen.t.ink, .weight = 700}},
                     {outline.goal, {.size = 1, .color = pen.t.ink2}}},
                    {size.x - 4 * kSlideMargin, size.y - 2 * kSlideMargin}, 24);
  words.draw(pen.list, {2 * kSlideMargin, 0.45F * (size.y - words.height())});
}

}  // namespace

Slides::Slides(const Options& options, scene::Point size)
    : outline_(options.story), view_(options.view), theme_(theme_of(options)), size_(size) {}

Status Slides::prepare(session::Session& session) {
  if (view_ != View::kClass || deck_) return ok();
  RAFT_TRY_ASSIGN(deck_, presenting::Deck::of(outline_, session));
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
  draw(list, session, page, true);
  return ok();
}

void Slides::draw(scene::DisplayList& list, session::Session& session, std::size_t page,
                  bool arrived) {
  const scene::Pen pen{list, theme_};
  list.clear();
  list.rect({0, 0, size_.x, size_.y}, 0, {.fill = theme_.panel});
  if (page == 0) return draw_title_page(pen, *outline_, size_);
  if (deck_) {
    const class_picture::Content moving =
        arrived ? class_picture::Content{} : deck_->scene().on_the_way(page - 1, session, stage_);
    deck_->draw(pen, class_picture::slide_frame({0, 0, size_.x, size_.y}), page - 1,
                {.content = arrived ? nullptr : &moving});
    return;
  }
  const story::Scene& scene = outline_->scenes[page - 1];
  const float width = size_.x - 2 * kSlideMargin;
  const Words title(list, {{scene.title, {.size = 1, .color = theme_.ink, .weight = 700}}},
                    {width, 72}, scene.options.empty() ? 32 : 26);
  if (arrived || !scene.options.empty()) {
    title.draw(list, {kSlideMargin, 24});
  } else {
    const Words watch(list, {{words::tr("Watch what happens…"), {.size = 1, .color = theme_.ink3}}},
                      {width, 72}, 32);
    watch.draw(list, {kSlideMargin, 24});
  }
  const float top = 28 + title.height(), bottom = size_.y - kSlideFoot;
  const Words text(list, paragraphs_of(scene, theme_), {width, bottom - top - kLeastPicture}, 21);
  // With short texts the picture keeps its size from page to page.
  const float text_top = bottom - std::max(text.height(), 90.0F);
  if (arrived) text.draw(list, {kSlideMargin, text_top});
  const scene::Box box{kSlideMargin / 2, top, size_.x - kSlideMargin, text_top - top - 8};
  list.push_clip(box);
  painter_.draw(pen, session,
                {.view = view_,
                 .box = box,
                 .small = true,
                 .plain = true,
                 .covers = scene.covers,
                 .pointed = presenting::pointed_by(&scene.focus)});
  list.pop_clip();
  const scene::Style foot{.size = 12, .color = theme_.ink3};
  list.text(kSlideMargin, size_.y - 14,
            words::tr("tick {1}", sim::screen_text(session.position().at)), foot);
  const std::string place = scene::shortened(list.measure(), outline_->title, width / 2, foot) +
                            " · " + std::to_string(page + 1);
  list.text(size_.x - kSlideMargin - list.width(place, foot), size_.y - 14, place, foot);
}

std::vector<std::string> words_of_page(const story::Outline& outline, std::size_t page) {
  if (page == 0) return {outline.title, outline.goal};
  std::vector<std::string> words = {outline.scenes[page - 1].title};
  for (const Paragraph& one : paragraphs_of(outline.scenes[page - 1], scene::light_theme()))
    words.push_back(one.marker.empty() ? one.text : one.marker + ". " + one.text);
  return words;
}

Result<std::string> slides(session::Session& session, const Options& options,
                           const session::Progress& progress) {
  if (options.story == nullptr) return Error{Code::kInvalidArgument, "slides need a story"};
  return slides(options.story->title, {{&session, options}}, progress);
}

Result<std::string> slides(const std::string& title, const std::vector<SlidesPart>& parts,
                           const session::Progress& progress) {
  std::size_t pages = 0, done = 0;
  for (const SlidesPart& part : parts) pages += Slides(part.options).pages();
  Status drawn = ok();
  Result<std::string> pdf =
      pdf_of(title, kSlide, [&](const scene::TextMeasure& measure, const TakePage& take) {
        scene::DisplayList list(measure);
        for (const SlidesPart& part : parts) {
          Slides story(part.options);
          for (std::size_t page = 0; drawn && page < story.pages(); ++page) {
            drawn = story.show(list, *part.session, page);
            take(list);
            if (progress && !progress(done++ * 1000 / pages))
              drawn = Error{Code::kUnavailable, "cancelled"};
          }
        }
      });
  RAFT_TRY(drawn);
  if (!pdf) return Error{Code::kIo, pdf.error().message};
  return pdf;
}

}  // namespace exporter

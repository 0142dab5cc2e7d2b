#include "app/presenting/for_class/deck.h"

#include <algorithm>
#include <utility>

#include "app/pictures/class_picture/exhibit.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/presenting/for_class/subject.h"
#include "app/presenting/live/snapshot_remark.h"
#include "app/support/files/image.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/node_names.h"
#include "app/teaching/lesson/picture_advice.h"
#include "app/teaching/lesson/slide_text.h"
#include "app/teaching/lesson/wall_figures.h"

namespace presenting {
namespace {

using picture::Exhibit;
using picture::SharedExhibit;
using story::SceneKind;

// A figure that is missing, damaged or too large leaves the stage to the cluster. `lesson check`
// reports it.
SharedExhibit exhibit_of_figure(const lesson::Block& figure, const story::Outline& outline) {
  if (figure.kind == lesson::BlockKind::kPicture) {
    const auto path = lesson::picture_path(outline.file, figure.code);
    const auto image = path ? files::read_image(*path) : path.error();
    const std::string description = figure.text.empty() ? figure.code : lesson::plain(figure.text);
    if (!image && image.error().code == files::kOtherPictureFormat)
      return SharedExhibit(Exhibit{
          picture::UnreadPicture{description, lesson::advice_to_convert(figure, outline.file)}});
    if (!image) return {};
    const files::Pixels& size = (*image)->pixels;
    return SharedExhibit(Exhibit{picture::Illustration{
        *image, static_cast<float>(size.width) / static_cast<float>(size.height), description}});
  }
  // Nobody could read more than this.
  constexpr std::size_t kMostLines = 3 * lesson::kMostCodeLines, kMostBytes = 4096;
  const std::vector<std::string> lines = lesson::code_lines(figure);
  if (lines.size() > kMostLines || figure.code.size() > kMostBytes) return {};
  const auto marked = lesson::marked_lines(figure);
  picture::Listing listing;
  for (std::size_t i = 0; i < lines.size(); ++i)
    listing.lines.push_back(
        {lesson::with_names(lines[i], outline.names), marked && marked->contains(i + 1)});
  return SharedExhibit(Exhibit{std::move(listing)});
}

// Code keeps its lines and their indents in one paragraph.
picture::Paragraph runs_of_slide_block(const lesson::Block& block) {
  picture::Paragraph runs = runs_of(block.text, {});
  if (block.kind == lesson::BlockKind::kItem) runs.insert(runs.begin(), {block.marker + " "});
  for (picture::Run& run : runs) {
    run.strong = run.strong || block.kind == lesson::BlockKind::kHeading;
    run.italic = run.italic || block.quote;
  }
  if (block.kind != lesson::BlockKind::kCode) return runs;
  for (const std::string& line : lesson::code_lines(block)) {
    std::string text = runs.empty() ? "" : "\n";
    for (const char c : line.empty() ? " " : line) text += c == ' ' ? "\u00A0" : std::string(1, c);
    runs.push_back({.text = std::move(text), .code = true});
  }
  return runs;
}

// A question keeps the cluster in sight.
bool is_text_slide(const story::Scene& scene) {
  return scene.kind == SceneKind::kStep && shows_value(scene.focus, "text");
}

SharedExhibit exhibit_of_scene(const story::Scene& scene, const story::Outline& outline) {
  if (is_text_slide(scene)) return text_slide_of(scene, outline.names);
  SharedExhibit figure = scene.figure ? exhibit_of_figure(*scene.figure, outline) : SharedExhibit();
  if (scene.slide_text.empty()) return figure;
  picture::OwnSlide slide;
  if (figure && std::holds_alternative<picture::Illustration>(figure->shown))
    slide.picture = std::get<picture::Illustration>(figure->shown);
  for (const lesson::Block& block : lesson::blocks_of_slide_text(scene.slide_text)) {
    picture::Paragraph runs = runs_of_slide_block(block);
    if (runs.empty()) continue;
    const std::size_t indent = block.depth - (block.kind == lesson::BlockKind::kItem ? 1 : 0);
    if (slide.passages.empty() || slide.passages.back().indent != indent)
      slide.passages.push_back({.indent = indent});
    slide.passages.back().paragraphs.push_back(std::move(runs));
  }
  return SharedExhibit(Exhibit{std::move(slide)});
}

Cue cue_of_scene(const story::Scene& scene, const story::Outline& outline) {
  return {.at = scene.at,
          .covers = scene.covers,
          .focus = scene.focus,
          .hides_mistakes = scene.hides_mistakes,
          .text = all_text_of(words_of(scene, outline.names)),
          .figure = exhibit_of_scene(scene, outline),
          .answers = scene.kind == SceneKind::kAnswer,
          .news_after = scene.news_after};
}

// A question is asked on its last slide, and an answer is given on its first.
story::Scene slide_of_scene(story::Scene scene, std::size_t slide, std::size_t slides) {
  scene.slide = slide;
  scene.slides = slides;
  scene.added = slide != (scene.kind == SceneKind::kQuestion ? slides - 1 : 0);
  if (!scene.added) return scene;
  if (scene.kind == SceneKind::kAnswer) return story::result_of(std::move(scene));
  scene.kind = SceneKind::kStep;
  scene.options.clear();
  return scene;
}

// Repeats each scene whose entries do not fit on one slide. Returns the cues of the new scenes.
std::vector<Cue> split_slides(const ClassScene& whole, std::vector<story::Scene>& scenes) {
  const std::vector<story::Scene> unsplit = std::exchange(scenes, {});
  std::vector<Cue> cues;
  for (std::size_t i = 0; i < unsplit.size(); ++i) {
    const bool has_logs = whole.needs(i).form != picture::Form::kRing && !whole.content(i).exhibit;
    Cue cue = whole.cue(i);
    cue.slides = has_logs ? picture::slides_needed(whole.content(i)) : 1;
    for (; cue.slide < cue.slides; ++cue.slide) {
      scenes.push_back(slide_of_scene(unsplit[i], cue.slide, cue.slides));
      cues.push_back(cue);
    }
  }
  return cues;
}

void add_own_text(story::Scene& scene, const std::vector<picture::Paragraph>& text) {
  if (scene.kind != SceneKind::kStep || !scene.text.empty()) return;
  for (const picture::Paragraph& paragraph : text) {
    lesson::Text& spans = scene.text.emplace_back();
    for (const picture::Run& run : paragraph)
      spans.push_back({.text = run.text, .strong = run.strong});
  }
}

// Returns true if the scene has the remark now. At a question, it could give the answer away.
bool add_snapshot_remark(story::Scene& scene, const picture::Content& content) {
  const words::Phrase remark = snapshot_remark(content);
  if (remark.empty() || scene.kind == SceneKind::kQuestion || content.exhibit) return false;
  const std::string sentence = words::tr("{1}.", remark.text());
  const bool has_it = !scene.text.empty() && !scene.text.back().empty() &&
                      scene.text.back().back().text == sentence;
  if (!has_it) scene.text.emplace_back().push_back({.text = sentence});
  return true;
}

}  // namespace

picture::Paragraph runs_of(const lesson::Text& text, const std::vector<std::string>& names) {
  picture::Paragraph runs;
  for (const lesson::Span& span : text)
    runs.push_back({lesson::with_names(span.text, names), span.strong, span.emphasis, span.code,
                    lesson::is_web_address(span.link) ? span.link : "", span.cell});
  return runs;
}

SharedExhibit text_slide_of(const story::Scene& scene, const std::vector<std::string>& names) {
  if (!is_text_slide(scene)) return {};
  picture::OwnSlide slide;
  for (const lesson::Text& paragraph : scene.text)
    slide.passages.push_back({{runs_of(paragraph, names)}});
  return SharedExhibit(Exhibit{std::move(slide)});
}

picture::Words words_of(const story::Scene& scene, const std::vector<std::string>& names) {
  const auto renamed = [&names](const std::string& text) {
    return lesson::with_names(text, names);
  };
  picture::Words words{.headline = renamed(scene.title)};
  for (const story::Option& option : scene.options) {
    const bool right = scene.kind == story::SceneKind::kAnswer && option.right;
    words.options.push_back({renamed(option.text), right});
    if (right && !option.comment.empty())
      words.text.push_back(runs_of(scene.with_styles(option.comment), names));
  }
  for (const lesson::Text& paragraph : scene.text) {
    if (!is_text_slide(scene)) words.text.push_back(runs_of(paragraph, names));
  }
  for (const lesson::Text& text : scene.styled) words.styled.push_back(runs_of(text, names));
  return words;
}

Result<Deck> Deck::of(std::shared_ptr<const story::Outline> outline, session::Session& session) {
  Deck deck;
  story::Outline shown = *std::exchange(outline, nullptr);
  // The outline may come from another deck.
  std::erase_if(shown.scenes, [](const story::Scene& scene) { return scene.added; });
  std::vector<Cue> cues;
  cues.reserve(shown.scenes.size());
  for (const story::Scene& scene : shown.scenes) cues.push_back(cue_of_scene(scene, shown));
  RAFT_TRY_ASSIGN(deck.scene_, ClassScene::of(session, std::move(cues), shown.names));
  cues = split_slides(deck.scene_, shown.scenes);
  if (cues.size() > deck.scene_.size()) {
    RAFT_TRY_ASSIGN(deck.scene_, ClassScene::of(session, std::move(cues), shown.names));
  }
  bool has_remark = false;
  for (story::Scene& scene : shown.scenes) {
    add_own_text(scene, deck.scene_.own_text(deck.size()));
    has_remark = has_remark || add_snapshot_remark(scene, deck.scene_.content(deck.size()));
    picture::Words words = words_of(scene, shown.names);
    // The red tab names a violation in place of the mistake, which an answer must still name.
    if (scene.kind == SceneKind::kAnswer) words.corner = deck.scene_.unnamed_mistakes(deck.size());
    deck.words_.push_back(std::move(words));
    deck.words_.back().progress =
        static_cast<float>(deck.size()) / static_cast<float>(shown.scenes.size());
  }
  deck.outline_ = std::make_shared<const story::Outline>(std::move(shown));
  return deck;
}

picture::Bands Deck::bands(const scene::TextMeasure& measure, const picture::Frame& frame,
                           bool tallied) const {
  constexpr std::size_t kMostKept = 4;
  for (const KeptBands& kept : kept_) {
    if (kept.frame == frame && kept.tallied == tallied) return kept.bands;
  }
  std::vector<picture::Words> all = words_;
  for (picture::Words& words : all) words.tallied = tallied;
  if (kept_.size() == kMostKept) kept_.erase(kept_.begin());
  kept_.push_back({frame, tallied, picture::bands_for(measure, frame, all)});
  return kept_.back().bands;
}

picture::Marks Deck::draw(const scene::Pen& pen, const picture::Frame& frame, std::size_t press,
                          const Changes& changes) const {
  const picture::Words& shown = changes.words == nullptr ? words_[press] : *changes.words;
  const bool moves = changes.glide != nullptr && changes.content != nullptr &&
                     !changes.content->nodes.empty() && *changes.content != scene_.content(press);
  return picture::draw(pen, frame,
                       {changes.content == nullptr ? scene_.content(press) : *changes.content,
                        scene_.needs(press), shown, bands(pen.list.measure(), frame, shown.tallied),
                        changes.glide, true, moves ? &scene_.content(press) : nullptr});
}

picture::Marks Deck::draw_free_play(const scene::Pen& pen, const picture::Frame& frame,
                                    std::size_t press, picture::Content content,
                                    const picture::Words& words, picture::Glide* glide) const {
  picture::Words said = words_[press];
  said.above_bar = words.above_bar;
  const picture::Picture slide{scene_.content(press), scene_.needs(press), said,
                               bands(pen.list.measure(), frame, false)};
  content.numbers = slide.content.numbers;
  content.stores = false;
  return picture::draw(pen, frame,
                       {.content = content,
                        .needs = slide.needs,
                        .words = words,
                        .bands = slide.bands,
                        .glide = glide,
                        .slide = &slide});
}

}  // namespace presenting

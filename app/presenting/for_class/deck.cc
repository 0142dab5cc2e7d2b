#include "app/presenting/for_class/deck.h"

#include <algorithm>

#include "app/teaching/lesson/node_names.h"

namespace presenting {

class_picture::Words words_of(const story::Scene& scene, const std::vector<std::string>& names) {
  const auto renamed = [&names](const std::string& text) {
    return lesson::with_names(text, names);
  };
  class_picture::Words words{.headline = renamed(scene.title)};
  for (const story::Option& option : scene.options) {
    const bool right = scene.kind == story::SceneKind::kAnswer && option.right;
    words.options.push_back({renamed(option.text), right});
    if (right && !option.comment.empty()) words.text.push_back({{renamed(option.comment)}});
  }
  for (const lesson::Text& paragraph : scene.text) {
    class_picture::Paragraph& runs = words.text.emplace_back();
    for (const lesson::Span& span : paragraph) runs.push_back({renamed(span.text), span.strong});
  }
  return words;
}

Result<Deck> Deck::of(std::shared_ptr<const story::Outline> outline, session::Session& session) {
  Deck deck;
  std::vector<Cue> cues;
  for (const story::Scene& scene : outline->scenes) {
    cues.push_back({scene.at, scene.covers, scene.focus, scene.hides_mistakes});
    deck.words_.push_back(words_of(scene, outline->names));
    deck.words_.back().progress =
        static_cast<float>(cues.size()) / static_cast<float>(outline->scenes.size());
  }
  RAFT_TRY_ASSIGN(deck.scene_, ClassScene::of(session, std::move(cues), outline->names));
  deck.outline_ = std::move(outline);
  return deck;
}

class_picture::Bands Deck::bands(const scene::TextMeasure& measure,
                                 const class_picture::Frame& frame, bool tallied) const {
  constexpr std::size_t kMostKept = 4;
  for (const KeptBands& kept : kept_) {
    if (kept.frame == frame && kept.tallied == tallied) return kept.bands;
  }
  std::vector<class_picture::Words> all = words_;
  for (class_picture::Words& words : all) words.tallied = tallied;
  if (kept_.size() == kMostKept) kept_.erase(kept_.begin());
  kept_.push_back({frame, tallied, class_picture::bands_for(measure, frame, all)});
  return kept_.back().bands;
}

class_picture::Marks Deck::draw(const scene::Pen& pen, const class_picture::Frame& frame,
                                std::size_t press, const Changes& changes) const {
  const class_picture::Words& shown = changes.words == nullptr ? words_[press] : *changes.words;
  return class_picture::draw(
      pen, frame,
      {changes.content == nullptr ? scene_.content(press) : *changes.content, scene_.needs(press),
       shown, bands(pen.list.measure(), frame, shown.tallied), changes.glide});
}

}  // namespace presenting

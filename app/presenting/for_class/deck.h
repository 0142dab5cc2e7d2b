// A lesson as a row of presses, each with its words and its class picture. Lectures, slides and
// films show it. A press can be drawn without the run, so going back gives exactly the same
// picture.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/class_picture/picture.h"
#include "app/presenting/for_class/class_scene.h"
#include "app/teaching/lesson/outline/outline.h"

namespace presenting {

// Returns a lesson's paragraph or table as the class picture takes it.
picture::Paragraph runs_of(const lesson::Text& text, const std::vector<std::string>& names);
// The words of a scene, without the progress bar. `names` are those of Outline::names.
picture::Words words_of(const story::Scene& scene, const std::vector<std::string>& names);
// After `show text`, a step's words take the stage. Any other scene has no such exhibit.
picture::SharedExhibit text_slide_of(const story::Scene& scene,
                                     const std::vector<std::string>& names);

class Deck {
 public:
  // There is a press for each scene of outline(), which has more scenes than the given one if a
  // slide had to be split. The session must hold its run. Errors: those of ClassScene::of().
  static Result<Deck> of(std::shared_ptr<const story::Outline> outline, session::Session& session);

  std::size_t size() const { return words_.size(); }
  const story::Outline& outline() const { return *outline_; }
  const ClassScene& scene() const { return scene_; }
  const picture::Words& words(std::size_t press) const { return words_[press]; }

  // What a front end changes about a press.
  struct Changes {
    const picture::Words* words = nullptr;      // such as words() with the class's votes
    const picture::Content* content = nullptr;  // from ClassScene::on_the_way()
    picture::Glide* glide = nullptr;
  };
  picture::Marks draw(const scene::Pen& pen, const picture::Frame& frame, std::size_t press,
                      const Changes& changes) const;
  // Draws the free play that has left a press, with its nodes and logs where that press has them.
  picture::Marks draw_free_play(const scene::Pen& pen, const picture::Frame& frame,
                                std::size_t press, picture::Content content,
                                const picture::Words& words, picture::Glide* glide) const;

 private:
  picture::Bands bands(const scene::TextMeasure& measure, const picture::Frame& frame,
                       bool tallied) const;

  std::shared_ptr<const story::Outline> outline_;
  ClassScene scene_;
  std::vector<picture::Words> words_;
  // Wrapping all words takes longer than a frame, so the latest results are kept.
  struct KeptBands {
    picture::Frame frame;
    bool tallied = false;
    picture::Bands bands;
  };
  mutable std::vector<KeptBands> kept_;
};

}  // namespace presenting

// Draws the class picture for a lesson's page, as SVG, and says the same in words.
#pragma once

#include <optional>
#include <string>

#include "app/front_ends/pages/canvas.h"
#include "app/pictures/signs/glide.h"
#include "app/pictures/signs/mark.h"
#include "app/presenting/for_class/close_ups.h"
#include "app/presenting/for_student/sections.h"
#include "app/presenting/for_student/slider_sample.h"

namespace pages {

using presenting::Section;
using presenting::SectionedLesson;

class LessonCanvas {
 public:
  // `measure` must outlive the canvas.
  explicit LessonCanvas(const scene::TextMeasure& measure) : measure_(measure) {}

  // Takes the current moment of the section's run, which plays up to this cue. The outline must
  // outlive the canvas.
  void show(const Section& section, std::size_t cue, const lesson::Covers& covers);
  // Takes the current moment of a run without a lesson.
  void show(session::Session& session);
  // Call after show(). `sample` takes the place of the lesson's run, and must outlive the canvas.
  void show(const presenting::SliderSample& sample);
  // Call after show(). Returns the close-up's words, or nullopt if the run has no such thing.
  std::optional<picture::Words> open(const session::Session& session,
                                     const presenting::CloseUpOf& what);
  // Returns the node or the message at this point of the last draw(), if any.
  presenting::CloseUpOf at(scene::Point point) const;
  // True if a tap at this point of the last draw() gives the command.
  bool gives(scene::Point point, const sim::Command& command) const;
  bool has_exhibit() const { return static_cast<bool>(content_.exhibit); }
  // These two move the run first. At the end, nothing is covered.
  Status show_rest(const Section& section);
  Status show_end(const Section& section);
  // `seconds` have passed since the last call. `pointed` gets a highlight, unless it is kNoNode.
  std::string draw(const Room& room, double seconds = 0, raft::NodeId pointed = {});
  // Draws the moment in both themes.
  std::string still_html(const Room& room) const;
  // The same for a card of the list, which has its own form and keeps no room for other moments.
  std::string card_html(const Room& room, picture::Form form) const;
  // Call after a jump in time.
  void arrive();
  bool moving() const { return glide_.moving(); }

  // These describe what show() has taken. view() lacks what is covered, and is valid until the run
  // moves.
  const sim::ClusterView& view() const { return stage_.view(); }
  const presenting::Marks& marks() const { return stage_.marks(); }
  bool shows_stores() const;
  // The sentence under the picture. It is empty in a beat, or if the picture is about the stores.
  std::string sentence() const;
  // A line of HTML about a violated property. May be empty.
  std::string note() const;
  // What a screen reader says at the end of a movement, as HTML.
  std::string announcement() const;
  // A list that says what the picture shows. Only screen readers get it.
  std::string description_html() const;

 private:
  const scene::TextMeasure& measure_;
  presenting::Stage stage_;
  picture::Content content_;
  const picture::Needs* needs_ = nullptr;
  picture::Glide glide_;
  picture::Marks drawn_;
  presenting::CloseUps close_ups_;
  bool is_beat_ = false;
};

}  // namespace pages

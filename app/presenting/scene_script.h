// One scene of a lecture as a row of presses. A lesson has the presses of its deck, a slide
// has one, and any other run has one for each landmark.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "app/presenting/board.h"
#include "app/presenting/sight.h"
#include "app/presenting/venue.h"
#include "app/teaching/lesson/playlist.h"

namespace presenting {

struct Press {
  session::Target target;  // its moment in the run
  Sight sight;
  bool is_card = false;  // it only says that a new run begins, and has the moment of the next press

  // Returns null unless the press belongs to a deck.
  const story::Scene* in_outline() const;
  story::SceneKind kind() const;
};

struct SceneScript {
  std::vector<Press> presses{};  // one or more, and no two neighbours look alike
  // Its questions and notes call the nodes what the class calls them.
  std::optional<lesson::Lesson> lesson{};
  std::vector<lesson::Block> slide_notes{};  // of a scene that is a slide

  // Returns the question that is in the air at a press. An answer counts only if it is `revealed`.
  ClassQuestion question_at(std::size_t press, bool revealed) const;
  // Returns the notes of the press, or else its step's prose.
  std::vector<lesson::Block> notes_at(std::size_t press) const;
};

struct OpenedScene {
  SceneScript script;
  SceneRun run;
};
// Errors: the file cannot be read, a lesson cannot be played to its end, or the playlist asks for a
// step or a moment that is not there.
Result<OpenedScene> open_scene(const lesson::Playlist& playlist, std::size_t number);
// Returns the card with which the scene begins, if its run is another one than the class saw last.
picture::SharedExhibit card_before(const lesson::Playlist& playlist, std::size_t number);
// REQUIRES: the scene is a slide. Errors: those of files::read_image().
Result<story::Outline> slide_outline(const lesson::Playlist& playlist, std::size_t number);
// The run is at the lesson's end.
Result<OpenedScene> open_lesson(lesson::Lesson lesson, const lesson::Scene& scene = {});

// Before a class, Page Down goes from bookmark to bookmark, or else through the turning points.
session::Landmark landmark_of(const session::Session& session);

}  // namespace presenting

// A scripted scene for the class picture: a few moments of one run, which share one layout. A
// lecture's presses, slides and the sections of a lesson's page are such moments.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/presenting/for_class/content.h"

namespace presenting {

// A moment of a lesson, with what it hides and points at there.
struct Cue {
  sim::Position at{};
  lesson::Covers covers{};
  lesson::Focus focus{};
  bool hides_mistakes = false;
  std::string text{};                 // its words; the entries that they name keep their commands
  picture::SharedExhibit figure{};    // code or a picture
  bool answers = false;               // it is the answer to the cue before it
  std::size_t slide = 0, slides = 1;  // see story::Scene
  std::uint64_t news_after = UINT64_MAX;  // see story::Scene; only the first cue needs it
  bool names_changes = true;  // a badge names the dialect and the settings that are not the usual
};

class ClassScene {
 public:
  // Visits each cue in the session's active branch, and leaves the session at the last one. `names`
  // are those of Lesson::names. Errors: those of Session::seek().
  static Result<ClassScene> of(session::Session& session, std::vector<Cue> cues,
                               const std::vector<std::string>& names = {});

  std::size_t size() const { return moments_.size(); }
  const Cue& cue(std::size_t number) const { return moments_[number].cue; }
  // What the picture shows at a cue. It needs no run.
  const picture::Content& content(std::size_t number) const { return moments_[number].content; }
  const picture::Needs& needs(std::size_t number) const;
  // What the cue's close-up says by itself. It is empty without a close-up.
  const std::vector<picture::Paragraph>& own_text(std::size_t number) const {
    return moments_[number].own_text;
  }
  // Names the mistakes that are on, if the picture's warning names a violation in their place.
  const std::string& unnamed_mistakes(std::size_t number) const {
    return moments_[number].mistakes;
  }
  // What it shows while the session is on its way to that cue.
  picture::Content on_the_way(std::size_t number, session::Session& session, Stage& stage) const;
  // The same with other covers than the cue's, for a reader who has answered a later question.
  picture::Content on_the_way(std::size_t number, session::Session& session, Stage& stage,
                              const lesson::Covers& covers) const;

 private:
  struct Moment {
    Cue cue;
    Subject subject;
    picture::Content content{};
    raft::NodeId opened_node{};  // or the message, if the cue has a close-up
    std::uint64_t opened_message = 0;
    std::vector<picture::Paragraph> own_text{};
    std::string mistakes{};
  };
  void choose_close_up(const sim::ClusterView& view);
  std::vector<picture::Paragraph> add_exhibit(std::size_t number, const session::Session& session,
                                              const Stage& stage, picture::Content& content) const;
  picture::Content cluster_at(std::size_t number, session::Session& session, Stage& stage,
                              const lesson::Covers& covers) const;

  std::vector<Moment> moments_;
  picture::Needs ring_{.form = picture::Form::kRing};
  picture::Needs rows_{.form = picture::Form::kRows};
};

}  // namespace presenting

// Draws one moment of a run as a display list, for stills and films.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/export/options.h"
#include "app/export/view_painter.h"
#include "app/pictures/scene/display_list.h"
#include "app/presenting/for_class/free_play.h"

namespace exporter {

const scene::Theme& theme_of(const Options& options);

// Returns the headline of a picture or page, such as "term 2 · leader n3 · commit 7".
std::string summary_of(const sim::ClusterView& view);

// The command `mistake` makes no fact. A hidden block may also give a disk a fault, and that does.
inline bool may_be_hidden_mistake(const sim::Fact& fact) {
  return fact.kind == sim::FactKind::kCommand;
}

// Returns the author's last note at or before `at`, or an empty text if there is none.
std::string_view note_at(const std::vector<session::Mark>& notes, const sim::Position& at);
// Wraps the text into lines of width `room`.
std::vector<std::string> wrapped(const scene::TextMeasure& measure, std::string_view text,
                                 float room, const scene::Style& style);

class Picture {
 public:
  // `measure` must outlive the picture.
  Picture(const scene::TextMeasure& measure, const Options& options, const Range& range,
          const session::Recording& recording);

  // Width and height are in pixels. The scale is the number of pixels in a scene unit.
  int width() const { return width_; }
  int height() const { return height_; }
  double scale() const { return scale_; }
  // Draws the session's current moment. A film calls this in time order. The result is valid until
  // the next call.
  const scene::DisplayList& build(session::Session& session);
  // For a film whose time slows down.
  void set_speed(double ticks_per_second) { ticks_per_second_ = ticks_per_second; }

  // From now on the class picture is this close-up of the current moment; see Options::close_up.
  // Errors: kInvalidArgument, with what the moment has instead.
  Status open_close_up(session::Session& session, const std::string& name);

  // Says in words what the class picture has shown in the last build().
  std::string class_description() const;

 private:
  std::vector<std::string> note_lines(std::string_view note) const;
  void fit_notes(const sim::Position& at);
  void draw_for_class(session::Session& session);
  void draw_head(session::Session& session, const scene::Box& box);
  void draw_caption(session::Session& session, const scene::Box& box,
                    const std::vector<std::string>& note);

  View view_;
  bool film_;
  const scene::Theme& theme_;
  int width_, height_;
  std::string title_;                 // shown above the picture; may be empty
  std::vector<session::Mark> notes_;  // the author's `say` commands, by position
  bool all_messages_ = false, hides_mistakes_ = false;
  std::optional<sim::Instant> from_;  // the start of the sequence view in a still picture
  scene::Style note_style_{.size = 17, .weight = 500};
  std::size_t note_lines_ = 0;  // that the foot has room for
  double scale_ = 1;
  scene::Box page_;
  scene::DisplayList list_;
  ViewPainter painter_;
  // For the class picture.
  double frame_seconds_, ticks_per_second_;
  std::vector<std::string> names_;
  presenting::Stage stage_;
  presenting::FreePlay free_play_;
  picture::Glide glide_;
  picture::Content close_up_;
  std::optional<picture::Words> close_up_words_;
};

}  // namespace exporter

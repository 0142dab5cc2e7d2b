// Previews and runs the export that the dialog Share describes.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "app/export/format.h"
#include "app/export/shots.h"
#include "app/pictures/scene/display_list.h"
#include "app/support/files/scratch_folder.h"
#include "raft/result.h"

namespace exporter {
class Job;
struct Options;
}  // namespace exporter
namespace session {
class Session;
}

namespace story {
class Document;
struct Outline;
}  // namespace story

namespace ui {

class PlayedPreview;
class Storytelling;
struct UiState;

class Exporting {
 public:
  // The arguments must outlive this object.
  Exporting(session::Session& session, UiState& state, Storytelling& storytelling);
  ~Exporting();

  // Outside Story, it drafts a story from the run, unless it gets the draft of a proof.
  // `course` is the open playlist or lesson, if there is one.
  void open_dialog(std::unique_ptr<story::Document> proof, std::string course = {});
  // Shows the dialog with nothing but the slides of this playlist.
  void ask_for_slides_of(const std::string& playlist);
  // Without a format, the dialog writes a lesson.
  void choose(std::optional<exporter::Format> format, bool power_point);
  // True if the chosen format is the slides of ExportState::course.
  bool writes_course() const;
  // Null if the run cannot become a story.
  story::Document* story();
  // True if the chosen format shows the story's steps.
  bool follows_story();
  // The view of the chosen format. What follows the story has a choice of its own.
  exporter::View& view();
  // True if this is a browser, and it cannot write the format.
  bool needs_desktop(exporter::Format format) const;
  // Returns why the chosen format cannot be written, or an empty string.
  std::string obstacle();
  // 0: the chosen format has no preview.
  std::size_t preview_pages();
  // Page ExportState::page of the chosen format.
  const scene::DisplayList& preview(const scene::TextMeasure& measure);
  // A film that follows the story can play in the preview.
  bool can_play();
  bool plays() const { return played_ != nullptr; }
  void play_or_stop();
  // 0 unless the film follows the story.
  std::string film_estimate();
  // False if pictures cannot go to the clipboard here.
  bool can_copy() const { return can_copy_; }
  // Starts to make a PNG for the clipboard.
  Status begin_copy();
  // Returns why Story has no slide to copy, or an empty string.
  std::string why_no_slide();
  // Puts the slide that Story shows on the clipboard. The outcome becomes a notice.
  void copy_slide();
  // True while an export needs frames to go on, as it does in a browser.
  bool busy() const;
  // Starts the export. Errors: a field is invalid, or an existing file would be overwritten.
  Status begin();
  // Starts a GIF of the last moments, under a name that no file has.
  Status begin_short_film();
  // Call it once per frame. `seconds` have passed.
  void follow(double seconds);

 private:
  void begin_dialog(const std::string& file);
  // The page of the slide that Story shows.
  std::size_t shown_page();
  void follow_job(exporter::Job job);
  // The run that is shared.
  session::Session& run();
  Result<exporter::Options> options();
  Status draw_preview(scene::DisplayList& list);
  Status write_lesson(const std::string& path);
  Status start(const session::Session& run, const exporter::Options& options,
               const std::string& path);

  session::Session& session_;
  UiState& state_;
  Storytelling& storytelling_;
  std::unique_ptr<story::Document> draft_;
  std::string why_no_draft_;
  std::string proposed_;  // the last name that the dialog has proposed, without its ending
  std::shared_ptr<const story::Outline> outline_;  // null unless the story is free of errors
  std::map<std::string, std::size_t> presses_;     // by steps. The class picture may split a scene
  exporter::View story_view_ = exporter::View::kClass;
  std::map<std::string, std::vector<exporter::Shot>> shots_;  // by speed and steps
  bool has_ffmpeg_ = true, can_copy_ = false;
  std::optional<files::ScratchFolder> for_clipboard_;  // where the job writes a picture to copy
  std::unique_ptr<PlayedPreview> played_;
  std::optional<scene::DisplayList> preview_;
  std::string previewed_;  // what `preview_` shows
  std::unique_ptr<exporter::Job> job_;
};

}  // namespace ui

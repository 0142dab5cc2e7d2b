// The mode Story. It edits a lesson, which has a run of its own. The user's run waits meanwhile.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/why/question.h"
#include "app/front_ends/window/features/story/question_form.h"
#include "app/front_ends/window/features/story/reworded_offers.h"
#include "app/front_ends/window/features/story/story_editing.h"
#include "app/front_ends/window/features/story/story_file.h"
#include "app/front_ends/window/features/story/story_view.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/points/point.h"

namespace ui {

class Files;
class Guide;
class Playback;
class StoryStart;
struct StorySource;
struct UiState;

// Returns why the session's run cannot become a story, or an empty string.
std::string why_no_story_of(const session::Session& session);
class SettingUp;
// Drafts the proof that Draw logs shows. If the user has acted in it, it is a run like any other.
Result<std::unique_ptr<story::Document>> draft_of_proof(const SettingUp& logs,
                                                        const session::Session& session);
// Drafts everything, in order. `name` is the title if the run has no point.
Result<std::unique_ptr<story::Document>> draft_of(const session::Session& session,
                                                  const std::string& name = {});
// The name of the run's file, without its ending. It may be empty.
std::string name_of_run(const UiState& state);

class Storytelling {
 public:
  // The references must outlive this object.
  Storytelling(session::Session& session, UiState& state, Playback& playback, Files& files,
               Guide& guide);

  // Shows the open lesson, or else the story that has been edited, or else the start screen.
  void enter();
  // Leaves a proof of drawn logs, and shows its draft. Asks about an unsaved story first.
  void enter_with(std::unique_ptr<story::Document> proof);
  // Shows the start screen with the answer to the question as its chosen card. If `event` is set,
  // the question is how that event has come about.
  void make_lesson(const why::Question& question, std::uint64_t event);
  bool can_make_lesson() const;
  // Shows the story as it is. REQUIRES: there is a document.
  void show();
  // Shows the start screen. The story stays until a new draft replaces it.
  void draft_again();
  // Null unless the start screen is in sight.
  StoryStart* start() const;
  // Drafts what is chosen on the start screen, once it is ready. Asks about an unsaved story first.
  void draft_chosen();
  // Leaves the start screen for the story, or for Watch if there is none.
  void back_to_story();
  // Before the points are known, it leaves the start screen.
  void stop_search();
  // Call it between frames. It gives the start screen's search a share of the frame.
  void work();
  bool busy() const;
  // Says how the user's run has gone on since the draft. Empty if there is nothing to add.
  std::string new_part() const;
  // True if the run has changed in another way, and the user has not declined a new draft.
  bool has_other_run() const;
  void add_new_part();
  void decline_new_part();
  // These two replace the story without a question.
  Status open(const std::string& path);
  void begin(std::unique_ptr<story::Document> document);
  // After the edits of a draft, they take back the drafting itself.
  void undo();
  void redo();
  bool can_undo() const;
  bool can_redo() const;
  // Call it each frame. `seconds` have passed.
  void follow(double seconds);
  // Returns true if it has used a key of this frame.
  bool take_keys();

  // Null before the first draft.
  story::Document* document() { return document_.get(); }
  StoryView& view() { return view_; }
  StoryFile& file() { return file_; }
  std::size_t step() const { return step_; }
  // True once after another step was chosen.
  bool turned() { return std::exchange(seen_step_, step_) != step_; }
  // Shows the step's first press.
  void choose(std::size_t step);
  // Shows the position, and chooses the step that it lies in.
  void go_to(const sim::Position& at);
  void play_or_pause();
  bool plays() const { return view_.plays(); }

  // What the user types. It goes into the document when the user leaves the field.
  story::StepForm typed;
  StoryEditing editing;
  // Call it at any time: it changes no field, caret or selection.
  void commit();
  // Makes the field the one that the user works in, and shows its press.
  void work_in(std::size_t field);
  // The press that the stage shows. REQUIRES: view().deck() is not null.
  std::size_t press();
  void add_press();
  void remove_press(std::size_t field);
  const std::vector<story::WayInOffer>& ways_in();
  using Edit = std::function<Status(story::Document&)>;
  // An error appears as a notice. Returns true if there is none. If the chosen step gets another
  // end, the stage goes there, because the step's words are about it.
  bool edit(const Edit& change);
  // The same, but an edit that takes away a question's answer waits in `warning`. So it must own
  // its values. `next_step` chooses the step after the chosen one once the edit is made.
  bool edit_steps(const Edit& change, bool next_step = false);
  struct Warning {
    std::string question;
    std::function<void()> go_on;
  };
  std::optional<Warning> warning;  // any edit ends it
  void edit_anyway();
  void add_close_up(const story::CloseLook& look);
  void end_step_here();
  // The first call marks the start, and the second trims.
  void trim_here();
  const std::optional<sim::Position>& trim_start() const { return trim_start_; }
  // Adds the item to the step's focus, or takes it out.
  void toggle_focus(const std::string& item);
  void show_ring(bool ring);

  const std::vector<story::Proposal>& proposals() const { return proposals_; }
  const std::vector<story::Task>& tasks() const { return tasks_; }
  // The proposal that the user rewords, if any.
  std::optional<std::size_t> opened;
  // Its words. They stay while other proposals or steps are chosen. REQUIRES: `opened`.
  story::Proposal& reworded() { return offers_.words_for(*document_, step_, proposals_[*opened]); }
  const RewordedOffers& reworded_offers() const { return offers_; }
  // The question that the user writes or changes at the chosen step, or null. It waits there while
  // other steps are chosen.
  QuestionForm* form();
  // The open forms of all steps.
  const std::map<std::size_t, QuestionForm>& forms() const { return forms_; }
  // `question` may be story::kNewQuestion.
  void open_question(std::size_t step, std::size_t question);
  // Writes the form, or else reworded(), into the lesson.
  void add_question();
  // Closes the form, or else gives the opened proposal its offered words back.
  void drop_question();

  // Replaces the user's run, after asking to save it. enter() returns to the story.
  void record_again();
  // It starts at the chosen step. The user's run waits meanwhile.
  void try_as_learner();

  // True while typed words wait for commit(), which also brings them into the spare copy.
  bool has_typed() const { return document_ != nullptr && typed.is_changed(); }
  // The name of the story's file, or else one that is made of its title.
  std::string file_name() const;

 private:
  // A story that a draft has replaced, or a draft that undo() has taken back.
  struct Replaced {
    std::unique_ptr<story::Document> document;
    TextWork::Origin origin;
    std::string follows{};  // redo() returns to it from this text
    std::map<std::size_t, QuestionForm> forms{};
    RewordedOffers offers{};
    std::shared_ptr<StorySource> source{};
    std::optional<session::DigestMark> drafted_from{};
  };

  Status open_start(std::optional<story::Point> own = {});
  Status draft_run();
  void open_mode();
  bool take_start_keys();
  void look_for_new_part();
  void exchange_story(std::vector<Replaced>& from, std::vector<Replaced>& to);
  bool can_redo_draft() const;
  void keep_typed(double seconds);
  void take(std::unique_ptr<story::Document> document,
            std::map<std::size_t, QuestionForm> forms = {}, RewordedOffers offers = {});
  // Brings the fields, the offers and the view in line with the document.
  void refresh();
  void show_step(std::size_t step);
  void show_fields(bool same_step);
  std::optional<std::size_t> press_of(std::size_t field);
  // Returns the line at which the shown press gets its focus, or 0.
  std::size_t line_of_focus();
  bool run_has_changed() const;
  void record_from(std::size_t step);

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Files& files_;
  Guide& guide_;
  std::unique_ptr<story::Document> document_;
  // The points of the user's run. They are kept for Draft again, until the run changes.
  std::shared_ptr<StoryStart> start_;
  bool at_start_ = false;
  std::shared_ptr<StorySource> source_;  // may be null
  StoryView view_;
  StoryFile file_;
  std::vector<Replaced> earlier_, later_;
  double unkept_seconds_ = 0;
  std::size_t step_ = 0, seen_step_ = 0;
  bool only_words_ = false;  // the edit that refresh() follows came from `typed`
  std::vector<story::Proposal> proposals_;
  std::vector<story::Task> tasks_;
  std::map<std::size_t, QuestionForm> forms_;  // by step
  RewordedOffers offers_;
  // The words that drop_question() has taken from an offer. undo() brings them back, until the next
  // edit.
  std::optional<RewordedOffers::Offer> dropped_;
  std::map<std::size_t, QuestionForm> dropped_forms_;  // likewise, for own questions by step
  std::optional<sim::Position> trim_start_;
  struct Origin {
    std::uint64_t run = 0, work = 0;
    sim::Position tip{};
    bool operator==(const Origin&) const = default;
  };
  Origin origin_;                                    // the user's run when the story was last shown
  std::optional<session::DigestMark> drafted_from_;  // the end of the run that was drafted
  std::optional<std::uint64_t> recorded_run_;
  std::size_t recorded_step_ = 0;
};

}  // namespace ui

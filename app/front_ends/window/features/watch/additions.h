// What higher features add to Watch's panels. Each of them implements one of these, and offers it
// as a part.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/explaining/step/tick.h"
#include "app/explaining/why/question.h"
#include "app/front_ends/window/common/panels.h"
#include "app/pictures/log_table/table.h"
#include "app/simulation/decisions/follow.h"

namespace ui {

class StepInWatch {
 public:
  virtual ~StepInWatch() = default;

  // True if Step is about its latest event, and not about a tick, the result or a node.
  virtual bool shows_one_event() const = 0;
  // The node whose account Step shows, or kNoNode.
  virtual raft::NodeId node() const = 0;
  // The node that has got the input of the latest event, or kNoNode.
  virtual raft::NodeId acting_node() const = 0;
  // The rows before the latest step. Null while time runs, and at the start.
  virtual const presenting::EarlierRows* rows_before() const = 0;
  // The sentence for Step's latest event, if it has one.
  virtual std::optional<scene::Told> told() const = 0;
  // Null unless the stage shows what a whole tick has changed.
  virtual const step::TickAccount* tick_on_stage() const = 0;
  // The label of the action that goes to the next event at a node.
  virtual std::string next_at_node_label(const PanelContext& c) const = 0;

  // Opens Step, where Right and Left then visit only the steps of this thread.
  virtual void follow(const decisions::Thread& thread) = 0;
  // The index of the entry that Step follows, or 0.
  virtual std::uint64_t followed_index() const = 0;
  // Draws the button to follow, or else what is followed, into the two rows of the stage's head.
  // Returns the box that is left for the headline.
  virtual scene::Box draw_following(PanelContext& c, Surface& s, const scene::Box& first,
                                    const scene::Box& second) const = 0;

  // These replace Watch's bar and its tabs.
  virtual void draw_bar(PanelContext& c, Surface& s, float pad, float cy) const = 0;
  virtual void draw_pane(PanelContext& c, const scene::Box& box) const = 0;
  virtual void close_pane() = 0;
  // Marks the values in the logs' rows that are not as the failed line expects.
  virtual void mark_rows(const PanelContext& c, Surface& s, const picture::Table& rows) const = 0;
  // Draws into the room below Step's table, whose columns these are. Returns the height that it
  // has used.
  virtual float draw_below_table(PanelContext& c, Surface& s, const scene::Box& room,
                                 const picture::Columns& columns) const = 0;
};

// The page "Your program", about the user's own core.
struct ProgramPage {
  DrawPage draw;
};

// The buttons "Make a lesson of this". They are no piece if the run cannot become a lesson.
struct LessonButtons {
  Piece (*of_answer)(PanelContext& c, const why::Question& question, bool enabled);
  Piece (*of_event)(PanelContext& c, std::uint64_t event);
};

// In Draw logs, the dialog Raft's options edits the options of the drawing.
struct OptionsOfDrawing {
  std::string (*value)(const PanelContext& c, const std::string& key);
  Request (*set)(const std::string& key, const std::string& value);
};

}  // namespace ui

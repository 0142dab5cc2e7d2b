#include "app/front_ends/window/features/story/story_requests.h"

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/story/story_start.h"
#include "app/front_ends/window/features/story/storytelling.h"

namespace ui::in_story {
namespace {

using story::Document;

struct StoryHandler {
  Storytelling& telling;

  void operator()(Button button) {
    switch (button) {
      case Button::kPlayOrPause:
        return telling.play_or_pause();
      case Button::kEndStepHere:
        return telling.end_step_here();
      case Button::kTrimHere:
        return telling.trim_here();
      case Button::kTrimLulls:
        return void(telling.edit_steps(&Document::trim_lulls));
      case Button::kAddPress:
        return telling.add_press();
      case Button::kRemoveWayIn:
        return void(telling.edit(&Document::remove_way_in));
      case Button::kAddQuestion:
        return telling.add_question();
      case Button::kDropQuestion:
        return telling.drop_question();
      case Button::kRecordAgain:
        return telling.record_again();
      case Button::kTryAsLearner:
        return telling.try_as_learner();
      case Button::kSave:
        return telling.file().save_again();
      case Button::kDraftAgain:
        return telling.draft_again();
      case Button::kDraftChosen:
        return telling.draft_chosen();
      case Button::kBackToStory:
        return telling.back_to_story();
      case Button::kAddNewPart:
        return telling.add_new_part();
      case Button::kDeclineNewPart:
        return telling.decline_new_part();
      case Button::kEditAnyway:
        return telling.edit_anyway();
      case Button::kKeepAnswer:
        return telling.warning.reset();
    }
  }

  void operator()(const MakeLesson& ask) { telling.make_lesson(ask.question, ask.event); }

  void operator()(const AtStart& ask) {
    StoryStart* start = telling.start();
    if (start == nullptr) return;
    switch (ask.what) {
      case AtStart::What::kChooseCard:
        return start->choose(ask.number);
      case AtStart::What::kAddPoint:
        return start->add(ask.number, true);
      case AtStart::What::kRemovePoint:
        return start->add(ask.number, false);
      case AtStart::What::kShowAllPoints:
        return start->toggle_all_points();
      case AtStart::What::kPutBack:
        return start->put_back(ask.number, true);
      case AtStart::What::kLeaveOut:
        return start->put_back(ask.number, false);
      case AtStart::What::kStopSearch:
        return telling.stop_search();
      case AtStart::What::kResumeSearch:
        return telling.draft_again();
    }
  }

  void operator()(const ChooseStep& ask) { telling.choose(ask.step); }
  void operator()(const JoinWithNext& ask) {
    telling.edit_steps([ask](Document& story) { return story.join_with_next(ask.step); });
  }
  void operator()(const RemoveStep& ask) {
    telling.edit_steps([ask](Document& story) { return story.remove(ask.step); });
  }
  void operator()(const ToggleFocus& ask) { telling.toggle_focus(ask.item); }
  void operator()(const AddCloseUp& ask) { telling.add_close_up({ask.message, ask.node}); }
  void operator()(const SwitchCloseUp& ask) {
    telling.edit_steps(
        [ask, step = telling.step()](Document& story) { return story.set_close_up(step, ask.on); });
  }
  void operator()(const AddTextSlide& ask) {
    if (!telling.edit([ask](Document& story) { return story.add_text_slide(ask.place); })) return;
    telling.choose(ask.place);
    telling.editing.tab = story::FieldKind::kWall;
    telling.editing.focus = true;
    telling.work_in(0);
  }
  void operator()(const ShowRing& ask) { telling.show_ring(ask.ring); }
  void operator()(const RemovePress& ask) { telling.remove_press(ask.field); }
  void operator()(const SetPicture& ask) {
    telling.edit([&](Document& story) { return story.set_picture(ask.step, ask.logs); });
  }
  void operator()(const SetWayIn& ask) {
    telling.edit([&](Document& story) {
      return ask.offer < telling.ways_in().size() ? story.set_way_in(telling.ways_in()[ask.offer])
                                                  : ok();
    });
  }

  void operator()(const RewordQuestion& ask) { telling.open_question(ask.step, ask.question); }
  void operator()(const RemoveQuestion& ask) {
    telling.edit([&](Document& story) { return story.remove_question(ask.step, ask.question); });
  }
  void operator()(const MakeTask& ask) {
    // The edit first takes in typed text, which may move the task's line.
    telling.edit([&](Document& story) {
      if (ask.task >= telling.tasks().size()) return ok();
      return story.make_task(telling.step(), telling.tasks()[ask.task]);
    });
  }
  void operator()(const RemoveTask& ask) {
    telling.edit([&](Document& story) { return story.remove_task(ask.step); });
  }

  void operator()(const GoTo& ask) { telling.go_to(telling.view().event_at(ask.at)); }
  void operator()(const DragHandle& ask) { telling.view().go_to(telling.view().event_at(ask.at)); }
  void operator()(const MoveStepEnd& ask) {
    const sim::Position to = telling.view().at();
    telling.edit_steps([ask, to](Document& story) { return story.move_end(ask.step, to); });
    telling.choose(ask.step);
  }
  void operator()(const MoveTrimEdge& ask) {
    story::Span moved = ask.trim;
    (ask.start ? moved.from : moved.to) = telling.view().at();
    telling.edit_steps([ask, moved](Document& story) { return story.move_trim(ask.trim, moved); });
  }
  void operator()(const Untrim& ask) {
    telling.edit([&](Document& story) { return story.untrim(ask.trim); });
  }
};

}  // namespace
}  // namespace ui::in_story

namespace ui {

void carry_out(const InStory& request, Storytelling& story) {
  std::visit(in_story::StoryHandler{story}, request.what);
}

void carry_out(const InStory& request, Common& app) {
  carry_out(request, app.part<Storytelling>());
}

}  // namespace ui

#include "app/front_ends/window/features/story/storytelling.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/story/story_panes.h"
#include "app/front_ends/window/features/story/story_source.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/own_field.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/drafting/draft.h"
#include "app/teaching/story_cards/story_offer.h"
#include "raft/node_name.h"

namespace ui {

using words::tr;

std::string why_no_story_of(const session::Session& session) {
  return story_cards::why_no_story(session.tip().events).text();
}

std::string name_of_run(const UiState& state) {
  return lesson::name_of(state.file.empty() ? state.opened : state.file);
}

Result<std::unique_ptr<story::Document>> draft_of(const session::Session& session,
                                                  const std::string& name) {
  if (std::string why = why_no_story_of(session); !why.empty())
    return Error{Code::kInvalidArgument, std::move(why)};
  session::Recording recording = session.recording();
  RAFT_TRY_ASSIGN(std::string text, story::draft(recording, {.name = name}));
  return std::make_unique<story::Document>(std::move(text), "lesson.md",
                                           std::move(recording.disk_images));
}

Storytelling::Storytelling(session::Session& session, UiState& state, Playback& playback,
                           Files& files, Guide& guide)
    : session_(session),
      state_(state),
      playback_(playback),
      files_(files),
      guide_(guide),
      file_(state, files.leaving(), *this) {}

bool Storytelling::run_has_changed() const {
  return origin_ != Origin{playback_.runs(), session_.work(), session_.tip()};
}

void Storytelling::enter() {
  if (!may_show(state_, Show::kStory)) return;
  const bool tried = state_.shown.has(Show::kTrial);
  if (tried) guide_.close();
  state_.notice.clear();
  const LessonRun* lesson = playback_.own_run().lesson.get();
  if (lesson != nullptr) {
    return file_.leave([this, path = lesson->path()]() -> Status {
      RAFT_TRY(open(path));
      show();
      return ok();
    });
  }
  if (std::exchange(recorded_run_, std::nullopt) == playback_.openings()) {
    const auto earlier_questions = [this] {
      std::size_t count = 0;
      for (std::size_t step = 0; step < std::min(recorded_step_, document_->steps()); ++step) {
        for (const story::Piece& piece : document_->source().steps()[step].pieces)
          count += piece.info == "predict" ? 1 : 0;
      }
      return count;
    };
    const std::size_t asked = earlier_questions();
    edit([&](story::Document& story) {
      if (std::string why = why_no_story_of(session_); !why.empty())
        return Status(Error{Code::kInvalidArgument, why});
      return story.record_again(std::min(recorded_step_, story.steps() - 1), session_.recording());
    });
    if (earlier_questions() < asked)
      state_.notice = tr("The question about the replaced steps went with them");
    choose(std::min(recorded_step_, document_->steps() - 1));
    source_.reset();
    return show();
  }
  bool starts = at_start_ || document_ == nullptr;
  if (document_ != nullptr && !tried && run_has_changed()) {
    look_for_new_part();
    const bool edited = document_->can_undo() || !file_.origin().source.empty();
    starts = at_start_ || !(file_.is_unsaved() || (edited && source_->offered));
    source_->other_run = !starts && !source_->offered;
  }
  at_start_ = false;
  if (starts) show_error(state_, open_start());
  if (at_start_ || document_ != nullptr) open_mode();
}

void Storytelling::show() {
  at_start_ = false;
  open_mode();
}

void Storytelling::open_mode() {
  if (state_.shown.has(Show::kProof) || state_.shown.has(Show::kCheck)) files_.come_back();
  guide_.close();
  playback_.stand();
  origin_ = {playback_.runs(), session_.work(), session_.tip()};
  state_.shown.open(Show::kStory);
  put_run_away(state_);
  follow(0);
}

void Storytelling::enter_with(std::unique_ptr<story::Document> proof) {
  const auto held = std::make_shared<std::unique_ptr<story::Document>>(std::move(proof));
  file_.leave([this, held]() -> Status {
    begin(std::move(*held));
    file_.begin_without_file();
    show();
    return ok();
  });
}

void Storytelling::take(std::unique_ptr<story::Document> document,
                        std::map<std::size_t, QuestionForm> forms, RewordedOffers offers) {
  document_ = std::move(document);
  forms_ = std::move(forms);
  offers_ = std::move(offers);
  recorded_run_.reset();
  source_.reset();
  at_start_ = false;
  step_ = 0;
  seen_step_ = SIZE_MAX;  // so that the list scrolls to its top
  refresh();
  choose(0);
}

void Storytelling::refresh() {
  warning.reset();
  dropped_.reset();
  dropped_forms_.clear();
  view_.show(document_->played());
  if (std::exchange(only_words_, false)) {
    if (document_->played() == nullptr) return;
    // The fields and an open question stay as they are. A task names a line, which may have moved.
    tasks_ = story::tasks_of(*document_->played(), step_);
    return;
  }
  trim_start_.reset();
  offers_.follow(*document_);
  show_step(std::min(step_, std::max<std::size_t>(document_->steps(), 1) - 1));
}

void Storytelling::show_step(std::size_t step) {
  show_fields(std::exchange(step_, step) == step);
  opened.reset();
  proposals_.clear();
  tasks_.clear();
  story::Played* played = document_->played();
  if (played == nullptr) return;
  if (auto found = document_->proposals_after(step)) proposals_ = *std::move(found);
  tasks_ = story::tasks_of(*played, step);
  if (QuestionForm* open = form()) show_error(state_, open->question.follow(*document_));
  if (!proposals_.empty()) opened = 0;
  for (std::size_t i = proposals_.size(); i-- > 0;) {
    if (offers_.changed(step, proposals_[i]) != nullptr) opened = i;
  }
}

QuestionForm* Storytelling::form() {
  const auto found = forms_.find(step_);
  return found == forms_.end() || document_->played() == nullptr ? nullptr : &found->second;
}

void Storytelling::open_question(std::size_t step, std::size_t question) {
  choose(step);
  if (document_->played() == nullptr) return;
  state_.own<StoryPanes>().steps = false;
  if (form() != nullptr && form()->is_changed()) {
    state_.notice = tr("First keep or cancel the question that is open");
    return;
  }
  dropped_forms_.erase(step);
  forms_.insert_or_assign(step, QuestionForm{{*document_, step, question}});
  show_error(state_, form()->question.follow(*document_));
}

void Storytelling::add_question() {
  if (const QuestionForm* open = form()) {
    story::OwnQuestion question = open->question;
    if (edit([&](story::Document& story) { return question.write(story); })) {
      forms_.erase(step_);
      file_.keep();
    }
  } else if (opened) {
    const std::size_t proposal = *opened;
    story::Proposal question = reworded();
    const bool added = edit([&](story::Document& story) -> Status {
      RAFT_TRY(story.ask(step_, question));
      offers_.forget(step_, proposals_[proposal]);
      return ok();
    });
    if (!added) return;
  }
  opened.reset();
}

void Storytelling::drop_question() {
  if (auto closed = forms_.extract(step_)) {
    if (closed.mapped().is_changed()) dropped_forms_.insert(std::move(closed));
  } else if (opened) {
    dropped_ = {step_, {}, proposals_[*opened], reworded()};
    offers_.forget(step_, proposals_[*opened]);
  }
  file_.keep();
}

void Storytelling::choose(std::size_t step) {
  commit();
  show_step(step);
  if (const story::Played* played = document_->played()) view_.go_to(played->span_of(step).to);
  if (typed.has_wall() || (!typed.fields.empty() && typed.asks())) work_in(0);
}

void Storytelling::go_to(const sim::Position& at) {
  commit();
  const story::Played* played = document_->played();
  if (played == nullptr) return;
  view_.go_to(at);
  std::size_t step = 0;
  while (step + 1 < played->parts.size() && story::is_before(played->span_of(step).to, at)) ++step;
  if (step != step_) show_step(step);
}

void Storytelling::play_or_pause() {
  commit();
  const story::Played* played = document_->played();
  if (played == nullptr || view_.pause()) return;
  const story::Span span = played->span_of(step_);
  if (!span.surrounds(view_.at())) view_.go_to(span.from);
  view_.play_to(span.to);
}

bool Storytelling::edit(const Edit& change) {
  commit();
  const auto end_of_step = [this] {
    const story::Played* played = document_->played();
    return played == nullptr ? sim::Position{} : played->span_of(step_).to;
  };
  const sim::Position before = end_of_step();
  const Status done = change(*document_);
  state_.notice = done ? "" : done.error().message;
  refresh();
  if (done && end_of_step() != before) choose(step_);
  file_.keep();
  return done.has_value();
}

bool Storytelling::edit_steps(const Edit& change, bool next_step) {
  const auto show_result = [this, next_step, next = step_ + 1](bool done) {
    if (done && next_step) choose(next);
    return done;
  };
  std::string question;
  const bool done = edit([&](story::Document& story) -> Status {
    RAFT_TRY_ASSIGN(question, story.edit_keeping_answers(change));
    return ok();
  });
  if (question.empty()) return show_result(done);
  warning = {question, [this, change, show_result] { show_result(edit(change)); }};
  return false;
}

void Storytelling::edit_anyway() {
  if (const std::optional<Warning> waiting = std::exchange(warning, std::nullopt)) waiting->go_on();
}

void Storytelling::add_close_up(const story::CloseLook& look) {
  edit_steps([step = step_, at = view_.at(),
              look](story::Document& story) { return story.add_close_up(step, at, look); },
             true);
}

void Storytelling::end_step_here() {
  const sim::Position at = view_.at();
  if (edit_steps([at](story::Document& story) { return story.split(at); })) go_to(at);
}

void Storytelling::trim_here() {
  if (!trim_start_) {
    trim_start_ = view_.at();
    state_.notice = tr("Go to where the trim ends, and click Trim to here");
    return;
  }
  story::Span span{*trim_start_, view_.at()};
  if (story::is_before(span.to, span.from)) std::swap(span.from, span.to);
  edit_steps([span](story::Document& story) { return story.trim(span); });
}

// A focus may name a node that has no highlight, such as a leader. A click must give it one.
void Storytelling::toggle_focus(const std::string& item) {
  static constexpr std::string_view kShowNodes = "show nodes";
  const auto is_node = [](std::string_view one) { return one.starts_with("node "); };
  bool lacks_highlight = is_node(item);
  if (view_.deck() != nullptr) {
    const picture::Content content = view_.content(press());
    for (const raft::NodeId node : content.highlighted_nodes) {
      if (item == "node " + raft::node_name(node)) lacks_highlight = false;
    }
  }
  edit([&](story::Document& story) {
    const std::size_t line = line_of_focus();
    const std::string old = story.focus_of(step_, line);
    std::vector<std::string_view> items = lesson::split_at_commas(old);
    const bool showed_nodes = std::erase(items, kShowNodes) > 0;
    const bool had = std::erase(items, item) > 0;
    const bool adds = !had || (lacks_highlight && !showed_nodes);
    if (adds) items.push_back(item);
    if ((adds && is_node(item)) ||
        (showed_nodes && std::any_of(items.begin(), items.end(), is_node)))
      items.push_back(kShowNodes);
    std::string focus;
    for (const std::string_view one : items) {
      if (!one.empty()) focus += (focus.empty() ? "" : ", ") + std::string(one);
    }
    return story.set_focus_of(step_, focus, line);
  });
}

void Storytelling::show_ring(bool ring) {
  edit([&](story::Document& story) { return story.set_ring(step_, ring, line_of_focus()); });
}

void Storytelling::follow(double seconds) {
  const bool shown = state_.shown.has(Show::kStory);
  if (!shown || !ImGui::GetIO().WantTextInput) commit();
  keep_typed(seconds);
  if (!shown) {
    view_.pause();
    return;
  }
  // On Esc, ImGui would take back all that was typed in the field. So leave the field first.
  if (ImGui::GetIO().WantTextInput && state_.dialog.open == Dialog::kNone &&
      key_pressed(key::kEscape, false))
    imgui::leave_field();
  state_.playing = false;
  view_.pass(seconds);
}

bool Storytelling::take_keys() {
  if (ImGui::GetIO().KeyCtrl) return false;
  if (at_start_) return take_start_keys();
  if (document_->played() == nullptr) return false;
  const int by = key_pressed(key::kRight) ? 1 : key_pressed(key::kLeft) ? -1 : 0;
  if (by != 0) {
    go_to(view_.event_beside(by));
  } else if (key_pressed(key::kSpace, false)) {
    play_or_pause();
  } else if (key_pressed('M', false)) {
    end_step_here();
  } else if (key_pressed(key::kPageDown) && step_ + 1 < document_->steps()) {
    choose(step_ + 1);
  } else if (key_pressed(key::kPageUp) && step_ > 0) {
    choose(step_ - 1);
  } else {
    return false;
  }
  return true;
}

void Storytelling::record_again() {
  commit();
  if (document_->played() == nullptr) return;
  for (const story::AnsweredQuestion& one : document_->answered()) {
    if (!story::is_before(document_->played()->span_of(step_).from, one.at)) continue;
    warning = {one.question, [this, step = step_] { record_from(step); }};
    return;
  }
  record_from(step_);
}

void Storytelling::record_from(std::size_t step) {
  files_.leave([this, step]() -> Status {
    const story::Played& played = *document_->played();
    RAFT_TRY_ASSIGN(session::Session run,
                    session::Session::replay(played.session.recording(),
                                             session::AtPosition{played.span_of(step).from}));
    RAFT_TRY(run.fork());
    files_.begin(std::move(run));
    recorded_run_ = playback_.openings();
    recorded_step_ = step;
    state_.file.clear();
    state_.notice = tr("Play on from step {1}. Then choose Story again", step + 1);
    return ok();
  });
}

void Storytelling::try_as_learner() {
  commit();
  const Result<std::string> path = file_.to_play();
  const Status tried = path ? guide_.try_out(*path, step_) : path.error();
  if (!tried) state_.notice = tried.error().message;
}

Result<std::unique_ptr<story::Document>> draft_of_proof(const SettingUp& logs,
                                                        const session::Session& session) {
  auto proof = logs.draft_of_proof();
  return proof && *proof == nullptr ? draft_of(session) : std::move(proof);
}

}  // namespace ui

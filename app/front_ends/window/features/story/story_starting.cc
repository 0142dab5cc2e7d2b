// How Storytelling shows the start screen, and drafts what the user chooses there.
#include <algorithm>
#include <memory>
#include <utility>

#include "app/front_ends/window/features/story/story_source.h"
#include "app/front_ends/window/features/story/story_start.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/simulation/session/line.h"
#include "app/teaching/story/points/own_point.h"

namespace ui {
namespace {

std::shared_ptr<StorySource> source_of_draft(const StoryStart& start, const story::Played* played) {
  const story_cards::StoryCard& card = start.chosen();
  const session::Recording& whole = start.offer().original();
  const std::optional<session::DigestMark>& tip = whole.branch(whole.active).end;
  // The story of everything has the run itself, unless the teacher has left a command out.
  const bool is_whole =
      !card.point && card.commands.size() == session::Line(whole, whole.active).commands();
  if (is_whole || played == nullptr || !tip) return nullptr;
  // A shortened run keeps the waits, so its instants are those of the whole run.
  const sim::Position end = played->parts.back().back();
  story::Seam seam{.drafted = tip->at};
  seam.told.at = std::min(end.at, tip->at.at);
  if (!card.commands.empty()) seam.told.events = card.commands.back().at.events + 1;
  return std::make_shared<StorySource>(StorySource{.parts = {{end.events, seam, tip->digest}}});
}

}  // namespace

StoryStart* Storytelling::start() const {
  return at_start_ && state_.shown.has(Show::kStory) ? start_.get() : nullptr;
}

Status Storytelling::open_start(std::optional<story::Point> own) {
  if (playback_.run().session() == nullptr)
    return Error{Code::kInvalidArgument, words::tr("A trace cannot become a story")};
  if (std::string why = why_no_story_of(session_); !why.empty())
    return Error{Code::kInvalidArgument, std::move(why)};
  const bool is_outdated = own || start_ == nullptr || start_->is_stopped() ||
                           !start_->is_about(session_, playback_.runs());
  // The teacher's own card stays for as long as the run has its moment.
  if (is_outdated && !own && start_ != nullptr && start_->offer().points() > 0 &&
      start_->offer().card(0).point->own) {
    const session::Recording& earlier = start_->offer().original();
    const std::optional<session::DigestMark>& end = earlier.branch(earlier.active).end;
    if (end && story::passes_through(session_.recording(), *end))
      own = start_->offer().card(0).point;
  }
  if (is_outdated) {
    RAFT_TRY_ASSIGN(auto offer, story_cards::StoryOffer::start(
                                    session_.recording(),
                                    {.name = name_of_run(state_), .own = std::move(own)}));
    start_ = std::make_shared<StoryStart>(std::move(offer), session_, playback_.runs());
  }
  start_->wants_draft = start_->has_no_choice();
  start_->turned = at_start_ = true;
  view_.pause();
  state_.notice.clear();
  return ok();
}

bool Storytelling::can_make_lesson() const {
  return playback_.run().session() == &session_ && playback_.own_run().lesson == nullptr &&
         state_.shown.why_not(Show::kStory).empty() && !state_.shown.has(Show::kProof) &&
         !state_.shown.has(Show::kCheck) && why_no_story_of(session_).empty();
}

void Storytelling::make_lesson(const why::Question& question, std::uint64_t event) {
  if (!can_make_lesson()) return;
  playback_.stand();
  Result<story::Point> point =
      story::own_point(session_, event == 0 ? question : story::about_event(session_, event));
  const Status begun = point ? open_start(*std::move(point)) : point.error();
  if (begun) open_mode();
  show_error(state_, begun);
}

void Storytelling::draft_again() {
  commit();
  show_error(state_, open_start());
}

void Storytelling::back_to_story() {
  at_start_ = false;
  if (document_ == nullptr) state_.shown.close(Show::kStory);
}

void Storytelling::stop_search() {
  if (!start_->offer().has_titles()) return back_to_story();
  start_->stop();
}

bool Storytelling::take_start_keys() {
  const bool next = key_pressed(key::kRight) || key_pressed(key::kDown);
  const bool escapes = key_pressed(key::kEscape, false);
  if (next || key_pressed(key::kLeft) || key_pressed(key::kUp)) {
    start_->choose_neighbour(next);
  } else if (key_pressed(key::kEnter, false)) {
    start_->wants_draft = true;
  } else if (escapes && document_ != nullptr) {
    back_to_story();
  } else if (escapes && start_->offer().is_busy()) {
    stop_search();
  } else {
    return false;
  }
  return true;
}

bool Storytelling::busy() const { return start() != nullptr && start_->busy(); }

void Storytelling::work() {
  if (start() == nullptr) return;
  if (!start_->is_about(session_, playback_.runs())) {
    if (const Status begun = open_start(); !begun) {
      back_to_story();
      return show_error(state_, begun);
    }
  }
  const bool had_no_choice = start_->has_no_choice();
  if (start_->busy()) start_->work_a_while();
  if (start_->wants_draft || had_no_choice != start_->has_no_choice()) draft_chosen();
}

void Storytelling::draft_chosen() {
  if (start() == nullptr) return;
  // The question about an unsaved story must not replace another dialog.
  start_->wants_draft = !start_->offer().is_chosen_ready() || state_.dialog.open != Dialog::kNone;
  if (start_->wants_draft) return;
  if (start_->chosen().state != story_cards::StoryCard::State::kWhole) return;
  if (start_->has_no_choice() && document_ != nullptr) back_to_story();
  file_.leave([this] { return draft_run(); });
}

Status Storytelling::draft_run() {
  if (start_->chosen().state != story_cards::StoryCard::State::kWhole) return ok();
  // Each holds a whole run.
  constexpr std::size_t kMostEarlier = 5;
  if (earlier_.size() == kMostEarlier) earlier_.erase(earlier_.begin());
  auto drafted = std::make_unique<story::Document>(start_->chosen().draft.markdown, "lesson.md",
                                                   start_->offer().original().disk_images);
  const session::Recording& whole = start_->offer().original();
  Result<std::size_t> lost = 0;
  if (document_ != nullptr) {
    if (drafted_from_ && story::passes_through(whole, *drafted_from_)) {
      lost = drafted->keep_words_of(*document_);
    } else if (document_->can_undo()) {
      lost = 1;
    }
    const auto is_changed = [](const auto& form) { return form.second.is_changed(); };
    const auto is_reworded = [](const RewordedOffers::Offer& one) { return one.is_changed(); };
    if (std::any_of(forms_.begin(), forms_.end(), is_changed) ||
        std::any_of(offers_.all().begin(), offers_.all().end(), is_reworded))
      lost = 1;
    earlier_.push_back(
        {std::move(document_), file_.origin(), "", forms_, offers_, source_, drafted_from_});
  }
  later_.clear();
  take(std::move(drafted));
  drafted_from_ = whole.branch(whole.active).end;
  source_ = source_of_draft(*start_, document_->played());
  file_.begin_without_file();
  state_.notice =
      lost && *lost == 0
          ? ""
          : words::tr("Some of your words have no step in this draft. Undo brings them back");
  return ok();
}

}  // namespace ui

// How Storytelling adds what the user has played in Watch since the draft.
#include <memory>
#include <string>
#include <utility>

#include "app/front_ends/window/features/story/story_source.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/state/playback.h"

namespace ui {
namespace {

// Returns the last part that the story still has. Null if it plays the user's run itself.
const StorySource::Part* last_told_part(const StorySource& source, const sim::Position& end) {
  const StorySource::Part* last = nullptr;
  for (const StorySource::Part& part : source.parts) {
    if (last == nullptr || last->events < end.events) last = &part;
  }
  return last;
}

}  // namespace

void Storytelling::look_for_new_part() {
  if (source_ == nullptr) source_ = std::make_shared<StorySource>();
  decline_new_part();
  story::Played* played = document_->played();
  if (played == nullptr || playback_.run().session() == nullptr ||
      !why_no_story_of(session_).empty())
    return;
  const sim::Position end = played->parts.back().back(), tip = session_.tip();
  if (!played->session.seek(session::AtPosition{end})) return;
  session::DigestMark told{end, played->session.cluster().digest(), {}};
  if (const StorySource::Part* part = last_told_part(*source_, end))
    told = {part->seam.drafted, part->digest, {}};
  if (tip.events <= told.at.events || !story::passes_through(session_.recording(), told)) return;
  source_->offered = StorySource::NewPart{.story_end = end, .until = tip.at};
  for (std::uint64_t event = told.at.events + 1; event <= tip.events; ++event) {
    if (session_.command_at(event) != nullptr) ++source_->offered->commands;
  }
}

std::string Storytelling::new_part() const {
  using words::tr;
  if (source_ == nullptr || !source_->offered || document_->played() == nullptr) return "";
  const StorySource::NewPart& part = *source_->offered;
  if (run_has_changed() ||
      story::is_before(part.story_end, document_->played()->parts.back().back()))
    return "";
  const std::string tick = sim::screen_text(part.until);
  if (part.commands == 0) return tr("Your run has gone on to tick {1}.", tick);
  if (part.commands == 1)
    return tr("Your run has gone on to tick {1}, with one new command.", tick);
  return tr("Your run has gone on to tick {1}, with {2} new commands.", tick, part.commands);
}

bool Storytelling::has_other_run() const { return source_ != nullptr && source_->other_run; }

void Storytelling::add_new_part() {
  commit();
  if (new_part().empty()) return;
  const std::size_t steps = document_->steps();
  const session::Recording whole = session_.recording();
  bool alike = true;
  const bool added = edit([&](story::Document& story) -> Status {
    const sim::Position end = story.played()->parts.back().back();
    const StorySource::Part* part = last_told_part(*source_, end);
    if (part == nullptr) return story.record_again(steps, whole);
    RAFT_TRY_ASSIGN(
        const story::Continuation longer,
        story::continuation_of(story.played()->session.recording(), end, whole, part->seam));
    RAFT_TRY(story.record_again(steps, longer.run));
    alike = longer.alike;
    // Parts that were added and undone have no place in the story any more.
    while (&source_->parts.back() != part) source_->parts.pop_back();
    if (const auto& tip = whole.branch(whole.active).end)
      source_->parts.push_back(
          {story.played()->parts.back().back().events, {tip->at, tip->at}, tip->digest});
    return ok();
  });
  if (!added) return;
  if (document_->steps() == steps) {
    state_.notice = words::tr("Nothing happens in the new part that needs a step");
    return decline_new_part();
  }
  choose(steps);
  if (!alike)
    state_.notice =
        words::tr("This part has other leaders or answers than your run. Draft again uses yours");
}

void Storytelling::decline_new_part() {
  if (source_ == nullptr) return;
  source_->offered.reset();
  source_->other_run = false;
}

}  // namespace ui

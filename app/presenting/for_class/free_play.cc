#include "app/presenting/for_class/free_play.h"

#include <algorithm>
#include <utility>

#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/for_class/reason_content.h"
#include "app/presenting/for_class/wall_words.h"
#include "app/presenting/live/snapshot_remark.h"
#include "app/presenting/live/stale_read.h"
#include "app/presenting/nearby_commands.h"
#include "app/simulation/teller/requests.h"
#include "app/teaching/lesson/node_names.h"

namespace presenting {
namespace {

// A violation has the headline for this long, because the events that follow it matter less.
constexpr sim::Duration kViolationStays = sim::ticks(2);

}  // namespace

// A stale read is found some time after it has happened, so its time counts from then. The
// lecturer's next action takes the headline back.
bool FreePlay::is_violation_news(const Stage& stage, const Setting& setting) {
  const sim::Position now = stage.view().position;
  const std::optional<check::Violation>& alarm = stage.alarm();
  meets_violation_ = alarm && !violation_seen_ && shown_;
  if (!alarm) violation_seen_.reset();
  if (alarm && !violation_seen_) {
    violation_seen_ = now;
    if (!shown_) violation_seen_->at = alarm->at;
  }
  if (!alarm || (setting.untold_until > 0 && alarm->event <= setting.untold_until)) return false;
  const session::RecordedCommand* action =
      setting.session != nullptr ? nearby_commands(*setting.session).last : nullptr;
  const bool has_acted = action != nullptr && action->at.events >= violation_seen_->events &&
                         !setting.proves_drawing && !setting.session->in_past();
  return !has_acted && now.at < violation_seen_->at + kViolationStays;
}

// Drawn logs are long, so they get rows, and the width that free play keeps for numbers. The room
// for their lane only grows.
void FreePlay::keep_room(bool of_drawn_logs) {
  using picture::Form;
  picture::Needs needs{.form = of_drawn_logs ? Form::kRows : Form::kFreePlay, .counts = 1};
  if (of_drawn_logs) {
    needs_.add(content_);
    needs.last = needs_.last;
    needs.messages = std::move(needs_.messages);
  }
  needs_ = std::move(needs);
}

void FreePlay::set_words(const explain::Headline& said, const Setting& setting) {
  const bool has_count = !content_.counts.empty();
  if (said.first != worded_.first || said.next != worded_.next || setting.names != worded_.names ||
      has_count != worded_.has_count || words::language() != worded_.language) {
    worded_ = {said.first, said.next, setting.names, has_count, words::language()};
    plain_words_ = words_for_class(said, setting.names, content_);
  }
  words_ = plain_words_;
}

void FreePlay::show(const Stage& stage, const Setting& setting) {
  const bool drawn = setting.proves_drawing || has_drawn_logs(stage.view());
  // The situation could give away the answer of a lesson or a puzzle, and a proof's is of no
  // interest.
  const bool only_events = setting.secrets.covers.any() || setting.secrets.unfinished != nullptr ||
                           setting.proves_drawing ||
                           (setting.hides_mistakes && setting.untold_until == 0);
  headliner_.follow({.run = {stage.view(), stage.facts(), stage.milestones(), setting.session,
                             setting.secrets, only_events, stage.record()},
                     .ticks_per_second = setting.ticks_per_second,
                     .seconds = setting.seconds,
                     .untold_until = setting.untold_until});
  const News& news = headliner_.news();
  const bool broken = is_violation_news(stage, setting);
  event_ = broken ? stage.alarm()->event : news.told.event;
  shown_ = true;
  Subject subject{.names = setting.names,
                  .numbers = !drawn,
                  .counts_oldest = !setting.proves_drawing,
                  .counts_winner = news.change == decisions::Weight::kLeader && !only_events,
                  .hides_mistakes = setting.hides_mistakes,
                  .of_drawn_logs = drawn,
                  .only_terms = setting.proves_drawing,
                  .ticks_per_second = setting.ticks_per_second};
  if (stage.alarm())
    subject.news_after = stage.alarm()->event - (broken && stage.alarm()->event > 0 ? 1 : 0);
  subject.clients = subject.client_traffic = !setting.proves_drawing;
  count_for_news(news, stage.view(), subject);
  content_ = content_of(stage, subject);
  keep_room(drawn);
  if (!broken) mark_entry_of_news(news, content_);
  // A reason would say which rule a hidden mistake breaks.
  if (!broken && !setting.hides_mistakes) add_reasons(news, setting.names, content_);

  explain::Headline said = headliner_.headline();
  if (broken) said = {violation_title(*stage.alarm()), {violation_rule(*stage.alarm())}};
  if (const auto stale = newest_stale_read(stage);
      stale && stale->read->return_event == event_ && !stale->sentence().empty())
    said.next = {stale->sentence(), words::local_read_words(*stale->read)};
  if (words::Phrase remark = snapshot_remark(content_);
      !remark.empty() && said.topic >= explain::HeadlineTopic::kOldLeader)
    said.next = {std::move(remark)};
  if (setting.ticks_per_second > kHighSpeed && !broken)
    said.next.insert(said.next.begin(), words::phrase("fast forward"));
  const bool has_title = !setting.title.empty() && !broken;
  if (has_title) said.next = {said.first};
  set_words(said, setting);
  words_.alarmed = broken;
  if (!setting.proves_drawing) words_.clock = clock_of(stage.view(), setting.ticks_per_second > 0);
  if (has_title) words_.headline = lesson::with_names(setting.title, setting.names);
  if (!setting.caption.empty())
    words_.text = {{{lesson::with_names(setting.caption, setting.names)}}};
  if (!drawn) name_entries(stage.view(), all_text_of(words_), content_);
}

picture::Marks FreePlay::draw(const scene::Pen& pen, const picture::Frame& frame,
                              picture::Glide* glide, const picture::Words* words) const {
  return picture::draw(
      pen, frame,
      {content_, needs_, words == nullptr ? words_ : *words, picture::usual_bands(), glide});
}

}  // namespace presenting

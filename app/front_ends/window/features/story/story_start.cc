#include "app/front_ends/window/features/story/story_start.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "app/support/characters/shortened.h"

namespace ui {

using story_cards::StoryOffer;

StoryStart::StoryStart(std::unique_ptr<StoryOffer> offer, const session::Session& run,
                       std::uint64_t number)
    : offer_(std::move(offer)),
      number_(number),
      work_(run.work()),
      branch_(run.active_branch()),
      tip_(run.tip()) {
  if (!run.known()) {
    tape_.update(run.milestones(), tip_.at);
  } else if (auto copy = session::Session::replay(offer_->original(), session::AtPosition{})) {
    for_tape_ = *std::move(copy);
  }
}

bool StoryStart::is_about(const session::Session& run, std::uint64_t number) const {
  return number == number_ && run.work() == work_ && run.active_branch() == branch_ &&
         run.tip() == tip_ && words::language() == language_;
}

// Nothing moves on this screen, so the search gets most of the time, even if drawing is slow.
void StoryStart::work_a_while() {
  using Clock = std::chrono::steady_clock;
  constexpr Clock::duration kLeast = std::chrono::milliseconds(25), kMost = 4 * kLeast;
  const Clock::time_point now = Clock::now();
  const Clock::time_point end = now + std::clamp(3 * (now - paused_), kLeast, kMost);
  work([end] { return Clock::now() < end; });
  paused_ = Clock::now();
}

void StoryStart::work(const std::function<bool()>& more) {
  if (!offer_->has_titles() || !for_tape_) {
    const bool had_titles = offer_->has_titles();
    offer_->go_on(more);
    turned = turned || had_titles != offer_->has_titles();
    return;
  }
  for_tape_->run(tip_.at, more);
  tape_.update(for_tape_->milestones(), for_tape_->position().at);
  if (for_tape_->position().at >= tip_.at || !for_tape_->difference().empty()) for_tape_.reset();
}

bool StoryStart::busy() const { return offer_->is_busy() || for_tape_ || wants_draft; }

void StoryStart::stop() {
  offer_->stop();
  stopped_ = true;
  wants_draft = false;
}

bool StoryStart::has_no_choice() const {
  return !stopped_ && offer_->has_titles() && offer_->points() == 0;
}

void StoryStart::choose(std::size_t card) {
  if (card != StoryOffer::kEverything && card >= offer_->shown()) return;
  if (card != offer_->chosen()) {
    wants_draft = unfolded = false;
    first_box = 0;
  }
  offer_->choose(card);
}

void StoryStart::choose_neighbour(bool next) {
  std::vector<std::size_t> all = cards();
  all.push_back(StoryOffer::kEverything);
  const auto now =
      static_cast<std::size_t>(std::find(all.begin(), all.end(), offer_->chosen()) - all.begin());
  choose(all[(now + (next ? 1 : all.size() - 1)) % all.size()]);
  turned = true;
}

void StoryStart::add(std::size_t card, bool added) {
  wants_draft = unfolded = false;
  first_box = 0;
  offer_->add(card, added);
}

bool StoryStart::is_added(std::size_t card) const {
  return std::count(offer_->added().begin(), offer_->added().end(), card) > 0;
}

std::string StoryStart::add_label(std::size_t card) const {
  if (card == StoryOffer::kEverything || card == offer_->chosen() || !chosen().point) return "";
  return is_added(card) ? words::tr("Remove this point") : words::tr("Add this point");
}

void StoryStart::toggle_all_points() {
  if (front_.empty()) front_ = cards();
  if (front_.empty()) return;
  offer_->show_all();
  shows_all_ = !shows_all_;
  if (chosen().point && offer_->chosen() + 1 >= front_.size()) front_.back() = offer_->chosen();
}

std::vector<std::size_t> StoryStart::cards() const {
  std::vector<std::size_t> all(offer_->shown());
  std::iota(all.begin(), all.end(), std::size_t{0});
  if (shows_all_ || front_.empty()) return all;
  std::erase_if(all, [this](std::size_t card) {
    return !is_added(card) && std::count(front_.begin(), front_.end(), card) == 0;
  });
  return all;
}

std::string StoryStart::more_label() const {
  if (shows_all_) return words::tr("Fewer points");
  return front_.empty() ? offer_->more_text().text() : words::tr("All points");
}

void StoryStart::put_back(std::size_t box, bool back) {
  if (box < chosen().strip.size())
    offer_->put_back({chosen().strip[box].commands.front().number}, back);
}

scene::TapeInput StoryStart::tape() const {
  scene::TapeInput input;
  input.bands = tape_.input.bands;
  input.now = input.known = tape_.input.now;
  input.tip = tip_.at;
  input.playhead = false;
  // A tape needs a little room after the run's end, or it would take a much longer scale.
  input.least_span = {tip_.at.millis * 26 / 25 + 100};
  return input;
}

std::string box_in_words(const story_cards::CommandBox& box) {
  constexpr std::size_t kMostBytes = 300;
  std::string all;
  for (const story_cards::OfferedCommand& command : box.commands) {
    if (!all.empty()) all += " · ";
    all += words::tr("{1}: {2}", words::tr("tick {1}", sim::screen_text(command.at.at)),
                     characters::shortened(command.line, kMostBytes));
  }
  return all;
}

std::string card_widget(std::size_t card) {
  return card == StoryOffer::kEverything ? "points.everything"
                                         : "points.card:" + std::to_string(card + 1);
}

std::string add_point_widget(std::size_t card) { return "points.add:" + std::to_string(card + 1); }

std::string put_back_widget(std::size_t box) {
  return "points.put_back:" + std::to_string(box + 1);
}

}  // namespace ui

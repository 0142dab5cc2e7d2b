#include "app/front_ends/window/features/story/reworded_offers.h"

#include <algorithm>
#include <utility>

namespace ui {
namespace {

// The conditions identify an offer in any language. Some offers have none.
bool asks_the_same(const story::Proposal& one, const story::Proposal& other) {
  const auto same = [](const story::Option& a, const story::Option& b) {
    return a.holds == b.holds && a.right == b.right && (!a.holds.empty() || a.text == b.text);
  };
  return one.decided_by == other.decided_by &&
         std::equal(one.options.begin(), one.options.end(), other.options.begin(),
                    other.options.end(), same);
}

bool rewords_offer(const RewordedOffers::Offer& offer, std::size_t step,
                   const story::Proposal& offered) {
  return !offer.withdrawn && offer.step == step && asks_the_same(offer.offered, offered);
}

// Returns the steps that end at the offer's moment, or else its old step and that one's neighbours.
std::vector<std::size_t> steps_near_offer(const RewordedOffers::Offer& offer,
                                          const story::Played& played, std::size_t steps) {
  std::vector<std::size_t> found;
  for (std::size_t step = 0; step < steps; ++step) {
    if (played.span_of(step).to == offer.asked_at) found.push_back(step);
  }
  if (!found.empty()) return found;
  for (const std::size_t step : {offer.step, offer.step - 1, offer.step + 1}) {
    if (step < steps) found.push_back(step);
  }
  return found;
}

}  // namespace

bool RewordedOffers::Offer::is_changed() const {
  const auto same = [](const story::Option& a, const story::Option& b) { return a.text == b.text; };
  return words.question != offered.question ||
         !std::equal(words.options.begin(), words.options.end(), offered.options.begin(),
                     offered.options.end(), same);
}

story::Proposal& RewordedOffers::words_for(story::Document& document, std::size_t step,
                                           const story::Proposal& offered) {
  for (Offer& offer : offers_) {
    if (!rewords_offer(offer, step, offered)) continue;
    // The language may have changed.
    if (offer.offered.question != offered.question && !offer.is_changed())
      offer.words = offer.offered = offered;
    return offer.words;
  }
  offers_.push_back({step, document.played()->span_of(step).to, offered, offered});
  return offers_.back().words;
}

const story::Proposal* RewordedOffers::changed(std::size_t step,
                                               const story::Proposal& offered) const {
  for (const Offer& offer : offers_) {
    if (rewords_offer(offer, step, offered) && offer.is_changed()) return &offer.words;
  }
  return nullptr;
}

void RewordedOffers::forget(std::size_t step, const story::Proposal& offered) {
  std::erase_if(offers_, [&](const Offer& offer) { return rewords_offer(offer, step, offered); });
}

void RewordedOffers::follow(story::Document& document) {
  std::erase_if(offers_, [](const Offer& offer) { return !offer.is_changed(); });
  for (Offer& offer : offers_) offer.withdrawn = true;
  const story::Played* played = document.played();
  if (played == nullptr) return;
  const auto move_to = [&](Offer& offer, std::size_t step) {
    const Result<std::vector<story::Proposal>> proposals = document.proposals_after(step);
    if (!proposals) return;
    const sim::Position end = played->span_of(step).to;
    for (const story::Proposal& now : *proposals) {
      if (!asks_the_same(offer.offered, now) || changed(step, now) != nullptr) continue;
      if (end != offer.asked_at && now.question != offer.offered.question) continue;
      // The reasons come from the run as it is now.
      for (std::size_t i = 0; i < now.options.size(); ++i)
        offer.words.options[i].comment = now.options[i].comment;
      offer = {step, end, now, std::move(offer.words)};
      return;
    }
  };
  for (Offer& offer : offers_) {
    for (const std::size_t step : steps_near_offer(offer, *played, document.steps())) {
      if (offer.withdrawn) move_to(offer, step);
    }
  }
}

}  // namespace ui

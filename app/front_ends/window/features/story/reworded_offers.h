// The words that a teacher has given to offered questions, but has not added to the story yet.
#pragma once

#include <cstddef>
#include <vector>

#include "app/teaching/story/document/document.h"

namespace ui {

class RewordedOffers {
 public:
  struct Offer {
    std::size_t step = 0;
    sim::Position asked_at{};
    story::Proposal offered{}, words{};
    bool withdrawn = false;  // an edit has taken the offer away; undo may bring it back

    bool is_changed() const;
  };

  // Returns the words for the fields to edit. The reference is valid until the next change.
  // REQUIRES: the document plays.
  story::Proposal& words_for(story::Document& document, std::size_t step,
                             const story::Proposal& offered);
  // Returns null unless the teacher has changed this offer.
  const story::Proposal* changed(std::size_t step, const story::Proposal& offered) const;
  void forget(std::size_t step, const story::Proposal& offered);
  // Call it after an edit, which may have moved the steps. Moves the document's session.
  void follow(story::Document& document);
  const std::vector<Offer>& all() const { return offers_; }

 private:
  std::vector<Offer> offers_;
};

}  // namespace ui

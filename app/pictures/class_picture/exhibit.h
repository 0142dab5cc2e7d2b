// What the stage of the class picture can show in place of the cluster, such as a close-up. To add
// a kind, put its plain data into the variant, and give it the three functions of the others.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "app/pictures/class_picture/figures.h"
#include "app/pictures/class_picture/majorities.h"
#include "app/pictures/class_picture/message_close_up.h"
#include "app/pictures/class_picture/new_run_card.h"
#include "app/pictures/class_picture/node_close_up.h"
#include "app/pictures/class_picture/own_slide.h"

namespace picture {

struct Stage;

struct Exhibit {
  std::variant<NodeCloseUp, MessageCloseUp, Listing, Illustration, UnreadPicture, NewRunCard,
               OwnSlide, Majorities>
      shown;
  bool operator==(const Exhibit&) const = default;
};

// Returns null if the content has no exhibit of this kind.
template <class Kind>
const Kind* exhibit_in(const Content& content) {
  return content.exhibit ? std::get_if<Kind>(&content.exhibit->shown) : nullptr;
}

// All three REQUIRE that the content has an exhibit. A stage that is lower than the least height is
// drawn smaller.
float least_exhibit_height(const Content& content, bool narrow);
void draw_exhibit(const Stage& stage);
std::vector<std::string> exhibit_description(const Content& content);

}  // namespace picture

// Which of Story's fields are in sight, and which one the user works in.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/teaching/story/document/document.h"
#include "app/teaching/story/document/step_form.h"

namespace ui {

struct StoryEditing {
  // Whose text is shown. kWall stands for the class, also in a step that has only prose.
  story::FieldKind tab = story::FieldKind::kWall;
  std::optional<std::size_t> field;  // the one that had the keyboard last
  bool focus = false;                // it takes the keyboard in the next frame
  bool goes_on = false;              // the document's last edit has words of this typing
  // A link's address while the user is asked for it.
  std::optional<std::string> address;
  bool address_focus = false;
  bool more = false;  // the picture and the way into Step are in sight
  std::optional<std::vector<story::WayInOffer>> ways_in;  // found when they are first needed
  story::StyledText copied;  // the clipboard has these words without their styles
};

}  // namespace ui

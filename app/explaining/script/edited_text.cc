#include "app/explaining/script/edited_text.h"

#include <algorithm>
#include <utility>

#include "app/support/characters/lines.h"

namespace script {

LineMap EditedText::set(std::string text) {
  if (text == text_) return {};
  LineMap map(text_, text);
  text_ = std::move(text);
  ++revision_;
  lines_ = static_cast<std::size_t>(std::count(text_.begin(), text_.end(), '\n'));
  if (!text_.empty() && !text_.ends_with('\n')) ++lines_;
  edited_.clear();
  for (const std::size_t line : std::exchange(stops_, {})) stops_.insert(map.now(line));
  stops_.erase(0);
  return map;
}

TextCheck& EditedText::check() {
  if (std::exchange(checked_, revision_) != revision_) check_.set_text(text_);
  return check_;
}

void EditedText::toggle_stop(std::size_t line) {
  if (stops_.erase(line) == 0 && line >= 1 && line <= lines_) stops_.insert(line);
}

void EditedText::mark_saved() {
  saved_ = text_;
  edited_.clear();
}

bool EditedText::is_edited(std::size_t line) {
  if (!saved_ || line == 0 || line > lines_) return false;
  if (edited_.empty()) {
    const LineMap map(*saved_, text_);
    const auto old = characters::lines_of(*saved_);
    for (const std::string_view now : characters::lines_of(text_)) {
      const std::size_t was = map.was(edited_.size() + 1);
      edited_.push_back(was == 0 || old[was - 1] != now);
    }
  }
  return edited_[line - 1];
}

}  // namespace script

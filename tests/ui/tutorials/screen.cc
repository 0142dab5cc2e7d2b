#include "tests/ui/tutorials/screen.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <limits>
#include <utility>

namespace tutorial {
namespace {

using Place = ui::WidgetRegistry::Place;

Place place_of(const ui::Fonts::Drawn& text) {
  return {{text.left, text.top}, {text.right, text.bottom}};
}

ImVec2 middle_of(const Place& place) {
  return {(place.min.x + place.max.x) / 2, (place.min.y + place.max.y) / 2};
}

// Returns 0 if the middle of the text is inside the place.
float gap_between(const Place& place, const ui::Fonts::Drawn& text) {
  const ImVec2 at = middle_of(place_of(text));
  return std::hypot(std::max({place.min.x - at.x, at.x - place.max.x, 0.0f}),
                    std::max({place.min.y - at.y, at.y - place.max.y, 0.0f}));
}

float least_gap(const Place& place, const std::vector<ui::Fonts::Drawn>& texts) {
  float least = std::numeric_limits<float>::max();
  for (const ui::Fonts::Drawn& text : texts) least = std::min(least, gap_between(place, text));
  return least;
}

// REQUIRES: there is a place.
ImVec2 nearest(const std::vector<Place>& places, const std::vector<ui::Fonts::Drawn>& to) {
  return middle_of(*std::min_element(
      places.begin(), places.end(),
      [&](const Place& a, const Place& b) { return least_gap(a, to) < least_gap(b, to); }));
}

// True if the phrase may begin or end before this letter.
bool is_edge(const Phrase& phrase, const std::string& text, std::size_t letter) {
  if (letter == 0 || letter == text.size()) return true;
  const auto in_word = [](char sign) {
    return std::isalnum(static_cast<unsigned char>(sign)) != 0;
  };
  return !phrase.is_label && !(in_word(text[letter - 1]) && in_word(text[letter]));
}

Error not_found(const std::string& what, const Phrase& phrase) {
  return {Code::kNotFound, what + " \"" + phrase.text + "\""};
}

}  // namespace

Screen::Screen(ui::Harness& window) : texts_(window.drawn()) {
  const bool has_dialog = window.state().dialog.open != ui::Dialog::kNone;
  std::erase_if(texts_, [&](const Text& text) {
    return text.pane == "###notes_next" || text.left >= text.clip_right ||
           text.right <= text.clip_left ||
           (has_dialog && text.pane.find("dialog") == std::string::npos);
  });
  for (const auto& [name, place] : window.app().gui().widgets.all()) {
    if (place.enabled) widgets_.push_back(place);
  }
}

// Spaces do not count, because the window draws none where it wraps a line or changes the style.
bool Screen::begins_at(const Phrase& phrase, std::size_t text, std::size_t letter) const {
  if (!is_edge(phrase, texts_[text].text, letter)) return false;
  for (const char wanted : phrase.text) {
    if (wanted == ' ') continue;
    letter = texts_[text].text.find_first_not_of(' ', letter);
    while (letter == std::string::npos) {
      if (++text == texts_.size()) return false;
      letter = texts_[text].text.find_first_not_of(' ');
    }
    if (texts_[text].text[letter++] != wanted) return false;
  }
  return is_edge(phrase, texts_[text].text, letter);
}

std::vector<Screen::Text> Screen::find(const Phrase& phrase) const {
  std::vector<Text> found;
  for (std::size_t i = 0; i < texts_.size(); ++i) {
    const std::string& text = texts_[i].text;
    std::size_t letter = text.find(phrase.text[0]);
    while (letter != std::string::npos && !begins_at(phrase, i, letter))
      letter = text.find(phrase.text[0], letter + 1);
    if (letter != std::string::npos) found.push_back(texts_[i]);
  }
  return found;
}

std::set<std::string> Screen::panes_with(const Phrase& phrase) const {
  std::set<std::string> panes;
  for (const Text& text : find(phrase)) panes.insert(text.pane);
  return panes;
}

Result<ImVec2> Screen::button(const Phrase& label, const Phrase& beside) const {
  // A reader who is to click "n3" takes the node, and not a sentence that mentions it.
  std::vector<Text> texts = find({label.text, true});
  if (texts.empty()) texts = find(label);
  std::vector<Place> places;
  for (const Text& text : texts) {
    const auto has_it = [&](const Place& widget) { return gap_between(widget, text) == 0; };
    if (std::any_of(widgets_.begin(), widgets_.end(), has_it)) places.push_back(place_of(text));
  }
  if (places.empty()) return not_found("there is no button", label);
  if (beside.text.empty()) {
    if (places.size() > 1) return not_found("several buttons have the text", label);
    return middle_of(places.front());
  }
  const std::vector<Text> neighbours = find(beside);
  if (neighbours.empty()) return not_found("there is no button beside", beside);
  return nearest(places, neighbours);
}

// ImGui itself draws what a field holds, so a field is a widget without a recorded text.
Result<ImVec2> Screen::field(const Phrase& beside) const {
  std::vector<Place> fields = widgets_;
  std::erase_if(fields, [&](const Place& widget) { return least_gap(widget, texts_) == 0; });
  const std::vector<Text> neighbours = find(beside);
  if (fields.empty() || neighbours.empty()) return not_found("there is no field beside", beside);
  return nearest(fields, neighbours);
}

std::string Screen::listing() const {
  std::string all, pane;
  for (const Text& text : texts_) {
    all += std::exchange(pane, text.pane) == text.pane ? "|" : "\n  " + text.pane + ": ";
    all += text.text;
  }
  return all;
}

}  // namespace tutorial

// Encodes display lists for the page. Each shape is stored once and gets a number, so a display
// list becomes a list of numbers. Each moment stores only its changes. Themes share the geometry.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <unordered_map>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "app/pictures/scene/theme.h"
#include "app/support/characters/json_writer.h"

namespace exporter {

// Stores each distinct JSON value once, and gives it a number.
class Dictionary {
 public:
  std::size_t number(const json::Value& value);
  json::List list() const;

 private:
  std::unordered_map<std::string, std::size_t> numbers_;
  std::vector<const std::string*> order_;
};

using Themes = std::vector<const scene::Theme*>;
// Builds one picture in one theme.
using Build = std::function<void(const scene::Theme&, scene::DisplayList&)>;
using Ids = std::vector<std::size_t>;

// Returns "#rrggbb", or "#rrggbbaa" if the colour is not opaque.
std::string color_text(scene::Color c);

// Returns the themes of a page. It shows the first if the browser prefers neither light nor dark.
// `wanted` may be null.
Themes page_themes(const scene::Theme* wanted);
// The colours of the page around the pictures.
json::List colors_json(const Themes& themes);

class ShapeBook {
 public:
  // `measure` must outlive the book.
  ShapeBook(const scene::TextMeasure& measure, Themes themes)
      : measure_(&measure), themes_(std::move(themes)) {}

  const Themes& themes() const { return themes_; }
  const scene::TextMeasure& measure() const { return *measure_; }
  // Stores the picture's shapes in all themes, and returns their numbers.
  Ids ids(const Build& build);
  // Returns the numbers of the shapes at these places of `main`. REQUIRES: `main` is what `build`
  // draws in the first theme.
  Ids ids_at(const scene::DisplayList& main, const std::vector<std::size_t>& places,
             const Build& build);
  // Adds the fields geoms, paints, forms, looks, texts, colors and images. The geometry of shape i
  // is geoms[forms[0] + … + forms[i]]. Its paint is paints[looks[i]]; a look of -1 means no paint.
  void add_to(json::Object& page) const;

 private:
  std::vector<scene::DisplayList> others(const Build& build) const;
  std::size_t id(const scene::DisplayList& main, const std::vector<scene::DisplayList>& others,
                 std::size_t i);
  json::List paint_json(const scene::Shape& shape);

  const scene::TextMeasure* measure_;
  Themes themes_;  // not empty
  Dictionary geoms_, paints_, shapes_, texts_, colors_, images_;
  Ids forms_;         // for each shape, its number in geoms_
  json::List looks_;  // for each shape, its number in paints_
};

// A picture that changes from moment to moment.
class Layer {
 public:
  Layer(ShapeBook& book, std::string name, float w, float h)
      : book_(&book), name_(std::move(name)), w_(w), h_(h), shown_(book.measure()) {}

  // Records how the picture has changed. Call this for each moment in order. It calls `build` for
  // the first theme, and for the other themes only if the picture has changed.
  void add(std::size_t moment, const Build& build);
  json::Object to_json() const;

 private:
  ShapeBook* book_;
  std::string name_;
  float w_, h_;
  scene::DisplayList shown_;  // in the first theme
  Ids ids_;
  json::List changes_;    // each starts with the number of moments since the last one
  std::size_t last_ = 0;  // the moment of the last change
};

}  // namespace exporter

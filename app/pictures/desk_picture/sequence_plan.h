// Arranges the visible part of the sequence diagram: its rows, its stops, the ends of its arrows,
// and a free place for each caption.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/desk_picture/sequence_model.h"
#include "app/pictures/scene/display_list.h"

namespace scene {

// How the diagram divides its box, and which part of the axis it shows.
struct SequenceFrame {
  Box stage;
  Box plot;  // the area of lines and arrows
  std::vector<NodeId> nodes;
  std::size_t client_rows = 0;
  float first_node = 0, node_gap = 0;  // the y of the first node's line; the distance to the next
  double left = 0;                     // the place on the axis at the plot's left edge
  double scale = 1;                    // scene units for each unit of the axis
  bool operator==(const SequenceFrame&) const = default;

  double span() const { return static_cast<double>(plot.w) / scale; }
  float x_of(double place) const { return plot.x + static_cast<float>((place - left) * scale); }
  double place_at(float x) const { return left + static_cast<double>(x - plot.x) / scale; }
  float y_of_client_row(std::size_t row) const {
    return plot.y + 24 + 32 * static_cast<float>(row);
  }
  // How many lines of text fit into a box.
  std::size_t lines() const;
  // Boxes and their words shrink with the axis, by this factor.
  float size() const;
  // True if words in boxes would be too small. The boxes become marks then.
  bool is_overview() const { return size() < 0.7F; }
};
SequenceFrame frame_sequence(const Box& stage, const sim::ClusterView& view, std::size_t clients);

// It points into the model, and is valid until a stop changes.
struct SequencePlan {
  struct Sign {
    const SequenceStop* stop = nullptr;
    Box box;
    bool has_words = false;
    Point centre() const { return {box.x + box.w / 2, box.y + box.h / 2}; }
  };
  struct Arrow {
    std::uint64_t transit = 0;
    Point from, to;
  };
  struct Caption {
    const SequenceStop* stop = nullptr;
    std::string text;
    Box box;
    bool covers_arrow = false;
  };

  SequenceFrame frame;
  // The clients in sight. If there are more of them than rows, the last row is shared.
  std::vector<std::uint64_t> clients;
  std::vector<Sign> signs;  // from left to right
  std::vector<Arrow> arrows;
  std::vector<Caption> captions;

  std::optional<float> y_of(sim::Endpoint row) const;
};
SequencePlan plan_sequence(const SequenceModel& model, const SequenceFrame& frame,
                           const TextMeasure& measure);

}  // namespace scene

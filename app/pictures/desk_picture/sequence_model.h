// The data of the sequence diagram. It takes each fact only once, so the cost of a frame does not
// grow with the run.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "app/pictures/desk_picture/sequence_labels.h"
#include "app/pictures/desk_picture/sequence_lines.h"
#include "app/pictures/desk_picture/sequence_stops.h"
#include "app/simulation/analysis/traffic.h"

namespace scene {

// A fault or a repair of the network or of a disk.
struct SequenceCommand {
  std::uint64_t next_fact = 1;  // the id of its first fact, or else of the first one after it
  sim::Instant at;
  std::string text;
  bool repairs = false;
  Target target{};
};

struct SequenceSource {
  const std::deque<sim::Fact>& facts;
  const sim::ClusterView& view;
  bool is_whole = true;  // the facts reach back to the beginning of the run
  bool is_trace = false;
  std::vector<SequenceCommand> commands{};        // since the last update, in order
  std::function<bool(const sim::Fact&)> hides{};  // optional; true for facts that get no label
};

class SequenceModel {
 public:
  // False after a rewind, and if facts were left out. A new model is needed then.
  bool is_continued_by(const std::deque<sim::Fact>& facts) const;
  // Adds the new facts, and forgets those that the source no longer holds.
  void update(const SequenceSource& source);

  const analysis::Traffic& traffic() const { return traffic_; }
  const Lifelines& lines() const { return lines_; }
  const SequenceStops& stops() const { return stops_; }
  SequenceStops& stops() { return stops_; }
  // Returns the key at which the arrow of a message starts. There may be no stop with that key.
  StopKey origin_of(const analysis::Transit& transit) const;
  // The two sentences in the fold between these instants. The second may be empty.
  std::vector<words::Phrase> fold_words(sim::Instant from, sim::Instant to) const;

 private:
  void add_command(const SequenceCommand& command);

  analysis::Traffic traffic_;
  Lifelines lines_;
  SequenceStops stops_;
  LabelMemory memory_;
  std::uint64_t last_fact_ = 0;
  StopKey last_command_ = 0;
};

}  // namespace scene

// Keeps the sequence diagram of a session or a trace up to date, for the window and the exports.
#pragma once

#include <memory>

namespace explain {
class Trace;
}
namespace lesson {
class Covers;
}
namespace scene {
class SequenceDiagram;
}
namespace session {
class Session;
}

namespace presenting {

// It notices a rewind. Another run or another branch needs a new reading.
class SequenceReading {
 public:
  SequenceReading();
  SequenceReading(SequenceReading&&) noexcept;
  SequenceReading& operator=(SequenceReading&&) noexcept;
  ~SequenceReading();

  // The cost is proportional to the number of new facts. The result is valid until the next call.
  scene::SequenceDiagram& read(session::Session& session, const lesson::Covers& covers);
  scene::SequenceDiagram& read(const explain::Trace& trace);

 private:
  struct State;
  std::unique_ptr<State> state_;  // null before the first call
};

}  // namespace presenting

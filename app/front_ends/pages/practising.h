// The page Practice: one problem about drawn logs after another.
#pragma once

#include <memory>
#include <optional>

#include "app/front_ends/pages/live.h"
#include "app/front_ends/pages/page.h"
#include "app/teaching/exercises/practice.h"

namespace pages {

inline constexpr std::string_view kPracticePage = "practice";
Result<Page> practice_page(const Site& site);

// The acts:
//   level N   begins with problems of this level; 0 returns to the choice of levels
//   move N    chooses the Nth option, counted from 0
//   run       plays the run that decides the problem
//   logs      returns from that run to the drawn logs
//   next
class Practising final : public Live {
 public:
  // `measure` and `memory` must outlive the result.
  static Result<std::unique_ptr<Practising>> begin(std::uint64_t seed,
                                                   const scene::TextMeasure& measure,
                                                   progress::Memory& memory);

  session::Session& session() override { return session_; }
  Status act(std::string_view line) override;
  std::string kept() override;
  Frame frame(double seconds, const Room& room) override;

  // Null while the reader chooses a level.
  const exercises::Practice* practice() const { return practice_ ? &*practice_ : nullptr; }

 private:
  Practising(session::Session session, std::uint64_t seed, const scene::TextMeasure& measure,
             progress::Memory& memory);
  Status play(const exercises::Practice& practice);

  session::Session session_;  // the last deciding run
  std::uint64_t seed_;
  const scene::TextMeasure& measure_;
  progress::Memory& memory_;
  std::optional<exercises::Practice> practice_;
  Canvas canvas_;
  std::optional<presenting::Movement> movement_;  // while the run is shown instead of the logs
};

}  // namespace pages

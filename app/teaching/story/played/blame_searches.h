// Keeps the searches of blame.h for one run, so that a caller can finish long ones in slices. The
// caller then drafts the run again, and that draft finds their results here.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "app/checking/experiment/search.h"

namespace story {

class BlameSearches {
 public:
  // The event and the property of the point that a search is about. Empty for the whole run.
  using Subject = std::pair<std::uint64_t, std::optional<check::Property>>;

  // Returns the earlier search about this subject, or else keeps `fresh`.
  experiment::Search& keep(const Subject& subject, std::unique_ptr<experiment::Search> fresh) {
    return *searches_.try_emplace(subject, std::move(fresh)).first->second;
  }
  // Returns a search that has not ended, or null.
  experiment::Search* unfinished() const {
    for (const auto& [subject, search] : searches_) {
      if (search->finding().state == experiment::SearchState::kRunning) return search.get();
    }
    return nullptr;
  }

 private:
  std::map<Subject, std::unique_ptr<experiment::Search>> searches_;
};

}  // namespace story

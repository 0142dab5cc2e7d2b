// The pages of the right pane. A new one needs an enumerator, a row of kPages, and a case in
// features/watch/pages/right_pane.cc.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string_view>

#include "app/support/words/tr.h"

namespace ui {

enum class Page : std::uint8_t { kLogs, kNode, kMoments, kChecks, kFaults, kProgram };

// The page of a node's context menu that lists the action.
enum class NodePage : std::uint8_t { kNone, kFirst, kCrash, kDisk, kMembers };

// The condition under which a page has a tab.
enum class Tab : std::uint8_t {
  kAlways,
  kWithLogsAside,  // when the logs have no room below the stage
  kNever,
  kWithProgram  // when the nodes run the user's own program
};

struct PageInfo {
  Page page;
  Tab tab;
  std::string_view name;  // used by lessons, and for the ImGui window
  const char* title;      // for tr()
};
inline constexpr PageInfo kPages[] = {
    {Page::kLogs, Tab::kWithLogsAside, "logs", words::tr_later("Logs")},
    {Page::kNode, Tab::kAlways, "node", words::tr_later("Node")},
    {Page::kMoments, Tab::kAlways, "moments", words::tr_later("Moments")},
    {Page::kChecks, Tab::kAlways, "checks", words::tr_later("Checks")},
    {Page::kFaults, Tab::kNever, "faults_page", words::tr_later("Faults")},
    {Page::kProgram, Tab::kWithProgram, "program", words::tr_later("Your program")},
};

// The rows are in the order of the enum.
static_assert([] {
  for (std::size_t i = 0; i < std::size(kPages); ++i) {
    if (kPages[i].page != static_cast<Page>(i)) return false;
  }
  return true;
}());

constexpr const PageInfo& info(Page page) { return kPages[static_cast<std::size_t>(page)]; }

// Finds a page by the name that lessons use, such as "checks", or by the name of one of its
// parts, such as "disk". Only pages with a tab are found.
std::optional<Page> page_named(std::string_view name);

}  // namespace ui

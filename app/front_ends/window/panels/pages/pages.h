// The pages of the right pane. To add a page, give it its own file. Then add an enumerator, a draw
// function and a row of kPages to this header.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string_view>

#include "app/support/words/tr.h"

namespace scene {
struct Box;
}

namespace ui {

class Column;
struct PanelContext;

enum class Page : std::uint8_t {
  kLogs,
  kInspector,
  kStore,
  kDisk,
  kClients,
  kChecks,
  kEvents,
  kFaults,
  kProgram
};

using DrawPage = void (*)(PanelContext& c, Column& page);
void draw_inspector(PanelContext& c, Column& page);
void draw_store(PanelContext& c, Column& page);
void draw_disk(PanelContext& c, Column& page);
void draw_clients(PanelContext& c, Column& page);
void draw_checks(PanelContext& c, Column& page);
void draw_faults(PanelContext& c, Column& page);
void draw_program(PanelContext& c, Column& page);
// These two open their own panes inside the box.
void draw_logs(PanelContext& c, const scene::Box& box);
void draw_events(PanelContext& c, const scene::Box& box);

// The condition under which a page has a tab.
enum class Tab : std::uint8_t {
  kAlways,
  kInSmallWindow,  // a wide window shows the page above the tabs
  kWithLogsAside,  // when the logs have no room below the stage
  kNever,
  kWithProgram  // when the nodes run the user's own program
};

struct PageInfo {
  Page page;
  Tab tab;
  std::string_view name;  // used by lessons, and for the ImGui window
  const char* title;      // for tr()
  DrawPage draw = nullptr;
  void (*fill)(PanelContext& c, const scene::Box& box) = nullptr;  // used if `draw` is null
};
inline constexpr PageInfo kPages[] = {
    {Page::kLogs, Tab::kWithLogsAside, "logs", words::tr_later("Logs"), nullptr, draw_logs},
    {Page::kInspector, Tab::kInSmallWindow, "inspector", words::tr_later("Inspector"),
     draw_inspector},
    {Page::kStore, Tab::kAlways, "store", words::tr_later("Store"), draw_store},
    {Page::kDisk, Tab::kAlways, "disk", words::tr_later("Disk"), draw_disk},
    {Page::kClients, Tab::kAlways, "clients", words::tr_later("Clients"), draw_clients},
    {Page::kChecks, Tab::kAlways, "checks", words::tr_later("Checks"), draw_checks},
    {Page::kEvents, Tab::kAlways, "events", words::tr_later("Events"), nullptr, draw_events},
    {Page::kFaults, Tab::kNever, "faults_page", words::tr_later("Faults"), draw_faults},
    {Page::kProgram, Tab::kWithProgram, "program", words::tr_later("Your program"), draw_program},
};

// The rows are in the order of the enum.
static_assert([] {
  for (std::size_t i = 0; i < std::size(kPages); ++i) {
    if (kPages[i].page != static_cast<Page>(i)) return false;
  }
  return true;
}());

constexpr const PageInfo& info(Page page) { return kPages[static_cast<std::size_t>(page)]; }

// Finds a page by the name that lessons use, such as "disk". Only pages with a tab are found.
std::optional<Page> page_named(std::string_view name);

}  // namespace ui

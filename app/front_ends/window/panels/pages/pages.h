// The pages of the right pane. A new one is a value, a function and a row here, and its own file.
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

class Surface;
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

// These draw from `y` on into the surface, and return the height used,
float draw_chosen(PanelContext& c, Surface& s, float y);
float draw_store(PanelContext& c, Surface& s, float y);
float draw_disk(PanelContext& c, Surface& s, float y);
float draw_clients(PanelContext& c, Surface& s, float y);
float draw_checks(PanelContext& c, Surface& s, float y);
float draw_faults(PanelContext& c, Surface& s, float y);
// and these are long enough for a pane of their own.
void draw_logs(PanelContext& c, const scene::Box& box);
void draw_events(PanelContext& c, const scene::Box& box);
void draw_program(PanelContext& c, const scene::Box& box);

// When a page has a tab: in a wide window the inspector lies above the others, and the logs have a
// place of their own unless the stage needs it. The last is there while nodes run the user's own.
enum class Tab : std::uint8_t { kAlways, kInSmallWindow, kWithLogsAside, kNever, kWithProgram };

struct PageInfo {
  Page page;
  Tab tab;
  std::string_view name;  // in lessons, and of its pane
  const char* title;      // for tr()
  float (*draw)(PanelContext& c, Surface& s, float y) = nullptr;
  float top = 0;                                                   // where that begins
  void (*fill)(PanelContext& c, const scene::Box& box) = nullptr;  // instead of it
};
inline constexpr PageInfo kPages[] = {
    {Page::kLogs, Tab::kWithLogsAside, "logs", words::tr_later("Logs"), nullptr, 0, draw_logs},
    {Page::kInspector, Tab::kInSmallWindow, "inspector", words::tr_later("Inspector"), draw_chosen},
    {Page::kStore, Tab::kAlways, "store", words::tr_later("Store"), draw_store, 8},
    {Page::kDisk, Tab::kAlways, "disk", words::tr_later("Disk"), draw_disk, 8},
    {Page::kClients, Tab::kAlways, "clients", words::tr_later("Clients"), draw_clients, 8},
    {Page::kChecks, Tab::kAlways, "checks", words::tr_later("Checks"), draw_checks, 8},
    {Page::kEvents, Tab::kAlways, "events", words::tr_later("Events"), nullptr, 0, draw_events},
    {Page::kFaults, Tab::kNever, "faults_page", words::tr_later("Faults"), draw_faults},
    {Page::kProgram, Tab::kWithProgram, "program", words::tr_later("Your program"), nullptr, 0,
     draw_program},
};

// Each stands at the place of its value.
static_assert([] {
  for (std::size_t i = 0; i < std::size(kPages); ++i) {
    if (kPages[i].page != static_cast<Page>(i)) return false;
  }
  return true;
}());

constexpr const PageInfo& info(Page page) { return kPages[static_cast<std::size_t>(page)]; }

// "disk", as a lesson names it; nullopt: it names none that has a tab of its own.
std::optional<Page> page_named(std::string_view name);

}  // namespace ui

// How the lists of lessons are divided, in the window and on the web.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "app/support/words/tr.h"

namespace lesson {

// A lesson keeps its number, because stored progress names it. So one that was added later may
// stand elsewhere in the course. Returns the path by which a lesson is sorted and put in a chapter.
inline std::string listed_as(std::string path) {
  constexpr std::string_view kAfterFigure8 = "48-what-etcd-does-differently.md";
  if (path.ends_with(kAfterFigure8)) path.replace(path.size() - kAfterFigure8.size(), 2, "10");
  return path;
}

// A chapter has the numbers up to `last`.
struct Chapter {
  std::uint64_t last;
  const char* title;
};
inline constexpr std::array<Chapter, 7> kChapters = {
    {{5, words::tr_later("A leader and its log")},
     {10, words::tr_later("A broken network")},
     {14, words::tr_later("Disks and clients")},
     {20, words::tr_later("Late, lost and twice")},
     {25, words::tr_later("Changing the members")},
     {29, words::tr_later("The paper, closely")},
     {UINT64_MAX, words::tr_later("Your own Raft")}}};

// The playlists that come with the program, without ".playlist".
inline constexpr std::array<const char*, 4> kPlaylists = {"lecture", "fault-tolerance", "running",
                                                          "lab"};

}  // namespace lesson

// The course: its chapters, their lessons, and the puzzles that follow each lesson. The window and
// the site both show it.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "app/teaching/lesson/front_matter.h"

namespace lesson {

// A lesson or a puzzle of the course.
struct Station {
  std::string path, name;
  std::uint64_t number = 0;
  bool is_puzzle = false;
  FrontMatter front;

  const std::string& short_title() const;
  const std::string& idea() const;
};

struct Chapter {
  std::string title, question;
  std::vector<Station> stations;  // each puzzle stands after its lesson
};

// Reads the course in the current language. The first chapter has the basics. It leaves out what
// the folders lack.
std::vector<Chapter> read_course(const std::string& lessons, const std::string& puzzles);
// True for the last lesson of a chapter.
bool ends_chapter(const std::string& path);

// A lesson keeps its number, because stored progress names it. So one that was added later may
// stand elsewhere in the course. Returns the path by which a lesson is sorted.
std::string listed_as(std::string path);

// The playlists that come with the program, without ".playlist".
inline constexpr std::array<const char*, 4> kPlaylists = {"lecture", "fault-tolerance", "running",
                                                          "lab"};

}  // namespace lesson

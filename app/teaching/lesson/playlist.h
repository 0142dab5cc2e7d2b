// A playlist describes a lecture. Each line is one scene, and begins with its length in minutes.
//
//   title: A first lecture
//   3  What may be lost when a server burns?
//   8  01-first-election.md
//   7? 07-heal.md omit 4,5?,6  Healing
//   3  sites.png  Our three data centres
//      text: - Any two of them are a **majority**.
//      notes: Ask which one failed last year.
//   5  figure-8.raftrec at bookmark:the question
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"

namespace lesson {

inline constexpr std::size_t kMaxPlaylistBytes = 64 << 10;
inline constexpr std::size_t kMostScenes = 200;

struct Scene {
  std::size_t line = 0;
  std::uint64_t minutes = 0;
  bool optional = false;  // `?`: the lecturer may skip it when time runs short
  std::string file;       // relative to the playlist's folder; empty: the lecturer only talks
  std::size_t step = 0;   // from `step N`, for a lesson; 0: the first step
  std::vector<std::size_t> omitted;  // from `omit 3,5`: steps that pass without a press, from 1
  std::string at;                    // from `at TARGET`, for a run; empty: the run's beginning
  std::string title;                 // as written; if empty, load_playlist() fills it in
  // From `omit 5?`: steps whose questions show only their result and reason, from 1.
  std::vector<std::size_t> unasked{};
  std::string shipped{};  // the lesson's path, if it is not beside the playlist but in the program
  // Only a slide has these. Both are Markdown, from its `text:` and `notes:` lines.
  std::string text{}, notes{};

  bool is_picture() const;                                        // `file` is a PNG or JPEG file
  bool is_slide() const { return file.empty() || is_picture(); }  // it shows no run
  bool operator==(const Scene&) const = default;
};

struct Playlist {
  std::string file;  // the path to show in errors
  std::string title;
  std::vector<Scene> scenes;  // one or more
  // "FILE:LINE: …" for each title that looks like a missing file.
  std::vector<std::string> warnings{};
  std::uint64_t minutes() const;
};

// Errors: kInvalidArgument, "FILE:LINE: …".
Result<Playlist> parse_playlist(std::string_view text, const std::string& file);
// Reads a playlist, checks that all its files exist, and gives each scene a title.
Result<Playlist> load_playlist(const std::string& path);
// Returns the path of a scene's file. REQUIRES: the scene has a file.
std::string path_of(const Playlist& playlist, const Scene& scene);

}  // namespace lesson

// The web pages of lessons and puzzles, their lists, and the start page. Their text is complete
// without a script. app/front_ends/web/pack.py puts each into the frame that all pages share.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "raft/result.h"

namespace progress {
class Memory;
}

namespace pages {

class Live;

struct Page {
  std::string name;  // "start", "lessons/index", "puzzles/01-polite-voter"
  std::string title, description;
  std::string body;     // HTML
  std::string preview;  // SVG, for links to the page
};

// What the writers of pages share.
struct Site {
  const scene::TextMeasure& measure;
  std::string root;    // leads from the page to the site's folder
  std::string name{};  // of the page; empty for an author's own lesson, which belongs to no site
};

// Lists the names of all pages.
std::vector<std::string> page_names();
// Writes a page in the current language. Errors: kNotFound, or those of article().
Result<Page> page_named(const std::string& name, const scene::TextMeasure& measure);
// Writes the page of a lesson or puzzle. Errors: the file cannot be read or played.
Result<Page> article(const std::string& path, const Site& site);
// Returns raftarium.html with the lesson or puzzle as its page.
Result<std::string> article_file(const std::string& path);

// Starts the live part of an article. `text` is its file, which the page carries. `measure` and
// `memory` must outlive the result.
Result<std::unique_ptr<Live>> live_article(std::string_view text, const std::string& name,
                                           const scene::TextMeasure& measure,
                                           progress::Memory& memory);

}  // namespace pages

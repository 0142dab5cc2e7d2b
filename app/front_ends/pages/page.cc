#include "app/front_ends/pages/page.h"

#include <algorithm>

#include "app/export/font_files.h"
#include "app/export/page.h"
#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/practising.h"
#include "app/front_ends/pages/shell.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"

namespace pages {
namespace {

// Replaces what stands between two marks. Returns false if they are missing.
bool replace_between(std::string& html, std::string_view open, std::string_view close,
                     const std::string& by) {
  const std::size_t begin = html.find(open);
  const std::size_t end =
      begin == std::string::npos ? begin : html.find(close, begin + open.size());
  if (end == std::string::npos) return false;
  html.replace(begin + open.size(), end - begin - open.size(), by);
  return true;
}

}  // namespace

std::vector<std::string> page_names() {
  std::vector<std::string> names = {"start", std::string(kPracticePage)};
  for (const std::string folder : {"lessons", "puzzles"}) {
    names.push_back(folder + "/index");
    for (const std::string& path : files_in(folder))
      names.push_back(folder + "/" + lesson::name_of(path));
  }
  return names;
}

Result<Page> page_named(const std::string& name, const scene::TextMeasure& measure) {
  const std::string file = file_of(name), folder = name.substr(0, name.find('/'));
  Site site{measure, "", name};
  for (auto depth = std::count(file.begin(), file.end(), '/'); depth > 0; --depth)
    site.root += "../";
  if (name == "start") return start_page(site);
  if (name == kPracticePage) return practice_page(site);
  if (name == "lessons/index" || name == "puzzles/index") return list_page(folder, site);
  for (const std::string& path : files_in(folder)) {
    const auto number = lesson::number_of(path);
    const std::string found = folder + "/" + lesson::name_of(path);
    if (found != name && !(number && folder + "/" + std::to_string(*number) == name)) continue;
    site.name = found;
    return article(path, site);
  }
  return Error{Code::kNotFound, words::tr("There is no page {1}.", name)};
}

Result<std::string> article_file(const std::string& path) {
  RAFT_TRY_ASSIGN(const std::unique_ptr<scene::TextMeasure> measure, exporter::load_text_measure());
  RAFT_TRY_ASSIGN(const Page page, article(path, {*measure, ""}));
  RAFT_TRY_ASSIGN(std::string html, exporter::read_program_page());
  // These marks must match app/front_ends/web/page/page.html.
  const std::string about = element("title", "", escaped(page.title)) + "<meta" +
                            attribute("name", "description") +
                            attribute("content", page.description) + ">";
  if (!replace_between(html, "<html lang=\"", "\"",
                       std::string(words::language_name(words::language()))) ||
      !replace_between(html, "<!--about-->", "<!--/about-->", about) ||
      !replace_between(html, "<!--page-->", "<!--/page-->", page.body))
    return Error{Code::kIo,
                 "raftarium.html has no place for a lesson; build it again with scripts/web"};
  return html;
}

}  // namespace pages

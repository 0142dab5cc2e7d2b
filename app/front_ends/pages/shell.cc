#include "app/front_ends/pages/shell.h"

#include "app/front_ends/pages/free_play.h"
#include "app/front_ends/pages/html.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/puzzle/library.h"

namespace pages {
namespace {

using words::tr;

std::string other_language_html(const Site& site) {
  if (site.name.empty()) return "";
  const bool chinese = words::language() == words::Language::kChinese;
  const words::LanguageScope other(chinese ? words::Language::kEnglish : words::Language::kChinese);
  return element("a", link_to(site.root, site.name) + attribute("lang", chinese ? "en" : "zh"),
                 chinese ? "English" : "中文");
}

std::string first_of(const std::string& folder, std::string_view sign, const std::string& label) {
  const std::vector<std::string> files = files_in(folder);
  if (files.empty()) return "";
  return element(
      "a", link_to("", folder + "/" + lesson::name_of(files.front())) + attribute("class", folder),
      icon(sign) + text_in("span", "", label) +
          text_in("small", "", tr("{1} minutes", lesson::front_matter_of(files.front()).minutes)) +
          icon("right"));
}

// Only the site has these pages. In a single file, the window's Help has the manual.
std::string manual_link_html(const Site& site) {
  return element("a", attribute("href", site.root + "manual/index.html") + " data-on-site",
                 escaped(tr("Manual")));
}

std::string start_bar(const Site& site) {
  const std::string menu = button({"new", "", tr("Start again")}) +
                           element("button", attribute("data-copy", tr("Web address copied")),
                                   escaped(tr("Copy web address"))) +
                           element("a", link_to("", "lessons/index"), escaped(tr("All lessons"))) +
                           element("a", link_to("", "start", "&window") + " data-moment",
                                   escaped(tr("Open the full program"))) +
                           manual_link_html(site) + other_language_html(site);
  return element("header", attribute("class", "bar"),
                 element("h1", "", icon("logo") + text_in("span", "", "Raftarium")) +
                     part("span", "standing") + other_language_html(site) +
                     element("details", attribute("class", "more"),
                             element("summary", attribute("aria-label", tr("More")), icon("more")) +
                                 element("div", "", menu)));
}

std::string tabs_html() {
  const auto link = [](const char* page, const char* sign, const std::string& label) {
    return element("a", link_to("", page), icon(sign) + text_in("span", "", label));
  };
  return element("nav", attribute("class", "tabs"),
                 button({"cluster", "ring", tr("Cluster")}) + button({"logs", "logs", tr("Logs")}) +
                     link("lessons/index", "book", tr("Learn")) +
                     link("puzzles/index", "election", tr("Puzzles")));
}

}  // namespace

std::vector<std::string> files_in(std::string_view folder) {
  auto files =
      lesson::lessons_in(folder == "lessons" ? lesson::lessons_folder() : puzzle::puzzles_folder(),
                         words::language() == words::Language::kChinese);
  return files ? *std::move(files) : std::vector<std::string>{};
}

std::string page_element(std::string_view kind, const Site& site, const std::string& html) {
  return element("div",
                 attribute("id", "page") + attribute("class", kind) +
                     attribute("lang", words::language_name(words::language())) +
                     attribute("data-name", site.name) +
                     attribute("data-state", kind == "start" ? "first" : ""),
                 html);
}

std::string bar_html(const Site& site, const std::string& more_html) {
  const auto link = [&site](const std::string& page, const std::string& label) {
    return element(
        "a",
        link_to(site.root, page) + (page == site.name ? attribute("aria-current", "page") : ""),
        escaped(label));
  };
  // The site's front door leads on to the lesson that the reader has not finished.
  const std::string home =
      element("a", link_to(site.root, "start", "&learn") + attribute("class", "home"),
              icon("logo") + text_in("span", "", "Raftarium"));
  return element(
      "header", attribute("class", "bar"),
      element("nav", "",
              home + link("lessons/index", tr("Lessons")) + link("puzzles/index", tr("Puzzles")) +
                  link("practice", tr("Practice")) + manual_link_html(site)) +
          more_html + other_language_html(site));
}

std::string stage_html(const std::string& still) {
  return part("div", "stage",
              element("div", R"( id="picture" aria-hidden="true")", still) +
                  part("div", "handles")) +
         part("p", "note") + element("p", R"( id="said" class="unseen" role="status")", "");
}

std::string share_html() {
  return R"(<input id="share" type="range" max="1000" value="1000" step="10")" +
         attribute("aria-label", tr("Time")) + ">";
}

std::string preview_of(const Site& site, session::Session& session, Look look) {
  look.ring = !look.logs;
  return Canvas(site.measure).draw(session, {.w = 600, .h = 315}, look);
}

Result<Page> start_page(const Site& site) {
  const progress::Memory nothing;
  RAFT_TRY_ASSIGN(const std::unique_ptr<FreePlay> play, FreePlay::begin(site.measure, nothing));
  const Room room{.w = 390, .h = 340};
  Frame frame = play->frame(0, room);
  const std::string about =
      tr("Five servers keep the same data with Raft. They really run in this program.");
  const std::string ways =
      element("nav", attribute("class", "ways") + attribute("aria-label", tr("Learn")),
              part("div", "go-on") + first_of("lessons", "book", tr("First lesson")) +
                  first_of("puzzles", "election", tr("First puzzle")));
  const std::string time =
      element("div", attribute("class", "time"),
              element("div", attribute("class", "tape"),
                      element("div", R"( id="tape" aria-hidden="true")", "") + share_html()) +
                  part("div", "time"));
  const std::string main = text_in("p", "about", about) +
                           stage_html(still_html(site.measure, play->session(), room, {})) +
                           part("div", "words", frame.parts["words"]) + ways + time +
                           element("section", R"( id="sheet" aria-labelledby="sheet-name")", "");
  return Page{
      site.name, "Raftarium", about,
      page_element("start", site, start_bar(site) + element("main", "", main) + tabs_html()),
      preview_of(site, play->session(), {})};
}

}  // namespace pages

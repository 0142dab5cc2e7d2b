// The parts that pages share: the bar at the top, and the place of the cluster. Also the start
// page.
#pragma once

#include <string>

#include "app/front_ends/pages/live.h"
#include "app/front_ends/pages/page.h"

namespace pages {

// The element around a page. `kind` tells the page's script and style what it holds.
std::string page_element(std::string_view kind, const Site& site, const std::string& html);
// `more_html` stands at the right.
std::string bar_html(const Site& site, const std::string& more_html = {});
// `still` is what the page shows until it is live.
std::string stage_html(const std::string& still);
// The slider for time.
std::string share_html();
std::string preview_of(const Site& site, session::Session& session, Look look);

Result<Page> start_page(const Site& site);
// `folder` is "lessons" or "puzzles".
Result<Page> list_page(const std::string& folder, const Site& site);
// The files of that folder in the current language.
std::vector<std::string> files_in(std::string_view folder);

}  // namespace pages

// Draws what a file looks like, for the formats that are no pictures: web pages and text files.
// Each function replaces the list's content, and begins with the background.
#pragma once

#include <cstddef>
#include <string_view>

#include "app/export/options.h"
#include "app/pictures/scene/display_list.h"

namespace exporter {

// A long line is wrapped, so a text may have more pages than its lines suggest.
std::size_t text_pages(std::string_view text);
void draw_text_preview(scene::DisplayList& list, const scene::Theme& theme, std::string_view text,
                       std::size_t page);

// Draws the beginning of the JSON or the trace. It moves the session. Errors: those of run_json().
Status draw_data_preview(scene::DisplayList& list, const scene::Theme& theme,
                         session::Session& session, const Options& options, const Range& range);

// Draws a sketch of the web page with the page's own picture and words. A page that follows a story
// shows this scene, and the session moves there. Any other shows the session's moment. Errors:
// those of Session::seek().
Status draw_page_preview(scene::DisplayList& list, const scene::Theme& theme,
                         session::Session& session, const Options& options, std::size_t scene);

}  // namespace exporter

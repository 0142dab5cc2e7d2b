// The files that slides inherit from: the theme, the master with its layouts, and the notes master.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/export/pptx/package.h"
#include "app/pictures/scene/theme.h"

namespace exporter::pptx {

enum class Layout : std::uint8_t { kTitlePage, kTitleAndSentence, kTitleOnly };

// These paths are relative to the folder ppt.
inline constexpr const char* kMasterPath = "slideMasters/slideMaster1.xml";
inline constexpr const char* kNotesMasterPath = "notesMasters/notesMaster1.xml";
inline constexpr const char* kThemePath = "theme/theme1.xml";
std::string layout_path(Layout layout);

// The layouts have the ids after it. The standard allows none below it.
inline constexpr std::int64_t kMasterId = 2'147'483'648;
inline constexpr const char* kNotesSize = R"(<p:notesSz cx="6858000" cy="9144000"/>)";

// Both return the attributes of <p:ph> that tie a shape to its layout.
std::string_view headline_role(Layout layout);
std::string_view sentence_role(Layout layout);

// Returns the placeholder that shows a slide's number, which follows when the slide is moved.
std::string slide_number_xml(std::string_view identity, int number);

// Returns the style of a text box, as <a:lvl1pPr>.
std::string default_text_style();
void add_masters(Package& package, scene::Point slide, const scene::Theme& theme);
// Returns the file of a slide's notes. `paragraphs` has at least one <a:p>.
std::string notes_xml(const std::string& paragraphs);

}  // namespace exporter::pptx

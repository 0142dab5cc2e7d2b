#include "app/export/pptx/deck_writer.h"

#include <utility>

#include "app/export/pptx/fonts.h"
#include "app/export/pptx/masters.h"
#include "app/export/pptx/slide_xml.h"
#include "app/export/pptx/text_xml.h"
#include "app/support/characters/printable.h"
#include "app/support/characters/unicode.h"

namespace exporter::pptx {
namespace {

// Office keeps at most 255 characters of a title or of a section's name.
std::string property_text(std::string_view text) {
  return literal_for_office(characters::beginning(characters::printable(text), 255));
}

// They have no date and no author, so that the bytes repeat.
void add_properties(Package& package, Relationships& roots, const std::string& title, int slides) {
  const std::string head(kXmlDeclaration), schemas = "http://schemas.openxmlformats.org/";
  const std::string core =
      element("cp:coreProperties",
              attribute("xmlns:cp", schemas + "package/2006/metadata/core-properties") +
                  attribute("xmlns:dc", "http://purl.org/dc/elements/1.1/"),
              element("dc:title", "", escaped(property_text(title))));
  package.add("docProps/core.xml", "package.core-properties", head + core);
  roots.add("core-properties", "docProps/core.xml");
  const std::string more = element(
      "Properties", attribute("xmlns", schemas + "officeDocument/2006/extended-properties"),
      "<Application>Raftarium</Application>" + element("Slides", "", std::to_string(slides)));
  package.add("docProps/app.xml", "officedocument.extended-properties", head + more);
  roots.add("extended-properties", "docProps/app.xml");
}

void add_settings(Package& package, Relationships& of_deck) {
  const auto add = [&](const std::string& kind, std::string_view root,
                       std::string_view attributes) {
    package.add("ppt/" + kind + ".xml", "officedocument.presentationml." + kind,
                xml_file(root, attributes, ""));
    of_deck.add(kind, kind + ".xml");
  };
  add("presProps", "p:presentationPr", "");
  add("viewProps", "p:viewPr", "");
  // This is the id of the style that PowerPoint gives a new table.
  add("tableStyles", "a:tblStyleLst", R"( def="{5C22544A-7EE6-4342-B048-85BDC9FD1C3A}")");
}

}  // namespace

struct DeckWriter::State {
  struct Section {
    std::string name, slide_ids;
  };

  State(std::string name, scene::Point slide, const scene::Theme& colours)
      : title(std::move(name)), size(slide), theme(colours) {}

  std::string sections_xml() const {
    if (sections.size() < 2) return "";
    std::string xml;
    std::int64_t serial = 100'000'000'000;  // the last twelve digits of an id
    for (const Section& section : sections) {
      const std::string id = "{52414654-0000-4000-8000-" + std::to_string(++serial) + "}";
      xml += element("p14:section",
                     attribute("name", property_text(section.name)) + attribute("id", id),
                     element("p14:sldIdLst", "", section.slide_ids));
    }
    xml = element(
        "p14:sectionLst",
        attribute("xmlns:p14", "http://schemas.microsoft.com/office/powerpoint/2010/main"), xml);
    return element("p:extLst", "",
                   element("p:ext", R"( uri="{521415D9-36F7-43E2-AB2F-B90AF26B5E84}")", xml));
  }

  std::string title;
  scene::Point size;
  const scene::Theme& theme;
  DeckMeasure measure;
  scene::Parts parts;
  scene::DisplayList list{measure};
  Package package;
  Relationships relationships;
  int slides = 0;
  std::string slide_ids;
  std::vector<Section> sections;
};

DeckWriter::DeckWriter(std::string title, scene::Point size, const scene::Theme& theme)
    : state_(std::make_unique<State>(std::move(title), size, theme)) {
  state_->list.keep_parts(state_->parts);
  add_masters(state_->package, size, theme);
}

DeckWriter::~DeckWriter() = default;

scene::DisplayList& DeckWriter::list() { return state_->list; }

void DeckWriter::add_slide(const SlideWords& words) {
  constexpr int kFirstSlideId = 256;
  State& deck = *state_;
  const std::string id = number_attribute("id", kFirstSlideId + deck.slides);
  const std::string ending = std::to_string(++deck.slides) + ".xml", path = "slides/slide" + ending;
  Relationships of_slide;
  std::string xml =
      slide_xml({deck.list, words, deck.size, deck.theme, deck.slides}, deck.package, of_slide);
  if (!words.notes.empty()) {
    std::string paragraphs;
    for (const std::string& note : words.notes) paragraphs += plain_paragraph(note);
    Relationships of_notes;
    of_notes.add("notesMaster", std::string("../") + kNotesMasterPath);
    of_notes.add("slide", "../" + path);
    deck.package.add("ppt/notesSlides/notesSlide" + ending,
                     "officedocument.presentationml.notesSlide", notes_xml(paragraphs), of_notes);
    of_slide.add("notesSlide", "../notesSlides/notesSlide" + ending);
  }
  deck.package.add("ppt/" + path, "officedocument.presentationml.slide", std::move(xml), of_slide);
  deck.slide_ids +=
      empty_element("p:sldId", id + attribute("r:id", deck.relationships.add("slide", path)));
  // If a deck has sections, each slide must be in one.
  if (deck.sections.empty() || !words.section.empty())
    deck.sections.push_back({words.section.empty() ? deck.title : words.section, ""});
  deck.sections.back().slide_ids += empty_element("p14:sldId", id);
  deck.list.clear();
}

Result<std::string> DeckWriter::finish() {
  State& deck = *state_;
  const std::string master = attribute("r:id", deck.relationships.add("slideMaster", kMasterPath));
  const std::string notes =
      attribute("r:id", deck.relationships.add("notesMaster", kNotesMasterPath));
  deck.relationships.add("theme", kThemePath);
  add_settings(deck.package, deck.relationships);
  const Units units(deck.size);
  std::string xml =
      element("p:sldMasterIdLst", "",
              empty_element("p:sldMasterId", number_attribute("id", kMasterId) + master));
  xml += element("p:notesMasterIdLst", "", empty_element("p:notesMasterId", notes));
  xml += element("p:sldIdLst", "", deck.slide_ids);
  xml += empty_element("p:sldSz", number_attribute("cx", units.emu(deck.size.x)) +
                                      number_attribute("cy", units.emu(deck.size.y)));
  xml += kNotesSize + element("p:defaultTextStyle", "", default_text_style()) + deck.sections_xml();
  deck.package.add("ppt/presentation.xml", "officedocument.presentationml.presentation.main",
                   xml_file("p:presentation", "", xml), deck.relationships);
  Relationships roots;
  roots.add("officeDocument", "ppt/presentation.xml");
  add_properties(deck.package, roots, deck.title, deck.slides);
  return deck.package.finish(roots);
}

}  // namespace exporter::pptx

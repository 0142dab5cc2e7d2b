// Writes labels, paragraphs and tables as text that a teacher can edit.
#pragma once

#include <string>
#include <string_view>

#include "app/export/pptx/figures.h"
#include "app/export/pptx/package.h"
#include "app/export/pptx/xml.h"

namespace exporter::pptx {

// Returns <a:p> for a text that inherits its font and size.
std::string plain_paragraph(std::string_view text);

class TextXml {
 public:
  // Links are added to `relationships`. Text in the colour `ink` follows the deck's theme.
  TextXml(const Units& units, Relationships& relationships, scene::Color ink = {})
      : units_(units), relationships_(relationships), ink_(ink) {}

  // Both return the content of <p:txBody>. A label keeps its place in the box of its shape.
  std::string label(const Label& text, const scene::Box& shape) const;
  std::string prose(const scene::Prose& text) const;
  // Returns <a:tbl>.
  std::string table(const scene::ProseTable& grid) const;

 private:
  std::string run(const scene::ProseRun& text) const;
  std::string paragraphs(const scene::Prose& text) const;
  std::string cell(const scene::ProseCell& own, const scene::Box& box, const scene::Paint& above,
                   const scene::Paint& below) const;

  Units units_;
  Relationships& relationships_;
  scene::Color ink_;
};

}  // namespace exporter::pptx

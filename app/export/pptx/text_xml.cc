#include "app/export/pptx/text_xml.h"

#include <algorithm>
#include <charconv>

#include "app/export/pptx/chinese_fit.h"
#include "app/export/pptx/fonts.h"
#include "app/pictures/signs/brush.h"
#include "app/support/characters/unicode.h"

namespace exporter::pptx {
namespace {

// `attributes` and `children` are those of <a:rPr>.
std::string runs_xml(std::string_view text, const std::string& attributes,
                     std::string_view children) {
  const std::string style = element(
      "a:rPr", attribute("lang", has_chinese(text) ? "zh-CN" : "en-GB") + attributes, children);
  std::string xml;
  while (!text.empty()) {
    std::string piece(text.substr(0, text.find('\n')));
    // Only some programs read _x000D_ as a character. None does if it lies in two runs.
    if (const std::size_t at = find_office_escape(piece); at != std::string::npos)
      piece.resize(at + 1);
    text.remove_prefix(std::max<std::size_t>(1, piece.size()));
    std::replace(piece.begin(), piece.end(), '\t', ' ');
    xml += piece.empty() ? element("a:br", "", style)
                         : element("a:r", "", style + element("a:t", "", escaped(piece)));
  }
  return xml;
}

std::string alignment_of(scene::Anchor anchor) {
  if (anchor == scene::Anchor::kStart) return attribute("algn", "l");
  return attribute("algn", anchor == scene::Anchor::kMiddle ? "ctr" : "r");
}

// The text's middle lies `shift` away from the shape's middle.
std::string body_properties(const Units& units, bool wraps, scene::Point shift) {
  const std::string insets = number_attribute("lIns", units.extent(2 * shift.x)) +
                             number_attribute("tIns", units.extent(2 * shift.y)) +
                             number_attribute("rIns", units.extent(-2 * shift.x)) +
                             number_attribute("bIns", units.extent(-2 * shift.y));
  return element("a:bodyPr",
                 attribute("wrap", wraps ? "square" : "none") + insets + R"( anchor="ctr")",
                 "<a:noAutofit/>") +
         "<a:lstStyle/>";
}

// Writes the markers of successive paragraphs. PowerPoint counts on while `startAt` stays the same.
class Bullets {
 public:
  // Returns "" if the marker cannot be a bullet.
  std::string next(const scene::ProseParagraph& paragraph) {
    const std::string& marker = paragraph.marker;
    std::int16_t number = 0;
    std::from_chars(marker.data(), marker.data() + marker.size(), number);
    const bool follows = last_ > 0 && number == last_ + 1;
    // A second list that begins like the one before it would be taken for more of it.
    const bool counts =
        number > 0 && marker == std::to_string(number) + "." && (last_ == 0 || number != first_);
    if (!follows) first_ = number;
    last_ = counts ? number : 0;
    if (counts)
      return empty_element("a:buAutoNum",
                           R"( type="arabicPeriod")" + number_attribute("startAt", first_));
    if (marker.empty() || characters::bytes_at(marker, 0) != marker) return "";
    return empty_element("a:buFont", attribute("typeface", kSansFont)) +
           empty_element("a:buChar", attribute("char", marker));
  }

 private:
  int first_ = 0, last_ = 0;
};

// The height of a Chinese line depends on the computer's font, and code must stay on its
// highlights.
bool needs_exact_lines(const std::vector<scene::ProseRun>& runs) {
  bool chinese = false, code = !runs.empty();
  for (const scene::ProseRun& run : runs) {
    chinese = chinese || has_chinese(run.text);
    code = code && run.style.face == scene::Face::kMono;
  }
  return chinese || code;
}

}  // namespace

std::string plain_paragraph(std::string_view text) {
  constexpr const char* kGap = R"(<a:pPr><a:spcAft><a:spcPts val="600"/></a:spcAft></a:pPr>)";
  return element("a:p", "", kGap + runs_xml(text, "", ""));
}

std::string TextXml::run(const scene::ProseRun& text) const {
  const scene::Style& style = text.style;
  std::string attributes = number_attribute("sz", units_.font_size(style.size)) +
                           number_attribute("b", is_bold(style.weight) ? 1 : 0);
  if (style.italic) attributes += R"( i="1")";
  if (style.strike) attributes += R"( strike="sngStrike")";
  std::string children = style.color == ink_ ? "" : fill_xml(style.color);
  if (style.face == scene::Face::kMono) {
    attributes += R"( noProof="1")";
    children += empty_element("a:latin", attribute("typeface", kCodeFont));
  }
  if (const std::string id = relationships_.add_link(text.link); !id.empty())
    children += empty_element("a:hlinkClick", attribute("r:id", id));
  return runs_xml(text.text, attributes, children);
}

std::string TextXml::label(const Label& text, const scene::Box& shape) const {
  const scene::Point own = picture::centre_of(text.box), middle = picture::centre_of(shape);
  std::string xml = empty_element("a:pPr", alignment_of(text.anchor));
  for (const scene::ProseRun& one : text.runs) xml += run(one);
  return body_properties(units_, false, {own.x - middle.x, own.y - middle.y}) +
         element("a:p", "", xml);
}

std::string TextXml::paragraphs(const scene::Prose& text) const {
  // An empty cell must not make its row higher.
  if (text.paragraphs.empty()) return R"(<a:p><a:endParaRPr sz="1000"/></a:p>)";
  std::string xml;
  Bullets bullets;
  for (const scene::ProseParagraph& paragraph : text.paragraphs) {
    float size = paragraph.runs.empty() ? 10 : 0;
    for (const scene::ProseRun& one : paragraph.runs) size = std::max(size, one.style.size);
    std::string format, runs;
    if (needs_exact_lines(paragraph.runs))
      format += element("a:lnSpc", "", units_.spacing(text.line_height * size));
    if (!xml.empty()) format += element("a:spcBef", "", units_.spacing(paragraph.gap));
    const std::string bullet = bullets.next(paragraph);
    format += bullet.empty() ? "<a:buNone/>" : bullet;
    if (bullet.empty() && !paragraph.marker.empty() && !paragraph.runs.empty())
      runs += run({paragraph.marker + " ", paragraph.runs.front().style});
    for (const scene::ProseRun& one : paragraph.runs) runs += run(one);
    runs += empty_element("a:endParaRPr", number_attribute("sz", units_.font_size(size)));
    const std::int64_t indent = units_.extent(paragraph.indent);
    const std::string margins = number_attribute("marL", indent) +
                                number_attribute("indent", paragraph.marker.empty() ? 0 : -indent);
    xml += element("a:p", "", element("a:pPr", margins + alignment_of(text.anchor), format) + runs);
  }
  return xml;
}

std::string TextXml::prose(const scene::Prose& text) const {
  return body_properties(units_, true, {}) + paragraphs(fitted_with_gaps(text));
}

std::string TextXml::cell(const scene::ProseCell& own, const scene::Box& box,
                          const scene::Paint& above, const scene::Paint& below) const {
  const scene::Box& text = own.prose.paragraphs.empty() ? box : own.prose.box;
  // A column is as wide as its longest text. Smaller margins keep a rounding from wrapping that.
  const scene::Anchor anchor = own.prose.anchor;
  const float left = (text.x - box.x) * (anchor == scene::Anchor::kStart ? 1 : 0.5F);
  const float right = (box.right() - text.right()) * (anchor == scene::Anchor::kEnd ? 1 : 0.5F);
  const std::string margins = number_attribute("marL", units_.extent(left)) +
                              number_attribute("marR", units_.extent(right)) +
                              number_attribute("marT", units_.extent(text.y - box.y)) +
                              number_attribute("marB", 0);
  const std::string borders = line_xml("a:lnL", {}, units_) + line_xml("a:lnR", {}, units_) +
                              line_xml("a:lnT", above, units_) + line_xml("a:lnB", below, units_);
  return element("a:tc", "",
                 element("a:txBody", "",
                         "<a:bodyPr/><a:lstStyle/>" + paragraphs(fitted_with_gaps(own.prose))) +
                     element("a:tcPr", margins, borders + fill_xml(own.fill)));
}

std::string TextXml::table(const scene::ProseTable& grid) const {
  std::string columns, rows;
  for (const float width : grid.widths)
    columns += empty_element("a:gridCol", number_attribute("w", units_.extent(width)));
  scene::Box box{0, grid.corner.y, 0, 0};
  scene::Paint above;
  for (const scene::ProseRow& row : grid.rows) {
    box = {grid.corner.x, box.bottom(), 0, row.height};
    std::string cells;
    // PowerPoint asks for a repair unless each row has a cell for each column.
    for (std::size_t i = 0; i < grid.widths.size(); ++i) {
      box = {box.right(), box.y, grid.widths[i], box.h};
      cells += cell(i < row.cells.size() ? row.cells[i] : scene::ProseCell{}, box, above, row.rule);
    }
    rows += element("a:tr", number_attribute("h", units_.extent(row.height)), cells);
    above = row.rule;
  }
  return element("a:tbl", "",
                 R"(<a:tblPr firstRow="1"/>)" + element("a:tblGrid", "", columns) + rows);
}

}  // namespace exporter::pptx

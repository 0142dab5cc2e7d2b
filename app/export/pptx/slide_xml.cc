#include "app/export/pptx/slide_xml.h"

#include <algorithm>
#include <optional>
#include <span>

#include "app/export/pptx/clipping.h"
#include "app/export/pptx/masters.h"
#include "app/export/pptx/shape_names.h"
#include "app/export/pptx/shape_xml.h"
#include "app/export/pptx/text_xml.h"
#include "app/pictures/signs/brush.h"
#include "app/support/characters/unicode.h"
#include "app/support/words/tr.h"

namespace exporter::pptx {
namespace {

// Screen readers skip a shape that has this extension.
constexpr std::string_view kDecorative =
    R"(<a:extLst><a:ext uri="{C183D7F6-B498-43B3-948B-1728B52AA6E4}"><adec:decorative)"
    R"( xmlns:adec="http://schemas.microsoft.com/office/drawing/2017/decorative" val="1"/>)"
    "</a:ext></a:extLst>";

class SlideComposer {
 public:
  SlideComposer(const DrawnSlide& slide, Package& package, Relationships& relationships)
      : slide_(slide),
        palette_(picture::palette_for(slide.theme)),
        page_{0, 0, slide.size.x, slide.size.y},
        units_(slide.size),
        package_(package),
        relationships_(relationships),
        figures_(figures_of(slide.list, page_)) {
    // A line that fills its box must not wrap if a program rounds its letters up.
    for (Figure& figure : figures_) {
      if (figure.kind == FigureKind::kProse) figure.box.w *= 1.005F;
    }
  }

  std::string xml() {
    const std::string background = take_background();
    const Figure* headline = first_prose_of(scene::PartKind::kHeadline);
    const Figure* sentence = first_prose_of(scene::PartKind::kSentence);
    Layout layout = sentence == nullptr ? Layout::kTitleOnly : Layout::kTitleAndSentence;
    if (slide_.words.title_page) layout = Layout::kTitlePage;
    relationships_.add("slideLayout", "../" + layout_path(layout));
    // Screen readers follow this order.
    std::string shapes = headline == nullptr
                             ? hidden_title(layout)
                             : placeholder(*headline, words::tr("Headline"), headline_role(layout));
    shapes += described_area();
    for (std::span<const Figure> rest = figures_; !rest.empty();) {
      const Figure& first = rest.front();
      std::size_t count = 1;
      while (first.owner != nullptr && count < rest.size() && rest[count].owner == first.owner)
        ++count;
      if (&first == sentence) {
        shapes += placeholder(first, words::tr("Sentence"), sentence_role(layout));
      } else if (&first != headline) {
        shapes += first.owner == nullptr ? unnamed(first) : named(rest.first(count));
      }
      rest = rest.subspan(count);
    }
    shapes += slide_number_xml(identity(words::tr("Slide number")), slide_.number);
    return xml_file("p:sld", "",
                    element("p:cSld", "", background + shape_tree(shapes)) + kMastersColours);
  }

 private:
  // The paper is no shape, so that a click on it selects nothing.
  std::string take_background() {
    if (figures_.empty()) return "";
    const Figure& first = figures_.front();
    if (first.kind != FigureKind::kRectangle || first.paint.stroke.visible() ||
        !first.label.runs.empty() || !picture::is_inside(page_, first.box))
      return "";
    const scene::Color paper = first.paint.fill;
    figures_.erase(figures_.begin());
    if (paper == palette_.paper) return "";
    return element("p:bg", "", element("p:bgPr", "", fill_xml(paper) + "<a:effectLst/>"));
  }

  const Figure* first_prose_of(scene::PartKind role) const {
    for (const Figure& one : figures_) {
      if (one.kind == FigureKind::kProse && one.owner == nullptr && one.role != nullptr &&
          one.role->kind == role)
        return &one;
    }
    return nullptr;
  }

  std::string identity(std::string_view name, const std::string& attributes = "",
                       std::string_view children = "") {
    constexpr std::size_t kLongestName = 60;
    return element(
        "p:cNvPr",
        number_attribute("id", ++last_id_) +
            attribute("name", literal_for_office(characters::beginning(name, kLongestName))) +
            attributes,
        children);
  }

  std::string described(std::string_view name, std::string_view description) {
    return identity(name, attribute("descr", literal_for_office(description)));
  }

  // Only the words around the picture follow the theme. In the picture, a colour means a term.
  TextXml text_for(const Figure& figure) const {
    return {units_, relationships_, figure.role != nullptr ? palette_.ink : scene::Color{}};
  }

  std::string placeholder(const Figure& figure, const std::string& name, std::string_view role) {
    return placeholder_xml(identity(name), role, units_.place(figure.box),
                           text_for(figure).prose(figure.words->prose));
  }

  // A slide without a headline still needs a title in the deck's outline.
  std::string hidden_title(Layout layout) {
    return placeholder_xml(identity(words::tr("Headline"), R"( hidden="1")"), headline_role(layout),
                           "", "<a:bodyPr/><a:lstStyle/>" + plain_paragraph(slide_.words.title));
  }

  // An image has the description itself. Otherwise a clear rectangle below the picture has it: in
  // one group with all the rest, a node could not be moved with one click.
  std::string described_area() {
    std::optional<scene::Box> area;
    for (const Figure& one : figures_) {
      if (one.kind == FigureKind::kImage) return "";
      if (one.role == nullptr) area = box_of_both(area.value_or(one.box), one.box);
    }
    if (!area || description_.empty()) return "";
    return shape_xml(units_, described(words::tr("Picture"), description_), {.box = *area}, "");
  }

  std::string shape(const std::string& own, const Figure& figure) {
    const TextXml text = text_for(figure);
    if (figure.kind == FigureKind::kImage)
      return image_xml(units_, own, figure,
                       relationships_.add("image", package_.add_image(figure.image)));
    if (figure.kind == FigureKind::kTable)
      return table_frame_xml(units_, own, figure.box, text.table(figure.words->table));
    if (figure.kind == FigureKind::kProse)
      return shape_xml(units_, own, figure, text.prose(figure.words->prose));
    return shape_xml(units_, own, figure,
                     figure.label.runs.empty() ? "" : text.label(figure.label, figure.box));
  }

  std::string unnamed(const Figure& figure) {
    const std::string name = figure_name(figure);
    if (figure.kind == FigureKind::kImage) return shape(described(name, description_), figure);
    const bool has_text = figure.words != nullptr || !figure.label.runs.empty();
    return shape(identity(name, "", has_text ? "" : kDecorative), figure);
  }

  std::string named(std::span<const Figure> figures) {
    const std::string name = owner_name(*slide_.list.parts(), figures), own = described(name, name);
    if (figures.size() == 1) return shape(own, figures.front());
    scene::Box box = figures.front().box;
    std::string shapes;
    for (const Figure& one : figures) {
      box = box_of_both(box, one.box);
      shapes += unnamed(one);
    }
    return group_xml(units_, own, box, shapes);
  }

  const DrawnSlide& slide_;
  const picture::Palette& palette_;
  scene::Box page_;
  Units units_;
  Package& package_;
  Relationships& relationships_;
  std::vector<Figure> figures_;
  std::string description_ = slide_.words.whole_description();
  int last_id_ = 1;
};

}  // namespace

std::string slide_xml(const DrawnSlide& slide, Package& package, Relationships& relationships) {
  return SlideComposer(slide, package, relationships).xml();
}

}  // namespace exporter::pptx

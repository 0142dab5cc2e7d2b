#include "app/export/pptx/masters.h"

#include <algorithm>

#include "app/export/pptx/fonts.h"
#include "app/export/pptx/xml.h"
#include "app/pictures/signs/palette.h"
#include "app/support/words/tr.h"

namespace exporter::pptx {
namespace {

using words::tr;

constexpr std::string_view kNotesRole = R"( type="body" idx="1")",
                           kThumbnailRole = R"( type="sldImg" idx="2")",
                           kNumberRole = R"( type="sldNum" idx="4")";
constexpr const char* kThemeBackground =
    R"(<p:bg><p:bgRef idx="1001"><a:schemeClr val="bg1"/></p:bgRef></p:bg>)";
constexpr int kAccents = 6;

bool has_dark_paper(const picture::Palette& palette) { return palette.paper.g < palette.ink.g; }

std::string colour_scheme(const scene::Theme& theme) {
  const picture::Palette& c = picture::palette_for(theme);
  const bool dark = has_dark_paper(c);
  std::string xml;
  const auto add = [&xml](const std::string& name, scene::Color color) {
    xml += element("a:" + name, "", colour_xml(color));
  };
  add("dk1", dark ? c.paper : c.ink);
  add("lt1", dark ? c.ink : c.paper);
  add("dk2", dark ? c.plate : c.second_ink);
  add("lt2", dark ? c.second_ink : c.plate);
  // A teacher who adds an entry finds the colours of the first terms in the palette.
  for (std::uint64_t term = 1; term <= kAccents; ++term)
    add("accent" + std::to_string(term), c.of({term}).fill);
  add("hlink", theme.accent);
  add("folHlink", theme.accent);
  return element("a:clrScheme", attribute("name", "Raftarium"), xml);
}

std::string theme_xml(const scene::Theme& theme) {
  const std::string name = attribute("name", "Raftarium");
  const std::string fonts = empty_element("a:latin", attribute("typeface", kSansFont)) +
                            empty_element("a:ea", attribute("typeface", kChineseFont)) +
                            empty_element("a:cs", attribute("typeface", kSansFont));
  // Each list of styles must have three entries.
  const auto styles = [](std::string_view list, const std::string& one) {
    return element(list, "", one + one + one);
  };
  const std::string fill = R"(<a:solidFill><a:schemeClr val="phClr"/></a:solidFill>)";
  const std::string formats =
      styles("a:fillStyleLst", fill) +
      styles("a:lnStyleLst", element("a:ln", R"( w="28575")", fill)) +
      styles("a:effectStyleLst", "<a:effectStyle><a:effectLst/></a:effectStyle>") +
      styles("a:bgFillStyleLst", fill);
  std::string xml = colour_scheme(theme);
  xml += element("a:fontScheme", name,
                 element("a:majorFont", "", fonts) + element("a:minorFont", "", fonts));
  xml += element("a:fmtScheme", name, formats);
  return xml_file("a:theme", name, element("a:themeElements", "", xml));
}

std::string colour_map(bool dark) {
  std::string map = dark ? R"( bg1="dk1" tx1="lt1" bg2="dk2" tx2="lt2")"
                         : R"( bg1="lt1" tx1="dk1" bg2="lt2" tx2="dk2")";
  for (int i = 1; i <= kAccents; ++i)
    map += attribute("accent" + std::to_string(i), "accent" + std::to_string(i));
  return empty_element("p:clrMap", map + R"( hlink="hlink" folHlink="folHlink")");
}

// Kerning is off, because the widths of fonts.h have none.
std::string level_style(int points, bool headline, std::string_view alignment = "l",
                        int level = 1) {
  constexpr int kLevelIndent = 457'200;
  const std::string font = headline ? "+mj-" : "+mn-";
  const std::string letters = R"(<a:solidFill><a:schemeClr val="tx1"/></a:solidFill>)" +
                              empty_element("a:latin", attribute("typeface", font + "lt")) +
                              empty_element("a:ea", attribute("typeface", font + "ea")) +
                              empty_element("a:cs", attribute("typeface", font + "cs"));
  const std::string type = number_attribute("sz", 100 * points) +
                           number_attribute("b", headline ? 1 : 0) + R"( kern="0")";
  return element(
      "a:lvl" + std::to_string(level) + "pPr",
      number_attribute("marL", (level - 1) * kLevelIndent) + attribute("algn", alignment) +
          R"( indent="0" eaLnBrk="1" latinLnBrk="0" hangingPunct="0")",
      R"(<a:lnSpc><a:spcPct val="100000"/></a:lnSpc><a:spcBef><a:spcPts val="0"/></a:spcBef>)"
      "<a:buNone/>" +
          element("a:defRPr", type, letters));
}

std::string master_identity(int id, const std::string& name) {
  return empty_element("p:cNvPr", number_attribute("id", id) + attribute("name", name));
}

std::string master_text(std::string_view style, std::string_view runs,
                        std::string_view anchor = "ctr") {
  return element(
             "a:bodyPr",
             R"( wrap="square" lIns="0" tIns="0" rIns="0" bIns="0")" + attribute("anchor", anchor),
             "<a:noAutofit/>") +
         element("a:lstStyle", "", style) + element("a:p", "", runs);
}

std::string prompt_run(const std::string& text) {
  return element("a:r", "", element("a:t", "", escaped(text)));
}

std::string number_field(const std::string& shown) {
  return element("a:fld", R"( id="{52414654-0000-4000-8000-000000000000}" type="slidenum")",
                 element("a:t", "", shown));
}

std::string layout_shapes(Layout layout, scene::Point slide) {
  // The boxes are in the class picture's units.
  const auto place = [slide](const scene::Box& box) {
    const float x = slide.x / 1280, y = slide.y / 720;
    return Units(slide).place({box.x * x, box.y * y, box.w * x, box.h * y});
  };
  const bool opens = layout == Layout::kTitlePage;
  std::string xml =
      placeholder_xml(master_identity(2, tr("Headline")), headline_role(layout),
                      opens ? place({112, 190, 1056, 180}) : place({56, 16, 1168, 88}),
                      master_text(opens ? level_style(54, true) : "", prompt_run(tr("Headline"))));
  if (layout != Layout::kTitleOnly) {
    xml += placeholder_xml(
        master_identity(3, tr("Sentence")), sentence_role(layout),
        opens ? place({112, 390, 1056, 100}) : place({56, 604, 1168, 96}),
        master_text(opens ? level_style(27, false) : "", prompt_run(tr("Sentence"))));
  }
  xml += placeholder_xml(master_identity(4, tr("Slide number")), kNumberRole,
                         place({1224, 690, 44, 22}),
                         master_text(level_style(12, false, "r"), number_field("#")));
  return shape_tree(xml);
}

std::string layout_xml(Layout layout, scene::Point slide) {
  std::string name = tr("Headline and sentence"), type = "tx";
  if (layout != Layout::kTitleAndSentence) {
    name = layout == Layout::kTitlePage ? tr("Title slide") : tr("Headline");
    type = layout == Layout::kTitlePage ? "title" : "titleOnly";
  }
  return xml_file(
      "p:sldLayout", attribute("type", type) + R"( preserve="1")",
      element("p:cSld", attribute("name", name), layout_shapes(layout, slide)) + kMastersColours);
}

void add_slide_master(Package& package, scene::Point slide, const scene::Theme& theme) {
  Relationships of_master, of_layout;
  of_layout.add("slideMaster", std::string("../") + kMasterPath);
  std::string layouts, levels;
  std::int64_t id = kMasterId;
  for (const Layout layout : {Layout::kTitlePage, Layout::kTitleAndSentence, Layout::kTitleOnly}) {
    package.add("ppt/" + layout_path(layout), "officedocument.presentationml.slideLayout",
                layout_xml(layout, slide), of_layout);
    const std::string target = of_master.add("slideLayout", "../" + layout_path(layout));
    layouts +=
        empty_element("p:sldLayoutId", number_attribute("id", ++id) + attribute("r:id", target));
  }
  of_master.add("theme", std::string("../") + kThemePath);
  package.add(std::string("ppt/") + kThemePath, "officedocument.theme", theme_xml(theme));
  for (int level = 1; level <= 5; ++level) levels += level_style(24, false, "l", level);
  std::string xml =
      element("p:cSld", "", kThemeBackground + layout_shapes(Layout::kTitleAndSentence, slide));
  xml += colour_map(has_dark_paper(picture::palette_for(theme)));
  xml += element("p:sldLayoutIdLst", "", layouts);
  xml += element("p:txStyles", "",
                 element("p:titleStyle", "", level_style(33, true)) +
                     element("p:bodyStyle", "", levels) +
                     element("p:otherStyle", "", default_text_style()));
  package.add(std::string("ppt/") + kMasterPath, "officedocument.presentationml.slideMaster",
              xml_file("p:sldMaster", "", xml), of_master);
}

void add_notes_master(Package& package, scene::Point slide) {
  // PowerPoint asks for a repair if two masters share a theme.
  package.add("ppt/theme/theme2.xml", "officedocument.theme", theme_xml(scene::light_theme()));
  Relationships relationships;
  relationships.add("theme", "../theme/theme2.xml");
  const Units points({960, 540});  // the page has 540 by 720 of them
  const float scale = std::min(432 / slide.x, 243 / slide.y);
  const scene::Box thumbnail{270 - scale * slide.x / 2, 60, scale * slide.x, scale * slide.y};
  const std::string shapes = placeholder_xml(master_identity(2, tr("Picture")), kThumbnailRole,
                                             points.place(thumbnail), "") +
                             placeholder_xml(master_identity(3, tr("Notes")), kNotesRole,
                                             points.place({54, 330, 432, 340}),
                                             master_text("", prompt_run(tr("Notes")), "t"));
  const std::string xml = element("p:cSld", "", kThemeBackground + shape_tree(shapes)) +
                          colour_map(false) + element("p:notesStyle", "", level_style(12, false));
  package.add(std::string("ppt/") + kNotesMasterPath, "officedocument.presentationml.notesMaster",
              xml_file("p:notesMaster", "", xml), relationships);
}

}  // namespace

std::string layout_path(Layout layout) {
  return "slideLayouts/slideLayout" + std::to_string(static_cast<int>(layout) + 1) + ".xml";
}

std::string_view headline_role(Layout layout) {
  return layout == Layout::kTitlePage ? R"( type="ctrTitle")" : R"( type="title")";
}

std::string_view sentence_role(Layout layout) {
  return layout == Layout::kTitlePage ? R"( type="subTitle" idx="1")" : R"( type="body" idx="1")";
}

std::string slide_number_xml(std::string_view identity, int number) {
  return placeholder_xml(
      identity, kNumberRole, "",
      "<a:bodyPr/><a:lstStyle/>" + element("a:p", "", number_field(std::to_string(number))));
}

std::string default_text_style() { return level_style(18, false); }

void add_masters(Package& package, scene::Point slide, const scene::Theme& theme) {
  add_slide_master(package, slide, theme);
  add_notes_master(package, slide);
}

std::string notes_xml(const std::string& paragraphs) {
  const std::string shapes =
      placeholder_xml(master_identity(2, tr("Picture")), kThumbnailRole, "", "") +
      placeholder_xml(master_identity(3, tr("Notes")), kNotesRole, "",
                      "<a:bodyPr/><a:lstStyle/>" + paragraphs);
  return xml_file("p:notes", "", element("p:cSld", "", shape_tree(shapes)) + kMastersColours);
}

}  // namespace exporter::pptx

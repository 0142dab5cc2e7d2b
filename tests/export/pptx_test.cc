// Tests the parts of the PowerPoint writer that a lesson hardly reaches. scripts/checks/decks reads
// whole decks.
#include <gmock/gmock.h>

#include <cmath>

#include "app/export/pptx/chinese_fit.h"
#include "app/export/pptx/figures.h"
#include "app/export/pptx/fonts.h"
#include "app/export/pptx/slide_xml.h"
#include "app/export/pptx/text_xml.h"
#include "app/support/files/image.h"

namespace exporter::pptx {
namespace {

using testing::HasSubstr;
using testing::Not;

class Pptx : public testing::Test {
 protected:
  static constexpr scene::Color kRed{255, 0, 0, 255};

  Pptx() { list.keep_parts(parts); }
  std::vector<Figure> figures() const { return figures_of(list, {0, 0, 960, 540}); }
  std::string xml(const SlideWords& words = {}) {
    return slide_xml({list, words, {960, 540}, scene::light_theme()}, package, relationships);
  }

  DeckMeasure measure;
  scene::Parts parts;
  scene::DisplayList list{measure};
  Package package;
  Relationships relationships;
};

TEST_F(Pptx, NestedClipsCutEachKindOfShape) {
  list.push_clip({100, 0, 500, 200});
  list.push_clip({0, 100, 200, 400});
  list.rect({50, 150, 100, 100}, 0, {.fill = kRed});
  list.circle(300, 150, 20, {.fill = kRed});
  list.circle(200, 150, 20, {.fill = kRed});
  list.path({{110, 150}, {110, 250}, {130, 250}, {130, 150}}, false, {.stroke = kRed});
  list.text(76, 120, "0123456789abc", {20, kRed, scene::Face::kMono});
  list.pop_clip();
  list.circle(300, 150, 20, {.fill = kRed});
  const std::vector<Figure> all = figures();
  ASSERT_EQ(all.size(), 6U);
  EXPECT_EQ(all[0].box, (scene::Box{100, 150, 50, 50}));
  EXPECT_EQ(all[1].kind, FigureKind::kPolygon);
  EXPECT_NEAR(all[1].box.w, 20, 0.01);
  EXPECT_EQ(all[2].box, (scene::Box{110, 150, 0, 50}));
  EXPECT_EQ(all[3].box, (scene::Box{130, 150, 0, 50}));
  EXPECT_EQ(all[4].label.runs.at(0).text, "23456789");
  EXPECT_EQ(all[5].kind, FigureKind::kEllipse);
}

TEST_F(Pptx, AnImageIsCroppedAndStoredOnce) {
  for (const float x : {-25.0F, 200.0F})
    list.image({x, 0, 100, 100}, std::make_shared<files::Image>(files::Image{{}, "photo", true}));
  EXPECT_THAT(xml(), HasSubstr(R"(<a:srcRect l="25000" t="0" r="0" b="0"/>)"));
  EXPECT_THAT(relationships.xml(), AllOf(HasSubstr("image1.jpeg"), Not(HasSubstr("image2"))));
}

TEST_F(Pptx, ALabelNeverSinksBelowWhatLayUnderIt) {
  for (const float x : {0.0F, 200.0F}) {
    list.rect({x, 0, 100, 40}, 0, {.fill = kRed});
    if (x > 0) list.rect({x, 0, 50, 40}, 0, {.fill = kRed});
    list.text(x + 50, 27, "x=1",
              {.size = 20, .color = kRed, .anchor = scene::Anchor::kMiddle, .strike = true});
  }
  const std::vector<Figure> all = figures();
  ASSERT_EQ(all.size(), 4U);
  EXPECT_TRUE(all[0].label.runs.at(0).style.strike);
  EXPECT_EQ(all[3].kind, FigureKind::kLabel);
}

TEST_F(Pptx, NumbersStayInTheRangesOfTheStandard) {
  list.rect({10, 10, -5, 5}, 0, {.fill = kRed});
  list.rect({NAN, 10, 5, 5}, 0, {.fill = kRed});
  list.rect({10, 10, 1e30F, 5}, 900, {.stroke = kRed, .width = 1e9F});
  list.text(10, 100, "tiny", {0.1F, kRed});
  EXPECT_EQ(figures().size(), 2U);
  EXPECT_THAT(xml(), AllOf(HasSubstr(R"(cx="12065000")"), HasSubstr("val 50000"),
                           HasSubstr(R"(w="20116800")"), HasSubstr(R"(sz="100")")));
}

TEST_F(Pptx, AFullLineShrinksOnlyIfItMixesChineseAndOtherLetters) {
  const auto size_of = [](const char* text) {
    const scene::ProseRun run{text, {.size = 20}};
    const scene::ProseParagraph line{.runs = {run}};
    return fitted_with_gaps({{0, 0, 103, 25}, {line}}).paragraphs[0].runs[0].style.size;
  };
  EXPECT_EQ(size_of("领导者当选"), 20);
  EXPECT_THAT(size_of("节点n1当选"), testing::FloatNear(18, 0.5F));
}

TEST_F(Pptx, AChineseLabelLosesItsBlankButAValueDoesNot) {
  list.text(10, 50, "任期 1", {20, kRed});
  list.text(10, 90, "x=值 1", {20, kRed, scene::Face::kMono});
  EXPECT_THAT(xml(), AllOf(HasSubstr(">任期1<"), HasSubstr(">x=值 1<")));
}

TEST_F(Pptx, AnyBytesStayText) {
  const std::string text = "<&\x01\r\xFF\xEF\xBF\xBF_x000D_x000A_";
  const std::string start = "&lt;&amp;\\x01\\x0D\\xFF\xEF\xBF\xBD";
  list.circle(50, 50, 5, {.fill = kRed});
  EXPECT_THAT(xml({.title = text, .description = {text}}),
              AllOf(HasSubstr("<a:t>" + start + "_</a:t>"), HasSubstr("<a:t>x000D_</a:t>"),
                    HasSubstr("descr=\"" + start + "_x005F_x000D_x005F_x000A_\"")));
  EXPECT_THAT(plain_paragraph("a\nb"), HasSubstr("<a:br>"));
}

TEST_F(Pptx, OnlyWellFormedWebAndMailAddressesBecomeLinks) {
  for (const char* address :
       {"javascript:x", "file:///c:/a.exe", "ppaction://program", "other.md", "https://",
        "http://example.org b/", "http://example.org:port", "http://example.org:99999",
        "http://example.org..", "mailto:", "mailto:a@b@c", "mailto:a b@c", "mailto:a@b?attach=c"})
    EXPECT_EQ(relationships.add_link(address), "") << address;
  EXPECT_TRUE(relationships.empty());
  EXPECT_EQ(relationships.add_link("HTTPS://example.org:81/A b%20%?é&\"#c#"), "rId1");
  EXPECT_EQ(relationships.add_link("mailto:Ada@example.org"), "rId2");
  EXPECT_THAT(relationships.xml(),
              HasSubstr("\"https://example.org:81/A%20b%20%25?%C3%A9&amp;%22#c%23\""));
}

}  // namespace
}  // namespace exporter::pptx

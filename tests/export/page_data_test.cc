// A page of a run draws its logs only when they may have changed.
#include "app/export/page_data.h"

#include <nlohmann/json.hpp>

#include "app/export/page_shapes.h"
#include "app/export/walk.h"
#include "app/presenting/pictures.h"
#include "app/presenting/stage.h"
#include "app/simulation/scenario/examples.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace exporter {
namespace {

class CountingMeasure final : public scene::TextMeasure {
 public:
  float width(std::string_view text, float size, scene::Face face, int weight) const override {
    heads += text == "Log" ? 1 : 0;
    return scene::RoughMeasure().width(text, size, face, weight);
  }
  mutable std::size_t heads = 0;  // of pictures of the logs
};

std::vector<std::size_t> moments_between_changes(const nlohmann::json& layer) {
  std::vector<std::size_t> moments;
  for (const auto& change : layer["changes"]) moments.push_back(change[0]);
  return moments;
}

TEST(PageData, TheLogsChangeAtTheSameMomentsAsIfEachWereDrawn) {
  for (const auto& example : scenario::kShippedExamples) {
    SCOPED_TRACE(example.name);
    const std::string path = "assets/examples/" + std::string(example.name) + ".scenario";
    session::Session run = story::run_of(*files::read_file(in_source_tree(path), 99'999));
    const Range range = *find_range(run, {}, {});
    const CountingMeasure measure;
    const auto page = nlohmann::json::parse(*page_data(run, {}, range, measure, {}));
    const nlohmann::json& logs = page["layers"][1];
    const scene::Box box{0, 0, logs["w"].get<float>() / 10, logs["h"].get<float>() / 10};
    ShapeBook book(measure, page_themes(nullptr));
    Layer each(book, "logs", box.w, box.h);
    presenting::Stage stage;
    std::size_t moment = 0;
    ASSERT_TRUE(walk(run, range, {}, [&](const auto& /*fresh*/) {
      stage.show(run);
      each.add(moment++, [&](const scene::Theme& theme, scene::DisplayList& list) {
        presenting::draw_logs({list, theme}, stage.view(), stage.marks(),
                              {.box = box, .upright = true, .legend = true, .notes = false});
      });
    }));
    EXPECT_EQ(moments_between_changes(logs),
              moments_between_changes(nlohmann::json::parse(each.to_json().text())));
  }
}

TEST(PageData, HeartbeatsDrawNoLogs) {
  const auto pictures_in = [](const std::string& ticks) {
    session::Session run = story::run_of("campaign n1\ntick 4\nput x 1\ntick " + ticks + "\n");
    const CountingMeasure measure;
    EXPECT_TRUE(page_data(run, {}, *find_range(run, {}, {}), measure, {}));
    return measure.heads;
  };
  EXPECT_GT(pictures_in("10"), 0U);
  EXPECT_EQ(pictures_in("100"), pictures_in("10"));
}

TEST(PageData, AHiddenMistakeHasNoBadgeAndIsNoEvent) {
  for (const bool hides : {false, true}) {
    session::Session run =
        story::run_of("mistake vote-not-stored on\ndisk n2 lie\ncampaign n1\ntick 2\n");
    Options options;
    options.hides_mistakes = hides;
    const std::string page =
        *page_data(run, options, *find_range(run, {}, {}), CountingMeasure(), {});
    EXPECT_EQ(page.contains("Rule off"), !hides);
    EXPECT_EQ(page.contains("lies"), !hides);
    EXPECT_FALSE(page.contains("vote-not-stored"));
  }
}

}  // namespace
}  // namespace exporter

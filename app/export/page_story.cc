#include "app/export/page_story.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "app/export/markup.h"
#include "app/simulation/scenario/text.h"
#include "app/support/words/tr.h"

namespace exporter {
namespace {

json::List spans_json(const lesson::Text& text) {
  json::List spans;
  for (const lesson::Span& span : text) {
    json::Object one{{"text", page_string(span.text)}};
    if (span.strong) one.add("strong", true);
    if (span.emphasis) one.add("em", true);
    if (span.code) one.add("code", true);
    if (lesson::is_web_address(span.link)) one.add("link", encoded_address(span.link));
    spans.add(one);
  }
  return spans;
}

// A text without styles is a string, one with styles a list of spans, and a table has `rows`.
json::Value styled_json(const lesson::Text& text) {
  if (!characters::is_table(text))
    return lesson::has_styles(text) ? spans_json(text) : page_string(lesson::plain(text));
  json::List rows;
  for (const auto& row : characters::table_rows(text)) {
    rows.add(json::list_of(row, [](const auto& cell) {
      return json::Object{{"align", static_cast<int>(cell.alignment)},
                          {"text", styled_json(cell.text)}};
    }));
  }
  return json::Object{{"rows", rows}};
}

}  // namespace

json::Value page_string(std::string_view text) {
  return json::verbatim(scenario::printable_lines(text));
}

json::Object story_json(const story::Outline& outline) {
  using words::tr;
  json::List scenes, trims;
  // A trimmed step has no scene, and is not counted.
  std::set<std::size_t> steps;
  for (const story::Scene& scene : outline.scenes) steps.insert(scene.step);
  std::size_t step = 0;  // a late answer belongs to an earlier step, but the count does not go back
  for (const story::Scene& scene : outline.scenes) {
    step = std::max(step, scene.step);
    json::List text, options;
    for (const lesson::Text& paragraph : scene.text) text.add(styled_json(paragraph));
    for (const story::Option& option : scene.options) {
      options.add(json::Object{{"text", styled_json(scene.with_styles(option.text))},
                               {"comment", styled_json(scene.with_styles(option.comment))},
                               {"right", option.right}});
    }
    scenes.add(json::Object{
        {"answer", scene.kind == story::SceneKind::kAnswer},
        {"question", scene.question},
        {"place", tr("Step {1} of {2}", std::distance(steps.begin(), steps.upper_bound(step)),
                     steps.size())},
        {"moment", scene.at.events},
        {"at", scene.at.at.millis},
        {"title", styled_json(scene.with_styles(scene.title))},
        {"text", text},
        {"options", options}});
  }
  for (const story::Span& trim : outline.trimmed)
    trims.add(json::List{trim.from.at.millis, trim.to.at.millis});
  return {{"goal", page_string(outline.goal)},
          {"scenes", scenes},
          {"trims", trims},
          {"words", json::Object{{"back", tr("Back")},
                                 {"next", tr("Next")},
                                 {"again", tr("Play again")},
                                 {"picture", tr("The picture in words")},
                                 {"light", tr("Light")},
                                 {"dark", tr("Dark")},
                                 {"watch", tr("Watch what happens…")},
                                 {"right", tr("Right.")},
                                 {"wrong", tr("Not quite.")}}}};
}

}  // namespace exporter

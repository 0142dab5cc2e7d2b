#include "app/export/page_story.h"

#include "app/simulation/scenario/text.h"
#include "app/support/words/tr.h"

namespace exporter {

json::Value page_string(std::string_view text) { return scenario::printable_lines(text); }

json::Object story_json(const story::Outline& outline) {
  using words::tr;
  json::List scenes, trims;
  for (const story::Scene& scene : outline.scenes) {
    json::List text, options;
    for (const lesson::Text& paragraph : scene.text)
      text.add(page_string(lesson::plain(paragraph)));
    for (const story::Option& option : scene.options) {
      options.add(json::Object{{"text", page_string(option.text)},
                               {"comment", page_string(option.comment)},
                               {"right", option.right}});
    }
    scenes.add(json::Object{
        {"answer", scene.kind == story::SceneKind::kAnswer},
        {"question", scene.question},
        {"place", tr("Step {1} of {2}", scene.step + 1, outline.scenes.back().step + 1)},
        {"moment", scene.at.events},
        {"at", scene.at.at.millis},
        {"title", page_string(scene.title)},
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

#include "app/export/pptx/chinese_fit.h"

#include <algorithm>

#include "app/export/pptx/fonts.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/unicode.h"

namespace exporter::pptx {
namespace {

// A blank stands for each gap.
float height_with_gaps(const scene::Prose& prose) {
  float height = 0;
  for (const scene::ProseParagraph& paragraph : prose.paragraphs) {
    characters::Paragraph words;
    ScriptChanges changes;
    float size = 0;
    for (const scene::ProseRun& run : paragraph.runs) {
      std::string spaced;
      for (std::string_view rest = run.text, one; !rest.empty(); rest.remove_prefix(one.size())) {
        one = characters::bytes_at(rest, 0);
        spaced.append(changes.at(one) ? " " : "").append(one);
      }
      words.add(spaced,
                [&run](std::string_view text) { return DeckMeasure().width_in(text, run.style); });
      size = std::max(size, run.style.size);
    }
    const std::size_t lines = words.lines(prose.box.w - paragraph.indent).size();
    height += paragraph.gap + static_cast<float>(lines) * prose.line_height * size;
  }
  return height;
}

}  // namespace

scene::Prose fitted_with_gaps(scene::Prose prose) {
  // Gaps add at most half of a text's width, and these steps make up for that.
  constexpr int kMostSteps = 14;
  constexpr float kStep = 0.97F;
  bool chinese = false;
  for (const scene::ProseParagraph& paragraph : prose.paragraphs) {
    for (const scene::ProseRun& run : paragraph.runs) chinese = chinese || has_chinese(run.text);
  }
  for (int step = 0; chinese && step < kMostSteps && height_with_gaps(prose) > prose.box.h + 1;
       ++step) {
    prose.line_height /= kStep;  // the lines keep their places
    for (scene::ProseParagraph& paragraph : prose.paragraphs) {
      for (scene::ProseRun& run : paragraph.runs) run.style.size *= kStep;
    }
  }
  return prose;
}

}  // namespace exporter::pptx

#include "app/presenting/slide_check.h"

#include <algorithm>
#include <memory>
#include <set>

#include "app/pictures/signs/brush.h"
#include "app/presenting/for_class/deck.h"
#include "app/presenting/sight.h"
#include "app/teaching/lesson/close_up_focus.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/lesson/outline/wall_check.h"
#include "raft/node_name.h"

namespace presenting {
namespace {

std::string missing_message_words(const story::Scene& scene) {
  const Pointed pointed = pointed_by(&scene.focus);
  if (pointed.links.empty()) return "show message needs a link in its focus, such as link n2->n1";
  if (const std::uint64_t id = lesson::recalled_message(scene.focus); id != 0)
    return "no node has sent a message m" + std::to_string(id) +
           " shortly before the class sees '" + scene.title +
           "'; name another message, or remove this focus";
  const std::string link = raft::node_name(pointed.links.back().first) + "->" +
                           raft::node_name(pointed.links.back().second);
  return "no message is on its way on " + link + " at tick " +
         sim::short_text({scene.at.at.millis}) + ", where the class sees '" + scene.title +
         "'; keep it there with hold " + link;
}

void add_missing_messages(story::Played& played, std::vector<std::string>& problems) {
  const auto deck =
      Deck::of(std::make_shared<story::Outline>(story::outline_of(played)), played.session);
  if (!deck) return problems.push_back(deck.error().message);
  std::set<std::size_t> reported;
  for (std::size_t press = 0; press < deck->size(); ++press) {
    const story::Scene& scene = deck->outline().scenes[press];
    // An answer may borrow the focus of the next press, whose message is sent later.
    const bool borrows = scene.kind == story::SceneKind::kAnswer && press + 1 < deck->size() &&
                         deck->outline().scenes[press + 1].focus.line == scene.focus.line;
    if (!shows_value(scene.focus, "message") || deck->scene().content(press).exhibit || borrows)
      continue;
    if (reported.insert(scene.focus.line).second)
      problems.push_back(
          lesson::at_line(played.lesson.file, scene.focus.line, missing_message_words(scene)));
  }
}

}  // namespace

bool has_too_much_text(const Sight& slide, const scene::TextMeasure& measure) {
  // A wall with the bar of buttons has the least room.
  Sight shown = slide;
  shown.words.above_bar = true;
  scene::DisplayList list(measure);
  shown.draw({list, scene::projector_theme()}, picture::slide_frame({0, 0, 1280, 720}));
  return std::any_of(list.shapes().begin(), list.shapes().end(), [](const scene::Shape& shape) {
    return shape.kind == scene::ShapeKind::kText && shape.style.size < picture::kSmallestText;
  });
}

std::vector<std::string> slide_problems(const lesson::Lesson& lesson) {
  std::vector<std::string> problems;
  const auto all = lesson::parts_of<lesson::Focus>(lesson.steps);
  const bool needs_run = std::any_of(all.begin(), all.end(), [](const lesson::Focus* focus) {
    return shows_value(*focus, "message") || shows_value(*focus, "premise");
  });
  if (!needs_run) return problems;
  // The check of the run reports why a lesson cannot be played.
  Result<story::Played> played = story::play(lesson);
  if (!played || !played->is_whole()) return problems;
  problems = story::premise_problems(*played);
  add_missing_messages(*played, problems);
  return problems;
}

}  // namespace presenting

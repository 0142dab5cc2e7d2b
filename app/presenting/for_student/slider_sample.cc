#include "app/presenting/for_student/slider_sample.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "app/presenting/for_class/content.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/slider_trial.h"

namespace presenting {

void SliderSample::follow(const lesson::Slider& slider, std::size_t value) {
  std::string caption =
      words::tr("One run with the slider at {1}", sim::short_text(slider.values[value]));
  if (caption == caption_ && slider.rules == rules_) return;
  *this = {};
  rules_ = slider.rules;
  caption_ = std::move(caption);
  std::vector<lesson::Complaint> ignored;  // the lesson's parser has reported them
  lesson::Trial trial = lesson::read_trial(slider, value, ignored);
  trial.config.seed = 1;
  Result<session::Session> run = session::Session::start(trial.config);
  if (!run) return;
  // As for the slider's results, a run ends where an `until` times out.
  for (const scenario::Statement& statement : trial.statements) {
    if (!run->execute(statement)) break;
  }
  const sim::ClusterView& view = run->view();
  const auto form = view.requests.empty() && view.nodes.size() <= picture::kMostOnRing
                        ? picture::Form::kRing
                        : picture::Form::kRows;
  Stage stage;
  stage.show(*run);
  content_ = content_of(stage, {.form = form,
                                .node_terms = form == picture::Form::kRing,
                                .only_named_links = true,
                                .news_after = view.position.events});
  content_.changes = {};  // the caption names the slider's value
  needs_ = picture::needs_of(content_, form);
}

}  // namespace presenting

#include "app/teaching/lesson/older_rules.h"

#include <string>
#include <variant>
#include <vector>

#include "app/simulation/scenario/print.h"
#include "app/teaching/lesson/play.h"

namespace lesson {
namespace {

using words::phrase;

// Returns an empty phrase if the steps are true.
words::Phrase first_failure(const Lesson& lesson, session::Session& run, bool with_sliders) {
  words::Phrase failure;
  std::size_t step = 0;
  PartPlayer player;
  player.meet = [&](const Part& part) {
    const auto* slider = std::get_if<Slider>(&part);
    if (failure.empty() && with_sliders && slider != nullptr && !is_true(*slider))
      failure = phrase("In step {1}, the slider's runs contradict the lesson.", step + 1);
    return failure.empty();
  };
  player.play = [&](const Commands& commands) {
    for (const scenario::Statement& statement : commands.statements) {
      if (Status done = run.execute(statement); !done) {
        failure = phrase("In step {1}, “{2}” fails.", step + 1, scenario::print(statement));
        return done;
      }
    }
    return ok();
  };
  player.reach = [&](const Goal& goal) -> Result<bool> {
    if (!reach(run, goal)) failure = phrase("In step {1}, the goal is not reached.", step + 1);
    return failure.empty();
  };
  player.judge = [&](const Predict& predict) {
    for (const Choice& choice : predict.choices) {
      if (!choice.holds || run.holds(*choice.holds) == choice.marked) continue;
      failure = phrase("In step {1}, the run contradicts the marked answer to “{2}”",
                       predict.step + 1, plain(predict.question));
    }
  };
  for (; step < lesson.steps.size() && failure.empty(); ++step) {
    std::size_t cursor = 0;
    (void)play_parts(lesson, step, cursor, player);
  }
  return failure;
}

}  // namespace

bool is_true(const Slider& slider) {
  std::vector<std::string> errors, notes;
  check_slider(slider, errors, notes);
  return errors.empty();
}

std::optional<std::uint64_t> find_older_rules(std::uint64_t rules,
                                              const std::function<bool(std::uint64_t)>& holds) {
  while (--rules >= sim::kOldestModel) {
    if (holds(rules)) return rules;
  }
  return std::nullopt;
}

std::optional<Outdated> find_outdated(const Lesson& lesson, bool with_sliders) {
  auto run = boot(lesson);
  if (!run) return std::nullopt;
  const words::Phrase failure = first_failure(lesson, *run, with_sliders);
  if (failure.empty()) return std::nullopt;
  const auto rules = find_older_rules(lesson.config.rules, [&](std::uint64_t tried) {
    const Lesson older = with_rules(lesson, tried);
    run = boot(older);
    return run && first_failure(older, *run, with_sliders).empty();
  });
  if (!rules) return std::nullopt;
  return Outdated{*rules, failure};
}

Lesson with_rules(Lesson lesson, std::uint64_t rules) {
  lesson.config.rules = rules;
  const std::string line = "rules " + std::to_string(rules) + "\n";
  for (Step& step : lesson.steps) {
    for (Part& part : step.parts) {
      auto* slider = std::get_if<Slider>(&part);
      if (slider == nullptr || ("\n" + slider->script).find("\nrules ") != std::string::npos)
        continue;
      slider->script.insert(0, line);
      slider->rules.insert(0, line);  // the key of its results
    }
  }
  return lesson;
}

std::string older_rules_note(std::string_view what, std::uint64_t rules) {
  return std::string(what) + " for an earlier version needs the line `rules N`. This one is true " +
         "with `rules " + std::to_string(rules) + "`, but those rules have known faults";
}

words::Phrase old_rules_words(std::uint64_t rules) {
  if (rules == sim::kModelVersion) return {};
  return phrase(
      "This plays under the old rules of model {1}. They have known faults, so today's Raft may "
      "act differently.",
      rules);
}

}  // namespace lesson

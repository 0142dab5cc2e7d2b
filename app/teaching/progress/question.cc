#include "app/teaching/progress/question.h"

#include <array>
#include <map>
#include <string>
#include <string_view>

#include "app/simulation/cluster/digest.h"
#include "app/simulation/scenario/predicate.h"
#include "app/teaching/lesson/library.h"

namespace progress {
namespace {

// Stored progress knows a question by this text, in which `stabled` has always been `durable`.
std::string stored_spelling(const scenario::Predicate& predicate) {
  constexpr std::string_view kShown = "stabled n", kStored = "durable n";
  std::string text = scenario::print(predicate);
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') is_quoted = !is_quoted;
    if (is_quoted && text[at] == '\\') ++at;
    if (!is_quoted && text.compare(at, kShown.size(), kShown) == 0)
      text.replace(at, kShown.size(), kStored);
  }
  return text;
}

std::string marks_of(const lesson::Predict& predict) {
  constexpr std::size_t kDigits = 16;
  sim::DigestBuilder digest;
  for (std::uint64_t number = 1; number <= predict.choices.size(); ++number) {
    const lesson::Choice& choice = *stored_choice(predict, number);
    digest.number(choice.marked ? 1 : 0);
    digest.text(choice.holds ? stored_spelling(*choice.holds) : "");
  }
  return digest.finish().text().substr(0, kDigits);
}

// A shipped question whose conditions have changed, but not its meaning or its options' numbers.
// It keeps its id, so that stored answers still count.
struct Renumbered {
  std::string_view lesson, id, digest;
};
constexpr std::array<Renumbered, 11> kRenumbered = {{
    {"03-one-write", "0e6dfdc8911065d6", "a0ccd2c85628a1c5"},
    {"03-one-write", "daa19152905905b3", "6f2eee93e5721db6"},
    {"04-leader-dies", "3be72d42e16089c9", "b57ffcc83e9d7d87"},
    {"05-how-many-can-fail", "07d6ab0a4702b06e", "ffecd247ff1f0088"},
    {"05-how-many-can-fail", "2c12acc72a1ef9f6", "8faba77dcb8d0d06"},
    {"07-heal", "734ffa2ab91b4db0", "3bbee34f90cc400b"},
    {"07-heal", "b5a2de331e3fe31e", "16e90f74d0460c73"},
    {"10-figure-8", "2cedad4f86448170", "227a4037b452ce5b"},
    {"10-figure-8", "c668f78a90d185ca", "e34f7f4272b8c083"},
    {"10-figure-8", "9d4e70c24aa6fe92", "4bfe81d6530b29a1"},
    {"26-figure-7", "7b946221b2509826", "0e9b068a1ae8e24b"},
}};

std::string id_of(std::string_view lesson, std::string digest) {
  for (const Renumbered& one : kRenumbered) {
    if (one.lesson == lesson && one.digest == digest) return std::string(one.id);
  }
  return digest;
}

}  // namespace

std::uint64_t stored_number(const lesson::Predict& predict, std::size_t place) {
  return predict.stored.empty() ? place + 1 : predict.stored[place];
}

const lesson::Choice* stored_choice(const lesson::Predict& predict, std::uint64_t number) {
  for (std::size_t place = 0; place < predict.choices.size(); ++place) {
    if (stored_number(predict, place) == number) return &predict.choices[place];
  }
  return nullptr;
}

std::vector<QuestionPlace> questions_of(const lesson::Lesson& lesson) {
  std::vector<QuestionPlace> out;
  const std::string name = lesson::name_of(lesson.file);
  std::map<std::string, std::uint64_t> alike;
  for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
    std::uint64_t number = 0;
    for (const auto* predict : lesson::parts_of<lesson::Predict>(lesson.steps[step])) {
      std::string marks = id_of(name, marks_of(*predict));
      if (const std::uint64_t count = ++alike[marks]; count > 1)
        marks += "-" + std::to_string(count);
      out.push_back({std::move(marks), step + 1, ++number, predict});
    }
  }
  return out;
}

}  // namespace progress

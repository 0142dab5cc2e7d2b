#include "app/teaching/progress/hand_in.h"

#include <algorithm>
#include <utility>

#include "app/checking/readers/json_lines.h"
#include "app/support/characters/json_writer.h"

namespace progress {
namespace {

using check::JsonValue;

constexpr std::string_view kAnswersFormat = "answers";

Error wrong(const std::string& what) { return {Code::kCorruption, what}; }

Result<bool> flag(const JsonValue& object, std::string_view name) {
  const JsonValue& value = object[name];
  if (value.is(JsonValue::Kind::kTrue)) return true;
  if (value.is(JsonValue::Kind::kFalse)) return false;
  return wrong("'" + std::string(name) + "' must be true or false");
}

Result<std::uint64_t> count(const JsonValue& object, std::string_view name) {
  RAFT_TRY_ASSIGN(const std::uint64_t value, object[name].number(name));
  if (value > 0) return value;
  return wrong("'" + std::string(name) + "' counts from 1");
}

// Returns the items of the member `name`, which must be a list of objects.
Result<const std::vector<JsonValue>*> list(const JsonValue& object, std::string_view name) {
  const JsonValue& value = object[name];
  const bool fits = value.is(JsonValue::Kind::kList) &&
                    std::all_of(value.items.begin(), value.items.end(), [](const JsonValue& item) {
                      return item.is(JsonValue::Kind::kObject);
                    });
  if (fits) return &value.items;
  return wrong("'" + std::string(name) + "' must be a list of objects");
}

Status read_question(const JsonValue& object, LessonLearnt& lesson) {
  RAFT_TRY_ASSIGN(const std::string marks, object["question"].bytes("question"));
  Question question;
  RAFT_TRY_ASSIGN(question.step, count(object, "step"));
  RAFT_TRY_ASSIGN(question.number, count(object, "number"));
  RAFT_TRY_ASSIGN(const auto* answers, list(object, "answers"));
  for (const JsonValue& item : *answers) {
    Answer answer;
    answer.at = question.answers.size();
    RAFT_TRY_ASSIGN(answer.choice, count(item, "choice"));
    RAFT_TRY_ASSIGN(answer.right, flag(item, "right"));
    question.answers.push_back(answer);
  }
  if (question.answers.empty()) return wrong("a question without answers");
  if (lesson.questions.emplace(marks, std::move(question)).second) return ok();
  return wrong("the question " + marks + " is there twice");
}

Status read_lesson(const JsonValue& object, HandedIn& out) {
  RAFT_TRY_ASSIGN(const std::string name, object["lesson"].bytes("lesson"));
  LessonLearnt lesson;
  RAFT_TRY_ASSIGN(lesson.step, object["step"].number("step"));
  RAFT_TRY_ASSIGN(lesson.steps, object["steps"].number("steps"));
  RAFT_TRY_ASSIGN(lesson.finished, flag(object, "finished"));
  RAFT_TRY_ASSIGN(const auto* questions, list(object, "questions"));
  for (const JsonValue& question : *questions) RAFT_TRY(read_question(question, lesson));
  if (out.lessons.emplace(name, std::move(lesson)).second) return ok();
  return wrong("the lesson " + name + " is there twice");
}

Status read_puzzles(const JsonValue& file, HandedIn& out) {
  if (file["puzzles"].is(JsonValue::Kind::kAbsent)) return ok();
  RAFT_TRY_ASSIGN(const auto* items, list(file, "puzzles"));
  auto& puzzles = out.puzzles.emplace();
  for (const JsonValue& item : *items) {
    RAFT_TRY_ASSIGN(const std::string name, item["puzzle"].bytes("puzzle"));
    RAFT_TRY_ASSIGN(const std::uint64_t moves, item["moves"].number("moves"));
    if (!puzzles.emplace(name, moves).second)
      return wrong("the puzzle " + name + " is there twice");
  }
  return ok();
}

Status read_practice(const JsonValue& file, HandedIn& out) {
  if (file["practice"].is(JsonValue::Kind::kAbsent)) return ok();
  RAFT_TRY_ASSIGN(const auto* items, list(file, "practice"));
  Practice& practice = out.practice.emplace();
  for (const JsonValue& item : *items) {
    PracticeKey key;
    Practised score;
    RAFT_TRY_ASSIGN(key.kind, item["kind"].bytes("kind"));
    RAFT_TRY_ASSIGN(key.level, count(item, "level"));
    RAFT_TRY_ASSIGN(score.answered, count(item, "answered"));
    RAFT_TRY_ASSIGN(score.right, item["right"].number("right"));
    if (score.right > score.answered) return wrong("more answers are right than were given");
    if (!practice.emplace(key, score).second)
      return wrong("the practice " + key.kind + " is there twice");
  }
  return ok();
}

json::Object puzzle_json(const std::pair<const std::string, std::uint64_t>& puzzle) {
  return {{"puzzle", puzzle.first}, {"moves", puzzle.second}};
}

json::Object practice_json(const Practice::value_type& practice) {
  const auto& [key, score] = practice;
  return {{"kind", key.kind},
          {"level", key.level},
          {"answered", score.answered},
          {"right", score.right}};
}

json::Object answer_json(const Answer& answer) {
  return {{"choice", answer.choice}, {"right", answer.right}};
}

}  // namespace

Result<HandedIn> hand_in(const Learnt& learnt, const std::string& name) {
  if (learnt.empty()) {
    return Error{Code::kUnavailable,
                 "no lesson has been started on this machine: there is nothing to hand in"};
  }
  if (name.size() > kMostWriterBytes) {
    return Error{Code::kInvalidArgument,
                 "a name has at most " + std::to_string(kMostWriterBytes) + " bytes"};
  }
  HandedIn out{name, random_name(), learnt.lessons};
  auto& puzzles = out.puzzles.emplace();
  for (const auto& [puzzle, solved] : learnt.puzzles) puzzles[puzzle] = solved.moves;
  Practice& practice = out.practice.emplace();
  for (const auto& [key, score] : learnt.practice)
    practice[{"", key.kind, key.level}] = practised(learnt.practice, key.kind, key.level);
  return out;
}

std::string print_handed_in(const HandedIn& handed_in) {
  json::List lessons;
  for (const auto& [name, lesson] : handed_in.lessons) {
    json::List questions;
    for (const auto& [marks, question] : lesson.questions) {
      questions.add_line(json::Object{{"question", marks},
                                      {"step", question.step},
                                      {"number", question.number},
                                      {"answers", json::list_of(question.answers, answer_json)}});
    }
    lessons.add_line(json::Object{{"lesson", name},
                                  {"step", lesson.step},
                                  {"steps", lesson.steps},
                                  {"finished", lesson.finished},
                                  {"questions", questions}});
  }
  json::Object out{{"raftarium", kAnswersFormat}, {"version", kHandedInVersion}};
  if (!handed_in.name.empty()) out.add("name", handed_in.name);
  out.add("copy", handed_in.copy).add("lessons", lessons);
  if (handed_in.puzzles) out.add("puzzles", json::list_of(*handed_in.puzzles, puzzle_json));
  if (handed_in.practice) out.add("practice", json::list_of(*handed_in.practice, practice_json));
  return out.text() + '\n';
}

Result<HandedIn> read_handed_in(std::string_view text) {
  RAFT_TRY_ASSIGN(const JsonValue object, check::parse_json_object(text));
  if (object["raftarium"].text != kAnswersFormat)
    return Error{Code::kInvalidArgument, "is JSON, but `lesson hand-in` did not write it"};
  RAFT_TRY_ASSIGN(const std::uint64_t version, object["version"].number("version"));
  if (version > kHandedInVersion)
    return Error{Code::kVersion, "was written by a newer version of Raftarium"};
  HandedIn out;
  if (!object["name"].is(JsonValue::Kind::kAbsent)) {
    RAFT_TRY_ASSIGN(out.name, object["name"].bytes("name"));
  }
  RAFT_TRY_ASSIGN(out.copy, object["copy"].bytes("copy"));
  RAFT_TRY_ASSIGN(const auto* lessons, list(object, "lessons"));
  for (const JsonValue& lesson : *lessons) RAFT_TRY(read_lesson(lesson, out));
  RAFT_TRY(read_puzzles(object, out));
  RAFT_TRY(read_practice(object, out));
  return out;
}

}  // namespace progress

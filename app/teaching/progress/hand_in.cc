#include "app/teaching/progress/hand_in.h"

#include <algorithm>
#include <random>
#include <utility>

#include "app/checking/readers/json_lines.h"
#include "app/support/characters/json_writer.h"

namespace progress {
namespace {

using check::JsonValue;

constexpr std::string_view kAnswersFormat = "answers";

std::string chance() {
  constexpr std::string_view kDigits = "0123456789abcdef";
  constexpr std::size_t kLength = 16;
  std::random_device source;
  std::string out;
  while (out.size() < kLength) out += kDigits[source() % kDigits.size()];
  return out;
}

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

json::Object answer_json(const Answer& answer) {
  return {{"choice", answer.choice}, {"right", answer.right}};
}

}  // namespace

Result<HandedIn> hand_in(const Learnt& learnt, const std::string& name) {
  if (learnt.lessons.empty()) {
    return Error{Code::kUnavailable,
                 "no lesson has been started on this machine: there is nothing to hand in"};
  }
  if (name.size() > kMostWriterBytes) {
    return Error{Code::kInvalidArgument,
                 "a name has at most " + std::to_string(kMostWriterBytes) + " bytes"};
  }
  return HandedIn{name, chance(), learnt.lessons};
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
  return out.add("copy", handed_in.copy).add("lessons", lessons).text() + '\n';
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
  return out;
}

}  // namespace progress

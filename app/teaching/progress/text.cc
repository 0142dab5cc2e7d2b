#include "app/teaching/progress/text.h"

#include "app/checking/readers/json_lines.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/text_file.h"
#include "app/teaching/lesson/lines.h"

namespace progress {
namespace {

using check::JsonValue;

constexpr std::string_view kFormat = "learning";
constexpr std::size_t kMostNameBytes = 4096;  // for lesson names, puzzle names and paths

// Reads the JSON members of one line. `whole` becomes false if one is missing or invalid.
class Members {
 public:
  explicit Members(const JsonValue& object) : object_(object) {}

  bool has(std::string_view name) const { return !object_[name].is(JsonValue::Kind::kAbsent); }
  std::string text(std::string_view name) {
    auto value = object_[name].bytes(name);
    whole = whole && value && !value->empty() && value->size() <= kMostNameBytes;
    return whole ? *std::move(value) : "";
  }
  std::uint64_t number(std::string_view name, std::uint64_t least) {
    const auto value = object_[name].number(name);
    whole = whole && value && *value >= least;
    return whole ? *value : least;
  }
  bool flag(std::string_view name) {
    const JsonValue& value = object_[name];
    whole = whole && (value.is(JsonValue::Kind::kTrue) || value.is(JsonValue::Kind::kFalse));
    return value.is(JsonValue::Kind::kTrue);
  }

  bool whole = true;

 private:
  const JsonValue& object_;
};

void read_answer(Members& line, LessonLearnt& lesson) {
  const std::string marks = line.text("question");
  Question question;
  question.step = line.number("step", 1);
  question.number = line.number("number", 1);
  Answer answer;
  answer.choice = line.number("choice", 1);
  answer.right = line.flag("right");
  answer.at = line.number("at", 0);
  question.answers.push_back(answer);
  lesson.questions.emplace(marks, std::move(question));
}

void read_progress(Members& line, LessonLearnt& lesson) {
  lesson.steps = line.number("steps", 1);
  lesson.step = line.number("step", 1);
  lesson.finished = line.flag("finished");
  lesson.at = line.number("at", 0);
  if (line.has("file")) lesson.file = line.text("file");
}

// Returns false if the line is damaged.
bool read_line(const JsonValue& object, Learnt& out) {
  Members line(object);
  Learnt one;
  if (line.has("puzzle")) {
    const std::string name = line.text("puzzle");
    one.puzzles[name] = {line.number("moves", 0), line.number("at", 0)};
  } else if (line.has("practice")) {
    const PracticeKey key{line.text("sitting"), line.text("practice"), line.number("level", 1)};
    const std::uint64_t right = line.number("right", 0);
    one.practice[key] = {line.number("answered", right), right};
  } else {
    LessonLearnt& lesson = one.lessons[line.text("lesson")];
    line.has("question") ? read_answer(line, lesson) : read_progress(line, lesson);
  }
  if (line.whole) merge(out, one);
  return line.whole;
}

void print_lesson(const std::string& name, const LessonLearnt& lesson, std::string& out) {
  if (lesson.step > 0) {
    json::Object line{{"lesson", name},
                      {"step", lesson.step},
                      {"steps", lesson.steps},
                      {"finished", lesson.finished},
                      {"at", lesson.at}};
    if (!lesson.file.empty()) line.add("file", lesson.file);
    out += line.text() + '\n';
  }
  for (const auto& [marks, question] : lesson.questions) {
    for (const Answer& answer : question.answers) {
      const json::Object line{{"lesson", name},          {"question", marks},
                              {"step", question.step},   {"number", question.number},
                              {"choice", answer.choice}, {"right", answer.right},
                              {"at", answer.at}};
      out += line.text() + '\n';
    }
  }
}

}  // namespace

Read read_learnt(std::string_view kept) {
  Read out;
  // An editor may have saved the file in another encoding.
  const auto plain = files::rough_text(std::string(kept));
  if (!plain || (plain->empty() && !kept.empty())) return {{}, kVersion, 1};
  for (const std::string_view line : lesson::lines_of(*plain)) {
    if (lesson::trimmed(line).empty()) continue;
    const auto object = check::parse_json_object(line);
    const auto version = object && (*object)["raftarium"].text == kFormat
                             ? (*object)["version"].number("version")
                             : Result<std::uint64_t>(Error{Code::kCorruption, ""});
    if (version && *version > kVersion) return {{}, *version, 0};
    if (version && *version >= 1) continue;
    if (!object || !read_line(*object, out.learnt)) ++out.damaged;
  }
  return out;
}

std::string print_learnt(const Learnt& learnt) {
  if (learnt.empty()) return "";
  std::string out = json::Object{{"raftarium", kFormat}, {"version", kVersion}}.text() + '\n';
  for (const auto& [name, lesson] : learnt.lessons) print_lesson(name, lesson, out);
  for (const auto& [name, puzzle] : learnt.puzzles) {
    out += json::Object{{"puzzle", name}, {"moves", puzzle.moves}, {"at", puzzle.at}}.text() + '\n';
  }
  for (const auto& [key, count] : learnt.practice) {
    const json::Object line{{"practice", key.kind},
                            {"level", key.level},
                            {"sitting", key.sitting},
                            {"answered", count.answered},
                            {"right", count.right}};
    out += line.text() + '\n';
  }
  return out;
}

}  // namespace progress

#include "app/teaching/progress/table.h"

#include <algorithm>
#include <functional>
#include <set>

#include "app/support/characters/csv.h"

namespace progress {
namespace {

// A cell without a value stays empty.
using Value = std::optional<std::uint64_t>;
struct TableColumn {
  std::string name;
  std::function<Value(const HandedIn&)> value;
};

// Only the first answer to a question counts. An empty name means all lessons.
Practised first_answers(const HandedIn& one, const std::string& name) {
  Practised sum;
  for (const auto& [lesson, learnt] : one.lessons) {
    if (!name.empty() && lesson != name) continue;
    for (const auto& [marks, question] : learnt.questions) {
      ++sum.answered;
      sum.right += question.answers.front().right ? 1U : 0U;
    }
  }
  return sum;
}

void add_score(std::vector<TableColumn>& columns, const std::string& name,
               const std::function<std::optional<Practised>(const HandedIn&)>& score) {
  for (const bool right : {false, true}) {
    columns.push_back({name + (right ? "_right" : "_answered"), [=](const HandedIn& one) -> Value {
                         const std::optional<Practised> found = score(one);
                         if (!found) return std::nullopt;
                         return right ? found->right : found->answered;
                       }});
  }
}

void add_practice(std::vector<TableColumn>& columns, const std::string& kind) {
  add_score(columns, kind.empty() ? "practice" : "practice_" + kind, [kind](const HandedIn& one) {
    return one.practice ? std::optional(practised(*one.practice, kind)) : std::nullopt;
  });
}

std::vector<TableColumn> sums() {
  const auto finished = [](const HandedIn& one) -> Value {
    return static_cast<std::uint64_t>(
        std::count_if(one.lessons.begin(), one.lessons.end(),
                      [](const auto& lesson) { return lesson.second.finished; }));
  };
  std::vector<TableColumn> columns{
      {"lessons_begun", [](const HandedIn& one) -> Value { return one.lessons.size(); }},
      {"lessons_finished", finished}};
  add_score(columns, "questions", [](const HandedIn& one) { return first_answers(one, ""); });
  columns.push_back({"puzzles_solved", [](const HandedIn& one) {
                       return one.puzzles ? Value(one.puzzles->size()) : std::nullopt;
                     }});
  add_practice(columns, "");
  return columns;
}

std::vector<TableColumn> columns_for(const std::vector<Received>& all) {
  std::set<std::string> lessons, puzzles, kinds;
  for (const Received& one : all) {
    for (const auto& [name, lesson] : one.what.lessons) lessons.insert(name);
    if (one.what.puzzles) {
      for (const auto& [name, moves] : *one.what.puzzles) puzzles.insert(name);
    }
    for (const auto& [key, score] : one.what.practice.value_or(Practice{})) kinds.insert(key.kind);
  }
  std::vector<TableColumn> columns = sums();
  for (const std::string& name : lessons) {
    add_score(columns, "lesson_" + name, [name](const HandedIn& one) {
      return one.lessons.contains(name) ? std::optional(first_answers(one, name)) : std::nullopt;
    });
  }
  for (const std::string& name : puzzles) {
    columns.push_back({"puzzle_" + name + "_moves", [name](const HandedIn& one) {
                         const bool solved = one.puzzles && one.puzzles->contains(name);
                         return solved ? Value(one.puzzles->at(name)) : std::nullopt;
                       }});
  }
  for (const std::string& kind : kinds) add_practice(columns, kind);
  return columns;
}

}  // namespace

std::vector<std::string> class_table(const std::vector<Received>& all) {
  const std::vector<TableColumn> columns = columns_for(all);
  std::vector<std::string> lines{"name,file"};
  for (const TableColumn& column : columns) lines.front() += "," + csv::field(column.name);
  for (const Received& one : all) {
    std::string& line = lines.emplace_back(csv::field(one.what.name) + "," + csv::field(one.path));
    for (const TableColumn& column : columns) {
      const Value value = column.value(one.what);
      line += "," + (value ? std::to_string(*value) : "");
    }
  }
  return lines;
}

}  // namespace progress

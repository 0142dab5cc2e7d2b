#include "app/addons/own_raft/process/line_report.h"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <utility>

#include "app/simulation/own_core/program.h"

namespace own {
namespace {

std::string reported_text(const nlohmann::json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

std::size_t as_line(const nlohmann::json& value) {
  constexpr std::uint64_t kMost = 1'000'000'000;
  const bool fits = value.is_number_unsigned() && value.get<std::uint64_t>() <= kMost;
  return fits ? value.get<std::size_t>() : 0;
}

std::size_t reported_number(const nlohmann::json& object, const char* name) {
  const auto found = object.find(name);
  return found == object.end() ? 0 : as_line(*found);
}

// The shipped cores put the lines last, so most answers need no parsing.
std::optional<std::string_view> lines_after(std::string_view recorded, std::string_view answer) {
  if (!recorded.ends_with('}') || !answer.ends_with("]}")) return std::nullopt;
  recorded.remove_suffix(1);
  if (!answer.starts_with(recorded)) return std::nullopt;
  answer = answer.substr(recorded.size(), answer.size() - recorded.size() - 1);
  for (const std::string_view name : {", \"lines\": ", ",\"lines\":"}) {
    if (answer.starts_with(name)) return answer.substr(name.size());
  }
  return std::nullopt;
}

bool failed_with(const Step& step, const std::string& error) {
  if (error.empty()) return false;
  const auto names_it = [&](const std::string& text) {
    return text.find(error) != std::string::npos;
  };
  // The frame breaks an endless loop with this error.
  const bool endless = error == "TimeoutError" && (step.failure.starts_with("it did not answer") ||
                                                   step.failure.starts_with("nobody waited"));
  return endless || std::any_of(step.printed.begin(), step.printed.end(), names_it);
}

}  // namespace

std::string call_with(std::string_view call, std::string_view flag) {
  return std::string(call.substr(0, call.rfind('}'))) + ",\"" + std::string(flag) + "\":true}";
}

std::string_view kind_of_call(const Step& step) {
  constexpr std::string_view kBefore = "{\"call\":\"";
  if (!step.call.starts_with(kBefore)) return {};
  const std::string_view rest = std::string_view(step.call).substr(kBefore.size());
  return rest.substr(0, rest.find('"'));
}

std::optional<std::string> lines_in_answer(const Step& step, std::string_view answer) {
  if (answer == step.answer && step.failure.empty()) return "";
  if (const auto lines = lines_after(step.answer, answer)) return std::string(*lines);
  // Comparing and writing JSON are recursive.
  bool too_deep = false;
  const auto watch_depth = [&too_deep](int depth, nlohmann::json::parse_event_t, nlohmann::json&) {
    too_deep = too_deep || depth > 100;
    return !too_deep;
  };
  nlohmann::json whole = nlohmann::json::parse(answer, watch_depth, false);
  if (too_deep || !whole.is_object()) return std::nullopt;
  std::string lines = whole.contains("lines") ? whole["lines"].dump() : "";
  whole.erase("lines");
  const bool repeats = step.failure.empty()
                           ? whole == nlohmann::json::parse(step.answer, nullptr, false)
                           : failed_with(step, reported_text(whole, "failed"));
  return repeats ? std::optional(std::move(lines)) : std::nullopt;
}

LineReport read_line_report(std::string_view lines) {
  constexpr std::size_t kMostFunctions = 500;
  const nlohmann::json all = nlohmann::json::parse(lines, nullptr, false);
  LineReport report;
  if (!all.is_array()) return report;
  for (const nlohmann::json& one : all) {
    if (!one.is_object() || report.size() == kMostFunctions) continue;
    ReportedFunction function{.file = reported_text(one, "file"),
                              .name = reported_text(one, "function"),
                              .line = reported_number(one, "line"),
                              .depth = reported_number(one, "depth"),
                              .called_at = reported_number(one, "called_at"),
                              .raised = reported_text(one, "raised"),
                              .did = reported_text(one, "did"),
                              .ready = one.contains("ready") && one["ready"] == true};
    if (const auto ran = one.find("ran"); ran != one.end() && ran->is_array()) {
      for (const nlohmann::json& line : *ran) {
        if (as_line(line) != 0) function.ran.push_back(as_line(line));
      }
    }
    if (!function.file.empty() && !function.ran.empty()) report.push_back(std::move(function));
  }
  return report;
}

LineReport printed_lines(const std::vector<std::string>& printed) {
  constexpr std::size_t kMostPlaces = 50;
  constexpr std::string_view kEnding = ".go:";
  LineReport report;
  bool in_stack = false;
  for (const std::string& text : printed) {
    // Only the first goroutine of a panic has run.
    if (text.starts_with("goroutine ") && std::exchange(in_stack, true)) break;
    const std::size_t ending = text.find(kEnding);
    if (ending == std::string::npos || report.size() == kMostPlaces) continue;
    std::size_t line = 0;
    std::from_chars(text.data() + ending + kEnding.size(), text.data() + text.size(), line);
    // A path in a stack has its line to itself, and may have blanks.
    const bool of_stack = in_stack && text.starts_with('\t');
    const std::size_t begin = of_stack ? 1 : text.find_last_of(" \t[(", ending) + 1;
    const bool fails = of_stack || text.starts_with("panic at ");
    if (line == 0) continue;
    // A stack begins with its innermost line, and a report ends with it.
    report.insert(of_stack ? report.begin() : report.end(),
                  {.file = text.substr(begin, ending + kEnding.size() - 1 - begin),
                   .ran = {line},
                   .did = fails ? "failed" : "printed"});
  }
  std::stable_partition(report.begin(), report.end(),
                        [](const ReportedFunction& one) { return one.did != "failed"; });
  return report;
}

}  // namespace own

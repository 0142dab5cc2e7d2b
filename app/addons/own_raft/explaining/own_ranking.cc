#include "app/addons/own_raft/explaining/own_ranking.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <tuple>

namespace step {
namespace {

// Counts the earlier calls in which this line of the function ran. Line 0 stands for any line.
std::int64_t earlier_runs(const WrongCall& call, const own::ReportedFunction& function,
                          std::size_t line) {
  std::size_t runs = 0;
  for (const auto& [report, calls] : call.earlier) {
    for (const own::ReportedFunction& one : *report) {
      if (one.line != function.line || (!one.name.empty() && one.name != function.name)) continue;
      if (line == 0 || std::count(one.ran.begin(), one.ran.end(), line) > 0) runs += calls;
    }
  }
  return static_cast<std::int64_t>(runs);
}

// True if the function ends by handing a value to its caller, which then acts on it.
bool only_computes(const SourceFunction& function) {
  for (auto line = function.lines.rbegin(); line != function.lines.rend(); ++line) {
    const std::string_view text =
        std::string_view(line->text)
            .substr(std::min(line->text.find_first_not_of(' '), line->text.size()));
    if (line->ran && text.starts_with("return ") && !text.starts_with("return  ")) return true;
  }
  return function.is_tiny();
}

bool skips_code(const SourceFunction& function) {
  return std::any_of(function.lines.begin() + 1, function.lines.end(),
                     [](const FunctionLine& line) { return line.code && !line.ran; });
}

bool passes_work_on(const SourceFunction& function, std::size_t line,
                    const std::vector<SourceFunction>& all) {
  return std::any_of(all.begin(), all.end(), [&](const SourceFunction& other) {
    return other.reported.depth == function.reported.depth + 1 &&
           other.reported.called_at == line && !only_computes(other);
  });
}

// True if an `if` has let the function itself do something that only `runs` earlier calls did.
bool acts_on_condition(const WrongCall& call, const SourceFunction& function, std::int64_t runs,
                       const std::vector<SourceFunction>& all) {
  std::size_t condition = std::string::npos;  // the indentation of an `if` just above
  for (const FunctionLine& line : function.lines) {
    const std::size_t indent = line.text.find_first_not_of(' ');
    if (!line.code || indent == std::string::npos) continue;
    const std::string_view text = std::string_view(line.text).substr(indent);
    if (line.ran && indent > condition && !text.starts_with("return") &&
        !passes_work_on(function, line.number, all) &&
        earlier_runs(call, function.reported, line.number) == runs)
      return true;
    condition = text.starts_with("if ") ? indent : std::string::npos;
  }
  return false;
}

std::int64_t runs_of_rarest_line(const WrongCall& call, const SourceFunction& function,
                                 const std::vector<SourceFunction>& all) {
  std::int64_t least = std::numeric_limits<std::int64_t>::max();
  for (const std::size_t line : function.reported.ran) {
    // A line that only passes the work on has not set the wrong value.
    if (call.blame == Blame::kProgress && passes_work_on(function, line, all)) continue;
    least = std::min(least, earlier_runs(call, function.reported, line));
  }
  return least;
}

bool compares_terms(const SourceFunction& function) {
  return std::any_of(function.lines.begin(), function.lines.end(), [](const FunctionLine& line) {
    const auto has = [&line](const char* part) {
      return line.text.find(part) != std::string::npos;
    };
    return line.ran && (has("if ") || has("if(")) && (has("term") || has("Term"));
  });
}

bool sets_vote(const SourceFunction& function) {
  return std::any_of(function.lines.begin(), function.lines.end(), [](const FunctionLine& line) {
    const std::size_t name = std::min(line.text.find("vote"), line.text.find("Vote"));
    return line.ran && line.text.find(" = ", name) != std::string::npos &&
           line.text.compare(name + 1, 4, "otes") != 0;  // "votes" are those of others
  });
}

// Returns the function whose job the broken rule is, or null. The outermost function that compares
// terms should have stopped a message. What is stored is decided with the Ready.
const SourceFunction* responsible_for(const WrongCall& call,
                                      const std::vector<SourceFunction>& functions) {
  const Blame blame = call.blame;
  const SourceFunction* found = nullptr;
  for (const SourceFunction& function : functions) {
    const std::size_t depth = function.reported.depth;
    if (call.forgets_vote && sets_vote(function)) return &function;
    if (blame == Blame::kTerm && compares_terms(function) &&
        (found == nullptr || depth < found->reported.depth))
      found = &function;
    if (blame == Blame::kStorage && depth == 0 && function.reported.ready && skips_code(function))
      found = &function;
  }
  return found;
}

}  // namespace

std::vector<SourceFunction*> ranked_functions(std::vector<SourceFunction>& functions,
                                              const SourceFunction& handler,
                                              const WrongCall& call) {
  enum class Tier : std::uint8_t { kRaised, kResponsible, kGaveUp, kActs, kComputes, kOutside };
  std::vector<std::tuple<Tier, std::int64_t, bool, std::int64_t, std::size_t, SourceFunction*>>
      ranks;
  const SourceFunction* const responsible = responsible_for(call, functions);
  bool inside = false;  // the functions that the handler has called follow it
  for (SourceFunction& function : functions) {
    const own::ReportedFunction& reported = function.reported;
    inside = &function == &handler || (inside && reported.depth > handler.reported.depth);
    Tier tier = &function != &handler && only_computes(function) ? Tier::kComputes : Tier::kActs;
    if (!inside) tier = Tier::kOutside;
    if (&function == responsible) tier = Tier::kResponsible;
    if (!reported.raised.empty()) tier = Tier::kRaised;
    const bool decides = tier == Tier::kActs && call.blame != Blame::kProgress;
    // If nothing came of the call, the innermost function that skipped code has given up.
    if (decides && call.did_nothing && skips_code(function)) {
      ranks.emplace_back(Tier::kGaveUp, -static_cast<std::int64_t>(reported.depth), false, 0, 0,
                         &function);
      continue;
    }
    // Of two equally rare paths, prefer the function that has acted on a condition, and then the
    // one that has often gone another way.
    const std::int64_t runs = runs_of_rarest_line(call, function, functions);
    ranks.emplace_back(tier, runs, decides && !acts_on_condition(call, function, runs, functions),
                       decides ? -earlier_runs(call, reported, 0) : 0, reported.depth, &function);
  }
  std::sort(ranks.begin(), ranks.end());
  std::vector<SourceFunction*> ranked;
  for (const auto& rank : ranks) ranked.push_back(std::get<SourceFunction*>(rank));
  return ranked;
}

}  // namespace step

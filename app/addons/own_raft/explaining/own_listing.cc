#include "app/addons/own_raft/explaining/own_listing.h"

#include <algorithm>
#include <utility>

namespace step {
namespace {

using LineKind = ListedLine::Kind;
using LineAt = std::vector<FunctionLine>::const_iterator;

ListedLine listed(const FunctionLine& line) {
  return {line.ran ? LineKind::kRan : LineKind::kIdle, line.number, line.text, line.remark};
}

ListedLine listed_head(const SourceFunction& function, const std::string& main_file) {
  ListedLine head = listed(function.lines.front());
  head.kind = LineKind::kHead;
  head.file = function.reported.file;
  if (head.remark.empty() && head.file != main_file) head.remark = words::Phrase::as_is(head.file);
  return head;
}

ListedLine fold_of_lines(LineAt begin, LineAt end, bool complete) {
  ListedLine fold{LineKind::kFold};
  std::size_t ran = 0, code = 0;
  for (auto line = begin; line != end; ++line) {
    fold.folded.push_back(listed(*line));
    ran += line->ran ? 1U : 0U;
    code += line->code ? 1U : 0U;
  }
  if (ran == 1) {
    fold.remark = words::phrase("1 more line ran here");
  } else if (ran > 1) {
    fold.remark = words::phrase("{1} more lines ran here", ran);
  } else if (complete && code > 0) {
    fold.remark = words::phrase("{1} more lines did not run", fold.folded.size());
  } else {
    fold.remark = words::phrase("{1} more lines", fold.folded.size());
  }
  return fold;
}

// Returns a fold with the whole functions, and their names as its remark.
ListedLine fold_of_functions(std::vector<const SourceFunction*> functions,
                             const std::string& main_file) {
  constexpr std::size_t kMostNamed = 3;
  std::stable_partition(functions.begin(), functions.end(),
                        [](const SourceFunction* one) { return !one->is_tiny(); });
  ListedLine fold{LineKind::kFold};
  std::string names;
  for (std::size_t i = 0; i < functions.size(); ++i) {
    if (i <= kMostNamed && i > 0) names += ", ";
    if (i <= kMostNamed) names += i < kMostNamed ? functions[i]->reported.name + "()" : "…";
    fold.folded.push_back(listed_head(*functions[i], main_file));
    const std::vector<FunctionLine>& lines = functions[i]->lines;
    for (auto line = lines.begin() + 1; line != lines.end(); ++line)
      fold.folded.push_back(listed(*line));
  }
  fold.remark = words::Phrase::as_is(names);
  return fold;
}

RanFunction summary_of(const SourceFunction& function) {
  std::vector<std::size_t> ran = function.reported.ran;
  std::sort(ran.begin(), ran.end());
  ran.erase(std::unique(ran.begin(), ran.end()), ran.end());
  return {function.reported.file, function.reported.name, function.lines.front().number, ran};
}

// The `root` is the function that the frame has called, such as step(). The listing opens at
// `main`, which is usually the last function that the root has called.
class Folder {
 public:
  Folder(std::vector<SourceFunction> functions, std::size_t rows, const WrongCall& wrong)
      : functions_(std::move(functions)), rows_(rows) {
    complete_ = std::all_of(functions_.begin(), functions_.end(),
                            [](const SourceFunction& one) { return one.reported.line != 0; });
    if (complete_) {
      choose_main();
    } else {
      root_ = main_ = &functions_.back();
    }
    root_->open = main_->open = true;
    ordered_ = {root_};
    if (main_ != root_) ordered_.push_back(main_);
    for (SourceFunction& function : functions_) {
      if (&function != root_ && &function != main_) ordered_.push_back(&function);
    }
    if (wrong.blame != Blame::kNone) {
      show_wrong_call(wrong);
    } else if (complete_) {
      show_what_ran();
    } else {
      show_known_lines();
    }
  }

  Listing listing() const {
    Listing out{.file = main_->reported.file, .complete = complete_};
    std::vector<const SourceFunction*> closed;
    for (const SourceFunction* function : ordered_) {
      out.functions.push_back(summary_of(*function));
      if (!function->open) {
        closed.push_back(function);
        continue;
      }
      out.lines.push_back(listed_head(*function, out.file));
      each_row(*function, [&](LineAt begin, LineAt end) {
        out.lines.push_back(end - begin == 1 ? listed(*begin)
                                             : fold_of_lines(begin, end, complete_));
      });
    }
    if (closed.empty()) return out;
    ListedLine& fold = out.lines.emplace_back(fold_of_functions(closed, out.file));
    fold.remark = words::phrase("also ran: {1}", fold.remark);
    return out;
  }

 private:
  // Calls `take` with the lines of each row below the head. A fold of one line would save nothing.
  template <class Take>
  void each_row(const SourceFunction& function, const Take& take) const {
    const std::vector<FunctionLine>& lines = function.lines;
    const auto is_shown = [](const FunctionLine& line) { return line.shown; };
    const auto ran = [](const FunctionLine& line) { return line.ran; };
    for (auto begin = lines.begin() + 1; begin != lines.end();) {
      const auto end = begin->shown ? begin + 1 : std::find_if(begin, lines.end(), is_shown);
      // The root's other branches are about other messages.
      if (&function == root_ && root_ != main_ && std::none_of(begin, lines.end(), ran)) return;
      take(begin, end);
      begin = end;
    }
  }

  std::size_t height() const {
    std::size_t rows = 0;
    bool folds_functions = false;
    for (const SourceFunction& function : functions_) {
      folds_functions = folds_functions || !function.open;
      if (!function.open) continue;
      rows += rows == 0 ? 1 : 2;  // its head, and the gap above it
      each_row(function, [&rows](LineAt, LineAt) { ++rows; });
    }
    return rows + (folds_functions ? 1 : 0);
  }

  void choose_main() {
    const auto shallower = [](const SourceFunction& a, const SourceFunction& b) {
      return a.reported.depth < b.reported.depth;
    };
    root_ = main_ = &*std::min_element(functions_.begin(), functions_.end(), shallower);
    const SourceFunction* last_called = nullptr;
    for (SourceFunction& function : functions_) {
      if (function.reported.ready) break;
      if (function.reported.depth != root_->reported.depth + 1) continue;
      last_called = &function;
      // A getter or send() is not what the event is about. The root itself has then done the work.
      if (!function.is_tiny()) main_ = &function;
    }
    if (last_called != main_ && lines_after_call() > 2) main_ = root_;
    const bool ends_in_main = main_ != root_ && lines_after_call() == 0;
    SourceFunction* ending = ends_in_main ? main_ : root_;
    words::Phrase remark = words::phrase("{1}() ended here", root_->reported.name);
    for (SourceFunction& function : functions_) {
      if (function.reported.raised.empty()) continue;
      ending = main_ = &function;
      remark = function.reported.raised == "TimeoutError"
                   ? words::phrase("it was still running here")
                   : words::phrase("{1} was raised here", function.reported.raised);
    }
    if (FunctionLine* const line = ending->line(ending->reported.ran.back())) {
      line->remark = std::move(remark);
      line->shown = true;
    }
  }

  // Counts the root's lines that ran after it had called `main`.
  std::ptrdiff_t lines_after_call() const {
    const std::vector<std::size_t>& ran = root_->reported.ran;
    return std::find(ran.rbegin(), ran.rend(), main_->reported.called_at) - ran.rbegin();
  }

  // Returns false if there is no room for the line.
  bool show(FunctionLine& line) {
    if (line.shown) return true;
    const std::size_t most = std::max(rows_, height());
    line.shown = true;
    line.shown = height() <= most;
    return line.shown;
  }

  // Shows lit lines from the last one upwards.
  void show_lit(SourceFunction& function, std::size_t most) {
    for (auto line = function.lines.rbegin(); line + 1 != function.lines.rend(); ++line) {
      if (line->ran && (most-- == 0 || !show(*line))) return;
    }
  }

  // Shows the lines that are at most so far from a lit one. The nearest come first.
  void show_around(SourceFunction& function, std::size_t farthest) {
    std::vector<FunctionLine>& lines = function.lines;
    for (std::size_t distance = 1; distance <= std::min(farthest, lines.size()); ++distance) {
      for (std::size_t i = lines.size(); i-- > 1;) {
        const bool near = (i >= distance && lines[i - distance].ran) ||
                          (i + distance < lines.size() && lines[i + distance].ran);
        if (near && !show(lines[i])) return;
      }
    }
  }

  // Gives each other function a block, if all its lit lines fit.
  void open_others() {
    for (SourceFunction& function : functions_) {
      if (function.open || (complete_ && function.is_tiny())) continue;
      for (FunctionLine& line : function.lines) line.shown = line.ran;
      function.open = true;
      function.open = height() <= rows_;
    }
  }

  void show_what_ran() {
    constexpr std::size_t kAll = 1000;
    if (main_ != root_) show_lit(*root_, 2);
    show_lit(*main_, kAll);
    show_around(*main_, 3);
    open_others();
    show_lit(*root_, kAll);
    show_around(*main_, kAll);
  }

  // The order is a guess, so each line that ran is shown, even if the listing must scroll.
  void show_wrong_call(const WrongCall& wrong) {
    if (complete_) ordered_ = ranked_functions(functions_, *main_, wrong);
    main_ = ordered_.front();
    // The root's other branches are about other messages, unless it should have stopped this one.
    const bool shows_all = main_ != root_ || wrong.blame == Blame::kTerm;
    for (SourceFunction& function : functions_) {
      function.open = true;
      for (FunctionLine& line : function.lines) {
        // A core that names only single lines may have gone wrong in any other.
        line.shown = line.ran || !complete_ || (&function == main_ && shows_all && line.code);
      }
    }
  }

  void show_known_lines() {
    for (FunctionLine& line : main_->lines) line.shown = line.ran;
    show_around(*main_, 3);
    open_others();
    show_around(*main_, main_->lines.size());
  }

  std::vector<SourceFunction> functions_;
  std::vector<SourceFunction*> ordered_;
  std::size_t rows_;
  bool complete_ = true;
  SourceFunction* root_ = nullptr;
  SourceFunction* main_ = nullptr;
};

}  // namespace

Listing listing_of(std::vector<SourceFunction> functions, const std::vector<CallFunctions>& other,
                   std::size_t rows, const WrongCall& wrong) {
  Listing listing =
      Folder(std::move(functions), rows - std::min(rows, other.size()), wrong).listing();
  for (const CallFunctions& call : other) {
    std::vector<const SourceFunction*> all;
    for (const SourceFunction& function : call.functions) {
      all.push_back(&function);
      listing.functions.push_back(summary_of(function));
    }
    ListedLine& fold = listing.lines.emplace_back(fold_of_functions(all, listing.file));
    fold.remark = words::phrase("another call of {1} in this event: {2}", call.call, fold.remark);
  }
  return listing;
}

}  // namespace step

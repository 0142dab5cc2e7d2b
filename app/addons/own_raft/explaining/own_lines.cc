#include "app/explaining/step/own_lines.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "app/addons/own_raft/explaining/own_calls.h"
#include "app/addons/own_raft/explaining/own_listing.h"
#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/process/line_replay.h"
#include "app/simulation/own_core/answer.h"
#include "app/support/os/files.h"
#include "app/support/os/paths.h"

namespace step {
namespace {

OwnLines without_lines(words::Phrase why, NoLines lack = NoLines::kNone) {
  return {.lack = lack, .why = std::move(why)};
}

OwnLines lines_pending() {
  return {.why = words::phrase("Your program is repeating the earlier calls…"), .pending = true};
}

words::Phrase remark_on_known_line(const std::string& did) {
  if (did == "sent") return words::phrase("it sent a message here");
  if (did == "wrote") return words::phrase("it wrote to its disk here");
  if (did == "printed") return words::phrase("it printed here");
  if (did == "failed") return words::phrase("it failed here");
  if (did == "locked") return words::phrase("it took the lock here");
  return {};
}

// After the call's own function, the frame may call one that makes the Ready. That one runs in
// every call, so it is shown only if something is wrong. A helper of both is shown once.
own::LineReport part_to_show(const own::LineReport& report, Blame blame) {
  const auto raised = [](const own::ReportedFunction& one) { return !one.raised.empty(); };
  const bool is_wrong = blame != Blame::kNone || std::any_of(report.begin(), report.end(), raised);
  own::LineReport shown;
  for (const own::ReportedFunction& one : report) {
    const auto is_same = [&one](const own::ReportedFunction& other) {
      return other.file == one.file && other.line == one.line;
    };
    if (!one.ready || raised(one) ||
        (is_wrong && std::none_of(shown.begin(), shown.end(), is_same)))
      shown.push_back(one);
  }
  return shown;
}

// Finds the functions of reports below one folder, and remembers why it could not.
class ReportReader {
 public:
  // `near` is a folder at or below which relative names may begin.
  ReportReader(const std::string& folder, std::string near)
      : folder_(folder), near_(std::move(near)) {}

  std::vector<SourceFunction> functions_of(const own::LineReport& report) {
    std::vector<SourceFunction> functions;
    for (const own::ReportedFunction& reported : report) {
      const SourceFile* const file = file_named(reported.file);
      if (file == nullptr) continue;
      std::optional<SourceFunction> function = function_in(*file, reported);
      if (!function) {
        changed_ = file->name;
      } else if (reported.line != 0) {
        functions.push_back(*std::move(function));
      } else {
        add_known(functions, *std::move(function));
      }
    }
    return functions;
  }

  // Returns the name of a file that does not fit a report, or "".
  const std::string& changed() const { return changed_; }

  // Returns the name of a file that was read and is newer than `path`, or "".
  std::string newer_than(const std::string& path) const {
    const std::optional<os::FileFacts> facts = os::facts_of(path);
    for (const auto& [named, file] : files_) {
      if (facts && file && file->written > facts->written) return file->name;
    }
    return {};
  }

  // REQUIRES: functions_of() has found nothing in a report that was not empty.
  OwnLines lack() const {
    if (!unreadable_.empty()) {
      return without_lines(words::phrase(
          "{1} cannot be shown. It must be a readable text file of at most 1 MiB.", unreadable_));
    }
    OwnLines out = without_lines(
        words::phrase("Choose the folder that has {1} to see its lines.", outside_.back()),
        NoLines::kNeedsFolder);
    for (auto named = outside_.rbegin(); named != outside_.rend() && out.folder.empty(); ++named) {
      // A panic begins in Go's own library.
      if (named->find("/src/runtime/") == std::string::npos)
        out.folder = folder_to_offer(*named, near_);
    }
    return out;
  }

 private:
  const SourceFile* file_named(const std::string& named) {
    auto found = files_.find(named);
    if (found == files_.end()) {
      found = files_.emplace(named, folder_.read(named)).first;
      const std::string name = own::shortened(named.substr(named.find_last_of("/\\") + 1));
      if (!found->second && found->second.error().code != Code::kNotFound) unreadable_ = name;
      if (!found->second) outside_.push_back(named);
    }
    return found->second ? &*found->second : nullptr;
  }

  // Single lines of one function share its block, which moves to the end.
  static void add_known(std::vector<SourceFunction>& functions, SourceFunction added) {
    const own::ReportedFunction reported = added.reported;
    const auto same = std::find_if(functions.begin(), functions.end(), [&](const auto& one) {
      return one.reported.file == reported.file && one.lines[0].number == added.lines[0].number;
    });
    if (same != functions.end()) {
      added = std::move(*same);
      functions.erase(same);
      added.reported.ran.insert(added.reported.ran.end(), reported.ran.begin(), reported.ran.end());
    }
    for (const std::size_t number : reported.ran) {
      if (FunctionLine* const line = added.line(number)) line->ran = true;
    }
    FunctionLine* const last = added.line(reported.ran.back());
    if (last != nullptr && last->remark.empty()) last->remark = remark_on_known_line(reported.did);
    functions.push_back(std::move(added));
  }

  SourceFolder folder_;
  std::string near_;
  std::map<std::string, Result<SourceFile>> files_;
  std::vector<std::string> outside_;
  std::string unreadable_, changed_;
};

OwnLines with_listing(Listing listing, words::Phrase caption) {
  listing.caption = std::move(caption);
  return {.lack = NoLines::kHasLines, .listing = std::move(listing)};
}

// Reads a place such as "raft1/raft.go:221 (campaign)".
std::optional<own::ReportedFunction> place_in_trace(const check::TraceRecord& record) {
  std::string_view text = record.source;
  own::ReportedFunction place;
  if (const std::size_t open = text.rfind(" (");
      open != std::string_view::npos && text.ends_with(')')) {
    place.name = text.substr(open + 2, text.size() - open - 3);
    text = text.substr(0, open);
  }
  const std::size_t colon = text.rfind(':');
  std::size_t line = 0;
  if (colon != std::string_view::npos)
    std::from_chars(text.data() + colon + 1, text.data() + text.size(), line);
  // Some traces mean a network address with its port by `source`.
  if (line == 0 || colon == 0 || (text[colon - 1] >= '0' && text[colon - 1] <= '9'))
    return std::nullopt;
  place.file = text.substr(0, colon);
  place.ran = {line};
  if (record.known == sim::FactKind::kSend) place.did = "sent";
  if (record.known == sim::FactKind::kDurable) place.did = "wrote";
  return place;
}

// Returns the places of the trace's later lines that the node has written because of this one.
own::LineReport places_caused_by(const explain::TraceRun& trace, std::size_t number) {
  constexpr std::size_t kMostLines = 200;
  const check::TraceRecord& cause = trace.line(number);
  std::vector<std::optional<std::uint64_t>> ids{cause.id};
  own::LineReport places;
  for (std::size_t at = number + 1; at <= std::min(trace.lines(), number + kMostLines); ++at) {
    const check::TraceRecord& later = trace.line(at);
    const bool follows =
        trace.links(at).input == number ||
        (later.cause && std::find(ids.begin(), ids.end(), later.cause) != ids.end());
    if (later.node != cause.node || !follows) continue;
    ids.push_back(later.id);
    if (auto place = place_in_trace(later)) places.push_back(*std::move(place));
  }
  return places;
}

}  // namespace

struct LineFinder::State {
  // Returns null if the user has given no command.
  own::LineReplay* replay_for(const std::shared_ptr<own::Program>& wanted) {
    if (wanted != program) {
      calls = {};
      edited = false;
    }
    if (wanted != program || wanted->command() != command) replay.reset();
    program = wanted;
    command = wanted->command();
    if (!replay && program->may_run()) replay.emplace(program);
    return replay ? &*replay : nullptr;
  }

  OwnLines lines_of(const Calls& made, const std::string& folder, std::size_t rows, Blame blame);
  WrongCall wrong_call(const own::Step& call, Blame blame);

  std::shared_ptr<own::Program> program;
  std::string command;
  CallFinder calls;
  std::optional<own::LineReplay> replay;
  std::optional<std::chrono::milliseconds> patience;
  bool edited = false;  // the program has changed since it was first asked
};

// REQUIRES: the lines of the call are known, and so those of the calls before it.
WrongCall LineFinder::State::wrong_call(const own::Step& call, Blame blame) {
  constexpr std::uint64_t kMostCompared = 5000;
  WrongCall wrong{blame};
  if (blame == Blame::kNone) return wrong;
  const Result<own::Answer> answer = own::read_answer(call.answer, {});
  wrong.did_nothing = answer && answer->ready == nullptr;
  if (answer && answer->status && answer->status->vote == raft::kNoNode && call.before != nullptr) {
    const Result<own::Answer> last = own::read_answer(call.before->answer, {});
    wrong.forgets_vote = last && last->status && last->status->term == answer->status->term &&
                         last->status->vote != raft::kNoNode;
  }
  for (const own::Step* one = call.before;
       one != nullptr && call.number - one->number <= kMostCompared; one = one->before)
    ++wrong.earlier[&replay->lines_of(*one, std::nullopt)->report];
  return wrong;
}

OwnLines LineFinder::State::lines_of(const Calls& made, const std::string& folder, std::size_t rows,
                                     Blame blame) {
  using Kind = own::CallLines::Kind;
  own::LineReplay::Deadline deadline;
  if (patience) deadline = std::chrono::steady_clock::now() + *patience;
  const own::Step& call = main_call(made);
  for (const own::Step* one : made) {
    if (own::kind_of_call(*one) == "advance" && one != &call) continue;
    if (replay->lines_of(*one, deadline) != nullptr) continue;
    if (one->failure.empty()) return lines_pending();
    return {.why = words::phrase("Your program gave no answer to this call, and is trying it "
                                 "again. If it hangs, no lines appear: debug this event."),
            .pending = true};
  }
  const own::CallLines* found = replay->lines_of(call, deadline);
  const bool silent = found->kind == Kind::kNotReported ||
                      (found->kind == Kind::kReported && found->report.empty());
  if (silent && !own::printed_lines(call.printed).empty())
    found = replay->lines_printed_in(call, deadline);
  if (found == nullptr) return lines_pending();
  const own::CallLines& lines = *found;
  if (lines.kind == Kind::kNoProcess)
    return without_lines(words::phrase("Your program cannot be started: {1}", lines.why));
  if (lines.kind == Kind::kDiffers) {
    return without_lines(words::phrase(
        "Your program now answers call {1} of {2} differently, so no lines are shown. If you have "
        "edited it, play the run again.",
        lines.differs->number, call.node));
  }
  const own::LineReport& report = lines.report;
  if (report.empty())
    return without_lines(words::phrase("Your core names no lines in this event."));

  ReportReader reader(folder, ".");
  std::vector<SourceFunction> functions = reader.functions_of(part_to_show(report, blame));
  std::vector<CallFunctions> other;
  for (const own::Step* one : made) {
    if (one == &call || own::kind_of_call(*one) == "advance") continue;
    CallFunctions more{
        std::string(own::kind_of_call(*one)),
        reader.functions_of(part_to_show(replay->lines_of(*one, deadline)->report, Blame::kNone))};
    if (!more.functions.empty()) other.push_back(std::move(more));
  }
  // A compiled program names the lines as they were when it was built.
  const auto parts = own::split_command(command);
  std::string changed = reader.changed();
  if (changed.empty() && report.front().file.ends_with(".go") && parts)
    changed = reader.newer_than(parts->front());
  if (!changed.empty()) {
    return without_lines(words::phrase(
        "{1} has changed since your program was built, so no lines are shown. Build it again.",
        changed));
  }
  if (functions.empty()) return reader.lack();
  Listing listing = listing_of(std::move(functions), other, rows, wrong_call(call, blame));
  words::Phrase caption = listing.complete
                              ? words::phrase("The lit lines ran in this event")
                              : words::phrase("The lit lines ran; others are not reported");
  if (edited) caption = words::phrase("Edited since the run; the lit lines give the same answer");
  return with_listing(std::move(listing), caption);
}

LineFinder::LineFinder() : state_(std::make_unique<State>()) {}
LineFinder::LineFinder(LineFinder&&) noexcept = default;
LineFinder& LineFinder::operator=(LineFinder&&) noexcept = default;
LineFinder::~LineFinder() = default;

void LineFinder::wait_at_most(std::chrono::milliseconds most) { state_->patience = most; }

bool LineFinder::look_ahead(const session::Session& session) {
  const auto& program = session.cluster().config().program;
  own::LineReplay* const replay = program == nullptr ? nullptr : state_->replay_for(program);
  return replay != nullptr && replay->look_ahead();
}

OwnLines LineFinder::latest(const session::Session& session, raft::NodeId node,
                            const std::string& folder, std::size_t rows, Blame blame) {
  const auto& program = session.cluster().config().program;
  if (program == nullptr) return without_lines(words::phrase("This run uses the built-in core."));
  own::LineReplay* const replay = state_->replay_for(program);
  const Result<Calls> calls = state_->calls.latest(session, node);
  if (!calls) return without_lines(words::Phrase::as_is(calls.error().message));
  if (calls->empty() || node == raft::kNoNode)
    return without_lines(words::phrase("This event makes no call to your program."));
  if (const own::Step& call = main_call(*calls);
      own::kind_of_call(call) == "advance" && call.failure.empty())
    return without_lines(words::phrase("Your program only learns that its Ready is done."));
  if (replay == nullptr) {
    return without_lines(
        words::phrase("A recording starts no program. Give its command to see the lines that ran."),
        NoLines::kNeedsCommand);
  }
  if (replay->refresh()) state_->edited = true;
  return state_->lines_of(*calls, folder, rows, blame);
}

OwnLines latest_source(const explain::TraceRun& trace, const std::string& folder,
                       std::size_t rows) {
  const std::size_t number = trace.position();
  own::LineReport places;
  words::Phrase caption = words::phrase("The trace names the lit line");
  if (number > 0) {
    const std::size_t send = trace.links(number).send;
    if (auto place = place_in_trace(trace.line(number))) {
      places = {*std::move(place)};
    } else if (places = places_caused_by(trace, number); !places.empty()) {
      caption = words::phrase("This event leads to the lit lines");
    } else if (auto sent = send == 0 ? std::nullopt : place_in_trace(trace.line(send))) {
      places = {*std::move(sent)};
      caption = words::phrase("{1} sent this message here", trace.line(send).node);
    }
  }
  if (places.empty())
    return without_lines(words::phrase("The trace names no line for this event."));

  const std::string near = os::text_of(std::filesystem::path(trace.name()).parent_path());
  ReportReader reader(folder, near.empty() ? "." : near);
  std::vector<SourceFunction> functions = reader.functions_of(places);
  if (!reader.changed().empty()) {
    return without_lines(words::phrase(
        "{1} has changed since the trace was written, so no lines are shown.", reader.changed()));
  }
  if (functions.empty()) return reader.lack();
  // For a reply, the labs name only the handler's first line.
  FunctionLine& head = functions.back().lines.front();
  if (head.ran) head.remark = words::phrase("this function made the message");
  if (head.ran && places.size() == 1) caption = words::phrase("The trace names only the function");
  if (!reader.newer_than(trace.name()).empty())
    caption = words::phrase("{1}, unless you have edited the file since", caption);
  return with_listing(listing_of(std::move(functions), {}, rows), caption);
}

}  // namespace step

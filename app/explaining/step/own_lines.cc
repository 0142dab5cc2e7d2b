#include "app/explaining/step/own_lines.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "app/explaining/explain/trace_run.h"
#include "app/explaining/step/own_calls.h"
#include "app/explaining/step/own_listing.h"
#include "app/simulation/own_core/line_replay.h"
#include "os/files.h"

namespace step {
namespace {

OwnLines without_lines(words::Phrase why, NoLines lack = NoLines::kNone) {
  return {.lack = lack, .why = std::move(why)};
}

words::Phrase remark_on_known_line(const std::string& did) {
  if (did == "sent") return words::phrase("it sent a message here");
  if (did == "wrote") return words::phrase("it wrote to its disk here");
  if (did == "printed") return words::phrase("it printed here");
  if (did == "failed") return words::phrase("it failed here");
  if (did == "received") return words::phrase("it received the message here");
  return {};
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
std::optional<own::ReportedFunction> place_in_trace(std::string_view text) {
  own::ReportedFunction place;
  if (const std::size_t open = text.rfind(" ("); open != text.npos && text.ends_with(')')) {
    place.name = text.substr(open + 2, text.size() - open - 3);
    text = text.substr(0, open);
  }
  const std::size_t colon = text.rfind(':');
  std::size_t line = 0;
  if (colon != text.npos) std::from_chars(text.data() + colon + 1, text.data() + text.size(), line);
  if (line == 0) return std::nullopt;
  place.file = text.substr(0, colon);
  place.ran = {line};
  return place;
}

}  // namespace

struct LineFinder::State {
  // Returns null if the user has given no command.
  own::LineReplay* replay_for(const std::shared_ptr<own::Program>& wanted) {
    if (wanted != program) calls = {};
    if (wanted != program || wanted->command() != command) replay.reset();
    program = wanted;
    command = wanted->command();
    if (!replay && program->may_run()) replay.emplace(program);
    return replay ? &*replay : nullptr;
  }

  OwnLines lines_of(const Calls& made, const std::string& folder, std::size_t rows);

  std::shared_ptr<own::Program> program;
  std::string command;
  CallFinder calls;
  std::optional<own::LineReplay> replay;
  std::optional<std::chrono::milliseconds> patience;
};

OwnLines LineFinder::State::lines_of(const Calls& made, const std::string& folder,
                                     std::size_t rows) {
  using Kind = own::CallLines::Kind;
  own::LineReplay::Deadline deadline;
  if (patience) deadline = std::chrono::steady_clock::now() + *patience;
  const own::Step& call = main_call(made);
  for (const own::Step* one : made) {
    if (own::kind_of_call(*one) == "advance" && one != &call) continue;
    if (replay->lines_of(*one, deadline) != nullptr) continue;
    OwnLines out = without_lines(words::phrase("Your program is repeating the earlier calls…"));
    out.pending = true;
    return out;
  }
  const own::CallLines& lines = *replay->lines_of(call, deadline);
  if (lines.kind == Kind::kNoProcess)
    return without_lines(words::phrase("Your program cannot be started: {1}", lines.why));
  if (lines.kind == Kind::kDiffers) {
    return without_lines(words::phrase(
        "Your program now answers call {1} of {2} differently, so no lines are shown. If you have "
        "edited it, play the run again.",
        lines.differs->number, call.node));
  }
  const own::LineReport report = lines.report.empty() ? own::printed_lines(call) : lines.report;
  if (report.empty())
    return without_lines(words::phrase("Your core names no lines in this event."));

  ReportReader reader(folder, ".");
  std::vector<SourceFunction> functions = reader.functions_of(report);
  std::vector<CallFunctions> other;
  for (const own::Step* one : made) {
    if (one == &call || own::kind_of_call(*one) == "advance") continue;
    CallFunctions more{std::string(own::kind_of_call(*one)),
                       reader.functions_of(replay->lines_of(*one, deadline)->report)};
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
  Listing listing = listing_of(std::move(functions), other, rows);
  const words::Phrase caption = listing.complete
                                    ? words::phrase("The lit lines ran in this event")
                                    : words::phrase("The lit lines ran; others are not reported");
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
                            const std::string& folder, std::size_t rows) {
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
  replay->refresh();
  return state_->lines_of(*calls, folder, rows);
}

OwnLines LineFinder::latest(const explain::TraceRun& trace, const std::string& folder,
                            std::size_t rows) {
  const sim::Fact* const fact = trace.facts().empty() ? nullptr : &trace.facts().back();
  const explain::MessageKnowledge* const known =
      fact == nullptr || fact->message == 0 ? nullptr : trace.knowledge(fact->message);
  std::optional<own::ReportedFunction> place;
  if (known != nullptr) place = place_in_trace(known->source);
  if (!place) return without_lines(words::phrase("The trace names no line for this event."));
  const raft::NodeId sender = known->sender.node.id;

  ReportReader reader(folder, std::filesystem::path(trace.name()).parent_path().generic_string() +
                                  (trace.name().find('/') == std::string::npos ? "." : ""));
  std::vector<SourceFunction> functions = reader.functions_of({*place});
  if (!reader.changed().empty()) {
    return without_lines(words::phrase(
        "{1} has changed since the trace was written, so no lines are shown.", reader.changed()));
  }
  if (functions.empty()) return reader.lack();
  // The labs name the handler that has made a reply.
  const bool whole = functions[0].lines[0].ran;
  words::Phrase caption = whole ? words::phrase("{1} made this message in this function", sender)
                                : words::phrase("{1} sent this message at the lit line", sender);
  if (!reader.newer_than(trace.name()).empty())
    caption = words::phrase("{1}, unless you have edited the file since", caption);
  return with_listing(listing_of(std::move(functions), {}, rows), caption);
}

}  // namespace step

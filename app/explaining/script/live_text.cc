#include "app/explaining/script/live_text.h"

#include <algorithm>
#include <deque>
#include <optional>
#include <utility>

#include "app/explaining/script/line_watch.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/savepoint.h"
#include "app/simulation/session/transcriber.h"

namespace script {

struct LiveText::Parts {
  // Reads the branch's header, commands and marks again. Returns false if they contradict the text.
  bool reread(const session::Recording& recording, const session::Line& branch);
  void start_over(const session::Session& session);
  Result<bool> replay(const session::Line& branch, const sim::Position& end,
                      const session::More& more);
  void begin_statement(std::size_t number);
  void write(std::size_t number, const scenario::Statement& statement);
  void write_expectations();
  const sim::Cluster& cluster() { return transcriber->world().cluster(); }

  std::string images_folder;
  std::optional<sim::Position> start;
  std::vector<session::Mark> written_before;

  // While this stays the same, the branch can only have run on.
  struct Stamp {
    std::size_t branch = 0;
    std::optional<session::Fork> fork{};
    std::uint64_t work = 0;
    std::string title{};
    bool operator==(const Stamp&) const = default;
  };
  std::optional<Stamp> stamp;
  sim::ClusterConfig config;
  std::string head;
  std::vector<session::RecordedCommand> commands;
  std::vector<session::Mark> marks;

  std::optional<session::Transcriber> transcriber;
  // The next statement, and the two before it, which may still be replaced. It is empty while the
  // replay is on its way to `start`.
  struct Begun {
    std::size_t number = 0;
    std::size_t bytes_before = 0, lines_before = 0;
    Line line;
    LineWatch watch;
  };
  std::deque<Begun> begun;
  OpenRequests open_requests;
  bool complete = false;

  std::string text, problem;
  Run run;
  std::uint64_t version = 0;
};

bool LiveText::Parts::reread(const session::Recording& recording, const session::Line& branch) {
  std::vector<session::Mark> now = branch.marks();
  std::erase_if(now, [this](const session::Mark& mark) {
    if (!start || session::is_before(*start, mark.at)) return false;
    return mark.at != *start ||
           std::find(written_before.begin(), written_before.end(), mark) != written_before.end();
  });
  const auto same_marks = static_cast<std::size_t>(
      std::mismatch(now.begin(), now.end(), marks.begin(), marks.end()).first - now.begin());
  marks = std::move(now);

  const sim::Position at = transcriber ? cluster().position() : sim::Position{};
  std::size_t same = 0;
  while (same < std::min(commands.size(), branch.commands()) &&
         commands[same] == branch.command(same))
    ++same;
  const bool same_commands = (same == commands.size() || commands[same].at.events >= at.events) &&
                             (same == branch.commands() ||
                              (transcriber && transcriber->can_reach(branch.command(same).at)));
  commands.erase(commands.begin() + static_cast<std::ptrdiff_t>(same), commands.end());
  for (; same < branch.commands(); ++same) commands.push_back(branch.command(same));

  const std::string old_head =
      std::exchange(head, start ? "" : session::scenario_head(recording, images_folder));
  const bool same_boot =
      std::exchange(config, recording.config) == recording.config && old_head == head;
  if (!transcriber || !same_boot || !same_commands || same_marks < transcriber->marks_written())
    return false;
  return same_marks == marks.size() || transcriber->can_reach(marks[same_marks].at);
}

void LiveText::Parts::start_over(const session::Session& session) {
  text = head;
  run = {};
  run.lines.resize(static_cast<std::size_t>(std::count(head.begin(), head.end(), '\n')));
  begun.clear();
  open_requests = {};
  problem.clear();
  transcriber.reset();
  ++version;
  if (auto world = session::world_before(session, start.value_or(sim::Position{}))) {
    transcriber.emplace(std::move(world), [](std::size_t, const scenario::Statement&) {});
  } else {
    problem = "a run on plain files cannot go back";
  }
}

Result<bool> LiveText::Parts::replay(const session::Line& branch, const sim::Position& end,
                                     const session::More& more) {
  if (begun.empty()) {
    RAFT_TRY_ASSIGN(const bool there,
                    transcriber->follow(branch, {}, start.value_or(sim::Position{}), more));
    if (!there) return false;
    transcriber.emplace(transcriber->world().clone(),
                        [this](std::size_t number, const scenario::Statement& statement) {
                          write(number, statement);
                        });
    transcriber->world().tell_decisions([this](const decisions::Segment& of_event) {
      for (Begun& one : begun) one.watch.see(of_event);
    });
    begin_statement(0);
  }
  Result<bool> arrived = transcriber->follow(branch, marks, end, more);
  open_requests.update(run.lines, cluster());
  while (run.marks.size() < transcriber->marks_written())
    run.marks.push_back(marks[run.marks.size()]);
  write_expectations();
  ++version;
  return arrived;
}

void LiveText::Parts::begin_statement(std::size_t number) {
  begun.push_back(
      {number, text.size(), run.lines.size(), begun_line(cluster()), LineWatch(cluster())});
  if (begun.size() > 3) begun.pop_front();
}

void LiveText::Parts::write(std::size_t number, const scenario::Statement& statement) {
  while (begun.back().number > number) begun.pop_back();
  const Begun& one = begun.back();
  text.resize(one.bytes_before);
  text += scenario::print(statement) + "\n";
  run.lines.resize(one.lines_before);
  Line& line = run.lines.emplace_back(one.line);
  end_line(line, statement, cluster());
  line.result =
      one.watch.result(line, statement, cluster(), transcriber->world().checkers().violations());
  open_requests.add(run.lines, one.lines_before, cluster());
  begin_statement(number + 1);
}

void LiveText::Parts::write_expectations() {
  const Begun& next = begun.back();
  text.resize(next.bytes_before);
  run.lines.resize(next.lines_before);
  for (const std::string& expectation : transcriber->expectations()) {
    text += expectation + "\n";
    run.lines.emplace_back(next.line).state = LineState::kDone;
  }
}

LiveText::LiveText(std::string images_folder) : parts_(std::make_unique<Parts>()) {
  parts_->images_folder = std::move(images_folder);
}

LiveText LiveText::after(const sim::Position& start, std::vector<session::Mark> written) {
  LiveText tail;
  tail.parts_->start = start;
  tail.parts_->written_before = std::move(written);
  return tail;
}

LiveText::LiveText(LiveText&&) noexcept = default;
LiveText& LiveText::operator=(LiveText&&) noexcept = default;
LiveText::~LiveText() = default;

bool LiveText::follow(const session::Session& session, const std::function<bool()>& more) {
  Parts& parts = *parts_;
  const session::Recording& recording = session::records_of(session);
  const session::Line branch(recording, recording.active);
  const sim::Position end = session.tip();
  Parts::Stamp stamp{recording.active, recording.branch(recording.active).fork, session.work(),
                     recording.title};
  if (parts.stamp != stamp) {
    parts.stamp = std::move(stamp);
    const bool fits = parts.reread(recording, branch) && parts.problem.empty();
    if (!fits || !parts.transcriber->can_reach(end)) parts.start_over(session);
    parts.complete = false;
  }
  if (!parts.problem.empty() || (parts.complete && parts.cluster().position() == end)) return true;
  if (parts.start && session::is_before(end, *parts.start)) return true;
  const Result<bool> arrived = parts.replay(branch, end, more);
  if (!arrived) parts.problem = arrived.error().message;
  parts.complete = !arrived || *arrived;
  return parts.complete;
}

void LiveText::add_answers(std::vector<Line>& earlier) const {
  if (parts_->begun.empty()) return;
  OpenRequests requests;
  for (std::size_t place = 0; place < earlier.size(); ++place)
    requests.add(earlier, place, parts_->cluster());
}

const std::string& LiveText::text() const { return parts_->text; }
const Run& LiveText::run() const { return parts_->run; }
std::uint64_t LiveText::version() const { return parts_->version; }
const std::string& LiveText::problem() const { return parts_->problem; }

}  // namespace script

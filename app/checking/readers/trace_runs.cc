#include "app/checking/readers/trace_runs.h"

#include <algorithm>
#include <map>
#include <memory>
#include <tuple>
#include <utility>

#include "app/checking/readers/json_lines.h"
#include "app/checking/readers/trace_file.h"
#include "app/checking/readers/trace_steps.h"

namespace check {
namespace {

using sim::FactKind;
using Records = std::vector<TraceRecord>;

// Splits a file at each start line where its clock jumps back.
std::vector<Records> parts_by_clock(Records records) {
  std::vector<Records> parts(1);
  sim::Instant last;
  for (TraceRecord& record : records) {
    if (record.known == FactKind::kStart && record.at < last) {
      parts.emplace_back();
      last = {};
    }
    last = std::max(last, record.at);
    parts.back().push_back(std::move(record));
  }
  return parts;
}

// Merges the lines of several files by time. The lines of one file keep their order.
Records merged(std::vector<Records> files) {
  std::vector<std::tuple<sim::Instant, std::size_t, std::size_t>> order;  // time, file, line
  for (std::size_t file = 0; file < files.size(); ++file) {
    sim::Instant last;
    for (std::size_t line = 0; line < files[file].size(); ++line) {
      last = std::max(last, files[file][line].at);
      order.emplace_back(last, file, line);
    }
  }
  std::sort(order.begin(), order.end());
  Records out;
  for (const auto& [at, file, line] : order) out.push_back(std::move(files[file][line]));
  return out;
}

// Drops all ids and causes if two files use the same id. Each process has then numbered its own
// events, so the ids are meaningless in the merged trace.
void forget_ambiguous_ids(Records& records) {
  std::map<std::uint64_t, const std::string*> files;
  bool twice = false;
  for (const TraceRecord& record : records) {
    if (!record.id) continue;
    const auto [known, added] = files.try_emplace(*record.id, record.file.get());
    twice = twice || (!added && known->second != record.file.get());
  }
  if (!twice) return;
  for (TraceRecord& record : records) {
    record.id.reset();
    record.cause.reset();
  }
}

// Handles clock times without a date: a file that begins after midnight is later than one that
// begins before midnight.
void bring_to_one_day(std::vector<TraceFile>& files) {
  sim::Instant latest;
  for (const TraceFile& file : files) latest = std::max(latest, file.lines.records.front().at);
  for (TraceFile& file : files) {
    const sim::Instant first = file.lines.records.front().at;
    const std::uint64_t later =
        unwrapped(first, latest, file.lines.clock.period()).millis - first.millis;
    for (TraceRecord& record : file.lines.records) record.at.millis += later;
  }
}

Result<Records> one_order(std::vector<TraceFile> files) {
  bring_to_one_day(files);
  std::vector<std::vector<Records>> parts;  // the parts of each file
  std::size_t most = 0;
  for (TraceFile& file : files) {
    if (!file.lines.clock.compares_with(files.front().lines.clock)) {
      return Error{Code::kInvalidArgument,
                   file.name + ": its ticks and those of " + files.front().name +
                       " are of different clocks, and lines are put in order by them"};
    }
    const auto name = std::make_shared<const std::string>(file.name);
    for (TraceRecord& record : file.lines.records) record.file = name;
    if (file.lines.clock.wall_clock().empty()) {
      parts.push_back(parts_by_clock(std::move(file.lines.records)));
    } else {
      parts.push_back({std::move(file.lines.records)});
    }
    most = std::max(most, parts.back().size());
  }
  Records all;
  for (std::size_t i = 0; i < most; ++i) {
    std::vector<Records> together;
    for (auto& part : parts) {
      if (i < part.size()) together.push_back(std::move(part[i]));
    }
    for (TraceRecord& record : merged(std::move(together))) all.push_back(std::move(record));
  }
  std::uint64_t line = 0;
  for (TraceRecord& record : all) {
    record.line = ++line;
    record.event.reset();
  }
  forget_ambiguous_ids(all);
  return all;
}

std::string name_of(const Records& run) {
  std::string name;
  for (const TraceRecord& record : run) {
    if (record.kind == kRunKind) name = record.reason;
  }
  const std::string& group = run.back().group;
  if (group.empty()) return name;
  return name + (name.empty() ? "group " : ", group ") + group;
}

void begin_at_first_line(Records& records) {
  sim::Instant first = records.front().at;
  for (const TraceRecord& record : records) first = std::min(first, record.at);
  for (TraceRecord& record : records) record.at.millis -= first.millis;
}

}  // namespace

Result<std::vector<ToldRun>> read_traces(const std::vector<TraceText>& texts) {
  std::vector<TraceFile> files;
  ServerNames names;
  std::vector<std::string> of_files;
  std::string_view wall_clock;
  std::uint64_t bytes = 0;
  for (const TraceText& text : texts) {
    bytes += text.text.size();
    if (bytes > kMaxFileBytes) {
      return Error{Code::kInvalidArgument, text.name + ": with the files before it has more than " +
                                               std::to_string(kMaxFileBytes) + " bytes"};
    }
    auto lines = read_trace_lines(text.text, names);
    if (!lines) return Error{lines.error().code, text.name + ": " + lines.error().message};
    for (const std::string& remark : lines->remarks) {
      of_files.push_back(texts.size() > 1 ? text.name + " " + remark : remark);
    }
    if (lines->records.empty()) {
      of_files.push_back(text.name + " has no line of a server");
      continue;
    }
    wall_clock = lines->clock.wall_clock();
    files.push_back({text.name, *std::move(lines)});
  }
  if (files.empty()) return std::vector<ToldRun>();
  RAFT_TRY_ASSIGN(std::vector<std::string> remarks, number_from_1(files, names));
  if (!wall_clock.empty()) {
    remarks.push_back("the ticks are " + std::string(wall_clock) +
                      ": shown are those since the first line, of 10 ms each");
  }
  Records all;
  if (files.size() == 1) {
    all = std::move(files.front().lines.records);
  } else {
    RAFT_TRY_ASSIGN(all, one_order(std::move(files)));
  }
  std::vector<ToldRun> runs;
  for (Records& records : split_runs(std::move(all))) {
    ToldRun run;
    if (!wall_clock.empty() || !runs.empty()) begin_at_first_line(records);
    number_messages(records);
    run.remarks = remarks;
    run.name = name_of(records);
    run.records = std::move(records);
    runs.push_back(std::move(run));
  }
  for (std::string& remark : of_files) runs.back().remarks.push_back(std::move(remark));
  return runs;
}

Result<std::vector<TraceRecord>> read_trace(std::string_view file) {
  auto runs = read_traces({{"", std::string(file)}});
  // The file has no name, so remove the ": " at the start of the message.
  if (!runs) return Error{runs.error().code, runs.error().message.substr(2)};
  return runs->empty() ? std::vector<TraceRecord>() : std::move(runs->back().records);
}

}  // namespace check

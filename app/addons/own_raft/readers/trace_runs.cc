#include "app/addons/own_raft/readers/trace_runs.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "app/addons/own_raft/readers/trace_file.h"
#include "app/addons/own_raft/readers/trace_steps.h"
#include "app/addons/own_raft/trace_checks/trace_doubts.h"
#include "app/checking/readers/json_lines.h"

namespace check {
namespace {

using sim::FactKind;

// Splits a file at each start line where its clock jumps back.
std::vector<PackedTrace> parts_by_clock(PackedTrace records) {
  std::vector<PackedTrace> parts(1);
  sim::Instant last;
  records.drain([&](const TraceRecord& record) {
    if (record.known == FactKind::kStart && record.at < last) {
      parts.emplace_back();
      last = {};
    }
    last = std::max(last, record.at);
    parts.back().add(record);
  });
  return parts;
}

// Merges the lines of several files by time, and numbers them on. The lines of one file keep their
// order.
void merge(const std::vector<PackedTrace>& files, PackedTrace& out) {
  std::vector<PackedTrace::Reader> readers(files.begin(), files.end());
  // The next line of each file, by the file's latest time so far.
  std::map<std::pair<sim::Instant, std::size_t>, TraceRecord*> next;
  const auto read_on = [&](std::size_t file, sim::Instant last) {
    if (TraceRecord* record = readers[file].next())
      next[{std::max(last, record->at), file}] = record;
  };
  for (std::size_t file = 0; file < files.size(); ++file) read_on(file, {});
  while (!next.empty()) {
    const auto [place, record] = *next.begin();
    next.erase(next.begin());
    record->line = out.size() + 1;
    record->event.reset();
    out.add(*record);
    read_on(place.second, place.first);
  }
}

// Drops all ids and causes if two files use the same id. Each process has then numbered its own
// events, so the ids are meaningless in the merged trace.
void forget_ambiguous_ids(PackedTrace& records) {
  std::map<std::uint64_t, const std::string*> files;
  bool twice = false;
  records.look([&](const TraceRecord& record) {
    if (!record.id || twice) return;
    twice = files.try_emplace(*record.id, record.file.get()).first->second != record.file.get();
  });
  if (!twice) return;
  records.edit([](TraceRecord& record) {
    record.id.reset();
    record.cause.reset();
  });
}

// Gives each line the name of its file. Also handles clock times without a date: a file that begins
// after midnight is later than one that begins before midnight.
void bring_together(std::vector<TraceFile>& files) {
  sim::Instant latest;
  for (const TraceFile& file : files) latest = std::max(latest, file.lines.records.front().at);
  for (TraceFile& file : files) {
    const sim::Instant first = file.lines.records.front().at;
    const std::uint64_t later =
        unwrapped(first, latest, file.lines.clock.period()).millis - first.millis;
    const auto name = std::make_shared<const std::string>(file.name);
    file.lines.records.edit([&](TraceRecord& record) {
      record.at.millis += later;
      record.file = name;
    });
  }
}

Result<PackedTrace> one_order(std::vector<TraceFile> files) {
  if (files.size() == 1) return std::move(files.front().lines.records);
  bring_together(files);
  std::vector<std::vector<PackedTrace>> parts;  // the parts of each file
  std::size_t most = 0;
  for (TraceFile& file : files) {
    if (!file.lines.clock.compares_with(files.front().lines.clock)) {
      return Error{Code::kInvalidArgument,
                   file.name + ": its ticks and those of " + files.front().name +
                       " come from different clocks, so their lines cannot be put in order"};
    }
    if (file.lines.clock.wall_clock().empty()) {
      parts.push_back(parts_by_clock(std::move(file.lines.records)));
    } else {
      parts.emplace_back().push_back(std::move(file.lines.records));
    }
    most = std::max(most, parts.back().size());
  }
  PackedTrace all;
  for (std::size_t i = 0; i < most; ++i) {
    std::vector<PackedTrace> together;
    for (auto& part : parts) {
      if (i < part.size()) together.push_back(std::move(part[i]));
    }
    merge(together, all);
  }
  forget_ambiguous_ids(all);
  return all;
}

void begin_at_first_line(PackedTrace& records) {
  sim::Instant first = records.front().at;
  records.look([&](const TraceRecord& record) { first = std::min(first, record.at); });
  if (first.millis == 0) return;
  records.edit([&](TraceRecord& record) { record.at.millis -= first.millis; });
}

// Lets each line name its place in the user's file.
void renumber_lines(TraceFile& file) {
  const auto name = std::make_shared<const std::string>(file.name);
  file.lines.records.edit([&](TraceRecord& record) {
    record.file = name;
    record.file_line = file.numbers[record.line - 1];
  });
}

// Returns why this run may hold several groups, or an empty text.
std::string doubt_about(const PackedTrace& run, const LogDoubts& doubts) {
  std::string why = doubts.run;
  if (doubts.signs.empty()) return why;
  run.look([&](const TraceRecord& record) {
    for (const GroupSign& sign : doubts.signs) {
      if (sign.line == record.file_line && why.empty() &&
          (!record.file || *record.file == sign.file))
        why = sign.why;
    }
  });
  return why;
}

void add_doubt(PackedTrace& run, std::string_view kind, const std::string& why) {
  if (why.empty()) return;
  TraceRecord doubt;
  run.look([&](const TraceRecord& record) {
    doubt.at = std::max(doubt.at, record.at);
    doubt.line = doubt.file_line = record.line + 1;
  });
  doubt.kind = kind;
  doubt.reason = why;
  doubt.json =
      json::Object{{"tick", 0}, {"node", 0}, {"kind", kind}, {"term", 0}, {"reason", why}}.text();
  run.add(doubt);
}

}  // namespace

Status TraceReader::add(std::string_view part) {
  TraceFile& file = files_.back();
  bytes_ += part.size();
  if (bytes_ > kMaxFileBytes) {
    return Error{Code::kInvalidArgument, file.name + ": with the files before it has more than " +
                                             std::to_string(kMaxFileBytes) + " bytes"};
  }
  const Status read = read_trace_lines(part, originals_, names_, file.lines);
  return read ? read : Error{read.error().code, file.name + ": " + read.error().message};
}

Result<std::vector<PackedRun>> TraceReader::finish() && {
  std::vector<TraceFile> files;
  std::vector<std::string> of_files;
  std::string_view wall_clock;
  for (TraceFile& file : files_) {
    for (const std::string& remark : file.lines.remarks) {
      of_files.push_back(files_.size() > 1 ? file.name + " " + remark : remark);
    }
    if (file.lines.records.empty()) {
      of_files.push_back(file.name + " has no line of a server");
      continue;
    }
    if (!file.numbers.empty()) renumber_lines(file);
    give_time_to_first_lines(file.lines);
    wall_clock = file.lines.clock.wall_clock();
    files.push_back(std::move(file));
  }
  if (files.empty()) return std::vector<PackedRun>();
  RAFT_TRY_ASSIGN(std::vector<std::string> remarks, number_from_1(files, names_));
  if (!wall_clock.empty()) {
    remarks.push_back("the ticks are " + std::string(wall_clock) +
                      ": shown are those since the first line, of 10 ms each");
  }
  RAFT_TRY_ASSIGN(PackedTrace all, one_order(std::move(files)));
  std::vector<PackedRun> runs = split_runs(std::move(all));
  for (PackedRun& run : runs) {
    if (!wall_clock.empty() || &run != &runs.front()) begin_at_first_line(run.records);
    number_messages(run.records);
    settle_terms(run.records);
    const std::string of_run = doubt_about(run.records, doubts_);
    add_doubt(run.records, kUnsureOrderKind, doubts_.order);
    add_doubt(run.records, kUnsureRunKind, of_run);
    run.remarks.insert(run.remarks.begin(), remarks.begin(), remarks.end());
  }
  for (std::string& remark : of_files) runs.back().remarks.push_back(std::move(remark));
  return runs;
}

Result<std::vector<ToldRun>> read_traces(const std::vector<TraceText>& texts) {
  TraceReader reader(Originals::kKeep);
  for (const TraceText& text : texts) {
    reader.begin_file(text.name);
    RAFT_TRY(reader.add(text.text));
  }
  RAFT_TRY_ASSIGN(std::vector<PackedRun> packed, std::move(reader).finish());
  std::vector<ToldRun> runs;
  for (PackedRun& run : packed) {
    std::vector<TraceRecord> records;
    records.reserve(run.records.size());
    run.records.drain([&](TraceRecord& record) { records.push_back(std::move(record)); });
    runs.push_back({std::move(run.name), std::move(records), std::move(run.remarks)});
  }
  return runs;
}

Result<std::vector<TraceRecord>> read_trace(std::string_view file) {
  auto runs = read_traces({{"", std::string(file)}});
  // The file has no name, so remove the ": " at the start of the message.
  if (!runs) return Error{runs.error().code, runs.error().message.substr(2)};
  return runs->empty() ? std::vector<TraceRecord>() : std::move(runs->back().records);
}

}  // namespace check

// Writes recordings, whole or record by record.
#include <algorithm>
#include <utility>

#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/statement.h"
#include "app/simulation/session/answers.h"
#include "app/simulation/session/recording.h"
#include "app/simulation/session/records.h"
#include "recording.pb.h"

namespace session {
namespace {

void put_u32(std::string& out, std::uint32_t value) {
  for (int shift = 0; shift < 32; shift += 8) {
    out += static_cast<char>(static_cast<unsigned char>(value >> shift));
  }
}

template <class Message>
std::string one_record(RecordType type, const Message& message) {
  return encode_record(type, message.SerializeAsString());
}

void fill(recording::Position* out, const sim::Position& position) {
  out->set_at_millis(position.at.millis);
  out->set_events(position.events);
}

void fill(recording::Digest* out, const sim::Digest& digest) {
  out->set_high(digest.high);
  out->set_low(digest.low);
}

recording::Header make_header(const Recording& recording) {
  recording::Header header;
  header.set_model_version(recording.config.rules);
  header.set_seed(recording.config.seed);
  header.set_nodes(recording.config.nodes);
  const auto add = [&header](std::uint64_t node, const sim::OptionValue& option) {
    recording::Option* out = header.add_options();
    out->set_node(node);
    out->set_key(option.key);
    out->set_value(option.value);
  };
  const raft::Dialect dialect = recording.config.dialect();
  if (recording.config.is_figure_2())
    add(0, {std::string(kDialectOption), std::string(sim::dialect_name(dialect))});
  const std::vector<sim::OptionValue> first = sim::option_values(recording.config, {1});
  for (const sim::OptionValue& option : sim::option_values(recording.config, raft::kNoNode)) {
    const bool of_nodes = std::any_of(
        first.begin(), first.end(), [&](const sim::OptionValue& o) { return o.key == option.key; });
    if (!of_nodes) add(0, option);
  }
  for (std::uint64_t node = 1; node <= recording.config.nodes; ++node) {
    for (const sim::OptionValue& option : sim::option_values(recording.config, {node}))
      add(node, option);
  }
  // For nodes that may be added later, store only the options that differ from the default.
  const std::vector<sim::OptionValue> usual =
      sim::option_values(sim::with_dialect({}, dialect), {1});
  for (std::uint64_t node = recording.config.nodes + 1; node <= sim::kMaxNodes; ++node) {
    const std::vector<sim::OptionValue> values = sim::option_values(recording.config, {node});
    for (std::size_t i = 0; i < values.size(); ++i) {
      if (values[i].value != usual[i].value) add(node, values[i]);
    }
  }
  for (const sim::Boot& boot : recording.config.boots)
    add(boot.node.value,
        {std::string(kBootOption), scenario::print(scenario::Statement{boot, {}})});
  return header;
}

void put_disk_images(std::string& out, const DiskImages& images) {
  for (std::size_t i = 0; i < images.size(); ++i) {
    for (std::size_t at = 0; at < images[i].size(); at += kImageRecordBytes) {
      recording::DiskImage message;
      message.set_node(i + 1);
      message.set_data(images[i].substr(at, kImageRecordBytes));
      out += one_record(RecordType::kDiskImage, message);
    }
  }
}

// Writes a branch's commands, digests and marks in the order of time. At equal positions, the
// digest comes first, then the marks, then the command.
void put_items(std::string& out, const Branch& branch) {
  auto command = branch.commands.begin();
  auto digest = branch.digests.begin();
  auto mark = branch.marks.begin();
  const auto key = [](const sim::Position& p) { return std::pair(p.at.millis, p.events); };
  constexpr std::pair<std::uint64_t, std::uint64_t> kNever{UINT64_MAX, UINT64_MAX};
  while (true) {
    const auto at_command = command == branch.commands.end() ? kNever : key(command->at);
    const auto at_digest = digest == branch.digests.end() ? kNever : key(digest->at);
    const auto at_mark = mark == branch.marks.end() ? kNever : key(mark->at);
    const auto first = std::min({at_command, at_digest, at_mark});
    if (first == kNever) return;
    if (first == at_digest) {
      out += encode(*digest++);
    } else if (first == at_mark) {
      out += encode(*mark++);
    } else {
      out += encode(*command++);
    }
  }
}

std::string encode_branch(const Recording& recording, std::size_t number) {
  std::string out = encode_branch_begin(recording, number);
  const Branch& branch = recording.branch(number);
  put_items(out, branch);
  // `reached` says how far the branch has run. It is set only if the branch has no `end`.
  if (branch.reached.events > 0 || branch.reached.at.millis > 0) {
    out += encode_reached(branch.reached);
  }
  return out;
}

std::string encode_beginning(const Recording& recording) {
  std::string out(kMagic);
  const auto& program = recording.config.program;
  put_u32(out, kFormatVersion);
  out += one_record(RecordType::kHeader, make_header(recording));
  put_disk_images(out, recording.disk_images);
  if (program) out += encode_answers(*program, 0);
  if (recording.title.empty() && recording.author.empty()) return out;
  recording::About about;
  about.set_title(recording.title);
  about.set_author(recording.author);
  out += one_record(RecordType::kAbout, about);
  return out;
}

std::string number_of(std::uint64_t count, std::string_view what) {
  return std::to_string(count) + " " + std::string(what);
}

constexpr const char* kShorter = "delete branches that are of no use any more, or begin a new run";

Error beyond(const std::string& what, const std::string& most, const std::string& remedy) {
  return {Code::kInvalidArgument,
          "the run has " + what + ", and a recording holds at most " + most + "; " + remedy};
}

// Checks the limits of a recording. The error messages use terms that users know, such as branches,
// and do not mention records.
Status check_limits(const Recording& recording) {
  if (recording.branches() > kMaxBranches) {
    return beyond(number_of(recording.branches(), "branches"), std::to_string(kMaxBranches),
                  "delete some that are of no use any more");
  }
  const std::size_t title = std::max(recording.title.size(), recording.author.size());
  if (title > kMaxTitleBytes) {
    return beyond("a title or an author of " + number_of(title, "bytes"),
                  std::to_string(kMaxTitleBytes), "shorten it");
  }
  std::uint64_t images = 0;
  for (const std::string& image : recording.disk_images) images += image.size();
  if (images > kMaxImagesBytes) {
    return beyond("booted from databases of " + number_of(images, "bytes"),
                  std::to_string(kMaxImagesBytes), "begin with smaller ones");
  }
  std::uint64_t answers = 0;
  if (const auto& program = recording.config.program) {
    for (const own::Step& step : program->steps()) {
      answers += step.call.size() + step.answer.size() + step.failure.size() + kBytesOfCall;
      for (const std::string& line : step.printed) answers += line.size() + kBytesOfLine;
    }
  }
  if (answers > kMaxAnswerBytes) {
    return beyond("calls and answers of its own program of " + number_of(answers, "bytes"),
                  std::to_string(kMaxAnswerBytes), "begin a new one");
  }
  for (std::size_t i = 0; i < recording.branches(); ++i) {
    const std::uint64_t millis = end_position(recording.branch(i)).at.millis;
    if (millis <= kMaxInstantMillis) continue;
    return beyond(number_of(millis / 1000, "ticks"), std::to_string(kMaxInstantMillis / 1000),
                  "begin a new one");
  }
  return ok();
}

}  // namespace

Result<std::uint64_t> count_records(std::string_view bytes) {
  if (bytes.size() > kMaxFileBytes) {
    return beyond(number_of(bytes.size(), "bytes"), std::to_string(kMaxFileBytes), kShorter);
  }
  std::uint64_t count = 0;
  for (std::size_t at = kPreambleBytes; at < bytes.size(); ++count) {
    const std::uint64_t length = get_u32(bytes, at + 1);
    if (length > kMaxRecordBytes) {
      return beyond("a command or a note of " + number_of(length, "bytes"),
                    std::to_string(kMaxRecordBytes), "begin one without it");
    }
    at += kRecordHeaderBytes + length + kRecordTrailerBytes;
  }
  if (count > 0) --count;  // do not count the header
  if (count > kMaxRecords) {
    return beyond(number_of(count, "commands, marks and digests"), std::to_string(kMaxRecords),
                  kShorter);
  }
  return count;
}

std::string encode_record(RecordType type, std::string_view body) {
  std::string covered(1, static_cast<char>(type));
  put_u32(covered, static_cast<std::uint32_t>(body.size()));
  std::string out = covered;
  put_u32(out, checksum(covered));
  out += body;
  covered += body;
  put_u32(out, checksum(covered));
  return out;
}

std::string encode(const RecordedCommand& command) {
  recording::Command message;
  fill(message.mutable_at(), command.at);
  message.set_line(command.line);
  return one_record(RecordType::kCommand, message);
}

std::string encode(const DigestMark& digest) {
  recording::DigestMark message;
  fill(message.mutable_at(), digest.at);
  fill(message.mutable_digest(), digest.digest);
  message.set_parts(digest.parts);
  return one_record(RecordType::kDigest, message);
}

std::string encode(const Mark& mark) {
  recording::Mark message;
  fill(message.mutable_at(), mark.at);
  message.set_kind(1 + static_cast<std::uint32_t>(mark.kind));
  message.set_text(mark.text);
  return one_record(RecordType::kMark, message);
}

std::string encode_reached(const sim::Position& at) {
  recording::Reached message;
  fill(message.mutable_at(), at);
  return one_record(RecordType::kReached, message);
}

std::string encode_branch_begin(const Recording& recording, std::size_t number) {
  const Branch& branch = recording.branch(number);
  recording::BranchBegin message;
  message.set_name(branch.name);
  if (branch.fork) {
    message.set_parent(recording.branch(branch.fork->parent).name);
    fill(message.mutable_fork(), branch.fork->at);
  }
  return one_record(RecordType::kBranch, message);
}

std::string encode_unfinished(const Recording& recording) {
  std::string bytes = encode_beginning(recording);
  for (std::size_t i = 0; i < recording.branches(); ++i) {
    bytes += encode_branch(recording, i);
    const Branch& branch = recording.branch(i);
    const sim::Position end = end_position(branch);
    if (end.events > 0) bytes += encode_reached(end);
  }
  // The last branch named in the file is the active one.
  return bytes + encode_branch_begin(recording, recording.active);
}

std::string encode_recording(const Recording& recording) {
  std::string out = encode_beginning(recording);
  for (std::size_t i = 0; i < recording.branches(); ++i) out += encode_branch(recording, i);
  // A recording that was cut short gets no end record.
  if (recording.branch(recording.active).end) out += encode_end(recording);
  return out;
}

std::string encode_end(const Recording& recording) {
  recording::End end;
  end.set_active(recording.branch(recording.active).name);
  for (std::size_t i = 0; i < recording.branches(); ++i) {
    const Branch& branch = recording.branch(i);
    recording::BranchEnd* message = end.add_branches();
    message->set_name(branch.name);
    fill(message->mutable_at(), end_position(branch));
    if (!branch.end) continue;
    fill(message->mutable_digest(), branch.end->digest);
    message->set_parts(branch.end->parts);
  }
  return one_record(RecordType::kEnd, end);
}

Result<std::string> encode_storable(const Recording& recording) {
  RAFT_TRY(check_limits(recording));
  std::string bytes = encode_recording(recording);
  if (const auto counted = count_records(bytes); !counted) return counted.error();
  // Read the new bytes back before they replace the old file.
  const auto read = decode_recording(bytes, "what would be written");
  if (read) return bytes;
  return Error{Code::kInvalidArgument, read.error().message + "; please report this"};
}

}  // namespace session

// A stored run: its configuration, its commands with their positions, digests and marks. It is a
// plain value. docs/formats.md describes the file.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/cluster.h"
#include "app/simulation/cluster/compiled_once.h"
#include "app/simulation/cluster/config.h"
#include "app/simulation/cluster/time.h"
#include "app/simulation/scenario/statement.h"
#include "raft/result.h"

namespace session {

inline constexpr std::uint32_t kFormatVersion = 4;
inline constexpr std::uint64_t kMaxFileBytes = 256ull << 20;
// The longest command is a cas with a key and two values of 1 MiB, each byte written as \xHH.
inline constexpr std::uint64_t kMaxRecordBytes = 10ull << 20;
inline constexpr std::uint64_t kDigestIntervalTicks = 1000;
inline constexpr std::size_t kMaxBranches = 1000;
inline constexpr std::size_t kMaxNameBytes = 100;    // for the name of a branch
inline constexpr std::size_t kMaxTitleBytes = 1000;  // for the title and the author
// The limit for a bookmark or a note. It leaves room in the record for the position.
inline constexpr std::size_t kMaxMarkBytes = kMaxRecordBytes - 64;
// The latest allowed instant. It limits how long a replay can take.
inline constexpr std::uint64_t kMaxInstantMillis = 1'000'000'000'000;

// A command of a run. The file holds its line, which is parsed once, when the command is made.
class RecordedCommand {
 public:
  RecordedCommand(sim::Position before, std::string text);

  // The reader of files refuses a line that does not parse, so only a program can make such a one.
  const Result<sim::Command>& parsed() const { return *parsed_; }
  // Returns null if the command is of another kind, or does not parse.
  template <class Kind>
  const Kind* as() const {
    return parsed() ? std::get_if<Kind>(&*parsed()) : nullptr;
  }
  bool operator==(const RecordedCommand& other) const {
    return at == other.at && line == other.line;
  }

  sim::Position at;  // the position before the command
  std::string line;  // in the scenario language; for another line, make a new RecordedCommand

 private:
  std::shared_ptr<const Result<sim::Command>> parsed_;
};

struct DigestMark {
  sim::Position at;  // after a command, or at a multiple of kDigestIntervalTicks
  sim::Digest digest;
  std::string parts;  // sim::Fingerprint::parts; empty in files of format 1
  bool operator==(const DigestMark&) const = default;
};

enum class MarkKind : std::uint8_t {
  kBookmark,
  kNote,
  kExpectation,  // the mark's text is a statement `expect [first] violation NAME`
};

struct Mark {
  MarkKind kind = MarkKind::kBookmark;
  sim::Position at;
  std::string text;
  bool operator==(const Mark&) const = default;
};

// The point where a branch leaves its parent.
struct Fork {
  std::size_t parent = 0;  // an index for Recording::branch()
  sim::Position at;
  bool operator==(const Fork&) const = default;
};

// The part of a run after a fork. `commands`, `digests` and `marks` are each ordered by time.
struct Branch {
  std::string name = "main";
  std::optional<Fork> fork;  // nullopt: main, which begins with the boot
  std::vector<RecordedCommand> commands;
  std::vector<DigestMark> digests;
  std::vector<Mark> marks;
  std::optional<DigestMark> end;  // nullopt if the file's tail is missing
  sim::Position reached;          // the last known position, if there is no `end`
  bool operator==(const Branch&) const = default;
};

// The bytes of the databases from which the nodes booted; [i] belongs to node i + 1. Empty if they
// booted from new databases.
using DiskImages = std::vector<std::string>;
// Keeps a recording with disk images well below kMaxFileBytes.
inline constexpr std::uint64_t kMaxImagesBytes = 128ull << 20;

struct Recording {
  RAFTARIUM_COMPILED_ONCE(Recording);

  sim::ClusterConfig config;  // `rules` is the recorded model version, even if unsupported
  DiskImages disk_images;
  std::string title;
  std::string author;
  Branch main;
  std::vector<Branch> forks;  // parents before their children
  std::size_t active = 0;     // an index for branch()

  // Branch 0 is main.
  std::size_t branches() const { return 1 + forks.size(); }
  const Branch& branch(std::size_t number) const { return number == 0 ? main : forks[number - 1]; }
  Branch& branch(std::size_t number) { return number == 0 ? main : forks[number - 1]; }
  std::optional<std::size_t> find_branch(std::string_view name) const;
  bool operator==(const Recording&) const = default;
};

// A branch name is not empty, has at most kMaxNameBytes bytes, and has no control characters.
bool is_branch_name(std::string_view name);
// Compares two positions of one run: first by events, then by time.
bool is_before(const sim::Position& a, const sim::Position& b);

// Parses the text of a kExpectation mark. Returns nullopt for any other line.
std::optional<scenario::ExpectViolation> parse_expectation(std::string_view line);

// Returns the branch's end, or its last known position if the file was cut short.
sim::Position end_position(const Branch& branch);

struct LoadedRecording {
  Recording recording;
  std::string note;  // a warning if the file's tail was missing
};

// `source` names the bytes in error messages, which also give the byte offset. Errors: kCorruption
// (not a recording, wrong checksum, impossible value) or kVersion (made by a newer version).
Result<LoadedRecording> decode_recording(std::string_view bytes, std::string_view source);
// Encodes any recording, even one that cannot be read back. For a file, use encode_storable().
std::string encode_recording(const Recording& recording);
// Like encode_recording(), but checks every limit of decode_recording(). Errors: kInvalidArgument,
// saying which limit the run exceeds and what the user can do.
Result<std::string> encode_storable(const Recording& recording);

// These encode a recording piece by piece while it grows. encode_unfinished() returns all records
// so far, and each of the others returns one record.
std::string encode_unfinished(const Recording& recording);
std::string encode_branch_begin(const Recording& recording, std::size_t branch);
std::string encode(const RecordedCommand& command);
std::string encode(const DigestMark& digest);
std::string encode(const Mark& mark);
std::string encode_reached(const sim::Position& at);
std::string encode_end(const Recording& recording);
// Counts the records after the header of an encoded file. Errors: kInvalidArgument if there are too
// many records, or if a record or the file is too long.
Result<std::uint64_t> count_records(std::string_view bytes);

// Reads or writes a file. read_recording() also accepts a link (link.h). Writing is atomic: it
// syncs a temporary file and renames it. Errors: kNotFound, kIo, and those of decode_recording()
// and encode_storable().
Result<LoadedRecording> read_recording(const std::string& path);
Status write_recording(const std::string& path, const Recording& recording);

}  // namespace session

#include "app/simulation/session/recording.h"

#include <algorithm>

#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/answers.h"
#include "app/simulation/session/records.h"
#include "recording.pb.h"

namespace session {
namespace {

constexpr std::uint32_t kFirstVersionWithAnswers = 3;

struct Record {
  RecordType type = RecordType::kHeader;
  std::string_view body;
  std::size_t offset = 0;  // its position in the file
};

class Reader {
 public:
  Reader(std::string_view bytes, std::string_view source) : bytes_(bytes), source_(source) {}

  Result<LoadedRecording> run() {
    RAFT_TRY(read_preamble());
    RAFT_TRY_ASSIGN(const bool has_header, next_record());
    if (!has_header) return corrupt(at_, "the file ends before its header is complete");
    RAFT_TRY(read_header());
    while (!ended_) {
      RAFT_TRY_ASSIGN(const bool has_record, next_record());
      if (!has_record) break;
      if (++records_ > kMaxRecords)
        return bad_record("more than " + std::to_string(kMaxRecords) + " records");
      RAFT_TRY(read_record());
    }
    if (ended_ && at_ != bytes_.size())
      return corrupt(at_, "there is more data after the end record");
    RAFT_TRY(check_forks());
    if (!ended_) note_missing_tail();
    return std::move(out_);
  }

 private:
  Error corrupt(std::size_t offset, std::string_view what) const {
    return {Code::kCorruption, std::string(source_) + ": damaged at byte " +
                                   std::to_string(offset) + ": " + std::string(what)};
  }

  Error bad_record(std::string_view what) const { return corrupt(record_.offset, what); }

  Status read_preamble() {
    if (bytes_.empty()) return Error{Code::kCorruption, std::string(source_) + ": is empty"};
    if (bytes_.substr(0, kMagic.size()) != kMagic) {
      const bool cut_short =
          bytes_.size() < kMagic.size() && kMagic.substr(0, bytes_.size()) == bytes_;
      return Error{Code::kCorruption,
                   std::string(source_) + (cut_short ? ": ends within its first bytes"
                                                     : ": is not a recording of Raftarium")};
    }
    if (bytes_.size() < kPreambleBytes) return corrupt(bytes_.size(), "the file ends too early");
    const std::uint32_t version = get_u32(bytes_, kMagic.size());
    if (version == 0) return corrupt(kMagic.size(), "there is no format version 0");
    if (version > kFormatVersion) {
      return Error{Code::kVersion, std::string(source_) + ": has format version " +
                                       std::to_string(version) +
                                       ", made by a newer Raftarium; "
                                       "this one reads up to version " +
                                       std::to_string(kFormatVersion)};
    }
    version_ = version;
    at_ = kPreambleBytes;
    return ok();
  }

  // Reads the next record into record_. Returns false if the file ends, even within a record. The
  // header has its own checksum, so that a damaged length is not taken for a truncated file.
  Result<bool> next_record() {
    if (bytes_.size() - at_ < kRecordHeaderBytes) return false;
    const std::uint32_t length = get_u32(bytes_, at_ + 1);
    if (get_u32(bytes_, at_ + 5) != checksum(bytes_.substr(at_, 5))) {
      return corrupt(at_, "the checksum of the record's type and length is wrong");
    }
    if (length > kMaxRecordBytes) {
      return corrupt(at_ + 1, "a record of " + std::to_string(length) + " bytes, at most " +
                                  std::to_string(kMaxRecordBytes) + " are possible");
    }
    const std::size_t left = bytes_.size() - at_ - kRecordHeaderBytes;
    if (left < length + kRecordTrailerBytes) return false;
    record_ = {static_cast<RecordType>(bytes_[at_]),
               bytes_.substr(at_ + kRecordHeaderBytes, length), at_};
    const std::string covered = std::string(bytes_.substr(at_, 5)) + std::string(record_.body);
    if (get_u32(bytes_, at_ + kRecordHeaderBytes + length) != checksum(covered)) {
      return corrupt(at_, "the checksum of the record is wrong");
    }
    at_ += kRecordHeaderBytes + length + kRecordTrailerBytes;
    return true;
  }

  template <class Message>
  Result<Message> parse() const {
    Message message;
    if (!message.ParseFromArray(record_.body.data(), static_cast<int>(record_.body.size()))) {
      return bad_record("the record cannot be decoded");
    }
    return message;
  }

  Status read_boot(const std::string& line) {
    sim::ClusterConfig& config = out_.recording.config;
    const auto statement = scenario::parse_statement(line, "boot");
    const auto* const boot = statement ? std::get_if<sim::Boot>(&statement->what) : nullptr;
    if (boot == nullptr || !sim::check_boot(*boot, config.nodes) ||
        (!config.boots.empty() && boot->node <= config.boots.back().node)) {
      return bad_record("a boot line that does not fit the cluster");
    }
    config.boots.push_back(*boot);
    return ok();
  }

  Status read_header() {
    if (record_.type != RecordType::kHeader) return bad_record("the header is missing");
    RAFT_TRY_ASSIGN(const recording::Header header, parse<recording::Header>());
    Recording& out = out_.recording;
    const std::uint64_t model = header.model_version();
    if (model > sim::kModelVersion) {
      return Error{Code::kVersion, std::string(source_) + ": was made with model version " +
                                       std::to_string(model) +
                                       " by a newer Raftarium; this one has version " +
                                       std::to_string(sim::kModelVersion)};
    }
    if (model == 0) return bad_record("there is no model version 0");
    if (header.nodes() < 1 || header.nodes() > sim::kMaxNodes) {
      return bad_record("a cluster of " + std::to_string(header.nodes()) + " nodes");
    }
    out.config.rules = model;
    out.config.seed = header.seed();
    out.config.nodes = header.nodes();
    out.config.options.assign(sim::kMaxNodes, sim::NodeOptions{});
    for (const recording::Option& option : header.options()) {
      if (option.key() == kBootOption) {
        RAFT_TRY(read_boot(option.value()));
        continue;
      }
      if (option.key() == kDialectOption) {
        const std::optional<raft::Dialect> dialect = sim::dialect_of(option.value());
        if (!dialect) return bad_record("a dialect that does not exist");
        out.config = sim::with_dialect(std::move(out.config), *dialect);
        continue;
      }
      const Status status = sim::set_option(out.config, {option.node()}, option.key(),
                                            option.value(), sim::kMaxNodes);
      if (!status) return bad_record(status.error().message);
    }
    return ok();
  }

  Status read_disk_image() {
    RAFT_TRY_ASSIGN(recording::DiskImage image, parse<recording::DiskImage>());
    DiskImages& images = out_.recording.disk_images;
    if (!places_.empty()) return bad_record("a disk image after the first branch");
    if (image.node() > out_.recording.config.nodes || image.data().empty()) {
      return bad_record("a disk image of no node, or an empty one");
    }
    // The record either continues the current node's image or begins the next node's.
    if (image.node() == images.size() + 1) images.emplace_back();
    if (image.node() != images.size()) {
      return bad_record("disk images that are not in the order of their nodes");
    }
    image_bytes_ += image.data().size();
    if (image_bytes_ > kMaxImagesBytes) {
      return bad_record("disk images of more than 128 MiB together");
    }
    images.back() += image.data();
    return ok();
  }

  Status read_record() {
    if (record_.type == RecordType::kBranch) return read_branch();
    if (record_.type == RecordType::kAbout) return read_about();
    if (record_.type == RecordType::kDiskImage) return read_disk_image();
    if (record_.type == RecordType::kAnswers && version_ >= kFirstVersionWithAnswers) {
      const Status read =
          decode_answers(record_.body, out_.recording.config.program, answer_bytes_);
      return read ? ok() : Status(bad_record(read.error().message));
    }
    if (places_.empty()) return bad_record("a record that belongs to no branch");
    switch (record_.type) {
      case RecordType::kCommand:
        return read_command();
      case RecordType::kDigest:
        return read_digest();
      case RecordType::kMark:
        return read_mark();
      case RecordType::kEnd:
        return read_end();
      case RecordType::kReached:
        return read_reached();
      case RecordType::kAnswers:
      case RecordType::kHeader:
        return bad_record("a second header");
      default:
        return bad_record("an unknown type of record");
    }
  }

  Status read_about() {
    RAFT_TRY_ASSIGN(const recording::About about, parse<recording::About>());
    if (!places_.empty()) return bad_record("a title that comes too late in the file");
    if (about.title().size() > kMaxTitleBytes || about.author().size() > kMaxTitleBytes) {
      return bad_record("a title or an author that is too long, of more than " +
                        std::to_string(kMaxTitleBytes) + " bytes");
    }
    out_.recording.title = about.title();
    out_.recording.author = about.author();
    return ok();
  }

  Status read_branch() {
    RAFT_TRY_ASSIGN(const recording::BranchBegin in, parse<recording::BranchBegin>());
    Recording& recording = out_.recording;
    if (places_.empty()) {
      if (in.name() != "main") return bad_record("the first branch is not main");
      const std::size_t images = recording.disk_images.size();
      if (images != 0 && images != recording.config.nodes) {
        return bad_record("disk images of some nodes and not of all");
      }
      places_.push_back({record_.offset, {}});
      return ok();
    }
    if (const auto known = recording.find_branch(in.name())) {
      recording.active = *known;  // an existing branch continues
      return ok();
    }
    if (places_.size() >= kMaxBranches) {
      return bad_record("more than " + std::to_string(kMaxBranches) + " branches");
    }
    if (!is_branch_name(in.name())) return bad_record("a branch with an impossible name");
    const auto parent = recording.find_branch(in.parent());
    if (!parent || !in.has_fork()) return bad_record("a branch without a parent");
    RAFT_TRY_ASSIGN(const sim::Position fork, instant(in.fork()));
    const Branch& from = recording.branch(*parent);
    if (from.fork && is_before(fork, from.fork->at)) {
      return bad_record("a branch that begins before its parent does");
    }
    Branch& branch = recording.forks.emplace_back();
    branch.name = in.name();
    branch.fork = Fork{*parent, fork};
    branch.reached = fork;
    places_.push_back({record_.offset, fork});
    recording.active = recording.branches() - 1;
    return ok();
  }

  Result<sim::Position> instant(const recording::Position& in) const {
    if (in.at_millis() > kMaxInstantMillis) return bad_record("an impossible instant");
    return sim::Position{{in.at_millis()}, in.events()};
  }

  // Positions never go back along a branch, neither in time nor in events.
  Result<sim::Position> position(const recording::Position& in) {
    RAFT_TRY_ASSIGN(const sim::Position out, instant(in));
    if (out.at < last().at || out.events < last().events) {
      return bad_record("a position that lies before the one of an earlier record");
    }
    last() = out;
    branch().reached = out;
    return out;
  }

  Branch& branch() { return out_.recording.branch(out_.recording.active); }
  sim::Position& last() { return places_[out_.recording.active].last; }

  Status read_command() {
    RAFT_TRY_ASSIGN(const recording::Command in, parse<recording::Command>());
    RAFT_TRY_ASSIGN(const sim::Position at, position(in.at()));
    RecordedCommand command(at, in.line());
    if (!command.parsed()) return bad_record(command.parsed().error().message);
    branch().commands.push_back(std::move(command));
    // The command is a world event itself, so later records must have a higher event count.
    ++last().events;
    ++branch().reached.events;
    return ok();
  }

  Status read_digest() {
    RAFT_TRY_ASSIGN(const recording::DigestMark in, parse<recording::DigestMark>());
    RAFT_TRY_ASSIGN(const sim::Position at, position(in.at()));
    if (in.parts().size() > kMaxPartsBytes) return bad_record("too many parts");
    branch().digests.push_back({at, {in.digest().high(), in.digest().low()}, in.parts()});
    return ok();
  }

  Status read_mark() {
    RAFT_TRY_ASSIGN(const recording::Mark in, parse<recording::Mark>());
    RAFT_TRY_ASSIGN(const sim::Position at, position(in.at()));
    if (in.kind() < 1 || in.kind() > 3) return bad_record("an unknown kind of mark");
    const auto kind = static_cast<MarkKind>(in.kind() - 1);
    if (kind == MarkKind::kExpectation && !parse_expectation(in.text())) {
      return bad_record("a mark that expects no violation");
    }
    branch().marks.push_back({kind, at, in.text()});
    return ok();
  }

  Status read_reached() {
    RAFT_TRY_ASSIGN(const recording::Reached in, parse<recording::Reached>());
    const auto at = position(in.at());
    return at ? ok() : Status(at.error());
  }

  Status read_end() {
    RAFT_TRY_ASSIGN(const recording::End in, parse<recording::End>());
    Recording& recording = out_.recording;
    const auto active = recording.find_branch(in.active());
    if (!active || in.branches_size() != static_cast<int>(recording.branches())) {
      return bad_record("the end record names other branches than the file has");
    }
    for (const recording::BranchEnd& end : in.branches()) {
      const auto number = recording.find_branch(end.name());
      if (!number || recording.branch(*number).end) {
        return bad_record("the end record names other branches than the file has");
      }
      recording.active = *number;
      RAFT_TRY_ASSIGN(const sim::Position at, position(end.at()));
      if (end.parts().size() > kMaxPartsBytes) return bad_record("too many parts");
      if (!end.has_digest()) continue;
      branch().end = DigestMark{at, {end.digest().high(), end.digest().low()}, end.parts()};
      branch().reached = {};
    }
    recording.active = *active;
    ended_ = true;
    return ok();
  }

  // Checks that each fork lies within its parent's run. If the file was cut short, a fork shows
  // that the parent ran at least that far.
  Status check_forks() {
    Recording& recording = out_.recording;
    for (std::size_t i = 1; i < recording.branches(); ++i) {
      const Fork& fork = *recording.branch(i).fork;
      Branch& parent = recording.branch(fork.parent);
      if (!is_before(end_position(parent), fork.at)) continue;
      if (parent.end || ended_) {
        return corrupt(places_[i].offset, "a branch that begins after the end of its parent");
      }
      parent.reached = fork.at;
    }
    return ok();
  }

  void note_missing_tail() {
    const std::string tick = sim::short_text({end_position(branch()).at.millis});
    out_.note = std::string(source_);
    // The file ends between two records. This happens if the program writing it was stopped.
    if (at_ == bytes_.size()) {
      out_.note += ": its run was stopped, or the file was cut short; it goes up to tick " + tick;
      return;
    }
    out_.note += ": was cut short after byte " + std::to_string(at_) + " of " +
                 std::to_string(bytes_.size()) + "; what lies before is used, up to tick " + tick;
  }

  // A branch's offset in the file, and the latest position read for it.
  struct Place {
    std::size_t offset = 0;
    sim::Position last;
  };

  std::string_view bytes_;
  std::string_view source_;
  std::size_t at_ = 0;
  Record record_;  // the latest record read
  std::uint32_t version_ = 0;
  std::uint64_t records_ = 0;
  std::uint64_t image_bytes_ = 0;
  std::uint64_t answer_bytes_ = 0;
  bool ended_ = false;
  std::vector<Place> places_;  // by branch
  LoadedRecording out_;
};

}  // namespace

RecordedCommand::RecordedCommand(sim::Position before, std::string text)
    : at(before),
      line(std::move(text)),
      parsed_(std::make_shared<const Result<sim::Command>>(scenario::parse_command(line))) {}

std::optional<scenario::ExpectViolation> parse_expectation(std::string_view line) {
  const scenario::ParsedLine parsed = scenario::parse_line(line);
  if (!parsed.statement) return std::nullopt;
  const auto* found = std::get_if<scenario::ExpectViolation>(&parsed.statement->what);
  return found ? std::optional(*found) : std::nullopt;
}

sim::Position end_position(const Branch& branch) {
  if (branch.end) return branch.end->at;
  sim::Position end = branch.fork ? branch.fork->at : sim::Position{};
  const auto later = [&end](const sim::Position& at) {
    if (is_before(end, at)) end = at;
  };
  later(branch.reached);
  if (!branch.commands.empty()) {
    // The last command counts, even if the digest after it is missing.
    later({branch.commands.back().at.at, branch.commands.back().at.events + 1});
  }
  if (!branch.digests.empty()) later(branch.digests.back().at);
  if (!branch.marks.empty()) later(branch.marks.back().at);
  return end;
}

bool is_before(const sim::Position& a, const sim::Position& b) {
  return a.events != b.events ? a.events < b.events : a.at < b.at;
}

bool is_branch_name(std::string_view name) {
  const bool control = std::any_of(name.begin(), name.end(), [](char c) {
    return static_cast<unsigned char>(c) < 0x20 || c == 0x7F;
  });
  return !name.empty() && name.size() <= kMaxNameBytes && !control;
}

std::optional<std::size_t> Recording::find_branch(std::string_view name) const {
  for (std::size_t i = 0; i < branches(); ++i) {
    if (branch(i).name == name) return i;
  }
  return std::nullopt;
}

Result<LoadedRecording> decode_recording(std::string_view bytes, std::string_view source) {
  return Reader(bytes, source).run();
}

RAFTARIUM_COMPILE_HERE(Recording);

}  // namespace session

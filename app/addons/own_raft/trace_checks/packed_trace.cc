// A record is a mask with a bit for each member that is set, and then the values of those members.
#include "app/addons/own_raft/trace_checks/packed_trace.h"

#include <algorithm>
#include <array>
#include <concepts>
#include <cstring>
#include <type_traits>

namespace check {
namespace {

constexpr std::size_t kBlockBytes = 1 << 18;

// Names each member once. A new member of TraceRecord does not compile until it stands here.
template <class Record, class Codec>
void each_member(Record& record, std::uint64_t& file_number, Codec& codec) {
  auto& [line, file, file_line, at, node, kind, known, term, id, cause, event, reason, role, vote,
         commit, applied, last, candidate, granted, pre_vote, under_lease, entries, from_index,
         index, entry_term, leader_commit, message, type, from, to, reject, message_term,
         stored_term, stored_vote, config, holders, counted, first_server, source, of_tester,
         bookmark, cuts, group, json, term_guessed, term_unknown, indexes_shifted, plain_names] =
      record;
  const auto members = [&codec](auto&... all) { (codec.member(all), ...); };
  members(line, file_number, file_line, at.millis, node.value, kind, known, term.value, id, cause,
          event, reason, role, vote, commit, applied, last, candidate, granted, pre_vote,
          under_lease, entries, from_index, index, entry_term, leader_commit, message, type, from,
          to, reject, message_term, stored_term, stored_vote, config, holders, counted,
          first_server, source, of_tester, bookmark, cuts, group, json, term_guessed, term_unknown,
          indexes_shifted, plain_names);
}

// Hands the parts of a value that has several, or that wraps a number, to the codec.
template <class Value, class Codec>
void each_part(Value& value, Codec& codec) {
  using Plain = std::remove_const_t<Value>;
  const auto parts = [&codec](auto&... all) { (codec.value(all), ...); };
  if constexpr (std::same_as<Plain, TraceEntry>) {
    parts(value.index, value.term, value.text, value.text_unknown);
  } else if constexpr (std::same_as<Plain, sim::Endpoint>) {
    parts(value.node, value.client);
  } else if constexpr (std::same_as<Plain, raft::ConfState>) {
    parts(value.voters, value.outgoing, value.learners, value.learners_next, value.auto_leave);
  } else if constexpr (std::same_as<Plain, TraceCuts::value_type>) {
    parts(value.first, value.second);
  } else {
    parts(value.value);
  }
}

class Packer {
 public:
  explicit Packer(std::string& out) : out_(out) {}
  // Writes what is left, and returns the mask.
  std::uint64_t finish() {
    flush();
    return mask_;
  }

  template <class Value>
  void member(const std::optional<Value>& given) {
    if (is_set(given.has_value())) value(*given);
  }
  template <class Value>
  void member(const Value& given) {
    if constexpr (std::is_scalar_v<Value>) {
      if (is_set(given != Value{})) value(given);
    } else {
      if (is_set(!given.empty())) value(given);
    }
  }

  void value(const std::string& text) {
    value(text.size());
    if (text.size() > buffer_.size() - used_) {
      flush();
      out_ += text;
      return;
    }
    used_ += text.copy(buffer_.data() + used_, text.size());
  }
  template <class Item>
  void value(const std::vector<Item>& items) {
    value(items.size());
    for (const Item& item : items) value(item);
  }
  template <class Value>
  void value(const Value& given) {
    if constexpr (std::is_scalar_v<Value>) {
      // Seven bits in each byte, lowest first.
      auto number = static_cast<std::uint64_t>(given);
      if (used_ + 10 > buffer_.size()) flush();
      char* at = buffer_.data() + used_;
      for (; number >= 0x80; number >>= 7) *at++ = static_cast<char>(number | 0x80);
      *at++ = static_cast<char>(number);
      used_ = static_cast<std::size_t>(at - buffer_.data());
    } else {
      each_part(given, *this);
    }
  }

 private:
  bool is_set(bool set) {
    mask_ |= static_cast<std::uint64_t>(set) << members_++;
    return set;
  }

  void flush() { out_.append(buffer_.data(), std::exchange(used_, 0)); }

  std::string& out_;
  std::array<char, 128> buffer_{};  // appending byte by byte would take twice as long
  std::size_t used_ = 0;
  std::uint64_t mask_ = 0;
  unsigned members_ = 0;
};

class Unpacker {
 public:
  explicit Unpacker(const char* record) : at_(record + sizeof mask_) {
    std::memcpy(&mask_, record, sizeof mask_);
  }
  const char* end() const { return at_; }

  template <class Value>
  void member(std::optional<Value>& out) {
    if (!is_set()) return out.reset();
    value(out ? *out : out.emplace());
  }
  template <class Value>
  void member(Value& out) {
    if (is_set()) return value(out);
    if constexpr (std::is_scalar_v<Value>) {
      out = {};
    } else {
      out.clear();
    }
  }

  void value(std::string& text) {
    const auto size = static_cast<std::size_t>(number());
    text.assign(at_, size);
    at_ += size;
  }
  template <class Item>
  void value(std::vector<Item>& items) {
    items.resize(static_cast<std::size_t>(number()));
    for (Item& item : items) value(item);
  }
  template <class Value>
  void value(Value& out) {
    if constexpr (std::is_scalar_v<Value>) {
      out = static_cast<Value>(number());
    } else {
      each_part(out, *this);
    }
  }

 private:
  bool is_set() { return (std::exchange(mask_, mask_ >> 1) & 1) != 0; }
  std::uint64_t number() {
    std::uint64_t out = 0;
    for (unsigned shift = 0;; shift += 7) {
      const auto byte = static_cast<unsigned char>(*at_++);
      out |= std::uint64_t{byte & 0x7FU} << shift;
      if (byte < 0x80) return out;
    }
  }

  const char* at_;
  std::uint64_t mask_ = 0;
};

}  // namespace

[[gnu::flatten]] void PackedTrace::add(const TraceRecord& record) {
  std::uint64_t file = 0;  // 1 + its place in files_
  if (record.file != nullptr) {
    auto known = std::find(files_.begin(), files_.end(), record.file);
    if (known == files_.end()) known = files_.insert(known, record.file);
    file = 1 + static_cast<std::uint64_t>(known - files_.begin());
  }
  if (blocks_.empty() || blocks_.back().size() >= kBlockBytes) {
    // A trace may have thousands of short runs, so the first block starts small.
    const bool first = blocks_.empty();
    blocks_.emplace_back().reserve(first ? 0 : kBlockBytes + 4096);
  }
  std::string& block = blocks_.back();
  const std::size_t begin = block.size();
  block.append(sizeof(std::uint64_t), '\0');
  Packer packer(block);
  each_member(record, file, packer);
  const std::uint64_t mask = packer.finish();
  std::memcpy(&block[begin], &mask, sizeof mask);
  ++size_;
}

[[gnu::flatten]] TraceRecord* PackedTrace::Reader::next() {
  const std::vector<std::string>& blocks = trace_->blocks_;
  if (block_ < blocks.size() && at_ == blocks[block_].size()) {
    ++block_;
    at_ = 0;
  }
  if (block_ == blocks.size()) return nullptr;
  Unpacker unpacker(&blocks[block_][at_]);
  std::uint64_t file = 0;
  each_member(record_, file, unpacker);
  at_ = static_cast<std::size_t>(unpacker.end() - blocks[block_].data());
  if (file == 0) {
    record_.file = nullptr;
  } else {
    record_.file = trace_->files_[file - 1];
  }
  return &record_;
}

}  // namespace check

// The bytes of a message between nodes, field by field, as raft/eraft.proto names them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace explain {

// How the bytes of a field say where it ends.
enum class WireType : std::uint8_t { kVarint, kLengthDelimited };

// Messages of eraft.proto: which fields may be there.
enum class WireForm : std::uint8_t {
  kNone,
  kEntry,
  kConfState,
  kSnapshotMetadata,
  kSnapshot,
  kMessage
};

struct WireField {
  std::string_view name{};  // of eraft.proto
  std::size_t number = 0;
  WireType type = WireType::kVarint;
  // Places in the whole message: [begin, value) has number, type and length, [value, end) what it
  // says.
  std::size_t begin = 0, value = 0, end = 0;
  WireForm inside = WireForm::kNone;  // what lies in it, if other fields do
  // "3", "MsgApp", "true", "1, 2, 5"; of bytes that spell a short text "\"text\"", of others
  // nothing.
  std::string text{};
};

// In the order of the bytes: a message has thousands of entries at most, so what lies in them is
// read by itself. Empty: nothing is there, or no such message.
std::vector<WireField> wire_fields(std::string_view message);
// Those that lie in a field of that message.
std::vector<WireField> wire_fields(std::string_view message, const WireField& in);

// Fields of the message itself that take no bytes, since they are 0, false or empty.
std::vector<std::string_view> fields_without_bytes(const std::vector<WireField>& fields);

}  // namespace explain

// Splits an encoded Raft message into its fields, with the names from raft/eraft.proto.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace explain {

// The protobuf wire type, which determines where a field ends.
enum class WireType : std::uint8_t { kVarint, kLengthDelimited };

// The message types of eraft.proto. Each has its own set of fields.
enum class WireForm : std::uint8_t {
  kNone,
  kEntry,
  kConfState,
  kSnapshotMetadata,
  kSnapshot,
  kMessage
};

struct WireField {
  std::string_view name{};  // as in eraft.proto
  std::size_t number = 0;
  WireType type = WireType::kVarint;
  // Byte offsets in the whole message. The bytes from `begin` to `value` encode the field's number,
  // type and length. The bytes from `value` to `end` hold its value.
  std::size_t begin = 0, value = 0, end = 0;
  WireForm inside = WireForm::kNone;  // the type of the nested message, if any
  // The value as text: "3", "MsgApp", "true", "1, 2, 5". A bytes field appears in quotes if it
  // holds a short text. For any other bytes field, `text` is empty.
  std::string text{};
};

// Returns the top-level fields in byte order, or nothing if the message is empty or invalid. Nested
// fields are read separately, because a message may have thousands of entries.
std::vector<WireField> wire_fields(std::string_view message);
// Returns the fields nested in the field `in` of the message.
std::vector<WireField> wire_fields(std::string_view message, const WireField& in);

// Returns the top-level fields that take no bytes, because they are 0, false or empty.
std::vector<std::string_view> fields_without_bytes(const std::vector<WireField>& fields);

}  // namespace explain

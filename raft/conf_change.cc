#include "raft/conf_change.h"

#include <array>
#include <optional>
#include <utility>

#include "raft/assert.h"

namespace raft {
namespace {

// Protobuf encoding of ConfChange and ConfChangeV2 (eraft.proto). It is written by hand, because
// the core does not link protobuf. wire_test.cc compares it with the generated code.
void put_varint(std::string& out, std::uint64_t value) {
  for (; value >= 0x80; value >>= 7) out.push_back(static_cast<char>(value | 0x80));
  out.push_back(static_cast<char>(value));
}

void put_number(std::string& out, unsigned field, std::uint64_t value) {
  if (value == 0) return;
  put_varint(out, field << 3);
  put_varint(out, value);
}

void put_bytes(std::string& out, unsigned field, std::string_view bytes) {
  put_varint(out, (field << 3) | 2);
  put_varint(out, bytes.size());
  out += bytes;
}

std::string encode_single(const ConfChangeSingle& single) {
  std::string out;
  put_number(out, 1, static_cast<std::uint64_t>(single.type));
  put_number(out, 2, single.node.value);
  return out;
}

struct Field {
  std::uint64_t number = 0;
  bool is_number = false;   // true if the field is a varint
  std::uint64_t value = 0;  // set if is_number
  std::string_view bytes;   // set if the field is length-delimited
};

bool take_varint(std::string_view& in, std::uint64_t& value) {
  value = 0;
  for (unsigned shift = 0; shift < 64 && !in.empty(); shift += 7) {
    const auto byte = static_cast<unsigned char>(in.front());
    in.remove_prefix(1);
    value |= static_cast<std::uint64_t>(byte & 0x7F) << shift;
    if (byte < 0x80) return true;
  }
  return false;
}

bool take_field(std::string_view& in, Field& field) {
  std::uint64_t tag = 0;
  if (!take_varint(in, tag) || !take_varint(in, field.value)) return false;
  field.number = tag >> 3;
  field.is_number = (tag & 7) == 0;
  if (field.is_number) return true;
  if ((tag & 7) != 2 || field.value > in.size()) return false;
  field.bytes = in.substr(0, static_cast<std::size_t>(field.value));
  in.remove_prefix(field.bytes.size());
  return true;
}

Error unreadable() {
  return Error{Code::kCorruption, "the entry of a membership change cannot be read"};
}

// Returns the value after `"name":` in a JSON object, without quotes. Empty if the key is missing.
std::string_view json_value(std::string_view in, std::string_view name) {
  const std::size_t key = in.find("\"" + std::string(name) + "\"");
  if (key == std::string_view::npos) return {};
  constexpr std::string_view kBetween = " \t\r\n:\"";
  const std::size_t begin = in.find_first_not_of(kBetween, key + name.size() + 2);
  if (begin == std::string_view::npos) return {};
  return in.substr(begin, in.find_first_of(" \t\r\n,}\"", begin) - begin);
}

std::optional<std::uint64_t> whole_number(std::string_view text) {
  std::uint64_t value = 0;
  if (text.empty() || text.size() > 18) return std::nullopt;
  for (const char digit : text) {
    if (digit < '0' || digit > '9') return std::nullopt;
    value = value * 10 + static_cast<std::uint64_t>(digit - '0');
  }
  return value;
}

// Decodes a change in JSON, which a user's own core may write.
Result<ConfChangeSingle> decode_json(std::string_view in) {
  ConfChangeSingle single;
  const std::string_view type = json_value(in, "change_type");
  const auto node = whole_number(json_value(in, "node_id"));
  const bool removes = type == "1" || type == "RemoveNode";
  const bool adds = type.empty() || type == "0" || type == "AddNode";
  if (!node || (!removes && !adds)) return unreadable();
  if (removes) single.type = ConfChangeType::kRemoveNode;
  single.node = {*node};
  return single;
}

Result<ConfChangeSingle> decode_single(std::string_view in, std::string* context) {
  // No protobuf field starts with '{', so this must be JSON.
  if (!in.empty() && in.front() == '{') return decode_json(in);
  std::array<std::uint64_t, 4> numbers{};
  // The change's type is field 1, or field 2 in etcd's encoding, which puts an id first.
  std::size_t first = 1;
  Field field;
  while (!in.empty()) {
    if (!take_field(in, field)) return unreadable();
    if (field.number >= numbers.size()) continue;
    if (field.number == 3 && field.is_number) first = 2;
    if (field.is_number) {
      numbers[static_cast<std::size_t>(field.number)] = field.value;
    } else if (field.number == 3 && context != nullptr) {
      *context = field.bytes;
    }
  }
  if (numbers[first] > static_cast<std::uint64_t>(ConfChangeType::kAddLearner)) return unreadable();
  return ConfChangeSingle{static_cast<ConfChangeType>(numbers[first]), {numbers[first + 1]}};
}

}  // namespace

std::string encode_conf_change_v1(const ConfChange& change) {
  RAFT_ASSERT(change.changes.size() == 1);
  std::string out = encode_single(change.changes.front());
  if (!change.context.empty()) put_bytes(out, 3, change.context);
  return out;
}

std::string encode_conf_change_v2(const ConfChange& change) {
  std::string out;
  put_number(out, 1, static_cast<std::uint64_t>(change.transition));
  for (const ConfChangeSingle& single : change.changes) put_bytes(out, 2, encode_single(single));
  if (!change.context.empty()) put_bytes(out, 3, change.context);
  return out;
}

Result<ConfChange> decode_conf_change(EntryType type, std::string_view data) {
  ConfChange change;
  if (type == EntryType::kNormal) return unreadable();
  if (type == EntryType::kConfChange) {
    RAFT_TRY_ASSIGN(const ConfChangeSingle single, decode_single(data, &change.context));
    change.changes.push_back(single);
    return change;
  }
  Field field;
  while (!data.empty()) {
    if (!take_field(data, field)) return unreadable();
    if (field.number == 1) {
      if (field.value > static_cast<std::uint64_t>(ConfTransition::kExplicit)) return unreadable();
      change.transition = static_cast<ConfTransition>(field.value);
    } else if (field.number == 2) {
      RAFT_TRY_ASSIGN(const ConfChangeSingle single, decode_single(field.bytes, nullptr));
      change.changes.push_back(single);
    } else if (field.number == 3) {
      change.context = field.bytes;
    }
  }
  return change;
}

}  // namespace raft

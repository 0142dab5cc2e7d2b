#include "app/explaining/explain/wire_fields.h"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <algorithm>
#include <array>
#include <climits>
#include <cstdint>
#include <span>

#include "app/support/characters/printable.h"
#include "raft/message.h"

namespace explain {
namespace {

using google::protobuf::internal::WireFormatLite;
using google::protobuf::io::CodedInputStream;

enum class Says : std::uint8_t {
  kNumber,
  kYesOrNo,
  kMessageType,
  kEntryType,
  kNumbers,
  kBytes,
  kFields
};

struct FormField {
  std::string_view name;
  Says says = Says::kNumber;
  WireForm inside = WireForm::kNone;  // only for kFields
};

// Each message's fields in order, starting with number 1. The browser's protobuf library has no
// field names, so we list them here. A test compares them with eraft.proto.
constexpr std::array kEntry = {FormField{"entry_type", Says::kEntryType}, FormField{"term"},
                               FormField{"index"}, FormField{"data", Says::kBytes}};
constexpr std::array kConfState = {
    FormField{"voters", Says::kNumbers}, FormField{"learners", Says::kNumbers},
    FormField{"voters_outgoing", Says::kNumbers}, FormField{"learners_next", Says::kNumbers},
    FormField{"auto_leave", Says::kYesOrNo}};
constexpr std::array kSnapshotMetadata = {
    FormField{"conf_state", Says::kFields, WireForm::kConfState}, FormField{"index"},
    FormField{"term"}};
constexpr std::array kSnapshot = {
    FormField{"data", Says::kBytes},
    FormField{"metadata", Says::kFields, WireForm::kSnapshotMetadata}};
constexpr std::array kMessage = {FormField{"msg_type", Says::kMessageType},
                                 FormField{"to"},
                                 FormField{"from"},
                                 FormField{"term"},
                                 FormField{"log_term"},
                                 FormField{"index"},
                                 FormField{"entries", Says::kFields, WireForm::kEntry},
                                 FormField{"commit"},
                                 FormField{"snapshot", Says::kFields, WireForm::kSnapshot},
                                 FormField{"reject", Says::kYesOrNo},
                                 FormField{"reject_hint"},
                                 FormField{"context", Says::kBytes},
                                 FormField{},  // etcd uses the numbers 13 and 14
                                 FormField{},
                                 FormField{"commit_term"}};

std::span<const FormField> fields_of(WireForm form) {
  switch (form) {
    case WireForm::kNone:
      return {};
    case WireForm::kEntry:
      return kEntry;
    case WireForm::kConfState:
      return kConfState;
    case WireForm::kSnapshotMetadata:
      return kSnapshotMetadata;
    case WireForm::kSnapshot:
      return kSnapshot;
    case WireForm::kMessage:
      return kMessage;
  }
  return {};
}

constexpr std::array<std::string_view, 3> kEntryTypes = {"EntryNormal", "EntryConfChange",
                                                         "EntryConfChangeV2"};

const std::uint8_t* start_of(std::string_view bytes) {
  return reinterpret_cast<const std::uint8_t*>(bytes.data());
}

std::string number_text(Says says, std::uint64_t number) {
  if (says == Says::kYesOrNo) return number != 0 ? "true" : "false";
  if (says == Says::kEntryType && number < kEntryTypes.size())
    return std::string(kEntryTypes[number]);
  if (says == Says::kMessageType &&
      number <= static_cast<std::uint64_t>(raft::MessageType::kForgetLeader))
    return std::string(raft::core_name(static_cast<raft::MessageType>(number)));
  return std::to_string(number);
}

// Returns the bytes in quotes if they are a short text, or else an empty string.
std::string spelt(std::string_view bytes) {
  constexpr std::size_t kMost = 40;
  if (bytes.size() > kMost || !characters::is_plain(bytes)) return "";
  return "\"" + std::string(bytes) + "\"";
}

// Formats packed varints as "1, 2, 5".
std::string numbers_text(std::string_view bytes) {
  CodedInputStream in(start_of(bytes), static_cast<int>(bytes.size()));
  std::string text;
  std::uint64_t number = 0;
  while (in.CurrentPosition() < static_cast<int>(bytes.size()) && in.ReadVarint64(&number))
    text += (text.empty() ? "" : ", ") + std::to_string(number);
  return text;
}

// Returns the fields in [begin, end) of the message, or nothing if the bytes do not match `form`.
std::vector<WireField> read(std::string_view message, std::size_t begin, std::size_t end,
                            WireForm form) {
  if (message.size() > INT_MAX) return {};
  const std::span<const FormField> known = fields_of(form);
  std::vector<WireField> out;
  CodedInputStream in(start_of(message) + begin, static_cast<int>(end - begin));
  const auto here = [&] { return begin + static_cast<std::size_t>(in.CurrentPosition()); };
  while (here() < end) {
    WireField field{.begin = here()};
    const std::uint32_t tag = in.ReadTag();
    const auto number = static_cast<std::size_t>(WireFormatLite::GetTagFieldNumber(tag));
    if (number == 0 || number > known.size() || known[number - 1].name.empty()) return {};
    const FormField& named = known[number - 1];
    field.name = named.name;
    field.number = number;
    if (WireFormatLite::GetTagWireType(tag) == WireFormatLite::WIRETYPE_VARINT) {
      std::uint64_t says = 0;
      field.value = here();
      if (!in.ReadVarint64(&says)) return {};
      field.text = number_text(named.says, says);
    } else {
      std::uint32_t length = 0;
      field.type = WireType::kLengthDelimited;
      if (!in.ReadVarint32(&length) || length > end - here()) return {};
      field.value = here();
      if (!in.Skip(static_cast<int>(length))) return {};
      const std::string_view says = message.substr(field.value, length);
      if (named.says == Says::kBytes) field.text = spelt(says);
      if (named.says == Says::kNumbers) field.text = numbers_text(says);
      field.inside = named.inside;
    }
    field.end = here();
    out.push_back(std::move(field));
  }
  return out;
}

}  // namespace

std::vector<WireField> wire_fields(std::string_view message) {
  return read(message, 0, message.size(), WireForm::kMessage);
}

std::vector<WireField> wire_fields(std::string_view message, const WireField& in) {
  return read(message, in.value, in.end, in.inside);
}

std::vector<std::string_view> fields_without_bytes(const std::vector<WireField>& fields) {
  std::vector<std::string_view> out;
  for (const FormField& field : kMessage) {
    const bool there = std::any_of(fields.begin(), fields.end(),
                                   [&](const WireField& f) { return f.name == field.name; });
    if (!there && !field.name.empty()) out.push_back(field.name);
  }
  return out;
}

}  // namespace explain

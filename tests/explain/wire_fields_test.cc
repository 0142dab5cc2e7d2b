#include "app/explaining/explain/wire_fields.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "raft/wire.h"

namespace {

using explain::wire_fields;
using explain::WireField;
using explain::WireForm;
using explain::WireType;
using google::protobuf::Descriptor;
using google::protobuf::DescriptorPool;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::MessageFactory;

// Something that takes bytes in every field that eraft.proto has there.
void fill(Message& message) {
  const google::protobuf::Reflection& all = *message.GetReflection();
  for (int i = 0; i < message.GetDescriptor()->field_count(); ++i) {
    const FieldDescriptor* field = message.GetDescriptor()->field(i);
    const bool many = field->is_repeated();
    switch (field->cpp_type()) {
      case FieldDescriptor::CPPTYPE_MESSAGE:
        fill(many ? *all.AddMessage(&message, field) : *all.MutableMessage(&message, field));
        break;
      case FieldDescriptor::CPPTYPE_UINT64:
        many ? all.AddUInt64(&message, field, 300) : all.SetUInt64(&message, field, 300);
        break;
      case FieldDescriptor::CPPTYPE_BOOL:
        all.SetBool(&message, field, true);
        break;
      case FieldDescriptor::CPPTYPE_ENUM:
        all.SetEnumValue(&message, field, 1);
        break;
      case FieldDescriptor::CPPTYPE_STRING:
        all.SetString(&message, field, "text");
        break;
      default:
        ADD_FAILURE() << "a kind of field that the reading does not know: " << field->full_name();
    }
  }
}

void compare(std::string_view bytes, const std::vector<WireField>& fields, const Descriptor& form) {
  ASSERT_EQ(fields.size(), static_cast<std::size_t>(form.field_count())) << form.full_name();
  std::size_t at = fields.front().begin;
  for (const WireField& field : fields) {
    const FieldDescriptor& named = *form.field(static_cast<int>(&field - fields.data()));
    EXPECT_EQ(field.name, named.name());
    EXPECT_EQ(field.number, static_cast<std::size_t>(named.number()));
    EXPECT_EQ(field.begin, at) << named.full_name();
    at = field.end;
    const bool varint = named.cpp_type() != FieldDescriptor::CPPTYPE_STRING &&
                        named.cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE &&
                        !named.is_repeated();
    EXPECT_EQ(field.type == WireType::kVarint, varint) << named.full_name();
    if (named.message_type() != nullptr) {
      compare(bytes, wire_fields(bytes, field), *named.message_type());
      continue;
    }
    EXPECT_EQ(field.inside, WireForm::kNone);
    std::string text = "300";
    if (named.enum_type() != nullptr) text = named.enum_type()->FindValueByNumber(1)->name();
    if (named.cpp_type() == FieldDescriptor::CPPTYPE_BOOL) text = "true";
    if (named.cpp_type() == FieldDescriptor::CPPTYPE_STRING) text = "\"text\"";
    EXPECT_EQ(field.text, text) << named.full_name();
  }
}

TEST(WireFieldsTest, NamesAreThoseOfTheProtoFile) {
  (void)raft::encode(raft::Message{});  // what is never used is not linked, and not in the pool
  const Descriptor* form = DescriptorPool::generated_pool()->FindMessageTypeByName("eraft.Message");
  ASSERT_NE(form, nullptr);
  const std::unique_ptr<Message> message(
      MessageFactory::generated_factory()->GetPrototype(form)->New());
  fill(*message);
  const std::string bytes = message->SerializeAsString();
  compare(bytes, wire_fields(bytes), *form);
  EXPECT_TRUE(explain::fields_without_bytes(wire_fields(bytes)).empty());

  const auto* types = DescriptorPool::generated_pool()->FindEnumTypeByName("eraft.MessageType");
  for (int i = 1; i < types->value_count(); ++i) {
    const std::string typed =
        raft::encode(raft::Message{.type = static_cast<raft::MessageType>(i)});
    EXPECT_EQ(wire_fields(typed).front().text, types->value(i)->name());
  }
}

TEST(WireFieldsTest, AnAppendIsReadEntryByEntry) {
  const auto entry = [](std::uint64_t index, std::string data) {
    return std::make_shared<const raft::Entry>(
        raft::Entry{{2}, {index}, raft::EntryType::kNormal, std::move(data)});
  };
  const raft::Message message{.type = raft::MessageType::kAppend,
                              .to = {3},
                              .from = {1},
                              .term = {2},
                              .index = {300},
                              .entries = {entry(301, "x"), entry(302, "\x01\x02")}};
  const std::string bytes = raft::encode(message);
  const std::vector<WireField> fields = wire_fields(bytes);
  std::string text;
  for (const WireField& field : fields) text += std::string(field.name) + "=" + field.text + " ";
  EXPECT_EQ(text, "msg_type=MsgApp to=3 from=1 term=2 index=300 entries= entries= ");
  // 300 takes two bytes behind the field's number.
  EXPECT_EQ(fields[4].value - fields[4].begin, 1u);
  EXPECT_EQ(fields[4].end - fields[4].value, 2u);
  const std::vector<WireField> inside = wire_fields(bytes, fields[5]);
  ASSERT_EQ(inside.size(), 3u);
  EXPECT_EQ(inside[2].text, "\"x\"");
  EXPECT_EQ(inside[2].end, fields[5].end);
  EXPECT_EQ(wire_fields(bytes, fields[6])[2].text, "");  // no text
  const std::vector<std::string_view> without = explain::fields_without_bytes(fields);
  EXPECT_EQ(without, (std::vector<std::string_view>{"log_term", "commit", "snapshot", "reject",
                                                    "reject_hint", "context", "commit_term"}));
}

TEST(WireFieldsTest, WhatIsNoMessageHasNoFields) {
  const std::string good = raft::encode(raft::Message{
      .type = raft::MessageType::kVote, .to = {2}, .context = raft::kCampaignTransfer});
  EXPECT_FALSE(wire_fields(good).empty());
  EXPECT_TRUE(wire_fields("").empty());
  EXPECT_TRUE(wire_fields(std::string_view(good).substr(0, good.size() - 1)).empty());
  EXPECT_TRUE(wire_fields(good + std::string("\0", 1)).empty());
  EXPECT_TRUE(wire_fields(good + "\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff").empty());
  EXPECT_TRUE(wire_fields(good + "\x68\x01").empty());      // field 13
  EXPECT_TRUE(wire_fields(good + "\x80\x01\x01").empty());  // field 16
}

}  // namespace

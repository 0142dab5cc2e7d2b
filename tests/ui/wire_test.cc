// A chosen message shows its bytes, and which field each belongs to.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/explaining/explain/wire_fields.h"
#include "app/simulation/scenario/parser.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

const sim::MessageView* append_of(std::size_t entries, const sim::ClusterView& view) {
  const auto found = std::find_if(view.messages.begin(), view.messages.end(), [&](const auto& m) {
    return m.type == "append" && m.message->entries.size() >= entries;
  });
  return found == view.messages.end() ? nullptr : &*found;
}

// A message with at least so many entries is chosen. Its bytes are not asked for yet.
std::unique_ptr<Harness> with_append(std::size_t entries = 1) {
  auto h = std::make_unique<Harness>(with_leader(), 1920, 1600);
  h->show_details();
  const std::string late = "n" + std::to_string(h->view().leader.value % 5 + 1);
  const auto act = [&](const std::string& line) {
    EXPECT_TRUE(h->session().execute(*scenario::parse_statement(line, "test"))) << line;
  };
  act("crash " + late);
  for (std::size_t i = 0; i < entries; ++i) {
    act("put x " + std::to_string(i));
    act("tick 10");
  }
  act("restart " + late);
  for (int i = 0; i < 2000 && append_of(entries, h->view()) == nullptr; ++i)
    h->session().step_event();
  h->state().selected.kind = scene::Target::Kind::kMessage;
  h->state().selected.message = append_of(entries, h->view())->id;
  h->frame(3);
  return h;
}

TEST(WireBytes, AreShownOnceMessagesTravelSo) {
  const auto h = with_append();
  EXPECT_FALSE(h->draws("msg_type"));
  ASSERT_TRUE(h->click("message.wire"));
  h->frame(3);
  EXPECT_TRUE(h->view().config.wire);
  EXPECT_EQ(h->session().recording().main.commands.back().line, "set wire on");
  const std::string& bytes = *append_of(1, h->view())->wire;
  std::size_t seen = 0;
  std::vector<explain::WireField> inside;  // of the first entry, which is unfolded
  for (const explain::WireField& field : explain::wire_fields(bytes)) {
    EXPECT_TRUE(h->draws(std::string(field.name)));
    if (inside.empty()) inside = explain::wire_fields(bytes, field);
    seen += h->has("wire:" + std::to_string(field.begin)) ? 1 : 0;
  }
  EXPECT_GT(seen, 5u);
  ASSERT_FALSE(inside.empty());
  for (const explain::WireField& field : inside)
    EXPECT_TRUE(h->has("wire:" + std::to_string(field.begin))) << field.name;
  EXPECT_TRUE(h->draws("MsgApp"));
  ASSERT_TRUE(h->click("message.wire"));
  h->frame(3);
  EXPECT_FALSE(h->view().config.wire);
  EXPECT_FALSE(h->draws("msg_type"));
}

// Of many entries a few are listed; what stands for the others leads to them.
TEST(WireBytes, EveryEntryCanBeReached) {
  const auto h = with_append(14);
  ASSERT_TRUE(h->click("message.wire"));
  h->frame(3);
  std::vector<std::string> entries;
  for (const explain::WireField& field : explain::wire_fields(*append_of(14, h->view())->wire)) {
    if (field.name == "entries") entries.push_back("wire:" + std::to_string(field.begin));
  }
  ASSERT_GE(entries.size(), 14u);
  EXPECT_TRUE(h->has(entries[5]));
  EXPECT_FALSE(h->has(entries[7]));
  ASSERT_TRUE(h->click(entries[6]));
  h->frame(2);
  EXPECT_TRUE(h->has(entries[7]));
  EXPECT_FALSE(h->has(entries[1]));
  ASSERT_TRUE(h->click(entries[0]));
  h->frame(2);
  EXPECT_TRUE(h->has(entries[1]));
}

// The pixels where its bytes stand.
std::vector<std::uint8_t> bytes_drawn(Harness& h) {
  const auto place = h.app().gui().widgets.find("wire.bytes");
  if (!place) return {};
  const Image picture = h.picture();
  std::vector<std::uint8_t> out;
  for (int y = static_cast<int>(place->min.y); y < static_cast<int>(place->max.y); ++y) {
    out.insert(out.end(), picture.at(static_cast<int>(place->min.x), y),
               picture.at(static_cast<int>(place->max.x), y));
  }
  return out;
}

TEST(WireBytes, AFieldMarksItsBytes) {
  const auto h = with_append();
  ASSERT_TRUE(h->click("message.wire"));
  h->frame(3);
  const std::vector<std::uint8_t> plain = bytes_drawn(*h);
  ASSERT_FALSE(plain.empty());
  ASSERT_TRUE(h->hover("wire:2"));
  const std::vector<std::uint8_t> hovered = bytes_drawn(*h);
  EXPECT_NE(hovered, plain);
  // Once chosen it stays marked when the mouse has gone.
  ASSERT_TRUE(h->click("wire:2"));
  ASSERT_TRUE(h->hover("wire:0"));
  EXPECT_NE(bytes_drawn(*h), hovered);
  imgui::add_pointer({1, 1});
  h->frame(2);
  EXPECT_EQ(bytes_drawn(*h), hovered);
}

}  // namespace
}  // namespace ui

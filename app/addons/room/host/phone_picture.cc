#include "app/addons/room/host/phone_picture.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/addons/room/room/limits.h"
#include "app/export/svg.h"
#include "app/pictures/class_picture/description.h"
#include "app/pictures/class_picture/exhibit.h"
#include "app/support/files/image.h"

namespace host {
namespace {

using picture::Form;

// A partition would sort the nodes, so its links are drawn as cut one by one.
void keep_nodes_in_place(picture::Content& content) {
  picture::Island all;
  for (const picture::Node& node : content.nodes) {
    for (const raft::NodeId other : all.nodes) {
      if (content.island_of(other) == content.island_of(node.id)) continue;
      content.cuts.emplace_back(other, node.id);
      content.cuts.emplace_back(node.id, other);
    }
    all.nodes.push_back(node.id);
  }
  content.islands = {all};
  content.counts.clear();
  content.clients.clear();
  content.numbers = false;
  for (picture::Node& node : content.nodes) node.note = {};
}

// A picture from a file must fit into a room's limit, although base64 makes it larger by a third.
void shrink_illustration(picture::Content& content) {
  const auto* found = picture::exhibit_in<picture::Illustration>(content);
  if (found == nullptr) return;
  // The host asks twice a second, so the last result is kept.
  static scene::SharedImage original, coarse;
  if (std::exchange(original, found->image) != found->image)
    coarse = files::image_within(original, room::kMostPictureBytes * 2 / 3);
  content.exhibit = picture::SharedExhibit(
      picture::Exhibit{picture::Illustration{coarse, found->aspect, found->description}});
}

// Counts the messages, clients and counts that the frame has room for, and the nodes' notes, such
// as "timeout 11".
std::size_t parts_in(const picture::Frame& frame, const picture::Picture& shown) {
  using picture::MarkKind;
  const scene::RoughMeasure measure;
  scene::DisplayList list(measure);
  std::size_t parts = 0;
  for (const picture::Mark& mark : picture::draw({list, scene::light_theme()}, frame, shown)) {
    if (mark.kind == MarkKind::kMessage || mark.kind == MarkKind::kClient ||
        mark.kind == MarkKind::kCount)
      ++parts;
  }
  for (const scene::Shape& shape : list.shapes()) {
    for (const picture::Node& node : shown.content.nodes) {
      if (shape.kind == scene::ShapeKind::kText && list.text_of(shape) == node.note.text.text())
        ++parts;
    }
  }
  return parts;
}

// A phone's own layout leaves out what does not fit, and a question may be about just that. Then
// the picture takes the wall's layout, at the largest scale that shows the most.
picture::Frame frame_for_question(const scene::Box& box, const picture::Picture& shown) {
  picture::Frame best = picture::inset_frame(box);
  std::size_t most = parts_in(best, shown);
  // In the picture's units. The wall is 1280 wide.
  for (const float width : {680.0F, 760.0F, 840.0F, 920.0F, 1000.0F, 1100.0F, 1200.0F, 1300.0F}) {
    // In a tight ring, a note lies between two nodes, and could belong to either.
    if (shown.needs.form == Form::kRing && width < 900) continue;
    const picture::Frame wider{.box = box, .scale = box.w / width, .margin = best.margin};
    const std::size_t parts = parts_in(wider, shown);
    if (parts > most) best = wider;
    most = std::max(most, parts);
  }
  return best;
}

}  // namespace

room::Picture phone_picture(const presenting::Sight& sight, const room::Slide& slide) {
  constexpr float kWidth = 350, kRingHeight = 320, kLowRing = 220, kAboveRows = 50, kMostRows = 340;
  picture::Content content = sight.content;
  picture::Needs needs = sight.needs();
  // Pictures come too seldom to follow a message in flight.
  if (sight.fleeting || slide.game) content.messages.clear();
  // The players tap on nodes.
  if (slide.game && !content.nodes.empty()) content.exhibit = {};
  shrink_illustration(content);
  if (slide.game && content.nodes.size() <= picture::kMostOnRing) {
    keep_nodes_in_place(content);
    needs = {.form = Form::kRing};
  }
  const float row = slide.question ? 36 : 48, ring = slide.question ? kLowRing : kRingHeight;
  const float rows = kAboveRows + row * static_cast<float>(content.nodes.size());
  scene::Box box{0, 0, kWidth, needs.form == Form::kRing ? ring : std::min(rows, kMostRows)};
  if (content.exhibit) {
    constexpr float kAroundExhibit = 48, kLowest = 140;
    const float least = picture::least_exhibit_height(content, true) + kAroundExhibit;
    box.h = std::max(kLowest, std::ceil(least * picture::inset_frame(box).scale));
  }
  room::Picture picture{.width = static_cast<std::uint64_t>(box.w),
                        .height = static_cast<std::uint64_t>(box.h)};
  for (const std::string& sentence : picture::description_of(content, needs.form))
    picture.sentence += (picture.sentence.empty() ? "" : " ") + sentence;
  const picture::Words no_words;
  const picture::Picture shown{
      .content = content, .needs = needs, .words = no_words, .paper = false};
  const picture::Frame frame = slide.question && !content.exhibit ? frame_for_question(box, shown)
                                                                  : picture::inset_frame(box);
  const scene::RoughMeasure measure;  // a phone draws with its own fonts
  for (const bool dark : {false, true}) {
    scene::DisplayList list(measure);
    const picture::Marks marks =
        picture::draw({list, dark ? scene::dark_theme() : scene::light_theme()}, frame, shown);
    std::string svg = exporter::svg_of(list, box.w, box.h);
    if (svg.size() <= room::kMostPictureBytes)
      (dark ? picture.dark : picture.light) = std::move(svg);
    for (const picture::Mark& mark : marks) {
      if (dark || mark.kind != picture::MarkKind::kNode) continue;
      picture.places.push_back(
          {mark.node.value, static_cast<std::uint64_t>(std::max(0.0F, mark.box.x + mark.box.w / 2)),
           static_cast<std::uint64_t>(std::max(0.0F, mark.box.y + mark.box.h / 2))});
    }
  }
  std::sort(picture.places.begin(), picture.places.end(),
            [](const auto& one, const auto& other) { return one.node < other.node; });
  return picture;
}

}  // namespace host

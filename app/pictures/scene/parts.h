// Records what the shapes of a display list stand for: which of them make up a node, and which are
// the lines of one text. A PowerPoint deck needs this. Other lists keep no parts.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "app/pictures/scene/display_list.h"

namespace scene {

struct ProseRun {
  std::string text{};  // a line end in it ends a line
  Style style{};
  std::string link{};
};

struct ProseParagraph {
  std::vector<ProseRun> runs{};
  float gap = 0;         // above it
  float indent = 0;      // of all its lines
  std::string marker{};  // a bullet or a number, which stands in the indent
};

// A text as it was before it was broken into lines. All lengths are in the list's units.
struct Prose {
  Box box{};  // as wide as a line may be, and as high as all lines are
  std::vector<ProseParagraph> paragraphs{};
  float line_height = 1.25F;  // as a multiple of the font's size
  Anchor anchor = Anchor::kStart;
};

struct ProseCell {
  Prose prose{};  // its box lies inside the cell
  Color fill{};
};

struct ProseRow {
  float height = 0;
  std::vector<ProseCell> cells{};  // one for each column
  Paint rule{};                    // the line below it
};

struct ProseTable {
  Point corner{};
  std::vector<float> widths{};
  std::vector<ProseRow> rows{};  // the first one is the header
};

enum class PartKind : std::uint8_t {
  kHeadline,
  kSentence,
  kProse,
  kTable,
  kProgress,
  kNode,
  kCrown,
  kLog,  // only says whose entries are drawn inside it
  kEntries,
  kSnapshot,
  kStore,
  kMessage,
  kClient,
  kCount,
  kOption,
  kCut,
  kHighlight,
  kIndexes,
  kArrow,
  kCode,
  kWarning,
};

// Says which node, entries or message a part shows. A field that does not apply is 0.
struct PartSubject {
  std::uint64_t node = 0;
  std::uint64_t to = 0;               // the receiver of a message
  std::uint64_t first = 0, last = 0;  // indexes of entries
};

struct Part {
  PartKind kind = PartKind::kProse;
  std::uint16_t parent = 0;  // counted like Shape::part
  PartSubject subject{};
  std::string name{};  // of a node
  Prose prose{};       // for kProse
  ProseTable table{};  // for kTable
};

struct Parts {
  std::vector<Part> all;
  // The anchors that texts were drawn with, by their Shape::first.
  std::map<std::uint32_t, Anchor> anchors;
};

// All that is drawn during its life belongs to one new part. Scopes can be nested.
class PartScope {
 public:
  PartScope(DisplayList& list, PartKind kind, const PartSubject& subject = {},
            std::string_view name = {});
  ~PartScope() { list_.part_ = outer_; }
  PartScope(const PartScope&) = delete;
  PartScope& operator=(const PartScope&) = delete;

  // Returns null if the list keeps no parts. The pointer is valid until the next scope begins.
  // Fill in the prose of a kProse and the table of a kTable: a deck shows them in place of all
  // shapes of the scope.
  Part* part() const { return own_ == 0 ? nullptr : &list_.parts_->all[own_ - 1U]; }

 private:
  DisplayList& list_;
  std::uint16_t outer_, own_ = 0;
};

}  // namespace scene

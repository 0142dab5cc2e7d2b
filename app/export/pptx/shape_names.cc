#include "app/export/pptx/shape_names.h"

#include "app/support/words/tr.h"

namespace exporter::pptx {
namespace {

using scene::PartKind;
using words::tr;

// Returns "" if the slide does not show that node.
std::string shown_node_name(const scene::Parts& parts, std::uint64_t node) {
  for (const scene::Part& part : parts.all) {
    if (part.kind == PartKind::kNode && part.subject.node == node) return part.name;
  }
  return "";
}

std::string words_in(const Figure& figure) {
  const bool is_prose =
      figure.kind == FigureKind::kProse && !figure.words->prose.paragraphs.empty();
  std::string text;
  for (const scene::ProseRun& run :
       is_prose ? figure.words->prose.paragraphs.front().runs : figure.label.runs)
    text += run.text;
  return text;
}

std::string with_detail(const std::string& name, const std::string& detail) {
  return name.empty() || detail.empty() ? name + detail : tr("{1}: {2}", name, detail);
}

std::string entries_name(const scene::PartSubject& subject) {
  if (subject.last == 0) return tr("Entry");
  return subject.first == subject.last ? tr("Entry {1}", subject.last)
                                       : tr("Entries {1} to {2}", subject.first, subject.last);
}

}  // namespace

std::string figure_name(const Figure& figure) {
  if (std::string text = words_in(figure); !text.empty()) return text;
  if (figure.kind == FigureKind::kEllipse) return tr("Circle");
  if (figure.kind == FigureKind::kRectangle) return tr("Rectangle");
  if (figure.kind == FigureKind::kLine) return tr("Drawn line");
  if (figure.kind == FigureKind::kImage) return tr("Picture");
  return figure.kind == FigureKind::kTable ? tr("Table") : tr("Shape");
}

std::string owner_name(const scene::Parts& parts, std::span<const Figure> figures) {
  const scene::Part& owner = *figures.front().owner;
  // A cell belongs to the node of its log.
  const scene::Part* known = &owner;
  while (known->subject.node == 0 && known->parent != 0) known = &parts.all[known->parent - 1U];
  const std::string node = shown_node_name(parts, known->subject.node),
                    to = shown_node_name(parts, owner.subject.to);
  std::string text;
  for (const Figure& figure : figures) {
    if (text.empty()) text = words_in(figure);
  }
  switch (owner.kind) {
    case PartKind::kNode:
      return tr("Node {1}", owner.name);
    case PartKind::kEntries:
      return with_detail(node, entries_name(owner.subject));
    case PartKind::kSnapshot:
      return with_detail(node, tr("Compacted entries"));
    case PartKind::kStore:
      return with_detail(node, tr("State machine"));
    case PartKind::kMessage:
      return with_detail(
          node.empty() || to.empty() ? tr("Message") : tr("Message {1}→{2}", node, to), text);
    case PartKind::kClient:
      return with_detail(tr("Client"), text);
    case PartKind::kCount:
      return tr("Tally");
    case PartKind::kOption:
      return tr("Option {1}", text);
    case PartKind::kCut:
      return tr("Cut link");
    case PartKind::kHighlight:
      return tr("Highlight");
    case PartKind::kIndexes:
      return tr("Indexes");
    case PartKind::kArrow:
      return tr("Arrow");
    case PartKind::kCode:
      return tr("Source code");
    case PartKind::kWarning:
      return with_detail(tr("Warning"), text);
    default:
      return figure_name(figures.front());
  }
}

}  // namespace exporter::pptx

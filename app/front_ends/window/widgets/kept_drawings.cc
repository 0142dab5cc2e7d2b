#include "app/front_ends/window/widgets/kept_drawings.h"

#include <algorithm>

#include "app/front_ends/window/widgets/imgui_back_end.h"

namespace ui {
namespace {

bool same(ImVec2 a, ImVec2 b) { return a.x == b.x && a.y == b.y; }
bool same(ImVec4 a, ImVec4 b) { return a.x == b.x && a.y == b.y && a.z == b.z && a.w == b.w; }

}  // namespace

bool KeptDrawings::draw(scene::DisplayList& list, ImDrawList& out, ImVec2 origin,
                        const Fonts& fonts) {
  if (list.shapes().empty()) return false;
  // Bypass the cache while a test watches, because texts are recorded only when they are drawn.
  // The cache also knows no texture but the font atlas.
  if (fonts.watched() != nullptr || list.has_images()) {
    ui::draw(list, out, origin, fonts);
    list.clear();
    return false;
  }
  const ImVec4 clip = out._CmdHeader.ClipRect;
  const float scale = fonts.pixels_per_unit();
  if (next_ == kept_.size()) kept_.push_back({scene::DisplayList(fonts), origin, clip, scale});
  Kept& kept = kept_[next_++];
  const bool again = same(kept.origin, origin) && same(kept.clip, clip) && kept.scale == scale &&
                     kept.list.looks_as(list);
  if (again && !kept.corners.empty()) {
    copy(kept, out);
    list.clear();
    return true;
  }
  kept.list.swap_shapes(list);
  list.clear();
  kept.origin = origin;
  kept.clip = clip;
  kept.scale = scale;
  kept.corners.clear();
  kept.pieces.clear();
  if (again) {
    draw_and_keep(kept, out, fonts);
  } else {
    ui::draw(kept.list, out, origin, fonts);
  }
  return false;
}

void KeptDrawings::draw_and_keep(Kept& kept, ImDrawList& out, const Fonts& fonts) {
  const int first_corner = out.VtxBuffer.Size;
  const auto first_index = static_cast<unsigned>(out.IdxBuffer.Size);
  const unsigned base = out._VtxCurrentIdx, offset = out._CmdHeader.VtxOffset;
  ui::draw(kept.list, out, kept.origin, fonts);
  // Do not cache the drawing if ImGui's 16-bit vertex indices restarted within it.
  if (out._CmdHeader.VtxOffset != offset) return;
  kept.corners.assign(out.VtxBuffer.begin() + first_corner, out.VtxBuffer.end());
  for (const ImDrawCmd& command : out.CmdBuffer) {
    const unsigned from = std::max(command.IdxOffset, first_index),
                   to = command.IdxOffset + command.ElemCount;
    if (from >= to) continue;
    Piece& piece = kept.pieces.emplace_back();
    piece.clip = command.ClipRect;
    piece.indices.assign(out.IdxBuffer.begin() + from, out.IdxBuffer.begin() + to);
    for (ImDrawIdx& index : piece.indices) index = static_cast<ImDrawIdx>(index - base);
  }
}

void KeptDrawings::copy(const Kept& kept, ImDrawList& out) {
  const auto corners = static_cast<int>(kept.corners.size());
  out.PrimReserve(0, corners);
  std::copy(kept.corners.begin(), kept.corners.end(), out._VtxWritePtr);
  const unsigned base = out._VtxCurrentIdx;
  out._VtxWritePtr += corners;
  out._VtxCurrentIdx += static_cast<unsigned>(corners);
  for (const Piece& piece : kept.pieces) {
    out.PushClipRect({piece.clip.x, piece.clip.y}, {piece.clip.z, piece.clip.w});
    out.PrimReserve(static_cast<int>(piece.indices.size()), 0);
    out._IdxWritePtr =
        std::transform(piece.indices.begin(), piece.indices.end(), out._IdxWritePtr,
                       [base](ImDrawIdx index) { return static_cast<ImDrawIdx>(base + index); });
    out.PopClipRect();
  }
}

}  // namespace ui

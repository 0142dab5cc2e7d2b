#include "app/front_ends/window/widgets/rasteriser.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstring>

#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/front_ends/window/widgets/pictures.h"

namespace ui {
namespace {

// This is much quicker than std::floor().
int rounded_down(float value) {
  const int whole = static_cast<int>(value);
  return static_cast<float>(whole) > value ? whole - 1 : whole;
}

struct Texture {
  imgui::Texels atlas;
  const Image* picture = nullptr;  // if set, used instead of the atlas
  // Samples the atlas bilinearly. Returns an alpha value from 0 to 255.
  float sample(float u, float v) const {
    const int width = atlas.width, height = atlas.height;
    const float x = u * static_cast<float>(width) - 0.5f, y = v * static_cast<float>(height) - 0.5f;
    const int x0 = rounded_down(x), x1 = x0 + 1, y0 = rounded_down(y), y1 = y0 + 1;
    // Most pixels lie wholly inside or outside their shape.
    if (x0 >= 0 && y0 >= 0 && x1 < width && y1 < height) {
      const auto first = atlas.at(x0, y0);
      if (first == atlas.at(x1, y0) && first == atlas.at(x0, y1) && first == atlas.at(x1, y1))
        return static_cast<float>(first);
    }
    const float ax = x - static_cast<float>(x0), ay = y - static_cast<float>(y0);
    // Texels outside the atlas are empty, so a glyph looks the same wherever it was packed.
    const auto at = [&](int px, int py) {
      return px < 0 || py < 0 || px >= width || py >= height ? 0
                                                             : static_cast<float>(atlas.at(px, py));
    };
    return (at(x0, y0) * (1 - ax) + at(x1, y0) * ax) * (1 - ay) +
           (at(x0, y1) * (1 - ax) + at(x1, y1) * ax) * ay;
  }
};

// Samples a picture bilinearly.
std::array<float, 4> sample(const Image& picture, float u, float v) {
  const float x = u * static_cast<float>(picture.width) - 0.5f,
              y = v * static_cast<float>(picture.height) - 0.5f;
  const float fx = std::floor(x), fy = std::floor(y), ax = x - fx, ay = y - fy;
  const int x0 = std::clamp(static_cast<int>(fx), 0, picture.width - 1),
            x1 = std::min(x0 + 1, picture.width - 1);
  const int y0 = std::clamp(static_cast<int>(fy), 0, picture.height - 1),
            y1 = std::min(y0 + 1, picture.height - 1);
  std::array<float, 4> out{};
  for (std::size_t i = 0; i < out.size(); ++i) {
    const auto at = [&](int px, int py) { return static_cast<float>(picture.at(px, py)[i]); };
    out[i] = (at(x0, y0) * (1 - ax) + at(x1, y0) * ax) * (1 - ay) +
             (at(x0, y1) * (1 - ax) + at(x1, y1) * ax) * ay;
  }
  return out;
}

struct ClipBox {
  int x0, y0, x1, y1;
};

float channel(ImU32 color, int shift) { return static_cast<float>((color >> shift) & 0xFF); }

void fill_pixels(std::uint8_t* pixels, std::size_t count, ImU32 color) {
  const std::array<std::uint8_t, 4> opaque = {static_cast<std::uint8_t>(color),
                                              static_cast<std::uint8_t>(color >> 8U),
                                              static_cast<std::uint8_t>(color >> 16U), 255};
  for (std::size_t i = 0; i < count; ++i) std::memcpy(pixels + 4 * i, opaque.data(), opaque.size());
}

class Triangles {
 public:
  Triangles(Image& image, const Texture& texture) : image_(image), texture_(texture) {}

  void fill(const ImDrawVert& v0, const ImDrawVert& v1, const ImDrawVert& v2, const ClipBox& clip) {
    const ImDrawVert *a = &v0, *b = &v1, *c = &v2;
    float area = cross(a->pos, b->pos, c->pos);
    if (area == 0) return;
    if (area < 0) {
      std::swap(b, c);
      area = -area;
    }
    const float low_x = std::min({a->pos.x, b->pos.x, c->pos.x}),
                high_x = std::max({a->pos.x, b->pos.x, c->pos.x});
    const float low_y = std::min({a->pos.y, b->pos.y, c->pos.y}),
                high_y = std::max({a->pos.y, b->pos.y, c->pos.y});
    const int x0 = std::max(clip.x0, static_cast<int>(std::floor(low_x))),
              x1 = std::min(clip.x1, static_cast<int>(std::ceil(high_x)));
    const int y0 = std::max(clip.y0, static_cast<int>(std::floor(low_y))),
              y1 = std::min(clip.y1, static_cast<int>(std::ceil(high_y)));
    if (x0 >= x1 || y0 >= y1) return;
    const bool flat_color = a->col == b->col && b->col == c->col;
    const bool flat_uv =
        a->uv.x == b->uv.x && b->uv.x == c->uv.x && a->uv.y == b->uv.y && b->uv.y == c->uv.y;
    const float flat_alpha =
        flat_uv && texture_.picture == nullptr ? texture_.sample(a->uv.x, a->uv.y) / 255.0f : 1;
    const bool plain = flat_color && flat_uv && texture_.picture == nullptr;
    for (int y = y0; y < y1; ++y) {
      const float py = static_cast<float>(y) + 0.5f;
      int first = x0, end = x1;
      narrow(a->pos, b->pos, py, first, end);
      narrow(b->pos, c->pos, py, first, end);
      narrow(c->pos, a->pos, py, first, end);
      if (plain) fill_row(first, end, y, a->col, channel(a->col, 24) * flat_alpha);
      for (int x = first; !plain && x < end; ++x) {
        const ImVec2 p{static_cast<float>(x) + 0.5f, py};
        const float la = cross(b->pos, c->pos, p) / area, lb = cross(c->pos, a->pos, p) / area,
                    lc = cross(a->pos, b->pos, p) / area;
        if (texture_.picture != nullptr) {
          const auto color = sample(*texture_.picture, la * a->uv.x + lb * b->uv.x + lc * c->uv.x,
                                    la * a->uv.y + lb * b->uv.y + lc * c->uv.y);
          blend(x, y, color[0], color[1], color[2], color[3] * channel(a->col, 24) / 255.0f);
          continue;
        }
        float alpha = flat_alpha;
        if (!flat_uv) {
          alpha = texture_.sample(la * a->uv.x + lb * b->uv.x + lc * c->uv.x,
                                  la * a->uv.y + lb * b->uv.y + lc * c->uv.y) /
                  255.0f;
        }
        if (alpha <= 0) continue;
        if (flat_color && channel(a->col, 24) * alpha >= 255) {
          fill_pixels(pixel(x, y), 1, a->col);
        } else if (flat_color) {
          blend(x, y, channel(a->col, 0), channel(a->col, 8), channel(a->col, 16),
                channel(a->col, 24) * alpha);
        } else {
          const auto mix = [&](int shift) {
            return la * channel(a->col, shift) + lb * channel(b->col, shift) +
                   lc * channel(c->col, shift);
          };
          blend(x, y, mix(0), mix(8), mix(16), mix(24) * alpha);
        }
      }
    }
  }

 private:
  static float cross(ImVec2 o, ImVec2 p, ImVec2 q) {
    return (p.x - o.x) * (q.y - o.y) - (p.y - o.y) * (q.x - o.x);
  }
  static bool owns(ImVec2 from, ImVec2 to) {
    return to.y < from.y || (to.y == from.y && to.x > from.x);
  }

  // Shortens a row to the pixels that lie on the inner side of an edge. Pixels on an edge shared by
  // two triangles belong to exactly one (top-left rule).
  static void narrow(ImVec2 from, ImVec2 to, float y, int& first, int& end) {
    const bool own = owns(from, to);
    const auto is_inside = [&](int x) {
      const float side = cross(from, to, {static_cast<float>(x) + 0.5F, y});
      return side > 0 || (side == 0 && own);
    };
    if (first >= end) return;
    const bool left = is_inside(first), right = is_inside(end - 1);
    if (left == right) return void(end = left ? end : first);
    int low = first, high = end - 1;
    while (high - low > 1) {
      const int middle = (low + high) / 2;
      (is_inside(middle) == left ? low : high) = middle;
    }
    (left ? end : first) = high;
  }

  void fill_row(int first, int end, int y, ImU32 color, float alpha) {
    if (first >= end || alpha <= 0) return;
    if (alpha >= 255)
      return fill_pixels(pixel(first, y), static_cast<std::size_t>(end - first), color);
    for (int x = first; x < end; ++x)
      blend(x, y, channel(color, 0), channel(color, 8), channel(color, 16), alpha);
  }

  std::uint8_t* pixel(int x, int y) {
    return &image_.rgba[4 * (static_cast<std::size_t>(y) * static_cast<std::size_t>(image_.width) +
                             static_cast<std::size_t>(x))];
  }

  void blend(int x, int y, float r, float g, float b, float alpha) {
    std::uint8_t* p = pixel(x, y);
    const float s = alpha / 255.0f;
    const float colors[] = {r, g, b};
    for (int i = 0; i < 3; ++i) {
      const float value = colors[i] * s + static_cast<float>(p[i]) * (1 - s);
      p[i] = static_cast<std::uint8_t>(std::clamp(value + 0.5f, 0.0f, 255.0f));
    }
  }

  Image& image_;
  const Texture& texture_;
};

}  // namespace

Image rasterise(const ImDrawData& data, ImFontAtlas& atlas, ImU32 background) {
  Image image;
  rasterise(data, atlas, background, image);
  return image;
}

void rasterise(const ImDrawData& data, ImFontAtlas& atlas, ImU32 background, Image& image) {
  image.width = static_cast<int>(data.DisplaySize.x);
  image.height = static_cast<int>(data.DisplaySize.y);
  const std::size_t pixels =
      static_cast<std::size_t>(image.width) * static_cast<std::size_t>(image.height);
  image.rgba.resize(4 * pixels);
  fill_pixels(image.rgba.data(), pixels, background);
  const ImVec2 from = data.DisplayPos;
  Texture texture{imgui::texels_of(atlas)};
  for (const ImDrawList* const drawn : imgui::lists_of(data)) {
    const ImDrawList& list = *drawn;
    for (const ImDrawCmd& command : list.CmdBuffer) {
      if (command.UserCallback != nullptr) continue;
      const ClipBox clip{std::max(0, static_cast<int>(command.ClipRect.x - from.x)),
                         std::max(0, static_cast<int>(command.ClipRect.y - from.y)),
                         std::min(image.width, static_cast<int>(command.ClipRect.z - from.x)),
                         std::min(image.height, static_cast<int>(command.ClipRect.w - from.y))};
      if (clip.x0 >= clip.x1 || clip.y0 >= clip.y1) continue;
      texture.picture = image_of(command);
      Triangles triangles(image, texture);
      for (unsigned i = 0; i + 2 < command.ElemCount; i += 3) {
        const auto vertex = [&](unsigned k) {
          const int at = static_cast<int>(command.VtxOffset) +
                         list.IdxBuffer[static_cast<int>(command.IdxOffset + i + k)];
          ImDrawVert moved = list.VtxBuffer[at];
          moved.pos = {moved.pos.x - from.x, moved.pos.y - from.y};
          return moved;
        };
        triangles.fill(vertex(0), vertex(1), vertex(2), clip);
      }
    }
  }
}

}  // namespace ui

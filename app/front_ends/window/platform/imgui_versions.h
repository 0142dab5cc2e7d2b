// The window is written against Dear ImGui 1.92. Where older versions, down to Debian 12's 1.86,
// need other calls, they are made here. No other file asks for ImGui's version.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <optional>
#include <span>

#if IMGUI_VERSION_NUM < 19200
using ImFontBaked = ImFont;  // a font had one size
#endif

namespace ui::imgui {

// Sets up the current context. It then takes input as it is given, a frame's worth at a time.
void configure();
// The colours that have other names in other versions.
void color_caret_and_focus(ImGuiStyle& style, ImVec4 caret, ImVec4 focus);

// --- Input. Keys have the codes of actions.h, and modifiers the bits of keyboard.h.

ImGuiKey key_of(int code);
void add_key(int code, bool down);
void add_modifiers(int mods);
void add_pointer(ImVec2 at);
void add_button(int button, bool down);
void add_wheel(ImVec2 by);
// The next field takes the keyboard.
void focus_next_field();
// Where a field drew its caret in the last frame. Nullopt: none did.
std::optional<ImVec2> caret();

// --- Drawing

void outline(ImDrawList& out, ImVec2 low, ImVec2 high, ImU32 color, float radius, float width);
void polyline(ImDrawList& out, std::span<const ImVec2> points, ImU32 color, float width,
              bool closed);
std::span<ImDrawList* const> lists_of(const ImDrawData& data);

// A texture of ours is named by a number: the address of a picture, or OpenGL's name of it.
ImTextureID texture_id(std::uintptr_t number);
// 0: the command draws from the font atlas.
std::uintptr_t texture_of(const ImDrawCmd& command);
void set_texture(ImDrawCmd& command, std::uintptr_t number);

// --- Fonts. The atlas is filled between frames and does not change within one, since drawings
// that are kept point into it: add fonts and room, build, paint the room.

int add_room(ImFontAtlas& atlas, int width, int height);
// The same for a glyph of `font`.
int add_glyph(ImFontAtlas& atlas, ImFont& font, ImWchar character, int width, int height,
              float advance, ImVec2 offset);
// Draws the glyph ranges of all fonts, and `fallback` stands for all other characters.
bool build(ImFontAtlas& atlas, int least_width, ImWchar fallback);
struct Room {
  ImVec2 corner;  // upper left, as a texture coordinate
  ImVec2 texel;   // the size of one, likewise
};
// `alpha` has a value for each texel of the room, row by row.
Room paint(ImFontAtlas& atlas, int room, std::span<const std::uint8_t> alpha);
// Gives OpenGL the atlas that has been built.
void upload_atlas();

struct Texels {
  std::uint8_t* alpha = nullptr;
  int width = 0, height = 0;
  int step = 1;  // bytes from one to the next
  std::uint8_t& at(int x, int y) const {
    return alpha[(static_cast<std::ptrdiff_t>(y) * width + x) * step];
  }
};
Texels texels_of(ImFontAtlas& atlas);

// Of a font that was added in this size.
ImFontBaked& glyphs_of(ImFont& font, float pixels);
void push_font(ImFont& font, float pixels);

}  // namespace ui::imgui

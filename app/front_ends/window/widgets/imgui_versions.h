// The window is written for Dear ImGui 1.92. This file hides the differences in older versions,
// back to Debian 12's 1.86. No other file checks ImGui's version.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#if IMGUI_VERSION_NUM < 19200
using ImFontBaked = ImFont;  // before 1.92, a font has only one size
#endif

namespace ui::imgui {

// Creates an ImGui context and makes it current. The destructor restores the previous context.
class Context {
 public:
  Context() { use(); }
  ~Context() {
    use();
    ImGui::DestroyContext(context_);
    ImGui::SetCurrentContext(before_);
  }
  Context(const Context&) = delete;
  Context& operator=(const Context&) = delete;
  void use() const { ImGui::SetCurrentContext(context_); }

 private:
  ImGuiContext* before_ = ImGui::GetCurrentContext();
  ImGuiContext* context_ = ImGui::CreateContext();
};

// Configures the current context. ImGui then applies all input at the next frame, without spreading
// it over several frames.
void configure();
// Sets the two colours whose names differ between versions.
void color_caret_and_focus(ImGuiStyle& style, ImVec4 caret, ImVec4 focus);

// --- Input. Key codes and modifier bits are defined in keys.h.

ImGuiKey key_of(int code);
void add_key(int code, bool down);
void add_modifiers(int mods);
void add_pointer(ImVec2 at);
void add_button(int button, bool down);
void add_wheel(ImVec2 by);
// Gives the keyboard focus to the next text field.
void focus_next_field();
// Returns the caret position in the last frame, or nullopt if no field drew a caret.
std::optional<ImVec2> caret();

// --- Drawing

void outline(ImDrawList& out, ImVec2 low, ImVec2 high, ImU32 color, float radius, float width);
void polyline(ImDrawList& out, std::span<const ImVec2> points, ImU32 color, float width,
              bool closed);
std::span<ImDrawList* const> lists_of(const ImDrawData& data);

// We identify a texture by a number: the address of a picture, or its OpenGL texture name.
ImTextureID texture_id(std::uintptr_t number);
// Returns 0 if the command draws from the font atlas.
std::uintptr_t texture_of(const ImDrawCmd& command);
void set_texture(ImDrawCmd& command, std::uintptr_t number);

// --- Fonts. The atlas changes only between frames, because cached drawings point into it. First
// add fonts and reserve rectangles ("rooms"), then call build(), then paint() the rectangles.

// The atlas does not copy `file`, which must outlive it. Returns null if it is no font.
ImFont* add_font(ImFontAtlas& atlas, std::string_view file, float line, ImFontConfig config,
                 const ImWchar* ranges);
int add_room(ImFontAtlas& atlas, int width, int height);
// Like add_room(), but the rectangle becomes a glyph of `font`.
int add_glyph(ImFontAtlas& atlas, ImFont& font, ImWchar character, int width, int height,
              float advance, ImVec2 offset);
// Rasterises the glyph ranges of all fonts. All other characters are shown as `fallback`.
bool build(ImFontAtlas& atlas, int least_width, ImWchar fallback);
struct Room {
  ImVec2 corner;  // upper left, as a texture coordinate
  ImVec2 texel;   // size of one texel, in texture coordinates
};
// Fills a reserved rectangle. `alpha` has one value per texel, row by row.
Room paint(ImFontAtlas& atlas, int room, std::span<const std::uint8_t> alpha);
// Uploads the built atlas to OpenGL.
void upload_atlas();

struct Texels {
  std::uint8_t* alpha = nullptr;
  int width = 0, height = 0;
  int step = 1;  // bytes per texel
  std::uint8_t& at(int x, int y) const {
    return alpha[(static_cast<std::ptrdiff_t>(y) * width + x) * step];
  }
};
Texels texels_of(ImFontAtlas& atlas);

// REQUIRES: the font was added in this size.
ImFontBaked& glyphs_of(ImFont& font, float pixels);
void push_font(ImFont& font, float pixels);

// True if the window under the mouse has more content than it shows.
bool hovered_window_scrolls();

}  // namespace ui::imgui

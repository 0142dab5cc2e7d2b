#include "app/front_ends/window/widgets/imgui_versions.h"

#include <imgui_impl_opengl3.h>
#include <imgui_internal.h>

#include <array>
#include <utility>

#include "app/front_ends/window/widgets/clipboard.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/own_field.h"

namespace ui::imgui {
namespace {

// Non-printing keys that have the same names in all ImGui versions.
constexpr std::array<std::pair<int, ImGuiKey>, 14> kNamedKeys = {
    {{key::kEscape, ImGuiKey_Escape},
     {key::kEnter, ImGuiKey_Enter},
     {key::kTab, ImGuiKey_Tab},
     {key::kBackspace, ImGuiKey_Backspace},
     {key::kInsert, ImGuiKey_Insert},
     {key::kDelete, ImGuiKey_Delete},
     {key::kRight, ImGuiKey_RightArrow},
     {key::kLeft, ImGuiKey_LeftArrow},
     {key::kDown, ImGuiKey_DownArrow},
     {key::kUp, ImGuiKey_UpArrow},
     {key::kPageUp, ImGuiKey_PageUp},
     {key::kPageDown, ImGuiKey_PageDown},
     {key::kHome, ImGuiKey_Home},
     {key::kEnd, ImGuiKey_End}}};

}  // namespace

void configure() {
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.LogFilename = nullptr;
  io.ConfigMacOSXBehaviors = false;  // we already map Cmd to Ctrl
#if IMGUI_VERSION_NUM >= 19200
  io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
#endif
#if IMGUI_VERSION_NUM >= 19120
  io.ConfigDebugHighlightIdConflicts = false;
#endif
#if IMGUI_VERSION_NUM >= 19110
  ImGuiPlatformIO& platform = ImGui::GetPlatformIO();
  platform.Platform_GetClipboardTextFn = [](ImGuiContext*) { return clipboard::get(); };
  platform.Platform_SetClipboardTextFn = [](ImGuiContext*, const char* text) {
    clipboard::set(text);
  };
#else
  io.GetClipboardTextFn = [](void*) { return clipboard::get(); };
  io.SetClipboardTextFn = [](void*, const char* text) { clipboard::set(text); };
#endif
#if IMGUI_VERSION_NUM >= 18900
  io.ConfigInputTrickleEventQueue = false;
#else
  for (const auto& [code, name] : kNamedKeys) io.KeyMap[name] = code;
  const std::pair<int, ImGuiKey> letters[] = {{'A', ImGuiKey_A}, {'C', ImGuiKey_C},
                                              {'V', ImGuiKey_V}, {'X', ImGuiKey_X},
                                              {'Y', ImGuiKey_Y}, {'Z', ImGuiKey_Z}};
  for (const auto& [code, name] : letters) io.KeyMap[name] = code;
#endif
}

void color_caret_and_focus(ImGuiStyle& style, [[maybe_unused]] ImVec4 caret, ImVec4 focus) {
#if IMGUI_VERSION_NUM >= 19200
  style.Colors[ImGuiCol_InputTextCursor] = caret;
  style.Colors[ImGuiCol_NavCursor] = focus;
#else
  style.Colors[ImGuiCol_NavHighlight] = focus;
#endif
}

#if IMGUI_VERSION_NUM >= 18900

ImGuiKey key_of(int code) {
  const auto counted = [code](ImGuiKey first, int first_code) {
    return static_cast<ImGuiKey>(first + (code - first_code));
  };
  if (code >= 'A' && code <= 'Z') return counted(ImGuiKey_A, 'A');
  if (code >= key::k0 && code <= key::k9) return counted(ImGuiKey_0, key::k0);
  if (code >= key::kF1 && code < key::kF1 + 12) return counted(ImGuiKey_F1, key::kF1);
  for (const auto& [named, name] : kNamedKeys) {
    if (named == code) return name;
  }
  if (code == key::kPeriod) return ImGuiKey_Period;
  return code == key::kSpace   ? ImGuiKey_Space
         : code == key::kSlash ? ImGuiKey_Slash
         : code == key::kMinus ? ImGuiKey_Minus
         : code == key::kEqual ? ImGuiKey_Equal
         : code == ','         ? ImGuiKey_Comma
                               : ImGuiKey_None;
}

void add_key(int code, bool down) { ImGui::GetIO().AddKeyEvent(key_of(code), down); }

void add_modifiers(int mods) {
  ImGuiIO& io = ImGui::GetIO();
  io.AddKeyEvent(ImGuiMod_Ctrl, (mods & mod::kControl) != 0);
  io.AddKeyEvent(ImGuiMod_Shift, (mods & mod::kShift) != 0);
  io.AddKeyEvent(ImGuiMod_Alt, (mods & mod::kAlt) != 0);
}

void add_pointer(ImVec2 at) { ImGui::GetIO().AddMousePosEvent(at.x, at.y); }
void add_button(int button, bool down) { ImGui::GetIO().AddMouseButtonEvent(button, down); }
void add_wheel(ImVec2 by) { ImGui::GetIO().AddMouseWheelEvent(by.x, by.y); }

#else

ImGuiKey key_of(int code) { return code; }

void add_key(int code, bool down) {
  if (code > 0 && code <= key::kLastModifier) ImGui::GetIO().KeysDown[code] = down;
}

void add_modifiers(int mods) {
  ImGuiIO& io = ImGui::GetIO();
  io.KeyCtrl = (mods & mod::kControl) != 0;
  io.KeyShift = (mods & mod::kShift) != 0;
  io.KeyAlt = (mods & mod::kAlt) != 0;
}

void add_pointer(ImVec2 at) { ImGui::GetIO().MousePos = at; }
void add_button(int button, bool down) { ImGui::GetIO().MouseDown[button] = down; }
void add_wheel(ImVec2 by) {
  ImGui::GetIO().MouseWheelH += by.x;
  ImGui::GetIO().MouseWheel += by.y;
}

#endif

void focus_next_field() {
  ImGui::SetKeyboardFocusHere();
#if IMGUI_VERSION_NUM >= 18990 && IMGUI_VERSION_NUM < 19100
  // Some ImGui versions look for the field only in the window that was clicked last.
  ImGuiContext& context = *ImGui::GetCurrentContext();
  context.NavFocusScopeId = context.CurrentFocusScopeId;
#endif
}

void forget_field_undo() {
#if IMGUI_VERSION_NUM < 18900
  auto& history = ImGui::GetCurrentContext()->InputTextState.Stb.undostate;
  history.undo_point = 0;
  history.undo_char_point = 0;
  history.redo_point = STB_TEXTEDIT_UNDOSTATECOUNT;
  history.redo_char_point = STB_TEXTEDIT_UNDOCHARCOUNT;
#endif
}

std::optional<ImVec2> caret() {
  const ImGuiContext& context = *ImGui::GetCurrentContext();
#if IMGUI_VERSION_NUM >= 18700
  if (context.PlatformImeData.WantVisible) return context.PlatformImeData.InputPos;
#else
  const ImVec2 at = context.PlatformImePos;
  if (at.x != 1 || at.y != 1) return at;
#endif
  return std::nullopt;
}

FieldHold hold_field(const char* name, ImVec2 low, ImVec2 high, bool focus) {
  ImGuiContext& context = *ImGui::GetCurrentContext();
  ImGuiWindow* const window = ImGui::GetCurrentWindow();
  const ImGuiID id = window->GetID(name);
  const bool hovered = ImGui::ItemAdd(ImRect(low, high), id) && ImGui::IsItemHovered();
  const bool pressed = ImGui::IsMouseClicked(ImGuiMouseButton_Left);
  if (hovered) {
    ImGui::SetHoveredID(id);
    ImGui::SetMouseCursor(ImGuiMouseCursor_TextInput);
  }
  if (focus || (hovered && pressed)) {
    ImGui::SetActiveID(id, window);
    ImGui::SetFocusID(id, window);
    ImGui::FocusWindow(window);
  } else if (pressed && context.ActiveId == id) {
    ImGui::ClearActiveID();
  }
  if (context.ActiveId != id) return {};
  ImGui::KeepAliveID(id);
  // Other widgets must take the click that leaves the field.
  context.ActiveIdAllowOverlap = !ImGui::IsMouseDown(ImGuiMouseButton_Left);
#if IMGUI_VERSION_NUM >= 19200
  context.PlatformImeData.WantTextInput = true;
#else
  context.WantTextInputNextFrame = 1;
#endif
  return {true, hovered && pressed};
}

void keep_field() {
  ImGuiContext& context = *ImGui::GetCurrentContext();
  if (!context.IO.WantTextInput || context.ActiveId == 0) return;
  ImGui::KeepAliveID(context.ActiveId);
  // The next frame would take the focus from the undrawn window, and the keyboard with it.
  context.ActiveIdNoClearOnFocusLoss = true;
  ImGui::FocusWindow(nullptr);
  context.ActiveIdNoClearOnFocusLoss = false;
#if IMGUI_VERSION_NUM >= 19200
  context.PlatformImeData.WantTextInput = true;
#else
  context.WantTextInputNextFrame = 1;
#endif
}

void leave_field() { ImGui::ClearActiveID(); }

void keep_wheel() {
#if IMGUI_VERSION_NUM >= 18900
  ImGui::SetItemKeyOwner(ImGuiKey_MouseWheelY);
#else
  ImGui::GetCurrentContext()->HoveredIdUsingMouseWheel = true;
#endif
}

void place_caret(ImVec2 top, [[maybe_unused]] float height) {
  ImGuiContext& context = *ImGui::GetCurrentContext();
#if IMGUI_VERSION_NUM >= 18700
  context.PlatformImeData.WantVisible = true;
  context.PlatformImeData.InputPos = top;
  context.PlatformImeData.InputLineHeight = height;
#else
  context.PlatformImePos = top;
#endif
}

void outline(ImDrawList& out, ImVec2 low, ImVec2 high, ImU32 color, float radius, float width) {
#if IMGUI_VERSION_NUM >= 19280
  out.AddRect(low, high, color, radius, width);
#else
  out.AddRect(low, high, color, radius, ImDrawFlags_None, width);
#endif
}

void polyline(ImDrawList& out, std::span<const ImVec2> points, ImU32 color, float width,
              bool closed) {
  const ImDrawFlags flags = closed ? ImDrawFlags_Closed : ImDrawFlags_None;
#if IMGUI_VERSION_NUM >= 19280
  out.AddPolyline(points.data(), static_cast<int>(points.size()), color, width, flags);
#else
  out.AddPolyline(points.data(), static_cast<int>(points.size()), color, flags, width);
#endif
}

std::span<ImDrawList* const> lists_of(const ImDrawData& data) {
#if IMGUI_VERSION_NUM >= 18980
  return {data.CmdLists.begin(), data.CmdLists.end()};
#else
  return {data.CmdLists, static_cast<std::size_t>(data.CmdListsCount)};
#endif
}

// NOLINTNEXTLINE(performance-no-int-to-ptr): it was a pointer before 1.91.4
ImTextureID texture_id(std::uintptr_t number) { return ImTextureID(number); }

ImFont* add_font(ImFontAtlas& atlas, std::string_view file, float line, ImFontConfig config,
                 const ImWchar* ranges) {
  // Before 1.92, ImGui copies a file that it does not own, for each size again. So it is told that
  // it owns the file, until the font is added.
  config.FontDataOwnedByAtlas = IMGUI_VERSION_NUM < 19200;
  ImFont* const font = atlas.AddFontFromMemoryTTF(
      const_cast<char*>(file.data()), static_cast<int>(file.size()), line, &config, ranges);
#if IMGUI_VERSION_NUM < 19200
  atlas.ConfigData.back().FontDataOwnedByAtlas = false;
#endif
  return font;
}

#if IMGUI_VERSION_NUM >= 19200

std::uintptr_t texture_of(const ImDrawCmd& command) {
  return command.TexRef._TexData != nullptr ? 0 : command.GetTexID();
}

void set_texture(ImDrawCmd& command, std::uintptr_t number) { command.TexRef = texture_id(number); }

int add_room(ImFontAtlas& atlas, int width, int height) {
  return atlas.AddCustomRect(width, height);
}

int add_glyph(ImFontAtlas& atlas, ImFont& font, ImWchar character, int width, int height,
              float advance, ImVec2 offset) {
  ImFontGlyph glyph;
  glyph.Codepoint = character;
  glyph.Visible = true;
  glyph.AdvanceX = advance;
  glyph.X0 = offset.x;
  glyph.Y0 = offset.y;
  glyph.X1 = offset.x + static_cast<float>(width);
  glyph.Y1 = offset.y + static_cast<float>(height);
  glyph.PackId = atlas.AddCustomRect(width, height);
  ImFontAtlasBakedAddFontGlyph(&atlas, font.GetFontBaked(font.LegacySize), nullptr, &glyph);
  return glyph.PackId;
}

bool build(ImFontAtlas& atlas, int /*least_width*/, ImWchar fallback) {
  for (ImFont* const font : atlas.Fonts) {
    font->FallbackChar = fallback;
    ImFontBaked& glyphs = *font->GetFontBaked(font->LegacySize);
    for (const ImFontConfig* const source : font->Sources) {
      for (const ImWchar* range = source->GlyphRanges; *range != 0; range += 2) {
        for (int one = range[0]; one <= range[1]; ++one)
          glyphs.FindGlyph(static_cast<ImWchar>(one));
      }
    }
    font->Flags |= ImFontFlags_LockBakedSizes | ImFontFlags_NoLoadGlyphs;
    glyphs.FindGlyph(IM_UNICODE_CODEPOINT_MAX);  // a missing glyph sets up the fallback
  }
  return true;
}

Room paint(ImFontAtlas& atlas, int room, std::span<const std::uint8_t> alpha) {
  ImFontAtlasRect rect;
  if (!atlas.GetCustomRect(room, &rect)) return {};
  auto next = alpha.begin();
  for (int y = 0; y < rect.h; ++y) {
    auto* const row = static_cast<ImU32*>(atlas.TexData->GetPixelsAt(rect.x, rect.y + y));
    for (int x = 0; x < rect.w; ++x) row[x] = IM_COL32(255, 255, 255, *next++);
  }
  return {rect.uv0, atlas.TexUvScale};
}

void upload_atlas() {}  // ImGui's renderer uploads it

Texels texels_of(ImFontAtlas& atlas) {
  const ImTextureData& texture = *atlas.TexData;
  return {texture.Pixels + 3, texture.Width, texture.Height, 4};
}

ImFontBaked& glyphs_of(ImFont& font, float pixels) { return *font.GetFontBaked(pixels); }
void push_font(ImFont& font, float pixels) { ImGui::PushFont(&font, pixels); }

#else

std::uintptr_t texture_of(const ImDrawCmd& command) {
  return command.TextureId == ImGui::GetIO().Fonts->TexID ? 0 : std::uintptr_t(command.TextureId);
}

void set_texture(ImDrawCmd& command, std::uintptr_t number) {
  command.TextureId = texture_id(number);
}

int add_room(ImFontAtlas& atlas, int width, int height) {
  return atlas.AddCustomRectRegular(width, height);
}

int add_glyph(ImFontAtlas& atlas, ImFont& font, ImWchar character, int width, int height,
              float advance, ImVec2 offset) {
  return atlas.AddCustomRectFontGlyph(&font, character, width, height, advance, offset);
}

bool build(ImFontAtlas& atlas, int least_width, ImWchar fallback) {
  atlas.TexDesiredWidth = least_width;
  if (!atlas.Build()) return false;
  for (ImFont* const font : atlas.Fonts) {
    font->FallbackChar = fallback;
    font->BuildLookupTable();
  }
  return true;
}

Room paint(ImFontAtlas& atlas, int room, std::span<const std::uint8_t> alpha) {
  const Texels texels = texels_of(atlas);
  const ImFontAtlasCustomRect& rect = *atlas.GetCustomRectByIndex(room);
  auto next = alpha.begin();
  for (int y = 0; y < rect.Height; ++y) {
    for (int x = 0; x < rect.Width; ++x) texels.at(rect.X + x, rect.Y + y) = *next++;
  }
  const ImVec2 texel = atlas.TexUvScale;
  return {{static_cast<float>(rect.X) * texel.x, static_cast<float>(rect.Y) * texel.y}, texel};
}

void upload_atlas() {
  ImGui_ImplOpenGL3_DestroyFontsTexture();
  ImGui_ImplOpenGL3_CreateFontsTexture();
}

Texels texels_of(ImFontAtlas& atlas) {
  Texels texels;
  atlas.GetTexDataAsAlpha8(&texels.alpha, &texels.width, &texels.height);
  return texels;
}

ImFontBaked& glyphs_of(ImFont& font, float /*pixels*/) { return font; }
void push_font(ImFont& font, float /*pixels*/) { ImGui::PushFont(&font); }

#endif

bool hovered_window_scrolls() {
  for (const ImGuiWindow* window = ImGui::GetCurrentContext()->HoveredWindow; window != nullptr;
       window = window->ParentWindow) {
    if (window->ScrollMax.y > 0) return true;
  }
  return false;
}

}  // namespace ui::imgui

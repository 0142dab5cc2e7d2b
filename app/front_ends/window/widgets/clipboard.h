// The clipboard that ImGui copies to and pastes from. The whole program shares it.
#pragma once

namespace ui::clipboard {

struct Outside {
  const char* (*get)() = nullptr;  // returns null if the clipboard has no text
  void (*set)(const char* text) = nullptr;
};
// Connects the desktop's or browser's clipboard. Without one, copied text stays inside the program.
void connect(Outside outside);

// Returns null if there is nothing to paste. The text is valid until the next call.
const char* get();
void set(const char* text);
// An editor copies the caret's line if nothing is selected, and then pastes it as a whole line.
void set_line(const char* line);
bool is_line(const char* pasted);

// A text field holds substitutes for some characters (stand_ins.h). While an InField object exists,
// copying restores the real characters, and pasting inserts substitutes.
class InField {
 public:
  InField();
  ~InField();
  InField(const InField&) = delete;
  InField& operator=(const InField&) = delete;
};

}  // namespace ui::clipboard

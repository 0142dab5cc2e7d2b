// The clipboard that ImGui copies to and pastes from. There is one for the program.
#pragma once

namespace ui::clipboard {

struct Outside {
  const char* (*get)() = nullptr;  // null as its result: it holds no text
  void (*set)(const char* text) = nullptr;
};
// The desktop's or the browser's. Without one the text stays within the program.
void connect(Outside outside);

// Null: there is nothing to paste. The text lasts until the next call.
const char* get();
void set(const char* text);

// While it lives, the stand-ins of a field (stand_ins.h) are copied as what they mean, and text is
// pasted with stand-ins.
class InField {
 public:
  InField();
  ~InField();
  InField(const InField&) = delete;
  InField& operator=(const InField&) = delete;
};

}  // namespace ui::clipboard

#include "app/front_ends/window/widgets/clipboard.h"

#include <string>
#include <utility>

#include "app/front_ends/window/widgets/stand_ins.h"

namespace ui::clipboard {
namespace {

struct State {
  Outside outside;
  bool in_field = false;
  bool is_line = false;  // what `copied` is
  std::string copied, pasted;
};

State& state() {
  static State one;
  return one;
}

}  // namespace

void connect(Outside outside) { state().outside = outside; }

const char* get() {
  State& now = state();
  const char* const text = now.outside.get == nullptr ? now.copied.c_str() : now.outside.get();
  if (text == nullptr || !now.in_field) return text;
  FieldText shown = for_field(text);
  now.pasted = std::move(shown.text);
  return shown.whole ? now.pasted.c_str() : nullptr;
}

void set(const char* text) {
  State& now = state();
  now.is_line = false;
  now.copied = now.in_field ? from_field(text) : text;
  if (now.outside.set != nullptr) now.outside.set(now.copied.c_str());
}

void set_line(const char* line) {
  std::string whole = line;
  if (!whole.ends_with('\n')) whole += '\n';
  set(whole.c_str());
  state().is_line = true;
}

bool is_line(const char* pasted) {
  std::string plain = pasted;
  std::erase(plain, '\r');  // a clipboard of Windows may add these
  return state().is_line && plain == state().copied;
}

InField::InField() { state().in_field = true; }
InField::~InField() { state().in_field = false; }

}  // namespace ui::clipboard

// What panels can ask of the scenario's text. Scripting carries these out.
#pragma once

#include <cstdint>

namespace ui {

struct InScript {
  enum class What : std::uint8_t {
    kGoToLine,    // goes to the end of line `number`
    kShowLine,    // scrolls the editor to line `number`
    kToggleStop,  // before line `number`
    kTryWithout,  // line `number`
    kTrySeed,     // the seed `number`
    kTryCure,     // `number` is a script::Cure
    kApplyTrial,
    kEndTrial,
    kRun,  // without waiting for a pause, and even if the last run was slow
  };
  What what = What::kRun;
  std::uint64_t number = 0;
};

// Another run that is shown while the text stays as it is.
struct ScriptTrial {
  enum class Kind : std::uint8_t { kWithoutLine, kSeed, kCure };
  Kind kind = Kind::kWithoutLine;
  std::uint64_t number = 0;  // the line, the seed or the script::Cure
  bool operator==(const ScriptTrial&) const = default;
};

}  // namespace ui

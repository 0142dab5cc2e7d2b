// The scenario's text as a file.
#pragma once

namespace ui {

class ScenarioFile {};

}  // namespace ui

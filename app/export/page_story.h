// The words of a story's page, as JSON for player/lesson.js.
#pragma once

#include <string_view>

#include "app/support/characters/json_writer.h"
#include "app/teaching/lesson/outline/outline.h"

namespace exporter {

// Makes invisible characters visible.
json::Value page_string(std::string_view text);

json::Object story_json(const story::Outline& outline);

}  // namespace exporter

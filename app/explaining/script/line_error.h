// Turns the parser's error into what an editor shows: the wrong word, a short message and an offer.
#pragma once

#include <string_view>

#include "app/explaining/script/text_check.h"
#include "app/simulation/scenario/lexer.h"

namespace script {

// The column 0 stands for the whole line. LineError::line is left to the caller.
LineError line_error(std::string_view line, const scenario::SyntaxError& error);

}  // namespace script

// The option --source of `raftarium explain`: the user's own source, with the lines that ran.
#pragma once

#include <optional>

#include "app/explaining/explain/trace.h"
#include "app/explaining/step/account.h"
#include "app/explaining/step/own_lines.h"
#include "app/front_ends/cli/arguments.h"
#include "app/support/characters/json_writer.h"

namespace cli {

// Both are about the latest event, and return nullopt without --source. With --core, the first may
// start the program of a recording. Errors: kInvalidArgument for a wrong option.
using Sourced = std::optional<step::OwnLines>;
Result<Sourced> source_asked_for(const Arguments& arguments, const session::Session& session,
                                 const step::Account& account, step::Blame blame);
Result<Sourced> source_asked_for(const Arguments& arguments, const explain::Trace& trace);

json::Object source_json(const step::OwnLines& lines);
void print_source(const step::OwnLines& lines);

}  // namespace cli

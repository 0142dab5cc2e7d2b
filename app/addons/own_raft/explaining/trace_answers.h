// What Step and Why show of a trace. explain::Trace describes each result.
#pragma once

#include <string>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/explaining/step/account.h"
#include "app/explaining/step/hit_parts.h"
#include "app/explaining/step/own_lines.h"
#include "app/explaining/step/tick.h"
#include "app/explaining/why/answer.h"

namespace step {

Result<Account> latest_line(explain::TraceRun& trace);
Result<TickAccount> latest_tick(explain::TraceRun& trace, const TickOptions& options = {});
OwnLines latest_source(const explain::TraceRun& trace, const std::string& folder, std::size_t rows);
TraceHits hits_in(const explain::TraceRun& trace);

}  // namespace step

namespace why {

Result<Answer> answer(const explain::TraceRun& trace, const Question& question);

}  // namespace why

// Answers why a client's request has no answer, by following its latest attempt.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

Answer not_answered(const Moment& moment, const sim::RequestView& request);

// True if the client has received a result or a refusal.
bool is_answered(const sim::RequestView& request);

}  // namespace why

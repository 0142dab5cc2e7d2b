// Puts the reasons of a stop (stops.h) into the class picture. Their words come from the rules'
// rows.
#pragma once

#include <string>
#include <vector>

#include "app/pictures/signs/content.h"
#include "app/presenting/news.h"
#include "app/simulation/decisions/reasons.h"

namespace presenting {

// Adds the reasons for the news and for each refusal of its stop, and marks the compared entries.
// `names` are those of Lesson::names.
void add_reasons(const News& news, const std::vector<std::string>& names,
                 picture::Content& content);

// Returns the reason without its nodes.
picture::Reason shown_reason(const decisions::Reason& reason,
                             const std::vector<std::string>& names);
// Returns the sign between two numbers of a comparison.
const char* sign_between(std::uint64_t left, std::uint64_t right, bool is_ordered);
// True if the picture's log is as the rule has found it.
bool shows_entry(const picture::Node& node, const decisions::ComparedEntry& entry);

}  // namespace presenting

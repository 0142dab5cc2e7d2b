// Puts the reasons of a stop (stops.h) into the class picture. Their words come from the rules'
// rows.
#pragma once

#include <string>
#include <vector>

#include "app/pictures/signs/content.h"
#include "app/presenting/for_class/subject.h"
#include "app/presenting/news.h"
#include "app/simulation/decisions/reasons.h"

namespace presenting {

class Stage;

// Adds the reasons for the news and for each refusal of its stop, and marks the compared entries.
// `names` are those of Lesson::names.
void add_reasons(const News& news, const std::vector<std::string>& names,
                 picture::Content& content);

// Lets the picture count the entry or the votes that the news is about.
void count_for_news(const News& news, const sim::ClusterView& view, Subject& subject);
// Highlights the entry that the news appends or commits.
void mark_entry_of_news(const News& news, picture::Content& content);

// Returns a slide's picture of the news: with its messages, its count and its reasons.
picture::Content content_of_news(const Stage& stage, const News& news, Subject subject);

// Returns the reason without its nodes.
picture::Reason shown_reason(const decisions::Reason& reason,
                             const std::vector<std::string>& names);
// Returns the sign between two numbers of a comparison.
const char* sign_between(std::uint64_t left, std::uint64_t right, bool is_ordered);
// True if the picture's log is as the rule has found it.
bool shows_entry(const picture::Node& node, const decisions::ComparedEntry& entry);

}  // namespace presenting

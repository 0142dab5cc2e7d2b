// The functions that read and print command arguments, if they are too long for commands.cc. The
// struct Syntax in commands.h describes what they must do.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/scenario/commands.h"

namespace scenario {

// Reads a predicate. Stops at the first token that cannot belong to it, such as `within` or `for`.
Predicate parse_predicate_at(Cursor& cursor);
// Fails if the line goes on after a predicate.
void finish_predicate(Cursor& cursor);

inline std::string ratio_text(const sim::Ratio& ratio) {
  return std::to_string(ratio.numerator) + "/" + std::to_string(ratio.denominator);
}

// syntax_boot.cc
sim::Boot read_boot(Cursor& c);
std::string print_boot(const sim::Boot& boot);

// syntax_requests.cc
sim::Request read_request(Cursor& c, sim::Operation operation);
std::string print_request(const sim::Request& request);
sim::Workload read_clients(Cursor& c);
std::string print_clients(const sim::Workload& command);

// syntax_nodes.cc
sim::Change read_change(Cursor& c);
std::string print_change(const sim::Change& command);
sim::Crash read_crash(Cursor& c);
std::string print_crash(const sim::Crash& crash);
sim::DiskFault read_disk(Cursor& c);
std::string print_disk(const sim::DiskFault& fault);
sim::SetMistake read_mistake(Cursor& c);
std::string print_mistake(const sim::SetMistake& command);
sim::SetOption read_set(Cursor& c);
std::string print_set(const sim::SetOption& command);

// syntax_network.cc
DirectedLink read_arrow(Cursor& c);
std::string print_arrow(const DirectedLink& link);
sim::Cut read_cut(Cursor& c);
std::string print_cut(const sim::Cut& cut);
sim::Mend read_mend(Cursor& c);
std::string print_mend(const sim::Mend& mend);
sim::Partition read_partition(Cursor& c);
std::string print_partition(const sim::Partition& command);
sim::LinksOnly read_links(Cursor& c);
std::string print_links(const sim::LinksOnly& command);
sim::SetLink read_link(Cursor& c);
std::string print_link(const sim::SetLink& command);
sim::SetNetwork read_network(Cursor& c);
std::string print_network(const sim::SetNetwork& command);
sim::MessageSelector read_selector(Cursor& c);
std::string print_selector(const sim::MessageSelector& selector);
sim::DelayBy read_delay(Cursor& c);
std::string print_delay(const sim::DelayBy& command);

// syntax_conditions.cc
Never read_never(Cursor& c);
std::string print_never(const Never& never);
Until read_until(Cursor& c);
std::string print_until(const Until& until);
What read_expect(Cursor& c);
std::optional<std::string> print_expect(const What& what);

}  // namespace scenario

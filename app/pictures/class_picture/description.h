// Says in words what the stage of the class picture shows, for those who cannot see it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/signs/needs.h"

namespace picture {

// Returns a few sentences for the network, each node, the messages, each client and each count.
// Like the picture, it tells the logs only in the form of rows.
std::vector<std::string> description_of(const Content& content, Form form);
// Returns the name of the node, or of the client if there is no node: "n2" or "c1".
std::string name_of_end(const Content& content, NodeId node, std::uint64_t client);
// The sentences about one log.
std::string log_description(const std::optional<Log>& log);

}  // namespace picture

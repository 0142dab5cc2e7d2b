// Lets the lecturer type the names that the class sees, as in `crash S2`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace presenting {

// Returns the line with n1, n2 and so on in place of `names`. A key, a value or a quoted text that
// only looks like a name stays as it is.
std::string without_wall_names(std::string_view line, const std::vector<std::string>& names);

}  // namespace presenting

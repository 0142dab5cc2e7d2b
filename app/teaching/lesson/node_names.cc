#include "app/teaching/lesson/node_names.h"

#include <cctype>

#include "app/support/words/server_names.h"

namespace lesson {

std::string name_of_node(raft::NodeId node, const std::vector<std::string>& names) {
  const bool named = node.value > 0 && node.value <= names.size();
  return named ? names[static_cast<std::size_t>(node.value - 1)] : words::short_name(node);
}

std::string with_names(std::string_view text, const std::vector<std::string>& names) {
  const auto is_in_word = [text](std::size_t at) {
    return at < text.size() && static_cast<unsigned char>(text[at]) < 0x80 &&
           std::isalnum(text[at]) != 0;
  };
  std::string renamed;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool is_name = text[at] == 'n' && at + 1 < text.size() && text[at + 1] >= '1' &&
                         text[at + 1] <= '9' && (at == 0 || !is_in_word(at - 1)) &&
                         !is_in_word(at + 2);
    if (is_name) {
      renamed += name_of_node({static_cast<std::uint64_t>(text[++at] - '0')}, names);
    } else {
      renamed += text[at];
    }
  }
  return renamed;
}

}  // namespace lesson

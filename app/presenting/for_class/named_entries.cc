// Finds the entries that a text names. Authors write such texts freely, so this has to read them.
// It only chooses columns and labels: a miss folds an entry, and never makes the picture wrong.
#include <algorithm>
#include <charconv>
#include <utility>

#include "app/pictures/signs/kept_entries.h"
#include "app/presenting/for_class/content_parts.h"

namespace presenting {
namespace {

bool skip_one_of(std::string_view& text, std::initializer_list<std::string_view> starts) {
  for (const std::string_view start : starts) {
    if (!text.starts_with(start)) continue;
    text.remove_prefix(start.size());
    return true;
  }
  return false;
}

// Returns 0 if the text does not begin with a number.
std::uint64_t take_index(std::string_view& text) {
  std::uint64_t index = 0;
  skip_one_of(text, {" "});
  const char* end = std::from_chars(text.data(), text.data() + text.size(), index).ptr;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  skip_one_of(text, {" "});
  return index;
}

// Reads a list such as "3, 5 and 7 to 9".
void add_listed_indexes(std::string_view text, std::vector<std::uint64_t>& named) {
  while (const std::uint64_t first = take_index(text)) {
    const std::uint64_t last =
        skip_one_of(text, {"–", "-", "to", "到", "至"}) ? take_index(text) : 0;
    picture::add_range(first, std::max(first, last), named);
    if (!skip_one_of(text, {", and", ",", "and", "or", "、", "和", "与", "或"})) return;
  }
}

// "x=1" is not named by "x=12" or "max=1".
bool quotes_command(std::string_view text, std::string_view command) {
  const auto goes_on = [text](std::size_t at) {
    const char c = at < text.size() ? text[at] : ' ';
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  };
  for (std::size_t at = text.find(command); at != std::string_view::npos;
       at = text.find(command, at + 1)) {
    if ((at == 0 || !goes_on(at - 1)) && !goes_on(at + command.size())) return true;
  }
  return false;
}

// Of several entries with one command, the newest counts.
void add_quoted_writes(const sim::ClusterView& view, std::string text, picture::Content& content) {
  constexpr std::uint64_t kSearched = 64;
  constexpr std::size_t kLongestEntry = 128;
  for (std::size_t at = text.find(" = "); at != std::string::npos; at = text.find(" = ", at))
    text.replace(at, 3, "=");
  const auto most = static_cast<std::size_t>(std::count(text.begin(), text.end(), '='));
  const std::uint64_t last = picture::last_index_of(content);
  std::vector<std::string> found;
  for (std::uint64_t index = last; index > 0 && last - index < kSearched && found.size() < most;
       --index) {
    raft::Term read{};
    for (const sim::NodeView& node : view.nodes) {
      const raft::EntryPtr entry = entry_of(node, index);
      if (entry == nullptr || entry->term == read || entry->data.size() > kLongestEntry) continue;
      read = entry->term;
      std::string command = command_of(*entry, kLongestEntry).value_or("");
      if (std::count(command.begin(), command.end(), '=') == 0 || !quotes_command(text, command) ||
          std::count(found.begin(), found.end(), command) > 0)
        continue;
      found.push_back(std::move(command));
      content.named.push_back(index);
    }
  }
}

}  // namespace

void name_entries(const sim::ClusterView& view, std::string_view text, picture::Content& content) {
  content.named.clear();
  for (const std::string_view word :
       {"entry", "Entry", "entries", "Entries", "index", "Index", "条目", "索引"}) {
    for (std::size_t at = text.find(word); at != std::string_view::npos;
         at = text.find(word, at + 1))
      add_listed_indexes(text.substr(at + word.size()), content.named);
  }
  // What a client has read is as much the slide's subject as what its text quotes.
  std::string quoted(text);
  for (const picture::Client& client : content.clients) {
    if (client.hearing == picture::Hearing::kReads) quoted += "\n" + client.command;
  }
  if (content.commands) add_quoted_writes(view, std::move(quoted), content);
  add_commands(view, content);
}

std::string all_text_of(const picture::Words& words) {
  std::string text = words.headline;
  for (const picture::Paragraph& paragraph : words.text) {
    text += '\n';
    for (const picture::Run& run : paragraph) text += run.text;
  }
  for (const picture::Option& option : words.options) text += '\n' + option.text;
  return text;
}

}  // namespace presenting

#include "app/support/words/phrase.h"

#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"
#include "raft/node_name.h"

namespace words {

Phrase::Phrase(const Phrase& other) = default;
Phrase::Phrase(Phrase&& other) noexcept = default;
Phrase& Phrase::operator=(const Phrase& other) = default;
Phrase& Phrase::operator=(Phrase&& other) noexcept = default;
Phrase::~Phrase() = default;

Phrase::Phrase(std::string_view key, std::size_t arguments) : key_(key) {
  arguments_.reserve(arguments);
}

void Phrase::add(const Phrase& value) { arguments_.push_back(value); }
void Phrase::add(const std::string& value) { arguments_.push_back(as_is(value)); }
void Phrase::add(std::string_view value) { arguments_.push_back(as_is(std::string(value))); }

void Phrase::add(raft::NodeId value) {
  const auto number = server_number(value);
  add(number ? phrase("server {1}", *number) : as_is(raft::node_name(value)));
}

Phrase Phrase::as_is(std::string text) {
  Phrase out;
  out.own_ = std::move(text);
  return out;
}

Phrase Phrase::of_key(std::string english) {
  Phrase out = as_is(std::move(english));
  out.own_is_key_ = true;
  return out;
}

Phrase Phrase::capitalised() const {
  Phrase out = *this;
  out.capital_ = true;
  return out;
}

std::string Phrase::said(bool translated) const {
  std::string out;
  if (key_.empty()) {
    out = own_is_key_ && translated ? tr(own_) : own_;
  } else {
    std::vector<std::string> values;
    values.reserve(arguments_.size());
    for (const Phrase& argument : arguments_) values.push_back(argument.said(translated));
    out = filled(translated ? translation(key_) : key_, values);
  }
  // Do not capitalise a name such as "n3".
  const bool name = out.size() > 1 && out[1] >= '0' && out[1] <= '9';
  if (capital_ && !name && !out.empty() && out[0] >= 'a' && out[0] <= 'z')
    out[0] = static_cast<char>(out[0] - 'a' + 'A');
  return out;
}

std::string Phrase::english() const { return said(false); }
std::string Phrase::text() const { return said(language() != Language::kEnglish); }

std::string names(const std::vector<raft::NodeId>& nodes) {
  std::string out;
  for (const raft::NodeId node : nodes) out += (out.empty() ? "" : " ") + short_name(node);
  return out;
}

}  // namespace words

#include "app/addons/own_raft/readers/pattern.h"

#include <re2/re2.h>

#include <algorithm>

#include "app/support/characters/unicode.h"

namespace check {
namespace {

constexpr std::size_t kMostNames = 20;
constexpr std::size_t kDeepest = 50;
constexpr std::int64_t kMostMemoryBytes = 2 << 20;

// In RE2, nothing matches an invalid UTF-8 byte, not even `.`. So each such byte is replaced by a
// private-use character, both in patterns and in texts.
constexpr char32_t kStrayBytes = 0x10FF00;
constexpr std::size_t kStrayBytesLength = 4;

bool is_utf8(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    const bool ascii = static_cast<unsigned char>(text[at]) < 0x80;
    const std::size_t bytes = ascii ? 1 : characters::character_at(text, at).bytes;
    if (bytes == 0) return false;
    at += bytes;
  }
  return true;
}

struct Mended {
  std::string text;
  std::vector<std::size_t> origins;  // the offset in the original of each byte, and of the end
};

Mended as_utf8(std::string_view text) {
  Mended out;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t bytes = characters::character_at(text, at).bytes;
    if (bytes == 0) {
      characters::append_utf8(out.text, kStrayBytes + static_cast<unsigned char>(text[at]));
      out.origins.insert(out.origins.end(), kStrayBytesLength, at++);
    }
    for (std::size_t i = 0; i < bytes; ++i) {
      out.text += text[at];
      out.origins.push_back(at++);
    }
  }
  out.origins.push_back(text.size());
  return out;
}

// Rewrites the groups for RE2. Named groups lose their names, and all other groups stop capturing.
class Translator {
 public:
  explicit Translator(std::string_view text) : text_(text) {}

  Status translate() {
    while (at_ < text_.size()) {
      if (next_is("\\")) {
        copy_escape();
      } else if (next_is("[")) {
        RAFT_TRY(copy_class());
      } else if (next_is("(")) {
        RAFT_TRY(open_group());
      } else {
        if (next_is(")") && depth_-- == 0) return wrong("')' without '('");
        copy(1);
      }
    }
    return depth_ == 0 ? ok() : wrong("expected ')'");
  }

  const std::string& pattern() const { return out_; }
  const std::vector<std::string>& groups() const { return groups_; }  // the names, in order

 private:
  bool next_is(std::string_view what) const { return text_.substr(at_).starts_with(what); }

  void copy(std::size_t bytes) {
    out_ += text_.substr(at_, bytes);
    at_ = std::min(at_ + bytes, text_.size());
  }

  void copy_through(std::string_view end) {
    copy(std::min(text_.find(end, at_ + 2), text_.size()) + end.size() - at_);
  }

  Status wrong(const std::string& what) const {
    std::size_t place = 1;
    for (std::size_t i = 0; i < at_; i += characters::bytes_at(text_, i).size()) ++place;
    return Error{Code::kInvalidArgument, what + " (character " + std::to_string(place) + ")"};
  }

  void copy_escape() {
    if (next_is("\\Q")) return copy_through("\\E");
    if (at_ + 1 < text_.size() && static_cast<unsigned char>(text_[at_ + 1]) >= 0x80) {
      ++at_;
    } else {
      copy(2);
    }
  }

  Status copy_class() {
    copy(next_is("[^") ? 2 : 1);
    if (next_is("]")) copy(1);  // a leading ']' is a literal
    while (!next_is("]")) {
      if (at_ == text_.size()) return wrong("expected ']'");
      if (next_is("\\")) {
        copy_escape();
      } else if (next_is("[:") && text_.find(":]", at_ + 2) != std::string_view::npos) {
        copy_through(":]");
      } else {
        copy(1);
      }
    }
    copy(1);
    return ok();
  }

  Status open_group() {
    if (++depth_ > kDeepest) return wrong("the groups are nested too deeply");
    if (next_is("(?=") || next_is("(?!") || next_is("(?<=") || next_is("(?<!")) {
      return wrong("a pattern cannot look ahead or behind; a `skip` rule can leave lines out");
    }
    if (next_is("(?<") || next_is("(?P<")) return open_named_group();
    const bool plain = !next_is("(?");
    copy(1);
    if (plain) out_ += "?:";
    return ok();
  }

  Status open_named_group() {
    at_ = text_.find('<', at_) + 1;
    const std::size_t end = text_.find('>', at_);
    if (end == std::string_view::npos) return wrong("expected a name and '>'");
    const std::string_view name = text_.substr(at_, end - at_);
    constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyz0123456789_";
    if (name.empty() || name.find_first_not_of(kAllowed) != std::string_view::npos) {
      return wrong("a name may have lowercase letters, digits and '_'");
    }
    groups_.emplace_back(name);
    at_ = end + 1;
    if (next_is("?")) return wrong("nothing to repeat");
    out_ += '(';
    return ok();
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::size_t depth_ = 0;
  std::string out_;
  std::vector<std::string> groups_;
};

}  // namespace

Result<Pattern> Pattern::compile(std::string_view text) {
  const std::string utf8 = as_utf8(text).text;
  Translator translator(utf8);
  RAFT_TRY(translator.translate());
  Pattern out;
  for (const std::string& name : translator.groups()) {
    const auto known = std::find(out.names_.begin(), out.names_.end(), name);
    out.name_of_group_.push_back(static_cast<std::size_t>(known - out.names_.begin()));
    if (known == out.names_.end()) out.names_.push_back(name);
    if (out.names_.size() > kMostNames) return Error{Code::kInvalidArgument, "more than 20 names"};
  }
  re2::RE2::Options options;
  options.set_log_errors(false);
  options.set_max_mem(kMostMemoryBytes);
  out.engine_ = std::make_shared<const re2::RE2>(translator.pattern(), options);
  if (!out.engine_->ok()) return Error{Code::kInvalidArgument, out.engine_->error()};
  return out;
}

std::optional<Pattern::Caught> Pattern::find(std::string_view text) const {
  if (is_utf8(text)) return find_in_utf8(text);
  const Mended mended = as_utf8(text);
  std::optional<Caught> caught = find_in_utf8(mended.text);
  if (!caught) return caught;
  for (auto& group : *caught) {
    if (!group) continue;
    const auto begin = static_cast<std::size_t>(group->data() - mended.text.data());
    const std::size_t origin = mended.origins[begin];
    group = text.substr(origin, mended.origins[begin + group->size()] - origin);
  }
  return caught;
}

std::optional<Pattern::Caught> Pattern::find_in_utf8(std::string_view text) const {
  // RE2 reports a group without a match as a null pointer, so the text's pointer must not be null.
  const re2::StringPiece whole(text.empty() ? "" : text.data(), text.size());
  std::vector<re2::StringPiece> groups(1 + name_of_group_.size());
  if (!engine_->Match(whole, 0, whole.size(), re2::RE2::UNANCHORED, groups.data(),
                      static_cast<int>(groups.size()))) {
    return std::nullopt;
  }
  Caught caught(names_.size());
  for (std::size_t i = 0; i < name_of_group_.size(); ++i) {
    const re2::StringPiece& group = groups[i + 1];
    if (group.data() != nullptr) caught[name_of_group_[i]].emplace(group.data(), group.size());
  }
  return caught;
}

}  // namespace check

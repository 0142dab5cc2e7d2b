#include "tests/ui/tutorials/page.h"

#include <algorithm>
#include <utility>

#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/markdown.h"

namespace tutorial {
namespace {

using Instructions = std::vector<Instruction>;

// "File > Save" is two clicks.
void add_clicks(Phrase path, Instructions& to) {
  constexpr std::string_view kThen = " > ";
  for (auto end = path.text.find(kThen); end != std::string::npos; end = path.text.find(kThen)) {
    to.push_back({Verb::kClick, {path.text.substr(0, end), path.is_label}});
    path.text.erase(0, end + kThen.size());
  }
  to.push_back({Verb::kClick, std::move(path)});
}

// `lead` is the prose before the phrase, in small letters.
void add_phrase(std::string_view lead, const Phrase& phrase, Instructions& to) {
  if (lead.ends_with("click ") || lead.ends_with("choose ")) {
    add_clicks(phrase, to);
  } else if (lead.ends_with("click the field beside ") ||
             lead.ends_with("click the field above ")) {
    to.push_back({Verb::kClickField, phrase});
  } else if (lead.ends_with("scroll down to ")) {
    to.push_back({Verb::kScroll, phrase});
  } else if (lead == " beside " && !to.empty() && to.back().verb == Verb::kClick) {
    to.back().beside = phrase;
  } else {
    to.push_back({lead.ends_with("press ") ? Verb::kPress : Verb::kSee, phrase});
  }
}

void add_code(std::string_view lead, const std::string& code, Instructions& to) {
  if (lead.ends_with("type ")) {
    to.push_back({Verb::kType, {code}});
  } else if (lead.ends_with("replace the text with ") || lead.ends_with("replace the name with ")) {
    to.push_back({Verb::kReplace, {code}});
  } else if (lead.ends_with("the file ")) {
    to.push_back({Verb::kFindFile, {code}});
  }
}

// Returns false if a quotation has no end.
bool add_prose(const lesson::Text& prose, Instructions& to) {
  std::string plain, lead;
  bool quoting = false;
  const auto take_plain = [&] { return characters::in_small_letters(std::exchange(plain, "")); };
  for (const lesson::Span& span : prose) {
    if (span.strong) {
      add_phrase(take_plain(), {span.text, true}, to);
      continue;
    }
    if (span.code) {
      add_code(take_plain(), span.text, to);
      continue;
    }
    if (span.text.starts_with(" twice") && !to.empty()) to.push_back(to.back());
    for (const char letter : span.text) {
      if (letter != '"') {
        plain += letter;
      } else if (std::exchange(quoting, !quoting)) {
        add_phrase(lead, {std::exchange(plain, "")}, to);
      } else {
        lead = take_plain();
      }
    }
  }
  return !quoting;
}

// Block::depth is not reliable here: at some offsets in a file, md4c ends a list's item too early.
bool is_indented(std::string_view text, std::size_t line) {
  for (; line > 1; --line) text.remove_prefix(text.find('\n') + 1);
  return text.starts_with(' ');
}

// Returns an empty string if the passage keeps the convention.
std::string flaw_of(const Passage& passage) {
  const Instructions& all = passage.instructions;
  const bool acts =
      std::any_of(all.begin(), all.end(), [](const Instruction& one) { return one.is_action(); });
  if (!passage.is_step) return acts ? "an action must be in a numbered step" : "";
  if (!acts) return "the step has nothing to click, press or type";
  return all.back().is_check() ? "" : "the step must end with what the reader then sees";
}

}  // namespace

Result<Page> read_page(std::string_view markdown, const std::string& file) {
  using lesson::BlockKind;
  const auto error = [&](std::size_t line, const std::string& what) {
    return Error{Code::kInvalidArgument, file + ":" + std::to_string(line) + ": " + what};
  };
  RAFT_TRY_ASSIGN(const auto blocks, lesson::parse_markdown(markdown, file));
  Page page{file};
  for (const lesson::Block& block : blocks) {
    if (block.kind == BlockKind::kHeading && lesson::plain(block.text) == "What next") break;
    const bool is_step = block.kind == BlockKind::kItem && block.marker.ends_with('.');
    if (page.passages.empty() && !is_step) continue;
    if (is_step || !is_indented(markdown, block.line))
      page.passages.push_back({block.line, is_step});
    Instructions& to = page.passages.back().instructions;
    if (block.kind == BlockKind::kPicture) {
      to.push_back({Verb::kDrawPicture, {block.code}});
    } else if (block.kind == BlockKind::kCode) {
      to.push_back({Verb::kType, {block.code}});
    } else if (!add_prose(block.text, to)) {
      return error(block.line, "a quotation has no end");
    }
  }
  if (page.passages.empty()) return error(1, "the page has no numbered step");
  for (const Passage& passage : page.passages) {
    if (const std::string flaw = flaw_of(passage); !flaw.empty()) return error(passage.line, flaw);
  }
  return page;
}

}  // namespace tutorial

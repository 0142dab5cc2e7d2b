#include "app/front_ends/pages/html.h"

#include <array>
#include <cctype>

#include "app/simulation/own_core/base64.h"
#include "app/support/files/image.h"
#include "app/support/files/whole_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"

namespace pages {
namespace {

using lesson::Block;
using lesson::BlockKind;

bool in_word(std::string_view text, std::size_t at) {
  return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
}

// Marks the names n1 to n9, at which the reader can point.
std::string with_node_names(std::string_view text) {
  std::string out;
  std::size_t done = 0;
  for (std::size_t i = 0; i + 1 < text.size(); ++i) {
    if (text[i] != 'n' || text[i + 1] < '1' || text[i + 1] > '9' || in_word(text, i - 1) ||
        in_word(text, i + 2))
      continue;
    out += escaped(text.substr(done, i - done)) + text_in("span", "node", text.substr(i, 2));
    done = i + 2;
  }
  return out + escaped(text.substr(done));
}

std::string lines_html(std::string_view text, bool code) {
  std::string out;
  for (std::size_t end = text.find('\n');; end = text.find('\n')) {
    out += code ? escaped(text.substr(0, end)) : with_node_names(text.substr(0, end));
    if (end == std::string_view::npos || (code && end + 1 == text.size())) return out;
    out += "<br>";
    text.remove_prefix(end + 1);
  }
}

std::string picture_html(const Block& block, const std::string& file) {
  constexpr std::uint64_t kMostBytes = 16u << 20;
  const auto path = lesson::picture_path(file, block.code);
  const auto bytes = path ? files::read_file(*path, kMostBytes) : path;
  if (!bytes) return element("p", "", inline_html(block.text));
  const auto format = files::picture_format(*bytes, block.code);
  if (!format)
    return element("p", "", inline_html(block.text)) +
           text_in("p", "quote", format.error().message);
  const std::string type(*format);
  return "<img" + attribute("alt", lesson::plain(block.text)) +
         attribute("src", "data:image/" + type + ";base64," + own::base64(*bytes)) + ">";
}

std::string prose_table_html(const lesson::Text& table) {
  constexpr std::array<std::string_view, 3> kAligned = {"", R"( class="centred")",
                                                        R"( class="flush-right")"};
  std::string rows;
  for (const auto& row : characters::table_rows(table)) {
    std::string cells;
    for (const auto& cell : row)
      cells += element(rows.empty() ? "th" : "td",
                       kAligned[static_cast<std::size_t>(cell.alignment)], inline_html(cell.text));
    rows += element("tr", "", cells);
  }
  return element("div", R"( class="table written" tabindex="0")", element("table", "", rows));
}

std::string block_html(const Block& block, const std::string& file) {
  switch (block.kind) {
    case BlockKind::kHeading:
      return element("h3", "", inline_html(block.text));
    case BlockKind::kCode:
      return element("pre", "", lines_html(block.code, true));
    case BlockKind::kPicture:
      return picture_html(block, file);
    case BlockKind::kRule:
      return "<hr>";
    case BlockKind::kTable:
      return prose_table_html(block.text);
    case BlockKind::kItem:
      return inline_html(block.text);
    case BlockKind::kParagraph:
      break;
  }
  return element("p", block.quote ? attribute("class", "quote") : "", inline_html(block.text));
}

}  // namespace

std::string text_in(std::string_view name, std::string_view kind, std::string_view text) {
  return element(name, kind.empty() ? "" : attribute("class", kind), escaped(text));
}

std::string part(std::string_view name, std::string_view id, std::string_view html) {
  return element(name, attribute("id", id), html);
}

std::string icon(std::string_view name) {
  if (name.empty()) return "";
  return element("svg", R"( class="icon" aria-hidden="true")",
                 element("use", attribute("href", "#i-" + std::string(name)), ""));
}

std::string button(const Button& button) {
  // A disabled button would lose the focus, so the button only says that it is disabled.
  return element("button",
                 attribute("data-act", button.act) + attribute("class", button.kind) +
                     (button.enabled ? "" : attribute("aria-disabled", "true")),
                 icon(button.icon) + text_in("span", "", button.label));
}

std::string file_of(std::string_view page) {
  if (page == "start") return "index.html";
  return (words::language() == words::Language::kChinese ? "zh/" : "") + std::string(page) +
         ".html";
}

std::string link_to(std::string_view root, std::string_view page, std::string_view ending) {
  const std::string language(words::language_name(words::language()));
  const std::string query = page == "start" ? "?lang=" + language : "";
  return attribute("href", std::string(root) + file_of(page) + query + std::string(ending)) +
         attribute("data-page", page) + attribute("hreflang", language);
}

std::string inline_html(const lesson::Text& text) {
  std::string out;
  for (const lesson::Span& span : text) {
    std::string html = lines_html(span.text, span.code);
    if (span.code) html = element("code", "", html);
    if (span.emphasis) html = element("em", "", html);
    if (span.strong) html = element("strong", "", html);
    if (lesson::is_web_address(span.link)) html = element("a", attribute("href", span.link), html);
    if (span.link.starts_with(kLessonLink)) {
      const bool chinese = words::language() == words::Language::kChinese;
      const std::string page = "lessons/" + span.link.substr(kLessonLink.size());
      html = element("a", link_to(chinese ? "../../" : "../", page), html);
    }
    out += html;
  }
  return out;
}

std::string prose_html(const std::vector<Block>& blocks, const std::string& file) {
  std::string out;
  std::vector<std::string> lists;  // the names of the open lists; each has an open item
  const auto close_down_to = [&](std::size_t depth) {
    for (; lists.size() > depth; lists.pop_back()) out += "</li></" + lists.back() + ">";
  };
  for (const Block& block : blocks) {
    close_down_to(block.depth);
    if (block.kind == BlockKind::kItem) {
      const bool numbered = in_word(block.marker, 0);
      const std::string name = numbered ? "ol" : "ul";
      if (lists.size() == block.depth && lists.back() != name) close_down_to(block.depth - 1);
      if (lists.size() == block.depth) out += "</li>";
      for (; lists.size() < block.depth; lists.push_back(name))
        out += "<" + name + (lists.size() + 1 < block.depth ? "><li>" : ">");
      out += "<li" +
             (numbered ? attribute("value", block.marker.substr(0, block.marker.size() - 1)) : "") +
             ">";
    }
    out += block_html(block, file);
  }
  close_down_to(0);
  return out;
}

}  // namespace pages

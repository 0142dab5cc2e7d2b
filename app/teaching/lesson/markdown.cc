#include "app/teaching/lesson/markdown.h"

#include <md4c.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <functional>
#include <utility>

#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

// Decodes "&amp;", "&#8212;" or "&#x2014;". Unknown names stay as they are.
std::string entity(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 10> kNames = {
      {{"&amp;", "&"},
       {"&lt;", "<"},
       {"&gt;", ">"},
       {"&quot;", "\""},
       {"&apos;", "'"},
       {"&nbsp;", "\u00A0"},
       {"&rarr;", "→"},
       {"&larr;", "←"},
       {"&ndash;", "–"},
       {"&mdash;", "—"}}};
  for (const auto& [name, meaning] : kNames) {
    if (text == name) return std::string(meaning);
  }
  if (text.size() < 4 || text[1] != '#') return std::string(text);
  const bool hex = text[2] == 'x' || text[2] == 'X';
  std::uint32_t code = 0;
  std::from_chars(text.data() + (hex ? 3 : 2), text.data() + text.size(), code, hex ? 16 : 10);
  // CommonMark replaces invalid code points with U+FFFD.
  if (code == 0 || code > 0x10FFFF || (code >= 0xD800 && code < 0xE000)) code = 0xFFFD;
  std::string out;
  characters::append_utf8(out, code);
  return out;
}

std::string attribute(const MD_ATTRIBUTE& text) {
  std::string out;
  for (std::size_t i = 0; text.size != 0 && text.substr_offsets[i] < text.size; ++i) {
    const MD_OFFSET begin = text.substr_offsets[i];
    const std::string_view part(text.text + begin, text.substr_offsets[i + 1] - begin);
    out += text.substr_types[i] == MD_TEXT_ENTITY ? entity(part) : std::string(part);
  }
  return out;
}

std::size_t line_ends(std::string_view text) { return line_of(text, text.size()) - 1; }

characters::CellAlignment alignment_of_cell(const void* detail) {
  const MD_ALIGN align = static_cast<const MD_BLOCK_TD_DETAIL*>(detail)->align;
  if (align == MD_ALIGN_CENTER) return characters::CellAlignment::kCentre;
  return align == MD_ALIGN_RIGHT ? characters::CellAlignment::kRight
                                 : characters::CellAlignment::kLeft;
}

// Returns the number of the row's last cell that is not empty. A bar in code divides no cells.
std::size_t cells_in_row(std::string_view row) {
  row.remove_prefix(std::min(row.find_first_not_of(" \t>"), row.size()));
  std::size_t cell = 1, filled = 0;
  bool in_code = false;
  for (std::size_t i = 0; i < row.size(); ++i) {
    if (row[i] == '|' && !in_code) {
      cell += i == 0 ? 0 : 1;
    } else if (row[i] != ' ' && row[i] != '\t') {
      filled = cell;
      if (row[i] == '`' && (i == 0 || row[i - 1] != '`')) in_code = !in_code;
      if (row[i] == '\\' && !in_code) ++i;
    }
  }
  return filled;
}

// As on GitHub, each cell of the row below a table's header has one dash or more, and may have a
// colon at either end. A dash and a blank begin a list instead.
bool is_delimiter_row(std::string_view row) {
  row = trimmed(row.substr(std::min(row.find_first_not_of(" \t>"), row.size())));
  return row.find('|') != std::string_view::npos && !row.starts_with("- ") &&
         !row.starts_with("-\t") && row.find_first_not_of("|-: \t") == std::string_view::npos;
}

// Before version 0.5, md4c wants three characters in such a cell. So it gets more dashes, and
// checks the rest itself. The row may turn out to be text or code, which must lose them again.
struct Widened {
  std::string text;
  std::vector<bool> added;  // for each byte of the text
};

Widened with_wide_delimiters(std::string_view source) {
  Widened out;
  for (const std::string_view line : lines_of(source)) {
    const bool widens = is_delimiter_row(line);
    for (std::size_t i = 0; i < line.size(); ++i) {
      out.text += line[i];
      if (!widens || line[i] != '-' || (i > 0 && line[i - 1] == '-')) continue;
      out.added.resize(out.text.size());
      out.text += "--";
      out.added.resize(out.text.size(), true);
    }
    out.text += '\n';
  }
  out.added.resize(out.text.size());
  return out;
}

struct List {
  bool ordered = false;
  std::uint64_t next = 1;
  char delimiter = '.';
};

// Receives md4c's callbacks. md4c gives no line numbers, so this class computes them from md4c's
// pointers into the source.
class MarkdownReader {
 public:
  MarkdownReader(const Widened& source, std::size_t first_line)
      : source_(source.text), added_(source.added), line_(first_line) {}

  int enter(MD_BLOCKTYPE type, void* detail) {
    finish_implied();
    in_html_ = type == MD_BLOCK_HTML;
    switch (type) {
      case MD_BLOCK_UL:
        lists_.push_back({});
        return deeper();
      case MD_BLOCK_OL: {
        const auto* list = static_cast<const MD_BLOCK_OL_DETAIL*>(detail);
        lists_.push_back({true, list->start, list->mark_delimiter});
        return deeper();
      }
      case MD_BLOCK_LI: {
        List& list = lists_.back();
        marker_ = list.ordered ? std::to_string(list.next++) + list.delimiter : "•";
        return 0;
      }
      case MD_BLOCK_QUOTE:
        ++quotes_;
        return deeper();
      case MD_BLOCK_HR:
        begin(BlockKind::kRule);
        finish();
        return 0;
      case MD_BLOCK_H:
        begin(BlockKind::kHeading);
        block_.level = static_cast<const MD_BLOCK_H_DETAIL*>(detail)->level;
        return 0;
      case MD_BLOCK_CODE: {
        begin(BlockKind::kCode);
        const auto* code = static_cast<const MD_BLOCK_CODE_DETAIL*>(detail);
        block_.info = attribute(code->info);
        block_.fenced = code->fence_char != 0;
        fence_ = code->fence_char;
        if (code->info.size != 0) found_at(code->info.text);
        return 0;
      }
      case MD_BLOCK_P:
      case MD_BLOCK_HTML:
        begin(BlockKind::kParagraph);
        return 0;
      case MD_BLOCK_TABLE:
        begin(BlockKind::kTable);
        rows_ = 0;
        return 0;
      case MD_BLOCK_TR:
        ++rows_;
        column_ = 0;
        return 0;
      case MD_BLOCK_TH:
      case MD_BLOCK_TD:
        return begin_cell(alignment_of_cell(detail));
      default:  // the document, and extensions that are switched off
        return 0;
    }
  }

  int leave(MD_BLOCKTYPE type) {
    in_html_ = false;
    switch (type) {
      case MD_BLOCK_UL:
      case MD_BLOCK_OL:
        lists_.pop_back();
        --depth_;
        break;
      case MD_BLOCK_LI:
        finish_implied();
        // An empty item still gets a block.
        if (!marker_.empty()) {
          begin(BlockKind::kParagraph);
          finish();
        }
        break;
      case MD_BLOCK_QUOTE:
        --quotes_;
        --depth_;
        break;
      case MD_BLOCK_HTML:
        // HTML comments are not shown.
        if (html_.starts_with("<!--")) {
          open_ = false;
        } else {
          add(html_);
          finish();
        }
        html_.clear();
        break;
      case MD_BLOCK_TR:
        check_row();
        break;
      case MD_BLOCK_TABLE:
        // The line of a table without words is not known, and it shows nothing.
        if (placed_) finish();
        open_ = false;
        break;
      case MD_BLOCK_H:
      case MD_BLOCK_CODE:
      case MD_BLOCK_P:
        finish();
        break;
      default:
        break;
    }
    return 0;
  }

  int span(MD_SPANTYPE type, void* detail, bool enters) {
    const int change = enters ? 1 : -1;
    if (type == MD_SPAN_EM) emphasis_ += change;
    if (type == MD_SPAN_STRONG) strong_ += change;
    if (type == MD_SPAN_CODE) code_ += change;
    if (type == MD_SPAN_A)
      link_ = enters ? attribute(static_cast<const MD_SPAN_A_DETAIL*>(detail)->href) : "";
    if (type == MD_SPAN_IMG) {
      // A picture is shown only if it is alone in its paragraph. Otherwise its alt text is shown.
      begin_implied();
      if (enters) picture_ = attribute(static_cast<const MD_SPAN_IMG_DETAIL*>(detail)->src);
      in_picture_ += change;
    }
    return 0;
  }

  int text(MD_TEXTTYPE type, std::string_view read) {
    begin_implied();
    // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): only the address is compared.
    const bool in_source = found_at(read.data());
    std::string text;
    for (std::size_t i = 0; i < read.size(); ++i) {
      if (!in_source || !added_[counted_ + i]) text += read[i];
    }
    if (type == MD_TEXT_NULLCHAR) {
      add("\uFFFD");
    } else if (type == MD_TEXT_BR) {
      add("\n");
    } else if (type == MD_TEXT_SOFTBR) {
      add_soft_break();
    } else if (type == MD_TEXT_ENTITY) {
      add(entity(text));
    } else if (type == MD_TEXT_HTML && in_html_) {
      html_ += text;
    } else if (type == MD_TEXT_CODE && block_.kind == BlockKind::kCode) {
      block_.code += text;
    } else if (block_.kind == BlockKind::kTable) {
      add_to_cell(type, text);
    } else {
      add(text);
    }
    return 0;
  }

  std::vector<Block> take() { return std::move(blocks_); }
  std::size_t line() const { return line_; }

 private:
  // Enters a list or quote. Returns -1, which makes md4c stop, if they are nested too deeply.
  int deeper() { return ++depth_ > kMaxDepth ? -1 : 0; }

  // Returns -1, which makes md4c stop, if the tables are too large.
  int begin_cell(characters::CellAlignment alignment) {
    if (++column_ > kMostTableColumns || ++cells_ > kMostTableCells) return -1;
    Span& start = block_.text.emplace_back();
    start.cell = {static_cast<std::uint8_t>(column_), alignment};
    if (block_.text.size() > 1) start.text = column_ == 1 ? "\n" : " | ";
    return 0;
  }

  // As on GitHub, <br> breaks a line, and code may have an escaped bar.
  void add_to_cell(MD_TEXTTYPE type, std::string_view text) {
    if (type == MD_TEXT_HTML && (text == "<br>" || text == "<br/>" || text == "<br />"))
      return add("\n");
    for (std::size_t bar = text.find("\\|"); type == MD_TEXT_CODE && bar != std::string_view::npos;
         bar = text.find("\\|")) {
      add(text.substr(0, bar));
      text.remove_prefix(bar + 1);
    }
    add(text);
  }

  // md4c drops the cells for which the header has no column.
  void check_row() {
    if (!placed_ || line_ == block_.line || block_.overfull_line != 0) return;
    const std::string_view rest = source_.substr(source_.rfind('\n', counted_) + 1);
    if (cells_in_row(rest.substr(0, rest.find('\n'))) > column_) block_.overfull_line = line_;
  }

  // Advances `line_` to the line that contains `at`. Returns false if `at` points outside the
  // source, as it does for the line ends that md4c adds.
  bool found_at(const char* at) {
    const std::less<const char*> before{};
    const char* const begin = source_.data();
    if (before(at, begin + counted_) || !before(at, begin + source_.size())) return false;
    const auto offset = static_cast<std::size_t>(at - begin);
    line_ += line_ends(source_.substr(counted_, offset - counted_));
    counted_ = offset;
    if (open_ && !placed_) {
      block_.line = line_;
      placed_ = true;
      // The header may be empty. The line of dashes follows it.
      if (block_.kind == BlockKind::kTable && rows_ > 1) block_.line -= rows_;
      if (block_.kind == BlockKind::kCode && block_.fenced && block_.info.empty()) {
        // `at` is in the first line that is not blank. Go back over the blank lines to the fence.
        block_.line -= 1 + line_ends(block_.code);
      }
    }
    return true;
  }

  // Starts a paragraph if no block is open. md4c reports no paragraphs for the items of a list
  // without blank lines.
  void begin_implied() {
    if (open_) return;
    begin(BlockKind::kParagraph);
    implied_ = true;
  }
  void finish_implied() {
    if (std::exchange(implied_, false) && open_) finish();
  }

  void begin(BlockKind kind) {
    block_ = {};
    block_.kind = kind;
    block_.line = line_;
    block_.depth = depth_;
    block_.quote = quotes_ != 0;
    picture_.clear();
    pending_break_ = false;
    words_ = false;
    placed_ = false;
    open_ = true;
    if (kind == BlockKind::kParagraph && !marker_.empty()) {
      block_.kind = BlockKind::kItem;
      block_.marker = std::move(marker_);
    }
    marker_.clear();
  }

  void finish() {
    open_ = false;
    if (block_.kind == BlockKind::kParagraph && !picture_.empty() && !words_) {
      block_.kind = BlockKind::kPicture;
      block_.code = picture_;
    }
    if (block_.kind == BlockKind::kCode && block_.fenced) close_fence();
    blocks_.push_back(std::move(block_));
    block_ = {};
  }

  // Checks whether a closing fence follows the block's lines.
  void close_fence() {
    if (!placed_) return;
    // Skip from `line_`, the block's last line with text, to the line where the fence should be.
    const std::size_t end = block_.line + line_ends(block_.code) + 1;
    const std::string_view rest = after_lines(source_.substr(counted_), end - std::min(end, line_));
    const std::size_t first = rest.find_first_not_of(" \t>");
    block_.closed = first != std::string_view::npos && rest[first] == fence_;
  }

  void add_soft_break() {
    // A line break between two non-ASCII characters, as in Chinese, does not become a blank.
    Text& text = block_.text;
    if (!text.empty() && !text.back().text.empty() &&
        static_cast<unsigned char>(text.back().text.back()) >= 0x80) {
      pending_break_ = true;
      return;
    }
    add(" ");
  }

  void add(std::string_view piece) {
    if (piece.empty()) return;
    words_ = words_ || (in_picture_ == 0 && piece != " ");
    if (std::exchange(pending_break_, false) && static_cast<unsigned char>(piece[0]) < 0x80)
      add(" ");
    Span span{std::string(piece), emphasis_ > 0, strong_ > 0, code_ > 0, link_};
    Text& text = block_.text;
    const bool same_style = !text.empty() && text.back().emphasis == span.emphasis &&
                            text.back().strong == span.strong && text.back().code == span.code &&
                            text.back().link == span.link && text.back().cell.column == 0;
    if (same_style) {
      text.back().text += piece;
    } else {
      text.push_back(std::move(span));
    }
  }

  std::string_view source_;
  const std::vector<bool>& added_;
  std::size_t line_;
  std::size_t counted_ = 0;  // lines are counted up to this byte of the source
  std::vector<Block> blocks_;
  Block block_;
  bool open_ = false;
  bool placed_ = false;   // the open block's line is known
  bool implied_ = false;  // md4c did not report the open block
  bool pending_break_ = false;
  std::vector<List> lists_;
  std::string marker_;
  bool in_html_ = false;
  std::string html_;
  std::string picture_;
  std::string link_;
  char fence_ = 0;
  std::size_t rows_ = 0, column_ = 0;  // of the open table
  std::size_t cells_ = 0;              // of all tables
  std::size_t depth_ = 0;
  bool words_ = false;  // the paragraph holds more than a picture
  int in_picture_ = 0;
  int quotes_ = 0;
  int emphasis_ = 0;
  int strong_ = 0;
  int code_ = 0;
};

}  // namespace

bool is_for_readers(const Text& text) {
  if (text.size() < 2 || !text.front().strong) return false;
  const std::string &label = text[0].text, &rest = text[1].text;
  return label.ends_with(':') || label.ends_with("：") || rest.starts_with(':') ||
         rest.starts_with("：");
}

std::string plain(const Text& text) {
  std::string out;
  for (const Span& span : text) out += span.text;
  return out;
}

bool has_styles(const Text& text) {
  return std::any_of(text.begin(), text.end(), [](const Span& span) {
    return span.strong || span.emphasis || span.code || !span.link.empty();
  });
}

bool is_web_address(std::string_view link) {
  const std::string start = characters::in_small_letters(link.substr(0, 8));
  return start.starts_with("https://") || start.starts_with("http://") ||
         start.starts_with("mailto:");
}

Result<std::vector<Block>> parse_markdown(std::string_view text, std::string_view file,
                                          std::size_t first_line) {
  MD_PARSER parser = {};
  parser.enter_block = [](MD_BLOCKTYPE type, void* detail, void* reader) {
    return static_cast<MarkdownReader*>(reader)->enter(type, detail);
  };
  parser.leave_block = [](MD_BLOCKTYPE type, void*, void* reader) {
    return static_cast<MarkdownReader*>(reader)->leave(type);
  };
  parser.enter_span = [](MD_SPANTYPE type, void* detail, void* reader) {
    return static_cast<MarkdownReader*>(reader)->span(type, detail, true);
  };
  parser.leave_span = [](MD_SPANTYPE type, void* detail, void* reader) {
    return static_cast<MarkdownReader*>(reader)->span(type, detail, false);
  };
  parser.text = [](MD_TEXTTYPE type, const MD_CHAR* at, MD_SIZE size, void* reader) {
    return static_cast<MarkdownReader*>(reader)->text(type, {at, size});
  };
  const Widened wide = with_wide_delimiters(text);
  std::size_t line = first_line;
  for (const int flags : {MD_FLAG_TABLES, 0}) {
    parser.flags = static_cast<unsigned>(flags);
    MarkdownReader reader(wide, first_line);
    if (md_parse(wide.text.data(), static_cast<MD_SIZE>(wide.text.size()), &parser, &reader) == 0)
      return reader.take();
    line = reader.line();
  }
  const std::string what =
      "lists and quotes are nested more than " + std::to_string(kMaxDepth) + " deep";
  return Error{Code::kInvalidArgument, at_line(file, line, what)};
}

Result<Text> parse_inline(std::string_view text, std::string_view file, std::size_t line) {
  RAFT_TRY_ASSIGN(const std::vector<Block> blocks, parse_markdown(text, file, line));
  Text out;
  for (const Block& block : blocks) {
    if (!out.empty()) out.push_back({" ", false, false, false, ""});
    if (!block.marker.empty() && block.marker != "•") {
      out.push_back({block.marker + " ", false, false, false, ""});
    }
    out.insert(out.end(), block.text.begin(), block.text.end());
    if (block.kind == BlockKind::kCode) out.push_back({block.code, false, false, true, ""});
  }
  for (Span& span : out) span.cell = {};
  return out;
}

}  // namespace lesson

#include "app/export/page.h"

#include "app/export/class_page.h"
#include "app/export/font_files.h"
#include "app/export/markup.h"
#include "app/export/page_data.h"
#include "app/export/player.h"
#include "app/simulation/own_core/base64.h"
#include "app/simulation/session/link.h"
#include "app/support/files/deflate.h"
#include "app/support/files/program_files.h"
#include "app/support/files/whole_file.h"

namespace exporter {
namespace {

// Returns the file's hash as a Content-Security-Policy needs it: "sha256-" and then base64.
std::string hash_source(const PlayerFile& file) {
  std::string bytes;
  const auto digit = [](char c) { return c <= '9' ? c - '0' : c - 'a' + 10; };
  for (std::size_t i = 0; i + 1 < file.sha256.size(); i += 2)
    bytes += static_cast<char>(digit(file.sha256[i]) * 16 + digit(file.sha256[i + 1]));
  return "sha256-" + own::base64(bytes);
}

std::string program_page_path() {
  return files::program_file("build/web/raftarium.html", "raftarium.html");
}

}  // namespace

bool has_program_page() { return !program_page_path().empty(); }

Result<std::string> page(session::Session& session, const Options& options, const Range& range,
                         const session::Progress& progress) {
  const bool for_class = options.view == View::kClass;
  if (for_class && !options.follows_story()) {
    return Error{Code::kInvalidArgument,
                 "--html shows the class picture only for a whole lesson: leave out --view class, "
                 "or export a film or a picture"};
  }
  RAFT_TRY_ASSIGN(const std::unique_ptr<scene::TextMeasure> fonts, load_text_measure());
  RAFT_TRY_ASSIGN(const std::string data,
                  for_class ? class_page_data(session, options, *fonts, progress)
                            : page_data(session, options, range, *fonts, progress));
  const PlayerFile& style = for_class ? kClassStyleFile : kStyleFile;
  const PlayerFile& script = for_class ? kClassScriptFile : kScriptFile;
  const session::Recording recording = session.recording();
  // Fill the template in one pass, so that "{{" in inserted text is left alone.
  std::string out;
  std::string_view rest = for_class ? kClassPageFile.text : kPageFile.text;
  while (true) {
    const std::size_t open = rest.find("{{");
    out += rest.substr(0, open);
    if (open == std::string_view::npos) return out;
    const std::size_t close = rest.find("}}", open);
    const std::string_view name = rest.substr(open + 2, close - open - 2);
    if (name == "title") out += escaped(page_title(recording, options));
    if (name == "style") out += style.text;
    if (name == "script") out += script.text;
    if (name == "style-hash") out += hash_source(style);
    if (name == "script-hash") out += hash_source(script);
    if (name == "data") out += own::base64(files::deflated(data));
    rest.remove_prefix(close + 2);
  }
}

Result<std::string> read_program_page() {
  constexpr std::uint64_t kMostPageBytes = 64u << 20;
  const std::string path = program_page_path();
  if (path.empty())
    return Error{
        Code::kIo,
        "this needs the browser edition, raftarium.html: run scripts/web in the source folder (and "
        "install again), or use a download of Raftarium; --html works without it"};
  return files::read_file(path, kMostPageBytes);
}

Result<std::string> app_page(const session::Session& session, const sim::Position& at) {
  // This tag must match app/front_ends/web/page/page.html.
  constexpr std::string_view kPlace = "<script type=\"text/plain\" id=\"run\">";
  RAFT_TRY_ASSIGN(std::string html, read_program_page());
  const std::size_t place = html.find(kPlace);
  if (place == std::string::npos)
    return Error{Code::kIo,
                 "raftarium.html has no place for a run; build it again with scripts/web"};
  // Replace the tag's contents, because the page may already hold another run.
  const std::size_t begin = place + kPlace.size();
  html.replace(begin, html.find('<', begin) - begin,
               session::link_fragment(session.recording(), at));
  return html;
}

}  // namespace exporter

#include "app/checking/file_kinds/output_guard.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <utility>

#include "app/checking/file_kinds/wrong_file.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/file_stamp.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/support/words/tr.h"
#include "storage/schema.h"

namespace file_kinds {
namespace {

using words::tr;

std::string usual_ending(const std::string& path) {
  return files::names_lesson(path) ? ".md" : files::ending_of(path);
}

std::string chosen_ending(const Output& output) {
  const std::string typed = usual_ending(output.path);
  const bool offered =
      !typed.empty() && (output.endings + "|").find(typed + "|") != std::string::npos;
  return offered ? typed : output.endings.substr(0, output.endings.find('|'));
}

FileKind kind_of_output(const Output& output, const std::string& ending) {
  if (output.kind != FileKind::kUnknown) return output.kind;
  if (ending == ".sqlite") return FileKind::kDatabase;
  return ending == ".json" ? FileKind::kRunData : kind_by_name("output" + ending);
}

// For the formats that the program writes, but never reads.
bool begins_like(const std::string& path, std::string_view ending) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kMarks = {
      {{".html", "<!doctype"},
       {".pdf", "%pdf"},
       {".png", "\x89png"},
       {".svg", "<svg"},
       {".gif", "gif8"},
       {".mp4", "ftyp"}}};
  const std::string head = characters::in_small_letters(files::first_bytes(path, 64));
  return std::any_of(kMarks.begin(), kMarks.end(), [&](const auto& mark) {
    return mark.first == ending && head.find(mark.second) != std::string::npos;
  });
}

// Otherwise the content fits several formats, or is only guessed at.
bool is_certain(const RecognisedFile& file) {
  using enum FileKind;
  constexpr std::array kVague = {kUnknown,   kOther,      kLink,   kPicture,
                                 kDrawnLogs, kPrintedLog, kRunData};
  return !file.boots && std::find(kVague.begin(), kVague.end(), file.kind) == kVague.end();
}

// SQLite keeps the application's id in bytes 68 to 71 of its header.
bool is_nodes_database(const std::string& path) {
  constexpr std::size_t kFirst = 68, kEnd = 72;
  const std::string head = files::first_bytes(path, kEnd);
  std::uint64_t id = 0;
  for (std::size_t at = kFirst; at < head.size(); ++at)
    id = id << 8U | static_cast<unsigned char>(head[at]);
  return id == storage::kApplicationId;
}

}  // namespace

bool same_file(const std::string& one, const std::string& other) {
  std::error_code ignored;
  const std::string place = os::resolved(one);
  return (!place.empty() && place == os::resolved(other)) ||
         std::filesystem::equivalent(one, other, ignored);
}

Status guard_output(const Output& output, const std::vector<std::string>& reads) {
  const std::string &path = output.path, ending = chosen_ending(output);
  const files::FileStamp stamp = files::stamp_of_file(path);
  const auto is_output = [&](const std::string& read) { return same_file(read, path); };
  if (stamp.exists && std::any_of(reads.begin(), reads.end(), is_output))
    return Error{
        Code::kInvalidArgument,
        tr("{1}: the output would overwrite a file that it is made from; choose another name",
           path)};
  if (ending == ".raftrec" && usual_ending(path) == ".scenario")
    return Error{
        Code::kIo,
        tr("{1}: a recording cannot have a scenario's name; choose one that ends in .raftrec",
           path)};
  if (stamp.size == 0) return ok();
  const std::string target = os::resolved(path);
  const RecognisedFile old = recognise_file(target);
  const bool foreign = old.kind == FileKind::kDatabase && !is_nodes_database(target);
  if (old.kind != FileKind::kUnknown && old.kind == kind_of_output(output, ending) && !foreign)
    return ok();
  // A picture can pass only for a format that the program never reads.
  const bool fits_name =
      usual_ending(target) == ending &&
      (old.kind != FileKind::kPicture || kind_by_name(path) == FileKind::kUnknown);
  if (!is_certain(old) && (fits_name || begins_like(path, ending))) return ok();
  return Error{
      Code::kIo,
      tr("{1}: the output would overwrite {2}; choose a new name that ends in {3}", path,
         is_certain(old) && !foreign ? name_of(old.kind) : tr("a file of another kind"), ending)};
}

}  // namespace file_kinds

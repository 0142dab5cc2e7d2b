#include "app/front_ends/cli/written_files.h"

#include <vector>

#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/simulation/session/disk_images.h"
#include "app/support/files/file_stamp.h"
#include "app/support/files/new_file.h"
#include "app/support/files/old_text.h"
#include "app/teaching/own_lecture/scene_files.h"
#include "app/teaching/story/drafting/draft.h"

namespace cli {
namespace {

// Returns ".png" for "FILE OUT.png", and "" if the last word is no output.
std::string output_endings(std::string_view usage) {
  const std::string_view last = usage.substr(usage.rfind(' ') + 1);
  return std::string(last.starts_with("OUT.") ? last.substr(last.find('.')) : "");
}

}  // namespace

Status check_output(const file_kinds::Output& output, const Arguments& arguments) {
  std::vector<std::string> reads = arguments.rest();
  for (const char* option : {"--onto", "--from", "--rules"}) {
    if (const auto value = arguments.value(option)) reads.push_back(*value);
  }
  if (files::stamp_of_file(output.path).exists) reads = own_lecture::with_named_files(reads);
  RAFT_TRY(file_kinds::guard_output(output, reads));
  // The check creates a file for a moment, which Ctrl+C must not leave behind.
  const Interrupt interrupt(/*hang_up=*/true);
  return or_file_error(files::check_can_write(output.path));
}

Status check_outputs(const CommandSpec& command, Arguments arguments) {
  using enum file_kinds::FileKind;
  std::vector<file_kinds::Output> outputs;
  if (const std::string endings = output_endings(command.usage); !endings.empty()) {
    outputs.push_back(
        {arguments.rest().back(), endings, command.name == "lesson hand-in" ? kHandIn : kUnknown});
    arguments.rest().pop_back();
  }
  for (const OptionSpec& option : command.options) {
    const std::string endings = output_endings(option.value);
    if (endings.empty() || !arguments.has(option.name)) continue;
    RAFT_TRY_ASSIGN(const std::string path, arguments.path(std::string(option.name), "file"));
    for (const file_kinds::Output& other : outputs) {
      if (file_kinds::same_file(other.path, path))
        return usage_error(path + ": two outputs name one file; give each a name of its own");
    }
    outputs.push_back({path, endings, option.name == "--history" ? kHistory : kUnknown});
  }
  for (const file_kinds::Output& output : outputs) RAFT_TRY(check_output(output, arguments));
  return ok();
}

Status write_text(const std::string& path, const std::string& text,
                  const session::DiskImages& images) {
  RAFT_TRY_ASSIGN(const std::string old, or_file_error(files::keeping_old_text(path, [&] {
                    return story::save(path, text, images);
                  })));
  if (!old.empty()) message("the older " + path + " is kept as " + old);
  return ok();
}

Status write_scenario(const std::string& path, const session::DiskImages& images,
                      const std::function<Result<std::string>(const std::string&)>& text_with) {
  RAFT_TRY_ASSIGN(const std::string text,
                  or_file_error(text_with(session::folder_for_images(path, images))));
  RAFT_TRY(or_file_error(session::write_images_beside(path, images)));
  return write_text(path, text);
}

}  // namespace cli

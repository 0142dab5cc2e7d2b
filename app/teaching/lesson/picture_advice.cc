#include "app/teaching/lesson/picture_advice.h"

#include "app/support/files/image.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/library.h"

namespace lesson {

std::string advice_to_convert(const Block& block, const std::string& lesson_file) {
  if (block.kind != BlockKind::kPicture) return "";
  const auto path = picture_path(lesson_file, block.code);
  const auto bytes = path ? files::read_file(*path, files::kMostImageBytes) : path;
  if (!bytes) return "";
  const auto format = files::picture_format(*bytes, block.code);
  return format ? "" : format.error().message;
}

}  // namespace lesson

#include "app/support/os/paths.h"

#include <algorithm>
#include <cctype>

namespace os {
namespace {

std::filesystem::path below_share(const std::filesystem::path& path) {
  return text_of(path).substr(share_of(path).size());
}

}  // namespace

std::string share_of(const std::filesystem::path& path) {
  if (!is_on_share(path)) return "";
  const std::string text = text_of(path);
  constexpr std::string_view kLongForm = "//?/UNC/";
  const std::size_t server = text.starts_with(kLongForm) ? kLongForm.size() : 2;
  const std::size_t after_server = std::min(text.find('/', server), text.size());
  return text.substr(0, text.find('/', after_server + 1));
}

bool is_on_other_share(const std::filesystem::path& path, const std::filesystem::path& known) {
  if (!is_on_share(path)) return false;
  const std::string one = share_of(path), other = share_of(os::absolute(known));
  return !std::equal(
      one.begin(), one.end(), other.begin(), other.end(),
      [](unsigned char a, unsigned char b) { return std::tolower(a) == std::tolower(b); });
}

bool is_top_folder(const std::filesystem::path& path) {
  return !below_share(path).has_relative_path();
}

std::string current_folder() {
  std::error_code ignored;
  return text_of(std::filesystem::current_path(ignored));
}

std::string absolute(const std::filesystem::path& path) {
  if (is_on_share(path)) return text_of(path);
  if (path.empty()) return text_of(current_folder() / path);
  std::error_code failed;
  const std::filesystem::path whole = std::filesystem::absolute(path, failed);
  return text_of(failed ? path : whole);
}

std::string normal(const std::filesystem::path& path) {
  return share_of(path) + text_of(below_share(path).lexically_normal());
}

// The library for Windows follows no links on other disks, either.
std::string resolved(const std::filesystem::path& path) {
  const std::filesystem::path whole = os::absolute(path);
  if (is_on_share(whole)) return normal(whole);
  std::error_code failed;
  const std::filesystem::path real = std::filesystem::weakly_canonical(whole, failed);
  return failed ? "" : text_of(real);
}

std::string beside(const std::filesystem::path& file, const std::filesystem::path& name) {
  return text_of(is_on_share(name) ? name : file.parent_path() / name);
}

}  // namespace os

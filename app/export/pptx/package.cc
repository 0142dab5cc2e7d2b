#include "app/export/pptx/package.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "app/export/pptx/xml.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/image.h"
#include "app/support/words/tr.h"

namespace exporter::pptx {
namespace {

std::string relationship_type(std::string_view kind) {
  const std::string family = kind == "core-properties" ? "package/2006/relationships/metadata/"
                                                       : "officeDocument/2006/relationships/";
  return attribute("Type", "http://schemas.openxmlformats.org/" + family + std::string(kind));
}

// True for a name in small letters, with or without a port.
bool is_web_host(std::string_view host) {
  if (const std::size_t colon = host.find(':'); colon != std::string_view::npos) {
    std::uint16_t port = 0;
    const char* const end = host.data() + host.size();
    const auto read = std::from_chars(host.data() + colon + 1, end, port);
    if (read.ec != std::errc{} || read.ptr != end) return false;
    host = host.substr(0, colon);
  }
  return !host.empty() && host.front() != '.' && host.front() != '-' &&
         host.find("..") == std::string_view::npos &&
         host.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_") ==
             std::string_view::npos;
}

// Returns "" for a malformed address, which makes PowerPoint ask for a repair, and for other
// schemes, which can start programs.
std::string link_target(std::string_view address) {
  constexpr std::string_view kMail = "mailto:";
  const std::string lower = characters::in_small_letters(address);
  if (lower.starts_with(kMail)) {
    const std::size_t at =
        lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_+", kMail.size());
    if (at == kMail.size() || at == std::string::npos || lower[at] != '@' ||
        !is_web_host(lower.substr(at + 1)))
      return "";
    return std::string(kMail).append(address.substr(kMail.size()));
  }
  if (!lower.starts_with("https://") && !lower.starts_with("http://")) return "";
  const std::size_t host = lower.find('/') + 2;
  const std::size_t path = std::min(lower.find_first_of("/?#", host), lower.size());
  if (!is_web_host(lower.substr(host, path - host))) return "";
  return encoded_address(lower.substr(0, path).append(address.substr(path)));
}

}  // namespace

std::string Relationships::id_of(const std::string& attributes) {
  auto found = std::find(all_.begin(), all_.end(), attributes);
  if (found == all_.end()) found = all_.insert(found, attributes);
  return "rId" + std::to_string(found - all_.begin() + 1);
}

std::string Relationships::add(std::string_view kind, std::string_view target) {
  return id_of(relationship_type(kind) + attribute("Target", target));
}

std::string Relationships::add_link(std::string_view address) {
  constexpr std::size_t kLongestAddress = 2000;
  const std::string target = link_target(address);
  if (target.empty() || target.size() > kLongestAddress) return "";
  return id_of(relationship_type("hyperlink") + attribute("Target", target) +
               attribute("TargetMode", "External"));
}

std::string Relationships::xml() const {
  std::string rows;
  for (std::size_t i = 0; i < all_.size(); ++i)
    rows += empty_element("Relationship", attribute("Id", "rId" + std::to_string(i + 1)) + all_[i]);
  return std::string(kXmlDeclaration) +
         element("Relationships",
                 attribute("xmlns", "http://schemas.openxmlformats.org/package/2006/relationships"),
                 rows);
}

void Package::add(const std::string& path, std::string_view type, std::string xml,
                  const Relationships& relationships) {
  types_ += empty_element(
      "Override",
      attribute("PartName", "/" + path) +
          attribute("ContentType", "application/vnd.openxmlformats-" + std::string(type) + "+xml"));
  members_.push_back(files::compressed({path, std::move(xml)}));
  if (relationships.empty()) return;
  const std::size_t name = path.rfind('/') + 1;
  members_.push_back(
      {path.substr(0, name) + "_rels/" + path.substr(name) + ".rels", relationships.xml()});
}

std::string Package::add_image(const scene::SharedImage& image) {
  const auto found =
      std::find_if(images_.begin(), images_.end(),
                   [&](const scene::SharedImage& one) { return one->bytes == image->bytes; });
  const std::string path = "media/image" + std::to_string(found - images_.begin() + 1) +
                           (image->jpeg ? ".jpeg" : ".png");
  if (found == images_.end()) {
    images_.push_back(image);
    members_.push_back({"ppt/" + path, image->bytes});
  }
  return "../" + path;
}

Result<std::string> Package::finish(const Relationships& roots) {
  std::string types;
  for (const auto& [ending, type] :
       {std::pair{"rels", "application/vnd.openxmlformats-package.relationships+xml"},
        {"xml", "application/xml"},
        {"png", "image/png"},
        {"jpeg", "image/jpeg"}})
    types +=
        empty_element("Default", attribute("Extension", ending) + attribute("ContentType", type));
  types = element(
      "Types", attribute("xmlns", "http://schemas.openxmlformats.org/package/2006/content-types"),
      types + types_);
  // File managers recognise a deck by its first members.
  members_.insert(members_.begin(),
                  {files::compressed({"[Content_Types].xml", std::string(kXmlDeclaration) + types}),
                   {"_rels/.rels", roots.xml()}});
  std::uint64_t bytes = 0;
  for (const files::ZipMember& member : members_) bytes += member.bytes.size();
  if (members_.size() >= UINT16_MAX || bytes > INT32_MAX)
    return Error{Code::kInvalidArgument,
                 words::tr("These slides are too many for one deck. Export them in parts.")};
  return files::zipped(members_);
}

}  // namespace exporter::pptx

// What the panels of Share and the links can ask for.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/common/requests.h"

namespace ui {

struct SlidesOfLecture {
  std::string playlist;
};
struct CopyLink {
  std::string sentence;
};
struct StartExport {};
struct OpenExported {};
struct PlayPreview {};
struct CopyPicture {};

void carry_out(const SlidesOfLecture& ask, Common& app);
void carry_out(const CopyLink& ask, Common& app);
void carry_out(const StartExport& ask, Common& app);
void carry_out(const OpenExported& ask, Common& app);
void carry_out(const PlayPreview& ask, Common& app);
void carry_out(const CopyPicture& ask, Common& app);

}  // namespace ui

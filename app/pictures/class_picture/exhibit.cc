#include "app/pictures/class_picture/exhibit.h"

#include "app/pictures/class_picture/stage.h"

namespace picture {

SharedExhibit::SharedExhibit(Exhibit exhibit)
    : exhibit_(std::make_shared<const Exhibit>(std::move(exhibit))),
      equal_([](const Exhibit& one, const Exhibit& other) { return one == other; }) {}

float least_exhibit_height(const Content& content, bool narrow) {
  return std::visit([narrow](const auto& kind) { return least_height(kind, narrow); },
                    content.exhibit->shown);
}

void draw_exhibit(const Stage& stage) {
  std::visit([&stage](const auto& kind) { draw_on(stage, kind); }, stage.content.exhibit->shown);
}

std::vector<std::string> exhibit_description(const Content& content) {
  return std::visit([&content](const auto& kind) { return described(kind, content); },
                    content.exhibit->shown);
}

}  // namespace picture

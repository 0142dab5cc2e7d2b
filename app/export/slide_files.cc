#include "app/export/slide_files.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "app/export/documents.h"
#include "app/export/picture.h"
#include "app/export/still.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"

namespace exporter {
namespace {

Status report_slide(std::size_t number, const SlideSource& source,
                    const session::Progress& progress) {
  if (!progress || progress((number + 1) * 1000 / source.size())) return ok();
  return Error{Code::kUnavailable, "cancelled"};
}

Status add_to_deck(SlideSource& source, std::size_t number, pptx::DeckWriter& deck) {
  RAFT_TRY_ASSIGN(const SlideWords told, source.draw(number, deck.list()));
  deck.add_slide(told);
  return ok();
}

Result<std::string> slides_as_deck(SlideSource& source, const session::Progress& progress) {
  pptx::DeckWriter deck(source.title(), kSlide, theme_of(source.options()));
  for (std::size_t number = 0; number < source.size(); ++number) {
    RAFT_TRY(add_to_deck(source, number, deck));
    RAFT_TRY(report_slide(number, source, progress));
  }
  return deck.finish();
}

// The outline has each scene of a playlist, and each headline that differs from the one before.
Status draw_pdf_pages(SlideSource& source, scene::DisplayList list, const TakePage& take,
                      std::vector<OutlineItem>& outline, const session::Progress& progress) {
  bool has_sections = false;
  for (std::size_t number = 0; number < source.size(); ++number) {
    RAFT_TRY_ASSIGN(const SlideWords told, source.draw(number, list));
    draw_page_number({list, theme_of(source.options())}, number + 1);
    take(list);
    if (!told.section.empty()) {
      has_sections = true;
      outline.push_back({told.section, number});
    } else if (outline.empty() || outline.back().title != told.title) {
      outline.push_back({told.title, number, has_sections});
    }
    RAFT_TRY(report_slide(number, source, progress));
  }
  return ok();
}

Result<std::string> slides_as_pdf(SlideSource& source, const session::Progress& progress) {
  std::vector<OutlineItem> outline;
  Status drawn = ok();
  const auto draw = [&](const scene::TextMeasure& measure, const TakePage& take) {
    drawn = draw_pdf_pages(source, scene::DisplayList(measure), take, outline, progress);
  };
  Result<std::string> pdf = pdf_of(source.title(), kSlide, draw, outline);
  RAFT_TRY(drawn);
  if (pdf) return pdf;
  const bool lacks_cairo = pdf.error().code == Code::kUnavailable;
  return Error{Code::kIo,
               pdf.error().message +
                   (lacks_cairo ? "; a name that ends in .pptx gives a PowerPoint deck" : "")};
}

Status store_slides(const std::string& path, const Result<std::string>& bytes) {
  RAFT_TRY(bytes);
  const Status written = files::write_file(path, *bytes);
  return written ? ok() : Error{Code::kIo, written.error().message};
}

}  // namespace

bool names_power_point(const std::string& path) { return files::ending_of(path) == ".pptx"; }

Status write_slides(SlideSource& source, const std::string& path,
                    const session::Progress& progress) {
  if (source.options().slide) {
    RAFT_TRY_ASSIGN(const std::size_t number, source.find(source.options().slide));
    return store_slides(path, still_of_slide(source, number));
  }
  return store_slides(path, names_power_point(path) ? slides_as_deck(source, progress)
                                                    : slides_as_pdf(source, progress));
}

SlidesExport::SlidesExport(session::Recording recording, Options options, std::string path)
    : recording_(std::move(recording)), path_(std::move(path)), source_(std::move(options)) {}

SlidesExport::SlidesExport(std::string course, Options options, std::string path)
    : course_(std::move(course)), path_(std::move(path)), source_(std::move(options)) {}

Status SlidesExport::add_run(std::size_t number) {
  if (recording_) {
    RAFT_TRY_ASSIGN(session::Session run, session::Session::replay(*recording_, session::AtEnd{}));
    return source_.add_story({.session = std::move(run), .outline = source_.options().story});
  }
  if (files::names_lesson(course_)) return source_.add_story(play_lesson_file(course_));
  if (!playlist_) {
    RAFT_TRY_ASSIGN(playlist_, lesson::load_playlist(course_));
  }
  return source_.add_scene(*playlist_, number, play_scene_of(*playlist_, number));
}

Status SlidesExport::step(const session::Progress& progress) {
  if (played_ < runs()) return add_run(played_++);
  if (!names_power_point(path_)) {
    done_ = true;
    return write_slides(source_, path_, [&](std::uint64_t drawn) {
      return !progress || progress(500 + drawn / 2);
    });
  }
  if (deck_ == nullptr)
    deck_ =
        std::make_unique<pptx::DeckWriter>(source_.title(), kSlide, theme_of(source_.options()));
  if (drawn_ < source_.size()) return add_to_deck(source_, drawn_++, *deck_);
  done_ = true;
  return store_slides(path_, deck_->finish());
}

std::uint64_t SlidesExport::permille() const {
  return 500 * played_ / runs() + 500 * drawn_ / std::max<std::size_t>(source_.size(), 1);
}

}  // namespace exporter

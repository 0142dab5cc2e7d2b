#include "app/export/export.h"

#include "app/export/film.h"
#include "app/export/page.h"
#include "app/export/run_json.h"
#include "app/export/slide_files.h"
#include "app/export/still.h"
#include "app/support/files/whole_file.h"

namespace exporter {
namespace {

Result<std::string> bytes_of(session::Session& session, const Options& options, const Range& range,
                             const session::Progress& progress) {
  switch (options.format) {
    case Format::kSvg:
    case Format::kPng:
    case Format::kPdf: {
      auto bytes = still(session, options, range);
      // Callers take kNotFound for a position outside the run, so report a missing font as kIo.
      if (!bytes && bytes.error().code != Code::kInvalidArgument)
        return Error{Code::kIo, bytes.error().message};
      return bytes;
    }
    case Format::kJson:
      return run_json(session, range, progress);
    case Format::kTrace:
      return run_trace(session, range, progress);
    case Format::kHtml: {
      auto bytes = page(session, options, range, progress);
      if (!bytes && bytes.error().code == Code::kNotFound)
        return Error{Code::kIo, bytes.error().message};
      return bytes;
    }
    case Format::kApp:
      return app_page(session, options.at ? range.at : range.to);
    case Format::kSlides:
    case Format::kGif:
    case Format::kMp4:
      break;
  }
  return Error{Code::kInvalidArgument, "slides and films are written elsewhere"};
}

}  // namespace

Status write_export(session::Session& session, const Options& options, const std::string& path,
                    const session::Progress& progress) {
  if (options.needs_slides()) {
    SlideSource source(options);
    RAFT_TRY(source.add_story(session));
    return write_slides(source, path, progress);
  }
  RAFT_TRY_ASSIGN(const Range range, find_range(session, options, progress));
  if (is_film(options.format)) return write_film(session, options, range, path, progress);
  RAFT_TRY_ASSIGN(const std::string bytes, bytes_of(session, options, range, progress));
  const Status written = files::write_file(path, bytes);
  if (!written) return Error{Code::kIo, written.error().message};
  return ok();
}

}  // namespace exporter

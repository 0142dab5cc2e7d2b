#include "app/export/job.h"

#include <chrono>
#include <utility>

#include "app/export/export.h"
#include "app/export/slide_files.h"
#include "app/simulation/session/carried_run.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/outline/outline.h"

namespace exporter {
namespace {

using session::Parcel;

// Each of these names all parts of its value, so a new part cannot be forgotten.
void carry_scene(Parcel& parcel, story::Scene& scene) {
  auto& [kind, step, at, title, text, options, question, covers, focus, hides_mistakes, figure,
         slide_text, slide, slides, added, news_after, styled, notes, id] = scene;
  bool has_figure = figure.has_value();
  parcel(kind, step, at, title, question, covers, hides_mistakes, has_figure, slide_text, slide,
         slides, added, news_after, notes, id.line, id.is_answer);
  const auto carry_text = [&](lesson::Text& paragraph) {
    parcel.each(paragraph, [&](lesson::Span& span) {
      auto& [words, emphasis, strong, code, link, cell] = span;
      parcel(words, emphasis, strong, code, link, cell.column, cell.alignment);
    });
  };
  parcel.each(text, carry_text);
  parcel.each(styled, carry_text);
  if (has_figure) {
    lesson::Block block = figure.value_or(lesson::Block());
    parcel(block.kind, block.info, block.code);
    carry_text(block.text);
    figure = std::move(block);
  }
  parcel.each(options, [&](story::Option& option) {
    auto& [words, comment, right, holds] = option;
    parcel(words, comment, right, holds);
  });
  parcel.each(focus.items, [&](lesson::FocusItem& item) {
    auto& [what, node, to, index, panel, message] = item;
    parcel(what, node, to, index, panel, message);
  });
}

void carry_story(Parcel& parcel, std::shared_ptr<const story::Outline>& shared) {
  bool there = shared != nullptr;
  story::Outline outline = there ? *shared : story::Outline{};
  auto& [title, goal, scenes, trimmed, names, file] = outline;
  parcel(there, title, goal, trimmed, names, file);
  parcel.each(scenes, [&](story::Scene& scene) { carry_scene(parcel, scene); });
  if (there) shared = std::make_shared<story::Outline>(std::move(outline));
}

// Carries the target if it is of this kind.
template <class Kind, class... Parts>
void carry_as(Parcel& parcel, std::optional<session::Target>& target, Parts Kind::*... parts) {
  const Kind* old = target ? std::get_if<Kind>(&*target) : nullptr;
  bool is = old != nullptr;
  Kind value = is ? *old : Kind{};
  parcel(is, value.*parts...);
  if (is) target = std::move(value);
}

void carry_options(Parcel& parcel, Options& options) {
  auto& [format, view, all, close_up, at, from, to, width, height, theme, fps, speed, even, name,
         story, slide, handout, hides_mistakes] = options;
  std::string theme_name(theme == nullptr ? "" : theme->name);
  parcel(format, view, all, close_up, width, height, theme_name, fps, speed, even, name, slide.step,
         slide.number, handout, hides_mistakes);
  theme = scene::find_theme(theme_name);
  static_assert(std::variant_size_v<session::Target> == 5);
  for (std::optional<session::Target>* target : {&at, &from, &to}) {
    carry_as<session::AtEnd>(parcel, *target);
    carry_as(parcel, *target, &session::AtTick::at);
    carry_as(parcel, *target, &session::AtEvent::event);
    carry_as(parcel, *target, &session::AtBookmark::text);
    carry_as(parcel, *target, &session::AtPosition::at);
  }
  carry_story(parcel, story);
}

// Each message is the progress in thousandths.
Status export_for_parent(Parcel& job, const session::Parent& parent) {
  words::Language language{};
  std::string path, course;
  Options options;
  job(language, path, course);
  carry_options(job, options);
  const words::LanguageScope scope(language);
  const session::Progress progress = [&](std::uint64_t permille) {
    parent.tell(session::packed(permille));
    return parent.wants_more();
  };
  if (!course.empty()) {
    for (SlidesExport slides(course, options, path); !slides.done();) {
      if (!progress(slides.permille())) return Error{Code::kUnavailable, "cancelled"};
      RAFT_TRY(slides.step(progress));
    }
    return ok();
  }
  RAFT_TRY_ASSIGN(const session::Recording recording, session::unpack_run(job));
  RAFT_TRY_ASSIGN(session::Session session,
                  session::Session::replay(recording, session::AtEnd{},
                                           [&](std::uint64_t) { return parent.wants_more(); }));
  return write_export(session, options, path, progress);
}

// It reports wrong options, so that no process starts in vain.
Result<Parcel> export_order(std::string course, Options options, std::string path) {
  RAFT_TRY(check(options));
  words::Language language = words::language();
  Parcel job;
  job(language, path, course);
  carry_options(job, options);
  return job;
}

const session::JobKind kExportJob("export", export_for_parent, session::JobKind::Stopping::kAsked);

}  // namespace

Result<Job> Job::start(const session::Recording& recording, Options options, std::string path) {
  RAFT_TRY_ASSIGN(Parcel job, export_order("", std::move(options), path));
  RAFT_TRY(session::pack_run(job, recording));
  RAFT_TRY_ASSIGN(session::Child child, session::Child::start(kExportJob, job));
  return Job(std::move(child), std::move(path));
}

Result<Job> Job::start_course(std::string course, Options options, std::string path) {
  RAFT_TRY_ASSIGN(const Parcel job, export_order(std::move(course), std::move(options), path));
  RAFT_TRY_ASSIGN(session::Child child, session::Child::start(kExportJob, job));
  return Job(std::move(child), std::move(path));
}

Job Job::in_slices(SlidesExport slides, std::string path) {
  Job job(std::nullopt, std::move(path));
  job.slides_ = std::make_shared<SlidesExport>(std::move(slides));
  return job;
}

bool Job::do_slice() {
  constexpr std::chrono::milliseconds kSlice(25);
  constexpr int kMostSteps = 8;
  const auto end = std::chrono::steady_clock::now() + kSlice;
  for (int steps = 0; steps < kMostSteps && std::chrono::steady_clock::now() < end; ++steps) {
    result_ = slides_->step();
    permille_ = slides_->permille();
    if (!result_ || slides_->done()) return false;
  }
  return true;
}

bool Job::poll() {
  if (!child_) return do_slice();
  bool runs = false;
  for (std::string& told : child_->poll(runs)) Parcel(std::move(told))(permille_);
  result_ = child_->outcome().value_or(result_);
  return runs;
}

}  // namespace exporter

#include "app/addons/own_raft/window/check_job.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "app/addons/own_raft/core_check/course_of.h"
#include "app/simulation/session/recording.h"
#include "app/support/words/tr.h"

namespace ui {
namespace {

void carry_check_row(session::Parcel& parcel, core_check::Row& row) {
  const auto carry_words = [&parcel](words::Phrase& phrase) {
    std::string text = phrase.text();
    parcel(text);
    phrase = words::Phrase::as_is(std::move(text));
  };
  parcel(row.scenario, row.verdict, row.stopped_by, row.event, row.node, row.cases);
  carry_words(row.why);
  carry_words(row.suspicion);
  parcel.each(row.left_out, [&](core_check::LeftOut& one) {
    parcel(one.situations);
    carry_words(one.why);
  });
  parcel.each(row.smallest, carry_words);
}

void carry_check_news(session::Parcel& parcel, CheckNews& news) {
  parcel(news.kind, news.course, news.place, news.cases, news.recording);
  for (std::size_t i = 0; i < news.row.size(); ++i) {
    const words::LanguageScope scope(static_cast<words::Language>(i));
    carry_check_row(parcel, news.row[i]);
  }
}

void tell_check_news(const session::Parent& parent, CheckNews news) {
  session::Parcel parcel;
  carry_check_news(parcel, news);
  parent.tell(parcel.bytes());
}

Status check_and_tell(core_check::Suite& suite, std::size_t place, const session::Parent& parent) {
  constexpr std::chrono::milliseconds kTellEvery{250};
  const std::vector<core_check::Row> before = suite.rows();
  tell_check_news(parent, {.place = place});
  auto told = std::chrono::steady_clock::now();
  const auto progress = [&](std::uint64_t cases) {
    if (const auto now = std::chrono::steady_clock::now(); cases > 0 && now - told > kTellEvery) {
      told = now;
      tell_check_news(parent, {.place = place, .cases = cases});
    }
    return parent.wants_more();
  };
  RAFT_TRY_ASSIGN(const std::optional<session::Session> run, suite.check(place, progress));
  for (std::size_t i = 0; i < before.size(); ++i) {
    const core_check::Row& row = suite.rows()[i];
    if (row.verdict == before[i].verdict && row.why == before[i].why) continue;
    CheckNews news{.kind = CheckNews::Kind::kVerdict, .place = i, .row = {row, row}};
    if (i == place && run) news.recording = session::encode_recording(run->recording());
    tell_check_news(parent, std::move(news));
  }
  return ok();
}

void carry_check_order(session::Parcel& parcel, CheckOrder& order) {
  parcel(order.command, order.course, order.first, order.skipped);
}

Status check_in_child(session::Parcel& job, const session::Parent& parent) {
  CheckOrder order;
  carry_check_order(job, order);
  return do_check_job(order, parent);
}

// A child that is killed could not end a core that hangs.
const session::JobKind kCheckJob("core-check", check_in_child, session::JobKind::Stopping::kAsked);

}  // namespace

Status do_check_job(const CheckOrder& order, const session::Parent& parent) {
  const core_check::Course course =
      order.course ? *order.course : core_check::course_of(order.command, parent.wants_more);
  if (!parent.wants_more()) return ok();
  tell_check_news(parent, {.kind = CheckNews::Kind::kCourse, .course = course});
  core_check::Suite suite(order.command, course);
  const auto rank_in = [&suite](const std::vector<std::string>& names, std::size_t place) {
    return std::find(names.begin(), names.end(), suite.rows()[place].name);
  };
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < suite.rows().size(); ++i) {
    if (rank_in(order.skipped, i) == order.skipped.end()) places.push_back(i);
  }
  std::stable_sort(places.begin(), places.end(), [&](std::size_t a, std::size_t b) {
    return rank_in(order.first, a) < rank_in(order.first, b);
  });
  for (const std::size_t place : places) {
    if (!parent.wants_more()) break;
    RAFT_TRY(check_and_tell(suite, place, parent));
  }
  return ok();
}

Result<session::Child> start_check_job(CheckOrder order) {
  session::Parcel job;
  carry_check_order(job, order);
  return session::Child::start(kCheckJob, job);
}

CheckNews read_check_news(std::string message) {
  session::Parcel parcel(std::move(message));
  CheckNews news;
  carry_check_news(parcel, news);
  return news;
}

}  // namespace ui

#include "app/addons/own_raft/readers/clock_time.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

#include "app/addons/own_raft/readers/pattern.h"
#include "app/checking/readers/json_lines.h"
#include "app/support/characters/unicode.h"

namespace check {
namespace {

constexpr std::uint64_t kSecond = 100'000;  // in thousandths of ticks
constexpr std::uint64_t kMinute = 60 * kSecond;
constexpr std::uint64_t kHour = 60 * kMinute;
constexpr std::uint64_t kDay = 24 * kHour;
constexpr std::uint64_t kAnyLeapYear = 2000;

constexpr std::string_view kClockTime =
    R"((?i)^(?:(?:(?<year>\d{4})[-/.](?<month>\d\d?)[-/.](?<day>\d\d?))"
    R"(|(?<day>\d\d?)\.(?<month>\d\d?)\.(?<year>\d{4}))"
    R"(|(?<year>\d{4})?(?<month>\d\d)[-/]?(?<day>\d\d))"  // glog
    R"(|(?:(?<year>\d{4}) ?[年년] ?)?(?<month>\d\d?) ?[月월] *(?<day>\d\d?)[日일]?)"
    R"(|(?<month>[a-z]{3}) +(?<day>\d\d?)(?:,? (?<year>\d{4}))?)"  // syslog, Java
    R"(|(?<day>\d\d?)[-/ ](?<month>[a-z]{3})[-/ ](?<year>\d{4}))[T_:, ]+)?)"
    R"((?:(?<hour>\d\d?):(?<minute>\d\d):(?<second>\d\d)(?:[.,:](?<fraction>\d+))?)"
    R"(|(?<minute>\d\d?):(?<second>\d\d)[.,](?<fraction>\d+)))"
    R"((?: ?(?<half>[AP])M)?)"
    R"((?: ?(?:Z|(?<sign>[-+])(?<zone_hour>\d\d):?(?<zone_minute>\d\d)))?(?: [A-Z]{3,4})?$)";

class Parts {
 public:
  Parts(const Pattern& pattern, Pattern::Caught caught)
      : names_(pattern.names()), caught_(std::move(caught)) {}

  // Returns an empty text if the time has no such part.
  std::string_view text(std::string_view name) const {
    const auto place = std::find(names_.begin(), names_.end(), name) - names_.begin();
    return caught_[static_cast<std::size_t>(place)].value_or("");
  }
  bool has(std::string_view name) const { return !text(name).empty(); }
  std::uint64_t number(std::string_view name) const {
    return scaled_number(text(name), 0).value_or(0);
  }

 private:
  const std::vector<std::string>& names_;
  Pattern::Caught caught_;
};

// Returns 1 to 12, or 0 if the month is invalid.
std::uint64_t month_of(const Parts& parts) {
  constexpr std::array<std::string_view, 12> kMonths = {"jan", "feb", "mar", "apr", "may", "jun",
                                                        "jul", "aug", "sep", "oct", "nov", "dec"};
  const auto named =
      std::find(kMonths.begin(), kMonths.end(), characters::in_small_letters(parts.text("month")));
  if (named != kMonths.end()) return 1 + static_cast<std::uint64_t>(named - kMonths.begin());
  return parts.number("month") <= kMonths.size() ? parts.number("month") : 0;
}

// Returns the number of days since the year 0.
std::optional<std::uint64_t> day_of(const Parts& parts) {
  const std::uint64_t year = parts.has("year") ? parts.number("year") : kAnyLeapYear;
  const bool leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
  const std::array<std::uint64_t, 12> lengths = {
      31, leap ? 29u : 28u, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  const std::uint64_t month = month_of(parts), day = parts.number("day");
  if (month == 0 || day == 0 || day > lengths[month - 1]) return std::nullopt;
  std::uint64_t days = 365 * year + (year + 3) / 4 - (year + 99) / 100 + (year + 399) / 400 + day;
  for (std::uint64_t i = 0; i + 1 < month; ++i) days += lengths[i];
  return days;
}

std::optional<std::uint64_t> time_of_day(const Parts& parts) {
  std::uint64_t hour = parts.number("hour");
  if (parts.has("half")) {
    if (hour > 12) return std::nullopt;
    hour = hour % 12 + (characters::in_small_letters(parts.text("half")) == "p" ? 12 : 0);
  }
  const std::uint64_t minute = parts.number("minute"), second = parts.number("second");
  if (hour > 23 || minute > 59 || second > 60) return std::nullopt;
  const std::uint64_t fraction =
      scaled_number("0." + std::string(parts.text("fraction")), 5).value_or(0);
  return hour * kHour + minute * kMinute + second * kSecond + fraction;
}

}  // namespace

std::optional<ClockTime> read_clock_time(std::string_view text) {
  static const Pattern kPattern = *Pattern::compile(kClockTime);
  auto caught = kPattern.find(text);
  if (!caught) return std::nullopt;
  const Parts parts(kPattern, *std::move(caught));
  const bool dated = parts.has("day");
  if (dated && !parts.has("hour")) return std::nullopt;
  const auto day = dated ? day_of(parts) : 0;
  const auto time = time_of_day(parts);
  if (!day || !time) return std::nullopt;
  constexpr std::uint64_t kRoomForZones = 5 * kDay;
  const std::uint64_t local = kRoomForZones + *day * kDay + *time;
  const std::uint64_t zone =
      parts.number("zone_hour") * kHour + parts.number("zone_minute") * kMinute;
  const std::uint64_t period = parts.has("year")   ? 0
                               : dated             ? 366 * kDay
                               : parts.has("hour") ? kDay
                                                   : kHour;
  return ClockTime{{parts.text("sign") == "-" ? local + zone : local - zone}, {period}};
}

bool is_time_of_day(const ClockTime& time) {
  return time.period.millis != 0 && time.period.millis <= kDay;
}

}  // namespace check

#include "messages/system/time.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cctz/civil_time.h>
#include <cctz/time_zone.h>
#include <cstdlib>
#include <optional>
#include <set>
#include <sstream>

namespace jindou {

namespace {

using moment = std::chrono::sys_time<std::chrono::milliseconds>;

/// A space stands for any number of spaces, also for none.
constexpr std::array moment_formats{
  // The manual, systemd, RFC 3339, and the name of a backup.
  "%Y-%m-%d %H:%M:%E*S", "%Y-%m-%d %H:%M", "%Y/%m/%d %H:%M:%E*S",
  "%Y/%m/%d %H:%M", "%Y-%m-%dT%H:%M:%E*S", "%Y-%m-%dT%H:%M",
  "%Y-%m-%dt%H:%M:%E*S", "%Y-%m-%dt%H:%M", "%Y-%m-%dT%H%M%S",
  // `date`, in English and in Chinese.
  "%b %d %H:%M:%E*S %Y", "%b %d %I:%M:%S %p %Y", "%d %b %Y %H:%M:%S",
  "%d %b %Y %I:%M:%S %p", "%d %b %H:%M:%S %Y", "%Y年 %m月 %d日 %H:%M:%S"};

/// The C library also knows zones such as `CST-8`, and `date` follows it.
cctz::time_zone zone_of_machine() {
  cctz::time_zone res;
  cctz::load_time_zone("libc:localtime", &res);
  return res;
}

/// The C library would silently take UTC for such a zone.
bool is_zone_of_machine_unknown() {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  const auto* variable = std::getenv("TZ");
  std::string name = variable == nullptr ? "" : variable;
  name.erase(0, name.starts_with(':') ? 1 : 0);
  const auto offset = name.find_first_of("0123456789");
  const auto is_rule = offset != std::string::npos && offset < name.find('/');
  cctz::time_zone ignored;
  return !name.empty() && !is_rule && !cctz::load_time_zone(name, &ignored);
}

/// A time without its weekday, and with its zone apart.
struct moment_words {
  std::string time;
  /// Such as `+01:00` or `CET`. It is empty if `time` ends with the zone.
  std::string zone;
};

bool is_weekday(std::string_view x) {
  constexpr std::string_view all = "Mon,Tue,Wed,Thu,Fri,Sat,Sun,";
  return x.starts_with("星期")
         || (x.size() >= 3 && x.size() <= 4 && all.find(x) % 4 == 0);
}

bool is_zone_name(std::string_view x) {
  return x.size() >= 3 && std::ranges::all_of(x, [](unsigned char c) {
           return std::isupper(c) != 0;
         });
}

moment_words words_of_moment(std::string_view text) {
  moment_words res;
  std::istringstream in{std::string{text}};
  for (std::string x; in >> x;)
    if (res.zone.empty() && (x[0] == '+' || x[0] == '-' || is_zone_name(x)))
      res.zone = x == "UTC" || x == "GMT" ? "Z" : x;
    else if (!is_weekday(x))
      res.time.append(x).append(" ");
  std::ranges::replace(res.time, ',', '.');
  return res;
}

/// cctz would take the `3` of a time that was cut short for `03`.
bool has_whole_fields(std::string_view x) {
  for (auto at = x.find(':'); at != std::string_view::npos;
       at = x.find(':', at + 1))
    if (std::min(x.find_first_not_of("0123456789", at + 1), x.size()) < at + 3)
      return false;
  return true;
}

/// Without an offset, it reads the time as one of UTC.
std::optional<moment> moment_in(const std::string& text, bool has_offset) {
  for (const std::string format : moment_formats)
    if (moment res; has_whole_fields(text)
                    && cctz::parse(format + (has_offset ? " %Ez" : ""), text,
                                   cctz::utc_time_zone(), &res))
      return res;
  return std::nullopt;
}

/// `journalctl` prints no year. It is that of the last such date.
std::optional<moment> moment_without_year(const std::string& text, moment now) {
  const auto year = cctz::convert(now, cctz::utc_time_zone()).year();
  for (const auto x : {year + 1, year, year - 1})
    if (const auto res = moment_in(text + std::to_string(x), false);
        res && std::isalpha(static_cast<unsigned char>(text[0])) != 0
        && *res < now + std::chrono::days{1})
      return res;
  return std::nullopt;
}

/// Returns the moment at which the clocks of this machine's zone showed the
/// time that `shown` is in UTC.
result<moment, std::string> local_moment(moment shown,
                                         const std::string& zone_name) {
  if (is_zone_of_machine_unknown())
    return std::string{
      "the variable TZ names no time zone that this machine knows. Correct it, "
      "or add Z or an offset such as +08:00 to the time"};
  const auto zone = zone_of_machine();
  // With the C library, cctz 2.3 takes each local time for a repeated one.
  std::set<moment> fitting;
  for (const auto days : {-1, 0, 1}) {
    const auto offset = zone.lookup(shown + std::chrono::days{days}).offset;
    if (const auto x = shown - std::chrono::seconds{offset};
        zone.lookup(x).offset == offset)
      fitting.insert(x);
  }
  if (fitting.empty())
    return std::string{"this time does not exist in the local time zone, "
                       "because daylight saving time skips it"};
  if (fitting.size() > 1 && zone_name.empty())
    return "this time occurs twice in the local time zone, because daylight "
           "saving time ends. Add "
           + cctz::format("%Ez", *fitting.begin(), zone) + " for the first or "
           + cctz::format("%Ez", *fitting.rbegin(), zone) + " for the second";
  for (const auto x : fitting)
    if (zone_name.empty() || zone.lookup(x).abbr == zone_name)
      return x;
  // Several zones share a name such as CST.
  return "write an offset such as +01:00 instead of " + zone_name
         + ", which is not the time zone of this machine at that time";
}

result<moment, std::string> moment_of(std::string_view text, moment now) {
  const auto [time, zone] = words_of_moment(text);
  if (const auto res = moment_in(time + zone, true))
    return *res;
  auto shown = moment_in(time, false);
  if (!shown)
    shown = moment_without_year(time, now);
  if (shown && (zone.empty() || is_zone_name(zone)))
    return local_moment(*shown, zone);
  return std::string{
    "write a date and a time that exist, in quotes, such as \"2027-03-01 "
    "14:02\". Seconds can follow, and Z or an offset such as +01:00"};
}

} // namespace

std::uint64_t machine_clock_ms() {
  return std::chrono::system_clock::now().time_since_epoch()
         / std::chrono::milliseconds{1};
}

result<std::uint64_t, std::string>
parse_moment(std::string_view text, std::chrono::system_clock::time_point now) {
  using namespace std::chrono;
  TRY(res, moment_of(text, floor<milliseconds>(now)));
  if (res < sys_days{1971y / 1 / 1} || res >= sys_days{10'000y / 1 / 1})
    return std::string{"write a date whose year has four digits, after 1970"};
  return static_cast<std::uint64_t>(res.time_since_epoch().count());
}

std::optional<std::uint64_t> parse_moment_with_zone(std::string_view text) {
  const auto [time, zone] = words_of_moment(text);
  const auto res = moment_in(time + zone, true);
  if (!res || *res < moment{})
    return std::nullopt;
  return res->time_since_epoch().count();
}

std::string utc_text(std::int64_t seconds, const std::string& format) {
  return cctz::format(format,
                      std::chrono::sys_seconds{std::chrono::seconds{seconds}},
                      cctz::utc_time_zone());
}

std::optional<std::int64_t> utc_seconds_in(std::string_view text,
                                           const std::string& format) {
  std::chrono::sys_seconds res;
  if (!cctz::parse(format, std::string{text}, cctz::utc_time_zone(), &res)
      || cctz::format(format, res, cctz::utc_time_zone()) != text)
    return std::nullopt;
  return res.time_since_epoch().count();
}

std::string timestamp_text(std::int64_t ms) {
  return cctz::format("%Y-%m-%dT%H:%M:%E3SZ",
                      moment{std::chrono::milliseconds{ms}},
                      cctz::utc_time_zone());
}

std::string moment_text(std::uint64_t ms) {
  return cctz::format(ms % 1'000 == 0 ? "%Y-%m-%d %H:%M:%S %Ez"
                                      : "%Y-%m-%d %H:%M:%E3S %Ez",
                      moment{std::chrono::milliseconds{ms}}, zone_of_machine());
}

} // namespace jindou

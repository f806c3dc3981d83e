#include "actors/buckets/s3_retries.hpp"

#include "actors/buckets/bucket_xml.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <cstdint>

namespace jindou::actors::http {

namespace {

constexpr std::chrono::milliseconds s3_pause_max{10'000};
constexpr std::uint64_t s3_asked_pause_max_s = 60;

std::chrono::milliseconds pause_asked_by(const bucket_response& x) {
  const auto i = x.headers.find("retry-after");
  const auto seconds
    = i == x.headers.end() ? 0 : parse_number<std::uint64_t>(i->second);
  return std::chrono::seconds{
    std::min(seconds.value_or(0), s3_asked_pause_max_s)};
}

} // namespace

bool is_transient(const bucket_response& x) {
  if (x.status != 400 && x.status != 409)
    return x.status == 0 || x.status == 408 || x.status == 429
           || (x.status >= 500 && x.status != 501);
  // The body was too slow, was damaged on its way, or met another write.
  const auto code = store_error_in(x.body).code;
  return code == "RequestTimeout" || code == "IncompleteBody"
         || code == "BadDigest" || code == "OperationAborted";
}

std::optional<std::chrono::milliseconds>
s3_retries::pause_after(const bucket_response& x,
                        std::chrono::system_clock::time_point now,
                        std::chrono::milliseconds patience) {
  if (!is_transient(x))
    return std::nullopt;
  first_failure_ = first_failure_.value_or(now);
  // The sum of the pauses also ends the attempts if the clock goes back.
  if (waited_ >= patience || now - *first_failure_ >= patience)
    return std::nullopt;
  // The last digits of the clock keep threads from repeating all at once.
  const std::chrono::milliseconds jitter{
    std::chrono::floor<std::chrono::microseconds>(now)
      .time_since_epoch()
      .count()
    % (next_.count() / 2)};
  const auto res = std::max(next_ - jitter, pause_asked_by(x));
  next_ = std::min(2 * next_, s3_pause_max);
  waited_ += res;
  return res;
}

} // namespace jindou::actors::http

#include "actors/chat/marks/service/mark_inlet.hpp"

#include "actors/basics/rate_limits/declared_rate.hpp"
#include "actors/basics/steady_ms.hpp"

namespace jindou::actors {

bool mark_inlet::admits_payload(const std::string& uid, std::size_t bytes) {
  constexpr auto limit = declared_rate<rate_limits::user_mark_bytes>;
  return byte_rates_.take(limit, uid, bytes, steady_ms()) == bytes;
}

void mark_inlet::take(mark_command x) {
  constexpr auto limit = declared_rate<rate_limits::user_marks>;
  const auto weight = mark_service::weight_of(x);
  const auto answer = x.answer;
  if (rates_.take(limit, x.uid, weight, steady_ms()) != weight)
    return answer->answer(errc::rate_limited);
  auto pass = [one = std::move(x)](mark_service& to) mutable {
    to.take(std::move(one));
  };
  if (!service_.ask(std::move(pass), weight))
    answer->answer(errc::busy);
}

} // namespace jindou::actors

#include "actors/basics/http_client/blocking_client.hpp"

#include "actors/basics/http_client/curl_connection.hpp"
#include "actors/basics/http_client/transfer_runner.hpp"
#include "actors/basics/steady_ms.hpp"

#include <boost/asio/executor_work_guard.hpp>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

namespace jindou::actors::outbound {

response blocking_client::exchange(const http_request& x,
                                   const std::stop_token& stop) {
  // Without these certificates, the request fails and says so.
  if (x.to.tls && !trust_)
    if (auto trust = load_trust(""))
      trust_ = *std::move(trust);
  // The loop starts no thread, because this one runs its context.
  const event_loop loop;
  auto& io = loop.context();
  const auto stays = boost::asio::make_work_guard(io);
  transfer_runner runner{loop};
  std::optional<response> res;
  const auto line = make_connection(runner, host_, trust_);
  const std::stop_callback cancels{stop, [&io] { io.stop(); }};
  line->exchange(x, [&res](response got) { res = std::move(got); });
  while (!res && !stop.stop_requested()) {
    const auto wait_ms
      = std::min<std::int64_t>(runner.step(steady_ms()), 1'000);
    if (!res)
      io.run_one_for(std::chrono::milliseconds{wait_ms});
  }
  return res.value_or(response{});
}

} // namespace jindou::actors::outbound

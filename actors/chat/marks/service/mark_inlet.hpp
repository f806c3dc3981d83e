#pragma once

#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/chat/marks/service/mark_service.hpp"
#include "actors/pools/user/mark_port.hpp"
#include "actors/services/supervision/service_handle.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Applies the rate limits of the command `markRead` in the user's actor, and
/// passes the command to the `mark_service`. It may outlive the service.
class mark_inlet final : public mark_port {
public:
  /// The command has the body of an HTTP call, so its parser is a part of that
  /// API. See `mark_port::parse`.
  using parser = result<std::vector<asked_mark>> (*)(std::string_view payload,
                                                     const std::string& uid);

  mark_inlet(service_handle<mark_service> to, parser read_command)
      : service_(std::move(to)), parse_(read_command) {
    // nop
  }

  bool admits_payload(const std::string& uid, std::size_t bytes) override;

  result<std::vector<asked_mark>> parse(std::string_view payload,
                                        const std::string& uid) const override {
    return parse_(payload, uid);
  }

  void take(mark_command x) override;

private:
  /// Users beyond this number of recent senders share one rate limit.
  static constexpr std::size_t rated_users_max = 200'000;

  service_handle<mark_service> service_;
  parser parse_;
  rate_table rates_{rated_users_max};
  rate_table byte_rates_{rated_users_max};
};

} // namespace jindou::actors

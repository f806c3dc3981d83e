#pragma once

#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/services/marks/mark_effects.hpp"
#include "actors/services/marks/mark_queue.hpp"
#include "actors/services/notices/notice_service.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// Stores the marks that clients send on their connections. Many commands share
/// one query and few log entries. It runs on the thread of the notices, and may
/// outlive that thread. Commands then fail.
class mark_service final : public mark_port,
                           public std::enable_shared_from_this<mark_service> {
public:
  /// The command has the body of an HTTP call, so its parser is a part of that
  /// API. See `mark_port::parse`.
  using parser = result<std::vector<asked_mark>> (*)(std::string_view payload,
                                                     const std::string& uid);

  /// `members_max` is the size up to which a group has receipts.
  mark_service(notice_service& notices, metrics_ptr stats,
               std::uint32_t members_max, parser read_command);

  bool admits_payload(const std::string& uid, std::size_t bytes) override;

  result<std::vector<asked_mark>> parse(std::string_view payload,
                                        const std::string& uid) const override {
    return parse_(payload, uid);
  }

  void take(mark_command x) override;

private:
  /// Users beyond this number of recent senders share one rate limit.
  static constexpr std::size_t rated_users_max = 200'000;

  void run_round();
  waiting<void> read_and_store(std::vector<mark_command> all);
  waiting<void> store(mark_command x, std::vector<mark_facts> facts);

  parser parse_;
  notice_service& notices_;
  std::shared_ptr<asio_gate> gate_;
  metrics_ptr stats_;
  std::uint32_t members_max_;
  rate_table rates_{rated_users_max};
  rate_table byte_rates_{rated_users_max};
  /// The marks of the commands that have no response yet.
  std::atomic<std::size_t> open_marks_{0};
  /// True while the timer of the next round runs. A command then wakes nobody.
  std::atomic<bool> collects_{false};
  std::vector<mark_command> collected_;
  std::shared_ptr<mark_queue> queue_;
};

} // namespace jindou::actors

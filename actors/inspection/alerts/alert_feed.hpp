#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// The content of one message to `alerts.webhook-url`.
struct alert_news {
  /// True in the first message after the start of the node.
  bool started = false;
  std::vector<alert> begun = {};
  std::vector<alert> ended = {};
};

/// Decides what the receiver of alerts is told, and when. A message is the
/// difference between the active alerts and those that the receiver knows. So
/// nothing piles up while the receiver is down. Pure.
/// Units: times are milliseconds of the steady clock.
class alert_feed {
public:
  /// Chat services reject long texts. The other changes go into later messages.
  static constexpr std::size_t changes_max = 5;

  /// Returns the message that is due. After a message, it returns nothing until
  /// `accepted` or `failed` was called.
  std::optional<alert_news> next(const std::vector<alert>& active,
                                 std::int64_t now_ms);

  void accepted(std::int64_t now_ms);
  void failed(std::int64_t now_ms);

  /// True if a message has no result yet.
  bool is_sending() const {
    return sent_.has_value();
  }

  /// True if the last message failed.
  bool is_failing() const {
    return retry_ms_ != 0;
  }

private:
  bool started_ = true;
  std::vector<alert> known_;
  std::optional<alert_news> sent_;
  std::int64_t next_ms_ = 0;
  std::int64_t retry_ms_ = 0;
};

/// The node that sends a message.
struct alert_origin {
  std::uint32_t node = 0;
  std::string host;
};

/// Returns the JSON of a message. `format` is a value of
/// `alerts.webhook-format`.
std::string alert_body(const alert_news& x, const alert_origin& from,
                       std::string_view format);

} // namespace jindou::actors::inspection

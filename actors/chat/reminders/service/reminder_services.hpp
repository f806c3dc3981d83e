#pragma once

#include "actors/chat/push/service/push_services.hpp"
#include "actors/chat/reminders/service/chat_reminder.hpp"
#include "actors/chat/reminders/service/known_replies.hpp"

#include <atomic>
#include <memory>

namespace jindou::actors::reminders {

/// The cause for a message in a chat whose last reminder is still unread.
constexpr std::string_view withheld_cause = "already_reported";

/// The numbers for the metrics. They outlive a restart of the service.
struct reminder_stats {
  /// It counts the causes that reminders share with pushes.
  device_push::push_stats skipped;
  std::atomic<std::uint64_t> withheld{0};
  /// The messages for which `may_be_reminded` is false.
  std::atomic<std::uint64_t> invalid_ids{0};
};

/// The consecutive messages of a chat that an event reports.
struct noted_range {
  message_seq first = 0;
  message_seq last = 0;
  message_id id = 0;
};

/// Everything through which the reminders reach the node.
struct reminder_services : device_push::push_services {
  std::shared_ptr<reminder_stats> totals;
  std::shared_ptr<known_replies> replies = std::make_shared<known_replies>();

  reminder_time time() const {
    return {feeds.now_ms(), whole_ms(feeds.config->webhook.unread_delay)};
  }

  /// Adds `event` to the history of the user.
  void record(std::string_view uid, const channel_key& channel,
              noted_range about, history_event event) const;

  /// Count messages that cause no reminder, and add them to that history.
  void note_skipped(std::string_view uid,
                    const device_push::skipped_pushes& all,
                    std::uint64_t erasures_before = UINT64_MAX) const;
  void note_withheld(std::string_view uid, const channel_key& channel,
                     noted_range about) const;
};

} // namespace jindou::actors::reminders

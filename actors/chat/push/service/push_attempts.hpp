#pragma once

#include "actors/basics/recording/push_test.hpp"
#include "actors/chat/push/service/limits/device_limits.hpp"
#include "actors/chat/push/service/limits/request_limits.hpp"
#include "actors/chat/push/service/limits/retry_queue.hpp"
#include "actors/chat/push/service/push_check.hpp"
#include "actors/chat/push/service/updates/shown_pushes.hpp"

#include <random>
#include <set>

namespace jindou::actors::device_push {

/// Sends checked pushes to single registrations, and does what the responses
/// ask for. A push that must wait comes back from `take_due` for a new check.
class push_attempts {
public:
  push_attempts(const push_services& services, shown_pushes& shown);

  /// Shape: `x` has one message.
  void start(chat_push x, const push_registration& to, providers::content what,
             push_effect effect = {});

  /// Lets a push to one registration wait.
  void postpone(chat_push x, std::int64_t due_ms);

  /// Returns at most `most` due pushes whose provider can take a request. If
  /// others count on the same room, half of its requests must be free.
  std::vector<chat_push> take_due(std::size_t most, const busy_users& busy = {},
                                  bool shares_room = false);

  /// Sends a test to each registration of a user, also to a resting one.
  waiting<void> test(std::string uid,
                     reply_ptr<std::vector<tested_device>> answer);

  /// Waits for the responses to the running requests, and for their effects. It
  /// leaves out a provider whose last request had no response.
  waiting<void> settle(settling& wait) const;

  bool is_idle() const {
    return running_.empty() && removals_.size() == 0;
  }

  std::size_t waiting_bytes() const {
    return waiting_.bytes();
  }

  /// Returns for how long the oldest due push has waited for a request.
  std::int64_t late_ms(push_provider of) const {
    return waiting_.late_ms(of, services_.feeds.steady_ms());
  }

  /// The same, without the pushes of the user who has waited longest.
  std::int64_t service_late_ms(push_provider of) const {
    return waiting_.shared_late_ms(of, services_.feeds.steady_ms());
  }

  /// The greatest `late_ms` of the providers that `settle` waits for.
  std::int64_t working_late_ms() const;

private:
  struct attempt {
    chat_push push;
    push_registration to;
    providers::content what;
    /// Gets the result of a test.
    providers::outcome_fun tested = {};
    /// True if `shown_pushes` knows of the attempt, and what it has returned.
    bool is_followed = false;
    shown_pushes::cleared_chats cleared = {};
    std::uint64_t preview = 0;
    std::uint64_t erasures_before = 0;
  };

  bool must_wait(const chat_push& x, bool is_new, std::int64_t now_ms) const;
  void wait_for_device(chat_push x, std::int64_t due_ms);
  void send(attempt x);
  void note_scope(const chat_push& x, const push_destination& to,
                  const providers::outcome& got);
  void note_shown(const attempt& x, const providers::outcome& got);
  void on_outcome(std::uint64_t number, const providers::outcome& got);
  void follow(attempt x, const providers::outcome& got);
  waiting<void> remove(push_registration x);

  const push_services& services_;
  shown_pushes& shown_;
  device_limits limits_;
  retry_queue waiting_;
  std::map<std::uint64_t, attempt> running_;
  request_limits requests_;
  /// The hosts of Web Push that have accepted a push.
  std::set<std::string> working_hosts_;
  /// The providers whose last request had no response.
  std::set<push_provider> silent_;
  std::uint64_t last_number_ = 0;
  open_work removals_;
  std::minstd_rand random_;
};

} // namespace jindou::actors::device_push

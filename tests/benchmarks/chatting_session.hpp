#pragma once

#include "messages/pools/user.hpp"
#include "tests/benchmarks/quiet_session.hpp"

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace jindou::bench {

/// What all sessions count, from any thread.
struct chat_tally {
  std::atomic<std::uint64_t> logins{0};
  /// SENDs without a SENDACK.
  std::atomic<std::int64_t> open{0};
  std::atomic<std::uint64_t> rejected{0};
  std::atomic<std::uint64_t> messages{0};
  std::atomic<std::uint64_t> marks{0};
  std::atomic<std::uint64_t> notices{0};
};

/// A user without a socket, who reads every message. One thread makes its
/// requests.
class chatting_session final
    : public quiet_session,
      public std::enable_shared_from_this<chatting_session> {
public:
  chatting_session(std::uint32_t user, chat_tally& tally, io_port& io);

  user_delivery_ptr make_login();
  user_delivery_ptr make_close();
  user_delivery_ptr make_message(const std::string& channel, bool group);

  /// Returns the command `markRead`, or null if nothing has arrived since the
  /// last one.
  user_delivery_ptr make_marks();

  void welcome(shared_bytes connack) override;
  pushed append(shared_bytes frames, frame_count) override;

private:
  user_delivery_ptr make_send(wire::send_frame f);
  user_delivery_ptr make_batch(shared_bytes bytes, user_event event);
  void on_frame(const wire::frame& f);

  std::string uid_;
  chat_tally& tally_;
  std::uint32_t last_seq_ = 0;
  std::mutex mutex_;
  /// The last sequence number of each chat.
  std::map<std::string, std::uint32_t> unreported_;
};

} // namespace jindou::bench

#pragma once

#include "apps/bench/live/live_protocol.hpp"
#include "apps/bench/live/web_socket.hpp"
#include "apps/bench/results/histogram.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::bench {

/// What the clients of a live chat have seen together.
struct live_tally {
  /// When each message was due to be sent. Its number is the index.
  std::vector<std::int64_t> due_ns;
  /// Only the messages from this number on are counted.
  std::size_t first = 0;
  /// From when a message was due until a viewer has read it.
  histogram delays;
  /// From when a client was due until it has logged in and subscribed.
  histogram arrivals;
  std::uint64_t duplicates = 0;
  std::uint64_t closed = 0;
  std::uint64_t rejected = 0;
};

/// A viewer or a sender of a live chat.
class live_client final : public web_socket {
public:
  struct shared {
    web_loop loop;
    live_protocol protocol;
    live_tally tally;
  };

  live_client(shared& with, std::string login, bool is_viewer);

  void arrive(const client::endpoint& at, std::int64_t due_ns);

private:
  void on_open() override;
  void on_text(std::string_view text) override;
  void on_closed() override;
  void on_line(std::string_view line);
  void on_message(std::size_t number);

  shared& with_;
  std::string login_;
  bool is_viewer_;
  std::size_t responses_ = 0;
  std::int64_t due_ns_ = 0;
  /// The index is the number of a message.
  std::vector<bool> seen_;
};

} // namespace jindou::bench

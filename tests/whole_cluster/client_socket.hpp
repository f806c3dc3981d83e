#pragma once

#include "tests/support/recording_session.hpp"
#include "tests/whole_cluster/ledger.hpp"
#include "tests/whole_cluster/member.hpp"

#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace jindou::whole {

/// A simulated client connection that replaces the gateway's session. It
/// records all frames in both directions in the `ledger`, which is checked
/// after the run.
class client_socket : public test::recording_session,
                      public std::enable_shared_from_this<client_socket> {
public:
  client_socket(timeline& time, ledger& book, member& at, visit& noted);

  void connect(const std::string& device);

  /// Sends several test messages in a single write. `numbers` are their indexes
  /// in `ledger::messages`.
  void send_all(const std::vector<std::size_t>& numbers);

  void hang_up();

  /// Returns true if the connection is closed. It first closes the connection
  /// if the node has died, or if the login has not succeeded within 4 s.
  bool is_over();

  pushed append(shared_bytes bytes, frame_count count) override;
  void refuse(errc why, shared_bytes connack) override;
  void close(wire::reason why, std::string_view text,
             std::chrono::milliseconds linger) override;

  visit& record;

private:
  void on_frame(const wire::frame& f);
  void on_sendack(const wire::sendack_frame& f);
  void hand_over(std::vector<user_event> events);
  void note(const std::string& what);

  timeline& time_;
  ledger& book_;
  member& at_;
  /// The SENDs of this connection, indexed by `client_seq`.
  std::vector<attempt*> attempts_;
  /// Owns the strings to which the string views in the frames point.
  std::deque<std::string> texts_;
};

} // namespace jindou::whole

#pragma once

#include "tests/support/recording_session.hpp"
#include "tests/whole_cluster/ledger.hpp"
#include "tests/whole_cluster/member.hpp"

#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace jindou::whole {

/// One connection in place of the gateway's: what is said over it goes into the
/// ledger.
class client_socket : public test::recording_session,
                      public std::enable_shared_from_this<client_socket> {
public:
  client_socket(timeline& time, ledger& book, member& at, visit& noted);

  void connect(const std::string& device);

  /// Sends messages of the ledger in one write.
  void send_all(const std::vector<std::size_t>& numbers);

  void hang_up();

  /// Notices the death of the node, and a CONNACK that does not come.
  bool is_over();

  pushed append(shared_bytes frames) override;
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
  /// By client seq.
  std::vector<attempt*> attempts_;
  /// What the frames are views of.
  std::deque<std::string> texts_;
};

} // namespace jindou::whole

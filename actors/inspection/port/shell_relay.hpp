#pragma once

#include "messages/basics/reply.hpp"
#include "messages/peers/peer.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace jindou::actors::inspection {

/// Forwards shell commands to cluster members and collects their responses.
/// Commands and responses stay plain strings here, so that the cluster's
/// network thread does no parsing. Any thread may call the functions.
class shell_relay : public std::enable_shared_from_this<shell_relay> {
public:
  /// A command line from a member.
  struct command {
    std::string line;
    /// The name of the caller, if the member has checked that the caller has
    /// the role `operate`.
    std::optional<std::string> admin = {};
  };

  /// A function that runs a command line on this node. It must not reply before
  /// it returns, because the relay calls it with its mutex locked.
  using answerer = std::function<void(command, reply_ptr<std::string>)>;

  /// The maximum number of relayed commands that this node runs at the same
  /// time.
  static constexpr std::size_t answering_max = 64;
  /// The maximum size of one response. The same limit applies to the total size
  /// of the responses that wait for a congested link to another node.
  static constexpr std::size_t answer_bytes_max = 3 << 20;
  /// The error message for a request to a node that has no link.
  static constexpr const char* not_linked = "not linked";

  shell_relay(node_id self, peer::sender send);

  /// Sets the function that runs commands on this node. With null, commands are
  /// rejected. The previous function is not called after this returns.
  void answer_by(answerer f);

  /// Sends a command line to `node`, which may be this node. Returns a request
  /// number for `is_answered` and `take`. See `command::admin`.
  std::uint64_t ask(node_id node, const std::string& line,
                    const std::optional<std::string>& admin = {});
  bool is_answered(std::uint64_t question) const;
  /// Removes the request and returns its response, or nullopt if no response
  /// has arrived.
  std::optional<std::string> take(std::uint64_t question);

  void on_link(const peer::link_state& x);
  void on_batch(const peer::batch& x);

private:
  /// The record types on the wire. Each body is the request number (u64),
  /// followed by a string. In `admin_kind`, that string is the length of the
  /// caller's name (u8), the name and the line.
  enum record_kind : std::uint8_t { line_kind = 1, table_kind, admin_kind };

  struct asked {
    node_id node = 0;
    std::optional<std::string> answer = {};
  };

  struct asker {
    node_id node = 0;
    std::uint64_t epoch = 0, number = 0;
  };

  struct link {
    std::uint64_t epoch = 0;
    bool open = false;
    std::size_t queued = 0;
  };

  // The caller of these four functions must hold `mutex_`.
  void serve(const asker& from, command what);
  void give(const asker& to, std::string text);
  void note(const asker& from, std::string text);
  void send(const asker& to, record_kind kind, const std::string& text) const;

  node_id self_;
  peer::sender send_;
  mutable std::mutex mutex_;
  answerer answerer_;
  std::map<node_id, link> links_;
  std::map<std::uint64_t, asked> open_;
  std::uint64_t last_ = 0;
  std::size_t answering_ = 0;
};

} // namespace jindou::actors::inspection

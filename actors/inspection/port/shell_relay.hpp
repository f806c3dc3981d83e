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

/// Takes lines of a shell to the members of a cluster and brings their tables
/// back, as texts: nothing is parsed in the thread of the HUB. Any thread.
class shell_relay : public std::enable_shared_from_this<shell_relay> {
public:
  /// Has a line answered on this node. Must not answer before it returns.
  using answerer = std::function<void(std::string, reply_ptr<std::string>)>;

  /// Lines that this node answers at once.
  static constexpr std::size_t answering_max = 64;
  /// Of one table, and of all that wait for credit on one link.
  static constexpr std::size_t answer_bytes_max = 3 << 20;

  shell_relay(node_id self, peer::sender send);

  /// Null ends it; the former one is not called afterwards.
  void answer_by(answerer f);

  /// Returns the number of the question. `node` may be this one.
  std::uint64_t ask(node_id node, const std::string& line);
  bool is_answered(std::uint64_t question) const;
  /// Ends the question, answered or not.
  std::optional<std::string> take(std::uint64_t question);

  void on_link(const peer::link_state& x);
  void on_batch(const peer::batch& x);

private:
  /// Wire values. Both are the number u64 and a text.
  enum record_kind : std::uint8_t { line_kind = 1, table_kind };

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

  // With the lock.
  void serve(const asker& from, std::string line);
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

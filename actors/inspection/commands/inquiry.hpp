#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"
#include "actors/inspection/trace_queries/slow.hpp"
#include "actors/inspection/trace_queries/why.hpp"
#include "messages/basics/reply.hpp"
#include "messages/pools/history.hpp"
#include "messages/pools/views.hpp"

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

/// Runs one `why` shell command, which explains what happened to a message. It
/// finds the message in the traces or in the store, reads the receivers of the
/// channel, and then responds. Its reads bypass the queue of the channel actor,
/// so it also works if that actor is paused or blocked.
class inquiry : public std::enable_shared_from_this<inquiry> {
public:
  /// `asked` has three arguments: the channel, the message and the receiver's
  /// uid. `channel` is the first argument after parsing. The message is a
  /// sequence number, a message id or a client message number.
  inquiry(node_parts of, channel_key channel, const request& asked,
          reply_ptr<table> answer);

  void begin();

private:
  void go_on_with(std::function<void()> next);
  void wait();

  using next_step = void (inquiry::*)(const result<history>&);

  void read_store(history_range range, next_step then);
  void on_seq(const result<history>& x);
  void on_half(const result<history>& x);
  void on_newest(const result<history>& x);
  void look_for_id();
  message_seq half() const {
    return from_ + (to_ - from_) / 2;
  }
  void take(const stored_message& x);
  bool find_way();
  void ask_who_receives();
  void on_lists(const result<channel_view>& x);
  std::optional<bool> is_receiver(const channel_view& x) const;
  std::vector<connection_id> open_connections() const;
  void finish();
  void explain(table& to, cause why) const;
  std::pair<std::string, std::string> where_it_waits(cause why) const;
  void add_links(table& to) const;

  /// The function to run after a response from the store. The thread that
  /// executes shell commands polls for it and runs it, because reading the
  /// traces would block a thread of the store for too long.
  std::function<void()> next_;
  std::atomic<bool> ready_{false};
  const later_fun later_;

  const node_parts of_;
  const channel_key channel_;
  const std::string message_;
  const std::string uid_;
  const reply_ptr<table> answer_;
  const trace_memory::view traces_;
  const clock_pair now_ = clock_pair::read();
  /// The command's message argument as a number, or 0 if it is not a number.
  std::uint64_t number_ = 0;
  /// The range of sequence numbers that the binary search for the message id
  /// still covers. `from_` is inclusive, and `to_` is exclusive.
  message_seq from_ = 1;
  message_seq to_ = 0;
  why_facts facts_;
};

} // namespace jindou::actors::inspection

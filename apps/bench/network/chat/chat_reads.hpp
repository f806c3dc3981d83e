#pragma once

#include "apps/bench/network/chat/chat.hpp"
#include "apps/bench/network/chat/chat_mix.hpp"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace jindou::bench {

/// The age of the oldest event that a webhook has yet to report, in seconds.
/// 0 without `options.monitor`.
double webhook_lag(const chat_options& options);

/// Waits a limited time for the webhooks to catch up, so that the backlog of
/// one phase does not count in the next.
void await_webhooks(const chat_options& options);

/// The logins and the HTTP reads of the chat benchmark. A read that finds no
/// free connection waits, and the wait is part of its latency.
class chat_reads {
public:
  chat_reads(client::thread_kit& kit, const chat_options& options,
             std::function<void(const std::string&)> on_fault);
  ~chat_reads();

  void connect();

  void read_history(const chat_event& e, std::int64_t planned_ns);

  /// Logs in, syncs the conversations and logs out.
  void visit(const std::string& uid, std::int64_t planned_ns);

  histogram history;
  histogram login; // until the conversations have arrived
  std::uint64_t unanswered = 0;
  std::uint64_t closed = 0; // logins that the server refused or ended
  std::uint64_t empty = 0;  // responses without a message

private:
  struct job {
    http_call call;
    std::int64_t planned_ns = 0;
    std::string visitor; // empty for a history read
  };
  struct lane;
  struct visitor;

  http_call read_of(const std::string& uid, const std::string& field,
                    const std::string& path, const std::string& fields) const;
  void dispatch();
  void finish(const job& done, std::string_view body);

  client::thread_kit& kit_;
  const chat_options& options_;
  std::function<void(const std::string&)> on_fault_;
  std::vector<std::unique_ptr<lane>> lanes_;
  std::deque<lane*> free_; // in turn, so that the server closes none as idle
  std::deque<job> waiting_;
  std::map<std::string, std::unique_ptr<visitor>> visitors_;
};

} // namespace jindou::bench

#pragma once

#include "apps/bench/network/chat.hpp"
#include "messages/wire/frame.hpp"

#include <boost/asio/steady_timer.hpp>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::bench {

/// Waits a limited time until the node has trimmed its log and erased the rows.
/// Returns the bytes that the store then uses.
double settled_store_bytes(const chat_options& options);

/// The calls that the users of the chat benchmark make to the client API: read
/// marks and reactions.
class chat_features {
public:
  /// A call waits if this many are unanswered. The wait is part of its latency.
  static constexpr std::size_t connections_max = 1'000;

  chat_features(client::thread_kit& kit, const chat_options& options,
                std::function<void(const std::string&)> on_fault);
  ~chat_features();

  /// Takes a stored message that `user` has received. The user reports it with
  /// the next marks, and with `reacts` also reacts to it.
  void on_message(std::uint32_t user, const wire::recv_frame& f, bool reacts);

  void on_notice() {
    ++notices_;
  }

  /// The marks that are not sent yet, and the calls without a response.
  std::size_t unfinished() const {
    return unreported_.size() + unanswered_;
  }

  std::uint64_t rejected() const {
    return rejected_;
  }

  void begin_run();
  void end_run(double seconds, report& to) const;

private:
  struct job {
    http_call call;
    std::int64_t planned_ns = 0;
  };
  struct lane;

  void report_due_marks();
  void post(std::uint32_t user, std::string path, std::string body);
  void dispatch();
  void finish(const job& done, std::string_view body);

  client::thread_kit& kit_;
  const chat_options& options_;
  std::function<void(const std::string&)> on_fault_;
  boost::asio::steady_timer timer_;
  /// For each user, the last received message of each chat.
  std::map<std::uint32_t, std::map<std::string, std::uint32_t>> unreported_;
  /// The users with unreported marks, by the time of their next report.
  std::multimap<std::int64_t, std::uint32_t> due_;
  std::vector<std::unique_ptr<lane>> lanes_;
  std::deque<lane*> free_; // in turn, so that the server closes none as idle
  std::deque<job> waiting_;
  std::size_t unanswered_ = 0;
  std::uint64_t rejected_ = 0;
  // of the current run
  histogram latency_;
  double marks_ = 0;
  double reactions_ = 0;
  double notices_ = 0;
};

} // namespace jindou::bench

#pragma once

#include "apps/bench/network/chat/chat.hpp"
#include "apps/bench/network/client_pace.hpp"
#include "apps/bench/network/crowd.hpp"
#include "messages/wire/frame.hpp"

#include <boost/asio/steady_timer.hpp>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::bench {

/// Returns true if `@jindou/client` tries again after this SENDACK.
bool is_temporary(const wire::sendack_frame& f);

/// Waits a limited time until the node has trimmed its log and erased the rows.
/// Returns the bytes that the store then uses.
double settled_store_bytes(const chat_options& options);

/// The read marks, the reactions and the periodic syncs of the users of the
/// chat benchmark. Marks go to the client API if the node does not take them on
/// the connections.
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

  void on_notice(std::uint32_t user, const wire::recv_frame& f);

  /// Returns false unless `f` is the response to marks.
  bool on_sendack(const wire::sendack_frame& f);

  /// The marks that are not sent yet, and the calls without a response.
  std::size_t unfinished() const {
    return unreported_.size() + commands_.size() + unanswered_;
  }

  std::uint64_t rejected() const {
    return rejected_;
  }

  void begin_run();
  void end_run(double seconds, report& to) const;

  /// The connections of the online users.
  crowd* connections = nullptr;

private:
  using response_fun = std::function<void(std::string_view body)>;

  struct job {
    http_call call;
    std::int64_t planned_ns = 0;
    /// Only reads have it.
    response_fun then = {};
  };

  struct sent_marks {
    std::uint32_t user = 0;
    std::string body;
    std::int64_t planned_ns = 0;
  };

  struct device {
    report_pace marks;
    /// True while a command with marks has no SENDACK.
    bool reporting = false;
    std::string cursor;
    /// The group whose receipts the user sees, as `channel_fields` names it.
    std::string open_group;
    receipt_pace receipts;
  };
  struct lane;

  void sync_due_users();
  void read_feed(std::uint32_t user, const std::string& chat);
  void plan_report(std::uint32_t user);
  void report_due_marks();
  void send_marks(std::uint32_t user, std::string body);
  void post(std::uint32_t user, std::string path, std::string body,
            response_fun then = {});
  void dispatch();
  void finish(const job& done, std::string_view body);

  client::thread_kit& kit_;
  const chat_options& options_;
  std::function<void(const std::string&)> on_fault_;
  boost::asio::steady_timer timer_;
  std::map<std::uint32_t, device> devices_;
  sync_plan syncs_;
  /// For each user, the last received message of each chat.
  std::map<std::uint32_t, std::map<std::string, std::uint32_t>> unreported_;
  /// The users with unreported marks, by the time of their next report.
  std::multimap<std::int64_t, std::uint32_t> due_;
  /// The commands without a SENDACK. Their numbers are above those of messages.
  std::map<std::uint32_t, sent_marks> commands_;
  std::uint32_t last_command_ = 1U << 31;
  bool node_takes_commands_ = true;
  /// For each user and chat, the position in the feed of reactions.
  std::map<std::pair<std::uint32_t, std::string>, reaction_pace> feeds_;
  std::vector<std::unique_ptr<lane>> lanes_;
  std::deque<lane*> free_; // in turn, so that the server closes none as idle
  std::deque<job> waiting_;
  std::size_t unanswered_ = 0;
  std::uint64_t rejected_ = 0;
  // of the current run
  histogram latency_;
  histogram command_latency_;
  double marks_ = 0;
  double reactions_ = 0;
  double notices_ = 0;
};

} // namespace jindou::bench

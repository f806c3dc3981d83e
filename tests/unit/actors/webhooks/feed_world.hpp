#pragma once

#include "actors/services/log_feeds/log_positions.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/edit_options.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <deque>
#include <map>
#include <set>

namespace jindou::actors::webhooks {

/// A fixture that runs one feed (the sender of one kind of webhook) against the
/// fake logs of two Raft groups, a fake back end and a fake clock.
class feed_world : public testing::Test, private node_port {
protected:
  using json = nlohmann::json;
  using texts = std::vector<std::string>;

  feed_world();
  ~feed_world() override;

  /// Appends a message from user `ann` to the log of `group`. Tests identify it
  /// by `number`, its `client_msg_no`.
  logged_message& store(group_id group, std::string number,
                        channel_key to = {channel_type::person, "ann@ben"});

  /// Edits a message. Unlike a real edit, this also changes its `number`, so
  /// that tests can tell the versions apart.
  void edit(logged_message& x, std::string number);

  /// Deletes messages of one group with one log entry.
  void remove(const std::vector<logged_message*>& messages);

  /// Returns the current state of the groups, as a node would read it at
  /// startup.
  std::vector<log_cursor> logs_now(hook which);

  /// Simulates a crash and a restart by replacing the webhook sender under test
  /// with `x`. Requests in flight are lost.
  void restart(std::unique_ptr<feed> x);

  /// Advances the clock by `ms` and runs all resulting work.
  void pass(std::int64_t ms);

  /// Runs `feed::settle` while the clock of the feed stands still. Returns
  /// "done", "postponed", or what lags.
  std::string settle();

  /// Lets the feed finish its work, and returns its reads in the next minute.
  std::size_t reads_while_idle() {
    pass(5'000);
    log_reads = 0;
    pass(60'000);
    return log_reads;
  }

  /// Returns the `client_msg_no` or the status text of everything that the back
  /// end accepted, in order.
  texts delivered() const;

  std::uint64_t count(counter x) const {
    return services.stats->value(x);
  }

  struct group_log {
    /// The entry with log index i is at position i - 1. An entry with sequence
    /// number 0 is not a message.
    std::deque<logged_message> entries = std::deque<logged_message>(2);
    std::map<std::string, std::string> values;
    std::map<change_number, const logged_message*> revised;
    bool led = true;
    /// The key is the log index.
    std::map<record::log_index, keyed::alert_row> announcements = {};
  };

  /// A special value for `status`. The request gets no response, and its
  /// callback is stored in `hanging`.
  static constexpr unsigned hang = 1;

  feed_services services;
  std::unique_ptr<feed> tested;
  std::int64_t now = 1'700'000'000'000;
  bool stopping = false;
  bool store_full = false;
  std::map<group_id, group_log> logs{{1, {}}, {2, {}}};
  std::map<std::string, std::set<std::string>> subscribers;
  /// The users who have muted every channel.
  std::vector<keyed::row_values> muted_rows;
  std::uint64_t list_version = 0;
  std::size_t list_reads = 0;
  std::size_t log_reads = 0;
  std::map<std::string, std::uint64_t> joined_ms;
  std::map<std::string, message_seq> hidden_to;
  /// The ids of the channels whose history is empty.
  std::set<std::string> purged;
  /// The status that the back end returns. A body with a string that starts
  /// with "bad" gets `status_of_bad` instead.
  unsigned status = 200;
  unsigned status_of_bad = 500;
  /// A larger body gets status 413.
  std::size_t body_bytes_max = SIZE_MAX;
  std::string answer_body;
  std::size_t requests = 0;
  std::vector<json> taken;
  std::vector<response_fun> hanging;

  void ask_applier(look_up_ptr query) override;
  void propose(propose_ptr records, reply_ptr<applied_list> answer) override;

private:
  void read_members(const fetch_members& x);
  void read_history(const history_request& x);
  void read_log(const log_page_request& x);
  const stored_message* find(const channel_key& in, message_seq seq);
  void check_readable(const fetch_readable& x);
  void read_revisions(const fetch_revisions& x);
  void revise(logged_message& x, std::size_t item);
  void post(const std::string& body, const response_fun& done);

  boost::asio::io_context io_{1};
  std::deque<std::string> numbers_;
  std::map<channel_key, std::uint32_t> channel_numbers_;
};

} // namespace jindou::actors::webhooks

#pragma once

#include "actors/http/webhooks/log_positions.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/edit_options.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <deque>
#include <map>
#include <set>

namespace jindou::actors::webhooks {

/// One feed between two logs, a back end and a clock that the test plays.
class feed_world : public testing::Test {
protected:
  using json = nlohmann::json;
  using texts = std::vector<std::string>;

  feed_world();

  /// Appends a message of `ann`; it is known by its client number.
  logged_message& store(group_id group, std::string number,
                        channel_key to = {channel_type::person, "ann@ben"});

  /// The groups as a start finds them.
  std::vector<log_cursor> logs_now(hook which);

  /// Replaces the feed as a crash does.
  void restart(std::unique_ptr<feed> x);

  /// Lets time pass, and all that follows from it.
  void pass(std::int64_t ms);

  /// Client numbers or entries of all that was taken, in its order.
  texts told() const;

  std::uint64_t count(counter x) const {
    return services.stats->value(x);
  }

  struct group_log {
    /// By index - 1; seq 0 is no message.
    std::deque<logged_message> entries = std::deque<logged_message>(2);
    std::map<std::string, std::string> values;
    bool led = true;
  };

  /// As a status: the request stays in `hanging`.
  static constexpr unsigned hang = 1;

  feed_services services;
  std::unique_ptr<feed> tested;
  std::int64_t now = 1'700'000'000'000;
  bool stopping = false;
  bool store_full = false;
  std::map<group_id, group_log> logs{{1, {}}, {2, {}}};
  std::map<std::string, std::set<std::string>> subscribers;
  std::uint64_t list_version = 0;
  std::size_t list_reads = 0;
  std::set<std::string, std::less<>> masters;
  /// A body with "bad" in it gets `status_of_bad`.
  unsigned status = 200;
  unsigned status_of_bad = 500;
  std::string answer_body;
  std::size_t requests = 0;
  std::vector<json> taken;
  std::vector<response_fun> hanging;

private:
  void read_log(const log_page_request& x);
  void post(const std::string& body, const response_fun& done);

  std::deque<std::function<void()>> tasks_;
  std::deque<std::string> numbers_;
};

} // namespace jindou::actors::webhooks

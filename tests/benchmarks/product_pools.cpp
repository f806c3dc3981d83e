#include "tests/benchmarks/product_pools.hpp"

#include "apps/bench/network/accounts.hpp"
#include "apps/bench/network/chat/chat_accounts.hpp"
#include "apps/bench/network/chat/chat_mix.hpp"
#include "apps/bench/network/idle.hpp"
#include "apps/node/node.hpp"
#include "configs/src/logging/logging.hpp"
#include "tests/benchmarks/bare_node.hpp"
#include "tests/benchmarks/chatting_session.hpp"

#include <filesystem>
#include <sstream>
#include <thread>

namespace jindou::bench {

namespace {

/// On a busy node, our client reports its marks about this often.
constexpr std::chrono::seconds report_interval{2};

class product_pools_load {
public:
  explicit product_pools_load(const product_pools_options& options)
      : options_(options), mix_(options.rate * 10, 1) {
    for (std::uint32_t i = 0; i < mix_.users(); ++i)
      if (chat_mix::is_online(i))
        sessions_.push_back(std::make_shared<chatting_session>(i, tally_, io_));
  }

  report run(std::string& fault) {
    if (fault = start(); !fault.empty())
      return {};
    if (fault = set_up(); fault.empty())
      measure();
    for (const auto& x : sessions_)
      node_->deliver(x->make_close());
    node_->stop();
    configs::stop_logging();
    std::error_code ignored;
    std::filesystem::remove_all(options_.data_dir, ignored);
    report_.benchmark = "pools_product";
    report_.options = {{"rate", std::to_string(options_.rate)},
                       {"users", std::to_string(sessions_.size())}};
    return std::move(report_);
  }

private:
  std::string start() {
    std::error_code ignored;
    if (std::filesystem::exists(options_.data_dir, ignored))
      return options_.data_dir
             + " already exists. Choose a directory that does not exist";
    auto chosen = whole_node_options(options_.data_dir);
    chosen.http.manager_token_on = false;
    chosen.client_api.addr = "127.0.0.1:0";
    chosen.moderation.on = true;
    if (!configs::start_logging(chosen.log, chosen.log_levels))
      return "cannot start logging";
    auto started = app::node::start(chosen);
    if (!started)
      return started.error().text;
    node_ = *std::move(started);
    return {};
  }

  /// `place` counts the words of `node::ports`.
  client::endpoint endpoint_at(std::size_t place) const {
    std::istringstream all{node_->ports()};
    std::string port;
    for (std::size_t i = 0; i <= place; ++i)
      std::getline(all, port, ' ');
    return {boost::asio::ip::address_v4::loopback(),
            static_cast<std::uint16_t>(std::stoi(port))};
  }

  /// Makes the groups, logs everybody in, and sends a message to each chat.
  std::string set_up() {
    const auto first = mix_.first_messages();
    if (auto fault
        = make_calls({"127.0.0.1", endpoint_at(4), {}}, group_calls(first));
        !fault.empty())
      return fault;
    std::uint64_t begun = 0;
    for (const auto& x : sessions_) {
      node_->deliver(x->make_login());
      if (++begun; !wait_until([&] { return tally_.logins + 256 > begun; }))
        return "the users did not log in";
    }
    if (!wait_until([&] { return tally_.logins == begun; }))
      return "the users did not log in";
    for (const auto& x : first)
      if (send(x); !wait_until([this] { return tally_.open < 64; }))
        return "the first messages were not acknowledged";
    for (const auto& x : sessions_)
      if (report_marks(*x); !wait_until([this] { return tally_.open < 1'000; }))
        return "the first marks were not acknowledged";
    return {};
  }

  template <class F>
  static bool wait_until(F holds) {
    for (const auto end = clock::now() + std::chrono::seconds{30}; !holds();) {
      if (clock::now() > end)
        return false;
      std::this_thread::sleep_for(std::chrono::milliseconds{1});
    }
    return true;
  }

  void send(const chat_event& x) {
    node_->deliver(sessions_[chat_mix::seat_of(x.user)]->make_message(
      channel_of(x), x.room.group));
  }

  void report_marks(chatting_session& x) {
    if (const auto marks = x.make_marks())
      node_->deliver(marks);
  }

  clock::duration next_pause() {
    return std::chrono::duration_cast<clock::duration>(
      std::chrono::duration<double>{mix_.pause(options_.rate)});
  }

  /// An open loop: the rates do not depend on the node.
  void keep_pace(std::chrono::milliseconds time) {
    const auto began = clock::now();
    auto due = began;
    std::size_t reports = 0;
    for (auto now = began; now < began + time; now = clock::now()) {
      for (; due < now; due += next_pause())
        if (const auto x = mix_.next(); x.what == chat_event::kind::message)
          send(x);
      for (; reports < (now - began) * sessions_.size() / report_interval;
           ++reports)
        report_marks(*sessions_[next_reporter_++ % sessions_.size()]);
      std::this_thread::sleep_for(std::chrono::milliseconds{1});
    }
  }

  double applier_seconds() const {
    return metric(fetch_page(endpoint_at(5), "/metrics"),
                  R"(jindou_busy_seconds_total{part="applier"})")
      .value_or(0);
  }

  void measure_run() {
    const auto busy_before = applier_seconds();
    const auto processor_before = process_seconds(0);
    const auto began = clock::now();
    tally_.messages = tally_.marks = tally_.notices = 0;
    keep_pace(options_.when.duration);
    const auto seconds
      = std::chrono::duration<double>{clock::now() - began}.count();
    const auto keep = [&](const char* name, const char* unit, double sum) {
      return report_.at(std::string{"pools_product."} + name, unit)
        .runs.emplace_back(sum / seconds);
    };
    const auto rate
      = keep("rate", "messages/s", static_cast<double>(tally_.messages));
    keep("marks", "marks/s", static_cast<double>(tally_.marks));
    keep("notices", "RECVs/s", static_cast<double>(tally_.notices));
    keep("processor", "cores", process_seconds(0) - processor_before);
    const auto busy = keep("applier", "cores", applier_seconds() - busy_before);
    report_.at("pools_product.ceiling", "messages/s")
      .runs.push_back(rate / busy);
  }

  void measure() {
    keep_pace(options_.when.warmup);
    for (unsigned i = 0; i < options_.when.runs; ++i)
      measure_run();
    wait_until([this] { return tally_.open == 0; });
    report_.faults = {{"rejected", tally_.rejected},
                      {"unanswered", static_cast<std::uint64_t>(tally_.open)}};
  }

  const product_pools_options& options_;
  chat_mix mix_;
  chat_tally tally_;
  no_io io_;
  std::vector<std::shared_ptr<chatting_session>> sessions_;
  std::size_t next_reporter_ = 0;
  std::unique_ptr<app::node> node_;
  report report_;
};

} // namespace

report run_product_pools(const product_pools_options& options,
                         std::string& fault) {
  return product_pools_load{options}.run(fault);
}

} // namespace jindou::bench

#include "tests/benchmarks/channel_pool.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/pools/channel/channel_directory.hpp"
#include "apps/bench/results/shared_histogram.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/scheduling/scheduler.hpp"
#include "tests/benchmarks/bare_node.hpp"
#include "tests/benchmarks/pool_driver.hpp"
#include "tests/benchmarks/quiet_session.hpp"

#include <caf/send.hpp>

#include <atomic>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace jindou::bench {

namespace {

applied_ptr applied_at_once(const propose& x, message_seq& last) {
  auto res = std::make_shared<applied_batch>();
  auto entries = std::make_shared<apply_item[]>(x.ends.size());
  res->request = x.request;
  for (std::uint32_t i = 0, begin = 0; i < x.ends.size(); begin = x.ends[i++]) {
    entries[i].record = {x.block, x.block->data() + begin, x.ends[i] - begin};
    auto& outcome = res->results.emplace_back();
    outcome.chan_no = 1;
    outcome.message_id = outcome.seq = ++last;
  }
  res->entries = std::move(entries);
  return res;
}

proposal_port::behavior_type bare_log(proposal_port::pointer,
                                      message_seq last) {
  return {[last](const propose_ptr& x) mutable {
    caf::anon_send(x->from, applied_at_once(*x, last));
  }};
}

class channel_pool_load final : driven_pool {
public:
  explicit channel_pool_load(const channel_pool_options& options)
      : options_(options), config_(make_bare_config()), system_(config_) {
    auto slots = std::make_shared<slot_map>(*make_bare_slots(system_));
    slots->groups.front().host = log_ = system_.spawn(bare_log, message_seq{0});
    scheduling::declare_service(caf::actor_cast<caf::strong_actor_ptr>(log_),
                                scheduling::job_kind::log_writer);
    services_->slots = std::move(slots);
    services_->stats = std::make_shared<metrics>();
    services_->ids = std::make_shared<id_generator>(1, 0);
    services_->now_ms = actors::steady_ms;
    services_->steady_ms = actors::steady_ms;
    services_->config.replace(whole_node_options({}));
    services_->is_system = [](std::string_view) { return false; };
    services_->push = [this](const push_delivery_ptr& x) {
      pushed_ += x->content.content->items.size();
      x->answer(errc::none);
    };
    services_->quarantine = [](const quarantine_row&) {}; // It is refused too.
    services_->build_chains();
    channels_ = actors::make_channel_directory(
      system_, services_->config->channel.queue_max, services_->stats,
      [this] { return services_; });
  }

  report run() {
    report res;
    res.benchmark = "pools_channel";
    res.options = {{"channels", std::to_string(options_.channels)},
                   {"window", std::to_string(options_.window)}};
    pool_driver driver{*this, options_.when, options_.window, options_.events};
    driver.run(res, res.benchmark, "events/s");
    driver.drain();
    res.faults
      = {{"refused", refused_}, {"not_pushed", driver.sent() - ended()}};
    for (const auto& x : channels_->close())
      caf::anon_send_exit(x.handle, caf::exit_reason::user_shutdown);
    caf::anon_send_exit(log_, caf::exit_reason::user_shutdown);
    end_bare_slots(*services_->slots);
    return res;
  }

private:
  std::uint64_t send(std::int64_t intended_ns) override {
    const auto number = next_++ % options_.channels;
    submit_batch batch;
    batch.from_uid = "u" + std::to_string(number);
    batch.channel_id = "p" + std::to_string(number);
    batch.channel = {channel_type::person,
                     stored_channel_id(batch.from_uid, batch.channel_id,
                                       channel_type::person)};
    batch.from = sender_;
    auto& item = batch.items.emplace_back();
    item.client_msg_no = "number-of-the-client";
    item.payload = payload_;
    const auto key = actors::directory_key(batch.channel);
    const auto ended = [this, intended_ns](const channel_batch& x, errc e) {
      const auto& done = std::get<submit_batch>(x).items.front();
      if (e != errc::none || done.verdict != errc::none)
        ++refused_;
      else if (done.seq % 8 == 0) // The histogram must not be the load.
        times_.add(0, static_cast<std::uint64_t>(now_ns() - intended_ns));
    };
    channels_->deliver(
      key, std::make_shared<channel_delivery>(std::move(batch), 1, ended));
    return 1;
  }

  std::uint64_t ended() const override {
    return pushed_ + refused_;
  }

  histogram take_times() override {
    return times_.take();
  }

  const channel_pool_options& options_;
  std::string payload_ = std::string(128, 'x');
  no_io io_;
  session_ptr sender_ = std::make_shared<quiet_session>(1, io_);
  shared_histogram times_;
  std::atomic<std::uint64_t> pushed_{0};
  std::atomic<std::uint64_t> refused_{0};
  std::uint64_t next_ = 0;
  configs::node_config config_;
  caf::actor_system system_;
  std::shared_ptr<actors::channel_services> services_
    = std::make_shared<actors::channel_services>();
  proposal_port log_;
  std::shared_ptr<actors::channel_directory> channels_;
};

} // namespace

report run_channel_pool(const channel_pool_options& options) {
  return channel_pool_load{options}.run();
}

} // namespace jindou::bench

#include "apps/bench/network/chat/chat.hpp"

#include "apps/bench/network/chat/chat_accounts.hpp"
#include "apps/bench/network/chat/chat_features.hpp"
#include "apps/bench/network/chat/chat_mix.hpp"
#include "apps/bench/network/chat/chat_reads.hpp"
#include "apps/bench/network/chat/chat_usage.hpp"
#include "apps/bench/network/crowd.hpp"
#include "apps/bench/network/idle.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>
#include <unordered_map>
#include <utility>

namespace jindou::bench {

namespace {

constexpr std::uint64_t chat_p99_max_ns = 50'000'000;
constexpr std::size_t fill_window = 128;
constexpr std::uint64_t messages_per_reaction = 20;

class chat_load final : public conductor::player {
public:
  explicit chat_load(const chat_options& options)
      : options_(options),
        mix_(options.users, options.seed),
        reads_(kit_, options, [this](const std::string& why) { fail(why); }),
        features_(kit_, options, [this](const auto& why) { fail(why); }),
        pace_(kit_.io),
        fill_(mix_.first_messages()) {
    // nop
  }

  report run(std::string& fault) {
    set_up();
    report all;
    if (fault_.empty())
      all = measure_fixed_rate();
    fault = fault_; // a later one does not spoil the figures of the fixed rate
    if (fault_.empty() && options_.steps > 0)
      search(all);
    all.benchmark = "chat";
    all.options.emplace_back("users", std::to_string(options_.users));
    all.options.emplace_back("rate", std::to_string(options_.rate));
    all.options.emplace_back("seed", std::to_string(options_.seed));
    all.faults = {{"unanswered_or_lost", flights_.size()},
                  {"doubled_or_damaged", wrong_},
                  {"refused", refused_},
                  {"failed_logins", reads_.closed},
                  {"unanswered_reads", reads_.unanswered},
                  {"empty_reads", reads_.empty},
                  {"unanswered_marks", features_.unfinished()},
                  {"rejected_marks", features_.rejected()}};
    if (fault != fault_)
      all.faults.emplace_back("search ended by " + fault_, 1);
    return all;
  }

  void begin_run() override {
    for (auto* x :
         {&ack_, &recv_, &direct_recv_, &late_, &reads_.history, &reads_.login})
      x->clear();
    messages_ = 0;
    features_.begin_run();
    began_ = usage_of(options_);
    own_began_ = process_seconds(0);
  }

  std::string end_run(double seconds) override {
    const auto keep = [this](const char* name, const char* unit, double x) {
      phase_.at(std::string{"chat."} + name, unit).runs.push_back(x);
    };
    const auto own = (process_seconds(0) - own_began_) / seconds;
    keep("sent", "messages/s", messages_ / seconds);
    keep("delivered", "RECVs/s", static_cast<double>(recv_.count()) / seconds);
    usage_of(options_).report_since(began_, seconds, messages_, phase_);
    keep("generator", "% of a core", 100 * own);
    features_.end_run(seconds, phase_);
    keep("ack.p90", "ms", static_cast<double>(ack_.quantile(0.9)) / 1e6);
    std::uint64_t worst = 0;
    for (const auto& [name, x] : {std::pair{"chat.ack", &ack_},
                                  {"chat.recv", &recv_},
                                  {"chat.recv_one_to_one", &direct_recv_},
                                  {"chat.history", &reads_.history},
                                  {"chat.login", &reads_.login}}) {
      phase_.add_quantiles(name, *x);
      worst = std::max(worst, x->quantile(0.99));
    }
    phase_.add_quantiles("chat.generator_late", late_);
    // A server that stalls through a whole run leaves no latency to count.
    fast_runs_ += ack_.count() > 0 && worst < chat_p99_max_ns ? 1 : 0;
    generator_behind_ = own > 0.9 || late_.quantile(0.99) > chat_p99_max_ns / 2;
    return std::to_string(rate_) + " messages/s, highest P99 "
           + std::to_string(worst / 1'000'000) + " ms";
  }

  void stop_sending() override {
    rate_ = 0;
  }

  bool drained() const override {
    return flights_.empty() && reads_.unanswered == 0
           && features_.unfinished() == 0;
  }

private:
  /// A SEND that is not yet acknowledged and delivered to everybody.
  struct flight {
    std::int64_t planned_ns = 0;
    std::size_t left = 0; // RECVs, and the SENDACK
    /// The sum of the missing receivers. It shows if one got two RECVs and
    /// another got none.
    std::uint32_t missing = 0;
    /// If true, the next receiver reacts to the message.
    bool gets_reaction = false;
    chat_event event;
    retry_timer retry;
  };

  void fail(const std::string& why) {
    fault_ = why;
    kit_.io.stop();
  }

  // -- the phases -------------------------------------------------------------

  /// Logs everybody in, and sends one message to every chat and group.
  void set_up() {
    if (fault_ = make_chat_accounts(options_, mix_, fill_); !fault_.empty())
      return;
    std::vector<std::string> online;
    for (std::uint32_t i = 0; i < mix_.users(); ++i) {
      if (chat_mix::is_online(i))
        online.push_back(chat_uid(i));
      if (chat_mix::is_online(i) && options_.watching)
        fill_.push_back(mix_.watch_of(i));
    }
    crowd::events events;
    events.on_ready = [this] { fill(fill_.size(), now_ns()); };
    events.on_fault = [this](const std::string& why) { fail(why); };
    events.on_recv = [this](client::im_connection& link,
                            const wire::recv_frame& f) { on_recv(link, f); };
    events.on_sendack = [this](const wire::sendack_frame& f) { on_sendack(f); };
    crowd_ = std::make_unique<crowd>(kit_, options_.http, options_.server,
                                     std::move(online), std::move(events));
    for (const auto& x : options_.peers)
      crowd_->add_server(x.server);
    features_.connections = crowd_.get();
    crowd_->start();
    kit_.io.run();
    ping_due_ns_ = options_.like_our_client() ? INT64_MAX : now_ns();
  }

  /// `left` messages were incomplete at the time `progress_ns`.
  void fill(std::size_t left, std::int64_t progress_ns) {
    const auto now = now_ns();
    for (; !fill_.empty() && flights_.size() < fill_window; fill_.pop_back())
      send(fill_.back(), now);
    const auto still = fill_.size() + flights_.size() + features_.unfinished();
    if (still == 0)
      return kit_.io.stop();
    if (now - progress_ns > 30'000'000'000)
      return fail("the first messages were not acknowledged and delivered");
    at_time(now + 5'000'000, [this, still, left, now, progress_ns] {
      fill(still, still < left ? now : progress_ns);
    });
  }

  report measure_fixed_rate() {
    if (!options_.store)
      return measure(options_.rate, options_.when);
    const auto bytes = settled_store_bytes(options_);
    const auto stored = stored_;
    auto res = measure(options_.rate, options_.when);
    res.at("chat.store_per_message", "bytes")
      .runs.push_back((settled_store_bytes(options_) - bytes)
                      / static_cast<double>(stored_ - stored));
    return res;
  }

  report measure(std::uint64_t rate, const plan& when) {
    await_webhooks(options_);
    reads_.connect();
    phase_ = {};
    fast_runs_ = 0;
    rate_ = rate;
    due_ns_ = now_ns();
    conductor leader{kit_, when, *this};
    leader.start();
    keep_pace();
    kit_.io.restart();
    kit_.io.run();
    phase_.at("chat.webhook_lag", "s").runs.push_back(webhook_lag(options_));
    return std::move(phase_);
  }

  void search(report& to) {
    auto when = options_.when;
    rate_search rates;
    rates.note(options_.rate, 2 * fast_runs_ > when.runs && drained());
    auto by_generator = generator_behind_;
    when.runs = 1;
    when.warmup /= 4;
    when.drain_max *= 6; // an overload leaves a backlog
    for (unsigned i = 0; i < options_.steps && fault_.empty(); ++i) {
      const auto rate = rates.next();
      if (rate == 0 || !drained())
        break;
      // Under overload, a server may refuse work. That fails only the step.
      const auto refused = std::pair{refused_, reads_.closed};
      measure(rate, when);
      rates.note(rate, fast_runs_ == 1 && drained()
                         && refused == std::pair{refused_, reads_.closed});
      std::tie(refused_, reads_.closed) = refused;
      if (rates.failed == rate)
        by_generator = generator_behind_;
    }
    to.at("chat.highest_rate", "messages/s")
      .runs.push_back(static_cast<double>(rates.passed));
    const auto* const limit = by_generator ? "generator" : "server";
    to.options = {{"too_high", std::to_string(rates.failed)},
                  {"limited_by", rates.failed == 0 ? "steps" : limit}};
  }

  // -- sending ----------------------------------------------------------------

  void at_time(std::int64_t ns, std::function<void()> then) {
    pace_.expires_at(clock::time_point{std::chrono::nanoseconds{ns}});
    pace_.async_wait([then = std::move(then)](boost::system::error_code ec) {
      if (!ec)
        then();
    });
  }

  void keep_pace() {
    if (rate_ == 0)
      return;
    const auto now = now_ns();
    while (due_ns_ <= now) {
      late_.add(static_cast<std::uint64_t>(now_ns() - due_ns_));
      if (const auto e = mix_.next(); !options_.only_one_to_one)
        play(e, due_ns_);
      else if (e.what == chat_event::kind::message)
        send(mix_.one_to_one(), due_ns_);
      due_ns_ += static_cast<std::int64_t>(
        1e9 * mix_.pause(static_cast<double>(rate_)));
    }
    constexpr std::int64_t heartbeat_ns = 60'000'000'000;
    for (; ping_due_ns_ <= now; ping_due_ns_ += heartbeat_ns / options_.users)
      crowd_->link(pings_++ % options_.users).ping();
    at_time(std::min(due_ns_, ping_due_ns_), [this] { keep_pace(); });
  }

  void play(const chat_event& e, std::int64_t planned_ns) {
    if (e.what == chat_event::kind::login)
      return reads_.visit(chat_uid(e.user), planned_ns);
    if (options_.without_large_groups && e.what == chat_event::kind::message
        && e.room.group && e.room.last - e.room.first >= 100)
      return;
    if (e.what != chat_event::kind::history)
      return send(e, planned_ns);
    reads_.read_history(e, planned_ns);
  }

  void send(const chat_event& e, std::int64_t planned_ns) {
    const auto stored = e.what == chat_event::kind::message;
    const auto to = chat_mix::receivers(e);
    flights_.emplace(++last_,
                     flight{planned_ns,
                            to.size() + 1,
                            std::accumulate(to.begin(), to.end(), 0U),
                            stored && ++stored_ % messages_per_reaction == 0
                              && options_.reactions,
                            e,
                            {kit_.io, options_.http.retries}});
    messages_ += stored ? 1 : 0;
    transmit(last_, e);
  }

  void transmit(std::uint32_t seq, const chat_event& e) {
    const auto stored = e.what == chat_event::kind::message;
    const auto watch = e.what == chat_event::kind::watch;
    const auto number = "m" + std::to_string(seq);
    const auto channel = watch ? "____system" : channel_of(e);
    const auto payload = watch ? watch_payload(e) : payload_of(number, !stored);
    wire::send_frame f;
    f.flags.no_persist = !stored;
    f.flags.red_dot = stored;
    f.client_seq = seq;
    f.client_msg_no = number;
    f.channel_id = channel;
    f.channel_type = e.room.group && !watch ? 2 : 1;
    f.payload = payload;
    auto& link = crowd_->link(chat_mix::seat_of(e.user));
    link.send(f);
    link.flush();
  }

  // -- receiving --------------------------------------------------------------

  void on_sendack(const wire::sendack_frame& f) {
    if (features_.on_sendack(f))
      return;
    if (f.reason == 1)
      return arrive(f.client_seq, 0, ack_);
    if (const auto i = flights_.find(f.client_seq);
        i != flights_.end() && is_temporary(f)
        && i->second.retry.repeat(
          [this, seq = i->first, e = i->second.event] { transmit(seq, e); }))
      return;
    ++refused_;
    flights_.erase(f.client_seq);
  }

  void on_recv(client::im_connection& link, const wire::recv_frame& f) {
    if (f.from_uid.empty())
      return features_.on_notice(number_in(link.who().uid), f);
    // Only a sample is decrypted, so that the generator stays cheap.
    if (recv_.count() % 16 == 0) {
      const auto plain = link.open(f);
      if (!plain
          || as_text(*plain) != payload_of(f.client_msg_no, f.flags.no_persist))
        ++wrong_;
    }
    const auto number = number_in(f.client_msg_no);
    const auto user = number_in(link.who().uid);
    const auto i = flights_.find(number);
    if (i != flights_.end() && f.channel_type == 1)
      direct_recv_.add(
        static_cast<std::uint64_t>(now_ns() - i->second.planned_ns));
    if (i != flights_.end() && !f.flags.no_persist)
      features_.on_message(user, f,
                           std::exchange(i->second.gets_reaction, false));
    arrive(number, user, recv_);
  }

  void arrive(std::uint32_t number, std::uint32_t user, histogram& times) {
    const auto i = flights_.find(number);
    if (i == flights_.end()) {
      ++wrong_;
      return;
    }
    times.add(static_cast<std::uint64_t>(now_ns() - i->second.planned_ns));
    i->second.missing -= user;
    if (--i->second.left > 0)
      return;
    wrong_ += i->second.missing == 0 ? 0 : 1;
    flights_.erase(i);
  }

  const chat_options& options_;
  client::thread_kit kit_;
  chat_mix mix_;
  chat_reads reads_;
  chat_features features_;
  boost::asio::steady_timer pace_;
  std::vector<chat_event> fill_;
  std::unique_ptr<crowd> crowd_;
  std::unordered_map<std::uint32_t, flight> flights_;
  std::uint32_t last_ = 0;
  std::uint32_t pings_ = 0;
  std::uint64_t stored_ = 0;
  std::uint64_t wrong_ = 0;
  std::uint64_t refused_ = 0;
  std::string fault_;
  // of the current rate
  report phase_;
  std::uint64_t rate_ = 0;
  std::int64_t due_ns_ = 0;
  std::int64_t ping_due_ns_ = 0;
  unsigned fast_runs_ = 0;
  // of the current run
  histogram ack_;
  histogram recv_;
  histogram direct_recv_;
  histogram late_;
  double messages_ = 0;
  double own_began_ = 0;
  server_usage began_;
  bool generator_behind_ = false;
};

} // namespace

report run_chat(chat_options options, std::string& fault) {
  if (!options.like_our_client())
    return chat_load{options}.run(fault);
  std::uint64_t retries = 0;
  options.http.retries = options.client_api.retries = &retries;
  for (auto& x : options.peers)
    x.client_api.retries = &retries;
  auto res = chat_load{options}.run(fault);
  res.at("chat.retries", "in total").runs = {static_cast<double>(retries)};
  return res;
}

} // namespace jindou::bench

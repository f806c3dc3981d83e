#include "actors/chat/push/service/providers/push_sender.hpp"

#include "actors/basics/http_client/curl_connection.hpp"
#include "actors/basics/log.hpp"
#include "actors/basics/net/public_addresses.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/basics/synchronized.hpp"
#include "actors/chat/push/service/providers/credentials.hpp"
#include "actors/chat/push/service/providers/http2_client.hpp"
#include "actors/chat/push/service/providers/push_bodies.hpp"
#include "actors/chat/push/service/providers/response_table.hpp"
#include "actors/chat/push/service/providers/web_encryption.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/metrics/metrics.hpp"

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <random>
#include <sched.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace jindou::actors::device_push::providers {

namespace {

void report_sender_exception(const std::exception& e) {
  log().error("[push-http-exception] the thread that calls the push providers "
              "has caught an exception and continues: {}",
              e.what());
}

/// The calling thread then interrupts no other one. Its long time slice lets a
/// thread that wakes up interrupt it, also on Linux 6.12 and later. It keeps
/// its full share of the processor, because a smaller share would also apply
/// against other programs. A failure costs only latency.
void give_way_to_waking_threads() {
  // The first version of Linux's `sched_attr`, which glibc 2.36 lacks.
  struct {
    std::uint32_t size = 48;
    std::uint32_t policy = SCHED_BATCH;
    std::uint64_t flags = 0;
    std::int32_t nice = ::nice(0);
    std::uint32_t priority = 0;
    std::uint64_t slice_ns = 20'000'000;
    std::uint64_t deadline = 0;
    std::uint64_t period = 0;
  } attributes;
  ::syscall(SYS_sched_setattr, 0, &attributes, 0);
}

/// RFC 8292 asks a sender to reuse its token, so that a push service can cache
/// the check of the signature.
using shared_vapid_tokens = synchronized<vapid_tokens>;

template <class Settings>
bool has_same_key(const std::optional<Settings>& x,
                  const std::optional<Settings>& y) {
  return x && y && x->key == y->key;
}

} // namespace

class push_sender::worker {
public:
  worker(std::shared_ptr<metrics> stats, std::function<std::int64_t()> now_ms,
         std::size_t web_connections, std::size_t fcm_connections,
         std::shared_ptr<shared_vapid_tokens> vapid)
      : stats_(std::move(stats)),
        now_ms_(std::move(now_ms)),
        vapid_(std::move(vapid)),
        web_pool_(dial_with(web_hosts_), web_connections),
        fcm_pool_(dial_with(fcm_hosts_), fcm_connections + 1) {
    // nop
  }

  worker(const worker&) = delete;

  ~worker() {
    loop_.stop();
  }

  void start(scheduling::busy_time_ptr time) {
    loop_.start(
      "push-http", [this] { return step(); }, report_sender_exception,
      std::move(time));
    // The encryption and the TLS handshakes for a large group can fill a core,
    // and must not delay SENDs.
    loop_.entrance()(give_way_to_waking_threads);
  }

  executor entrance() const {
    return loop_.entrance();
  }

  void use(provider_settings x) {
    if (!has_same_key(x.fcm, settings_.fcm))
      fcm_token_.reject(fcm_token_.current(now_s()));
    production_.use(x.apns, x.trust);
    sandbox_.use(x.apns_sandbox, x.trust);
    web_pool_.retire_connections();
    fcm_pool_.retire_connections();
    settings_ = std::move(x);
  }

  void send(push_job job, outcome_fun done) {
    const auto at = job.to.at;
    const auto x
      = std::make_shared<attempt>(attempt{std::move(job), std::move(done)});
    auto& apple = x->job.to.sandbox ? sandbox_ : production_;
    if (at == service::webpush && settings_.web)
      send_web(x, *settings_.web);
    else if (at == service::apns && apple.settings)
      send_apns(x, apple);
    else if (at == service::fcm && settings_.fcm)
      send_fcm(x);
    else
      x->done({.reason = "the provider is off"});
  }

  /// Counts the running requests, if there are several workers.
  const std::shared_ptr<std::atomic<std::size_t>> web_requests
    = std::make_shared<std::atomic<std::size_t>>(0);

private:
  struct attempt {
    push_job job;
    outcome_fun done;
  };
  using attempt_ptr = std::shared_ptr<attempt>;
  using response = outbound::response;
  using request_ptr = std::shared_ptr<outbound::http_request>;

  struct apns_environment {
    http2_client client;
    std::optional<apns_settings> settings = {};
    apns_token token = {};

    void use(const std::optional<apns_settings>& x, tls_context_ptr trust) {
      if (!has_same_key(x, settings) || x->key_id != settings->key_id)
        token = {};
      settings = x;
      client.reconnect(std::move(trust));
    }
  };

  std::int64_t now_s() const {
    return now_ms_() / 1'000;
  }

  request_ptr request_to(outbound::url to, std::string_view type,
                         std::string body) const {
    auto res = std::make_shared<outbound::http_request>();
    res->to = std::move(to);
    res->proxy = settings_.proxy;
    res->headers = {"Content-Type: " + std::string{type}};
    res->body = std::move(body);
    res->deadline_ms = steady_ms() + request_ms_max;
    res->response_bytes_max = 4 << 10;
    return res;
  }

  outcome judge(const attempt& x, const response& y) {
    return outcome_of(x.job, y, std::uniform_real_distribution{}(random_));
  }

  void send_web(const attempt_ptr& x, const web_settings& with) {
    const auto to = with.hosts.check(x->job.to.token);
    if (!to) {
      stats_->add(counter::push_addresses_refused);
      return x->done({.reason = "the endpoint " + std::string{to.error()}});
    }
    const auto& page = x->job.to.page.empty() ? with.page : x->job.to.page;
    auto body = encrypt_for(x->job.to, web_push_text(x->job.what, page));
    if (body.empty())
      return x->done({.reason = "the ids are too long, or a key is invalid"});
    auto request = request_to(*to, "application/octet-stream", std::move(body));
    request->headers.insert(
      request->headers.end(),
      {"TTL: " + std::to_string(push_lifetime_s), "Urgency: high",
       "Content-Encoding: aes128gcm",
       "Authorization: " + vapid_->lock()->authorization(with, *to, now_s())});
    // With a proxy, the node connects only to the proxy.
    if (!request->proxy)
      request->may_connect = [more = with.private_networks](const sockaddr& y) {
        return may_reach(y, more);
      };
    web_pool_.add({request, [this, x](const response& y) {
                     if (y.address_refused)
                       stats_->add(counter::push_addresses_refused);
                     x->done(judge(*x, y));
                   }});
  }

  void send_apns(const attempt_ptr& x, apns_environment& at) {
    const auto& [to, what] = std::tie(x->job.to, x->job.what);
    if (to.token.find_first_not_of("0123456789abcdefABCDEF")
        != std::string::npos)
      return x->done({.reason = "the token does not consist of hex digits"});
    const auto& topics = at.settings->topics;
    const auto& topic = to.topic.empty() ? topics.front() : to.topic;
    if (std::ranges::count(topics, topic) == 0)
      return x->done({.reason = "the app is no longer in push.apns-topic"});
    auto request = request_to(at.settings->address, "application/json",
                              apns_body(to, what));
    const auto& token = at.token.current(*at.settings, now_s());
    request->to.target += to.token;
    request->headers.push_back("authorization: bearer " + token);
    request->headers.push_back("apns-topic: " + topic);
    for (auto& [name, value] : apns_headers(what, now_s()))
      request->headers.push_back(name.append(": ").append(value));
    at.client.send(
      std::move(*request), [this, x, &at, token](const response& y) {
        auto res = judge(*x, y);
        if (res.next == action::renew && !at.token.renew(token, now_s()))
          res.next = action::drop;
        x->done(std::move(res));
      });
  }

  void send_fcm(const attempt_ptr& x) {
    if (fcm_token_.begin_request(now_s()))
      fcm_pool_.add(
        {request_to(settings_.fcm->token_address,
                    "application/x-www-form-urlencoded",
                    fcm_token::request_body(*settings_.fcm, now_s())),
         [this](const response& y) { on_fcm_token(y); }});
    if (fcm_token_.is_requested() && fcm_token_.current(now_s()).empty())
      awaiting_token_.push_back(x);
    else
      post_to_fcm(x);
  }

  void on_fcm_token(const response& x) {
    if (!fcm_token_.on_response(x, now_s()))
      stats_->add(counter::push_credentials_failed);
    for (const auto& one : std::exchange(awaiting_token_, {}))
      post_to_fcm(one);
  }

  void post_to_fcm(const attempt_ptr& x) {
    const auto token = fcm_token_.current(now_s());
    if (token.empty() || !settings_.fcm)
      return x->done(judge(*x, {.failure = fcm_token_.failure()}));
    auto request = request_to(settings_.fcm->send_address, "application/json",
                              fcm_body(x->job.to, x->job.what, now_s()));
    request->headers.push_back("Authorization: Bearer " + token);
    fcm_pool_.add({request, [this, x, token](const response& y) {
                     auto res = judge(*x, y);
                     if (res.next == action::renew)
                       fcm_token_.reject(token);
                     x->done(std::move(res));
                   }});
  }

  outbound::connection_pool::dial_fun dial_with(outbound::host_memory& host) {
    return [this, &host](const outbound::url&) {
      return make_connection(runner_, host, settings_.trust);
    };
  }

  std::int64_t step() {
    // The pools come first, because they start transfers.
    const auto now_ms = steady_ms();
    return std::min({web_pool_.step(now_ms), fcm_pool_.step(now_ms),
                     runner_.step(now_ms), production_.client.step(now_ms),
                     sandbox_.client.step(now_ms)});
  }

  std::shared_ptr<metrics> stats_;
  std::function<std::int64_t()> now_ms_;
  provider_settings settings_;
  std::minstd_rand random_{std::random_device{}()};
  std::shared_ptr<shared_vapid_tokens> vapid_;
  fcm_token fcm_token_;
  std::vector<attempt_ptr> awaiting_token_;
  /// Clients choose the hosts of Web Push, so all of them share one memory.
  outbound::host_memory web_hosts_;
  outbound::host_memory fcm_hosts_;
  // Each of these uses the previous ones until it is destroyed.
  event_loop loop_;
  outbound::transfer_runner runner_{loop_};
  outbound::connection_pool web_pool_;
  outbound::connection_pool fcm_pool_;
  apns_environment production_{http2_client{loop_}};
  apns_environment sandbox_{http2_client{loop_}};
};

push_sender::push_sender(
  const provider_settings& settings, const std::shared_ptr<metrics>& stats,
  const std::function<std::int64_t()>& now_ms, std::size_t connections,
  const std::vector<scheduling::busy_time_ptr>& threads) {
  const auto n = std::clamp<std::size_t>(connections, 1, threads.size());
  const auto vapid = std::make_shared<shared_vapid_tokens>();
  for (std::size_t i = 0; i < n; ++i)
    workers_.push_back(std::make_unique<worker>(
      stats, now_ms, (connections + n - 1 - i) / n, connections, vapid));
  use(settings);
  for (std::size_t i = 0; i < n; ++i)
    workers_[i]->start(threads[i]);
}

push_sender::~push_sender() = default;

/// The thread with the fewest Web Push requests has a free connection, if any
/// thread has one.
send_fun push_sender::entrance() const {
  struct way {
    worker* to;
    executor run;
    std::shared_ptr<std::atomic<std::size_t>> web_requests;
  };
  std::vector<way> all;
  all.reserve(workers_.size());
  for (const auto& x : workers_)
    all.push_back({x.get(), x->entrance(), x->web_requests});
  return [all](push_job job, outcome_fun done) {
    auto by = all.begin();
    if (all.size() > 1 && job.to.at == service::webpush) {
      by = std::ranges::min_element(
        all, {}, [](const way& x) { return x.web_requests->load(); });
      ++*by->web_requests;
      done = [count = by->web_requests, f = std::move(done)](const outcome& x) {
        --*count;
        f(x);
      };
    }
    by->run([to = by->to, x = std::move(job), f = std::move(done)]() mutable {
      to->send(std::move(x), std::move(f));
    });
  };
}

void push_sender::use(const provider_settings& settings) const {
  for (const auto& x : workers_)
    x->entrance()([to = x.get(), settings] { to->use(settings); });
}

} // namespace jindou::actors::device_push::providers

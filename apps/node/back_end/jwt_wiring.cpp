#include "apps/node/back_end/jwt_wiring.hpp"

#include "actors/basics/http_client/curl_connection.hpp"
#include "actors/basics/http_client/transfer_runner.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/inspection/alerts/jwt_alerts.hpp"
#include "apps/node/back_end/jwt_files.hpp"
#include "apps/node/back_end/stored_key_set.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/start/demo_secrets.hpp"
#include "configs/src/command_line.hpp"
#include "configs/src/resources.hpp"
#include "messages/basics/try.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::int64_t key_fetch_ms_max = 10'000;

void report_jwt_exception(const std::exception& e) {
  spdlog::error("[jwt-exception] the thread that verifies JWTs has caught an "
                "exception and continues: {}",
                e.what());
}

/// A redirect is an error, because only the configured address is trusted.
result<actors::jwt::key_list, std::string>
key_set_in(const actors::outbound::response& x) {
  if (x.status != 200)
    return x.summary();
  auto res = actors::jwt::parse_key_set(x.body);
  if (!res)
    return "the response is no usable key set: " + res.error();
  return res;
}

void use_key_files(actors::jwt::verifier& to, const jwt_files& files) {
  if (files.secrets)
    to.use_secrets(*files.secrets);
  if (files.public_keys)
    to.use_public_keys(*files.public_keys);
}

/// `of` is a weak pointer, because the verifier holds the metrics.
void add_jwt_gauges(metrics& to,
                    const std::weak_ptr<actors::jwt::verifier>& of) {
  to.gauge("jindou_jwt_keys",
           "Number of secrets and public keys with which this node verifies "
           "JWTs.",
           "", [of] {
             const auto x = of.lock();
             return x ? static_cast<double>(x->key_count()) : 0;
           });
  to.gauge("jindou_jwt_key_fetches_failing",
           "Requests to jwt.jwks-url that have failed since the last good one.",
           "", [of] {
             const auto x = of.lock();
             return x ? static_cast<double>(x->failed_fetches()) : 0;
           });
  for (std::size_t i = 0; i < actors::jwt::rejection_count; ++i) {
    const auto cause = static_cast<actors::jwt::rejection>(i);
    to.gauge("jindou_jwt_rejections_total",
             "Logins and client API calls that failed while JWT login was on. "
             "The label cause says why, for example expired.",
             "cause=\"" + std::string{name_of(cause)} + '"', [of, cause] {
               const auto x = of.lock();
               return x ? static_cast<double>(x->count_of(cause)) : 0;
             });
  }
}

} // namespace

/// The thread that checks signatures and fetches the key set.
class jwt_login::worker {
public:
  explicit worker(const option_values& x) : stored_(x) {
    // nop
  }

  worker(const worker&) = delete;

  ~worker() {
    loop_.stop();
  }

  actors::executor entrance() const {
    return loop_.entrance();
  }

  void start(actors::jwt::verifier& to, const jwt_files& files) {
    verifier_ = &to;
    trust_ = files.trust;
    request_.to = files.key_set_url.value_or(actors::outbound::url{});
    request_.headers = {"Accept: application/jwk-set+json, application/json"};
    if (auto last = files.key_set_url ? stored_.load() : std::nullopt)
      to.use_public_keys(*std::move(last));
    loop_.start(
      "jwt",
      [this] {
        // The verifier comes first, because it starts transfers.
        const auto wait_ms = verifier_->step();
        return std::min(wait_ms, runner_.step(actors::steady_ms()));
      },
      report_jwt_exception);
  }

  /// Keeps the previous CA certificates if `trust` is null.
  void fetch_again(actors::tls_context_ptr trust) {
    entrance()([this, x = std::move(trust)] {
      trust_ = x ? x : trust_;
      verifier_->fetch_soon();
    });
  }

  void fetch() {
    request_.deadline_ms = actors::steady_ms() + key_fetch_ms_max;
    connection_ = make_connection(runner_, host_, trust_);
    connection_->exchange(request_,
                          [this](const actors::outbound::response& x) {
                            connection_->close();
                            on_response(x);
                          });
  }

private:
  void on_response(const actors::outbound::response& x) {
    auto set = key_set_in(x);
    if (set)
      stored_.save(x.body);
    verifier_->on_fetched(std::move(set));
  }

  stored_key_set stored_;
  actors::jwt::verifier* verifier_ = nullptr;
  actors::tls_context_ptr trust_;
  actors::outbound::http_request request_;
  actors::outbound::host_memory host_;
  // Each of these uses the previous one until it is destroyed.
  actors::event_loop loop_;
  actors::outbound::transfer_runner runner_{loop_};
  std::shared_ptr<actors::outbound::connection> connection_;
};

jwt_login::jwt_login() = default;
jwt_login::~jwt_login() = default;

result<void, start_error> jwt_login::open(actors::jwt::verifier_parts parts) {
  if (!uses_jwt(*parts.config))
    return {};
  auto files = read_jwt_files(parts.config->jwt);
  if (files.error)
    return start_error{configs::exit_config, files.error->text};
  worker_ = std::make_unique<worker>(*parts.config);
  parts.run = worker_->entrance();
  if (files.key_set_url)
    parts.fetch_keys = [by = worker_.get()] { by->fetch(); };
  verifier_ = std::make_shared<actors::jwt::verifier>(std::move(parts));
  use_key_files(*verifier_, files);
  worker_->start(*verifier_, files);
  return {};
}

result<void, start_error> jwt_login::reload(const option_values& chosen) const {
  if (!worker_)
    return {};
  auto files = read_jwt_files(chosen.jwt);
  for (const auto& text : jwt_secret_warnings(chosen.jwt.secret_file))
    spdlog::warn("[option-doubtful] {}", text);
  use_key_files(*verifier_, files);
  worker_->fetch_again(std::move(files.trust));
  if (files.error)
    return start_error{configs::exit_config, files.error->text};
  return {};
}

void jwt_login::describe(member_profile& to, const option_values& x) const {
  if (!verifier_)
    return;
  const auto add = [&](std::string_view option, bool secrets) {
    const auto keys = verifier_->keys(secrets);
    to.options.push_back(
      actors::inspection::jwt_keys_entry(option, keys.size(), digest_of(keys)));
  };
  if (!x.jwt.secret_file.empty())
    add("jwt.secret-file", true);
  if (!x.jwt.jwks_file.empty())
    add("jwt.jwks-file", false);
  if (!x.jwt.jwks_url.empty())
    add("jwt.jwks-url", false);
}

void jwt_login::close() {
  worker_ = nullptr;
  verifier_ = nullptr;
}

result<void, start_error> node::impl::open_jwt_login() {
  TRY(demo_secret, prepare_demo_secrets(*config_));
  demo_secret_ = std::move(demo_secret);
  actors::jwt::verifier_parts x;
  x.config = config_;
  x.stats = stats_;
  x.memory_limit = configs::memory_limit(*config_);
  x.now_ms = [clock = replicas_->ages()] { return clock->external_ms(); };
  x.steady_ms = actors::steady_ms;
  // The pools exist before the first login, and until the last one has ended.
  x.is_system = [this](std::string_view uid) {
    return channel_services_->is_system(uid);
  };
  auto res = jwt_.open(std::move(x));
  add_jwt_gauges(*stats_, jwt_.verifier());
  watch_->add_rules([of = std::weak_ptr{jwt_.verifier()}] {
    const auto y = of.lock();
    return actors::inspection::failing_key_fetches(y ? y->failed_fetches() : 0);
  });
  watch_->add_rules([host = replicas_->host()] {
    return actors::inspection::differing_jwt_keys(*host->snapshot());
  });
  return res;
}

} // namespace jindou::app

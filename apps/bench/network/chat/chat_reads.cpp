#include "apps/bench/network/chat/chat_reads.hpp"

#include "apps/bench/network/idle.hpp"
#include "apps/cli/connection/im_connection.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <thread>
#include <utility>

namespace jindou::bench {

double webhook_lag(const chat_options& options) {
  if (!options.monitor)
    return 0;
  const auto page = fetch_page(*options.monitor, "/metrics");
  double lag = 0;
  for (const std::string x : {"msg.notify", "msg.offline", "user.onlinestatus"})
    lag = std::max(
      lag, metric(page, "jindou_webhook_lag_seconds{event=\"" + x + "\"}")
             .value_or(0));
  return lag;
}

void await_webhooks(const chat_options& options) {
  const auto until = clock::now() + std::chrono::seconds{60};
  while (webhook_lag(options) > 0 && clock::now() < until)
    std::this_thread::sleep_for(std::chrono::milliseconds{200});
}

struct chat_reads::lane final : http_lane::owner {
  explicit lane(chat_reads& reads)
      : self(reads),
        http(reads.kit_.io,
             reads.options_.like_our_client()
               ? reads.options_.client_api_of(reads.lanes_.size())
               : reads.options_.http,
             *this) {
    // nop
  }

  void on_open() override {
    self.free_.push_back(this);
    self.dispatch();
  }

  void on_answer(std::string_view body) override {
    self.finish(current, body);
    on_open();
  }

  void on_fault(const std::string& why) override {
    self.on_fault_(why);
  }

  chat_reads& self;
  http_lane http;
  job current;
};

struct chat_reads::visitor final : client::im_connection::listener {
  visitor(chat_reads& reads, std::string user, std::int64_t planned)
      : self(reads),
        uid(std::move(user)),
        retry(reads.kit_.io, reads.options_.http.retries),
        planned_ns(planned) {
    // nop
  }

  void start() {
    link = std::make_unique<client::im_connection>(self.kit_, *this);
    link->start(self.options_.server_of(number_in(uid)),
                login_of(self.options_.http, uid));
  }

  void on_login(std::uint8_t reason) override {
    if (reason != 1)
      return; // the server closes the connection
    logged_in = true;
    auto call
      = self.read_of(uid, "uid", "/conversation/sync", R"({"msg_count":10)");
    self.waiting_.push_back({std::move(call), planned_ns, uid});
    self.dispatch();
  }

  void on_sendack(const wire::sendack_frame&) override {
    // sends nothing
  }

  void on_recv(const wire::recv_frame& f) override {
    link->acknowledge(f);
  }

  void on_closed(std::string_view) override {
    if (!logged_in && retry.repeat([this] { start(); }))
      return;
    ++self.closed;
    if (logged_in)
      return; // the response to the sync ends the visit
    --self.unanswered;
    boost::asio::post(self.kit_.io,
                      [&all = self.visitors_, user = uid] { all.erase(user); });
  }

  chat_reads& self;
  std::string uid;
  retry_timer retry;
  std::unique_ptr<client::im_connection> link;
  std::int64_t planned_ns;
  bool logged_in = false;
};

chat_reads::chat_reads(client::thread_kit& kit, const chat_options& options,
                       std::function<void(const std::string&)> on_fault)
    : kit_(kit), options_(options), on_fault_(std::move(on_fault)) {
  // nop
}

chat_reads::~chat_reads() = default;

void chat_reads::connect() {
  while (lanes_.size() < 32)
    lanes_.emplace_back(std::make_unique<lane>(*this))->http.connect();
}

/// The manager API needs the user in the field `field`.
http_call chat_reads::read_of(const std::string& uid, const std::string& field,
                              const std::string& path,
                              const std::string& fields) const {
  if (options_.like_our_client())
    return call_as(options_.http, uid, path, fields + "}");
  return {path, fields + ",\"" + field + R"(":")" + uid + "\"}"};
}

void chat_reads::read_history(const chat_event& e, std::int64_t planned_ns) {
  auto call = read_of(chat_uid(e.user), "login_uid", "/channel/messagesync",
                      channel_fields(e) + R"(,"limit":20)");
  ++unanswered;
  waiting_.push_back({std::move(call), planned_ns, {}});
  dispatch();
}

void chat_reads::visit(const std::string& uid, std::int64_t planned_ns) {
  auto& x = visitors_[uid];
  if (x)
    return; // the latency of the previous visit shows this overload
  ++unanswered;
  x = std::make_unique<visitor>(*this, uid, planned_ns);
  x->start();
}

void chat_reads::dispatch() {
  if (free_.empty() || waiting_.empty())
    return;
  auto* x = free_.front();
  free_.pop_front();
  x->current = std::move(waiting_.front());
  waiting_.pop_front();
  x->http.post(x->current.call);
}

void chat_reads::finish(const job& done, std::string_view body) {
  --unanswered;
  if (body.find(R"("message_seq":)") == std::string_view::npos)
    ++empty;
  (done.visitor.empty() ? history : login)
    .add(static_cast<std::uint64_t>(now_ns() - done.planned_ns));
  visitors_.erase(done.visitor);
}

} // namespace jindou::bench

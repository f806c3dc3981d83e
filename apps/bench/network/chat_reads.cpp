#include "apps/bench/network/chat_reads.hpp"

#include "apps/client/connection/im_connection.hpp"

#include <utility>

namespace jindou::bench {

struct chat_reads::lane final : http_lane::owner {
  explicit lane(chat_reads& reads)
      : self(reads), http(reads.kit_.io, reads.options_.http, *this) {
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
  visitor(chat_reads& reads, std::int64_t planned)
      : self(reads), link(reads.kit_, *this), planned_ns(planned) {
    // nop
  }

  void on_login(std::uint8_t reason) override {
    if (reason != 1)
      return on_closed("login refused");
    const auto& uid = link.who().uid;
    auto body = R"({"msg_count":10,"uid":")" + uid + "\"}";
    self.waiting_.push_back(
      {{"/conversation/sync", std::move(body)}, planned_ns, uid});
    self.dispatch();
  }

  void on_sendack(const wire::sendack_frame&) override {
    // sends nothing
  }

  void on_recv(const wire::recv_frame& f) override {
    link.acknowledge(f);
  }

  void on_closed(std::string_view why) override {
    self.on_fault_(link.who().uid + ": " + std::string{why});
  }

  chat_reads& self;
  client::im_connection link;
  std::int64_t planned_ns;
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

void chat_reads::read_history(http_call call, std::int64_t planned_ns) {
  ++unanswered;
  waiting_.push_back({std::move(call), planned_ns, {}});
  dispatch();
}

void chat_reads::visit(const std::string& uid, std::int64_t planned_ns) {
  auto& x = visitors_[uid];
  if (x)
    return; // the latency of the previous visit shows this overload
  ++unanswered;
  x = std::make_unique<visitor>(*this, planned_ns);
  x->link.start(options_.server,
                {uid, token_of(options_.http, uid), "bench-" + uid});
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

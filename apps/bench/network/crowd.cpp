#include "apps/bench/network/crowd.hpp"

#include "apps/bench/network/web_format.hpp"
#include "apps/cli/words.hpp"

#include <algorithm>
#include <iostream>
#include <sys/resource.h>

namespace jindou::bench {

namespace {

constexpr std::size_t logins_at_once = 64;

// The times of `@jindou/client`.
constexpr std::chrono::seconds web_ack_delay{2};
constexpr std::chrono::seconds web_ping_interval{10};

} // namespace

struct crowd::member final : client::im_connection::listener {
  member(crowd& owner, const std::string& user)
      : self(owner),
        uid(user),
        server(owner.servers_[owner.members_.size() % owner.servers_.size()]),
        retry(owner.kit_.io, owner.access_.retries),
        ack_timer(owner.kit_.io),
        ping_timer(owner.kit_.io) {
    // nop
  }

  void start() {
    link = std::make_unique<client::im_connection>(self.kit_, *this);
    link->start(server, login_of(self.access_, uid));
    web = dynamic_cast<const web_format*>(link->who().format.get());
  }

  void delay_ping() {
    ping_timer.expires_after(web_ping_interval);
    ping_timer.async_wait([this](boost::system::error_code ec) {
      if (ec)
        return;
      link->ping();
      delay_ping();
    });
  }

  void delay_acks() {
    ack_timer.expires_after(web_ack_delay);
    ack_timer.async_wait([this](boost::system::error_code ec) {
      if (!ec)
        link->send_waiting();
    });
  }

  void on_login(std::uint8_t reason) override {
    logged_in = reason == 1;
    if (logged_in && web != nullptr)
      delay_ping();
    if (logged_in || !retry.has_attempts())
      self.on_login(reason, uid);
  }

  void on_sendack(const wire::sendack_frame& f) override {
    if (web != nullptr)
      delay_ping();
    if (self.events_.on_sendack)
      self.events_.on_sendack(f);
  }

  void on_recv(const wire::recv_frame& f) override {
    if (self.events_.on_recv)
      self.events_.on_recv(*link, f);
    link->acknowledge(f);
    if (web != nullptr && !f.flags.no_persist && web->waiting_acks() == 1)
      delay_acks();
  }

  void on_closed(std::string_view why) override {
    if (logged_in || !retry.repeat([this] { start(); }))
      self.events_.on_fault(uid + ": " + std::string{why});
  }

  crowd& self;
  const std::string& uid;
  client::endpoint server;
  retry_timer retry;
  std::unique_ptr<client::im_connection> link;
  bool logged_in = false;
  /// Null for the binary protocol, which needs none of the timers.
  const web_format* web = nullptr;
  boost::asio::steady_timer ack_timer;
  boost::asio::steady_timer ping_timer;
};

crowd::crowd(client::thread_kit& kit, const http_access& access,
             client::endpoint server, std::vector<std::string> uids, events who)
    : kit_(kit),
      access_(access),
      servers_{server},
      uids_(std::move(uids)),
      events_(std::move(who)) {
  // nop
}

crowd::~crowd() = default;

void crowd::start() {
  members_.reserve(uids_.size());
  for (std::size_t i = 0; i < std::min(logins_at_once, uids_.size()); ++i)
    start_next();
}

client::im_connection& crowd::link(std::size_t i) {
  return *members_[i]->link;
}

void crowd::start_next() {
  if (members_.size() == uids_.size())
    return;
  members_.push_back(std::make_unique<member>(*this, uids_[members_.size()]));
  members_.back()->start();
}

void crowd::on_login(std::uint8_t reason, const std::string& uid) {
  if (reason != 1)
    return events_.on_fault(
      uid + ": login refused: " + std::string{client::reason_name(reason)});
  ++logged_in_;
  if (logged_in_ % 1'000 == 0)
    std::cerr << logged_in_ << " of " << uids_.size() << " logged in"
              << std::endl;
  if (logged_in_ == uids_.size())
    return events_.on_ready();
  start_next();
}

std::string allow_sockets(std::size_t n) {
  rlimit limit{};
  getrlimit(RLIMIT_NOFILE, &limit);
  auto wanted = static_cast<rlim_t>(n) + 64;
  if (limit.rlim_cur >= wanted)
    return {};
  limit.rlim_cur = std::min(wanted, limit.rlim_max);
  setrlimit(RLIMIT_NOFILE, &limit);
  if (limit.rlim_cur < wanted)
    return "only " + std::to_string(limit.rlim_cur)
           + " open files are allowed here (ulimit -Hn)";
  return {};
}

} // namespace jindou::bench

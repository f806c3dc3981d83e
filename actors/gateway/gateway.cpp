#include "actors/gateway/gateway.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/net/websocket/upgraded_socket.hpp"
#include "actors/gateway/close_waves.hpp"
#include "actors/gateway/io_loop.hpp"
#include "actors/gateway/listener.hpp"

#include <utility>

namespace jindou::actors {

gateway::gateway(gateway_options options)
    : state_(std::make_shared<gateway_state>(std::move(options))) {
  // nop
}

gateway::~gateway() {
  stop_accepting();
  join(std::chrono::milliseconds{0});
}

std::string gateway::start() {
  auto& options = state_->options;
  if (!options.deliver || !options.next_message_id || !options.stats)
    return "deliver, next_message_id and stats must be given";
  if (auto wrong = read_proxies(); !wrong.empty())
    return wrong;
  if (has_tls())
    if (auto wrong = reload_certificates(); !wrong.empty())
      return wrong;
  for (std::size_t i = 0; i < state_->threads(); ++i)
    loops_.push_back(std::make_shared<io_loop>(state_));
  if (auto wrong = open_all(); !wrong.empty()) {
    listeners_.clear();
    loops_.clear();
    return wrong;
  }
  for (std::size_t i = 0; i < loops_.size(); ++i)
    loops_[i]->start(i);
  for (auto& x : listeners_)
    x->start();
  const std::lock_guard guard{adopting_mx_};
  adopting_ = true;
  return {};
}

std::string gateway::read_proxies() {
  auto& chosen = state_->config();
  auto trusted = address_list::parse(chosen.trusted_proxies);
  if (!trusted)
    return "trusted-proxies: " + trusted.error();
  auto header_required = address_list::parse(chosen.proxy_header_required);
  if (!header_required)
    return "proxy-header-required: " + header_required.error();
  state_->proxies = *std::move(trusted);
  state_->proxies.add(*header_required);
  state_->header_required = *std::move(header_required);
  return {};
}

std::string gateway::open_all() {
  if (state_->options.config->node.receive_move)
    return {};
  auto& chosen = state_->config();
  auto wrong = open({false, false}, chosen.tcp_addr);
  if (wrong.empty())
    wrong = open({true, false}, chosen.ws_addr);
  if (wrong.empty())
    wrong = open({false, true}, chosen.tls_addr);
  if (wrong.empty())
    wrong = open({true, true}, chosen.wss_addr);
  return wrong;
}

std::string gateway::open(listener_kind kind, const std::string& address) {
  if (address.empty())
    return {};
  listeners_.push_back(std::make_shared<listener>(loops_, kind));
  return listeners_.back()->open(address);
}

bool gateway::has_tls() const {
  return uses_gateway_certificate(*state_->options.config);
}

tls_context_ptr gateway::certificate() const {
  return state_->tls();
}

std::string gateway::reload_certificates() {
  if (!has_tls())
    return {};
  auto& chosen = state_->config();
  auto fresh = load_tls(chosen.tls_cert_file, chosen.tls_key_file);
  if (!fresh)
    return fresh.error();
  auto validity = validity_of(**fresh);
  if (validity.over)
    log().warn("[gateway-certificate-over] certificate '{}' expired on {}. "
               "Clients will reject it. Renew it and send SIGHUP to the node.",
               chosen.tls_cert_file, validity.until);
  else
    log().info("[gateway-certificate] certificate '{}' is valid until {}",
               chosen.tls_cert_file, validity.until);
  state_->use(*std::move(fresh));
  return {};
}

std::string gateway::address_of(listener_kind kind) const {
  for (auto& x : listeners_)
    if (x->kind() == kind)
      return x->address();
  return {};
}

std::string gateway::tcp_address() const {
  return address_of({false, false});
}

std::string gateway::ws_address() const {
  return address_of({true, false});
}

std::string gateway::tls_address() const {
  return address_of({false, true});
}

std::string gateway::wss_address() const {
  return address_of({true, true});
}

std::size_t gateway::connection_count() const {
  return state_->gate.count();
}

/// The kind has no TLS even if the socket has. The TLS handshake is over, so
/// the connection waits for its login with its CONNECT.
bool gateway::adopt(upgraded_socket x) {
  const auto rest = std::make_shared<upgraded_socket>(std::move(x));
  const std::lock_guard guard{adopting_mx_};
  return !adopting_
         || loops_[adopted_++ % loops_.size()]->adopt(
           std::move(rest->socket), rest->peer, {.websocket = true}, rest);
}

void gateway::check_input(reply_ptr<bool> done) {
  /// The last thread that drops it responds.
  struct finding {
    ~finding() {
      to->answer(has_rest.load());
    }

    reply_ptr<bool> to;
    std::atomic<bool> has_rest{false};
  };

  const auto shared = std::make_shared<finding>();
  shared->to = std::move(done);
  const std::lock_guard guard{adopting_mx_};
  if (adopting_)
    for (auto& x : loops_)
      x->check_input([shared] { shared->has_rest = true; });
}

void gateway::stop_accepting() {
  std::unique_lock guard{adopting_mx_};
  adopting_ = false;
  guard.unlock();
  for (auto& x : listeners_)
    x->stop();
  listeners_.clear();
}

void gateway::stop_reading() {
  for (auto& x : loops_)
    x->stop_reading();
}

void gateway::close_in_waves(std::chrono::milliseconds time,
                             const std::function<bool()>& serves) {
  auto next = std::chrono::steady_clock::now();
  for (auto left = close_waves{connection_count(), time}.count();
       left > 1 && serves(); --left) {
    for (auto& x : loops_)
      x->close_wave(left);
    next += close_waves::pause;
    state_->gate.wait_until_empty(next);
  }
  for (auto& x : loops_)
    x->close_wave(1);
}

void gateway::close_all(wire::reason why, std::string_view text,
                        std::chrono::milliseconds linger) {
  for (auto& x : loops_)
    x->close_all(why, std::string{text}, linger);
}

bool gateway::join(std::chrono::milliseconds deadline) {
  auto all_gone = state_->gate.wait_until_empty(std::chrono::steady_clock::now()
                                                + deadline);
  stop_accepting();
  for (auto& x : loops_)
    x->stop();
  loops_.clear();
  return all_gone;
}

} // namespace jindou::actors

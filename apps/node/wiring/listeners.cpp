// The listeners of a node: sockets for clients, HTTP for back ends, metrics.

#include "actors/basics/net/websocket/upgraded_socket.hpp"
#include "actors/chat/files/api/file_addresses.hpp"
#include "apps/node/backup/backup_scheduler.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/start/banner/told_address.hpp"
#include "apps/node/wiring/files/disk_wiring.hpp"
#include "apps/node/wiring/files/file_wiring.hpp"
#include "apps/node/wiring/users/erasure_options.hpp"
#include "messages/dialects.hpp"
#include "messages/scheduling/scheduler.hpp"
#include "storage/store_health.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>

namespace jindou::app {

result<void, start_error> node::impl::read_manager_token() {
  if (!needs_manager_token(*config_))
    return {};
  operation_token_ = given_manager_token(*config_);
  if (operation_token_.empty()) {
    auto file = manager_token_file(*config_);
    auto token = secret_of(file);
    if (!token)
      return token.error();
    token_file_ = file.path;
    // An HTTP header cannot carry leading blanks.
    operation_token_ = token->substr(token->find_first_not_of(" \t"));
  }
  if (config_->http.manager_token_on)
    token_ = operation_token_;
  return {};
}

actors::gateway_options node::impl::gateway_options_of() {
  actors::gateway_options x;
  x.config = config_;
  x.files_max = files_.clients;
  x.default_threads = io_threads_;
  x.node = replicas_->node();
  x.boot = replicas_->boot();
  x.senders = senders_;
  x.deliver = [this](const user_delivery_ptr& d) { deliver(d); };
  x.ready_actors = scheduling::client_io_options(*system_);
  x.busy_times = loop_times_.gateway;
  x.next_message_id
    = [this, now = cluster_clock()] { return ids_->next(now()); };
  x.stats = stats_;
  x.memory = memory_;
  x.traces = traces_;
  x.user_events = user_events_;
  return x;
}

actors::http::route_addresses node::impl::addresses() const {
  auto& from = config_->gateway;
  auto with_ip = [&, machine = machine_ip()](const std::string& addr) {
    auto told = told_address(addr, from.external_ip, machine);
    if (has_rule(*config_, dialect_rule::route_has_request_host))
      return told; // /route uses it only for a request without a host.
    if (told != addr && from.external_ip.empty())
      spdlog::info("[route-address] the listener on {} is advertised by /route "
                   "as {}. Set gateway.external-ip to change that address.",
                   addr, told);
    if (reaches_nobody(told))
      spdlog::warn("[route-unreachable] /route returns {}, which clients "
                   "cannot connect to. Set gateway.external-ip.",
                   told);
    return told;
  };
  actors::http::route_addresses x;
  x.tcp = from.external_tcp_addr.empty() ? with_ip(gateway_->tcp_address())
                                         : from.external_tcp_addr;
  x.ws = from.external_ws_addr.empty()
           ? "ws://" + with_ip(gateway_->ws_address())
           : from.external_ws_addr;
  x.wss = from.external_wss_addr;
  if (x.wss.empty() && !gateway_->wss_address().empty())
    x.wss = "wss://" + with_ip(gateway_->wss_address());
  x.intranet_tcp = from.intranet_tcp_addr;
  return x;
}

namespace {

/// Returns the URL of the client API, with the host that /route would name.
std::string client_api_url(const option_values& x, std::uint16_t port) {
  return (x.client_api.tls_on ? "https://" : "http://")
         + told_address(with_port(x.client_api.addr, port),
                        x.gateway.external_ip, machine_ip());
}

/// Returns a folder of static files that is installed with this program.
std::string shared_folder(const std::string& name) {
  std::error_code unreadable;
  auto self = std::filesystem::read_symlink("/proc/self/exe", unreadable);
  return (self.parent_path().parent_path() / "share/jindou" / name).string();
}

std::int64_t restore_time_ns(const local_replicas& x) {
  return static_cast<std::int64_t>(x.lineage().restored_at) * 1'000'000;
}

std::vector<node_id> member_ids(const raft_snapshot& status) {
  std::vector<node_id> res;
  res.reserve(status.members.size());
  for (const auto& x : status.members)
    res.push_back(x.listed.node());
  return res;
}

} // namespace

std::string why_console_is_off(const option_values& config) {
  if (!config.console.on)
    return "the web console is off. Set console.on = true to turn it on";
  if (config.console.remote_on
      || configs::is_loopback(*configs::parse_address(config.monitor.addr)))
    return {};
  return "the web console is off, because monitor.addr is not a loopback "
         "address. Set console.remote-on = true to turn it on";
}

actors::http::console_parts node::impl::console_parts_of() {
  actors::http::console_parts x;
  x.why_off = why_console_is_off(*config_);
  x.folder = shared_folder("console");
  x.files_source = [this] {
    return actors::http::download_folder_of(config_->files, client_api_url_);
  };
  // HTTP starts before the shell port and stops before it.
  x.has_shell = [this] { return built_ && shells_ != nullptr; };
  x.role_of = [this](const std::string& secret) {
    using actors::http::console_role;
    const auto role = shells_->commands().role_of(secret);
    if (!role)
      return console_role::none;
    if (role == actors::inspection::role::moderate)
      return console_role::moderate;
    return role == actors::inspection::role::operate ? console_role::operate
                                                     : console_role::look;
  };
  x.operates = [this](const std::string& secret, std::string_view line) {
    return shells_->commands().operates(secret, line);
  };
  x.run = [this](const actors::http::console_command& command,
                 reply_ptr<std::string> answer) {
    shells_->ask(
      {.secret = command.secret, .who = command.who, .line = command.line},
      std::move(answer), command.writes_until);
  };
  std::error_code unreadable;
  if (x.why_off.empty()
      && !std::filesystem::exists(x.folder + "/index.html", unreadable))
    spdlog::info("[console-missing] {} has no index.html, so the web console "
                 "has no pages. Run scripts/build-console.sh in the source "
                 "tree, and restart the node.",
                 x.folder);
  return x;
}

/// Returns the folder of the demo page. Its calls also work without its files.
std::string node::impl::find_demo() {
  std::error_code unreadable;
  auto folder = shared_folder("demo");
  demo_there_ = std::filesystem::exists(folder + "/index.html", unreadable);
  if (demo_there_)
    return folder;
  spdlog::warn(
    "[demo-missing] demo.on is set, but {} has no index.html, so the demo page "
    "is not served. Run scripts/build-demo.sh in the source tree to create it.",
    folder);
  return folder;
}

namespace {

actors::http::member_response
ask_member(const std::shared_ptr<actors::inspection::shell_relay>& relay,
           node_id node, const std::string& line) {
  return [relay, number = relay->ask(node, line)](
           bool give_up) -> std::optional<std::string> {
    if (!give_up && !relay->is_answered(number))
      return std::nullopt;
    return relay->take(number).value_or("");
  };
}

/// Shape: `configs` has checked the address.
std::pair<std::string, std::uint16_t> ip_and_port(const std::string& address) {
  const auto x = configs::parse_address(address);
  return {x->ip, x->port};
}

} // namespace

actors::http::node_functions node::impl::node_functions_of() {
  actors::http::node_functions x;
  x.sessions = sessions_;
  x.online = online_;
  x.watches = notices_.watches;
  // systemd does not get the reason of a move, or it would wait for its end.
  x.ready = [this] {
    auto why = not_ready();
    return why.empty() ? move_->not_ready() : why;
  };
  x.healthy = [this] {
    return stopping_ ? std::string{"stopping"}
                     : replicas_->condition().broken();
  };
  x.stalled = [this] {
    return !stopping_
           && (http_probe_->stalled(limits::request_deadline)
               || replicas_->hangs()->last()->needs_restart());
  };
  x.lacks = [this] {
    auto words = replicas_->health().lacks.load();
    return words ? *words : std::string{};
  };
  x.look_for_file = std::bind_front(&node_files::look_for, user_files_);
  x.note_new_upload
    = std::bind_front(&node_files::note_new_upload, user_files_);
  x.data_holders = [this, host = peers_ ? replicas_->host() : nullptr] {
    return data_holders(host.get(), replicas_->node());
  };
  x.begin_backup = std::bind_front(ask_for_backup, backups_);
  x.backup_state
    = [this] { return backup_json(backup_status_->manual_state()); };
  if (shell_relay_)
    x.ask_member = std::bind_front(ask_member, shell_relay_);
  return x;
}

actors::http::http_options node::impl::http_options_of() {
  actors::http::http_options x;
  x.config = config_;
  std::tie(x.api_address, x.api_port) = ip_and_port(config_->http.addr);
  std::tie(x.monitor_address, x.monitor_port)
    = ip_and_port(config_->monitor.addr);
  x.actions = actions_;
  x.cluster_id = replicas_->first_handshake().cluster_id;
  x.restored_at_ns = restore_time_ns(*replicas_);
  // Who reads no answer leaves time for what comes behind HTTP in a stop.
  x.times.stop = std::min(x.times.stop, ms(config_->node.shutdown_time) / 2);
  x.version = configs::version;
  x.own_id = replicas_->node();
  if (member_)
    x.members = [this] { return member_ids(*replicas_->host()->snapshot()); };
  x.connections_max = files_.api;
  x.monitor_connections_max = files_.monitor;
  x.manager_token = token_;
  x.operation_token = operation_token_;
  x.tokens = tokens_;
  x.jwt = jwt_.verifier();
  x.move = move_;
  x.files = file_status_;
  x.words = words_.shared();
  x.push = push_.shared();
  if (!config_->node.receive_move)
    x.addresses = addresses();
  if (config_->demo.on)
    x.demo_folder = find_demo();
  x.counters = stats_;
  x.memory = memory_;
  x.traces = traces_;
  x.user_events = user_events_;
  x.port = port_.get();
  x.node = node_functions_of();
  x.node.settle = settle_for_http(built_, shells_);
  if (member_)
    x.node.missing = [this] {
      return member_->with_reasons(replicas_->host()->snapshot()->missing);
    };
  return x;
}

result<void, start_error> node::impl::open_links() {
  if (!peers_)
    return {};
  if (auto ok = replicas_->settle(config_); !ok)
    return ok;
  auto relay = shell_relay_ = std::make_shared<actors::inspection::shell_relay>(
    replicas_->node(), peers_->sender());
  peers_->subscribe(peer::service::shell,
                    {[relay](const peer::link_state& x) { relay->on_link(x); },
                     [relay](const peer::batch& x) { relay->on_batch(x); }});
  peers_->subscribe(peer::service::secrets, joining_->receiver());
  member_ = std::make_unique<cluster_member>(config_, *replicas_, peers_);
  member_->advertise(back_end_, jwt_, push_);
  return member_->open();
}

namespace {

/// `x` has the options of the manager API.
auto open_client_api(actors::http::http_options x, actors::gateway& gateway) {
  const auto& chosen = *x.config;
  const auto address = configs::parse_address(chosen.client_api.addr);
  std::tie(x.api_address, x.api_port) = std::tie(address->ip, address->port);
  x.for_clients = true;
  x.demo_client_api = client_api_url(chosen, address->port);
  x.times.header = ms(chosen.gateway.connect_timeout);
  x.times.idle = std::min(x.times.idle, ms(chosen.gateway.conn_idle_time));
  if (chosen.client_api.tls_on)
    x.certificate = [&gateway] { return gateway.certificate(); };
  if (!chosen.node.public_url.empty())
    x.adopt_socket = std::bind_front(&actors::gateway::adopt, &gateway);
  return actors::http::serve_client_api(x);
}

/// `x` has the options of the manager API.
auto open_moderators(actors::http::http_options x, std::size_t connections) {
  const auto address = configs::parse_address(x.config->console.moderator_addr);
  std::tie(x.monitor_address, x.monitor_port)
    = std::tie(address->ip, address->port);
  x.for_moderators = true;
  x.monitor_connections_max = connections;
  return actors::http::serve_moderators(x);
}

} // namespace

/// The client API opens first, because the chat page needs its port.
result<void, start_error> node::impl::open_listeners() {
  const auto disk
    = open_disk_files(user_files_->for_disk(file_status_, files_.transfers,
                                            backup_space_, log_inlet_),
                      *port_, replicas_->host()->snapshot()->members.size());
  if (!disk)
    return disk.error();
  disk_files_ = *disk;
  gateway_ = std::make_unique<actors::gateway>(gateway_options_of());
  if (auto why = gateway_->start(); !why.empty())
    return start_error{1, why};
  auto options = http_options_of();
  options.console = console_parts_of();
  options.disk = disk_files_;
  options.before_send = user_services_->before_send;
  if (!config_->client_api.addr.empty() && !config_->node.receive_move) {
    auto of_clients = options;
    of_clients.connections_max = files_.client_api;
    of_clients.demo_folder = shared_folder("demo");
    of_clients.threads = loop_times_.client_api;
    of_clients.veto = user_services_->veto;
    auto listener = open_client_api(std::move(of_clients), *gateway_);
    if (!listener)
      return start_error{1, listener.error()};
    client_api_ = *std::move(listener);
    client_api_url_ = client_api_url(*config_, client_api_->api_port());
  }
  options.demo_client_api = client_api_url_;
  if (!config_->console.moderator_addr.empty()) {
    auto listener = open_moderators(options, files_.moderators);
    if (!listener)
      return start_error{1, listener.error()};
    moderators_ = *std::move(listener);
  }
  options.demo_secret = demo_secret_;
  options.threads = {loop_times_.manager_api};
  auto http = actors::http::serve_api(options);
  if (!http)
    return start_error{1, http.error()};
  http_ = *std::move(http);
  return {};
}

std::string node::impl::ports() const {
  return fmt::format("{} {} {} {} {} {} {} {}", gateway_->tcp_address(),
                     gateway_->ws_address(), gateway_->tls_address(),
                     gateway_->wss_address(), http_->api_port(),
                     http_->monitor_port(), shells_ ? shells_->port() : 0,
                     client_api_ ? client_api_->api_port() : 0);
}

} // namespace jindou::app

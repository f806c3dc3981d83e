#include "apps/node/cluster/cluster_member.hpp"

#include "actors/inspection/alerts/cluster/cluster_copy.hpp"
#include "apps/node/cluster/member_wiring.hpp"
#include "apps/node/cluster/peer_tls.hpp"
#include "apps/node/start/start_deadline.hpp"
#include "apps/node/sudden_end.hpp"
#include "configs/src/command_line.hpp"
#include "configs/src/parsers/address.hpp"
#include "configs/src/table/cluster_wide.hpp"
#include "messages/basics/try.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/start/first_rows.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <random>
#include <system_error>
#include <thread>
#include <utility>

namespace jindou::app {

namespace {

using namespace std::chrono_literals;

peer::address peer_listener(const option_values& x,
                            const std::vector<peer::address>& all) {
  if (auto given = configs::parse_address(x.cluster.listen_addr))
    return {x.node.id, given->ip, given->port};
  return *std::ranges::find(all, x.node.id, &peer::address::node);
}

void end_rolled_back(const std::string& why) {
  spdlog::critical("[founder-rolled-back] this node is exiting, because "
                   "its data directory was lost or rolled back. The other "
                   "members continue without it: {}",
                   why);
  end_at_once(configs::exit_config);
}

bool votes_alone(const raft_snapshot::group& x) {
  auto votes = [](const auto& m) { return m.role == raft::member_role::voter; };
  return std::ranges::count_if(x.members, votes) == 1
         && std::ranges::find_if(x.members, votes)->id == x.replica;
}

} // namespace

cluster_member::cluster_member(
  shared_options config, const local_replicas& replicas,
  std::shared_ptr<cluster::link::transport_port> peers)
    : config_(std::move(config)),
      replicas_(replicas),
      peers_(std::move(peers)),
      self_(replicas.first_handshake()) {
  self_.process = std::random_device{}();
}

result<void, start_error> cluster_member::open() {
  TRY(read_certificates());
  cluster::link::network_options x;
  x.members = peer::configured_members(*config_);
  x.listener = peer_listener(*config_, x.members);
  x.port = peers_;
  x.make_handshake = [this](node_id to) { return handshake_for(to); };
  x.on_peer_accepted = [this](const cluster::link::handshake& other) {
    on_peer_accepted(other);
  };
  x.on_list = [host = replicas_.host()](const member_list_ptr& list) {
    host->learn(list);
  };
  x.on_listen_delay = [this](const std::string& why) {
    listen_delay_ = std::make_shared<const std::string>(why);
  };
  x.tls = [this] { return tls_.load(); };
  x.rolled_back = end_rolled_back;
  x.fatal = host_failed;
  auto opened = cluster::link::network::open(std::move(x));
  if (!opened)
    return start_error{
      .text = "cannot open the cluster port: " + opened.error()
              + ". Check node.id. To listen on another address than the one in "
                "cluster.members, set cluster.listen-addr"};
  network_ = *std::move(opened);
  wait_for_first_link();
  return {};
}

/// Guards against starting a node with a data directory from before the cluster
/// grew. Such a node would acknowledge messages without the other members, and
/// only a handshake with one of them can reveal that. So if this node is the
/// only voter of a Raft group, the function waits up to 1.5 seconds for a link.
/// Running members reconnect once per second.
void cluster_member::wait_for_first_link() const {
  if (std::ranges::none_of(replicas_.host()->snapshot()->groups, votes_alone))
    return;
  auto until = std::chrono::steady_clock::now() + 1'500ms;
  while (
    std::chrono::steady_clock::now() < until
    && std::ranges::none_of(peers_->status().links, &peer::link_status::up))
    std::this_thread::sleep_for(10ms);
}

result<void, start_error> cluster_member::read_certificates() {
  auto tls = load_peer_tls(*config_);
  if (!tls)
    return start_error{.text = tls.error().text};
  if (auto warning = certificate_warning(tls->get()); !warning.empty())
    spdlog::warn("[certificate-doubtful] {}", warning);
  tls_ = *tls;
  next_file_check_ = {};
  return {};
}

std::string cluster_member::why_no_return() const {
  return restart_problem(*config_, tls_.load().get());
}

void cluster_member::advertise(const back_end& webhooks, const jwt_login& jwt,
                               const push_offer& push) {
  auto next = profile_;
  next.webhooks = next.failing_webhooks = 0;
  webhooks.describe(next);
  // Loading the files takes milliseconds, and their content rarely changes.
  if (const auto now = std::chrono::steady_clock::now();
      now >= next_file_check_) {
    next_file_check_ = now + 3s;
    next.options = configs::cluster_wide_options(*config_);
    jwt.describe(next, *config_);
    push.describe(next);
    const auto copy
      = config_->backup.url.empty()
          ? actors::inspection::cluster_copy_of(*replicas_.host()->snapshot())
          : actors::inspection::cluster_copy{replicas_.node(),
                                             offsite_until_ms_};
    next.offsite_node = copy.node;
    next.offsite_until_ms = copy.until_ms;
    next.restart_problem = why_no_return();
    const auto in_use = tls_.load();
    next.link_problem = verification_error(in_use.get(), in_use.get());
    if (!next.link_problem.empty())
      next.link_problem = "the certificate in use is invalid: "
                          + next.link_problem + ". Renew it and send SIGHUP";
  }
  if (next == profile_)
    return;
  if ((next.failing_webhooks & ~profile_.failing_webhooks) != 0)
    spdlog::warn("[webhook-unreachable] this node cannot deliver webhooks. It "
                 "gives its Raft groups to a member that can, and tries again "
                 "in 5 minutes.");
  profile_ = std::move(next);
  replicas_.host()->advertise(std::make_shared<member_profile>(profile_));
}

cluster::link::handshake cluster_member::handshake_for(node_id to) const {
  auto x = up_to_date(self_, *replicas_.host()->snapshot(), to);
  x.hands_out_copies
    = x.hands_out_copies || replicas_.damaged_messages()->size() != 0;
  return x;
}

/// Records from which data directory the cluster was started, when a peer's
/// handshake is accepted. The function stores the UUID of the data directory of
/// the first member (the bootstrap node), unless it is already stored. Any
/// other member stores the UUID before it gets the first log entry from that
/// node. The bootstrap node stores it when a majority of the members has
/// accepted its handshake. A member list makes this unnecessary, because it
/// names the directory of every member.
void cluster_member::on_peer_accepted(const cluster::link::handshake& other) {
  if (!self_.founder_uuid.empty() || other.list || other.members.empty()
      || self_.list || replicas_.host()->snapshot()->list)
    return;
  accepted_by_.insert(other.node);
  auto bootstrap_node = other.members.front();
  if (bootstrap_node == other.node)
    self_.founder_uuid = other.data_uuid;
  else if (bootstrap_node == other.to
           && accepted_by_.size() >= other.members.size() / 2)
    self_.founder_uuid = self_.data_uuid;
  else
    return;
  keep_note(writer_, storage::bootstrap_uuid_row(self_.founder_uuid));
}

std::string cluster_member::with_reasons(std::string text) const {
  if (const auto why = listen_delay_.load(); why && !why->empty())
    text += fmt::format("{}the cluster port is not open yet: {}",
                        text.empty() ? "" : "; ", *why);
  for (auto& x : peers_->status().links)
    if (!x.up)
      text += fmt::format("{}no link to node {}: {}", text.empty() ? "" : "; ",
                          x.node, x.why);
  return text;
}

void cluster_member::hand_over() const {
  if (!network_
      || std::ranges::all_of(replicas_.host()->snapshot()->groups, votes_alone))
    return;
  auto done = await_reply<void>(
    [this](auto answer) { replicas_.host()->hand_over(std::move(answer)); },
    std::chrono::duration_cast<std::chrono::milliseconds>(
      config_->node.shutdown_time / 4));
  if (done)
    spdlog::info("[leads-handed-over] node has transferred the leadership of "
                 "all its Raft groups to other members");
  else
    spdlog::warn(
      "[leads-kept] node could not transfer the leadership of all its Raft "
      "groups before the shutdown. The other members must elect new leaders.");
}

void cluster_member::close() {
  if (network_)
    network_->close();
  writer_ = nullptr;
}

} // namespace jindou::app

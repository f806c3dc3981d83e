#include "tests/whole_cluster/member.hpp"

#include "actors/pools/proposals.hpp"
#include "actors/services/repairs/change_finisher.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "apps/node/cluster/member_join.hpp"
#include "apps/node/wiring/node_core.hpp"
#include "apps/node/wiring/service_store.hpp"
#include "apps/node/wiring/users/erasure_options.hpp"
#include "apps/node/wiring/whole_node_port.hpp"
#include "messages/metrics/counter.hpp"
#include "storage/cut_work.hpp"
#include "tests/whole_cluster/deletion/manager_api.hpp"
#include "tests/whole_cluster/deletion/service_port.hpp"
#include "tests/whole_cluster/sabotage.hpp"

#include <caf/send.hpp>

#include <map>
#include <numeric>
#include <optional>
#include <stdexcept>
#include <utility>

namespace jindou::whole {

using cluster::link::peer_transport;

struct member::parts final : app::node_core {
  using node_core::online_;
  using node_core::peers_;
  using node_core::replicas_;
  using node_core::stats_;

  parts(timeline& time, process& in, const member_options& options)
      : node_core(options.config), life(in), broken(options.broken) {
    auto opened = app::local_replicas::open(in.system(), config_, stats_,
                                            {peers_, change_router_});
    if (!opened)
      throw std::runtime_error{opened.error().text};
    replicas_ = *std::move(opened);
    share_presence(in.system());
    build_pools(in.system());
    joining = std::make_unique<app::member_join>(*config_, *replicas_,
                                                 peers_->sender());
    peers_->subscribe(peer::service::secrets, joining->receiver());
    if (options.services != nullptr) {
      port.emplace(in.system(), *replicas_, *this);
      start_services(time, *options.services);
      api.emplace(in.system(), api_options());
    }
  }

  process& life;
  defect broken;
  std::unique_ptr<app::member_join> joining;
  /// The peer transport. It is null until the Raft host has published the state
  /// that a handshake needs.
  std::unique_ptr<peer_transport> links;
  /// The batches that wait for the simulated transport actor.
  std::vector<peer::batch> mailbox;
  std::map<node_id, nanos> linked_since;
  std::uint64_t connections = 0;
  std::optional<app::whole_node_port> port;
  std::optional<service_port> port_of_services;
  std::optional<actors::service_host> services;
  std::optional<manager_api> api;

private:
  void start_services(timeline& time, surroundings& around) {
    using actors::service_id;
    port_of_services.emplace(time, around, replicas_->slots(), *port);
    services.emplace(life.system(), *port_of_services, config_, stats_);
    const auto exported
      = app::open_for_service<storage::scanned_store>(config_->node.data_dir);
    if (!add_retention(*services) || !add_erasure(*services, nullptr)
        || !exported)
      throw std::runtime_error{"a service cannot open the store"};
    port->exports = services->add<app::user_exporter>(service_id::exports,
                                                      config_, *exported);
    services->add<actors::change_finisher>(service_id::repairs, stats_);
    add_file_sweeper(*services, port_of_services->bucket(),
                     [] { return false; });
    for (auto part : {actors::node_part::store, actors::node_part::pools})
      services->start(part, make_reply<void>([](result<void>) {}));
  }

  actors::http::http_options api_options() {
    actors::http::http_options x;
    x.config = config_;
    x.counters = stats_;
    x.memory = memory_;
    x.user_events = user_events_;
    x.own_id = replicas_->node();
    x.files = file_status_;
    x.port = &*port;
    x.node.online = online_;
    x.node.sessions = sessions_;
    x.node.data_holders = [this] {
      return app::data_holders(replicas_->host().get(), replicas_->node());
    };
    return x;
  }

  void complete(actors::user_services& x) override {
    sabotage(broken, x, life);
  }

  void complete(actors::channel_services& x) override {
    sabotage(broken, x);
  }
};

member::member(timeline& time, const scheduling& turns,
               const member_options& options)
    : id(options.config.node.id),
      data_dir(options.config.node.data_dir),
      started(time.now()),
      life(time, turns, options.appliers) {
  life.run([&] { parts_ = std::make_unique<parts>(time, life, options); });
  start_transport(time, options);
  poll_requests(options.exit);
}

member::~member() = default;

void member::deliver(user_batch x, user_delivery::answer_fun done) {
  auto places = std::ssize(x.events);
  auto batch
    = std::make_shared<user_delivery>(std::move(x), places, std::move(done));
  life.run([this, batch] { parts_->deliver(batch); });
}

void member::deliver(channel_batch x) {
  sabotage(parts_->broken, x);
  auto batch = std::make_shared<channel_delivery>(std::move(x), 1,
                                                  [](channel_batch&, errc) {});
  life.run([this, batch] { parts_->deliver(batch); });
}

void member::barrier(bool visible, const reply_ptr<void>& passed) {
  life.run([=, this] {
    auto& slots = *parts_->replicas_->slots();
    std::vector<group_id> groups(slots.groups.size() - 1);
    std::iota(groups.begin(), groups.end(), group_id{1});
    slots.barrier(std::make_shared<jindou::barrier>(
      jindou::barrier{std::move(groups), visible, passed}));
  });
}

void member::at_transport(const std::function<void(peer_transport&)>& input) {
  life.run([this, input] {
    auto& links = *parts_->links;
    input(links);
    links.send(std::exchange(parts_->mailbox, {}));
    links.flush();
  });
}

void member::transfer(group_id group, node_id to) {
  life.run([=, this] {
    parts_->replicas_->host()->transfer(group, to,
                                        make_reply<void>([](result<void>) {}));
  });
}

void member::change(const member_request& what,
                    const reply_ptr<std::string>& done) {
  life.run([=, this] { parts_->replicas_->host()->change(what, done); });
}

void member::propose(group_id group, const std::vector<command::any>& commands,
                     const reply_ptr<std::vector<command::applied>>& done) {
  life.run([=, this] {
    parts_->replicas_->port().propose(*actors::proposal_of(group, commands),
                                      done);
  });
}

void member::quarantine(group_id group) {
  life.run([=, this] {
    auto& replicas = *parts_->replicas_;
    auto work = std::make_shared<storage::cut_work>();
    work->what = storage::state_change::kind::aside;
    work->group = group;
    work->from = replicas.appliers().of_group(group);
    caf::anon_send(caf::actor_cast<log_writer_actor>(replicas.writer()),
                   cut_work_ptr{std::move(work)});
  });
}

void member::call(api_request x) {
  life.run([this, what = std::move(x)] { parts_->api->call(what); });
}

void member::count_services(std::map<std::string, std::size_t>& counts) const {
  if (!parts_->services)
    return;
  for (const auto& x : parts_->services->reports()())
    if (x.restarts > 0)
      counts["restarts-of-" + std::string{x.row->name}] += x.restarts;
  counts["messages-removed"]
    += parts_->stats_->value(counter::messages_removed);
  counts["files-deleted"] += parts_->stats_->value(counter::files_deleted);
  counts["changes-repaired"]
    += parts_->stats_->value(counter::changes_repaired);
}

std::uint64_t member::applied_index(const channel_key& x) const {
  const auto& replicas = *parts_->replicas_;
  return replicas.health()
    .applied[replicas.slots()->group_of_owner(data_owner::channel(x))];
}

std::shared_ptr<const raft_snapshot> member::status() const {
  return parts_->replicas_->host()->snapshot();
}

connection_id member::next_connection() {
  return connection_id_of(id, parts_->replicas_->boot(), ++parts_->connections);
}

const actors::online_users& member::online() const {
  return parts_->online_;
}

nanos member::linked_since(node_id other) const {
  auto i = parts_->linked_since.find(other);
  return i == parts_->linked_since.end() ? never : i->second;
}

bool member::listens() const {
  return parts_->links && !life.dead();
}

bool member::is_whole() const {
  auto& replicas = *parts_->replicas_;
  return listens() && replicas.condition().not_ready().empty()
         && replicas.host()->snapshot()->missing.empty();
}

namespace {

void note_link(timeline& time, node_id at, const cluster::link::notice& x) {
  using enum cluster::link::notice::kind;
  if (x.what == rolled_back)
    throw std::runtime_error{x.why};
  time.note("link " + std::to_string(at) + '-' + std::to_string(x.node) + ": "
            + (x.what == up ? "up" : x.why));
}

} // namespace

void member::start_transport(timeline& time, const member_options& options) {
  auto host = parts_->replicas_->host();
  if (host->snapshot()->groups.empty())
    return life.after(
      1ms, [this, &time, options] { start_transport(time, options); });
  auto self = parts_->replicas_->first_handshake();
  self.process = time.below(UINT64_MAX);
  cluster::link::transport_options x;
  x.self = id;
  x.members = peer::configured_ids(options.config);
  x.make_handshake = [self, host](node_id to) {
    return up_to_date(self, *host->snapshot(), to);
  };
  x.on_list = [host](const member_list_ptr& list) { host->learn(list); };
  x.wake = [this, &time] {
    time.after(time.between(1us, 200us),
               [this] { at_transport([](peer_transport&) {}); });
  };
  x.receivers = parts_->peers_->open(
    [&to = parts_->mailbox, wake = x.wake](std::vector<peer::batch> batches) {
      if (to.empty())
        wake();
      std::ranges::move(batches, std::back_inserter(to));
    });
  x.write = options.write;
  x.close = options.close;
  x.note = [this, &time](const auto& what) { note_link(time, id, what); };
  auto& raft = x.receivers[static_cast<std::size_t>(peer::service::raft)];
  raft.link = [&since = parts_->linked_since, &time,
               notify = raft.link](const peer::link_state& state) {
    since[state.node] = state.up ? time.now() : never;
    notify(state);
  };
  sabotage(options.broken, x);
  parts_->links = std::make_unique<peer_transport>(std::move(x));
  tick_transport();
}

void member::tick_transport() {
  life.after(cluster::link::tick_interval, [this] {
    at_transport(&peer_transport::tick);
    tick_transport();
  });
}

/// Does what the main thread of a real node does in `node::poll`.
void member::poll_requests(const std::function<void(bool restart)>& exit) {
  life.after(100ms, [this, exit] {
    if (parts_->replicas_->requests().removed)
      exit(false);
    else if (parts_->joining->prepare_restart([] {}))
      exit(true);
    else
      poll_requests(exit);
  });
}

} // namespace jindou::whole

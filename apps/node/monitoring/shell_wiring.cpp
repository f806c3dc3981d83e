// Sets up the inspection port for `jindou-shell`: the parts of the node that
// shell commands can inspect, and the secrets that grant access.

#include "actors/chat/files/api/file_addresses.hpp"
#include "actors/chat/files/transfers/disk_files.hpp"
#include "actors/http/api/node/connection_list.hpp"
#include "apps/node/back_end/push_wiring.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/wiring/files/file_listing.hpp"
#include "apps/node/wiring/files/file_lookup.hpp"
#include "apps/node/wiring/files/file_remover.hpp"
#include "apps/node/wiring/search/search_service.hpp"
#include "configs/src/table/option_table.hpp"
#include "configs/src/table/value.hpp"
#include "storage/store_health.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <unistd.h>
#include <utility>

namespace jindou::app {

/// A request for the status text of the actor `whom`.
struct status_question {
  status_actor whom;
  reply_ptr<std::string> answer;
};

namespace {

namespace inspection = actors::inspection;

status_asker_actor::behavior_type
status_asker(status_asker_actor::pointer self) {
  return {
    [self](const status_question_ptr& x) {
      self->request(x->whom, std::chrono::seconds{1}, atom::status::value)
        .then([x](std::string& text) { x->answer->answer(std::move(text)); },
              [x](const caf::error&) { x->answer->answer(errc::unknown); });
    },
  };
}

auto status_function(caf::actor_system& system) {
  return [asker = system.spawn<caf::hidden>(status_asker)](
           status_actor whom, reply_ptr<std::string> answer) {
    caf::anon_send(asker, std::make_shared<status_question>(status_question{
                            std::move(whom), std::move(answer)}));
  };
}

auto evidence_url_function(shared_options config, actors::node_port& port,
                           const actors::http::disk_files* disk,
                           std::string client_api) {
  return [config = std::move(config), &port, disk,
          origin = std::move(client_api)](const std::string& key) {
    using actors::http::download_signer;
    const auto& files = config->files;
    if (file_store_of(files) == file_store::bucket)
      return download_signer{files, port.external_ms()}.url_of(key);
    if (disk == nullptr)
      return std::string{};
    const actors::http::disk_location at{
      actors::http::files_url_of(files, origin), disk->given().secret};
    return download_signer{at, port.external_ms()}.url_of(key);
  };
}

std::vector<inspection::option_value> values_of(const option_values& running) {
  static const option_values by_default;
  std::vector<inspection::option_value> res;
  for (auto& x : configs::option_table())
    res.push_back({configs::full_name(x), configs::render_in_public(x, running),
                   configs::render(x, by_default)});
  return res;
}

inspection::store_state store_state_of(const local_replicas& replicas,
                                       const backup_status& backups) {
  const auto& health = replicas.health();
  return {health.free_bytes, health.no_space,
          replicas.condition().damaged_groups(), backups.last().backup_age_s};
}

void add_replica_parts(inspection::node_parts& to, const local_replicas& from) {
  to.node = from.node();
  to.cluster_id = from.first_handshake().cluster_id;
  to.quarantine = from.quarantine_orders();
  to.others = from.actors();
}

/// Shape: `to` has its `config`.
void add_back_end_parts(inspection::node_parts& to, const back_end& from) {
  to.skipped = from.skipped_commands();
  to.test_push = from.push_test();
  to.push_providers_on = push_providers_in(*to.config);
}

void add_service_parts(inspection::node_parts& to,
                       const actors::service_host& from) {
  to.services = from.reports();
  to.settle_service = std::bind_front(&actors::service_host::settle, &from);
}

/// Shape: `to` has its `config` and its `port`.
void add_file_parts(inspection::node_parts& to,
                    std::shared_ptr<const file_status> status) {
  to.files = std::move(status);
  to.list_files = [config = to.config, port = to.port](const auto& prefix,
                                                       const auto& after) {
    return list_files(*config, prefix, after, port->external_ms());
  };
  to.look_for_file = [config = to.config, port = to.port](const auto& key) {
    // A shell command has 5 seconds in all.
    return look_for_file(*config, key, port->external_ms(),
                         std::chrono::seconds{2});
  };
  to.remove_file = [config = to.config, port = to.port, files = to.files](
                     const std::string& key) -> result<void, std::string> {
    if (files->running_backups > 0
        && file_store_of(config->files) == file_store::disk)
      return std::string{"a backup is copying the files"};
    return remove_file(*config, key, port->external_ms());
  };
}

void name_pushers_among_others(inspection::node_parts& of) {
  for (std::size_t i = 0; i < of.pushers->workers(); ++i)
    of.others.emplace_back("pusher:" + std::to_string(i),
                           of.pushers->find(i).handle);
}

void add_cluster_parts(
  inspection::node_parts& to, const std::shared_ptr<cluster::host_port>& host,
  const std::shared_ptr<cluster::link::transport_port>& peers) {
  to.raft = [host] { return host->snapshot(); };
  to.transfer = [host](group_id group, node_id whom, reply_ptr<void> done) {
    host->transfer(group, whom, std::move(done));
  };
  to.change = [host](member_request what, reply_ptr<std::string> done) {
    host->change(std::move(what), std::move(done));
  };
  if (peers)
    to.links = [peers] { return peers->status(); };
}

/// Only a start may `create` a missing file. After a reload, no shell would
/// know the new secret. After an error, `to` keeps the previous secret, unless
/// the file has commented it out.
result<void, start_error> read_shell_secret(const std::string& path,
                                            bool create, std::string& to) {
  // `secret_of` also checks the permissions.
  auto* read
    = create || access(path.c_str(), F_OK) == 0 ? secret_of : read_secret;
  const secret_file file{"shell secret", path};
  auto secret = read(file);
  if (secret) {
    to = *std::move(secret);
    return {};
  }
  if (!create && is_commented_out(file))
    to = random_secret();
  return secret.error();
}

result<void, start_error> read_shell_secrets(const option_values& x,
                                             bool create,
                                             inspection::secrets& res) {
  result<void, start_error> outcome;
  for (const auto& [name, to] :
       {std::pair{"moderate", &res.moderate}, std::pair{"look", &res.look},
        std::pair{"operate", &res.operate}}) {
    const auto path = secret_dir_of(x) + "/" + name + ".secret";
    if (auto read = read_shell_secret(path, create, *to); !read)
      outcome = read;
  }
  return outcome;
}

} // namespace

result<void, start_error> node::impl::reload_shell_secrets() {
  if (!shells_)
    return {};
  auto secrets = shells_->commands().keys();
  auto res = read_shell_secrets(*config_, false, secrets);
  shells_->commands().replace_keys(std::move(secrets));
  return res;
}

inspection::node_parts node::impl::node_parts_of() {
  inspection::node_parts x;
  x.version = configs::version;
  x.started = started_;
  x.users = users_;
  x.channels = channels_;
  x.sessions = sessions_;
  x.online = online_;
  x.pushers = pushers_;
  x.stats = stats_;
  x.traces = traces_;
  x.user_events = user_events_;
  x.config = config_;
  x.port = port_.get();
  x.is_system_account = [this](auto& uid) { return accounts_->contains(uid); };
  x.evidence_url = evidence_url_function(config_, *port_, disk_files_.get(),
                                         client_api_url_);
  x.jwt = jwt_.verifier();
  x.receives_move = [this] { return move_->only_receives(); };
  x.options = [this] { return values_of(*config_); };
  x.store = [this] { return store_state_of(*replicas_, *backup_status_); };
  x.backups = [this] { return backup_status_->describe(); };
  x.ask_offsite = [this](auto what) { backup_status_->ask(what); };
  if (port_->index)
    x.search = [this] { return *search_status_.load(); };
  x.actions = actions_;
  x.watching = watch_;
  x.check_input = [this](auto done) { gateway_->check_input(std::move(done)); };
  x.ask_status = status_function(*system_);
  add_back_end_parts(x, back_end_);
  add_service_parts(x, *services_);
  add_replica_parts(x, *replicas_);
  add_file_parts(x, file_status_);
  name_pushers_among_others(x);
  x.relay = shell_relay_;
  add_cluster_parts(x, replicas_->host(), peers_);
  if (member_)
    x.why_no_return = [this] { return member_->why_no_return(); };
  x.not_ready = [this] { return not_ready(); };
  return x;
}

/// Opens the inspection port. If that fails, the node logs a warning and keeps
/// running, because messages do not depend on this port.
void node::impl::open_shell_port() {
  if (config_->inspection.addr.empty() && !member_
      && !why_console_is_off(*config_).empty() && !moderators_)
    return;
  auto closed = [this](const std::string& why) {
    spdlog::warn("[shell-closed] cannot open the inspection port {}, so "
                 "jindou-shell cannot connect: {}",
                 config_->inspection.addr, why);
  };
  inspection::secrets secrets;
  if (auto read = read_shell_secrets(*config_, true, secrets); !read)
    return closed(read.error().text);
  inspection::dispatcher commands{inspection::all_commands(node_parts_of()),
                                  secrets, actions_};
  if (auto to = configs::parse_address(config_->inspection.addr)) {
    auto port = inspection::shell_port::open(
      {.ip = to->ip,
       .port = to->port,
       .cert_file = config_->inspection.cert_file,
       .key_file = config_->inspection.key_file,
       .ca_file = config_->inspection.ca_file,
       .connections_max = files_.shells,
       .stats = stats_},
      commands);
    if (port)
      shells_ = *std::move(port);
    else
      closed(port.error());
  }
  if (!shells_) // The web console and other members need no inspection port.
    shells_ = *inspection::shell_port::open({}, commands);
  if (member_)
    answer_members();
}

/// Serves the commands that other members relay from their shells, and
/// their requests for `/connz`. This works even if this node has no inspection
/// port.
void node::impl::answer_members() {
  shell_relay_->answer_by(
    [this](inspection::shell_relay::command x, reply_ptr<std::string> answer) {
      if (x.line.starts_with(actors::http::connections_question)) {
        // The scan of all sessions must not block the network thread.
        shells_->run([all = sessions_, line = x.line, answer] {
          answer->answer(actors::http::report_connections(*all, line));
        });
        return;
      }
      const auto keys = shells_->commands().keys();
      shells_->ask({.secret = x.admin ? keys.operate : keys.look,
                    .who = x.admin.value_or("a member"),
                    .line = std::move(x.line),
                    .relayed = true},
                   std::move(answer));
    });
}

namespace {

void run_settle_command(
  const inspection::shell_port* shells, std::chrono::milliseconds time,
  const reply_ptr<std::vector<actors::http::unsettled_part>>& answer) {
  if (shells == nullptr)
    return answer->answer(errc::unavailable);
  auto on_table = [answer](const result<std::string>& text) {
    const auto table = inspection::decode_table(text ? *text : "");
    if (!table || table->rows.empty())
      return answer->answer(errc::unavailable);
    std::vector<actors::http::unsettled_part> res;
    // The columns are `part`, `state`, `waited` and `waits_for`.
    for (const auto& row : table->rows)
      if (row.at(1) != "done")
        res.push_back({row.at(0), row.at(3), row.at(1) == "postponed"});
    answer->answer(std::move(res));
  };
  shells->ask({.secret = shells->commands().keys().look,
               .who = "the manager API",
               .line = "settle --for " + std::to_string(time.count()) + "ms"},
              make_reply<std::string>(std::move(on_table)));
}

} // namespace

decltype(actors::http::node_functions::settle)
settle_for_http(const std::atomic<bool>& is_built,
                const std::unique_ptr<inspection::shell_port>& shells) {
  return [&is_built, &shells](auto time, const auto& answer) {
    run_settle_command(is_built ? shells.get() : nullptr, time, answer);
  };
}

} // namespace jindou::app

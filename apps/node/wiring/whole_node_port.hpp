#pragma once

#include "actors/services/supervision/service_handle.hpp"
#include "apps/node/wiring/node_core.hpp"
#include "apps/node/wiring/replica_port.hpp"
#include "apps/node/wiring/search/message_scans.hpp"
#include "apps/node/wiring/search/search_service.hpp"
#include "apps/node/wiring/users/user_exporter.hpp"

#include <memory>
#include <utility>

namespace jindou::app {

/// Connects the node API to all parts of the node. The search index and the
/// exports use the API themselves. So they start later, but before the
/// listeners.
class whole_node_port final : public replica_port {
public:
  whole_node_port(caf::actor_system& system, const local_replicas& replicas,
                  node_core& pools)
      : replica_port(system, replicas.slots(), replicas.appliers(),
                     replicas.ages()),
        pools_(pools) {
    // nop
  }

  void deliver_user(const user_delivery_ptr& x) override {
    pools_.deliver(x);
  }

  void deliver_channel(const channel_delivery_ptr& x) override {
    pools_.deliver(x);
  }

  void search(text_search&& x) override {
    const auto answer = x.answer;
    if (index && !index.ask([query = std::move(x)](search_service& to) mutable {
          to.ask(std::move(query));
        }))
      answer->answer(errc::busy);
  }

  void export_user(export_request&& x) override {
    exports.ask([what = std::move(x)](user_exporter& to) { to.add(what); });
  }

  void scan_messages(message_scan&& x) override {
    const auto answer = x.answer;
    if (!scans.ask([query = std::move(x)](message_scans& to) mutable {
          to.start(std::move(query));
        }))
      answer->answer(errc::busy);
  }

  actors::service_handle<search_service> index;
  actors::service_handle<message_scans> scans;
  actors::service_handle<user_exporter> exports;

private:
  node_core& pools_;
};

} // namespace jindou::app

#include "apps/node/wiring/replica_port.hpp"

#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <map>

namespace jindou::app {

namespace {

class proposer_state {
public:
  static constexpr const char* name = "jindou.http-proposer";

  explicit proposer_state(http_proposer_actor::pointer self) : self_(self) {
    // nop
  }

  void start(slot_map_ptr slots) {
    slots_ = std::move(slots);
  }

  void on_order(const proposal_order_ptr& x) {
    auto msg = std::move(x->records);
    msg->request = ++last_request_;
    msg->from = http_proposer_actor{self_};
    waiting_[msg->request] = x;
    auto host = slots_->groups[msg->group].host;
    self_->send(host, std::move(msg));
  }

  void on_applied(const applied_ptr& x) {
    auto i = waiting_.find(x->request);
    if (i == waiting_.end())
      return;
    if (x->error != errc::none)
      i->second->answer->answer(x->error);
    else
      i->second->answer->answer(x->results);
    waiting_.erase(i);
  }

private:
  http_proposer_actor::pointer self_;
  slot_map_ptr slots_;
  std::uint64_t last_request_ = 0;
  std::map<std::uint64_t, proposal_order_ptr> waiting_;
};

http_proposer_actor::behavior_type
proposing(http_proposer_actor::stateful_pointer<proposer_state> self,
          slot_map_ptr slots) {
  self->state.start(std::move(slots));
  return {
    [self](const proposal_order_ptr& x) { self->state.on_order(x); },
    [self](const applied_ptr& x) { self->state.on_applied(x); },
  };
}

} // namespace

replica_port::replica_port(caf::actor_system& system, const slot_map_ptr& slots,
                           applier_router appliers,
                           std::shared_ptr<age_clock> clock)
    : node_port(slots),
      clock_(std::move(clock)),
      appliers_(std::move(appliers)),
      proposer_(system.spawn<caf::hidden>(proposing, slots)) {
  // nop
}

replica_port::~replica_port() {
  caf::anon_send_exit(proposer_, caf::exit_reason::user_shutdown);
}

void replica_port::ask_applier(look_up_ptr query) {
  appliers_.ask(std::move(query));
}

void replica_port::propose(propose_ptr records,
                           reply_ptr<actors::applied_list> answer) {
  caf::anon_send(proposer_, std::make_shared<proposal_order>(proposal_order{
                              std::move(records), std::move(answer)}));
}

} // namespace jindou::app

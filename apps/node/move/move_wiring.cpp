#include "apps/node/move/move_wiring.hpp"

#include "apps/node/start/start_deadline.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/look_up.hpp"

#include <caf/send.hpp>
#include <spdlog/spdlog.h>

namespace jindou::app {

namespace {

/// Passes the stored mark to `to`. That happens on the applier's thread, so the
/// mark cannot change between the read and the update.
void load_move_mark(const std::shared_ptr<actors::move_state>& to,
                    const applier_actor& from, const reply_ptr<void>& done) {
  auto take = [to, done](const result<control_values>& all) {
    if (all)
      if (auto i = all->find(std::string{actors::move_mark::name});
          i != all->end())
        to->follow(actors::move_mark::parse(i->second).phase);
    done->answer({});
  };
  fetch_control question{make_reply<control_values>(take)};
  caf::anon_send(from, std::make_shared<look_up>(look_up{question}));
}

} // namespace

std::shared_ptr<const actors::move_state>
follow_move(bool requested, actors::change_router& router,
            const local_replicas& replicas, metrics& stats) {
  if (requested)
    spdlog::info("[receiving-move] node.receive-move is set, so the node only "
                 "receives data from jindou-move. It accepts no clients and "
                 "sends no webhooks.");
  auto state = std::make_shared<actors::move_state>(requested);
  router.watch([state](const command::any& x, bool) {
    const auto* put = std::get_if<command::control_put>(&x);
    if (put != nullptr && put->name == actors::move_mark::name)
      state->follow(actors::move_mark::parse(put->value).phase);
  });
  router.watch_replacements(
    [state, from = replicas.appliers().of_group(0)](group_id x) {
      if (x == 0)
        load_move_mark(state, from, make_reply<void>([](result<void>) {}));
    });
  // A corrupt group 0 is reported elsewhere, and does not stop the start.
  static_cast<void>(await_reply<void>([&](const reply_ptr<void>& done) {
    load_move_mark(state, replicas.appliers().of_group(0), done);
  }));
  stats.gauge("jindou_receiving_move",
              "1 while the node serves no clients because node.receive-move is "
              "set or a move from WuKongIM v2 is unfinished, otherwise 0.",
              "", [state] { return state->only_receives() ? 1.0 : 0.0; });
  return state;
}

} // namespace jindou::app
